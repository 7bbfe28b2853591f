//! Collects the facts that a record discloses about its result.

use std::collections::{BTreeMap, HashMap};
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::{AuditedRecord, Setup, Work};
use crate::certificate::{CertificateFault, Decision};
use crate::disclosure::{
    Addendum, Attested, Disclosure, Doubt, Facts, ItemDisclosure, LostEntries, Statement, Subject,
};
use crate::head_counts::{Edition, InHeadCounts};
use crate::json::JsonFault;
use crate::log::leaf::{Entry, Leaf};
use crate::log::opening::Keys;
use crate::log::replay::{Fate, History};
use crate::log::stage::Standing;
use crate::paper::check::PaperFault;
use crate::record::check::RecordCheck;
use crate::record::edition::{PublicSupplement, RecordFormat};
use crate::record::fault::RecordFault;
use crate::record::files::{CERTIFICATE, LOG, README_EN, SUPPLEMENT, TURNOUT};
use crate::record::supplement::Supplement;
use crate::strike::Strike;

/// Each costs a signature check on a large document.
const MAX_FACTS_ENTRIES: usize = 10_000;
/// Addenda and place warnings pile up from entry to entry, and merging them takes quadratic time.
const MAX_MERGED_REMARKS: usize = 100_000;

impl<R: Read + Seek + Send> Work<'_, R> {
    /// Remembers the facts that a leaf states, and where voting closed.
    pub(super) fn read_facts(&mut self, bytes: &[u8], keys: &Keys) {
        // Most leaves are ballots, so avoid parsing them a second time.
        let has = |word: &[u8]| memchr::memmem::find(bytes, word).is_some();
        if !Facts::may_be_in(bytes) && !has(br#""close""#) && !has(br#""facts""#) {
            return;
        }
        // The replay reports malformed leaves.
        let Ok(Leaf { index, entry, .. }) = Leaf::parse(bytes) else { return };

        let result = match (self.format, entry) {
            (_, Entry::Close) => {
                self.close_index = Some(index);
                Ok(())
            }
            (RecordFormat::Single, Entry::Facts { .. }) => Err(RecordFault::OtherFormat(index)),
            (RecordFormat::Single, entry) => Facts::update(&mut self.logged_facts, &entry)
                .map_err(|fault| JsonFault::at(format!("entry {index}.reason"), fault).into()),
            (RecordFormat::TwoEditions, Entry::Facts { facts, exact, turnout }) => {
                self.read_facts_entry(index, *facts, exact, turnout, keys)
            }
            (RecordFormat::TwoEditions, entry) if Facts::are_in_reason(&entry) => {
                Err(RecordFault::OtherFormat(index))
            }
            (RecordFormat::TwoEditions, _) => Ok(()),
        };
        if let Err(fault) = result {
            self.fail(RecordCheck::Log, LOG, fault);
        }
    }

    fn read_facts_entry(
        &mut self,
        index: u64,
        facts: InHeadCounts<Statement>,
        exact: Digest,
        turnout: Digest,
        keys: &Keys,
    ) -> Result<(), RecordFault> {
        if self.facts_entries.len() >= MAX_FACTS_ENTRIES || self.merged_remarks > MAX_MERGED_REMARKS
        {
            return Err(RecordFault::OtherFormat(index));
        }
        self.facts_entries.push(index);
        if self.digests.get(TURNOUT).is_some_and(|digest| *digest != turnout) {
            self.fail(RecordCheck::Turnout, TURNOUT, RecordFault::OtherTurnout(index));
        }

        // The trustees sign only the entries up to the sheet, so a later one must not clear them.
        let mut facts = self.resolve_facts(facts, exact, keys)?;
        if let Some(earlier) = self.logged_facts.take() {
            facts.carry_over(&earlier, None);
            facts.include(&Facts { periods: earlier.periods, ..Facts::default() });
        }
        let remarks = facts.addenda.len().saturating_add(facts.place_warnings.len());
        self.merged_remarks = self.merged_remarks.saturating_add(remarks);
        self.logged_facts = Some(facts);
        Ok(())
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
        let declaration = Addendum::SheetMisdated { sheet: Digest::of(sheet) };
        let mut stated = supplement.into_iter().chain(&self.logged_facts);

        self.format == RecordFormat::Single
            && matches!(fault, PaperFault::Early { .. })
            && stated.any(|facts| facts.addenda.contains(&declaration))
    }

    /// Returns the supplement as the service signed it.
    pub(super) fn check_supplement(&mut self, setup: &Setup) -> Option<Supplement> {
        let certificate = *self.digests.get(CERTIFICATE)?;
        let keys = &setup.opening.as_ref()?.keys;
        let key = &keys.certificate;
        if self.format == RecordFormat::Single {
            return self.parse(RecordCheck::Certificate, README_EN, |readme| {
                Supplement::read(readme, certificate, key).map_err(CertificateFault::Jws)
            })?;
        }

        let signed = self.parse(RecordCheck::Certificate, SUPPLEMENT, |bytes| {
            let signed = PublicSupplement::open(bytes, key)?;
            let is_current = signed.certificate == certificate;
            is_current.then_some(signed).ok_or(RecordFault::Supplement("certificate"))
        })?;
        let facts = signed.facts.clone().into_unit_areas().into();
        self.attested = Some(Attested { facts, effects: signed.items });

        let facts = self.resolve_facts(signed.facts, signed.exact, keys);
        let facts = facts.map_err(|fault| self.fail(RecordCheck::Certificate, SUPPLEMENT, fault));
        Some(Supplement { facts: facts.ok()?, size: signed.size })
    }

    /// Checks what the supplement says that its facts mean for each item.
    pub(super) fn check_effects(
        &mut self,
        setup: &Setup,
        decision: Option<&Decision>,
        strikes: &[Strike],
    ) {
        let (Some(attested), Some(supplement), Some(decision), Some(rules)) =
            (&self.attested, &self.supplement, decision, &setup.rules)
        else {
            return;
        };

        let agrees = if self.edition == Edition::Full {
            let facts = supplement.facts.clone();
            let disclosure = Disclosure::of(decision, rules.rules(), strikes, facts, &self.rulings);
            disclosure.items.iter().map(ItemDisclosure::effect).eq(attested.effects.iter().copied())
        } else {
            attested.effects.len() == decision.items.len()
        };
        if !agrees {
            self.fail(RecordCheck::Certificate, SUPPLEMENT, RecordFault::Supplement("items"));
        }
    }
}

