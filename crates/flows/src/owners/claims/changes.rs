//! What claimants can do after filing: add documents, choose another way to be checked, withdraw.

use yepiao_store::StoreError;
use yepiao_store::accounts::community;
use yepiao_store::base::file::File;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus, Decision};
use yepiao_store::owners::enrolment::{self, Way};
use yepiao_store::owners::roll;
use yepiao_store::upkeep::erasure;

use crate::accounts::events::{self, EventType};
use crate::accounts::prelude::*;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::owners::claims::{PersonalData, check_undecided, count_flats, erase, photo};
use crate::owners::identity_checks::{self, VALID_FOR};
use crate::owners::rolls;

/// Maximum total size of the files of one community's undecided claims: about a thousand photos,
/// and one more for each flat.
const MAX_PENDING_BYTES: i64 = 512 << 20;
const PENDING_BYTES_PER_FLAT: i64 = 512 << 10;

/// Makes the refusals of [`add_document`] that are known before the file is decoded.
pub fn check_accepts_document(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    if !can_reopen(ctx, claim)? {
        check_undecided(claim)?;
    }
    check_pending_bytes(ctx, claim, files::ASSUMED_PICTURE_BYTES)?;
    files::find_free_place(ctx, Owner(Kind::Claim, &claim.id))?;
    files::check_room(ctx, &claim.community_id, Kind::Claim)
}

fn check_pending_bytes(ctx: &mut Context<'_>, claim: &Claim, new_bytes: usize) -> Result<()> {
    let sizes = claim::undecided_file_sizes(ctx.conn, &claim.community_id)?;
    let for_flats = count_flats(ctx, &claim.community_id)?.saturating_mul(PENDING_BYTES_PER_FLAT);
    let total = sizes.into_iter().fold(i64::try_from(new_bytes)?, i64::saturating_add);
    if total > MAX_PENDING_BYTES.saturating_add(for_flats) {
        return Err(Refusal::ClaimFilesFull.into());
    }
    Ok(())
}

/// Whether this is a rejected registration that staff can still approve.
pub(crate) fn can_overrule(ctx: &mut Context<'_>, claim: &Claim) -> Result<bool> {
    Ok(claim.state == ClaimStatus::Rejected
        && PersonalData::unseal(ctx, claim)?.is_some()
        && enrolment::get(ctx.conn, &claim.id)?.way.is_some())
}

/// Whether the owner can complete a rejected registration. One that has opened a ballot is evidence,
/// and stays as it is.
pub fn can_reopen(ctx: &mut Context<'_>, claim: &Claim) -> Result<bool> {
    Ok(can_overrule(ctx, claim)?
        && enrolment::list_opened_ballots(ctx.conn, &[&claim.id])?.is_empty())
}

/// Takes back the decision on a claim that did not change the roll.
pub(crate) fn reopen(ctx: &mut Context<'_>, id: &ClaimId) -> Result<()> {
    claim::reopen(ctx.conn, id)?;
    enrolment::set_photo_erasure(ctx.conn, id, None)?;
    files::set_expiry(ctx, Owner(Kind::Claim, id), None)
}

/// Locks an undecided claim for a change by its claimant, which reopens a rejected registration.
pub(super) fn lock_for_claimant(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    // The lock keeps a reviewer from approving it between the caller's reading and the reopening.
    community::lock(ctx.conn, &claim.community_id)?;
    let current = claim::by_id(ctx.conn, &claim.community_id, &claim.id)?.ok_or(Error::NotFound)?;
    if can_reopen(ctx, &current)? {
        reopen(ctx, &claim.id)?;
        enrolment::set_sent_at(ctx.conn, &claim.id, None)?;
    }

    if claim::lock(ctx.conn, &claim.id)? { Ok(()) } else { Err(Refusal::ClaimDecided.into()) }
}

/// Puts a registration in the reviewers' queue, unless it already has a place there.
pub(super) fn enter_queue(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    let row = enrolment::get(ctx.conn, &claim.id)?;
    if row.way.is_some() && row.sent_at.is_none() {
        enrolment::set_sent_at(ctx.conn, &claim.id, Some(ctx.now))?;
        let kind = EventType::RegistrationSubmitted;
        events::emit(ctx, &claim.community_id, kind, None, Some(&claim.id));
    }
    Ok(())
}

