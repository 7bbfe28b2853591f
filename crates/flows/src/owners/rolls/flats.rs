//! Lists the addresses on the newest roll for imports and the owner's flat picker. Addresses are
//! public knowledge, and nothing is decrypted.

use yepiao_assembly::spelling::listed;
use yepiao_store::accounts::community;
use yepiao_store::owners::roll_unit;

use crate::accounts::buildings::list_building_names;
use crate::base::prelude::*;
use crate::owners::pass;
use crate::owners::rolls::spelling::resolve_address;

/// Maximum number of flats listed per building. It is only reached in cases such as a roll without
/// building names, and owners can still type an unlisted address.
const MAX_FLATS: i64 = 2000;
/// Length of the sort key's suffix after the building name, when stairwell and room are empty. The
/// suffix holds three terminators and a digest.
const KEY_TAIL_LEN: usize = 2 * (3 + 8);

pub(super) fn to_sort_key(building: &str) -> String {
    UnitAddress { building: building.to_owned(), stair: String::new(), room: String::new() }
        .sort_key()
}

/// Lists the buildings in natural sort order.
pub fn list_buildings(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<String>> {
    pass::check_community_exists(ctx, community)?;
    let mut names = list_building_names(ctx, community)?;
    names.sort_by_cached_key(|name| to_sort_key(name));
    Ok(names)
}

/// Lists the flats in a building returned by [`list_buildings`].
pub fn list_flats(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    building: &str,
) -> Result<Vec<UnitAddress>> {
    let mut prefix = to_sort_key(building);
    prefix.truncate(prefix.len().saturating_sub(KEY_TAIL_LEN));

    let [after, before] = [format!("{prefix}00"), format!("{prefix}01")];
    let rooms = roll_unit::list_rooms(ctx.conn, community, building, &after, &before, MAX_FLATS)?;
    let to_address = |(stair, room)| UnitAddress { building: building.to_owned(), stair, room };
    Ok(rooms.into_iter().map(to_address).collect())
}

/// Lists up to `limit` flats in any building that [may be](listed::may_be_same_door) this one.
pub(super) fn list_same_doors(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    flat: &UnitAddress,
    limit: usize,
) -> Result<Vec<UnitAddress>> {
    let rooms = listed::list_room_spellings(&flat.room);
    let stairs = [flat.stair.clone(), String::new()];
    let stairs = (!flat.stair.is_empty()).then_some(stairs.as_slice());
    let limit = i64::try_from(limit)?;

    let rows = roll_unit::list_addresses_by_room(ctx.conn, community, &rooms, stairs, limit)?;
    let to_address = |(building, stair, room)| UnitAddress { building, stair, room };
    let mut flats: Vec<UnitAddress> = rows.into_iter().map(to_address).collect();
    flats.sort_by_cached_key(UnitAddress::sort_key);
    Ok(flats)
}

pub(super) fn list_all(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<UnitAddress>> {
    let addresses = roll_unit::list_addresses(ctx.conn, community)?.into_iter();
    Ok(addresses.map(|(building, stair, room)| UnitAddress { building, stair, room }).collect())
}

/// Returns the id of a flat's current content, or `None` if the flat is not on the roll. Nobody
/// else can change the roll until the transaction ends.
pub fn lock_flat(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    typed: &UnitAddress,
) -> Result<Option<UnitId>> {
    community::lock(ctx.conn, community)?;

    let address = resolve_address(ctx, community, typed)?;
    Ok(roll_unit::by_sort_key(ctx.conn, community, &address.sort_key())?.map(|row| row.id))
}
