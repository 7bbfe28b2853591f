//! Collects the facts that a record discloses about its result.

use std::collections::BTreeMap;
use std::io::{Read, Seek};

use super::{AuditedRecord, Work};
use crate::disclosure::{Addendum, Disclosure, Doubt, Facts, Subject};
use crate::json::JsonFault;
use crate::log::leaf::Leaf;
use crate::record::check::RecordCheck;
use crate::record::files::LOG;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Remembers the facts that a leaf states, if any.
    pub(super) fn read_facts(&mut self, bytes: &[u8]) {
        // Most leaves are ballots, so avoid parsing them a second time.
        if !Facts::may_be_in(bytes) {
            return;
        }
        // The replay reports malformed leaves.
        let Ok(leaf) = Leaf::parse(bytes) else { return };

        if let Err(fault) = Facts::update(&mut self.logged_facts, &leaf.entry) {
            let path = format!("entry {}.reason", leaf.index);
            let fault = JsonFault::Shape { path, reason: fault.to_string() };
            self.fail(RecordCheck::Log, LOG, fault);
        }
    }
}

impl AuditedRecord {
    /// Returns the disclosure of a valid record that has a result. `later` holds any further log
    /// entries, which must have passed [`Self::grown`].
    #[doc(hidden)]
    pub fn disclosure(&self, later: &[String]) -> Option<Disclosure> {
        let subject = Subject {
            decision: self.decision.as_ref().filter(|_| self.report.is_valid())?,
            ranking: self.ranking?,
            strikes: &self.strikes,
            rulings: &self.rulings,
            is_record: true,
        };

        let mut proven = self.void_facts.clone();
        proven.add(Doubt::Lost, self.lost_votes.map(|lost| lost.uncounted).unwrap_or_default());
        // A period that was shortened stays shortened, whatever the service states afterwards.
        proven.periods.extend(self.logged_facts.iter().flat_map(|facts| facts.periods.clone()));
        // Rulings cannot carry addenda, so those in the log still apply after one.
        proven.addenda.extend(self.logged_facts.iter().flat_map(|facts| facts.addenda.clone()));
        proven.addenda.extend(Addendum::from_losses(&self.losses));

        let signed = self.rulings.last().map(|ruling| &ruling.facts).or(self.logged_facts.as_ref());
        let mut stated = self.find_later_facts(later).or_else(|| signed.cloned());
        // Later entries carry no signature of their own, so they can add doubts but not clear any.
        if let (Some(stated), Some(signed)) = (&mut stated, signed) {
            stated.include(signed);
        }

        Some(Disclosure::weigh(&subject, stated, &proven))
    }

    /// Finds the latest facts that are newer than both the record's log and its rulings.
    fn find_later_facts(&self, later: &[String]) -> Option<Facts> {
        let entries: BTreeMap<_, _> = later
            .iter()
            .filter_map(|entry| Leaf::parse(entry.as_bytes()).ok())
            .filter(|leaf| leaf.index >= self.report.log.leaves)
            .map(|leaf| (leaf.index, leaf.entry))
            .collect();

        let mut latest = None;
        for entry in entries.values() {
            Facts::update(&mut latest, entry).ok()?;
        }
        latest.filter(|facts| facts.corrections >= self.rulings.len())
    }
}
