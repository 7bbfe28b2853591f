//! Finds and redacts a person's name, flat and phone number in text, however they are spelt.

use std::ops::Range;

use yepiao_election::roll::UnitAddress;

use super::fold::{fold, list_folded};
use super::name;
use super::phone_search::{find_numbers, is_room_number, is_same_number};
use super::pieces::{self, Kind, Piece, Role};

/// The replacement for a redacted detail.
const HIDDEN: &str = "***";
/// Generic words used instead of a name or next to one. Longer words precede their substrings.
const GENERIC_WORDS: [&str; 28] = [
    "不愿透露姓名",
    "不便透露",
    "不方便",
    "业委会",
    "物业",
    "本小区",
    "一位",
    "一名",
    "一个",
    "全体",
    "热心",
    "普通",
    "匿名",
    "小区",
    "业主",
    "住户",
    "居民",
    "邻居",
    "群众",
    "租户",
    "本人",
    "代表",
    "家属",
    "保密",
    "某某",
    "某",
    "的",
    "们",
];
const TITLES: [&str; 6] = ["先生", "女士", "小姐", "阿姨", "师傅", "老师"];
/// A number followed by one of these is a quantity, not a room.
const UNITS: [&str; 22] = [
    "元", "块", "万", "平", "㎡", "m", "米", "年", "月", "日", "天", "个", "人", "票", "次", "度",
    "条", "张", "份", "路", "%", "多",
];
/// Ordinary words that happen to start with one of [`UNITS`].
const UNIT_LOOKALIKES: [&str; 12] = [
    "平时", "平常", "天花", "天天", "天台", "天然", "年年", "日常", "日夜", "多次", "多年", "万一",
];
/// The maximum number of pieces in an address.
const MAX_PIECES: usize = 8;
/// The minimum length of a handle. Shorter ones would match unrelated words.
const MIN_HANDLE_LEN: usize = 5;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    Name,
    Flat,
    /// The person's own phone number, or another way to reach them.
    Contact,
    /// Any other phone number, or the number of a card.
    OtherNumber,
}

/// The personal details to search for. The default finds only [`Detail::OtherNumber`].
#[derive(Default)]
pub struct Person {
    names: Vec<String>,
    flats: Vec<Vec<Piece>>,
    numbers: Vec<String>,
    /// Email addresses and chat handles.
    handles: Vec<String>,
}

impl Person {
    /// Adds one or more names, ignoring generic words such as 业主.
    pub fn add_name(&mut self, typed: &str) {
        for part in fold(typed).split(['、', ',', ';', '/', '&', '(', ')']) {
            let words: Vec<&str> = part
                .split(|character: char| !character.is_alphanumeric())
                .filter(|word| !word.is_empty())
                .collect();
            let whole =
                GENERIC_WORDS.iter().fold(name::to_key(part), |rest, word| rest.replace(word, " "));

            let mut names: Vec<String> = whole.split(' ').map(str::to_owned).collect();
            names.extend(
                TITLES.iter().filter_map(|title| whole.strip_suffix(title)).map(str::to_owned),
            );
            if part.is_ascii() {
                names.push(words.iter().rev().copied().collect());
            } else {
                names.extend(list_inner_names(&whole, &words).into_iter().map(str::to_owned));
            }

            // Ignore single characters, which match too many words, and descriptions such as 3栋业主.
            let is_place = |name: &str| {
                pieces::split(name)
                    .first()
                    .is_some_and(|piece| piece.role.is_some() && piece.kind == Kind::Digits)
            };
            names.retain(|name| {
                name.chars().count() > 1
                    && !is_place(name)
                    && !name
                        .contains(|character: char| character.is_ascii_digit() || character == '*')
            });
            self.names.extend(names);
        }
    }

    /// Adds one flat or several, as typed.
    pub fn add_typed_flat(&mut self, typed: &str) {
        self.flats.push(pieces::read(typed));
        if typed.contains(['、', '，', ',', '和', '；']) {
            self.flats.extend(typed.split(['、', '，', ',', '和', '；']).map(pieces::read));
        }
    }

    pub fn add_flat(&mut self, unit: &UnitAddress) {
        self.flats.push(pieces::read_address(unit));
    }

    /// Adds the numbers in a text as the person's own.
    pub fn add_numbers(&mut self, text: &str) {
        self.numbers.extend(find_numbers(&fold(text), &[]).into_iter().map(|number| number.digits));
    }

    /// Adds the person's contact details.
    pub fn add_contact(&mut self, typed: &str) {
        self.add_numbers(typed);
        let typed = fold(typed);
        self.numbers.push(typed.chars().filter(char::is_ascii_digit).collect());

        let words = typed
            .split(|character: char| !character.is_ascii_graphic() || ":,;/()".contains(character))
            .chain([typed.as_str()]);
        let is_handle = |key: &String| {
            key.chars().count() >= MIN_HANDLE_LEN && key.contains(char::is_alphabetic)
        };
        self.handles.extend(words.map(name::to_key).filter(is_handle));
    }

