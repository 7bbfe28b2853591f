//! Sorts candidates by the strokes of their names, 姓氏笔画.
//!
//! The custom, as 《GB 13000.1 字符集汉字字序（笔画序）规范》 (GF 3003-1999) orders characters and
//! as notices apply it to names:
//! 1. the first character of the surname: fewer strokes first; then stroke by stroke in the order
//!    of writing, 横竖撇点折; then the main form of a stroke before its side form (横 before 提, 竖
//!    before 竖钩, 点 before 捺);
//! 2. a single surname before a compound one 复姓 that begins with the same character, then the
//!    second character of the compound one;
//! 3. the shorter given name first, then its characters, each as in 1.
//!
//! The data do not cover everything: the further rules of the standard between characters of the
//! same strokes (forms of 折, structure 左右/上下/包围: 土 and 士, 田 and 由), characters of which
//! only the number of strokes is known, unknown characters, and people of the same name. These
//! cases are not decided here. Candidates who cannot be ordered are returned as one [`Group`] with
//! its [`Doubt`]; the preparatory group decides on record or draws lots.
//!
//! Data: `sequences.tsv`, `counts.tsv`, made by `tests/tools/stroke-data` from sources named there;
//! their sequences were taken only where three sources agree.

use std::collections::{BTreeMap, HashMap};
use std::sync::OnceLock;

use super::name::Name;

static SEQUENCES: &str = include_str!("sequences.tsv");
static COUNTS: &str = include_str!("counts.tsv");

/// The strokes of a character.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Strokes {
    count: usize,
    /// The stroke sequence in the notation of `sequences.tsv`, if known.
    sequence: Option<&'static str>,
}

fn stroke_table() -> &'static HashMap<char, Strokes> {
    static TABLE: OnceLock<HashMap<char, Strokes>> = OnceLock::new();
    TABLE.get_or_init(|| {
        let lines = |text: &'static str| {
            text.lines()
                .filter(|line| !line.starts_with('#'))
                .filter_map(|line| line.split_once('\t'))
        };

        let counted = lines(COUNTS).flat_map(|(count, characters)| {
            let count = count.parse().unwrap_or_default();
            characters.chars().map(move |character| (character, Strokes { count, sequence: None }))
        });
        let written = lines(SEQUENCES).flat_map(|(characters, sequence)| {
            characters.chars().map(move |character| {
                (character, Strokes { count: sequence.len(), sequence: Some(sequence) })
            })
        });

        counted.chain(written).collect()
    })
}

/// Why candidates in one group cannot be ordered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Doubt {
    /// The character is not in the stroke tables.
    UnknownCharacter(char),
    /// Only this character's stroke count is known, and another character has the same count.
    UnknownSequence(char),
    /// Two different characters have the same strokes.
    SameStrokes(char),
    /// The same name.
    SameName,
}

/// One candidate, or several who cannot be ordered.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    /// Indices into the input names, ascending.
    pub members: Vec<usize>,
    /// Why they cannot be told apart; `None` for one person alone.
    pub doubt: Option<Doubt>,
}

/// A step in comparing two names: a character, or how many follow.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Part {
    Character(char),
    Length(usize),
}

fn split_name(name: &Name) -> Vec<Part> {
    let mut surname = name.surname.iter().copied().map(Part::Character);
    let mut parts: Vec<Part> = surname.by_ref().take(1).collect();
    parts.push(Part::Length(name.surname.len()));
    parts.extend(surname);
    parts.push(Part::Length(name.given.len()));
    parts.extend(name.given.iter().copied().map(Part::Character));
    parts
}

/// Sorts names by strokes, grouping those whose order cannot be determined.
pub fn by_strokes(names: &[Name]) -> Vec<Group> {
    let names: Vec<(usize, Vec<Part>)> = names.iter().map(split_name).enumerate().collect();
    let mut groups = Vec::new();
    split(&names, 0, &mut groups);
    groups
}

/// Proposes an order for the members of a group, in which any two names that can be compared are
/// in stroke order. A character with missing data follows those that it cannot be compared with,
/// and remaining ties keep the order of `names`.
pub fn propose_order(names: &[Name], group: &Group) -> Vec<usize> {
    let members: Vec<(usize, Vec<Part>)> = group
        .members
        .iter()
        .filter_map(|position| Some((*position, split_name(names.get(*position)?))))
        .collect();

    let mut sorted: Vec<&(usize, Vec<Part>)> = members.iter().collect();
    sorted.sort_by_cached_key(|(_, name)| {
        let keys = name.iter().enumerate().map(|(depth, part)| {
            // Names that begin alike stay together, so that their next parts are compared.
            let first_alike =
                members.iter().position(|(_, other)| other.get(..=depth) == name.get(..=depth));
            (proposal_key(*part), first_alike)
        });
        keys.collect::<Vec<_>>()
    });
    sorted.into_iter().map(|(position, _)| *position).collect()
}

