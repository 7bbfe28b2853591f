//! Checks the SMS settings and the provider account, so that the operator can fix problems before
//! they affect owners.

use yepiao_assembly::message::set::template_title;
use yepiao_flows::owners::sms_holds::{self, HoldReason};
use yepiao_flows::owners::sms_signature::{self, CarrierFault};

use crate::background::checks::Level;
use crate::outside::gateway::provider::{
    ErrorClass, Provider, ProviderError, ProviderGateway, RegisteredTemplate, SignatureStatus,
};
use crate::outside::gateway::{GatewayMessage, SmsError, SmsSender, Way};
use crate::prelude::*;

/// The result of one check.
#[derive(Debug, Clone)]
pub struct SmsFinding {
    pub level: Level,
    /// What was found and what to do, in Chinese and English.
    pub words: Text<String>,
}

impl SmsFinding {
    fn new(level: Level, words: Text<impl Into<String>>) -> Self {
        Self { level, words: words.map(Into::into) }
    }

    /// Builds a finding for a problem with the given templates.
    fn about_templates(names: &[&str], reason: HoldReason) -> Self {
        let titles: Vec<&str> = names.iter().map(|name| template_title(name)).collect();
        let [zh, _] = sms_holds::explain(reason, &titles.join("、"));
        let [_, en] = sms_holds::explain(reason, &names.join(", "));
        Self { level: Level::Bad, words: [zh, en] }
    }

    /// Reports the carriers with which the signature is not registered. Returns `None` if there are
    /// none.
    pub(crate) fn about_carriers(faults: &[CarrierFault]) -> Option<Self> {
        let level =
            if faults.iter().any(CarrierFault::needs_action) { Level::Bad } else { Level::Note };
        Some(Self { level, words: sms_signature::explain(faults)? })
    }
}

impl ProviderError {
    /// Says what is wrong and what to do, in Chinese and English.
    fn explain(&self) -> Text<String> {
        let [zh, en] = match self.class {
            ErrorClass::Hold(reason) => return sms_holds::explain(reason, &self.code),
            ErrorClass::Refused => [
                "短信公司不接受。请在它的网站上查这个错误码",
                "the provider refused. Look up this error code on its website",
            ],
            ErrorClass::Number => [
                "这个手机号不对，或者被运营商屏蔽了。请换一个号码",
                "this phone number is wrong or blocked. Use another number",
            ],
            ErrorClass::PhoneLimit(_) => [
                "这个手机号收的短信太多了。请过一会儿再试，或者换一个号码",
                "this phone has had too many messages. Try again later, or use another number",
            ],
            ErrorClass::Temporary | ErrorClass::Unknown => [
                "连不上短信公司，或者它暂时有故障。请检查服务器能不能上网，过一会儿再试",
                "the provider cannot be reached or has a fault. Check the server's network and try again later",
            ],
        };
        [format!("{zh}（{}）", self.code), format!("{en} ({})", self.code)]
    }
}

/// Converts the provider's "not found" error to `missing`. Other errors are returned, because they
/// do not show whether the item exists.
fn tolerate_missing<T>(result: Result<T, ProviderError>, missing: T) -> Result<T, ProviderError> {
    match result {
        Err(ProviderError {
            class: ErrorClass::Hold(HoldReason::Template | HoldReason::Signature),
            ..
        }) => Ok(missing),
        result => result,
    }
}

impl ProviderGateway {
    pub(in crate::outside::gateway) fn check_has_id(&self, name: &str) -> Result<(), SmsError> {
        if self.templates.get(name).is_some_and(|template| template.id.is_some()) {
            return Ok(());
        }
        Err(SmsError(SmsFinding::about_templates(&[name], HoldReason::NoTemplateId).words))
    }

    /// Sends a message that is not queued, and explains a failure.
    pub(in crate::outside::gateway) fn send_once(
        &self,
        message: &GatewayMessage<'_>,
    ) -> Result<(), SmsError> {
        self.submit(message).map(drop).map_err(|error| SmsError(error.explain()))
    }

    /// Whether the provider might refuse to register this template.
    fn may_refuse(&self, template: &RegisteredTemplate) -> bool {
        self.provider == Provider::Tencent && template.variables.iter().any(|name| name != "code")
    }

    /// Queries the account's status. Results are appended to `findings`, so that they survive a
    /// later error.
    fn query_account(
        &self,
        findings: &mut Vec<SmsFinding>,
        now: Timestamp,
    ) -> Result<(), ProviderError> {
        let status = self.api.query_signature_status(&self.signature, now);
        let signature = tolerate_missing(status, Some(SignatureStatus::default()))?;
        findings.extend(signature.as_ref().and_then(|status| {
            if status.is_approved {
                SmsFinding::about_carriers(&status.carrier_faults)
            } else {
                Some(SmsFinding::new(Level::Bad, sms_holds::explain(HoldReason::Signature, "")))
            }
        }));

        let mut approved = Vec::new();
        let mut unapproved = Vec::new();
        for (&name, template) in &self.templates {
            let Some(id) = &template.id else { continue };
            if tolerate_missing(self.api.is_template_approved(id, now), false)? {
                approved.push(name);
            } else {
                unapproved.push(name);
            }
        }

        if !unapproved.is_empty() {
            findings.push(SmsFinding::about_templates(&unapproved, HoldReason::Template));
        }
        if !approved.is_empty() {
            let count = approved.len();
            let words = [
                format!("密钥可以用，{count} 个模板已通过审核。余额请到短信公司的网站查看"),
                format!(
                    "the keys work, and {count} templates are approved. The balance is on the provider's website"
                ),
            ];
            findings.push(SmsFinding::new(Level::Good, words));
        }

        // A new account has no template ids yet. Always report something, because an empty result
        // would look like a pass.
        if findings.is_empty() {
            findings.push(if signature.is_some() {
                let words = ["密钥可以用，签名已通过审核", "the keys work, and the signature is approved"];
                SmsFinding::new(Level::Good, words)
            } else {
                let words = [
                    "还没有模板编号，所以没有向短信公司查询。填上编号以后，请再检查一次",
                    "the provider was not asked, because no template has an id. Check again when one has",
                ];
                SmsFinding::new(Level::Note, words)
            });
        }
        Ok(())
    }
}

