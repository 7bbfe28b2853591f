//! One-time codes by SMS. Entering the right code proves access to the phone that it was sent to.
//!
//! Codes never reveal who is on the roll. If no phone number is known, the caller passes `None` to
//! [`send`]: a code is generated but not sent, and the reply, limits and refusals are the same. So
//! callers must always call [`send`], even after an earlier check has failed, if reporting that
//! failure would reveal something.
//!
//! A code has six digits and is bound to a community, a purpose and a subject. It is single-use,
//! expires after ten minutes and allows five attempts. One resend is allowed after a minute; the
//! first code stays valid, because it may arrive late. The database stores only keyed digests of
//! codes, and not the key. The counters of attempts and sent codes are incremented before they are
//! checked. With ten codes a day and five attempts each, the chance of guessing a code is 1 in
//! 20,000.
//!
//! Where the number comes from the newest roll, which staff can change, a code is also bound to the
//! number that got it ([`check_sent_to`]).
//!
//! Codes to the same phone are throttled ([`yepiao_assembly::message::turn`]), because carriers
//! drop messages that come too fast. Voters who have shown a slip are told when their code will be
//! sent or when they can ask again, so that they do not wait in vain. A caller who only names a
//! person is not told about delays, because that would reveal whose phone it is. Their code is
//! dropped if the delay would be too long, or if the budget ([`sms_budget`]) is spent: a refusal
//! would show whether the request before it had taken the last message.

pub use yepiao_store::owners::code::Purpose;

pub(super) mod remembered;
pub mod staff;
#[cfg(test)]
mod tests;

use std::net::IpAddr;

use chacha20::ChaCha20Rng;
use rand_core::Rng as _;
use subtle::ConstantTimeEq as _;
use yepiao_assembly::message::kind::Kind;
use yepiao_assembly::message::phone::takes_sms;
use yepiao_assembly::message::set::CodeUse;
use yepiao_assembly::message::turn::KEPT;
use yepiao_election::serial::typed_characters;
use yepiao_store::accounts::community::{self, Community};
use yepiao_store::owners::code::{self, OneTimeCode, PhoneCodeCounter, RateLimit};

use crate::base::prelude::*;
use crate::base::token;
use crate::owners::messages::{self, NewMessage};
use crate::owners::send_times::next_turn;
use crate::owners::sms_budget::{self, Share};

/// How long a code is valid. The message template states the same time.
pub const CODE_TTL: TimeDelta = TimeDelta::minutes(10);
/// Maximum number of attempts per code request.
const MAX_ATTEMPTS: i64 = 5;
/// Minimum time between two codes for the same subject.
const MIN_INTERVAL: TimeDelta = TimeDelta::minutes(1);
/// The rate limit for codes per subject. Exceeding it can be reported to the caller, because that
/// reveals nothing about the roll.
const SUBJECT_RATE_LIMIT: RateLimit =
    RateLimit { max: 10, period: TimeDelta::days(1), min_interval: MIN_INTERVAL };
/// Maximum time that a code may wait until it can be sent to the phone. Users would not wait
/// longer.
const MAX_SEND_DELAY: TimeDelta = TimeDelta::minutes(5);
/// Maximum number of codes per phone per day for callers without a slip. Carriers deliver at most
/// ten a day.
const MAX_DAILY_CODES_WITHOUT_SLIP: usize = 7;

/// Maximum number of unused codes per phone per day for this purpose.
///
/// Petition codes are counted separately, because staff must not learn of them. The two limits add
/// up to less than ten, so a stranger who knows a voter's name cannot use up the codes for voting.
const fn max_unused_codes(purpose: Purpose) -> Option<usize> {
    match purpose {
        Purpose::Cast | Purpose::Release => None,
        Purpose::SelfNomination | Purpose::Consent | Purpose::Record | Purpose::Owner => Some(5),
        Purpose::Petition => Some(4),
    }
}

/// The SMS allocation that a code is charged to, unless the visitor entered the number.
const fn budget_share(purpose: Purpose) -> Share {
    match purpose {
        Purpose::Cast | Purpose::Release => Share::VotingCodes,
        Purpose::SelfNomination | Purpose::Consent | Purpose::Record | Purpose::Owner => {
            Share::OwnerCodes
        }
        Purpose::Petition => Share::Petitions,
    }
}

/// Whether this purpose requires a slip. If so, it is safe to tell the caller the time at which the
/// code will be sent.
const fn requires_slip(purpose: Purpose) -> bool {
    matches!(purpose, Purpose::Cast | Purpose::Release)
}

