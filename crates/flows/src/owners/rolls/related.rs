//! Finds the few units that are needed to check a change of one unit and to update the totals.
//!
//! - A right holder has the same name in every unit. So one other unit of theirs shows whether the
//!   change contradicts the roll, and whether they are new to it.
//! - The number of voters depends only on which [kinds](UnitKind) of unit each set of right holders
//!   has, not on how many. So one other unit of each kind stands for all of them, even if the
//!   developer has thousands.

use yepiao_election::roll::Counting;
use yepiao_store::owners::roll_unit;

use crate::base::prelude::*;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::lookup::{self, Search, UnitKind, derive_voter_key};
use crate::owners::rolls::version::Version;

/// Loads the unit of `base` at this address, and those that are related to it or to `new`, which
/// replaces it. Returns `None` while the roll is not indexed.
pub(super) fn load(
    ctx: &mut Context<'_>,
    base: &Version,
    address: &UnitAddress,
    new: Option<&Unit>,
) -> Result<Option<Vec<(UnitId, Unit)>>> {
    let community = &base.community_id;
    if !lookup::is_indexed(ctx, community)? {
        return Ok(None);
    }

    let place = address.sort_key();
    let mut search = Search::new(community, base.number, &[]);
    let row = roll_unit::find_in_version(ctx.conn, community, base.number, &place)?;
    search.add_rows(ctx.vault, Vec::from_iter(row))?;
    let old = search.units.values().next().cloned();

    for holder in new.map_or_default(|new| new.list_holder_keys(ctx.vault, community)) {
        let key = derive_voter_key(ctx.vault, &[&holder]);
        search.add_one(ctx, &key, &place)?;
    }

    for unit in old.iter().chain(new) {
        let voter_key = unit.derive_voter_key(ctx.vault, community);
        if search.add_one(ctx, &voter_key, &place)? {
            for kind in UnitKind::list_all() {
                search.add_one(ctx, &kind.derive_key(&voter_key), &place)?;
            }
        }
    }

    if search.units.values().chain(new).any(|unit| unit.content.developer.is_some()) {
        add_developer_units(ctx, &mut search, address, new)?;
    }
    Ok(Some(search.units.into_iter().collect()))
}

/// The developer is one voter, whoever the right holders of its units are.
fn add_developer_units(
    ctx: &mut Context<'_>,
    search: &mut Search<'_>,
    address: &UnitAddress,
    new: Option<&Unit>,
) -> Result<()> {
    let place = address.sort_key();
    for is_parking in [false, true] {
        search.add_one(ctx, &lookup::derive_developer_key(is_parking), &place)?;
    }

    let before: Vec<Unit> = search.units.values().cloned().collect();
    let others = before.iter().filter(|unit| unit.address != *address);
    let after: Vec<Unit> = others.chain(new).cloned().collect();

    // If it seems to gain or lose its vote, it may still have one through an unmarked unit.
    for parking_as_area in [false, true] {
        let counting = Counting { parking_as_area };
        if has_developer(&before, counting)? != has_developer(&after, counting)? {
            return search.add_developer(ctx);
        }
    }
    Ok(())
}

fn has_developer(units: &[Unit], counting: Counting) -> Result<bool> {
    let roll = Unit::build_roll(units, counting).map_err(|_| Refusal::RollContradicts)?;
    Ok(roll.voters().iter().any(|voter| voter.developer))
}
