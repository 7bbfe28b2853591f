//! The second factor: proves that the person with the slip is the voter. The rule set says which
//! kinds are accepted; the log records the kind with the ballot.

use subtle::ConstantTimeEq as _;
use yepiao_assembly::roll_import::typed;
use yepiao_election::rules::{Identification, RuleSet};
use yepiao_election::serial::Serial;
use yepiao_election::time::DAY_MS;
use yepiao_store::accounts::account;
use yepiao_store::owners::code::{self, RateLimit};
use yepiao_store::voting::cast_session::{self, CastSession};
use yepiao_store::voting::voter::{self, Voter};

use crate::accounts::audit::{self, Action};
use crate::base::column;
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};
use crate::voting::casting::session::{
    IdentifiedVoter, RENEWAL_PERIOD_MS, load_active_session, pairing_digest, require_identified,
};
use crate::voting::casting::{CastingPoll, holders, load_opened_poll};
use crate::voting::opening::deliveries;
use crate::voting::opening::slips::{self, SlipLookup};
use crate::voting::{opening, polls};
use crate::{CommunityAccess, Context, Fault, Refusal, Result};

/// Maximum number of times that wrong pairing digits or ID digits can be entered in one session.
const MAX_ATTEMPTS: i64 = 5;
/// Limits how often a voter's last four ID digits can be tried, across all sessions, as there are
/// only 10,000 combinations.
pub(super) const ID_DIGITS_LIMIT: RateLimit =
    RateLimit { max: 10, period: DAY_MS, min_interval: 0 };

/// Refuses an identification level that the rule set does not accept.
pub(crate) fn check_level_allowed(rules: &RuleSet, level: Identification) -> Result<(), Refusal> {
    let levels = &rules.rules().identity_level.value;
    if levels.contains(&level) { Ok(()) } else { Err(Refusal::LevelNotAllowed) }
}

pub(super) fn code_subject(poll: &CastingPoll, session: &CastSession) -> String {
    format!("{}|{}", poll.poll_id(), session.number)
}

pub(super) fn load_voter(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    session: &CastSession,
) -> Result<Voter> {
    let row = voter::by_number(ctx.conn, poll.poll_id(), session.number)?;
    Ok(row.ok_or(Fault::Impossible("a session of nobody"))?)
}

