//! Looks up who owns what, to follow nominees and committee members through the roll's versions.

use yepiao_assembly::term::ownership::{Holder, OwnedUnit};
use yepiao_election::roll::{UnitAddress, UnitUse};
use yepiao_store::ids::CommunityId;
use yepiao_store::owners::roll_unit;

use crate::owners::rolls::content::{Owner, Unit};
use crate::{Context, Result};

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

/// Lists a version's units that have a holder matching `is_wanted`. This decrypts the whole roll.
pub fn list_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    is_wanted: impl Fn(&Holder) -> bool,
) -> Result<Vec<OwnedUnit>> {
    let mut units = Vec::new();
    Unit::for_each_in_version(ctx, community, number, |_, unit| {
        units.extend(Some(to_owned_unit(unit)).filter(|unit| unit.holders.iter().any(&is_wanted)));
    })?;
    Ok(units)
}
