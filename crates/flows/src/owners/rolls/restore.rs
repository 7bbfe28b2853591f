//! Restores an older version of the roll, for example after the wrong file was imported.
//!
//! A restore keeps the registrations that were confirmed after that version, as an import does.
//! Their owners hold a receipt, so only undoing the claim, which tells them, takes one back.

use yepiao_election::roll::Change;
use yepiao_store::base::stored_bytes::UNIT_BYTES;
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::{claim, roll};
use yepiao_store::voting::poll;

use crate::accounts::prelude::*;
use crate::base::expiry;
use crate::base::files::room::{self, Allowance};
use crate::owners::phone_changes::{Cause, PhoneUpdate};
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::{
    MAX_LISTED_UNITS, NewVersion, NextVersion, RemovalLimit, SavedVersion, prepare_version,
};
use crate::owners::rolls::effects::{self, Effects};
use crate::owners::rolls::kept::{KeptUnit, carry_registrations};
use crate::owners::rolls::registrations::{self, Registration, is_made_by};
use crate::owners::rolls::unknown;
use crate::owners::rolls::version::{Version, latest, load_roll, lock_latest_version};

/// A restoration that is computed, but not written yet.
pub struct PreparedRestoration {
    old: Version,
    base: RollId,
    next: NextVersion,
    phones: Vec<PhoneUpdate>,
}

/// Computes a version with the content of an older one. It only reads, so it does not block other
/// writers. `base` is the newest version that the caller has seen; fails with [`Refusal::Stale`] if
/// there is a newer one.
pub fn prepare_restoration(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: &RollId,
    base: &RollId,
    reason: &str,
) -> Result<PreparedRestoration> {
    let reason = fields::line("reason", reason, 1000)?;
    let community = access.community();
    let newest = latest(ctx, community)?;
    let old = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    let previous = newest.filter(|newest| newest.id == *base).ok_or(Refusal::Stale)?;

    let Plan { origin, units, .. } = plan_restoration(ctx, &old, &previous)?;
    // Going back and forth between two versions stores a whole roll each time, without any upload.
    room::check(ctx, community, units.len().saturating_mul(UNIT_BYTES), Allowance::Staff)?;

    let new = NewVersion {
        id: ctx.new_id(),
        previous: Some(previous),
        origin,
        reason: Some(&reason),
        counting: old.counting(),
        units,
        phones: GivenPhones::new(),
        removal_limit: RemovalLimit::Any,
    };
    let (next, phones) = prepare_version(ctx, access, new)?;
    Ok(PreparedRestoration { old, base: base.clone(), next, phones })
}

/// Stores a restoration, unless the roll has changed since it was prepared. Phone numbers are not
/// part of a version: each right holder who comes back has the numbers that were last stored for
/// them.
pub fn restore(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    PreparedRestoration { old, base, next, phones }: &PreparedRestoration,
) -> Result<SavedVersion> {
    let newest = lock_latest_version(ctx, access.community())?;
    if newest.is_none_or(|newest| newest.id != *base) {
        return Err(Refusal::Stale.into());
    }

    let saved = next.save(ctx, access, Cause::WholeRoll(&old.id), phones)?;
    if let SavedVersion::Created(created) = &saved {
        let details = [("number", created.number.into()), ("restored", old.number.into())];
        audit::record_in_community(ctx, access, Action::RollRestored, &created.id, &details)?;
    }
    Ok(saved)
}

/// What the roll would be after a restore.
struct Plan {
    origin: RollOrigin,
    units: Vec<Unit>,
    kept_units: Vec<KeptUnit>,
}

fn plan_restoration(ctx: &mut Context<'_>, old: &Version, newest: &Version) -> Result<Plan> {
    let community = &old.community_id;
    let mut units = load_units(ctx, old)?;
    let count = newest.number.saturating_sub(old.number);
    let undone = roll::page(ctx.conn, community, newest.number.saturating_add(1), count)?;

    let mut claims = claim::list_confirmed(ctx.conn, community)?;
    claims.retain(|claim| undone.iter().any(|version| is_made_by(version, claim)));
    let mut in_force = registrations::load(ctx, newest, &claims)?;
    in_force.retain(Registration::is_in_force);

    // Undoing corrections is a correction too, so a poll follows it and lists it in public. Staff
    // could make each of those changes by hand. Any other restore must be published, like a file.
    // That includes going back beyond a registration whose owner has since been replaced.
    let is_undo = undone.iter().all(Version::is_amendment)
        && in_force.len() == claims.len()
        && !is_any_on_display(ctx, community, &undone)?;
    let origin = if is_undo { RollOrigin::Amendment } else { RollOrigin::Import };

    let kept_units = carry_registrations(&mut units, in_force);
    Ok(Plan { origin, units, kept_units })
}

/// Whether a poll that still follows corrections has published one of these versions.
fn is_any_on_display(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    versions: &[Version],
) -> Result<bool> {
    let phases = [Phase::RollPublished, Phase::Nominating, Phase::CandidatesPublished];
    for id in poll::ids_in_phases(ctx.conn, community, &phases)? {
        let published = poll::get(ctx.conn, &id)?.roll_version_id;
        if versions.iter().any(|version| Some(&version.id) == published.as_ref()) {
            return Ok(true);
        }
    }
    Ok(false)
}

/// What [`restore`] would do.
pub struct Prediction {
    pub effects: Effects,
    /// The number of units that would change.
    pub changed_units: usize,
    /// The first of those changes, ordered by building, stairwell and room.
    pub changes: Vec<Change>,
    pub kept_units: Vec<KeptUnit>,
}

/// Predicts how [`restore`] would affect the roll and its owners, without writing anything.
pub fn predict_restoration(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: &RollId,
) -> Result<Prediction> {
    let community = access.community();
    let old = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    let base = latest(ctx, community)?.ok_or(Error::NotFound)?;
    let Plan { units, kept_units, .. } = plan_restoration(ctx, &old, &base)?;

    let mut changes = {
        let (_, before) = load_roll(ctx, community, &base.id)?;
        let after =
            Unit::build_roll(&units, old.counting()).map_err(|_| Refusal::RollContradicts)?;
        unknown::list_labelled_changes(&before, &after)
    };
    let changed_units = changes.len();
    changes.truncate(MAX_LISTED_UNITS);

    let effects = effects::predict(ctx, &base, old.counting(), units, GivenPhones::new())?;
    Ok(Prediction { effects, changed_units, changes, kept_units })
}

pub(super) fn load_units(ctx: &mut Context<'_>, version: &Version) -> Result<Vec<Unit>> {
    expiry::check_not_erased(ctx, &version.id)?;
    Ok(Unit::list_by_version(ctx, &version.community_id, version.number)?
        .into_iter()
        .map(|(_, unit)| unit)
        .collect())
}
