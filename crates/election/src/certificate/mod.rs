//! The certificate: the signed tally (protocol.md Part I, 14).
//!
//! This is the document that a court or authority keeps on file. It lists the digest of every file
//! in the record, the electorate, the turnout, each item's totals by people, area and channel, and
//! the outcome in the wording of the law. Every field is derived from the record's other files, so
//! a verifier builds the same certificate ([`Decision::of`]) and compares the two
//! ([`Decision::faults`]). Nothing in it has to be taken on trust, and verifiers read it only for
//! this comparison.

mod compare;
mod content;
mod decide;
mod decision;
mod first_words;
mod items;
pub mod public;
mod second_tally;
mod standing;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use compare::Difference;
pub use content::{
    Candidate, CommitteeResult, Head, MatterResult, OptionTotals, Sentence, TurnoutByChannel,
};
pub use decide::{DecideFault, Totals};
pub use decision::{ChoiceResult, Decision, DecisionItem};
pub use items::{CountedItem, Kind};
pub(crate) use second_tally::follow_majorities;
pub use second_tally::{SecondReading, SecondTallyItem, read_second_tally};
use serde::Serialize;
use serde_json::Value;
pub use standing::{ItemStanding, Verdict};
use yepiao_crypto::ed25519::{SigningKey, VerifyingKey};
use yepiao_crypto::hash::Digest;

use crate::channels::turnout::Participation;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::jws::{self, JwsFault, Purpose};
use crate::log::opening::Opening;
use crate::log::replay::History;
use crate::outcome::{Language, scope_sentence};
use crate::package::{Agenda, Part, extent_label};
use crate::paper::Sheet;
use crate::parameters::Election;
use crate::roll;
use crate::rules::RuleSet;
use crate::strike::Strike;
use crate::tally::ElectionResult;

/// The parts of a record from which its certificate is computed, already checked.
pub struct Sources<'a> {
    /// The poll's opening statement.
    pub opening: &'a Opening,
    /// The election.
    pub election: &'a Election,
    /// The rule set.
    pub rules: &'a RuleSet,
    /// The totals of the masked roll.
    pub roll: roll::Totals,
    /// The turnout.
    pub participation: Participation,
    /// The decrypted totals of `people.bel`.
    pub people: &'a ElectionResult,
    /// The decrypted totals of `area.bel`.
    pub area: &'a ElectionResult,
    /// The paper tally sheet.
    pub paper: &'a Sheet,
    /// The log.
    pub history: &'a History,
    /// Every file of the record by its name, except certificate, README and manifest.
    pub files: BTreeMap<String, Digest>,
}