/// Whether the code is sent to the number on the newest roll, rather than to a frozen number or one
/// that the visitor entered.
const fn uses_current_roll_number(purpose: Purpose) -> bool {
    matches!(purpose, Purpose::SelfNomination | Purpose::Consent | Purpose::Record | Purpose::Owner)
}

/// Selects the code's template.
const fn code_use(purpose: Purpose) -> CodeUse {
    match purpose {
        Purpose::Cast | Purpose::Release => CodeUse::Voting,
        Purpose::SelfNomination | Purpose::Consent | Purpose::Record => CodeUse::Nomination,
        Purpose::Owner | Purpose::Petition => CodeUse::Community,
    }
}

/// The kind of caller that requests a code. Anonymous visitors share limits that anyone can use up.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Requester {
    Visitor,
    /// A browser that remembers the owner. See [`remembered`].
    RememberedOwner,
}

/// The action and person that a code is bound to.
#[derive(Debug, Clone, Copy)]
pub struct CodeScope<'a> {
    pub community: &'a CommunityId,
    /// The action that the code authorises.
    pub purpose: Purpose,
    /// The person or object that the code is for. It is built from the caller's input (poll, unit,
    /// name …), so there is a subject even for somebody who is not on the roll.
    pub subject: &'a str,
}

impl CodeScope<'_> {
    fn digest(&self, ctx: &Context<'_>) -> String {
        ctx.vault
            .keyed_digest("code_subject", &[self.community, self.purpose.as_str(), self.subject])
    }
}

/// The reply to a code request. It does not reveal whether a message was sent.
pub struct SentCode {
    /// A secret that the client must send back with the code, so that nobody can use up another
    /// person's attempts.
    pub challenge: Zeroizing<String>,
    pub expires_at: Timestamp,
    /// The earliest time for a resend. Only one resend is allowed.
    pub resend_at: Timestamp,
    /// The send time that is reported to the caller. A delay due to throttling is included only if
    /// the caller has a slip.
    pub sent_at: Timestamp,
    /// The time until the code is sent.
    pub delay: TimeDelta,
}

/// Generates a uniformly random six-digit code.
pub fn generate_code(rng: &mut ChaCha20Rng) -> Zeroizing<String> {
    const POSSIBLE_CODES: u32 = 1_000_000;
    // The largest multiple of `POSSIBLE_CODES` below 2^32. Values from this limit up are rejected
    // to avoid modulo bias.
    const UNBIASED_LIMIT: u32 = u32::MAX - u32::MAX % POSSIBLE_CODES;
    loop {
        let random = rng.next_u32();
        if random < UNBIASED_LIMIT {
            return Zeroizing::new(format!("{:06}", random.rem_euclid(POSSIBLE_CODES)));
        }
    }
}

/// Sends a code to `phone`. Pass `None` if no number is known. The reply is the same with and
/// without a number.
pub fn send(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    phone: Option<&str>,
) -> Result<SentCode, Error> {
    send_or_resend(ctx, scope, None, phone, Requester::Visitor)
}

/// Sends a code to a number that the visitor at `address` entered. The roll is not involved, so it
/// is safe to report that a limit was reached.
pub(crate) fn send_to_typed_number(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    phone: &str,
    address: Option<IpAddr>,
) -> Result<SentCode, Error> {
    sms_budget::check_address(ctx, address)?;
    let community = load_community(ctx, scope)?;
    if !sms_budget::has_room(ctx, &community, Share::TypedCodes)? {
        return Err(Refusal::TypedCodesSpent { until: sms_budget::next_day_at(ctx.now) }.into());
    }

    let (sent, is_queued) =
        send_from_share(ctx, scope, Some(phone), Share::TypedCodes, Requester::Visitor)?;
    if is_queued {
        sms_budget::count_address(ctx, address)?;
    }
    Ok(sent)
}

/// Sends a code, or the second code of the request with this `challenge`.
pub(super) fn send_or_resend(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    challenge: Option<&str>,
    phone: Option<&str>,
    requester: Requester,
) -> Result<SentCode, Error> {
    if let Some(challenge) = challenge {
        return resend(ctx, scope, challenge, phone, requester);
    }

    let (sent, _) = send_from_share(ctx, scope, phone, budget_share(scope.purpose), requester)?;
    Ok(sent)
}

fn load_community(ctx: &mut Context<'_>, scope: CodeScope<'_>) -> Result<Community, Error> {
    community::by_id(ctx.conn, scope.community)?.ok_or(Error::NotFound)
}

