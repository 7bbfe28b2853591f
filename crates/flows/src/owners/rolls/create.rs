//! Creates a new version of a roll from units. Unchanged units are not stored again.
//!
//! A first roll can have tens of thousands of units. Writing them takes seconds and blocks all
//! other writers on SQLite. So [`prepare_version`] only reads and computes, and
//! [`PreparedVersion::write`] writes the rows in batches. Until [`PreparedVersion::publish`], the
//! version is hidden and no other version can be created.
//!
//! An amendment takes the same steps, but with only [a part](Extent::Part) of the roll.

use std::ops::Range;

use rand_core::Rng as _;
use yepiao_assembly::english::english_flat;
use yepiao_election::roll::{Counting, Roll, SALT_BYTES, UnitUse};
use yepiao_store::StoreError;
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::{roll, roll_lookup, roll_unit};

use crate::accounts::events::{self, EventType};
use crate::base::prelude::*;
use crate::owners::phone_changes::{self, Cause, PhoneUpdate};
use crate::owners::rolls::checksum::Checksum;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::registrations::filter_by_names;
use crate::owners::rolls::succession::Successions;
use crate::owners::rolls::token_limits;
use crate::owners::rolls::version::{
    REASON_COLUMN, SALT_COLUMN, Version, read_totals, with_digests,
};
use crate::{CommunityAccess, Explanation, InvalidField, reactions};

/// Number of units encrypted and written per batch. A new roll has thousands, and encryption
/// doubles the memory that each needs.
const SEAL_BATCH_SIZE: usize = 500;
/// Number of rows written per transaction. Larger transactions would block other writers.
pub(super) const ROWS_PER_BATCH: usize = 2000;
/// After this long without a write, an unfinished version counts as abandoned by a stopped service.
const ABANDON_AFTER: TimeDelta = TimeDelta::seconds(15);

pub(super) struct NewVersion<'n> {
    pub(super) id: RollId,
    /// The newest version, locked by [`lock_latest`](super::version::lock_latest_version).
    pub(super) previous: Option<Version>,
    pub(super) origin: RollOrigin,
    /// The reason for an amendment.
    pub(super) reason: Option<&'n str>,
    pub(super) counting: Counting,
    /// All units, or all of an [`Extent::Part`], with sorted owners and hashed ID numbers.
    pub(super) units: Vec<Unit>,
    /// The phone numbers that were typed or imported.
    pub(super) phones: GivenPhones,
    /// How many units of the previous version may be missing from `units`.
    pub(super) removal_limit: RemovalLimit,
}

/// How much of the roll a new version is computed from.
#[derive(Clone, Copy)]
pub(super) enum Extent {
    Whole,
    /// The changed units and those [related](super::related) to them. The others stay as they are.
    /// The previous version must have a checksum.
    Part,
}

/// How many units a new version may remove. Without a limit, importing one building would remove
/// all other buildings.
#[derive(Clone, Copy)]
pub(super) enum RemovalLimit {
    /// At most this many units may be removed. The caller has confirmed the number.
    AtMost(usize),
    /// No limit, because the caller selected the units individually or selected a whole version.
    Any,
}

impl RemovalLimit {
    const fn allows(self, removed: usize) -> bool {
        match self {
            Self::AtMost(max) => removed <= max,
            Self::Any => true,
        }
    }
}

/// The totals of a version, as shown in the list of versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct VersionTotals {
    /// Number of residential units (住宅).
    pub residential: u64,
    /// Number of shops (商铺).
    pub shops: u64,
    /// Number of parking spaces (车位).
    pub parking: u64,
    /// Number of storage rooms (储藏).
    pub storage: u64,
    /// Total people and area, including parking spaces.
    pub with_parking: Weight,
    /// Total people and area, excluding parking spaces.
    pub without_parking: Weight,
}

impl VersionTotals {
    pub(super) fn from_roll(roll: &Roll) -> Self {
        let count = |purpose| {
            let units = roll.units().iter().filter(|unit| unit.purpose == purpose).count();
            u64::try_from(units).unwrap_or(u64::MAX)
        };
        let totals = roll.totals();
        Self {
            residential: count(UnitUse::Residential),
            shops: count(UnitUse::Shop),
            parking: count(UnitUse::Parking),
            storage: count(UnitUse::Storage),
            with_parking: totals.with_parking,
            without_parking: totals.without_parking,
        }
    }

