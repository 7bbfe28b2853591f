//! Date arithmetic and formatting for the task list.

use yepiao_assembly::english::english_date;
use yepiao_election::rules::{Calendar, Period};

use crate::base::prelude::*;

/// Counts the days between two dates. The result is negative if `to` is earlier.
pub(super) fn count_days(from: Date, to: Date) -> i64 {
    to.duration_since(from).as_hours().div_euclid(24)
}

/// Formats a date. The Chinese omits the year if it is the current one.
pub(super) fn format_day(day: Date, today: Date) -> Text<String> {
    let zh = format!("{}月{}日", day.month(), day.day());
    let en = english_date(day);
    if day.year() == today.year() { [zh, en] } else { [format!("{}年{zh}", day.year()), en] }
}

/// Replaces `{}` with a formatted date in both languages.
pub(super) fn fill_day([zh, en]: Text, day: Date, today: Date) -> Text<String> {
    let [day_zh, day_en] = format_day(day, today);
    [zh.replace("{}", &day_zh), en.replace("{}", &day_en)]
}

/// Returns a suffix for a period's end date that says which holiday extended the period.
pub(super) fn describe_holiday(
    calendar: &Calendar,
    start: Date,
    period: Period,
) -> Option<Text<String>> {
    let name = &calendar.find_delaying_holiday(start, period)?.name;
    Some([format!("（遇{name}放假，顺延）"), format!(" (extended for the {name} holiday)")])
}

fn format_english_days(count: u64) -> String {
    if count == 1 { "1 day".to_owned() } else { format!("{count} days") }
}

pub(super) fn describe_due(due: Date, today: Date) -> Text<String> {
    match count_days(today, due) {
        0 => ["今天到期", "due today"].map(str::to_owned),
        1 => ["明天到期", "due tomorrow"].map(str::to_owned),
        2.. => fill_day(["{}前", "by {}"], due, today),
        left => [
            format!("已逾期 {} 天", left.unsigned_abs()),
            format!("{} overdue", format_english_days(left.unsigned_abs())),
        ],
    }
}

pub(super) fn describe_wait(since: Date, today: Date) -> Text<String> {
    match count_days(since, today) {
        ..=0 => ["今天新增", "new today"].map(str::to_owned),
        100.. => fill_day(["{}起", "since {}"], since, today),
        count => [
            format!("已等 {count} 天"),
            format!("waiting {}", format_english_days(count.unsigned_abs())),
        ],
    }
}
