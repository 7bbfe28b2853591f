//! Classifies, validates and normalises ID numbers (证件号码).
//!
//! Supports resident ID cards (GB 11643, with pre-1999 15-digit numbers converted to 18), unified
//! social credit codes (GB 32100), passports, and Hong Kong, Macau and Taiwan permits. Numbers are
//! not rejected for their region or age, because region codes change.

use jiff::civil::Date;
use yepiao_election::roll::IdentityKind;

use super::decimal;
use super::width::tight;

/// The document type stated in a row.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::roll_import) enum Document {
    /// A resident ID card, or a residence permit (港澳台居民居住证) in the same format.
    Card,
    /// A social credit code, business licence or organisation code.
    Organisation,
    /// A passport, travel permit, military ID or other document without a check digit.
    Other,
}

/// Parses a document type. Returns `None` if it is empty or unrecognised.
pub(in crate::roll_import) fn document(text: &str) -> Option<Document> {
    let text = Some(tight(text).to_lowercase()).filter(|text| !text.is_empty())?;
    let has = |words: &[&str]| words.iter().any(|word| text.contains(word));
    if has(&["信用", "营业执照", "组织机构", "法人", "机构代码", "company", "credit"])
    {
        Some(Document::Organisation)
    } else if has(&[
        "护照",
        "通行证",
        "台胞",
        "回乡",
        "军官",
        "士官",
        "警官",
        "永久居留",
        "passport",
        "permit",
        "其他",
        "香港",
        "澳门",
    ]) && !has(&["居住证"])
    {
        Some(Document::Other)
    } else if has(&["身份证", "居民", "居住证", "户口", "id", "card"]) {
        Some(Document::Card)
    } else {
        None
    }
}

/// The result of reading a number.
#[derive(Clone, PartialEq, Eq)]
pub(in crate::roll_import) enum Number {
    /// None given.
    Missing,
    /// The number was rounded to 15 digits or masked with asterisks.
    LostDigits,
    /// The format is unknown or the check digit is wrong.
    Wrong,
    /// A valid number.
    Good {
        kind: IdentityKind,
        /// Half-width, without spaces, upper case, 18 digits.
        number: String,
        /// The date of birth, if the number encodes it.
        born: Option<Date>,
    },
}

/// Parses an ID number. `from_number` is true for a numeric cell, and `organisation` is true if the
/// owner has a company name.
pub(in crate::roll_import) fn identity(
    text: &str,
    from_number: bool,
    document: Option<Document>,
    organisation: bool,
) -> Number {
    let number = written(text);
    if number == "0"
        || !number.contains(|character: char| character.is_ascii_digit() || character == '*')
    {
        return Number::Missing;
    }
    if number.contains('*')
        || decimal::is_scientific(&number)
        || (from_number && decimal::has_lost_digits(&number))
    {
        return Number::LostDigits;
    }

    let of_person = || {
        parse_id_card(&number)
            .map(|(number, born)| valid_number(IdentityKind::Person, number, Some(born)))
    };
    let of_organisation = || {
        is_organisation_code(&number)
            .then(|| valid_number(IdentityKind::Organisation, number.clone(), None))
    };
    let of_other = || {
        let named = document == Some(Document::Other) && is_other(&number);
        (named || is_permit(&number))
            .then(|| valid_number(IdentityKind::Person, number.clone(), None))
    };
    let of_licence = || {
        let named = document == Some(Document::Organisation) || organisation;
        (named && (is_licence_number(&number) || is_old_organisation_code(&number)))
            .then(|| valid_number(IdentityKind::Organisation, number.clone(), None))
    };

    let first = if document == Some(Document::Organisation) || organisation {
        of_licence().or_else(of_organisation).or_else(of_person)
    } else {
        of_person().or_else(of_organisation)
    };

    // Accept a valid number with surrounding words, as in `身份证990104…` or `990104…（已核）`.
    let of_words = || {
        let (words, rest): (String, String) =
            number.chars().partition(|character| super::owner::is_han(*character));
        let rest = rest.trim_matches(['(', ')', '[', ']', ':']);
        let stated_type = self::document(&words).or(document);
        let certain = parse_id_card(rest).is_some()
            || is_organisation_code(rest)
            || is_permit(rest)
            || stated_type == Some(Document::Other);
        let read = (!words.is_empty() && certain)
            .then(|| identity(rest, from_number, stated_type, organisation));
        read.filter(|read| matches!(read, Number::Good { .. }))
    };
    let found = first.or_else(of_other).or_else(of_words);

    // A text export of a number that a spreadsheet had already rounded to 15 digits.
    let lost = number.len() == 18
        && number.ends_with("000")
        && number.bytes().all(|byte| byte.is_ascii_digit());
    found.unwrap_or(if lost { Number::LostDigits } else { Number::Wrong })
}

