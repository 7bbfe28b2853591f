//! A choice among offers, and the documents that a package names.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::outcome::Subject;

/// One of several: property companies, contractors, plans. An offer wins only with the majority of
/// its subject (民法典 278).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChoiceItem {
    /// Which of the nine; never the committee.
    pub subject: Subject,
    /// The question as the ballot prints it.
    pub title: String,
    /// The full text, or empty.
    pub text: String,
    /// Documents about all offers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annexes: Vec<Annex>,
    /// What the offers are compared by, e.g. `物业费`; possibly nothing.
    pub columns: Vec<String>,
    /// Two to nine, in the published order.
    pub offers: Vec<Offer>,
}

/// An offer 方案.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Offer {
    /// The answer as the ballot prints it.
    pub name: String,
    /// One text for each column, possibly empty.
    pub cells: Vec<String>,
    /// What it costs, in fen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<u64>,
    /// Its documents.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annexes: Vec<Annex>,
}

/// A document 附件. The file stays outside the record, and its digest binds it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Annex {
    /// What it is called on the notice and the ballot.
    pub title: String,
    /// SHA-256 of the file.
    pub sha256: Digest,
    /// Length of the file.
    pub bytes: u64,
}
