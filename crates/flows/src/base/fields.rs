//! Cleans and validates text fields in requests. Limits their length and rejects characters that
//! could disguise the text.

use yepiao_assembly::pasted::{clean_line, clean_text};
use yepiao_election::text::{TextFault, check_text, is_hidden};
use yepiao_store::TextEnum;

use crate::InvalidField;
use crate::base::prelude::*;

/// Maximum length of a person's name, in characters.
pub(crate) const MAX_NAME_LEN: usize = 40;
/// Maximum length of a search query, in characters.
const MAX_QUERY_LEN: usize = 100;

const fn fault(field: &'static str, reason: FieldError) -> Refusal {
    Refusal::Field { field, reason }
}

/// Rebinds each variable to its `Ok` value, or returns an error that lists all invalid fields. This
/// lets the user correct a whole form at once.
macro_rules! accept_all {
    ($($checked:ident),+) => {
        let ($($checked),+) = match ($($checked),+) {
            ($(Ok($checked)),+) => ($($checked),+),
            ($($checked),+) => return Err(
                $crate::base::fields::combine_errors(&[$($checked.err()),+])
            ),
        };
    };
}
pub(crate) use accept_all;

/// Returns an error if any of these checks failed.
pub(crate) fn check_all(refusals: &[Option<Refusal>]) -> Result<()> {
    if refusals.iter().all(Option::is_none) { Ok(()) } else { Err(combine_errors(refusals)) }
}

/// Combines all field errors into one error. If a refusal is not about a field, only that refusal
/// is returned.
pub(crate) fn combine_errors(refusals: &[Option<Refusal>]) -> Error {
    let to_invalid_field = |refusal: &Refusal| match *refusal {
        Refusal::Field { field, reason } => Ok(InvalidField {
            pointer: format!("/{field}"),
            code: reason.code(),
            messages: reason.messages(),
        }),
        other => Err(other),
    };
    refusals
        .iter()
        .flatten()
        .map(to_invalid_field)
        .collect::<Result<_, _>>()
        .map_or_else(Error::Refused, Error::InvalidFields)
}

/// Cleans and validates one line of text: 1 to `max_len` characters.
pub fn line(field: &'static str, text: &str, max_len: usize) -> Result<String, Refusal> {
    check(field, clean_line(text), max_len)
}

/// Cleans and validates a multi-line text. It must have between 1 and `max_len` characters.
pub fn text(field: &'static str, text: &str, max_len: usize) -> Result<String, Refusal> {
    check(field, clean_text(text), max_len)
}

fn check(field: &'static str, text: String, max_len: usize) -> Result<String, Refusal> {
    match check_text(&text, max_len) {
        Ok(()) if text.is_empty() => Err(fault(field, FieldError::Empty)),
        Ok(()) => Ok(text),
        Err(TextFault::TooLong(_)) => Err(fault(field, FieldError::Long)),
        Err(_) => Err(fault(field, FieldError::Characters)),
    }
}

/// Validates a search query.
pub fn query(field: &'static str, text: Option<&str>) -> Result<Option<String>, Refusal> {
    if text.is_some_and(|text| text.chars().count() > MAX_QUERY_LEN) {
        return Err(fault(field, FieldError::Long));
    }
    Ok(text.map(str::to_owned))
}

/// Whether a text has no visible characters.
pub(crate) fn is_blank(text: &str) -> bool {
    clean_text(text).is_empty()
}

/// Like [`text`], but the input may be empty.
pub(crate) fn text_or_empty(
    field: &'static str,
    input: &str,
    max_len: usize,
) -> Result<String, Refusal> {
    if is_blank(input) && input.len() <= max_len {
        Ok(String::new())
    } else {
        text(field, input, max_len)
    }
}

/// Builds an error for an invalid field, with a custom message in Chinese and English.
pub(crate) fn invalid_field(field: &str, code: &'static str, messages: Text<&str>) -> Error {
    Error::field(format!("/{field}"), code, messages)
}

/// Validates the witnesses' names. There must be at least two and at most `max_count`.
pub(crate) fn witnesses(names: &[String], max_count: usize) -> Result<Vec<String>> {
    if names.len() > max_count {
        return Err(fault("witnesses", FieldError::Long).into());
    }

    let names: Vec<String> =
        names.iter().map(|name| line("witnesses", name, MAX_NAME_LEN)).collect::<Result<_, _>>()?;
    if names.len() < 2 || names.iter().collect::<HashSet<_>>().len() < names.len() {
        let messages = ["要有两位见证人，名字不能重复", "Enter two different witnesses"];
        return Err(invalid_field("witnesses", "too_short", messages));
    }
    Ok(names)
}

/// Parses an enum from its string form.
pub fn parse_enum<T: TextEnum>(field: &'static str, text: &str) -> Result<T, Refusal> {
    T::parse(text).ok_or(refuse_choice(field, text))
}

