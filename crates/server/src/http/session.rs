//! Builds the response that starts or refreshes a staff session, with its access token and refresh
//! cookie.
//!
//! This module also sets the cookie that identifies a known browser, and reads the client's IP
//! address and user agent.

use actix_web::HttpResponse;
use actix_web::cookie::time::{Duration, OffsetDateTime};
use actix_web::cookie::{Cookie, SameSite};
use yepiao_crypto::hash::Digest;
use yepiao_flows::accounts::known_browsers::BrowserSecret;
use yepiao_flows::accounts::session::SessionTokens;
use yepiao_flows::accounts::sign_in_log::Origin;

use crate::prelude::*;
use crate::state::token::LIFETIME_SECS;

pub const COOKIE_NAME: &str = "yepiao_refresh";
const COOKIE_PATH: &str = "/api/v1/sessions";
/// The maximum number of `User-Agent` characters to log. WeChat identifies itself near the end of a
/// long string.
const MAX_CLIENT_LEN: usize = 300;

/// A new or refreshed session. Its refresh token is in the `Set-Cookie` header.
#[response]
pub struct Session {
    /// The token to send in the header `Authorization: Bearer …`.
    access_token: String,
    /// When the access token expires.
    expires_at: Rfc3339,
    /// The account's id.
    account: String,
}

pub fn read_origin(call: &Call) -> Origin {
    let client =
        call.header("user-agent").map(|client| client.chars().take(MAX_CLIENT_LEN).collect());
    Origin { address: call.client_ip().map(|address| address.to_canonical().to_string()), client }
}

/// Each account has its own cookie, because several people may share an office computer.
pub fn browser_cookie_name(login: &str) -> String {
    let Digest(digest) = Digest::of(login.trim().to_lowercase().as_bytes());
    format!("yepiao_browser_{}", hex::encode(digest).chars().take(12).collect::<String>())
}

pub fn browser_cookie(
    call: &Call,
    cookie_name: String,
    browser: &BrowserSecret,
) -> Cookie<'static> {
    build_cookie(call, cookie_name, &browser.secret, browser.expires_at)
}

pub fn refresh_cookie(call: &Call, value: &str, expires_at: Timestamp) -> Cookie<'static> {
    build_cookie(call, COOKIE_NAME.to_owned(), value, expires_at)
}

fn build_cookie(call: &Call, name: String, value: &str, expires_at: Timestamp) -> Cookie<'static> {
    let expires = OffsetDateTime::from_unix_timestamp(expires_at.as_seconds())
        .unwrap_or(OffsetDateTime::UNIX_EPOCH);
    // Also set `Max-Age`, which overrides `Expires`, because the browser's clock may differ from
    // the service's (as in the demo).
    let lifetime = Duration::milliseconds((expires_at - call.service().now()).as_millis().max(0));

    Cookie::build(name, value.to_owned())
        .path(COOKIE_PATH)
        .http_only(true)
        .secure(call.service().is_https())
        .same_site(SameSite::Strict)
        .expires(expires)
        .max_age(lifetime)
        .finish()
}

/// The reply with a new session's tokens.
pub fn session_response(call: &Call, tokens: SessionTokens) -> Answer {
    let now = call.service().now();
    let access_token = call.service().tokens().issue(&tokens.account, &tokens.session, now);
    let access_token = access_token.ok_or_else(|| call.problem(Code::Internal.into()))?;

    let expires_at = to_rfc3339(now + TimeDelta::seconds(LIFETIME_SECS));
    let body = Session { access_token, expires_at, account: tokens.account.into() };
    let cookie = refresh_cookie(call, &tokens.refresh_token, tokens.refresh_expires_at);
    Ok(HttpResponse::Created().cookie(cookie).json(body))
}
