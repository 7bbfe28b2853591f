//! Adds the holidays of later years to a rule set, from a file of the same form as the rule set's
//! own table.
//!
//! The State Council announces each year's holidays in the previous November, so existing
//! installations need a way to add them. The table is merged into a rule set before it is frozen,
//! so that the record contains all the data behind its dates, with sources. Frozen rule sets are
//! never changed.

use std::ops::RangeInclusive;

use jiff::civil::Date;
use serde::Deserialize;
use serde_json::{Value, json};

use super::calendar::{Calendar, Holiday};
use super::profile::{BuiltIn, RuleSet, RulesFault, deserialize, read_text, syntax_fault};
use super::values::{Basis, Ruled};
use super::{Adjustment, adjusted};

/// Years for which there can be a table.
const YEARS: RangeInclusive<i16> = 2000..=2100;

/// A table of holidays. It replaces what a rule set has for the same years, and adds the others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HolidayTable {
    value: Calendar,
    basis: Basis,
    source: String,
}

/// A holiday file, which contains only a rule set's `[calendar]` section.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    calendar: Ruled<Calendar>,
}

impl HolidayTable {
    /// Parses a holiday file and checks that it can be merged into each [`BuiltIn`] rule set.
    pub fn parse(bytes: &[u8]) -> Result<Self, RulesFault> {
        let document = toml::Deserializer::parse(read_text(bytes)?).map_err(syntax_fault)?;
        let File { calendar } = deserialize(document, "")?;

        let Ruled { value, basis, source } = calendar;
        if value.years.is_empty() || value.years.iter().any(|year| !YEARS.contains(year)) {
            return Err(RulesFault::new(
                "calendar.value.years",
                format!("expected at least one year from {} to {}", YEARS.start(), YEARS.end()),
            ));
        }

        let known = |year: i16| value.years.contains(&year);
        if let Some(stray) = value.holidays.iter().find(|holiday| !touches(holiday, known)) {
            return Err(RulesFault::new(
                "calendar.value.holidays",
                format!("{} is outside the years listed in `years`", stray.name),
            ));
        }
        if let Some(stray) = value.working_weekends.iter().find(|day| !belongs(**day, known)) {
            return Err(RulesFault::new(
                "calendar.value.working_weekends",
                format!("{stray} is outside the years listed in `years`"),
            ));
        }

        // A year without holidays means that the file is unfinished: 全国年节及纪念日放假办法 sets some for
        // every year.
        for year in &value.years {
            if !value.holidays.iter().any(|holiday| touches(holiday, |other| other == *year)) {
                return Err(RulesFault::new("calendar.value.holidays", format!("{year} has none")));
            }
        }

        if source.trim().is_empty() {
            return Err(RulesFault::new("calendar.source", "must not be empty"));
        }
        // Basis `L` is refused: no statute has these dates, so a rule from a file must not claim
        // one.
        if basis == Basis::L {
            return Err(RulesFault::new(
                "calendar.basis",
                "expected `S` (announced by the State Council) or `A` (assumed)",
            ));
        }

        let table = Self { value, basis, source };
        for built_in in BuiltIn::ALL {
            let text = table.joined(built_in.text())?;
            parse_rule_set(&text)?;
        }
        Ok(table)
    }

    /// Creates a table from a State Council announcement. It is validated only when it is merged
    /// into a rule set.
    #[cfg(feature = "service")]
    pub const fn announced(value: Calendar, source: String) -> Self {
        Self { value, basis: Basis::S, source }
    }

    /// The 1-based line number of the first format error in a file.
    #[cfg(feature = "service")]
    pub fn unreadable_line(text: &str) -> Option<usize> {
        let span = toml::from_str::<File>(text).err()?.span()?;
        Some(text.get(..span.start)?.matches('\n').count().saturating_add(1))
    }

    /// Merges this table into the text of a rule set. The text is unchanged if it already contains
    /// the table.
    pub fn joined(&self, text: &str) -> Result<String, RulesFault> {
        self.merge_into(text, |_| true)
    }

    /// Like [`Self::joined`], but adds only missing years and leaves existing ones unchanged.
    pub fn completed(&self, text: &str) -> Result<String, RulesFault> {
        self.merge_into(text, |known| !known)
    }

    /// Merges the years that `should_merge` selects. Its argument says whether the text already has the
    /// year.
    fn merge_into(&self, text: &str, should_merge: fn(bool) -> bool) -> Result<String, RulesFault> {
        let set = parse_rule_set(text)?;
        let existing = &set.rules().calendar;
        if existing.value.utc_offset_minutes != self.value.utc_offset_minutes {
            let reason = format!(
                "{}: the rule sets have {}",
                self.value.utc_offset_minutes, existing.value.utc_offset_minutes
            );
            return Err(RulesFault::new("calendar.value.utc_offset_minutes", reason));
        }

        let value = self.overlay(&existing.value, |year| {
            self.value.years.contains(&year) && should_merge(existing.value.years.contains(&year))
        });
        if value == existing.value {
            return Ok(text.to_owned());
        }

        let basis = if existing.basis == Basis::A { Basis::A } else { self.basis };
        let source = format!("{}; {}", existing.source, self.source);
        let change =
            Adjustment { key: "calendar".into(), value: calendar_to_json(&value), basis, source };
        adjusted(text, &[change]).map_err(|fault| RulesFault::new(".", fault.to_string()))
    }

