//! Keeps equal notices to one phone apart.
//!
//! A family often shares a phone, and providers drop a text that a number has just had: Tencent
//! Cloud within 30 seconds, Huawei Cloud after two in a minute or five in an hour. So an equal
//! notice waits for its turn, as a code does. It is not merged with the one before, because each
//! stands for a ballot, and an owner notices a ballot too many by counting them.
//!
//! The turn is taken when a message is about to be sent, not when it is queued. Otherwise a queue
//! that had to wait, for the morning or for the provider, would release them together.

use serde::{Deserialize, Serialize};
use yepiao_assembly::message::kind::Kind;
use yepiao_assembly::message::turn::next_turn;
use yepiao_store::owners::code;
use yepiao_store::{Millis, TextEnum};

use crate::base::column;
use crate::owners::messages::Topic;
use crate::owners::sending::OutgoingMessage;
use crate::{Context, Result};

const TURNS_COLUMN: &str = "code_limits.turns";
/// The number of equal notices in an hour. No more are remembered, because the daily limit of codes
/// does not apply to notices.
const KEPT_TURNS: usize = 5;

/// When a text was last sent to a phone.
#[derive(Default, Serialize, Deserialize)]
struct Turns {
    times: Vec<Millis>,
    /// The id of the message that took the last turn. Another attempt to send it needs no new turn.
    last_message: String,
}

/// Takes the turn of a message that is due. Returns `None` if it may be sent now, otherwise when to
/// try again.
///
/// The unlisted messages of petitions take turns among themselves, because staff would see that a
/// listed one had to wait.
pub(crate) fn take_turn(
    ctx: &mut Context<'_>,
    message: &OutgoingMessage,
    is_unlisted: bool,
) -> Result<Option<Millis>> {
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
    let mut turns: Turns = match previous.as_ref().and_then(|row| row.turns.as_ref()) {
        Some(stored) => column::from_json(TURNS_COLUMN, stored)?,
        None => Turns::default(),
    };

    if turns.last_message == message.id {
        turns.times.pop();
    }
    let turn = next_turn(&turns.times, ctx.now);
    if turn > ctx.now {
        return Ok(Some(turn));
    }

    turns.times.push(turn);
    turns.times.drain(..turns.times.len().saturating_sub(KEPT_TURNS));
    turns.last_message.clone_from(&message.id);
    let stored = column::to_json(TURNS_COLUMN, &turns)?;
    code::reserve_slot(ctx.conn, &key, previous.as_ref(), turn, &stored)?;
    Ok(None)
}
