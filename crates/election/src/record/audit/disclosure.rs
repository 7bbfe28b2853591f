//! Collects the facts that a record discloses about its result.

use std::collections::{BTreeMap, HashMap};
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{AuditedRecord, Setup, Work};
use crate::certificate::CertificateFault;
use crate::disclosure::{Addendum, Disclosure, Doubt, Facts, LostEntries, Subject};
use crate::json::JsonFault;
use crate::log::leaf::{Entry, Leaf};
use crate::log::replay::{Fate, History};
use crate::log::stage::Standing;
use crate::paper::check::PaperFault;
use crate::record::check::RecordCheck;
use crate::record::files::{CERTIFICATE, LOG, README_EN};
use crate::record::supplement::Supplement;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Remembers the facts that a leaf states, and where voting closed.
    pub(super) fn read_facts(&mut self, bytes: &[u8]) {
        // Most leaves are ballots, so avoid parsing them a second time.
        if !Facts::may_be_in(bytes) && memchr::memmem::find(bytes, br#""close""#).is_none() {
            return;
        }
        // The replay reports malformed leaves.
        let Ok(leaf) = Leaf::parse(bytes) else { return };
        if leaf.entry == Entry::Close {
            self.close_index = Some(leaf.index);
        }

        if let Err(fault) = Facts::update(&mut self.logged_facts, &leaf.entry) {
            let path = format!("entry {}.reason", leaf.index);
            let fault = JsonFault::Shape { path, reason: fault.to_string() };
            self.fail(RecordCheck::Log, LOG, fault);
        }
    }

    pub(super) fn find_lost_entries(&self, history: &History) -> Option<Addendum> {
        let mut losses = self.losses.clone();
        losses.retain(|loss| history.sheet.as_ref().is_none_or(|sheet| loss.kept < sheet.size));
        if losses.is_empty() {
            return None;
        }

        let mut voters: HashMap<_, Standing> = HashMap::new();
        for ballot in history.ballots.iter().filter(|one| !matches!(one.fate, Fate::Void(_))) {
            let voter = voters.entry(ballot.credential).or_default();
            voter.ballots = voter.ballots.saturating_add(1);
            voter.last = Some(ballot.index);
        }
        for paper in &history.papers {
            voters.entry(paper.credential).or_default().paper = Some(paper.index);
        }

        let rules = &history.stage.as_ref()?.rules;
        let receipts = self.lost_receipts.iter();
        let entries = LostEntries {
            losses,
            close: self.close_index,
            revote: rules.revote,
            conflict: rules.conflict,
            receipts: receipts
                .filter_map(|(index, voter)| Some((*index, *voters.get(voter)?)))
                .collect(),
            voters: voters.into_values().collect(),
        };
        entries.to_addendum()
    }

    /// Whether this fault is an early time on a sheet that the record declares to be misdated.
    pub(super) fn is_declared(&self, fault: &PaperFault, sheet: &[u8]) -> bool {
        let supplement = self.supplement.as_ref().map(|supplement| &supplement.facts);
        let Some(facts) = supplement.or(self.logged_facts.as_ref()) else { return false };

        matches!(fault, PaperFault::Early { .. })
            && facts.addenda.contains(&Addendum::SheetMisdated { sheet: Digest::of(sheet) })
    }

    pub(super) fn check_supplement(&mut self, setup: &Setup) -> Option<Supplement> {
        let certificate = *self.digests.get(CERTIFICATE)?;
        let key = &setup.opening.as_ref()?.keys.certificate;
        let mut supplement = self.parse(RecordCheck::Certificate, README_EN, |readme| {
            Supplement::read(readme, certificate, key).map_err(CertificateFault::Jws)
        })??;

        let at_count = self.logged_facts.clone().unwrap_or_default();
        supplement.facts.carry_over(&at_count, self.rulings.last().map(|ruling| &ruling.facts));
        Some(supplement)
    }
}

impl AuditedRecord {
    /// Returns the disclosure of a valid record that has a result. `later` holds any further log
    /// entries, which must have passed [`Self::grown`].
    pub fn disclosure(&self, later: &[String]) -> Option<Disclosure> {
        let subject = Subject {
            decision: self.decision.as_ref().filter(|_| self.report.is_valid())?,
            ranking: self.ranking?,
            strikes: &self.strikes,
            rulings: &self.rulings,
            is_record: true,
        };

        let mut proven = self.proven_facts.clone();
        proven.add(Doubt::Lost, self.lost_votes.map(|lost| lost.uncounted).unwrap_or_default());
        // A period that was shortened stays shortened, whatever the service states afterwards.
        proven.periods.extend(self.logged_facts.iter().flat_map(|facts| facts.periods.clone()));

        let supplement = self.supplement.as_ref().map(|supplement| &supplement.facts);
        // Rulings cannot carry addenda, so those in the log still apply after one.
        let logged = supplement.or(self.logged_facts.as_ref());
        proven.addenda.splice(..0, logged.iter().flat_map(|facts| facts.addenda.clone()));

        let ruled = self.rulings.last().map(|ruling| &ruling.facts);
        let signed = supplement.or(ruled).or(logged);
        let mut stated = self.find_later_facts(later).or_else(|| signed.cloned());
        // Later entries carry no signature of their own, so they can add doubts but not clear any.
        if let (Some(stated), Some(signed)) = (&mut stated, signed) {
            stated.carry_over(signed, None);
            stated.include(signed);
        }

        Some(Disclosure::weigh(&subject, stated, &proven))
    }

    /// Finds the latest facts that are newer than the record's log, rulings and supplement.
    fn find_later_facts(&self, later: &[String]) -> Option<Facts> {
        let covered = self.supplement.as_ref().map_or(0, |supplement| supplement.size);
        let entries: BTreeMap<_, _> = later
            .iter()
            .filter_map(|entry| Leaf::parse(entry.as_bytes()).ok())
            .filter(|leaf| leaf.index >= self.report.log.leaves.max(covered))
            .map(|leaf| (leaf.index, leaf.entry))
            .collect();

        let mut latest = None;
        for entry in entries.values() {
            Facts::update(&mut latest, entry).ok()?;
        }
        latest.filter(|facts| facts.corrections >= self.rulings.len())
    }
}
