//! Decides who may read a poll's record. Some time after the poll ends, access is limited to the
//! community's staff and owners. An owner must enter a code sent to their phone number on the roll.
//! Until they do, no response reveals whether they are on the roll.

use subtle::ConstantTimeEq as _;
use yepiao_store::Timestamp;
use yepiao_store::ids::{CommunityId, PollId, UnitId};
use yepiao_store::owners::roll_unit;
use yepiao_store::upkeep::erasure;
use zeroize::Zeroizing;

use crate::accounts::access::{self, Caller};
use crate::accounts::audit::{self, Action};
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::codes::{self, CodeScope, Purpose, SentCode};
use crate::owners::{pass, rolls};
use crate::voting::polls::{self, Poll};
use crate::{Context, Error, Permission, Refusal, Result};

/// Who may download a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    Public,
    StaffAndOwners,
    /// Nobody may download the record, because it was erased.
    Nobody,
}

/// Who may download a poll's record now.
pub fn audience(ctx: &mut Context<'_>, poll: &Poll) -> Result<Audience> {
    Ok(match polls::retention_deadlines(ctx, poll)? {
        Some(_) if erasure::is_erased(ctx.conn, &poll.row.id)? => Audience::Nobody,
        Some(limits) if limits.record_until <= ctx.now => Audience::StaffAndOwners,
        _ => Audience::Public,
    })
}

/// Allows a staff member to download a file of a record that is no longer public. Logs the
/// download.
pub fn authorize_staff(
    ctx: &mut Context<'_>,
    caller: &Caller,
    poll: &PollId,
    file: &str,
) -> Result<()> {
    let (_, community) = polls::load_public(ctx, poll)?;
    let access =
        match access::authorize_poll(ctx, caller, &community.id, poll, Permission::ReadRecord) {
            Err(Error::NotFound | Error::Refused(_)) => return Err(Refusal::RecordNotPublic.into()),
            access => access?,
        };

    audit::record_in_community(
        ctx,
        &access,
        Action::RecordDownloaded,
        poll,
        &[("file", file.into())],
    )
}

/// Like [`authorize_staff`], but for an owner who has entered a code, was checked in person, or has
/// a download token from [`issue_download_token`].
pub fn authorize_owner(
    ctx: &mut Context<'_>,
    secret: &str,
    poll: &PollId,
    file: &str,
) -> Result<()> {
    let (_, community) = polls::load_public(ctx, poll)?;
    let unit = match read_download_token(ctx, poll, secret) {
        Some(unit) => unit,
        None => find_owners_unit(ctx, &community.id, secret)?,
    };

    audit::record(
        ctx,
        &community.id,
        None,
        Action::RecordDownloadedByOwner,
        &unit,
        &[("poll", poll.as_str().into()), ("file", file.into())],
    )
}

/// The id of the unit for which an owner has signed in.
fn find_owners_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    secret: &str,
) -> Result<UnitId> {
    let owner = match pass::authenticate_remembered(ctx, community, secret) {
        Err(Error::Refused(Refusal::OwnerPassEnded)) => return Err(Refusal::RecordNotPublic.into()),
        owner => owner?,
    };
    if owner.is_remembered && owner.check.is_none() {
        return Err(Refusal::OwnerCodeNeeded.into());
    }
    pass::check_on_roll(ctx, community, &owner)?;

    let unit = roll_unit::by_sort_key(ctx.conn, community, &owner.unit.sort_key())?;
    Ok(unit.ok_or(Refusal::FormerOwner)?.id)
}

/// Builds a signed download token. The format must not change, so that tokens survive an upgrade.
fn sign_download_token(
    ctx: &Context<'_>,
    poll: &PollId,
    unit: &UnitId,
    until: Timestamp,
) -> Zeroizing<String> {
    let until = until.as_millis();
    Zeroizing::new(format!(
        "{unit}.{until}.{}",
        ctx.vault.keyed_digest("record_pass", &[poll, unit, &until.to_string()])
    ))
}

/// Returns the unit id in a token, or `None` if the token is forged, expired or for another poll.
fn read_download_token(ctx: &Context<'_>, poll: &PollId, token: &str) -> Option<UnitId> {
    let mut parts = token.split('.');
    let unit = UnitId::new(parts.next()?);
    let until = Timestamp::from_millis(parts.next()?.parse().ok()?);

    let is_signed =
        bool::from(sign_download_token(ctx, poll, &unit, until).as_bytes().ct_eq(token.as_bytes()));
    (is_signed && ctx.now < until).then_some(unit)
}

/// Returns the poll's community id if its record is restricted to staff and owners; refuses
/// otherwise.
fn check_record_restricted(ctx: &mut Context<'_>, poll: &PollId) -> Result<CommunityId> {
    let (poll, community) = polls::load_public(ctx, poll)?;
    match audience(ctx, &poll)? {
        Audience::Public => Err(Refusal::RecordStillPublic.into()),
        Audience::StaffAndOwners => Ok(community.id),
        Audience::Nobody => Err(Refusal::Erased.into()),
    }
}

/// Sends a code to the owner, if the newest roll has a phone number for them.
pub fn send_code(
    ctx: &mut Context<'_>,
    poll: &PollId,
    identity: &ClaimedIdentity,
) -> Result<SentCode> {
    let community = check_record_restricted(ctx, poll)?;
    let identity = identity.validate()?;
    let scope = CodeScope {
        community: &community,
        purpose: Purpose::Record,
        subject: &identity.subject(poll),
    };
    let phone = identity.reserve_phone(ctx, scope)?;
    codes::send(ctx, scope, phone.as_deref().map(String::as_str))
}

/// Checks the code, and returns a download token with its expiry time. A refusal is returned as a
/// value, not an error, so that the transaction commits and the failed attempt is counted.
pub fn issue_download_token(
    ctx: &mut Context<'_>,
    poll: &PollId,
    identity: &ClaimedIdentity,
    challenge: &str,
    code: &str,
) -> Result<Result<(Zeroizing<String>, Timestamp), Refusal>> {
    let community = check_record_restricted(ctx, poll)?;
    let identity = identity.validate()?;
    let scope = CodeScope {
        community: &community,
        purpose: Purpose::Record,
        subject: &identity.subject(poll),
    };
    if let Err(refusal) = identity.check_code(ctx, scope, challenge, code)? {
        return Ok(Err(refusal));
    }

    let sort_key = rolls::normalize_address(ctx, &community, &identity.unit)?.sort_key();
    let Some(unit) = roll_unit::by_sort_key(ctx.conn, &community, &sort_key)? else {
        return Ok(Err(Refusal::CodeWorthless));
    };

    let until = ctx.now + pass::PASS_TTL;
    Ok(Ok((sign_download_token(ctx, poll, &unit.id, until), until)))
}
