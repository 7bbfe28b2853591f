//! The second person's review of a change of owners.

use yepiao_store::owners::claim::{self, Claim};
use yepiao_store::owners::roll;
use yepiao_store::voting::late_owner::{self, LateOwnerState};
use yepiao_store::voting::{cast_session, log, mandate, poll, voter};

use crate::accounts::two_people::TwoPeople;
use crate::base::statement::{Objector, Statement};
use crate::owners::claims::{self, LateClaim};
use crate::owners::rolls::Unit;
use crate::reactions;
use crate::voting::balloting::casting::holders::Household;
use crate::voting::balloting::late_owners::proposals::list_voting_units;
use crate::voting::balloting::late_owners::{OwnerChange, can_still_vote, find_claim, has_name};
use crate::voting::convening::prelude::*;

/// Each change is reviewed by hand, so later ones appear as the first ones are decided.
const MAX_LISTED: i64 = 20;

/// The second person's decision.
#[derive(Clone, Copy)]
pub enum Verdict {
    Approve,
    Decline,
}

pub struct WaitingChange {
    pub change: OwnerChange,
    /// The name of the staff member who made the change.
    pub entered_by: String,
    /// The number of the claim that holds the owner's documents, if there is one.
    pub claim_number: Option<String>,
}

/// Lists the oldest changes that wait for a review. The access is logged, because it shows names.
pub fn list_waiting(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Vec<WaitingChange>> {
    audit::record_in_community(ctx, access, Action::LookedAtOwnerChanges, &poll.row.id, &[])?;
    if !can_still_vote(poll.phase()) {
        return Ok(Vec::new());
    }

    let mut waiting = Vec::new();
    for row in late_owner::list(ctx.conn, &poll.row.id, LateOwnerState::Waiting, MAX_LISTED)? {
        let editor = poll.identify_at(ctx, &row.confirmed_by, row.confirmed_at)?;
        let claim_number = find_claim(ctx, &row)?.map(|claim| claim.number);
        let change = OwnerChange::open(ctx, row)?;
        waiting.push(WaitingChange { change, entered_by: editor.name().to_owned(), claim_number });
    }
    Ok(waiting)
}

/// Lists a claim's reviews in the polls whose voting has not ended.
pub fn list_reviews(ctx: &mut Context<'_>, claim: &Claim) -> Result<Vec<OwnerChange>> {
    let mut reviews = Vec::new();
    for row in late_owner::list_by_claim(ctx.conn, &claim.id)? {
        if poll::by_id(ctx.conn, &row.poll_id)?.is_some_and(|poll| can_still_vote(poll.state)) {
            reviews.push(OwnerChange::open(ctx, row)?);
        }
    }
    Ok(reviews)
}

/// Decides whether the claimant may vote, in every poll that is waiting for this decision.
pub fn review_claim(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim_id: &ClaimId,
    verdict: Verdict,
) -> Result<()> {
    rolls::lock_latest_version(ctx, access.community())?;
    let claim = claim::by_id(ctx.conn, access.community(), claim_id)?.ok_or(Error::NotFound)?;

    let mut changes = list_reviews(ctx, &claim)?;
    changes.retain(OwnerChange::is_waiting);
    if changes.is_empty() {
        return Err(Refusal::ClaimNeedsNoReview.into());
    }

    for OwnerChange { row, .. } in changes {
        let poll = polls::lock(ctx, access, &row.poll_id)?;
        review_change(ctx, access, &poll, &row.id, verdict)?;
    }
    Ok(())
}

/// Decides whether a change applies to this poll.
pub fn review_change(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    id: &LateOwnerId,
    verdict: Verdict,
) -> Result<()> {
    let row = late_owner::by_id(ctx.conn, &poll.row.id, id)?
        .filter(|row| row.state == LateOwnerState::Waiting && can_still_vote(poll.phase()))
        .ok_or(Refusal::ClaimNeedsNoReview)?;
    let unit = list_voting_units(ctx, poll, &[row.address()])?.pop().ok_or(Error::NotFound)?;

    let account = &access.caller().account;
    let editor = poll.identify_at(ctx, &row.confirmed_by, row.confirmed_at)?;
    let reviewer = poll.identify(ctx, account)?;
    let people = TwoPeople::new(editor, reviewer, Refusal::ClaimNeedsSecondPerson)?;
    polls::check_no_conflict(ctx, poll, account)?;

    let mut change = OwnerChange::open(ctx, row)?;
    change.row.reviewed_by = Some(account.to_owned());
    change.row.reviewed_at = Some(ctx.now);
    let action = match verdict {
        Verdict::Approve => {
            approve(ctx, poll, &unit, &mut change, &people)?;
            Action::LateOwnerApproved
        }
        Verdict::Decline => {
            decline(ctx, &unit, &mut change)?;
            Action::LateOwnerDeclined
        }
    };

    let subject = change.row.claim_id.as_deref().unwrap_or(id);
    let details = [("poll", poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, action, subject, &details)
}

fn approve(
    ctx: &mut Context<'_>,
    poll: &Poll,
    unit: &Unit,
    change: &mut OwnerChange,
    people: &TwoPeople,
) -> Result<()> {
    let household = Household::find(ctx, poll, &unit.address)?.ok_or(Error::NotFound)?;
    let before = household.load_expected_owners(ctx)?;

    change.row.state = LateOwnerState::Approved;
    change.content.checked_by = people.names().to_vec();
    change.content.involves_other_flats = involves_other_flats(ctx, poll, unit, change)?;
    change.save(ctx)?;

    let after = household.load_expected_owners(ctx)?;
    let has_former_owner = before.names.iter().any(|name| {
        let is_new_buyer = change.content.replaces(name) || !before.is_namesake(name);
        !has_name(&after.names, name) || (after.is_namesake(name) && is_new_buyer)
    });
    let has_changed = has_former_owner || after.names != before.names;
    let Some(number) = household.number().filter(|_| has_changed) else {
        return Ok(());
    };

    // Lock the log, so that a concurrent ballot is logged entirely before or after the change.
    let poll_id = &poll.row.id;
    log::lock(ctx.conn, poll_id)?;
    voter::set_masked_name(ctx.conn, poll_id, number, &after.shown_name())?;

    // A former owner must not vote through an open session or a proxy.
    if has_former_owner {
        cast_session::delete_by_voter(ctx.conn, poll_id, number)?;
        if let Some(row) = mandate::find_by_voter(ctx.conn, poll_id, number)? {
            mandate::withdraw(ctx.conn, &row.id, ctx.now)?;
        }
    }
    Ok(())
}

/// Whether the frozen roll lists either party for another flat. The change might then have split or
/// merged votes if it had come earlier.
fn involves_other_flats(
    ctx: &mut Context<'_>,
    poll: &Poll,
    unit: &Unit,
    change: &OwnerChange,
) -> Result<bool> {
    if unit.content.developer.is_some() {
        return Ok(true);
    }

    let community = &poll.row.community_id;
    let version = poll.row.roll_version_id.as_ref().ok_or(Error::NotFound)?;
    let number = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?.number;

    let parties = [change.content.added.as_slice(), change.content.removed.as_slice()].concat();
    let held = rolls::holders::list_units_by_name(ctx, community, number, &parties, |holder| {
        has_name(&parties, &holder.name)
    })?;
    Ok(held.iter().any(|other| other.is_flat && other.address != unit.address))
}

/// Raises an objection, because one person must not exclude an owner without a public answer.
fn decline(ctx: &mut Context<'_>, unit: &Unit, change: &mut OwnerChange) -> Result<()> {
    change.row.state = LateOwnerState::Declined;
    change.save(ctx)?;

    let poll_id = &change.row.poll_id;
    if let Some(claim) = find_claim(ctx, &change.row)? {
        let area = unit.content.area;
        return claims::raise_objection(ctx, poll_id, &claim, area, LateClaim::Declined);
    }

    let Some(name) = change.content.added.first() else { return Ok(()) };
    let room = unit.address.to_string();
    let text = format!("{room} 的业主在会议公告之后变更。复核没有通过，新业主不能参加本次表决。");
    let contact = "见业主名册".to_owned();
    let person = Objector { name: name.clone(), room, contact, flat: None, sign_in: None };
    reactions::after_late_claim(ctx, poll_id, Statement { person, text: Zeroizing::new(text) })
}