/// Why a certificate cannot be built or does not match its record.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum CertificateFault {
    /// The paper tally sheet has not been logged yet.
    #[error("the log has no paper tally sheet")]
    NotCounted,
    /// The masked roll's totals differ from those of the credential lists.
    #[error("the roll's totals do not match the credential lists")]
    Roll,
    /// A head count is greater than the turnout.
    #[error("a head count exceeds the turnout")]
    Turnout,
    /// A public certificate states an outcome that its head counts rule out.
    #[error("items[{item}]: no areas within the ranges give this outcome")]
    Impossible {
        /// Position of the item.
        item: usize,
    },
    /// The totals are inconsistent with the agenda items.
    #[error("{0}")]
    Decide(#[from] DecideFault),
    /// Not a document signed with the certificate key.
    #[error("{0}")]
    Jws(#[from] JwsFault),
    /// A field differs from the record.
    #[error("{0}")]
    Differs(#[from] Difference),
    /// Serialisation failed, for example because a number is too large.
    #[error("{0}")]
    Json(#[from] JsonFault),
}

/// Computes the certificate of these items, for a poll of the whole community.
pub fn decide_all(
    parts: Sources<'_>,
    items: &[CountedItem],
    strikes: &[Strike],
) -> Result<Decision, CertificateFault> {
    let sheet = parts.history.sheet.ok_or(CertificateFault::NotCounted)?;
    let counted = if parts.roll.parking_counts {
        parts.roll.with_parking
    } else {
        parts.roll.without_parking
    };
    if counted != parts.participation.entitled {
        return Err(CertificateFault::Roll);
    }

    let totals = Totals {
        questions: &parts.election.parameters().questions,
        participation: &parts.participation,
        people: parts.people,
        area: parts.area,
        paper: parts.paper,
        blank: parts.rules.rules().blank_or_invalid.value,
    };
    Ok(Decision {
        phi: parts.election.phi().to_owned(),
        uuid: parts.opening.uuid.clone(),
        origin: parts.opening.origin.clone(),
        rules: parts.rules.digest(),
        files: parts.files,
        extent: Vec::new(),
        roll: parts.roll,
        items: decide::decide(items, &totals, strikes)?,
        participation: parts.participation,
        checkpoint: Head { size: sheet.size, root: sheet.root },
    })
}

impl Decision {
    /// Computes the certificate from a record, its agenda and its struck-off candidates.
    pub fn of(
        sources: Sources<'_>,
        agenda: &Agenda,
        strikes: &[Strike],
    ) -> Result<Self, CertificateFault> {
        let items = CountedItem::list(agenda, sources.rules.rules(), sources.rules.formation());
        let decision =
            Self { extent: agenda.extent.clone(), ..decide_all(sources, &items, strikes)? };
        Ok(decision.with_scope_sentences())
    }

    /// Reads a certificate from the service's own storage, without checking its signature.
    pub fn read(certificate: &str) -> Result<Self, JwsFault> {
        jws::read(certificate)
    }

    /// Decides the same poll again with other totals.
    pub(crate) fn with_totals(
        &self,
        items: &[CountedItem],
        totals: &Totals<'_>,
        strikes: &[Strike],
    ) -> Result<Self, DecideFault> {
        let items = decide::decide(items, totals, strikes)?;
        Ok(Self { items, ..self.clone() }.with_scope_sentences())
    }

    /// Repeats a limited scope in each item, because its sentences may be quoted on their own.
    fn with_scope_sentences(mut self) -> Self {
        if let Some(sentence) = describe_scope(&self.extent) {
            for item in &mut self.items {
                item.sentences_mut().insert(0, sentence.clone());
            }
        }
        self
    }

    /// Signs the certificate. `key` must match the opening statement's `certificate` key.
    pub fn sign(&self, key: &SigningKey) -> Result<Vec<u8>, JsonFault> {
        Ok(jws::sign(Purpose::Certificate, key, self)?.into_bytes())
    }

    /// Checks that `bytes` are this certificate, signed by `key`. Returns the first difference in
    /// each top-level field.
    pub fn faults(&self, bytes: &[u8], key: &VerifyingKey) -> Vec<CertificateFault> {
        let legacy = first_words::with_legacy_wording(self);
        find_differences(bytes, key, self, legacy).unwrap_or_else(|fault| vec![fault])
    }
}

fn describe_scope(extent: &[Part]) -> Option<Sentence> {
    let describe = |language| scope_sentence(language, &extent_label(extent));
    (!extent.is_empty())
        .then(|| Sentence { zh: describe(Language::Chinese), en: describe(Language::English) })
}

/// Compares a signed certificate with the `expected` payload. The `legacy` one is accepted too.
pub(crate) fn find_differences(
    bytes: &[u8],
    key: &VerifyingKey,
    expected: &impl Serialize,
    legacy: Option<Decision>,
) -> Result<Vec<CertificateFault>, CertificateFault> {
    let found = jws::payload(Purpose::Certificate, key, bytes).map_err(CertificateFault::Jws)?;
    let legacy = legacy.map(|legacy| to_jcs(&legacy)).transpose()?;
    let expected = to_jcs(expected)?;
    if found == expected || legacy.is_some_and(|legacy| found == legacy) {
        return Ok(Vec::new());
    }

    let length = |bytes: &[u8]| format!("{} bytes", bytes.len());
    let size_difference =
        Difference { path: ".".into(), expected: length(&expected), found: length(&found) };
    // Do not parse an oversized payload just to locate the difference: parsed JSON can take a
    // hundred times as much memory as its text.
    if found.len() > expected.len().saturating_mul(2) {
        return Err(size_difference.into());
    }

    let found = from_jcs::<Value>(&found).map_err(JwsFault::Json)?;
    let mut differences = compare::differences_by_field(&from_jcs(&expected)?, &found);
    if differences.is_empty() {
        differences.push(size_difference);
    }
    Ok(differences.into_iter().map(Into::into).collect())
}
