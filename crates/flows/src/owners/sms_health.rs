//! Assesses SMS delivery from the latest results across all communities.
//!
//! The operator sees every problem with its error code. Owners and staff only see whether there is
//! an outage. Visitors must not be able to trigger that status, so it ignores failures specific to
//! one number.
//!
//! The public status must not reveal who is on the roll. A code for a person whom a visitor names
//! is sent only if that person is on it, so what happens to such a code never changes that status.

use yepiao_assembly::message::set::CodeUse;
use yepiao_store::owners::sms_count::Share;
use yepiao_store::owners::sms_result::{self, Leg, LegOutcome, SmsResult};
use yepiao_store::owners::{message_payer, sms_hold};
use yepiao_store::{Connection, StoreError};

use crate::base::prelude::*;
use crate::owners::sms_holds::{self, Hold, HoldReason};
use crate::owners::sms_signature;

/// Number of recent results to evaluate.
const WINDOW: i64 = 20;
/// How long a result is retained. This matches the longest time that a message can be queued.
const RETENTION: TimeDelta = TimeDelta::days(3);
/// How long a result counts for the public status. It is short, because the codes that get through
/// after an outage may all be private ones.
const PUBLIC_RETENTION: TimeDelta = TimeDelta::hours(1);
/// The shares whose messages are sent without looking up a name that a visitor gave.
const PUBLIC_SHARES: [Share; 4] =
    [Share::VotingCodes, Share::Warnings, Share::Notices, Share::TypedCodes];
/// Minimum number of failures needed to report a problem.
const MIN_FAILURES: usize = 5;
/// Minimum number of affected phones for an outage. With fewer, the phones may be at fault.
const MIN_PHONES: usize = 3;
/// Number of consecutive unanswered attempts that counts as an outage immediately. A shorter run
/// counts after a minute.
const UNANSWERED_OUTAGE_THRESHOLD: usize = 10;

/// The way in which messages fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum SmsProblemKind {
    Unanswered,
    Refused,
    Undelivered,
}

/// A problem that caused most of the recent messages to fail.
#[derive(Debug)]
pub struct SmsProblem {
    kind: SmsProblemKind,
    failed: usize,
    judged: usize,
    /// The most frequent error code. It can be empty.
    code: String,
    /// False if the newest message got through, or only a few phones are affected.
    pub is_outage: bool,
}

impl SmsProblem {
    fn new(kind: SmsProblemKind, failures: &[&SmsResult], judged: usize, is_outage: bool) -> Self {
        let codes = || failures.iter().map(|result| &result.code);
        let code = codes()
            .max_by_key(|code| codes().filter(|other| other == code).count())
            .cloned()
            .unwrap_or_default();
        Self { kind, failed: failures.len(), judged, code, is_outage }
    }

    /// Says what is wrong and what to do, in Chinese and English.
    pub fn describe(&self) -> Text<String> {
        let Self { failed, judged, code, .. } = self;
        let [zh, en] = match self.kind {
            SmsProblemKind::Unanswered => [
                format!("连续 {failed} 次连不上短信公司，或者它有故障"),
                format!("{failed} attempts in a row did not reach the provider, or it has a fault"),
            ],
            SmsProblemKind::Refused => [
                format!("最近 {judged} 条短信，短信公司拒绝了 {failed} 条"),
                format!("the provider refused {failed} of the last {judged} messages"),
            ],
            SmsProblemKind::Undelivered => [
                format!("最近 {judged} 条有回音的短信，{failed} 条没有送到手机"),
                format!("{failed} of the last {judged} reported messages were not delivered"),
            ],
        };

        let [zh_advice, en_advice] = match self.kind {
            SmsProblemKind::Unanswered => [
                "请检查服务器能不能上网，再看短信公司有没有故障公告。恢复以后短信会自动接着发；在“系统”页点“发送测试短信”，可以马上知道好了没有",
                "Check the server's network and the provider's status. Sending resumes automatically. Send a test message to check that it works",
            ],
            SmsProblemKind::Refused => [
                "请在短信公司的网站上查这个错误码，或者问他们的客服。办好以后，在“系统”页点“发送测试短信”；发出去了，这一项就恢复正常",
                "Look up this error code on the provider's website, or ask its support. Then send a test message, which clears this warning",
            ],
            SmsProblemKind::Undelivered => [
                "请在短信公司的网站上看发送记录里的失败原因；常见的是签名在运营商的报备失效了。以后的短信送到了，这一项会自己恢复正常",
                "Check the provider's delivery log for the reason. Often the SMS signature's registration with the carriers has lapsed. This warning clears once messages are delivered again",
            ],
        };

        let [zh_code, en_code] = if code.is_empty() {
            [String::new(), String::new()]
        } else {
            [format!("（{code}）"), format!(" ({code})")]
        };
        [format!("{zh}{zh_code}。{zh_advice}"), format!("{en}{en_code}. {en_advice}")]
    }
}

