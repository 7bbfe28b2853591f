//! Local legal requirements between polls: petition thresholds, the committee's term and meetings,
//! and a table of duties with their deadlines.
//!
//! Each entry has a value, basis and source, as in a rule set. They are kept apart because a
//! rule set becomes part of the record, whose readers reject unknown keys, while these only drive
//! screens and reminders. A missing local value falls back to national law, and then to our own
//! default, which is labelled as such and cites no article.

mod company;
mod phone_votes;
mod shares;
mod table;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::LazyLock;

pub use company::CompanyDecision;
use jiff::civil::Date;
pub use phone_votes::PhoneVotes;
use serde::Deserialize;
pub(crate) use shares::Fraction;
pub use shares::{Measure, Threshold};
pub use table::{Deadline, Duty, Event, Offset, list_ended_periods};
use yepiao_election::rules::{DayUnit, Period, Ruled, Rules, list_place_files};

use crate::plan::{Planner, add_days};

const NATIONAL: &str = include_str!("national.toml");

static LAWS: LazyLock<BTreeMap<&str, Law>> = LazyLock::new(|| {
    list_place_files().filter_map(|(id, files)| Some((id, parse_law(&files).ok()?))).collect()
});

/// One jurisdiction's requirements. Each field is documented in `national.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Law {
    pub(crate) first_meeting_petition: Ruled<Threshold>,
    pub(crate) meeting_petition: Ruled<Threshold>,
    pub(crate) recall_petition: Ruled<Threshold>,
    /// The time for answering a petition for a recall, where it differs from that for other
    /// petitions.
    pub(crate) recall_answer: Option<Ruled<Offset>>,
    pub term_years: Ruled<Years>,
    pub(crate) too_few: Ruled<Fraction>,
    pub members_notice_days: Ruled<u16>,
    pub alternate_notice_days: Ruled<u16>,
    pub seat_ends: Ruled<bool>,
    pub recall: Ruled<bool>,
    pub after_term: Ruled<bool>,
    pub renewal_pause: Ruled<bool>,
    pub quorum: Ruled<Fraction>,
    pub majority: Ruled<Fraction>,
    pub(crate) majority_of_present: Ruled<bool>,
    pub absent_votes: Ruled<bool>,
    pub absence: Ruled<Fraction>,
    pub accounts_months: Ruled<u8>,
    /// The local deadline for answering an objection to a disclosure, if any.
    disclosure_answer_days: Option<Ruled<Period>>,
    duties: BTreeMap<Duty, Ruled<Deadline>>,
}

/// The shortest and the longest term.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Years {
    pub min: u8,
    pub max: u8,
}

impl Law {
    /// The deadline rule for a duty, or `None` if it does not apply in this jurisdiction.
    pub fn duty(&self, duty: Duty) -> Option<&Ruled<Deadline>> {
        self.duties.get(&duty)
    }

    /// The duties triggered by an event, with their deadline rules.
    pub fn duties_of(&self, event: Event) -> impl Iterator<Item = (Duty, &Ruled<Deadline>)> {
        self.duties
            .iter()
            .filter(move |(_, row)| row.value.event == event)
            .map(|(duty, row)| (*duty, row))
    }

    /// The last day for a duty whose event is on `day`.
    pub fn due(&self, duty: Duty, day: Date) -> Option<Date> {
        self.duty(duty)?.value.offset.add_to(day)
    }

    /// The last day for answering an objection to a disclosure that was raised on `day`. `rules`
    /// has the holidays.
    pub fn disclosure_due(&self, rules: &Rules, day: Date) -> Option<Ruled<Date>> {
        let period = self.disclosure_answer_days.as_ref()?;
        let due = match period.value.unit {
            DayUnit::Days => add_days(day, period.value.count.into()),
            DayUnit::WorkingDays => Planner::new(rules).last_day(day, period.value),
        };
        Some(period.with_value(due.ok()?))
    }

    /// Whether so few members are left that a new committee has to be elected.
    pub fn has_too_few(&self, members: usize, seats: usize) -> bool {
        !self.too_few.value.is_reached(members, seats)
    }
}

/// The local law for a rule set's id.
pub fn find_law(place: &str) -> Option<&'static Law> {
    LAWS.get(place)
}

/// Applies the `law` tables of a place's files to the national values.
fn parse_law(files: &[&str]) -> Result<Law, toml::de::Error> {
    let mut values: toml::Table = NATIONAL.parse()?;
    for file in files {
        if let Some(toml::Value::Table(differences)) = file.parse::<toml::Table>()?.remove("law") {
            apply_differences(&mut values, differences);
        }
    }
    values.try_into()
}

fn apply_differences(values: &mut toml::Table, differences: toml::Table) {
    for (key, value) in differences {
        match (values.get_mut(&key), value) {
            (Some(toml::Value::Table(rows)), toml::Value::Table(changed)) if key == "duties" => {
                rows.extend(changed);
            }
            (_, value) => {
                values.insert(key, value);
            }
        }
    }
}
