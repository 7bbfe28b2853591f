//! Shows staff the units of the newest roll version: lists with masked names, and the full data of
//! a single unit.

use yepiao_election::roll::{IdentityKind, UnitUse, masked_name};
use yepiao_store::owners::roll_unit::{self, UnitRow};

use crate::accounts::audit::{self, Action, LookupPurpose};
use crate::accounts::buildings::normalize_buildings;
use crate::base::prelude::*;
use crate::owners::phone_changes;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::{contact, unknown};
use crate::{CommunityAccess, Permission};

/// A unit in a list.
pub struct UnitSummary {
    /// The id of its row, which changes when the unit changes.
    pub id: UnitId,
    pub community: CommunityId,
    /// The key by which the list is sorted.
    pub sort_key: String,
    pub unit: UnitAddress,
    /// The use of the unit (用途).
    pub purpose: UnitUse,
    /// Area in 0.01 m². `None` if the caller is a canvasser.
    pub area: Option<u64>,
    /// The masked names (such as `王**`), sorted and joined by `、`.
    pub names: String,
    /// The owners' full names. Empty if the caller is not allowed to see them.
    pub owners: Vec<Zeroizing<String>>,
}

/// Returns a page of units after the given sort key, from one building or from all buildings that
/// the caller may see.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    building: Option<&str>,
    after: &str,
    limit: i64,
) -> Result<Vec<UnitSummary>> {
    let visible = access.allowed_buildings().map(<[String]>::to_vec);
    let building =
        normalize_buildings(ctx, access.community(), building.map(str::to_owned).as_slice())?.pop();
    let filter = match (visible, building) {
        (None, None) => None,
        (Some(visible), None) => Some(visible),
        (None, Some(building)) => Some(vec![building]),
        (Some(visible), Some(building)) => {
            Some(visible.into_iter().filter(|name| *name == building).collect())
        }
    };

    let rows = roll_unit::page(ctx.conn, access.community(), filter.as_deref(), after, limit)?;
    rows.into_iter().map(|row| summarize_unit(ctx, access, row)).collect()
}

/// The unit with this address, in any spelling: `3-2-501`, `3栋2单元501`. [`Error::NotFound`] if
/// the newest version has none, or the caller may not see its building.
pub(crate) fn find_by_address(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    text: &str,
) -> Result<UnitSummary> {
    let raw_address =
        UnitAddress { building: String::new(), stair: String::new(), room: text.to_owned() };
    let address = super::normalize_address(ctx, access.community(), &raw_address)?;
    let row = roll_unit::by_sort_key(ctx.conn, access.community(), &address.sort_key())?;

    let row = row.filter(|row| access.may_work_in(&row.building));
    summarize_unit(ctx, access, row.ok_or(Error::NotFound)?)
}

pub(super) fn summarize_unit(
    ctx: &Context<'_>,
    access: &CommunityAccess,
    row: UnitRow,
) -> Result<UnitSummary> {
    let Unit { address, content } = Unit::open(ctx.vault, &row)?;
    let kind = |owner: &super::Owner| owner.identity().map(|identity| identity.kind);
    let mut names: Vec<String> =
        content.owners.iter().map(|owner| masked_name(&owner.name, kind(owner))).collect();
    names.sort();

    let names =
        if content.is_owner_unknown() { unknown::LABEL.to_owned() } else { names.join("、") };

    let may_see_owners = access.has_permission(Permission::LookAtOwners);
    let visible_owners = content.owners.into_iter().filter(|_| may_see_owners);
    Ok(UnitSummary {
        id: row.id,
        community: row.community_id,
        sort_key: row.place,
        unit: address,
        purpose: content.purpose,
        area: access.allowed_buildings().is_none().then_some(content.area),
        names,
        owners: visible_owners.map(|owner| Zeroizing::new(owner.name)).collect(),
    })
}

/// The buildings that the caller may see, with their number of units, sorted by name.
pub fn buildings(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Vec<(String, i64)>> {
    let mut buildings = roll_unit::buildings(ctx.conn, access.community())?;
    buildings.retain(|(building, _)| access.may_work_in(building));

    buildings.sort_by_cached_key(|(building, _)| super::flats::to_sort_key(building));
    Ok(buildings)
}

/// Counts the units in all buildings that the caller may see.
pub fn count(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<i64> {
    Ok(buildings(ctx, access)?.iter().fold(0, |sum: i64, (_, count)| sum.saturating_add(*count)))
}

/// A unit with its owners.
pub struct UnitOwners {
    pub unit: UnitAddress,
    /// The right holders.
    pub owners: Vec<OwnerDetails>,
    /// The owners' voting representative (表决代表).
    pub representative: Option<String>,
}

/// A right holder's details, including the unmasked name.
pub struct OwnerDetails {
    /// Full name (姓名).
    pub name: String,
    /// The kind of the ID number.
    pub kind: Option<IdentityKind>,
    /// The owner's guardian (监护人).
    pub guardian: Option<String>,
    pub is_deceased: bool,
    /// The last four characters of the ID number. `None` if the caller is a canvasser.
    pub last_four: Option<String>,
    /// Phone numbers, the preferred one first. Empty if the caller is a canvasser.
    pub phones: Vec<Zeroizing<String>>,
    /// When staff last set or changed the SMS number. Always `None` if the caller is a canvasser.
    pub phone_changed_at: Option<Timestamp>,
}

/// Returns a unit's owners. The access is recorded in the audit log first, with the `purpose` that
/// the caller states.
pub fn read_owners(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &UnitId,
    purpose: &str,
) -> Result<UnitOwners> {
    let purpose = fields::parse_enum::<LookupPurpose>("purpose", purpose)?.as_str();
    let row = roll_unit::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    if !access.may_work_in(&row.building) {
        return Err(Error::NotFound);
    }

    let details = [("purpose", purpose.into())];
    audit::record_in_community(ctx, access, Action::LookedAtUnit, id, &details)?;

    let Unit { address, content } = Unit::open(ctx.vault, &row)?;
    let is_canvasser = access.allowed_buildings().is_some();
    let mut owners = Vec::new();
    for owner in &content.owners {
        let (phones, phone_changed_at) = if is_canvasser {
            (Vec::new(), None)
        } else {
            let key = owner.key(ctx.vault, access.community(), &address);
            (
                contact::list_phones(ctx, access.community(), &key)?,
                phone_changes::find_last_change(ctx, access.community(), &key)?,
            )
        };
        owners.push(OwnerDetails {
            name: owner.name.clone(),
            kind: owner.identity().map(|identity| identity.kind),
            guardian: owner.guardian.clone(),
            is_deceased: owner.death.is_some(),
            last_four: owner.last_four().filter(|_| !is_canvasser).map(str::to_owned),
            phones,
            phone_changed_at,
        });
    }

    Ok(UnitOwners { unit: address, owners, representative: content.representative })
}
