//! The public parts of a roll: its digest and a masked voter list.

use serde::{Deserialize, Serialize};
use yepiao_crypto::hash::{Digest, Hasher};

use super::build::{Counting, Roll, Voter};
use super::mask::masked_name;
use super::row::{UnitAddress, UnitUse};
use crate::jcs::to_jcs;
use crate::json::JsonFault;
use crate::weight::Weight;

/// Length of the salt of a roll's digest.
pub const SALT_BYTES: usize = 32;

/// The roll totals with and without parking spaces, and which of them applies (指导规则 25).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Totals {
    /// Whether parking counts in this poll.
    pub parking_counts: bool,
    /// The total including parking spaces.
    pub with_parking: Weight,
    /// The total excluding parking spaces.
    pub without_parking: Weight,
}

/// The published roll (名册公示). Serialise it with [`to_jcs`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MaskedRoll {
    /// Both totals.
    pub totals: Totals,
    /// Everyone who may vote, by number.
    pub voters: Vec<MaskedVoter>,
}

/// A voter as published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MaskedVoter {
    /// The voter's number, starting at 1.
    pub number: u32,
    /// The masked names, such as `王**`, joined by `、`.
    pub name: String,
    /// The voter's weight by area, in 0.01 m².
    pub area: u64,
    /// All of the voter's units, including those without voting rights.
    pub units: Vec<MaskedUnit>,
}

/// A unit as published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MaskedUnit {
    /// The unit's address.
    pub address: UnitAddress,
    /// The unit's use (用途).
    #[serde(rename = "use")]
    pub purpose: UnitUse,
    /// The floor area in 0.01 m².
    pub area: u64,
    /// Whether the area is part of the voter's weight.
    pub counts: bool,
}

/// Hashes `,"NAME":[…]` one element at a time, because serialising a large roll at once would
/// double its memory use.
fn digest_list<T: Serialize>(hasher: &mut Hasher, name: &str, list: &[T]) -> Result<(), JsonFault> {
    hasher.update(format!(r#","{name}":["#).as_bytes());
    for (position, element) in list.iter().enumerate() {
        if position > 0 {
            hasher.update(b",");
        }
        hasher.update(&to_jcs(element)?);
    }
    hasher.update(b"]");
    Ok(())
}

impl MaskedRoll {
    /// SHA-256 of the canonical JSON, which the opening names (protocol.md Part I section 4).
    pub fn digest(&self) -> Result<Digest, JsonFault> {
        Ok(Digest::of(&to_jcs(self)?))
    }

    /// The number of households (户). Homes and shops count, but parking spaces and storage rooms do
    /// not.
    pub fn households(&self) -> usize {
        let units = self.voters.iter().flat_map(|voter| &voter.units);
        units.filter(|unit| matches!(unit.purpose, UnitUse::Residential | UnitUse::Shop)).count()
    }
}

impl Roll {
    /// Computes SHA-256(salt ‖ canonical full roll), which commits to the unpublished names and ID
    /// numbers. The random salt is stored with the roll and prevents guessing attacks (protocol.md
    /// Part I section 4).
    pub fn digest(&self, salt: &[u8; SALT_BYTES]) -> Result<Digest, JsonFault> {
        let mut hasher = Hasher::default();
        hasher.update(salt);

        // The fields that decide who votes with what weight, sorted by name. Findings are derived
        // from them.
        hasher.update(br#"{"counting":"#);
        hasher.update(&to_jcs(&self.counting)?);
        digest_list(&mut hasher, "holders", &self.holders)?;
        digest_list(&mut hasher, "units", &self.units)?;
        digest_list(&mut hasher, "voters", &self.voters)?;
        hasher.update(b"}");
        Ok(hasher.finish())
    }

    /// Computes the totals with and without parking. Owners who have only parking spaces are voters
    /// only if parking counts.
    pub fn totals(&self) -> Totals {
        let with = |parking_as_area| self.total_by(Counting { parking_as_area });
        Totals {
            parking_counts: self.counting.parking_as_area,
            with_parking: with(true),
            without_parking: with(false),
        }
    }

    /// The public list.
    pub fn masked(&self) -> MaskedRoll {
        MaskedRoll {
            totals: self.totals(),
            voters: self.voters.iter().map(|voter| self.masked_voter(voter)).collect(),
        }
    }

    fn masked_voter(&self, voter: &Voter) -> MaskedVoter {
        let holders = voter.holders.iter().filter_map(|holder| self.holders.get(*holder));
        let names: Vec<String> =
            holders.map(|holder| masked_name(&holder.name, holder.kind())).collect();

        let mut units = Vec::with_capacity(voter.units.len());
        units.extend(voter.units.iter().filter_map(|unit| self.units.get(*unit)).map(|unit| {
            MaskedUnit {
                address: unit.address.clone(),
                purpose: unit.purpose,
                area: unit.area,
                counts: self.counting.counts(unit.purpose),
            }
        }));

        // If all of the developer's units are sold but undelivered, the rows name only the buyers,
        // so use a generic name.
        let name = if names.is_empty() { "建设单位".to_owned() } else { names.join("、") };
        MaskedVoter { number: voter.number, name, area: voter.area, units }
    }
}
