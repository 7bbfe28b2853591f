//! Derives and signs the public documents. Signatures are deterministic, so the same exact
//! documents always give the same bytes.

use std::collections::BTreeSet;

use yepiao_crypto::ed25519::SigningKey;
use yepiao_crypto::hash::Digest;

use super::documents::{
    APPROVALS, Approval, EXACT_FACTS, PublicRuling, PublicSheet, PublicSupplement,
};
use crate::certificate::public::{PublicCertificate, PublicDecision, Supersession};
use crate::certificate::{CertificateFault, Decision};
use crate::channels::line::Line;
use crate::channels::public_turnout::PublicTurnout;
use crate::disclosure::{Disclosure, Facts, ItemDisclosure, Statement};
use crate::head_counts::InHeadCounts;
use crate::jcs::to_jcs;
use crate::json::JsonFault;
use crate::jws::{self, JwsFault};
use crate::log::leaf::Entry;
use crate::paper::Sheet;
use crate::rules::Rules;
use crate::ruling::{Remedy, Ruling, annulled_items};
use crate::strike::Strike;

/// This leaves room for a leaf's other fields within its 64 KiB.
const MAX_FACTS_BYTES: usize = 63 << 10;

/// Why a public document could not be derived.
#[derive(Debug, thiserror::Error)]
pub enum PublishError {
    #[error("{0}")]
    Json(#[from] JsonFault),
    #[error("an exact document is invalid: {0}")]
    Exact(#[from] JwsFault),
    #[error("{0}")]
    Certificate(#[from] CertificateFault),
    #[error("the facts are longer than {MAX_FACTS_BYTES} bytes")]
    TooLong,
}

/// The public files of a result.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PublicResultFiles {
    /// `certificate.jws`. Its digest is the result code.
    pub certificate: String,
    /// `rulings.jsonl`, which is empty if there are no rulings.
    pub rulings: Vec<u8>,
    /// The certificate before the first ruling.
    pub original: String,
}

/// Signs a record's public documents, and collects the exact ones that they name.
pub struct Publisher<'k> {
    certificate_key: &'k SigningKey,
    paper_key: &'k SigningKey,
    documents: BTreeSet<String>,
}

impl<'k> Publisher<'k> {
    pub const fn new(certificate_key: &'k SigningKey, paper_key: &'k SigningKey) -> Self {
        Self { certificate_key, paper_key, documents: BTreeSet::new() }
    }

    /// Adds an exact document, such as the stored facts of a leaf, and returns its digest.
    pub fn keep(&mut self, exact: String) -> Digest {
        let digest = Digest::of(exact.as_bytes());
        self.documents.insert(exact);
        digest
    }

    /// Returns the public edition of a signed tally sheet.
    pub fn sheet(&mut self, exact: &str) -> Result<String, PublishError> {
        let sheet = Sheet::open(exact.as_bytes(), &self.paper_key.verifying_key())?;
        let public =
            PublicSheet { sheet: InHeadCounts::of(&sheet)?, exact: self.keep(exact.to_owned()) };
        Ok(jws::sign(PublicSheet::FORMAT, self.paper_key, &public)?)
    }

    /// Returns the log entry that states these facts, and the exact document that it names.
    /// `turnout` is the digest of `turnout.json`.
    pub fn facts(
        &mut self,
        facts: &Facts,
        turnout: Digest,
    ) -> Result<(Entry, String), PublishError> {
        let statement = Statement::from(facts.clone());
        let facts = Box::new(InHeadCounts::of(&statement)?);
        if to_jcs(&facts)?.len() > MAX_FACTS_BYTES {
            return Err(PublishError::TooLong);
        }

        let document = jws::sign(EXACT_FACTS, self.certificate_key, &statement)?;
        Ok((Entry::Facts { facts, exact: self.keep(document.clone()), turnout }, document))
    }

    /// Derives the public chain of certificates from the `current` exact one and its `rulings`.
    pub fn result(
        &mut self,
        current: &str,
        rulings: &[Ruling],
        turnout: &PublicTurnout,
        rules: &Rules,
        strikes: &[Strike],
    ) -> Result<PublicResultFiles, PublishError> {
        let certify = |publisher: &mut Self, position: usize, correction| {
            let exact = rulings.get(position).map_or(current, |ruling| &ruling.superseded);
            let decision = PublicDecision::of(&Decision::read(exact)?, turnout, rules, strikes)?;
            let exact = publisher.keep(exact.to_owned());
            let payload = PublicCertificate { decision, exact, correction };
            let key = publisher.certificate_key;
            Ok::<_, PublishError>(jws::sign(PublicCertificate::FORMAT, key, &payload)?)
        };

        let original = certify(self, 0, None)?;
        let mut certificate = original.clone();
        let mut lines = Vec::new();
        for (count, ruling) in (1..).zip(rulings) {
            let line = to_jcs(&self.ruling(ruling, certificate.clone())?)?;
            let correction = Supersession {
                supersedes: Digest::of(certificate.as_bytes()),
                ruling: Digest::of(&line),
                annulled: annulled_items(rulings.get(..count).unwrap_or_default()),
            };
            certificate = certify(self, count, Some(correction))?;
            lines.extend(line);
            lines.push(b'\n');
        }
        Ok(PublicResultFiles { certificate, rulings: lines, original })
    }

    fn ruling(&mut self, exact: &Ruling, superseded: String) -> Result<PublicRuling, PublishError> {
        let remedy = match &exact.remedy {
            Remedy::Recount { sheet } => Remedy::Recount { sheet: self.sheet(sheet)? },
            other => other.clone(),
        };
        let facts = jws::sign(EXACT_FACTS, self.certificate_key, &exact.facts)?;

        Ok(PublicRuling {
            remedy,
            by: exact.by.clone(),
            reason: exact.reason.clone(),
            time: exact.time,
            facts: InHeadCounts::of(&exact.facts)?,
            exact: self.keep(facts),
            superseded,
        })
    }

    /// Signs `supplement.jws` for a public `certificate`. `disclosure` must come from
    /// [`Disclosure::of`] and the exact result, and `size` is the number of entries that its facts
    /// take into account.
    pub fn supplement(
        &mut self,
        certificate: &str,
        size: u64,
        disclosure: &Disclosure,
    ) -> Result<String, PublishError> {
        let statement = Statement::from(disclosure.facts.clone());
        let exact = jws::sign(EXACT_FACTS, self.certificate_key, &statement)?;
        let payload = PublicSupplement {
            certificate: Digest::of(certificate.as_bytes()),
            size,
            facts: InHeadCounts::of(&statement)?,
            exact: self.keep(exact),
            items: disclosure.items.iter().map(ItemDisclosure::effect).collect(),
        };
        Ok(jws::sign(PublicSupplement::FORMAT, self.certificate_key, &payload)?)
    }

    /// Signs `exact/approvals.jws`, which has the witnesses of these lines.
    pub fn approvals(&self, lines: &[Line]) -> Result<String, PublishError> {
        let to_approval = |line: &Line| Approval {
            index: line.index,
            attested_by: line.attested_by.clone(),
            approvals: line.approvals.clone(),
        };
        let approvals: Vec<Approval> =
            lines.iter().map(to_approval).filter(Approval::has_content).collect();
        Ok(jws::sign(APPROVALS, self.certificate_key, &approvals)?)
    }

    /// Returns `exact/documents.jsonl`.
    pub fn into_documents(self) -> String {
        self.documents.iter().flat_map(|document| [document, "\n"]).collect()
    }
}
