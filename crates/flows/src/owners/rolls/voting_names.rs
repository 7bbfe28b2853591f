//! The names of the people who may vote for a unit, and how they differ between versions.

use yepiao_election::roll::DeveloperHolding;
use yepiao_store::owners::{roll, roll_unit};

use crate::base::expiry;
use crate::base::prelude::*;
use crate::owners::rolls::content::{Owner, Unit, UnitContent};
use crate::owners::rolls::registrations::{filter_by_names, includes};

impl UnitContent {
    /// Lists the known, living owners. The buyer of an undelivered flat has no vote yet.
    pub(crate) fn list_voting_names(&self) -> Vec<String> {
        if self.developer == Some(DeveloperHolding::Undelivered) {
            return Vec::new();
        }

        let can_vote = |owner: &&Owner| !owner.is_unknown() && !owner.has_left_vote_to_heirs();
        self.owners.iter().filter(can_vote).map(|owner| owner.name.clone()).collect()
    }

    fn has_owner(&self, owner: &Owner) -> bool {
        includes(&self.owners, owner)
    }

    pub(crate) fn awaits_heir(&self) -> bool {
        self.developer.is_none() && self.owners.iter().any(Owner::has_left_vote_to_heirs)
    }
}

/// A unit's voting names before and after a new version.
pub(crate) struct Renaming {
    /// `None` if the previous version did not have the unit.
    pub(crate) before: Option<Vec<String>>,
    pub(crate) after: Vec<String>,
    /// The owners who replaced somebody with the same name and another ID number.
    pub(crate) namesakes: Vec<Owner>,
}

/// Returns those of the units whose voting names were changed by the version with this number.
pub(crate) fn list_renamed(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    addresses: &[&UnitAddress],
) -> Result<HashMap<UnitAddress, Renaming>> {
    let sort_keys: Vec<String> = addresses.iter().map(|address| address.sort_key()).collect();
    let mut rows = roll_unit::list_by_places(ctx.conn, community, &sort_keys)?;
    rows.retain(|row| row.since == number || row.until == Some(number));

    let mut old_contents = HashMap::new();
    let mut new_units = Vec::new();
    for row in rows {
        let unit = Unit::open(ctx.vault, &row)?;
        if row.since == number {
            new_units.push(unit);
        } else {
            old_contents.insert(unit.address, unit.content);
        }
    }

    let mut renamed = HashMap::new();
    for Unit { address, content } in new_units {
        let old = old_contents.remove(&address);
        let before = old.as_ref().map(UnitContent::list_voting_names);
        let after = content.list_voting_names();
        let namesakes = old.map_or_default(|old| list_namesakes(&old, &content));

        if before.as_ref() != Some(&after) || !namesakes.is_empty() {
            renamed.insert(address, Renaming { before, after, namesakes });
        }
    }
    Ok(renamed)
}

fn list_namesakes(old: &UnitContent, new: &UnitContent) -> Vec<Owner> {
    let sellers = old.owners.iter().filter(|owner| !new.has_owner(owner));
    let buyers = new.owners.iter().filter(|owner| !old.has_owner(owner));
    filter_by_names(buyers, sellers).cloned().collect()
}

/// Loads the units of `version` that the `other` version lacks, or has with different content.
pub(crate) fn load_differing(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    other: &RollId,
) -> Result<Vec<Unit>> {
    let number = load_number(ctx, community, version)?;
    let other = load_number(ctx, community, other)?;

    let rows = roll_unit::list_except(ctx.conn, community, number, other)?;
    rows.iter().map(|row| Unit::open(ctx.vault, row)).collect()
}

fn load_number(ctx: &mut Context<'_>, community: &CommunityId, version: &RollId) -> Result<i64> {
    expiry::check_not_erased(ctx, version)?;
    Ok(roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?.number)
}

/// Loads those of the units that a version has, in the order of the roll.
pub(crate) fn load_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
    addresses: &[UnitAddress],
) -> Result<Vec<Unit>> {
    let number = load_number(ctx, community, version)?;
    load_units_by_number(ctx, community, number, addresses)
}

/// Like [`load_units`], for the version with this number.
pub(crate) fn load_units_by_number(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    number: i64,
    addresses: &[UnitAddress],
) -> Result<Vec<Unit>> {
    let sort_keys: Vec<String> = addresses.iter().map(UnitAddress::sort_key).collect();

    let mut rows = roll_unit::list_by_places(ctx.conn, community, &sort_keys)?;
    rows.retain(|row| row.is_in_version(number));
    rows.sort_by(|one, other| one.place.cmp(&other.place));
    rows.iter().map(|row| Unit::open(ctx.vault, row)).collect()
}

/// Lists the units that have a deceased owner. This decrypts the whole roll.
pub(crate) fn list_bereaved_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    version: &RollId,
) -> Result<Vec<UnitAddress>> {
    let number = load_number(ctx, community, version)?;
    let mut addresses = Vec::new();
    Unit::for_each_in_version(ctx, community, number, |_, unit| {
        if unit.content.awaits_heir() {
            addresses.push(unit.address);
        }
    })?;
    Ok(addresses)
}
