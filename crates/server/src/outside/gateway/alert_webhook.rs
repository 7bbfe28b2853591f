//! Posts alerts to a group chat, which still works when the SMS account has run out of credit.
//!
//! WeCom (企业微信) and DingTalk (钉钉) accept the same JSON, which is also sent to any other URL. Feishu
//! (飞书) has its own format. All three report errors in the body of a 200 response.

use serde_json::{Value, json};
use ureq::Agent;
use ureq::tls::RootCerts;

use crate::outside::gateway::http;
use crate::prelude::*;
use crate::state::urls;

/// The prefix of every message, for chat webhooks that filter by keyword.
const KEYWORD: &str = "业票";
/// WeCom's limit on the length of a message.
const MAX_TEXT_BYTES: usize = 2048;
const MAX_REPLY_BYTES: u64 = 4096;
const FEISHU_PATH: &str = "/open-apis/bot/";

/// The webhook set with `--alert-url`. Its URL contains a key, so it is never shown.
pub struct AlertWebhook {
    url: Zeroizing<String>,
    agent: Agent,
}

impl AlertWebhook {
    /// Validates the URL without using the network.
    pub fn new(url: &str) -> Result<Self, Text<String>> {
        let url = url.trim();
        if !urls::is_allowed(url, false) || url.parse::<ureq::http::Uri>().is_err() {
            let message = [
                "群机器人的网址（--alert-url）要以 https:// 开头，不能有空格。请到群里把它完整地复制一遍",
                "the address for alerts (--alert-url) has to begin with https:// and have no space. Copy all of it from the group",
            ];
            return Err(message.map(String::from));
        }

        let agent = http::build_agent(RootCerts::WebPki);
        Ok(Self { url: Zeroizing::new(url.to_owned()), agent })
    }

    /// Posts a text, truncated to a length that all chat services accept. Blocks for at most ten
    /// seconds. The error says what to do.
    pub fn post(&self, text: &str) -> Result<(), Text<String>> {
        let mut text = format!("【{KEYWORD}】{text}");
        text.truncate(text.floor_char_boundary(MAX_TEXT_BYTES));
        let (body, code_field) = if self.url.contains(FEISHU_PATH) {
            (json!({ "msg_type": "text", "content": { "text": text } }), "code")
        } else {
            (json!({ "msgtype": "text", "text": { "content": text } }), "errcode")
        };

        let request = self
            .agent
            .post(self.url.as_str())
            .header("Content-Type", "application/json; charset=utf-8");
        let mut response = request.send(body.to_string().as_bytes()).map_err(|error| {
            let kind = http::error_kind(&error);
            [
                format!("连不上群机器人（{kind}）。请核对它的网址，并看看服务器能不能上网"),
                format!(
                    "the webhook cannot be reached ({kind}). Check its address, and that this server may connect to it"
                ),
            ]
        })?;
        if !response.status().is_success() {
            return Err(describe_refusal(&format!("HTTP {}", response.status().as_u16())));
        }

        // Receivers other than chat webhooks may respond in any format.
        let reply = response
            .body_mut()
            .with_config()
            .limit(MAX_REPLY_BYTES)
            .read_to_vec()
            .unwrap_or_default();
        match serde_json::from_slice::<Value>(&reply)
            .ok()
            .and_then(|reply| reply.get(code_field)?.as_i64())
        {
            None | Some(0) => Ok(()),
            Some(code) => Err(describe_refusal(&code.to_string())),
        }
    }
}

fn describe_refusal(code: &str) -> Text<String> {
    [
        format!(
            "群机器人不收（{code}）。请核对它的网址；它的安全设置只选“自定义关键词”，填：{KEYWORD}"
        ),
        format!(
            "the webhook refuses it ({code}). Check its URL. In the bot's security settings, use the keyword {KEYWORD} and turn off signing"
        ),
    ]
}
