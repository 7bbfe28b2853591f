//! Finds phone, ID and bank card numbers in text, with any separators. Dates, amounts and lists of
//! rooms are ignored.

use std::ops::Range;

use super::fold::fold;
use super::{numeral, phone};
use crate::message::phone::takes_sms;

/// The minimum length of a landline number without its area code.
const LOCAL_DIGITS: usize = 7;
const MOBILE_DIGITS: usize = 11;
/// The length of the longest number searched for.
const MAX_DIGITS: usize = 19;
/// A seven- or eight-digit number counts as a phone number only if it closely follows one of these
/// words.
const CUES: [&str; 8] = ["电话", "座机", "固话", "致电", "联系", "拨", "打", "tel"];

/// A run of digits.
struct Group {
    digits: String,
    span: Range<usize>,
    /// Whether it is part of a date or of a figure with decimals or thousands.
    is_figure: bool,
}

/// A number in a text.
pub(super) struct FoundNumber {
    pub(super) digits: String,
    pub(super) span: Range<usize>,
}

fn read_digit(character: char) -> Option<u32> {
    let position = |numeral| {
        let mut numerals = "零一二三四五六七八九".chars().zip(0..);
        numerals.find(|(known, _)| *known == numeral).map(|(_, value)| value)
    };
    character.to_digit(10).or_else(|| position(numeral::read_numeral(character)?))
}

fn gap<'t>(text: &'t str, left: &Group, right: &Group) -> &'t str {
    text.get(left.span.end..right.span.start).unwrap_or_default()
}

fn is_date(text: &str, year: &Group, month: &Group, day: &Group) -> bool {
    let is_within = |group: &Group, len: usize, most: u32| {
        group.digits.len() <= len
            && group.digits.parse().is_ok_and(|value| (1..=most).contains(&value))
    };
    matches!(year.digits.as_bytes(), [b'1', b'9', _, _] | [b'2', b'0', _, _])
        && is_within(month, 2, 12)
        && is_within(day, 2, 31)
        && matches!(
            (gap(text, year, month), gap(text, month, day)),
            ("-", "-") | (".", ".") | ("/", "/")
        )
}

/// Matches amounts such as `1,300,000.50` and `89.56`.
fn is_amount(text: &str) -> bool {
    let (whole, decimals) = text.split_once('.').unwrap_or((text, ""));
    let is_grouped = |(first, rest): (&str, &str)| {
        first.len() <= 3 && rest.split(',').all(|group| group.len() == 3)
    };
    decimals.len() <= 2 && whole.split_once(',').map_or(!decimals.is_empty(), is_grouped)
}

fn list_groups(text: &str) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    let mut was_ascii = false;
    for (at, character) in text.char_indices() {
        let Some(digit) = read_digit(character).and_then(|digit| char::from_digit(digit, 10))
        else {
            continue;
        };
        let end = at.saturating_add(character.len_utf8());
        match groups
            .last_mut()
            .filter(|last| last.span.end == at && was_ascii == character.is_ascii())
        {
            Some(last) => {
                last.digits.push(digit);
                last.span.end = end;
            }
            None => groups.push(Group { digits: digit.into(), span: at..end, is_figure: false }),
        }
        was_ascii = character.is_ascii();
    }

    let dates = groups
        .windows(3)
        .filter(|run| matches!(run, [year, month, day] if is_date(text, year, month, day)));
    let amounts = groups.chunk_by(|left, right| matches!(gap(text, left, right), "." | ","));
    let amounts = amounts.filter(|run| text.get(span_of(run)).is_some_and(is_amount));
    let figures: Vec<Range<usize>> = dates.chain(amounts).map(span_of).collect();
    for group in &mut groups {
        group.is_figure = figures.iter().any(|figure| figure.contains(&group.span.start));
    }
    groups
}

fn span_of(groups: &[Group]) -> Range<usize> {
    groups.first().map_or(0, |first| first.span.start)
        ..groups.last().map_or(0, |last| last.span.end)
}

/// Matches rooms such as `501`, `0501` and `1302`, but not mobile prefixes (130 to 199).
pub(super) fn is_room_number(digits: &str) -> bool {
    let is_usual = |number: u32| {
        (1..=60).contains(&number.div_euclid(100)) && (1..=20).contains(&number.rem_euclid(100))
    };
    (3..=4).contains(&digits.len()) && digits.parse().is_ok_and(is_usual)
}

/// Whether the groups look like a list of rooms, floors or amounts rather than one number.
fn is_list(groups: &[Group], following: &str) -> bool {
    let values: Option<Vec<u64>> = groups
        .iter()
        .map(|group| group.digits.parse().ok().filter(|_| !group.digits.starts_with('0')))
        .collect();
    let is_series = values.is_some_and(|values| {
        values.iter().all(|value| value.is_multiple_of(100))
            || (values.len() > 3 && values.is_sorted_by(|lower, higher| lower < higher))
    });
    let is_rooms = groups.iter().all(|group| is_room_number(&group.digits));
    (groups.len() > 1 && (is_series || is_rooms))
        || following.trim_start().starts_with(['元', '㎡'])
}

