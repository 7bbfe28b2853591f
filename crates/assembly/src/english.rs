//! Formats dates and addresses for English sentences.

use jiff::civil::Date;
use yepiao_election::language::Text;
use yepiao_election::package::Part;
use yepiao_election::roll::UnitAddress;
use yepiao_election::rules::{Calendar, CalendarFault};

/// Formats a date as `5 March 2027`.
pub fn english_date(date: Date) -> String {
    date.strftime("%-d %B %Y").to_string()
}

/// Like [`Calendar::end_in_words`], but the English reads `5 March 2027, 24:00`.
pub fn describe_deadline(calendar: &Calendar, at: i64) -> Result<Text<String>, CalendarFault> {
    let [chinese, _] = calendar.end_in_words(at)?;
    let (day, minutes) = calendar.end_at(at)?;
    let hour = minutes.div_euclid(60);
    let minute = minutes.rem_euclid(60);

    Ok([chinese, format!("{}, {hour:02}:{minute:02}", english_date(day))])
}

/// Formats an address as `Building 3, Stairwell 2, Flat 102`.
pub fn english_flat(unit: &UnitAddress) -> String {
    join_address(&unit.building, &unit.stair, &unit.room)
}

/// Formats part of a community as `Building 3` or `Building 3, Stairwell 2`.
pub fn english_part(part: &Part) -> String {
    join_address(&part.building, part.stair.as_deref().unwrap_or_default(), "")
}

/// A name such as `东楼` already says what it is, so it gets no label.
fn join_address(building: &str, stairwell: &str, flat: &str) -> String {
    let mut parts = Vec::new();
    for (label, name) in [("Building", building), ("Stairwell", stairwell), ("Flat", flat)] {
        if name.ends_with(|last: char| last.is_ascii_alphanumeric()) {
            parts.push(format!("{label} {name}"));
        } else if !name.is_empty() {
            parts.push(name.to_owned());
        }
    }
    parts.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_spell_out_the_month_and_have_no_leading_zero() {
        assert_eq!(english_date(jiff::civil::date(2027, 3, 5)), "5 March 2027");
    }

    #[test]
    fn addresses_label_numbers_and_skip_empty_parts() {
        assert_eq!(join_address("3", "2", "102"), "Building 3, Stairwell 2, Flat 102");
        assert_eq!(join_address("东楼", "", "102"), "东楼, Flat 102");
    }
}
