//! Guesses whether a cell holds a flat, a building or another system's record number.

use yepiao_election::roll::UnitAddress;

use super::sheet::BROKEN;
use super::value::width::tight;
use super::value::{part, place, word};

/// The maximum length of a building, stairwell or room. Longer text is not an address.
const MAX_PART_CHARS: usize = 40;
/// A room name this long is treated as a description.
const LONG_ROOM: usize = 20;

/// Whether a building, stairwell or room is too long, or was decoded wrongly.
pub(super) fn is_unreadable(part: &str) -> bool {
    part.chars().count() > MAX_PART_CHARS || part.contains(BROKEN)
}

/// Whether an address is missing or unreadable, or looks like a code, an area or a description.
pub fn is_implausible_address(UnitAddress { building, stair, room }: &UnitAddress) -> bool {
    let is_area = room.split_once('.').is_some_and(|(whole, part)| {
        whole.len() > 1 && [whole, part].iter().all(|own| own.parse::<u32>().is_ok())
    });

    // A program writes these for a part that it lacks.
    let is_null = |part: &str| {
        ["null", "none", "undefined", "nan", "nil"]
            .iter()
            .any(|word| part.eq_ignore_ascii_case(word))
    };

    [building, stair, room]
        .into_iter()
        .any(|part| is_code(part) || is_unreadable(part) || is_null(part))
        || is_area
        || !(1..LONG_ROOM).contains(&room.chars().count())
}

/// The length of the longest run of ASCII letters and digits.
pub(super) fn longest_run(text: &str) -> usize {
    text.split(|character: char| !character.is_ascii_alphanumeric())
        .map(str::len)
        .max()
        .unwrap_or(0)
}

/// Whether the text is a record code, such as the registry's 不动产单元号, and too long for a flat
/// number.
pub(super) fn is_code(text: &str) -> bool {
    text.len() >= 10 && {
        let text = tight(text);
        longest_run(&text) >= 10
            || (text.is_ascii() && text.bytes().filter(u8::is_ascii_alphanumeric).count() >= 16)
    }
}

/// Whether a heading suggests record codes rather than flat numbers.
pub(super) fn is_record_heading(heading: &str) -> bool {
    ["编", "代码", "户号", "房屋号"].iter().any(|word| heading.contains(word))
        && !word::is_villa(heading)
}

/// Whether the text is a flat number that includes the floor, such as `501` or `1202室`.
pub(super) fn is_room_number(text: &str) -> bool {
    let room = place::room(text);
    (3..=4).contains(&room.len()) && room.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses a full address into building, stairwell and room. Rejects dates, phone numbers and codes,
/// which also contain dashes.
pub(super) fn read_flat(text: &str) -> Option<[String; 3]> {
    let divided = place::address(text).or_else(|| place::address(&part::split(text)?.1));
    let flat = divided.or_else(|| Some(split_street_address(text)?.1))?;
    let [building, stair, room] = &flat;
    let has_short_parts =
        longest_run(building) <= 3 && longest_run(stair) <= 2 && longest_run(room) <= 5;
    (has_short_parts && (room.len() >= 3 || !text.is_ascii())).then_some(flat)
}

/// Splits an address with no building suffix into the street or community name and the flat, as in
/// `湖光路88弄12号501室` or `翠湖天地3-2-501`.
pub(super) fn split_street_address(text: &str) -> Option<(String, [String; 3])> {
    let text = place::room(text);
    let front = text
        .trim_end_matches(|character: char| character.is_ascii_alphanumeric() || character == '-');
    let rest = text.strip_prefix(front)?.trim_start_matches('-');
    let (name, flat) = if rest.contains('-') {
        (front, place::address(rest)?)
    } else {
        let (front, stair) = front.strip_suffix("单元").map_or((front, ""), place::split_number);
        let (name, building) = place::split_number(front.strip_suffix('号')?);
        (name, [place::building(building), place::stair(stair), rest.to_owned()])
    };

    let [building, _, room] = &flat;
    let is_certain = !front.is_empty()
        && !building.is_empty()
        && is_room_number(room)
        && word::purpose_of_title(name).is_none();
    is_certain.then(|| (name.to_owned(), flat))
}

/// Parses the building and stairwell at the end of text such as `湖光路8号3号楼2单元`.
pub(super) fn read_building(text: &str) -> Option<[String; 2]> {
    let text = tight(text);
    let (_, building, rest) = place::building_in(&text)?;
    (rest.is_empty() || (rest.ends_with("单元") && rest.chars().count() <= 4))
        .then(|| [building, place::stair(rest)])
}
