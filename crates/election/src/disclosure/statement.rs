//! The facts as a record of version 4 states them: one object, with every field.

use serde::{Deserialize, Serialize};

use super::{Addendum, EarlyEnd, Facts, PlaceWarning};
use crate::head_counts::InHeadCounts;
use crate::json::JsonFault;

/// [`Facts`] together with the fields that their own JSON, which older records use, leaves out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Statement {
    #[serde(flatten)]
    facts: Facts,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    addenda: Vec<Addendum>,
    #[serde(skip_serializing_if = "Option::is_none")]
    early_end: Option<EarlyEnd>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    place_warnings: Vec<PlaceWarning>,
}

impl From<Facts> for Statement {
    fn from(mut facts: Facts) -> Self {
        Self {
            addenda: std::mem::take(&mut facts.addenda),
            early_end: facts.early_end.take(),
            place_warnings: std::mem::take(&mut facts.place_warnings),
            facts,
        }
    }
}

impl From<Statement> for Facts {
    fn from(Statement { facts, addenda, early_end, place_warnings }: Statement) -> Self {
        Self { addenda, early_end, place_warnings, ..facts }
    }
}

impl Facts {
    /// Returns the same facts with an area of 1 for each voter.
    pub(crate) fn with_unit_areas(&self) -> Result<Self, JsonFault> {
        let counts = InHeadCounts::<Statement>::of(&Statement::from(self.clone()))?;
        Ok(counts.into_unit_areas().into())
    }
}
