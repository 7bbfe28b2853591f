//! Parses and validates the SMS provider settings, without using the network.

use std::collections::BTreeMap;

use yepiao_assembly::message::set::{self, TemplateSet};
use yepiao_flows::base::secrets::SmsKeys;

use crate::outside::gateway::provider::aliyun::Aliyun;
use crate::outside::gateway::provider::tencent::Tencent;
use crate::outside::gateway::provider::{
    Endpoint, ProviderApi, ProviderGateway, RegisteredTemplate,
};
use crate::outside::gateway::webhook::Webhook;
use crate::outside::gateway::{DEFAULT_CALLS, MAX_CALLS, SmsError, SmsSender, http};
use crate::prelude::*;
use crate::state::urls;

const DEFAULT_REGION: &str = "ap-guangzhou";
/// The name of the single template that SMS verification (短信认证) uses for all codes.
const SHARED_CODE_TEMPLATE: &str = "code";

/// An SMS provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::EnumString, strum::IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Provider {
    /// The operator's own gateway, if there is one.
    Webhook,
    Aliyun,
    /// Alibaba's 短信认证, which is open to individuals and sends only codes.
    AliyunVerify,
    Tencent,
}

impl Provider {
    /// The provider's name in `--sms-provider`.
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    pub fn parse(word: &str) -> Option<Self> {
        word.parse().ok()
    }

    /// The product's name in Chinese and English.
    pub const fn labels(self) -> Text {
        match self {
            Self::Webhook => ["自己的短信网关", "a gateway of your own"],
            Self::Aliyun => ["阿里云短信服务", "Alibaba Cloud SMS"],
            Self::AliyunVerify => ["阿里云短信认证", "Alibaba Cloud SMS verification"],
            Self::Tencent => ["腾讯云短信", "Tencent Cloud SMS"],
        }
    }

    pub const fn is_codes_only(self) -> bool {
        matches!(self, Self::AliyunVerify)
    }

    /// The provider's web console, where the operator manages billing, signatures, templates and
    /// sent messages.
    pub const fn console(self) -> Option<&'static str> {
        match self {
            Self::Webhook => None,
            Self::Aliyun => Some("dysms.console.aliyun.com"),
            Self::AliyunVerify => Some("dypns.console.aliyun.com"),
            Self::Tencent => Some("console.cloud.tencent.com/smsv2"),
        }
    }

    /// Provider-specific advice on registering a template's variables, in Chinese and English.
    pub fn advise_on_variables(self, template: &set::Registration) -> Option<Text> {
        match (self, template.is_code) {
            _ if template.variables.is_empty() => None,
            (Self::Aliyun, true) => Some([
                "code 的变量属性选“仅数字”",
                "as the 变量属性 of code, choose 仅数字 (digits only)",
            ]),
            (Self::Aliyun, false) => Some([
                "每个变量的变量属性都选“其他号码”",
                "as the 变量属性 of each variable, choose 其他号码 (other number)",
            ]),
            (Self::Tencent, false) => Some([
                "腾讯云可能不批准带变量的通知。不批准就空着编号：只是这一种短信发不了",
                "Tencent may not allow variables in notices. In that case, leave the id empty. Other messages are not affected",
            ]),
            _ => None,
        }
    }

    /// Converts `【signature】…{name}…` for the provider's console, by removing the signature and
    /// using the provider's variable syntax.
    pub fn format_template(self, words: &str) -> String {
        let body = words.split_once('】').map_or(words, |(_, body)| body);
        match self {
            Self::Webhook => words.to_owned(),
            Self::Aliyun | Self::AliyunVerify => body.replace('{', "${"),
            Self::Tencent => (1..=u8::MAX).zip(set::variables(body)).fold(
                body.to_owned(),
                |text, (position, name)| {
                    text.replace(&format!("{{{name}}}"), &format!("{{{position}}}"))
                },
            ),
        }
    }
}

/// The unparsed provider settings. An empty string means that a setting is not set.
#[derive(Debug, Clone, Default)]
pub struct ProviderSettings {
    pub provider: String,
    /// Replaces the provider's own address.
    pub endpoint: String,
    /// The path of a PEM file with the only authorities that are trusted.
    pub ca_file: String,
    /// The set of templates.
    pub templates: String,
    /// The provider's template ids, in the form `name=id,name=id`.
    pub template_ids: String,
    /// Tencent's `SmsSdkAppId`.
    pub app_id: String,
    /// Tencent's region.
    pub region: String,
    /// How many calls may run at once.
    pub calls: String,
}

