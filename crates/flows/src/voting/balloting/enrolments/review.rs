//! Lets staff look at, approve and reject claims. One that enrols a phone needs a reviewer who could
//! not use it to vote alone.

use yepiao_election::channels::approval::Method;
use yepiao_store::accounts::{community, membership};
use yepiao_store::base::file::File;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus};
use yepiao_store::owners::enrolment::{self, Enrolment, Way};
use yepiao_store::voting::voter;

use crate::Permission;
use crate::accounts::access;
use crate::accounts::committee::guards;
use crate::accounts::events::{self, EventType};
use crate::accounts::two_people::TwoPeople;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::claims::{self, ClaimDetails, RollChange, photo};
use crate::owners::identity_checks::{self, NewCheck, RevocationScope};
use crate::owners::pass::Owner;
use crate::voting::balloting::casting::{advance_check, ballot_access, independence};
use crate::voting::balloting::check_offer;
use crate::voting::balloting::enrolments::standing::{self, Stage, Standing};
use crate::voting::convening::prelude::*;

/// Whether an account's owner faces a recall, works for the property company or has a stake in a
/// running poll. Such a person decides nothing about a registration.
fn has_conflict(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<bool> {
    let memberships = membership::list_in_community(ctx.conn, community, account)?;
    if memberships.iter().any(|membership| membership.property_staff)
        || guards::is_under_recall(ctx, community, account)?
    {
        return Ok(true);
    }

    for poll in check_offer::list_running_polls(ctx, community)? {
        let person = poll.identify(ctx, account)?;
        if !independence::is_impartial(ctx, &poll, &person)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether somebody besides the chairs has one of these roles, and no conflict of interest.
pub(crate) fn has_reviewer(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    roles: &[Role],
) -> Result<bool> {
    let staff = membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?;
    let list_accounts = |roles: &[Role]| -> Vec<&AccountId> {
        let rows = staff.iter().filter(|row| roles.contains(&row.membership.role));
        rows.map(|row| &row.membership.account_id).collect()
    };

    let chairs = list_accounts(&[Role::Chair]);
    for account in list_accounts(roles) {
        if !chairs.contains(&account) && !has_conflict(ctx, community, account)? {
            return Ok(true);
        }
    }
    Ok(false)
}

fn check_no_conflict(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    if has_conflict(ctx, access.community(), &access.caller().account)? {
        Err(Refusal::ReviewerBarred.into())
    } else {
        Ok(())
    }
}

/// For each owner, returns why the caller may not approve them as a reviewer.
pub(crate) fn list_hindrances(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    owners: &[&Owner],
) -> Result<Vec<Option<Refusal>>> {
    if has_conflict(ctx, access.community(), &access.caller().account)? {
        return Ok(vec![Some(Refusal::ReviewerBarred); owners.len()]);
    }

    let mut hindrances = vec![None; owners.len()];
    let mut are_slips_issued = false;
    for poll in check_offer::list_accepting_polls(ctx, access.community())? {
        are_slips_issued |= voter::find_voter_list(ctx.conn, &poll.row.id)?.is_some();
        let account = &access.caller().account;
        let found = ballot_access::list_approver_hindrances(ctx, &poll, account, owners)?;
        for (hindrance, in_poll) in hindrances.iter_mut().zip(found) {
            *hindrance = hindrance.or(in_poll);
        }
    }

    // A chair's approvals lapse when she issues the slips, so she leaves them to any colleague.
    if !are_slips_issued
        && access.roles().contains(&Role::Chair)
        && has_reviewer(ctx, access.community(), &[Role::Member, Role::Supervisor])?
    {
        hindrances.fill(Some(Refusal::ChairPrintsSlips));
    }
    Ok(hindrances)
}

/// Returns the listed owner whom a claim names, or `None` if the roll must change first.
fn find_listed_owner(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    identity: &ClaimedIdentity,
) -> Result<Option<Owner>> {
    match advance_check::find_owner(ctx, access, identity) {
        Err(Error::Refused(Refusal::OwnerUnknown | Refusal::OwnerDeceased)) => Ok(None),
        found => found,
    }
}

fn is_listed(ctx: &mut Context<'_>, access: &CommunityAccess, claim: &Claim) -> Result<bool> {
    let Some(identity) = claims::find_identity(ctx, claim)? else { return Ok(false) };
    Ok(find_listed_owner(ctx, access, &identity)?.is_some())
}

/// Returns why the caller may not review a registration's photo.
fn find_hindrance(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim: &Claim,
) -> Result<Option<Refusal>> {
    let Some(identity) = claims::find_identity(ctx, claim)? else {
        return Ok(Some(Refusal::ClaimDecided));
    };
    let listed = find_listed_owner(ctx, access, &identity)?;
    let owner = listed.unwrap_or_else(|| identity.to_unlisted_owner(ctx, access.community()));
    Ok(list_hindrances(ctx, access, &[&owner])?.pop().flatten())
}

/// Returns why the caller may not see a registration's photo.
fn find_photo_refusal(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    standing: &Standing,
) -> Result<Option<Refusal>> {
    if access.has_permission(Permission::SeeReviewedPhotos) {
        return Ok(None);
    }
    if !matches!(standing.stage(), Stage::InReview | Stage::Rejected) {
        return Ok(Some(Refusal::PhotoNotInQueue));
    }
    find_hindrance(ctx, access, &standing.claim)
}

pub struct IdPhoto {
    claim: ClaimId,
    pub file: File,
}

/// Finds the photo with which another phone is enrolled for the same owner.
fn find_earlier_photo(
    ctx: &mut Context<'_>,
    claim: &Claim,
    owner: &Owner,
) -> Result<Option<IdPhoto>> {
    let checks = identity_checks::list_current(ctx, &claim.community_id, owner)?;
    for earlier in checks.into_iter().filter_map(|check| check.claim_id) {
        if earlier != claim.id
            && let Some(file) = photo::find(ctx, &earlier)?
        {
            return Ok(Some(IdPhoto { claim: earlier, file }));
        }
    }
    Ok(None)
}

/// What a reviewer needs to enrol a claim's phone.
pub struct EnrolmentReview {
    pub standing: Standing,
    pub photo: Option<File>,
    /// Why the caller may not see `photo`.
    pub photo_refusal: Option<Refusal>,
    /// The handwritten code, if the caller may see the photo.
    pub code: Option<Zeroizing<String>>,
    pub earlier_photo: Option<IdPhoto>,
    /// Whether approving the photo would let the owner vote with her slip.
    pub is_photo_enough: bool,
    /// Whether another phone is enrolled for this owner.
    pub is_repeat: bool,
    /// The number on the roll, while the registration is waiting for a live check.
    pub number_to_call: Option<Zeroizing<String>>,
    /// Why the caller may not do that live check.
    pub live_refusal: Option<Refusal>,
}

/// Returns everything about a claim. The access is recorded in the audit log.
pub fn look(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
) -> Result<(ClaimDetails, EnrolmentReview)> {
    let mut details = claims::get_details(ctx, access, id)?;
    let standing = standing::load(ctx, &details.claim)?;
    details.claim.reason = standing.rejection();
    let claim = &details.claim;
    let photo = photo::find(ctx, id)?;
    let photo_refusal = find_photo_refusal(ctx, access, &standing)?;
    let shows_photo = photo.is_some() && photo_refusal.is_none();

    let code = details.person.as_ref().and_then(|person| person.code.clone());
    let mut review = EnrolmentReview {
        is_photo_enough: standing.enrolment.way != Some(Way::NoSlip)
            && check_offer::is_accepted_next(ctx, access.community(), Method::Photo)?,
        standing,
        photo,
        photo_refusal,
        code: code.filter(|_| shows_photo),
        earlier_photo: None,
        is_repeat: false,
        number_to_call: None,
        live_refusal: None,
    };

    if let Some(identity) = claims::find_identity(ctx, claim)?
        && let Some(owner) = find_listed_owner(ctx, access, &identity)?
    {
        let checks = identity_checks::list_current(ctx, access.community(), &owner)?;
        review.is_repeat = checks.iter().any(|check| check.claim_id.as_ref() != Some(id));
        if shows_photo {
            review.earlier_photo = find_earlier_photo(ctx, claim, &owner)?;
        }
        if review.standing.stage() == Stage::NeedsLiveCheck {
            review.live_refusal = list_hindrances(ctx, access, &[&owner])?.pop().flatten();
            if check_offer::is_accepted_next(ctx, access.community(), Method::Call)? {
                let number = rolls::find_number_to_call(ctx, access.community(), &owner.holder);
                review.number_to_call = number?;
            }
        }
    }
    Ok((details, review))
}

/// Returns a claim's document, its photo or the owner's earlier photo. The access is logged.
pub fn open_file(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    file: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let claim = claims::get(ctx, access, id)?;
    let Some(wanted) = find_photo(ctx, access, &claim, file)? else {
        return claims::get_file(ctx, access, id, file);
    };

    let standing = standing::load(ctx, &claim)?;
    match find_photo_refusal(ctx, access, &standing)? {
        Some(refusal) => Err(refusal.into()),
        None => photo::open(ctx, access, &wanted.claim, &wanted.file),
    }
}

/// Finds a file among the photos that the review of a claim shows.
fn find_photo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim: &Claim,
    id: &FileId,
) -> Result<Option<IdPhoto>> {
    let Some(file) = photo::find(ctx, &claim.id)? else { return Ok(None) };
    if file.id == *id {
        return Ok(Some(IdPhoto { claim: claim.id.clone(), file }));
    }

    let Some(identity) = claims::find_identity(ctx, claim)? else { return Ok(None) };
    let Some(owner) = find_listed_owner(ctx, access, &identity)? else { return Ok(None) };
    Ok(find_earlier_photo(ctx, claim, &owner)?.filter(|photo| photo.file.id == *id))
}

/// A reviewer's approval.
pub struct Approval<'a> {
    /// The claim's version that the reviewer saw.
    pub version: i64,
    pub base: Option<&'a RollId>,
    /// `None` if the roll already lists the owner.
    pub change: Option<RollChange>,
    pub answer: Option<&'a str>,
}

/// Supervisors share the queue, but only the preparatory group may change the roll.
fn authorize_roll_change(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<CommunityAccess> {
    access::authorize(ctx, access.caller(), access.community(), Permission::DecideClaims)
}

/// Loads a claim for a decision, and whether that decision is about a photo.
fn lock_claim(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    version: i64,
) -> Result<(Standing, bool)> {
    community::lock(ctx.conn, access.community())?;
    let claim = claims::get(ctx, access, id)?;
    if claim.version != version {
        return Err(Refusal::Stale.into());
    }

    let standing = standing::load(ctx, &claim)?;
    if standing.enrolment.way.is_some() {
        check_no_conflict(ctx, access)?;
    }
    Ok((standing, photo::find(ctx, id)?.is_some()))
}

/// Confirms a claim. If it has a photo, this also enrols its phone.
pub fn approve(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    approval: &Approval<'_>,
) -> Result<Claim> {
    let Approval { version, base, answer, .. } = *approval;
    let (standing, has_photo) = lock_claim(ctx, access, id, version)?;
    let claim = &standing.claim;
    let is_rejected_late =
        claim.state == ClaimStatus::Confirmed && standing.stage() == Stage::Rejected;
    if claims::can_overrule(ctx, claim)? {
        claims::reopen(ctx, id)?;
        if approval.change.is_none() && !has_photo {
            // She has sent no photo to approve, so this only takes back the rejection.
            events::emit(ctx, access.community(), EventType::RegistrationDecided, None, Some(id));
            audit::record_in_community(ctx, access, Action::ClaimReopened, id, &[])?;
            return claims::get(ctx, access, id);
        }
    } else if claim.state != ClaimStatus::Open && !standing.has_returned() && !is_rejected_late {
        return Err(Refusal::ClaimDecided.into());
    }

    let needs_change = Refusal::Field { field: "becomes", reason: FieldError::Empty };
    let change = approval.change.as_ref().filter(|_| claim.state != ClaimStatus::Confirmed);
    match change {
        Some(change) => {
            let team = authorize_roll_change(ctx, access)?;
            claims::confirm(ctx, &team, id, version, base, change, answer)?;
            if !has_photo {
                // Without this time, it would look like a registration that has been withdrawn.
                let Enrolment { way, sent_at, .. } = standing.enrolment;
                if matches!(way, Some(Way::Live | Way::NoSlip)) && sent_at.is_none() {
                    enrolment::set_sent_at(ctx.conn, id, Some(ctx.now))?;
                }
                return claims::get(ctx, access, id);
            }
        }
        None if standing.enrolment.way.is_none() => return Err(needs_change.into()),
        None if standing.enrolment.sent_at.is_none() => return Err(Refusal::PhotoMissing.into()),
        None => {}
    }

    let identity = claims::find_identity(ctx, claim)?.ok_or(Refusal::ClaimDecided)?;
    let owner = find_listed_owner(ctx, access, &identity)?.ok_or(needs_change)?;
    if !has_photo {
        // Only her documents were waiting for review. She still needs a live check.
        save_approval(ctx, access, id, &owner, answer)?;
        return claims::get(ctx, access, id);
    }

    match list_hindrances(ctx, access, &[&owner])?.pop().flatten() {
        None => enrol_by_photo(ctx, access, id, &owner, answer)?,
        // The owner is on the roll now, and her photo stays in the queue for a colleague.
        Some(_) if change.is_some() => {}
        Some(refusal) => return Err(refusal.into()),
    }
    claims::get(ctx, access, id)
}

fn enrol_by_photo(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    owner: &Owner,
    answer: Option<&str>,
) -> Result<()> {
    save_approval(ctx, access, id, owner, answer)?;
    let check = NewCheck { id: ctx.new_id(), owner, method: Method::Photo, claim: Some(id) };
    identity_checks::add(ctx, access, &check)?;
    photo::schedule_erasure(ctx, id)?;

    let details = [("check", check.id.as_str().into())];
    audit::record_in_community(ctx, access, Action::OwnerChecked, id, &details)
}

/// Confirms a listed owner's registration, or reports a further approval of a confirmed one.
fn save_approval(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    owner: &Owner,
    answer: Option<&str>,
) -> Result<()> {
    let claim = claims::get(ctx, access, id)?;
    if claim.state != ClaimStatus::Confirmed {
        return claims::confirm_listed(ctx, access, &claim, &owner.holder, answer);
    }

    if enrolment::get(ctx.conn, id)?.late_rejection.is_some() {
        claims::save_late_decision(ctx, &claim, None, answer)?;
    }
    if claim.decided_at != Some(ctx.now) {
        events::emit(ctx, access.community(), EventType::RegistrationDecided, None, Some(id));
    }
    Ok(())
}

/// Does what a live check means for its registration. The caller stores the check itself.
pub(crate) fn approve_live(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: Option<&Poll>,
    id: &ClaimId,
    owner: &Owner,
) -> Result<()> {
    let claim = claim::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    if claims::can_overrule(ctx, &claim)? {
        claims::reopen(ctx, id)?;
    }

    // An owner who needs two people must learn now that these accounts count as one.
    let standing = standing::load(ctx, &claim)?;
    if let Some(poll) = poll.filter(|_| standing.enrolment.way == Some(Way::NoSlip)) {
        let caller = poll.identify(ctx, &access.caller().account)?;
        for check in &standing.checks {
            if check.is_valid()
                && check.row.can_replace_slip()
                && check.row.witness_id != *caller.account()
            {
                let first = independence::identify_witness(ctx, poll, &check.row)?;
                TwoPeople::new(first, caller.clone(), Refusal::SameHand)?;
            }
        }
    }
    save_approval(ctx, access, id, owner, None)
}

/// A reviewer's rejection.
pub struct Rejection<'r> {
    pub version: i64,
    /// The name of a [`claim::RejectionReason`].
    pub reason: &'r str,
    pub answer: Option<&'r str>,
    /// Whether to take back a confirmation.
    pub undo: bool,
}

/// Rejects a claim, which ends its approvals. The owner of a registration can try again.
pub fn reject(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    rejection: &Rejection<'_>,
) -> Result<Claim> {
    let Rejection { version, reason, answer, undo } = *rejection;
    let (standing, _) = lock_claim(ctx, access, id, version)?;
    let claim = &standing.claim;
    // A supervisor cannot change the roll, so her undo only ends the approvals.
    let undoes_roll_change = undo
        && access.has_permission(Permission::DecideClaims)
        && claims::has_changed_roll(ctx, claim)?;
    let is_about_roll = standing.enrolment.way.is_none() || undoes_roll_change;

    // Somebody who may not approve an owner must not be able to keep her from voting either.
    // Whoever handled her slip may still decide about the roll, until a colleague has approved her.
    if standing.enrolment.way.is_some()
        && let Some(refusal) = find_hindrance(ctx, access, claim)?
        && (standing.is_approved_by_other_than(&access.caller().account)
            || (!is_about_roll && is_listed(ctx, access, claim)?))
    {
        return Err(refusal.into());
    }

    if is_about_roll {
        let team = authorize_roll_change(ctx, access)?;
        let reject = if undo { claims::undo } else { claims::reject };
        return reject(ctx, &team, id, version, reason, answer);
    }

    if claim.state == ClaimStatus::Confirmed && (undo || standing.has_returned()) {
        if claims::has_changed_roll(ctx, claim)? {
            return claims::reject_late(ctx, access, claim, reason, answer);
        }
        claims::reopen(ctx, id)?;
    }
    claims::reject(ctx, access, id, version, reason, answer)
}

/// Revokes approvals after a suspicion of fraud, and returns how many were ended.
pub fn revoke(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    check: &IdentityCheckId,
    scope: RevocationScope,
) -> Result<usize> {
    community::lock(ctx.conn, access.community())?;
    guards::check_not_under_recall(ctx, access)?;
    check_no_conflict(ctx, access)?;
    identity_checks::revoke(ctx, access, check, scope)
}
