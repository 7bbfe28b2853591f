//! Photos of visits, and the rule that says which deliveries need a photo.
//!
//! The chair sets the rule, because it depends on the community's rules of procedure (议事规则). Only
//! the phone app enforces it. The service accepts a delivery without a photo, because the delivery
//! has already happened. The register then shows that the photo is missing.

use yepiao_store::base::stored_bytes;
use yepiao_store::voting::visit;
pub use yepiao_store::voting::visit::PhotoRule;

use crate::base::files::SanitisedFile;
use crate::base::files::room::{self, Allowance};
use crate::voting::balloting::opening::deliveries;
use crate::voting::convening::prelude::*;

const PHOTO_COLUMN: &str = "door_photos.sealed";

/// The poll's photo rule; `Never` if none is set.
pub fn read_rule(ctx: &mut Context<'_>, poll: &Poll) -> Result<PhotoRule> {
    Ok(visit::photo_rule(ctx.conn, &poll.row.id)?.unwrap_or(PhotoRule::Never))
}

/// Sets a poll's photo rule.
pub fn set_rule(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    rule: PhotoRule,
) -> Result<()> {
    deliveries::check_delivery_phase(poll)?;
    visit::set_photo_rule(ctx.conn, &poll.row.id, rule)?;
    let details = [("rule", rule.as_str().into())];
    audit::record_in_community(ctx, access, Action::PhotoRuleSet, &poll.row.id, &details)
}

/// Encrypts a visit's photo and counts it against the community's storage quota.
pub(super) fn seal(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    visit: &VisitId,
    photo: &SanitisedFile,
) -> Result<String> {
    room::check(ctx, community, photo.content().len(), Allowance::Staff)?;
    let sealed = ctx.vault.seal(ctx.rng, StorageLocation(PHOTO_COLUMN, visit), photo.content())?;
    let size = i64::try_from(sealed.len().saturating_mul(3).div_euclid(4))?;
    stored_bytes::add(ctx.conn, community, size)?;
    Ok(sealed)
}

/// Returns a visit's photo as JPEG. The access is logged.
pub fn open(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &VisitId,
) -> Result<Zeroizing<Vec<u8>>> {
    let row = visit::by_id(ctx.conn, id)?
        .filter(|row| row.poll_id == poll.row.id)
        .ok_or(Error::NotFound)?;
    super::load(ctx, access, poll, row.number)?;

    let details = [("voter", row.number.into())];
    audit::record_in_community(ctx, access, Action::LookedAtDeliveries, &poll.row.id, &details)?;
    unseal(ctx, id)
}

/// Like [`open`], but the caller must already have checked the user's permissions and logged the
/// access.
pub fn unseal(ctx: &mut Context<'_>, id: &VisitId) -> Result<Zeroizing<Vec<u8>>> {
    let sealed = visit::photo(ctx.conn, id)?.ok_or(Error::NotFound)?;
    Ok(ctx.vault.open(StorageLocation(PHOTO_COLUMN, id), &sealed)?)
}
