//! A choice among offers, and the documents that a package names.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::Digest;

use crate::outcome::Subject;

/// A choice between several offers, such as property companies, contractors or plans. The winner
/// needs the majority required for the subject (民法典 278).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ChoiceItem {
    /// The legal subject. It cannot be `Committee`.
    pub subject: Subject,
    /// The question as the ballot prints it.
    pub title: String,
    /// The full text, or empty.
    pub text: String,
    /// Attachments that apply to all offers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annexes: Vec<Annex>,
    /// The optional headings of the comparison table, such as `物业费`.
    pub columns: Vec<String>,
    /// Two to nine offers, in published order.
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
    /// The cost in fen.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub amount: Option<u64>,
    /// The offer's attachments.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annexes: Vec<Annex>,
}

/// An attachment (附件). The record contains only the file's digest, not its contents.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Annex {
    /// The title shown on the notice and the ballot.
    pub title: String,
    /// SHA-256 of the file.
    pub sha256: Digest,
    /// Length of the file.
    pub bytes: u64,
}
