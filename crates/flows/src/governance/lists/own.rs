//! Lets a signed-in owner respond to a list and see their own response.

use yepiao_assembly::list::disclosure::DAYS_BEFORE_PUBLICATION;
use yepiao_assembly::list::{Purpose, Way};
use yepiao_assembly::roll_import::typed;
use yepiao_election::roll::UnitUse;

use crate::base::expiry::add_days;
use crate::base::prelude::*;
use crate::governance::lists::comments::{self, Comment};
use crate::governance::lists::lines::{self, Evidence, NewLine, RankedLine, Response, Sender};
use crate::governance::lists::receipts::{self, IssuedReceipt};
use crate::governance::lists::voters::{Electorate, ListVoter};
use crate::governance::lists::{self, NamedList, checked, shares};
use crate::owners::pass::{self, Owner};
use crate::owners::rolls::lookup::VoterCriteria;
use crate::owners::{phone_changes, rolls};

/// One voter's flats, latest response and comments in a list.
pub struct Participation {
    pub units: Vec<UnitAddress>,
    pub area: u64,
    /// The voter's latest response, whoever entered it. Always `None` for a consultation that
    /// collects comments.
    pub last: Option<RankedLine>,
    pub comments: Vec<Comment>,
    /// One receipt for each of the voter's responses, regardless of who entered it.
    pub receipts: Vec<IssuedReceipt>,
    /// Whether the owner was a voter at the publication, and was taken off the roll before the
    /// deadline.
    pub is_left_out: bool,
    /// The voter's share of the project cost, in fen. Only [`load_with_share`] sets this.
    pub share: Option<u64>,
}

/// Casting or reading a recorded vote requires a fresh pass. For other lists, a remembered browser
/// is enough.
pub fn authenticate(ctx: &mut Context<'_>, list: &NamedList, secret: &str) -> Result<Owner> {
    let community = &list.row.community_id;
    match list.row.purpose {
        Purpose::Opinion | Purpose::Comments => {
            pass::authenticate_remembered(ctx, community, secret)
        }
        Purpose::SignedVote | Purpose::Petition => pass::authenticate(ctx, community, secret),
    }
}

/// Like [`load_participation`], but includes the owner's cost share. This may decrypt all payers,
/// so do not call it while holding the list's lock.
pub fn load_with_share(
    ctx: &mut Context<'_>,
    list: &NamedList,
    owner: &Owner,
) -> Result<Participation> {
    let participation = load_participation(ctx, list, owner)?;
    let share = if participation.is_left_out {
        None
    } else {
        shares::find_share_of(ctx, list, &participation.units)?
    };
    Ok(Participation { share, ..participation })
}

pub(crate) fn load_participation(
    ctx: &mut Context<'_>,
    list: &NamedList,
    owner: &Owner,
) -> Result<Participation> {
    let wanted = VoterCriteria::Holder(&owner.holder);
    let electorate = Electorate::look_up(ctx, list, wanted)?;
    if electorate.find_owner(owner).is_some() {
        return build_participation(ctx, list, &electorate, owner, VoterStatus::Voter);
    }

    match electorate.look_up_published(ctx, list, wanted) {
        Ok(Some(published)) => {
            build_participation(ctx, list, &published, owner, VoterStatus::LeftOut)
        }
        Ok(None) | Err(Error::Refused(Refusal::Erased)) => Err(Refusal::NotOnList.into()),
        Err(error) => Err(error),
    }
}

/// Appends the owner's response to a public consultation. `id` is the random id from the owner's
/// phone.
pub fn submit_response(
    ctx: &mut Context<'_>,
    list: &NamedList,
    owner: &Owner,
    id: String,
    statement: Response,
) -> Result<Participation> {
    if !list.figures.phone_votes.are_taken() {
        return Err(Refusal::VotingElsewhere.into());
    }

    let electorate = Electorate::look_up(ctx, list, VoterCriteria::Holder(&owner.holder))?;
    let (position, voter) = electorate.find_owner(owner).ok_or(Refusal::NotOnList)?;
    let sender = Some(identify_sender(ctx, list, &electorate, voter, owner)?);

    let list = &lists::lock_unchecked(ctx, &list.row.community_id, &list.row.id)?;
    if list.row.purpose == Purpose::SignedVote && owner.check.is_some() {
        let earlier = lines::load_responses_by_voter(ctx, list, &electorate, position)?;
        checked::check_may_replace(owner, &earlier)?;
    }

    let new_line = NewLine {
        id,
        way: Way::Phone,
        at: ctx.now,
        statement,
        evidence: Evidence::default(),
        entered_by: None,
        corrects: None,
        sender,
        petition_note: None,
    };
    lines::append_response(ctx, list, voter, new_line)?;
    build_participation(ctx, list, &electorate, owner, VoterStatus::Voter)
}

