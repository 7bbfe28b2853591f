//! The calls from an earlier area or stage into a later one. This is the only module that every
//! area may call and that may call every area.
//!
//! Each function runs inside its caller's transaction, at the place of the call, so the caller
//! decides the order of the locks.

use yepiao_election::roll::Roll;
use yepiao_store::accounts::invitation::Invitation;
use yepiao_store::owners::claim::Claim;
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::paper::InvalidReason;

use crate::accounts::communities::Jurisdiction;
use crate::accounts::prelude::*;
use crate::accounts::second_factor::EnteredCode;
use crate::accounts::staff::LockOut;
use crate::accounts::two_people::TwoPeople;
use crate::base::statement::Statement;
use crate::base::submission_limits::Submitter;
use crate::governance::lists::lapses;
use crate::governance::petitions::initiator::Initiator;
use crate::governance::terms;
use crate::owners::rolls::Unit;
use crate::voting::balloting::paper::Envelope;
use crate::voting::convening::{nominations, polls};
use crate::voting::results::objections::{self, ObjectionInput};
use crate::voting::results::{disclosure, disputed_envelopes, finality, rulings};

/// Checks the codes that a staff member entered, and consumes them if all are correct.
pub(super) fn check_staff_codes(
    ctx: &mut Context<'_>,
    account: &AccountId,
    entered: &[EnteredCode<'_>],
) -> Result<Result<(), Refusal>> {
    crate::owners::codes::staff::check(ctx, account, entered)
}

/// Gives the account its place in the poll that the invitation was for, if any.
pub(super) fn after_invitation_accepted(
    ctx: &mut Context<'_>,
    invitation: &Invitation,
    account: &AccountId,
) -> Result<()> {
    crate::voting::balloting::team::admit_invited(ctx, invitation, account)?;
    crate::voting::balloting::team::appoint_invited(ctx, invitation, account)
}

/// Dismisses a person from every poll in which they have the role that is being removed.
pub(super) fn before_role_removed(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    role: Role,
) -> Result<()> {
    polls::dismiss_from_all_polls(ctx, access, account, role)
}

/// Checks nominees, voters and committee members against the roll version that `by` added. `saved`
/// are its new and changed units.
pub(super) fn after_roll_changed(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    by: &AccountId,
    saved: &[&Unit],
) -> Result<()> {
    let addresses: Vec<&UnitAddress> = saved.iter().map(|unit| &unit.address).collect();

    nominations::follow_roll(ctx, community)?;
    crate::voting::balloting::late_owners::follow_roll(ctx, community, by, &addresses)?;
    terms::compare_with_roll(ctx, community, by, saved)
}

/// Counts the responses to open lists that would become invalid if `roll` were accepted. This
/// function does not write.
pub(super) fn count_lapsing_responses(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    roll: &Roll,
    holder_keys: &[OwnerId],
) -> Result<u64> {
    lapses::count_lapsing_responses(ctx, community, roll, holder_keys)
}

/// Also signs the owner out of the petitions that were started with their phone number.
pub(super) fn after_signed_out_everywhere(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    phone: &str,
) -> Result<()> {
    Initiator::from_phone(ctx, community, phone).sign_out_everywhere(ctx, community)
}

/// Updates the community's drafts and tells its owners if its jurisdiction has changed.
pub(super) fn after_place_saved(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before: &Jurisdiction,
    after: &Jurisdiction,
) -> Result<()> {
    if before == after {
        return Ok(());
    }

    polls::move_drafts(ctx, access)?;
    crate::governance::place::announce_change(ctx, access, before, after)
}

/// Handles a claim that was confirmed after a poll's roll was frozen. If a second review could let
/// the claimant vote, requests it and returns the unit's area.
pub(super) fn offer_late_owner(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    claim: &Claim,
) -> Result<Option<u64>> {
    crate::voting::balloting::late_owners::request_review(ctx, access, poll, claim)
}

/// Files an objection to a poll's roll for a claim that was confirmed after the roll was frozen.
pub(super) fn after_late_claim(
    ctx: &mut Context<'_>,
    poll: &PollId,
    statement: Statement,
) -> Result<()> {
    let objection = ObjectionInput { about: ObjectionTopic::Roll.as_str().to_owned(), statement };
    objections::submit(ctx, poll, &objection, Submitter::Staff)?;
    Ok(())
}

/// Has the poll's disclosure checked for changes when the transaction ends.
pub(super) fn after_poll_locked(ctx: &mut Context<'_>, poll: &polls::Poll) -> Result<()> {
    disclosure::watch(ctx, poll)
}

pub(super) fn is_recount_running(ctx: &mut Context<'_>, poll: &polls::Poll) -> Result<bool> {
    rulings::is_recount_running(ctx, poll)
}

/// Publishes two tellers' dispute as an upheld objection, and returns its number.
pub(super) fn after_envelope_disputed(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &polls::LockedPoll,
    envelope: &Envelope,
    reason: InvalidReason,
    by: &[String; 2],
) -> Result<i64> {
    disputed_envelopes::publish(ctx, access, poll, envelope, reason, by)
}

/// Makes the result final, unless it is waiting for a ruling.
pub(super) fn after_objection_period(
    ctx: &mut Context<'_>,
    poll: &mut polls::LockedPoll,
) -> Result<()> {
    finality::finalize_by_timer(ctx, poll)
}

/// Applies the elections and recalls of final polls to the committee.
pub(super) fn after_poll_finalized(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    terms::apply_final_polls(ctx, community)
}

/// Frees the tied seats if the re-vote had no candidates left.
pub(super) fn after_revote_cancelled(ctx: &mut Context<'_>, community: &CommunityId) -> Result<()> {
    terms::release_abandoned_seats(ctx, community)
}

/// Reserves any seats that [`after_revote_cancelled`] freed, or fails if they are taken.
pub(super) fn before_revote_created(ctx: &mut Context<'_>, tied_poll: &polls::Poll) -> Result<()> {
    terms::reserve_tied_seats(ctx, tied_poll)
}

/// Gives seats to the winners of a tie that was resolved by drawing lots.
pub(super) fn after_lot_drawn(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    terms::apply_tie_draw(ctx, poll)
}

/// Makes the first meeting due again if a recount has changed who is elected.
pub(super) fn after_recount(ctx: &mut Context<'_>, poll: &polls::Poll) -> Result<()> {
    crate::governance::duties::reopen_first_meeting(ctx, poll)
}

/// Updates the committee after these items of a poll were annulled or reinstated.
pub(super) fn after_annulment_changed(
    ctx: &mut Context<'_>,
    poll: &polls::Poll,
    items: &[usize],
    people: &TwoPeople,
) -> Result<()> {
    terms::follow_annulment(ctx, poll, items, people)?;
    terms::release_abandoned_seats(ctx, &poll.row.community_id)
}

/// Stops `actor` from removing a role or resetting a password if a ruling may need that account.
pub(super) fn before_account_locked_out(
    ctx: &mut Context<'_>,
    actor: &AccountId,
    account: &AccountId,
    lock_out: LockOut,
) -> Result<()> {
    crate::voting::results::staffing::check_may_lock_out(ctx, actor, account, lock_out)
}

/// Updates the results that `actor` chairs, after she removed a role or her reset link was used.
pub(super) fn after_account_locked_out(ctx: &mut Context<'_>, actor: &AccountId) -> Result<()> {
    crate::voting::results::staffing::disclose_lock_out(ctx, actor)
}
