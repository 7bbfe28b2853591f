//! An HTTP client for a timestamp authority (RFC 3161 section 3.4). Only digests are sent.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ureq::Agent;
use ureq::tls::RootCerts;
use yepiao_crypto::hash::Digest;
use yepiao_election::stamp::{self, MAX_STAMP_BYTES, Stamp};
use yepiao_flows::base::secrets::StampLogin;

use crate::outside::gateway::http;
use crate::prelude::*;
use crate::state::urls;

const INVALID_URL: Text = [
    "时间戳机构的网址（--tsa-url）要以 https:// 或 http:// 开头，不能有空格。用户名和密码不写在网址里，\
     请写在密钥文件的 [tsa] 下面（user、password）",
    "the timestamp authority's URL (--tsa-url) must begin with https:// or http:// and contain \
     no spaces. Put `user` and `password` under [tsa] in the secrets file, not in the URL",
];
const PASSWORD_NEEDS_TLS: Text = [
    "时间戳机构的网址（--tsa-url）以 http:// 开头，密码会不加密地发出。请换成 https://；\
     机构没有的话，在密钥文件的 [tsa] 下面加一行 allow_http = true",
    "--tsa-url begins with http://, so the password would be sent unencrypted. Use https://, or \
     add `allow_http = true` under [tsa] in the secrets file",
];

/// The authority set with `--tsa-url`. Its URL may contain a customer key, so it is never shown.
pub struct StampAuthority {
    url: Zeroizing<String>,
    authorization: Option<Zeroizing<String>>,
    agent: Agent,
}

/// The `Authorization` header for HTTP Basic authentication (RFC 7617).
fn encode_basic_auth(login: &StampLogin) -> Zeroizing<String> {
    let pair = Zeroizing::new(format!("{}:{}", login.user, login.password.as_str()));
    let encoded = Zeroizing::new(STANDARD.encode(pair.as_bytes()));

    Zeroizing::new(format!("Basic {}", encoded.as_str()))
}

impl StampAuthority {
    /// Validates the settings without using the network.
    pub fn new(url: &str, login: Option<&StampLogin>) -> Result<Self, Text<String>> {
        let url = url.trim();
        // Most authorities offer only HTTP, because their replies are signed.
        let allows_http = true;
        if !urls::is_allowed(url, allows_http) || url.parse::<ureq::http::Uri>().is_err() {
            return Err(INVALID_URL.map(String::from));
        }

        let authority = Self {
            url: Zeroizing::new(url.to_owned()),
            authorization: login.map(encode_basic_auth),
            agent: http::build_agent(RootCerts::WebPki),
        };
        if authority.exposes_password() && login.is_some_and(|login| !login.allow_http) {
            return Err(PASSWORD_NEEDS_TLS.map(String::from));
        }

        Ok(authority)
    }

    /// Whether a password leaves this machine unencrypted.
    pub(crate) fn exposes_password(&self) -> bool {
        self.authorization.is_some() && !urls::is_allowed(&self.url, false)
    }

    /// Requests a timestamp for this digest. Returns the response, or a short error message. Blocks
    /// for at most ten seconds.
    pub(crate) fn fetch_stamp(&self, digest: Digest) -> Result<Vec<u8>, String> {
        let describe = |error: ureq::Error| http::error_kind(&error).to_owned();
        let mut request = self
            .agent
            .post(self.url.as_str())
            .header("Content-Type", "application/timestamp-query");
        if let Some(authorization) = &self.authorization {
            request = request.header("Authorization", authorization.as_str());
        }

        let mut response =
            request.send(stamp::build_request(digest).as_slice()).map_err(describe)?;
        if !response.status().is_success() {
            return Err(format!("HTTP {}", response.status().as_u16()));
        }

        let limit = u64::try_from(MAX_STAMP_BYTES).unwrap_or(u64::MAX);
        let reply =
            response.body_mut().with_config().limit(limit).read_to_vec().map_err(describe)?;
        Stamp::open(&reply, digest).map_err(|cause| cause.to_string())?;
        Ok(reply)
    }
}
