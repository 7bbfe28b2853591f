//! Retention of personal data. [`table`] lists which data are kept, why, for whom and how long. [`record`] decides who may read a
//! poll's record. [`erasure`] announces and erases expired data, unless a dispute puts it on hold. [`estate`] erases a whole
//! community.

pub(crate) mod erasure;
pub(crate) mod estate;
pub(crate) mod record;
pub(crate) mod table;

use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};

use crate::assembly::course::Phase;
use crate::flows::polls::Poll;
use crate::flows::{Context, Refusal, Result};
use crate::store::{self, Millis, poll_step};

pub(crate) const DAY_MS: Millis = 24 * 60 * 60 * 1000;
/// How many days the record stays public after the poll has ended.
const RECORD_PUBLIC_DAYS: i64 = 30;
/// How many days in advance an erasure is announced.
pub(crate) const ERASURE_NOTICE_DAYS: i64 = 30;
/// How many days a decided claim is kept. It covers the year in which an owner can sue (建筑物区分所有权司法解释 12).
pub(crate) const CLAIM_RETENTION_DAYS: i64 = 366;
/// How many years an issue's sealed part is kept after its last change. This is the time limit for lawsuits (民法典 188).
const ISSUE_RETENTION_YEARS: i64 = 3;
/// How many days an unfinished import is kept before it is erased.
const IMPORT_RETENTION_DAYS: i64 = 60;
/// The longest possible term of a committee (业主大会和业主委员会指导规则 31). It is used because the actual term is unknown.
const MAX_TERM_YEARS: i64 = 5;
/// How many years the names of a named list are kept after its end. This is the time limit for lawsuits (民法典 188).
pub(crate) const LIST_RETENTION_YEARS: i64 = 3;
/// How many days a petition is kept that ended without being handed in.
pub(crate) const PETITION_RETENTION_DAYS: i64 = 30;
/// Minimum number of years to keep a replaced roll version. This is the time limit for lawsuits (民法典 188).
const ROLL_RETENTION_YEARS: i64 = 3;

pub(crate) const fn add_days(at: Millis, days: i64) -> Millis {
    at.saturating_add(days.saturating_mul(DAY_MS))
}

/// Adds years to a time. Returns `Millis::MAX` (never) if the result is outside the calendar's range.
pub(crate) fn add_years(at: Millis, years: i64) -> Millis {
    let try_add_years =
        || Timestamp::from_millisecond(at).ok()?.to_zoned(TimeZone::UTC).checked_add(Span::new().try_years(years).ok()?).ok();
    try_add_years().map_or(Millis::MAX, |later| later.timestamp().as_millisecond())
}

/// When the sealed part of an issue is erased, if it is last changed at `changed_at`.
pub(crate) fn issue_erasure_time(changed_at: Millis) -> Millis {
    add_years(changed_at, ISSUE_RETENTION_YEARS)
}

/// The times at which the data of a poll expire.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RetentionDeadlines {
    /// When the record stops being public.
    pub(crate) record_until: Millis,
    /// After this time, the candidates' details are hidden and only their names stay public.
    candidates_until: Millis,
    /// When the personal data are erased.
    erase_at: Millis,
}

/// Computes when a poll's data expire. `None` until the poll is final or cancelled.
pub(crate) fn deadlines(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<RetentionDeadlines>> {
    if !poll.has_ended() {
        return Ok(None);
    }
    let Some(ended_at) = poll_step::ended_at(ctx.conn, &poll.row.id)? else { return Ok(None) };
    let years = poll.rules.rules().retention_years.value;
    let (record, mut erasure) = (add_days(ended_at, RECORD_PUBLIC_DAYS), add_years(ended_at, years.after_result.into()));
    let mut candidates = record;
    if poll.election().is_some() && poll.phase() != Phase::Cancelled {
        candidates = add_years(ended_at, MAX_TERM_YEARS);
        erasure = erasure.max(add_years(candidates, years.after_term.into()));
    }
    Ok(Some(RetentionDeadlines { record_until: record, candidates_until: candidates, erase_at: erasure }))
}

/// Whether the poll has candidates and only their names are still public.
pub(crate) fn hides_candidate_details(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(poll.row.candidates.is_some() && deadlines(ctx, poll)?.is_some_and(|limits| limits.candidates_until <= ctx.now))
}

/// Refuses if the candidates' details are no longer public.
pub(crate) fn check_candidates_public(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if hides_candidate_details(ctx, poll)? { Err(Refusal::CandidatesTakenDown.into()) } else { Ok(()) }
}

/// Returns an error if the poll or roll version was erased.
pub(crate) fn check_not_erased(ctx: &mut Context<'_>, subject: &str) -> Result<()> {
    if store::erasure::is_erased(ctx.conn, subject)? { Err(Refusal::Erased.into()) } else { Ok(()) }
}
