//! A question in a consultation.

use serde::{Deserialize, Serialize};

use super::count::{Answer, Line, Totals, add_up};
use crate::outcome::OutcomeFault;

/// A question with fixed options.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Question {
    pub text: String,
    pub options: Vec<String>,
    /// Whether an owner may choose more than one option. Only a survey has such questions.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub allows_several: bool,
}

impl Question {
    /// The label shown beside the totals, which can add up to more than the number of respondents.
    pub fn label(&self) -> String {
        format!("{}{}", self.text, if self.allows_several { "（可多选）" } else { "" })
    }

    /// Joins the labels of the chosen options. Returns `None` if the question was skipped.
    pub fn name_choices(&self, answer: &Answer) -> Option<String> {
        let chosen = answer.options().iter().filter_map(|option| self.options.get(*option));
        let names: Vec<&str> = chosen.map(String::as_str).collect();
        (!names.is_empty()).then(|| names.join("；"))
    }
}

/// Totals the counted responses. `areas` has the area of each voter on the roll.
pub fn count(
    questions: &[Question],
    areas: &[u64],
    lines: &[Line<'_>],
) -> Result<Totals, OutcomeFault> {
    add_up(questions.iter().map(|question| question.options.len()), areas, lines)
}
