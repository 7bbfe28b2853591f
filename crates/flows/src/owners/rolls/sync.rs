//! Reads, saves and removes a flat by its address, for clients that keep the roll in step with
//! another system.
//!
//! A change is a [correction](super::correct). Such a client mostly resends what the roll already
//! has, so that case reads only the one flat and writes nothing.

use yepiao_assembly::roll_import::single::OwnerCells;
use yepiao_assembly::roll_import::{RowCode, typed};
use yepiao_store::owners::{roll, roll_unit};

use crate::accounts::prelude::*;
use crate::owners::phone_changes::{self, Cause, NumberChange};
use crate::owners::rolls::amend::{Amendment, UnitChange, amend};
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Unit, UnitContent};
use crate::owners::rolls::reading::{Entry, FlatReader, GivenUnit, Source};
use crate::owners::rolls::spelling::{check_new_flat, resolve_address};
use crate::owners::rolls::units::{self, UnitSummary};
use crate::owners::rolls::version::{latest, lock_latest_version};
use crate::owners::rolls::{lookup, outdated, token_limits};

/// The reason that is stored with each version that a client makes.
const REASON: &str = "通过接口同步";

/// A flat as the client knows it. Fields that are `None` stay unchanged.
pub struct SyncedFlat {
    pub unit: GivenUnit,
    pub owners: Option<Vec<SyncedOwner>>,
    /// The objections that staff have checked and overruled.
    pub confirmed: Vec<RowCode>,
}

/// An owner as the client knows them. A missing or blank value keeps the one on the roll.
pub struct SyncedOwner {
    pub name: Zeroizing<String>,
    pub id_kind: Option<String>,
    pub id_number: Option<Zeroizing<String>>,
    pub phone: Option<Zeroizing<String>>,
    pub guardian: Option<Zeroizing<String>>,
}

impl SyncedOwner {
    fn to_cells(&self) -> OwnerCells<'_> {
        OwnerCells {
            name: &self.name,
            id_kind: self.id_kind.as_deref().unwrap_or_default(),
            id_number: self.id_number.as_deref().map_or("", String::as_str),
            phone: self.phone.as_deref().map_or("", String::as_str),
            guardian: self.guardian.as_deref().map_or("", String::as_str),
        }
    }
}

impl SyncedFlat {
    /// JSON pointers to the ID and phone numbers that are ignored, wholly or in part. An import
    /// reads them as missing too, so they do not fail the request.
    pub fn list_unreadable(&self) -> Vec<String> {
        let mut pointers = Vec::new();
        for (index, owner) in self.owners.iter().flatten().enumerate() {
            if owner.to_cells().has_unreadable_id() {
                pointers.push(format!("/owners/{index}/id_number"));
            }
            if owner.phone.as_ref().is_some_and(|text| !typed::phones(text).1) {
                pointers.push(format!("/owners/{index}/phone"));
            }
        }
        pointers
    }
}

/// The flat after [`put`].
pub enum SavedFlat {
    Created(UnitSummary),
    Existing(UnitSummary),
}

/// Returns a flat of the newest roll, with masked names.
pub fn get(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
) -> Result<UnitSummary> {
    let address = resolve_address(ctx, access.community(), address)?;
    let row = roll_unit::by_sort_key(ctx.conn, access.community(), &address.sort_key())?;
    let row = row.filter(|row| access.may_work_in(&row.building)).ok_or(Error::NotFound)?;

    units::summarize_unit(ctx, access, row)
}

/// Makes the checks of [`put`] that need no lock, and returns whether it would change the roll.
pub fn check_put(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
    flat: &SyncedFlat,
) -> Result<bool> {
    let community = access.community();
    latest(ctx, community)?.ok_or(Refusal::NoRoll)?;

    let address = resolve_address(ctx, community, address)?;
    if plan_put(ctx, access, &address, flat)?.is_none() {
        return Ok(false);
    }

    token_limits::check_no_poll_is_running(ctx, community)?;
    Ok(true)
}

/// Creates or updates a flat.
pub fn put(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
    flat: &SyncedFlat,
) -> Result<SavedFlat> {
    let community = access.community();

    // Only the first version's phone numbers count as original, so it must hold the whole
    // community.
    latest(ctx, community)?.ok_or(Refusal::NoRoll)?;

    let address = resolve_address(ctx, community, address)?;
    let is_new = find_content(ctx, community, &address)?.is_none();
    apply(ctx, access, |ctx| plan_put(ctx, access, &address, flat))?;

    let saved = get(ctx, access, &address)?;
    Ok(if is_new { SavedFlat::Created(saved) } else { SavedFlat::Existing(saved) })
}

/// Removes a flat. Does nothing if it was removed before, but fails if it was never on the roll,
/// so that a mistyped address does not go unnoticed.
pub fn delete(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
) -> Result<()> {
    let community = access.community();
    let address = resolve_address(ctx, community, address)?;
    if roll_unit::list_by_places(ctx.conn, community, &[address.sort_key()])?.is_empty() {
        return Err(Error::NotFound);
    }

    apply(ctx, access, |ctx| {
        if find_content(ctx, community, &address)?.is_none() {
            return Ok(None);
        }
        outdated::check(ctx, community, &address, None)?;

        let change = UnitChange { unit: address.clone(), new_content: None };
        Ok(Some(Amendment { change, phones: GivenPhones::new() }))
    })
}

