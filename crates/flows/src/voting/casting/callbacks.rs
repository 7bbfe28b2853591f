//! The phone numbers that owners who are away leave with a [request](super::requests). The staff
//! call back to check who is asking.

use serde::{Deserialize, Serialize};
use yepiao_assembly::roll_import::typed;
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

/// A number that somebody has left to be called back. Nothing proves that it is the owner's.
#[derive(Serialize, Deserialize)]
pub struct Callback {
    pub way: Way,
    pub phone: Zeroizing<String>,
}

/// A mobile number, or a number abroad with `+` and its country code (at most 15 digits, E.164).
pub(super) fn parse_number(text: &str) -> Result<String, Refusal> {
    let number = typed::half_width(text).replace([' ', '-'], "");
    // This comes first, because +1 and ten digits would pass for a mobile number of the mainland.
    let is_abroad = number.strip_prefix('+').is_some_and(|digits| {
        !digits.starts_with("86")
            && (8..=15).contains(&digits.len())
            && digits.bytes().all(|byte| byte.is_ascii_digit())
    });
    if is_abroad { Ok(number) } else { fields::phone(text) }
}

/// Keeps the numbers that others have left, so that a stranger cannot push the owner's number out.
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
            "Several phone numbers have already been left for this flat. Please call the staff",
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
pub fn look_at(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    id: &str,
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
