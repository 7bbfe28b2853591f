//! Extra details about a row under review, beyond its [`Waiting`], for asking one clear question
//! and offering only answers that work.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::code::{RowCode, RowPosition, Waiting};
use super::draft::Owner;
use super::field::Field;
use super::preview::Preview;

/// A more specific reason within a [`RowCode`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Topic {
    /// The file marks the row as outdated.
    Outdated,
    /// The row's address does not look like a flat's.
    OddPlace,
    /// Several owners have one ID number between them.
    OneNumber,
    /// The same ID number appears under different names.
    NumberTwice,
    /// A comma or ampersand may be part of a name in Latin letters.
    NameComma,
    /// A line break may fall within a name.
    NameLines,
    /// A name contains a picture, which may stand for a rare character.
    NamePicture,
}

/// Details of the problems found while parsing a row.
#[derive(Clone, PartialEq, Eq, Default)]
#[cfg_attr(not(feature = "service"), allow(dead_code, reason = "only the service asks questions"))]
pub(super) struct Doubts {
    /// Codes that can be confirmed in other rows, but not in this one.
    pub(super) unconfirmable: Vec<RowCode>,
    /// The ID number, if the row has only one for several owners.
    pub(super) lone_number: Option<String>,
    /// An ID number that also appears under another name.
    pub(super) disputed_number: Option<String>,
    /// An alternative parse of the name cell.
    pub(super) other_names: Vec<String>,
    /// Why the name may have been misread.
    pub(super) name_topic: Option<Topic>,
    /// Whether the unit's rows would count as co-owners if their areas matched.
    pub(super) only_areas_differ: bool,
    pub(super) has_unusual_address: bool,
    /// The name and ID cells, masked as in [`Waiting::found`], if the row itself needs review.
    pub(super) written: Option<[String; 2]>,
}

/// A row that needs review or is blocked by one that does.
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
        self.open_rows.get(&at)
    }

    /// The specific reason for review, if the code covers several.
    pub fn topic(&self, wait: &Waiting) -> Option<Topic> {
        let doubts = &self.open_row(wait.at)?.doubts;

        match wait.code {
            _ if wait.is_outdated() => Some(Topic::Outdated),
            RowCode::UnitMissing if doubts.has_unusual_address => Some(Topic::OddPlace),
            RowCode::TwoOwnersUnclear if doubts.name_topic.is_some() => doubts.name_topic,
            RowCode::TwoOwnersUnclear if doubts.lone_number.is_some() => Some(Topic::OneNumber),
            RowCode::TwoOwnersUnclear if doubts.disputed_number.is_some() => {
                Some(Topic::NumberTwice)
            }
            _ => None,
        }
    }
}