impl ProviderSettings {
    fn parse_calls(&self) -> Result<usize, SmsError> {
        let calls =
            if self.calls.is_empty() { Some(DEFAULT_CALLS) } else { self.calls.parse().ok() };
        calls.filter(|calls| (1..=MAX_CALLS).contains(calls)).ok_or_else(|| {
            SmsError::new(
                format!("--sms-calls 要写 1 到 {MAX_CALLS} 之间的整数；不写就是 {DEFAULT_CALLS}"),
                format!(
                    "--sms-calls has to be a whole number from 1 to {MAX_CALLS}; the default is {DEFAULT_CALLS}"
                ),
            )
        })
    }

    pub fn parse_templates(&self) -> Result<TemplateSet, SmsError> {
        TemplateSet::parse(&self.templates).ok_or_else(|| {
            SmsError::new(
                "--sms-templates 要写 4 或 4-no-link",
                "--sms-templates must be 4 or 4-no-link",
            )
        })
    }

    pub fn parse_provider(&self) -> Result<Provider, SmsError> {
        let word = self.provider.as_str();
        Provider::parse(if word.is_empty() { "webhook" } else { word }).ok_or_else(|| {
            SmsError::new(
                format!(
                    "--sms-provider：没有“{word}”，请写 aliyun、aliyun-verify、tencent 或 webhook"
                ),
                format!(
                    "--sms-provider: there is no {word:?}; write aliyun, aliyun-verify, tencent or webhook"
                ),
            )
        })
    }
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn is_identifier(text: &str) -> bool {
    !text.is_empty()
        && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-'))
}

/// Reads `name=id,name=id`. An id may be empty while its template is in review.
fn parse_template_ids<'t>(
    text: &'t str,
    provider: Provider,
    names: &[&str],
) -> Result<BTreeMap<&'t str, &'t str>, SmsError> {
    let fault = |zh: String, en: String| {
        SmsError::new(format!("--sms-template-ids：{zh}"), format!("--sms-template-ids: {en}"))
    };

    let mut ids = BTreeMap::new();
    for entry in text.split([',', '，']).map(str::trim).filter(|entry| !entry.is_empty()) {
        let Some((name, id)) =
            entry.split_once(['=', '＝']).map(|(name, id)| (name.trim(), id.trim()))
        else {
            return Err(fault(
                format!("“{entry}”要写成 模板名=编号，几个模板之间用逗号隔开"),
                format!("write {entry:?} as name=id, with commas between the templates"),
            ));
        };

        if !names.contains(&name) && !set::is_retired_template(name) {
            let names = names.join(", ");
            return Err(fault(
                format!("现在用的这套模板（--sms-templates）里没有 {name}，只有：{names}"),
                format!("the set in use (--sms-templates) has no template {name}, only: {names}"),
            ));
        }

        let is_valid =
            if provider == Provider::Tencent { is_number(id) } else { is_identifier(id) };
        if !id.is_empty() && !is_valid {
            let example = if provider == Provider::Aliyun { "SMS_123456789" } else { "100001" };
            return Err(fault(
                format!("{name} 的编号“{id}”不对，应当像 {example}"),
                format!("{id:?} is no id for {name}; an id looks like {example}"),
            ));
        }

        if ids.insert(name, id).is_some() {
            return Err(fault(format!("{name} 写了两次"), format!("{name} is given twice")));
        }
    }

    ids.retain(|_, id| !id.is_empty());
    Ok(ids)
}

impl SmsSender {
    /// Checks a provider's settings and sends through it from now on.
    pub fn set_provider(&mut self, settings: &ProviderSettings) -> Result<(), SmsError> {
        let provider = settings.parse_provider()?;
        self.templates = settings.parse_templates()?;
        self.names_retired_set =
            !["", self.templates.word()].contains(&settings.templates.as_str());
        self.calls = settings.parse_calls()?;
        let agent = http::build_agent(http::read_authorities(&settings.ca_file)?);

        let default_origin = match provider {
            Provider::Webhook => {
                if let Some((url, keys)) =
                    self.webhook_url.as_deref().zip(self.signature_keys.clone())
                {
                    self.gateway = Some(Arc::new(Webhook::new(url, self.is_test, keys, agent)?));
                }
                return Ok(());
            }
            Provider::Aliyun => "https://dysmsapi.aliyuncs.com",
            Provider::AliyunVerify => "https://dypnsapi.aliyuncs.com",
            Provider::Tencent => "https://sms.tencentcloudapi.com",
        };

        let endpoint = Endpoint {
            origin: self.choose_origin(&settings.endpoint, default_origin)?,
            agent,
            keys: self.checked_keys()?,
        };
        let api: Box<dyn ProviderApi> = if provider == Provider::Tencent {
            Box::new(build_tencent(endpoint, settings)?)
        } else {
            Box::new(Aliyun { endpoint, is_codes_only: provider.is_codes_only() })
        };

        let templates = self.register_templates(provider, &settings.template_ids)?;
        let gateway = Arc::new(ProviderGateway {
            provider,
            api,
            signature: self.signature.clone(),
            templates,
        });

        self.provider_gateway = Some(Arc::clone(&gateway));
        self.gateway = Some(gateway);
        self.outbox = None;
        Ok(())
    }

