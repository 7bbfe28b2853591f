//! The announced package: the exact items, texts and candidates that will be voted on.
//!
//! `package.json` is canonical JSON (RFC 8785) of the items, their texts, the candidates in their
//! published order, and the digests of rule set and roll. It has no dates and no keys: an extension
//! changes no item, and trustees may make their keys up to the opening. The notice of the meeting
//! and the opening have its SHA-256 (protocol.md Part I section 4), so the items announced fifteen
//! days before are the ones on the ballot (物业管理条例 14; nothing else may be voted on). [`ask`]
//! makes the questions from it.

mod agenda;
pub mod ask;
mod check;
mod check_additions;
mod item;
mod offer;
mod problem;
mod scope;
mod warning;
mod words;

#[cfg(test)]
mod tests;

pub use agenda::{Agenda, AgendaItem, AgendaMatter, Secrecy};
pub use check::PackageProblem;
pub use item::{Candidate, CommitteeItem, CommitteeVote, Scope};
pub use offer::{Annex, ChoiceItem, Offer};
pub use problem::{AgendaFault, AgendaProblem};
pub use scope::{Part, extent_covers, extent_label, may_have_extent};
pub use warning::{Warning, agenda_warnings};
use yepiao_crypto::hash::Digest;

use crate::jcs::to_jcs;
use crate::json::JsonFault;

/// The maximum size of `package.json`, in bytes.
pub const MAX_BYTES: usize = 4 << 20;

/// Hashes the canonical JSON of each election's candidate list. The candidate notice (候选人公示) shows
/// this digest, so anyone can check that the package has the same candidates.
pub fn candidates_digest(elections: &[&[Candidate]]) -> Result<Digest, JsonFault> {
    Ok(Digest::of(&to_jcs(&elections)?))
}
