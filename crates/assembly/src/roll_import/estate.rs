//! What is known about an estate before a file is read.

use super::field::Field;
use super::value::width::tight;

/// The word that stands for all ID numbers that a file hides on purpose.
pub const HIDDEN_NUMBER: &str = "****";

/// What people said about earlier files, and what the stored roll shows.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Estate {
    /// The meanings of words. If a word appears twice, the later entry wins.
    pub words: Vec<WordMeaning>,
    /// Whether the roll names its buildings by parts. A file about one part then does so too.
    pub has_parts: bool,
}

/// What a word in a column means: `110` as a use is `住宅`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WordMeaning {
    /// [`Field::Use`] or [`Field::Developer`]; [`Field::IdNumber`] to accept [`HIDDEN_NUMBER`].
    pub column: Field,
    /// The word in the file.
    pub word: String,
    /// The text that is read instead.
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
