//! Finds the flat on the roll that an address means. The rules are in
//! [`yepiao_assembly::spelling`].
//!
//! A lookup may guess, because a name or a document is checked afterwards. A write may not: it
//! changes a flat only if the address is certain, and adds one only if no listed flat is similar.

use yepiao_assembly::english::english_flat;
use yepiao_assembly::roll_import::{Preview, is_implausible_address};
use yepiao_assembly::spelling::address::{self, Site};
use yepiao_assembly::spelling::listed;
use yepiao_election::roll::UnitUse;
use yepiao_store::accounts::community;
use yepiao_store::owners::roll_unit::{self, UnitRow};

use crate::InvalidField;
use crate::accounts::buildings::list_building_names;
use crate::base::prelude::*;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::MAX_LISTED_UNITS;
use crate::owners::rolls::flats::{list_flats, list_same_doors};
use crate::owners::rolls::registrations::filter_by_names;
use crate::owners::rolls::version::Version;

/// Normalizes an address to the spelling of the newest roll version, even if the unit does not
/// exist there.
pub fn normalize_address(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    typed: &UnitAddress,
) -> Result<UnitAddress> {
    if is_listed(ctx, community, typed)? {
        return Ok(typed.clone());
    }

    let spellings = address::list_spellings(typed, &list_building_names(ctx, community)?);
    let found = find_first_listed(ctx, community, &spellings)?;
    Ok(found.or(spellings.last()).unwrap_or(typed).clone())
}

/// Returns the address under which a flat is read, saved or removed.
pub(super) fn resolve_address(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    typed: &UnitAddress,
) -> Result<UnitAddress> {
    if is_listed(ctx, community, typed)? {
        return Ok(typed.clone());
    }

    let name = load_community_name(ctx, community)?;
    let buildings = list_building_names(ctx, community)?;
    let site = Site { name: &name, buildings: &buildings };

    let spellings = address::list_spellings(typed, &buildings);
    let address = match find_first_listed(ctx, community, &spellings)? {
        Some(found) if site.is_certain(typed, found) => found.clone(),
        _ => {
            let mut flat = site.read_flat(typed);
            let neighbours = list_flats(ctx, community, &flat.building)?;
            listed::respell(std::slice::from_mut(&mut flat), &neighbours);
            flat
        }
    };

    // A removed flat keeps its own address, unless it is back in another spelling. Otherwise,
    // deleting `0101` twice would also delete the `101` that stood beside it.
    let history = roll_unit::list_by_places(ctx.conn, community, &[typed.sort_key()])?;
    let keeps_address = !history.is_empty()
        && (!is_listed(ctx, community, &address)? || stood_beside(ctx, &history, &address)?);
    Ok(if keeps_address { typed.clone() } else { address })
}

