//! Turns edits of the roll into changes that wait for a second person. Claims, corrections, imports
//! and restored versions all pass through here.

use yepiao_election::package::extent_covers;
use yepiao_election::roll::Counting;
use yepiao_store::owners::claim::{Claim, ClaimStatus};
use yepiao_store::owners::roll;
use yepiao_store::voting::late_owner::{self, LateOwner, LateOwnerState};
use yepiao_store::voting::poll;

use crate::owners::claims;
use crate::owners::rolls::{Unit, voting_names};
use crate::voting::balloting::late_owners::{
    ChangeContent, OwnerChange, can_still_vote, group_by_unit, has_name, list_for_units,
};
use crate::voting::convening::prelude::*;

/// Who made which version of the roll.
#[derive(Clone, Copy)]
struct Edit<'e> {
    account: &'e AccountId,
    roll_number: i64,
}

/// Proposes the newest version's changes of names to every poll whose roll is frozen. `saved` are the
/// units that it added or changed. The community must be locked.
pub(crate) fn follow_roll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
    saved: &[&UnitAddress],
) -> Result<()> {
    let polls = list_polls_in(ctx, community, can_still_vote)?;
    if polls.is_empty() {
        return Ok(());
    }

    let roll_number = roll::latest_version_number(ctx.conn, community)?;
    let renamed = voting_names::list_renamed(ctx, community, roll_number, saved)?;
    for poll in polls {
        propose(ctx, &poll, &renamed, Edit { account, roll_number })?;
    }
    Ok(())
}

fn list_polls_in(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    is_wanted: fn(Phase) -> bool,
) -> Result<Vec<Poll>> {
    let mut rows = poll::page(ctx.conn, community, true, TimeCursor::START, i64::MAX)?;
    rows.retain(|row| is_wanted(row.state));
    rows.into_iter().map(|row| Poll::read(ctx, row)).collect()
}