    /// Finds details in normalised text, with their byte ranges.
    fn find_in_folded(&self, text: &str) -> Vec<(Detail, Range<usize>)> {
        let mut found = Vec::new();
        for (detail, keys) in [(Detail::Name, &self.names), (Detail::Contact, &self.handles)] {
            found.extend(
                keys.iter().flat_map(|key| find_word(text, key)).map(|span| (detail, span)),
            );
        }

        let numbers = find_numbers(text, &self.numbers);
        let mut all = pieces::split(text);
        let is_in_number =
            |piece: &Piece| numbers.iter().any(|number| number.span.contains(&piece.span.start));
        all.retain(|piece| !is_in_number(piece) && !matches!(piece.text.as_str(), "第" | "的"));
        let flat_spans = self.flats.iter().flat_map(|flat| find_flat(text, &all, flat));
        found.extend(flat_spans.map(|span| (Detail::Flat, span)));

        for number in numbers {
            let is_own = self.numbers.iter().any(|own| is_same_number(own, &number.digits));
            found.push((if is_own { Detail::Contact } else { Detail::OtherNumber }, number.span));
        }
        found
    }

    /// Finds details and their byte ranges, in text order. Ranges may overlap.
    pub fn find_in(&self, text: &str) -> Vec<(Detail, Range<usize>)> {
        // Map each character's offset in the normalised text to its offset in `text`.
        let mut folded = String::new();
        let mut offsets = Vec::new();
        for (at, character) in list_folded(text) {
            // A full stop would become a decimal point.
            let is_full_stop = text.get(at..).is_some_and(|rest| rest.starts_with('。'));
            offsets.push((folded.len(), at));
            folded.push(if is_full_stop { '。' } else { character });
        }

        let to_original = |at: usize| {
            offsets
                .get(offsets.partition_point(|(own, _)| *own < at))
                .map_or(text.len(), |(_, at)| *at)
        };

        let found = self.find_in_folded(&folded).into_iter();
        let mut found: Vec<_> = found
            .map(|(detail, span)| (detail, to_original(span.start)..to_original(span.end)))
            .collect();
        found.sort_by_key(|(_, span)| span.start);
        found
    }

    /// Replaces each detail with `***`.
    pub fn hide_in(&self, text: &str) -> String {
        let mut hidden = String::with_capacity(text.len());
        let mut done = 0;
        for (_, span) in self.find_in(text) {
            hidden.push_str(text.get(done..span.start).unwrap_or_default());
            if span.start > done || hidden.is_empty() {
                hidden.push_str(HIDDEN);
            }
            done = done.max(span.end);
        }
        hidden.push_str(text.get(done..).unwrap_or_default());
        hidden
    }
}

/// Extracts the individual names from input such as `阿依古丽·买买提`, `李明 王芳`, `李明和王芳` or `601室杜春生`.
fn list_inner_names<'t>(whole: &'t str, words: &[&'t str]) -> Vec<&'t str> {
    let is_long = |word: &str| word.chars().count() > 1;
    let are_all_long = words.iter().all(|word| is_long(word));
    let mut names = words.to_vec();
    names.retain(|word| (are_all_long || word.chars().count() > 2) && whole.contains(*word));

    if let Some((first, second)) = whole
        .split_once(['和', '与', '及'])
        .filter(|(first, second)| is_long(first) && is_long(second))
    {
        names.extend([first, second]);
    }

    if whole.contains(|character: char| character.is_ascii_digit()) {
        let beside_numbers =
            whole.split(|character: char| character.is_ascii_digit() || character == ' ');
        names.extend(beside_numbers.map(|rest| {
            rest.trim_start_matches(|character: char| {
                "栋幢座号楼单元门层室房户".contains(character)
            })
        }));
    }
    names
}

/// Finds occurrences of `key`, allowing spaces and dots between its characters.
fn find_word(text: &str, key: &str) -> Vec<Range<usize>> {
    let is_between = |symbol: char| !symbol.is_alphanumeric() && !",。;:!?、\"“”".contains(symbol);
    let is_letter = |symbol: char| symbol.is_ascii_alphabetic();
    let find_at = |start: usize| {
        let (front, mut rest) = text.split_at_checked(start)?;
        for character in key.chars() {
            rest = rest
                .strip_prefix(character)
                .or_else(|| rest.trim_start_matches(is_between).strip_prefix(character))?;
        }
        // The name Li must not match inside `lift`.
        let is_in_word = (key.starts_with(is_letter) && front.ends_with(is_letter))
            || (key.ends_with(is_letter) && rest.starts_with(is_letter));
        (!is_in_word).then(|| start..text.len().saturating_sub(rest.len()))
    };

    text.char_indices()
        .filter(|(_, character)| key.starts_with(*character))
        .filter_map(|(start, _)| find_at(start))
        .collect()
}

fn gap<'t>(text: &'t str, left: &Piece, right: &Piece) -> &'t str {
    text.get(left.span.end..right.span.start).unwrap_or_default()
}