/// Whether the text is an ID number, possibly masked or rounded, judging by its content alone.
pub(in crate::roll_import) fn resembles_number(text: &str, from_number: bool) -> bool {
    text.len() >= 15
        && !matches!(identity(text, from_number, None, false), Number::Wrong | Number::Missing)
}

/// Whether digits are masked with asterisks or similar characters.
pub(in crate::roll_import) fn is_hidden(text: &str) -> bool {
    let is_mask =
        |character: &char| matches!(character, '*' | '＊' | 'X' | 'x' | '×' | '#' | '●' | '•');
    text.chars().filter(is_mask).count() >= 3
        && !is_organisation_code(&written(text))
        && !text.contains(['、', '，', ',', '/', ';', '\n'])
        || text.contains("***")
}

const fn valid_number(kind: IdentityKind, number: String, born: Option<Date>) -> Number {
    Number::Good { kind, number, born }
}

/// Converts a number to half-width upper case and strips spaces and punctuation.
pub(in crate::roll_import) fn written(text: &str) -> String {
    if text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'X')) {
        return text.to_owned();
    }

    let text = tight(text).to_uppercase().replace(['×', 'Х'], "X");
    let mut text = text.trim_matches(['\'', '"', '`', ':', ',', '.']).to_owned();
    if !matches!(text.as_str(), "-" | "/") && text.len() > 8 && !decimal::is_scientific(&text) {
        text.retain(|character| character != '-');
    }
    if text.chars().all(|character| matches!(character, '-' | '/')) {
        return String::new();
    }
    text
}

/// Parses an ID card number and its date of birth, converting 15 digits to 18 (GB 11643-1999).
fn parse_id_card(number: &str) -> Option<(String, Date)> {
    if !number.bytes().all(|byte| byte.is_ascii_digit() || byte == b'X') {
        return None;
    }
    let number = match number.len() {
        18 => number.to_owned(),
        15 => {
            let region = number.get(..6)?;
            let rest = number.get(6..)?;
            let body = format!("{region}19{rest}");
            let check = card_check_digit(&body)?;
            format!("{body}{check}")
        }
        _ => return None,
    };

    let born = read_birth_date(&number)?;
    let fits = card_check_digit(number.get(..17)?)? == number.chars().last()?;
    fits.then_some((number, born))
}

fn read_birth_date(number: &str) -> Option<Date> {
    let part = |from: usize, to: usize| number.get(from..to)?.parse::<i16>().ok();
    let small = |from, to| i8::try_from(part(from, to)?).ok();
    let born = Date::new(part(6, 10)?, small(10, 12)?, small(12, 14)?).ok()?;
    (born.year() >= 1850).then_some(born)
}

/// Whether the text is an ID card number, even one with a typo. Permit numbers also have 18 digits
/// with a date in the same place, so a recent date counts only with the right check digit.
pub(in crate::roll_import) fn resembles_card(text: &str) -> bool {
    is_card(text)
        || text.len() == 18 && read_birth_date(text).is_some_and(|born| born.year() < 2010)
}

/// Whether the text is a valid 18-digit ID card number.
pub(in crate::roll_import) fn is_card(text: &str) -> bool {
    text.len() == 18 && parse_id_card(text).is_some()
}

/// ISO 7064 MOD 11-2 over 17 digits.
fn card_check_digit(body: &str) -> Option<char> {
    const WEIGHTS: [u32; 17] = [7, 9, 10, 5, 8, 4, 2, 1, 6, 3, 7, 9, 10, 5, 8, 4, 2];
    let mut sum = 0_u32;
    for (character, weight) in body.chars().zip(WEIGHTS) {
        sum = sum.checked_add(character.to_digit(10)?.checked_mul(weight)?)?;
    }
    "10X98765432".chars().nth(usize::try_from(sum.rem_euclid(11)).ok()?)
}

