//! What the operator can find out before the first owner needs a message: the settings, the account, and a test message.

use rand_core::Rng as _;
use zeroize::Zeroizing;

use crate::api::outside::gateway::provider::{ErrorClass, ProviderError, ProviderGateway};
use crate::api::outside::gateway::{GatewayMessage, SmsFault, SmsSender};
use crate::api::state::transaction;
use crate::assembly::message::kind::Kind;
use crate::assembly::message::phone::takes_sms;
use crate::assembly::message::set::template_title;
use crate::election::language::Text;
use crate::flows::base::fields;
use crate::flows::owners::codes;
use crate::flows::owners::messages::{OutgoingMessage, SendOutcome, Topic};
use crate::flows::owners::sms_holds::HoldReason;

/// How much a finding matters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SmsLevel {
    Good,
    Note,
    Bad,
}

/// The result of one check.
#[derive(Debug, Clone)]
pub(crate) struct SmsFinding {
    pub(crate) level: SmsLevel,
    /// What was found and what to do, in Chinese and English.
    pub(crate) words: Text<String>,
}

impl SmsFinding {
    /// A fault of the named templates.
    fn about_templates(names: &[&str], reason: HoldReason) -> Self {
        let titles: Vec<&str> = names.iter().map(|name| template_title(name)).collect();
        let ([zh, _], [_, en]) = (reason.explain(&titles.join("、")), reason.explain(&names.join(", ")));
        Self { level: SmsLevel::Bad, words: [zh, en] }
    }
}

