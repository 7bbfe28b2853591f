//! The announced package: the exact items, texts and candidates that will be voted on.
//!
//! `package.json` is canonical JSON (RFC 8785) of the items, their texts, the candidates in their
//! published order, and the digests of rule set and roll. It has no dates and no keys: an extension
//! changes no item, and trustees may make their keys up to the opening. The notice of the meeting
//! and the opening have its SHA-256 (protocol.md Part I section 4), so the items announced fifteen
//! days before are the ones on the ballot (物业管理条例 14; nothing else may be voted on). [`ask`]
//! makes the questions from it.
//!
//! [`Agenda`] represents either version and implements all validation. [`Package`] represents only
//! version 1, and converts to an [`Agenda`].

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
pub use check::{PackageFault, PackageProblem};
pub use item::{Candidate, CommitteeItem, CommitteeVote, Item, MatterItem, Scope};
pub use offer::{Annex, ChoiceItem, Offer};
pub use problem::{AgendaFault, AgendaProblem};
pub use scope::{Part, extent_covers, extent_label, may_have_extent};
use serde::{Deserialize, Serialize};
pub use warning::{Warning, agenda_warnings, warnings};
use yepiao_crypto::hash::Digest;

use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::log::opening::Opening;
use crate::parameters::Parameters;
use crate::rules::RuleSet;

/// The maximum size of `package.json`, in bytes.
pub const MAX_BYTES: usize = 4 << 20;

/// `package.json` of version 1.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Package {
    /// The format version, which must be 1.
    pub version: u32,
    /// Name of the community 小区.
    pub community: String,
    /// Title of the poll; the election's `name`.
    pub title: String,
    /// The poll's description, which may be empty. It becomes the election's `description`.
    pub text: String,
    /// The agenda items, in ballot order.
    pub items: Vec<Item>,
    /// SHA-256 of `rules.toml`.
    pub rules: Digest,
    /// `SHA-256(salt ‖ canonical full roll)`, as in the opening.
    pub roll: Digest,
}

impl Package {
    /// Reads the exact bytes of a `package.json`, which must be canonical and valid by itself.
    /// [`Package::check_rules`] checks it under a rule set.
    pub fn parse(bytes: &[u8]) -> Result<Self, PackageFault> {
        agenda::check_length(bytes)?;
        let package: Self = from_jcs(bytes)?;
        package.check()?;
        Ok(package)
    }

    /// Validates and serialises the package.
    pub fn to_bytes(&self) -> Result<Vec<u8>, PackageFault> {
        Ok(self.to_agenda()?.to_bytes()?)
    }

    /// The package's SHA-256, which is printed on the meeting notice.
    pub fn digest(&self) -> Result<Digest, PackageFault> {
        Ok(Digest::of(&self.to_bytes()?))
    }

    /// SHA-256 of the candidates as published ([`candidates_digest`]); `None` without an election.
    pub fn candidates_digest(&self) -> Result<Option<Digest>, JsonFault> {
        Agenda::from(self).candidates_digest()
    }

    /// Checks the package by itself.
    pub fn check(&self) -> Result<(), PackageFault> {
        Ok(self.to_agenda()?.check()?)
    }

    /// Checks a draft against the rule set, allowing for items and candidates that have not been
    /// added yet.
    pub fn check_draft(&self, rules: &RuleSet) -> Result<(), PackageFault> {
        Ok(self.to_agenda()?.check_draft(rules)?)
    }

    /// Checks the package under a rule set.
    pub fn check_rules(&self, rules: &RuleSet) -> Result<(), PackageFault> {
        Ok(Agenda::from(self).check_rules(rules)?)
    }

    /// Rejects a seat count that the rule set allows only in smaller communities. Get `households`
    /// from [`crate::roll::MaskedRoll::households`].
    pub fn check_households(&self, rules: &RuleSet, households: usize) -> Result<(), PackageFault> {
        Ok(Agenda::from(self).check_households(rules, households)?)
    }

    /// Whether a committee, or some of its members, are elected.
    pub fn has_election(&self) -> bool {
        self.items.iter().any(|item| matches!(item, Item::Committee(_)))
    }

    /// Returns every contradiction between the package and the rule set, opening and election of
    /// its record. `Opening::faults` checks that the election names the opening.
    pub fn faults(
        &self,
        opening: &Opening,
        rules: &RuleSet,
        election: &Parameters,
    ) -> Vec<PackageFault> {
        Agenda::from(self)
            .faults(opening, rules, election)
            .into_iter()
            .map(PackageFault::from)
            .collect()
    }

    /// Converts to an [`Agenda`]. Fails if the version is not 1.
    fn to_agenda(&self) -> Result<Agenda, AgendaFault> {
        if self.version == 1 {
            Ok(self.into())
        } else {
            Err(AgendaFault::at("version", PackageProblem::Version(self.version)))
        }
    }
}

/// Hashes the canonical JSON of each election's candidate list. The candidate notice (候选人公示) shows
/// this digest, so anyone can check that the package has the same candidates.
pub fn candidates_digest(elections: &[&[Candidate]]) -> Result<Digest, JsonFault> {
    Ok(Digest::of(&to_jcs(&elections)?))
}
