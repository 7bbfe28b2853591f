//! Asks a time-stamp authority over HTTP (RFC 3161 section 3.4). It learns nothing but digests.

use std::fmt;

use ureq::Agent;
use ureq::tls::RootCerts;
use yepiao_crypto::hash::Digest;
use yepiao_election::language::Text;
use yepiao_election::stamp::{self, MAX_STAMP_BYTES, Stamp};
use zeroize::Zeroizing;

use crate::outside::gateway::http;
use crate::state::urls;

/// The address named by `--tsa-url`. It may contain a customer's key, so it is never shown.
pub struct StampAuthority {
    url: Zeroizing<String>,
    agent: Agent,
}

impl fmt::Debug for StampAuthority {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("StampAuthority")
    }
}

impl StampAuthority {
    /// Checks the form of the address. It uses no network. TLS is required, because the service
    /// does not check who signed a reply.
    pub fn new(url: &str) -> Result<Self, Text<String>> {
        let url = url.trim();
        if !urls::is_allowed(url, false) || url.parse::<ureq::http::Uri>().is_err() {
            let words = [
                "时间戳机构的网址（--tsa-url）要以 https:// 开头，不能有空格、用户名和密码。请向机构要 RFC 3161 接口的网址",
                "the time-stamp authority's address (--tsa-url) has to begin with https:// and \
                 have no space, user or password. Ask the authority for its address for RFC 3161",
            ];
            return Err(words.map(String::from));
        }
        Ok(Self {
            url: Zeroizing::new(url.to_owned()),
            agent: http::build_agent(RootCerts::WebPki),
        })
    }

    /// Returns a reply that grants a stamp for this digest, or a few words on why there is none. It
    /// blocks for ten seconds at most.
    pub(crate) fn fetch_stamp(&self, digest: Digest) -> Result<Vec<u8>, String> {
        let describe = |error: ureq::Error| http::error_kind(&error).to_owned();
        let request = self
            .agent
            .post(self.url.as_str())
            .header("Content-Type", "application/timestamp-query");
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
