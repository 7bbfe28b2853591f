//! Reads, saves and removes a flat by its address, for clients that keep the roll in step with
//! another system.
//!
//! A change is a [correction](super::correct). Such a client mostly resends what the roll already
//! has, so that case reads only the one flat and writes nothing.

use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_election::roll::{AreaBasis, UnitAddress, UnitUse};
use yepiao_store::ids::CommunityId;
use yepiao_store::owners::{roll, roll_unit};
use zeroize::Zeroizing;

use crate::base::fields;
use crate::owners::phone_changes::{self, Cause, NumberChange};
use crate::owners::rolls::amend::{Amendment, UnitChange, amend};
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Owner, Unit, UnitContent};
use crate::owners::rolls::correct::{self, CorrectedOwner, Correction};
use crate::owners::rolls::spelling::{self, resolve_address};
use crate::owners::rolls::succession::normalized_name;
use crate::owners::rolls::units::{self, UnitSummary};
use crate::owners::rolls::version::{latest, lock_latest_version};
use crate::owners::rolls::{outdated, unknown};
use crate::{CommunityAccess, Context, Error, FieldError, Refusal, Result};

/// The reason that is stored with each version that a client makes.
const REASON: &str = "通过接口同步";

/// A flat as the client knows it. Fields that are `None` stay unchanged.
pub struct SyncedFlat {
    pub purpose: Option<UnitUse>,
    /// Area in 0.01 m².
    pub area: Option<u64>,
    pub area_basis: Option<AreaBasis>,
    pub owners: Option<Vec<SyncedOwner>>,
}

/// An owner as the client knows them. A missing or blank number keeps the one on the roll.
pub struct SyncedOwner {
    pub name: Zeroizing<String>,
    pub id_number: Option<Zeroizing<String>>,
    pub phone: Option<Zeroizing<String>>,
}

