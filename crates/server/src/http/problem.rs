//! Error responses in the format `application/problem+json` (RFC 9457).
//!
//! The errors of the HTTP layer are defined here. Those of the flows are defined with [`Refusal`].

use actix_web::http::StatusCode;
use actix_web::http::header::{self, HeaderMap, HeaderValue};
use actix_web::{HttpRequest, HttpResponse, HttpResponseBuilder, ResponseError};
use yepiao_election::language::Language;
use yepiao_flows::{Description, Explanation, InvalidField, refusals};

use crate::http::call::{MAX_IDEMPOTENCY_KEY_LEN, read_bearer_token};
use crate::http::headers::header_text;
use crate::http::page::MAX_LIMIT;
use crate::http::problem_hints::build_hint;
use crate::http::request_id::request_id;
use crate::prelude::*;

refusals! {
    /// The reason for an error response. It contains only what the caller may know.
    pub enum Code {
        /// A flow refused the request.
        Refused(refusal: Refusal) => refusal.describe(),
        /// A flow rejected one or more fields, each with its own message.
        Unfit => Refusal::Field { field: "", reason: FieldError::Unknown }.describe(),
        NotSignedIn => (401, "not_signed_in", ["请先登录", "Sign in first"]),
        /// An API token does not exist, or can only be exchanged for a session.
        UnknownApiToken => (
            401,
            "not_signed_in",
            [
                "认不出这个程序令牌，请核对。0.6.0 以前生成的令牌只能作为 password，连同 login 提交到 POST /api/v1/sessions",
                "This token was not recognised. An API token from before version 0.6.0 works only as the password in POST /api/v1/sessions"
            ]
        ),
        NotFound => (
            404,
            "not_found",
            [
                "没有这个内容，或者您无权查看；请核对网址，或者换有权限的账号登录",
                "This was not found, or you do not have access to it. Check the address, or sign in with another account"
            ]
        ),
        MethodNotAllowed => (
            405,
            "method_not_allowed",
            [
                "这个网址不支持这种操作；支持的写在应答头 Allow 里",
                "This URL does not support that method. See the Allow header for the supported methods"
            ]
        ),
        BadRequest => (
            400,
            "bad_request",
            [
                "请求的写法不对；请刷新页面再试，写程序的请对照接口说明",
                "The request is malformed. Reload the page, or check your request against the API documentation"
            ]
        ),
        BadEncoding => (
            400,
            "bad_request",
            [
                "网址里的文字要按 UTF-8 做百分号编码，不能用 GBK",
                "Text in the URL must be percent-encoded as UTF-8, not GBK"
            ]
        ),
        BadBody => (
            400,
            "bad_body",
            [
                "提交的内容格式不对；在网页上操作的请刷新后再试，写程序的请按 errors 改正字段",
                "The request body is invalid. Correct the fields listed in “errors”, or reload if you are using the web app"
            ]
        ),
        NotJson => (
            415,
            "not_json",
            [
                "提交的内容要用 JSON（application/json）",
                "The request body must be JSON (application/json)"
            ]
        ),
        TooLarge => (
            413,
            "too_large",
            [
                "提交的内容太大；请分成几次，或者换小一点的文件",
                "The upload is too large. Split it up, or choose a smaller file"
            ]
        ),
        /// The body did not arrive in time.
        TooSlow => (
            408,
            "too_slow",
            [
                "内容没有收完，网络可能太慢；请再试一次",
                "The upload timed out. Please try again"
            ]
        ),
        BadCursor => (
            400,
            "bad_page",
            [
                format!(
                    "网址里的参数不对：翻页的位置、条数（1 到 {MAX_LIMIT}），或者多写、重复了参数；请回到第一页"
                ),
                format!(
                    "A URL parameter is invalid, unknown or repeated. Check the cursor and the limit (1 to {MAX_LIMIT}), or go back to the first page"
                )
            ]
        ),
        BadKey => (
            400,
            "bad_idempotency_key",
            [
                format!("Idempotency-Key 要用 1 到 {MAX_IDEMPOTENCY_KEY_LEN} 个可见的 ASCII 字符"),
                format!(
                    "Idempotency-Key must be 1 to {MAX_IDEMPOTENCY_KEY_LEN} visible ASCII characters"
                )
            ]
        ),
        NoVersion => (
            428,
            "version_required",
            [
                "请先读取最新内容，再带上 If-Match 提交",
                "Fetch the resource first, then send its ETag in If-Match"
            ]
        ),
        /// `If-Match` is not a single ETag of the form that this service sends.
        BadVersion => (
            412,
            "stale",
            [
                "If-Match 要原样填写读取时得到的 ETag，包括引号；不支持 * 和多个 ETag",
                "If-Match must be the exact ETag that you last read, including its quotes. The wildcard * and lists are not supported"
            ]
        ),
        /// A write's `If-None-Match` names the resource as it is.
        AlreadyExists => (
            412,
            "stale",
            [
                "这个内容已经存在；要修改，请去掉 If-None-Match",
                "This already exists. To change it, omit If-None-Match"
            ]
        ),
        NoRefreshHeader => (
            403,
            "header_required",
            ["缺少请求头 Yepiao-Session: refresh", "The header Yepiao-Session: refresh is missing"]
        ),
        BadSignature => (
            401,
            "bad_signature",
            [
                "签名不对、太旧，或者没有签名；请核对密钥和时钟，再签一次",
                "The signature is missing, wrong or too old. Check the key and the clock, then sign again"
            ]
        ),
        /// The requested bytes are beyond the end of the file.
        BeyondTheEnd {
            length: u64,
        } => (
            416,
            "range_beyond_end",
            [
                "文件没有这么长；请从头下载",
                "The requested range is beyond the end of the file. Restart the download"
            ]
        ),
        TooMany => (
            429,
            "too_many_requests",
            ["操作太频繁，请稍后再试", "Too many requests. Try again later"]
        ),
        /// Visitors from this address have used up their daily upload quota.
        UploadQuota => (
            429,
            "upload_quota",
            [
                "这个网络今天上传的文件太多了，这一份没有保存。请换一个网络或明天再传，也可以把材料直接交给工作人员",
                "This file was not saved because too many were uploaded from this network today. \
                 Use another network, try tomorrow, or take your documents to a staff member"
            ]
        ),
        Busy => (503, "busy", ["系统正忙，请稍后再试", "The service is busy. Try again later"]),
        /// The disk of the database is full.
        DiskFull => (
            507,
            "disk_full",
            [
                "服务器的磁盘满了，刚才的内容没有保存。请告诉管理系统的人腾出空间，过一会儿再试",
                "The server's disk is full, and nothing was saved. Ask the operator to free up space, then try again"
            ]
        ),
        /// The shortcut of the empty demo could not finish.
        DemoSkipFailed => (
            409,
            "demo_skip_failed",
            ["演示没能跳到这一步", "The demo could not skip to this step"]
        ),
        /// The tour cannot hold an election with this spreadsheet.
        TourRollUnusable => (
            422,
            "tour_roll_unusable",
            ["这个文件不能用来试办选举", "The tour cannot use this file"]
        ),
        /// Another device has tried to read or upload a real roll in the tour.
        TourIsPrivate => (
            403,
            "tour_is_private",
            [
                "用自己的名册试用时，手机只能扫码投票。其他步骤请在运行业票的电脑上做",
                "With your own roll, other devices can only vote from the QR code. Continue on the computer"
            ]
        ),
        /// The demo has no slip left for a visitor.
        NoDemoSlip => (
            409,
            "no_demo_slip",
            [
                "演示里没用过的投票通知单都用完了；请在演示的首页重新开始",
                "All the demo slips have been used. Restart the demo from its home page"
            ]
        ),
        Internal => (
            500,
            "internal",
            [
                "系统出错了，不是您的问题；请把编号告诉管理员",
                "Something went wrong on our side. Please give the operator the reference number"
            ]
        ),
    }
}