/// Makes the amendment that `plan` returns, if there is one.
fn apply(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    plan: impl Fn(&mut Context<'_>) -> Result<Option<Amendment>>,
) -> Result<()> {
    if plan(ctx)?.is_none() {
        return Ok(());
    }

    // The flat may have changed before the lock was taken, so it is planned again.
    let community = access.community();
    let base = lock_latest_version(ctx, community)?.ok_or(Refusal::NoRoll)?;
    let Some(amendment) = plan(ctx)? else { return Ok(()) };

    let row = roll_unit::by_sort_key(ctx.conn, community, &amendment.change.unit.sort_key())?;
    let subject = row.as_ref().map_or(community.as_str(), |row| row.id.as_str());
    let version =
        amend(ctx, access, Some(&base.id), amendment, Cause::Correction(subject), REASON)?;

    if version.id != base.id && ctx.api_token.is_some() {
        roll::mark_synced(ctx.conn, &version.id)?;
    }
    Ok(())
}

fn find_content(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    address: &UnitAddress,
) -> Result<Option<UnitContent>> {
    let row = roll_unit::by_sort_key(ctx.conn, community, &address.sort_key())?;
    row.map(|row| Ok(Unit::open(ctx.vault, &row)?.content)).transpose()
}

/// Returns `None` if the roll already agrees with `flat`.
fn plan_put(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
    flat: &SyncedFlat,
) -> Result<Option<Amendment>> {
    let community = access.community();
    let current = find_content(ctx, community, address)?;
    if current.is_none() {
        check_new_flat(ctx, community, address)?;
        check_new_flat_is_complete(flat)?;
    }

    let mut reader = FlatReader::new(ctx, access, Source::Sync, &flat.confirmed)?;
    let mut content = reader.read_unit(ctx, address, current.clone(), &flat.unit)?;
    let items = match &flat.owners {
        Some(owners) => {
            let cells: Vec<_> = owners.iter().map(SyncedOwner::to_cells).collect();
            Some(reader.read_owners(ctx, &content.owners, &cells)?)
        }
        None => None,
    };
    reader.finish(&[])?;

    let mut phones = GivenPhones::new();
    if let Some(items) = items {
        phones = plan_phones(ctx, community, address, &items)?;
        content.replace_owners(items.into_iter().flatten().map(|entry| entry.owner).collect());
    }
    if current.as_ref() == Some(&content) && phones.is_empty() {
        return Ok(None);
    }

    outdated::check(ctx, community, address, Some(&content))?;
    let change = UnitChange { unit: address.clone(), new_content: Some(content) };
    Ok(Some(Amendment { change, phones }))
}

fn check_new_flat_is_complete(flat: &SyncedFlat) -> Result<()> {
    let missing = [(flat.unit.area.is_none(), "area_centi_m2"), (flat.owners.is_none(), "owners")];
    if let Some((_, field)) = missing.into_iter().find(|(is_missing, _)| *is_missing) {
        let messages = [
            "名册上没有这套房屋，请核对房号。新增房屋要填面积和业主",
            "This flat is not on the roll, so check its address. A new flat needs an area and owners",
        ];
        return Err(fields::invalid_field(field, FieldError::Empty.code(), messages));
    }
    Ok(())
}

/// Returns a new owner's numbers, and those that would change where an owner's SMS go. They are
/// ranked like those in a file, so a number that the owner registered stays in use.
fn plan_phones(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    address: &UnitAddress,
    items: &[Vec<Entry>],
) -> Result<GivenPhones> {
    let mut phones = GivenPhones::new();
    for (index, item) in items.iter().enumerate() {
        for entry in item.iter().filter(|entry| !entry.phones.is_empty()) {
            let holder = entry.owner.key(ctx.vault, community, address);
            let (numbers, change) = predict_numbers(ctx, community, address, &holder, entry)?;

            match change {
                // The client may have the mobile number on another of this person's flats.
                NumberChange::Lost => {}
                NumberChange::Unchanged if entry.is_listed => {}
                NumberChange::Unchanged | NumberChange::Changed => {
                    phones.insert(holder, numbers);
                }
                NumberChange::Reinstated => {
                    return Err(outdated::refuse(&[&format!("owners/{index}/phone")]));
                }
            }
        }
    }
    Ok(phones)
}

/// A flat's numbers are all of the owner's imported ones, unless the owner has other flats.
fn predict_numbers(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    address: &UnitAddress,
    holder: &OwnerId,
    entry: &Entry,
) -> Result<(GivenNumbers, NumberChange)> {
    let all = GivenNumbers::Imported(entry.phones.clone());
    let change = phone_changes::predict(ctx, community, holder, &all)?;

    // Most requests repeat the SMS number, and need not look up the other flats.
    let is_repeated = entry.is_listed && !matches!(change, NumberChange::Changed);
    if is_repeated || entry.owner.identity().is_none() {
        return Ok((all, change));
    }
    if lookup::list_held_units(ctx, community, holder)?.iter().all(|unit| unit.address == *address)
    {
        return Ok((all, change));
    }

    let own = GivenNumbers::OfFlat { flat: address.sort_key(), numbers: entry.phones.clone() };
    let change = phone_changes::predict(ctx, community, holder, &own)?;
    Ok((own, change))
}
