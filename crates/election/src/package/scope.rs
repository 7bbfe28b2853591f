//! A poll's scope (表决范围): the buildings and stairwells whose owners may vote (吉林省物业管理条例 98).

use serde::{Deserialize, Serialize};

use crate::outcome::Subject;
use crate::roll::UnitAddress;

/// A building or stairwell, spelled as on the roll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Part {
    /// The building (楼栋).
    pub building: String,
    /// The stairwell (单元), or `None` for the whole building.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stair: Option<String>,
}

impl Part {
    /// Whether the unit lies in this part.
    pub fn covers(&self, unit: &UnitAddress) -> bool {
        self.building == unit.building
            && self.stair.as_ref().is_none_or(|stair| *stair == unit.stair)
    }

    /// Returns a label such as `3栋` or `3栋2单元`, adding the suffixes if the roll omits them.
    /// Certificates contain this text, so it must never change.
    pub fn label(&self) -> String {
        let with_word = |name: &str, word: &str| {
            if name.ends_with(|last: char| last.is_ascii_alphanumeric()) {
                format!("{name}{word}")
            } else {
                name.to_owned()
            }
        };
        let stair = self.stair.as_deref().map(|stair| with_word(stair, "单元"));
        format!("{}{}", with_word(&self.building, "栋"), stair.unwrap_or_default())
    }

    /// Whether a unit could belong to both parts.
    pub(super) fn overlaps(&self, other: &Self) -> bool {
        self.building == other.building
            && (self.stair.is_none() || other.stair.is_none() || self.stair == other.stair)
    }
}

/// Whether the unit is in scope. An empty scope covers the whole community.
pub fn extent_covers(scope: &[Part], unit: &UnitAddress) -> bool {
    scope.is_empty() || scope.iter().any(|part| part.covers(unit))
}

/// Joins the parts' labels, as in `3栋、5栋2单元`.
pub fn extent_label(scope: &[Part]) -> String {
    scope.iter().map(Part::label).collect::<Vec<_>>().join("、")
}

/// Whether part of the community may decide this subject alone. Decisions on the committee, the
/// property company and either set of rules bind every owner, so everyone gets a vote.
pub const fn may_have_extent(subject: Subject) -> bool {
    !matches!(
        subject,
        Subject::Committee
            | Subject::PropertyCompany
            | Subject::RulesOfProcedure
            | Subject::ManagementRules
    )
}