impl SmsSender {
    /// Checks a built-in provider's settings without using the network.
    pub(crate) fn check_settings(&self) -> Vec<SmsFinding> {
        let Some(gateway) = self.provider_gateway.as_deref() else { return Vec::new() };
        let [zh, en] = gateway.provider.labels();
        let route = [format!("通过{zh}发送"), format!("through {en}")];
        let mut findings = vec![SmsFinding::new(Level::Good, route)];

        if self.is_codes_only() {
            let words = [
                "只能发验证码：不能用短信发通知单编号、催票，也不能告诉业主“已收到您的选票”。要发这些短信，请改用单位的短信账号",
                "only codes can be sent: no slip by SMS, no reminder, and no message that a ballot was received. Those need an organisation's SMS account",
            ];
            findings.push(SmsFinding::new(Level::Note, words));
        }
        findings
    }

    /// Says which templates the operator has yet to register, without using the network.
    pub fn check_templates(&self) -> Vec<SmsFinding> {
        let mut findings = Vec::new();
        if self.names_retired_set && self.way() == Way::Webhook && !self.is_codes_only() {
            let set = self.templates.word();
            let words = [
                format!(
                    "设置里写的那套短信模板已经停用，现在按第 4 套发送，其中没有报备的模板发不出去。请运行 yepiao admin sms-templates，补报列出的模板，再把 --sms-templates 改成 {set}"
                ),
                format!(
                    "the template set in the settings no longer exists, so set 4 is used, and its unapproved templates cannot be sent. Register those that yepiao admin sms-templates lists, then set --sms-templates to {set}"
                ),
            ];
            findings.push(SmsFinding::new(Level::Bad, words));
        }

        let Some(gateway) = self.provider_gateway.as_deref() else { return findings };
        let list_missing = |may_refuse: bool| -> Vec<&str> {
            let missing = gateway.templates.iter().filter(|(_, template)| template.id.is_none());
            missing
                .filter(|(_, template)| gateway.may_refuse(template) == may_refuse)
                .map(|(name, _)| *name)
                .collect()
        };
        let missing = list_missing(false);
        let refusable = list_missing(true);

        if !refusable.is_empty() {
            let titles: Vec<&str> = refusable.iter().map(|name| template_title(name)).collect();
            let words = [
                format!(
                    "带变量的模板还没有编号（{}），这些短信发不了。腾讯云可能不批准带变量的通知；不批准的话，通知单请用纸质的",
                    titles.join("、")
                ),
                format!(
                    "templates with variables have no id ({}), so these messages cannot be sent. Tencent may allow no variables in notices; then hand out slips on paper",
                    refusable.join(", ")
                ),
            ];
            findings.push(SmsFinding::new(Level::Note, words));
        }
        if !missing.is_empty() {
            findings.push(SmsFinding::about_templates(&missing, HoldReason::NoTemplateId));
        }
        findings
    }

    /// Queries a built-in provider for the status of the keys, signature and templates. Blocks
    /// until it responds.
    pub fn check_account(&self, now: Timestamp) -> Vec<SmsFinding> {
        let Some(gateway) = self.provider_gateway.as_deref() else { return Vec::new() };
        if self.is_codes_only() {
            let words = [
                "短信认证的账户不能查询。请发一条测试短信",
                "this kind of account cannot be queried. Send a test message",
            ];
            return vec![SmsFinding::new(Level::Note, words)];
        }

        let mut findings = Vec::new();
        match gateway.query_account(&mut findings, now) {
            Ok(()) => {}
            // A careful operator may restrict the keys to sending, so this is not an error.
            Err(ProviderError { class: ErrorClass::Hold(HoldReason::Permission), code }) => {
                let words = [
                    format!(
                        "这对密钥没有查询签名或模板的权限（{code}）。这不影响发送；请发一条测试短信，并到短信公司的网站查看签名和模板的状态"
                    ),
                    format!(
                        "these keys lack the permission to ask about signature or templates ({code}). Send a test message, and look at both on the provider's website"
                    ),
                ];
                findings.push(SmsFinding::new(Level::Note, words));
            }
            Err(error) => findings.push(SmsFinding::new(Level::Bad, error.explain())),
        }
        findings
    }

    /// Whether a built-in provider rejects the keys. This works without template ids, and blocks
    /// until the provider responds.
    pub fn has_refused_keys(&self, now: Timestamp) -> bool {
        let Some(gateway) = self.provider_gateway.as_deref().filter(|_| !self.is_codes_only())
        else {
            return false;
        };

        // If the provider cannot look up signatures, test the keys by querying an arbitrary
        // template.
        let answer = match gateway.api.query_signature_status(&gateway.signature, now) {
            Ok(None) => gateway.api.is_template_approved("0", now).map(drop),
            answer => answer.map(drop),
        };
        answer.is_err_and(|error| error.class == ErrorClass::Hold(HoldReason::Keys))
    }
}
