//! Tokenises an address into numbers and words, ignoring separators.

use std::ops::Range;

use yepiao_election::roll::UnitAddress;

use super::fold::fold;
use super::{numeral, place};

/// The meaning of a number, given by its suffix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// A phase or zone of the community.
    Part,
    Building,
    Stair,
    Floor,
    Room,
}

/// Longer markers precede their prefixes.
const MARKS: [(Role, &[&str]); 5] = [
    (Role::Part, &["期", "区"]),
    (
        Role::Building,
        &["#号楼", "号楼", "号栋", "号幢", "号座", "#楼", "#栋", "#幢", "楼栋", "栋", "幢", "座"],
    ),
    (
        Role::Stair,
        &["号单元", "#单元", "单元门", "单元", "号门", "号梯", "门洞", "门栋", "门", "梯"],
    ),
    (Role::Floor, &["层", "楼"]),
    (Role::Room, &["号房", "号室", "房间", "室", "号", "房", "户"]),
];
/// Characters used like letters to label a building, stairwell or door.
const STEMS: &str = "甲乙丙丁戊东南西北中左右";
/// Placeholders for an empty field, and filler words before a number.
const FILLERS: [&str; 6] = ["无", "没有", "第", "no", "的", "之"];
/// Words that stand between two addresses.
const CONJUNCTIONS: [&str; 9] = ["和", "与", "及", "跟", "或", "以及", "还有", "原", "现"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Digits,
    Letters,
    Word,
}

#[derive(Debug, Clone)]
pub(super) struct Piece {
    /// The text, with Chinese numerals converted to digits. Only a zone keeps its suffix, to
    /// distinguish 2期 from 2栋.
    pub(super) text: String,
    pub(super) kind: Kind,
    pub(super) role: Option<Role>,
    /// Whether it continues the piece before it, as `001` does in `B001`.
    pub(super) is_joined: bool,
    /// The byte range in the normalised text, including the suffix.
    pub(super) span: Range<usize>,
}

impl Piece {
    /// The text without leading zeros.
    pub(super) fn value(&self) -> &str {
        self.text.trim_start_matches('0')
    }
}

/// Strips a leading marker such as 栋, returning its role and the remaining text.
fn strip_mark(text: &str) -> Option<(Role, &str)> {
    let text = text.trim_start_matches([' ', ')', ']', '】']);
    // F means floor in `15F03`, but may be a door in `15F`.
    if let Some(door) =
        text.strip_prefix('f').filter(|door| door.starts_with(|first: char| first.is_ascii_digit()))
    {
        return Some((Role::Floor, door));
    }
    MARKS.iter().find_map(|(role, marks)| {
        Some((*role, marks.iter().find_map(|mark| text.strip_prefix(mark))?))
    })
}

fn is_numeral(character: char) -> bool {
    numeral::read_numeral(character).is_some()
}

/// Returns the kind of the first piece and the remaining text.
fn take_piece(text: &str) -> Option<(Kind, &str)> {
    let first = text.chars().next()?;
    let following = text.strip_prefix(first)?;
    Some(match first {
        '0'..='9' => (Kind::Digits, text.trim_start_matches(|next: char| next.is_ascii_digit())),
        'a'..='z' => {
            (Kind::Letters, text.trim_start_matches(|next: char| next.is_ascii_lowercase()))
        }
        _ if is_numeral(first) => (Kind::Digits, text.trim_start_matches(is_numeral)),
        _ if STEMS.contains(first)
            && (strip_mark(following).is_some() || !following.starts_with(is_in_word)) =>
        {
            (Kind::Letters, following)
        }
        _ => (Kind::Word, following.trim_start_matches(is_in_word)),
    })
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() && !character.is_ascii() && !is_numeral(character)
}

