//! The opening statement: everything that is fixed before the voting begins (protocol.md Part I,
//! 4).
//!
//! `opening.json` is canonical JSON (RFC 8785). The election includes its digest as
//! `credential_authority`, so φ, every ballot and every decryption commit to it. Otherwise, φ would
//! cover the questions and the key, but not the voters or their weights. Anyone who could change a
//! weight after voting could work out that voter's choice from the difference between two totals.
//!
//! The opening is the only place where the service's keys are certified. The URL that they were
//! downloaded from proves nothing.

use std::collections::HashSet;

use serde::{Deserialize, Serialize};
use yepiao_crypto::ed25519::VerifyingKey;
use yepiao_crypto::group::{Encoding, Point};
use yepiao_crypto::hash::Digest;

use super::note::{KeyKind, NoteKey, NoteKeyFault};
use super::rules::Schedule;
use crate::credential::CredentialList;
use crate::jcs::{from_jcs, to_jcs};
use crate::json::JsonFault;
use crate::parameters::Election;
use crate::rules::Extension;
use crate::time::DAY_MS;

/// `opening.json`. All digests are SHA-256 of the exact bytes in the record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Opening {
    /// The poll's uuid, as in the election.
    pub uuid: String,
    /// The log's name, `<host>/<uuid>`. The host is in lower case and may include a port.
    pub origin: String,
    /// The two lists of credentials.
    pub credentials: Credentials,
    /// Digest of the trustees' JSON.
    pub trustees: Digest,
    /// Digest of `rules.toml`.
    pub rules: Digest,
    /// Digest of `package.json`: the items as announced.
    pub package: Digest,
    /// Digest of the masked roll: rooms, areas and masked names.
    pub masked_roll: Digest,
    /// `SHA-256(32-byte salt ‖ canonical full roll)`. The salt stays with the roll, so that names
    /// cannot be guessed.
    pub roll: Digest,
    /// The service's keys.
    pub keys: Keys,
    /// The cosigners who watch the log and sign its checkpoints (cosignature/v1). May be empty.
    pub cosigners: Vec<Cosigner>,
    /// The voting deadline.
    pub closing: Schedule,
}

/// The digests of the two credential lists, and who generated the credentials.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Credentials {
    /// The digest of the credential list in which every weight is 1.
    pub people: Digest,
    /// Digest of the list with areas in 0.01 m².
    pub area: Digest,
    /// The party that generated the credentials, and could therefore vote in place of non-voters.
    pub made_by: Maker,
}

/// Who made the credentials.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Maker {
    /// A machine outside the service.
    Authority,
    /// The service itself, either in a demo or with the owners' agreement.
    Service,
}

/// The service's public keys, Ed25519 in base64, each for one purpose only.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Keys {
    /// Signs checkpoints.
    pub log: VerifyingKey,
    /// Signs receipts.
    pub receipt: VerifyingKey,
    /// Signs the certificate of the result.
    pub certificate: VerifyingKey,
    /// Signs the paper tally sheet.
    pub paper: VerifyingKey,
}

/// Somebody who watches the log, e.g. the supervising authority.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cosigner {
    /// Name of the key: an address without scheme, e.g. `jiedao.example.cn/w1`.
    pub name: String,
    /// The key, Ed25519 in base64.
    pub key: VerifyingKey,
}

/// The parts of a record that the opening is checked against.
///
/// The election, trustees and lists must already have been parsed successfully. Parsing checks that
/// their points have prime order and are not the identity, and that credentials are distinct.
pub struct Materials<'a> {
    /// The election.
    pub election: &'a Election,
    /// Digest of the trustees' JSON.
    pub trustees: Digest,
    /// Digest of `rules.toml`.
    pub rules: Digest,
    /// Digest of `package.json`.
    pub package: Digest,
    /// Digest of the masked roll.
    pub masked_roll: Digest,
    /// The voters' areas from the masked roll, in 0.01 m² and in any order.
    pub areas: &'a [u64],
    /// The credential list in which every weight is 1, and its digest.
    pub people: (&'a CredentialList, Digest),
    /// The list of areas and its digest.
    pub area: (&'a CredentialList, Digest),
}

/// A part of the record that the opening commits to by digest.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Named {
    /// The credential list in which every weight is 1.
    People,
    /// The list of areas.
    Area,
    /// The trustees' JSON.
    Trustees,
    /// `rules.toml`.
    Rules,
    /// `package.json`.
    Package,
    /// The masked roll.
    MaskedRoll,
}

