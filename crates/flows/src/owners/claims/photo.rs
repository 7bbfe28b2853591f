//! A registration's photo: the ID card, with a handwritten note over the portrait.
//!
//! It is kept apart from the claim's documents, because fewer people may see it and it has its own
//! retention period.

use rand_core::Rng as _;
use yepiao_store::base::file::File;
use yepiao_store::owners::claim::Claim;
use yepiao_store::owners::enrolment::{self, Way};

use crate::accounts::prelude::*;
use crate::base::expiry::{PHOTO_RETENTION_DAYS, add_days};
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::owners::claims::{MAX_PENDING_CLAIMS, changes, check_undecided, count_flats};

fn to_folder(claim: &ClaimId) -> String {
    format!("{claim}/photo")
}

/// The service chooses the code, so that an earlier photo cannot be sent again.
pub(super) fn generate_code(ctx: &mut Context<'_>) -> Zeroizing<String> {
    Zeroizing::new(format!("{:06}", ctx.rng.next_u64().rem_euclid(1_000_000)))
}

pub fn find(ctx: &mut Context<'_>, claim: &ClaimId) -> Result<Option<File>> {
    Ok(files::list(ctx, Owner(Kind::IdPhoto, &to_folder(claim)))?.pop())
}

/// Makes the refusals of [`replace`] that are known before the picture is decoded.
pub(crate) fn check_accepted(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    if !changes::can_reopen(ctx, claim)? {
        check_undecided(claim)?;
    }

    // Visitors must not fill the community's quota with photos that nobody has time to reject.
    let limit = MAX_PENDING_CLAIMS.saturating_add(count_flats(ctx, &claim.community_id)?);
    if enrolment::count_waiting(ctx.conn, &claim.community_id, ctx.now)? > limit {
        return Err(Refusal::ClaimsFull.into());
    }
    files::check_room(ctx, &claim.community_id, Kind::IdPhoto)
}

/// Stores the photo in place of an earlier one, and puts the registration in the queue.
pub(crate) fn replace(ctx: &mut Context<'_>, claim: &Claim, photo: &SanitisedFile) -> Result<File> {
    changes::lock_for_claimant(ctx, claim)?;
    erase(ctx, &claim.id)?;
    if enrolment::get(ctx.conn, &claim.id)?.way == Some(Way::Live) {
        enrolment::set_way(ctx.conn, &claim.id, Way::Photo)?;
    }

    changes::enter_queue(ctx, claim)?;
    files::save(ctx, &claim.community_id, Owner(Kind::IdPhoto, &to_folder(&claim.id)), photo, None)
}

/// Returns a photo's content and logs the access. The caller must have checked who may see it.
pub(crate) fn open(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim: &ClaimId,
    photo: &File,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    audit::record_in_community(ctx, access, Action::LookedAtIdPhoto, claim, &[])?;
    files::open(ctx, Owner(Kind::IdPhoto, &to_folder(claim)), &photo.id)
}

/// Starts the retention period of a registration that has just been decided.
pub(crate) fn schedule_erasure(ctx: &mut Context<'_>, claim: &ClaimId) -> Result<()> {
    let at = find(ctx, claim)?.map(|_| add_days(ctx.now, PHOTO_RETENTION_DAYS));
    Ok(enrolment::set_photo_erasure(ctx.conn, claim, at)?)
}

pub(crate) fn erase(ctx: &mut Context<'_>, claim: &ClaimId) -> Result<()> {
    files::delete_all(ctx, Owner(Kind::IdPhoto, &to_folder(claim)))?;
    Ok(enrolment::set_photo_erasure(ctx.conn, claim, None)?)
}
