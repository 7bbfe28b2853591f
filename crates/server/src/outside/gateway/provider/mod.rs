//! The built-in SMS providers. Each one signs its requests and maps its error codes to an
//! [`ErrorClass`], so that errors are handled in the same way for all providers.
//!
//! Providers report errors in the body of an HTTP 200 response. Their error messages can contain
//! the phone number and the request, so only the error code is stored or logged.

mod aliyun;
mod checks;
mod settings;
mod tencent;

use std::collections::BTreeMap;

pub(crate) use checks::SmsFinding;
use ring::{digest, hmac};
use serde_json::Value;
pub use settings::{Provider, ProviderSettings};
use ureq::Agent;
use yepiao_election::time::BEIJING_OFFSET_MS;
use yepiao_flows::base::secrets::SmsKeys;
use yepiao_flows::owners::sending::{SendOutcome, SendResult};
use yepiao_flows::owners::sms_holds::{HoldCause, HoldReason};
use yepiao_flows::owners::sms_signature::CarrierFault;

use crate::outside::gateway::{Gateway, GatewayMessage, http};
use crate::prelude::*;

/// The pause after an attempt without an answer. It gives the carrier time to report, so that the
/// lookup finds the message.
const LOOKUP_PAUSE: TimeDelta = TimeDelta::minutes(2);
/// The maximum size of a response.
const MAX_REPLY_BYTES: u64 = 1 << 20;
/// An error code with more digits than this could hold a one-time code or a phone number.
const MAX_CODE_DIGITS: usize = 5;

/// The kind of a provider error, which determines what happens to the message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ErrorClass {
    /// The message was permanently rejected, for an unrecognised reason.
    Refused,
    /// This phone number is wrong or blocked.
    Number,
    /// The rate limit for this phone number was reached.
    PhoneLimit(LimitPeriod),
    /// Sending is on hold until the operator fixes the problem.
    Hold(HoldReason),
    /// The message was not accepted, and another attempt may work.
    Temporary,
    /// The message may have been accepted.
    Unknown,
}

/// The period of a per-phone rate limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LimitPeriod {
    Minute,
    Hour,
    Day,
}

impl LimitPeriod {
    /// How long to wait from `now`.
    fn pause(self, now: Timestamp) -> TimeDelta {
        match self {
            Self::Minute => TimeDelta::minutes(1),
            Self::Hour => TimeDelta::hours(1),
            Self::Day => now.beijing_midnight() + TimeDelta::days(1) - now,
        }
    }
}

/// A request that failed.
#[derive(Debug)]
pub(super) struct ProviderError {
    pub(super) class: ErrorClass,
    /// The provider's error code, or the kind of the network's error.
    pub(super) code: String,
}

impl ProviderError {
    fn new(class: ErrorClass, code: &str) -> Self {
        Self { class, code: clean_code(code) }
    }

    fn unreadable() -> Self {
        Self::new(ErrorClass::Unknown, "unreadable reply")
    }
}

/// Removes anything that does not belong in an error code, because the code is stored and
/// displayed.
fn clean_code(code: &str) -> String {
    let allows_digits = code.chars().filter(char::is_ascii_digit).count() <= MAX_CODE_DIGITS;
    let is_allowed = |c: &char| {
        c.is_ascii_alphabetic()
            || matches!(c, '.' | '_' | ' ' | ':' | '-')
            || (allows_digits && c.is_ascii_digit())
    };
    code.chars().filter(is_allowed).take(80).collect()
}

/// A message with the provider's id of its template.
struct Submission<'s> {
    message: &'s GatewayMessage<'s>,
    signature: &'s str,
    template_id: &'s str,
    /// The names and values of the variables, in the order of the text.
    values: Vec<(&'s str, &'s str)>,
}

