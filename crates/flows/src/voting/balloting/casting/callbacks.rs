//! Stores the phone numbers and addresses that absent owners leave with a
//! [request](super::requests). Anybody can leave one, so staff first check who is asking.

use yepiao_assembly::roll_import::typed;
use yepiao_election::channels::approval::Method;
use yepiao_store::TextEnum as _;
use yepiao_store::voting::voter;
use yepiao_store::voting::voter_request::{self, VoterRequest};

use crate::voting::balloting::casting::holders;
use crate::voting::balloting::casting::requests::{self, RequestKind, Way, accepts_requests};
use crate::voting::balloting::check_offer;
use crate::voting::convening::prelude::*;

const CALLBACKS_COLUMN: &str = "voter_requests.callbacks";
/// Maximum number of phone numbers that can be left with one request.
const MAX_CALLBACKS: usize = 5;

/// A callback number. It is unverified and may not belong to the owner.
#[derive(Serialize, Deserialize)]
pub struct Callback {
    pub way: Way,
    pub phone: Zeroizing<String>,
    /// Where to post the paper ballot.
    #[serde(default)]
    pub address: Option<Zeroizing<String>>,
    #[serde(default)]
    pub is_address_approved: bool,
}

/// Parses a mainland mobile number, or an international number in E.164 format (`+` and up to 15
/// digits).
pub(super) fn parse_number(text: &str) -> Result<String, Refusal> {
    let number = typed::half_width(text).replace([' ', '-'], "");
    // Check this first, because +1 followed by ten digits looks like a mainland mobile number.
    let is_abroad = number.strip_prefix('+').is_some_and(|digits| {
        !digits.starts_with("86")
            && (8..=15).contains(&digits.len())
            && digits.bytes().all(|byte| byte.is_ascii_digit())
    });
    if is_abroad { Ok(number) } else { fields::phone(text) }
}

/// Adds a callback number. Earlier numbers are kept, so a stranger cannot displace the owner's.
pub(super) fn add(ctx: &mut Context<'_>, row: &mut VoterRequest, callback: Callback) -> Result<()> {
    let mut callbacks = open(ctx, row)?;
    callbacks.retain(|old| old.phone != callback.phone || old.is_address_approved);
    if callbacks.len() >= MAX_CALLBACKS {
        let messages = [
            "这一户已经留了好几个电话；请直接打电话给工作人员",
            "Several phone numbers have already been left for this flat. Please call a staff \
             member",
        ];
        return Err(fields::invalid_field("phone", "taken", messages));
    }

    callbacks.push(callback);
    seal(ctx, row, &callbacks)
}

fn seal(ctx: &mut Context<'_>, row: &mut VoterRequest, callbacks: &[Callback]) -> Result<()> {
    let location = StorageLocation(CALLBACKS_COLUMN, &row.id);
    row.callbacks = Some(ctx.vault.seal_json(ctx.rng, location, &callbacks)?);
    Ok(())
}

pub(crate) fn open(ctx: &Context<'_>, row: &VoterRequest) -> Result<Vec<Callback>> {
    let Some(sealed) = &row.callbacks else { return Ok(Vec::new()) };
    Ok(ctx.vault.open_json(StorageLocation(CALLBACKS_COLUMN, &row.id), sealed)?)
}

/// What staff need to answer a request.
pub struct Contacts {
    /// Oldest first.
    pub callbacks: Vec<Callback>,
    /// The roll's numbers, if a call to them could approve an address.
    pub numbers_to_call: Vec<Zeroizing<String>>,
}

/// Returns what was left with a request, and writes an audit entry.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &VoterRequestId,
) -> Result<Contacts> {
    let row = requests::load(ctx, access, &poll.row.id, id)?;
    let details = [("voter", row.number.into())];
    audit::record_in_community(ctx, access, Action::LookedAtCallbacks, &poll.row.id, &details)?;

    let callbacks = open(ctx, &row)?;
    let has_address = callbacks.iter().any(|callback| callback.address.is_some());
    let numbers_to_call = if has_address && accepts_requests(poll) && row.ended_at.is_none() {
        list_numbers_to_call(ctx, poll, &row)?
    } else {
        Vec::new()
    };
    Ok(Contacts { callbacks, numbers_to_call })
}

fn list_numbers_to_call(
    ctx: &mut Context<'_>,
    poll: &Poll,
    row: &VoterRequest,
) -> Result<Vec<Zeroizing<String>>> {
    if check_offer::decides_on_company(poll) {
        return Ok(Vec::new());
    }
    let holders = holders::parse_holder_keys(&voter::get(ctx.conn, &row.poll_id, row.number)?)?;
    rolls::list_numbers_to_call(ctx, &poll.row.community_id, &holders)
}

/// Records that the owner has confirmed one of a request's addresses live. It replaces any address
/// that was approved before.
pub fn approve_address(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    id: &VoterRequestId,
    address: &str,
    method: Method,
) -> Result<()> {
    polls::check_no_conflict(ctx, poll, &access.caller().account)?;
    let mut row = requests::load(ctx, access, &poll.row.id, id)?;
    if !accepts_requests(poll) || row.ended_at.is_some() {
        return Err(Refusal::RequestsClosed.into());
    }
    if method == Method::Call && list_numbers_to_call(ctx, poll, &row)?.is_empty() {
        return Err(Refusal::NoNumberToCall.into());
    }

    let mut callbacks = open(ctx, &row)?;
    for callback in &mut callbacks {
        callback.is_address_approved =
            callback.address.as_ref().is_some_and(|one| **one == address);
    }
    if !callbacks.iter().any(|callback| callback.is_address_approved) {
        return Err(Refusal::Field { field: "address", reason: FieldError::Unknown }.into());
    }
    seal(ctx, &mut row, &callbacks)?;
    voter_request::renew(ctx.conn, &row)?;

    let details = [("voter", row.number.into()), ("method", method.as_str().into())];
    audit::record_in_community(ctx, access, Action::AddressApproved, &poll.row.id, &details)
}

/// Returns the approved address of a voter who is waiting for a ballot by post.
pub fn find_postal_address(
    ctx: &mut Context<'_>,
    poll: &PollId,
    number: i64,
) -> Result<Option<Zeroizing<String>>> {
    let Some(row) = voter_request::find_open_request(ctx.conn, poll, number, RequestKind::Paper)?
    else {
        return Ok(None);
    };
    let approved = open(ctx, &row)?.into_iter().find(|callback| callback.is_address_approved);
    Ok(approved.and_then(|callback| callback.address))
}