    /// The totals after a part of the roll has changed from `old` to `new`. `None` on overflow.
    fn replace_part(self, old: Self, new: Self) -> Option<Self> {
        let count = |of: fn(Self) -> u64| of(self).checked_add(of(new))?.checked_sub(of(old));
        let weigh = |of: fn(Self) -> Weight| Some(of(self).plus(of(new))?.less(of(old)));
        Some(Self {
            residential: count(|totals| totals.residential)?,
            shops: count(|totals| totals.shops)?,
            parking: count(|totals| totals.parking)?,
            storage: count(|totals| totals.storage)?,
            with_parking: weigh(|totals| totals.with_parking)?,
            without_parking: weigh(|totals| totals.without_parking)?,
        })
    }
}

/// The result of creating a version.
pub enum SavedVersion {
    /// A new version was stored.
    Created(Version),
    /// Nothing was stored, because the newest version has the same content.
    Unchanged(Version),
}

impl SavedVersion {
    /// The version that is the newest after saving.
    pub const fn version(&self) -> &Version {
        match self {
            Self::Created(version) | Self::Unchanged(version) => version,
        }
    }
}

/// A version that is computed, but not written yet.
pub(super) struct PreparedVersion {
    row: Version,
    /// Ids of the previous version's rows that this version removes or replaces.
    ended_row_ids: Vec<UnitId>,
    /// Units that are new or changed, with the ids of their future rows.
    added_units: Vec<(UnitId, Unit)>,
    /// Each building with its number of units.
    buildings: Vec<(String, i64)>,
}

/// What a version stores about its rows. It is updated row by row.
struct Inventory {
    checksum: Checksum,
    /// The number of units in each building.
    buildings: BTreeMap<String, i64>,
}

impl Inventory {
    fn new(ctx: &mut Context<'_>, counting: Counting, units: &[(UnitId, Unit)]) -> Self {
        let mut inventory =
            Self { checksum: Checksum::new(ctx, counting), buildings: BTreeMap::new() };
        for (id, unit) in units {
            inventory.add(id, &unit.address);
        }
        inventory
    }

    fn load(ctx: &mut Context<'_>, newest: &Version) -> Result<Self> {
        let buildings = BTreeMap::from_iter(roll_unit::buildings(ctx.conn, &newest.community_id)?);
        Ok(Self { checksum: Checksum::open(ctx, newest)?, buildings })
    }

    fn add(&mut self, id: &UnitId, address: &UnitAddress) {
        self.checksum.toggle(id, address);
        let count = self.buildings.entry(address.building.clone()).or_default();
        *count = count.saturating_add(1);
    }

    fn remove(&mut self, id: &UnitId, address: &UnitAddress) {
        self.checksum.toggle(id, address);
        let count = self.buildings.entry(address.building.clone()).or_default();
        *count = count.saturating_sub(1);
    }
}

/// The result of computing the next version.
pub(super) enum NextVersion {
    /// A version that differs from the newest one.
    New(PreparedVersion),
    /// The content is the same as in the newest version, which this variant contains.
    Unchanged(Version),
}

/// Maximum number of addresses listed in a refusal.
pub(super) const MAX_LISTED_UNITS: usize = 100;

/// The error for an import that would remove these units. It lists their addresses.
fn missing_units_error<'u>(units: impl ExactSizeIterator<Item = &'u UnitAddress>) -> Error {
    let count = units.len();
    let to_field_error = |unit: &UnitAddress| {
        let messages =
            [format!("{unit}：文件里没有"), format!("{}: not in the file", english_flat(unit))];
        InvalidField { pointer: "/most_removed".into(), code: "unit_vanishes", messages }
    };
    let messages = [
        format!(
            "名册上有 {count} 套房屋在这份文件里没有，收进去以后这些业主就没有表决权了。文件只管一部分房屋的，选择保留其余房屋；确实要去掉的，请确认数目（most_removed: {count}）"
        ),
        format!(
            "{count} units on the roll are missing from this file, so their owners would lose their vote. If the file covers only part of the community, keep the other units. To remove them, confirm how many (most_removed: {count})"
        ),
    ];
    let fields = units.take(MAX_LISTED_UNITS).map(to_field_error).collect();
    Error::Explained(Refusal::UnitsVanish, Box::new(Explanation { messages, latest: None, fields }))
}

