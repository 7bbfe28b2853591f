//! The payloads and `typ`s of the documents that version 4 adds.

use serde::{Deserialize, Serialize};
use yepiao_crypto::ed25519::VerifyingKey;
use yepiao_crypto::hash::Digest;

use crate::channels::approval::Approvals;
use crate::disclosure::{Effect, Facts, Statement};
use crate::head_counts::InHeadCounts;
use crate::jws::{self, Format, JwsFault};
use crate::paper::Sheet;
use crate::ruling::{Remedy, Ruling};

pub(super) const EXACT_FACTS: Format = Format { typ: "yepiao-facts-v1+jws", max_bytes: 256 << 10 };
pub(super) const APPROVALS: Format = Format { typ: "yepiao-approvals-v1+jws", max_bytes: 32 << 20 };

/// The payload of `paper.json`, or of a recount's sheet.
#[derive(Serialize, Deserialize)]
pub(crate) struct PublicSheet {
    #[serde(flatten)]
    pub(crate) sheet: InHeadCounts<Sheet>,
    pub(crate) exact: Digest,
}

impl PublicSheet {
    pub(super) const FORMAT: Format = Format { typ: "yepiao-paper-v2+jws", max_bytes: 2 << 20 };

    pub(crate) fn open(bytes: &[u8], key: &VerifyingKey) -> Result<Self, JwsFault> {
        jws::open(Self::FORMAT, key, bytes)
    }
}

/// A line of `rulings.jsonl`. Its sheet and its superseded certificate are the public ones.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct PublicRuling {
    pub(crate) remedy: Remedy,
    pub(crate) by: Vec<String>,
    pub(crate) reason: String,
    pub(crate) time: u64,
    pub(crate) facts: InHeadCounts<Facts>,
    /// The digest of the exact facts.
    pub(crate) exact: Digest,
    pub(crate) superseded: String,
}

impl PublicRuling {
    /// Returns the ruling with its public documents, and an area of 1 for each voter.
    pub(crate) fn into_unit_areas(self) -> Ruling {
        let Self { remedy, by, reason, time, facts, superseded, .. } = self;
        Ruling { remedy, by, reason, time, facts: facts.into_unit_areas(), superseded }
    }
}

/// The payload of `supplement.jws`.
#[derive(Serialize, Deserialize)]
pub(crate) struct PublicSupplement {
    /// Ties the facts to one result, so that nobody can attach them to a later correction.
    pub(crate) certificate: Digest,
    /// The number of log entries that the facts take into account.
    pub(crate) size: u64,
    pub(crate) facts: InHeadCounts<Statement>,
    pub(crate) exact: Digest,
    /// What the facts mean for each item, which cannot be worked out without areas.
    pub(crate) items: Vec<Effect>,
}

impl PublicSupplement {
    pub(super) const FORMAT: Format =
        Format { typ: "yepiao-supplement-v2+jws", max_bytes: 256 << 10 };

    pub(crate) fn open(bytes: &[u8], key: &VerifyingKey) -> Result<Self, JwsFault> {
        jws::open(Self::FORMAT, key, bytes)
    }
}

/// The witnesses of one vote. They are not public, because a canvasser's name points to a building.
///
/// `flatten` rules out `deny_unknown_fields`, but an unknown field fails as not canonical.
#[derive(Serialize, Deserialize)]
pub(crate) struct Approval {
    pub(crate) index: u64,
    pub(crate) attested_by: Vec<String>,
    #[serde(flatten)]
    pub(crate) approvals: Approvals,
}

impl Approval {
    /// Whether it says more than a missing entry would.
    pub(crate) fn has_content(&self) -> bool {
        !self.attested_by.is_empty() || self.approvals != Approvals::default()
    }
}

pub(crate) fn open_approvals(bytes: &[u8], key: &VerifyingKey) -> Result<Vec<Approval>, JwsFault> {
    jws::open(APPROVALS, key, bytes)
}

pub(crate) fn open_facts(bytes: &[u8], key: &VerifyingKey) -> Result<Statement, JwsFault> {
    jws::open(EXACT_FACTS, key, bytes)
}

/// Reads exact facts from the service's own storage, without checking their signature.
pub fn read_facts(document: &str) -> Result<Facts, JwsFault> {
    jws::read::<Statement>(document).map(Facts::from)
}
