//! Sends messages that belong to no community: to staff, to the operator, and test messages.
//!
//! They bypass the queue, because the sender needs the result at once, and because an alert about
//! the database must not depend on it. Each is attempted once, at any hour, even while queued
//! messages are on hold.

use rand_core::Rng as _;
use yepiao_assembly::message::phone::takes_sms;
use yepiao_assembly::message::set::{CodeUse, StaffText, template_title};
use yepiao_assembly::message::text::{Text, Values};
use yepiao_flows::base::fields;
use yepiao_flows::owners::codes;
use yepiao_flows::owners::sending::SendOutcome;

use crate::outside::gateway::{GatewayMessage, SmsError, SmsSender};
use crate::prelude::*;
use crate::state::transaction;

const NOT_SET_UP: [&str; 2] = [
    "还没有设置短信。请设置短信公司（YEPIAO_SMS_PROVIDER）或短信网关（YEPIAO_SMS_URL）",
    "SMS are not set up. Configure a provider (YEPIAO_SMS_PROVIDER) or a gateway (YEPIAO_SMS_URL)",
];

fn to_fault(error: impl std::fmt::Display) -> SmsError {
    SmsError::new(error.to_string(), error.to_string())
}

impl SmsSender {
    /// Checks that the settings allow this message to be sent, without using the network. The error
    /// explains how to fix them.
    pub fn check_can_send(&self, text: StaffText) -> Result<(), SmsError> {
        let name = text.text().name;
        let title = template_title(name);
        if self.gateway.is_none() {
            Err(SmsError(NOT_SET_UP.map(String::from)))
        } else if self.is_codes_only() && text != StaffText::Code {
            Err(SmsError::new(
                format!(
                    "这个短信账户只能发验证码，发不了“{title}”。要发这种短信，请改用单位的短信账户"
                ),
                format!(
                    "this SMS account sends only codes, and not {name}. That needs an organisation's account"
                ),
            ))
        } else {
            self.provider_gateway.as_deref().map_or(Ok(()), |provider| provider.check_has_id(name))
        }
    }

    /// Sends a message to a staff member or to the operator. Only [`StaffText::Code`] takes a
    /// `code`. It blocks until the provider has answered, for ten seconds at most, so call it
    /// outside a transaction. The caller limits how often it is used.
    pub(crate) fn send_to_staff(
        &self,
        text: StaffText,
        phone: &str,
        code: Option<&str>,
        now: Timestamp,
    ) -> Result<(), SmsError> {
        self.check_can_send(text)?;
        self.send_now("staff", phone, text.text(), code, now)
    }

    /// Sends a made-up code and returns it. It uses the template of the voting code, because that
    /// one matters most and every provider has it. It blocks until the provider has answered.
    pub(crate) fn send_test(&self, phone: &str, now: Timestamp) -> Result<String, SmsError> {
        let code = codes::generate_code(&mut transaction::system_rng().map_err(to_fault)?);
        self.send_now("test", phone, CodeUse::Voting.text(), Some(code.as_str()), now)?;
        Ok(code.as_str().to_owned())
    }

    fn send_now(
        &self,
        id_prefix: &str,
        phone: &str,
        text: Text,
        code: Option<&str>,
        now: Timestamp,
    ) -> Result<(), SmsError> {
        let phone = fields::phone(phone.trim())
            .ok()
            .filter(|phone| takes_sms(phone))
            .map(Zeroizing::new)
            .ok_or_else(|| {
                SmsError::new(
                    "请输入 11 位的中国大陆手机号",
                    "enter an 11-digit mainland China mobile number",
                )
            })?;
        let gateway =
            self.gateway.as_deref().ok_or_else(|| SmsError(NOT_SET_UP.map(String::from)))?;

        let id =
            format!("{id_prefix}-{:016x}", transaction::system_rng().map_err(to_fault)?.next_u64());
        let values: Values = code
            .into_iter()
            .map(|code| ("code".to_owned(), Zeroizing::new(code.to_owned())))
            .collect();
        let template = text.template(&self.signature, &self.host).map_err(to_fault)?;
        let rendered = template.render(&values).map_err(to_fault)?;
        let message = GatewayMessage {
            id: &id,
            template: text.name,
            phone: &phone,
            values: &values,
            text: rendered.text(),
            now,
        };

        if let Some(provider) = self.provider_gateway.as_deref() {
            return provider.send_once(&message);
        }
        if gateway.send(&message).outcome == SendOutcome::Accepted {
            return Ok(());
        }
        Err(SmsError::new(
            "短信网关连不上，或者不接受这条短信。请核对 --sms-url 和证书（--sms-ca-file），并查看网关的日志",
            "the gateway is unreachable or rejected the message. Check --sms-url, the \
             certificate (--sms-ca-file) and the gateway's log",
        ))
    }
}
