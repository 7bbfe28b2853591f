//! The delivery of a message: its states, and when a failed attempt is repeated.
//!
//! The state is a pure function of past events, so delivery resumes after a crash. Every attempt
//! uses the same message id, so the gateway can deduplicate retries.

use serde::{Deserialize, Serialize};

/// The maximum number of send attempts.
pub const ATTEMPTS: u32 = 6;
/// The first retry delay, in milliseconds. It quadruples after each failure.
const FIRST_RETRY_DELAY: i64 = 30_000;
/// The maximum retry delay.
const MAX_RETRY_DELAY: i64 = 3_600_000;

/// The state of a message. Times in UTC milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case", deny_unknown_fields)]
pub enum Delivery {
    /// To be sent, not before `at`.
    Waiting {
        /// Attempts that failed.
        failed: u32,
        /// The earliest time for the next attempt.
        at: i64,
    },
    /// Handed to the gateway, no answer yet.
    Sending {
        /// Attempts that failed before.
        failed: u32,
        /// When the current attempt started.
        since: i64,
    },
    /// The gateway accepted the message.
    Accepted {
        /// When the gateway accepted it.
        at: i64,
    },
    /// It reached the phone.
    Delivered {
        /// When delivery was reported.
        at: i64,
    },
    /// It will not be sent again.
    Failed {
        /// When it failed.
        at: i64,
        /// Why it failed.
        because: Failure,
    },
}

/// Why a message failed for good.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Failure {
    /// The gateway rejected it, for example for an invalid number or unapproved template.
    Refused,
    /// The carrier could not deliver it.
    Undeliverable,
    /// Too many attempts.
    Attempts,
    /// The message, such as a one-time code, expired before it could be sent.
    Expired,
}

/// An event in the delivery of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Event {
    /// An attempt begins.
    Send,
    /// The gateway accepted the message.
    Taken,
    /// The gateway rejected the message permanently.
    Refused,
    /// The gateway was unreachable, had an internal error or timed out.
    Unreachable,
    /// The carrier reports that it arrived.
    Arrived,
    /// The carrier reports that delivery failed.
    NotArrived,
}

impl Delivery {
    /// Queues a message to be sent no earlier than `at`.
    pub const fn new(at: i64) -> Self {
        Self::Waiting { failed: 0, at }
    }

    /// Whether an attempt is due.
    pub const fn is_due(self, now: i64) -> bool {
        matches!(self, Self::Waiting { at, .. } if at <= now)
    }

    /// Returns the state after `event`, for a message that is valid until `expires`. Invalid
    /// transitions are ignored, because reports can be late, duplicated or out of order.
    #[must_use]
    pub const fn after(self, event: Event, now: i64, expires: Option<i64>) -> Self {
        let expired = matches!(expires, Some(expires) if expires <= now);
        match (self, event) {
            (Self::Waiting { .. }, Event::Send) if expired => {
                Self::Failed { at: now, because: Failure::Expired }
            }
            (Self::Waiting { failed, at }, Event::Send) if at <= now => {
                Self::Sending { failed, since: now }
            }
            (Self::Sending { .. }, Event::Taken) => Self::Accepted { at: now },
            (Self::Sending { .. }, Event::Refused) => {
                Self::Failed { at: now, because: Failure::Refused }
            }
            (Self::Sending { failed, .. }, Event::Unreachable) => {
                let failed = failed.saturating_add(1);
                let at = now.saturating_add(pause(failed));
                if failed >= ATTEMPTS {
                    Self::Failed { at: now, because: Failure::Attempts }
                } else if matches!(expires, Some(expires) if expires <= at) {
                    Self::Failed { at: now, because: Failure::Expired }
                } else {
                    Self::Waiting { failed, at }
                }
            }
            // A report may overtake the gateway's own answer, or follow an attempt whose answer was
            // lost.
            (
                Self::Sending { .. } | Self::Accepted { .. } | Self::Waiting { failed: 1.., .. },
                Event::Arrived,
            ) => Self::Delivered { at: now },
            (
                Self::Sending { .. } | Self::Accepted { .. } | Self::Waiting { failed: 1.., .. },
                Event::NotArrived,
            ) => Self::Failed { at: now, because: Failure::Undeliverable },
            (state, _) => state,
        }
    }

    /// Returns the state after the gateway reports that it is still processing an earlier attempt.
    /// The message is retried, and counts as accepted if the last attempt gets the same answer.
    #[must_use]
    pub const fn at_work(self, now: i64, expires: Option<i64>) -> Self {
        match (self, self.after(Event::Unreachable, now, expires)) {
            (Self::Sending { .. }, Self::Failed { .. }) => Self::Accepted { at: now },
            (_, next) => next,
        }
    }

    /// Returns a one-time code's state after a failed attempt. The user is waiting, so it is
    /// retried without backoff until it `expires`.
    #[cfg(feature = "service")]
    pub const fn retry_code(self, now: i64, expires: i64) -> Self {
        let at = now.saturating_add(FIRST_RETRY_DELAY);
        match self {
            Self::Sending { .. } if expires <= at => {
                Self::Failed { at: now, because: Failure::Expired }
            }
            Self::Sending { failed, .. } => Self::Waiting { failed: failed.saturating_add(1), at },
            state => state,
        }
    }

