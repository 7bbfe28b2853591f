//! Lets claimants look up their claims, either on My Home or with a code sent to the phone number
//! that they gave. Neither method searches the roll's flats.

use std::net::IpAddr;

use jiff::civil::DateTime;
use yepiao_assembly::roll_import::typed;
use yepiao_assembly::spelling::name;
use yepiao_election::serial::Serial;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus, Holders};
use yepiao_store::owners::enrolment;

use crate::base::prelude::*;
use crate::base::token;
use crate::owners::claims::{PersonalData, keys};
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};
use crate::owners::pass::{self, Owner, PASS_TTL};
use crate::owners::rolls;

/// Staff have three days to answer a request to change a phone number.
pub(crate) const PHONE_CHANGE_DUE: TimeDelta = TimeDelta::days(3);
/// Maximum number of claims listed for one person. The limit is needed because a stranger can file
/// many claims with someone else's phone number.
const MAX_LISTED: u8 = 50;

/// A claim with the staff's answer.
pub struct OwnClaim {
    pub claim: Claim,
    pub was_signed_in: bool,
    pub answer: Option<Zeroizing<String>>,
}

/// The token and claims returned after a visitor verifies their phone number.
pub struct PhonePass {
    pub secret: Zeroizing<String>,
    /// The claims that were filed with this phone, newest first.
    pub claims: Vec<OwnClaim>,
}

pub(super) fn digest_phone(ctx: &Context<'_>, community: &CommunityId, phone: &str) -> String {
    ctx.vault.keyed_digest("claim_phone", &[community, phone])
}

fn phone_pass_scope(community: &CommunityId) -> String {
    format!("claims|{community}")
}

/// Whether `secret` is an unexpired token for this phone number.
pub(super) fn proves_phone(
    ctx: &Context<'_>,
    community: &CommunityId,
    secret: &str,
    phone: &str,
) -> bool {
    pass::read_pass::<String>(ctx, &phone_pass_scope(community), secret)
        .is_ok_and(|key| key == digest_phone(ctx, community, phone))
}

