//! A witness checks an owner in advance, and the owner later votes alone with their slip.
//!
//! A check belongs to the community, so it outlasts the poll for which its witness was appointed.

use yepiao_assembly::course::Phase;
use yepiao_election::rules::Identification;
use yepiao_store::accounts::community;
use yepiao_store::ids::{CommunityId, PollId};
use yepiao_store::owners::{check_request, identity_check};
use zeroize::Zeroizing;

use crate::accounts::audit::{self, Action};
use crate::owners::identity_checks::requests::{self, WaitingRequest};
use crate::owners::identity_checks::{self, Check};
use crate::owners::pass::{self, Owner};
use crate::owners::remembered::MAX_OWNERS;
use crate::owners::rolls::version;
use crate::voting::casting::factor::{confirm_session, load_voter};
use crate::voting::casting::holders::Household;
use crate::voting::casting::session::{IdentifiedVoter, load_active_session};
use crate::voting::casting::{CastingPoll, ballot_access, independence};
use crate::voting::check_offer;
use crate::voting::polls::{self, LockedPoll, Poll};
use crate::{CommunityAccess, Context, Error, Refusal, Result};

/// A suffix for the witness's name, so that the record does not imply that they saw the vote cast.
pub(super) const IN_ADVANCE: &str = "（事先核验）";

/// An action that a witness can take on a request.
#[derive(Clone, Copy)]
pub enum Step {
    /// Reads the flat and name on the roll.
    LookUp,
    Confirm,
    Decline,
}

/// Carries out a step and returns the owner. A name that is not on the roll is refused inside `Ok`,
/// so that the audit log keeps a trace of staff who guess names. `poll_id` is `None` between polls.
pub fn handle_request(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll_id: Option<&PollId>,
    serial: &str,
    step: Step,
) -> Result<Result<Owner, Refusal>> {
    community::lock(ctx.conn, access.community())?;
    let poll = poll_id.map(|id| lock_poll_as_witness(ctx, access, id)).transpose()?;
    let subject = poll_id.map_or(access.community().as_str(), PollId::as_str);

    let request = requests::load_by_serial(ctx, access.community(), serial)?;
    let details = [("check", request.id.as_str().into())];
    let Some(owner) = find_owner(ctx, access, &request)? else {
        audit::record_in_community(ctx, access, Action::LookedAtVoter, subject, &details)?;
        return Ok(Err(Refusal::CheckNotOnRoll));
    };
    if let Some(poll) = &poll {
        check_has_not_handled_slip(ctx, access, poll, &owner)?;
    }

    let action = match step {
        Step::LookUp => Action::LookedAtVoter,
        Step::Confirm => {
            identity_checks::add(ctx, access, &request.id, &owner)?;
            Action::OwnerChecked
        }
        Step::Decline => {
            check_request::delete(ctx.conn, &request.id)?;
            Action::CheckDeclined
        }
    };
    audit::record_in_community(ctx, access, action, subject, &details)?;
    Ok(Ok(owner))
}

fn lock_poll_as_witness(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &PollId,
) -> Result<LockedPoll> {
    let poll = polls::lock(ctx, access, id)?;
    access.check_witness(ctx, id)?;
    polls::check_no_conflict(ctx, &poll, &access.caller().account)?;
    Ok(poll)
}

fn find_owner(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    request: &WaitingRequest,
) -> Result<Option<Owner>> {
    let community = access.community();
    let unit = version::find_typed_unit(ctx, community, &request.identity.unit)?;
    let Some(unit) = unit else { return Ok(None) };

    if !access.may_work_in(&unit.address.building) {
        return Err(Refusal::OtherBuilding.into());
    }
    if unit.content.is_owner_unknown() {
        return Err(Refusal::OwnerUnknown.into());
    }

    let has_died = |owner: &Owner| {
        unit.content
            .owners
            .iter()
            .any(|listed| listed.has_left_vote_to_heirs() && listed.name == *owner.name)
    };
    let named = request.identity.list_named_owners(ctx, community, &unit);
    let living = named.into_iter().find(|owner| !has_died(owner));
    if living.is_none() && unit.content.awaits_heir() {
        return Err(Refusal::OwnerDeceased.into());
    }
    Ok(living)
}

/// Refuses a witness who has handled the owner's slip. Their check would be rejected when the owner
/// votes, so failing now gives the owner time to ask someone else.
fn check_has_not_handled_slip(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    owner: &Owner,
) -> Result<()> {
    if !matches!(poll.phase(), Phase::Announced | Phase::Open) {
        return Ok(());
    }

    let witness = poll.identify(ctx, &access.caller().account)?;
    for number in ballot_access::list_voter_numbers(ctx, poll, owner)? {
        independence::check_independent(ctx, poll, &witness, number)?;
    }
    Ok(())
}

/// Identifies a session's voter using one of the owner tokens stored in their browser.
pub fn identify_voter(
    ctx: &mut Context<'_>,
    casting: &CastingPoll,
    secret: &str,
    passes: &[Zeroizing<String>],
) -> Result<IdentifiedVoter> {
    let session = load_active_session(ctx, casting, secret)?;
    let poll = polls::load_as_system(ctx, casting.poll_id())?;
    if !check_offer::accepts_checks(ctx, &poll)? {
        return Err(Refusal::ChecksNotOffered.into());
    }
    let voter = load_voter(ctx, casting, &session)?;
    let household = Household::of_voter(ctx, &casting.community, &voter)?;

    let mut refusal = Refusal::CheckMissing;
    for pass in passes.iter().take(MAX_OWNERS) {
        let Some(check) = find_valid_check(ctx, &casting.community, pass)? else { continue };
        if !ballot_access::is_for_voter(&check, &household, &voter)? {
            continue;
        }

        if let Some(hindrance) = ballot_access::find_hindrance(ctx, &poll, &household, &check)? {
            refusal = hindrance;
        } else if identity_check::attach_session(ctx.conn, &check.row.id, &session.id)? {
            let attested_by = [format!("{}{IN_ADVANCE}", check.witness_name)];
            return confirm_session(ctx, session, Identification::Witness, &attested_by);
        }
    }
    Err(refusal.into())
}

/// Returns the identity check linked to an owner token, if it is still valid.
fn find_valid_check(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    secret: &str,
) -> Result<Option<Check>> {
    match pass::authenticate_remembered(ctx, community, secret) {
        Err(Error::Refused(_)) => Ok(None),
        owner => identity_checks::find_for_sign_in(ctx, community, &owner?),
    }
}