impl ProviderError {
    /// Says what is wrong and what to do, in Chinese and English.
    fn explain(&self) -> Text<String> {
        let [zh, en] = match self.class {
            ErrorClass::Hold(reason) => return reason.explain(&self.code),
            ErrorClass::Refused => {
                ["短信公司不接受。请在它的网站上查这个错误码", "the provider refused. Look up this error code on its website"]
            }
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

/// Takes the provider's "there is no such thing" as an answer.
fn tolerate_missing<T>(result: Result<T, ProviderError>, missing: T) -> Result<T, ProviderError> {
    match result {
        Err(ProviderError {
            class: ErrorClass::Refused | ErrorClass::Hold(HoldReason::Template | HoldReason::Signature),
            ..
        }) => Ok(missing),
        result => result,
    }
}

impl ProviderGateway {
    fn ask_about_account(&self, now: i64) -> Result<Vec<SmsFinding>, ProviderError> {
        let mut findings = Vec::new();
        let is_signature_approved = tolerate_missing(self.api.is_signature_approved(&self.signature, now), Some(false))?;
        if is_signature_approved == Some(false) {
            findings.push(SmsFinding { level: SmsLevel::Bad, words: HoldReason::Signature.explain("") });
        }
        let (mut approved, mut unapproved) = (Vec::new(), Vec::new());
        for (name, id) in self.templates.iter().filter_map(|(name, template)| Some((*name, template.id.as_deref()?))) {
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
                format!("the keys work, and {count} templates are approved. The balance is on the provider's website"),
            ];
            findings.push(SmsFinding { level: SmsLevel::Good, words });
        }
        // A new account has no template ids yet, and silence would look like a check that has passed.
        if findings.is_empty() {
            let (level, words) = if is_signature_approved.is_some() {
                (SmsLevel::Good, ["密钥可以用，签名已通过审核", "the keys work, and the signature is approved"])
            } else {
                let words = [
                    "还没有模板编号，所以没有向短信公司查询。填上编号以后，请再检查一次",
                    "the provider was not asked, because no template has an id. Check again when one has",
                ];
                (SmsLevel::Note, words)
            };
            findings.push(SmsFinding { level, words: words.map(String::from) });
        }
        Ok(findings)
    }
}

impl SmsSender {
    /// Describes the settings of a built-in provider. It uses no network.
    pub(crate) fn check_settings(&self) -> Vec<SmsFinding> {
        let Some(gateway) = self.provider_gateway.as_deref() else { return Vec::new() };
        let [zh, en] = gateway.provider.labels();
        let mut findings =
            vec![SmsFinding { level: SmsLevel::Good, words: [format!("通过{zh}发送"), format!("through {en}")] }];
        if self.is_codes_only() {
            let words = [
                "只能发验证码：不能用短信发通知单编号、催票，也不能告诉业主“已收到您的选票”。要发这些短信，请改用单位的短信账号",
                "only codes can be sent: no slip by SMS, no reminder, and no message that a ballot was received. Those need an organisation's SMS account",
            ];
            findings.push(SmsFinding { level: SmsLevel::Note, words: words.map(String::from) });
        }
        let missing: Vec<&str> =
            gateway.templates.iter().filter(|(_, template)| template.id.is_none()).map(|(name, _)| *name).collect();
        if !missing.is_empty() {
            findings.push(SmsFinding::about_templates(&missing, HoldReason::NoTemplateId));
        }
        findings
    }

    /// Asks a built-in provider about keys, signature and templates. It blocks until the provider has answered.
    pub(crate) fn check_account(&self, now: i64) -> Vec<SmsFinding> {
        let Some(gateway) = self.provider_gateway.as_deref() else { return Vec::new() };
        if self.is_codes_only() {
            let words =
                ["短信认证的账户不能查询。请发一条测试短信", "this kind of account cannot be queried. Send a test message"];
            return vec![SmsFinding { level: SmsLevel::Note, words: words.map(String::from) }];
        }
        gateway.ask_about_account(now).unwrap_or_else(|error| {
            // Keys that may only send are a careful operator's choice, and no fault.
            let finding = if error.class == ErrorClass::Hold(HoldReason::Permission) {
                let words = [
                    "这对密钥没有查询模板的权限。请发一条测试短信",
                    "these keys may not ask about templates. Send a test message",
                ];
                SmsFinding { level: SmsLevel::Note, words: words.map(String::from) }
            } else {
                SmsFinding { level: SmsLevel::Bad, words: error.explain() }
            };
            vec![finding]
        })
    }

    /// Whether a built-in provider says that the keys are wrong. It needs no template id, and blocks until there is an answer.
    pub(crate) fn has_refused_keys(&self, now: i64) -> bool {
        let Some(gateway) = self.provider_gateway.as_deref().filter(|_| !self.is_codes_only()) else { return false };
        // Where signatures cannot be asked about, a question about any template shows it.
        let answer = match gateway.api.is_signature_approved(&gateway.signature, now) {
            Ok(None) => gateway.api.is_template_approved("0", now).map(Some),
            answer => answer,
        };
        answer.is_err_and(|error| error.class == ErrorClass::Hold(HoldReason::Keys))
    }

    /// Sends a made-up code at once, past the queue, and returns it. It uses the template of the voting code, because that one
    /// matters most and every provider has it. It blocks until the provider has answered.
    pub(crate) fn send_test(&self, phone: &str, now: i64) -> Result<String, SmsFault> {
        let phone =
            fields::phone(phone.trim()).ok().filter(|phone| takes_sms(phone)).map(Zeroizing::new).ok_or_else(|| {
                SmsFault::new("请输入 11 位的中国大陆手机号", "enter a mobile number of mainland China, 11 digits")
            })?;
        let gateway = self.gateway.as_deref().ok_or_else(|| {
            SmsFault::new(
                "还没有设置短信。请运行 sudo yepiao setup（或者设置 --sms-provider、--sms-url）",
                "SMS are not set up. Run sudo yepiao setup (or set --sms-provider or --sms-url)",
            )
        })?;
        let mut rng = transaction::new_rng().map_err(|error| SmsFault::new(error.to_string(), error.to_string()))?;
        let code = codes::generate_code(&mut rng);
        let values = [("code".to_owned(), code.clone()), ("purpose".to_owned(), Zeroizing::new("业主大会投票".to_owned()))];
        let message = OutgoingMessage {
            id: format!("test-{:016x}", rng.next_u64()),
            attempt: String::new(),
            urgent: true,
            kind: Topic::Standard(Kind::Code),
            phone,
            values: values.into(),
            unsure_since: None,
        };
        if let Some((provider, (template, values, text))) = self.provider_gateway.as_deref().zip(self.render(&message)) {
            let message =
                GatewayMessage { id: &message.id, template, phone: &message.phone, values: &values, text: text.text(), now };
            provider.submit(&message).map_err(|error| SmsFault(error.explain()))?;
        } else if self.send(gateway, &message, now) != SendOutcome::Accepted {
            return Err(SmsFault::new(
                "短信网关连不上，或者不接受这条短信。请核对 --sms-url 和证书（--sms-ca-file），并查看网关的日志",
                "the gateway cannot be reached or does not take the message. Check --sms-url, the certificate (--sms-ca-file) and the gateway's log",
            ));
        }
        Ok(code.as_str().to_owned())
    }
}