    /// Merges this table into another one; for the selected years this one wins. Sorted by time, so
    /// that equal tables have equal texts.
    fn overlay(&self, existing: &Calendar, is_selected: impl Fn(i16) -> bool) -> Calendar {
        let mut years = existing.years.clone();
        years.extend(self.value.years.iter().filter(|year| is_selected(**year)));
        years.sort_unstable();
        years.dedup();

        let kept = existing.holidays.iter().filter(|holiday| !touches(holiday, &is_selected));
        let mut holidays: Vec<Holiday> = kept
            .chain(self.value.holidays.iter().filter(|holiday| touches(holiday, &is_selected)))
            .cloned()
            .collect();
        holidays.sort_by_key(|holiday| (holiday.from, holiday.to));

        let kept = existing.working_weekends.iter().filter(|day| !is_selected(day.year()));
        let mut working_weekends: Vec<_> = kept
            .chain(self.value.working_weekends.iter().filter(|day| belongs(**day, &is_selected)))
            .copied()
            .collect();
        working_weekends.sort_unstable();
        working_weekends.dedup();

        Calendar {
            utc_offset_minutes: existing.utc_offset_minutes,
            years,
            holidays,
            working_weekends,
        }
    }
}

/// Whether a holiday falls in a selected year. The New Year holiday may begin in December.
fn touches(holiday: &Holiday, is_selected: impl Fn(i16) -> bool) -> bool {
    is_selected(holiday.from.year()) || is_selected(holiday.to.year())
}

/// Whether a working weekend day belongs to a selected year. One that makes up for the New Year
/// holiday may fall in December.
fn belongs(day: Date, is_selected: impl Fn(i16) -> bool) -> bool {
    is_selected(day.year())
        || day.month() == 12 && day.year().checked_add(1).is_some_and(is_selected)
}

/// Parses a rule set, and reports only its first fault.
fn parse_rule_set(text: &str) -> Result<RuleSet, RulesFault> {
    RuleSet::parse(text.as_bytes()).map_err(|faults| {
        faults.into_iter().next().unwrap_or_else(|| RulesFault::new(".", "no rule set"))
    })
}

