//! The rules for when to send a message, with typed times.

use yepiao_assembly::message::quiet::{self, Purpose};
use yepiao_assembly::message::turn;
use yepiao_store::Timestamp;

/// Moves a time out of the quiet hours, if the message can wait.
pub(crate) fn send_at(purpose: Purpose, at: Timestamp, utc_offset_minutes: i32) -> Timestamp {
    Timestamp::from_millis(quiet::send_at(purpose, at.as_millis(), utc_offset_minutes))
}

/// The earliest time at which providers accept another message to a phone.
pub(super) fn next_turn(sent_at: &[Timestamp], now: Timestamp) -> Timestamp {
    let sent_at: Vec<i64> = sent_at.iter().copied().map(Timestamp::as_millis).collect();
    Timestamp::from_millis(turn::next_turn(&sent_at, now.as_millis()))
}
