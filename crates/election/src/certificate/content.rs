//! The fields of a certificate. Areas are in units of 0.01 m², and positions are zero-based.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::outcome::{CommitteeReading, Majority, MatterReading, Readings, Subject, Turnout};
use crate::weight::Weight;

/// A log checkpoint.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Head {
    /// The number of leaves.
    pub size: u64,
    /// The Merkle root.
    pub root: Digest,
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
