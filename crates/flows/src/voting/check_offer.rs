//! Decides which polls accept advance identity checks, and tells owners how to get one.

use yepiao_assembly::course::Phase;
use yepiao_assembly::notice::{Kind, Notice, Part};
use yepiao_election::rules::Identification;
use yepiao_store::Timestamp;
use yepiao_store::accounts::{community, membership};
use yepiao_store::base::cursor::{StaffCursor, TimeCursor};
use yepiao_store::ids::{CommunityId, PollId};
use yepiao_store::owners::identity_check;
use yepiao_store::voting::poll_staff;

use crate::accounts::offices;
use crate::accounts::roles::{self, Permission, Role};
use crate::owners::identity_checks::VALID_FOR;
use crate::owners::rolls;
use crate::voting::casting::independence;
use crate::voting::polls::{self, Contact, Poll, contact};
use crate::{CommunityAccess, Context, Error, Result};

const MAX_NAMED_WITNESSES: usize = 4;
const NOTICE_SENTENCE: &str = "带身份证和手机，请工作人员事先当面核验一次，就能自己扫码投票。";

/// Information for owners on how to get an in-person identity check.
pub struct CheckOffer {
    /// Whether a check will let the owner vote in the poll, as well as open My Home.
    pub opens_ballot: bool,
    /// The names of some of the tellers.
    pub witnesses: Vec<String>,
    pub contact: Option<Contact>,
}

/// Whether an owner who was checked in advance can vote in this poll without a code.
pub(crate) fn accepts_checks(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let rules = poll.rules.rules();
    if poll.is_paper_only()
        || !rules.takes_electronic_votes()
        || !rules.identity_level.value.contains(&Identification::Witness)
        || identity_check::predates_checks(ctx.conn, &poll.row.id)?
    {
        return Ok(false);
    }

    // Owners ask for a check on the community's page, which a rehearsal does not have.
    let community = community::by_id(ctx.conn, &poll.row.community_id)?.ok_or(Error::NotFound)?;
    Ok(community.rehearsal_of.is_none())
}

/// Counts the checks that were made late enough to be valid during this poll. Returns `None` if the
/// poll does not accept checks.
pub fn count_checks(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<i64>> {
    if !accepts_checks(ctx, poll)? {
        return Ok(None);
    }

    let from = poll.row.public_since.unwrap_or(ctx.now) - VALID_FOR;
    let until = poll.ends_at().unwrap_or(Timestamp::MAX);
    Ok(Some(identity_check::count_between(ctx.conn, &poll.row.community_id, from, until)?))
}

/// Lists the public polls whose voting has not ended, with the one closest to voting last.
fn list_running_polls(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<Poll>> {
    let mut running = polls::public_page(ctx, community, TimeCursor::START, i64::MAX)?;
    running.retain(|poll| (Phase::RollPublished..=Phase::Open).contains(&poll.phase()));
    running.sort_by_key(Poll::phase);
    Ok(running)
}

/// Returns the id of the poll whose rules apply to a check by the caller. While a check can open a
/// ballot, only a poll's own witnesses may make one.
pub fn find_governing_poll(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<Option<PollId>> {
    let mut governing = None;
    for poll in list_running_polls(ctx, access.community())? {
        if accepts_checks(ctx, &poll)?
            && (governing.is_none()
                || access.is_appointed(ctx, &poll.row.id, &[Role::Teller, Role::Canvasser])?)
        {
            governing = Some(poll.row.id);
        }
    }
    Ok(governing)
}

/// Describes the poll that is closest to voting, or else the community's own witnesses.
pub fn find(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<CheckOffer>> {
    let Some(poll) = list_running_polls(ctx, community)?.pop() else {
        return find_between_polls(ctx, community);
    };

    Ok(Some(CheckOffer {
        opens_ballot: accepts_checks(ctx, &poll)?,
        witnesses: list_witnesses(ctx, &poll)?,
        contact: contact::find(ctx, &poll.row.id)?,
    }))
}

fn find_between_polls(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<CheckOffer>> {
    let mut staff = membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?;
    staff.retain(|row| roles::has_permission(row.membership.role, Permission::CheckOwners));
    let has_witness = !staff.is_empty() || offices::has_supervising_staff(ctx, community)?;
    if !has_witness || rolls::latest(ctx, community)?.is_none() {
        return Ok(None);
    }

    let tellers = staff.into_iter().filter(|row| row.membership.role == Role::Teller);
    let witnesses = tellers.map(|row| row.name).take(MAX_NAMED_WITNESSES).collect();
    Ok(Some(CheckOffer { opens_ballot: false, witnesses, contact: None }))
}

/// Lists the tellers who can check owners. Canvassers are omitted, because they can only work in
/// their own buildings.
fn list_witnesses(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<String>> {
    let mut staff = poll_staff::page(ctx.conn, &poll.row.id, StaffCursor::START, i64::MAX)?;
    staff.retain(|(appointment, _)| appointment.role == Role::Teller);

    let tellers: Vec<_> =
        staff.into_iter().map(|(appointment, _)| appointment.account_id).collect();
    independence::name_able_witnesses(ctx, poll, &tellers, MAX_NAMED_WITNESSES)
}

/// Adds a sentence about advance checks to a draft meeting notice.
pub(crate) fn add_to_notice(ctx: &mut Context<'_>, poll: &Poll, draft: &mut Notice) -> Result<()> {
    if draft.kind == Kind::Meeting
        && ctx.has_public_address
        && accepts_checks(ctx, poll)?
        && let Some(part) = draft.parts.iter_mut().find(|part| part.part == Part::PlaceAndWay)
    {
        part.text.push_str(NOTICE_SENTENCE);
    }
    Ok(())
}
