//! The fields of a certificate. Areas are in units of 0.01 m², and positions are zero-based.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::channels::turnout::Participation;
use crate::outcome::{CommitteeReading, Majority, MatterReading, Readings, Subject, Turnout};
use crate::roll;
use crate::weight::Weight;

/// The payload of a certificate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Certificate {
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
    /// The size of the electorate, with and without parking spaces.
    pub roll: roll::Totals,
    /// The turnout by channel.
    pub participation: Participation,
    /// The outcome of each item, in the order of the package.
    pub items: Vec<ItemResult>,
    /// The closing checkpoint that the trustees signed. It covers the log up to the paper tally
    /// sheet (protocol.md Part I, 7).
    pub checkpoint: Head,
}

/// A log checkpoint.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Head {
    /// The number of leaves.
    pub size: u64,
    /// The Merkle root.
    pub root: Digest,
}

/// The result of an agenda item. `type` is `committee` or `matter`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
pub enum ItemResult {
    /// An election.
    Committee(CommitteeResult),
    /// A proposal.
    Matter(MatterResult),
}

/// An item's turnout by channel. Assisted ballots are decrypted together with the other electronic
/// ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurnoutByChannel {
    /// The turnout from the decrypted electronic ballots.
    pub electronic: Turnout,
    /// The turnout from the paper tally sheet.
    pub paper: Turnout,
    /// The sum of both channels.
    pub both: Turnout,
}

/// Votes for one answer by channel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OptionTotals {
    /// `favour`, `against`, `abstain`, or the name of a candidate or option as shown on the ballot.
    pub name: String,
    /// The decrypted electronic votes.
    pub electronic: Weight,
    /// The votes on the paper tally sheet.
    pub paper: Weight,
    /// The sum of both channels.
    pub both: Weight,
}

/// A sentence of the result. The Chinese one is the one that is announced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sentence {
    /// Chinese.
    pub zh: String,
    /// English.
    pub en: String,
}

/// The result of a proposal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MatterResult {
    /// The title from the package.
    pub title: String,
    /// One of the nine subjects in Article 278 of the Civil Code.
    pub subject: Subject,
    /// The majority that it needs.
    pub majority: Majority,
    /// The turnout by channel.
    pub turnout: TurnoutByChannel,
    /// The votes for, votes against and abstentions, in that order.
    pub options: [OptionTotals; 3],
    /// The outcome under the rule set's treatment of blank and invalid ballots, and under the
    /// alternative.
    pub readings: Readings<MatterReading>,
    /// Sentences stating whether the quorum was met and what the outcome is.
    pub sentences: Vec<Sentence>,
}

/// The result of a committee election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitteeResult {
    /// The title from the package.
    pub title: String,
    /// Seats to fill.
    pub seats: usize,
    /// The minimum number of members needed to form a committee.
    pub least: usize,
    /// The number of seats for alternates.
    pub alternate_places: usize,
    /// Whether each candidate had a separate for/against/abstain question.
    pub each: bool,
    /// The turnout by channel.
    pub turnout: TurnoutByChannel,
    /// Votes in favour of each candidate, in the published order.
    pub options: Vec<OptionTotals>,
    /// The outcome under the rule set's treatment of blank and invalid ballots, and under the
    /// alternative. Candidates are identified by their position in the published order.
    pub readings: Readings<CommitteeReading>,
    /// The candidates who won a seat outright, in rank order.
    pub elected: Vec<Candidate>,
    /// The confirmed alternates, in rank order.
    pub alternates: Vec<Candidate>,
    /// Sentences stating whether the quorum was met, the overall outcome and each candidate's
    /// outcome, in the published order.
    pub sentences: Vec<Sentence>,
}

/// A candidate, or an option in a multiple-choice item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Candidate {
    /// Position in the published order.
    pub position: usize,
    /// The name shown on the ballot.
    pub name: String,
}
