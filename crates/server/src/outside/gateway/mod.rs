//! Sends SMS. [`yepiao_flows::owners::messages`] queues the messages, and
//! [`yepiao_flows::owners::sending`] handles the results.
//!
//! Messages go to a built-in [`provider`] or to the operator's own gateway, whose format is in
//! [`webhook`] and below. For the demo and for tests, where nothing may reach a real phone, the
//! [`outbox`] keeps messages in memory.
//!
//! The gateway reports what happened to accepted messages. Reports are signed
//! ([`super::signature`]) like requests to the gateway:
//!
//! ```text
//! POST /api/v1/messages/reports
//! Content-Type: application/json
//! Yepiao-Signature: HEX                signature of `yepiao/gateway/v1|report|SECONDS|BODY`, key ring `gateway`
//!
//! {"reports":[{"id":"…","state":"delivered"}]}
//! ```
//!
//! A report can arrive twice, late, or for a deleted message. The service applies the parts that
//! are still relevant, and always sends the same reply.

mod alert_webhook;
mod courier;
mod direct;
mod event_webhook;
mod http;
mod outbox;
mod provider;
mod reports;
mod stamp_authority;
mod webhook;

use std::fmt;

pub use alert_webhook::AlertWebhook;
pub(crate) use courier::{SenderThreads, send_due_messages};
pub use event_webhook::parse_webhook_url;
pub(crate) use event_webhook::post_event;
pub use http::configure_tls;
pub use outbox::{Outbox, TestMessage};
use provider::ProviderGateway;
pub(crate) use provider::SmsFinding;
pub use provider::{Provider, ProviderSettings};
pub use stamp_authority::StampAuthority;
use ureq::tls::RootCerts;
use webhook::Webhook;
use yepiao_assembly::message::set::{CodeUse, Registration, TemplateSet};
use yepiao_assembly::message::template::{Rendered, Template};
use yepiao_assembly::message::text::Values;
use yepiao_flows::base::secrets::{Secrets, SmsKeys};
use yepiao_flows::owners::messages::Coverage;
use yepiao_flows::owners::sending::{OutgoingMessage, SendOutcome, SendResult};
use yepiao_flows::owners::sms_health::Outage;

use crate::outside::signature::{SignatureKeys, SignatureSubject, SignedRequest};
use crate::prelude::*;
use crate::state::keys::Keys;
use crate::state::start_fault::StartFault;

/// How many calls to the provider may run at once. At 200 ms a call, that allows at most 320 codes
/// a second.
const DEFAULT_CALLS: usize = 64;
/// Each call takes a thread and a connection.
const MAX_CALLS: usize = 256;

/// Settings for sending SMS.
#[derive(Debug, Clone)]
pub struct Sms {
    /// The gateway's URL. If it is not set, messages are kept in memory when test keys are used,
    /// and are not sent at all otherwise.
    pub url: Option<String>,
    /// The sender's signature, shown in 【】 at the start of each message. Registered with the
    /// carrier; 2 to 12 characters.
    pub signature: String,
}

impl Default for Sms {
    fn default() -> Self {
        Self { url: None, signature: "业主大会".into() }
    }
}

impl Sms {
    /// Returns a set's templates in the form in which they are submitted for review.
    pub fn registrations(&self, set: TemplateSet, public_url: &str) -> Vec<Registration> {
        set.registrations(&self.signature, host(public_url))
    }
}

/// How messages are sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Way {
    /// Messages are sent to the operator's gateway or provider.
    Webhook,
    /// Messages are stored in a list in memory.
    Outbox,
    /// Messages are not sent.
    Nowhere,
}

/// A wrong setting, or why a test message was not sent. It says what to do, in Chinese and English.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SmsError(pub Text<String>);

impl SmsError {
    fn new(zh: impl Into<String>, en: impl Into<String>) -> Self {
        Self([zh.into(), en.into()])
    }
}

impl fmt::Display for SmsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self([_, en]) = self;
        f.write_str(en)
    }
}

/// A [`StartFault`] has one text, so it gets both languages.
impl From<SmsError> for StartFault {
    fn from(SmsError([zh, en]): SmsError) -> Self {
        Self::Sms(format!("{zh} / {en}"))
    }
}

const fn outcome_label(outcome: &SendOutcome) -> &'static str {
    match outcome {
        SendOutcome::Accepted | SendOutcome::Submitted { .. } => "taken",
        SendOutcome::Refused | SendOutcome::NumberRefused => "refused",
        SendOutcome::InProgress => "at_work",
        SendOutcome::Unreachable { .. } => "unreachable",
        SendOutcome::Unknown { .. } => "unknown",
        SendOutcome::Postponed { .. } => "phone_limit",
        SendOutcome::Held(_) => "held",
    }
}

/// A message in the format that is sent to a gateway.
struct GatewayMessage<'l> {
    /// The message id. It does not change when the message is retried.
    id: &'l str,
    /// The name of the template that the carrier approved.
    template: &'static str,
    phone: &'l str,
    values: &'l Values,
    /// The complete text.
    text: &'l str,
    now: Timestamp,
}

