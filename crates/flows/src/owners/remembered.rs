//! Keeps owners signed in on a browser. Instead of a session table, a cookie holds one signed entry
//! per owner, which is checked against the newest roll on every use. An entry grants no access
//! until it is exchanged for a token.

use std::cmp::Reverse;

use yepiao_store::accounts::community;
use yepiao_store::owners::roll_contact;

use crate::base::prelude::*;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::codes::Purpose;
use crate::owners::pass::{self, Claims, IssuedPass, Owner};
use crate::owners::{identity_checks, phone_changes, rolls};
use crate::reactions;

/// How long a browser remembers an owner after the code. Using the cookie does not prolong that.
const REMEMBERED_FOR: TimeDelta = TimeDelta::days(180);
/// Maximum number of owners per cookie, enough for a family. Adding another evicts the oldest.
pub(crate) const MAX_OWNERS: usize = 4;
/// Browsers drop a cookie whose name and value exceed 4,096 bytes (RFC 6265, 6.1).
const MAX_COOKIE_LEN: usize = 4000;
/// Separates the entries of a cookie. Tokens never contain this character.
pub const SEPARATOR: &str = "~";

/// One owner in the cookie.
#[derive(Serialize, Deserialize)]
struct SignIn {
    claims: Claims,
    at: Timestamp,
}

/// Why a remembered owner has to enter a code again.
pub enum End {
    /// The staff changed the number at this time, even if they changed it back.
    NumberChanged(Timestamp),
    /// The newest roll no longer has this owner for the flat.
    RollChanged,
    SignedOut,
}

/// The owners in a cookie, most recently added first.
#[derive(Default)]
pub struct Resumed {
    pub passes: Vec<IssuedPass>,
    pub ended: Vec<(Owner, End)>,
}

/// The cookie to set in the browser. It is already expired if it contains no owners.
#[derive(Default)]
pub struct NewCookie {
    /// A name suffix that distinguishes cookies of the same kind.
    pub name_end: String,
    pub value: Zeroizing<String>,
    pub until: Timestamp,
}

fn cookie_scope(community: &CommunityId) -> String {
    format!("cookie|{community}")
}

/// Derives the id by which a browser refers to a remembered owner. It is not secret or stored.
pub fn derive_id(ctx: &Context<'_>, community: &CommunityId, owner: &Owner) -> String {
    ctx.vault
        .keyed_digest("remembered_owner", &[community, &owner.code_subject()])
        .chars()
        .take(16)
        .collect()
}

/// Parses a cookie, skipping entries that are forged, expired or from another community.
fn read_cookie(ctx: &Context<'_>, community: &CommunityId, cookie: &str) -> Vec<SignIn> {
    let scope = cookie_scope(community);
    cookie
        .split(SEPARATOR)
        .take(MAX_OWNERS)
        .filter_map(|entry| pass::read_pass(ctx, &scope, entry).ok())
        .collect()
}

fn write_cookie(
    ctx: &Context<'_>,
    community: &CommunityId,
    mut sign_ins: Vec<SignIn>,
) -> Result<NewCookie> {
    sign_ins.sort_by_key(|sign_in| Reverse(sign_in.at));

    let mut cookie = NewCookie::default();
    for sign_in in sign_ins.iter().take(MAX_OWNERS) {
        let until = sign_in.at + REMEMBERED_FOR;
        let entry = pass::write_pass(ctx, &cookie_scope(community), sign_in, until)?;
        if cookie.value.len().saturating_add(entry.len()) >= MAX_COOKIE_LEN {
            break;
        }
        if !cookie.value.is_empty() {
            cookie.value.push_str(SEPARATOR);
        }
        cookie.value.push_str(&entry);
        cookie.until = cookie.until.max(until);
    }
    Ok(cookie)
}

fn find_end_reason(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    SignIn { claims, at }: &SignIn,
) -> Result<Option<End>> {
    if !claims.owner.is_on_roll(ctx, community)? {
        return Ok(Some(End::RollChanged));
    }
    if claims.is_current(ctx, community)? {
        return Ok(None);
    }
    if claims.owner.check.is_some() {
        return Ok(Some(End::SignedOut));
    }

    let own_change = phone_changes::find_last_change(ctx, community, &claims.owner.holder)?;
    let phone_holder = claims.owner.phone_holder();
    let change = own_change.max(phone_changes::find_last_change(ctx, community, phone_holder)?);
    Ok(Some(change.filter(|change| change >= at).map_or(End::SignedOut, End::NumberChanged)))
}

