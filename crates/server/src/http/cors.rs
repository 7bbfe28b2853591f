//! Lets pages on listed origins cast ballots and read a poll's public data (CORS).
//!
//! `Access-Control-Allow-Credentials` is never sent, so a browser shares no response to a request
//! that carried cookies.

use actix_web::http::header::{self, HeaderMap, HeaderValue};
use actix_web::http::{Method, Uri};
use actix_web::{HttpRequest, HttpResponse};

const BALLOT_MODULE: &str = "/api/ballot.mjs";
const POLL_PREFIX: &str = "/api/v1/public/polls/";

/// The poll routes that other origins may read, identified by their first path segment. New routes
/// are blocked until they are added here.
const READABLE_ROUTES: [&str; 23] = [
    "",
    "annexes",
    "area.bel",
    "candidates",
    "certificate.jws",
    "certificate.tsr",
    "count",
    "jwks.json",
    "log",
    "notices",
    "opening",
    "opening.tsr",
    "package.json",
    "people.bel",
    "receipts",
    "record",
    "result",
    "rules",
    "rules.toml",
    "tie-lot",
    "trackers",
    "trustees",
    "turnout",
];

/// The poll routes that accept POST requests from other origins.
const CASTING_ROUTES: [&str; 9] = [
    "ballot-links",
    "ballots",
    "cast-sessions",
    "cast-sessions/check",
    "cast-sessions/code",
    "cast-sessions/confirm",
    "cast-sessions/official",
    "cast-sessions/token",
    "challenges",
];

/// An entry of the list is not an origin.
#[derive(Debug, thiserror::Error)]
#[error("not an origin: {0}")]
pub struct OriginError(pub String);

/// The origins that get CORS headers. By default there are none.
#[derive(Debug, Clone, Default)]
pub struct AllowedOrigins(Vec<String>);

impl AllowedOrigins {
    /// Parses a comma-separated list, which may be empty.
    pub fn parse(list: &str) -> Result<Self, OriginError> {
        list.split(',')
            .map(str::trim)
            .filter(|entry| !entry.is_empty())
            .map(|entry| normalise_origin(entry).ok_or_else(|| OriginError(entry.to_owned())))
            .collect::<Result<_, _>>()
            .map(Self)
    }

    /// The response to a preflight request. `None` if this is not one, or if it is not allowed.
    pub(crate) fn answer_preflight(&self, request: &HttpRequest) -> Option<HttpResponse> {
        self.find_origin(request)?;
        let method = preflight_method(request).filter(|_| is_shared_route(request))?;

        let response = HttpResponse::NoContent()
            .insert_header((header::ACCESS_CONTROL_ALLOW_METHODS, method))
            .insert_header((header::ACCESS_CONTROL_ALLOW_HEADERS, "Authorization, Content-Type"))
            .insert_header((header::ACCESS_CONTROL_MAX_AGE, "600"))
            .finish();
        Some(response)
    }

    /// Adds the CORS headers to the response to `request`.
    pub(crate) fn add_headers(&self, request: &HttpRequest, headers: &mut HeaderMap) {
        if self.0.is_empty() || !is_shared_route(request) {
            return;
        }

        // Always send `Vary`. Otherwise, a cache could serve an allowed origin a response without
        // CORS headers.
        headers.append(header::VARY, HeaderValue::from_static("Origin"));

        if let Some(origin) = self.find_origin(request) {
            headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin.clone());
            let exposed = HeaderValue::from_static("Retry-After");
            headers.insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, exposed);
        }
    }

    fn find_origin<'r>(&self, request: &'r HttpRequest) -> Option<&'r HeaderValue> {
        let origin = request.headers().get(header::ORIGIN)?;
        self.0.iter().any(|allowed| allowed.as_bytes() == origin.as_bytes()).then_some(origin)
    }
}

/// Formats an origin as browsers send it: in lower case, without a default port or trailing slash.
fn normalise_origin(entry: &str) -> Option<String> {
    let text = entry.strip_suffix('/').unwrap_or(entry).to_ascii_lowercase();
    let uri: Uri = text.parse().ok()?;
    let scheme = uri.scheme_str()?;
    let default_port = match scheme {
        "https" => 443,
        "http" => 80,
        _ => return None,
    };

    let is_host_character = |c: char| c.is_ascii_alphanumeric() || "-._[:]".contains(c);
    let host = uri.host().filter(|host| !host.is_empty() && host.chars().all(is_host_character))?;
    let port = uri.port_u16().unwrap_or(default_port);
    let without_port = format!("{scheme}://{host}");
    let with_port = format!("{without_port}:{port}");

    // A path would suggest that only part of a site is allowed, which CORS cannot express.
    if text != without_port && text != with_port {
        return None;
    }
    Some(if port == default_port { without_port } else { with_port })
}

/// The method that a preflight request asks about.
fn preflight_method(request: &HttpRequest) -> Option<&str> {
    if request.method() != Method::OPTIONS {
        return None;
    }
    request.headers().get(header::ACCESS_CONTROL_REQUEST_METHOD)?.to_str().ok()
}

fn is_shared_route(request: &HttpRequest) -> bool {
    let method = preflight_method(request).unwrap_or(request.method().as_str());
    let is_read = matches!(method, "GET" | "HEAD");
    let Some(poll_path) = request.path().strip_prefix(POLL_PREFIX) else {
        return is_read && request.path() == BALLOT_MODULE;
    };

    let subpath = poll_path.split_once('/').map_or("", |(_, rest)| rest);
    if is_read {
        READABLE_ROUTES.contains(&subpath.split('/').next().unwrap_or_default())
    } else {
        method == "POST" && CASTING_ROUTES.contains(&subpath)
    }
}
