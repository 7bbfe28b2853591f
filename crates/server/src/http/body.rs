//! Request bodies: JSON of limited size, parsed only after the caller's permissions were checked.

use std::marker::PhantomData;
use std::time::Duration;

use actix_web::http::header::{AUTHORIZATION, CONTENT_LENGTH, CONTENT_TYPE};
use actix_web::rt::time::timeout;
use actix_web::web::{Bytes, Data, Payload};
use actix_web::{FromRequest as _, HttpRequest, dev};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_path_to_error::{Path, Segment};

use crate::http::body_errors;
use crate::http::document::endpoint::{self, DescribeJson};
use crate::http::handler_error::HandlerError;
use crate::http::headers::header_text;
use crate::http::middleware;
use crate::prelude::*;

/// Default size limit: 64 KiB. Routes that accept larger bodies set their own limit.
pub const DEFAULT_MAX_BYTES: usize = 64 * 1024;

/// Size limit for bodies with long texts: 1 MiB.
pub const LARGE_BODY_LIMIT: usize = 1024 * 1024;

/// Time limit for receiving a body of at most `max_bytes` bytes. It is long enough for a phone with
/// a bad connection, but stops clients that send very slowly to keep a connection open.
const fn receive_timeout(max_bytes: usize) -> Duration {
    match max_bytes {
        0..=DEFAULT_MAX_BYTES => Duration::from_secs(20),
        _ => Duration::from_secs(50),
    }
}

/// A read-only field of a flat. Any value is accepted and ignored, so that a program can fetch a
/// flat, change it and send it back.
#[derive(Clone, Copy, Debug, Default, Deserialize, ToSchema)]
#[schema(value_type = Value)]
pub struct IgnoredField(IgnoredAny);

/// Distinguishes a field that is `null` from one that is missing.
pub fn deserialize_nullable<'de, D: serde::Deserializer<'de>, T: Deserialize<'de>>(
    value: D,
) -> Result<Option<Option<T>>, D::Error> {
    Option::deserialize(value).map(Some)
}

/// A request body of at most `MAX` bytes, expected to contain a `T`. Receiving fails only if the
/// connection fails. Other errors are reported after the access check, so that unauthorized callers
/// cannot learn what a route accepts.
pub struct Body<T, const MAX: usize = DEFAULT_MAX_BYTES> {
    bytes: Result<Bytes, Code>,
    marker: PhantomData<fn() -> T>,
}

impl<T, const MAX: usize> Clone for Body<T, MAX> {
    fn clone(&self) -> Self {
        Self::new(self.bytes.clone())
    }
}

/// Receives at most `max_bytes` bytes.
pub(super) async fn receive_body(
    request: &HttpRequest,
    payload: &mut dev::Payload,
    max_bytes: usize,
) -> actix_web::Result<Result<Bytes, Code>> {
    let media_type = header_text(request, CONTENT_TYPE).split(';').next().unwrap_or("");
    let is_json = media_type.trim().eq_ignore_ascii_case("application/json");
    let payload = Payload::from_request(request, payload).await?;

    let mut permit = None;
    if let Some(service) = request.app_data::<Data<Service>>()
        && max_bytes > DEFAULT_MAX_BYTES
        && needs_permit(request, service)
    {
        let address = middleware::client_address(request, service.proxy_count);
        match service.uploads.json_body_slots.acquire(address, announced_length(request)).await {
            Ok(slot) => permit = Some(slot),
            Err(code) => return Ok(Err(code)),
        }
    }

    Ok(match timeout(receive_timeout(max_bytes), payload.to_bytes_limited(max_bytes)).await {
        Ok(Ok(Ok(bytes))) if is_json => Ok(match permit {
            Some(permit) => permit.attach_to(bytes),
            None => bytes,
        }),
        Ok(Ok(Ok(_))) => Err(Code::NotJson),
        // A truncated body closes the connection, so fail at once. A later reply would no longer
        // reach the client.
        Ok(Ok(Err(_))) => return Err(Problem::new(request, Code::BadRequest).into()),
        Ok(Err(_)) => Err(Code::TooLarge),
        Err(_) => Err(Code::TooSlow),
    })
}