/// The code of a refusal, with its most detailed text.
pub fn describe_refusal(refusal: Refusal) -> (&'static str, Text<String>) {
    let Description { code, text, .. } = refusal.describe();
    match refusal {
        Refusal::Course(refusal) => {
            (code, [refusal.words(Language::Chinese), refusal.words(Language::English)])
        }
        _ => (code, text),
    }
}

/// The language that a request's `Accept-Language` header asks for: English if it begins with `en`,
/// otherwise Chinese.
pub fn requested_language(accept_language: Option<&str>) -> Language {
    let is_english = accept_language
        .is_some_and(|value| value.trim_start().to_ascii_lowercase().starts_with("en"));
    if is_english { Language::English } else { Language::Chinese }
}

/// An error response.
#[derive(Debug)]
pub struct Problem {
    /// Boxed to keep every handler's `Result` small.
    code: Box<Code>,
    invalid_fields: Box<[InvalidField]>,
    explanation: Option<Box<Explanation>>,
    hint: Option<Box<str>>,
    language: Language,
    request_id: Box<str>,
    now: Timestamp,
    allow_header: Option<Box<str>>,
    has_bearer_token: bool,
}

/// The body of every error response (RFC 9457).
#[response(as = Problem)]
pub struct ProblemBody {
    /// The address of a page that describes this error, relative to the service's URL.
    #[serde(rename = "type")]
    kind: String,
    /// The HTTP status.
    status: u16,
    /// A stable, machine-readable error code.
    code: &'static str,
    /// A short human-readable text. It is in English if `Accept-Language` begins with `en`,
    /// otherwise in Chinese.
    title: String,
    /// A more detailed human-readable explanation.
    detail: Option<String>,
    /// The call, field or role that resolves the error. It is meant for programmers, so do not show
    /// it to your users.
    hint: Option<String>,
    /// The latest allowed time. Present only if a time was rejected as too late.
    latest: Option<Rfc3339>,
    /// The request id. The operator needs it to find the request in the log.
    instance: String,
    /// The invalid fields.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    errors: Vec<FieldProblem>,
}

