//! Spaces out identical notices to the same phone.
//!
//! Families often share a phone, and providers drop repeated messages: Tencent Cloud within 30
//! seconds, Huawei Cloud after two in a minute or five in an hour. Identical notices are therefore
//! throttled like codes. They are not merged, because each one confirms a ballot, and owners count
//! them to detect an extra ballot.
//!
//! The slot is reserved just before sending, not when the message is queued. Otherwise messages
//! held overnight or during an outage would all be released at once.

use yepiao_assembly::message::kind::Kind;
use yepiao_store::TextEnum;
use yepiao_store::owners::code;

use crate::base::prelude::*;
use crate::owners::messages::Topic;
use crate::owners::send_times::next_turn;
use crate::owners::sending::OutgoingMessage;

const TURNS_COLUMN: &str = "code_limits.turns";
/// Maximum number of identical notices per hour. Older send times are not stored, because the daily
/// limit applies only to codes.
const MAX_STORED_SEND_TIMES: usize = 5;

/// The recent times at which one text was sent to one phone.
#[derive(Default, Serialize, Deserialize)]
struct SendHistory {
    times: Vec<Timestamp>,
    /// The id of the message that reserved the last slot. A retry of that message reuses the slot.
    last_message: String,
}

/// Reserves a send slot for a due message. Returns `None` if it may be sent now, or else the time
/// at which to try again.
///
/// Petition messages are throttled separately, because staff could otherwise detect them from
/// delays to other messages.
pub(crate) fn reserve_send_slot(
    ctx: &mut Context<'_>,
    message: &OutgoingMessage,
    is_unlisted: bool,
) -> Result<Option<Timestamp>> {
    // A code's slot was reserved when it was requested. Test messages are not spaced out either,
    // because someone who tests the gateway twice wants to see how it responds.
    if matches!(message.kind, Topic::Standard(Kind::Code | Kind::Trial)) {
        return Ok(None);
    }

    let mut parts = vec![message.phone.as_str(), message.kind.as_str()];
    parts.extend(message.values.values().map(|value| value.as_str()));
    let key = ctx
        .vault
        .keyed_digest(if is_unlisted { "unlisted_notice_phone" } else { "notice_phone" }, &parts);
    let previous = code::find_phone_counter(ctx.conn, &key)?;
    let mut turns: SendHistory = match previous.as_ref().and_then(|row| row.turns.as_ref()) {
        Some(stored) => column::from_json(TURNS_COLUMN, stored)?,
        None => SendHistory::default(),
    };

    if turns.last_message == message.id.as_str() {
        turns.times.pop();
    }
    let turn = next_turn(&turns.times, ctx.now);
    if turn > ctx.now {
        return Ok(Some(turn));
    }

    turns.times.push(turn);
    turns.times.drain(..turns.times.len().saturating_sub(MAX_STORED_SEND_TIMES));
    turns.last_message = message.id.to_string();
    let stored = column::to_json(TURNS_COLUMN, &turns)?;
    code::reserve_slot(ctx.conn, &key, previous.as_ref(), turn, &stored)?;
    Ok(None)
}
