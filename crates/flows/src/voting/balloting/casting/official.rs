//! The second factor through a real-name service (实名认证), which checks a person's face and
//! document and reports who it is. Only the API layer knows the provider and its format.
//!
//! The provider gets a reference instead of the session. A thief cannot misuse a reference: they
//! can only prove their own identity, which uses it up. The page then requests a new one, at most
//! [`REFERENCE_LIMIT`] a day per voter. This allows a retry if the wrong family member tries first,
//! but is too few to guess ID digits with a key stolen from the provider.
//!
//! The provider learns only that somebody voted or tried to, not whose slip it is or whether the
//! person was the voter.

use yepiao_election::rules::Identification;
use yepiao_store::owners::code::{self, RateLimit};
use yepiao_store::voting::{cast_session, slip, voter};

use crate::base::token;
use crate::voting::balloting::casting::factor::{
    check_level_allowed, code_subject, confirm_session, load_for_level,
};
use crate::voting::balloting::casting::{CastingPoll, id_digits};
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::prelude::*;

/// Limits how many references one voter can request, across all sessions.
const REFERENCE_LIMIT: RateLimit =
    RateLimit { max: 20, period: TimeDelta::days(1), min_interval: TimeDelta::ZERO };

/// The id by which the real-name service refers to a voting session.
pub struct SessionReference {
    /// The reference, 43 characters long.
    pub reference: Zeroizing<String>,
    /// When the session ends if it is not confirmed.
    pub expires_at: Timestamp,
}

/// The person whom the real-name service identified.
pub struct IdentifiedPerson<'s> {
    /// The session's reference.
    pub reference: &'s str,
    /// The person's name (姓名).
    pub name: &'s str,
    /// The last four characters of the ID number.
    pub last_four: &'s str,
}

/// Creates a reference for a session that is not confirmed yet. It replaces the session's previous
/// reference.
pub fn create_reference(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
) -> Result<SessionReference> {
    let (session, _) = load_for_level(ctx, poll, secret, Identification::Official)?;

    let key = ctx.vault.keyed_digest("cast_references", &[&code_subject(poll, &session)]);
    if let Some(until) = code::consume_rate_limit(ctx.conn, &key, ctx.now, REFERENCE_LIMIT)? {
        return Err(Refusal::Locked { until }.into());
    }

    let reference = token::generate(ctx.rng);
    if cast_session::set_reference(ctx.conn, &session.id, &token::sha256_hex(&reference))? {
        Ok(SessionReference { reference, expires_at: session.expires_at })
    } else {
        // A witness has confirmed the session in the meantime. The page will get its token with the
        // next request.
        Err(Refusal::RecognisedAlready.into())
    }
}

/// Handles a report from the real-name service. Confirms the session if the person is the voter;
/// otherwise records the mismatch for the voter's page. A repeated report changes nothing.
pub fn handle_report(ctx: &mut Context<'_>, person: &IdentifiedPerson<'_>) -> Result<()> {
    let digest = token::sha256_hex(person.reference);
    let session = cast_session::by_reference(ctx.conn, &digest)?;
    let session = session
        .filter(|session| session.expires_at > ctx.now)
        .ok_or(Refusal::ReferenceWorthless)?;
    if session.confirmed_at.is_some() || session.another_at.is_some() {
        return Ok(());
    }
    if !slip::voided_ids(ctx.conn, &[&session.slip_id])?.is_empty() {
        return Err(Refusal::ReferenceWorthless.into());
    }

    let (poll, community) = polls::load_public(ctx, &session.poll_id)?;
    check_level_allowed(&poll.rules, Identification::Official)?;

    let voter = voter::get(ctx.conn, &session.poll_id, session.number)?;
    let matches_voter =
        id_digits::matches_any_holder(ctx, &community.id, &voter, person.name, person.last_four)?;
    let details = [
        ("voter", session.number.into()),
        ("session", session.short_id().into()),
        ("same", matches_voter.into()),
    ];

    let was_updated = if matches_voter {
        match confirm_session(ctx, session, Identification::Official, &Attestation::default()) {
            Err(Error::Refused(Refusal::CastSessionEnded)) => false,
            result => result.map(|_| true)?,
        }
    } else {
        cast_session::mark_identity_mismatch(ctx.conn, &digest, ctx.now)?
    };
    // No row is updated if a witness has already confirmed the session, or if the page has
    // requested a new reference.
    if !was_updated {
        return Ok(());
    }

    audit::record(ctx, &community.id, None, Action::VoterIdentified, &poll.row.id, &details)
}
