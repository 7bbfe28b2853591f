//! Finds out how the roll spells an address that a user entered.

use std::collections::BTreeSet;

use yepiao_assembly::spelling::address;
use yepiao_election::roll::UnitAddress;
use yepiao_store::ids::CommunityId;
use yepiao_store::owners::roll_unit;

use crate::accounts::buildings::{list_building_names, normalize_buildings};
use crate::{Context, Result};

/// Whether the building names on the roll refer to more than one zone of the community.
pub(super) fn has_multiple_zones(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    let zones: BTreeSet<String> = list_building_names(ctx, community)?
        .iter()
        .filter_map(|name| address::part_of(name))
        .collect();
    Ok(zones.len() > 1)
}

/// Normalizes an address to the spelling of the newest roll version, even if the unit does not
/// exist there.
pub fn normalize_address(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &UnitAddress,
) -> Result<UnitAddress> {
    if let Some(address) = first_existing_address(ctx, community, address::exact_addresses(unit))? {
        return Ok(address);
    }

    if let [building] = list_building_names(ctx, community)?.as_slice()
        && let Some(address) = first_existing_address(
            ctx,
            community,
            address::addresses_in_only_building(unit, building),
        )?
    {
        return Ok(address);
    }

    let mut full = address::full_address(unit);
    full.building = normalize_buildings(ctx, community, &[full.building])?.concat();
    Ok(full)
}

/// Finds the roll's spelling of an address. A removed flat keeps its own address if it once stood
/// beside a similar one. Otherwise, deleting `0101` twice would also delete `101`.
pub(super) fn resolve_address(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    typed: &UnitAddress,
) -> Result<UnitAddress> {
    let address = normalize_address(ctx, community, typed)?;
    if address == *typed {
        return Ok(address);
    }

    let key = address.sort_key();
    for row in roll_unit::list_by_places(ctx.conn, community, &[typed.sort_key()])? {
        let last_version = row.until.map_or(row.since, |until| until.saturating_sub(1));
        if roll_unit::find_in_version(ctx.conn, community, last_version, &key)?.is_some() {
            return Ok(typed.clone());
        }
    }
    Ok(address)
}

/// Returns the first of these addresses that exists in the newest version of the roll.
fn first_existing_address(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    addresses: Vec<UnitAddress>,
) -> Result<Option<UnitAddress>> {
    let sort_keys: Vec<String> = addresses.iter().map(UnitAddress::sort_key).collect();
    let known = roll_unit::existing_sort_keys(ctx.conn, community, &sort_keys)?;
    Ok(addresses
        .into_iter()
        .zip(sort_keys)
        .find(|(_, key)| known.contains(key))
        .map(|(address, _)| address))
}