/// Whether `left` and `right` could be consecutive parts of one address.
fn is_linked(text: &str, left: &Piece, right: &Piece) -> bool {
    let signs = gap(text, left, right).trim();
    let is_whole = is_room_number(&left.text) && !matches!(left.role, Some(Role::Building));
    !is_whole
        && signs.chars().count() <= 2
        && !signs.contains(['。', ';', ':', '!', '?'])
        && (signs != "," || left.role.is_some())
}

/// Whether `short` is a subsequence of `long` with no conflicting roles.
fn is_within(short: &[Piece], long: &[Piece]) -> bool {
    let mut rest = long.iter();
    let is_same = |one: &Piece, other: &Piece| {
        one.value() == other.value()
            && one.role.zip(other.role).is_none_or(|(one, other)| one == other)
    };
    short.iter().all(|piece| rest.any(|other| is_same(piece, other)))
}

/// Whether a number without a mark is a quantity, part of a longer figure, or one of a list of
/// rooms.
fn is_unrelated_number(
    text: &str,
    before: Option<&Piece>,
    room: &Piece,
    after: Option<&Piece>,
    is_alone: bool,
) -> bool {
    let following = text.get(room.span.end..).unwrap_or_default().trim_start();
    let is_listed = |left: &Piece, right: &Piece, other: &Piece| {
        is_room_number(&other.text)
            && matches!(gap(text, left, right).trim(), "" | "、" | "," | "/" | "-" | "~")
    };
    let has_more_digits = after.is_some_and(|next| {
        next.kind == Kind::Digits
            && matches!(gap(text, room, next), "." | "-" | "/")
            && !is_room_number(&next.text)
    });

    let has_unit = UNITS.iter().any(|unit| following.starts_with(unit))
        && !UNIT_LOOKALIKES.iter().any(|word| following.starts_with(word));
    // A full address counts even if a unit of measure follows it.
    let is_quantity = (is_alone || room.value().len() < 3) && has_unit;
    let is_in_list = before.is_some_and(|other| is_listed(other, room, other))
        || after.is_some_and(|other| is_listed(room, other, other));

    has_more_digits || is_quantity || (is_alone && is_in_list)
}

/// Finds mentions of this flat's room that are not preceded by a different building or stairwell.
fn find_flat(text: &str, all: &[Piece], flat: &[Piece]) -> Vec<Range<usize>> {
    // Words after the last number are remarks, as in `601室(租户)`.
    let last_non_word = flat.iter().rposition(|piece| piece.kind != Kind::Word);
    let flat = flat.get(..last_non_word.map_or(0, |last| last.saturating_add(1)));
    let Some((room, front)) = flat.and_then(<[Piece]>::split_last) else { return Vec::new() };
    if !matches!(room.role, None | Some(Role::Room)) {
        return Vec::new();
    }

    let find_at = |end: usize| {
        let (last, earlier) = all.get(..=end)?.split_last()?;
        let mut chain = vec![last.clone()];
        for piece in earlier.iter().rev().take(MAX_PIECES) {
            // The only word allowed in the address is the building's name, which may be joined to
            // earlier text.
            let own_word =
                front.iter().find(|own| own.kind == Kind::Word && piece.text.ends_with(&own.text));
            if (piece.kind == Kind::Word && own_word.is_none())
                || !is_linked(text, piece, chain.first()?)
            {
                break;
            }
            let to_own = |own: &Piece| Piece {
                span: piece.span.end.saturating_sub(own.text.len())..piece.span.end,
                ..own.clone()
            };
            chain.insert(0, own_word.map_or_else(|| piece.clone(), to_own));
        }

        loop {
            let named = pieces::normalise_pieces(chain.clone());
            let (named_room, named_front) = named.split_last()?;
            if named_room.value() != room.value() || !matches!(last.role, None | Some(Role::Room)) {
                return None;
            }
            if is_within(named_front, front) || is_within(front, named_front) {
                // Short rooms such as `1` and `A` match only with their building and stairwell.
                let is_enough = room.value().len() > 2
                    || (!front.is_empty() && named_front.len() >= front.len().min(2));
                let after = all.get(end.saturating_add(1));
                let is_other = last.role.is_none()
                    && is_unrelated_number(text, earlier.last(), last, after, chain.len() == 1);
                return (is_enough && !is_other)
                    .then_some(chain.first()?.span.start..last.span.end);
            }

            // Drop an unrelated leading number, such as the day in `10月18日 3 601`.
            let [first, second, ..] = chain.as_slice() else { return None };
            if matches!(first.role, Some(Role::Building | Role::Stair | Role::Part))
                || (first.role.is_none() && gap(text, first, second) == "-" && chain.len() <= 3)
            {
                return None;
            }
            chain.remove(0);
        }
    };

    (0..all.len()).filter_map(find_at).collect()
}
