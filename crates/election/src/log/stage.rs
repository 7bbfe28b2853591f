//! Decides whether a leaf may be appended to a log.
//!
//! An audit replays a log in memory ([`super::replay`]), and the service appends to one in a
//! database. Both use these rules. They need only a few facts of the log, which can be looked up
//! ([`Lookup`]).

use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::leaf::{Entry, Leaf, State};
use super::replay::LogProblem;
use super::rules::Rules;
use crate::rules::{Conflict, Revote};
use crate::text::{TextFault, check_line, check_text};

/// The maximum length of a reason, in characters.
const MAX_REASON_CHARS: usize = 1_000;
/// The maximum length of the deciding authority's name, in characters.
const MAX_AUTHORITY_CHARS: usize = 100;

/// The state of a log, as needed to validate its next leaf.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Stage {
    /// The rules of the log.
    pub rules: Rules,
    /// Number of leaves.
    pub size: u64,
    /// The time of the last leaf, or 0 if the log is empty.
    pub time: u64,
    /// The extended voting deadline, if any.
    pub extended: Option<u64>,
    /// Whether there is a `close`.
    pub closed: bool,
    /// The leaf index of the paper tally sheet.
    pub sheet: Option<u64>,
    /// The last state logged.
    pub state: Option<State>,
}

/// One voter's electronic and paper ballots in the log.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Standing {
    /// The number of electronic ballots that have not been voided.
    pub ballots: usize,
    /// The leaf index of the latest such ballot.
    pub last: Option<u64>,
    /// The leaf index of the paper ballot.
    pub paper: Option<u64>,
}

/// Looks up the earlier entries that a leaf refers to.
pub trait Lookup {
    /// The error returned when a lookup fails.
    type Fault;
    /// Looks up a voter's electronic and paper ballots.
    fn standing(&mut self, credential: &Encoding) -> Result<Standing, Self::Fault>;
    /// Returns the leaf index of the ballot with this digest, if it is already logged.
    fn same(&mut self, sha256: &Digest) -> Result<Option<u64>, Self::Fault>;
    /// The index of the leaf that voided this ballot, if any. The outer `None` means that there is
    /// no ballot at `index`.
    fn void(&mut self, index: u64) -> Result<Option<Option<u64>>, Self::Fault>;
}

impl Stage {
    /// A log without leaves.
    pub const fn new(rules: Rules) -> Self {
        Self { rules, size: 0, time: 0, extended: None, closed: false, sheet: None, state: None }
    }

    /// The voting deadline, including any extension logged so far.
    pub fn end(&self) -> u64 {
        self.extended.unwrap_or(self.rules.schedule.at)
    }

    /// Checks whether `leaf` may be appended.
    pub fn check<L: Lookup>(
        &self,
        leaf: &Leaf,
        lookup: &mut L,
    ) -> Result<Result<(), LogProblem>, L::Fault> {
        if let Err(problem) = self.check_order(leaf) {
            return Ok(Err(problem));
        }

        Ok(match &leaf.entry {
            Entry::Ballot { credential, sha256 } => match lookup.same(sha256)? {
                _ if !self.rules.electronic => Err(LogProblem::OfficialOnly),
                _ if leaf.time >= self.end() => Err(LogProblem::Late),
                Some(same) => Err(LogProblem::SameBallot(same)),
                None => self.check_ballot(lookup.standing(credential)?),
            },
            Entry::Paper { credential } => self.check_paper(lookup.standing(credential)?),
            Entry::Void { voided, reason, authority } => match lookup.void(*voided)? {
                None => Err(LogProblem::NothingToVoid(*voided)),
                Some(Some(_)) => Err(LogProblem::VoidAgain(*voided)),
                Some(None) => check_reason(reason).and_then(|()| {
                    check_line(authority, MAX_AUTHORITY_CHARS)
                        .map_err(|fault| LogProblem::Words { field: "authority", fault })
                }),
            },
            _ => Ok(()),
        })
    }