/// Characters of GB 32100 and GB 11714 by value: no I, O, S, V, Z.
const CODE: &str = "0123456789ABCDEFGHJKLMNPQRTUWXY";

/// Validates a GB 32100 code, which has 18 characters ending in a modulo-31 check character.
fn is_organisation_code(number: &str) -> bool {
    const WEIGHTS: [usize; 17] = [1, 3, 9, 27, 19, 26, 16, 17, 20, 29, 25, 13, 8, 24, 10, 30, 28];
    let values: Option<Vec<usize>> = number.chars().map(|character| CODE.find(character)).collect();
    let Some(values) = values.filter(|values| values.len() == 18) else { return false };

    let products = values.iter().zip(WEIGHTS).map(|(value, weight)| value.saturating_mul(weight));
    let sum = products.fold(0_usize, usize::saturating_add).rem_euclid(31);
    let check = 31_usize.saturating_sub(sum).rem_euclid(31);
    // The first two characters identify the registering authority and the type of organisation.
    values.last() == Some(&check)
        && number.starts_with(|first: char| first.is_ascii_digit() || "AENY".contains(first))
}

/// Validates a pre-2015 GB 11714 code, which has 8 characters and a check character.
fn is_old_organisation_code(number: &str) -> bool {
    const WEIGHTS: [u32; 8] = [3, 7, 9, 10, 5, 8, 4, 2];
    if number.len() != 9 {
        return false;
    }

    let mut sum = 0_u32;
    for (character, weight) in number.chars().zip(WEIGHTS) {
        let Some(value) = character.to_digit(36) else { return false };
        sum = sum.saturating_add(value.saturating_mul(weight));
    }

    let check = match 11_u32.saturating_sub(sum.rem_euclid(11)) {
        10 => Some('X'),
        11 => Some('0'),
        digit => char::from_digit(digit, 10),
    };
    number.chars().last() == check
}

/// Validates a pre-2015 15-digit business licence number (ISO 7064 MOD 11,10).
fn is_licence_number(number: &str) -> bool {
    let digits: Option<Vec<u32>> = number.chars().map(|character| character.to_digit(10)).collect();
    let Some(digits) = digits.filter(|digits| digits.len() == 15) else { return false };

    let mut product = 10_u32;
    for digit in digits.iter().take(14) {
        let sum = match product.saturating_add(*digit).rem_euclid(10) {
            0 => 10,
            sum => sum,
        };
        product = sum.saturating_mul(2).rem_euclid(11);
    }
    digits.last().is_some_and(|last| product.saturating_add(*last).rem_euclid(10) == 1)
}

/// Recognises passports and permits by format alone: mainland travel permits (`H12345678`), Chinese
/// passports (`E12345678`), Hong Kong and Macao IDs (`A123456(7)`, `1234567(8)`) and permanent
/// residence permits (`CHN123456789012`).
fn is_permit(number: &str) -> bool {
    let letters = number.chars().take_while(char::is_ascii_uppercase).count();
    // The check digit of Hong Kong can be `A`.
    let rest: String = number
        .replace("(A)", "(0)")
        .chars()
        .skip(letters)
        .filter(|character| !matches!(character, '(' | ')'))
        .collect();
    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    let only = digits == rest.len();

    match letters {
        0 => only && digits == 8 && number.ends_with(')'),
        1 => only && (matches!(digits, 8..=10) || (digits == 7 && number.ends_with(')'))),
        2 => only && digits == 7,
        3 => only && digits == 12,
        _ => false,
    }
}

/// A loose check for documents with no fixed format. Requires at least four digits and a bounded
/// length.
fn is_other(number: &str) -> bool {
    let allowed =
        |character: char| character.is_alphanumeric() || matches!(character, '(' | ')' | '-' | '/');
    let digits = number.bytes().filter(u8::is_ascii_digit).count();
    (5..=40).contains(&number.len()) && digits >= 4 && number.chars().all(allowed)
}

/// Masks every number in the text, so `990104194702218134` becomes `990104********8134`.
pub(in crate::roll_import) fn masked(text: &str) -> String {
    masked_digits(text, 6, 4)
}

