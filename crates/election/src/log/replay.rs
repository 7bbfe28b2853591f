//! Replays a log: decides which ballots count, who voted on paper and when the voting ended
//! (protocol.md Part I, 5).
//!
//! The same rules apply during voting and during an audit. [`Replay::append`] rejects an invalid
//! leaf, while [`Replay::read`] records the fault and continues so that all faults are reported. An
//! invalid leaf keeps its position in the tree but has no other effect.
//!
//! A log starts with exactly one `open`. The `ballot`, `paper`, `void` and `extend` entries come
//! before the single `close`, and one `sheet` comes after it. The `state`, `notice` and `objection`
//! entries can appear on either side. Ballots must arrive before the deadline, and `close` must
//! not. Paper ballots may be logged between the deadline and `close`, when staff register the
//! returned envelopes.
//!
//! If a poll is cancelled during voting, no further voting entries, `close` or `sheet` are allowed,
//! and the envelopes stay sealed.

use std::collections::{BTreeSet, HashMap};
use std::convert::Infallible;

use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

pub use super::history::{
    Cancellation, Fate, History, LoggedBallot, LoggedPaper, LoggedSheet, LoggedVoid,
};
use super::leaf::{Entry, Leaf, State};
use super::rules::Rules;
use super::stage::{Lookup, Stage, Standing};
use super::tree::{Frontier, leaf_hash};
use crate::json::JsonFault;
use crate::text::TextFault;

/// A leaf that breaks the rules of the log.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("entry {index}: {problem}")]
pub struct LogFault {
    /// The leaf index.
    pub index: u64,
    /// The fault.
    pub problem: LogProblem,
}

/// The reason that a leaf is invalid.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LogProblem {
    /// Not the canonical JSON of a leaf.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The leaf's index does not match its position.
    #[error("the entry claims to have index {0}")]
    Index(u64),
    /// The first leaf is not `open`.
    #[error("the first entry must open voting")]
    NotOpen,
    /// An `open` that is not the first leaf.
    #[error("only the first entry can open voting")]
    OpenAgain,
    /// A `ballot`, `paper`, `void`, `extend` or `close` after `close`.
    #[error("voting was already closed")]
    AfterClose,
    /// A voting entry after the poll was cancelled.
    #[error("the poll was already cancelled")]
    AfterCancel,
    /// The reason for voiding a ballot or cancelling the poll, or the name of who decided it, is
    /// missing, too long or not printable.
    #[error("{field}: {fault}")]
    Words {
        /// `reason` or `authority`.
        field: &'static str,
        /// The fault of the text.
        fault: TextFault,
    },
    /// The paper tally sheet was logged before `close`.
    #[error("paper ballots can only be counted after voting closes")]
    SheetBeforeClose,
    /// Facts before `close`.
    #[error("facts can only be stated after voting closes")]
    FactsBeforeClose,
    /// A second sheet.
    #[error("the paper tally sheet was already logged in entry {0}")]
    SheetAgain(u64),
    /// An electronic ballot, although the rule set (`channel`) allows those only on the official
    /// platform.
    #[error("the rule set allows online voting only on the official platform")]
    OfficialOnly,
    /// A ballot arrived at or after the deadline.
    #[error("the ballot was cast after voting ended")]
    Late,
    /// The same ballot, byte for byte, is in the log already.
    #[error("the ballot is a duplicate of entry {0}")]
    SameBallot(u64),
    /// A voter cast more ballots than the rules allow.
    #[error("the voter may not vote again after entry {0}")]
    Revote(u64),
    /// The voter has already voted on paper.
    #[error("the voter cast a paper ballot in entry {0}")]
    BallotAfterPaper(u64),
    /// A second paper ballot from the same voter.
    #[error("the voter already voted on paper in entry {0}")]
    PaperAgain(u64),
    /// The voter already has a valid ballot, so under `first_valid` the envelope should have stayed
    /// sealed.
    #[error("the voter already has a counted ballot in entry {0}")]
    PaperAfterBallot(u64),
    /// There is no such ballot.
    #[error("there is no ballot at entry {0}")]
    NothingToVoid(u64),
    /// The ballot was voided before.
    #[error("the ballot at entry {0} is already void")]
    VoidAgain(u64),
    /// The opening does not allow this extension, it comes too late, or voting was already
    /// extended.
    #[error("this extension of the voting period is not allowed")]
    Extend,
    /// Voting was closed before the deadline.
    #[error("voting was closed early")]
    ClosedEarly,
    /// The entry is dated earlier than the previous one.
    #[error("its time is earlier than that of the previous entry")]
    Earlier,
    /// An invalid state transition. States only advance after the close, and a poll can be
    /// cancelled only before it is counted.
    #[error("the poll cannot enter the state {0:?} at this point")]
    State(State),
}

/// One voter's electronic and paper ballots.
#[derive(Debug, Clone, Default)]
struct Voter {
    /// Positions of the ballots that are not void, in [`History::ballots`].
    ballots: BTreeSet<usize>,
    /// The leaf index of the voter's paper ballot.
    paper: Option<u64>,
}

/// The state of a log that is being read or written.
#[derive(Debug, Clone)]
pub struct Replay {
    stage: Stage,
    tree: Frontier,
    history: History,
    voters: HashMap<Encoding, Voter>,
    /// Maps a ballot's leaf index to its position in [`History::ballots`] and the index of the leaf
    /// that voided it, if any.
    by_index: HashMap<u64, (usize, Option<u64>)>,
    by_digest: HashMap<Digest, u64>,
}

impl Replay {
    /// An empty log.
    pub fn new(rules: Rules) -> Self {
        Self {
            stage: Stage::new(rules),
            tree: Frontier::default(),
            history: History::default(),
            voters: HashMap::new(),
            by_index: HashMap::new(),
            by_digest: HashMap::new(),
        }
    }

