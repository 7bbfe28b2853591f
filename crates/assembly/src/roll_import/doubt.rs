//! Extra details about a row under review, beyond its [`Waiting`], for asking one clear question
//! and offering only answers that work.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::code::{RowCode, RowPosition, Waiting};
use super::draft::Owner;
use super::field::Field;
use super::preview::Preview;

/// A question that shares its [`RowCode`] with others, because that list is released and closed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    /// The file says that the row is no longer true.
    Outdated,
    /// The row's address does not look like a flat's.
    OddPlace,
    /// Several owners have one ID number between them.
    OneNumber,
    /// The same ID number appears under different names.
    NumberTwice,
}

/// What reading a row has found out about its doubts.
#[derive(Clone, PartialEq, Eq, Default)]
#[cfg_attr(not(feature = "service"), allow(dead_code, reason = "only the service asks questions"))]
pub(super) struct Doubts {
    /// Codes that can be confirmed in other rows, but not in this one.
    pub(super) firm: Vec<RowCode>,
    /// The only ID number of several owners.
    pub(super) lone_number: Option<String>,
    /// An ID number that another name has too.
    pub(super) disputed_number: Option<String>,
    /// Another way to read the cell of the names.
    pub(super) other_names: Vec<String>,
    /// The rows of the unit could be its co-owners', if they gave one area.
    pub(super) only_areas_differ: bool,
    pub(super) has_odd_place: bool,
    /// The cells of names and ID numbers, masked as in [`Waiting::found`], if the row waits by
    /// itself.
    pub(super) written: Option<[String; 2]>,
}

/// A row that waits or is held.
#[derive(Clone, PartialEq, Eq)]
#[cfg_attr(not(feature = "service"), allow(dead_code, reason = "only the service asks questions"))]
pub(super) struct OpenRow {
    pub(super) owners: Vec<Owner>,
    pub(super) area: Option<u64>,
    pub(super) remarks: String,
    pub(super) doubts: Doubts,
}

/// Omits everything: it holds names and ID numbers.
impl fmt::Debug for OpenRow {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("OpenRow")
    }
}

impl Waiting {
    pub(super) fn is_outdated(&self) -> bool {
        self.code == RowCode::OwnerPlaceholder && self.column == Some(Field::Remark)
    }
}

impl Preview {
    pub(super) fn open_row(&self, at: RowPosition) -> Option<&OpenRow> {
        self.layouts.get(at.table)?.open_rows.get(&at.line)
    }

    /// The question behind a reason, if its code does not tell.
    #[doc(hidden)]
    pub fn topic(&self, wait: &Waiting) -> Option<Topic> {
        let doubts = &self.open_row(wait.at)?.doubts;
        match wait.code {
            _ if wait.is_outdated() => Some(Topic::Outdated),
            RowCode::UnitMissing if doubts.has_odd_place => Some(Topic::OddPlace),
            RowCode::TwoOwnersUnclear if doubts.lone_number.is_some() => Some(Topic::OneNumber),
            RowCode::TwoOwnersUnclear if doubts.disputed_number.is_some() => {
                Some(Topic::NumberTwice)
            }
            _ => None,
        }
    }
}