/// An invalid field.
#[response]
pub struct FieldProblem {
    /// JSON pointer (RFC 6901) to the field in the request body, or `/NAME` for a query parameter.
    pointer: String,
    /// A stable, machine-readable error code.
    code: &'static str,
    /// A human-readable explanation.
    detail: Option<String>,
}

impl Problem {
    /// Creates an error response for a request.
    pub fn new(request: &HttpRequest, code: Code) -> Self {
        let language = requested_language(Some(header_text(request, header::ACCEPT_LANGUAGE)));

        Self {
            code: Box::new(code),
            invalid_fields: Box::default(),
            explanation: None,
            hint: build_hint(request, code).map(|hint| language.select(hint).into()),
            language,
            request_id: request_id(request).into(),
            now: Timestamp::EPOCH,
            allow_header: None,
            has_bearer_token: read_bearer_token(request.headers()).is_some(),
        }
    }

    /// Adds the fields that are invalid.
    pub(crate) fn with_invalid_fields(self, fields: Vec<InvalidField>) -> Self {
        Self { invalid_fields: fields.into(), ..self }
    }

    /// Adds an explanation that is specific to this request.
    pub(super) fn with_explanation(self, explanation: Option<Box<Explanation>>) -> Self {
        Self { explanation, ..self }
    }

    pub fn with_detail(self, messages: Text<String>) -> Self {
        let explanation = Explanation { messages, latest: None, fields: Vec::new() };
        self.with_explanation(Some(Box::new(explanation)))
    }

    /// Sets the current time, from which `Retry-After` is computed.
    pub(crate) fn with_current_time(self, now: Timestamp) -> Self {
        Self { now, ..self }
    }

    /// Adds the allowed methods (`Allow`).
    pub fn with_allow_header(self, methods: String) -> Self {
        Self { allow_header: Some(methods.into()), ..self }
    }