/// Splits normalised text into raw pieces.
pub(super) fn split(folded: &str) -> Vec<Piece> {
    let offset = |rest: &str| folded.len().saturating_sub(rest.len());
    let mut pieces: Vec<Piece> = Vec::new();
    let mut rest = folded;
    loop {
        let start = rest.trim_start_matches(|character: char| !character.is_alphanumeric());
        let Some((kind, following)) = take_piece(start) else { return pieces };
        let written = start.strip_suffix(following).unwrap_or(start);
        let mark = strip_mark(following).filter(|_| kind != Kind::Word);
        let mut text = numeral::read_number(written).unwrap_or_else(|| written.to_owned());
        if let Some((Role::Part, end)) = mark {
            text.extend(following.strip_suffix(end).and_then(|mark| mark.chars().next_back()));
        }

        let continues =
            |last: &Piece| last.role.is_none() && last.kind != Kind::Word && last.kind != kind;
        let is_joined =
            start.len() == rest.len() && kind != Kind::Word && pieces.last().is_some_and(continues);
        rest = mark.map_or(following, |(_, end)| end);
        let span = offset(start)..offset(rest);
        pieces.push(Piece { text, kind, role: mark.map(|(role, _)| role), is_joined, span });
    }
}

/// Removes fillers, merges the floor into the room and infers roles from position.
pub(super) fn normalise_pieces(mut pieces: Vec<Piece>) -> Vec<Piece> {
    pieces.retain(|piece| {
        piece.is_joined || !(piece.value().is_empty() || FILLERS.contains(&piece.value()))
    });

    let is_plain = |piece: &Piece| {
        piece.kind != Kind::Word && piece.role != Some(Role::Part) && !piece.is_joined
    };
    if let [.., building, stair, floor, room] = pieces.as_mut_slice()
        && [&*building, &*stair, &*floor, &*room].into_iter().all(is_plain)
        && (room.text.len() <= 2 || repeats_floor(room, floor))
    {
        floor.role = floor.role.or(Some(Role::Floor));
    }
    merge_floor(&mut pieces);

    if let Some((_, front)) = pieces.split_last_mut() {
        for piece in front.iter_mut().filter(|piece| piece.role == Some(Role::Room)) {
            piece.role = None;
        }
    }

    if let [.., building, stair, room] = pieces.as_mut_slice()
        && [&*building, &*stair, &*room].into_iter().all(is_plain)
    {
        building.role = building.role.or(Some(Role::Building));
        stair.role = stair.role.or(Some(Role::Stair));
    }
    pieces
}

fn repeats_floor(room: &Piece, floor: &Piece) -> bool {
    room.value().strip_prefix(floor.value()).is_some_and(|door| door.len() == 2)
}

/// Merges `5楼501` and `5楼1号` into `501`. In `3楼2单元501`, `3楼` is the building.
fn merge_floor(pieces: &mut Vec<Piece>) {
    let Some((room, front)) = pieces.split_last_mut() else { return };
    let Some(position) = front.iter().rposition(|piece| piece.role == Some(Role::Floor)) else {
        return;
    };
    let is_before_room = position.saturating_add(1) == front.len();
    let Some(floor) = front.get_mut(position) else { return };

    if is_before_room && room.kind == Kind::Digits && room.value().len() <= 2 {
        room.text = format!("{}{:0>2}", floor.value(), room.value());
    }
    if repeats_floor(room, floor) && (is_before_room || position > 0) {
        if is_before_room {
            room.span.start = floor.span.start;
        }
        pieces.remove(position);
    } else if is_before_room && room.kind == Kind::Letters {
        floor.role = None;
        room.is_joined = true;
    } else if position == 0 {
        floor.role = Some(Role::Building);
    }
}

/// Rewrites an address as the English screens show it, so `building 3, flat 501` becomes `3栋 501`.
fn translate_english_labels(folded: &str) -> String {
    let mut text = String::new();
    let mut pending_suffix: Option<&str> = None;
    for chunk in folded.split_inclusive([' ', ',']) {
        match chunk.trim_end_matches([' ', ',']) {
            "building" => pending_suffix = Some("栋 "),
            "stairwell" => pending_suffix = Some("单元 "),
            "flat" => pending_suffix = Some(" "),
            "" => text.push_str(chunk),
            word => match pending_suffix.take() {
                Some(suffix) => text.extend([word, suffix]),
                None => text.push_str(chunk),
            },
        }
    }
    text
}

/// Like [`split`], but skips any leading street and community name.
fn split_without_community(text: &str) -> Vec<Piece> {
    let text = translate_english_labels(&fold(text));
    let suffixes = place::COMMUNITY_SUFFIXES.iter().filter(|end| **end != "苑");
    let rests = suffixes.filter_map(|end| text.rsplit_once(end)).map(|(_, rest)| rest);
    split(rests.min_by_key(|rest| rest.len()).unwrap_or(&text))
}

