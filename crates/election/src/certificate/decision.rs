//! The certificate of a package in either version.

use std::collections::BTreeMap;

use serde::Serialize;
use yepiao_crypto::hash::Digest;

use super::content::{
    Candidate, Certificate, CommitteeResult, Head, ItemResult, MatterResult, OptionTotals,
    Sentence, TurnoutByChannel,
};
use crate::channels::turnout::Participation;
use crate::outcome::{ChoiceReading, Majority, Readings, Subject};
use crate::package::Part;
use crate::roll;

/// The payload of a certificate. Without a choice and an extent it has the same bytes as a
/// [`Certificate`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Decision {
    /// φ of the election.
    pub phi: String,
    /// The poll's uuid.
    pub uuid: String,
    /// Name of the log.
    pub origin: String,
    /// SHA-256 of every file of the record by its name, except certificate, README and manifest.
    pub files: BTreeMap<String, Digest>,
    /// SHA-256 of `rules.toml`.
    pub rules: Digest,
    /// As the package has it; empty for the whole estate.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub extent: Vec<Part>,
    /// Who could vote, under both readings of the parking rule.
    pub roll: roll::Totals,
    /// Who took part, by channel.
    pub participation: Participation,
    /// The outcome of each item, in the order of the package.
    pub items: Vec<DecisionItem>,
    /// The log at the close: up to the sheet of the paper ballots, as the trustees signed it
    /// (protocol.md Part I, 7).
    pub checkpoint: Head,
}

/// An item decided. `type` is `committee`, `matter` or `choice`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum DecisionItem {
    /// An election.
    Committee(CommitteeResult),
    /// A matter.
    Matter(MatterResult),
    /// One of several offers.
    Choice(ChoiceResult),
}

/// A choice decided.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ChoiceResult {
    /// As the package has it.
    pub title: String,
    /// Which of the nine.
    pub subject: Subject,
    /// The majority that an offer needs.
    pub majority: Majority,
    /// The ballots.
    pub turnout: TurnoutByChannel,
    /// The offers in the published order, 都不同意 and 弃权, named as on the ballot.
    pub options: Vec<OptionTotals>,
    /// The outcome by the rule set's reading of blank and invalid ballots, and by the other
    /// reading.
    pub readings: Readings<ChoiceReading>,
    /// The offer that won by the rule set's reading.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub winner: Option<Candidate>,
    /// The offers of a run-off by the rule set's reading, in the published order.
    pub run_off: Vec<Candidate>,
    /// Whether enough took part, the outcome, and the votes for each offer.
    pub sentences: Vec<Sentence>,
}

impl Decision {
    /// The same as a [`Certificate`]; `None` if it has a choice or an extent.
    pub fn to_certificate(&self) -> Option<Certificate> {
        let Self {
            phi,
            uuid,
            origin,
            files,
            rules,
            extent,
            roll,
            participation,
            items,
            checkpoint,
        } = self.clone();
        let convert = |item| match item {
            DecisionItem::Committee(result) => Some(ItemResult::Committee(result)),
            DecisionItem::Matter(result) => Some(ItemResult::Matter(result)),
            DecisionItem::Choice(_) => None,
        };
        let items = items.into_iter().map(convert).collect::<Option<_>>()?;
        extent.is_empty().then_some(Certificate {
            phi,
            uuid,
            origin,
            files,
            rules,
            roll,
            participation,
            items,
            checkpoint,
        })
    }
}

impl DecisionItem {
    /// As the package has it.
    pub fn title(&self) -> &str {
        match self {
            Self::Committee(result) => &result.title,
            Self::Matter(result) => &result.title,
            Self::Choice(result) => &result.title,
        }
    }

    /// The ballots.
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

impl From<Certificate> for Decision {
    fn from(
        Certificate {
            phi,
            uuid,
            origin,
            files,
            rules,
            roll,
            participation,
            items,
            checkpoint
        }: Certificate,
    ) -> Self {
        let items = items.into_iter().map(DecisionItem::from).collect();
        Self {
            phi,
            uuid,
            origin,
            files,
            rules,
            extent: Vec::new(),
            roll,
            participation,
            items,
            checkpoint,
        }
    }
}

impl From<ItemResult> for DecisionItem {
    fn from(result: ItemResult) -> Self {
        match result {
            ItemResult::Committee(result) => Self::Committee(result),
            ItemResult::Matter(result) => Self::Matter(result),
        }
    }
}
