//! Reads the request headers that proxies rewrite, or that other sites on the same domain add to.

use std::str;

use actix_web::HttpRequest;
use actix_web::http::header::{self, HeaderMap, HeaderName};
use yepiao_crypto::hash::Digest;

use crate::prelude::*;

/// Apache and Caddy append one of these to the ETag of a response that they compress.
const COMPRESSION_SUFFIXES: [&str; 3] = ["-gzip", "-br", "-zstd"];

/// The first header with this name. Empty if it is missing or not ASCII.
pub(crate) fn header_text(request: &HttpRequest, name: HeaderName) -> &str {
    request.headers().get(name).and_then(|value| value.to_str().ok()).unwrap_or("")
}

pub(crate) fn build_etag(content: Digest) -> String {
    format!("\"{:.32}\"", content.to_string())
}

/// Returns the items of a list, which may be spread over several header lines. An item that is not
/// UTF-8 becomes an empty string, so that it neither hides nor shifts the others.
pub(crate) fn list_items(
    headers: &HeaderMap,
    name: HeaderName,
    separator: u8,
) -> impl Iterator<Item = &str> {
    headers
        .get_all(name)
        .flat_map(move |line| line.as_bytes().split(move |byte| *byte == separator))
        .map(|item| str::from_utf8(item).unwrap_or("").trim())
}

/// Returns the name and value of each well-formed cookie. Actix's own parser is not used, because
/// it discards all cookies if another site has set one that it cannot read.
pub(crate) fn cookies(headers: &HeaderMap) -> impl Iterator<Item = (&str, &str)> {
    list_items(headers, header::COOKIE, b';').filter_map(|cookie| cookie.split_once('='))
}

/// Returns the text between an ETag's quotes, as it was before a proxy compressed the response.
///
/// nginx marks such an ETag as weak. RFC 9110 (13.1.1) does not let a weak ETag satisfy `If-Match`,
/// but ours name a version of the resource, which compression does not change.
pub(crate) fn original_etag(etag: &str) -> Option<&str> {
    let quoted = etag.strip_prefix("W/").unwrap_or(etag);
    let text = quoted.strip_circumfix('"', '"')?;

    let without_suffix = COMPRESSION_SUFFIXES.iter().find_map(|suffix| text.strip_suffix(suffix));
    Some(without_suffix.unwrap_or(text))
}

/// Whether `If-None-Match` says that the client already has the response with this ETag.
pub(crate) fn is_cached(headers: &HeaderMap, etag: &str) -> bool {
    EtagList::read(headers, header::IF_NONE_MATCH)
        .is_some_and(|list| list.matches(original_etag(etag)))
}

/// The items of `If-Match` or `If-None-Match`.
struct EtagList(Vec<String>);

impl EtagList {
    fn read(headers: &HeaderMap, name: HeaderName) -> Option<Self> {
        let items: Vec<String> = list_items(headers, name, b',').map(str::to_owned).collect();
        (!items.is_empty()).then_some(Self(items))
    }

    fn matches(&self, current: Option<&str>) -> bool {
        current.is_some() && self.0.iter().any(|item| item == "*" || original_etag(item) == current)
    }
}

/// The optional conditions of a request (RFC 9110, 13.1). Each check takes the text between the
/// quotes of the resource's ETag, or `None` if the resource does not exist.
pub struct Conditions {
    if_match: Option<EtagList>,
    if_none_match: Option<EtagList>,
}

impl Conditions {
    pub(crate) fn read(headers: &HeaderMap) -> Self {
        Self {
            if_match: EtagList::read(headers, header::IF_MATCH),
            if_none_match: EtagList::read(headers, header::IF_NONE_MATCH),
        }
    }

    pub const fn is_empty(&self) -> bool {
        self.if_match.is_none() && self.if_none_match.is_none()
    }

    /// Checks only `If-Match`, because a read that fails `If-None-Match` gets 304.
    pub fn check_read(&self, current: Option<&str>) -> Result<(), Code> {
        let holds = self.if_match.as_ref().is_none_or(|list| list.matches(current));
        if holds { Ok(()) } else { Err(Code::Refused(Refusal::Stale)) }
    }

    pub fn check_write(&self, current: Option<&str>) -> Result<(), Code> {
        self.check_read(current)?;

        let exists = self.if_none_match.as_ref().is_some_and(|list| list.matches(current));
        if exists { Err(Code::AlreadyExists) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use actix_web::http::header::HeaderValue;

    use super::*;

    #[test]
    fn foreign_cookies_do_not_hide_ours() {
        // The city's name is in GBK here, and a script can set a cookie that has no name.
        let lines: [&[u8]; 2] = [b"city=\xb3\xa4\xb4\xba; first=1; nameless", b"second=2=3"];
        let mut headers = HeaderMap::new();
        for line in lines {
            headers.append(header::COOKIE, HeaderValue::from_bytes(line).unwrap());
        }

        assert_eq!(cookies(&headers).collect::<Vec<_>>(), [("first", "1"), ("second", "2=3")]);
    }
}
