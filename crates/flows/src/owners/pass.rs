//! Owner tokens (passes), which let owners sign in without an account.
//!
//! An owner enters their flat, their name and a code sent to their number on the roll. No response
//! reveals whether someone is on the roll until the code is entered. Changing the owner's number
//! invalidates the token. A browser that remembers the owner ([`super::remembered`]) gets tokens
//! with fewer permissions.
//!
//! For an hour, an [in-person check](super::identity_checks) counts as much as a code. A witness
//! could confirm their own phone, so a check never undoes what was done on another device.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::de::DeserializeOwned;
use subtle::ConstantTimeEq as _;
use yepiao_store::accounts::community;

use crate::base::prelude::*;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::codes::{self, CodeScope, Purpose, Requester, SentCode};
use crate::owners::{identity_checks, phone_changes, remembered, rolls};

/// How long a pass is valid: an hour, enough to read a draft and to comment on it.
pub(crate) const PASS_TTL: TimeDelta = TimeDelta::hours(1);

/// An owner who has entered a code, or was checked in person.
#[derive(Clone, Serialize, Deserialize)]
pub struct Owner {
    /// The right holder's lookup key.
    pub(crate) holder: OwnerId,
    /// The flat that the owner named, as the roll spells it.
    pub unit: UnitAddress,
    /// The name as it appears on the roll.
    pub name: Zeroizing<String>,
    /// The key of the co-owner who received the code, if this owner has no phone number. Such a
    /// sign-in is valid only for the shared flat.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) phone_lender: Option<OwnerId>,
    /// The id of the in-person check that identified the owner instead of a code.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) check: Option<IdentityCheckId>,
    /// The id of the owner's first check in this browser, if `check` is a later one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) device: Option<IdentityCheckId>,
    /// The check's count of moves to another phone. A move signs out the passes that have fewer.
    #[serde(default)]
    pub(crate) moves: i64,
    /// Whether the token was issued from the cookie. This is derived from the token's scope, so
    /// that older releases cannot mistake it for a token issued for a code.
    #[serde(skip)]
    pub(crate) is_remembered: bool,
}

impl Owner {
    pub(super) fn new(holder: OwnerId, unit: UnitAddress, name: &str) -> Self {
        Self {
            holder,
            unit,
            name: Zeroizing::new(name.to_owned()),
            phone_lender: None,
            check: None,
            device: None,
            moves: 0,
            is_remembered: false,
        }
    }

    /// The key of the right holder whose number got the code.
    pub(crate) fn phone_holder(&self) -> &OwnerId {
        self.phone_lender.as_ref().unwrap_or(&self.holder)
    }

    /// Identifies the browser in which the owner was checked. It stays the same when they are
    /// checked again there. Returns `None` if they signed in with a code.
    pub(crate) fn checked_device(&self) -> Option<&IdentityCheckId> {
        self.device.as_ref().or(self.check.as_ref())
    }

    /// Whether this sign-in may undo an act. `device` is the [`Self::checked_device`] of that act.
    pub(crate) fn may_undo(&self, device: Option<&IdentityCheckId>) -> bool {
        self.check.is_none() || self.checked_device() == device
    }

    /// Identifies the owner and the flat, regardless of how the visitor spelled them.
    pub(crate) fn code_subject(&self) -> String {
        format!("{}|{}", self.unit.sort_key(), self.holder)
    }

    /// Returns a counter that increases when the owner's or the lending co-owner's number changes.
    fn find_number_version(&self, ctx: &mut Context<'_>, community: &CommunityId) -> Result<i64> {
        let own = phone_changes::find_number_version(ctx, community, &self.holder)?;
        let Some(lender) = &self.phone_lender else { return Ok(own) };
        Ok(own.saturating_add(phone_changes::find_number_version(ctx, community, lender)?))
    }

    /// Whether the newest roll lists this owner for the flat, along with any co-owner whose phone
    /// they used.
    pub fn is_on_roll(&self, ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
        Ok(self.find_current_key(ctx, community)?.is_some())
    }

    /// The key that this owner has, or had, without an ID number.
    pub(super) fn derive_name_key(&self, ctx: &Context<'_>, community: &CommunityId) -> OwnerId {
        let UnitAddress { building, stair, room } = &self.unit;
        ctx.vault.holder_key_by_name(community, [building, stair, room], &self.name)
    }

    /// Returns the owner's key on the newest roll, if it lists them for the flat.
    fn find_current_key(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
    ) -> Result<Option<OwnerId>> {
        let unit = rolls::version::find_typed_unit(ctx, community, &self.unit)?;
        Ok(unit.and_then(|unit| self.find_key_in(ctx, community, &unit)))
    }