/// Creates and stores the version after `new.previous`, and saves the resulting phone number
/// changes.
pub(super) fn create_version(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    new: NewVersion<'_>,
    cause: Cause<'_>,
) -> Result<SavedVersion> {
    let (next, phones) = prepare_version(ctx, access, new)?;
    next.save(ctx, access, cause, &phones)
}

impl NextVersion {
    /// Stores the version and the phone numbers at once. The caller must have locked the roll.
    pub(super) fn save(
        &self,
        ctx: &mut Context<'_>,
        access: &CommunityAccess,
        cause: Cause<'_>,
        phones: &[PhoneUpdate],
    ) -> Result<SavedVersion> {
        phone_changes::save(ctx, access, cause, phones)?;
        match self {
            Self::New(prepared) => Ok(SavedVersion::Created(prepared.write_all(ctx)?)),
            Self::Unchanged(version) => Ok(SavedVersion::Unchanged(version.clone())),
        }
    }
}

/// How a list of units differs from a version.
pub(super) struct Difference {
    /// The rows that are removed or replaced.
    pub(super) ended_rows: Vec<(UnitId, UnitAddress)>,
    pub(super) removed: Vec<UnitAddress>,
    /// Units that are new or changed.
    pub(super) added_units: Vec<Unit>,
    pub(super) phones: Vec<PhoneUpdate>,
    /// The number of right holders who stay in their unit but lose their ID number.
    pub(super) lost_id_numbers: usize,
}

fn count_lost_id_numbers(old: &Unit, new: &Unit) -> usize {
    let has_number = |owner: &&Owner| owner.last_four().is_some();
    let without_number = new.content.owners.iter().filter(|owner| !has_number(owner));
    filter_by_names(without_number, old.content.owners.iter().filter(has_number)).count()
}

/// Compares `units` with `old_units`, which are all or a part of `previous`.
pub(super) fn compare_units(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    previous: Option<&Version>,
    old_units: Vec<(UnitId, Unit)>,
    units: Vec<Unit>,
    phones: GivenPhones,
) -> Result<Difference> {
    let mut successions =
        Successions::new(ctx.vault, community, old_units.iter().map(|(_, unit)| unit));
    let mut old_units: BTreeMap<String, (UnitId, Unit)> =
        old_units.into_iter().map(|(id, unit)| (unit.address.sort_key(), (id, unit))).collect();

    let mut ended_rows = Vec::new();
    let mut added_units = Vec::new();
    let mut new_keys = Vec::new();
    let mut lost_id_numbers = 0_usize;
    for unit in units {
        let key = unit.address.sort_key();
        match old_units.remove(&key) {
            Some((_, old_unit)) if old_unit == unit => continue,
            Some((id, old_unit)) => {
                successions.compare(&old_unit, &unit);
                lost_id_numbers =
                    lost_id_numbers.saturating_add(count_lost_id_numbers(&old_unit, &unit));
                ended_rows.push((id, old_unit.address));
            }
            None if previous.is_some() => new_keys.push(key),
            None => {}
        }
        added_units.push(unit);
    }

    // Compare a re-added flat with its last known state, so that removing it first cannot hide a
    // change of owner.
    let previous_number = previous.map_or(0, |previous| previous.number);
    let former_rows = roll_unit::list_ended(ctx.conn, community, previous_number, &new_keys)?;
    let last_rows: BTreeMap<&str, _> =
        former_rows.iter().map(|row| (row.place.as_str(), row)).collect();
    for unit in &added_units {
        if let Some(row) = last_rows.get(unit.address.sort_key().as_str()) {
            successions.compare(&Unit::open(ctx.vault, row)?, unit);
        }
    }

    let mut removed = Vec::new();
    for (id, unit) in old_units.into_values() {
        ended_rows.push((id, unit.address.clone()));
        removed.push(unit.address);
    }

    let phones = successions.into_updates(phones);
    Ok(Difference { ended_rows, removed, added_units, phones, lost_id_numbers })
}

/// Computes the version after `new.previous`, and what it does to phone numbers. Writes nothing.
pub(super) fn prepare_version(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    new: NewVersion<'_>,
) -> Result<(NextVersion, Vec<PhoneUpdate>)> {
    let old_units = match &new.previous {
        Some(previous) => Unit::list_by_version(ctx, access.community(), previous.number)?,
        None => Vec::new(),
    };
    prepare_change(ctx, access, new, old_units, Extent::Whole)
}

