//! Lets the preparatory group view and reject claims.

use yepiao_assembly::message::set::Decision as Notice;
use yepiao_assembly::roll_import::typed;
use yepiao_store::base::file::File;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus, Decision, RejectionReason};
use yepiao_store::owners::enrolment;

use crate::accounts::events::{self, EventType};
use crate::accounts::prelude::*;
use crate::base::files::{self, Kind, Owner};
use crate::owners::claims::{PersonalData, RETENTION, photo};
use crate::owners::rolls::{self, UnitContent, amend};
use crate::owners::{identity_checks, messages};

/// Returns a page of the community's claims, oldest first. Personal data is not included.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<Claim>> {
    Ok(claim::page(ctx.conn, access.community(), after, limit)?)
}

/// Returns the claimant's name for use in searches, normalised like the names on the roll. `None`
/// if it was erased.
pub fn claimant_name(ctx: &Context<'_>, claim: &Claim) -> Result<Option<Zeroizing<String>>> {
    Ok(PersonalData::unseal(ctx, claim)?.map(|person| Zeroizing::new(typed::name(&person.name))))
}

/// Returns a claim, whose personal data stays encrypted.
pub fn get(ctx: &mut Context<'_>, access: &CommunityAccess, id: &ClaimId) -> Result<Claim> {
    claim::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)
}

/// A claim with all the information needed to decide it.
pub struct ClaimDetails {
    pub claim: Claim,
    /// The claimant's personal data; `None` once erased.
    pub person: Option<PersonalData>,
    /// The claim's documents.
    pub files: Vec<File>,
    /// The newest version of the roll, which a confirmation would amend.
    pub roll_version: Option<RollId>,
    /// The claimed unit in the newest version of the roll.
    pub unit: Option<UnitContent>,
    /// Whether the confirmation can be taken back.
    pub can_undo: bool,
}

/// The address of the unit that a claim is about.
pub fn address(claim: &Claim) -> UnitAddress {
    UnitAddress {
        building: claim.building.clone(),
        stair: claim.stair.clone(),
        room: claim.room.clone(),
    }
}

/// Returns everything about a claim. The access is recorded in the audit log.
pub(crate) fn get_details(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
) -> Result<ClaimDetails> {
    let claim = get(ctx, access, id)?;
    audit::record_in_community(ctx, access, Action::LookedAtClaim, id, &[])?;

    let (person, files) = super::load_private_data(ctx, &claim)?;
    let base = rolls::latest(ctx, access.community())?.map(|version| version.id);
    let unit = amend::find_unit(ctx, access.community(), &address(&claim))?;
    let can_undo = super::undo::find_undoable(ctx, &claim)?.is_some();
    Ok(ClaimDetails { claim, person, files, roll_version: base, unit, can_undo })
}

/// Returns one document of a claim. The access is recorded in the audit log.
pub(crate) fn get_file(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    file: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let claim = get(ctx, access, id)?;
    let file_and_bytes = files::open(ctx, Owner(Kind::Claim, &claim.id), file)?;
    let details = [("file", file.as_str().into())];
    audit::record_in_community(ctx, access, Action::LookedAtClaim, id, &details)?;
    Ok(file_and_bytes)
}

/// Returns an undecided claim and its personal data. Refused if the claim was changed since
/// `version`.
pub(super) fn load_undecided_claim(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    version: i64,
) -> Result<(Claim, PersonalData)> {
    let claim = get(ctx, access, id)?;
    if claim.version != version {
        return Err(Refusal::Stale.into());
    }
    super::check_undecided(&claim)?;

    let person = PersonalData::unseal(ctx, &claim)?
        .or_inconsistent(id, "is undecided but has no claimant")?;
    Ok((claim, person))
}

/// Stores a decision, unless the claim was changed meanwhile.
pub(super) fn save_decision(
    ctx: &mut Context<'_>,
    claim: &Claim,
    decision: &Decision,
) -> Result<()> {
    if !claim::decide(ctx.conn, &claim.id, claim.version, decision)? {
        return Err(Refusal::Stale.into());
    }

    events::emit(ctx, &claim.community_id, EventType::RegistrationDecided, None, Some(&claim.id));
    photo::schedule_erasure(ctx, &claim.id)?;
    files::set_expiry(ctx, Owner(Kind::Claim, &claim.id), decision.erase_at)
}

/// Stores the rejection of a confirmed registration, or a colleague's approval after that.
pub(crate) fn save_late_decision(
    ctx: &mut Context<'_>,
    claim: &Claim,
    rejection: Option<RejectionReason>,
    answer: Option<&str>,
) -> Result<()> {
    let person = PersonalData::unseal(ctx, claim)?.ok_or(Refusal::ClaimDecided)?;
    let person = person.with_answer(answer)?.seal(ctx, &claim.id)?;
    claim::set_person(ctx.conn, &claim.id, &person)?;
    Ok(enrolment::set_late_rejection(ctx.conn, &claim.id, rejection)?)
}

/// Rejects a registration that stays confirmed, because it has changed the roll. A colleague can
/// still approve its photo, or the owner can register again as a listed owner.
pub(crate) fn reject_late(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    claim: &Claim,
    reason: &str,
    answer: Option<&str>,
) -> Result<Claim> {
    let reason: RejectionReason = fields::parse_enum("reason", reason)?;
    save_late_decision(ctx, claim, Some(reason), answer)?;
    events::emit(ctx, access.community(), EventType::RegistrationDecided, None, Some(&claim.id));
    finish_rejection(ctx, access, &claim.id, reason)
}

/// Rejects a claim. `reason` is the name of a [`RejectionReason`]; `answer` is free text for the
/// claimant.
pub(crate) fn reject(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    version: i64,
    reason: &str,
    answer: Option<&str>,
) -> Result<Claim> {
    let (claim, person) = load_undecided_claim(ctx, access, id, version)?;
    let reason: RejectionReason = fields::parse_enum("reason", reason)?;

    messages::notify_of_decision(
        ctx,
        access.community(),
        Notice::ClaimRejected,
        &person.phone,
        &[],
    )?;

    let decision = Decision {
        state: ClaimStatus::Rejected,
        decided_at: ctx.now,
        reason: Some(reason),
        person: Some(person.with_answer(answer)?.seal(ctx, id)?),
        roll_id: None,
        erase_at: Some(ctx.now + RETENTION),
    };
    save_decision(ctx, &claim, &decision)?;
    finish_rejection(ctx, access, id, reason)
}

fn finish_rejection(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ClaimId,
    reason: RejectionReason,
) -> Result<Claim> {
    identity_checks::end_by_claim(ctx, id, Some(&access.caller().account))?;

    let details = [("reason", reason.as_str().into())];
    audit::record_in_community(ctx, access, Action::ClaimRejected, id, &details)?;
    get(ctx, access, id)
}
