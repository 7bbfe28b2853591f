//! Builds the simulated poll's log and records how each vote was submitted.

use yepiao_crypto::hash::Digest;
use yepiao_election::channels::approval::Approvals;
use yepiao_election::channels::line::{Channel, Line, minute, serial_digest};
use yepiao_election::log::leaf::{Entry, Leaf, Nonce, State};
use yepiao_election::log::replay::{History, Replay};
use yepiao_election::log::rules::Rules;
use yepiao_election::rules::Identification;

use super::poll::Poll;
use super::{Source, VoteEvent};
use crate::cli::simulate::error::SimulationError;

/// One hour in milliseconds.
const HOUR: u64 = 3_600_000;

pub(super) struct Log {
    replay: Replay,
    source: [u8; 32],
    /// The log entries, each followed by a newline.
    pub(super) leaves: Vec<u8>,
    pub(super) lines: Vec<Line>,
    /// The log index of each voter's first ballot.
    first: std::collections::HashMap<u32, u64>,
}

impl Log {
    /// Starts the log with its opening entry.
    pub(super) fn open(poll: &Poll, source: &Source) -> Result<Self, SimulationError> {
        let mut log = Self {
            replay: start_replay(poll),
            source: source.0,
            leaves: Vec::new(),
            lines: Vec::new(),
            first: std::collections::HashMap::new(),
        };
        let opening = poll.opening.digest()?;
        log.append(poll.begin, Entry::Open { opening, phi: poll.election.phi().to_owned() })?;
        Ok(log)
    }

    fn append(&mut self, time: u64, entry: Entry) -> Result<u64, SimulationError> {
        let index = self.replay.tree().size();
        let number = u32::try_from(index).map_err(SimulationError::own)?;
        let nonce = Nonce::random(&mut Source(self.source).of("nonce", number));
        let leaf =
            self.replay.append(Leaf { index, nonce, time, entry }).map_err(SimulationError::own)?;
        self.leaves.extend_from_slice(&leaf);
        self.leaves.push(b'\n');
        Ok(index)
    }

    /// Logs event `number` out of `count`. `ballot` holds the bytes of an electronic ballot.
    pub(super) fn act(
        &mut self,
        poll: &Poll,
        act: &VoteEvent,
        number: usize,
        count: usize,
        ballot: Option<&[u8]>,
    ) -> Result<(), SimulationError> {
        let part = |number: usize| u64::try_from(number).unwrap_or(u64::MAX).saturating_add(1);
        let span = poll.end.saturating_sub(poll.begin);
        let step = span.saturating_mul(part(number)).checked_div(part(count)).unwrap_or_default();
        let time = poll.begin.saturating_add(step);

        let (voter, channel) = match *act {
            VoteEvent::Cast { voter, .. } if voter.is_multiple_of(10) => (voter, Channel::Assisted),
            VoteEvent::Cast { voter, .. } => (voter, Channel::Electronic),
            VoteEvent::Paper { voter } => (voter, Channel::Paper),
            VoteEvent::Void { voter } => {
                let first_ballot = self.first.get(&voter);
                let voided =
                    *first_ballot.ok_or_else(|| SimulationError::own("no ballot to take out"))?;
                let reason = "本人说没有投过".to_owned();
                let authority = "筹备组组长".to_owned();
                return self.append(time, Entry::Void { voided, reason, authority }).map(drop);
            }
        };

        let credential = poll.voter(voter)?.encoding;
        let entry = match ballot {
            Some(bytes) => Entry::Ballot { credential, sha256: Digest::of(bytes) },
            None => Entry::Paper { credential },
        };
        let index = self.append(time, entry)?;
        self.first.entry(voter).or_insert(index);

        let is_witnessed = channel != Channel::Electronic;
        let serial = format!("S{voter:07}");
        let serial_key = Source(self.source).bytes("serials");
        self.lines.push(Line {
            index,
            channel,
            level: if is_witnessed { Identification::Witness } else { Identification::Sms },
            time: minute(time),
            serial_digest: serial_digest(&serial_key, poll.election.phi(), &serial),
            attested_by: if is_witnessed { vec!["网格长甲".to_owned()] } else { Vec::new() },
            approvals: Approvals::default(),
        });
        Ok(())
    }

    /// Logs the end of voting, and returns the history up to there.
    pub(super) fn close(&mut self, poll: &Poll) -> Result<History, SimulationError> {
        self.append(poll.end, Entry::Close)?;
        self.append(poll.end, Entry::State { state: State::Closed, reason: None })?;
        Ok(self.read_history(poll))
    }

    /// Logs the facts and the public tally sheet, and the final state if the poll was `counted`.
    pub(super) fn finish(
        &mut self,
        poll: &Poll,
        facts: Entry,
        sheet: &str,
        counted: bool,
    ) -> Result<History, SimulationError> {
        let after = |hours: u64| poll.end.saturating_add(hours.saturating_mul(HOUR));
        self.append(after(2), facts)?;
        self.append(after(2), Entry::Sheet { sha256: Digest::of(sheet.as_bytes()) })?;
        if counted {
            self.append(after(3), Entry::State { state: State::Counted, reason: None })?;
        }
        Ok(self.read_history(poll))
    }

    fn read_history(&self, poll: &Poll) -> History {
        let mut replay = start_replay(poll);
        for leaf in self.leaves.trim_ascii_end().split(|byte| *byte == b'\n') {
            replay.read(leaf);
        }
        replay.finish()
    }
}

fn start_replay(poll: &Poll) -> Replay {
    Replay::new(Rules::of(poll.rules.rules(), poll.opening.closing))
}
