//! Computes when the legal periods of a poll began and when they end.

use jiff::civil::Date;
use yepiao_election::rules::{Calendar, CalendarFault, DayUnit, Period, RuleSet, Rules};

use super::{Course, LegalPeriod, NoticeRecord, NoticeRecords};

/// A legal period that has begun. Times in UTC milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PeriodDates {
    /// The period that these dates belong to.
    pub period: LegalPeriod,
    /// When it began; its first day is not counted (民法典 201).
    pub began: i64,
    /// The last day and the first moment after it; an error if the rule set has no holidays of that
    /// year.
    pub ends: Result<(Date, i64), CalendarFault>,
}

impl LegalPeriod {
    /// The length that the rules require, which for voting is the minimum.
    pub(crate) const fn length(self, rules: &Rules) -> Period {
        match self {
            Self::Roll => rules.roll_publish_days.value,
            Self::Candidates => rules.candidate_publish_days.value,
            Self::Notice => rules.notice_days.value,
            Self::VoteWindow => {
                Period { count: rules.vote_window_days.value.min, unit: DayUnit::Days }
            }
            Self::ResultPublish => rules.result_publish_days.value,
            Self::ResultComment => rules.result_comment_days.value,
            Self::Filing => rules.filing_days.value,
        }
    }
}

impl Course {
    /// Every period that has begun, in the order in which they begin. `notices` has the posting
    /// records for periods that no step has checked yet.
    pub fn timetable(&self, notices: &NoticeRecords, rules: &RuleSet) -> Vec<PeriodDates> {
        let rules = rules.rules();
        let calendar = &rules.calendar.value;
        let posted_at = |period| match notices.get(&period) {
            Some(NoticeRecord::HangsSince(since)) => Some(*since),
            Some(NoticeRecord::Incomplete) | None => self.began.get(&period).copied(),
        };
        let dates_of = |period: LegalPeriod, published: Option<i64>| {
            let published = published?;
            let began = posted_at(period).map_or(published, |since| since.max(published));
            Some(PeriodDates { period, began, ends: due(calendar, began, period.length(rules)) })
        };

        let voting = self.begins().zip(self.ends()).map(|(began, ends)| {
            // The end of the voting is a day named in the announcement. It is not a period, so it
            // does not move for holidays.
            let ends = calendar.date_at(ends.saturating_sub(1)).map(|day| (day, ends));
            PeriodDates { period: LegalPeriod::VoteWindow, began, ends }
        });

        let counted = self.counted.map(|counted| counted.at);
        let all = [
            dates_of(LegalPeriod::Roll, self.roll.map(|roll| roll.at)),
            dates_of(LegalPeriod::Candidates, self.candidates.map(|list| list.at)),
            dates_of(LegalPeriod::Notice, self.announced.map(|announced| announced.at)),
            voting,
            dates_of(LegalPeriod::ResultPublish, counted),
            dates_of(LegalPeriod::ResultComment, self.result.map(|result| result.at)),
            dates_of(LegalPeriod::Filing, counted),
        ];
        all.into_iter().flatten().collect()
    }
}

/// The last day of a period and its end, UTC milliseconds.
pub(super) fn due(
    calendar: &Calendar,
    start: i64,
    length: Period,
) -> Result<(Date, i64), CalendarFault> {
    let last_day = calendar.last_day(calendar.date_at(start)?, length)?;
    Ok((last_day, calendar.end_of(last_day)?))
}