/// Identifies who sent a response, and flags it if staff could have obtained the code by changing a
/// holder's number or adding a holder.
fn identify_sender(
    ctx: &mut Context<'_>,
    list: &NamedList,
    electorate: &Electorate,
    voter: &ListVoter,
    owner: &Owner,
) -> Result<Sender> {
    // This number received the code, because a number change revokes the token and the route checks
    // the token again afterwards.
    let number = rolls::find_sms_number(ctx, &list.row.community_id, owner.phone_holder())?
        .unwrap_or_default();

    let is_same_roll = list.published_roll_id() == electorate.roll_id.as_ref();
    // Removing an owner's number sends their codes to a co-owner's.
    let used_new_number = owner.check.is_none()
        && (has_new_phone_number(ctx, list, &owner.holder)?
            || owner
                .phone_lender
                .as_ref()
                .map_or(Ok(false), |lender| has_new_phone_number(ctx, list, lender))?);
    let is_number_changed = used_new_number
        || !(is_same_roll || held_at_publication(ctx, list, voter, owner, &number)?);

    // Owners who were checked in person may have no number, and must not appear to share a phone.
    let source = owner.checked_device().map_or(number.as_str(), IdentityCheckId::as_str);
    Ok(Sender {
        holder: owner.holder.clone(),
        name: owner.name.as_str().to_owned(),
        phone: ctx.vault.keyed_digest("list_phone", &[list.row.id.as_str(), source]),
        is_number_changed,
        is_remembered: owner.is_remembered,
        device: owner.checked_device().cloned(),
    })
}

/// Whether the owner's phone number was added after the consultation was published.
///
/// A number that the owner had shortly before publication does not count as new. Otherwise staff
/// could swap in their own number just before publishing, and the owner's real number would be
/// flagged when it was restored.
fn has_new_phone_number(ctx: &mut Context<'_>, list: &NamedList, holder: &OwnerId) -> Result<bool> {
    let community = &list.row.community_id;
    let published_at = list.row.published_at.unwrap_or(ctx.now);
    let earlier = add_days(published_at, DAYS_BEFORE_PUBLICATION.saturating_neg());
    Ok(phone_changes::differs_from_number_at(ctx, community, holder, published_at)?
        && phone_changes::differs_from_number_at(ctx, community, holder, earlier)?)
}

/// Whether the owner had all of the voter's flats when the list was published. A parking space or a
/// storage room that came later does not matter.
fn held_at_publication(
    ctx: &mut Context<'_>,
    list: &NamedList,
    voter: &ListVoter,
    owner: &Owner,
    number: &str,
) -> Result<bool> {
    let community = &list.row.community_id;
    let version = list.published_roll_id().ok_or(Refusal::NoRoll)?;

    let mut has_held_any = false;
    for address in &voter.units {
        let Some(unit) = rolls::find_unit(ctx, community, version, address)? else {
            return Ok(false);
        };
        let mut has_held = false;
        for earlier in &unit.content.owners {
            let key = earlier.key(ctx.vault, community, address);
            // Correcting an ID number changes the key, so also match by name. Staff can enter any
            // name, so the phone number must match too.
            has_held = has_held
                || key == *owner.phone_holder()
                || (typed::name(&earlier.name) == typed::name(&owner.name)
                    && rolls::find_sms_number(ctx, community, &key)?
                        .is_some_and(|known| known.as_str() == number)
                    && !has_new_phone_number(ctx, list, &key)?);
        }

        if !has_held && !matches!(unit.content.purpose, UnitUse::Parking | UnitUse::Storage) {
            return Ok(false);
        }
        has_held_any = has_held_any || has_held;
    }

    Ok(has_held_any)
}

/// Whether the owner was on the roll for the response's flats when it was recorded.
fn was_owner_at(line: &RankedLine, owner: &Owner) -> bool {
    let content = &line.content;

    // Lines from earlier releases have only names.
    if content.holders.is_empty() {
        content.names.iter().any(|name| typed::name(name) == typed::name(&owner.name))
    } else {
        content.holders.contains(&owner.holder)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum VoterStatus {
    Voter,
    /// The owner was taken off the roll while the list was running.
    LeftOut,
}

fn build_participation(
    ctx: &mut Context<'_>,
    list: &NamedList,
    electorate: &Electorate,
    owner: &Owner,
    status: VoterStatus,
) -> Result<Participation> {
    let (position, voter) = electorate.find_owner(owner).ok_or(Refusal::NotOnList)?;
    let mut own_lines = lines::load_responses_by_voter(ctx, list, electorate, position)?;
    if status == VoterStatus::LeftOut {
        // The responses are ranked again. Otherwise, a later response would hide the former owner's
        // response.
        let visible = own_lines
            .into_iter()
            .filter(|line| was_owner_at(line, owner))
            .map(|line| (line.row, line.content))
            .collect();
        own_lines = lines::rank_responses(list, electorate, visible);
        own_lines.retain(|line| line.voter == Some(position));
    }

    let comments = comments::load_for_responses(ctx, list, &own_lines)?;
    // A co-owner's earlier answers are not shown, so their receipts come without them.
    let is_shown = |number: i64| {
        list.row.purpose == Purpose::Comments
            || own_lines.iter().any(|line| line.row.number == number && line.is_latest())
    };
    let receipts = receipts::issue_receipts(ctx, list, &own_lines, &is_shown)?;

    let last_line = own_lines
        .into_iter()
        .find(RankedLine::is_latest)
        .filter(|_| list.row.purpose != Purpose::Comments);
    Ok(Participation {
        units: voter.units.clone(),
        area: voter.area,
        last: last_line,
        comments,
        receipts,
        is_left_out: status == VoterStatus::LeftOut,
        share: None,
    })
}