pub(crate) fn announced_length(request: &HttpRequest) -> Option<usize> {
    header_text(request, CONTENT_LENGTH).parse().ok()
}

/// Whether the body may be large and the caller has no valid token. Such bodies need a permit, so
/// they cannot exhaust memory.
fn needs_permit(request: &HttpRequest, service: &Service) -> bool {
    let token = header_text(request, AUTHORIZATION).split_whitespace().nth(1);
    let is_small_body = announced_length(request).is_some_and(|length| length <= DEFAULT_MAX_BYTES);
    let is_valid_token = |token| {
        let tokens = service.tokens();
        let now = service.now();
        tokens.verify(token, now).is_some()
            || request.match_info().get("poll").is_some_and(|poll| {
                tokens.verify_cast_token(&PollId::new(poll), token, now).is_some()
            })
    };

    !is_small_body && !token.is_some_and(is_valid_token)
}

impl<T: DeserializeOwned + ToSchema, const MAX: usize> Body<T, MAX> {
    /// Parses the body. An error says which field is invalid, but never includes its value.
    pub fn read(&self) -> Result<T> {
        parse_json(self.bytes.as_ref().map_err(|code| *code)?)
    }
}

impl<T, const MAX: usize> Body<T, MAX> {
    pub(super) fn new(bytes: Result<Bytes, Code>) -> Self {
        Self { bytes, marker: PhantomData }
    }

    /// The raw bytes, if the content type is JSON and the size is within the limit. Used for signed
    /// bodies.
    pub fn try_bytes(&self) -> Result<Bytes, Code> {
        self.bytes.clone()
    }

    /// The unparsed bytes, for comparing two requests. Empty if the body could not be read.
    pub fn raw_bytes(&self) -> Bytes {
        self.bytes.clone().unwrap_or_default()
    }
}

/// Parses a JSON body. An error says which fields are invalid, but never includes their values.
pub fn parse_json<T: DeserializeOwned + ToSchema>(bytes: &[u8]) -> Result<T> {
    let bytes = check_raw_json(bytes)?;

    let mut deserializer = serde_json::Deserializer::from_slice(bytes);
    let value = serde_path_to_error::deserialize(&mut deserializer)
        .map_err(|error| explain(bytes, error.path(), endpoint::inline::<T>))?;

    deserializer
        .end()
        .map_err(|error| HandlerError::Body(vec![body_errors::syntax_error(&error)]))?;
    Ok(value)
}

fn explain(bytes: &[u8], path: &Path, describe: DescribeJson) -> HandlerError {
    let mut components = Vec::new();
    let schema = describe(&mut components);
    HandlerError::Body(body_errors::explain(bytes, &json_pointer(path), &schema, components))
}

/// Rejects JSON that serde would accept but the API does not allow. Returns the bytes to parse.
fn check_raw_json(bytes: &[u8]) -> Result<&[u8]> {
    // Windows tools save JSON with a byte order mark, which a parser may ignore (RFC 8259, 8.1).
    let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes);

    // All bodies are objects, but serde also reads a struct from an array of its fields' values.
    if !bytes.trim_ascii_start().starts_with(b"{") {
        return Err(HandlerError::malformed("", ["应为 JSON 对象", "Expected a JSON object"]));
    }

    // No valid text contains a null character, and PostgreSQL does not accept one.
    if let Some(offset) = memchr::memmem::find(bytes, br"\u0000") {
        let messages = [
            format!("文字里不能有空字符；请删掉字节偏移 {offset} 处的那一个"),
            format!("Text cannot contain null characters. Remove the one at byte offset {offset}"),
        ];
        return Err(HandlerError::malformed("", messages));
    }
    Ok(bytes)
}

/// Builds a JSON pointer (RFC 6901), stopping at the first key that is unsafe to echo.
fn json_pointer(path: &Path) -> String {
    let parts = path.iter().take(16).map_while(|segment| match segment {
        Segment::Seq { index } => Some(format!("/{index}")),
        Segment::Map { key } if body_errors::is_field_name(key) => Some(format!("/{key}")),
        _ => None,
    });
    parts.collect()
}
