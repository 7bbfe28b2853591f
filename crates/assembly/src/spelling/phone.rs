//! Reads phone numbers 手机号, one or several in a cell.

use super::width::plain;

/// The numbers in a cell, digits only, and whether everything in it was understood.
pub fn phones(text: &str) -> (Vec<String>, bool) {
    if is_phone(text) {
        return (vec![text.to_owned()], true);
    }

    let text = plain(text);
    let mut found: Vec<String> = Vec::new();
    let mut all_parsed = true;
    for part in text.split(['/', '\\', '、', ',', ';', '|', '或', '和']) {
        let part = part.trim().strip_suffix(".0").unwrap_or(part);
        let digits: String = part.chars().filter(char::is_ascii_digit).collect();
        if part.trim().is_empty() || matches!(part.trim(), "无" | "-" | "不详") {
            continue;
        }

        // Numbers may be separated by names or dashes, or run together.
        let runs: Vec<&str> = part
            .split(|character: char| !character.is_ascii_digit())
            .filter(|run| !run.is_empty())
            .collect();
        let several: Vec<&str> = runs.iter().copied().filter(|run| is_phone(run)).collect();
        let halves = digits
            .split_at_checked(11)
            .filter(|(first, second)| is_phone(first) && is_phone(second));

        match (several.len(), halves, phone(&digits)) {
            (2.., ..) if several.len() == runs.len() => {
                found.extend(several.into_iter().map(str::to_owned));
            }
            (_, Some((first, second)), _) if runs.len() == 1 => {
                found.extend([first.to_owned(), second.to_owned()]);
            }
            // A number has lost digits if it is masked, or a spreadsheet wrote it as `1.39043E+10`.
            (_, _, Some(number)) if !part.contains('*') && !part.to_lowercase().contains("e+") => {
                found.push(number);
            }
            _ => all_parsed = false,
        }
    }

    found.dedup();
    (found, all_parsed)
}

pub(crate) fn is_phone(text: &str) -> bool {
    text.len() == 11 && text.starts_with('1') && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Normalises a Hong Kong, Macao or Taiwan number for dialling from the mainland, as in
/// `0085291234567`.
pub(super) fn regional(digits: &str) -> Option<String> {
    let digits = digits.strip_prefix("00").unwrap_or(digits);
    [("852", 8), ("853", 8), ("886", 9)].into_iter().find_map(|(region, length)| {
        let local = digits.strip_prefix(region)?.trim_start_matches('0');
        (local.len() == length).then(|| format!("00{region}{local}"))
    })
}

/// Parses a single mainland mobile number, or a Hong Kong, Macao or Taiwan number with its calling
/// code, into digits.
pub fn mobile(typed: &str) -> Option<String> {
    let (numbers, understood) = phones(typed);
    let [number] = <[String; 1]>::try_from(numbers)
        .ok()
        .filter(|_| understood && !typed.contains(char::is_alphabetic))?;
    (is_phone(&number) || regional(&number).is_some()).then_some(number)
}

/// Parses a single number that staff can call: a mobile number, a landline, or a number abroad. The
/// result is what one dials on the mainland, so a number abroad starts with `00`.
pub fn callable(typed: &str) -> Option<String> {
    if typed.contains(char::is_alphabetic) {
        return None;
    }

    // This comes first, because +1 followed by ten digits looks like a mainland mobile number.
    let compact = plain(typed).replace([' ', '-', '(', ')', '.'], "");
    let international = compact.strip_prefix('+').or_else(|| compact.strip_prefix("00"));
    let mainland = match international.map(|digits| (digits, digits.strip_prefix("86"))) {
        Some((digits, None)) => return abroad(digits),
        // The international form of a landline leaves out the area code's leading zero.
        Some((_, Some(national))) if !is_phone(national) && !national.starts_with('0') => {
            format!("0{national}")
        }
        Some((_, Some(national))) => national.to_owned(),
        None => typed.to_owned(),
    };

    let (numbers, understood) = phones(&mainland);
    let [number] = <[String; 1]>::try_from(numbers).ok()?;
    understood.then_some(number)
}

/// Normalises a number that starts with its country's calling code. E.164 allows 15 digits.
fn abroad(digits: &str) -> Option<String> {
    let is_number =
        (8..=15).contains(&digits.len()) && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| regional(digits).unwrap_or_else(|| format!("00{digits}")))
}

/// A mobile number, or a landline with its area code.
fn phone(digits: &str) -> Option<String> {
    let digits = digits
        .strip_prefix("0086")
        .or_else(|| digits.strip_prefix("86").filter(|rest| is_phone(rest)))
        .unwrap_or(digits);
    let fixed = (7..=8).contains(&digits.len())
        || (digits.starts_with('0') && (10..=12).contains(&digits.len()));
    (is_phone(digits) || fixed).then(|| digits.to_owned()).or_else(|| regional(digits))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_that_a_spreadsheet_rounded_is_not_read() {
        assert_eq!(phones("1.39043E+10"), (Vec::new(), false));
    }

    #[test]
    fn splits_and_normalises_the_phone_numbers_in_a_cell() {
        let read = |text| phones(text);
        let two = vec!["13800000001".to_owned(), "13900000002".to_owned()];
        for text in [
            "13800000001/13900000002",
            "13800000001、13900000002",
            "13800000001 13900000002",
            "138-0000-0001；139 0000 0002",
        ] {
            assert_eq!(read(text), (two.clone(), true), "{text}");
        }
        assert_eq!(read("+86 138 0000 0001"), (vec!["13800000001".into()], true));
        assert_eq!(read("0431-12345678"), (vec!["043112345678".into()], true));
        assert_eq!(read(""), (vec![], true));
        assert_eq!(read("1.38E+10"), (vec![], false));
        assert_eq!(read("物业有"), (vec![], false));
    }

    #[test]
    fn a_number_to_call_may_be_a_landline_or_abroad() {
        for (typed, dialled) in [
            ("１３８ ００００ ０００１", "13800000001"),
            ("+86 138-0000-0001", "13800000001"),
            ("（010）00000000", "01000000000"),
            ("+86 431 1234 5678", "043112345678"),
            ("12345678", "12345678"),
            ("+852 0000 0000", "0085200000000"),
            ("+886 0912 345 678", "00886912345678"),
            ("＋1 (415) 555-0100", "0014155550100"),
            ("0044 20 7946 0000", "00442079460000"),
        ] {
            assert_eq!(callable(typed).as_deref(), Some(dialled), "{typed}");
        }

        for typed in ["", "+", "1380000000", "138****0001", "问物业", "13800000001/13900000002"]
        {
            assert_eq!(callable(typed), None, "{typed}");
        }
    }
}