fn stood_beside(ctx: &mut Context<'_>, history: &[UnitRow], other: &UnitAddress) -> Result<bool> {
    let key = other.sort_key();
    for row in history {
        let last_version = row.until.map_or(row.since, |until| until.saturating_sub(1));
        if roll_unit::find_in_version(ctx.conn, &row.community_id, last_version, &key)?.is_some() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Refuses a new flat whose address an import would hold for review, or that may already be listed.
pub(crate) fn check_new_flat(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    flat: &UnitAddress,
) -> Result<()> {
    if is_implausible_address(flat) {
        let messages = [
            "这不像房屋的地址。没有的楼栋或单元不要写成 null。房号确实是这样的，请用导入添加，核对时照原样填写",
            "This does not look like a flat's address. Do not write null for a missing part. If the room is right, add the flat with an import, and type the room during its review",
        ];
        return Err(fields::invalid_field("room", "unit_missing", messages));
    }
    check_no_similar_flat(ctx, community, flat)
}

/// Refuses a new flat that the roll may list with or without a building, stairwell or phase.
fn check_no_similar_flat(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    flat: &UnitAddress,
) -> Result<()> {
    let buildings = list_building_names(ctx, community)?;
    let spellings = address::list_spellings(flat, &buildings);
    if let Some(found) = find_first_listed(ctx, community, &spellings)? {
        return refuse_similar([(flat, found)].into_iter());
    }

    // It may be in any building, and reading them all would mean reading the whole roll.
    if listed::to_usual_building(&flat.building).is_empty() {
        let similar = list_same_doors(ctx, community, flat, MAX_LISTED_UNITS)?;
        return refuse_similar(similar.iter().map(|other| (flat, other)));
    }

    // A building without a phase may be that of any phase.
    let on_roll = address::building_on_roll(&flat.building, &buildings);
    let is_open = !buildings.contains(&on_roll) && address::part_of(&flat.building).is_none();

    let mut similar = Vec::new();
    for building in &buildings {
        let [usual, wanted] = [building, &on_roll].map(|name| listed::to_usual_building(name));
        if usual == wanted || (is_open && strip_zone(building) == flat.building) {
            let others = list_flats(ctx, community, building)?.into_iter();
            similar.extend(others.filter(|other| listed::may_be_same_door(flat, other)));
        } else if usual.is_empty() {
            let others = list_flats(ctx, community, building)?.into_iter();
            similar.extend(others.filter(|other| listed::may_omit_building(flat, other)));
        }
    }
    refuse_similar(similar.iter().map(|other| (flat, other)))
}

/// Refuses an import that would list a kept flat twice, or overwrite the flats of another phase.
pub(super) fn check_import(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &[Unit],
    preview: &Preview,
    keeps_other_units: bool,
) -> Result<()> {
    let name = load_community_name(ctx, &base.community_id)?;
    let has_unknown_zone =
        preview.omitted_zone.as_ref().is_some_and(|zone| !address::names_community(zone, &name));
    if !has_unknown_zone && !keeps_other_units {
        return Ok(());
    }

    let mut new_units: HashMap<&UnitAddress, &Unit> =
        units.iter().map(|unit| (&unit.address, unit)).collect();
    let mut kept = Vec::new();
    let mut owners_stay = Vec::new();
    Unit::for_each_in_version(ctx, &base.community_id, base.number, |_, stored| {
        match new_units.remove(&stored.address) {
            Some(unit) => owners_stay.push(seems_unsold(unit, &stored)),
            None if keeps_other_units => kept.push(stored),
            None => {}
        }
    })?;

    // The roll does not record the zone that an earlier file named, so only the owners can tell.
    let sold = owners_stay.iter().filter(|stays| !**stays).count();
    if has_unknown_zone && sold.saturating_mul(2) > owners_stay.len() {
        return Err(Refusal::PhaseUnclear.into());
    }

    let new_addresses: HashSet<&UnitAddress> = new_units.into_keys().collect();
    let added = units.iter().filter(|unit| new_addresses.contains(&unit.address));
    check_none_is_kept_twice(added, &kept)
}

fn check_none_is_kept_twice<'u>(
    added: impl Iterator<Item = &'u Unit>,
    kept: &[Unit],
) -> Result<()> {
    let to_key = |Unit { address, .. }: &Unit| {
        let building = strip_zone(listed::to_usual_building(&address.building));
        (building, listed::split_room(&address.room).1.to_owned())
    };
    let mut by_number: HashMap<String, BTreeMap<String, Vec<&Unit>>> = HashMap::new();
    for unit in kept {
        let (building, number) = to_key(unit);
        by_number.entry(number).or_default().entry(building).or_default().push(unit);
    }

    refuse_similar(added.filter_map(|new| {
        let (building, number) = to_key(new);
        let old = by_number
            .get(&number)?
            .iter()
            .filter(|(name, _)| **name == building || name.is_empty() || building.is_empty())
            .flat_map(|(_, units)| units)
            .find(|old| may_be_same_unit(new, old))?;
        Some((&new.address, &old.address))
    }))
}

/// Compares a file's unit with a kept one whose building differs at most in its phase, or in that
/// one of them has none.
fn may_be_same_unit(new: &Unit, old: &Unit) -> bool {
    let buildings @ [new_building, old_building] =
        [new, old].map(|unit| listed::to_usual_building(&unit.address.building));
    if new_building == old_building {
        return listed::may_be_same_door(&new.address, &old.address);
    }

    if buildings.iter().any(|name| name.is_empty()) {
        // Parking space 101 is not flat 101. A row that states no use is read as a home.
        let may_omit_use = new_building.is_empty() && new.content.purpose == UnitUse::Residential;
        return listed::may_omit_building(&new.address, &old.address)
            && (new.content.purpose == old.content.purpose || may_omit_use);
    }

    // A file may well add a phase whose flats are numbered like those of the first one.
    listed::may_be_same_door(&new.address, &old.address)
        && share_an_owner(new, old)
        && buildings.iter().any(|name| address::part_of(name).is_none())
}

/// Where only one side has names, the area is all that can be compared.
fn seems_unsold(new: &Unit, old: &Unit) -> bool {
    if new.content.is_nameless() == old.content.is_nameless() {
        share_an_owner(new, old)
    } else {
        new.content.area == old.content.area
    }
}

fn share_an_owner(one: &Unit, other: &Unit) -> bool {
    filter_by_names(&one.content.owners, &other.content.owners).next().is_some()
}

/// `二期3栋` → `3`.
fn strip_zone(building: &str) -> String {
    address::building_on_roll(building, &[])
}

/// Fails unless there are no pairs of a new and a listed address.
fn refuse_similar<'n, 'l>(
    pairs: impl Iterator<Item = (&'n UnitAddress, &'l UnitAddress)>,
) -> Result<()> {
    let to_invalid_field = |(new, listed): (&UnitAddress, &UnitAddress)| InvalidField {
        pointer: String::new(),
        code: Refusal::FlatSimilar.describe().code,
        messages: [
            format!("{new}：名册上有 {listed}"),
            format!("{}: the roll has {}", english_flat(new), english_flat(listed)),
        ],
    };
    let fields: Vec<_> = pairs.take(MAX_LISTED_UNITS).map(to_invalid_field).collect();

    if fields.is_empty() { Ok(()) } else { Err(Refusal::FlatSimilar.with_fields(fields)) }
}

fn load_community_name(ctx: &mut Context<'_>, community: &CommunityId) -> Result<String> {
    Ok(community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?.name)
}

fn is_listed(ctx: &mut Context<'_>, community: &CommunityId, flat: &UnitAddress) -> Result<bool> {
    Ok(roll_unit::by_sort_key(ctx.conn, community, &flat.sort_key())?.is_some())
}

fn find_first_listed<'a>(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    addresses: &'a [UnitAddress],
) -> Result<Option<&'a UnitAddress>> {
    let sort_keys: Vec<String> = addresses.iter().map(UnitAddress::sort_key).collect();
    let known = roll_unit::existing_sort_keys(ctx.conn, community, &sort_keys)?;

    let found = addresses.iter().zip(sort_keys).find(|(_, key)| known.contains(key));
    Ok(found.map(|(address, _)| address))
}
