//! A staff member checks an owner live and in advance, and the owner later votes alone.
//!
//! A check belongs to the community, so it outlasts the poll for which its witness was appointed.

use yepiao_election::channels::approval::{Approvals, IN_ADVANCE, Link, Method};
use yepiao_election::rules::Identification;
use yepiao_store::accounts::community;
use yepiao_store::owners::enrolment::{self, OpenedBallot};
use yepiao_store::owners::{check_request, identity_check};
use yepiao_store::voting::cast_session::CastSession;
use yepiao_store::voting::voter;

use crate::Permission;
use crate::accounts::roles;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::claims::{Proof, keys};
use crate::owners::identity_checks::requests::{self, WaitingRequest};
use crate::owners::identity_checks::{self, Check, NewCheck};
use crate::owners::pass::{self, Owner};
use crate::owners::remembered::MAX_OWNERS;
use crate::owners::rolls::version;
use crate::voting::balloting::casting::factor::confirm_session;
use crate::voting::balloting::casting::holders::Household;
use crate::voting::balloting::casting::session::{IdentifiedVoter, load_active_session};
use crate::voting::balloting::casting::{CastingPoll, ballot_access};
use crate::voting::balloting::check_offer;
use crate::voting::balloting::enrolments::{link, review};
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::prelude::*;

/// An action that a witness can take on a request.
#[derive(Clone, Copy)]
pub enum Step {
    /// Reads the flat and name on the roll.
    LookUp,
    Confirm(Method),
    Decline,
}

/// The owner who made a request.
pub struct Applicant {
    pub owner: Owner,
    /// The registration that the request belongs to.
    pub claim: Option<ClaimId>,
}

/// Carries out a step and returns the owner. A name that is not on the roll is refused inside `Ok`,
/// so that the audit log keeps a trace of staff who guess names. `poll_id` is `None` between polls.
pub fn handle_request(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll_id: Option<&PollId>,
    serial: &str,
    step: Step,
) -> Result<Result<Applicant, Refusal>> {
    community::lock(ctx.conn, access.community())?;
    let poll = poll_id.map(|id| polls::lock(ctx, access, id)).transpose()?;
    let poll = poll.as_deref();
    let is_witness = is_witness(ctx, access, poll)?;
    let subject = poll_id.map_or(access.community().as_str(), PollId::as_str);

    let request = requests::load_by_serial(ctx, access.community(), serial)?;
    if !is_witness && request.claim.is_none() {
        return Err(Refusal::WitnessNeeded.into());
    }
    let details = [("check", request.id.as_str().into())];
    let Some(owner) = find_owner(ctx, access, &request.identity)? else {
        audit::record_in_community(ctx, access, Action::LookedAtVoter, subject, &details)?;
        return Ok(Err(Refusal::CheckNotOnRoll));
    };

    // Failing now, and not when the owner votes, gives her time to ask someone else.
    let hindrances = match poll {
        _ if !is_witness => review::list_hindrances(ctx, access, &[&owner])?,
        Some(poll) => {
            ballot_access::list_approver_hindrances(ctx, poll, &access.caller().account, &[&owner])?
        }
        None => Vec::new(),
    };
    if let Some(refusal) = hindrances.into_iter().flatten().next() {
        return Err(refusal.into());
    }

    let action = match step {
        Step::LookUp => Action::LookedAtVoter,
        Step::Confirm(method) => {
            if request.claim.is_none() && method != Method::InPerson {
                return Err(Refusal::WitnessNeeded.into());
            }
            check_method(ctx, access.community(), poll, &owner, method)?;
            let id =
                choose_check_id(ctx, access, &request, is_witness && method == Method::InPerson)?;
            let check = NewCheck { id, owner: &owner, method, claim: request.claim.as_ref() };

            // A registration's request stays, so that a colleague on the same call can use it too.
            match &request.claim {
                Some(claim) => review::approve_live(ctx, access, poll, claim, &owner)?,
                None => check_request::delete(ctx.conn, &request.id)?,
            }
            identity_checks::add(ctx, access, &check)?;
            Action::OwnerChecked
        }
        Step::Decline => {
            check_request::delete(ctx.conn, &request.id)?;
            Action::CheckDeclined
        }
    };
    audit::record_in_community(ctx, access, action, subject, &details)?;
    Ok(Ok(Applicant { owner, claim: request.claim }))
}

/// Returns false for a reviewer, who may only approve registrations, and refuses anybody else.
fn is_witness(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: Option<&Poll>,
) -> Result<bool> {
    let Some(poll) = poll else {
        return Ok(
            access.is_office_staff() || access.roles().iter().copied().any(roles::is_witness)
        );
    };

    let id = &poll.row.id;
    if access.has_permission(Permission::ReviewClaims)
        && !access.is_appointed(ctx, id, &[Role::Teller, Role::Canvasser])?
    {
        return Ok(false);
    }
    access.check_witness(ctx, id)?;
    polls::check_no_conflict(ctx, poll, &access.caller().account)?;
    Ok(true)
}

