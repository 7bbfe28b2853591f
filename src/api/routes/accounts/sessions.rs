//! Signing in, refreshing the session and signing out.
//!
//! The access token is kept in the page's memory and sent in the `Authorization` header. The refresh token is a cookie that
//! scripts cannot read and that is sent only to these routes. Another site cannot set the header that a refresh requires, because
//! CORS is disabled. In addition, `SameSite=Strict` stops browsers from sending the cookie with cross-site requests.

use actix_web::HttpResponse;
use serde::Deserialize;
use utoipa::ToSchema;
use zeroize::Zeroizing;

use crate::api::http::session::{COOKIE_NAME, Session, refresh_cookie, session_response};
use crate::api::{Answer, Body, Call, Code, Router, add_routes};
use crate::flows::Refusal;
use crate::flows::accounts::password::Password;
use crate::flows::accounts::{session, sign_in};

/// A login name and a password.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(in crate::api::routes) struct SignIn {
    /// The login name. It is case-insensitive.
    #[schema(value_type = String, max_length = 100)]
    login: Zeroizing<String>,
    #[schema(value_type = String, format = Password, max_length = 1024)]
    password: Zeroizing<String>,
}

pub(in crate::api::routes) fn routes(router: &mut Router) {
    add_routes!(router, create_session, refresh_session, end_session);
}

/// Sign in.
#[utoipa::path(post, path = "/api/v1/sessions",
    tag = "sessions", operation_id = "open", security(()), request_body = SignIn,
    responses((status = 201, description = "Signed in", body = Session)))]
async fn create_session(call: Call, body: Body<SignIn>) -> Answer {
    call.check_attempt_limit()?;
    let SignIn { login, password } = body.read().map_err(|failure| call.problem(failure))?;
    if login.chars().count() > 100 {
        return Err(call.problem(Refusal::SignInFailed.into()));
    }
    let attempt = call.write_anonymous_value(move |ctx| Ok(sign_in::begin(ctx, &login)?)).await?;
    let is_valid = call.check_password(Password::new(password), attempt.password_hash.clone()).await?;
    let tokens = call.write_anonymous_value(move |ctx| Ok(sign_in::finish(ctx, &attempt, is_valid)?)).await?;
    session_response(&call, tokens.map_err(|refusal| call.problem(refusal.into()))?)
}

/// Refresh the session.
///
/// Returns a new access token, and a new cookie that replaces the one used.
#[utoipa::path(post, path = "/api/v1/sessions/refresh",
    tag = "sessions", operation_id = "refresh", security(()),
    params(("Yepiao-Session" = String, Header, description = "Always `refresh`. Pages of other sites cannot send this header"),
        ("Yepiao-Attempt" = Option<String>, Header, nullable = false, description = "A random text that stays the same until an answer has arrived. With it, a request whose answer was lost can be repeated")),
    responses((status = 201, description = "Continued", body = Session)))]
async fn refresh_session(call: Call) -> Answer {
    if call.header("yepiao-session") != Some("refresh") {
        return Err(call.problem(Code::NoRefreshHeader.into()));
    }
    call.check_attempt_limit()?;
    let Some(secret) = call.cookie(COOKIE_NAME) else { return Err(call.problem(Refusal::SessionEnded.into())) };
    let (secret, key) = (Zeroizing::new(secret), call.header("yepiao-attempt").filter(|key| !key.is_empty()).map(str::to_owned));
    let tokens = call.write_anonymous_value(move |ctx| Ok(session::refresh(ctx, &secret, key.as_deref())?)).await?;
    session_response(&call, tokens.map_err(|refusal| call.problem(refusal.into()))?)
}

/// Sign out.
///
/// The session's tokens become invalid.
#[utoipa::path(delete, path = "/api/v1/sessions/current",
    tag = "sessions", operation_id = "close", responses((status = 204, description = "Signed out")))]
async fn end_session(call: Call) -> Answer {
    call.write_signed_in_value(|ctx, caller| Ok(session::end(ctx, caller)?)).await?;
    let mut response = HttpResponse::NoContent();
    response.cookie(refresh_cookie(&call, "", 0));
    Ok(response.finish())
}
