//! Keeps messages in memory instead of sending them, for the demo and for tests.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};

use yepiao_flows::owners::sending::{SendOutcome, SendResult};

use crate::outside::gateway::{Gateway, GatewayMessage};
use crate::prelude::*;

/// Maximum number of stored messages; the oldest are dropped.
const MAX_MESSAGES: usize = 1000;

/// A message that would have been sent.
#[derive(Debug, Clone, Serialize)]
pub struct TestMessage {
    pub id: String,
    template: &'static str,
    phone: String,
    pub text: String,
    /// When the message was sent.
    pub at: Timestamp,
}

impl TestMessage {
    /// The one-time code, if the message contains one.
    pub fn code(&self) -> Option<&str> {
        self.text
            .split(|c: char| !c.is_ascii_digit())
            .find(|digits| digits.len() == 6)
            .filter(|_| self.template.starts_with("otp_"))
    }
}

/// The list of messages. Clones share it.
#[derive(Debug, Clone, Default)]
pub struct Outbox(Arc<Mutex<VecDeque<TestMessage>>>);

impl Outbox {
    /// All messages, oldest first.
    pub fn messages(&self) -> Vec<TestMessage> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).iter().cloned().collect()
    }

    /// The newest one-time code that was sent to a phone after `since`.
    pub fn latest_code(&self, phone: &str, since: Timestamp) -> Option<String> {
        let messages = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        messages
            .iter()
            .rev()
            .filter(|message| message.phone == phone && message.at > since)
            .find_map(|message| message.code().map(str::to_owned))
    }
}

impl Gateway for Outbox {
    fn send(&self, message: &GatewayMessage<'_>) -> SendResult {
        let mut messages = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        // Accept a repeated message without storing it again, as a gateway should.
        if messages.iter().any(|stored| stored.id == message.id) {
            return SendOutcome::Accepted.into();
        }
        if messages.len() >= MAX_MESSAGES {
            messages.pop_front();
        }
        messages.push_back(TestMessage {
            id: message.id.to_owned(),
            template: message.template,
            phone: message.phone.to_owned(),
            text: message.text.to_owned(),
            at: message.now,
        });
        SendOutcome::Accepted.into()
    }
}
