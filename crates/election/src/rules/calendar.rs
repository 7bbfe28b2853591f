//! The legal calendar: computes the last day of a period in local days (民法典 200-204).
//!
//! Under article 201, the day on which a period begins is not counted. Under article 203, if the
//! last day is a statutory rest day (法定休假日), the period ends at 24:00 on the next working day. We
//! take rest days to be weekends and the holidays that the State Council announces each year,
//! except the weekend days that it declares working days. Rest days inside a period still count,
//! and an announced date, such as the close of voting, never moves. The extension applies to
//! minimum periods (publication, notice) as well as deadlines (filing), so it never gives owners
//! less time.
//!
//! Mainland China has one time zone and has had no summer time since 1991, so the rule set stores a
//! fixed offset. Legal dates therefore do not depend on a time zone database, whose version differs
//! between machines. Dates use `jiff`, but not its clock.

use jiff::Timestamp;
use jiff::civil::{Date, Weekday};
use jiff::tz::Offset;
use serde::{Deserialize, Deserializer, de};

use super::values::{DayUnit, Period};
use crate::time::DAY_MS;

/// Time zone and rest days, part of the rule set.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Calendar {
    /// Local time minus UTC in minutes: 480 for China.
    pub utc_offset_minutes: i32,
    /// Years for which `holidays` and `working_weekends` are complete.
    pub years: Vec<i16>,
    /// Holidays 放假.
    pub holidays: Vec<Holiday>,
    /// Saturdays and Sundays that are official working days (调休上班).
    #[serde(deserialize_with = "dates")]
    pub working_weekends: Vec<Date>,
}

/// A public holiday of one or more consecutive days.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Holiday {
    /// Its name.
    pub name: String,
    /// First day.
    #[serde(deserialize_with = "date")]
    pub from: Date,
    /// Last day.
    #[serde(deserialize_with = "date")]
    pub to: Date,
}

/// Why a legal date cannot be computed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum CalendarFault {
    /// The rule set has no table of holidays for this year.
    #[error("the rule set has no holiday table for {0}")]
    NoTable(i16),
    /// The date is outside the years -9999 to 9999, or the UTC offset is invalid.
    #[error("the date is out of range")]
    OutOfRange,
}

impl CalendarFault {
    /// Why a date cannot be computed and who can fix it, in Chinese and English.
    pub fn words(self) -> [String; 2] {
        match self {
            Self::NoTable(year) => {
                let before = year.saturating_sub(1);
                [
                    format!(
                        "规则里没有 {year} 年的放假安排，算不出期限。国务院在 {before} 年 11 月公布；公布以后，请系统管理员在“系统”里录入。"
                    ),
                    format!(
                        "The public holidays for {year} are missing from the rules, so the \
                         period cannot be calculated. The State Council announces them in \
                         November {before}, and the operator then enters them under “System”."
                    ),
                ]
            }
            Self::OutOfRange => {
                ["日期超出范围。".to_owned(), "The date is out of range.".to_owned()]
            }
        }
    }
}

impl Calendar {
    /// The local date at a time in UTC milliseconds.
    pub fn date_at(&self, utc_ms: i64) -> Result<Date, CalendarFault> {
        let time = Timestamp::from_millisecond(utc_ms).map_err(|_| CalendarFault::OutOfRange)?;
        Ok(self.offset()?.to_datetime(time).date())
    }

    /// The exclusive end (24:00) of a local date, in Unix milliseconds.
    pub fn end_of(&self, date: Date) -> Result<i64, CalendarFault> {
        let next = date.tomorrow().map_err(|_| CalendarFault::OutOfRange)?.at(0, 0, 0, 0);
        let time = self.offset()?.to_timestamp(next).map_err(|_| CalendarFault::OutOfRange)?;
        Ok(time.as_millisecond())
    }

    /// The local day and minute at which something ends. Midnight is minute 1,440 of the day
    /// before.
    pub fn end_at(&self, utc_ms: i64) -> Result<(Date, i64), CalendarFault> {
        let day = self.date_at(utc_ms.saturating_sub(1))?;
        // The UTC offset is fixed, so every day has 24 hours.
        let begins = self.end_of(day)?.saturating_sub(DAY_MS);
        Ok((day, utc_ms.saturating_sub(begins).div_euclid(60_000)))
    }

    /// Formats a deadline in Chinese and English, such as `2026年4月19日 24:00` and `2026-04-19
    /// 24:00`.
    pub fn end_in_words(&self, utc_ms: i64) -> Result<[String; 2], CalendarFault> {
        let (day, minutes) = self.end_at(utc_ms)?;
        let time = format!("{:02}:{:02}", minutes.div_euclid(60), minutes.rem_euclid(60));
        Ok([
            format!("{}年{}月{}日 {time}", day.year(), day.month(), day.day()),
            format!("{day} {time}"),
        ])
    }