impl SyncedFlat {
    /// JSON pointers to the values that are ignored, wholly or in part: phone numbers that cannot be
    /// read, and remarks about a death. An import accepts these too, so they do not fail the request.
    pub fn list_unreadable(&self) -> Vec<String> {
        let mut pointers = Vec::new();
        for (index, owner) in self.owners.iter().flatten().enumerate() {
            if typed::mentions_death(&owner.name) {
                pointers.push(format!("/owners/{index}/name"));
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

/// Creates or updates a flat.
pub fn put(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    address: &UnitAddress,
    flat: &SyncedFlat,
) -> Result<SavedFlat> {
    let community = access.community();

    // Only the first version's phone numbers count as original, and only that version is matched
    // with the committee. It must therefore hold the whole community.
    latest(ctx, community)?.ok_or(Refusal::NoRoll)?;

    let address = resolve_address(ctx, community, address)?;
    let is_new = find_content(ctx, community, &address)?.is_none();
    if is_new {
        spelling::check_new_flat(ctx, community, &address)?;
    }
    apply(ctx, access, |ctx| plan_put(ctx, community, &address, flat))?;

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
    let version = amend(ctx, access, &base.id, amendment, Cause::Correction(subject), REASON)?;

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
    community: &CommunityId,
    address: &UnitAddress,
    flat: &SyncedFlat,
) -> Result<Option<Amendment>> {
    let content = match find_content(ctx, community, address)? {
        Some(content) => content,
        None => begin_flat(flat)?,
    };
    let current = Unit { address: address.clone(), content };

    let correction = to_correction(flat, &current.content.owners)?;
    let (mut content, _) =
        correct::apply_correction(ctx, community, current.clone(), &correction, REASON)?;

    // The corrected owners are still in the order of the request.
    let given = flat.owners.as_deref().unwrap_or_default();
    let phones = plan_phones(ctx, community, &current, given, &content.owners)?;

    content.owners.sort();
    if content == current.content && phones.is_empty() {
        return Ok(None);
    }

    outdated::check(ctx, community, address, Some(&content))?;
    let change = UnitChange { unit: current.address, new_content: Some(content) };
    Ok(Some(Amendment { change, phones }))
}

/// Returns the content from which a new flat starts. It has the same defaults as an import.
fn begin_flat(flat: &SyncedFlat) -> Result<UnitContent> {
    let missing = [(flat.area.is_none(), "area_centi_m2"), (flat.owners.is_none(), "owners")];
    if let Some((_, field)) = missing.into_iter().find(|(is_missing, _)| *is_missing) {
        let messages = [
            "名册上没有这套房屋，请核对房号。新增房屋要填面积和业主",
            "This flat is not on the roll, so check its address. A new flat needs an area and owners",
        ];
        return Err(fields::invalid_field(field, FieldError::Empty.code(), messages));
    }

    Ok(UnitContent {
        purpose: UnitUse::Residential,
        area: 0,
        area_basis: AreaBasis::Contract,
        developer: None,
        representative: None,
        owners: Vec::new(),
    })
}

fn to_correction(flat: &SyncedFlat, listed: &[Owner]) -> Result<Correction> {
    let to_corrected = |(index, owner): (usize, &SyncedOwner)| -> Result<CorrectedOwner> {
        let corrected = CorrectedOwner {
            name: spell_name(index, &owner.name, listed)?,
            id_number: owner.id_number.clone().filter(|number| !fields::is_blank(number)),
            phone: None,
            replaces_phones: false,
            is_deceased: None,
        };

        corrected.read_identity().map_err(|refusal| point_to_owner(index, refusal))?;
        Ok(corrected)
    };
    let owners = flat.owners.as_ref();
    let owners = owners.map(|owners| owners.iter().enumerate().map(to_corrected).collect());

    Ok(Correction {
        purpose: flat.purpose,
        area: flat.area,
        area_basis: flat.area_basis,
        owners: owners.transpose()?,
    })
}

/// Adds the owner's index to a correction's error, whose pointer has none.
fn point_to_owner(index: usize, refusal: Refusal) -> Error {
    let Refusal::Field { field, reason } = refusal else { return refusal.into() };
    let field = field.replacen("owners", &format!("owners/{index}"), 1);

    let [chinese, english] = reason.messages();
    fields::invalid_field(&field, reason.code(), [&chinese, &english])
}

/// Returns the roll's spelling for a listed owner, so that 陳國華 does not replace 陈国华 and erase
/// what the roll knows about him. Refuses a new name that is masked or is really several.
fn spell_name(index: usize, given: &str, listed: &[Owner]) -> Result<Zeroizing<String>> {
    let name = typed::name(given);
    let key = name::to_key(&name);
    let exact = listed.iter().find(|owner| typed::name(&owner.name) == name);
    let similar = listed.iter().find(|owner| normalized_name(owner) == key);
    let placeholder =
        listed.iter().find(|owner| owner.is_unknown() && unknown::is_placeholder(&name));
    if let Some(owner) = exact.or(similar).or(placeholder) {
        return Ok(Zeroizing::new(owner.name.clone()));
    }

    let field = format!("owners/{index}/name");
    if name.contains('、') {
        let messages = ["每位业主请单独写一项", "Send each owner as a separate item"];
        return Err(fields::invalid_field(&field, "unusable_characters", messages));
    }
    if given.contains(['*', '＊']) || [unknown::LABEL, unknown::DECEASED_LABEL].contains(&given) {
        let messages = [
            "请填业主的全名。业主没有变的，不用传 owners",
            "Send the owner's full name, or omit “owners” to keep the current ones",
        ];
        return Err(fields::invalid_field(&field, "unusable_characters", messages));
    }
    Ok(Zeroizing::new(given.to_owned()))
}

/// Returns a new owner's numbers, and those that would change where an owner's SMS go. They are read
/// and ranked like those in a file, so a number that the owner registered stays in use.
fn plan_phones(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    current: &Unit,
    given: &[SyncedOwner],
    owners: &[Owner],
) -> Result<GivenPhones> {
    let mut phones = GivenPhones::new();
    for (index, (given, owner)) in given.iter().zip(owners).enumerate() {
        let found = given.phone.as_ref().map(|text| typed::phones(text).0).unwrap_or_default();
        if found.is_empty() {
            continue;
        }
        let numbers = GivenNumbers::Imported(found);
        let holder = owner.key(ctx.vault, community, &current.address);

        match phone_changes::predict(ctx, community, &holder, &numbers)? {
            // The client may have the mobile number on another of this person's flats.
            NumberChange::Lost => {}
            NumberChange::Unchanged if current.content.owners.contains(owner) => {}
            NumberChange::Unchanged | NumberChange::Changed => drop(phones.insert(holder, numbers)),
            NumberChange::Reinstated => {
                return Err(outdated::refuse(&[&format!("owners/{index}/phone")]));
            }
        }
    }
    Ok(phones)
}