/// The provider's record of a sent message.
pub(super) struct SentMessage {
    /// Our message id, or empty if the provider does not return it.
    pub(super) id: String,
    /// The provider's message id, or empty if it is not returned.
    pub(super) reference: String,
    /// `None` until the carrier has reported.
    pub(super) is_delivered: Option<bool>,
    /// The carrier's code for the result. It can be empty.
    pub(super) code: String,
}

/// The approval and carrier registration status of an SMS signature.
#[derive(Default)]
struct SignatureStatus {
    is_approved: bool,
    carrier_faults: Vec<CarrierFault>,
}

/// The API of an SMS provider.
trait ProviderApi: Send + Sync {
    /// Sends a message and returns the provider's message id.
    fn submit(&self, submission: &Submission<'_>) -> Result<String, ProviderError>;

    /// Lists messages sent to a phone around `sent_at`. The result may include other messages too.
    fn list_sent(
        &self,
        phone: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<SentMessage>, ProviderError>;

    fn is_template_approved(
        &self,
        template_id: &str,
        now: Timestamp,
    ) -> Result<bool, ProviderError>;

    /// Returns a signature's status, or `None` if the provider cannot look up signatures by name.
    fn query_signature_status(
        &self,
        _signature: &str,
        _now: Timestamp,
    ) -> Result<Option<SignatureStatus>, ProviderError> {
        Ok(None)
    }
}

/// The provider's address and the credentials for it.
struct Endpoint {
    /// Scheme, host and port.
    origin: String,
    agent: Agent,
    keys: SmsKeys,
}

impl Endpoint {
    fn host(&self) -> &str {
        super::host(&self.origin)
    }

    /// Posts a request and returns the parsed response, or null if it is not JSON. The body is
    /// parsed whatever the status, because error responses can contain an error code too.
    fn post(
        &self,
        query: &str,
        headers: &[(&str, &str)],
        body: &[u8],
    ) -> Result<Value, ProviderError> {
        let separator = if query.is_empty() { "" } else { "?" };
        let url = Zeroizing::new(format!("{}/{separator}{query}", self.origin));
        let mut request = self.agent.post(url.as_str());
        for &(name, value) in headers {
            request = request.header(name, value);
        }

        let reply = request.send(body).and_then(|mut reply| {
            let body = reply.body_mut().with_config().limit(MAX_REPLY_BYTES).read_to_vec()?;
            Ok((reply.status(), Zeroizing::new(body)))
        });
        let (status, reply) = reply.map_err(|error| {
            let class =
                if http::is_unsent(&error) { ErrorClass::Temporary } else { ErrorClass::Unknown };
            ProviderError::new(class, http::error_kind(&error))
        })?;

        // The parser's message is dropped, because it can quote the reply.
        let reply: Value = serde_json::from_slice(&reply).unwrap_or_default();
        if status.is_success() || reply.get("Code").or(reply.get("Response")).is_some() {
            return Ok(reply);
        }
        Err(ProviderError::new(ErrorClass::Unknown, &format!("HTTP {}", status.as_u16())))
    }
}

/// A template of the set in use.
struct RegisteredTemplate {
    /// The provider's id; `None` if the operator has not given it yet.
    id: Option<String>,
    /// The names of the variables, in the order of the text.
    variables: Vec<String>,
}

/// A configured provider.
pub(super) struct ProviderGateway {
    provider: Provider,
    api: Box<dyn ProviderApi>,
    signature: String,
    /// The templates that this provider can send, by name.
    templates: BTreeMap<&'static str, RegisteredTemplate>,
}

impl ProviderGateway {
    /// Sends a message and returns the provider's message id.
    fn submit(&self, message: &GatewayMessage<'_>) -> Result<String, ProviderError> {
        let template = self
            .templates
            .get(message.template)
            .ok_or_else(|| ProviderError::new(ErrorClass::Refused, "codes only"))?;
        let template_id = template
            .id
            .as_deref()
            .ok_or_else(|| ProviderError::new(ErrorClass::Hold(HoldReason::NoTemplateId), ""))?;

        let values = template
            .variables
            .iter()
            .filter_map(|name| Some((name.as_str(), message.values.get(name)?.as_str())));
        let values = values.collect();
        self.api.submit(&Submission { message, signature: &self.signature, template_id, values })
    }

    /// Lists messages sent to a phone around `sent_at`. The result may include other messages too.
    pub(super) fn list_sent(
        &self,
        phone: &str,
        sent_at: Timestamp,
        now: Timestamp,
    ) -> Result<Vec<SentMessage>, ProviderError> {
        self.api.list_sent(phone, sent_at, now).inspect_err(|error| {
            tracing::warn!(
                code = error.code.as_str(),
                "the SMS provider returned no delivery status"
            );
        })
    }

    /// Whether the provider reports the signature's registration status with the carriers.
    pub(super) fn reports_carrier_registration(&self) -> bool {
        self.provider == Provider::Aliyun
    }

    /// The carriers with which the signature is not filed. `None` if the provider does not answer.
    pub(super) fn list_carrier_faults(&self, now: Timestamp) -> Option<Vec<CarrierFault>> {
        let answer = self.api.query_signature_status(&self.signature, now).inspect_err(|error| {
            tracing::warn!(
                code = error.code.as_str(),
                "the SMS provider returned no filing status for the signature"
            );
        });
        Some(answer.ok()??.carrier_faults)
    }
}

impl Gateway for ProviderGateway {
    fn send(&self, message: &GatewayMessage<'_>) -> SendResult {
        let template = message.template;
        let now = message.now;
        let ProviderError { class, code } = match self.submit(message) {
            Ok(reference) => {
                let reference = (!self.provider.is_codes_only()).then_some(reference);
                return SendOutcome::Submitted { template, reference, sent_at: now }.into();
            }
            Err(error) => error,
        };

        tracing::warn!(code = code.as_str(), template, "the SMS provider did not accept a message");
        let outcome = match class {
            ErrorClass::Refused => SendOutcome::Refused,
            ErrorClass::Number => SendOutcome::NumberRefused,
            ErrorClass::PhoneLimit(period) => SendOutcome::Postponed { pause: period.pause(now) },
            ErrorClass::Hold(reason) => {
                SendOutcome::Held(HoldCause { reason, template, code: code.clone() })
            }
            ErrorClass::Temporary => SendOutcome::Unreachable { pause: TimeDelta::ZERO },
            // Retry immediately, because someone is waiting for the code and a duplicate is
            // harmless.
            ErrorClass::Unknown if message.values.contains_key("code") => {
                SendOutcome::Unknown { pause: TimeDelta::ZERO }
            }
            ErrorClass::Unknown => SendOutcome::Unknown { pause: LOOKUP_PAUSE },
        };
        SendResult { outcome, code }
    }
}

fn sha256_hex(bytes: &[u8]) -> String {
    hex::encode(digest::digest(&digest::SHA256, bytes))
}

fn hmac_sha256(key: &[u8], text: &str) -> hmac::Tag {
    hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key), text.as_bytes())
}

/// Formats the whole seconds of a time as UTC.
fn format_time(time: Timestamp, format: &str) -> String {
    jiff::Timestamp::from_second(time.as_seconds()).unwrap_or_default().strftime(format).to_string()
}

/// The text at a JSON pointer; empty if there is none.
fn text_at<'v>(value: &'v Value, pointer: &str) -> &'v str {
    value.pointer(pointer).and_then(Value::as_str).unwrap_or_default()
}

/// The number at a JSON pointer. Alibaba writes some numbers as text.
fn number_at(value: &Value, pointer: &str) -> Option<i64> {
    value.pointer(pointer).and_then(Value::as_i64).or_else(|| text_at(value, pointer).parse().ok())
}

/// The list at a JSON pointer; empty if there is none.
fn list_at<'v>(value: &'v Value, pointer: &str) -> &'v [Value] {
    value.pointer(pointer).and_then(Value::as_array).map_or_default(Vec::as_slice)
}