fn check_method(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    poll: Option<&Poll>,
    owner: &Owner,
    method: Method,
) -> Result<()> {
    if poll.is_some_and(|poll| !check_offer::accepts_method(poll, method)) {
        return Err(Refusal::CheckMethodBarred.into());
    }
    if method == Method::Call
        && rolls::find_number_to_call(ctx, community, &owner.holder)?.is_none()
    {
        return Err(Refusal::NoNumberToCall.into());
    }
    Ok(())
}

/// The check that has its request's id gives the phone a fresh pass, which can cast recorded votes.
/// That takes a witness who has met the owner, because the chair and members have a stake in them.
fn choose_check_id(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    request: &WaitingRequest,
    is_fresh: bool,
) -> Result<IdentityCheckId> {
    let is_taken = identity_check::by_id(ctx.conn, access.community(), &request.id)?.is_some();
    Ok(if is_fresh && !is_taken { request.id.clone() } else { ctx.new_id() })
}

/// Finds the living owner whom the newest roll lists under this flat and name.
pub(crate) fn find_owner(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    identity: &ClaimedIdentity,
) -> Result<Option<Owner>> {
    let community = access.community();
    let unit = version::find_typed_unit(ctx, community, &identity.unit)?;
    let Some(unit) = unit else { return Ok(None) };

    access.check_building(&unit.address.building)?;
    if unit.content.is_owner_unknown() {
        return Err(Refusal::OwnerUnknown.into());
    }

    let has_died = |owner: &Owner| {
        unit.content
            .owners
            .iter()
            .any(|listed| listed.has_left_vote_to_heirs() && listed.name == *owner.name)
    };
    let named = identity.list_named_owners(ctx, community, &unit);
    let living = named.into_iter().find(|owner| !has_died(owner));
    if living.is_none() && unit.content.awaits_heir() {
        return Err(Refusal::OwnerDeceased.into());
    }
    Ok(living)
}

/// Identifies a session's voter by a registration's key or an owner token from their browser.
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
    let voter = voter::get(ctx.conn, casting.poll_id(), session.number)?;
    let household = Household::of_voter(ctx, &casting.community, &voter)?;

    let mut refusal = Refusal::CheckMissing;
    // A browser holds a key and a token for each owner.
    for pass in passes.iter().take(MAX_OWNERS.saturating_mul(2)) {
        let mut usable = Vec::new();
        for check in list_valid_checks(ctx, &casting.community, pass)? {
            if ballot_access::is_for_voter(&check, &household, &voter)? {
                match ballot_access::find_hindrance(ctx, &poll, &household, &check)? {
                    Some(hindrance) => refusal = hindrance,
                    None => usable.push(check),
                }
            }
        }

        let Some(check) = usable.iter().max_by_key(|check| check.row.method.is_live()) else {
            continue;
        };
        match attest(ctx, &poll, &session, check, &usable)? {
            None => refusal = Refusal::SecondApprovalNeeded,
            Some(attestation) => {
                if identity_check::attach_session(ctx.conn, &check.row.id, &session.id)? {
                    return confirm_session(ctx, session, Identification::Witness, &attestation);
                }
            }
        }
    }
    Err(refusal.into())
}

/// Names the approvers on whom the ballot will rest. `usable` are all checks of `check`'s phone.
/// Returns `None` if the link came from the service, and they include no two live approvals.
fn attest(
    ctx: &mut Context<'_>,
    poll: &Poll,
    session: &CastSession,
    check: &Check,
    usable: &[Check],
) -> Result<Option<Attestation>> {
    let in_advance = |name: &String| format!("{name}{IN_ADVANCE}");

    if Attestation::parse(&session.attested_by)?.approvals.link == Link::Service {
        return Ok(link::find_pair(ctx, poll, usable)?.map(|pair| Attestation {
            names: pair.people.names().iter().map(in_advance).collect(),
            approvals: Approvals { methods: pair.methods.to_vec(), link: Link::Service },
        }));
    }

    if let Some(claim) = &check.row.claim_id {
        let ballot = OpenedBallot {
            claim_id: claim.clone(),
            poll_id: poll.row.id.clone(),
            number: session.number,
            link: Link::Slip,
            slip_id: session.slip_id.clone(),
            serial_digest: None,
            moves: enrolment::get(ctx.conn, claim)?.moves,
        };
        enrolment::save_opened_ballot(ctx.conn, &ballot)?;
    }
    Ok(Some(Attestation {
        names: vec![in_advance(&check.witness_name)],
        approvals: Approvals { methods: vec![check.row.method], link: Link::Slip },
    }))
}

/// Lists the valid checks of the phone that holds this key or token.
fn list_valid_checks(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    secret: &str,
) -> Result<Vec<Check>> {
    let claim = match keys::find(ctx, community, secret)? {
        Some(held) if held.proof == Proof::Key => held.claim.id,
        Some(_) => return Ok(Vec::new()),
        None => {
            let check = match pass::authenticate_remembered(ctx, community, secret) {
                Err(Error::Refused(_)) => None,
                owner => identity_checks::find_for_sign_in(ctx, community, &owner?)?,
            };
            match check.as_ref().and_then(|check| check.row.claim_id.clone()) {
                Some(claim) => claim,
                None => return Ok(Vec::from_iter(check)),
            }
        }
    };

    let mut checks = identity_checks::list_by_claims(ctx, community, &[&claim])?;
    checks.retain(Check::is_valid);
    Ok(checks)
}
