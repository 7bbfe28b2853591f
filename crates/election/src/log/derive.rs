//! Derives both archives deterministically from the opening, the log and the ballots (protocol.md
//! Part I, 5).
//!
//! The archives are written only after voting closes, because a ballot can be voided until then and
//! cannot be removed from an archive. They contain only the ballots that count, in log order.

use std::io::Write;

use rayon::prelude::*;
use yepiao_crypto::hash::Digest;

use super::replay::{History, LogFault, LoggedBallot};
use crate::ballot::check::check;
use crate::ballot::{BallotFault, CheckedBallot};
use crate::pair::{Pair, PairFault, PairFiles};
use crate::parameters::Election;

/// The number of ballots to load and check in one parallel batch.
const CHUNK: usize = 256;

/// Why archives cannot be made from a log.
#[derive(Debug, thiserror::Error)]
pub enum DeriveFault {
    /// The first fault in an invalid log.
    #[error("{0}")]
    Log(LogFault),
    /// The log has no `open` entry, or it refers to another opening or election.
    #[error("the log does not begin with this opening and election")]
    OtherOpening,
    /// The log was neither closed nor cancelled, or its end time is outside the archive format's
    /// range.
    #[error("the log was not closed")]
    NotClosed,
    /// An electronic or paper ballot has an unlisted credential.
    #[error("entry {index}: the credential is not listed")]
    NotListed {
        /// The leaf index.
        index: u64,
    },
    /// A logged ballot is missing.
    #[error("entry {index}: its ballot is missing")]
    Missing {
        /// The leaf index.
        index: u64,
    },
    /// The supplied ballot does not match its leaf.
    #[error("entry {index}: the ballot does not match the log")]
    OtherBallot {
        /// The leaf index.
        index: u64,
    },
    /// The logged ballot is invalid.
    #[error("entry {index}: {fault}")]
    Ballot {
        /// The leaf index.
        index: u64,
        /// The fault.
        fault: BallotFault,
    },
    /// The archives cannot be written, or their setup is invalid.
    #[error("{0}")]
    Pair(#[from] PairFault),
}

/// Writes both archives up to the encrypted tallies and returns the pair, ready for the trustees'
/// shares. For a poll that was cancelled before its close it writes the ballots only: a tally that
/// will never be decrypted is not computed.
///
/// `opening` is the digest of `opening.json`, which [`super::opening::Opening::faults`] checks.
/// `fetch` returns the bytes of the ballot with a given SHA-256; it is called for the ballots that
/// count, in the order of the log. Each ballot is checked again compactly. Stops at the first
/// fault; discard the output then.
pub fn derive<W: Write>(
    files: &PairFiles<'_>,
    opening: Digest,
    history: &History,
    mut fetch: impl FnMut(Digest) -> Option<Vec<u8>>,
    people: W,
    area: W,
) -> Result<Pair<W>, DeriveFault> {
    if let Some(fault) = history.faults.first() {
        return Err(DeriveFault::Log(fault.clone()));
    }

    let time = history.timestamp().ok_or(DeriveFault::NotClosed)?;
    let mut pair = Pair::create(people, area, time, files)?;
    let opened = history.opening.as_ref().map(|(opening, phi)| (*opening, phi.as_str()));
    if opened != Some((opening, pair.election().phi())) {
        return Err(DeriveFault::OtherOpening);
    }

    let voted = history.ballots.iter().map(|ballot| (ballot.index, ballot.credential));
    let papers = history.papers.iter().map(|paper| (paper.index, paper.credential));
    if let Some((index, _)) = voted.chain(papers).find(|(_, credential)| !pair.lists(credential)) {
        return Err(DeriveFault::NotListed { index });
    }

    let counting: Vec<&LoggedBallot> = history.counting().collect();
    for chunk in counting.chunks(CHUNK) {
        let fetched =
            chunk.iter().map(|ballot| Ok((*ballot, fetch(ballot.sha256).ok_or(missing(ballot))?)));
        let fetched = fetched.collect::<Result<Vec<_>, DeriveFault>>()?;

        let election = pair.election();
        let checked = fetched.par_iter().map(|(ballot, bytes)| recheck(election, ballot, bytes));
        let checked = checked.collect::<Result<Vec<CheckedBallot>, DeriveFault>>()?;

        for ((_, bytes), checked) in fetched.iter().zip(checked) {
            pair.ballot(bytes, checked)?;
        }
        pair.settle();
    }

    if history.closed.is_some() {
        pair.close()?;
    }
    Ok(pair)
}

fn missing(ballot: &LoggedBallot) -> DeriveFault {
    DeriveFault::Missing { index: ballot.index }
}

fn recheck(
    election: &Election,
    ballot: &LoggedBallot,
    bytes: &[u8],
) -> Result<CheckedBallot, DeriveFault> {
    let index = ballot.index;
    if Digest::of(bytes) != ballot.sha256 {
        return Err(DeriveFault::OtherBallot { index });
    }

    let checked = check(election, bytes).map_err(|fault| DeriveFault::Ballot { index, fault })?;
    if checked.credential == ballot.credential {
        Ok(checked)
    } else {
        Err(DeriveFault::OtherBallot { index })
    }
}
