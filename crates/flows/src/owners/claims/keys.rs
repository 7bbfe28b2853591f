//! A registration's key, which only the enrolled phone holds.
//!
//! People post receipts in group chats, so a receipt only shows the status. With the handwritten
//! code, it also moves the registration to another phone, which makes the old key useless.

use subtle::ConstantTimeEq as _;
use yepiao_assembly::roll_import::typed;
use yepiao_store::accounts::community;
use yepiao_store::owners::claim::{self, Claim, ClaimStatus};
use yepiao_store::owners::{check_request, enrolment, identity_check};

use crate::accounts::prelude::*;
use crate::owners::claims::{PersonalData, Proof, own};
use crate::owners::pass;
use crate::owners::remembered::{MAX_OWNERS, NewCookie, SEPARATOR};

const SCOPE: &str = "registration_key";
/// Browsers keep a cookie for at most 400 days. That covers the wait for a review and the approval.
const KEY_TTL: TimeDelta = TimeDelta::days(400);
/// A browser may still have the keys of registrations that were withdrawn.
const MAX_KEYS_READ: usize = 20;
const MAX_WRONG_CODES: i64 = 5;

pub struct Key {
    pub claim: ClaimId,
    pub secret: Zeroizing<String>,
    until: Timestamp,
}

impl Key {
    /// Each registration has its own cookie, so that setting one needs no access to the others.
    pub fn to_cookie(&self) -> NewCookie {
        NewCookie { value: self.secret.clone(), until: self.until, ..expire_cookie(&self.claim) }
    }
}

pub fn expire_cookie(claim: &ClaimId) -> NewCookie {
    NewCookie { name_end: format!("_{claim}"), ..NewCookie::default() }
}

pub(super) fn issue(ctx: &Context<'_>, claim: &ClaimId, moves: i64) -> Result<Key> {
    let until = ctx.now + KEY_TTL;
    let secret = pass::write_pass(ctx, SCOPE, &(claim, moves), until)?;
    Ok(Key { claim: claim.clone(), secret, until })
}

/// Returns a key's registration, and its count of moves when the key was issued.
fn parse(ctx: &Context<'_>, key: &str) -> Option<(ClaimId, i64)> {
    pass::read_pass(ctx, SCOPE, key).ok()
}

/// Returns what this text proves about a claim, if it is one of its keys.
pub(super) fn check(ctx: &mut Context<'_>, claim: &ClaimId, key: &str) -> Result<Option<Proof>> {
    let Some((_, moves)) = parse(ctx, key).filter(|(id, _)| id == claim) else { return Ok(None) };
    let is_current = enrolment::get(ctx.conn, claim)?.moves == moves;
    Ok(Some(if is_current { Proof::Key } else { Proof::OldKey }))
}

/// A registration whose key a phone holds, or held until it moved.
pub struct HeldRegistration {
    pub claim: Claim,
    pub key: Zeroizing<String>,
    pub proof: Proof,
}

/// Returns `None` if the text is not the key of a registration that this community still has.
pub(crate) fn find(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    key: &str,
) -> Result<Option<HeldRegistration>> {
    let Some((id, _)) = parse(ctx, key) else { return Ok(None) };
    let claim = claim::by_id(ctx.conn, community, &id)?;
    let Some(claim) = claim.filter(|claim| claim.state != ClaimStatus::Withdrawn) else {
        return Ok(None);
    };

    let proof = check(ctx, &id, key)?;
    Ok(proof.map(|proof| HeldRegistration { claim, key: Zeroizing::new(key.to_owned()), proof }))
}

/// Returns the registration that this key enrols.
pub fn find_claim(ctx: &mut Context<'_>, community: &CommunityId, key: &str) -> Result<Claim> {
    let held = find(ctx, community, key)?.ok_or(Refusal::ClaimUnknown)?;
    held.proof.require_key()?;
    Ok(held.claim)
}

/// Like [`find_claim`], for routes that name the registration by its number.
pub fn find_by_number(ctx: &mut Context<'_>, number: &str, key: &str) -> Result<Claim> {
    let (claim, proof) = own::find_by_secret(ctx, number, key)?;
    proof.require_key()?;
    Ok(claim)
}

/// Lists the newest registrations in a browser's cookies, newest first.
pub fn list_in_cookies(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookies: &str,
) -> Result<Vec<HeldRegistration>> {
    pass::check_community_exists(ctx, community)?;
    let mut keys: Vec<(ClaimId, &str)> =
        cookies.split(SEPARATOR).filter_map(|key| Some((parse(ctx, key)?.0, key))).collect();
    keys.sort_unstable();

    let mut held = Vec::new();
    for (_, key) in keys.into_iter().rev().take(MAX_KEYS_READ) {
        held.extend(find(ctx, community, key)?);
    }
    held.truncate(MAX_OWNERS);
    Ok(held)
}

/// Moves a registration to the caller's phone. A wrong code is refused inside `Ok`, so that the
/// transaction commits and the attempt is counted.
pub fn move_here(ctx: &mut Context<'_>, claim: &Claim, code: &str) -> Result<Result<Key, Refusal>> {
    let expected = PersonalData::unseal(ctx, claim)?.and_then(|person| person.code);
    let expected = expected.ok_or(Refusal::ClaimDecided)?;

    community::lock(ctx.conn, &claim.community_id)?;
    if !enrolment::count_attempt(ctx.conn, &claim.id, MAX_WRONG_CODES)? {
        return Ok(Err(Refusal::MoveLocked));
    }
    let digits: String = typed::half_width(code).chars().filter(char::is_ascii_digit).collect();
    if !bool::from(digits.as_bytes().ct_eq(expected.as_bytes())) {
        return Ok(Err(Refusal::MoveCodeWrong));
    }

    enrolment::record_move(ctx.conn, &claim.id)?;
    check_request::delete_by_claim(ctx.conn, &claim.id)?;
    for row in identity_check::list_by_claims(ctx.conn, &[&claim.id])? {
        identity_check::record_move(ctx.conn, &row.id)?;
    }
    audit::record(ctx, &claim.community_id, None, Action::ClaimMoved, &claim.id, &[])?;

    let moves = enrolment::get(ctx.conn, &claim.id)?.moves;
    issue(ctx, &claim.id, moves).map(Ok)
}
