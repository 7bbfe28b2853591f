//! The demo's timeline. It respects every legal period and leaves a few days of voting after today.

use jiff::civil::Date;
use yepiao_election::rules::{
    Calendar, CalendarFault, DayUnit, Period, RuleSet, Rules, find_place,
};
use yepiao_election::time::{DAY_MS, HOUR_MS};

use super::turnout::BY_DAY;
use crate::cli::demo::script::staff::HUGUANG;

/// The time allowed for the last nominations and their reviews.
const REVIEWS: Period = Period { count: 10, unit: DayUnit::Days };
/// The length of the voting period.
const VOTING_DAYS: i64 = 14;
/// The longest preparation considered, which allows for a whole year's holidays.
const MAX_PREPARATION_DAYS: i64 = 120;
/// The days from the start of voting for which the holidays must be known, so that every deadline
/// after the count has a date.
const DAYS_AFTER_OPENING: i64 = 100;

/// The dates of the steps in Unix milliseconds, each at 10:00 local time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Days {
    /// When the roll is published.
    pub(super) roll: i64,
    /// When voting opens.
    pub(super) opening: i64,
    /// When the visitor arrives.
    pub(super) today: i64,
    /// When voting closes.
    pub(super) closing: i64,
}

/// Plans a demo that starts now. Returns `None` if the rule set has no usable holiday calendar.
pub(super) fn plan(now: i64) -> Option<Days> {
    let rules = RuleSet::parse(find_place(HUGUANG.rules)?.as_bytes()).ok()?;
    plan_around(rules.rules(), now)
}

/// Plans for the visitor to arrive today, or in the latest known year if holidays are missing for
/// the dates needed.
fn plan_around(rules: &Rules, now: i64) -> Option<Days> {
    let calendar = &rules.calendar.value;
    let today = calendar.date_at(now).ok()?;
    let last = Date::new(*calendar.years.iter().max()?, 8, 18).ok()?;
    [today, last]
        .into_iter()
        .find_map(|today| plan_backwards_from(rules, morning(calendar, today)?))
}

/// Returns 10:00 local time on the given day.
fn morning(calendar: &Calendar, day: Date) -> Option<i64> {
    let midnight = calendar.end_of(day.yesterday().ok()?).ok()?;
    midnight.checked_add(10 * HOUR_MS)
}

/// Returns 10:00 on the day after the period ends.
fn morning_after(calendar: &Calendar, begins: i64, period: Period) -> Result<i64, CalendarFault> {
    let last = calendar.last_day(calendar.date_at(begins)?, period)?;
    Ok(calendar.end_of(last)?.saturating_add(10 * HOUR_MS))
}

/// Finds the latest start date from which voting can be under way on `today`.
fn plan_backwards_from(rules: &Rules, today: i64) -> Option<Days> {
    let calendar = &rules.calendar.value;
    let later = |time: i64, days: i64| time.saturating_add(days.saturating_mul(DAY_MS));
    let opening = later(today, 1_i64.checked_sub(BY_DAY.len().try_into().ok()?)?);
    calendar.is_rest_day(calendar.date_at(later(opening, DAYS_AFTER_OPENING)).ok()?).ok()?;

    (1..=MAX_PREPARATION_DAYS).find_map(|days| {
        let roll = later(opening, days.saturating_neg());
        let nomination = morning_after(calendar, roll, rules.roll_publish_days.value).ok()?;
        let candidates = morning_after(calendar, nomination, REVIEWS).ok()?;
        let announcement =
            morning_after(calendar, candidates, rules.candidate_publish_days.value).ok()?;
        let soonest = morning_after(calendar, announcement, rules.notice_days.value).ok()?;
        let closing = later(opening, VOTING_DAYS);
        (soonest <= opening).then_some(Days { roll, opening, today, closing })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(text: &str) -> i64 {
        text.parse::<jiff::Timestamp>().unwrap().as_millisecond()
    }

    #[test]
    fn schedule_leaves_six_voting_days_and_respects_every_period() {
        let days = plan(at("2026-11-30T15:00:00Z")).unwrap();
        assert_eq!(
            (days.today, days.closing),
            (at("2026-11-30T02:00:00Z"), at("2026-12-06T02:00:00Z"))
        );
        assert_eq!(days.opening, at("2026-11-22T02:00:00Z"));
        // A period excludes its first day and ends at midnight on its last, so the next step
        // happens the following day.
        assert_eq!(days.roll, at("2026-10-09T02:00:00Z"));
    }

    #[test]
    fn schedule_uses_another_date_when_holidays_are_unknown() {
        let rules = RuleSet::parse(find_place(HUGUANG.rules).unwrap().as_bytes()).unwrap();
        let years = &rules.rules().calendar.value.years;
        let first = years.first().unwrap();
        let last = years.last().unwrap();
        let known = at(&format!("{last}-08-18T02:00:00Z"));
        for elsewhere in [format!("{last}-12-03"), format!("{first}-01-10"), "2090-05-05".into()] {
            assert_eq!(
                plan(at(&format!("{elsewhere}T00:00:00Z"))).unwrap().today,
                known,
                "{elsewhere}"
            );
        }
    }
}
