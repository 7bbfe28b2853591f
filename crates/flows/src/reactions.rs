//! The calls from an earlier area into a later one. This is the only module that every area may
//! call and that may call every area.
//!
//! Each function runs inside its caller's transaction, at the place of the call, so the caller
//! decides the order of the locks.

use yepiao_election::roll::Roll;
use yepiao_store::accounts::invitation::Invitation;
use yepiao_store::owners::claim::Claim;
use yepiao_store::voting::objection::ObjectionTopic;

use crate::accounts::roles::Role;
use crate::accounts::second_factor::EnteredCode;
use crate::base::statement::Statement;
use crate::base::submission_limits::Submitter;
use crate::governance::lists::lapses;
use crate::governance::petitions::initiator::Initiator;
use crate::governance::terms;
use crate::voting::objections::{self, ObjectionInput};
use crate::voting::{nominations, polls};
use crate::{CommunityAccess, Context, Result};

/// A member of the staff has entered codes: they are checked, and used up if all are right.
pub(super) fn check_staff_codes(
    ctx: &mut Context<'_>,
    account: &str,
    entered: &[EnteredCode<'_>],
) -> Result<Result<(), crate::Refusal>> {
    crate::owners::codes::staff::check(ctx, account, entered)
}

/// An account has accepted an invitation: it joins the team that the invitation was for, if any.
pub(super) fn after_invitation_accepted(
    ctx: &mut Context<'_>,
    invitation: &Invitation,
    account: &str,
) -> Result<()> {
    crate::voting::team::admit_invited(ctx, invitation, account)
}

/// A person is about to lose a role: they are dismissed from the polls in which they have it.
pub(super) fn before_role_removed(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &str,
    role: Role,
) -> Result<()> {
    polls::dismiss_from_all_polls(ctx, access, account, role)
}

/// The account `by` has added a version of the roll: nominees and committee members are looked up
/// in it.
pub(super) fn after_roll_changed(ctx: &mut Context<'_>, community: &str, by: &str) -> Result<()> {
    nominations::follow_roll(ctx, community)?;
    terms::compare_with_roll(ctx, community, by)
}

/// The roll may become `roll`: how many lines of running lists would stop counting. It changes
/// nothing.
pub(super) fn count_lapsing_lines(
    ctx: &mut Context<'_>,
    community: &str,
    roll: &Roll,
    holder_keys: &[String],
) -> Result<u64> {
    lapses::count_lapsing_lines(ctx, community, roll, holder_keys)
}

/// An owner has signed out everywhere, which includes the petitions started with their number.
pub(super) fn after_signed_out_everywhere(
    ctx: &mut Context<'_>,
    community: &str,
    phone: &str,
) -> Result<()> {
    Initiator::from_phone(ctx, community, phone).sign_out_everywhere(ctx, community)
}

/// The estate's place was saved: a change is posted on its board.
pub(super) fn after_place_saved(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    before: &str,
    after: &str,
) -> Result<()> {
    crate::governance::place::announce_change(ctx, access, before, after)
}

/// A claim with a title document was confirmed after a poll's roll was frozen. If that roll does not
/// know the unit's owner, the claim goes to a second person and the unit's area is returned.
pub(super) fn offer_late_owner(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &str,
    claim: &Claim,
) -> Result<Option<u64>> {
    crate::voting::late_owners::request_review(ctx, access, poll, claim)
}

/// A claim was confirmed after a poll's roll was frozen: it becomes an objection to that roll.
pub(super) fn after_late_claim(
    ctx: &mut Context<'_>,
    poll: &str,
    statement: Statement,
) -> Result<()> {
    let objection = ObjectionInput { about: ObjectionTopic::Roll.as_str().to_owned(), statement };
    objections::submit(ctx, poll, &objection, Submitter::Staff)?;
    Ok(())
}

/// A poll has become final: its election and its recalls are applied to the committee.
pub(super) fn after_poll_finalized(ctx: &mut Context<'_>, community: &str) -> Result<()> {
    terms::apply_final_polls(ctx, community)
}

/// A lot has resolved a tie: the winners take their seats.
pub(super) fn after_lot_drawn(ctx: &mut Context<'_>, poll: &str) -> Result<()> {
    terms::apply_tie_draw(ctx, poll)
}
