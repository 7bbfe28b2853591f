//! The in-person check (当面核验): a teller or canvasser compares the voter's document with the roll.
//!
//! The witness enters four digits from the voter's page. This prevents confirming the session of
//! somebody who copied the slip, and looking up the names of owners who are not present. Wrong
//! digits are returned as `Ok(Err(_))`, so that the transaction commits the attempt count.

use subtle::ConstantTimeEq as _;
use yepiao_assembly::roll_import::typed;
use yepiao_election::rules::Identification;
use yepiao_election::serial::Serial;
use yepiao_store::voting::cast_session::{self, CastSession};
use yepiao_store::voting::voter::{self, Voter};

use crate::accounts::two_people::Person;
use crate::voting::balloting::casting::factor::{
    MAX_ATTEMPTS, check_level_allowed, confirm_session,
};
use crate::voting::balloting::casting::holders::{self, ExpectedOwners};
use crate::voting::balloting::casting::session::pairing_digest;
use crate::voting::balloting::casting::{independence, load_opened_poll};
use crate::voting::balloting::opening;
use crate::voting::balloting::opening::slips::{self, SlipLookup};
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::prelude::*;

/// Returns the flat and the names to compare with the document. The access is logged.
pub fn look_up(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    serial: &str,
    pairing: &str,
) -> Result<Result<(UnitAddress, ExpectedOwners), Refusal>> {
    let WitnessedVoter { voter, slip_id, .. } = find_voter(ctx, access, poll, serial)?;
    let session = match find_session(ctx, &slip_id, pairing)? {
        Ok(session) => session,
        Err(refusal) => return Ok(Err(refusal)),
    };
    // The confirmation sends the same digits again, and needs an attempt of its own.
    cast_session::refund_attempt(ctx.conn, &session.id)?;

    let owners = holders::load_expected_owners(ctx, access.community(), &voter)?;
    let details = [("voter", voter.number.into())];
    audit::record_in_community(ctx, access, Action::LookedAtVoter, poll, &details)?;
    Ok(Ok((opening::to_address(&voter), owners)))
}

/// Confirms the voter's identity, so that their page can continue.
pub fn confirm(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    serial: &str,
    pairing: &str,
) -> Result<Result<(), Refusal>> {
    let WitnessedVoter { voter, slip_id, witness } = find_voter(ctx, access, poll, serial)?;
    let session = match find_session(ctx, &slip_id, pairing)? {
        Ok(session) => session,
        Err(refusal) => return Ok(Err(refusal)),
    };

    let details = [("voter", voter.number.into()), ("session", session.short_id().into())];
    confirm_session(ctx, session, Identification::Witness, &Attestation::by(witness.name()))?;
    audit::record_in_community(ctx, access, Action::VoterAttested, poll, &details)?;
    Ok(Ok(()))
}

struct WitnessedVoter {
    voter: Voter,
    slip_id: SlipId,
    witness: Person,
}

/// Finds the voter who has this slip. A witness is refused if they issued or delivered
/// that slip ([`independence`]), are a candidate in the poll, or work for the property company.
fn find_voter(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &PollId,
    serial: &str,
) -> Result<WitnessedVoter> {
    let opened_poll = load_opened_poll(ctx, access, poll)?;
    check_level_allowed(&opened_poll.rules, Identification::Witness)?;
    let witness = opened_poll.identify(ctx, &access.caller().account)?;
    polls::check_person_has_no_conflict(ctx, &opened_poll, &witness)?;
    let access = &access.restrict_to_poll(ctx, poll)?;
    access.check_witness(ctx, poll)?;

    let serial = Serial::parse(serial).map_err(|_| Refusal::SlipUnknown)?;
    let (number, slip_id) = match slips::find(ctx, poll, &serial)?.ok_or(Refusal::SlipUnknown)? {
        SlipLookup::Valid { number, slip } => (number, slip),
        SlipLookup::Void { .. } => return Err(Refusal::SlipVoid.into()),
    };
    let voter = voter::get(ctx.conn, poll, number)?;

    access.check_building(&voter.building)?;

    independence::check_independent(ctx, &opened_poll, &witness, number)?;
    holders::load_expected_owners(ctx, access.community(), &voter)?.check_may_vote()?;
    Ok(WitnessedVoter { voter, slip_id, witness })
}

/// Finds the waiting session that shows these digits, and counts the attempt.
fn find_session(
    ctx: &mut Context<'_>,
    slip_id: &SlipId,
    pairing: &str,
) -> Result<Result<CastSession, Refusal>> {
    let sessions = cast_session::list_unconfirmed(ctx.conn, slip_id, ctx.now)?;
    if sessions.is_empty() {
        return Ok(Err(Refusal::NobodyWaits));
    }

    for session in sessions {
        if !cast_session::increment_attempts(ctx.conn, &session.id, MAX_ATTEMPTS)? {
            continue;
        }
        let digest = pairing_digest(ctx, &session.id, &typed::half_width(pairing));
        if bool::from(digest.as_bytes().ct_eq(session.pairing.as_bytes())) {
            return Ok(Ok(session));
        }
    }
    Ok(Err(Refusal::CodeWrong))
}