/// Returns the owner that a token identifies, or `None` if the token is invalid or expired.
pub(super) fn find_pass_owner(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    secret: &str,
) -> Result<Option<Owner>> {
    match pass::authenticate_remembered(ctx, community, secret) {
        Ok(owner) => Ok(Some(owner)),
        Err(Error::Refused(_)) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Sends a code to the number that a visitor entered, whether or not any claim uses it.
pub fn send_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    phone: &str,
    address: Option<IpAddr>,
) -> Result<SentCode> {
    let phone = Zeroizing::new(fields::phone(phone)?);
    let scope = CodeScope {
        community,
        purpose: Purpose::Owner,
        subject: &digest_phone(ctx, community, &phone),
    };
    codes::send_to_typed_number(ctx, scope, &phone, address).map_err(|error| match error {
        // The original error message refers to petitions.
        Error::Refused(Refusal::TypedCodesSpent { .. }) => Refusal::ClaimCodesSpent.into(),
        other => other,
    })
}

/// Checks the code. A refusal is returned inside `Ok`, so that the transaction commits and the
/// attempt is counted.
pub fn issue_pass(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    phone: &str,
    challenge: &str,
    code: &str,
) -> Result<Result<PhonePass, Refusal>> {
    let phone = Zeroizing::new(fields::phone(phone)?);
    let key = digest_phone(ctx, community, &phone);
    let scope = CodeScope { community, purpose: Purpose::Owner, subject: &key };
    if let Err(refusal) = codes::check_sent_to(ctx, scope, Some(&phone), challenge, code)? {
        return Ok(Err(refusal));
    }

    let mut rows = claim::list_by_phone(ctx.conn, community, &key, MAX_LISTED.into())?;
    rows.extend(claim::list_without_phone_key(ctx.conn, community)?);
    let claims = select_own(ctx, rows, |_, person| person.phone == phone)?;

    let secret = pass::write_pass(ctx, &phone_pass_scope(community), &key, ctx.now + PASS_TTL)?;
    Ok(Ok(PhonePass { secret, claims }))
}

/// The owner's claims, newest first.
pub fn list_own(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<Vec<OwnClaim>> {
    let phone = rolls::find_sms_number(ctx, community, owner.phone_holder())?;
    let mut rows = claim::list_by_holder(ctx.conn, community, &owner.holder, MAX_LISTED.into())?;
    if let Some(phone) = &phone {
        let key = digest_phone(ctx, community, phone);
        rows.extend(claim::list_by_phone(ctx.conn, community, &key, MAX_LISTED.into())?);
    }
    select_own(ctx, rows, |holder, person| belongs_to(holder, person, owner, phone.as_ref()))
}

/// Whether a claim belongs to this owner. Families and agents share phone numbers, so the name must
/// match too. An owner who signed in with a co-owner's phone sees only the claims filed with that
/// phone.
fn belongs_to(
    holder: Option<&OwnerId>,
    person: &PersonalData,
    owner: &Owner,
    phone: Option<&Zeroizing<String>>,
) -> bool {
    let is_same_phone = phone == Some(&person.phone);
    let Some(holder) = holder else {
        return is_same_phone
            && name::is_same(&typed::name(&person.name), &typed::name(&owner.name));
    };
    *holder == owner.holder && (owner.phone_lender.is_none() || is_same_phone)
}

/// Loads the claims whose holder key and personal data satisfy `is_own`, newest first.
fn select_own(
    ctx: &mut Context<'_>,
    holders: Holders,
    is_own: impl Fn(Option<&OwnerId>, &PersonalData) -> bool,
) -> Result<Vec<OwnClaim>> {
    let holders: BTreeMap<ClaimId, Option<OwnerId>> = holders.into_iter().collect();
    let ids: Vec<&ClaimId> = holders.keys().collect();
    let mut rows = claim::by_ids(ctx.conn, &ids)?;
    rows.sort_by(|one, other| other.id.cmp(&one.id));

    let mut claims = Vec::new();
    for claim in rows {
        let holder = holders.get(&claim.id).and_then(Option::as_ref);
        if let Some(person) =
            PersonalData::unseal(ctx, &claim)?.filter(|person| is_own(holder, person))
        {
            claims.push(OwnClaim { claim, answer: person.answer, was_signed_in: holder.is_some() });
        }
    }

    claims.truncate(MAX_LISTED.into());
    Ok(claims)
}

/// How a caller has shown that a claim is theirs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Proof {
    /// The secret on the receipt.
    Receipt,
    /// The key of the enrolled phone.
    Key,
    /// The key of a phone from which the registration has moved.
    OldKey,
    /// A token for the claim's phone number.
    PhonePass,
    OwnerPass,
}

impl Proof {
    pub(super) const fn require_key(self) -> Result<(), Refusal> {
        match self {
            Self::Key => Ok(()),
            Self::OldKey => Err(Refusal::RegistrationMoved),
            Self::Receipt | Self::PhonePass | Self::OwnerPass => {
                Err(Refusal::RegistrationKeyNeeded)
            }
        }
    }
}

/// Returns the claim with this number. A wrong secret gives the same error as an unknown number.
pub fn find_by_secret(ctx: &mut Context<'_>, number: &str, secret: &str) -> Result<(Claim, Proof)> {
    let number = Serial::parse(number).map_err(|_| Refusal::ClaimUnknown)?.to_string();
    let claim = claim::by_number(ctx.conn, &number)?.ok_or(Refusal::ClaimUnknown)?;
    if claim::has_secret(ctx.conn, &claim.id, &token::sha256_hex(secret))? {
        return Ok((claim, Proof::Receipt));
    }
    if let Some(proof) = keys::check(ctx, &claim.id, secret)? {
        return Ok((claim, proof));
    }

    let person = PersonalData::unseal(ctx, &claim)?.ok_or(Refusal::ClaimUnknown)?;
    if proves_phone(ctx, &claim.community_id, secret, &person.phone) {
        return Ok((claim, Proof::PhonePass));
    }

    let owner = find_pass_owner(ctx, &claim.community_id, secret)?.ok_or(Refusal::ClaimUnknown)?;
    let phone = rolls::find_sms_number(ctx, &claim.community_id, owner.phone_holder())?;
    let holder = claim::find_holder(ctx.conn, &claim.id)?;
    if belongs_to(holder.as_ref(), &person, &owner, phone.as_ref()) {
        Ok((claim, Proof::OwnerPass))
    } else {
        Err(Refusal::ClaimUnknown.into())
    }
}

/// Like [`find_by_secret`], for changing the claim. One that enrols a phone needs its key.
pub fn find_to_change(ctx: &mut Context<'_>, number: &str, secret: &str) -> Result<(Claim, Proof)> {
    let (claim, proof) = find_by_secret(ctx, number, secret)?;
    if enrolment::get(ctx.conn, &claim.id)?.way.is_some() {
        proof.require_key()?;
    }
    Ok((claim, proof))
}

/// Like [`find_to_change`], for erasing the claim or a document. Owner tokens are rejected, because
/// the chair or anyone holding a signed-in phone could obtain one.
pub fn find_to_erase(ctx: &mut Context<'_>, number: &str, secret: &str) -> Result<Claim> {
    match find_to_change(ctx, number, secret)? {
        (_, Proof::OwnerPass) => Err(Refusal::OwnerCodeNeeded.into()),
        (claim, _) => Ok(claim),
    }
}

/// Returns the deadline for answering a phone number change requested at `filed_at`.
pub fn to_due_day(filed_at: Timestamp) -> Option<Date> {
    (filed_at + PHONE_CHANGE_DUE).to_beijing().map(DateTime::date)
}

/// Returns the deadline for answering a claim. Only pending phone number changes have one.
pub fn find_due_day(claim: &Claim) -> Option<Date> {
    to_due_day(claim.created_at)
        .filter(|_| claim.is_phone_change && claim.state == ClaimStatus::Open)
}

/// Returns the earliest deadline among a community's pending phone number changes.
pub(crate) fn find_earliest_due_day(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<Date>> {
    Ok(claim::find_oldest_open_phone_change(ctx.conn, community)?.and_then(to_due_day))
}
