//! The eligible voters of a list: the owners in its buildings and stairs, according to one version of the roll.

use std::collections::HashMap;

use crate::assembly::list::Purpose;
use crate::election::package::Part;
use crate::election::roll::{UnitAddress, masked_name};
use crate::election::weight::Weight;
use crate::flows::governance::lists::NamedList;
use crate::flows::owners::pass::Owner;
use crate::flows::owners::rolls;
use crate::flows::{Context, Refusal, Result};

/// A voter of a list.
pub(crate) struct ListVoter {
    /// A keyed digest of the right holders. Unlike a voter's number, it is the same in every version of the roll.
    pub(crate) key: String,
    /// The voter's units in the buildings and stairs that the list covers.
    pub(crate) units: Vec<UnitAddress>,
    /// The names of the right holders, sorted.
    pub(crate) names: Vec<String>,
    /// The first right holder's name, masked as in `王**`.
    pub(crate) masked_name: String,
    /// The keys under which the right holders are found on the roll.
    pub(crate) holders: Vec<String>,
    pub(crate) area: u64,
}

/// All voters of a list, in the order of their first units.
pub(crate) struct Electorate {
    /// The id of the roll version. `None` for a petition without a roll.
    pub(crate) roll_id: Option<String>,
    pub(crate) voters: Vec<ListVoter>,
    pub(crate) total: Weight,
    position_by_key: HashMap<String, usize>,
    position_by_unit: HashMap<UnitAddress, usize>,
}

impl Electorate {
    pub(crate) fn new(roll_id: Option<String>, voters: Vec<ListVoter>, total: Weight) -> Self {
        let (mut position_by_key, mut position_by_unit) = (HashMap::new(), HashMap::new());
        for (position, voter) in voters.iter().enumerate() {
            position_by_key.insert(voter.key.clone(), position);
            position_by_unit.extend(voter.units.iter().map(|unit| (unit.clone(), position)));
        }
        Self { roll_id, voters, total, position_by_key, position_by_unit }
    }

    pub(crate) fn load(ctx: &mut Context<'_>, community: &str, version: &str, extent: &[Part]) -> Result<Self> {
        let stored_roll = rolls::open_part(ctx, community, version, extent)?;
        let (roll, mut voters) = (&stored_roll.roll, Vec::new());
        for voter in roll.voters() {
            let mut keys: Vec<&str> = voter.holders.iter().filter_map(|holder| stored_roll.holder_key(*holder)).collect();
            keys.sort_unstable();
            let people: Vec<_> = voter.holders.iter().filter_map(|holder| roll.holders().get(*holder)).collect();
            let mut names: Vec<String> = people.iter().map(|holder| holder.name.clone()).collect();
            names.sort_unstable();
            voters.push(ListVoter {
                key: ctx.vault.keyed_digest("list_voter", &keys),
                units: voter.units.iter().filter_map(|unit| Some(roll.units().get(*unit)?.address.clone())).collect(),
                names,
                masked_name: people.first().map(|holder| masked_name(&holder.name, holder.kind())).unwrap_or_default(),
                holders: keys.into_iter().map(str::to_owned).collect(),
                area: voter.area,
            });
        }
        Ok(Self::new(Some(version.to_owned()), voters, roll.total()))
    }

    /// Loads the voters that currently apply to a list. A running list uses the newest roll, so that a buyer can respond and a
    /// seller's line stops counting. A petition keeps its original roll, because the staff can change the newest one.
    pub(crate) fn for_list(ctx: &mut Context<'_>, list: &NamedList) -> Result<Self> {
        list.check_not_erased(ctx)?;
        let row = &list.row;
        let version = if row.purpose == Purpose::Petition || row.ended_at.is_some() {
            row.roll_id.clone()
        } else {
            rolls::latest(ctx, &row.community_id)?.map(|version| version.id)
        };
        Self::load(ctx, &row.community_id, &version.ok_or(Refusal::NoRoll)?, &list.content.extent)
    }

    /// Finds the voter that an owner responds for, with its index. A person who owns one flat alone and another jointly belongs
    /// to two voters; then the flat that they signed in with decides.
    pub(crate) fn find_owner(&self, owner: &Owner) -> Option<(usize, &ListVoter)> {
        let own_voters: Vec<_> =
            self.voters.iter().enumerate().filter(|(_, voter)| voter.holders.contains(&owner.holder)).collect();
        match own_voters.as_slice() {
            [only] => Some(*only),
            several => several.iter().copied().find(|(_, voter)| voter.units.contains(&owner.unit)),
        }
    }

    /// The voter with this key, and its index.
    pub(crate) fn find_by_key(&self, key: &str) -> Option<(usize, &ListVoter)> {
        let position = *self.position_by_key.get(key)?;
        Some((position, self.voters.get(position)?))
    }

    /// Finds the index of the voter who signed a line. A voter's key changes when an ID number is added or corrected on the roll,
    /// so the same names in the same flat also match. Without a roll only the key matches, because anybody could enter a
    /// neighbour's flat and name.
    pub(super) fn find_signer(&self, key: &str, units: &[UnitAddress], names: &[String]) -> Option<usize> {
        let has_names = |position: &&usize| self.voters.get(**position).is_some_and(|voter| voter.names == names);
        let by_unit = || units.iter().filter_map(|unit| self.position_by_unit.get(unit)).find(has_names);
        let by_key = self.position_by_key.get(key);
        if self.roll_id.is_some() { by_key.or_else(by_unit).copied() } else { by_key.copied() }
    }
}
