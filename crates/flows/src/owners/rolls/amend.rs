//! Amends the roll: creates a version that differs from the previous one in one unit, after a
//! confirmed claim or a justified objection.

use yepiao_election::roll::UnitAddress;
use yepiao_store::ids::{CommunityId, RollId};
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::roll_unit;

use crate::accounts::audit::{self, Action};
use crate::base::fields;
use crate::owners::phone_changes::Cause;
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::{Unit, UnitContent};
use crate::owners::rolls::create::{NewVersion, RemovalLimit, SavedVersion, create_version};
use crate::owners::rolls::version::{self, Version};
use crate::{CommunityAccess, Context, FieldError, Refusal, Result};

pub struct UnitChange {
    /// The unit's address, [normalised](super::normalize_address).
    pub unit: UnitAddress,
    /// The unit's new content; `None` removes the unit.
    pub(crate) new_content: Option<UnitContent>,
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
    let address = super::normalize_address(ctx, community, address)?;
    let Some(row) = roll_unit::by_sort_key(ctx.conn, community, &address.sort_key())? else {
        return Ok(None);
    };
    Ok(Some(Unit::open(ctx.vault, &row)?.content))
}

/// The units of a version after a change.
pub(super) fn apply_change(
    ctx: &mut Context<'_>,
    base: &Version,
    change: UnitChange,
) -> Result<Vec<Unit>> {
    let address = change.unit;
    let parts = [&address.building, &address.stair, &address.room];
    if parts.into_iter().any(|part| part.chars().count() > 40) || address.room.is_empty() {
        return Err(Refusal::Field { field: "unit", reason: FieldError::Characters }.into());
    }

    let units = Unit::list_by_version(ctx, &base.community_id, base.number)?
        .into_iter()
        .map(|(_, unit)| unit);
    let mut units: Vec<Unit> = units.filter(|unit| unit.address != address).collect();
    if let Some(mut content) = change.new_content {
        content.owners.sort();
        units.push(Unit { address, content });
    }
    Ok(units)
}

/// Creates the next version with this change. `base` is the version that the caller has seen. Fails
/// with [`Refusal::Stale`] if it is no longer the newest. If the unit stays as it is, returns
/// `base`.
pub fn amend(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    base: &RollId,
    amendment: Amendment,
    cause: Cause<'_>,
    reason: &str,
) -> Result<Version> {
    let reason = fields::line("reason", reason, MAX_REASON_LEN)?;
    let previous = version::lock_latest_version(ctx, access.community())?
        .filter(|latest| latest.id == *base)
        .ok_or(Refusal::Stale)?;

    let units = apply_change(ctx, &previous, amendment.change)?;
    let counting = previous.counting();
    let new = NewVersion {
        id: ctx.new_id(),
        previous: Some(previous),
        origin: RollOrigin::Amendment,
        reason: Some(&reason),
        counting,
        units,
        phones: amendment.phones,
        removal_limit: RemovalLimit::Any,
    };

    match create_version(ctx, access, new, cause)? {
        SavedVersion::Created(version) => {
            let details =
                [("number", version.number.into()), ("digest", version.digest.as_str().into())];
            audit::record_in_community(ctx, access, Action::RollAmended, &version.id, &details)?;
            Ok(version)
        }
        SavedVersion::Unchanged(version) => Ok(version),
    }
}
