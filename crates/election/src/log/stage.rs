//! Decides whether a leaf may be the next one of a log.
//!
//! An audit replays a log in memory ([`super::replay`]), and the service appends to one in a
//! database. Both use these rules. They need only a few facts of the log, which can be looked up
//! ([`Lookup`]).

use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::leaf::{Entry, Leaf, State};
use super::replay::LogProblem;
use super::rules::{ConflictRule, RevoteRule, Rules};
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
    /// Time of the last one; 0 if there is none.
    pub time: u64,
    /// The end of the voting after an extension.
    pub extended: Option<u64>,
    /// Whether there is a `close`.
    pub closed: bool,
    /// Leaf of the sheet.
    pub sheet: Option<u64>,
    /// The last state logged.
    pub state: Option<State>,
}

/// One voter's electronic and paper ballots in the log.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Standing {
    /// Ballots that are not void.
    pub ballots: usize,
    /// The leaf of the last of them.
    pub last: Option<u64>,
    /// The leaf of the paper.
    pub paper: Option<u64>,
}

/// Looks up the earlier entries that a leaf refers to.
pub trait Lookup {
    /// Why something could not be looked up.
    type Fault;
    /// The ballots and the paper of a voter.
    fn standing(&mut self, credential: &Encoding) -> Result<Standing, Self::Fault>;
    /// The leaf of the ballot with these bytes.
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

    /// When the voting ends, as far as is known.
    pub fn end(&self) -> u64 {
        self.extended.unwrap_or(self.rules.schedule.at)
    }

    /// Whether `leaf` may be the next one.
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
    fn check_order(&self, leaf: &Leaf) -> Result<(), LogProblem> {
        if leaf.index != self.size {
            return Err(LogProblem::Index(leaf.index));
        }
        if (self.size == 0) != matches!(leaf.entry, Entry::Open { .. }) {
            return Err(if self.size == 0 { LogProblem::NotOpen } else { LogProblem::OpenAgain });
        }
        if leaf.time < self.time {
            return Err(LogProblem::Earlier);
        }

        let closes = matches!(leaf.entry, Entry::Close);
        let votes = matches!(
            leaf.entry,
            Entry::Ballot { .. } | Entry::Paper { .. } | Entry::Void { .. } | Entry::Extend { .. }
        );
        if (votes || closes) && self.closed {
            return Err(LogProblem::AfterClose);
        }
        let counts = matches!(leaf.entry, Entry::Sheet { .. });
        if (votes || closes || counts) && self.state == Some(State::Cancelled) {
            return Err(LogProblem::AfterCancel);
        }

        match &leaf.entry {
            Entry::Extend { until } => self.check_extension(leaf.time, *until),
            Entry::Close if leaf.time < self.end() => Err(LogProblem::ClosedEarly),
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
            RevoteRule::No => 1,
            RevoteRule::Once => 2,
            RevoteRule::UntilClose => usize::MAX,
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
            (ConflictRule::FirstValid, Some(ballot)) => Err(LogProblem::PaperAfterBallot(ballot)),
            (ConflictRule::FirstValid, None) | (ConflictRule::Paper, _) => Ok(()),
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

    /// States follow in their order, and only after `close`, except `closed` itself. A poll can be
    /// cancelled until it is counted; no state follows then.
    fn check_state(&self, state: State) -> Result<(), LogProblem> {
        let follows = match (self.state, state) {
            (Some(State::Cancelled), _) => false,
            (last, State::Cancelled) => last.is_none_or(|last| last < State::Counted),
            (last, state) => {
                (state == State::Closed || self.closed) && last.is_none_or(|last| last <= state)
            }
        };
        if follows { Ok(()) } else { Err(LogProblem::State(state)) }
    }

    /// Updates the stage by a leaf that passed [`Self::check`] and was appended.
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
    let words = |fault| LogProblem::Words { field: "reason", fault };
    if reason.trim().is_empty() {
        Err(words(TextFault::Empty))
    } else {
        check_text(reason, MAX_REASON_CHARS).map_err(words)
    }
}
