//! A witness checks an owner in advance, and the owner later votes alone with their slip.
//!
//! A check belongs to the community, so it outlasts the poll for which its witness was appointed.

use yepiao_assembly::course::Phase;
use yepiao_assembly::spelling::name;
use yepiao_election::rules::Identification;
use yepiao_store::owners::{check_request, identity_check};
use yepiao_store::voting::voter::{self, Voter};
use zeroize::Zeroizing;

use crate::accounts::audit::{self, Action};
use crate::owners::identity_checks::requests::{self, WaitingRequest};
use crate::owners::identity_checks::{self, Check};
use crate::owners::pass::{self, Owner};
use crate::owners::remembered::MAX_OWNERS;
use crate::owners::rolls::{self, lookup, version};
use crate::voting::casting::factor::{confirm_session, load_voter};
use crate::voting::casting::independence::WitnessAccount;
use crate::voting::casting::session::{IdentifiedVoter, load_active_session};
use crate::voting::casting::{CastingPoll, holders};
use crate::voting::opening;
use crate::voting::polls::{self, Poll, check_offer};
use crate::{CommunityAccess, Context, Error, Refusal, Result};

/// A suffix for the witness's name, so that the record does not imply that they saw the vote cast.
const IN_ADVANCE: &str = "（事先核验）";

/// An action that a witness can take on a request.
#[derive(Clone, Copy)]
pub enum Step {
    /// Reads the flat and name on the roll.
    LookUp,
    Confirm,
    Decline,
}

/// Carries out a step and returns the owner. A name that is not on the roll is refused inside `Ok`,
/// so that the audit log keeps a trace of staff who guess names.
pub fn handle_request(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll_id: &str,
    serial: &str,
    step: Step,
) -> Result<Result<Owner, Refusal>> {
    let poll = polls::lock(ctx, access, poll_id)?;
    access.check_witness(ctx, poll_id)?;
    polls::check_no_conflict(ctx, &poll, &access.caller().account)?;
    if !check_offer::staff_may_check(&poll) {
        return Err(Refusal::ChecksNotOffered.into());
    }

    let request = requests::load_by_serial(ctx, access.community(), serial)?;
    let details = [("check", request.id.as_str().into())];
    let Some(owner) = find_owner(ctx, access, &request)? else {
        audit::record_in_community(ctx, access, Action::LookedAtVoter, poll_id, &details)?;
        return Ok(Err(Refusal::CheckNotOnRoll));
    };
    check_has_not_handled_slip(ctx, access, &poll, &owner)?;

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
    audit::record_in_community(ctx, access, action, poll_id, &details)?;
    Ok(Ok(owner))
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
    Ok(request.identity.list_named_owners(ctx, community, &unit).into_iter().next())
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

    let witness = WitnessAccount::load(ctx, &access.caller().account)?;
    for rolls::Unit { address, .. } in
        lookup::list_held_units(ctx, access.community(), &owner.holder)?
    {
        if let Some(number) = voter::find_number(ctx.conn, &poll.row.id, &address)? {
            witness.check_independent(ctx, &poll.row.id, number)?;
        }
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

    let mut refusal = Refusal::CheckMissing;
    for pass in passes.iter().take(MAX_OWNERS) {
        let Some(check) = find_voters_check(ctx, &casting.community, &voter, pass)? else {
            continue;
        };
        if !is_witness_eligible(ctx, &poll, &voter, &check)? {
            refusal = Refusal::CheckWitnessBarred;
        } else if identity_check::attach_session(ctx.conn, &check.row.id, &session.id)? {
            let attested_by = [format!("{}{IN_ADVANCE}", check.witness_name)];
            return confirm_session(ctx, session, Identification::Witness, &attested_by);
        }
    }
    Err(refusal.into())
}

/// Returns the identity check linked to an owner token, if it is valid and belongs to this voter.
fn find_voters_check(
    ctx: &mut Context<'_>,
    community: &str,
    voter: &Voter,
    secret: &str,
) -> Result<Option<Check>> {
    let owner = match pass::authenticate_remembered(ctx, community, secret) {
        Err(Error::Refused(_)) => return Ok(None),
        owner => owner?,
    };

    // Staff can edit the newest roll, so the name that the witness saw must be on the frozen one.
    let expected = holders::load_expected_owners(ctx, community, voter)?;
    let is_owner = |listed: &String| name::is_same(listed, &owner.name);
    let may_vote = !expected.is_developer && expected.names.iter().any(is_owner);
    let has_flat = owner.unit == opening::to_address(voter)
        || holders::parse_holder_keys(voter)?.contains(&owner.holder);
    if !(may_vote && has_flat) {
        return Ok(None);
    }

    identity_checks::find_for_sign_in(ctx, community, &owner)
}

/// Applies the rules for witnesses again, because the witness may since have handled the slip or
/// become a candidate.
fn is_witness_eligible(
    ctx: &mut Context<'_>,
    poll: &Poll,
    voter: &Voter,
    check: &Check,
) -> Result<bool> {
    let witness =
        WitnessAccount { id: check.row.witness_id.clone(), reset_by: check.row.reset_by.clone() };
    let outcome = polls::check_no_conflict(ctx, poll, &witness.id)
        .and_then(|()| witness.check_independent(ctx, &poll.row.id, voter.number));

    match outcome {
        Ok(()) => Ok(true),
        Err(Error::Refused(_)) => Ok(false),
        Err(error) => Err(error),
    }
}
