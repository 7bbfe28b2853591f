//! Ends an import: its rows become a version of the roll, or it is discarded. In both cases the
//! uploaded file and all manual corrections are deleted.

use yepiao_assembly::roll_import::{ImportedHolder, Preview};
use yepiao_election::roll::Counting;
use yepiao_store::StoreError;
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::{roll, roll_import};

use crate::accounts::prelude::*;
use crate::accounts::program_tokens;
use crate::owners::phone_changes::{self, Cause, PhoneUpdate};
use crate::owners::rolls::contact::{GivenNumbers, GivenPhones};
use crate::owners::rolls::content::{Owner, Unit};
use crate::owners::rolls::create::{
    NewVersion, NextVersion, ROWS_PER_BATCH, RemovalLimit, SavedVersion, prepare_version,
};
use crate::owners::rolls::identities::carry_identities;
use crate::owners::rolls::import::ImportDraft;
use crate::owners::rolls::kept::{KeptUnit, carry_changes};
use crate::owners::rolls::version::{Version, latest, lock_latest_version};
use crate::owners::rolls::{omitted, token_limits};

/// A checked import, ready to become a version.
pub struct CheckedImport {
    version: i64,
    counting: Counting,
    preview: Preview,
}

/// How an import replaces the roll.
#[derive(Default)]
pub struct ReplaceOptions {
    /// The caller passes the newest roll version's id here to allow overwriting the changes made
    /// since the upload.
    pub overwritten_version_id: Option<RollId>,
    /// Whether to keep units that are not in the file, because the file covers only part of the
    /// community.
    pub keep_other_units: bool,
    /// Maximum number of units that the roll may lose.
    pub max_removed_units: usize,
    /// The units for which the file applies although it seems outdated.
    pub overwritten_units: HashSet<UnitAddress>,
}

/// Checks that no row needs a decision. Slow, so it is called without a database connection.
pub fn check_import(
    mut draft: ImportDraft,
    parking_as_area: Option<bool>,
) -> Result<CheckedImport, Refusal> {
    // If parking spaces are counted, each one that has no area needs a decision.
    let counting =
        parking_as_area.map_or(draft.counting, |parking_as_area| Counting { parking_as_area });
    draft.counting = counting;

    let preview = draft.preview()?;
    if !preview.waiting.is_empty() || !preview.held.is_empty() {
        return Err(Refusal::RowsWait);
    }
    if preview.taken.is_empty() {
        return Err(Refusal::RollEmpty);
    }

    Ok(CheckedImport { version: draft.version, counting, preview })
}

/// An import whose rows are computed but not yet written to the database.
pub struct PreparedImport {
    /// The import's id.
    id: ImportId,
    version: i64,
    /// Id of the roll version that the import is based on.
    base: Option<RollId>,
    next: NextVersion,
    phones: Vec<PhoneUpdate>,
    pub kept_units: Vec<KeptUnit>,
}

/// The phone numbers of the right holders in a file.
pub(super) fn collect_phones(
    ctx: &Context<'_>,
    community: &CommunityId,
    holders: &[ImportedHolder],
) -> GivenPhones {
    let mut phones: BTreeMap<OwnerId, Vec<String>> = BTreeMap::new();
    for holder in holders.iter().filter(|holder| !holder.phones.is_empty()) {
        let owner =
            Owner::new(ctx.vault, community, holder.row.name.clone(), holder.row.identity.as_ref());
        let numbers =
            phones.entry(owner.key(ctx.vault, community, &holder.row.address)).or_default();
        numbers.extend(holder.phones.iter().cloned());
    }
    phones.into_iter().map(|(holder, numbers)| (holder, GivenNumbers::Imported(numbers))).collect()
}

/// Adds the units of version `base` that are missing from `units` and whose sort key satisfies
/// `is_kept`.
pub(super) fn add_other_units(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut Vec<Unit>,
    is_kept: impl Fn(&str) -> bool,
) -> Result<()> {
    let imported_keys: BTreeSet<String> =
        units.iter().map(|unit| unit.address.sort_key()).collect();
    Unit::for_each_in_version(ctx, &base.community_id, base.number, |_, unit| {
        let key = unit.address.sort_key();
        if !imported_keys.contains(&key) && is_kept(&key) {
            units.push(unit);
        }
    })
}