    /// Replaces the code's usual hint.
    pub(super) fn with_hint(self, hint: Text<String>) -> Self {
        Self { hint: Some(self.language.select(hint).into()), ..self }
    }

    /// The `WWW-Authenticate` header of a 401. RFC 6750, section 3, requires a parameter, and
    /// reserves `error` for requests that sent a token.
    fn challenge(&self) -> &'static str {
        let is_other_credential =
            matches!(*self.code, Code::BadSignature | Code::Refused(Refusal::SignInFailed));

        if self.has_bearer_token && !is_other_credential {
            r#"Bearer realm="yepiao", error="invalid_token""#
        } else {
            r#"Bearer realm="yepiao""#
        }
    }

    /// A message that says when the request can be tried again.
    fn retry_message(&self, seconds: u64) -> String {
        match (self.language, seconds) {
            (Language::Chinese, ..=120) => format!("{seconds} 秒后可以再试"),
            (Language::English, ..=120) => format!("Try again in {seconds} s"),
            (Language::Chinese, _) => format!("{} 分钟后可以再试", seconds.div_ceil(60)),
            (Language::English, _) => format!("Try again in {} minutes", seconds.div_ceil(60)),
        }
    }

    /// Adds the service's time to `title`, because a laptop's clock is wrong more often than a
    /// phone's.
    fn clock_message(&self, title: &str) -> String {
        let time = self.now.to_beijing().unwrap_or_default();
        let zh_time = time.strftime("%-m月%-d日 %H:%M");
        let en_time = time.strftime("%H:%M on %-d %B");

        self.language.select([
            format!("{title}。运行业票的电脑现在是北京时间 {zh_time}，请和手机比一比：不一样的话，先把不准的那个调准。"),
            format!(
                "{title}. On the computer that runs Yepiao, it is {en_time}, Beijing time. Compare \
                 that with your phone, and correct whichever clock is wrong."
            ),
        ])
    }

    fn retry_after(&self) -> Option<u64> {
        match *self.code {
            Code::TooMany => Some(10),
            Code::Busy => Some(2),
            Code::DiskFull => Some(60),
            Code::Refused(
                Refusal::Locked { until }
                | Refusal::CodeTooSoon { until }
                | Refusal::PhoneBusy { until }
                | Refusal::SmsBudgetSpent { until }
                | Refusal::TypedCodesSpent { until }
                | Refusal::AddressCodesSpent { until }
                | Refusal::TestMessagesSpent { until },
            ) => {
                let millis = u64::try_from((until - self.now).as_millis()).unwrap_or(0);
                Some(millis.div_ceil(1000).max(1))
            }
            _ => None,
        }
    }
}

impl std::fmt::Display for Problem {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.code.describe().code)
    }
}

impl ResponseError for Problem {
    fn status_code(&self) -> StatusCode {
        StatusCode::from_u16(self.code.describe().status)
            .unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
    }

