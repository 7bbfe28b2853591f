//! Signing in, refreshing the session and signing out.
//!
//! The access token is kept in the page's memory and sent in the `Authorization` header. The
//! refresh token is a cookie that scripts cannot read and that is sent only to these routes.
//! Another site cannot set the header that a refresh requires, because CORS is off here. In
//! addition, `SameSite=Strict` stops browsers from sending the cookie with cross-site requests.

use actix_web::HttpResponse;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::sign_in::{self, SecondProof};
use yepiao_flows::accounts::{program_tokens, second_factor, session};
use yepiao_server::http::password_attempts::try_password;
use yepiao_server::http::session::{
    COOKIE_NAME, Session, browser_cookie, browser_cookie_name, read_origin, refresh_cookie,
    session_response,
};
use yepiao_server::http::staff_sms;
use yepiao_server::prelude::*;
use yepiao_server::views::staff_codes::StaffCodeSent;

/// A login name and a password.
#[request]
pub(crate) struct SignIn {
    /// The login name. It is case-insensitive.
    #[schema(max_length = 100)]
    login: Zeroizing<String>,
    /// The password, or an API token from `POST /api/v1/me/tokens` that is not read-only.
    #[schema(format = Password, max_length = 1024)]
    password: Zeroizing<String>,
    /// The code from `POST /api/v1/sessions/codes`, or one issued by the operator. An account with
    /// an authenticator app needs a code from the app or a recovery code instead.
    #[serde(default)]
    #[schema(max_length = 40)]
    code: Option<Zeroizing<String>>,
    /// The number that received the code, if the account has no phone number yet. It is saved to
    /// the account.
    #[serde(default)]
    #[schema(max_length = 40)]
    phone: Option<Zeroizing<String>>,
    /// Whether to set a second cookie that lets this browser skip the code for 30 days. The default
    /// is true.
    #[serde(default)]
    remember: Option<bool>,
}

/// A request for a sign-in code.
#[request]
struct SignInCodeRequest {
    #[schema(max_length = 100)]
    login: Zeroizing<String>,
    #[schema(format = Password, max_length = 1024)]
    password: Zeroizing<String>,
    /// The number to send the code to. It is ignored if the account already has a phone number.
    #[serde(default)]
    #[schema(max_length = 40)]
    phone: Option<Zeroizing<String>>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "sessions", {
        create_session: Public,
        send_sign_in_code: Public,
        refresh_session: Public,
        end_session: Access::account(),
    });
}

/// Sign in.
///
/// If two-factor authentication is enabled, signing in from a new browser with the correct password
/// returns 403 `sign_in_code_required`, or `phone_required` if the account has no phone number. In
/// that case, request a code and repeat the request with it. An API token needs no code, whether
/// you send it as the password or use it directly as a bearer token.
///
/// An account with an authenticator app gets 403 `authenticator_code_required` instead, whether or
/// not SMS codes are enabled.
#[route(POST, "/api/v1/sessions")]
#[operation_id = "open"]
#[responds(201, "Signed in", Session)]
async fn create_session(call: Call, body: Body<SignIn>) -> Answer {
    call.check_attempt_limit()?;
    let SignIn { login, password, code, phone, remember } = call.read_body(&body)?;
    let refuse = |refusal: Refusal| call.problem(refusal.into());

    if program_tokens::has_prefix(&password) {
        let login = login.clone();
        let token = password.clone();
        let origin = read_origin(&call);
        let opened = call
            .write_anonymous_value(move |ctx| {
                Ok(program_tokens::open_session(ctx, &login, &token, &origin)?)
            })
            .await?;
        if let Some(tokens) = opened {
            return session_response(&call, tokens.map_err(refuse)?);
        }
    }

    let cookie_name = browser_cookie_name(&login);
    let browser_secret = call.cookie(&cookie_name).map(Zeroizing::new);
    let proof = SecondProof { browser_secret, code, phone, remembers: remember.unwrap_or(true) };
    let (attempt, is_valid) = try_password(&call, login, password).await?;
    let opened = call
        .write_anonymous_value(move |ctx| Ok(sign_in::finish(ctx, &attempt, is_valid, &proof)?))
        .await?;
    let (tokens, new_browser) = opened.map_err(refuse)?;

    let mut response = session_response(&call, tokens)?;
    if let Some(browser) = new_browser {
        response
            .add_cookie(&browser_cookie(&call, cookie_name, &browser))
            .map_err(|_| call.problem(Code::Internal.into()))?;
    }
    Ok(response)
}

/// Send a sign-in code.
///
/// The code is sent to the account's phone and is valid for ten minutes. Each phone number is
/// limited to one code a minute and ten a day.
#[route(POST, "/api/v1/sessions/codes")]
#[responds(201, "Sent", StaffCodeSent)]
async fn send_sign_in_code(call: Call, body: Body<SignInCodeRequest>) -> Answer {
    call.check_attempt_limit()?;
    let SignInCodeRequest { login, password, phone } = call.read_body(&body)?;

    let (attempt, is_valid) = try_password(&call, login, password).await?;
    let recipient = call
        .write_anonymous_value(move |ctx| {
            let phone = phone.as_deref().map(String::as_str);
            Ok(second_factor::find_sign_in_recipient(ctx, &attempt, is_valid, phone)?)
        })
        .await?;

    let sent =
        staff_sms::send_code(&call, recipient.map_err(|refusal| call.problem(refusal.into()))?)
            .await?;
    Ok(reply::send(reply::json(201, &sent).map_err(|failure| call.problem(failure))?))
}

/// Refresh the session.
///
/// Returns a new access token, and a new cookie that replaces the one used.
#[route(POST, "/api/v1/sessions/refresh")]
#[operation_id = "refresh"]
#[header("Yepiao-Session", "Always `refresh`. Pages of other sites cannot send this header")]
#[optional_header(
    "Yepiao-Attempt",
    "A random string. Reuse it to retry a request whose response was lost"
)]
#[responds(201, "Refreshed", Session)]
async fn refresh_session(call: Call) -> Answer {
    if call.header("yepiao-session") != Some("refresh") {
        return Err(call.problem(Code::NoRefreshHeader.into()));
    }
    call.check_attempt_limit()?;

    let Some(secret) = call.cookie(COOKIE_NAME) else {
        return Err(call.problem(Refusal::SessionEnded.into()));
    };
    let secret = Zeroizing::new(secret);
    let key = call.header("yepiao-attempt").filter(|key| !key.is_empty()).map(str::to_owned);

    let tokens = call
        .write_anonymous_value(move |ctx| Ok(session::refresh(ctx, &secret, key.as_deref())?))
        .await?;
    session_response(&call, tokens.map_err(|refusal| call.problem(refusal.into()))?)
}

/// Sign out.
///
/// The session's tokens become invalid. If the bearer token is an API token, there is no session
/// and the response is 404. Revoke the token instead.
#[route(DELETE, "/api/v1/sessions/current")]
#[operation_id = "close"]
#[responds(204, "Signed out")]
async fn end_session(call: StaffCall<Caller>) -> Answer {
    call.write_value(|ctx, caller| Ok(session::end(ctx, caller)?)).await?;
    let mut response = HttpResponse::NoContent();
    response.cookie(refresh_cookie(&call, "", Timestamp::EPOCH));
    Ok(response.finish())
}