/// Whether a confirmed claim's unit would have a vote in a running poll, but is not on its roll.
pub fn is_left_out(ctx: &mut Context<'_>, claim: &Claim) -> Result<bool> {
    if claim.state != ClaimStatus::Confirmed {
        return Ok(false);
    }

    // The owner needs to know for as long as they can object.
    let is_running = |phase| (Phase::Announced..=Phase::Published).contains(&phase);
    let polls = list_polls_in(ctx, &claim.community_id, is_running)?;
    if polls.is_empty() {
        return Ok(false);
    }

    let address = claims::address(claim);
    let Some(newest) = rolls::latest(ctx, &claim.community_id)? else { return Ok(false) };
    let addresses = std::slice::from_ref(&address);
    let units = voting_names::load_units(ctx, &claim.community_id, &newest.id, addresses)?;

    for poll in polls {
        let is_entitled = units.iter().any(|unit| has_vote(&poll, unit));
        if is_entitled && list_voting_units(ctx, &poll, addresses)?.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

fn propose(
    ctx: &mut Context<'_>,
    poll: &Poll,
    renamed: &HashMap<UnitAddress, voting_names::Renaming>,
    edit: Edit<'_>,
) -> Result<()> {
    let addresses: Vec<UnitAddress> = renamed.keys().cloned().collect();
    let mut earlier = group_by_unit(ctx, &poll.row.id, &addresses)?;

    let mut rows = Vec::new();
    for unit in list_voting_units(ctx, poll, &addresses)? {
        let Some(renaming) = renamed.get(&unit.address) else { continue };
        let mut expected = unit.content.list_voting_names();
        let changes = earlier.remove(&unit.address).unwrap_or_default();
        let [buyers, restored] = split_namesakes(&unit, &changes, renaming);
        for mut change in changes {
            if change.is_waiting() {
                drop_undone_names(ctx, &mut change, &renaming.after, &restored)?;
            }
            change.content.apply_to(&mut expected);
        }

        // The editor vouches only for the names that this edit touched.
        let mut content = compare(&expected, &renaming.after);
        if let Some(before) = &renaming.before {
            content.added.retain(|name| !has_name(before, name));
            content.removed.retain(|name| has_name(before, name));
        }
        for name in buyers {
            if has_name(&expected, &name) && has_name(&renaming.after, &name) {
                content.added.push(name.clone());
                content.removed.push(name);
            }
        }
        if !content.is_empty() {
            rows.push(build_row(ctx, poll, unit.address, &content, edit)?);
        }
    }

    if !rows.is_empty() {
        late_owner::add(ctx.conn, &rows)?;
    }
    Ok(())
}

/// Returns the names of an edit's namesakes who are buyers, and of those who are the frozen owner
/// again, as after a mistyped ID number.
fn split_namesakes(
    frozen: &Unit,
    changes: &[OwnerChange],
    renaming: &voting_names::Renaming,
) -> [Vec<String>; 2] {
    let has_left = |name: &str| {
        changes.iter().any(|change| !change.is_waiting() && has_name(&change.content.removed, name))
    };

    let [mut buyers, mut restored] = [Vec::new(), Vec::new()];
    for owner in &renaming.namesakes {
        let was_frozen = frozen.content.owners.iter().any(|old| old.identity() == owner.identity());
        let is_restored = was_frozen && !has_left(&owner.name);
        if is_restored { &mut restored } else { &mut buyers }.push(owner.name.clone());
    }
    [buyers, restored]
}

/// Removes the parts of a waiting change that the newest roll has undone. What remains gets a new
/// id, so that nobody approves it from an outdated screen.
fn drop_undone_names(
    ctx: &mut Context<'_>,
    change: &mut OwnerChange,
    newest: &[String],
    restored: &[String],
) -> Result<()> {
    let original = change.content.clone();
    let ChangeContent { added, removed, .. } = &mut change.content;
    added.retain(|name| has_name(newest, name) && !has_name(restored, name));
    removed.retain(|name| !has_name(newest, name) || has_name(added, name));
    if change.content == original {
        return Ok(());
    }

    late_owner::delete(ctx.conn, &change.row.id)?;
    if change.content.is_empty() {
        return Ok(());
    }

    let id: LateOwnerId = ctx.new_id();
    let content = Some(change.content.seal(ctx, &id)?);
    let claim_id = change.row.claim_id.clone().filter(|_| change.content.added == original.added);
    Ok(late_owner::add(ctx.conn, &[LateOwner { id, content, claim_id, ..change.row.clone() }])?)
}

fn compare(old: &[String], new: &[String]) -> ChangeContent {
    ChangeContent {
        added: new.iter().filter(|name| !has_name(old, name)).cloned().collect(),
        removed: old.iter().filter(|name| !has_name(new, name)).cloned().collect(),
        ..ChangeContent::default()
    }
}

/// Loads those of the units that have a vote in this poll, as they were frozen.
pub(super) fn list_voting_units(
    ctx: &mut Context<'_>,
    poll: &Poll,
    addresses: &[UnitAddress],
) -> Result<Vec<Unit>> {
    let Some(version) = &poll.row.roll_version_id else { return Ok(Vec::new()) };

    let mut units = voting_names::load_units(ctx, &poll.row.community_id, version, addresses)?;
    units.retain(|unit| has_vote(poll, unit));
    Ok(units)
}

/// Whether a unit lies in a poll's scope and counts under its rules.
pub(crate) fn has_vote(poll: &Poll, unit: &Unit) -> bool {
    let counting = Counting { parking_as_area: poll.rules.rules().parking_as_area.value };
    extent_covers(&poll.scope, &unit.address) && counting.counts(unit.content.purpose)
}

fn build_row(
    ctx: &mut Context<'_>,
    poll: &Poll,
    address: UnitAddress,
    content: &ChangeContent,
    edit: Edit<'_>,
) -> Result<LateOwner> {
    let id: LateOwnerId = ctx.new_id();
    let sealed = content.seal(ctx, &id)?;
    Ok(LateOwner {
        id,
        poll_id: poll.row.id.clone(),
        building: address.building,
        stair: address.stair,
        room: address.room,
        roll_number: edit.roll_number,
        claim_id: None,
        content: Some(sealed),
        state: LateOwnerState::Waiting,
        confirmed_by: edit.account.to_owned(),
        confirmed_at: ctx.now,
        reviewed_by: None,
        reviewed_at: None,
    })
}

/// Attaches a confirmed claim to the change that would let the claimant vote, and returns the
/// unit's area if there is such a change.
///
/// If the newest roll already listed the claimant, this creates the change. That is how an owner
/// gets another review after one was declined.
pub(crate) fn request_review(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll_id: &PollId,
    claim: &Claim,
) -> Result<Option<u64>> {
    let poll = polls::load(ctx, access, poll_id)?;
    if !can_still_vote(poll.phase()) {
        return Ok(None);
    }

    let addresses = [claims::address(claim)];
    let Some(unit) = list_voting_units(ctx, &poll, &addresses)?.pop() else { return Ok(None) };
    let Some(claimants) = claims::claimant_name(ctx, claim)? else { return Ok(None) };
    let claimant = claimants.split('、').next().unwrap_or_default();

    let mut expected = unit.content.list_voting_names();
    for mut change in list_for_units(ctx, poll_id, &addresses)? {
        if change.is_waiting() && has_name(&change.content.added, claimant) {
            change.row.claim_id = Some(claim.id.clone());
            change.save(ctx)?;
            return Ok(Some(unit.content.area));
        }
        change.content.apply_to(&mut expected);
    }

    let newest = rolls::amend::find_unit(ctx, access.community(), &unit.address)?;
    let Some(newest) = newest else { return Ok(None) };
    let mut content = compare(&expected, &newest.list_voting_names());
    content.added.retain(|name| has_name(std::slice::from_ref(name), claimant));
    if content.added.is_empty() {
        return Ok(None);
    }

    let roll_number = roll::latest_version_number(ctx.conn, access.community())?;
    let edit = Edit { account: &access.caller().account, roll_number };
    let row = build_row(ctx, &poll, unit.address, &content, edit)?;
    late_owner::add(ctx.conn, &[LateOwner { claim_id: Some(claim.id.clone()), ..row }])?;
    Ok(Some(unit.content.area))
}