impl AuditedRecord {
    /// Returns the disclosure of a valid record that has a result. `later` holds any further log
    /// entries, which must have passed [`Self::grown`].
    pub fn disclosure(&self, later: &[String]) -> Option<Disclosure> {
        let later = self.find_later_facts(later);
        // Later entries have only head counts, so even a full record cannot weigh them.
        let is_public = self.report.edition == Edition::Public
            || (self.report.format == RecordFormat::TwoEditions && later.is_some());
        self.weigh_facts(later, if is_public { Edition::Public } else { Edition::Full })
    }

    /// Like [`Self::disclosure`], but in head counts even for a full record of version 4.
    pub fn public_disclosure(&self, later: &[String]) -> Option<Disclosure> {
        self.weigh_facts(self.find_later_facts(later), Edition::Public)
    }

    fn weigh_facts(&self, later: Option<Facts>, edition: Edition) -> Option<Disclosure> {
        let (decision, attested) = match edition {
            Edition::Full => (self.decision.clone()?, None),
            Edition::Public => {
                let decision = self.public.as_ref()?.decision.with_unit_areas().ok()?;
                (decision, Some(self.find_effects()?))
            }
        };
        let subject = Subject {
            decision: self.report.is_valid().then_some(&decision)?,
            ranking: self.ranking?,
            strikes: &self.strikes,
            rulings: &self.rulings,
            is_record: true,
            attested: attested.as_ref(),
        };

        let (mut proven, mut signed) = self.collect_facts();
        if edition == Edition::Public {
            proven = proven.with_unit_areas().ok()?;
            signed = Some(signed?.with_unit_areas().ok()?);
        }

        let mut stated = later.or_else(|| signed.clone());
        // Later entries carry no signature of their own, so they can add doubts but not clear any.
        if let (Some(stated), Some(signed)) = (&mut stated, &signed) {
            stated.carry_over(signed, None);
            stated.include(signed);
        }
        Some(Disclosure::weigh(&subject, stated, &proven))
    }

    /// A full record proves what its facts mean, so it need not take the supplement's word.
    fn find_effects(&self) -> Option<Attested> {
        if self.report.edition == Edition::Public {
            return self.attested.clone();
        }
        Attested::of(&self.weigh_facts(None, Edition::Full)?).ok()
    }

    /// Returns the facts that the record proves, and the latest that it has a signature for.
    fn collect_facts(&self) -> (Facts, Option<Facts>) {
        let mut proven = self.proven_facts.clone();
        proven.add(Doubt::Lost, self.lost_votes.map_or_default(|lost| lost.uncounted));
        // A period that was shortened stays shortened, whatever the service states afterwards.
        proven.periods.extend(self.logged_facts.iter().flat_map(|facts| facts.periods.clone()));

        let ruled = self.rulings.last().map(|ruling| &ruling.facts);
        let supplement = self.supplement.clone().map(|Supplement { mut facts, .. }| {
            facts.carry_over(&self.logged_facts.clone().unwrap_or_default(), ruled);
            facts
        });
        // Rulings cannot carry addenda, so those in the log still apply after one.
        let logged = supplement.as_ref().or(self.logged_facts.as_ref());
        proven.addenda.splice(..0, logged.iter().flat_map(|facts| facts.addenda.clone()));

        (proven, supplement.as_ref().or(ruled).or(logged).cloned())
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
        for entry in entries.into_values() {
            match (self.report.format, entry) {
                (RecordFormat::Single, entry) => Facts::update(&mut latest, &entry).ok()?,
                (RecordFormat::TwoEditions, Entry::Facts { facts, .. }) => {
                    latest = Some(Facts::from(facts.into_unit_areas()));
                }
                (RecordFormat::TwoEditions, _) => {}
            }
        }
        latest.filter(|facts| facts.corrections >= self.rulings.len())
    }
}
