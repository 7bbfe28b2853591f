//! Quiet hours: no message from 21:00 to 08:00 local time.
//!
//! One-time codes and receipts are sent at any time: quiet hours protect owners from being
//! disturbed, and an owner who asks for a code at 22:00 is waiting with the phone in hand. All
//! other messages wait until the morning.

use yepiao_election::time::{DAY_MS, HOUR_MS};

/// The local hour at which the quiet hours end.
pub const MORNING_HOUR: i64 = 8;
/// The local hours during which messages are sent. The end is exclusive.
const SENDING_HOURS: [i64; 2] = [MORNING_HOUR, 21];

/// Whether an owner is waiting for a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// The owner just requested the message, such as a one-time code or ballot receipt.
    Asked,
    /// Any other message. It is delayed during quiet hours.
    Notice,
}

/// When a message that is ready at `at` (UTC milliseconds) may be sent: at once, or at the next
/// 08:00. `utc_offset_minutes` is local time minus UTC; China has no summer time, so it is the same
/// all year.
pub fn send_at(purpose: Purpose, at: i64, utc_offset_minutes: i32) -> i64 {
    if matches!(purpose, Purpose::Asked) {
        return at;
    }

    let [morning, evening] = SENDING_HOURS;
    let offset = i64::from(utc_offset_minutes).saturating_mul(60_000);
    let since_midnight = at.saturating_add(offset).rem_euclid(DAY_MS);

    if since_midnight < morning.saturating_mul(HOUR_MS) {
        at.saturating_add(morning.saturating_mul(HOUR_MS)).saturating_sub(since_midnight)
    } else if since_midnight < evening.saturating_mul(HOUR_MS) {
        at
    } else {
        at.saturating_add(DAY_MS)
            .saturating_add(morning.saturating_mul(HOUR_MS))
            .saturating_sub(since_midnight)
    }
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::*;

    #[test]
    fn only_requested_messages_are_sent_during_quiet_hours() {
        let time = |text: &str| text.parse::<Timestamp>().unwrap().as_millisecond();
        for (ready, sent) in [
            ("2026-03-17T07:59:59.999+08:00", "2026-03-17T08:00:00+08:00"),
            ("2026-03-17T08:00:00+08:00", "2026-03-17T08:00:00+08:00"),
            ("2026-03-17T20:59:59.999+08:00", "2026-03-17T20:59:59.999+08:00"),
            ("2026-03-17T21:00:00+08:00", "2026-03-18T08:00:00+08:00"),
            ("2026-12-31T23:59:59+08:00", "2027-01-01T08:00:00+08:00"),
            ("2026-03-17T00:00:00+08:00", "2026-03-17T08:00:00+08:00"),
        ] {
            assert_eq!(send_at(Purpose::Notice, time(ready), 480), time(sent), "{ready}");
            assert_eq!(send_at(Purpose::Asked, time(ready), 480), time(ready));
        }

        // In Ürümqi, two hours behind, eight o'clock comes when it is ten in Beijing.
        assert_eq!(
            send_at(Purpose::Notice, time("2026-03-17T08:00:00+08:00"), 360),
            time("2026-03-17T10:00:00+08:00")
        );
        assert_eq!(
            send_at(Purpose::Notice, time("2026-03-17T22:59:00+08:00"), 360),
            time("2026-03-17T22:59:00+08:00")
        );
        assert!(send_at(Purpose::Notice, i64::MAX, 480) > 0);
    }
}
