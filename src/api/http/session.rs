//! The response that starts or refreshes a staff session: the access token, and the cookie with the refresh token.

use actix_web::HttpResponse;
use actix_web::cookie::time::{Duration, OffsetDateTime};
use actix_web::cookie::{Cookie, SameSite};
use serde::Serialize;
use utoipa::ToSchema;

use crate::api::http::call::{Answer, Call};
use crate::api::http::problem::Code;
use crate::api::state::clock::to_rfc3339;
use crate::api::state::token::LIFETIME_SECS;
use crate::flows::accounts::session::SessionTokens;

pub(in crate::api) const COOKIE_NAME: &str = "yepiao_refresh";
const COOKIE_PATH: &str = "/api/v1/sessions";

/// A new or refreshed session. Its refresh token is in the `Set-Cookie` header.
#[derive(Serialize, ToSchema)]
pub(in crate::api) struct Session {
    /// The token to send in the header `Authorization: Bearer …`.
    access_token: String,
    /// When the access token expires.
    #[schema(format = DateTime)]
    expires_at: String,
    /// The account's id.
    account: String,
}

pub(in crate::api) fn refresh_cookie(call: &Call, value: &str, expires_at: i64) -> Cookie<'static> {
    let expires = OffsetDateTime::from_unix_timestamp(expires_at.div_euclid(1000)).unwrap_or(OffsetDateTime::UNIX_EPOCH);
    // Also set `Max-Age`, which overrides `Expires`, because the browser's clock may differ from the service's (as in the demo).
    let lifetime = Duration::milliseconds(expires_at.saturating_sub(call.service().now()).max(0));
    Cookie::build(COOKIE_NAME, value.to_owned())
        .path(COOKIE_PATH)
        .http_only(true)
        .secure(call.service().is_https())
        .same_site(SameSite::Strict)
        .expires(expires)
        .max_age(lifetime)
        .finish()
}

/// The reply with a new session's tokens.
pub(in crate::api) fn session_response(call: &Call, tokens: SessionTokens) -> Answer {
    let now = call.service().now();
    let access_token = call.service().tokens().issue(&tokens.account, &tokens.session, now);
    let access_token = access_token.ok_or_else(|| call.problem(Code::Internal.into()))?;
    let expires_at = to_rfc3339(now.saturating_add(LIFETIME_SECS.saturating_mul(1000)));
    let body = Session { access_token, expires_at, account: tokens.account };
    let cookie = refresh_cookie(call, &tokens.refresh_token, tokens.refresh_expires_at);
    Ok(HttpResponse::Created().cookie(cookie).json(body))
}
