//! Stops a client from undoing what people entered for a flat.
//!
//! Another system usually lags behind the owners' documents, and resends its data every night. If
//! that data shows a flat as it was before a registration or a change by staff, it is out of date.
//! Any other data is news, such as a sale.

use yepiao_store::ids::CommunityId;
use yepiao_store::owners::roll;
use yepiao_store::owners::roll_unit::{self, UnitRow};

use crate::owners::rolls::content::{Unit, UnitContent};
use crate::owners::rolls::registrations::Registration;
use crate::{Context, Error, InvalidField, Refusal, Result};

/// What a registration or a change by staff did to a flat. `None` means that the flat was not on
/// the roll.
struct ManualChange {
    is_from_file: bool,
    before: Option<UnitContent>,
    after: Option<UnitContent>,
}

impl ManualChange {
    fn to_registration(&self, current: &Unit) -> Registration {
        let owners_after = self.after.as_ref().map(|after| after.owners.clone());
        Registration::from_correction(
            self.before.clone(),
            owners_after.unwrap_or_default(),
            current.clone(),
        )
    }

    /// Whether going from `current` to `new` sets a value back to what it was before this change.
    fn is_undone<T: PartialEq>(
        &self,
        current: &UnitContent,
        new: &UnitContent,
        value: fn(&UnitContent) -> T,
    ) -> bool {
        let (Some(before), Some(after)) = (&self.before, &self.after) else { return false };
        let wanted = value(new);
        // A flat that has left the roll has no current value.
        let is_new = current.owners.is_empty() || wanted != value(current);

        is_new && wanted == value(before) && wanted != value(after)
    }

    /// The fields of the request that would undo this change.
    fn list_undoing_fields(&self, current: &Unit, new: &UnitContent) -> Vec<&'static str> {
        let content = &current.content;
        let fields = [
            ("owners", self.to_registration(current).supersedes(&new.owners)),
            ("use", self.is_undone(content, new, |content| content.purpose)),
            ("area_centi_m2", self.is_undone(content, new, |content| content.area)),
            ("area_basis", self.is_undone(content, new, |content| content.area_basis)),
        ];

        fields.into_iter().filter_map(|(field, is_undone)| is_undone.then_some(field)).collect()
    }
}

/// Refuses outdated content for a flat, or its removal if `new` is `None`.
pub(super) fn check(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    current: &Unit,
    new: Option<&UnitContent>,
) -> Result<()> {
    let fields = list_outdated_fields(ctx, community, current, new)?;
    match new {
        _ if fields.is_empty() => Ok(()),
        Some(_) => Err(refuse(&fields)),
        None => Err(Refusal::FlatOutdated.into()),
    }
}

/// Lists the fields in which `new` would undo a change. A removal (`None`) does that if staff
/// entered one of the owners. `current` has no owners if the flat is not on the roll.
pub(super) fn list_outdated_fields(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    current: &Unit,
    new: Option<&UnitContent>,
) -> Result<Vec<&'static str>> {
    let changes = list_manual_changes(ctx, community, current)?;
    let Some(new) = new else {
        let mut entered = changes.iter().filter(|change| !change.is_from_file);
        let has_entered_owner = entered.any(|change| change.to_registration(current).is_in_force());
        return Ok(Vec::from_iter(has_entered_owner.then_some("owners")));
    };

    let mut fields: Vec<&str> =
        changes.iter().flat_map(|change| change.list_undoing_fields(current, new)).collect();
    fields.sort_unstable();
    fields.dedup();
    Ok(fields)
}

/// The error for a request in which these fields are out of date.
pub(super) fn refuse(fields: &[&str]) -> Error {
    let messages = ["这是更正以前的内容", "This is the value from before a correction"];
    let to_invalid_field = |field: &&str| InvalidField {
        pointer: format!("/{field}"),
        code: "outdated",
        messages: messages.map(str::to_owned),
    };

    Refusal::FlatOutdated.with_fields(fields.iter().map(to_invalid_field).collect())
}

fn list_manual_changes(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    unit: &Unit,
) -> Result<Vec<ManualChange>> {
    let rows = roll_unit::list_by_places(ctx.conn, community, &[unit.address.sort_key()])?;
    let numbers: Vec<i64> =
        rows.iter().flat_map(|row| [Some(row.since), row.until]).flatten().collect();
    let versions = roll::list_unsynced(ctx.conn, community, &numbers)?;

    let open = |row: Option<&UnitRow>| -> Result<Option<UnitContent>> {
        row.map(|row| Ok(Unit::open(ctx.vault, row)?.content)).transpose()
    };
    versions
        .iter()
        .map(|version| {
            Ok(ManualChange {
                is_from_file: !version.is_amendment() && !version.is_restoration(),
                before: open(rows.iter().find(|row| row.until == Some(version.number)))?,
                after: open(rows.iter().find(|row| row.since == version.number))?,
            })
        })
        .collect()
}
