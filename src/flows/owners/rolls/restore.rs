//! Restores an older version of the roll, for example after the wrong file was imported.

use crate::flows::accounts::audit::{self, Action};
use crate::flows::base::{expiry, fields};
use crate::flows::owners::rolls::content::Unit;
use crate::flows::owners::rolls::create::{NewVersion, RemovalLimit, SavedVersion, create_version};
use crate::flows::owners::rolls::version::lock_latest_version;
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result};
use crate::store::owners::roll;
use crate::store::owners::roll::RollOrigin;

/// Creates a version with the content of an older one. `base` is the newest version that the caller has seen; fails with
/// [`Refusal::Stale`] if there is a newer one. Phone numbers are not part of a version and stay unchanged.
pub(crate) fn restore(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    version: &str,
    base: &str,
    reason: &str,
) -> Result<SavedVersion> {
    let reason = fields::line("reason", reason, 1000)?;
    let community = access.community();
    let latest = lock_latest_version(ctx, community)?;
    let old = roll::by_id(ctx.conn, community, version)?.ok_or(Error::NotFound)?;
    let previous = latest.filter(|latest| latest.id == base).ok_or(Refusal::Stale)?;
    expiry::check_not_erased(ctx, &old.id)?;
    let units = Unit::list_by_version(ctx, community, old.number)?.into_iter().map(|(_, unit)| unit).collect();
    let new = NewVersion {
        id: ctx.new_id(),
        previous: Some(previous),
        origin: RollOrigin::Import,
        reason: Some(&reason),
        counting: old.counting(),
        units,
        removal_limit: RemovalLimit::Any,
    };
    let saved = create_version(ctx, access, new)?;
    if let SavedVersion::Created(created) = &saved {
        let details = [("number", created.number.into()), ("restored", old.number.into())];
        audit::record_in_community(ctx, access, Action::RollRestored, &created.id, &details)?;
    }
    Ok(saved)
}
