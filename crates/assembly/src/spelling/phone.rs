//! Reads phone numbers 手机号, one or several in a cell.

use super::width::plain;

/// The numbers in a cell, digits only, and whether everything in it was understood.
pub(crate) fn phones(text: &str) -> (Vec<String>, bool) {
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
            // A number with masked digits is unusable.
            (_, _, Some(number)) if !part.contains('*') => found.push(number),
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
}