/// Like [`send`], and also returns whether a message was queued.
fn send_from_share(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    phone: Option<&str>,
    share: Share,
    requester: Requester,
) -> Result<(SentCode, bool), Error> {
    let subject_digest = scope.digest(ctx);
    consume_rate_limit(ctx, &subject_digest, requester)?;

    let challenge = token::generate(ctx.rng);
    let id = token::sha256_hex(&challenge);
    let recipient = reserve_slot(ctx, scope, phone, share, requester)?;
    let is_queued = recipient.is_some();
    let entered_key =
        recipient.as_ref().map(|(phone, _)| derive_entered_key(ctx, scope.purpose, phone));

    let delay = recipient
        .as_ref()
        .filter(|_| requires_slip(scope.purpose))
        .map_or(TimeDelta::ZERO, |(_, send_at)| *send_at - ctx.now);
    let sent_at = ctx.now + delay;
    let expires_at = sent_at + CODE_TTL;

    let code = generate_and_send_code(ctx, scope, recipient, expires_at, share)?;
    let digest = code_digest(ctx, scope.purpose, &id, phone, &code);
    let row = OneTimeCode {
        id,
        community_id: scope.community.to_owned(),
        purpose: scope.purpose,
        subject_digest,
        digest,
        again_digest: None,
        attempts: 0,
        sent_at,
        expires_at,
        used_at: None,
        entered_key,
    };

    delete_expired(ctx)?;
    code::add(ctx.conn, &row)?;
    Ok((
        SentCode { challenge, expires_at, resend_at: sent_at + MIN_INTERVAL, sent_at, delay },
        is_queued,
    ))
}

/// Deletes expired codes, and rate limit counters that are older than a day.
pub fn delete_expired(ctx: &mut Context<'_>) -> Result<(), Error> {
    code::delete_expired(ctx.conn, ctx.now)?;
    Ok(code::delete_old_counters(ctx.conn, ctx.now - TimeDelta::days(1))?)
}

/// Sends a second code for the same request. This is allowed once, at least a minute later. The
/// expiry does not change.
fn resend(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    challenge: &str,
    phone: Option<&str>,
    requester: Requester,
) -> Result<SentCode, Error> {
    let id = token::sha256_hex(challenge);
    let subject_digest = scope.digest(ctx);
    let row = code::by_id(ctx.conn, &id)?.filter(|row| matches_scope(row, scope, &subject_digest));
    // Both codes share the same attempts, so a second code would be useless if no attempts are
    // left.
    let is_valid = |row: &OneTimeCode| row.expires_at > ctx.now && row.attempts < MAX_ATTEMPTS;
    let expires_at = row.filter(is_valid).ok_or(Refusal::CodeWorthless)?.expires_at;

    consume_rate_limit(ctx, &subject_digest, requester)?;
    let share = budget_share(scope.purpose);
    let recipient = reserve_slot(ctx, scope, phone, share, requester)?;
    let code = generate_and_send_code(ctx, scope, recipient, expires_at, share)?;
    let digest = code_digest(ctx, scope.purpose, &id, phone, &code);

    let sent_before = ctx.now - MIN_INTERVAL;
    let expires_at = code::add_second_code(ctx.conn, &id, ctx.now, sent_before, &digest)?
        .ok_or(Refusal::CodeSentTwice)?;
    Ok(SentCode {
        challenge: Zeroizing::new(challenge.to_owned()),
        expires_at,
        resend_at: expires_at,
        sent_at: ctx.now,
        delay: TimeDelta::ZERO,
    })
}

/// Checks a code and consumes it if it is correct. A refusal is returned inside `Ok`, so that the
/// transaction commits and the attempt is counted.
pub fn check(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    challenge: &str,
    input: &str,
) -> Result<Result<(), Refusal>, Error> {
    check_with_condition(ctx, scope, challenge, input, |_| Ok(Ok(())))
}

/// Like [`check`], for a code sent to the number on the newest roll. `phone` is the current number.
///
/// A code sent to any other number is reported as wrong, because a distinct error would reveal that
/// the person is on the roll.
pub(crate) fn check_sent_to(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    phone: Option<&str>,
    challenge: &str,
    input: &str,
) -> Result<Result<(), Refusal>, Error> {
    check_stored_code(ctx, scope, &token::sha256_hex(challenge), phone, input, |_| Ok(Ok(())))
}

/// Like [`check`], with an extra condition that is evaluated only if the code is correct. If the
/// condition fails, the code stays valid, so that a typo in another field does not require a new
/// code.
pub(crate) fn check_with_condition<'w>(
    ctx: &mut Context<'w>,
    scope: CodeScope<'_>,
    challenge: &str,
    input: &str,
    extra_check: impl FnOnce(&mut Context<'w>) -> Result<Result<(), Refusal>, Error>,
) -> Result<Result<(), Refusal>, Error> {
    check_stored_code(ctx, scope, &token::sha256_hex(challenge), None, input, extra_check)
}

