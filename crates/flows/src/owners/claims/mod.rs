//! Registration of owners (业主登记): somebody who is missing from the roll or wrongly listed files
//! a claim, and the preparatory group decides on it.
//!
//! The public endpoints never read the roll, so neither a response nor its timing can reveal who is
//! on it. A claimant is identified by a code to the phone that they gave, by an owner's pass
//! ([`own`]), or by the secret that filing returns. Claims are decided manually. A confirmed claim
//! creates a new version of the roll ([`confirm()`]) and never changes an existing one.
//!
//! Personal data is encrypted, and each access by staff is logged. A withdrawn claim is
//! erased at once. A decided claim is kept for a year, the period in which an owner can
//! challenge decisions based on this roll in court (建筑物区分所有权司法解释 12).

mod approval;
mod confirm;
mod late;
mod own;
mod review;
mod undo;

pub use approval::Approval;
pub(crate) use approval::find_approval_at;
pub use confirm::{DocumentData, RollChange, confirm};
pub(crate) use late::{LateClaim, raise_objection};
pub(crate) use own::find_earliest_due_day;
pub use own::{
    OwnClaim, find_by_secret, find_due_day, find_to_erase, issue_pass, list_own, send_code,
    to_due_day,
};
pub(crate) use review::address;
pub use review::{claimant_name, get_details, get_file, page, reject};
use serde::{Deserialize, Serialize};
pub use undo::undo;
use yepiao_assembly::roll_import::typed;
use yepiao_election::roll::UnitAddress;
use yepiao_election::serial::Serial;
use yepiao_store::accounts::community;
use yepiao_store::base::file::File;
use yepiao_store::ids::{ClaimId, CommunityId, FileId};
use yepiao_store::owners::claim::{self, Basis, Claim, ClaimStatus, Decision, NewClaim};
use yepiao_store::{StoreError, TimeDelta, Timestamp};
use zeroize::Zeroizing;

use crate::accounts::audit;
use crate::accounts::events::{self, EventType};
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::base::submission_limits::Submitter;
use crate::base::{expiry, fields, token};
use crate::{Context, Error, Refusal, Result, StorageLocation};

/// The column that stores a claimant's encrypted personal data.
const PERSON_COLUMN: &str = "claims.person";
/// How long a decided claim is kept.
const RETENTION: TimeDelta = TimeDelta::days(expiry::CLAIM_RETENTION_DAYS);
/// Maximum number of undecided claims in one community ([`Submitter::may_submit`]). It is more than
/// the number of units sold per year in the largest community.
const MAX_PENDING_CLAIMS: i64 = 2000;
/// Maximum total size of the files of one community's undecided claims: about a thousand photos.
const MAX_PENDING_BYTES: i64 = 512 << 20;

/// The input for a new claim, not yet validated.
pub struct ClaimInput {
    /// The unit's address as the claimant entered it.
    pub unit: UnitAddress,
    /// The claimant's name, as written on the document.
    pub name: Zeroizing<String>,
    /// The claimant's phone number. Only a change of number needs one.
    pub phone: Option<Zeroizing<String>>,
    /// The legal basis of the claim.
    pub basis: Basis,
    /// Further remarks.
    pub note: Option<Zeroizing<String>>,
    /// Whether the claim only asks to change the phone number.
    pub is_phone_change: bool,
    /// A token that proves access to `phone`. It is ignored if expired or issued for another
    /// number.
    pub phone_pass: Option<Zeroizing<String>>,
    /// The claimant's owner token, which links the claim to their My Home page. An expired token is
    /// ignored.
    pub owner_pass: Zeroizing<String>,
}

/// A claim's personal data, which are stored encrypted.
#[derive(Serialize, Deserialize)]
pub struct PersonalData {
    /// The name as the claimant entered it.
    pub name: Zeroizing<String>,
    /// The number as dialled on the mainland, or empty if the claimant gave none.
    pub phone: Zeroizing<String>,
    /// Further remarks.
    #[serde(default)]
    pub note: Option<Zeroizing<String>>,
    /// The reply given to the claimant.
    #[serde(default)]
    pub answer: Option<Zeroizing<String>>,
    /// Whether the claimant entered a code that went to `phone`.
    #[serde(default)]
    pub is_phone_proven: bool,
}

