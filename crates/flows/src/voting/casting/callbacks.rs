//! Stores the phone numbers that absent owners leave with a [request](super::requests). Staff call
//! back to check who is asking.

use serde::{Deserialize, Serialize};
use yepiao_assembly::roll_import::typed;
use yepiao_store::ids::VoterRequestId;
use yepiao_store::voting::voter_request::VoterRequest;
use zeroize::Zeroizing;

use crate::accounts::audit::{self, Action};
use crate::base::fields;
use crate::voting::casting::requests::{self, Way};
use crate::voting::polls::Poll;
use crate::{CommunityAccess, Context, Refusal, Result, StorageLocation};

const CALLBACKS_COLUMN: &str = "voter_requests.callbacks";
/// Maximum number of phone numbers that can be left with one request.
const MAX_CALLBACKS: usize = 5;

/// A callback number. It is unverified and may not belong to the owner.
#[derive(Serialize, Deserialize)]
pub struct Callback {
    pub way: Way,
    pub phone: Zeroizing<String>,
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
pub(super) fn add(
    ctx: &mut Context<'_>,
    row: &mut VoterRequest,
    way: Way,
    phone: &str,
) -> Result<()> {
    let mut callbacks = open(ctx, row)?;
    callbacks.retain(|callback| *callback.phone != phone);
    if callbacks.len() >= MAX_CALLBACKS {
        let messages = [
            "这一户已经留了好几个电话；请直接打电话给工作人员",
            "Several phone numbers have already been left for this flat. Please call a staff \
             member",
        ];
        return Err(fields::invalid_field("phone", "taken", messages));
    }

    callbacks.push(Callback { way, phone: Zeroizing::new(phone.to_owned()) });
    row.callbacks = Some(ctx.vault.seal_json(
        ctx.rng,
        StorageLocation(CALLBACKS_COLUMN, &row.id),
        &callbacks,
    )?);
    Ok(())
}

pub(super) fn open(ctx: &Context<'_>, row: &VoterRequest) -> Result<Vec<Callback>> {
    let Some(sealed) = &row.callbacks else { return Ok(Vec::new()) };
    Ok(ctx.vault.open_json(StorageLocation(CALLBACKS_COLUMN, &row.id), sealed)?)
}

/// Returns the numbers that were left with a request, oldest first, and writes an audit entry.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &VoterRequestId,
) -> Result<Vec<Callback>> {
    let row = requests::load(ctx, access, &poll.row.id, id)?;
    audit::record_in_community(
        ctx,
        access,
        Action::LookedAtCallbacks,
        &poll.row.id,
        &[("voter", row.number.into())],
    )?;
    open(ctx, &row)
}
