//! Stops a client from undoing what people entered for a flat.
//!
//! Another system usually lags behind the owners' documents, and resends its data every night. If
//! that data shows a flat as it was before a registration or a change by staff, it is out of date.
//! Any other data is news, such as a sale.

use yepiao_store::owners::roll_unit::{self, UnitRow};
use yepiao_store::owners::{claim, roll};

use crate::InvalidField;
use crate::base::prelude::*;
use crate::base::vault::Vault;
use crate::owners::rolls::content::{Unit, UnitContent};
use crate::owners::rolls::registrations::{Registration, is_made_by};
use crate::owners::rolls::version::Version;

/// What a registration or a change by staff did to a flat. `None` means that the flat was not on
/// the roll.
struct ManualChange {
    is_from_file: bool,
    before: Option<UnitContent>,
    after: Option<UnitContent>,
}

impl ManualChange {
    fn to_registration(&self, current: &Unit) -> Registration {
        let owners_after = self.after.as_ref().map_or_default(|after| after.owners.clone());
        Registration::from_correction(self.before.clone(), owners_after, current.clone())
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

    /// Whether the flat still has an owner, area or use that somebody entered by hand.
    fn is_in_force(&self, current: &Unit) -> bool {
        let describe = |content: &UnitContent| (content.purpose, content.area);
        let after = self.after.as_ref().map(describe);
        let has_entered_value = self.before.as_ref().map(describe) != after
            && after == Some(describe(&current.content));

        !self.is_from_file && (has_entered_value || self.to_registration(current).is_in_force())
    }

    /// The fields of the request that would undo this change.
    fn list_undoing_fields(&self, current: &Unit, new: &UnitContent) -> Vec<&'static str> {
        let content = &current.content;
        let fields = [
            ("owners", self.to_registration(current).is_undone_by(&new.owners)),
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
    address: &UnitAddress,
    new: Option<&UnitContent>,
) -> Result<()> {
    let mut histories = Histories::load(ctx, community, &[address])?;

    // Staff who are signed in may take back a correction, as they can in the console.
    if ctx.api_token.is_none() {
        let ids: Vec<_> = histories.manual_versions.iter().map(|version| &version.id).collect();
        let claims = claim::list_confirmed_in(ctx.conn, &ids)?;
        let is_registration =
            |version: &Version| claims.iter().any(|claim| is_made_by(version, claim));
        histories.manual_versions.retain(is_registration);
    }

    let Some(new) = new else {
        let is_protected = histories.is_protected(ctx.vault, address)?;
        return if is_protected { Err(Refusal::FlatOutdated.into()) } else { Ok(()) };
    };

    let fields = histories.list_outdated_fields(ctx.vault, address, new)?;
    if fields.is_empty() { Ok(()) } else { Err(refuse(&fields)) }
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

/// Every stored state of some flats.
pub(super) struct Histories {
    /// The rows by their flat's sort key.
    rows: HashMap<String, Vec<UnitRow>>,
    /// The versions that changed these flats, except those that a client made.
    manual_versions: Vec<Version>,
}

impl Histories {
    pub(super) fn load(
        ctx: &mut Context<'_>,
        community: &CommunityId,
        flats: &[&UnitAddress],
    ) -> Result<Self> {
        let places: Vec<String> = flats.iter().map(|flat| flat.sort_key()).collect();

        let mut rows: HashMap<String, Vec<UnitRow>> = HashMap::new();
        let mut numbers = Vec::new();
        for row in roll_unit::list_by_places(ctx.conn, community, &places)? {
            numbers.push(row.since);
            numbers.extend(row.until);
            rows.entry(row.place.clone()).or_default().push(row);
        }
        numbers.sort_unstable();
        numbers.dedup();

        Ok(Self { rows, manual_versions: roll::list_unsynced(ctx.conn, community, &numbers)? })
    }

    /// Whether removing the flat would undo a change that is still in force.
    pub(super) fn is_protected(&self, vault: &Vault, address: &UnitAddress) -> Result<bool> {
        let Some(rows) = self.rows.get(&address.sort_key()) else { return Ok(false) };
        let Some(content) = open_current(vault, rows)? else { return Ok(false) };
        let current = Unit { address: address.clone(), content };

        let changes = self.list_manual_changes(vault, rows)?;
        Ok(changes.iter().any(|change| change.is_in_force(&current)))
    }

    /// Lists the fields in which `new` would undo a change.
    pub(super) fn list_outdated_fields(
        &self,
        vault: &Vault,
        address: &UnitAddress,
        new: &UnitContent,
    ) -> Result<Vec<&'static str>> {
        let Some(rows) = self.rows.get(&address.sort_key()) else { return Ok(Vec::new()) };
        let changes = self.list_manual_changes(vault, rows)?;

        // A flat that has left the roll is represented by one without owners.
        let content = open_current(vault, rows)?
            .unwrap_or_else(|| UnitContent { owners: Vec::new(), ..new.clone() });
        let current = Unit { address: address.clone(), content };

        let mut fields: Vec<&str> =
            changes.iter().flat_map(|change| change.list_undoing_fields(&current, new)).collect();
        fields.sort_unstable();
        fields.dedup();
        Ok(fields)
    }

    fn list_manual_changes(&self, vault: &Vault, rows: &[UnitRow]) -> Result<Vec<ManualChange>> {
        let mut changes = Vec::new();
        for version in &self.manual_versions {
            let before = rows.iter().find(|row| row.until == Some(version.number));
            let after = rows.iter().find(|row| row.since == version.number);
            if before.is_some() || after.is_some() {
                changes.push(ManualChange {
                    is_from_file: !version.is_amendment() && !version.is_restoration(),
                    before: open(vault, before)?,
                    after: open(vault, after)?,
                });
            }
        }
        Ok(changes)
    }
}

fn open_current(vault: &Vault, rows: &[UnitRow]) -> Result<Option<UnitContent>> {
    open(vault, rows.iter().find(|row| row.until.is_none()))
}

fn open(vault: &Vault, row: Option<&UnitRow>) -> Result<Option<UnitContent>> {
    row.map(|row| Ok(Unit::open(vault, row)?.content)).transpose()
}
