//! Checks `strikes.jsonl`: the candidates who were struck off after the announcement.

use std::collections::HashMap;
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{Setup, Work};
use crate::json::JsonFault;
use crate::log::leaf::{Entry, Leaf};
use crate::log::replay::History;
use crate::package::{Agenda, AgendaItem};
use crate::record::check::RecordCheck;
use crate::record::files::STRIKES;
use crate::strike::{self, Strike};

/// Maps the digest of each `notice` entry to the index of the first leaf that contains it.
#[derive(Default)]
pub(super) struct Notices(HashMap<Digest, u64>);

impl Notices {
    /// Returns the leaf index of the notice with this digest.
    pub(super) fn find(&self, digest: &Digest) -> Option<u64> {
        self.0.get(digest).copied()
    }

    /// Indexes a leaf if it is a notice.
    pub(super) fn read(&mut self, leaf: &[u8]) {
        // Most leaves are ballots, so avoid parsing them a second time.
        const TYPE: &[u8] = br#""type":"notice""#;
        if leaf.windows(TYPE.len()).any(|part| part == TYPE)
            && let Ok(Leaf { index, entry: Entry::Notice { sha256 }, .. }) = Leaf::parse(leaf)
        {
            self.0.entry(sha256).or_insert(index);
        }
    }
}

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Checks the strikes and returns them.
    pub(super) fn check_strikes(
        &mut self,
        setup: &Setup,
        history: Option<&History>,
    ) -> Vec<Strike> {
        let Some(strikes) = self.parse(RecordCheck::Log, STRIKES, strike::parse) else {
            return Vec::new();
        };
        self.findings.examine(RecordCheck::Log, strikes.len());

        let (Some(opening), Some(package), Some(history)) =
            (&setup.opening, &setup.package, history)
        else {
            return strikes;
        };

        let log_size = u64::try_from(history.leaf_hashes.len()).unwrap_or(u64::MAX);
        let until = history.sheet.as_ref().map_or(log_size, |sheet| sheet.size);
        let is_logged = |digest: &Digest| self.notices.find(digest).is_some_and(|at| at < until);
        let faults = faults(&strikes, &opening.uuid, package, is_logged);
        self.findings.fail_all(RecordCheck::Log, STRIKES, faults);
        strikes
    }
}

/// Returns the first fault in each strike. `logged` says whether a digest was logged in time.
fn faults(
    strikes: &[Strike],
    uuid: &str,
    package: &Agenda,
    logged: impl Fn(&Digest) -> bool,
) -> Vec<JsonFault> {
    if strikes.is_empty() {
        return vec![JsonFault::at(".", "nobody was struck off")];
    }

    let find_fault = |(at, strike): (usize, &Strike)| {
        let line = at.saturating_add(1);
        let label = match package.items.get(strike.item) {
            Some(AgendaItem::Committee(election)) => {
                election.labels().into_iter().nth(strike.candidate)
            }
            _ => None,
        };
        let place = (strike.item, strike.candidate);

        if strike.uuid != uuid {
            Some(JsonFault::at(format!("line {line}.uuid"), "another poll"))
        } else if label.as_ref() != Some(&strike.name) {
            Some(JsonFault::at(
                format!("line {line}.name"),
                "does not match the candidate announced at this position",
            ))
        } else if strikes.iter().take(at).any(|other| (other.item, other.candidate) == place) {
            Some(JsonFault::at(format!("line {line}.candidate"), "already struck off"))
        } else if !strike.digest().is_ok_and(|digest| logged(&digest)) {
            Some(JsonFault::at(format!("line {line}"), "not logged before the paper tally sheet"))
        } else {
            None
        }
    };
    strikes.iter().enumerate().filter_map(find_fault).collect()
}