    /// Returns the same state with the next attempt not before `at`.
    #[must_use]
    pub const fn not_before(self, at: i64) -> Self {
        match self {
            Self::Waiting { failed, at: planned } if planned < at => Self::Waiting { failed, at },
            state => state,
        }
    }
}

/// The retry delay after `failed` attempts, in milliseconds: 30 s, 2 min, 8 min, 32 min, 1 h.
pub const fn pause(failed: u32) -> i64 {
    let times = 4_i64.saturating_pow(failed.saturating_sub(1));
    let pause = FIRST_RETRY_DELAY.saturating_mul(times);
    if pause < MAX_RETRY_DELAY { pause } else { MAX_RETRY_DELAY }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_delivery_report_counts_before_or_after_the_gateways_response() {
        let sent = Delivery::new(100).after(Event::Send, 100, None).after(Event::Taken, 101, None);
        assert_eq!(sent, Delivery::Accepted { at: 101 });
        assert_eq!(sent.after(Event::Arrived, 105, None), Delivery::Delivered { at: 105 });

        // The report came first, then the gateway's answer.
        let overtaken = Delivery::new(0)
            .after(Event::Send, 0, None)
            .after(Event::Arrived, 1, None)
            .after(Event::Taken, 2, None);
        assert_eq!(overtaken, Delivery::Delivered { at: 1 });
    }

    #[test]
    fn a_delivery_report_counts_even_if_the_gateways_response_was_lost() {
        let waiting =
            Delivery::new(0).after(Event::Send, 0, None).after(Event::Unreachable, 5, None);
        assert_eq!(waiting.after(Event::Arrived, 9, None), Delivery::Delivered { at: 9 });
        assert_eq!(
            waiting.after(Event::NotArrived, 9, None),
            Delivery::Failed { at: 9, because: Failure::Undeliverable }
        );
        assert_eq!(
            Delivery::new(0).after(Event::Arrived, 9, None),
            Delivery::new(0),
            "it was never sent"
        );
    }

    #[test]
    fn a_message_still_being_processed_is_retried_then_counts_as_accepted() {
        let mut message = Delivery::new(0);
        let mut attempts = 0;
        while let Delivery::Waiting { at, .. } = message {
            message = message.after(Event::Send, at, None).at_work(at, None);
            attempts += 1;
        }
        assert_eq!(attempts, ATTEMPTS);
        assert!(matches!(message, Delivery::Accepted { .. }), "{message:?}");

        // The code expires before the next retry, so it counts as accepted.
        let code = Delivery::new(0).after(Event::Send, 0, Some(20_000));
        assert_eq!(code.at_work(5, Some(20_000)), Delivery::Accepted { at: 5 });
        let failed = code.after(Event::Refused, 5, None);
        assert_eq!(failed.at_work(6, None), failed);
    }

    #[test]
    fn a_gateway_may_ask_for_a_longer_pause() {
        let waiting = Delivery::Waiting { failed: 1, at: 30_000 };
        assert_eq!(waiting.not_before(60_000), Delivery::Waiting { failed: 1, at: 60_000 });
        assert_eq!(waiting.not_before(5_000), waiting);
        assert_eq!(Delivery::Accepted { at: 1 }.not_before(60_000), Delivery::Accepted { at: 1 });
    }

    #[test]
    fn a_message_is_not_sent_before_it_is_due() {
        let waiting = Delivery::new(100);
        assert!(!waiting.is_due(99) && waiting.is_due(100));
        assert_eq!(waiting.after(Event::Send, 99, None), waiting);
    }

    #[test]
    fn retries_back_off_and_stop_at_the_attempt_limit() {
        let pauses: Vec<i64> = (1..=6).map(|failed| pause(failed) / 1_000).collect();
        assert_eq!(pauses, [30, 120, 480, 1_920, 3_600, 3_600]);
        assert_eq!(pause(u32::MAX), MAX_RETRY_DELAY);

        let mut message = Delivery::new(0);
        let mut now = 0;
        let mut attempts = 0;
        while let Delivery::Waiting { at, .. } = message {
            now = now.max(at);
            message =
                message.after(Event::Send, now, None).after(Event::Unreachable, now + 5, None);
            attempts += 1;
        }
        assert_eq!(
            (attempts, message),
            (ATTEMPTS, Delivery::Failed { at: now + 5, because: Failure::Attempts })
        );
    }

    #[test]
    fn a_code_that_would_come_too_late_is_not_sent() {
        let expires = Some(20_000);
        let sending = Delivery::new(0).after(Event::Send, 0, expires);
        assert_eq!(
            sending.after(Event::Unreachable, 5, expires),
            Delivery::Failed { at: 5, because: Failure::Expired }
        );
        assert_eq!(
            Delivery::new(0).after(Event::Send, 20_000, expires),
            Delivery::Failed { at: 20_000, because: Failure::Expired }
        );
    }

    #[test]
    fn a_refused_or_undeliverable_message_is_not_repeated() {
        let sending = Delivery::new(0).after(Event::Send, 0, None);
        for (event, because) in
            [(Event::Refused, Failure::Refused), (Event::NotArrived, Failure::Undeliverable)]
        {
            let failed = sending.after(event, 1, None);
            assert_eq!(failed, Delivery::Failed { at: 1, because });
            for later in [Event::Send, Event::Taken, Event::Unreachable, Event::Arrived] {
                assert_eq!(failed.after(later, 2, None), failed);
            }
        }
    }
}