/// Adds the owner who has just been identified to a cookie, and drops the sign-ins that have ended.
/// A former owner is not added.
pub fn remember(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookie: &str,
    issued: &IssuedPass,
) -> Result<NewCookie> {
    let mut sign_ins = read_cookie(ctx, community, cookie);
    sign_ins.insert(0, SignIn { claims: issued.claims.clone(), at: ctx.now });
    // Prefer an in-person check to a newer SMS sign-in, because only a check unlocks the ballot.
    sign_ins.sort_by_key(|sign_in| sign_in.claims.owner.check.is_none());

    let mut active: Vec<SignIn> = Vec::new();
    for sign_in in sign_ins {
        let subject = sign_in.claims.owner.code_subject();
        let is_duplicate = active.iter().any(|kept| kept.claims.owner.code_subject() == subject);
        if !is_duplicate && find_end_reason(ctx, community, &sign_in)?.is_none() {
            active.push(sign_in);
        }
    }
    write_cookie(ctx, community, active)
}

/// Exchanges a cookie for tokens. This writes nothing, so an owner's visits leave no trace.
pub fn resume(ctx: &mut Context<'_>, community: &CommunityId, cookie: &str) -> Result<Resumed> {
    pass::check_community_exists(ctx, community)?;

    let mut resumed = Resumed::default();
    for sign_in in read_cookie(ctx, community, cookie) {
        match find_end_reason(ctx, community, &sign_in)? {
            None => resumed
                .passes
                .push(sign_in.claims.into_pass(ctx, &pass::remembered_scope(community))?),
            Some(end) => resumed.ended.push((sign_in.claims.owner, end)),
        }
    }
    Ok(resumed)
}

/// The number that gets this person's codes, if the cookie remembers a sign-in with that number.
pub(super) fn find_phone(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookie: &str,
    identity: &ClaimedIdentity,
) -> Result<Option<Zeroizing<String>>> {
    let sign_ins = read_cookie(ctx, community, cookie);
    if sign_ins.is_empty() {
        return Ok(None);
    }
    let Some((owner, phone)) = identity.find_on_roll(ctx, community, Purpose::Owner)? else {
        return Ok(None);
    };

    for sign_in in &sign_ins {
        let known = &sign_in.claims.owner;
        let is_same = known.check.is_none()
            && known.code_subject() == owner.code_subject()
            && known.phone_holder() == owner.phone_holder();
        if is_same && find_end_reason(ctx, community, sign_in)?.is_none() {
            return Ok(phone);
        }
    }

    Ok(None)
}

/// Returns the device id from this owner's earlier check in the browser, even if it has ended.
pub(super) fn find_checked_device(
    ctx: &Context<'_>,
    community: &CommunityId,
    cookie: &str,
    owner: &Owner,
) -> Option<IdentityCheckId> {
    read_cookie(ctx, community, cookie)
        .iter()
        .map(|sign_in| &sign_in.claims.owner)
        // Adding an ID number to the roll changes the holder's key.
        .filter(|known| {
            known.holder == owner.holder || (known.unit == owner.unit && known.name == owner.name)
        })
        .find_map(Owner::checked_device)
        .cloned()
}

/// Removes the owner with this id from a cookie, or all owners if `id` is `None`.
pub fn forget(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cookie: &str,
    id: Option<&str>,
) -> Result<NewCookie> {
    pass::check_community_exists(ctx, community)?;
    let mut sign_ins = read_cookie(ctx, community, cookie);
    sign_ins.retain(|sign_in| {
        id.is_some_and(|id| derive_id(ctx, community, &sign_in.claims.owner) != id)
    });
    write_cookie(ctx, community, sign_ins)
}

/// Ends the owner's in-person check and all sign-ins made with their number. This requires a fresh
/// pass, so that someone who finds a signed-in phone cannot lock the owner out.
pub fn sign_out_everywhere(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pass: &str,
) -> Result<()> {
    let owner = pass::authenticate(ctx, community, pass)?;
    // Without the lock, a concurrent roll change could overwrite the incremented version.
    community::lock(ctx.conn, community)?;
    // Staff may have replaced the number with an initiator's before the lock was taken.
    pass::authenticate(ctx, community, pass)?;

    // A witness must not be able to lock an initiator out of a petition.
    if owner.check.is_none()
        && let Some(phone) = rolls::find_sms_number(ctx, community, owner.phone_holder())?
    {
        reactions::after_signed_out_everywhere(ctx, community, &phone)?;
    }

    identity_checks::sign_out(ctx, community, &owner)?;
    Ok(roll_contact::increment_number_version(ctx.conn, community, owner.phone_holder())?)
}
