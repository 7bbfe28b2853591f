//! Existing knowledge about a community that affects how a file is parsed.

use yepiao_election::roll::UnitAddress;

use super::field::Field;
use super::value::width::tight;

/// The placeholder for any deliberately masked ID number.
pub const HIDDEN_NUMBER: &str = "****";

/// Context from earlier imports and the stored roll.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Estate {
    /// The meanings of words. If a word appears twice, the later entry wins.
    pub words: Vec<WordMeaning>,
    /// The addresses on the roll, whose spelling the file's rows take.
    pub flats: Vec<UnitAddress>,
}

/// A user-defined meaning for a cell value, such as `住宅` for the use code `110`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WordMeaning {
    /// [`Field::Use`] or [`Field::Developer`]; [`Field::IdNumber`] to accept [`HIDDEN_NUMBER`].
    pub column: Field,
    /// The word in the file.
    pub word: String,
    /// The replacement text.
    pub meaning: String,
}

impl Estate {
    pub(super) fn explain(&self, column: Field, text: &str) -> Option<&WordMeaning> {
        self.words
            .iter()
            .rev()
            .find(|known| known.column == column && tight(&known.word) == tight(text))
    }
}
