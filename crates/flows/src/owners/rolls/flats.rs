//! The addresses on the newest roll, from which an owner picks theirs. They are on the doors;
//! nothing sealed is opened.

use yepiao_election::roll::UnitAddress;
use yepiao_store::owners::roll_unit;

use crate::accounts::buildings::list_building_names;
use crate::owners::pass;
use crate::{Context, Result};

/// More than any tower has. Flats beyond it, as on a roll that names no buildings, can still be
/// typed.
const MAX_FLATS: i64 = 2000;
/// What follows the building in the sort key of an address without stair and room: three ends of a
/// part, and a digest.
const KEY_TAIL_LEN: usize = 2 * (3 + 8);

fn to_sort_key(building: &str) -> String {
    UnitAddress { building: building.to_owned(), stair: String::new(), room: String::new() }
        .sort_key()
}

/// The buildings, in the order in which people count them.
pub fn list_buildings(ctx: &mut Context<'_>, community: &str) -> Result<Vec<String>> {
    pass::check_estate(ctx, community)?;
    let mut names = list_building_names(ctx, community)?;
    names.sort_by_cached_key(|name| to_sort_key(name));
    Ok(names)
}

/// The flats of one of [`list_buildings`].
pub fn list_flats(
    ctx: &mut Context<'_>,
    community: &str,
    building: &str,
) -> Result<Vec<UnitAddress>> {
    let mut prefix = to_sort_key(building);
    prefix.truncate(prefix.len().saturating_sub(KEY_TAIL_LEN));
    let rooms = roll_unit::list_rooms(
        ctx.conn,
        community,
        building,
        &format!("{prefix}00"),
        &format!("{prefix}01"),
        MAX_FLATS,
    )?;
    Ok(rooms
        .into_iter()
        .map(|(stair, room)| UnitAddress { building: building.to_owned(), stair, room })
        .collect())
}