/// Returns the error for a value that is not one of the field's choices.
pub(crate) const fn refuse_choice(field: &'static str, text: &str) -> Refusal {
    fault(field, if text.is_empty() { FieldError::NotChosen } else { FieldError::Unknown })
}

pub(crate) fn require_future(
    field: &'static str,
    at: Timestamp,
    now: Timestamp,
) -> Result<(), Refusal> {
    if at > now { Ok(()) } else { Err(fault(field, FieldError::Past)) }
}

/// Validates a login and converts it to lower case. It has 3 to 40 characters: letters and digits
/// of any script, and `. _ -`.
pub fn login(text: &str) -> Result<String, Refusal> {
    // Sign-in compares the login as typed, so hidden characters are refused instead of removed.
    if text.trim().chars().any(is_hidden) {
        return Err(fault("login", FieldError::Characters));
    }

    let text = line("login", text, 40)?.to_lowercase();
    if text.chars().count() < 3 {
        return Err(fault("login", FieldError::Short));
    }
    if !text.chars().all(|c| c.is_alphanumeric() || matches!(c, '.' | '_' | '-')) {
        return Err(fault("login", FieldError::Characters));
    }
    Ok(text)
}

/// Validates a mobile number. Accepts the same formats as the roll import.
pub fn phone(text: &str) -> Result<String, Refusal> {
    yepiao_assembly::roll_import::typed::mobile(text).ok_or(fault("phone", FieldError::NoMobile))
}

/// Validates an optional number that needs no SMS code, so it may be a landline or abroad.
pub(crate) fn contact_phone(
    text: Option<&Zeroizing<String>>,
) -> Result<Option<Zeroizing<String>>, Refusal> {
    let Some(text) = text.filter(|text| !is_blank(text)) else { return Ok(None) };
    let number = yepiao_assembly::roll_import::typed::callable(text)
        .ok_or(fault("phone", FieldError::NoPhone))?;
    Ok(Some(Zeroizing::new(number)))
}

/// Refuses a whole address that names more than one flat.
pub(crate) fn check_one_flat(field: &'static str, text: &str) -> Result<(), Refusal> {
    if yepiao_assembly::spelling::address::names_several_flats(text) {
        return Err(fault(field, FieldError::SeveralFlats));
    }
    Ok(())
}

/// Validates names of buildings: at most 200, each of at most 40 characters. Removes duplicates and
/// keeps the order.
pub fn buildings(names: &[String]) -> Result<Vec<String>, Refusal> {
    if names.len() > 200 {
        return Err(fault("buildings", FieldError::Long));
    }

    let mut unique_names: Vec<String> = Vec::with_capacity(names.len());
    for name in names {
        // An empty name is allowed, because the roll of a community with only one building often
        // has no building name.
        let name = if name.is_empty() { String::new() } else { line("buildings", name, 40)? };
        if !unique_names.contains(&name) {
            unique_names.push(name);
        }
    }
    Ok(unique_names)
}

/// Gives a field error the JSON pointer of an array element. Other refusals are unchanged.
pub(crate) fn attach_json_pointer(pointer: String, refusal: Refusal) -> Error {
    match refusal {
        Refusal::Field { reason, .. } => Error::field(pointer, reason.code(), reason.messages()),
        other => other.into(),
    }
}

/// Like [`line()`], for a nested field, which needs a JSON pointer.
pub(crate) fn line_at(pointer: String, text: &str, max_len: usize) -> Result<String> {
    line("", text, max_len).map_err(|refusal| attach_json_pointer(pointer, refusal))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_login_is_lowercased_and_deceptive_characters_are_refused() {
        assert_eq!(login(" Wang.Ming ").unwrap(), "wang.ming");
        assert_eq!(login("王书记").unwrap(), "王书记");
        for (text, reason) in [
            ("", FieldError::Empty),
            ("ab", FieldError::Short),
            ("a b c", FieldError::Characters),
            ("wang\u{202e}gnim", FieldError::Characters),
            ("wang\u{200b}ming", FieldError::Characters),
        ] {
            assert_eq!(login(text), Err(fault("login", reason)), "{text:?}");
        }
        assert_eq!(login(&"x".repeat(41)), Err(fault("login", FieldError::Long)));
    }

    #[test]
    fn a_phone_field_accepts_exactly_one_mobile_number() {
        for valid in
            ["+86 138-0431-2345", "8613804312345", "008613804312345", "１３８０４３１２３４５"]
        {
            assert_eq!(phone(valid).unwrap(), "13804312345");
        }
        for (typed, normalised) in [
            ("+852 9123 4567", "0085291234567"),
            ("00853-66123456", "0085366123456"),
            ("+886 0912345678", "00886912345678"),
        ] {
            assert_eq!(phone(typed).unwrap(), normalised);
        }
        for invalid in [
            "",
            "1380431234",
            "23804312345",
            "0431-88881234",
            "13804312345/13804312346",
            "138043123456",
        ] {
            assert!(phone(invalid).is_err(), "{invalid}");
        }
    }
}