/// Converts a calendar to the value of an adjustment.
fn calendar_to_json(calendar: &Calendar) -> Value {
    let holiday = |Holiday { name, from, to }: &Holiday| {
        json!({
            "name": name,
            "from": from.to_string(),
            "to": to.to_string()
        })
    };
    json!({
        "utc_offset_minutes": calendar.utc_offset_minutes,
        "years": calendar.years,
        "holidays": calendar.holidays.iter().map(holiday).collect::<Vec<_>>(),
        "working_weekends": calendar.working_weekends.iter().map(ToString::to_string).collect::<Vec<_>>(),
    })
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;
    use crate::rules::{CalendarFault, DayUnit, Period};

    /// Uses a distant year so that nobody mistakes these dates for real holidays.
    const FILE: &str = "[calendar]\nbasis = \"S\"\nsource = \"某年放假安排的通知\"\n[calendar.value]\nutc_offset_minutes = 480\n\
        years = [2090]\nworking_weekends = [2090-01-07]\nholidays = [\n\
        { name = \"元旦\", from = 2089-12-31, to = 2090-01-02 },\n{ name = \"春节\", from = 2090-01-30, to = 2090-02-05 },\n]\n";

    fn calendar(text: &str) -> Calendar {
        RuleSet::parse(text.as_bytes()).unwrap().rules().calendar.value.clone()
    }

    #[test]
    fn built_in_calendars_cover_2027_and_explain_missing_years() {
        for built_in in BuiltIn::ALL {
            let calendar = calendar(built_in.text());
            // The Spring Festival lasts until Saturday the 13th, and the Sunday after it is worked.
            assert_eq!(
                calendar.last_day(date(2027, 2, 1), Period { count: 7, unit: DayUnit::Days }),
                Ok(date(2027, 2, 14))
            );
            let [chinese, english] = calendar.is_rest_day(date(2090, 3, 1)).unwrap_err().words();
            assert!(
                chinese.contains("2089 年 11 月") && english.contains("System"),
                "{chinese} {english}"
            );
        }
    }

    #[test]
    fn adding_a_year_records_its_source_and_preserves_existing_years() {
        let table = HolidayTable::parse(FILE.as_bytes()).unwrap();
        for built_in in BuiltIn::ALL {
            let text = table.joined(built_in.text()).unwrap();
            let before = calendar(built_in.text());
            let after = calendar(&text);
            let days = |year: i16, count| {
                after.last_day(date(year, 1, 25), Period { count, unit: DayUnit::Days })
            };
            assert_eq!(days(2090, 7), Ok(date(2090, 2, 6)), "out of the whole holiday");
            assert_eq!(days(2091, 7), Err(CalendarFault::NoTable(2091)));
            assert_eq!(after.is_rest_day(date(2090, 1, 7)), Ok(false), "a Saturday that is worked");
            for holiday in &before.holidays {
                assert!(after.holidays.contains(holiday), "{}", holiday.name);
            }
            assert_eq!(
                before.working_weekends,
                after.working_weekends[..before.working_weekends.len()]
            );

            let set = RuleSet::parse(text.as_bytes()).unwrap();
            let source = &set.rules().calendar.source;
            assert!(
                source.contains("2026年") && source.ends_with("; 某年放假安排的通知"),
                "{source}"
            );

            // Merging the same table again changes nothing.
            assert_eq!(table.joined(&text).unwrap(), text);
            assert_eq!(table.completed(&text).unwrap(), text);
            assert_eq!(table.completed(built_in.text()).unwrap(), text);
        }
    }

    #[test]
    fn a_new_table_replaces_the_holidays_of_its_year() {
        let existing = &BuiltIn::National;
        let before = calendar(existing.text());
        let year = before.years[0];
        let file = FILE.replace("2090", &year.to_string()).replace("2089", &(year - 1).to_string());
        // 2026-01-07 is a Wednesday.
        let file =
            file.replace(&format!("working_weekends = [{year}-01-07]"), "working_weekends = []");

        let text = HolidayTable::parse(file.as_bytes()).unwrap().joined(existing.text()).unwrap();
        let after = calendar(&text);
        let holidays_of_others =
            before.holidays.iter().filter(|holiday| holiday.to.year() != year).count();
        let weekends_of_others =
            before.working_weekends.iter().filter(|day| day.year() != year).count();
        assert_eq!(
            (after.holidays.len(), after.working_weekends.len()),
            (holidays_of_others + 2, weekends_of_others)
        );
        assert_eq!(after.years, before.years);

        // `completed` does not overwrite an existing year.
        assert_eq!(
            HolidayTable::parse(file.as_bytes()).unwrap().completed(existing.text()).unwrap(),
            existing.text()
        );
    }

    #[test]
    fn importing_a_year_includes_its_changes_to_the_previous_december() {
        let year = *calendar(BuiltIn::National.text()).years.last().unwrap();
        let december = (25..=31).find_map(|day| {
            Some(date(year, 12, day)).filter(|day| crate::rules::calendar::is_weekend(*day))
        });
        let december = december.unwrap();
        let file = FILE.replace("2090-01-07", &december.to_string());
        let file = file
            .replace("[2090]", &format!("[{}]", year + 1))
            .replace("2090", &(year + 1).to_string());
        let file = file.replace("2089", &year.to_string());

        let after = calendar(
            &HolidayTable::parse(file.as_bytes())
                .unwrap()
                .joined(BuiltIn::National.text())
                .unwrap(),
        );
        assert_eq!(after.is_rest_day(december), Ok(false));
        assert_eq!(after.is_rest_day(date(year, 12, 31)), Ok(true));
    }

    #[test]
    fn invalid_holiday_tables_report_the_offending_key() {
        for (from, to, key, reason) in [
            ("[2090]", "[]", "calendar.value.years", "at least one year"),
            ("[2090]", "[2090, 2091]", "calendar.value.holidays", "2091 has none"),
            ("[2090]", "[20900]", "calendar.value.years", "2000 to 2100"),
            ("480", "360", "calendar.value.utc_offset_minutes", "the rule sets have 480"),
            ("\"S\"", "\"L\"", "calendar.basis", "State Council"),
            (
                "2090-01-07",
                "2088-01-07",
                "calendar.value.working_weekends",
                "2088-01-07 is outside the years",
            ),
            (
                "2090-01-30, to = 2090-02-05",
                "2088-01-30, to = 2088-02-05",
                "calendar.value.holidays",
                "春节 is outside the years",
            ),
            ("2090-01-07", "2090-01-09", "calendar.value", "2090-01-09 is not a weekend day"),
            ("2090-01-30", "2090-02-30", "", ""),
            ("to = 2090-02-05", "to = 2090-01-29", "calendar.value", "春节 ends before it begins"),
            ("name = \"春节\"", "title = \"春节\"", "calendar.value.holidays[1]", "title"),
            ("[calendar]", "[seats]\nvalue = 1\n[calendar]", "", "unknown field"),
            ("某年放假安排的通知", " ", "calendar.source", ""),
        ] {
            assert!(FILE.contains(from), "{from}");
            let file = FILE.replacen(from, to, 1);
            let fault = HolidayTable::parse(file.as_bytes()).unwrap_err();
            assert!(
                fault.key.starts_with(key) && fault.reason.contains(reason),
                "{from} -> {to}: {fault}"
            );
        }
        for wrong in [&b""[..], b"\xff", b"[calendar]\n", BuiltIn::National.text().as_bytes()] {
            HolidayTable::parse(wrong).unwrap_err();
        }
    }
}
