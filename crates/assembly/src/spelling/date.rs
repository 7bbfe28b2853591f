//! Recognises values such as `3-2` and `1/2` that a spreadsheet converted to dates. The month and
//! day reveal the original input.

use super::width::tight;

/// Months as Excel abbreviates them, upper case.
const MONTHS: [&str; 12] =
    ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];

/// Parses the month and day from `3月2日`, `2026/3/2`, `2026-03-02`, `2-Mar` or `Mar-02`.
pub(crate) fn month_and_day(text: &str) -> Option<(u32, u32)> {
    let text = tight(text).to_uppercase();
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let short = |text: &str| digits(text).then(|| text.parse::<u32>().ok()).flatten();
    let named = |text: &str| {
        (1_u32..).zip(MONTHS).find_map(|(number, name)| (name == text).then_some(number))
    };

    let parts: Vec<&str> = text.split(['/', '-']).collect();
    match parts.as_slice() {
        [year, month, day] => {
            let is_year = year.len() == 4
                && digits(year)
                && (year.starts_with("19") || year.starts_with("20"));
            let small = month.len() <= 2 && day.len() <= 2;
            (is_year && small).then_some((short(month)?, short(day)?))
        }
        [day, month] if named(month).is_some() => Some((named(month)?, short(day)?)),
        [month, day] => Some((named(month)?, short(day)?)),
        [one] => {
            let (month, day) = one.split_once('月')?;
            Some((short(month)?, short(day.strip_suffix('日')?)?))
        }
        _ => None,
    }
}

/// Whether this could be a spreadsheet date serial. Covers 2020 to 2035, because `3-2` becomes a
/// date in the year it was typed.
pub(crate) fn is_day_number(text: &str) -> bool {
    text.len() == 5 && text.parse::<u32>().is_ok_and(|number| (43_831..=49_674).contains(&number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_dates_from_addresses() {
        for text in ["3月2日", "2026/3/2", "2026-03-02", "2-Mar", "Mar-02", "02-MAR", "３月２日"]
        {
            assert_eq!(month_and_day(text), Some((3, 2)), "{text}");
        }
        for text in ["", "3-2", "3-2-501", "1/2", "2026", "3月", "B-02", "2101-3-2", "月日"] {
            assert_eq!(month_and_day(text), None, "{text}");
        }
        assert!(is_day_number("46083") && !is_day_number("10101") && !is_day_number("4608"));
    }
}