impl PersonalData {
    fn unseal(ctx: &Context<'_>, claim: &Claim) -> Result<Option<Self>> {
        let is_expired = claim.erase_at.is_some_and(|end| end <= ctx.now);
        let Some(sealed) = claim.person.as_ref().filter(|_| !is_expired) else { return Ok(None) };
        Ok(Some(ctx.vault.open_json(StorageLocation(PERSON_COLUMN, &claim.id), sealed)?))
    }

    fn seal(&self, ctx: &mut Context<'_>, id: &ClaimId) -> Result<String> {
        Ok(ctx.vault.seal_json(ctx.rng, StorageLocation(PERSON_COLUMN, id), self)?)
    }

    /// Sets the reply to the claimant.
    fn with_answer(self, answer: &str) -> Result<Self, Refusal> {
        Ok(Self { answer: Some(Zeroizing::new(fields::text("answer", answer, 500)?)), ..self })
    }
}

/// Number and secret of a new claim. The secret is not stored and cannot be shown again.
pub struct ClaimCredentials {
    /// Public number, used to refer to the claim.
    pub number: Serial,
    /// Secret that gives access to the claim.
    pub secret: Zeroizing<String>,
}

/// Validates a unit address. Building, stairwell and room stay as entered, because only the roll
/// shows how to split them.
pub(crate) fn validate_unit(address: &UnitAddress) -> Result<UnitAddress, Refusal> {
    let part = |field, text: &str| {
        if fields::is_blank(text) { Ok(String::new()) } else { fields::line(field, text, 40) }
    };
    let UnitAddress { building, stair, room } = address;
    let unit = UnitAddress {
        building: part("unit/building", building)?,
        stair: part("unit/stair", stair)?,
        room: part("unit/room", room)?,
    };

    // An address with a building may have been picked from the roll, whatever its room is called.
    if unit.building.is_empty() {
        fields::check_one_flat("unit/room", &unit.room)?;
    }

    // Only a villa may have an empty room number.
    if typed::full_address(&unit).room.is_empty() {
        fields::line("unit/room", room, 40)?;
    }
    Ok(unit)
}

/// Returns the claimant's number, which is empty if they gave none. A change of number must name a
/// mobile, because its purpose is to receive codes.
fn validate_phone(input: &ClaimInput) -> Result<Zeroizing<String>, Refusal> {
    if input.is_phone_change {
        let typed = input.phone.as_deref().map_or("", String::as_str);
        return fields::phone(typed).map(Zeroizing::new);
    }
    Ok(fields::contact_phone(input.phone.as_ref())?.unwrap_or_default())
}

pub fn submit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    input: ClaimInput,
    submitter: Submitter,
) -> Result<ClaimCredentials> {
    let note = input.note.as_ref().filter(|note| !fields::is_blank(note));
    let unit = validate_unit(&input.unit);
    let note = note.map(|note| fields::text("note", note, 500).map(Zeroizing::new)).transpose();
    let name = fields::line("name", &input.name, 60).map(Zeroizing::new);
    let phone = validate_phone(&input);
    fields::accept_all!(unit, note, name, phone);

    let UnitAddress { building, stair, room } =
        super::rolls::normalize_address(ctx, community, &unit)?;
    let is_phone_proven =
        input.phone_pass.is_some_and(|secret| own::proves_phone(ctx, community, &secret, &phone));
    // An empty number gets a key too, which no code can match. Rows without a key are all decrypted
    // whenever somebody looks up their claims.
    let phone_key = own::digest_phone(ctx, community, &phone);
    let person = PersonalData { name, phone, note, answer: None, is_phone_proven };

    community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
    if !submitter.may_submit(claim::count_open_claims(ctx.conn, community)?, MAX_PENDING_CLAIMS) {
        return Err(Refusal::ClaimsFull.into());
    }

    let id = ctx.new_id();
    let person = person.seal(ctx, &id)?;
    let credentials =
        ClaimCredentials { number: Serial::random(ctx.rng), secret: token::generate(ctx.rng) };
    let row = NewClaim {
        community_id: community.to_owned(),
        version: 1,
        number: credentials.number.to_string(),
        secret_digest: token::sha256_hex(&credentials.secret),
        state: ClaimStatus::Open,
        building,
        stair,
        room,
        basis: input.basis,
        person: Some(person),
        created_at: ctx.now,
        phone_key: Some(phone_key),
        holder: own::find_pass_owner(ctx, community, &input.owner_pass)?.map(|owner| owner.holder),
        is_phone_change: input.is_phone_change,
        id,
    };

    claim::add(ctx.conn, &row)?;
    audit::record(ctx, community, None, audit::Action::ClaimMade, &row.id, &[])?;
    events::emit(ctx, community, EventType::RegistrationSubmitted, None, Some(&row.id));
    Ok(credentials)
}

