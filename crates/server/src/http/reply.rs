//! Builds replies. They do not use HTTP types, so they can be stored and sent again.

use std::fmt::Display;
use std::io;

use actix_web::body::BoxBody;
use actix_web::http::{StatusCode, header};
use actix_web::{HttpResponse, HttpResponseBuilder};
use yepiao_crypto::hash::Digest;
use yepiao_flows::ResultExt as _;

use crate::http::call::ReplyOrRefusal;
use crate::http::headers::build_etag;
use crate::http::stream::StreamingBody;
use crate::prelude::*;
use crate::render::print::Document;

const PAGE_POLICY: &str = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'";

fn new(status: u16, body: String) -> Reply {
    Reply { status, headers: Vec::new(), body }
}

pub fn json(status: u16, body: &impl Serialize) -> Result<Reply> {
    Ok(new(status, serde_json::to_string(body).or_corrupt("a reply")?))
}

/// Like [`json`], for a flow whose refusal is committed.
pub fn json_or_refusal(
    status: u16,
    outcome: Result<impl Serialize, Refusal>,
) -> Result<ReplyOrRefusal> {
    match outcome {
        Ok(body) => json(status, &body).map(Ok),
        Err(refusal) => Ok(Err(refusal)),
    }
}

/// A reply with a text as its body.
pub fn raw(body: String) -> Reply {
    new(200, body)
}

/// A complete HTML page to be shown or printed. It loads and runs nothing.
pub fn page(html: &str) -> Reply {
    with_page_headers(new(200, html.to_owned()))
}

/// Like [`page`], but the page may load the candidates' photos from the service.
pub fn page_with_photos(html: String) -> Reply {
    with_html_headers(new(200, html), format!("{PAGE_POLICY}; img-src 'self'"))
}

/// A public printout with its own policy. It is for the residents, not for search engines.
pub fn public_page(document: &Document) -> Reply {
    let (html, policy) = document.to_html_with_policy();
    with_header(with_html_headers(raw(html), policy), "X-Robots-Tag", "noindex".into())
}

/// Adds the headers for an HTML page that may not load any other resources.
pub fn with_page_headers(reply: Reply) -> Reply {
    with_html_headers(reply, PAGE_POLICY.into())
}

/// Adds the headers for an HTML page that has a policy of its own.
fn with_html_headers(reply: Reply, policy: String) -> Reply {
    let reply = with_header(reply, "Content-Type", "text/html; charset=utf-8".into());
    with_header(reply, "Content-Security-Policy", policy)
}

/// A reply without a body (204).
pub fn no_content() -> Reply {
    new(204, String::new())
}

pub fn with_header(mut reply: Reply, name: &str, value: String) -> Reply {
    reply.headers.push((name.to_owned(), value));
    reply
}

/// Forbids indexing. Lists of owners are public for a limited time, and a search engine would keep
/// them for longer.
pub fn without_indexing(reply: Reply) -> Reply {
    with_header(reply, "X-Robots-Tag", "noindex, nofollow, noarchive".into())
}

/// Adds the object's version as ETag.
pub fn with_version(reply: Reply, version: impl Display) -> Reply {
    with_header(reply, "ETag", format!("\"{version}\""))
}

/// A download response. The file is never shown inline, so its content cannot run under this
/// service's origin.
pub fn file(media: &str, name: &str, bytes: &[u8]) -> HttpResponse {
    let mut response = HttpResponse::Ok();
    response.content_type(media);
    response
        .insert_header((header::CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\"")));
    let policy = "sandbox; default-src 'none'; frame-ancestors 'none'";
    response.insert_header((header::CONTENT_SECURITY_POLICY, policy));
    response.body(bytes.to_vec())
}

/// Adds an ETag from the body, and lets caches keep the reply for a minute.
pub fn with_one_minute_cache(reply: Reply) -> Reply {
    with_cache(reply, "public, max-age=60")
}

/// Adds an ETag computed from the body. Caches must revalidate each time, so that users see changes
/// at once.
pub fn with_no_cache(reply: Reply) -> Reply {
    with_cache(reply, "no-cache")
}

/// Adds an ETag from the body, and lets caches keep the reply forever, because the content at this
/// URL never changes.
pub fn with_immutable_cache(reply: Reply) -> Reply {
    with_cache(reply, "public, max-age=31536000, immutable")
}

fn with_cache(reply: Reply, control: &str) -> Reply {
    let etag = build_etag(Digest::of(reply.body.as_bytes()));
    with_header(with_header(reply, "ETag", etag), "Cache-Control", control.to_owned())
}

/// Converts a reply to an HTTP response with a streamed body.
pub fn to_streamed_response(
    reply: Reply,
    chunks: impl Iterator<Item = io::Result<String>> + Send + 'static,
) -> HttpResponse {
    send(Reply { body: String::new(), ..reply }).set_body(BoxBody::new(StreamingBody::new(chunks)))
}

pub fn send(reply: Reply) -> HttpResponse {
    let status = StatusCode::from_u16(reply.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let mut response = HttpResponseBuilder::new(status);
    if !reply.body.is_empty() && !reply.headers.iter().any(|(name, _)| name == "Content-Type") {
        response.content_type("application/json");
    }
    for (name, value) in reply.headers {
        response.append_header((name, value));
    }
    if reply.body.is_empty() { response.finish() } else { response.body(reply.body) }
}
