//! Adds the operator's holidays to rule sets for years that are not built in, and finds polls that
//! lack a year's holidays.
//!
//! Holidays are added only while no date depends on them: when the poll is created, when its rules
//! are chosen, and (for years that are still missing) when its roll is published. After that the
//! rules are fixed. If they lack a year, no result becomes final automatically. The chair must then
//! move the poll back to draft or, if the meeting is already announced, continue by giving a public
//! reason.

use std::ops::RangeInclusive;

use yepiao_assembly::course::PeriodDates;
use yepiao_election::rules::{CalendarFault, HolidayTable, RuleSet};
use yepiao_store::Connection;
use yepiao_store::voting::poll;

use crate::accounts::community_rules::{holiday_table_error, holidays, load_region_rules};
use crate::base::prelude::*;
use crate::voting::convening::polls::{Context, Poll};

/// How far beyond a poll's last known period to check for missing holidays. This gives time to add
/// them.
const LOOKAHEAD: TimeDelta = TimeDelta::days(60);

/// The states in which the rules are fixed and still used to compute dates.
const RUNNING_PHASES: RangeInclusive<Phase> = Phase::RollPublished..=Phase::Published;

/// Adds holidays for the years that a rule set does not cover. The rule set must not be fixed yet.
pub(crate) fn add_missing_holidays(ctx: &mut Context<'_>, rules: &str) -> Result<String> {
    let rules = ctx.holidays.map_or_else(
        || Ok(rules.to_owned()),
        |table| table.completed(rules).map_err(holiday_table_error),
    )?;
    holidays::add_entered_years(ctx, rules)
}

/// A running poll whose dates could fall in a year for which its rule set has no holidays.
pub struct MissingHolidays {
    pub poll: PollId,
    pub year: i16,
    /// Whether the poll can still return to the draft state and get the missing holidays.
    pub is_fixable: bool,
}

/// Finds running polls that are missing a year's holidays, optionally limited to the ids in
/// `among`. Also returns the year that would be missing for a new poll, if any.
pub fn find_missing_holidays(
    conn: &mut Connection,
    now: Timestamp,
    table: Option<&HolidayTable>,
    among: Option<Vec<PollId>>,
) -> Result<(Vec<MissingHolidays>, Option<i16>)> {
    let ids = match among {
        Some(ids) => ids,
        None => Phase::ALL
            .iter()
            .filter(|phase| RUNNING_PHASES.contains(phase))
            .map(|phase| poll::ids_by_state(conn, *phase))
            .collect::<Result<Vec<_>, _>>()?
            .concat(),
    };

    let mut polls = Vec::new();
    for id in ids {
        let Some(row) = poll::by_id(conn, &id)?.filter(|row| RUNNING_PHASES.contains(&row.state))
        else {
            continue;
        };
        let poll = Poll::from_row(row)?;
        if let Some(year) = missing_holiday_year(&poll, now) {
            let is_fixable = poll.phase() < Phase::Announced;
            polls.push(MissingHolidays { poll: id, year, is_fixable });
        }
    }

    Ok((polls, missing_year_for_new_polls(conn, now, table)?))
}

/// Returns the first year without holiday data. It searches from now until [`LOOKAHEAD`] after
/// the last known period.
fn missing_holiday_year(poll: &Poll, now: Timestamp) -> Option<i16> {
    let mut until = poll.ends_at().unwrap_or(now).max(now);
    for PeriodDates { began, ends, .. } in poll.timetable() {
        match ends {
            Ok((_, end)) => until = until.max(Timestamp::from_millis(end)),
            Err(CalendarFault::NoTable(year)) => return Some(year),
            Err(CalendarFault::OutOfRange) => until = until.max(Timestamp::from_millis(began)),
        }
    }
    first_missing_year(&poll.rules, now, until)
}

fn missing_year_for_new_polls(
    conn: &mut Connection,
    now: Timestamp,
    table: Option<&HolidayTable>,
) -> Result<Option<i16>> {
    let text = load_region_rules(conn, table, "national")?;
    let rules = RuleSet::parse(text.as_bytes()).map_err(holiday_table_error)?;
    Ok(first_missing_year(&rules, now, now))
}

fn first_missing_year(rules: &RuleSet, now: Timestamp, until: Timestamp) -> Option<i16> {
    let calendar = &rules.rules().calendar.value;
    let year = |at: Timestamp| calendar.date_at(at.as_millis()).ok().map(Date::year);
    let first = year(now)?;
    let last = year(until + LOOKAHEAD)?;
    (first..=last).find(|year| !calendar.years.contains(year))
}

#[cfg(test)]
mod tests {
    use yepiao_election::rules::BuiltIn;

    use super::*;

    fn parse_time(time: &str) -> Timestamp {
        Timestamp::from_millis(time.parse::<jiff::Timestamp>().unwrap().as_millisecond())
    }

    #[test]
    fn missing_holidays_are_reported_sixty_days_before_the_table_ends() {
        let rules = RuleSet::parse(BuiltIn::National.text().as_bytes()).unwrap();
        let last = *rules.rules().calendar.value.years.iter().max().unwrap();
        // Midnight at the end of the year, China time.
        let end = parse_time(&format!("{last}-12-31T16:00:00Z"));

        assert_eq!(
            first_missing_year(
                &rules,
                (end - LOOKAHEAD).just_before(),
                (end - LOOKAHEAD).just_before()
            ),
            None
        );
        assert_eq!(first_missing_year(&rules, end - LOOKAHEAD, end - LOOKAHEAD), Some(last + 1));
        assert_eq!(
            first_missing_year(&rules, end - LOOKAHEAD.times(2), end - LOOKAHEAD),
            Some(last + 1),
            "a period ends then"
        );
        assert_eq!(first_missing_year(&rules, end, end), Some(last + 1));

        let mut conn = Connection::open("sqlite::memory:").unwrap();
        yepiao_store::migrate(&mut conn).unwrap();
        assert_eq!(
            missing_year_for_new_polls(&mut conn, (end - LOOKAHEAD).just_before(), None).unwrap(),
            None
        );
        assert_eq!(missing_year_for_new_polls(&mut conn, end, None).unwrap(), Some(last + 1));
    }
}