/// Detects a run of unanswered attempts. `attempts` must be sorted newest first.
fn detect_unanswered_run(attempts: &[&SmsResult], now: Timestamp) -> Option<SmsProblem> {
    let run: Vec<&SmsResult> = attempts
        .iter()
        .copied()
        .take_while(|result| result.outcome == LegOutcome::Unanswered)
        .collect();
    let is_lasting =
        run.len() > 1 && run.last().is_some_and(|first| now - first.at >= TimeDelta::minutes(1));
    (is_lasting || run.len() >= UNANSWERED_OUTAGE_THRESHOLD)
        .then(|| SmsProblem::new(SmsProblemKind::Unanswered, &run, run.len(), true))
}

/// Detects whether most answered attempts failed. `results` must be sorted newest first.
fn detect_majority_failure(kind: SmsProblemKind, results: &[&SmsResult]) -> Option<SmsProblem> {
    let answered: Vec<&SmsResult> =
        results.iter().copied().filter(|result| result.outcome != LegOutcome::Unanswered).collect();
    let failures: Vec<&SmsResult> =
        answered.iter().copied().filter(|result| result.outcome == LegOutcome::Failed).collect();
    if failures.len() < MIN_FAILURES || failures.len().saturating_mul(2) <= answered.len() {
        return None;
    }

    let phones: BTreeSet<&str> = failures.iter().map(|result| result.phone_tag.as_str()).collect();
    let is_outage = phones.len() >= MIN_PHONES
        && answered.first().is_some_and(|newest| newest.outcome == LegOutcome::Failed);
    Some(SmsProblem::new(kind, &failures, answered.len(), is_outage))
}

/// The holds and the latest results.
pub struct SmsHealth {
    pub holds: Vec<Hold>,
    attempts: Vec<SmsResult>,
    reports: Vec<SmsResult>,
    now: Timestamp,
}

impl SmsHealth {
    fn detect_problems(&self, is_relevant: fn(&&SmsResult) -> bool) -> Vec<SmsProblem> {
        let attempts: Vec<&SmsResult> = self.attempts.iter().filter(is_relevant).collect();
        let reports: Vec<&SmsResult> = self.reports.iter().filter(is_relevant).collect();
        let troubles = [
            detect_unanswered_run(&attempts, self.now),
            detect_majority_failure(SmsProblemKind::Refused, &attempts),
            detect_majority_failure(SmsProblemKind::Undelivered, &reports),
        ];
        troubles.into_iter().flatten().collect()
    }

    /// Lists the problems to report to the operator, excluding holds.
    pub fn list_problems(&self) -> Vec<SmsProblem> {
        self.detect_problems(|_| true)
    }

    /// Whether most of the latest messages failed. Held messages do not count as failed.
    pub fn is_failing(&self) -> bool {
        self.list_problems().iter().any(|trouble| trouble.is_outage)
    }

    /// When the provider last accepted a queued message, if that is among the latest attempts.
    pub fn last_accepted_at(&self) -> Option<Timestamp> {
        self.attempts
            .iter()
            .find(|result| result.outcome == LegOutcome::Passed)
            .map(|result| result.at)
    }
}

/// Reads the state with three small queries, regardless of the number of communities and messages.
pub fn read(conn: &mut Connection, now: Timestamp) -> Result<SmsHealth, StoreError> {
    read_for(conn, now, Audience::Staff)
}

fn read_for(
    conn: &mut Connection,
    now: Timestamp,
    audience: Audience,
) -> Result<SmsHealth, StoreError> {
    let only_public = audience == Audience::Public;
    let cutoff = now - if only_public { PUBLIC_RETENTION } else { RETENTION };
    let holds = sms_holds::list(conn, now)?;
    Ok(SmsHealth {
        holds: if only_public { keep_public_holds(conn, holds, now)? } else { holds },
        attempts: sms_result::list_latest(conn, Leg::Sending, cutoff, WINDOW, only_public)?,
        reports: sms_result::list_latest(conn, Leg::Delivery, cutoff, WINDOW, only_public)?,
        now,
    })
}

