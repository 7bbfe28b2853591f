//! The stroke order of a whole ballot, including names that are not written in Chinese.

use super::name::Name;
use super::strokes::{Doubt, Group, by_strokes, propose_order};
use crate::pasted::is_private;

/// The first code point of the CJK blocks. Alphabetic scripts come before it.
const FIRST_CJK: char = '\u{2e80}';

/// Registries write some rare characters with private-use code points.
fn is_chinese(character: char) -> bool {
    (character >= FIRST_CJK && character.is_alphabetic()) || is_private(character)
}

enum SortKey {
    Strokes(Name),
    /// The lower-case letters of a name that has no Chinese characters.
    Letters(String),
}

impl SortKey {
    fn new(name: &str, surname_length: usize) -> Self {
        // A name such as 李大卫 David Lee is sorted by its Chinese half.
        let chinese: String = name.chars().filter(|character| is_chinese(*character)).collect();
        if chinese.is_empty() {
            Self::Letters(name.to_lowercase())
        } else {
            Self::Strokes(Name::new(&chinese, surname_length))
        }
    }
}

/// Sorts candidates, and says which of them staff may reorder. Candidates are identified by their
/// position in the input.
pub struct StrokeOrder {
    keys: Vec<SortKey>,
}

impl StrokeOrder {
    /// Takes each candidate's name and the number of characters in their surname.
    pub fn new<'n>(names: impl Iterator<Item = (&'n str, usize)>) -> Self {
        Self { keys: names.map(|(name, length)| SortKey::new(name, length)).collect() }
    }

    /// Returns the default order: Chinese names by their strokes, then the others alphabetically.
    /// The members of each group are in their proposed order.
    pub fn propose(&self) -> Vec<Group> {
        let mut chinese = Vec::new();
        let mut alphabetic = Vec::new();
        for (position, key) in self.keys.iter().enumerate() {
            match key {
                SortKey::Strokes(name) => chinese.push((name.clone(), position)),
                SortKey::Letters(letters) => alphabetic.push((letters, position)),
            }
        }

        let (names, positions): (Vec<Name>, Vec<usize>) = chinese.into_iter().unzip();
        let chinese_groups = by_strokes(&names).into_iter().map(|group| {
            let indices = propose_order(&names, &group).into_iter();
            let members = indices.filter_map(|index| positions.get(index).copied()).collect();
            Group { members, doubt: group.doubt }
        });

        alphabetic.sort_unstable();
        let namesakes = alphabetic.chunk_by(|(one, _), (other, _)| one == other);
        let alphabetic_groups = namesakes.map(|entries| Group {
            members: entries.iter().map(|(_, position)| *position).collect(),
            doubt: (entries.len() > 1).then_some(Doubt::SameName),
        });

        chinese_groups.chain(alphabetic_groups).collect()
    }

    /// Whether this candidate's name has no Chinese characters.
    pub fn is_alphabetic(&self, position: usize) -> bool {
        matches!(self.keys.get(position), Some(SortKey::Letters(_)))
    }

    /// Whether the strokes leave the order of two different candidates open.
    pub fn can_swap(&self, one: usize, other: usize) -> bool {
        one != other && !self.must_precede(one, other) && !self.must_precede(other, one)
    }

    /// Whether `order` lists everyone once, and keeps any two names that can be compared in stroke
    /// order.
    pub fn allows(&self, order: &[usize]) -> bool {
        let mut sorted = order.to_vec();
        sorted.sort_unstable();
        if !sorted.into_iter().eq(0..self.keys.len()) {
            return false;
        }

        order.iter().enumerate().all(|(place, later)| {
            order.iter().take(place).all(|earlier| !self.must_precede(*later, *earlier))
        })
    }

    fn must_precede(&self, one: usize, other: usize) -> bool {
        let (Some(SortKey::Strokes(one)), Some(SortKey::Strokes(other))) =
            (self.keys.get(one), self.keys.get(other))
        else {
            return false;
        };
        by_strokes(&[one.clone(), other.clone()]).first().is_some_and(|group| group.members == [0])
    }
}
