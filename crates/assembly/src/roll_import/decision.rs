//! People's decisions about rows. They are stored beside the file and applied again at every
//! preview.

use std::collections::BTreeMap;
use std::fmt;

use serde::{Deserialize, Serialize};

use super::code::{RowCode, RowPosition, Waiting};
use super::draft::Draft;
use super::field::Field;
use super::layout::Layout;

/// A decision about one row of one file.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// The row.
    #[serde(flatten)]
    pub at: RowPosition,
    /// What to do with it.
    #[serde(flatten)]
    pub action: Action,
}

/// The placeholder name for an unknown owner.
pub const UNKNOWN_OWNER: &str = "待查";

impl Decision {
    /// The decisions that accept a row as a flat whose owner is unknown.
    pub fn mark_owner_unknown(at: RowPosition) -> [Self; 4] {
        let actions = [
            Action::Fix { column: Field::Name, text: UNKNOWN_OWNER.into() },
            Action::Confirm { code: RowCode::OwnerPlaceholder },
            Action::Fix { column: Field::IdNumber, text: String::new() },
            Action::Confirm { code: RowCode::IdMissing },
        ];
        actions.map(|action| Self { at, action })
    }
}

/// The decision about a row.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "action", rename_all = "snake_case")]
pub enum Action {
    /// Use this text instead of the cell's.
    Fix {
        /// The column.
        column: Field,
        /// The new text; it is checked like that of the file.
        text: String,
    },
    /// Exclude the row from the roll.
    LeaveOut,
    /// The row is right and stays unchanged.
    Confirm {
        /// The warning to override.
        code: RowCode,
    },
}

/// Omits the corrected text, which may be an ID number.
impl fmt::Debug for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Fix { column, .. } => write!(f, "Fix({column:?})"),
            Self::LeaveOut => f.write_str("LeaveOut"),
            Self::Confirm { code } => write!(f, "Confirm({code:?})"),
        }
    }
}

/// Decisions by row.
pub(super) struct DecisionsByRow<'a> {
    all: &'a [Decision],
    by_row: BTreeMap<RowPosition, Vec<&'a Action>>,
}

impl<'a> DecisionsByRow<'a> {
    pub(super) fn new(all: &'a [Decision]) -> Self {
        let mut by_row: BTreeMap<RowPosition, Vec<&Action>> = BTreeMap::new();
        for decision in all {
            by_row.entry(decision.at).or_default().push(&decision.action);
        }
        Self { all, by_row }
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    fn of(&self, at: RowPosition) -> impl Iterator<Item = &'a Action> + '_ {
        self.by_row.get(&at).into_iter().flatten().copied()
    }

    pub(super) fn leaves_out(&self, at: RowPosition) -> bool {
        self.of(at).any(|action| *action == Action::LeaveOut)
    }

    pub(super) fn fixes(&self, at: RowPosition) -> Vec<(Field, &'a str)> {
        let fixes = self.of(at).filter_map(|action| match action {
            Action::Fix { column, text } => Some((*column, text.as_str())),
            _ => None,
        });
        fixes.collect()
    }

    pub(super) fn confirmed(&self, at: RowPosition) -> Vec<RowCode> {
        let codes = self.of(at).filter_map(|action| match action {
            Action::Confirm { code } if code.may_be_confirmed() => Some(*code),
            _ => None,
        });
        codes.collect()
    }

    /// The rows that have decisions, each with the codes that a confirmation was used for.
    pub(super) fn list_used(&self, drafts: &[Draft]) -> BTreeMap<RowPosition, Vec<RowCode>> {
        let decided = drafts.iter().filter(|draft| self.by_row.contains_key(&draft.at));
        decided.map(|draft| (draft.at, draft.used.clone())).collect()
    }

    pub(super) fn unused(
        &self,
        used: &BTreeMap<RowPosition, Vec<RowCode>>,
        left_out: &[RowPosition],
        waiting: &[Waiting],
        layouts: &[Layout],
    ) -> Vec<usize> {
        let is_used = |decision: &Decision| match &decision.action {
            Action::LeaveOut => left_out.binary_search(&decision.at).is_ok(),
            Action::Fix { .. } => used.contains_key(&decision.at),
            Action::Confirm { code: RowCode::ColumnUnknown }
                if !used.contains_key(&decision.at) =>
            {
                let heading =
                    layouts.get(decision.at.table).map(|layout| layout.heading_line.unwrap_or(1));
                heading == Some(decision.at.line)
                    && !waiting.iter().any(|wait| wait.at == decision.at)
            }
            Action::Confirm { code } => {
                used.get(&decision.at).is_some_and(|codes| codes.contains(code))
            }
        };
        let unused = self.all.iter().enumerate().filter(|(_, decision)| !is_used(decision));
        unused.map(|(position, _)| position).collect()
    }
}
