//! The kinds of decision about the property company, which the law treats as a single subject.

use serde::{Deserialize, Serialize};

/// The template's question about how a company is chosen, without its 是否.
const PLAN_QUESTION: &str = "通过《物业服务企业选聘方案》";
/// Markers that show the text after a template's verb is more than a company name.
const NON_NAME_MARKERS: [&str; 14] =
    ["，", ",", "；", ";", "、", "并", "或", "还是", "聘", "方案", "招标", "新的", "另", "其他"];

/// What the owners have decided about the property company.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CompanyDecision {
    /// Approve a selection procedure without choosing a company.
    Plan,
    /// Dismiss the current company (解聘).
    Dismissal,
    /// Renew the current company's contract (续聘).
    Renewal,
    /// Hire a company (选聘).
    Hire,
    /// Any other decision. Staff must determine the follow-up.
    Other,
}

impl CompanyDecision {
    /// Guesses what a yes to this question means, for items that do not state it. Only the wording
    /// of the templates is recognised.
    pub fn of_question(title: &str) -> Self {
        let question = title.trim_start_matches("是否").trim_start_matches("同意");
        if question == PLAN_QUESTION {
            return Self::Plan;
        }
        let is_name = |rest: &str| !NON_NAME_MARKERS.iter().any(|sign| rest.contains(sign));
        let verbs = [("续聘", Self::Renewal), ("解聘", Self::Dismissal), ("选聘", Self::Hire)];
        let found =
            verbs.into_iter().find(|(verb, _)| question.strip_prefix(verb).is_some_and(is_name));
        found.map_or(Self::Other, |(_, meaning)| meaning)
    }

    /// Whether the decision settles which company will serve the community.
    pub const fn names_company(self) -> bool {
        matches!(self, Self::Renewal | Self::Hire)
    }

    /// Whether the owners still have to choose a company afterwards.
    pub const fn leaves_choice(self) -> bool {
        matches!(self, Self::Plan | Self::Dismissal)
    }
}