    /// The number of invalid entries so far.
    pub const fn faults(&self) -> usize {
        self.history.faults.len()
    }

    /// The tree so far.
    pub const fn tree(&self) -> &Frontier {
        &self.tree
    }

    /// Reads the next leaf of an existing log, and records a fault if it is invalid.
    pub fn read(&mut self, bytes: &[u8]) {
        let index = self.tree.size();
        let leaf = Leaf::parse(bytes)
            .map_err(LogProblem::from)
            .and_then(|leaf| self.check(&leaf).map(|()| leaf));
        self.push(leaf_hash(bytes));
        match leaf {
            Ok(leaf) => self.apply(leaf),
            Err(problem) => self.history.faults.push(LogFault { index, problem }),
        }
    }

    /// Appends a leaf if the rules allow it, and returns its bytes.
    pub fn append(&mut self, leaf: Leaf) -> Result<Vec<u8>, LogFault> {
        let index = self.tree.size();
        let fault = |problem| LogFault { index, problem };
        self.check(&leaf).map_err(fault)?;
        let bytes = leaf.to_bytes().map_err(|json| fault(json.into()))?;

        self.push(leaf_hash(&bytes));
        self.apply(leaf);
        Ok(bytes)
    }

    /// Returns the contents of the log.
    pub fn finish(mut self) -> History {
        let leaves: Vec<u64> = self.history.ballots.iter().map(|ballot| ballot.index).collect();
        for ballot in &mut self.history.ballots {
            let void = self.by_index.get(&ballot.index).and_then(|(_, void)| *void);
            let voter = self.voters.get(&ballot.credential);
            let paper = voter.and_then(|voter| voter.paper);
            let last = voter.and_then(|voter| leaves.get(*voter.ballots.last()?)).copied();
            ballot.fate = match (void, paper, last) {
                (Some(void), ..) => Fate::Void(void),
                (None, Some(paper), _) => Fate::Paper(paper),
                (None, None, Some(last)) if last != ballot.index => Fate::Replaced(last),
                (None, None, _) => Fate::Counts,
            };
        }

        self.history.stage = Some(Stage { size: self.tree.size(), ..self.stage });
        self.history
    }

    fn push(&mut self, hash: Digest) {
        self.tree.push(hash);
        self.history.leaf_hashes.push(hash);
    }

    /// Checks whether `leaf` may be appended.
    fn check(&mut self, leaf: &Leaf) -> Result<(), LogProblem> {
        let stage = Stage { size: self.tree.size(), ..self.stage.clone() };
        let Ok(checked) = stage.check(leaf, self);
        checked
    }

    /// The leaf of the voter's last ballot that is not void.
    fn last_ballot(&self, voter: &Voter) -> Option<u64> {
        Some(self.history.ballots.get(*voter.ballots.last()?)?.index)
    }

    /// Applies a leaf that passed [`Self::check`] and is in the tree.
    fn apply(&mut self, leaf: Leaf) {
        self.stage.advance(&leaf);

        let Leaf { index, time, entry, .. } = leaf;
        match entry {
            Entry::Open { opening, phi } => {
                self.history.opening = Some((opening, phi));
                self.history.opened = Some(time);
            }
            Entry::Ballot { credential, sha256 } => {
                let position = self.history.ballots.len();
                let logged = LoggedBallot { index, time, credential, sha256, fate: Fate::Counts };
                self.history.ballots.push(logged);
                self.by_index.insert(index, (position, None));
                self.by_digest.insert(sha256, index);
                self.voters.entry(credential).or_default().ballots.insert(position);
            }
            Entry::Paper { credential } => {
                self.history.papers.push(LoggedPaper { index, time, credential });
                self.voters.entry(credential).or_default().paper = Some(index);
            }
            Entry::Void { voided, reason, authority } => {
                let logged = LoggedVoid { index, time, ballot: voided, reason, authority };
                self.history.voids.push(logged);

                let Some((position, void)) = self.by_index.get_mut(&voided) else { return };
                *void = Some(index);
                let logged = self.history.ballots.get(*position);
                let voter = logged.and_then(|ballot| self.voters.get_mut(&ballot.credential));
                if let Some(voter) = voter {
                    voter.ballots.remove(position);
                }
            }
            Entry::Close => self.history.closed = Some(time),
            Entry::Sheet { sha256 } => {
                self.history.sheet =
                    Some(LoggedSheet { sha256, size: self.tree.size(), root: self.tree.root() });
            }
            Entry::State { state, reason } => {
                self.history.states.push((index, state));
                if state == State::Cancelled {
                    self.history.cancelled =
                        Some(Cancellation { index, time, reason: reason.unwrap_or_default() });
                }
            }
            Entry::Extend { until } => self.history.extended = Some(until),
            Entry::Facts { .. } | Entry::Notice { .. } | Entry::Objection { .. } => {}
        }
    }
}

impl Lookup for Replay {
    type Fault = Infallible;

    fn standing(&mut self, credential: &Encoding) -> Result<Standing, Infallible> {
        let standing = |voter: &Voter| Standing {
            ballots: voter.ballots.len(),
            last: self.last_ballot(voter),
            paper: voter.paper,
        };
        Ok(self.voters.get(credential).map_or_default(standing))
    }

    fn same(&mut self, sha256: &Digest) -> Result<Option<u64>, Infallible> {
        Ok(self.by_digest.get(sha256).copied())
    }

    fn void(&mut self, index: u64) -> Result<Option<Option<u64>>, Infallible> {
        Ok(self.by_index.get(&index).map(|(_, void)| *void))
    }
}
