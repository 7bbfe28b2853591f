//! Corrects one unit of the newest roll version directly, without importing a file.

use yepiao_assembly::roll_import::typed;
use yepiao_election::roll::{AreaBasis, Identity, UnitUse};
use yepiao_store::ids::{CommunityId, UnitId};
use yepiao_store::owners::roll_unit;
use zeroize::Zeroizing;

use crate::base::fields;
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::amend::{Amendment, UnitChange, amend, apply_change};
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Death, Owner, Unit, UnitContent};
use crate::owners::rolls::effects::{self, Effects};
use crate::owners::rolls::registrations::{includes_all, is_same_person};
use crate::owners::rolls::version::{Version, latest, lock_latest_version};
use crate::{CommunityAccess, Context, Error, FieldError, Refusal, Result};

/// Largest area accepted for a unit, in 0.01 m²: a hundred thousand square metres.
const MAX_AREA_CENTI_M2: u64 = 10_000_000;
/// Maximum number of right holders of a unit.
const MAX_OWNERS: usize = 50;

/// The new data of a unit. Fields that are `None` stay unchanged.
pub struct Correction {
    /// What the unit is used for (用途).
    pub purpose: Option<UnitUse>,
    /// Area in 0.01 m².
    pub area: Option<u64>,
    /// The source of the area figure (面积依据).
    pub area_basis: Option<AreaBasis>,
    /// The complete new list of the unit's right holders.
    pub owners: Option<Vec<CorrectedOwner>>,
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
    /// Returns the name and the ID number in their usual spelling.
    pub(super) fn read_identity(&self) -> Result<(String, Option<Identity>), Refusal> {
        let name = typed::name(&fields::line("owners/name", &self.name, 60)?);
        let Some(number) = &self.id_number else { return Ok((name, None)) };

        let invalid = field_refusal("owners/id_number", FieldError::Characters);
        Ok((name, Some(typed::number(number).ok_or(invalid)?)))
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

const fn field_refusal(field: &'static str, reason: FieldError) -> Refusal {
    Refusal::Field { field, reason }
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
    let amendment = build_amendment(ctx, access.community(), id, correction, reason)?;
    amend(ctx, access, &base.id, amendment, Cause::Correction(id), reason)
}

/// Predicts how [`correct`] would affect the owners, without writing anything.
pub fn predict_correction(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &UnitId,
    correction: Option<&Correction>,
    reason: &str,
) -> Result<Effects> {
    let base = latest(ctx, access.community())?.ok_or(Error::NotFound)?;
    let Amendment { change, phones } =
        build_amendment(ctx, access.community(), id, correction, reason)?;
    let units = apply_change(ctx, &base, change)?;
    effects::predict(ctx, &base, base.counting(), units, phones)
}

fn build_amendment(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &UnitId,
    correction: Option<&Correction>,
    reason: &str,
) -> Result<Amendment> {
    let Some(row) = roll_unit::by_id(ctx.conn, community, id)? else {
        let is_outdated = !roll_unit::addresses(ctx.conn, community, &[id])?.is_empty();
        return Err(if is_outdated { Refusal::Stale.into() } else { Error::NotFound });
    };
    let unit = Unit::open(ctx.vault, &row)?;
    let address = unit.address.clone();
    let Some(correction) = correction else {
        return Ok(Amendment {
            change: UnitChange { unit: address, new_content: None },
            phones: GivenPhones::new(),
        });
    };

    let (content, phones) = apply_correction(ctx, community, unit, correction, reason)?;
    Ok(Amendment { change: UnitChange { unit: address, new_content: Some(content) }, phones })
}

/// Validates a correction, and returns the unit's new content with the given phone numbers. New
/// owners are in the correction's order.
pub(super) fn apply_correction(
    ctx: &Context<'_>,
    community: &CommunityId,
    Unit { address, content }: Unit,
    correction: &Correction,
    reason: &str,
) -> Result<(UnitContent, GivenPhones)> {
    let mut new_content = UnitContent {
        purpose: correction.purpose.unwrap_or(content.purpose),
        area: correction.area.unwrap_or(content.area),
        area_basis: correction.area_basis.unwrap_or(content.area_basis),
        ..content
    };
    let mut faults = vec![
        (!(1..=MAX_AREA_CENTI_M2).contains(&new_content.area))
            .then_some(field_refusal("area_centi_m2", FieldError::Unknown)),
    ];

    let mut phones = GivenPhones::new();
    if let Some(owners) = &correction.owners {
        if owners.is_empty() || owners.len() > MAX_OWNERS {
            return Err(field_refusal("owners", FieldError::Empty).into());
        }
        let old_owners = std::mem::take(&mut new_content.owners);
        for corrected in owners {
            let owner = build_corrected_owner(ctx, community, &old_owners, corrected);
            let phone = corrected.read_phone();
            faults.extend([owner.as_ref().err().copied(), phone.as_ref().err().copied()]);
            let Ok(mut owner) = owner else { continue };
            if let Some(is_deceased) = corrected.is_deceased {
                owner.death = is_deceased.then_some(Death::HeirsMustRegister);
            }
            if let Ok(Some(phone)) = phone {
                phones.insert(owner.key(ctx.vault, community, &address), phone);
            }
            new_content.owners.push(owner);
        }

        // If an owner was removed, the unit counts as sold. Clear the developer flag and the
        // owners' voting representative.
        if !includes_all(&new_content.owners, &old_owners) {
            new_content.developer = None;
            new_content.representative = None;
        }
    }

    faults.push(fields::line("reason", reason, super::amend::MAX_REASON_LEN).err());
    fields::check_all(&faults)?;
    Ok((new_content, phones))
}

/// Returns the existing right holder with this name, or a new one. Somebody with another ID number
/// counts as a buyer.
fn build_corrected_owner(
    ctx: &Context<'_>,
    community: &CommunityId,
    old_owners: &[Owner],
    corrected: &CorrectedOwner,
) -> Result<Owner, Refusal> {
    let (name, number) = corrected.read_identity()?;
    let existing = old_owners.iter().find(|owner| typed::name(&owner.name) == name);
    let Some(number) = number else {
        return Ok(existing
            .cloned()
            .unwrap_or_else(|| Owner::new(ctx.vault, community, name, None)));
    };

    let owner = Owner::new(ctx.vault, community, name, Some(&number));

    // The stored entry also knows the kind of document, which the number alone may not tell.
    let digest = |owner: &Owner| owner.identity().map(|identity| identity.number.clone());
    let is_same =
        |old: &&Owner| typed::name(&old.name) == owner.name && digest(old) == digest(&owner);
    if let Some(same) = old_owners.iter().find(is_same) {
        return Ok(same.clone());
    }

    Ok(match existing.filter(|existing| is_same_person(existing, &owner)) {
        Some(existing) => owner.with_documents_from(existing),
        None => owner,
    })
}