/// Applies to a file's units what staff have established since: [their changes](super::kept) and
/// merged namesakes. A limited token's import also keeps [what it omits](omitted).
pub(super) fn carry_decisions(
    ctx: &mut Context<'_>,
    base: &Version,
    units: &mut Vec<Unit>,
    phones: &mut GivenPhones,
    preview: &Preview,
    overwritten: &HashSet<UnitAddress>,
) -> Result<Vec<KeptUnit>> {
    if program_tokens::is_caller_limited(ctx)? {
        carry_identities(ctx, base, units, phones, |owner| owner.identity().is_some())?;
        omitted::fill_gaps(ctx, base, units, preview)?;
        phone_changes::drop_stale_numbers(ctx, &base.community_id, phones)?;
    } else if preview.accepts_blank_ids
        || preview.taken.iter().all(|holder| holder.row.identity.is_none())
    {
        // Nobody is asked about this file's missing ID numbers, so it must not drop any.
        carry_identities(ctx, base, units, phones, |owner| owner.identity().is_some())?;
    } else {
        carry_identities(ctx, base, units, phones, Owner::is_merged)?;
    }

    carry_changes(ctx, base, units, phones, overwritten, &preview.list_vacated_units().collect())
}

/// Refuses an open import that cannot be completed now, whatever its rows are. Returns the version
/// that it would replace.
///
/// A file replaces the whole roll. Changes made since its upload, such as a corrected unit, would
/// be lost, and an owner could lose their vote. The import is therefore refused if the roll has
/// changed since the upload, unless the caller has checked the newest version and passes it in
/// [`ReplaceOptions::overwritten_version_id`].
pub fn check_may_replace(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    options: &ReplaceOptions,
) -> Result<Option<Version>> {
    token_limits::check_no_poll_is_running(ctx, access.community())?;

    let previous = latest(ctx, access.community())?;
    let base_at_upload = roll_import::base_version_id(ctx.conn, id)?;
    let expected = options.overwritten_version_id.as_ref().or(base_at_upload.as_ref());
    if previous.as_ref().map(|previous| &previous.id) != expected {
        return Err(Refusal::RollMoved.into());
    }
    Ok(previous)
}

/// Computes the next version of the roll from a checked import. Writes nothing.
pub fn prepare_import(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    options: &ReplaceOptions,
    checked: &CheckedImport,
) -> Result<PreparedImport> {
    let community = access.community();
    let previous = check_may_replace(ctx, access, id, options)?;
    let base = previous.as_ref().map(|previous| previous.id.clone());

    let preview = &checked.preview;
    let mut phones = collect_phones(ctx, community, &preview.taken);
    let mut units = Unit::from_preview(ctx.vault, community, preview);
    if let Some(previous) = &previous {
        super::spelling::check_import(ctx, previous, &units, preview, options.keep_other_units)?;
    }
    if let Some(previous) = previous.as_ref().filter(|_| options.keep_other_units) {
        add_other_units(ctx, previous, &mut units, |_| true)?;
    }
    let kept_units = match &previous {
        Some(previous) => {
            let overwritten = &options.overwritten_units;
            carry_decisions(ctx, previous, &mut units, &mut phones, preview, overwritten)?
        }
        None => Vec::new(),
    };

    let new = NewVersion {
        id: ctx.new_id(),
        previous,
        origin: RollOrigin::Import,
        reason: None,
        counting: checked.counting,
        units,
        phones,
        removal_limit: RemovalLimit::AtMost(options.max_removed_units),
    };
    let (next, phones) = prepare_version(ctx, access, new)?;
    let version = checked.version;
    Ok(PreparedImport { id: id.to_owned(), version, base, next, phones, kept_units })
}

impl PreparedImport {
    /// Number of [`write_batch`] transactions needed before [`complete_import`]. 0 if the import
    /// fits in one transaction.
    pub fn batch_count(&self) -> usize {
        let row_count = self.unit_row_count().saturating_add(self.phones.len());
        if row_count > ROWS_PER_BATCH { row_count.div_ceil(ROWS_PER_BATCH) } else { 0 }
    }

    fn unit_row_count(&self) -> usize {
        match &self.next {
            NextVersion::New(next) => next.row_count(),
            NextVersion::Unchanged(_) => 0,
        }
    }

    fn cause(&self) -> Cause<'_> {
        if self.base.is_some() { Cause::WholeRoll(&self.id) } else { Cause::FirstNumbers }
    }
}