/// Sends messages to phones.
trait Gateway: Send + Sync {
    /// Passes a message to the gateway for sending.
    fn send(&self, message: &GatewayMessage<'_>) -> SendResult;
}

/// Sends SMS as configured.
pub struct SmsSender {
    gateway: Option<Arc<dyn Gateway>>,
    /// The same gateway, if it is a built-in provider.
    provider_gateway: Option<Arc<ProviderGateway>>,
    provider_keys: Option<SmsKeys>,
    webhook_url: Option<String>,
    /// Whether the secrets are for tests.
    is_test: bool,
    outbox: Option<Outbox>,
    signature_keys: Option<SignatureKeys>,
    signature: String,
    host: String,
    templates: TemplateSet,
    /// Whether the settings name one of sets 1 to 3, which [`TemplateSet::parse`] replaces.
    names_retired_set: bool,
    /// How many calls may run at once.
    calls: usize,
}

/// Returns the service's URL without `https://`, as people type it.
pub fn host(public_url: &str) -> &str {
    public_url.split_once("://").map_or(public_url, |(_, host)| host)
}

impl SmsSender {
    /// Checks the settings and creates the gateway.
    pub fn new(settings: &Sms, secrets: &Secrets, public_url: &str) -> Result<Self, StartFault> {
        for Registration { words, .. } in settings.registrations(TemplateSet::WithLink, public_url)
        {
            Template::parse(&words).map_err(|fault| StartFault::Sms(fault.to_string()))?;
        }

        let signature_keys = secrets.gateway.as_ref().map(SignatureKeys::new);
        let outbox = (settings.url.is_none() && secrets.is_test).then(Outbox::default);
        let gateway: Option<Arc<dyn Gateway>> = match (&settings.url, &outbox) {
            (Some(url), _) => {
                let keys = signature_keys
                    .clone()
                    .ok_or_else(|| StartFault::Secrets("gateway: there are no keys".into()))?;
                let agent = http::build_agent(RootCerts::WebPki);
                Some(Arc::new(Webhook::new(url, secrets.is_test, keys, agent)?))
            }
            (None, Some(outbox)) => Some(Arc::new(outbox.clone())),
            (None, None) => None,
        };

        Ok(Self {
            gateway,
            provider_gateway: None,
            provider_keys: secrets.sms.clone(),
            webhook_url: settings.url.clone(),
            is_test: secrets.is_test,
            outbox,
            signature_keys,
            signature: settings.signature.clone(),
            host: host(public_url).to_owned(),
            templates: TemplateSet::WithLink,
            names_retired_set: false,
            calls: DEFAULT_CALLS,
        })
    }

    /// Creates a sender that belongs to no service.
    pub fn open(settings: &Sms, keys: &Keys, public_url: &str) -> Result<Self, StartFault> {
        Self::new(settings, &keys.parse()?, public_url)
    }

    pub const fn way(&self) -> Way {
        match (&self.outbox, &self.gateway) {
            (Some(_), _) => Way::Outbox,
            (None, Some(_)) => Way::Webhook,
            (None, None) => Way::Nowhere,
        }
    }

    /// Stops the test outbox from standing in for a provider.
    pub(crate) fn remove_outbox(&mut self) {
        if self.outbox.take().is_some() {
            self.gateway = None;
        }
    }

    /// Which messages the provider can carry.
    pub fn coverage(&self) -> Coverage {
        if self.gateway.is_none() {
            Coverage::Nothing
        } else if self.is_codes_only() {
            Coverage::CodesOnly
        } else {
            Coverage::Everything
        }
    }

    /// Whether codes for this purpose are unavailable, because of the settings or an outage.
    pub fn are_codes_unavailable(&self, code_use: CodeUse, outage: &Outage) -> bool {
        let name = code_use.text().name;
        let provider = self.provider_gateway.as_deref();
        self.gateway.is_none()
            || outage.stops(name)
            || provider.is_some_and(|provider| provider.check_has_id(name).is_err())
    }

    /// The SMS signature, which recipients see as the sender's name.
    pub fn signature(&self) -> &str {
        &self.signature
    }

    /// Whether the message with a slip's serial says where to enter it.
    pub fn slip_has_link(&self) -> bool {
        self.templates == TemplateSet::WithLink
    }

    /// The name of the company that receives phone numbers and messages, in Chinese and English.
    /// `None` if no messages are sent.
    pub(crate) fn recipient_name(&self) -> Option<Text> {
        let name = match self.provider() {
            Provider::Webhook => {
                ["运营单位选用的短信公司", "The SMS company that the operator uses"]
            }
            Provider::Aliyun | Provider::AliyunVerify => ["阿里云", "Alibaba Cloud"],
            Provider::Tencent => ["腾讯云", "Tencent Cloud"],
        };
        (self.way() == Way::Webhook).then_some(name)
    }

    /// The in-memory outbox, which exists only in the demo and in tests.
    pub const fn outbox(&self) -> Option<&Outbox> {
        self.outbox.as_ref()
    }

    /// Whether a report carries the gateway's valid and recent signature.
    pub fn is_report_authentic(&self, report: &SignedRequest<'_>, now: Timestamp) -> bool {
        self.signature_keys
            .as_ref()
            .is_some_and(|keys| report.is_valid(SignatureSubject::Report, keys, now))
    }

    /// Fills in the template and hands the message to the gateway.
    fn send(&self, gateway: &dyn Gateway, message: &OutgoingMessage, now: Timestamp) -> SendResult {
        // Template and values were checked before, so this fails only for a message queued by
        // another version of the program.
        let Some((template, values, text)) = self.render(message) else {
            return SendOutcome::Refused.into();
        };

        gateway.send(&GatewayMessage {
            id: &message.id,
            template,
            phone: &message.phone,
            values: &values,
            text: text.text(),
            now,
        })
    }

    /// Returns the name of the message's template, the template's values, and the complete text.
    fn render(&self, message: &OutgoingMessage) -> Option<(&'static str, Values, Rendered)> {
        let (text, values) = message.kind.select_text(self.templates, &message.values)?;
        let rendered = text.template(&self.signature, &self.host).ok()?.render(&values).ok()?;
        Some((text.name, values, rendered))
    }
}
