//! Creates a poll from an earlier one, so that a community only has to set up its staff, notice
//! locations and trustees once.
//!
//! Like any poll, the new one uses the community's newest roll. Only the trustees' names are
//! suggested, because keys and links belong to a single poll. The contact, notices and appointments
//! cannot be copied once the earlier poll's personal data has been erased.

use yepiao_assembly::caveat::Caveat;
use yepiao_assembly::convener::Convener;
use yepiao_store::accounts::membership;
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::trustee;

use crate::Permission;
use crate::accounts::community_rules::{self, StartingRules};
use crate::voting::balloting::opening::service_key;
use crate::voting::convening::notice_records;
use crate::voting::convening::polls::PollContent;
use crate::voting::convening::prelude::*;
use crate::voting::results::disclosure::caveats;

/// The settings that a new poll inherits from an earlier one, apart from the contact details.
pub struct Handover {
    pub convener: Convener,
    /// The newest roll, or `None` if the community has none.
    pub roll: Option<CurrentRoll>,
    pub rules: StartingRules,
    /// The notice locations. Empty if the earlier poll covered only part of the community, because
    /// its locations would not suit another poll.
    pub notice_places: Vec<String>,
    pub staff: Vec<StaffMember>,
    pub trustees: Option<TrusteeProposal>,
    /// Whether the poll's personal data were erased.
    pub is_erased: bool,
}

/// The community's newest roll.
pub struct CurrentRoll {
    pub version: RollId,
    /// The version that the earlier poll used, and the number of units that differ from it. `None`
    /// if the poll published none, or if that version was erased.
    pub changed_since: Option<(RollId, usize)>,
}

/// A teller or canvasser of the earlier poll who can serve again.
pub struct StaffMember {
    pub account: AccountId,
    pub name: String,
    pub role: Role,
}

pub struct TrusteeProposal {
    pub names: Vec<String>,
    /// The number of trustees who were needed to decrypt the result.
    pub needed: usize,
}

/// Returns the settings that [`begin`] would copy from `last`.
pub fn load_handover(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    last: &Poll,
) -> Result<Handover> {
    let community = communities::get(ctx, access)?;
    Ok(Handover {
        convener: propose_convener(ctx, last)?,
        roll: compare_rolls(ctx, access, last)?,
        rules: community_rules::load_starting_rules(ctx, &community, Some(&last.row.rules))?,
        notice_places: notice_records::find_latest_places(ctx, last)?
            .filter(|_| last.scope.is_empty())
            .unwrap_or_default(),
        staff: list_returning_staff(ctx, access, last)?,
        trustees: polls::find_in_lineage(ctx, last, find_trustees)?,
        is_erased: erasure::is_erased(ctx.conn, &last.row.id)?,
    })
}

/// Creates a draft with this content and the arrangements of `last`, which may be in any state.
pub fn begin(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    last: &Poll,
    content: PollContent,
) -> Result<LockedPoll> {
    let convener = content.convener.map_or_else(|| propose_convener(ctx, last), Ok)?;
    let content = PollContent { convener: Some(convener), ..content };
    let poll = polls::create(ctx, access, content, Some(last))?;

    polls::record_origin(ctx, last, &poll.row.id, convener)?;
    polls::copy_contact(ctx, &last.row.id, &poll.row.id)?;
    for member in list_returning_staff(ctx, access, last)? {
        polls::appoint(ctx, access, &poll, &member.account, member.role.as_str())?;
    }
    poll.reload(ctx)
}

/// Suggests a convener. This is the owners' committee during its term and the residents' committee
/// after the term ends. If no committee has been elected, the previous convener is kept.
pub(super) fn propose_convener(ctx: &mut Context<'_>, last: &Poll) -> Result<Convener> {
    // Until the assembly exists, its committee may have no power to convene it.
    if let Some(Caveat::RulesNotAdopted { .. }) = caveats::find_unfinished(ctx, last)? {
        return Ok(last.origin.convener);
    }

    if let Some(convener) = polls::find_term_convener(ctx, &last.row.community_id)? {
        return Ok(convener);
    }

    // An election whose result is public but not final has no term yet.
    let is_published = matches!(last.phase(), Phase::Published | Phase::Final | Phase::Filed);
    let has_committee = is_published && last.has_elected_members();
    Ok(if has_committee { Convener::OwnersCommittee } else { last.origin.convener })
}

fn compare_rolls(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    last: &Poll,
) -> Result<Option<CurrentRoll>> {
    let Some(latest) = rolls::latest(ctx, access.community())? else { return Ok(None) };
    let changed_since = match last.row.roll_version_id.clone() {
        Some(used) if used == latest.id => Some((used, 0)),
        Some(used) if !erasure::is_erased(ctx.conn, &used)? => {
            let count = rolls::version::changes(ctx, access, &latest.id, Some(&used))?.len();
            Some((used, count))
        }
        _ => None,
    };
    Ok(Some(CurrentRoll { version: latest.id, changed_since }))
}

/// The tellers and canvassers of `last` who still have that role and no conflict of interest. Empty
/// unless the caller may appoint them.
fn list_returning_staff(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    last: &Poll,
) -> Result<Vec<StaffMember>> {
    let mut staff = Vec::new();
    if !access.has_permission(Permission::Conduct) {
        return Ok(staff);
    }

    for (appointment, name) in polls::list_staff(ctx, last, StaffCursor::START, i64::MAX)? {
        let account = appointment.account_id;
        let role = appointment.role;
        let memberships = membership::list_in_community(ctx.conn, access.community(), &account)?;
        let refusal = polls::find_refusal(polls::check_no_interest(ctx, last, &account))?;
        if refusal.is_none() && memberships.iter().any(|membership| membership.role == role) {
            staff.push(StaffMember { account, name, role });
        }
    }
    Ok(staff)
}

fn find_trustees(ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<TrusteeProposal>> {
    if service_key::is_held(ctx, poll)? {
        return Ok(None);
    }

    let Some(ceremony) = trustee::find_ceremony(ctx.conn, poll)? else { return Ok(None) };
    let seats = trustee::list(ctx.conn, poll)?;
    let single_count = seats.iter().filter(|seat| seat.member.is_none()).count();
    let needed = single_count.saturating_add(usize::try_from(ceremony.threshold.unwrap_or(0))?);
    Ok(Some(TrusteeProposal { names: seats.into_iter().map(|seat| seat.name).collect(), needed }))
}
