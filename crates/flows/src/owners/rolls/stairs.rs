//! The stairs of the newest roll with their voters, from which staff choose the extent of a poll.

use std::collections::{BTreeMap, BTreeSet};

use yepiao_election::roll::UnitAddress;

use crate::owners::rolls::version;
use crate::{CommunityAccess, Context, Result};

/// The units of one stair that give a vote. A building without stairs has one with an empty name.
#[derive(Default)]
pub struct Stair {
    pub building: String,
    pub name: String,
    /// In 0.01 m².
    pub area: u64,
    /// The numbers of their voters. Who owns units in several stairs has the same number in each.
    pub voters: BTreeSet<u32>,
}

/// Lists the stairs in the order of the roll. The list is empty if there is no roll.
pub fn list(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<Stair>> {
    let Some(latest) = version::latest(ctx, access.community())? else { return Ok(Vec::new()) };
    let mut stairs: BTreeMap<(String, String), Stair> = BTreeMap::new();
    for voter in
        version::load_masked_roll(ctx, access.community(), &latest.id)?.page(None, 0, usize::MAX)
    {
        for unit in voter.units.into_iter().filter(|unit| unit.counts) {
            let stair = stairs.entry((unit.address.building, unit.address.stair)).or_default();
            stair.area = stair.area.saturating_add(unit.area);
            stair.voters.insert(voter.number);
        }
    }

    let mut stairs: Vec<Stair> = stairs
        .into_iter()
        .map(|((building, name), stair)| Stair { building, name, ..stair })
        .collect();
    stairs.sort_by_cached_key(|stair| {
        UnitAddress {
            building: stair.building.clone(),
            stair: stair.name.clone(),
            room: String::new(),
        }
        .sort_key()
    });
    Ok(stairs)
}