/// Why an opening is refused.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum OpeningFault {
    /// Not the canonical JSON of an opening.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The election does not refer to this opening.
    #[error("the election does not name this opening as its credential_authority")]
    NotBound,
    /// The election has another uuid.
    #[error("uuid: does not match the election")]
    Uuid,
    /// The origin is not `<host>/<uuid>`.
    #[error("origin: expected <host>/<uuid>")]
    Origin,
    /// The same key appears twice among the service's and the cosigners' keys.
    #[error("keys: the same key is used for two purposes")]
    SameKey,
    /// A cosigner's name is not valid, is repeated, or is the log's.
    #[error("cosigners[{index}]: the name is invalid or already in use")]
    CosignerName {
        /// Position in the list, from 0.
        index: usize,
    },
    /// The extension does not end after the closing.
    #[error("closing: the extension must end after the original closing time")]
    Schedule,
    /// The extension is longer than the rule set allows.
    #[error("closing: the extension is longer than the rule set allows")]
    Extension,
    /// A part of the record does not match its digest in the opening.
    #[error("{0:?}: does not match the digest in the opening")]
    Digest(Named),
    /// A list is not sorted by encoded point. Any other order could link credentials to voters.
    #[error("{list:?}[{index}]: entries must be in ascending order of their encoded points")]
    NotSorted {
        /// The unsorted list.
        list: Named,
        /// The zero-based index of the first entry that is out of order.
        index: usize,
    },
    /// A weight in the head count list is not 1.
    #[error("People[{index}]: the weight is not 1")]
    NotOne {
        /// Position in the list, from 0.
        index: usize,
    },
    /// The two lists have different points.
    #[error("the two lists contain different credentials")]
    OtherPoints,
    /// The number of credentials differs from the number of voters on the masked roll.
    #[error("found {credentials} credentials for {voters} voters on the roll")]
    Voters {
        /// Length of the lists.
        credentials: usize,
        /// Voters in the masked roll.
        voters: usize,
    },
    /// The areas in the list are not those of the masked roll.
    #[error("the areas do not match the roll")]
    Areas,
}

impl Opening {
    /// Reads the bytes of `opening.json`.
    pub fn parse(bytes: &[u8]) -> Result<Self, OpeningFault> {
        Ok(from_jcs(bytes)?)
    }

    /// The bytes of `opening.json`.
    pub fn to_bytes(&self) -> Result<Vec<u8>, JsonFault> {
        to_jcs(self)
    }

    /// SHA-256 of the bytes.
    pub fn digest(&self) -> Result<Digest, JsonFault> {
        Ok(Digest::of(&self.to_bytes()?))
    }

    /// The value of the election's `credential_authority`: `yepiao/opening/v1:<digest>`.
    pub fn authority(&self) -> Result<String, JsonFault> {
        Ok(format!("yepiao/opening/v1:{}", self.digest()?))
    }

    /// The key that signs checkpoints.
    pub fn log_key(&self) -> Result<NoteKey, NoteKeyFault> {
        NoteKey::new(&self.origin, KeyKind::Note, self.keys.log)
    }

    /// The key that signs receipts.
    pub fn receipt_key(&self) -> Result<NoteKey, NoteKeyFault> {
        NoteKey::new(&self.origin, KeyKind::Note, self.keys.receipt)
    }

    /// The keys that cosign checkpoints.
    pub fn cosigner_keys(&self) -> Result<Vec<NoteKey>, NoteKeyFault> {
        self.cosigners
            .iter()
            .map(|cosigner| NoteKey::new(&cosigner.name, KeyKind::Cosignature, cosigner.key))
            .collect()
    }

    /// Checks that the rule set allows the opening's extension. `election` is true if the poll
    /// elects a committee. A day is always 24 hours, because the rule set uses a fixed UTC offset.
    pub fn check_extension(&self, rule: Extension, election: bool) -> Result<(), OpeningFault> {
        let Some(until) = self.closing.extend_until else { return Ok(()) };
        let longest = rule.days(election).map(|days| {
            self.closing.at.saturating_add(u64::from(days).saturating_mul(DAY_MS.unsigned_abs()))
        });
        if longest.is_some_and(|longest| until <= longest) {
            Ok(())
        } else {
            Err(OpeningFault::Extension)
        }
    }