/// Whether a second address follows the first, as in `3-1-201和5-1-401`. The other readers would
/// take the first for a street address, and drop it. A merged flat such as `101、102` is one address.
pub fn names_several_flats(text: &str) -> bool {
    let text = translate_english_labels(&fold(text));
    let pieces = split(&text);

    let is_door =
        |piece: &Piece| piece.kind == Kind::Digits && matches!(piece.role, None | Some(Role::Room));
    let is_room = |piece: &Piece| is_door(piece) && (3..=4).contains(&piece.value().len());
    let may_precede_room = |piece: &Piece| match piece.role {
        Some(role) => matches!(role, Role::Building | Role::Stair | Role::Floor),
        None => piece.kind == Kind::Digits,
    };
    let starts_address = |piece: &Piece| {
        piece.role == Some(Role::Building)
            || (piece.kind == Kind::Digits && piece.value().len() <= 2)
    };

    let first_end = pieces.iter().enumerate().position(|(index, piece)| {
        let previous = index.checked_sub(1).and_then(|before| pieces.get(before));
        let next = pieces.get(index.saturating_add(1));
        let is_in_list = text.get(piece.span.end..).is_some_and(|rest| rest.starts_with('、'));

        next.is_some_and(|next| CONJUNCTIONS.contains(&next.value()))
            || (is_room(piece) && (is_in_list || previous.is_some_and(may_precede_room)))
    });
    first_end.is_some_and(|end| {
        let rest = pieces.iter().skip(end.saturating_add(1));
        rest.skip_while(|piece| !starts_address(piece)).skip(1).any(is_door)
    })
}

/// The pieces of an address in one text.
pub(super) fn read(text: &str) -> Vec<Piece> {
    normalise_pieces(split_without_community(text))
}

/// The pieces of an address, however it is spread over the three fields.
pub(super) fn read_address(UnitAddress { building, stair, room }: &UnitAddress) -> Vec<Piece> {
    let [mut building, mut stair, room] =
        [building, stair, room].map(|text| split_without_community(text));
    if let [only] = building.as_mut_slice()
        && only.role == Some(Role::Floor)
    {
        only.role = Some(Role::Building);
    }

    // People fill in each field, and then write the whole address as the room.
    let repeats = |field: &[Piece]| {
        matches!(
            (field, room.first()),
            ([only], Some(first)) if only.value() == first.value()
        )
    };
    let names = |role| room.len() > 1 && room.first().is_some_and(|first| first.role == Some(role));
    if repeats(&building)
        && (room.iter().filter(|piece| !piece.is_joined).count() > 2 || names(Role::Building))
    {
        building.clear();
        stair.clear();
    } else if repeats(&stair)
        && (names(Role::Stair)
            || matches!(
                room.as_slice(),
                [first, last] if first.role.is_none() && last.text.len() > 2
            ))
    {
        stair.clear();
    }

    normalise_pieces([building, stair, room].concat())
}

/// Formats an address in the form that roll import parses most reliably: `3栋2单元501`.
pub(super) fn write(pieces: &[Piece]) -> String {
    let mut text = String::new();
    for piece in pieces {
        if piece.kind != Kind::Word
            && !piece.is_joined
            && text.ends_with(|last: char| last.is_ascii_alphanumeric() || STEMS.contains(last))
        {
            text.push('-');
        }
        text.push_str(if piece.is_joined { &piece.text } else { piece.value() });
        text.push_str(match piece.role {
            Some(Role::Building) => "栋",
            Some(Role::Stair) => "单元",
            Some(Role::Floor) => "楼",
            Some(Role::Part | Role::Room) | None => "",
        });
    }
    text.to_uppercase()
}

/// Whether a space separates two numbers, as in `1 101`, so that removing it would change the room.
/// `5 0 1` counts as one number.
pub(super) fn is_space_separated(text: &str) -> bool {
    let text = fold(text);
    let is_digit = |character: char| character.is_ascii_digit() || is_numeral(character);
    let words = text.trim_end().trim_end_matches(['室', '号', '房']).split_whitespace();
    words.clone().any(|word| word.chars().count() > 1)
        && words
            .clone()
            .zip(words.skip(1))
            .any(|(left, right)| left.ends_with(is_digit) && right.starts_with(is_digit))
}
