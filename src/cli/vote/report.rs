//! Prints the outcome of `yepiao vote`, for people or as JSON.

use serde::Serialize;
use serde_json::json;
use yepiao_assembly::short_code::ShortCode;

use crate::cli::client::RequestError;
use crate::cli::prelude::*;
use crate::cli::terminal::json_line;

const FORMAT: &str = "yepiao/vote/v1";

#[derive(Clone, Copy, Serialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Status {
    /// This run cast the ballot.
    Cast,
    /// The slip was used earlier, and this run only fetched the receipt.
    AlreadyCast,
}

/// A ballot with a verified receipt.
pub(super) struct Outcome {
    pub(super) status: Status,
    pub(super) tracker: String,
    pub(super) receipt: String,
    /// Whether the receipt could be checked against the public log.
    pub(super) in_log: bool,
}

impl Outcome {
    fn short_code(&self) -> Option<String> {
        Digest::from_base64(&self.tracker).map(|digest| ShortCode::from_digest(&digest).to_string())
    }

    pub(super) fn to_json(&self) -> String {
        json_line(&json!({
            "format": FORMAT,
            "status": self.status,
            "tracker": self.tracker,
            "short_code": self.short_code(),
            "receipt": self.receipt,
            "in_log": self.in_log,
        }))
    }

    pub(super) fn to_text(&self, lang: Language) -> String {
        let what = match self.status {
            Status::Cast => lang.pick("选票已收下", "the ballot was accepted"),
            Status::AlreadyCast => lang.pick(
                "这张通知单已经投过票，这次没有再投。如果不是您投的，请马上联系工作人员。已经取回那张选票的回执",
                "this slip has already been used, so no new ballot was cast. If you did not vote, \
                 tell staff immediately. The earlier ballot was found",
            ),
        };
        let receipt = if self.in_log {
            lang.pick("，回执与公开记录相符", ", and its receipt matches the public log")
        } else {
            lang.pick(
                "，回执的签名是真的；公开记录现在连不上，请以后用 yepiao receipt 核对",
                ", and its receipt has a valid signature; the public log cannot be reached, so \
                 check it later with yepiao receipt",
            )
        };
        let code = self.short_code().map_or_default(|code| {
            format!("{}: {code}\n", lang.pick("查票码（简短）", "short code"))
        });

        format!("{what}{receipt}\n{code}{}: {}\n", lang.pick("查票码", "tracker"), self.tracker)
    }
}

/// Why there is no verified receipt.
pub(super) struct VoteError {
    /// The API's error code, if the service refused a request.
    code: Option<String>,
    pub(super) message: String,
}

impl VoteError {
    pub(super) fn new(message: &str) -> Self {
        Self { code: None, message: message.to_owned() }
    }

    pub(super) fn to_json(&self) -> String {
        json_line(&json!({
            "format": FORMAT,
            "status": "error",
            "code": self.code,
            "error": self.message,
        }))
    }
}

impl From<CommandError> for VoteError {
    fn from(CommandError(message): CommandError) -> Self {
        Self { code: None, message }
    }
}

impl From<RequestError> for VoteError {
    fn from(error: RequestError) -> Self {
        Self { code: Some(error.code).filter(|code| !code.is_empty()), message: error.text }
    }
}