    /// Returns the key under which this version of their flat lists the owner.
    pub(super) fn find_key_in(
        &self,
        ctx: &Context<'_>,
        community: &CommunityId,
        unit: &rolls::Unit,
    ) -> Option<OwnerId> {
        let holders = unit.list_holder_keys(ctx.vault, community);
        if holders.contains(&self.holder) {
            let has_lender = self.phone_lender.iter().all(|lender| holders.contains(lender));
            return has_lender.then(|| self.holder.clone());
        }

        // Adding an ID number changes the key, but not the flat and name that a witness checked.
        if self.check.is_none() || self.holder != self.derive_name_key(ctx, community) {
            return None;
        }
        let listed = unit.content.owners.iter().find(|owner| owner.name == *self.name);
        listed.map(|owner| owner.key(ctx.vault, community, &unit.address))
    }
}

/// The payload of an owner token.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Claims {
    #[serde(flatten)]
    pub(super) owner: Owner,
    /// Counts the owner's phone number changes and global sign-outs. It defaults to 0 for tokens
    /// from older releases, which had no such counter.
    #[serde(default)]
    number_version: i64,
}

impl Claims {
    /// Whether the owner's check is still valid or, after a code, their number is unchanged.
    pub(super) fn is_current(
        &self,
        ctx: &mut Context<'_>,
        community: &CommunityId,
    ) -> Result<bool> {
        if self.owner.check.is_some() {
            let check = identity_checks::find_for_sign_in(ctx, community, &self.owner)?;
            return Ok(
                check.is_some_and(|check| check.is_valid() && check.row.moves == self.owner.moves)
            );
        }
        Ok(self.owner.find_number_version(ctx, community)? == self.number_version)
    }

    /// Issues a token that is valid for an hour.
    pub(super) fn into_pass(self, ctx: &Context<'_>, scope: &str) -> Result<IssuedPass> {
        let until = ctx.now + PASS_TTL;
        Ok(IssuedPass { secret: write_pass(ctx, scope, &self, until)?, until, claims: self })
    }
}

pub struct IssuedPass {
    pub secret: Zeroizing<String>,
    pub until: Timestamp,
    pub(super) claims: Claims,
}

impl IssuedPass {
    pub const fn owner(&self) -> &Owner {
        &self.claims.owner
    }
}

pub(super) fn remembered_scope(community: &CommunityId) -> String {
    format!("remembered|{community}")
}

/// Checks that the community exists. Rehearsals count, because owners sign in on their poll page.
pub(super) fn check_community_exists(ctx: &mut Context<'_>, id: &CommunityId) -> Result<()> {
    community::by_id(ctx.conn, id)?.map(drop).ok_or(Error::NotFound)
}

/// The outcome of an owner's request for a code.
pub struct RequestedCode {
    pub sent: SentCode,
    /// Set if the browser remembers the owner, and no code was sent because of the phone's limits.
    pub limited_until: Option<Timestamp>,
}

/// Sends a code to the owner's phone, if the roll has one. With the `challenge` of an earlier
/// request, sends its second code. `cookie` lists the owners whom the browser remembers.
pub fn send_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    identity: &ClaimedIdentity,
    challenge: Option<&str>,
    cookie: &str,
) -> Result<RequestedCode> {
    check_community_exists(ctx, community)?;
    let identity = identity.validate()?;
    let scope =
        CodeScope { community, purpose: Purpose::Owner, subject: &identity.subject(community) };

    if let Some(phone) = remembered::find_phone(ctx, community, cookie, &identity)? {
        let limited_until = codes::remembered::find_limit_end(ctx, &phone)?;
        // A code without a phone can never be entered, so requests over the limit allow no guesses.
        let has_room = limited_until.is_none() && codes::remembered::has_budget(ctx, scope)?;
        let phone = has_room.then_some(phone.as_str());
        let sent = codes::send_or_resend(ctx, scope, challenge, phone, Requester::RememberedOwner)?;
        return Ok(RequestedCode { sent, limited_until });
    }

    let phone = identity.reserve_phone(ctx, scope)?;
    let phone = phone.as_deref().map(String::as_str);
    let sent = codes::send_or_resend(ctx, scope, challenge, phone, Requester::Visitor)?;

    Ok(RequestedCode { sent, limited_until: None })
}

/// Checks the code, and returns a pass. A refusal is returned inside `Ok`, so that the transaction
/// commits and the attempt is counted.
pub fn issue_pass(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    identity: &ClaimedIdentity,
    challenge: &str,
    code: &str,
) -> Result<Result<IssuedPass, Refusal>> {
    check_community_exists(ctx, community)?;
    let identity = identity.validate()?;
    let scope =
        CodeScope { community, purpose: Purpose::Owner, subject: &identity.subject(community) };
    let (owner, phone) = match identity.check_code(ctx, scope, challenge, code)? {
        Ok(found) => found,
        Err(refusal) => return Ok(Err(refusal)),
    };

    let number_version = owner.find_number_version(ctx, community)?;
    // On PostgreSQL, a number change can commit between two statements. Check the number again to
    // make sure that the version belongs to it.
    if rolls::find_sms_number(ctx, community, owner.phone_holder())? != Some(phone) {
        return Ok(Err(Refusal::CodeWorthless));
    }

    Ok(Ok(Claims { owner, number_version }.into_pass(ctx, community)?))
}

