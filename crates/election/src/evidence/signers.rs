//! Matches responses to voters, allowing for roll changes since they were submitted.

use std::collections::{BTreeSet, HashMap};

use crate::roll::UnitAddress;

/// Right holders, by their lookup keys and their names.
#[derive(Clone, Copy)]
pub struct People<'p> {
    pub holders: &'p [String],
    pub names: &'p [String],
}

impl People<'_> {
    /// Whether the two groups have a person in common. A lookup key changes when an ID number is
    /// added or corrected, so normalised names are compared too.
    pub fn includes_any(self, others: People<'_>, spell: impl Fn(&str) -> String) -> bool {
        others.holders.iter().any(|holder| self.holders.contains(holder))
            || others
                .names
                .iter()
                .any(|name| self.names.iter().any(|own| spell(own) == spell(name)))
    }
}

/// The positions of a list's voters, by key and by flat.
pub struct VoterIndex {
    has_roll: bool,
    position_by_key: HashMap<String, usize>,
    position_by_unit: HashMap<UnitAddress, usize>,
}

impl VoterIndex {
    /// Builds the index from each voter's key and flats.
    pub fn new<'v>(
        has_roll: bool,
        voters: impl Iterator<Item = (&'v str, &'v [UnitAddress])>,
    ) -> Self {
        let mut position_by_key = HashMap::new();
        let mut position_by_unit = HashMap::new();
        for (position, (key, units)) in voters.enumerate() {
            position_by_key.insert(key.to_owned(), position);
            position_by_unit.extend(units.iter().map(|unit| (unit.clone(), position)));
        }
        Self { has_roll, position_by_key, position_by_unit }
    }

    pub fn find_by_key(&self, key: &str) -> Option<usize> {
        self.position_by_key.get(key).copied()
    }

    pub fn find_by_unit(&self, unit: &UnitAddress) -> Option<usize> {
        self.position_by_unit.get(unit).copied()
    }

    /// Finds the voters that a response counts for.
    ///
    /// A voter matches if they have its key, or if they own one of its flats and `has_signer`
    /// accepts them. Two voters match if a co-owner was added to one of the signer's two flats.
    /// Without a roll, only the key is used, because anyone could enter a neighbour's flat and
    /// name.
    pub fn find_signers(
        &self,
        key: &str,
        units: &[UnitAddress],
        has_signer: impl Fn(usize) -> bool,
    ) -> BTreeSet<usize> {
        let mut positions: BTreeSet<usize> = self.find_by_key(key).into_iter().collect();
        if !self.has_roll {
            return positions;
        }
        for position in units.iter().filter_map(|unit| self.find_by_unit(unit)) {
            if !positions.contains(&position) && has_signer(position) {
                positions.insert(position);
            }
        }
        positions
    }
}
