//! Determines from a new roll whether a committee member is still an owner.
//!
//! A roll does not say why a name changed. A sale automatically ends the seat and is announced, so
//! it is assumed only when no other explanation is plausible. A person reviews anything that could
//! be a correction.
//!
//! A sale is clear if the flat has only unrelated owners or the former co-owners, and the member
//! appears nowhere else on the roll. A member whose ID number is on another flat or shop keeps the
//! seat. A similar name, or owning only a parking space, needs review.

use serde::{Deserialize, Serialize};
use yepiao_election::roll::UnitAddress;

use crate::roll_import::typed;

/// An owner as listed on the roll.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holder {
    pub name: String,
    /// The keyed digest of the ID number.
    pub identity: Option<String>,
}

/// A unit of the roll with its right holders.
pub struct OwnedUnit {
    pub address: UnitAddress,
    /// False for a parking space or a storage room.
    pub is_flat: bool,
    pub holders: Vec<Holder>,
}

/// The flat that a member was last known to own.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holding {
    pub unit: UnitAddress,
    pub holder: Holder,
    /// The names of the flat's other right holders.
    co_owners: Vec<String>,
    /// Whether the latest roll makes it unclear that the member still owns a flat.
    pub is_in_doubt: bool,
}

pub enum Ownership {
    Kept(Holding),
    Unclear,
    Sold,
}

impl Holder {
    fn has_name(&self, name: &str) -> bool {
        self.name == name || typed::name(&self.name) == typed::name(name)
    }

    fn has_same_identity(&self, other: &Self) -> bool {
        self.identity.is_some() && self.identity == other.identity
    }

    /// Whether two entries on different flats could be the same person.
    pub fn resembles(&self, other: &Self) -> bool {
        self.has_same_identity(other)
            || (self.name == other.name && (self.identity.is_none() || other.identity.is_none()))
    }

    /// Whether `other` could be this entry with its spelling corrected.
    pub(super) fn may_be_respelled_as(&self, other: &Self) -> bool {
        if self.identity.is_some() && other.identity.is_some() {
            return false;
        }
        let shares_character = self.name.chars().any(|character| other.name.contains(character));
        // 陳國華, CHEN GUOHUA and 陈国华 share no character.
        shares_character || !is_simplified(&self.name) || !is_simplified(&other.name)
    }
}

/// Whether a name has only Chinese characters of GB 2312, which are the common simplified ones.
fn is_simplified(name: &str) -> bool {
    let (bytes, _, has_unmappable) = encoding_rs::GBK.encode(name);
    !has_unmappable && bytes.chunks(2).all(|pair| matches!(pair, [0xB0..=0xF7, 0xA1..=0xFE]))
}

impl OwnedUnit {
    /// The holding of one of this unit's right holders.
    pub fn to_holding(&self, holder: &Holder) -> Holding {
        let other_holders = self.holders.iter().filter(|other| *other != holder);
        let co_owners = other_holders.map(|other| other.name.clone()).collect();
        Holding {
            unit: self.address.clone(),
            holder: holder.clone(),
            co_owners,
            is_in_doubt: false,
        }
    }

    /// The holding of the right holder with this name.
    pub fn find_holding(&self, name: &str) -> Option<Holding> {
        self.holders
            .iter()
            .find(|holder| holder.has_name(name))
            .map(|holder| self.to_holding(holder))
    }
}

/// Finds a holding by name, if only one person matches. Flats are preferred over other units.
pub fn find_only_holding(units: &[OwnedUnit], name: &str) -> Option<Holding> {
    let mut found: Vec<(bool, Holding)> =
        units.iter().filter_map(|unit| Some((unit.is_flat, unit.find_holding(name)?))).collect();
    found.sort_by_key(|(is_flat, _)| !is_flat);
    let ((_, first), others) = found.split_first()?;
    others
        .iter()
        .all(|(_, other)| other.holder.has_same_identity(&first.holder))
        .then(|| first.clone())
}

impl Holding {
    /// Refreshes the holding from `unit`, if it still lists the member's ID number or name.
    pub fn renew(&self, unit: &OwnedUnit) -> Option<Self> {
        let by_identity = unit.holders.iter().find(|holder| holder.has_same_identity(&self.holder));
        let mut holding = by_identity
            .map(|holder| unit.to_holding(holder))
            .or_else(|| unit.find_holding(&self.holder.name))?;
        // Keep the old ID digest if the new file has none, so that the member's other flats can
        // still be matched.
        holding.holder.identity = holding.holder.identity.or_else(|| self.holder.identity.clone());
        Some(holding)
    }

    /// Checks this holding against a new roll. `own` is its unit, if that still exists, and
    /// `others` are units with an owner who [resembles](Holder::resembles) the member.
    pub fn compare(&self, own: Option<&OwnedUnit>, others: &[OwnedUnit]) -> Ownership {
        let has_identity = |unit: &&OwnedUnit| {
            unit.is_flat && unit.holders.iter().any(|holder| holder.has_same_identity(&self.holder))
        };
        if let Some(holding) = own
            .into_iter()
            .chain(others.iter().filter(has_identity))
            .find_map(|unit| self.renew(unit))
        {
            return Ownership::Kept(holding);
        }

        // A missing flat suggests changed addresses or an incomplete file, not a sale.
        let Some(own) = own else { return Ownership::Unclear };
        let mut newcomers =
            own.holders.iter().filter(|holder| !self.co_owners.contains(&holder.name));
        let may_own_another = others
            .iter()
            .flat_map(|unit| &unit.holders)
            .any(|holder| holder.resembles(&self.holder));

        if may_own_another || newcomers.any(|holder| self.holder.may_be_respelled_as(holder)) {
            Ownership::Unclear
        } else {
            Ownership::Sold
        }
    }
}
