//! Units of time in milliseconds. China has no summer time, so every day has the same length.

pub const MINUTE_MS: i64 = 60_000;
pub const HOUR_MS: i64 = 60 * MINUTE_MS;
pub const DAY_MS: i64 = 24 * HOUR_MS;
/// SMS providers count days in Beijing time.
#[cfg(feature = "service")]
pub const BEIJING_OFFSET_MS: i64 = 8 * HOUR_MS;

/// Converts Unix milliseconds to Beijing local time. Returns `None` if the time is out of range.
#[cfg(feature = "service")]
pub fn to_beijing_time(millis: i64) -> Option<jiff::civil::DateTime> {
    let shifted = jiff::Timestamp::from_millisecond(millis.checked_add(BEIJING_OFFSET_MS)?).ok()?;
    Some(jiff::tz::Offset::UTC.to_datetime(shifted))
}