/// Like [`prepare_version`], for a version in which `new.units` replace `old_units`.
pub(super) fn prepare_change(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    new: NewVersion<'_>,
    old_units: Vec<(UnitId, Unit)>,
    extent: Extent,
) -> Result<(NextVersion, Vec<PhoneUpdate>)> {
    let roll = Unit::build_roll(&new.units, new.counting).map_err(|_| Refusal::RollContradicts)?;
    let (totals, mut inventory) = match (extent, &new.previous) {
        (Extent::Part, Some(previous)) => {
            (update_totals(previous, &old_units, &roll)?, Inventory::load(ctx, previous)?)
        }
        _ => (VersionTotals::from_roll(&roll), Inventory::new(ctx, new.counting, &old_units)),
    };
    let add_digests = |ctx: &Context<'_>, version: Version| match extent {
        Extent::Whole => with_digests(ctx, version, &roll),
        Extent::Part => Ok(version),
    };

    let previous = new.previous;
    let number = previous.as_ref().map_or(1, |previous| previous.number.saturating_add(1));
    let community = access.community();
    let difference =
        compare_units(ctx, community, previous.as_ref(), old_units, new.units, new.phones)?;
    if !new.removal_limit.allows(difference.removed.len()) {
        return Err(missing_units_error(difference.removed.iter()));
    }
    if let Some(previous) = &previous {
        token_limits::check_change(ctx, previous, new.origin, &difference)?;
    }

    let Difference { ended_rows, added_units, phones, .. } = difference;
    if let Some(previous) =
        previous.filter(|previous| previous.parking_as_area == new.counting.parking_as_area)
        && ended_rows.is_empty()
        && added_units.is_empty()
    {
        return Ok((NextVersion::Unchanged(add_digests(ctx, previous)?), phones));
    }

    let added_units: Vec<(UnitId, Unit)> =
        added_units.into_iter().map(|unit| (ctx.new_id(), unit)).collect();
    for (id, address) in &ended_rows {
        inventory.remove(id, address);
    }
    for (id, unit) in &added_units {
        inventory.add(id, &unit.address);
    }

    let NewVersion { id, origin, reason, counting, .. } = new;
    let header = VersionHeader { id, number, origin, reason, counting };
    let row = build_row(ctx, access, header, &totals, &inventory.checksum)?;
    let prepared = PreparedVersion {
        row: add_digests(ctx, row)?,
        ended_row_ids: ended_rows.into_iter().map(|(id, _)| id).collect(),
        added_units,
        buildings: inventory.buildings.into_iter().filter(|(_, count)| *count > 0).collect(),
    };
    Ok((NextVersion::New(prepared), phones))
}

/// The totals of `previous` after `new_part` has replaced `old_units`.
fn update_totals(
    previous: &Version,
    old_units: &[(UnitId, Unit)],
    new_part: &Roll,
) -> Result<VersionTotals> {
    let old_rows: Vec<_> = old_units.iter().flat_map(|(_, unit)| unit.rows()).collect();
    let old_part =
        Roll::build(&old_rows, previous.counting()).map_err(|_| Refusal::RollContradicts)?;

    let [old, new] = [&old_part, new_part].map(VersionTotals::from_roll);
    Ok(read_totals(previous)?.replace_part(old, new).ok_or(Refusal::RollContradicts)?)
}

impl PreparedVersion {
    pub(super) const fn row(&self) -> &Version {
        &self.row
    }

    /// Number of rows to write.
    pub(super) fn row_count(&self) -> usize {
        self.ended_row_ids.len().saturating_add(self.added_units.len())
    }

    /// Begins to write the version. The caller must have locked the community's roll.
    pub(super) fn begin(&self, ctx: &mut Context<'_>) -> Result<()> {
        roll::add(ctx.conn, &Version { made_at: ctx.now, ..self.row.clone() })?;
        let Version { community_id, number, .. } = &self.row;
        roll_unit::save_building_counts(ctx.conn, community_id, *number, &self.buildings)?;
        super::lookup::mark_indexed(ctx, &self.row.id)
    }