/// Keeps the holds for which a public message is waiting. That message would have caused the hold
/// by itself, so showing it says nothing about the message that did.
fn keep_public_holds(
    conn: &mut Connection,
    holds: Vec<Hold>,
    now: Timestamp,
) -> Result<Vec<Hold>, StoreError> {
    let mut public_holds = Vec::new();
    for hold in holds {
        let shares: &[Share] = if hold.covers_all() {
            &PUBLIC_SHARES
        } else if hold.template == CodeUse::Voting.text().name {
            &[Share::VotingCodes]
        } else if hold.template == CodeUse::Community.text().name {
            &[Share::TypedCodes]
        } else {
            continue;
        };

        if message_payer::has_due(conn, shares, now + sms_holds::RETRY)? {
            public_holds.push(hold);
        }
    }
    Ok(public_holds)
}

/// Whether anybody may know that this message was sent.
pub(crate) fn is_public(ctx: &mut Context<'_>, message: &MessageId) -> Result<bool> {
    let (_, share) = message_payer::find(ctx.conn, message)?;
    Ok(PUBLIC_SHARES.contains(&share))
}

/// Who is shown the status.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    Staff,
    Public,
}

/// The status of one-time code delivery.
#[derive(Default)]
pub struct Outage {
    is_general: bool,
    /// The templates of codes that the provider refuses.
    held_codes: Vec<String>,
    /// Whether the SMS signature is unregistered with at least one carrier.
    pub is_signature_unfiled: bool,
}

impl Outage {
    pub fn stops(&self, template: &str) -> bool {
        self.is_general || self.held_codes.iter().any(|held| held == template)
    }

    pub(crate) const fn stops_any_code(&self) -> bool {
        self.is_general || !self.held_codes.is_empty()
    }
}

pub fn read_outage(ctx: &mut Context<'_>, audience: Audience) -> Result<Outage> {
    // A provider that has been removed may have left faults behind.
    if !ctx.sms.is_available() {
        return Ok(Outage::default());
    }

    let health = read_for(ctx.conn, ctx.now, audience)?;
    let faults = sms_signature::list_faults(ctx.conn)?;
    // If only one of the three carriers is affected, most owners still get their codes.
    let is_general = faults.iter().filter(|fault| fault.needs_action()).count() > 1
        || health.holds.iter().any(Hold::covers_all)
        || health
            .detect_problems(|result| !result.concerns_number)
            .iter()
            .any(|trouble| trouble.is_outage);

    // Ignore holds for missing template ids. The settings already show those, and the hold would
    // reveal that someone requested a code.
    let held = health
        .holds
        .into_iter()
        .filter(|hold| hold.topic.is_none() && hold.reason != HoldReason::NoTemplateId);
    Ok(Outage {
        is_general,
        held_codes: held.map(|hold| hold.template).collect(),
        is_signature_unfiled: !faults.is_empty(),
    })
}

/// Returns when the provider stopped accepting all messages, if it has.
pub(crate) fn find_outage_start(
    conn: &mut Connection,
    now: Timestamp,
) -> Result<Option<Timestamp>, StoreError> {
    let health = read(conn, now)?;
    if let Some(hold) = health.holds.iter().find(|hold| hold.covers_all()) {
        return Ok(Some(hold.since));
    }

    let is_silent =
        health.list_problems().iter().any(|trouble| trouble.kind == SmsProblemKind::Unanswered);
    if is_silent { sms_result::find_unresponsive_since(conn) } else { Ok(None) }
}

pub(crate) fn tag_phone(ctx: &Context<'_>, phone: &str) -> String {
    ctx.vault.keyed_digest("sms_result_phone", &[phone]).chars().take(2).collect()
}

pub(crate) fn delete_old(ctx: &mut Context<'_>) -> Result<()> {
    Ok(sms_result::delete_old(ctx.conn, ctx.now - RETENTION)?)
}

/// Clears holds and failed attempts after the provider accepts a test message.
///
/// Any remaining problem will reappear with the next messages. Delivery results are kept, because
/// acceptance does not prove delivery.
pub fn record_successful_test(ctx: &mut Context<'_>) -> Result<()> {
    // If a problem remains, the next message places its hold again.
    sms_hold::delete_all(ctx.conn)?;
    sms_result::delete_failed_attempts(ctx.conn)?;
    sms_signature::request_check(ctx)
}