/// Like [`check`], but without the challenge: it tries every valid code of the subject. Use it for
/// callers who have already proved that they may act for the subject. They may have reloaded the
/// page since requesting the code, or received an earlier code late.
///
/// Each tried code uses up one attempt, so guessing is no easier than with the challenge.
pub(crate) fn check_without_challenge(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    input: &str,
) -> Result<Result<(), Refusal>, Error> {
    let subject_digest = scope.digest(ctx);
    let mut refusal = Refusal::CodeWorthless;
    for id in code::valid_ids(ctx.conn, &subject_digest, ctx.now)? {
        match check_stored_code(ctx, scope, &id, None, input, |_| Ok(Ok(())))? {
            Ok(()) => return Ok(Ok(())),
            Err(Refusal::CodeWrong) => refusal = Refusal::CodeWrong,
            Err(_) => {}
        }
    }
    Ok(Err(refusal))
}

fn check_stored_code<'w>(
    ctx: &mut Context<'w>,
    scope: CodeScope<'_>,
    id: &str,
    phone: Option<&str>,
    input: &str,
    extra_check: impl FnOnce(&mut Context<'w>) -> Result<Result<(), Refusal>, Error>,
) -> Result<Result<(), Refusal>, Error> {
    let subject_digest = scope.digest(ctx);
    let Some(row) = code::increment_attempts(ctx.conn, id, ctx.now, MAX_ATTEMPTS)? else {
        return Ok(Err(Refusal::CodeWorthless));
    };
    if !matches_scope(&row, scope, &subject_digest) {
        return Ok(Err(Refusal::CodeWorthless));
    }

    let input = Zeroizing::new(typed_characters(input).collect::<String>());
    let input_digest = code_digest(ctx, scope.purpose, id, phone, &input);
    let is_match = |stored: &str| bool::from(stored.as_bytes().ct_eq(input_digest.as_bytes()));
    if !(is_match(&row.digest) | row.again_digest.as_deref().is_some_and(is_match)) {
        return Ok(Err(Refusal::CodeWrong));
    }
    if let Err(refusal) = extra_check(ctx)? {
        return Ok(Err(refusal));
    }

    if !code::mark_used(ctx.conn, id, ctx.now)? {
        return Ok(Err(Refusal::CodeWorthless));
    }
    if let Some(key) = &row.entered_key {
        let previous = code::find_phone_counter(ctx.conn, key)?;
        add_time(ctx, key, previous.as_ref(), ctx.now)?;
    }
    Ok(Ok(()))
}

fn derive_phone_key(ctx: &Context<'_>, phone: &str) -> String {
    ctx.vault.keyed_digest("code_phone", &[phone])
}

fn derive_entered_key(ctx: &Context<'_>, purpose: Purpose, phone: &str) -> String {
    let kind = if purpose == Purpose::Petition { "petition" } else { "listed" };
    ctx.vault.keyed_digest("entered_code_phone", &[kind, phone])
}

fn matches_scope(row: &OneTimeCode, scope: CodeScope<'_>, subject_digest: &str) -> bool {
    row.community_id == *scope.community
        && row.purpose == scope.purpose
        && row.subject_digest == subject_digest
}

fn code_digest(
    ctx: &Context<'_>,
    purpose: Purpose,
    id: &str,
    phone: Option<&str>,
    code: &str,
) -> String {
    match phone.filter(|_| uses_current_roll_number(purpose)) {
        Some(phone) => ctx.vault.keyed_digest("code", &[id, code, phone]),
        None => ctx.vault.keyed_digest("code", &[id, code]),
    }
}

fn consume_rate_limit(
    ctx: &mut Context<'_>,
    subject_digest: &str,
    requester: Requester,
) -> Result<(), Error> {
    let key = match requester {
        Requester::Visitor => subject_digest.to_owned(),
        Requester::RememberedOwner => ctx.vault.keyed_digest("remembered_code", &[subject_digest]),
    };

    match code::consume_rate_limit(ctx.conn, &key, ctx.now, SUBJECT_RATE_LIMIT)? {
        None => Ok(()),
        Some(until) => Err(Refusal::CodeTooSoon { until }.into()),
    }
}

/// A phone number and the time at which a code can be sent to it.
type SendSlot = (Zeroizing<String>, Timestamp);