/// Locks the roll. Fails if its newest version is not the one that the import is based on.
fn lock_base_version(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    prepared: &PreparedImport,
) -> Result<()> {
    let latest = lock_latest_version(ctx, access.community())?;
    if latest.map(|latest| latest.id) == prepared.base {
        Ok(())
    } else {
        Err(Refusal::RollMoved.into())
    }
}

/// Writes one batch of a large import. Batches are numbered from 0.
///
/// The new version stays hidden and the roll stays locked until [`complete_import`] is called.
/// Phone numbers take effect immediately, so each batch logs its own changes. Returns whether this
/// batch changed a number.
pub fn write_batch(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    prepared: &PreparedImport,
    batch: usize,
) -> Result<bool> {
    let first = batch.saturating_mul(ROWS_PER_BATCH);
    let rows = first..first.saturating_add(ROWS_PER_BATCH);
    let unit_rows = prepared.unit_row_count();
    let phones = rows.start.saturating_sub(unit_rows)
        ..rows.end.saturating_sub(unit_rows).min(prepared.phones.len());

    match &prepared.next {
        NextVersion::Unchanged(_) => lock_base_version(ctx, access, prepared)?,
        NextVersion::New(next) => {
            if batch == 0 {
                lock_base_version(ctx, access, prepared)?;
                next.begin(ctx)?;
            } else if !roll::record_heartbeat(ctx.conn, &next.row().id, ctx.now)? {
                return Err(StoreError::Busy.into());
            }
            next.write(ctx, rows)?;
        }
    }

    let updates = prepared.phones.get(phones).unwrap_or_default();
    phone_changes::save(ctx, access, prepared.cause(), updates)
}

/// What an import did to the roll.
pub struct CompletedImport {
    pub saved: SavedVersion,
    /// Whether anything changed. Phone numbers are not part of a version, so they can change
    /// without a new one.
    pub has_changed: bool,
}

/// Creates the next version of the roll from a prepared import. Refused if the import was changed
/// since `version`. `has_changed_phones` is whether [`write_batch`] reported a change.
pub fn complete_import(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
    prepared: &PreparedImport,
    mut has_changed_phones: bool,
) -> Result<CompletedImport> {
    if prepared.version != version {
        return Err(Refusal::Stale.into());
    }

    let saved = match &prepared.next {
        NextVersion::New(next) if prepared.batch_count() > 0 => {
            SavedVersion::Created(next.publish(ctx)?)
        }
        next => {
            lock_base_version(ctx, access, prepared)?;
            if prepared.batch_count() == 0 {
                has_changed_phones =
                    phone_changes::save(ctx, access, prepared.cause(), &prepared.phones)?;
            }
            match next {
                NextVersion::New(next) => SavedVersion::Created(next.write_all(ctx)?),
                NextVersion::Unchanged(latest) => SavedVersion::Unchanged(latest.clone()),
            }
        }
    };

    // A client may overwrite its own import flat by flat, but not one that staff made.
    if let (SavedVersion::Created(created), Some(_)) = (&saved, &ctx.api_token) {
        roll::mark_synced(ctx.conn, &created.id)?;
    }

    let roll = saved.version();
    if !roll_import::finish(ctx.conn, id, version, Some(&roll.id), ctx.now)? {
        return Err(Refusal::Stale.into());
    }

    let has_changed = has_changed_phones || matches!(saved, SavedVersion::Created(_));
    let details = [
        ("import", id.as_str().into()),
        ("number", roll.number.into()),
        ("digest", roll.digest.as_deref().into()),
        ("changed", has_changed.into()),
    ];
    audit::record_in_community(ctx, access, Action::RollTaken, &roll.id, &details)?;
    Ok(CompletedImport { saved, has_changed })
}

pub fn discard_import(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
) -> Result<()> {
    if !roll_import::finish(ctx.conn, id, version, None, ctx.now)? {
        return Err(Refusal::Stale.into());
    }
    audit::record_in_community(ctx, access, Action::ImportDiscarded, id, &[])
}

/// Discards the community's open imports. Called when a meeting is announced, because the roll is
/// then fixed.
pub(crate) fn discard_open_imports(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    for id in roll_import::open_ids(ctx.conn, access.community())? {
        roll_import::discard(ctx.conn, &id, ctx.now)?;
        let details = [("because", "freeze".into())];
        audit::record_in_community(ctx, access, Action::ImportDiscarded, &id, &details)?;
    }
    Ok(())
}