    pub fn provider(&self) -> Provider {
        self.provider_gateway.as_ref().map_or(Provider::Webhook, |gateway| gateway.provider)
    }

    pub fn is_codes_only(&self) -> bool {
        self.provider().is_codes_only()
    }

    fn choose_origin(&self, endpoint: &str, default_origin: &str) -> Result<String, SmsError> {
        let endpoint = endpoint.trim_end_matches('/');
        if endpoint.is_empty() && self.is_test {
            return Err(SmsError::new(
                "测试用的密钥文件不会连接真的短信公司：请用 --sms-endpoint 指定模拟的地址，或者换用正式的密钥文件",
                "with secrets for tests no real provider is called: name a mock with --sms-endpoint, or use real secrets",
            ));
        }
        if !endpoint.is_empty() && !urls::is_origin(endpoint, false) {
            return Err(SmsError::new(
                "--sms-endpoint 要写成 https://主机名，后面不带路径；只有本机可以用 http://",
                "--sms-endpoint has to be https://HOST, without a path; http:// is only for this machine",
            ));
        }

        Ok(if endpoint.is_empty() { default_origin } else { endpoint }.to_owned())
    }

    fn checked_keys(&self) -> Result<SmsKeys, SmsError> {
        let is_key =
            |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_graphic());
        self.provider_keys
            .clone()
            .filter(|keys| is_key(&keys.key_id) && is_key(&keys.key_secret))
            .ok_or_else(|| {
                SmsError::new(
                    "密钥文件里要有 [sms]，下面两行是短信公司给的 key_id = \"…\" 和 key_secret = \"…\"，里面不能有空格或汉字",
                    "the secrets file needs [sms] with the provider's key_id = \"…\" and key_secret = \"…\", both without spaces",
                )
            })
    }

    /// Assigns the configured ids to the templates that the provider can send.
    fn register_templates(
        &self,
        provider: Provider,
        ids: &str,
    ) -> Result<BTreeMap<&'static str, RegisteredTemplate>, SmsError> {
        let templates = self.templates.registrations(&self.signature, &self.host);
        let mut names: Vec<&str> = templates.iter().map(|template| template.name).collect();
        if provider.is_codes_only() {
            names.insert(0, SHARED_CODE_TEMPLATE);
        }

        let ids = parse_template_ids(ids, provider, &names)?;
        let shared_id = ids.get(SHARED_CODE_TEMPLATE).filter(|_| provider.is_codes_only());

        let templates =
            templates.into_iter().filter(|template| template.is_code || !provider.is_codes_only());
        let register = |set::Registration { name, variables, .. }| {
            let id = ids.get(name).or(shared_id).map(|id| (*id).to_owned());
            (name, RegisteredTemplate { id, variables })
        };
        Ok(templates.map(register).collect())
    }
}

fn build_tencent(endpoint: Endpoint, settings: &ProviderSettings) -> Result<Tencent, SmsError> {
    if !is_number(&settings.app_id) {
        return Err(SmsError::new(
            "腾讯云短信要有 --sms-app-id：控制台“应用管理”里的 SDKAppID，是一串数字，像 1400006666",
            "Tencent Cloud SMS needs --sms-app-id: the SDKAppID of the console's application, digits like 1400006666",
        ));
    }

    let region = if settings.region.is_empty() { DEFAULT_REGION } else { settings.region.as_str() };
    if !is_identifier(region) {
        return Err(SmsError::new(
            "--sms-region 不对，应当像 ap-guangzhou",
            "--sms-region is wrong; a region looks like ap-guangzhou",
        ));
    }

    Ok(Tencent { endpoint, app_id: settings.app_id.clone(), region: region.to_owned() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn templates_are_converted_to_the_syntax_of_each_provider() {
        let words = "【湖光社区】前四位 {first}，后四位 {second}。";
        assert_eq!(Provider::Aliyun.format_template(words), "前四位 ${first}，后四位 ${second}。");
        assert_eq!(Provider::Tencent.format_template(words), "前四位 {1}，后四位 {2}。");
        assert_eq!(Provider::Webhook.format_template(words), words);
    }
}