/// Returns the past and scheduled send times stored in a counter, in ascending order.
fn read_send_times(counter: Option<&PhoneCodeCounter>) -> Result<Vec<Timestamp>, Error> {
    Ok(match counter.map(|row| (&row.turns, row.last_at)) {
        Some((Some(slots), _)) => column::from_json("code_limits.turns", slots)?,
        Some((None, last)) => vec![last],
        None => Vec::new(),
    })
}

fn count_last_day(times: &[Timestamp], now: Timestamp) -> usize {
    times.iter().filter(|at| **at > now - TimeDelta::days(1)).count()
}

/// Adds a time to a phone's counter, which the caller has read as `previous`.
fn add_time(
    ctx: &mut Context<'_>,
    key: &str,
    previous: Option<&PhoneCodeCounter>,
    at: Timestamp,
) -> Result<(), Error> {
    let mut times = read_send_times(previous)?;
    times.push(at);
    times.drain(..times.len().saturating_sub(KEPT));
    let text = column::to_json("code_limits.turns", &times)?;
    Ok(code::reserve_slot(ctx.conn, key, previous, at, &text)?)
}

/// Reserves the next time at which a code can be sent to the phone. `None` if it cannot get SMS,
/// the wait is too long or the budget is spent.
///
/// Petition codes are delayed by other codes, but never delay them. Otherwise anyone holding the
/// slip could infer from the reported delay that the owner had just requested a petition code.
fn reserve_slot(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    phone: Option<&str>,
    share: Share,
    requester: Requester,
) -> Result<Option<SendSlot>, Error> {
    let community = load_community(ctx, scope)?;
    if !sms_budget::has_room(ctx, &community, share)? {
        let until = sms_budget::next_day_at(ctx.now);
        return if requires_slip(scope.purpose) {
            Err(Refusal::SmsBudgetSpent { until }.into())
        } else {
            Ok(None)
        };
    }

    // Treat a number that cannot receive SMS as missing, because an error would reveal that a
    // number is stored.
    let phone = phone
        .and_then(|phone| fields::phone(phone).ok())
        .map(Zeroizing::new)
        .filter(|phone| takes_sms(phone));
    let Some(phone) = phone else { return Ok(None) };

    let listed_key = derive_phone_key(ctx, &phone);
    let (key, mut all_times) = if scope.purpose == Purpose::Petition {
        let listed_times =
            read_send_times(code::find_phone_counter(ctx.conn, &listed_key)?.as_ref())?;
        (ctx.vault.keyed_digest("petition_code_phone", &[&phone]), listed_times)
    } else {
        (listed_key, Vec::new())
    };
    let previous = code::find_phone_counter(ctx.conn, &key)?;
    let send_times = read_send_times(previous.as_ref())?;

    if let Some(max_unused) = max_unused_codes(scope.purpose) {
        let entered_key = derive_entered_key(ctx, scope.purpose, &phone);
        let entered_times =
            read_send_times(code::find_phone_counter(ctx.conn, &entered_key)?.as_ref())?;
        let sent = count_last_day(&send_times, ctx.now);
        let entered = count_last_day(&entered_times, ctx.now);

        let has_too_many_unused =
            requester == Requester::Visitor && sent.saturating_sub(entered) >= max_unused;
        if sent >= MAX_DAILY_CODES_WITHOUT_SLIP || has_too_many_unused {
            return Ok(None);
        }
    }

    all_times.extend_from_slice(&send_times);
    all_times.sort_unstable();
    let send_at = next_turn(&all_times, ctx.now);
    if send_at - ctx.now > MAX_SEND_DELAY {
        return if requires_slip(scope.purpose) {
            Err(Refusal::PhoneBusy { until: send_at }.into())
        } else {
            Ok(None)
        };
    }

    add_time(ctx, &key, previous.as_ref(), send_at)?;
    Ok(Some((phone, send_at)))
}

/// Generates a code and sends it if there is a recipient. Returns the code.
fn generate_and_send_code(
    ctx: &mut Context<'_>,
    scope: CodeScope<'_>,
    recipient: Option<SendSlot>,
    expires_at: Timestamp,
    share: Share,
) -> Result<Zeroizing<String>, Error> {
    let code = generate_code(ctx.rng);
    if let Some((phone, send_at)) = recipient {
        let values = [("purpose", code_use(scope.purpose).purpose()), ("code", code.as_str())];
        let new = NewMessage {
            values: &values,
            not_before: send_at,
            expires_at: Some(expires_at),
            ..NewMessage::without_values(Kind::Code, Some(&phone))
        };
        let community = load_community(ctx, scope)?;
        messages::queue_from_share(ctx, &community, &new, share)?;
    }
    Ok(code)
}
