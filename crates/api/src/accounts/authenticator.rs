//! Adding and removing the caller's authenticator app.

use actix_web::web::Bytes;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::authenticator;
use yepiao_flows::accounts::second_factor::Credentials;
use yepiao_server::http::password_attempts::{begin_reauthentication, try_password};
use yepiao_server::prelude::*;

/// A new authenticator app, with the account holder's credentials.
#[request]
struct NewAuthenticator {
    /// The key that you gave the app: 160 random bits in upper-case Base32.
    #[schema(min_length = 32, max_length = 32)]
    key: Zeroizing<String>,
    /// The code that the app shows now.
    #[schema(max_length = 40)]
    app_code: Zeroizing<String>,
    /// The account's password.
    #[schema(format = Password, max_length = 1024)]
    password: Zeroizing<String>,
    /// The code from `POST /api/v1/me/codes`. Required if SMS codes are enabled.
    #[serde(default)]
    #[schema(max_length = 40)]
    code: Option<Zeroizing<String>>,
}

/// The recovery codes of a new authenticator app. They cannot be shown again.
#[response]
struct AddedAuthenticator {
    /// Each of these can be used once instead of a code from the app.
    #[schema(value_type = Vec<String>)]
    recovery_codes: Vec<Zeroizing<String>>,
}

/// The credentials needed to remove an authenticator app.
#[request]
struct AuthenticatorRemoval {
    /// The account's password.
    #[schema(format = Password, max_length = 1024)]
    password: Zeroizing<String>,
    /// A code from the app, or a recovery code.
    #[schema(max_length = 40)]
    code: Zeroizing<String>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "me", {
        add_authenticator: Access::account(),
        remove_authenticator: Access::account(),
    });
}

/// Add an authenticator app to the caller's account.
///
/// The app must use RFC 6238 with SHA-1, six digits and 30-second steps. From now on, signing in
/// from a new browser requires its code, even after a password reset. All other sessions end, but
/// API tokens stay valid.
#[route(POST, "/api/v1/me/authenticator")]
#[responds(201, "The recovery codes", AddedAuthenticator)]
async fn add_authenticator(call: StaffCall<Caller>, body: Body<NewAuthenticator>) -> Answer {
    let login = begin_reauthentication(&call).await?;
    let NewAuthenticator { key, app_code, password, code } = call.read_body(&body)?;

    // Leave out the password, because a stored reply keeps only a fast hash of its request.
    let request = Bytes::copy_from_slice(key.as_bytes());
    if let Some(stored_reply) = call.find_stored_reply(request.clone()).await? {
        return Ok(reply::send(stored_reply));
    }

    let (attempt, password_ok) = try_password(&call, login, password).await?;
    call.write_or_refuse(request, move |ctx, caller| {
        let code = code.as_deref().map(String::as_str);
        let credentials = Credentials { attempt: &attempt, password_ok, code };

        let added = authenticator::add(ctx, caller, &credentials, &key, &app_code)?;
        let view = added.map(|recovery_codes| AddedAuthenticator { recovery_codes });
        reply::json_or_refusal(201, view)
    })
    .await
}

/// Remove the caller's authenticator app.
///
/// If both the app and the recovery codes are lost, the operator can run
/// `yepiao admin remove-authenticator` instead.
#[route(POST, "/api/v1/me/authenticator/remove")]
#[responds(204, "Removed")]
async fn remove_authenticator(call: StaffCall<Caller>, body: Body<AuthenticatorRemoval>) -> Answer {
    let login = begin_reauthentication(&call).await?;
    let AuthenticatorRemoval { password, code } = call.read_body(&body)?;
    if let Some(stored_reply) = call.find_stored_reply(Bytes::new()).await? {
        return Ok(reply::send(stored_reply));
    }

    let (attempt, password_ok) = try_password(&call, login, password).await?;
    call.write_or_refuse(Bytes::new(), move |ctx, caller| {
        let credentials = Credentials { attempt: &attempt, password_ok, code: Some(code.as_str()) };
        Ok(authenticator::remove(ctx, caller, &credentials)?.map(|()| reply::no_content()))
    })
    .await
}
