//! Validates a rule set's values, and explains why some options used elsewhere are not supported.

use super::profile::{Rules, RulesFault};
use super::text::SCHEMA_1_MAX_SEATS;
use super::values::{Basis, DayUnit, Period, Seats};

/// The longest period that any rule may specify.
const MAX_DAYS: u16 = 366;

/// The most seats that any local law names (深圳经济特区物业管理条例 33).
const MAX_SEATS: u16 = 17;

/// The parser's message. If a variant is refused on purpose, the reason is added.
pub(super) fn reason(key: &str, message: &str) -> String {
    let message = message.trim_end();
    let because = match key {
        "conflict.value" if message.contains("electronic") => {
            "an opened paper ballot cannot be withdrawn, so the electronic ballot cannot prevail"
        }
        "live_turnout.value" if message.contains("option") => {
            "no regulation permits partial results during voting"
        }
        _ => return message.to_owned(),
    };
    format!("{message}: {because}")
}

/// Returns all faults of a rule set.
pub(super) fn faults(rules: &Rules) -> Vec<RulesFault> {
    let mut faults = Faults(Vec::new());
    let id = !rules.id.is_empty()
        && rules.id.bytes().all(|b| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-');
    faults.require(id, "id", "must be one or more of a-z, 0-9 and -");
    faults.require(!rules.name.trim().is_empty(), "name", "must not be empty");
    for (key, _, source) in grounds(rules) {
        faults.require(!source.trim().is_empty(), &format!("{key}.source"), "must not be empty");
    }

    faults.period("prep_limit_days", rules.prep_limit_days.value, 1, MAX_DAYS, "");
    faults.period("roll_publish_days", rules.roll_publish_days.value, 1, MAX_DAYS, "");
    faults.period("candidate_publish_days", rules.candidate_publish_days.value, 1, MAX_DAYS, "");
    let notice_law = "物业管理条例 14: at least 15 days before the meeting";
    faults.period("notice_days", rules.notice_days.value, 15, MAX_DAYS, notice_law);
    faults.period("result_publish_days", rules.result_publish_days.value, 1, MAX_DAYS, "");
    faults.period("result_comment_days", rules.result_comment_days.value, 1, MAX_DAYS, "");
    faults.period("filing_days", rules.filing_days.value, 1, 30, "物业管理条例 16: within 30 days");
    let days = rules.filing_days.value.unit == DayUnit::Days;
    let filing_law = "only days: 物业管理条例 16 knows no working days";
    faults.require(days, "filing_days.value.unit", filing_law);

    let window = rules.vote_window_days.value;
    let ordered = 1 <= window.min && window.min <= window.max && window.max <= MAX_DAYS;
    faults.require(ordered, "vote_window_days.value", "must satisfy 1 <= min <= max <= 366");
    let is_extension_valid = rules.extension.value.max_days <= MAX_DAYS;
    faults.require(is_extension_valid, "extension.value.max_days", "must be from 0 to 366");
    let max_seats = if rules.schema == 1 { SCHEMA_1_MAX_SEATS } else { MAX_SEATS };
    seats(rules.seats.value, max_seats, &mut faults);
    let is_cap_valid = (1..=100).contains(&rules.proxy_cap.value);
    faults.require(is_cap_valid, "proxy_cap.value", "must be from 1 to 100");

    let levels = &rules.identity_level.value;
    let repeated = levels
        .iter()
        .enumerate()
        .any(|(index, level)| levels.iter().take(index).any(|other| other == level));
    let message = "must list at least one level, without duplicates";
    faults.require(!levels.is_empty() && !repeated, "identity_level.value", message);

    let retention = rules.retention_years.value;
    faults.require(retention.after_result >= 3, "retention_years.value.after_result", "at least 3");
    if let Err(reason) = rules.calendar.value.check() {
        faults.require(false, "calendar.value", &reason);
    }
    faults.0
}

fn seats(seats: Seats, max_seats: u16, faults: &mut Faults) {
    let odd = |number: u16| number.rem_euclid(2) == 1;
    let is_range_valid = odd(seats.min)
        && odd(seats.max)
        && 5 <= seats.min
        && seats.min <= seats.max
        && seats.max <= max_seats;
    let message =
        format!("min and max must be odd and 5 <= min <= max <= {max_seats} (指导规则 31)");
    faults.require(is_range_valid, "seats.value", &message);

    let is_exception_valid = match (seats.small_households, seats.small_seats) {
        (0, 0) => true,
        (households, few) => households > 0 && odd(few) && 3 <= few && few < seats.min,
    };
    let message = "must be odd, at least 3 and below min, or 0 if small_households is 0";
    faults.require(is_exception_valid, "seats.value.small_seats", message);
}

/// Lists every rule's key, basis and source.
pub(super) fn grounds(rules: &Rules) -> Vec<(&'static str, Basis, &str)> {
    macro_rules! each {
        ($($key:ident),*) => {
            vec![$((stringify!($key), rules.$key.basis, rules.$key.source.as_str())),*]
        };
    }
    each!(
        chair_body,
        prep_limit_days,
        roll_publish_days,
        candidate_publish_days,
        notice_days,
        vote_window_days,
        extension,
        result_publish_days,
        result_comment_days,
        filing_days,
        seats,
        alternates,
        candidate_vote,
        ranking,
        tie,
        non_response,
        blank_or_invalid,
        parking_as_area,
        merge_owner,
        channel,
        conflict,
        revote,
        proxy_cap,
        proxy_ban,
        identity_level,
        live_turnout,
        retention_years,
        calendar
    )
}

struct Faults(Vec<RulesFault>);

impl Faults {
    fn require(&mut self, is_valid: bool, key: &str, reason: &str) {
        if !is_valid {
            self.0.push(RulesFault { key: key.into(), reason: reason.into() });
        }
    }

    fn period(&mut self, key: &str, period: Period, least: u16, most: u16, law: &str) {
        if !(least..=most).contains(&period.count) {
            let law = if law.is_empty() { String::new() } else { format!(" ({law})") };
            let reason =
                format!("{} is not allowed; expected {least} to {most}{law}", period.count);
            self.0.push(RulesFault { key: format!("{key}.value.count"), reason });
        }
    }
}
