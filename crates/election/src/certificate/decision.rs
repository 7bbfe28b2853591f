//! A certificate and the results of its items.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use super::content::{
    Candidate, CommitteeResult, Head, MatterResult, OptionTotals, Sentence, TurnoutByChannel,
};
use crate::channels::turnout::Participation;
use crate::outcome::{ChoiceReading, Majority, Readings, Subject};
use crate::package::Part;
use crate::roll;

/// The payload of a certificate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Decision {
    /// The election's fingerprint φ.
    pub phi: String,
    /// The poll's uuid.
    pub uuid: String,
    /// Name of the log.
    pub origin: String,
    /// SHA-256 of every file of the record by its name, except certificate, README and manifest.
    pub files: BTreeMap<String, Digest>,
    /// SHA-256 of `rules.toml`.
    pub rules: Digest,
    /// The poll's scope from the package. Empty if the whole community votes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub extent: Vec<Part>,
    /// The size of the electorate, with and without parking spaces.
    pub roll: roll::Totals,
    /// The turnout by channel.
    pub participation: Participation,
    /// The outcome of each item, in the order of the package.
    pub items: Vec<DecisionItem>,
    /// The closing checkpoint that the trustees signed. It covers the log up to the paper tally
    /// sheet (protocol.md Part I, 7).
    pub checkpoint: Head,
}

/// The result of an agenda item. `type` is `committee`, `matter` or `choice`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum DecisionItem {
    /// An election.
    Committee(CommitteeResult),
    /// A proposal.
    Matter(MatterResult),
    /// A choice between several options.
    Choice(ChoiceResult),
}

/// The result of a multiple-choice item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChoiceResult {
    /// The title from the package.
    pub title: String,
    /// One of the nine subjects in Article 278 of the Civil Code.
    pub subject: Subject,
    /// The majority that an option needs to win.
    pub majority: Majority,
    /// The turnout by channel.
    pub turnout: TurnoutByChannel,
    /// The options in the published order, followed by "none of these" and "abstain". Names are as
    /// shown on the ballot.
    pub options: Vec<OptionTotals>,
    /// The outcome under the rule set's treatment of blank and invalid ballots, and under the
    /// alternative.
    pub readings: Readings<ChoiceReading>,
    /// The winning option under the rule set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub winner: Option<Candidate>,
    /// The options that go to a run-off under the rule set, in the published order.
    pub run_off: Vec<Candidate>,
    /// Sentences stating whether the quorum was met, the outcome and the votes for each option.
    pub sentences: Vec<Sentence>,
}

impl DecisionItem {
    /// The title from the package.
    pub fn title(&self) -> &str {
        match self {
            Self::Committee(result) => &result.title,
            Self::Matter(result) => &result.title,
            Self::Choice(result) => &result.title,
        }
    }

    /// The turnout by channel.
    pub const fn turnout(&self) -> TurnoutByChannel {
        match self {
            Self::Committee(result) => result.turnout,
            Self::Matter(result) => result.turnout,
            Self::Choice(result) => result.turnout,
        }
    }

    /// The votes for each candidate or answer.
    pub fn options(&self) -> &[OptionTotals] {
        match self {
            Self::Committee(result) => &result.options,
            Self::Matter(result) => &result.options,
            Self::Choice(result) => &result.options,
        }
    }

    /// The outcome in words.
    pub fn sentences(&self) -> &[Sentence] {
        match self {
            Self::Committee(result) => &result.sentences,
            Self::Matter(result) => &result.sentences,
            Self::Choice(result) => &result.sentences,
        }
    }

    pub(super) const fn sentences_mut(&mut self) -> &mut Vec<Sentence> {
        match self {
            Self::Committee(result) => &mut result.sentences,
            Self::Matter(result) => &mut result.sentences,
            Self::Choice(result) => &mut result.sentences,
        }
    }
}
