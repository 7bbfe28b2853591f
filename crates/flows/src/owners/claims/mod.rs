//! Registration of owners (业主登记). A claim corrects the roll, enrols the owner's phone for voting,
//! or both. It enrols a phone if it has a [`Way`], and only that phone has its [key](keys).
//!
//! The public endpoints never read the roll, so neither a response nor its timing can reveal who is
//! on it. A claimant is identified by a code to the phone that they gave, by an owner's pass
//! ([`own`]), or by the secret that filing returns. Claims are decided manually. A claim that
//! corrects the roll creates a new version ([`confirm()`]) and never changes an existing one.
//!
//! Personal data is encrypted, and each access by staff is logged. A withdrawn claim is
//! erased at once. A decided claim is kept for a year, the period in which an owner can
//! challenge decisions based on this roll in court (建筑物区分所有权司法解释 12).

mod approval;
mod changes;
mod confirm;
pub mod keys;
mod late;
mod own;
pub mod photo;
mod review;
mod undo;

pub use approval::Approval;
pub(crate) use approval::find_approval_at;
pub use changes::{add_document, can_reopen, check_accepts_document, remove_document, withdraw};
pub(crate) use changes::{can_overrule, change_way, discard_abandoned, has_changed_roll, reopen};
pub use confirm::{DocumentData, RollChange};
pub(crate) use confirm::{confirm, confirm_listed};
pub(crate) use late::{LateClaim, raise_objection};
pub use own::{
    OwnClaim, Proof, find_by_secret, find_due_day, find_to_change, find_to_erase, issue_pass,
    list_own, send_code, to_due_day,
};
pub(crate) use own::{PHONE_CHANGE_DUE, find_earliest_due_day};
pub use review::{ClaimDetails, address, claimant_name, get, page};
pub(crate) use review::{get_details, get_file, reject, reject_late, save_late_decision};
pub(crate) use undo::undo;
use yepiao_assembly::roll_import::typed;
use yepiao_election::serial::Serial;
use yepiao_store::accounts::community;
use yepiao_store::base::file::File;
use yepiao_store::owners::claim::{self, Basis, Claim, ClaimStatus, NewClaim};
use yepiao_store::owners::enrolment::Way;
use yepiao_store::owners::identity_check;

use crate::accounts::events::{self, EventType};
use crate::accounts::prelude::*;
use crate::base::files::{self, Kind, Owner};
use crate::base::submission_limits::Submitter;
use crate::base::{expiry, token};
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::rolls::{self, official_totals};

/// The column that stores a claimant's encrypted personal data.
const PERSON_COLUMN: &str = "claims.person";
/// How long a decided claim is kept.
const RETENTION: TimeDelta = TimeDelta::days(expiry::CLAIM_RETENTION_DAYS);
/// Maximum number of undecided claims in one community ([`Submitter::may_submit`]), besides one for
/// each flat.
const MAX_PENDING_CLAIMS: i64 = 2000;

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
    /// How the claimant will prove who they are, if the claim is to enrol their phone.
    pub way: Option<Way>,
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
    /// The six digits that the claimant copies onto the note in their photo.
    #[serde(default)]
    pub code: Option<Zeroizing<String>>,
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
    fn with_answer(self, answer: Option<&str>) -> Result<Self, Refusal> {
        let answer = answer.map(|text| fields::text("answer", text, 500)).transpose()?;
        Ok(Self { answer: answer.map(Zeroizing::new), ..self })
    }
}

/// Number and secret of a new claim. The secret is not stored and cannot be shown again.
pub struct ClaimCredentials {
    /// Public number, used to refer to the claim.
    pub number: Serial,
    /// Secret that gives access to the claim.
    pub secret: Zeroizing<String>,
    /// Present if the claim enrols a phone, as is the code.
    pub key: Option<keys::Key>,
    pub code: Option<Zeroizing<String>>,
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

    let UnitAddress { building, stair, room } = rolls::normalize_address(ctx, community, &unit)?;
    let is_phone_proven =
        input.phone_pass.is_some_and(|secret| own::proves_phone(ctx, community, &secret, &phone));
    // An empty number gets a key too, which no code can match. Rows without a key are all decrypted
    // whenever somebody looks up their claims.
    let phone_key = own::digest_phone(ctx, community, &phone);
    let way = input.way.filter(|_| !input.is_phone_change);
    let code = way.map(|_| photo::generate_code(ctx));
    let person =
        PersonalData { name, phone, note, answer: None, is_phone_proven, code: code.clone() };

    community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
    let limit = MAX_PENDING_CLAIMS.saturating_add(count_flats(ctx, community)?);
    if !submitter.may_submit(claim::count_open_claims(ctx.conn, community)?, limit) {
        return Err(Refusal::ClaimsFull.into());
    }

    let id = ctx.new_id();
    let signed_in = own::find_pass_owner(ctx, community, &input.owner_pass)?;
    let credentials = ClaimCredentials {
        number: Serial::random(ctx.rng),
        secret: token::generate(ctx.rng),
        key: way.map(|_| keys::issue(ctx, &id, 0)).transpose()?,
        code,
    };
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
        person: Some(person.seal(ctx, &id)?),
        created_at: ctx.now,
        phone_key: Some(phone_key),
        holder: signed_in.as_ref().map(|owner| owner.holder.clone()),
        is_phone_change: input.is_phone_change,
        way,
        id,
    };
    claim::add(ctx.conn, &row)?;

    // A live check that this phone already has counts as the registration's first approval.
    if let Some(owner) = signed_in.filter(|_| way.is_some())
        && let Some(check) = &owner.check
        && owner.name == person.name
        && (&owner.unit.building, &owner.unit.stair, &owner.unit.room)
            == (&row.building, &row.stair, &row.room)
    {
        identity_check::set_claim(ctx.conn, check, &row.id)?;
    }

    audit::record(ctx, community, None, Action::ClaimMade, &row.id, &[])?;
    if way != Some(Way::Photo) {
        events::emit(ctx, community, EventType::RegistrationSubmitted, None, Some(&row.id));
    }
    Ok(credentials)
}

fn count_flats(ctx: &mut Context<'_>, community: &CommunityId) -> Result<i64> {
    let Some(version) = rolls::latest(ctx, community)? else { return Ok(0) };
    Ok(i64::try_from(official_totals::Size::of_version(&version)?.units)?)
}

/// Returns the flat and name as the claimant entered them, unless they have been erased.
pub(crate) fn find_identity(ctx: &Context<'_>, claim: &Claim) -> Result<Option<ClaimedIdentity>> {
    let person = PersonalData::unseal(ctx, claim)?;
    Ok(person.map(|person| ClaimedIdentity { unit: address(claim), name: person.name }))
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