    fn error_response(&self) -> HttpResponse {
        let Description { status, code, text } = self.code.describe();
        let to_problem = |pointer, code, messages: Text<String>| FieldProblem {
            pointer,
            code,
            detail: Some(self.language.select(messages)),
        };
        let errors = match *self.code {
            Code::Refused(Refusal::Field { field, reason }) => {
                vec![to_problem(format!("/{field}"), reason.code(), reason.messages())]
            }
            _ => self
                .invalid_fields
                .iter()
                .cloned()
                .map(|field| to_problem(field.pointer, field.code, field.messages))
                .collect(),
        };

        let explanation = self.explanation.as_deref();
        let detail = match (explanation, *self.code) {
            (Some(explanation), _) => {
                Some(self.language.select(explanation.messages.each_ref()).clone())
            }
            (None, Code::Refused(Refusal::Course(refusal))) => Some(refusal.words(self.language)),
            (None, Code::Refused(Refusal::AuthenticatorCodeWrong)) => {
                Some(self.clock_message(self.language.select(text.each_ref()).as_str()))
            }
            (None, Code::Refused(_)) => self.retry_after().map(|wait| self.retry_message(wait)),
            _ => None,
        };

        let body = ProblemBody {
            kind: format!("/problems/{code}"),
            status,
            code,
            title: self.language.select(text),
            detail,
            hint: self.hint.as_deref().map(str::to_owned),
            latest: explanation.and_then(|explanation| explanation.latest).map(to_rfc3339),
            instance: format!("urn:uuid:{}", self.request_id),
            errors,
        };

        let mut response = HttpResponseBuilder::new(self.status_code());
        if let Some(seconds) = self.retry_after() {
            response.insert_header((header::RETRY_AFTER, seconds.to_string()));
        }
        if status == 401 {
            response.insert_header((header::WWW_AUTHENTICATE, self.challenge()));
        }
        if let Code::BeyondTheEnd { length } = *self.code {
            response.insert_header((header::CONTENT_RANGE, format!("bytes */{length}")));
        }
        if let Some(methods) = &self.allow_header {
            response.insert_header((header::ALLOW, &**methods));
        }
        response.insert_header((header::CONTENT_LANGUAGE, self.language.tag()));
        response.insert_header((header::CONTENT_TYPE, "application/problem+json"));
        response.body(serde_json::to_string(&body).unwrap_or_default())
    }
}

/// Formats a refusal in Chinese and English, for printing in the operator's terminal.
pub(crate) fn refusal_message(refusal: Refusal) -> String {
    let [chinese, english] = refusal.describe().text;
    format!("{chinese} / {english}")
}

/// Returns the stable error code of a refusal. Used by scheduled jobs, which run outside a request.
pub fn refusal_code(refusal: Refusal) -> &'static str {
    refusal.describe().code
}

/// Adds security headers to a response, but keeps those that are already set. Pages set their own
/// content security policy, so that they can load files from this service. The policy of API
/// responses allows nothing to be loaded.
pub(crate) fn add_security_headers(headers: &mut HeaderMap, is_https: bool) {
    let mut set_header = |name: &'static str, value: &'static str| {
        let name = header::HeaderName::from_static(name);
        if !headers.contains_key(&name) {
            headers.insert(name, HeaderValue::from_static(value));
        }
    };

    let policy = "default-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'none'";
    set_header("content-security-policy", policy);
    set_header("x-content-type-options", "nosniff");
    set_header("referrer-policy", "no-referrer");
    set_header("cross-origin-opener-policy", "same-origin");
    set_header("cross-origin-resource-policy", "same-origin");
    set_header("permissions-policy", "camera=(), geolocation=(), microphone=()");
    set_header("cache-control", "no-store");
    if is_https {
        set_header("strict-transport-security", "max-age=31536000");
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use yepiao_flows::Samples as _;

    use super::*;

    /// New errors do not have to be added to the snapshot. Update it only when you reword a message
    /// on purpose.
    #[test]
    fn refusals_keep_their_status_code_and_texts() {
        let mut lines = BTreeSet::new();
        let mut add = |kind: &str, Description { status, code, text: [chinese, english] }| {
            lines.insert(format!("{kind}\t{status}\t{code}\t{chinese}\t{english}"));
        };

        for code in Code::samples() {
            add("title", code.describe());
            if let Code::Refused(refusal @ Refusal::Course(_)) = code {
                add("detail", Description { text: describe_refusal(refusal).1, ..code.describe() });
            }
        }
        for fault in FieldError::samples() {
            add("field", fault.describe());
        }

        let snapshot = include_str!(concat!(
            env!("CARGO_MANIFEST_DIR"),
            "/../../tests/data/snapshots/refusals.tsv"
        ));
        let changed: Vec<&str> = snapshot.lines().filter(|line| !lines.contains(*line)).collect();
        assert!(
            changed.is_empty(),
            "no refusal gives these lines any more:\n{}",
            changed.join("\n")
        );
    }
}
