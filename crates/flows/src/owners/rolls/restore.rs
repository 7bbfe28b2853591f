//! Restores an older version of the roll, for example after the wrong file was imported.

use yepiao_store::base::stored_bytes::UNIT_BYTES;
use yepiao_store::ids::RollId;
use yepiao_store::owners::roll;
use yepiao_store::owners::roll::RollOrigin;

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

    let units = load_units(ctx, &old)?;
    // Going back and forth between two versions stores a whole roll each time, without any upload.
    room::check(ctx, community, units.len().saturating_mul(UNIT_BYTES), Allowance::Staff)?;

    let new = NewVersion {
        id: ctx.new_id(),
        previous: Some(previous),
        origin: RollOrigin::Import,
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
