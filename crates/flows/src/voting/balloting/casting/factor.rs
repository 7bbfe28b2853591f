//! The second factor: proves that the person with the slip is the voter. The rule set says which
//! kinds are accepted; the log records the kind with the ballot.

use yepiao_election::rules::{Identification, RuleSet};
use yepiao_store::owners::code::{self, RateLimit};
use yepiao_store::voting::cast_session::{self, CastSession};
use yepiao_store::voting::voter::{self, Voter};

use crate::base::prelude::*;
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};
use crate::voting::balloting::casting::session::{
    IdentifiedVoter, RENEWAL_PERIOD, load_active_session, require_identified,
};
use crate::voting::balloting::casting::{CastingPoll, holders, id_digits};
use crate::voting::balloting::opening;
use crate::voting::convening::log::attestation::Attestation;

/// Maximum number of times that wrong pairing digits or ID digits can be entered in one session.
pub(super) const MAX_ATTEMPTS: i64 = 5;
/// Limits how often a voter's last four ID digits can be tried, across all sessions, as there are
/// only 10,000 combinations.
pub(super) const ID_DIGITS_LIMIT: RateLimit =
    RateLimit { max: 10, period: TimeDelta::days(1), min_interval: TimeDelta::ZERO };

/// Refuses an identification level that the rule set does not accept.
pub(crate) fn check_level_allowed(rules: &RuleSet, level: Identification) -> Result<(), Refusal> {
    let levels = &rules.rules().identity_level.value;
    if levels.contains(&level) { Ok(()) } else { Err(Refusal::LevelNotAllowed) }
}

pub(super) fn code_subject(poll: &CastingPoll, session: &CastSession) -> String {
    format!("{}|{}", poll.poll_id(), session.number)
}

/// Loads a session and its voter, if the rule set and the voter's situation allow this level.
pub(super) fn load_for_level(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
    level: Identification,
) -> Result<(CastSession, Voter)> {
    check_level_allowed(&poll.rules, level)?;
    let session = load_active_session(ctx, poll, secret)?;
    let voter = voter::get(ctx.conn, poll.poll_id(), session.number)?;
    holders::check_level_usable(ctx, &poll.community, &voter, level)?;
    Ok((session, voter))
}

/// Sends a code to the phone number on the frozen voter list and returns the masked number:
/// `138****5678`. If there is no number, the error says so, and a witness can confirm the voter
/// instead.
pub fn send_code(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
) -> Result<(SentCode, String)> {
    let (session, voter) = load_for_level(ctx, poll, secret, Identification::Sms)?;
    let phone = opening::voters::phone(ctx, &voter)?.ok_or(Refusal::VoterHasNoPhone)?;
    let subject = code_subject(poll, &session);
    let scope = CodeScope { community: &poll.community, purpose: Purpose::Cast, subject: &subject };
    Ok((codes::send(ctx, scope, Some(&phone))?, mask_phone(&phone)))
}

/// Masks a phone number so that its owner can recognise it but nobody else can call it.
pub(crate) fn mask_phone(phone: &str) -> String {
    let digits: Vec<char> = phone.chars().collect();
    match (digits.first_chunk::<3>(), digits.last_chunk::<4>()) {
        (Some(first), Some(last)) if digits.len() >= 10 => {
            format!("{}****{}", first.iter().collect::<String>(), last.iter().collect::<String>())
        }
        _ => "****".to_owned(),
    }
}

/// Checks the SMS code. Without a challenge, any valid code of this voter is accepted, because the
/// session proves that the caller has the slip. A refusal is returned as `Ok(Err(_))`, so that the
/// transaction commits the attempt count.
pub fn confirm_code(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
    challenge: &str,
    code: &str,
) -> Result<Result<IdentifiedVoter, Refusal>> {
    let (session, _) = load_for_level(ctx, poll, secret, Identification::Sms)?;

    let subject = code_subject(poll, &session);
    let scope = CodeScope { community: &poll.community, purpose: Purpose::Cast, subject: &subject };
    let result = match challenge {
        "" => codes::check_without_challenge(ctx, scope, code)?,
        challenge => codes::check(ctx, scope, challenge, code)?,
    };
    match result {
        Err(refusal) => Ok(Err(refusal)),
        Ok(()) => {
            confirm_session(ctx, session, Identification::Sms, &Attestation::default()).map(Ok)
        }
    }
}

/// Checks the last four characters of a right holder's ID number, if the rule set allows this
/// identification level.
pub fn confirm_id_digits(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
    last_four: &str,
) -> Result<Result<IdentifiedVoter, Refusal>> {
    let (session, voter) = load_for_level(ctx, poll, secret, Identification::Digits)?;

    let key = ctx.vault.keyed_digest("cast_digits", &[&code_subject(poll, &session)]);
    if let Some(until) = code::consume_rate_limit(ctx.conn, &key, ctx.now, ID_DIGITS_LIMIT)? {
        return Ok(Err(Refusal::Locked { until }));
    }
    if !cast_session::increment_attempts(ctx.conn, &session.id, MAX_ATTEMPTS)? {
        return Ok(Err(Refusal::CodeWorthless));
    }

    if !id_digits::matches_last_four(ctx, &poll.community, &voter, last_four)? {
        return Ok(Err(Refusal::CodeWrong));
    }
    confirm_session(ctx, session, Identification::Digits, &Attestation::default()).map(Ok)
}

pub(super) fn confirm_session(
    ctx: &mut Context<'_>,
    mut session: CastSession,
    level: Identification,
    attestation: &Attestation,
) -> Result<IdentifiedVoter> {
    // A link that the service gave after two approvals works only while they hold.
    if session.confirmed_at.is_none()
        && Attestation::parse(&session.attested_by)?.approvals.link != attestation.approvals.link
    {
        return Err(Refusal::SecondApprovalNeeded.into());
    }

    let attested_by = attestation.to_json()?;
    let until = ctx.now + RENEWAL_PERIOD;
    if !cast_session::confirm(ctx.conn, &session.id, level, &attested_by, ctx.now, until)? {
        return Err(Refusal::CastSessionEnded.into());
    }

    session.level = Some(level);
    session.attested_by = attested_by;
    session.expires_at = until;
    require_identified(session)
}
