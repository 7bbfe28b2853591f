//! Looks up who owns what, to follow nominees and committee members through the roll's versions.

use yepiao_assembly::term::ownership::{Holder, OwnedUnit};
use yepiao_election::roll::UnitUse;
use yepiao_store::owners::roll_unit;

use crate::base::prelude::*;
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::lookup;

pub(crate) fn to_owned_unit(Unit { address, content }: Unit) -> OwnedUnit {
    let to_holder = |owner: Owner| Holder {
        identity: owner.identity().map(|identity| identity.number.clone()),
        name: owner.name,
    };
    let is_flat = matches!(content.purpose, UnitUse::Residential | UnitUse::Shop);
    OwnedUnit { address, is_flat, holders: content.owners.into_iter().map(to_holder).collect() }
}

/// Finds a unit in the version with this number. `address` must be spelled as on the roll.
pub(crate) fn find_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    address: &UnitAddress,
) -> Result<Option<OwnedUnit>> {
    let row = roll_unit::find_in_version(ctx.conn, community, number, &address.sort_key())?;
    row.map(|row| Unit::open(ctx.vault, &row).map(to_owned_unit)).transpose()
}

/// Whether the version with this number lists the unit and names one of its owners.
pub(crate) fn has_named_owner(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    address: &UnitAddress,
) -> Result<bool> {
    let row = roll_unit::find_in_version(ctx.conn, community, number, &address.sort_key())?;
    let Some(row) = row else { return Ok(false) };
    Ok(!Unit::open(ctx.vault, &row)?.content.is_nameless())
}

/// Lists a version's units with a holder who has the ID number of one of `wanted`, or a name that
/// [matches](yepiao_assembly::spelling::name::is_same) theirs. Of these, it returns those with a
/// holder who satisfies `is_wanted`, in the order of the roll.
pub(crate) fn list_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    wanted: &[Holder],
    is_wanted: impl Fn(&Holder) -> bool,
) -> Result<Vec<OwnedUnit>> {
    let similar = lookup::list_similar_units(ctx, community, number, wanted)?;
    let mut units: Vec<OwnedUnit> =
        similar.into_iter().map(|(_, unit)| to_owned_unit(unit)).collect();

    units.retain(|unit| unit.holders.iter().any(&is_wanted));
    units.sort_by_cached_key(|unit| unit.address.sort_key());
    Ok(units)
}

/// Like [`list_units`], for people of whom only the names are known.
pub(crate) fn list_units_by_name(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    names: &[String],
    is_wanted: impl Fn(&Holder) -> bool,
) -> Result<Vec<OwnedUnit>> {
    let to_holder = |name: &String| Holder { name: name.clone(), identity: None };
    let wanted: Vec<Holder> = names.iter().map(to_holder).collect();
    list_units(ctx, community, number, &wanted, is_wanted)
}