fn proposal_key(part: Part) -> Key {
    let strokes = match part {
        Part::Length(number) => return Key { number, ..Key::default() },
        Part::Character(character) => stroke_table().get(&character).copied(),
    };
    match strokes {
        Some(Strokes { count, sequence: Some(sequence) }) => Key::of_strokes(count, sequence),
        Some(Strokes { count, sequence: None }) => {
            Key { number: count, kinds: vec![u8::MAX], forms: Vec::new() }
        }
        None => Key { number: usize::MAX, ..Key::default() },
    }
}

/// Sorts `names`, whose parts before `depth` are equal.
fn split(names: &[(usize, Vec<Part>)], depth: usize, groups: &mut Vec<Group>) {
    let in_doubt = |doubt| group(names, doubt);

    let deeper = depth.saturating_add(1);
    let (Some((_, first)), true) = (names.first(), names.len() > 1) else {
        groups.extend((!names.is_empty()).then(|| in_doubt(Doubt::SameName)));
        return;
    };
    if names.iter().all(|(_, parts)| parts.get(depth) == first.get(depth)) {
        match first.get(depth) {
            Some(_) => split(names, deeper, groups),
            None => groups.push(in_doubt(Doubt::SameName)),
        }
        return;
    }

    // The names match so far, so the next part is either a length in all of them or a character.
    let mut by_key: BTreeMap<Key, Vec<(usize, Vec<Part>)>> = BTreeMap::new();
    for (index, parts) in names {
        let key = match parts.get(depth) {
            Some(Part::Character(character)) => match stroke_table().get(character) {
                Some(strokes) => Key { number: strokes.count, ..Key::default() },
                None => return groups.push(in_doubt(Doubt::UnknownCharacter(*character))),
            },
            Some(Part::Length(length)) => Key { number: *length, ..Key::default() },
            None => Key::default(),
        };
        by_key.entry(key).or_default().push((*index, parts.clone()));
    }

    for same in by_key.into_values() {
        split_sequences(&same, depth, groups);
    }
}

/// Like [`split`], for names with the same stroke count at `depth`.
fn split_sequences(names: &[(usize, Vec<Part>)], depth: usize, groups: &mut Vec<Group>) {
    let mut by_key: BTreeMap<Key, Vec<(usize, Vec<Part>)>> = BTreeMap::new();
    let characters: Vec<char> = names
        .iter()
        .filter_map(|(_, parts)| match parts.get(depth) {
            Some(Part::Character(character)) => Some(*character),
            _ => None,
        })
        .collect();
    let all_same = characters.windows(2).all(|pair| matches!(pair, [a, b] if a == b));
    if all_same {
        return split(names, depth.saturating_add(1), groups);
    }

    for ((index, parts), character) in names.iter().zip(&characters) {
        let Some(sequence) = stroke_table().get(character).and_then(|strokes| strokes.sequence)
        else {
            return groups.push(group(names, Doubt::UnknownSequence(*character)));
        };
        let key = Key::of_strokes(0, sequence);
        by_key.entry(key).or_default().push((*index, parts.clone()));
    }

    for same in by_key.into_values() {
        let mut here = same.iter().filter_map(|(_, parts)| parts.get(depth));
        let first = here.next();
        match (first, here.all(|other| Some(other) == first)) {
            (Some(Part::Character(character)), false) => {
                groups.push(group(&same, Doubt::SameStrokes(*character)));
            }
            _ => split(&same, depth.saturating_add(1), groups),
        }
    }
}

/// A sort key that compares stroke count, then stroke types, then stroke variants.
#[derive(Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    number: usize,
    kinds: Vec<u8>,
    forms: Vec<u8>,
}

impl Key {
    fn of_strokes(number: usize, sequence: &str) -> Self {
        let kinds = sequence.chars().map(stroke_kind).collect();
        Self { number, kinds, forms: sequence.chars().map(stroke_form).collect() }
    }
}

/// The names that cannot be told apart. A single name is never in doubt.
fn group(names: &[(usize, Vec<Part>)], doubt: Doubt) -> Group {
    let mut members: Vec<usize> = names.iter().map(|(index, _)| *index).collect();
    members.sort_unstable();
    let doubt = (members.len() > 1).then_some(doubt);
    Group { members, doubt }
}

/// Ranks a stroke by type: horizontal, vertical, left-falling, dot, turning (横竖撇点折).
const fn stroke_kind(stroke: char) -> u8 {
    match stroke {
        '1' | 't' => 1,
        '2' | 'g' => 2,
        '3' => 3,
        '4' | 'n' => 4,
        _ => 5,
    }
}

/// Ranks the main form of a stroke before its variant.
const fn stroke_form(stroke: char) -> u8 {
    match stroke {
        't' | 'g' | 'n' => 1,
        _ => 0,
    }
}
