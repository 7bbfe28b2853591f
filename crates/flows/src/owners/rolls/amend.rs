//! Amends the roll: creates a version that differs from the previous one in one unit, after a
//! confirmed claim or a justified objection. It reads only the [related] units, so its cost does not
//! depend on the size of the roll.

use yepiao_election::jcs::to_jcs;
use yepiao_store::owners::roll::RollOrigin;

use crate::accounts::prelude::*;
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::{Unit, UnitContent};
use crate::owners::rolls::create::{
    Extent, NewVersion, RemovalLimit, SavedVersion, prepare_change,
};
use crate::owners::rolls::related;
use crate::owners::rolls::version::{self, Version};

pub struct UnitChange {
    /// The unit's address, [normalised](super::normalize_address).
    pub unit: UnitAddress,
    /// The unit's new content; `None` removes the unit.
    pub(crate) new_content: Option<UnitContent>,
}

impl UnitChange {
    /// Checks the address, and returns it with the unit that it will have.
    fn into_parts(self) -> Result<(UnitAddress, Option<Unit>)> {
        let address = self.unit;
        let parts = [&address.building, &address.stair, &address.room];
        if parts.into_iter().any(|part| part.chars().count() > 40) || address.room.is_empty() {
            return Err(Refusal::Field { field: "unit", reason: FieldError::Characters }.into());
        }

        let unit = self.new_content.map(|mut content| {
            content.owners.sort();
            Unit { address: address.clone(), content }
        });
        Ok((address, unit))
    }
}

/// A change of one unit, with the phone numbers that come with it.
pub struct Amendment {
    pub change: UnitChange,
    pub phones: GivenPhones,
}

/// Maximum length of the reason for a change, in characters.
pub(super) const MAX_REASON_LEN: usize = 1000;

/// Finds a unit in the newest version of the roll.
pub(crate) fn find_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    address: &UnitAddress,
) -> Result<Option<UnitContent>> {
    Ok(version::find_typed_unit(ctx, community, address)?.map(|unit| unit.content))
}

/// All units of a version after a change.
pub(super) fn apply_change(
    ctx: &mut Context<'_>,
    base: &Version,
    change: UnitChange,
) -> Result<Vec<Unit>> {
    let (address, unit) = change.into_parts()?;
    let old_units = Unit::list_by_version(ctx, &base.community_id, base.number)?;
    Ok(replace_unit(&old_units, &address, unit))
}

fn replace_unit(
    old_units: &[(UnitId, Unit)],
    address: &UnitAddress,
    new: Option<Unit>,
) -> Vec<Unit> {
    let others = old_units.iter().map(|(_, unit)| unit).filter(|unit| unit.address != *address);
    others.cloned().chain(new).collect()
}

/// Loads the units that the change is compared with. After an upgrade, these are all of them until
/// the roll has an index and a checksum.
fn load_old_units(
    ctx: &mut Context<'_>,
    base: &Version,
    address: &UnitAddress,
    new: Option<&Unit>,
) -> Result<(Vec<(UnitId, Unit)>, Extent)> {
    if base.checksum.is_some()
        && let Some(units) = related::load(ctx, base, address, new)?
    {
        return Ok((units, Extent::Part));
    }
    Ok((Unit::list_by_version(ctx, &base.community_id, base.number)?, Extent::Whole))
}

/// Commits to what a version has changed. With the digest of the last import, these let the audit
/// log pin every version, even against somebody who has the vault's keys.
fn digest_change(
    ctx: &Context<'_>,
    version: &Version,
    address: &UnitAddress,
    new: Option<&Unit>,
) -> Result<Digest> {
    let salt = version::open_salt(ctx, version)?;
    let change = (address, new.map(|unit| &unit.content));
    let change = Zeroizing::new(to_jcs(&change).or_internal("a unit without JSON")?);
    Ok(Digest::of_parts(&[b"yepiao/unit-change/v1|", salt.as_slice(), &change]))
}

/// Creates the next version with this change. `base` is the version that the caller has seen. Fails
/// with [`Refusal::Stale`] if it is no longer the newest. If the unit stays as it is, returns
/// `base`. Without `base`, this creates the first version.
pub fn amend(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    base: Option<&RollId>,
    amendment: Amendment,
    cause: Cause<'_>,
    reason: &str,
) -> Result<Version> {
    let reason = fields::line("reason", reason, MAX_REASON_LEN)?;
    let previous = version::lock_latest_version(ctx, access.community())?;
    if previous.as_ref().map(|previous| &previous.id) != base {
        return Err(Refusal::Stale.into());
    }

    let (address, unit) = amendment.change.into_parts()?;
    let (old_units, extent) = match &previous {
        Some(previous) => load_old_units(ctx, previous, &address, unit.as_ref())?,
        None => (Vec::new(), Extent::Whole),
    };
    let units = replace_unit(&old_units, &address, unit.clone());
    let counting = match &previous {
        Some(previous) => previous.counting(),
        None => super::import::counting_rule_and_today(ctx, access)?.0,
    };
    let new = NewVersion {
        id: ctx.new_id(),
        previous,
        origin: RollOrigin::Amendment,
        reason: Some(&reason),
        counting,
        units,
        phones: amendment.phones,
        removal_limit: RemovalLimit::Any,
    };

    let (next, phones) = prepare_change(ctx, access, new, old_units, extent)?;
    match next.save(ctx, access, cause, &phones)? {
        SavedVersion::Created(version) => {
            let digest = digest_change(ctx, &version, &address, unit.as_ref())?.to_string();
            let details = [("number", version.number.into()), ("change_digest", digest.into())];
            audit::record_in_community(ctx, access, Action::RollAmended, &version.id, &details)?;
            Ok(version)
        }
        SavedVersion::Unchanged(version) => Ok(version),
    }
}
