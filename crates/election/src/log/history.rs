//! The contents of a log after replay: which ballots count and why others do not, who voted on
//! paper, when the voting ended.

use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::leaf::State;
use super::replay::LogFault;
use super::stage::Stage;
use crate::archive::Timestamp;

/// A ballot's final status. If it does not count, this holds the index of the leaf that excluded
/// it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Fate {
    /// It counts.
    Counts,
    /// The ballot was voided by the leaf at this index.
    Void(u64),
    /// The voter cast a later ballot, logged at this index.
    Replaced(u64),
    /// The voter also cast a paper ballot, logged at this index.
    Paper(u64),
}

/// A ballot in the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoggedBallot {
    /// The leaf index.
    pub index: u64,
    /// The leaf's time, Unix milliseconds UTC.
    pub time: u64,
    /// The voter's public credential.
    pub credential: Encoding,
    /// SHA-256 of its bytes.
    pub sha256: Digest,
    /// Whether it counts.
    pub fate: Fate,
}

/// A paper ballot in the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LoggedPaper {
    /// The leaf index.
    pub index: u64,
    /// The leaf's time, Unix milliseconds UTC.
    pub time: u64,
    /// The voter's public credential.
    pub credential: Encoding,
}

/// A decision to void a ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LoggedVoid {
    /// The leaf index.
    pub index: u64,
    /// The leaf's time, Unix milliseconds UTC.
    pub time: u64,
    /// The leaf index of the voided ballot.
    pub ballot: u64,
    /// The reason for voiding the ballot.
    pub reason: String,
    /// Who decided it.
    pub authority: String,
}

/// A decision to cancel a poll.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cancellation {
    /// The leaf index.
    pub index: u64,
    /// The leaf's time, Unix milliseconds UTC.
    pub time: u64,
    /// The reason for the cancellation.
    pub reason: String,
}

/// The paper tally sheet, and the tree that ends with its leaf. The closing statement commits to
/// both.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LoggedSheet {
    /// SHA-256 of `paper.json`.
    pub sha256: Digest,
    /// The number of leaves up to and including the sheet's.
    pub size: u64,
    /// The Merkle root of those leaves.
    pub root: Digest,
}

/// The contents of a log, up to its last leaf.
#[derive(Debug, Clone, Default)]
pub struct History {
    /// The hashes of all leaves.
    pub leaf_hashes: Vec<Digest>,
    /// Digest of the opening, and φ.
    pub opening: Option<(Digest, String)>,
    /// Time of `open`, Unix milliseconds UTC.
    pub opened: Option<u64>,
    /// The extended voting deadline, if any, in Unix milliseconds.
    pub extended: Option<u64>,
    /// All ballots in the order of the log.
    pub ballots: Vec<LoggedBallot>,
    /// All paper ballots, in log order.
    pub papers: Vec<LoggedPaper>,
    /// All decisions to void a ballot, in log order.
    pub voids: Vec<LoggedVoid>,
    /// Time of `close`, Unix milliseconds UTC.
    pub closed: Option<u64>,
    /// The paper tally sheet.
    pub sheet: Option<LoggedSheet>,
    /// The poll's state changes, each with its leaf index.
    pub states: Vec<(u64, State)>,
    /// The cancellation, if there was one.
    pub cancelled: Option<Cancellation>,
    /// The state after the last leaf, or `None` if no log was read.
    pub stage: Option<Stage>,
    /// All faults, by index.
    pub faults: Vec<LogFault>,
}

impl LoggedBallot {
    /// Whether the ballot counts, meaning that it was not voided, replaced or superseded by paper.
    pub fn counts(&self) -> bool {
        self.fate == Fate::Counts
    }
}

impl History {
    /// The ballots that count, in the order of the log.
    pub fn counting(&self) -> impl Iterator<Item = &LoggedBallot> {
        self.ballots.iter().filter(|ballot| ballot.counts())
    }

    /// The log index and credential of each ballot that counts, and then of each paper ballot.
    pub(crate) fn counted_votes(&self) -> impl Iterator<Item = (u64, &Encoding)> {
        let ballots = self.counting().map(|ballot| (ballot.index, &ballot.credential));
        ballots.chain(self.papers.iter().map(|paper| (paper.index, &paper.credential)))
    }

    /// Finds the ballot with this leaf index.
    pub fn ballot(&self, index: u64) -> Option<&LoggedBallot> {
        self.ballots.get(self.ballots.binary_search_by_key(&index, |ballot| ballot.index).ok()?)
    }

    /// The timestamp of both archives, in whole seconds. This is the time of `close`, or of the
    /// cancellation if the poll never closed. Returns `None` during voting or after the year 2242.
    pub fn timestamp(&self) -> Option<Timestamp> {
        let cancelled = self.cancelled.as_ref().map(|cancelled| cancelled.time);
        Timestamp::new(self.closed.or(cancelled)? / 1000)
    }
}
