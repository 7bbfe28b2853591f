//! How long each kind of personal data is kept, and the check that it has not been erased.

use jiff::Span;
use jiff::tz::TimeZone;
use yepiao_store::{self as store, TimeDelta, Timestamp};

use crate::{Context, Refusal, Result};

/// How many days the record stays public after the poll has ended.
pub(crate) const RECORD_PUBLIC_DAYS: i64 = 30;
/// How many days in advance an erasure is announced.
pub const ERASURE_NOTICE_DAYS: i64 = 30;
/// How many days a decided claim is kept. It covers the year in which an owner can sue
/// (建筑物区分所有权司法解释 12).
pub(crate) const CLAIM_RETENTION_DAYS: i64 = 366;
/// How many days an ID photo is kept after its review, unless it has opened a ballot.
pub(crate) const PHOTO_RETENTION_DAYS: i64 = 180;
/// How long sign-in logs are kept. The Cybersecurity Law (网络安全法) requires at least six months,
/// which is at most 184 days.
pub(crate) const SIGN_IN_RETENTION_DAYS: i64 = 184;
/// How many years an issue's sealed part is kept after its last change. This is the time limit for
/// lawsuits (民法典 188).
pub(crate) const ISSUE_RETENTION_YEARS: i64 = 3;
/// How many days an unfinished import is kept before it is erased.
pub(crate) const IMPORT_RETENTION_DAYS: i64 = 60;
/// The longest possible term of a committee (业主大会和业主委员会指导规则 31). It is used because
/// the actual term is unknown.
pub(crate) const MAX_TERM_YEARS: i64 = 5;
/// How many years the names of a named list are kept after its end. This is the time limit for
/// lawsuits (民法典 188).
pub(crate) const LIST_RETENTION_YEARS: i64 = 3;
/// How many days a petition is kept if it ends without being submitted.
pub(crate) const PETITION_RETENTION_DAYS: i64 = 30;
/// Minimum number of years to keep a replaced roll version. This is the time limit for lawsuits
/// (民法典 188).
pub(crate) const ROLL_RETENTION_YEARS: i64 = 3;

pub(crate) fn add_days(at: Timestamp, days: i64) -> Timestamp {
    at + TimeDelta::days(days)
}

/// Adds years to a time. Returns `Timestamp::MAX` (never) if the result is outside the calendar's
/// range.
pub(crate) fn add_years(at: Timestamp, years: i64) -> Timestamp {
    let try_add_years = || {
        jiff::Timestamp::from_millisecond(at.as_millis())
            .ok()?
            .to_zoned_datetime(TimeZone::UTC)
            .checked_add(Span::new().try_years(years).ok()?)
            .ok()
    };
    try_add_years()
        .map_or(Timestamp::MAX, |later| Timestamp::from_millis(later.timestamp().as_millisecond()))
}

/// Returns when to erase the encrypted part of an issue that was last changed at `changed_at`.
pub(crate) fn issue_erasure_time(changed_at: Timestamp) -> Timestamp {
    add_years(changed_at, ISSUE_RETENTION_YEARS)
}

/// Returns an error if the poll or roll version was erased.
pub fn check_not_erased(ctx: &mut Context<'_>, subject: &str) -> Result<()> {
    if store::upkeep::erasure::is_erased(ctx.conn, subject)? {
        Err(Refusal::Erased.into())
    } else {
        Ok(())
    }
}
