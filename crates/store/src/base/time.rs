//! Instants and durations. Both are whole milliseconds in the database and in stored JSON.
//!
//! The operators saturate at the ends of the range, which lie 292 million years away. An instant
//! cannot be used as a duration:
//!
//! ```compile_fail,E0308
//! use yepiao_store::Timestamp;
//!
//! fn expiry(now: Timestamp, created_at: Timestamp) -> Timestamp {
//!     now + created_at
//! }
//! ```

use std::num::TryFromIntError;
use std::ops::{Add, Sub};

use diesel::backend::Backend;
use diesel::deserialize::{self, FromSql, FromSqlRow};
use diesel::expression::AsExpression;
use diesel::serialize::{self, Output, ToSql};
use diesel::sql_types::BigInt;
use serde::{Deserialize, Serialize};
use yepiao_election::time::{BEIJING_OFFSET_MS, DAY_MS, HOUR_MS, MINUTE_MS, to_beijing_time};

/// An instant. The `election` and `assembly` crates take the same value as an `i64`.
#[derive(
    Debug,
    Clone,
    Copy,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    AsExpression,
    FromSqlRow,
)]
#[serde(transparent)]
#[diesel(sql_type = BigInt)]
pub struct Timestamp(i64);

impl Timestamp {
    pub const MIN: Self = Self(i64::MIN);
    pub const MAX: Self = Self(i64::MAX);
    pub const EPOCH: Self = Self(0);

    /// The instant that is this many milliseconds after the start of 1970, UTC.
    pub const fn from_millis(millis: i64) -> Self {
        Self(millis)
    }

    pub const fn as_millis(self) -> i64 {
        self.0
    }

    /// Whole seconds since the start of 1970, UTC, rounded down.
    pub const fn as_seconds(self) -> i64 {
        self.0.div_euclid(1000)
    }

    /// `None` if the instant is outside the calendar's range.
    pub fn to_jiff(self) -> Option<jiff::Timestamp> {
        jiff::Timestamp::from_millisecond(self.0).ok()
    }

    /// The date and time in Beijing, or `None` if the instant is outside the calendar's range.
    pub fn to_beijing(self) -> Option<jiff::civil::DateTime> {
        to_beijing_time(self.0)
    }

    /// The last instant of a period that ends at this one.
    #[must_use]
    pub const fn just_before(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// Rounds down to a multiple of `step` since the epoch.
    #[must_use]
    pub fn round_down(self, step: TimeDelta) -> Self {
        self - TimeDelta(self.0.checked_rem_euclid(step.0).unwrap_or(0))
    }

    /// The start of this instant's day in Beijing.
    #[must_use]
    pub fn beijing_midnight(self) -> Self {
        let offset = TimeDelta(BEIJING_OFFSET_MS);
        (self + offset).round_down(TimeDelta::days(1)) - offset
    }
}

/// The public log has unsigned times.
impl TryFrom<u64> for Timestamp {
    type Error = TryFromIntError;

    fn try_from(millis: u64) -> Result<Self, TryFromIntError> {
        millis.try_into().map(Self)
    }
}

impl TryFrom<Timestamp> for u64 {
    type Error = TryFromIntError;

    fn try_from(time: Timestamp) -> Result<Self, TryFromIntError> {
        time.0.try_into()
    }
}

/// The signed time between two instants.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TimeDelta(i64);

impl TimeDelta {
    pub const ZERO: Self = Self(0);

    pub const fn millis(count: i64) -> Self {
        Self(count)
    }

    pub const fn seconds(count: i64) -> Self {
        Self(1000).times(count)
    }

    pub const fn minutes(count: i64) -> Self {
        Self(MINUTE_MS).times(count)
    }

    pub const fn hours(count: i64) -> Self {
        Self(HOUR_MS).times(count)
    }

    pub const fn days(count: i64) -> Self {
        Self(DAY_MS).times(count)
    }

    #[must_use]
    pub const fn times(self, factor: i64) -> Self {
        Self(self.0.saturating_mul(factor))
    }

    #[must_use]
    pub const fn abs(self) -> Self {
        Self(self.0.saturating_abs())
    }

    pub const fn as_millis(self) -> i64 {
        self.0
    }

    /// Like the two methods below, this rounds down.
    pub const fn as_seconds(self) -> i64 {
        self.0.div_euclid(1000)
    }

    pub const fn as_minutes(self) -> i64 {
        self.0.div_euclid(MINUTE_MS)
    }

    pub const fn as_hours(self) -> i64 {
        self.0.div_euclid(HOUR_MS)
    }
}

macro_rules! operators {
    ($($left:ident $trait:ident::$method:ident $right:ident = $output:ident by $op:ident;)+) => {$(
        impl $trait<$right> for $left {
            type Output = $output;

            fn $method(self, other: $right) -> $output {
                $output(self.0.$op(other.0))
            }
        }
    )+};
}

operators! {
    Timestamp Add::add TimeDelta = Timestamp by saturating_add;
    Timestamp Sub::sub TimeDelta = Timestamp by saturating_sub;
    Timestamp Sub::sub Timestamp = TimeDelta by saturating_sub;
    TimeDelta Add::add TimeDelta = TimeDelta by saturating_add;
    TimeDelta Sub::sub TimeDelta = TimeDelta by saturating_sub;
}

impl<DB: Backend> ToSql<BigInt, DB> for Timestamp
where
    i64: ToSql<BigInt, DB>,
{
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, DB>) -> serialize::Result {
        self.0.to_sql(out)
    }
}

impl<DB: Backend> FromSql<BigInt, DB> for Timestamp
where
    i64: FromSql<BigInt, DB>,
{
    fn from_sql(value: DB::RawValue<'_>) -> deserialize::Result<Self> {
        i64::from_sql(value).map(Self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_json_holds_milliseconds() {
        let time = Timestamp::from_millis(1_798_000_000_123);

        assert_eq!(serde_json::to_string(&time).unwrap(), "1798000000123");
        assert_eq!(serde_json::from_str::<Timestamp>("1798000000123").unwrap(), time);
    }

    #[test]
    fn a_day_in_beijing_begins_at_16_00_utc() {
        let midnight = Timestamp::EPOCH + TimeDelta::hours(16);

        assert_eq!(midnight.beijing_midnight(), midnight);
        assert_eq!(midnight.just_before().beijing_midnight(), midnight - TimeDelta::days(1));
    }

    #[test]
    fn arithmetic_stops_at_the_ends_of_the_range() {
        assert_eq!(Timestamp::MAX + TimeDelta::days(1), Timestamp::MAX);
        assert_eq!(Timestamp::MIN - TimeDelta::days(i64::MAX), Timestamp::MIN);
        assert_eq!(Timestamp::MAX - Timestamp::MIN, TimeDelta::millis(i64::MAX));
    }
}
