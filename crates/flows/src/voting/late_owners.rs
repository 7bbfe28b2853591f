//! Lets the owner of a flat vote although the frozen roll does not know who they are.
//!
//! The flat already counts in both totals, so a confirmed claim only supplies a name. No weight or
//! digest changes. Nobody can object to the roll in time any more, so a second person must approve
//! the claim, and the approval is published.

use std::collections::HashMap;

use yepiao_assembly::course::Phase;
use yepiao_election::package::extent_covers;
use yepiao_election::roll::{Counting, Roll, UnitAddress, masked_name};
use yepiao_store::Millis;
use yepiao_store::accounts::account;
use yepiao_store::owners::claim::{self, Claim};
use yepiao_store::voting::late_owner::{self, LateOwner, LateOwnerState};
use yepiao_store::voting::{poll, voter};

use crate::accounts::audit::{self, Action};
use crate::owners::claims::{self, LateClaim};
use crate::owners::rolls::{self, unknown};
use crate::voting::polls::{self, Poll};
use crate::{CommunityAccess, Context, Error, Refusal, Result};

const fn can_still_vote(phase: Phase) -> bool {
    matches!(phase, Phase::Announced | Phase::Open)
}

/// Returns the unit's area if it has a vote in this poll and its owner is unknown.
fn find_unclaimed_area(
    ctx: &mut Context<'_>,
    poll: &Poll,
    address: &UnitAddress,
) -> Result<Option<u64>> {
    let Some(version) = &poll.row.roll_version_id else { return Ok(None) };
    let unit = rolls::find_unit(ctx, &poll.row.community_id, version, address)?;
    let Some(unit) = unit else { return Ok(None) };

    let counting = Counting { parking_as_area: poll.rules.rules().parking_as_area.value };
    let has_vote = extent_covers(&poll.extent, address) && counting.counts(unit.content.purpose);
    Ok((has_vote && unit.content.is_owner_unknown()).then_some(unit.content.area))
}

/// Whether nobody can vote for this unit until its owner has registered.
pub(crate) fn awaits_owner_registration(
    ctx: &mut Context<'_>,
    poll: &Poll,
    address: &UnitAddress,
) -> Result<bool> {
    let is_unknown = find_unclaimed_area(ctx, poll, address)?.is_some();
    Ok(is_unknown && list_names(ctx, &poll.row.id, address)?.is_empty())
}

/// Asks for a second person's approval if the claim could let its owner vote in this poll. Returns
/// the unit's area if it did.
pub(crate) fn request_review(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll_id: &str,
    claim: &Claim,
) -> Result<Option<u64>> {
    let poll = polls::load(ctx, access, poll_id)?;
    if !can_still_vote(poll.phase()) {
        return Ok(None);
    }

    let area = find_unclaimed_area(ctx, &poll, &claims::address(claim))?;
    if area.is_some() {
        let row = LateOwner {
            poll_id: poll_id.to_owned(),
            claim_id: claim.id.clone(),
            state: LateOwnerState::Waiting,
            confirmed_by: access.caller().account.clone(),
            reviewed_by: None,
            reviewed_at: None,
        };
        late_owner::add(ctx.conn, &row)?;
    }
    Ok(area)
}

/// Lists a claim's reviews in the polls whose voting has not ended.
pub fn list_reviews(ctx: &mut Context<'_>, claim: &Claim) -> Result<Vec<LateOwner>> {
    let mut reviews = Vec::new();
    for row in late_owner::list_by_claim(ctx.conn, &claim.id)? {
        if poll::by_id(ctx.conn, &row.poll_id)?.is_some_and(|poll| can_still_vote(poll.state)) {
            reviews.push(row);
        }
    }
    Ok(reviews)
}

/// The second person's decision.
#[derive(Clone, Copy)]
pub enum Verdict {
    Approve,
    Decline,
}