/// Masks each run of letters and digits, showing only `front` and `back` characters. A run is
/// masked entirely if that would hide fewer than two, and runs shorter than four are left alone.
pub(super) fn masked_digits(text: &str, front: usize, back: usize) -> String {
    let mut masked = String::with_capacity(text.len());
    let mut run: Vec<char> = Vec::new();
    for character in text.chars().map(Some).chain([None]) {
        match character {
            Some(character) if character.is_alphanumeric() && !super::owner::is_han(character) => {
                run.push(character);
            }
            _ => {
                let hidden = run.len().saturating_sub(front.saturating_add(back));
                if run.len() < 4 {
                    masked.extend(&run);
                } else if hidden < 2 {
                    masked.extend(run.iter().map(|_| '*'));
                } else {
                    masked.extend(run.iter().take(front));
                    masked.extend((0..hidden).map(|_| '*'));
                    masked.extend(run.iter().skip(front.saturating_add(hidden)));
                }
                run.clear();
                masked.extend(character);
            }
        }
    }
    masked
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Number {
        identity(text, false, None, false)
    }

    fn is_good(text: &str, expected: &str, expected_kind: IdentityKind) -> bool {
        matches!(
            read(text),
            Number::Good { kind, number, .. } if number == expected && kind == expected_kind
        )
    }

    #[test]
    fn normalises_every_spelling_of_an_id_number() {
        let card = "99010419490102050X";
        for text in [
            card,
            "99010419490102050x",
            "９９０１０４１９４９０１０２０５０Ｘ",
            " 990104 19490102 050X ",
            "990104-19490102-050X",
            "99010419490102050×",
            "'99010419490102050X",
        ] {
            assert!(is_good(text, card, IdentityKind::Person), "{text}");
        }
        let Number::Good { born, .. } = read(card) else { panic!() };
        assert_eq!(born, Some(jiff::civil::date(1949, 1, 2)));
        // The same person's old card.
        assert!(is_good("990104490102050", card, IdentityKind::Person));
    }

    #[test]
    fn rejects_an_id_with_a_wrong_check_digit_or_format() {
        for text in [
            "990104199811214930",
            "990104196805226040",
            "99010419490102050",
            "990104194901020501X",
            "990104199913014930",
        ] {
            assert!(matches!(read(text), Number::Wrong), "{text}");
        }
        assert!(matches!(read("91990104MA5HE8CLD8"), Number::Wrong));
    }

    #[test]
    fn digits_that_a_spreadsheet_lost_are_not_guessed() {
        assert!(matches!(read("9.90104E+17"), Number::LostDigits));
        assert!(matches!(read("990104200208215000"), Number::LostDigits));
        assert!(matches!(read("990104********8134"), Number::LostDigits));
        assert!(matches!(identity("990104194702218134", true, None, false), Number::LostDigits));
    }

    #[test]
    fn recognises_company_and_permit_numbers() {
        for code in ["91990104MA5HE8CLD9", "91990104MAX500N1YJ"] {
            assert!(is_good(code, code, IdentityKind::Organisation), "{code}");
            assert!(is_good(&code.to_lowercase(), code, IdentityKind::Organisation), "{code}");
        }
        for permit in [
            "H12345678",
            "M1234567890",
            "E12345678",
            "EA1234567",
            "G12345678",
            "CHN123456789012",
            "A123456(7)",
        ] {
            assert!(is_good(permit, permit, IdentityKind::Person), "{permit}");
        }
        assert!(matches!(
            identity("12345678", false, Some(Document::Other), false),
            Number::Good { .. }
        ));
        assert!(matches!(read("12345678"), Number::Wrong));
        for text in ["", "无", "/", "-", "——"] {
            assert!(matches!(read(text), Number::Missing), "{text}");
        }
        assert_eq!(document("居民身份证"), Some(Document::Card));
        assert_eq!(document("港澳居民来往内地通行证"), Some(Document::Other));
        assert_eq!(document("港澳台居民居住证"), Some(Document::Card));
        assert_eq!(document("营业执照"), Some(Document::Organisation));
    }

    #[test]
    fn masking_hides_the_middle_of_an_id_number() {
        assert_eq!(
            masked("990104194702218134、99010419490102050X"),
            "990104********8134、990104********050X"
        );
        assert_eq!(masked("9.90104E+17"), "9.******+17");
        assert_eq!(masked("12345678"), "********");
    }
}