    /// The conditions that do not depend on a single voter or ballot.
    pub(crate) fn check_order(&self, leaf: &Leaf) -> Result<(), LogProblem> {
        if leaf.index != self.size {
            return Err(LogProblem::Index(leaf.index));
        }
        if (self.size == 0) != matches!(leaf.entry, Entry::Open { .. }) {
            return Err(if self.size == 0 { LogProblem::NotOpen } else { LogProblem::OpenAgain });
        }
        if leaf.time < self.time {
            return Err(LogProblem::Earlier);
        }

        let is_close = matches!(leaf.entry, Entry::Close);
        let is_voting_entry = matches!(
            leaf.entry,
            Entry::Ballot { .. } | Entry::Paper { .. } | Entry::Void { .. } | Entry::Extend { .. }
        );
        if (is_voting_entry || is_close) && self.closed {
            return Err(LogProblem::AfterClose);
        }
        let is_count = matches!(leaf.entry, Entry::Sheet { .. } | Entry::Facts { .. });
        if (is_voting_entry || is_close || is_count) && self.state == Some(State::Cancelled) {
            return Err(LogProblem::AfterCancel);
        }

        match &leaf.entry {
            Entry::Extend { until } => self.check_extension(leaf.time, *until),
            Entry::Close if leaf.time < self.end() => Err(LogProblem::ClosedEarly),
            Entry::Facts { .. } if !self.closed => Err(LogProblem::FactsBeforeClose),
            Entry::Sheet { .. } if !self.closed => Err(LogProblem::SheetBeforeClose),
            Entry::Sheet { .. } => {
                self.sheet.map_or(Ok(()), |index| Err(LogProblem::SheetAgain(index)))
            }
            Entry::State { state, reason } => {
                self.check_state(*state)?;
                if *state == State::Cancelled {
                    check_reason(reason.as_deref().unwrap_or_default())
                } else {
                    Ok(())
                }
            }
            _ => Ok(()),
        }
    }

    fn check_ballot(&self, voter: Standing) -> Result<(), LogProblem> {
        if let Some(paper) = voter.paper {
            return Err(LogProblem::BallotAfterPaper(paper));
        }

        let max_ballots = match self.rules.revote {
            Revote::No => 1,
            Revote::Once => 2,
            Revote::UntilClose => usize::MAX,
        };
        match voter.last {
            Some(last) if voter.ballots >= max_ballots => Err(LogProblem::Revote(last)),
            _ => Ok(()),
        }
    }

    const fn check_paper(&self, voter: Standing) -> Result<(), LogProblem> {
        if let Some(paper) = voter.paper {
            return Err(LogProblem::PaperAgain(paper));
        }
        match (self.rules.conflict, voter.last) {
            (Conflict::FirstValid, Some(ballot)) => Err(LogProblem::PaperAfterBallot(ballot)),
            (Conflict::FirstValid, None) | (Conflict::Paper, _) => Ok(()),
        }
    }

    fn check_extension(&self, time: u64, until: u64) -> Result<(), LogProblem> {
        let schedule = self.rules.schedule;
        let allowed =
            schedule.extend_until.is_some_and(|latest| until > schedule.at && until <= latest);
        if allowed && time < schedule.at && self.extended.is_none() {
            Ok(())
        } else {
            Err(LogProblem::Extend)
        }
    }

    /// Checks a state transition. States only move forwards, and all except `closed` require a
    /// `close` entry. A poll can be cancelled until it is counted, and cancellation is final.
    fn check_state(&self, state: State) -> Result<(), LogProblem> {
        let is_allowed = match (self.state, state) {
            (Some(State::Cancelled), _) => false,
            (last, State::Cancelled) => last.is_none_or(|last| last < State::Counted),
            (last, state) => {
                (state == State::Closed || self.closed) && last.is_none_or(|last| last <= state)
            }
        };
        if is_allowed { Ok(()) } else { Err(LogProblem::State(state)) }
    }

    /// Updates the stage after appending a leaf that passed [`Self::check`].
    pub fn advance(&mut self, leaf: &Leaf) {
        self.time = leaf.time;
        match &leaf.entry {
            Entry::Extend { until } => self.extended = Some(*until),
            Entry::Close => self.closed = true,
            Entry::Sheet { .. } => self.sheet = Some(leaf.index),
            Entry::State { state, .. } => self.state = Some(*state),
            _ => {}
        }
    }
}

/// Checks that a reason is given and printable.
fn check_reason(reason: &str) -> Result<(), LogProblem> {
    let to_problem = |fault| LogProblem::Words { field: "reason", fault };
    if reason.trim().is_empty() {
        Err(to_problem(TextFault::Empty))
    } else {
        check_text(reason, MAX_REASON_CHARS).map_err(to_problem)
    }
}
