//! Spells the names of buildings as the roll does, so that a canvasser's assignment matches the
//! units.

use yepiao_assembly::spelling::address;
use yepiao_store::owners::roll_unit;

use crate::base::prelude::*;

pub(crate) fn list_building_names(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<String>> {
    Ok(roll_unit::buildings(ctx.conn, community)?.into_iter().map(|(name, _)| name).collect())
}

/// Returns these building names as they are spelled in the newest roll version.
pub(crate) fn normalize_buildings(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    names: &[String],
) -> Result<Vec<String>> {
    let names: Vec<String> = names.iter().map(|name| address::full_building(name)).collect();
    // Only a name with a zone can be spelled differently on the roll.
    if names.iter().all(|name| address::part_of(name).is_none()) {
        return Ok(names);
    }
    let known = list_building_names(ctx, community)?;
    Ok(names.iter().map(|name| address::building_on_roll(name, &known)).collect())
}