/// Whether these groups are one number. `front` and `following` are the text around them.
fn is_number(groups: &[Group], digits: &str, front: &str, following: &str) -> bool {
    if groups.len() == 1 && digits.len() >= MOBILE_DIGITS {
        return true;
    }

    let has_code = groups.first().is_some_and(|first| {
        ["86", "086", "0086"].iter().any(|code| first.digits.starts_with(code))
    });
    let national =
        if has_code { digits.trim_start_matches('0').trim_start_matches("86") } else { digits };
    let lens: Vec<usize> = groups.iter().map(|group| group.digits.len()).collect();
    if takes_sms(national)
        && matches!(lens.as_slice(), [.., 3, 4, 4] | [.., 3, 8] | [.., 7, 4] | [_, 11])
    {
        return true;
    }

    // Check this after mobile numbers, because `601，199 0001 0002` starts like a grouped amount.
    if groups.iter().any(|group| group.is_figure) {
        return false;
    }

    let area_len = match national.trim_start_matches('0').as_bytes() {
        [b'1', b'0', ..] | [b'2', ..] => 2,
        _ => 3,
    };
    let local_len = national
        .strip_prefix('0')
        .or(has_code.then_some(national))
        .and_then(|rest| rest.len().checked_sub(area_len));
    let is_divided_at_area = has_code
        || lens.len() == 1
        || lens.first().is_some_and(|len| len.saturating_sub(1) == area_len);
    let is_fixed =
        matches!(local_len, Some(7 | 8)) && is_divided_at_area && !national.starts_with("00");

    let has_cue = || {
        let near: String =
            front.chars().rev().take(6).collect::<Vec<_>>().into_iter().rev().collect();
        CUES.iter().any(|cue| near.contains(cue))
    };
    let is_local = matches!(lens.as_slice(), [7 | 8] | [3 | 4, 4])
        && !digits.starts_with(['0', '1'])
        && !digits.starts_with("20")
        && has_cue();

    let is_regional = phone::regional(digits).is_some() && matches!(lens.as_slice(), [3 | 5, ..]);
    let is_id = matches!(lens.as_slice(), [6, 8, 3 | 4] | [6, 4, 4, 3 | 4] | [6, 4, 2, 2, 3 | 4])
        && matches!(digits.get(6..8), Some("19" | "20"));
    let is_card =
        matches!(lens.as_slice(), [4, 4, 4, 4] | [4, 4, 4, 4, 3]) && digits.starts_with("62");

    (takes_sms(national) || is_fixed || is_local || is_regional || is_id || is_card)
        && !is_list(groups, following)
}

/// Whether two numbers match, ignoring country and area codes.
pub(super) fn is_same_number(one: &str, other: &str) -> bool {
    one.len().min(other.len()) >= LOCAL_DIGITS && (one.ends_with(other) || other.ends_with(one))
}

/// The longest number that begins with the first group, and how many groups it takes.
fn take_number(text: &str, groups: &[Group], known: &[String]) -> Option<(usize, FoundNumber)> {
    let mut digits = String::new();
    let mut longest = None;
    for (count, group) in (1..).zip(groups) {
        digits.push_str(&group.digits);
        if count > 1 && digits.len() > MAX_DIGITS {
            break;
        }

        let taken = groups.get(..count)?;
        let span = span_of(taken);
        let front = text.get(..span.start)?;
        let following = text.get(span.end..)?;
        let is_known =
            digits.len() >= LOCAL_DIGITS && known.iter().any(|number| number.ends_with(&digits));
        if is_known || is_number(taken, &digits, front, following) {
            let has_open_bracket =
                text.get(span.clone())?.split('(').next().is_some_and(|first| first.contains(')'));
            let is_opener =
                |character: char| character == '+' || (character == '(' && has_open_bracket);
            let start = front.trim_end_matches(is_opener).len();
            let end = span
                .end
                .saturating_add(usize::from(digits.len() == 17 && following.starts_with('x')));
            longest = Some((count, FoundNumber { digits: digits.clone(), span: start..end }));
        }
    }
    longest
}

/// Finds numbers in normalised text. The `known` numbers match even if they look like something
/// else.
pub(super) fn find_numbers(text: &str, known: &[String]) -> Vec<FoundNumber> {
    let is_linked = |left: &Group, right: &Group| {
        let signs = gap(text, left, right).replace(' ', "");
        signs.chars().count() <= 3
            && !signs.contains(|character: char| {
                character.is_alphanumeric() || character == ':' || character == '%'
            })
    };

    let groups = list_groups(text);
    let mut found = Vec::new();
    for mut rest in groups.chunk_by(is_linked) {
        while !rest.is_empty() {
            let (count, number) = take_number(text, rest, known).unzip();
            found.extend(number);
            rest = rest.get(count.unwrap_or(1)..).unwrap_or_default();
        }
    }
    found
}

/// The first number in a text that can get an SMS, digits only.
pub fn find_mobile(text: &str) -> Option<String> {
    let to_mobile = |number: FoundNumber| {
        phone::phones(&number.digits).0.into_iter().find(|number| takes_sms(number))
    };
    find_numbers(&fold(text), &[]).into_iter().find_map(to_mobile)
}
