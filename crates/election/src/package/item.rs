//! The items of a poll.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::outcome::Committee;
use crate::rules::{Formation, Rules};

/// A committee election (民法典 278 (3)).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CommitteeItem {
    /// The question as the ballot prints it.
    pub title: String,
    /// The full text, or empty.
    pub text: String,
    /// The whole committee, or seats that became vacant.
    pub scope: Scope,
    /// Seats to fill.
    pub seats: u16,
    /// The maximum number of alternates (候补).
    pub alternates: u16,
    /// The voting method.
    pub vote: CommitteeVote,
    /// The candidates, in published order.
    pub candidates: Vec<Candidate>,
}

/// Whether an election fills the whole committee or only vacancies (民法典 278 (3)).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// A first election or a new term (换届). The number of seats must be odd (指导规则 31).
    Whole,
    /// A by-election (补选) for any number of vacant seats.
    Vacancies,
}

/// The rule set's `candidate_vote`, as the package writes it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CommitteeVote {
    /// Voters choose up to one candidate per seat.
    UpToSeats,
    /// Voters vote for, vote against or abstain on each candidate.
    Each,
}

/// A candidate's public profile, provided with their consent. It has only the fields that customary
/// nomination forms make public.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Candidate {
    /// The full name (姓名).
    pub name: String,
    /// The building (楼栋), such as `3栋`.
    pub building: String,
    /// The age range (年龄段), such as `60-69`.
    pub age_band: String,
    /// The political affiliation (政治面貌).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub political_status: Option<String>,
    /// The occupation (职业).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub occupation: Option<String>,
    /// A short biography (简历).
    pub resume: String,
    /// The candidate's plans if elected (履职设想).
    pub plans: String,
    /// SHA-256 of the photo's bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub photo: Option<Digest>,
}

impl CommitteeItem {
    /// The rules by which the totals of this item are decided.
    pub fn committee(&self, rules: &Rules, formation: Formation) -> Committee {
        let bounds = rules.seats.value;
        let minimum = if self.seats < bounds.min { bounds.small_seats } else { bounds.min };
        let least = match self.scope {
            Scope::Whole => formation.count_needed(minimum, self.seats),
            Scope::Vacancies => 1,
        };
        Committee {
            seats: usize::from(self.seats),
            least: usize::from(least),
            alternates: usize::from(self.alternates),
            ranking: rules.ranking.value,
            blank: rules.blank_or_invalid.value,
        }
    }
}