    /// Writes the rows in this range. Old rows are ended before new ones are added, as an address
    /// has only one current row.
    pub(super) fn write(&self, ctx: &mut Context<'_>, rows: Range<usize>) -> Result<()> {
        let community = &self.row.community_id;
        let number = self.row.number;
        let ended_count = self.ended_row_ids.len();
        let ended_range = rows.start.min(ended_count)..rows.end.min(ended_count);
        let ended_ids = self.ended_row_ids.get(ended_range).unwrap_or_default();
        roll_unit::set_end_version(ctx.conn, ended_ids, number)?;

        let added_range = rows.start.saturating_sub(ended_count)
            ..rows.end.saturating_sub(ended_count).min(self.added_units.len());
        for units in self.added_units.get(added_range).unwrap_or_default().chunks(SEAL_BATCH_SIZE) {
            let sealed = units
                .iter()
                .map(|(id, unit)| unit.clone().seal(ctx, id.clone(), community, number))
                .collect::<Result<Vec<_>, _>>()?;
            roll_unit::add(ctx.conn, community, &sealed)?;

            let lookups: Vec<_> = units
                .iter()
                .zip(&sealed)
                .flat_map(|((_, unit), row)| unit.list_lookups(ctx.vault, row))
                .collect();
            roll_lookup::add(ctx.conn, &lookups)?;
        }
        Ok(())
    }

    /// Makes the version visible after all its rows are written, and returns it. This may remove a
    /// committee member who no longer owns a flat.
    pub(super) fn publish(&self, ctx: &mut Context<'_>) -> Result<Version> {
        let version = self.make_visible(ctx)?;
        events::emit(ctx, &version.community_id, EventType::RollChanged, None, Some(&version.id));

        let saved: Vec<_> = self.added_units.iter().map(|(_, unit)| unit).collect();
        reactions::after_roll_changed(ctx, &self.row.community_id, &self.row.made_by, &saved)?;
        Ok(version)
    }

    /// Like [`Self::publish`], but nothing reacts to the version.
    pub(super) fn make_visible(&self, ctx: &mut Context<'_>) -> Result<Version> {
        super::official_totals::admit_version(ctx, &self.row)?;

        let made_at = ctx.now;
        if !roll::record_heartbeat(ctx.conn, &self.row.id, made_at)?
            || !roll::publish(ctx.conn, &self.row.id)?
        {
            return Err(StoreError::Busy.into());
        }

        Ok(Version { made_at, complete: true, ..self.row.clone() })
    }

    /// Writes the whole version without splitting it into batches.
    pub(super) fn write_all(&self, ctx: &mut Context<'_>) -> Result<Version> {
        self.begin(ctx)?;
        self.write(ctx, 0..self.row_count())?;
        self.publish(ctx)
    }
}

/// Finds a version that was left partly written, if there is one.
pub fn find_abandoned_version(ctx: &mut Context<'_>) -> Result<Option<Version>> {
    Ok(roll::find_abandoned_version(ctx.conn, ctx.now - ABANDON_AFTER)?)
}

/// Deletes one batch of an abandoned version's rows. Deletes the version itself when no rows are
/// left.
pub fn roll_back_batch(ctx: &mut Context<'_>, version: &Version) -> Result<()> {
    let limit = i64::try_from(ROWS_PER_BATCH).unwrap_or(i64::MAX);
    if !roll_unit::roll_back_version(ctx.conn, &version.community_id, version.number, limit)? {
        roll::remove(ctx.conn, &version.id)?;
    }
    Ok(())
}

/// The fields of a new version that do not depend on its units.
struct VersionHeader<'r> {
    id: RollId,
    number: i64,
    origin: RollOrigin,
    reason: Option<&'r str>,
    counting: Counting,
}

/// Builds the row of a new version, without its digests.
fn build_row(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    VersionHeader { id, number, origin, reason, counting }: VersionHeader<'_>,
    totals: &VersionTotals,
    checksum: &Checksum,
) -> Result<Version> {
    let mut salt = Zeroizing::new([0; SALT_BYTES]);
    ctx.rng.fill_bytes(salt.as_mut_slice());
    let salt = ctx.vault.seal(ctx.rng, StorageLocation(SALT_COLUMN, &id), salt.as_slice())?;
    let location = StorageLocation(REASON_COLUMN, &id);
    let reason =
        reason.map(|text| ctx.vault.seal(ctx.rng, location, text.as_bytes())).transpose()?;

    let checksum = checksum.seal(ctx, &id)?;

    Ok(Version {
        id,
        community_id: access.community().to_owned(),
        number,
        origin,
        reason,
        parking_as_area: counting.parking_as_area,
        totals: column::to_json("rolls.totals", totals)?,
        salt,
        digest: None,
        masked_digest: None,
        checksum: Some(checksum),
        made_by: access.caller().account.clone(),
        made_at: ctx.now,
        complete: false,
    })
}
