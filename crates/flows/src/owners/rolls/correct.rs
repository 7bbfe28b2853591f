//! Corrects one unit of the newest roll version directly, without importing a file.

use yepiao_assembly::roll_import::RowCode;
use yepiao_assembly::roll_import::single::OwnerCells;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::term::ownership::Holding;
use yepiao_store::owners::roll_unit;

use crate::accounts::committee;
use crate::accounts::prelude::*;
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::amend::{Amendment, UnitChange, amend, apply_change, find_unit};
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Death, Unit, UnitContent};
use crate::owners::rolls::effects::{self, Effects};
use crate::owners::rolls::holders;
use crate::owners::rolls::reading::{FlatReader, GivenUnit, Source};
use crate::owners::rolls::registrations::Person;
use crate::owners::rolls::version::{Version, latest, lock_latest_version};

/// The new data of a unit. Fields that are `None` stay unchanged.
pub struct Correction {
    pub unit: GivenUnit,
    /// The complete new list of the unit's right holders.
    pub owners: Option<Vec<CorrectedOwner>>,
    /// The objections that staff have checked and overruled.
    pub confirmed: Vec<RowCode>,
}

/// A right holder of a corrected unit.
pub struct CorrectedOwner {
    /// Full name (姓名).
    pub name: Zeroizing<String>,
    /// ID number; `None` keeps the number of the existing right holder with this name.
    pub id_number: Option<Zeroizing<String>>,
    /// Phone number; `None` keeps the stored numbers, and an empty one removes the mobile ones.
    pub phone: Option<Zeroizing<String>>,
    /// Whether `phone` replaces the stored mobile numbers, rather than being added in front of
    /// them.
    pub replaces_phones: bool,
    /// Whether the owner has died; `None` keeps what the roll says.
    pub is_deceased: Option<bool>,
}

impl CorrectedOwner {
    fn to_cells(&self) -> OwnerCells<'_> {
        let id_number = self.id_number.as_deref().map_or("", String::as_str);
        let id_kind = typed::id_kind(id_number);
        OwnerCells { name: &self.name, id_kind, id_number, ..OwnerCells::default() }
    }

    fn read_phone(&self) -> Result<Option<GivenNumbers>, Refusal> {
        Ok(match &self.phone {
            None => None,
            Some(phone) if fields::is_blank(phone) => Some(GivenNumbers::Removed),
            Some(phone) if self.replaces_phones => {
                Some(GivenNumbers::Replacing(Zeroizing::new(fields::phone(phone)?)))
            }
            Some(phone) => Some(GivenNumbers::verified(phone)?),
        })
    }
}

/// Corrects a unit, or removes it if `correction` is `None`. `id` is the unit's row id, which
/// changes with every edit, so a concurrent change gives [`Refusal::Stale`].
pub fn correct(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &UnitId,
    correction: Option<&Correction>,
    reason: &str,
) -> Result<Version> {
    let base = lock_latest_version(ctx, access.community())?.ok_or(Error::NotFound)?;
    let amendment = build_amendment(ctx, access, id, correction, reason)?;
    amend(ctx, access, Some(&base.id), amendment, Cause::Correction(id), reason)
}

/// What a correction would do.
pub struct Prediction {
    pub effects: Effects,
    /// The positions of the owners who would lose a unit that stays on the roll.
    pub removed_owners: Vec<usize>,
    /// The names of the committee members and alternates who would lose the unit.
    pub affected_members: Vec<String>,
}

/// Predicts how [`correct`] would affect the owners, without writing anything.
pub fn predict_correction(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &UnitId,
    correction: Option<&Correction>,
    reason: &str,
) -> Result<Prediction> {
    let base = latest(ctx, access.community())?.ok_or(Error::NotFound)?;
    let Amendment { change, phones } = build_amendment(ctx, access, id, correction, reason)?;
    let current = find_unit(ctx, access.community(), &change.unit)?;
    let removed_owners = match (&current, &change.new_content) {
        (Some(current), Some(new)) => list_removed(current, new),
        _ => Vec::new(),
    };
    let affected_members = list_affected_members(ctx, access, &change)?;

    let units = apply_change(ctx, &base, change)?;
    let effects = effects::predict(ctx, &base, base.counting(), units, phones)?;
    Ok(Prediction { effects, removed_owners, affected_members })
}

