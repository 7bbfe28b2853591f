//! Checks `ballots.jsonl` against the log and the rule set.

use std::collections::HashMap;

use yepiao_crypto::group::Encoding;
use yepiao_crypto::hash::Digest;

use super::line::{Channel, Line, minute};
use crate::log::replay::History;
use crate::rules::Identification;

/// A mismatch between `ballots.jsonl` and the log. `index` identifies the log entry.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ChannelsFault {
    /// An electronic or paper ballot in the log has no line in `ballots.jsonl`.
    #[error("entry {index}: its line is missing")]
    Missing {
        /// The index of the log entry.
        index: u64,
    },
    /// A line refers to a log entry that does not exist or is not a ballot.
    #[error("entry {index}: the log has no online or paper ballot at this index")]
    NoSuchEntry {
        /// The index of the log entry.
        index: u64,
    },
    /// The line says paper and the log says electronic, or vice versa.
    #[error("entry {index}: the channel does not match the log")]
    Channel {
        /// The index of the log entry.
        index: u64,
    },
    /// The minute differs from the leaf's.
    #[error("entry {index}: the time does not match the log")]
    Time {
        /// The index of the log entry.
        index: u64,
    },
    /// An ID method that the rule set does not allow.
    #[error("entry {index}: the rule set does not allow this ID method")]
    Level {
        /// The index of the log entry.
        index: u64,
    },
    /// Two different voters used the same slip serial number.
    #[error("entry {index}: another voter used this serial in entry {other}")]
    Serial {
        /// The index of the log entry.
        index: u64,
        /// The index of the other voter's log entry.
        other: u64,
    },
}

/// Returns every mismatch between the sorted `lines` and the log.
///
/// `levels` lists the ID methods allowed for electronic ballots. It does not apply to paper voters,
/// who are identified by a teller.
pub fn faults(lines: &[Line], history: &History, levels: &[Identification]) -> Vec<ChannelsFault> {
    let mut faults = Vec::new();
    let entries = entries(history);
    let mut serials: HashMap<Digest, (u64, Encoding)> = HashMap::new();
    let mut seen = 0_usize;
    let to_missing = |entry: &Entry| ChannelsFault::Missing { index: entry.index };
    for line in lines {
        let index = line.index;
        let Ok(at) = entries.binary_search_by_key(&index, |entry| entry.index) else {
            faults.push(ChannelsFault::NoSuchEntry { index });
            continue;
        };
        let Some(entry) = entries.get(at) else { continue };

        // Both lists are sorted, so any skipped entries have no line.
        faults.extend(entries.get(seen..at).into_iter().flatten().map(to_missing));
        seen = at.saturating_add(1);

        if entry.paper != (line.channel == Channel::Paper) {
            faults.push(ChannelsFault::Channel { index });
        }
        if minute(entry.time) != line.time {
            faults.push(ChannelsFault::Time { index });
        }
        if !entry.paper && !levels.contains(&line.level) {
            faults.push(ChannelsFault::Level { index });
        }

        let (other, credential) =
            *serials.entry(line.serial_digest).or_insert((index, entry.credential));
        if credential != entry.credential {
            faults.push(ChannelsFault::Serial { index, other });
        }
    }

    faults.extend(entries.iter().skip(seen).map(to_missing));
    faults
}

/// An electronic or paper ballot in the log.
struct Entry {
    index: u64,
    time: u64,
    credential: Encoding,
    paper: bool,
}

/// Returns all electronic and paper ballots in log order.
fn entries(history: &History) -> Vec<Entry> {
    let ballots =
        history.ballots.iter().map(|ballot| (ballot.index, ballot.time, ballot.credential, false));
    let papers =
        history.papers.iter().map(|paper| (paper.index, paper.time, paper.credential, true));

    let entry = |(index, time, credential, paper)| Entry { index, time, credential, paper };
    let mut entries: Vec<Entry> = ballots.chain(papers).map(entry).collect();
    entries.sort_by_key(|entry| entry.index);
    entries
}
