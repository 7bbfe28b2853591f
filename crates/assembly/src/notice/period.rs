//! Checks a notice's dates against its legal period.

use jiff::civil::Date;
use yepiao_election::rules::{Calendar, CalendarFault, DayUnit, Period, Rules};

use super::draft::spoken;
use super::{Kind, Notice};

/// An error in a notice's dates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PeriodFault {
    /// The publication, or the time for comments, would end too early.
    #[error("it has to last to the end of {0} at least")]
    TooShort(Date),
    /// Voting would open before the notice period ends (物业管理条例 14).
    #[error("the voting may begin after {0} at the earliest")]
    BeginsTooEarly(Date),
    /// A date cannot be computed.
    #[error("{0}")]
    Calendar(#[from] CalendarFault),
}

impl PeriodFault {
    /// The error message in Chinese and English.
    pub fn words(&self) -> [String; 2] {
        let chinese = match self {
            Self::TooShort(day) => format!("按规则要公示到 {} 24:00", spoken(*day)),
            Self::BeginsTooEarly(day) => {
                format!("公告期到 {} 24:00 才满，投票不能更早开始", spoken(*day))
            }
            Self::Calendar(CalendarFault::NoTable(year)) => {
                return [
                    format!(
                        "还没有 {year} 年的放假安排，期限暂时只按周末算。最后一天遇到节假日的，请把日期往后改。"
                    ),
                    format!(
                        "The holidays for {year} are not known yet, so the period is provisional \
                         and treats only weekends as days off. If its last day is a holiday, \
                         choose a later one."
                    ),
                ];
            }
            Self::Calendar(fault) => return fault.words(),
        };
        [chinese, self.to_string()]
    }
}

/// The last day of the legal period for a notice posted on this date, if its kind has one.
pub fn last_day(kind: Kind, posted: Date, rules: &Rules) -> Result<Option<Date>, CalendarFault> {
    let Some(period) = length(kind, rules) else { return Ok(None) };
    let calendar: &Calendar = &rules.calendar.value;
    calendar.last_day(posted, period).map(Some)
}

/// Like [`last_day`], but skips only weekends in a year whose holidays are unknown.
pub(crate) fn provisional_last_day(
    kind: Kind,
    posted: Date,
    rules: &Rules,
) -> Result<Option<Date>, CalendarFault> {
    length(kind, rules)
        .map(|period| rules.calendar.value.provisional_last_day(posted, period))
        .transpose()
}

/// Checks the dates in a notice against the day on which it is posted.
pub fn check(notice: &Notice, posted: Date, rules: &Rules) -> Result<(), PeriodFault> {
    let (Some(last_day), Some(window)) = (last_day(notice.kind, posted, rules)?, notice.window)
    else {
        return Ok(());
    };
    match notice.kind {
        // A meeting notice gives the voting dates, which must follow the notice period.
        Kind::Meeting if window.from <= last_day => Err(PeriodFault::BeginsTooEarly(last_day)),
        Kind::Meeting => Ok(()),
        _ if window.until < last_day => Err(PeriodFault::TooShort(last_day)),
        _ => Ok(()),
    }
}

/// Explains what happens if a notice is posted late. The end does not simply move by the delay,
/// because a holiday may already have extended the printed date.
pub(super) fn describe_late_posting(kind: Kind, rules: &Rules) -> String {
    let Some(Period { count, unit }) = length(kind, rules) else { return String::new() };
    let unit = if unit == DayUnit::WorkingDays { "个工作日" } else { "天" };
    format!("晚贴出的，贴好以后仍要公示满 {count} {unit}。")
}

/// Returns how long this kind of notice must be on display.
pub fn length(kind: Kind, rules: &Rules) -> Option<Period> {
    kind.period().map(|period| period.length(rules))
}