/// Decides whether the claimant may vote, in every poll that is waiting for this decision.
pub fn review(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim_id: &str,
    verdict: Verdict,
) -> Result<()> {
    rolls::lock_latest_version(ctx, access.community())?;
    let claim = claim::by_id(ctx.conn, access.community(), claim_id)?.ok_or(Error::NotFound)?;
    let reviewer = access.caller().account.as_str();

    let mut waiting_polls = Vec::new();
    for row in list_reviews(ctx, &claim)? {
        if row.state != LateOwnerState::Waiting {
            continue;
        }
        if row.confirmed_by == reviewer {
            return Err(Refusal::ClaimNeedsSecondPerson.into());
        }
        waiting_polls.push(polls::lock_as_system(ctx, &row.poll_id)?);
    }
    if waiting_polls.is_empty() {
        return Err(Refusal::ClaimNeedsNoReview.into());
    }

    let (state, action) = match verdict {
        Verdict::Approve => (LateOwnerState::Approved, Action::LateOwnerApproved),
        Verdict::Decline => (LateOwnerState::Declined, Action::LateOwnerDeclined),
    };
    let address = claims::address(&claim);
    for poll in &waiting_polls {
        let poll_id = poll.row.id.as_str();
        late_owner::save_review(ctx.conn, poll_id, claim_id, state, reviewer, ctx.now)?;

        match verdict {
            Verdict::Approve => {
                let name = mask_names(&list_names(ctx, poll_id, &address)?);
                voter::set_masked_name(
                    ctx.conn,
                    poll_id,
                    &address.building,
                    &address.stair,
                    &address.room,
                    &name,
                )?;
            }
            // One person must not be able to exclude a confirmed owner without a public answer.
            Verdict::Decline => {
                let area = find_unclaimed_area(ctx, poll, &address)?.unwrap_or_default();
                claims::raise_objection(ctx, poll_id, &claim, area, LateClaim::Declined)?;
            }
        }
        audit::record_in_community(ctx, access, action, claim_id, &[("poll", poll_id.into())])?;
    }
    Ok(())
}

/// Lists a poll's late owners in this state, each with their claim.
pub(crate) fn list(
    ctx: &mut Context<'_>,
    poll_id: &str,
    state: LateOwnerState,
) -> Result<Vec<(LateOwner, Claim)>> {
    let rows = late_owner::list(ctx.conn, poll_id, state)?;
    let ids: Vec<&str> = rows.iter().map(|row| row.claim_id.as_str()).collect();
    let mut by_id: HashMap<String, Claim> =
        claim::by_ids(ctx.conn, &ids)?.into_iter().map(|claim| (claim.id.clone(), claim)).collect();

    let add_claim = |row: LateOwner| by_id.remove(&row.claim_id).map(|claim| (row, claim));
    Ok(rows.into_iter().filter_map(add_claim).collect())
}

/// The full names of those who were approved as owners of this unit.
pub(crate) fn list_names(
    ctx: &mut Context<'_>,
    poll_id: &str,
    address: &UnitAddress,
) -> Result<Vec<String>> {
    let approved = list(ctx, poll_id, LateOwnerState::Approved)?;
    decrypt_names(ctx, &approved, address)
}

fn decrypt_names(
    ctx: &Context<'_>,
    approved: &[(LateOwner, Claim)],
    address: &UnitAddress,
) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for (_, claim) in approved.iter().filter(|(_, claim)| claims::address(claim) == *address) {
        names.extend(claims::claimant_name(ctx, claim)?.map(|name| name.as_str().to_owned()));
    }

    names.sort_unstable();
    names.dedup();
    Ok(names)
}

fn mask_names(names: &[String]) -> String {
    if names.is_empty() {
        return unknown::LABEL.to_owned();
    }
    names.iter().map(|name| masked_name(name, None)).collect::<Vec<_>>().join("、")
}

/// Returns display names, by voter number, for the voters whose owner is unknown on the poll's
/// roll.
pub(crate) fn list_shown_names(
    ctx: &mut Context<'_>,
    poll_id: &str,
    roll: &Roll,
) -> Result<HashMap<u32, String>> {
    let approved = list(ctx, poll_id, LateOwnerState::Approved)?;
    let mut shown = HashMap::new();
    for voter in roll.voters() {
        if let Some(address) = unknown::find_unit(roll, voter) {
            shown.insert(voter.number, mask_names(&decrypt_names(ctx, &approved, address)?));
        }
    }
    Ok(shown)
}

/// The public details of an approval. They do not include the owner's name.
pub struct Disclosure {
    pub unit: UnitAddress,
    /// The names of the two staff members.
    pub checked_by: Vec<String>,
    pub approved_at: Millis,
}

/// Lists a poll's approvals for the public.
pub fn list_disclosures(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Disclosure>> {
    let approved = list(ctx, &poll.row.id, LateOwnerState::Approved)?;
    if approved.is_empty() {
        return Ok(Vec::new());
    }

    let accounts: Vec<&str> = approved.iter().flat_map(|(row, _)| list_checkers(row)).collect();
    let names: HashMap<String, String> = account::names(ctx.conn, &accounts)?.into_iter().collect();
    let disclose = |(row, claim): &(LateOwner, Claim)| Disclosure {
        unit: claims::address(claim),
        checked_by: list_checkers(row).filter_map(|id| names.get(id).cloned()).collect(),
        approved_at: row.reviewed_at.unwrap_or_default(),
    };
    Ok(approved.iter().map(disclose).collect())
}

fn list_checkers(row: &LateOwner) -> impl Iterator<Item = &str> {
    std::iter::once(row.confirmed_by.as_str()).chain(row.reviewed_by.as_deref())
}