/// Sends a code to the phone number on the frozen voter list and returns the masked number:
/// `138****5678`. If there is no number, the error says so, and a witness can confirm the voter
/// instead.
pub fn send_code(
    ctx: &mut Context<'_>,
    poll: &CastingPoll,
    secret: &str,
) -> Result<(SentCode, String)> {
    check_level_allowed(&poll.rules, Identification::Sms)?;
    let session = load_active_session(ctx, poll, secret)?;
    let voter = load_voter(ctx, poll, &session)?;
    holders::check_level_usable(ctx, &poll.community, &voter, Identification::Sms)?;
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
    (challenge, code): (&str, &str),
) -> Result<Result<IdentifiedVoter, Refusal>> {
    check_level_allowed(&poll.rules, Identification::Sms)?;
    let session = load_active_session(ctx, poll, secret)?;
    let voter = load_voter(ctx, poll, &session)?;
    holders::check_level_usable(ctx, &poll.community, &voter, Identification::Sms)?;
    let subject = code_subject(poll, &session);
    let scope = CodeScope { community: &poll.community, purpose: Purpose::Cast, subject: &subject };
    let result = match challenge {
        "" => codes::check_without_challenge(ctx, scope, code)?,
        challenge => codes::check(ctx, scope, challenge, code)?,
    };
    match result {
        Err(refusal) => Ok(Err(refusal)),
        Ok(()) => confirm_session(ctx, session, Identification::Sms, &[]).map(Ok),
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
    check_level_allowed(&poll.rules, Identification::Digits)?;
    let session = load_active_session(ctx, poll, secret)?;
    let voter = load_voter(ctx, poll, &session)?;
    holders::check_level_usable(ctx, &poll.community, &voter, Identification::Digits)?;
    let key = ctx.vault.keyed_digest("cast_digits", &[&code_subject(poll, &session)]);
    if let Some(until) = code::consume_rate_limit(ctx.conn, &key, ctx.now, ID_DIGITS_LIMIT)? {
        return Ok(Err(Refusal::Locked { until }));
    }
    if !cast_session::increment_attempts(ctx.conn, &session.id, MAX_ATTEMPTS)? {
        return Ok(Err(Refusal::CodeWorthless));
    }
    if !holders::matches_last_four(ctx, &poll.community, &voter, last_four)? {
        return Ok(Err(Refusal::CodeWrong));
    }
    confirm_session(ctx, session, Identification::Digits, &[]).map(Ok)
}

/// Lets a teller or canvasser of the poll confirm the voter's identity after checking an identity
/// document.
///
/// The witness enters four digits from the voter's page. This prevents confirming the session of
/// somebody who copied the slip. A witness is refused if they issued or delivered this voter's slip
/// ([`deliveries`]), are a candidate in the poll, or work for the property company. Wrong digits
/// are returned as `Ok(Err(_))`, so that the transaction commits the attempt count.
pub fn confirm_by_witness(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &str,
    (serial, pairing): (&str, &str),
) -> Result<Result<(), Refusal>> {
    let opened_poll = load_opened_poll(ctx, access, poll)?;
    check_level_allowed(&opened_poll.rules, Identification::Witness)?;
    polls::check_no_conflict(ctx, &opened_poll, &access.caller().account)?;
    let access = &access.restrict_to_poll(ctx, poll)?;
    access.check_witness(ctx, poll)?;
    let serial = Serial::parse(serial).map_err(|_| Refusal::SlipUnknown)?;
    let (number, slip_id) = match slips::find(ctx, poll, &serial)?.ok_or(Refusal::SlipUnknown)? {
        SlipLookup::Valid { number, slip } => (number, slip),
        SlipLookup::Void { .. } => return Err(Refusal::SlipVoid.into()),
    };
    let voter =
        voter::by_number(ctx.conn, poll, number)?.ok_or(Fault::Impossible("a slip of nobody"))?;
    if !access.may_work_in(&voter.building) {
        return Err(Refusal::OtherBuilding.into());
    }
    if deliveries::may_know_credential(ctx, poll, number, &access.caller().account)? {
        return Err(Refusal::SameHand.into());
    }
    let name =
        account::by_id(ctx.conn, &access.caller().account)?.ok_or(Refusal::SessionEnded)?.name;
    let mut has_waiting_session = false;
    for session in cast_session::list_unconfirmed(ctx.conn, &slip_id, ctx.now)? {
        has_waiting_session = true;
        if !cast_session::increment_attempts(ctx.conn, &session.id, MAX_ATTEMPTS)? {
            continue;
        }
        let digest = pairing_digest(ctx, &session.id, &typed::half_width(pairing));
        if bool::from(digest.as_bytes().ct_eq(session.pairing.as_bytes())) {
            let details = [("voter", number.into()), ("session", session.short_id().into())];
            confirm_session(ctx, session, Identification::Witness, &[name])?;
            audit::record_in_community(ctx, access, Action::VoterAttested, poll, &details)?;
            return Ok(Ok(()));
        }
    }
    Ok(Err(if has_waiting_session { Refusal::CodeWrong } else { Refusal::NobodyWaits }))
}

pub(super) fn confirm_session(
    ctx: &mut Context<'_>,
    mut session: CastSession,
    level: Identification,
    attested_by: &[String],
) -> Result<IdentifiedVoter> {
    let names = column::to_json("cast_sessions.attested_by", attested_by)?;
    let until = ctx.now.saturating_add(RENEWAL_PERIOD_MS);
    if !cast_session::confirm(ctx.conn, &session.id, (level, &names), ctx.now, until)? {
        return Err(Refusal::CastSessionEnded.into());
    }
    (session.level, session.expires_at) = (Some(level), until);
    require_identified(session)
}