    /// Returns the last day of a period that begins on `start`. If that is a rest day, it moves to
    /// the next working day (article 203).
    pub fn last_day(&self, start: Date, period: Period) -> Result<Date, CalendarFault> {
        let mut day = start;
        let mut left = period.count;
        while left > 0 {
            day = day.tomorrow().map_err(|_| CalendarFault::OutOfRange)?;
            if period.unit == DayUnit::Days || !self.is_rest_day(day)? {
                left = left.saturating_sub(1);
            }
        }

        while self.is_rest_day(day)? {
            day = day.tomorrow().map_err(|_| CalendarFault::OutOfRange)?;
        }
        Ok(day)
    }

    /// Like [`Self::last_day`], but treats only weekends as rest days in a year without a table.
    pub fn provisional_last_day(&self, start: Date, period: Period) -> Result<Date, CalendarFault> {
        let mut calendar = std::borrow::Cow::Borrowed(self);
        loop {
            match calendar.last_day(start, period) {
                Err(CalendarFault::NoTable(year)) => calendar.to_mut().years.push(year),
                found => return found,
            }
        }
    }

    /// The holiday, if any, that extends a period beginning on `start`.
    pub fn find_delaying_holiday(&self, start: Date, period: Period) -> Option<&Holiday> {
        let last = self.last_day(start, period).ok()?;
        let usual = Self { holidays: Vec::new(), ..self.clone() }.last_day(start, period).ok()?;
        self.holidays
            .iter()
            .rev()
            .find(|holiday| usual < last && start < holiday.to && holiday.from < last)
    }

    /// Whether a day is a statutory rest day (法定休假日).
    pub fn is_rest_day(&self, day: Date) -> Result<bool, CalendarFault> {
        if !self.years.contains(&day.year()) {
            return Err(CalendarFault::NoTable(day.year()));
        }
        if self.holidays.iter().any(|holiday| holiday.from <= day && day <= holiday.to) {
            return Ok(true);
        }
        Ok(is_weekend(day) && !self.working_weekends.contains(&day))
    }

    fn offset(&self) -> Result<Offset, CalendarFault> {
        let seconds = self.utc_offset_minutes.checked_mul(60).ok_or(CalendarFault::OutOfRange)?;
        Offset::from_seconds(seconds).map_err(|_| CalendarFault::OutOfRange)
    }

    /// Checks the table of holidays.
    pub(super) fn check(&self) -> Result<(), String> {
        if !(-720..=840).contains(&self.utc_offset_minutes) {
            return Err(format!(
                "utc_offset_minutes: {} is not allowed; expected -720 to 840",
                self.utc_offset_minutes
            ));
        }

        for Holiday { name, from, to } in &self.holidays {
            if from > to {
                return Err(format!("holidays: {name} ends before it begins"));
            }
            // The New Year holiday may begin in the previous year.
            if !self.years.contains(&from.year()) && !self.years.contains(&to.year()) {
                return Err(format!("holidays: {name} is outside the years listed in `years`"));
            }
        }

        for day in &self.working_weekends {
            let holiday =
                self.holidays.iter().any(|holiday| holiday.from <= *day && *day <= holiday.to);
            if !is_weekend(*day) || holiday || !self.years.contains(&day.year()) {
                return Err(format!(
                    "working_weekends: {day} is not a weekend day of `years` outside the holidays"
                ));
            }
        }
        Ok(())
    }
}

pub(super) fn is_weekend(day: Date) -> bool {
    matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)
}

/// Converts a TOML local date, rejecting values with a time or offset.
fn to_civil_date<E: de::Error>(value: toml::value::Datetime) -> Result<Date, E> {
    let wrong = || E::custom(format!("`{value}` is not a date, e.g. 2026-10-01"));
    let toml::value::Datetime { date: Some(date), time: None, offset: None } = value else {
        return Err(wrong());
    };

    let number = |part: u8| i8::try_from(part).map_err(|_| wrong());
    let year = i16::try_from(date.year).map_err(|_| wrong())?;
    Date::new(year, number(date.month)?, number(date.day)?).map_err(|_| wrong())
}

fn date<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Date, D::Error> {
    to_civil_date(toml::value::Datetime::deserialize(deserializer)?)
}

fn dates<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Date>, D::Error> {
    Vec::<toml::value::Datetime>::deserialize(deserializer)?
        .into_iter()
        .map(to_civil_date)
        .collect()
}
