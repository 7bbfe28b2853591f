//! An owner's request for a live check. Its serial ties the person whom staff see or hear to the
//! phone that shows it.
//!
//! Making a request does not read the roll, so the response reveals nothing about it. Requests do
//! not replace each other and have no quota per flat or community, which a stranger could use up.
//! They expire quickly, which limits the storage that they use.

use rand_core::Rng as _;
use yepiao_assembly::roll_import::typed;
use yepiao_store::owners::check_request::{self, CheckRequest};

use crate::base::prelude::*;
use crate::owners::claimed_identity::ClaimedIdentity;
use crate::owners::pass::{self, IssuedPass, Owner};
use crate::owners::{claims, remembered};

const REQUEST_TTL: TimeDelta = TimeDelta::minutes(10);
/// With twelve digits, a mistyped serial is very unlikely to be that of a stranger's request.
const SERIAL_RANGE: u64 = 1_000_000_000_000;
const CLAIMED_PERSON_COLUMN: &str = "check_requests.person";

pub struct NewRequest {
    /// The digits that the owner shows to the witness.
    pub serial: String,
    /// Lets the browser collect its pass. The witness never sees it.
    pub secret: Zeroizing<String>,
    pub expires_at: Timestamp,
}

pub(crate) struct WaitingRequest {
    pub(crate) id: IdentityCheckId,
    pub(crate) identity: ClaimedIdentity,
    pub(crate) claim: Option<ClaimId>,
}

fn secret_scope(community: &CommunityId) -> String {
    format!("check_request|{community}")
}

fn digest_serial(ctx: &Context<'_>, community: &CommunityId, serial: &str) -> String {
    let digits: String = typed::half_width(serial).chars().filter(char::is_ascii_digit).collect();
    ctx.vault.keyed_digest("check_serial", &[community, &digits])
}

fn generate_unused_serial(ctx: &mut Context<'_>, community: &CommunityId) -> Result<String> {
    loop {
        let serial = format!("{:012}", ctx.rng.next_u64().rem_euclid(SERIAL_RANGE));
        let digest = digest_serial(ctx, community, &serial);
        if check_request::by_serial(ctx.conn, &digest)?.is_none() {
            return Ok(serial);
        }
    }
}

/// Requests a check that approves the registration with this key.
pub fn create_for_registration(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    key: &str,
) -> Result<NewRequest> {
    let claim = claims::keys::find_claim(ctx, community, key)?;
    let identity = claims::find_identity(ctx, &claim)?.ok_or(Refusal::ClaimDecided)?;
    create(ctx, community, &identity, Some(claim.id))
}

pub fn create(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    identity: &ClaimedIdentity,
    claim_id: Option<ClaimId>,
) -> Result<NewRequest> {
    pass::check_community_exists(ctx, community)?;
    let ClaimedIdentity { unit, name } = identity.validate()?;
    check_request::delete_expired(ctx.conn, ctx.now)?;

    let id: IdentityCheckId = ctx.new_id();
    let serial = generate_unused_serial(ctx, community)?;
    let location = StorageLocation(CLAIMED_PERSON_COLUMN, &id);
    let person = ctx.vault.seal_json(ctx.rng, location, &(unit, name))?;
    let row = CheckRequest {
        id,
        community_id: community.to_owned(),
        serial_digest: digest_serial(ctx, community, &serial),
        person,
        expires_at: ctx.now + REQUEST_TTL,
        claim_id,
    };
    check_request::add(ctx.conn, &row)?;

    // The phone may be locked or offline when the witness confirms.
    let collect_until = row.expires_at + pass::PASS_TTL;
    let secret = pass::write_pass(ctx, &secret_scope(community), &row.id, collect_until)?;
    Ok(NewRequest { serial, secret, expires_at: row.expires_at })
}

pub(crate) fn load_by_serial(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    serial: &str,
) -> Result<WaitingRequest> {
    let digest = digest_serial(ctx, community, serial);
    let row = check_request::by_serial(ctx.conn, &digest)?;
    let row = row.filter(|row| row.expires_at > ctx.now).ok_or(Refusal::CheckRequestEnded)?;

    let location = StorageLocation(CLAIMED_PERSON_COLUMN, &row.id);
    let (unit, name): (UnitAddress, Zeroizing<String>) =
        ctx.vault.open_json(location, &row.person)?;
    Ok(WaitingRequest { id: row.id, identity: ClaimedIdentity { unit, name }, claim: row.claim_id })
}

/// Returns the owner's pass, or `None` while the request is waiting for a witness.
/// `cookie` lists the owners whom the browser remembers.
pub fn collect(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    secret: &str,
    cookie: &str,
) -> Result<Option<IssuedPass>> {
    pass::check_community_exists(ctx, community)?;
    let Ok(id) = pass::read_pass::<IdentityCheckId>(ctx, &secret_scope(community), secret) else {
        return Err(Refusal::CheckRequestEnded.into());
    };

    let check = super::find(ctx, community, &id)?;
    if check.is_none() && check_request::is_waiting(ctx.conn, &id, ctx.now)? {
        return Ok(None);
    }
    let check = check.filter(|check| check.is_valid() && check.row.moves == 0);
    let check = check.ok_or(Refusal::CheckRequestEnded)?;

    let device = remembered::find_checked_device(ctx, community, cookie, &check.owner);
    let owner = Owner { device, ..check.owner };
    pass::issue_checked_pass(ctx, community, owner, check.row.checked_at).map(Some)
}
