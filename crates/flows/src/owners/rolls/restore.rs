//! Restores an older version of the roll, for example after the wrong file was imported.

use yepiao_assembly::course::Phase;
use yepiao_store::base::stored_bytes::UNIT_BYTES;
use yepiao_store::ids::{CommunityId, RollId};
use yepiao_store::owners::roll::RollOrigin;
use yepiao_store::owners::{claim, roll};
use yepiao_store::voting::poll;

use crate::accounts::audit::{self, Action};
use crate::base::files::room::{self, Allowance};
use crate::base::{expiry, fields};
use crate::owners::phone_changes::{Cause, PhoneUpdate};
use crate::owners::rolls::contact::GivenPhones;
use crate::owners::rolls::content::Unit;
use crate::owners::rolls::create::{
    NewVersion, NextVersion, RemovalLimit, SavedVersion, prepare_version,
};
use crate::owners::rolls::effects::{self, Effects};
use crate::owners::rolls::registrations::is_made_by;
use crate::owners::rolls::version::{Version, latest, lock_latest_version};
use crate::{CommunityAccess, Context, Error, Refusal, Result};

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

    let origin = classify(ctx, &old, &previous)?;
    let units = load_units(ctx, &old)?;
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

/// Undoing corrections is a correction too, so a poll follows it and lists it in public. Staff
/// could make each of those changes by hand. Any other restore must be published, like a file.
fn classify(ctx: &mut Context<'_>, old: &Version, newest: &Version) -> Result<RollOrigin> {
    let community = &old.community_id;
    let count = newest.number.saturating_sub(old.number);
    let undone = roll::page(ctx.conn, community, newest.number.saturating_add(1), count)?;

    // An owner's registration stays in a poll until it is rejected, which tells the owner.
    let claims = claim::list_confirmed(ctx.conn, community)?;
    let is_correction = |version: &Version| {
        version.is_amendment() && !claims.iter().any(|claim| is_made_by(version, claim))
    };

    let is_undo = undone.iter().all(is_correction) && !is_any_on_display(ctx, community, &undone)?;
    Ok(if is_undo { RollOrigin::Amendment } else { RollOrigin::Import })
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

/// Predicts how [`restore`] would affect the owners, without writing anything.
pub fn predict_restoration(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: &RollId,
) -> Result<Effects> {
    let old = roll::by_id(ctx.conn, access.community(), version)?.ok_or(Error::NotFound)?;
    let base = latest(ctx, access.community())?.ok_or(Error::NotFound)?;
    let units = load_units(ctx, &old)?;
    effects::predict(ctx, &base, old.counting(), units, GivenPhones::new())
}

pub(super) fn load_units(ctx: &mut Context<'_>, version: &Version) -> Result<Vec<Unit>> {
    expiry::check_not_erased(ctx, &version.id)?;
    Ok(Unit::list_by_version(ctx, &version.community_id, version.number)?
        .into_iter()
        .map(|(_, unit)| unit)
        .collect())
}