/// The claim's personal data (`None` once erased) and its documents.
pub fn load_private_data(
    ctx: &mut Context<'_>,
    claim: &Claim,
) -> Result<(Option<PersonalData>, Vec<File>)> {
    Ok((PersonalData::unseal(ctx, claim)?, files::list(ctx, Owner(Kind::Claim, &claim.id))?))
}

/// Fails if the claim has already been decided.
fn check_undecided(claim: &Claim) -> Result<(), Refusal> {
    if claim.state == ClaimStatus::Open { Ok(()) } else { Err(Refusal::ClaimDecided) }
}

/// Makes the refusals of [`add_document`] that are known before the file is decoded.
pub fn check_accepts_document(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    check_undecided(claim)?;
    check_pending_bytes(ctx, claim, files::ASSUMED_PICTURE_BYTES)?;
    files::find_free_place(ctx, Owner(Kind::Claim, &claim.id))?;
    files::check_room(ctx, &claim.community_id, Kind::Claim)
}

fn check_pending_bytes(ctx: &mut Context<'_>, claim: &Claim, new_bytes: usize) -> Result<()> {
    let sizes = claim::undecided_file_sizes(ctx.conn, &claim.community_id)?;
    if sizes.into_iter().fold(i64::try_from(new_bytes)?, i64::saturating_add) > MAX_PENDING_BYTES {
        return Err(Refusal::ClaimFilesFull.into());
    }
    Ok(())
}

pub fn add_document(
    ctx: &mut Context<'_>,
    claim: &Claim,
    document: &SanitisedFile,
) -> Result<File> {
    if !claim::lock(ctx.conn, &claim.id)? {
        return Err(Refusal::ClaimDecided.into());
    }

    check_pending_bytes(ctx, claim, document.content().len())?;
    files::save(ctx, &claim.community_id, Owner(Kind::Claim, &claim.id), document, None)
}

pub fn remove_document(ctx: &mut Context<'_>, claim: &Claim, document: &FileId) -> Result<()> {
    if !claim::lock(ctx.conn, &claim.id)? {
        return Err(Refusal::ClaimDecided.into());
    }
    files::delete(ctx, Owner(Kind::Claim, &claim.id), document)
}

/// Withdraws a claim at the claimant's request and erases its personal data at once.
pub fn withdraw(ctx: &mut Context<'_>, claim: &Claim) -> Result<()> {
    let decision = Decision {
        state: ClaimStatus::Withdrawn,
        decided_at: ctx.now,
        reason: None,
        person: None,
        roll_id: None,
        erase_at: None,
    };
    check_undecided(claim)?;
    if !claim::decide(ctx.conn, &claim.id, claim.version, &decision)? {
        // The claim was changed concurrently: it was decided, or a document was added. A retry will
        // tell these cases apart.
        return Err(StoreError::Conflict.into());
    }

    erase(ctx, &claim.id)?;
    events::emit(ctx, &claim.community_id, EventType::RegistrationDecided, None, Some(&claim.id));
    audit::record(ctx, &claim.community_id, None, audit::Action::ClaimWithdrawn, &claim.id, &[])
}

/// Deletes a claim's personal data and documents.
pub(crate) fn erase(ctx: &mut Context<'_>, id: &ClaimId) -> Result<()> {
    files::delete_all(ctx, Owner(Kind::Claim, id))?;
    Ok(claim::erase(ctx.conn, id)?)
}

/// Postpones the erasure of a decided claim's personal data and documents.
pub(crate) fn postpone_erasure(
    ctx: &mut Context<'_>,
    id: &ClaimId,
    until: Timestamp,
) -> Result<()> {
    claim::postpone_erasure(ctx.conn, id, until)?;
    files::set_expiry(ctx, Owner(Kind::Claim, id), Some(until))
}
