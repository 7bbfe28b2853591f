//! Non-secret consultations 签名册: their questions, schedule and counting.
//!
//! Each response gets a receipt, and a consultation ends with a signed tally
//! ([`yepiao_election::evidence`]). The only evidence that an owner really gave a response is the
//! service's record and the signatures.

pub mod result;

#[cfg(test)]
mod tests;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
pub use yepiao_election::evidence::count::{
    Answer, Line, QuestionTotals, Signer, Source, Status, Totals, Way, decide, rank,
};
pub use yepiao_election::evidence::list::Purpose;
pub use yepiao_election::evidence::marks::{LineCounts, LineMark, mark, prefer_own_lines};
pub use yepiao_election::evidence::question::{Question, count};
pub use yepiao_election::evidence::{disclosure, table};
use yepiao_election::outcome::Subject;
use yepiao_election::package::{Annex, Part};
use yepiao_election::rules::{CalendarFault, DayUnit, Rules};

use crate::convener::Convener;
use crate::duties::CompanyDecision;
use crate::plan::{add_days, lengthen_for_holidays};

/// No run of holidays and weekends is longer than this.
const LONGEST_HOLIDAY_DAYS: i64 = 10;

/// The state of a consultation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    Draft,
    /// The text is public and frozen, and the notice period runs.
    Published,
    /// Accepting responses. This ends no later than the deadline for entering paper responses.
    Open,
    Closed,
    Cancelled,
}

/// The content that is frozen when a consultation is published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Content {
    pub title: String,
    pub text: String,
    /// The scope, or empty for the whole community.
    #[serde(rename = "extent")]
    pub scope: Vec<Part>,
    pub annexes: Vec<Annex>,
    pub questions: Vec<Question>,
    /// The legal subject of a recorded vote. Other consultations have none.
    pub subject: Option<Subject>,
    /// The effect of passing a recorded vote about the property company.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub company_decision: Option<CompanyDecision>,
    pub convener: Convener,
    /// The response period, in whole days.
    pub days: u16,
}

impl Content {
    /// The paragraphs of the text. Comments number them from 1.
    pub fn paragraphs(&self) -> impl Iterator<Item = &str> {
        self.text.lines().map(str::trim).filter(|line| !line.is_empty())
    }
}

/// The opening time and exclusive closing time of a consultation published at `now`. A recorded
/// vote is a meeting in writing, so it waits for the notice period (物业管理条例 14) and is extended for
/// long holidays, like a poll.
pub fn schedule(
    rules: &Rules,
    purpose: Purpose,
    days: u16,
    now: i64,
) -> Result<(i64, i64), CalendarFault> {
    let calendar = &rules.calendar.value;
    let today = calendar.date_at(now)?;
    if purpose != Purpose::SignedVote {
        return Ok((now, calendar.end_of(add_days(today, days.into())?)?));
    }

    let last_notice_day = find_last_notice_day(rules, today)?;
    let days = lengthen_for_holidays(calendar, add_days(last_notice_day, 1)?, days.into())?;
    Ok((calendar.end_of(last_notice_day)?, calendar.end_of(add_days(last_notice_day, days)?)?))
}

/// Finds the end of the notice period. If the year's holidays are unknown, it allows for the
/// longest possible one.
fn find_last_notice_day(rules: &Rules, today: Date) -> Result<Date, CalendarFault> {
    let period = rules.notice_days.value;
    match rules.calendar.value.last_day(today, period) {
        Err(CalendarFault::NoTable(_)) => {
            let days = i64::from(period.count).saturating_mul(if period.unit == DayUnit::Days {
                1
            } else {
                2
            });
            add_days(today, days.saturating_add(LONGEST_HOLIDAY_DAYS))
        }
        last_day => last_day,
    }
}