fn list_affected_members(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    change: &UnitChange,
) -> Result<Vec<String>> {
    // Only a new owner is evidence of a sale. A missing unit is not.
    let Some(content) = change.new_content.clone() else { return Ok(Vec::new()) };
    let unit = holders::to_owned_unit(Unit { address: change.unit.clone(), content });
    let loses_unit =
        |holding: &Holding| holding.unit == unit.address && holding.renew(&unit).is_none();

    let (_, today) = committee::load_law_and_today(ctx, access.community())?;
    let mut members = committee::find_current(ctx, access.community())?
        .filter(|stored_term| !stored_term.term.has_ended(today))
        .map_or_default(|stored_term| stored_term.term.members);
    members.retain(|member| {
        member.left_on().is_none() && member.holding.as_ref().is_some_and(loses_unit)
    });
    Ok(members.into_iter().map(|member| member.name).collect())
}

/// A buyer with the seller's name is left out, because the name stays on the unit.
fn list_removed(current: &UnitContent, new: &UnitContent) -> Vec<usize> {
    let remaining = Person::list(&new.owners);
    let is_removed = |person: &Person<'_>| !remaining.iter().any(|other| other.has_name_of(person));

    let people = current.owners.iter().map(Person::of).enumerate();
    people.filter(|(_, person)| is_removed(person)).map(|(position, _)| position).collect()
}

fn build_amendment(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &UnitId,
    correction: Option<&Correction>,
    reason: &str,
) -> Result<Amendment> {
    let community = access.community();
    let Some(row) = roll_unit::by_id(ctx.conn, community, id)? else {
        let is_outdated = !roll_unit::addresses(ctx.conn, community, &[id])?.is_empty();
        return Err(if is_outdated { Refusal::Stale.into() } else { Error::NotFound });
    };
    let unit = Unit::open(ctx.vault, &row)?;
    let address = unit.address.clone();
    let Some(correction) = correction else {
        let change = UnitChange { unit: address, new_content: None };
        return Ok(Amendment { change, phones: GivenPhones::new() });
    };

    let (content, phones) = apply_correction(ctx, access, unit, correction, reason)?;
    Ok(Amendment { change: UnitChange { unit: address, new_content: Some(content) }, phones })
}

/// Validates a correction, and returns the unit's new content with the given phone numbers.
fn apply_correction(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    Unit { address, content }: Unit,
    correction: &Correction,
    reason: &str,
) -> Result<(UnitContent, GivenPhones)> {
    let mut reader = FlatReader::new(ctx, access, Source::Correction, &correction.confirmed)?;
    let mut content = reader.read_unit(ctx, &address, Some(content), &correction.unit)?;

    let mut faults = Vec::new();
    let mut phones = GivenPhones::new();
    if let Some(corrected) = &correction.owners {
        let cells: Vec<_> = corrected.iter().map(CorrectedOwner::to_cells).collect();
        let mut items = reader.read_owners(ctx, &content.owners, &cells)?;

        for (corrected, item) in corrected.iter().zip(&mut items) {
            let phone = corrected.read_phone();
            faults.push(phone.as_ref().err().copied());

            let Some(first) = item.first_mut() else { continue };
            if let Some(is_deceased) = corrected.is_deceased {
                first.owner.death = is_deceased.then_some(Death::HeirsMustRegister);
            }
            if let Ok(Some(phone)) = phone {
                phones.insert(first.owner.key(ctx.vault, access.community(), &address), phone);
            }
        }
        content.replace_owners(items.into_iter().flatten().map(|entry| entry.owner).collect());
    }

    faults.push(fields::line("reason", reason, super::amend::MAX_REASON_LEN).err());
    reader.finish(&faults)?;
    Ok((content, phones))
}
