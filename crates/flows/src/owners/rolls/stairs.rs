//! Lists the newest roll's stairwells and their voters, so that staff can choose a poll's scope.

use yepiao_election::weight::checked_sum;

use crate::accounts::prelude::*;
use crate::owners::rolls::version;

/// The voting units in one stairwell. A building without stairwells has a single unnamed entry.
#[derive(Default)]
pub struct Stair {
    pub building: String,
    pub name: String,
    /// The total area in 0.01 m².
    pub area: u64,
    /// The voter numbers. An owner with units in several stairwells has the same number in each.
    pub voters: BTreeSet<u32>,
}

/// Lists the stairwells in the order of the roll. The list is empty if there is no roll.
pub fn list(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<Stair>> {
    let Some(latest) = version::latest(ctx, access.community())? else { return Ok(Vec::new()) };
    let mut stairs: BTreeMap<(String, String), Stair> = BTreeMap::new();
    let list = version::load_masked_roll(ctx, access.community(), &latest.id)?;
    for voter in list.page(None, 0, usize::MAX) {
        for unit in voter.units.into_iter().filter(|unit| unit.counts) {
            let stair = stairs.entry((unit.address.building, unit.address.stair)).or_default();
            stair.area = checked_sum([stair.area, unit.area])?;
            stair.voters.insert(voter.number);
        }
    }

    let mut stairs: Vec<Stair> = stairs
        .into_iter()
        .map(|((building, name), stair)| Stair { building, name, ..stair })
        .collect();
    stairs.sort_by_cached_key(|stair| {
        let building = stair.building.clone();
        UnitAddress { building, stair: stair.name.clone(), room: String::new() }.sort_key()
    });
    Ok(stairs)
}