    /// Returns every contradiction within the opening, and between it and the record.
    pub fn faults(&self, materials: &Materials<'_>) -> Vec<OpeningFault> {
        let mut faults = self.internal_faults();
        let parameters = materials.election.parameters();
        if self
            .authority()
            .ok()
            .is_none_or(|authority| parameters.credential_authority.as_ref() != Some(&authority))
        {
            faults.push(OpeningFault::NotBound);
        }
        if self.uuid != parameters.uuid {
            faults.push(OpeningFault::Uuid);
        }

        let digests = [
            (Named::People, self.credentials.people, materials.people.1),
            (Named::Area, self.credentials.area, materials.area.1),
            (Named::Trustees, self.trustees, materials.trustees),
            (Named::Rules, self.rules, materials.rules),
            (Named::Package, self.package, materials.package),
            (Named::MaskedRoll, self.masked_roll, materials.masked_roll),
        ];
        let differs = |(named, opened, found): (Named, Digest, Digest)| {
            (opened != found).then_some(OpeningFault::Digest(named))
        };
        faults.extend(digests.into_iter().filter_map(differs));

        faults.extend(list_faults(materials));
        faults
    }

    /// Contradictions within the opening.
    fn internal_faults(&self) -> Vec<OpeningFault> {
        let mut faults = Vec::new();
        let origin_parts = self.origin.split_once('/');
        let host = origin_parts.filter(|(_, uuid)| *uuid == self.uuid).map(|(host, _)| host);
        let is_host_byte = |byte: u8| {
            byte.is_ascii_lowercase() || byte.is_ascii_digit() || matches!(byte, b'.' | b'-' | b':')
        };
        if !host.is_some_and(|host| !host.is_empty() && host.bytes().all(is_host_byte)) {
            faults.push(OpeningFault::Origin);
        }

        let Keys { log, receipt, certificate, paper } = self.keys;
        let mut keys: Vec<VerifyingKey> = vec![log, receipt, certificate, paper];
        keys.extend(self.cosigners.iter().map(|cosigner| cosigner.key));
        keys.sort_unstable();
        if keys.windows(2).any(|pair| matches!(pair, [a, b] if a == b)) {
            faults.push(OpeningFault::SameKey);
        }

        let mut names = HashSet::from([&self.origin]);
        for (index, Cosigner { name, key }) in self.cosigners.iter().enumerate() {
            if !names.insert(name) || NoteKey::new(name, KeyKind::Cosignature, *key).is_err() {
                faults.push(OpeningFault::CosignerName { index });
            }
        }

        if self.closing.extend_until.is_some_and(|until| until <= self.closing.at) {
            faults.push(OpeningFault::Schedule);
        }
        faults
    }
}

/// Checks both credential lists and returns the first fault of each kind.
fn list_faults(materials: &Materials<'_>) -> Vec<OpeningFault> {
    let mut faults = Vec::new();
    let points = |list: &CredentialList| {
        let points: Vec<Point> = list.entries().iter().map(|entry| entry.point).collect();
        Encoding::of_all(&points)
    };
    let people = materials.people.0;
    let area = materials.area.0;
    let people_points = points(people);
    let area_points = points(area);

    for (list, points) in [(Named::People, &people_points), (Named::Area, &area_points)] {
        let unsorted = |pair: &[Encoding]| matches!(pair, [a, b] if a.hex() >= b.hex());
        if let Some(index) = points.windows(2).position(unsorted) {
            faults.push(OpeningFault::NotSorted { list, index: index.saturating_add(1) });
        }
    }
    if let Some(index) = people.entries().iter().position(|entry| entry.weight != 1) {
        faults.push(OpeningFault::NotOne { index });
    }
    if people_points != area_points {
        faults.push(OpeningFault::OtherPoints);
    }

    let credentials = area_points.len();
    let voters = materials.areas.len();
    if credentials != voters {
        faults.push(OpeningFault::Voters { credentials, voters });
    }

    let sorted = |mut areas: Vec<u64>| {
        areas.sort_unstable();
        areas
    };
    if sorted(area.entries().iter().map(|entry| entry.weight).collect())
        != sorted(materials.areas.to_vec())
    {
        faults.push(OpeningFault::Areas);
    }
    faults
}