/// Returns a fresh pass for an owner who was checked in person. Its hour begins with the check, so
/// collecting it again does not extend it.
pub(super) fn issue_checked_pass(
    ctx: &Context<'_>,
    community: &CommunityId,
    owner: Owner,
    checked_at: Timestamp,
) -> Result<IssuedPass> {
    let claims = Claims { owner, number_version: 0 };
    let until = checked_at + PASS_TTL;

    Ok(IssuedPass { secret: write_pass(ctx, community, &claims, until)?, until, claims })
}

/// Returns a pass that never counts as fresh, for an owner whose registration was approved.
pub(crate) fn issue_remembered_pass(
    ctx: &Context<'_>,
    community: &CommunityId,
    owner: Owner,
) -> Result<IssuedPass> {
    Claims { owner, number_version: 0 }.into_pass(ctx, &remembered_scope(community))
}

/// Returns a pass without a code. Only the demo may call this.
pub fn issue_demo_pass(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    identity: &ClaimedIdentity,
) -> Result<IssuedPass> {
    check_community_exists(ctx, community)?;
    let found = identity.validate()?.find_on_roll(ctx, community, Purpose::Owner)?;
    let (owner, _) = found.ok_or(Error::NotFound)?;
    let number_version = owner.find_number_version(ctx, community)?;

    Claims { owner, number_version }.into_pass(ctx, community)
}

/// Returns the owner who has entered a code or been checked in person within the hour.
pub fn authenticate(ctx: &mut Context<'_>, community: &CommunityId, pass: &str) -> Result<Owner> {
    let owner = authenticate_remembered(ctx, community, pass)?;
    if owner.is_remembered { Err(Refusal::OwnerCodeNeeded.into()) } else { Ok(owner) }
}

/// Like [`authenticate`], for acts whose alternative to a code is a signed paper. Nominations use
/// this, because a teller must not be able to enter or withdraw a candidate alone.
pub(crate) fn authenticate_by_code(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pass: &str,
) -> Result<Owner> {
    let owner = authenticate(ctx, community, pass)?;
    if owner.check.is_some() { Err(Refusal::OwnerCodeNeeded.into()) } else { Ok(owner) }
}

/// Like [`authenticate`], but also accepts a remembered owner's token. A token issued for a code
/// may belong to a former owner.
pub fn authenticate_remembered(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    pass: &str,
) -> Result<Owner> {
    let (claims, is_remembered): (Claims, _) = match read_pass(ctx, community, pass) {
        Ok(claims) => (claims, false),
        Err(_) => (read_pass(ctx, &remembered_scope(community), pass)?, true),
    };

    if !claims.is_current(ctx, community)?
        || (is_remembered && !claims.owner.is_on_roll(ctx, community)?)
    {
        return Err(Refusal::OwnerPassEnded.into());
    }

    let mut owner = Owner { is_remembered, ..claims.owner };
    if owner.check.is_some() {
        owner.holder = owner.find_current_key(ctx, community)?.ok_or(Refusal::OwnerPassEnded)?;
    }
    Ok(owner)
}

/// Rejects former owners, who may only view their earlier responses to consultations.
pub(crate) fn check_on_roll(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    owner: &Owner,
) -> Result<()> {
    if owner.is_remembered || owner.is_on_roll(ctx, community)? {
        Ok(())
    } else {
        Err(Refusal::FormerOwner.into())
    }
}

/// Signs a token that identifies `holder`. It is valid only in `scope`, and expires at `until`.
pub fn write_pass<T: Serialize>(
    ctx: &Context<'_>,
    scope: &str,
    holder: &T,
    until: Timestamp,
) -> Result<Zeroizing<String>> {
    let claims = URL_SAFE_NO_PAD.encode(column::to_json("an owner's pass", &(holder, until))?);
    Ok(Zeroizing::new(format!("{claims}.{}", sign(ctx, scope, &claims))))
}

/// Returns a token's payload. Fails if the token is forged, expired or from another scope.
pub(crate) fn read_pass<T: DeserializeOwned>(
    ctx: &Context<'_>,
    scope: &str,
    pass: &str,
) -> Result<T> {
    let is_signed = |(claims, signature): &(&str, &str)| {
        sign(ctx, scope, claims).as_bytes().ct_eq(signature.as_bytes()).into()
    };
    let claims = pass
        .split_once('.')
        .filter(is_signed)
        .and_then(|(claims, _)| URL_SAFE_NO_PAD.decode(claims).ok());

    match claims.and_then(|claims| serde_json::from_slice::<(T, Timestamp)>(&claims).ok()) {
        Some((holder, until)) if ctx.now < until => Ok(holder),
        _ => Err(Refusal::OwnerPassEnded.into()),
    }
}

fn sign(ctx: &Context<'_>, scope: &str, claims: &str) -> String {
    ctx.vault.keyed_digest("owner_pass", &[scope, claims])
}
