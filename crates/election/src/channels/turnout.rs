//! Computes `turnout.json`, which gives the turnout by people, area and channel in canonical JSON
//! (RFC 8785).
//!
//! A voter is included if the log has a counted electronic ballot or a `paper` entry for them.

use std::collections::{BTreeMap, HashMap, HashSet};

use serde::{Deserialize, Serialize};
use yepiao_crypto::group::Encoding;

use super::line::{self, Channel, Line};
use crate::credential::CredentialList;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::log::replay::{History, LoggedPaper};
use crate::rules::Identification;
use crate::weight::Weight;

/// The turnout, in people and in units of 0.01 m².
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Participation {
    /// All eligible voters.
    pub entitled: Weight,
    /// The total turnout across all three channels.
    pub took_part: Weight,
    /// Voters who used their own device.
    pub electronic: Weight,
    /// Voters who cast a paper ballot.
    pub paper: Weight,
    /// Voters who cast an assisted ballot.
    pub assisted: Weight,
}

/// Why participation cannot be computed from a log and `ballots.jsonl`.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum TurnoutFault {
    /// An electronic or paper ballot has an unlisted credential.
    #[error("entry {index}: the credential is not listed")]
    NotListed {
        /// The index of the log entry.
        index: u64,
    },
    /// A ballot that counts has no line in `ballots.jsonl`, so its channel is unknown.
    #[error("entry {index}: ballots.jsonl has no line for this ballot")]
    NoLine {
        /// The index of the log entry.
        index: u64,
    },
    /// A voter has both a paper ballot and a counted electronic ballot.
    #[error("entry {index}: the voter has both a counted online ballot and a paper ballot")]
    Twice {
        /// The index of the paper ballot's log entry.
        index: u64,
    },
    /// A total above 2⁵³ − 1.
    #[error("a total exceeds 2^53 − 1")]
    TooLarge,
}

impl Participation {
    /// Computes participation from the log, the lines of `ballots.jsonl` and the credentials with
    /// their areas.
    pub fn of(
        history: &History,
        lines: &[Line],
        area: &CredentialList,
    ) -> Result<Self, TurnoutFault> {
        let mut by_channel: HashMap<Channel, Weight> = HashMap::new();
        let mut add = |channel, weight| {
            let sum = by_channel.entry(channel).or_default();
            *sum = sum.plus(weight).ok_or(TurnoutFault::TooLarge)?;
            Ok(())
        };

        for ballot in history.counting() {
            let index = ballot.index;
            let line = line::find(lines, index);
            let channel =
                line.map(|line| line.channel).filter(|channel| *channel != Channel::Paper);
            let weight = area.weigh(&ballot.credential).ok_or(TurnoutFault::NotListed { index })?;
            add(channel.ok_or(TurnoutFault::NoLine { index })?, weight)?;
        }
        for (_, weight) in paper_voters(history, area)? {
            add(Channel::Paper, weight)?;
        }

        let sum = |channel| by_channel.get(&channel).copied().unwrap_or_default();
        let electronic = sum(Channel::Electronic);
        let paper = sum(Channel::Paper);
        let assisted = sum(Channel::Assisted);
        let entitled = area.entries().iter().map(|entry| Weight { people: 1, area: entry.weight });
        let entitled = Weight::sum(entitled).ok_or(TurnoutFault::TooLarge)?;
        let took_part = Weight::sum([electronic, paper, assisted]).ok_or(TurnoutFault::TooLarge)?;
        Ok(Self { entitled, took_part, electronic, paper, assisted })
    }

    /// Reads the bytes of `turnout.json`.
    pub fn parse(bytes: &[u8]) -> Result<Self, JsonFault> {
        from_jcs(bytes)
    }

    /// The bytes of `turnout.json`.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// Voters with an electronic ballot, cast with or without help: these ballots are decrypted
    /// together.
    pub fn ballots(&self) -> Option<Weight> {
        self.electronic.plus(self.assisted)
    }
}

/// Returns the paper voters and their weights in log order. Each must be listed and have no counted
/// electronic ballot.
pub fn paper_voters(
    history: &History,
    area: &CredentialList,
) -> Result<Vec<(Encoding, Weight)>, TurnoutFault> {
    let voted: HashSet<Encoding> = history.counting().map(|ballot| ballot.credential).collect();
    let voter = |paper: &LoggedPaper| {
        let index = paper.index;
        if voted.contains(&paper.credential) {
            return Err(TurnoutFault::Twice { index });
        }
        let weight = area.weigh(&paper.credential).ok_or(TurnoutFault::NotListed { index })?;
        Ok((paper.credential, weight))
    };
    history.papers.iter().map(voter).collect()
}

/// Counts the online ballots that are in the tally, by ID method. `lines` must be sorted.
pub fn count_ballots_by_level(
    history: &History,
    lines: &[Line],
) -> BTreeMap<Identification, usize> {
    let mut counts: BTreeMap<Identification, usize> = BTreeMap::new();
    for line in history.counting().filter_map(|ballot| line::find(lines, ballot.index)) {
        let count = counts.entry(line.level).or_default();
        *count = count.saturating_add(1);
    }
    counts
}