/// Changes how the owner wants to be checked. Approvals that she already has stay valid.
pub(crate) fn change_way(ctx: &mut Context<'_>, claim: &Claim, way: Way) -> Result<()> {
    // A confirmed registration can go back to the photo that it has, but cannot get a new one.
    let needs_photo = way == Way::Photo && photo::find(ctx, &claim.id)?.is_none();
    let is_rejected = enrolment::get(ctx.conn, &claim.id)?.late_rejection.is_some();
    if claim.state != ClaimStatus::Confirmed || needs_photo || is_rejected {
        lock_for_claimant(ctx, claim)?;
    }
    if claim.state == ClaimStatus::Rejected {
        photo::erase(ctx, &claim.id)?;
    }
    enrolment::set_way(ctx.conn, &claim.id, way)?;

    let has_documents = !files::list(ctx, Owner(Kind::Claim, &claim.id))?.is_empty();
    if way == Way::Photo && photo::find(ctx, &claim.id)?.is_none() {
        enrolment::set_sent_at(ctx.conn, &claim.id, None)?;
    } else if claim.state != ClaimStatus::Confirmed && has_documents {
        enter_queue(ctx, claim)?;
    }
    Ok(())
}

pub fn add_document(
    ctx: &mut Context<'_>,
    claim: &Claim,
    document: &SanitisedFile,
) -> Result<File> {
    lock_for_claimant(ctx, claim)?;
    check_pending_bytes(ctx, claim, document.content().len())?;

    // Staff need the photo too, before they can review a registration that promises one.
    let way = enrolment::get(ctx.conn, &claim.id)?.way;
    if way != Some(Way::Photo) || photo::find(ctx, &claim.id)?.is_some() {
        enter_queue(ctx, claim)?;
    }
    files::save(ctx, &claim.community_id, Owner(Kind::Claim, &claim.id), document, None)
}

pub fn remove_document(ctx: &mut Context<'_>, claim: &Claim, document: &FileId) -> Result<()> {
    if !claim::lock(ctx.conn, &claim.id)? {
        return Err(Refusal::ClaimDecided.into());
    }
    files::delete(ctx, Owner(Kind::Claim, &claim.id), document)
}

/// Withdraws a claim at the claimant's request. An approved registration loses its enrolment and,
/// unless it has opened a ballot, its photo. Any change that it made to the roll stays.
pub fn withdraw(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    if enrolment::get(ctx.conn, &claim.id)?.way.is_none() {
        check_undecided(claim)?;
        return discard(ctx, claim);
    }
    if claim.state == ClaimStatus::Withdrawn {
        return Err(Refusal::ClaimDecided.into());
    }

    community::lock(ctx.conn, &claim.community_id)?;
    identity_checks::end_by_claim(ctx, &claim.id, None)?;
    let has_opened_ballot = !enrolment::list_opened_ballots(ctx.conn, &[&claim.id])?.is_empty();
    if !has_opened_ballot {
        photo::erase(ctx, &claim.id)?;
    }

    if has_opened_ballot || has_changed_roll(ctx, claim)? {
        enrolment::set_sent_at(ctx.conn, &claim.id, None)?;
        enrolment::set_late_rejection(ctx.conn, &claim.id, None)?;
        claim::withdraw_if_rejected(ctx.conn, &claim.id, ctx.now)?;
        let action = Action::ClaimWithdrawn;
        return audit::record(ctx, &claim.community_id, None, action, &claim.id, &[]);
    }
    reopen(ctx, &claim.id)?;
    discard(ctx, claim)
}

/// Whether the claim's confirmation created a version of the roll.
pub(crate) fn has_changed_roll(ctx: &mut Context<'_>, claim: &Claim) -> Result<bool> {
    let versions = roll::by_ids(ctx.conn, &Vec::from_iter(&claim.roll_id))?;
    Ok(versions.iter().any(|version| rolls::registrations::is_made_by(version, claim)))
}

/// Withdraws the registrations that nobody has completed or reviewed, so that no ID photo is kept
/// for ever.
pub(crate) fn discard_abandoned(ctx: &mut Context<'_>) -> Result<()> {
    let ids = enrolment::list_abandoned(ctx.conn, ctx.now - VALID_FOR)?;
    let mut claims = claim::by_ids(ctx.conn, &Vec::from_iter(&ids))?;
    claims.sort_by(|one, other| one.community_id.cmp(&other.community_id));

    for claim in claims {
        if erasure::find_hold(ctx.conn, &claim.community_id)?.is_none() {
            community::lock(ctx.conn, &claim.community_id)?;
            photo::erase(ctx, &claim.id)?;
            discard(ctx, &claim)?;
        }
    }
    Ok(())
}

/// Marks an undecided claim as withdrawn, and erases its personal data at once.
fn discard(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    let decision = Decision {
        state: ClaimStatus::Withdrawn,
        decided_at: ctx.now,
        reason: None,
        person: None,
        roll_id: None,
        erase_at: None,
    };
    if !claim::decide(ctx.conn, &claim.id, claim.version, &decision)? {
        // The claim was changed concurrently: it was decided, or a document was added. A retry will
        // tell these cases apart.
        return Err(StoreError::Conflict.into());
    }

    erase(ctx, &claim.id)?;
    events::emit(ctx, &claim.community_id, EventType::RegistrationDecided, None, Some(&claim.id));
    audit::record(ctx, &claim.community_id, None, Action::ClaimWithdrawn, &claim.id, &[])
}
