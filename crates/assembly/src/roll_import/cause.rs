//! Groups the rows that need review by cause, so that 780 rows without an ID number raise one
//! question instead of 780.

use std::collections::BTreeMap;

use yepiao_crypto::hash::Digest;

use super::code::{RowCode, RowPosition, Waiting};
use super::decision::Action;
use super::doubt::Topic;
use super::estate::{HIDDEN_NUMBER, WordMeaning};
use super::field::Field;
use super::preview::Preview;
use super::value::{owner, surname};

/// A group of rows that need review for the same reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cause {
    /// A stable id for the cause, which reveals nothing about the rows' contents.
    pub id: String,
    /// The reason code shared by the rows.
    pub code: RowCode,
    /// The affected column, if any.
    pub column: Option<Field>,
    /// The word shared by the affected cells, such as `空置`, or empty if they differ.
    pub word: String,
    /// The rows, sorted.
    pub rows: Vec<RowPosition>,
}

impl Cause {
    /// Derives a word's meaning from a bulk decision, if it can be reused for later files.
    pub fn word_meaning(&self, actions: &[Action]) -> Option<WordMeaning> {
        let meaning = match (self.code, actions) {
            (RowCode::ColumnUnknown, [Action::Fix { column, text }])
                if Some(*column) == self.column =>
            {
                text.clone()
            }
            (RowCode::IdMissing, [Action::Confirm { .. }]) if self.word == HIDDEN_NUMBER => {
                String::new()
            }
            _ => return None,
        };

        // Words are stored in clear, and a name or a sentence may have slipped into the column.
        let is_word = |text: &str| {
            text.chars().count() <= 12 && !(self.rows.len() == 1 && surname::is_full_name(text))
        };
        (is_word(&self.word) && meaning.chars().count() <= 12).then_some(WordMeaning {
            column: self.column?,
            word: self.word.clone(),
            meaning,
        })
    }
}

/// Code, column, word and topic.
type Key<'w> = (RowCode, Option<Field>, &'w str, Option<Topic>);

impl Waiting {
    /// Rows with the same key share an answer. The key includes unrecognised words, but not names
    /// or numbers, which differ in every row.
    fn key(&self, topic: Option<Topic>) -> Key<'_> {
        let word = match (self.code, self.column) {
            (RowCode::ColumnUnknown, Some(_)) => self.found.trim(),
            (RowCode::OwnerPlaceholder, _) if self.is_outdated() || owner::is_word(&self.found) => {
                self.found.trim()
            }
            (RowCode::IdMissing, _) if self.found == HIDDEN_NUMBER => HIDDEN_NUMBER,
            _ => "",
        };

        // The question is the same, whether the name or a remark says that the owner has died.
        let column = self.column.filter(|_| self.code != RowCode::OwnerDeceased);
        let is_about_number = matches!(topic, Some(Topic::OneNumber | Topic::NumberTwice));
        (self.code, if is_about_number { Some(Field::IdNumber) } else { column }, word, topic)
    }
}

fn id((code, column, word, topic): Key<'_>) -> String {
    let topic = topic.map_or_default(|topic| format!(" {topic:?}"));
    let mut id = Digest::of(format!("{code:?} {column:?} {word}{topic}").as_bytes()).to_string();
    id.truncate(16);
    id
}

impl Preview {
    /// The reasons why rows need review, in the best order for resolving them.
    pub fn causes(&self) -> Vec<Cause> {
        let mut causes: BTreeMap<Key<'_>, Vec<RowPosition>> = BTreeMap::new();
        for wait in &self.waiting {
            causes.entry(wait.key(self.topic(wait))).or_default().push(wait.at);
        }

        let cause = |(key, mut rows): (Key<'_>, Vec<RowPosition>)| {
            rows.dedup();
            let (code, column, word, _) = key;
            Cause { id: id(key), code, column, word: word.to_owned(), rows }
        };
        causes.into_iter().map(cause).collect()
    }
}
