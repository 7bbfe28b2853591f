//! Checks a staff member's password during a request, and counts the attempt.

use yepiao_flows::accounts::access::{self, Caller};
use yepiao_flows::accounts::password::Password;
use yepiao_flows::accounts::sign_in::{self, SignInAttempt};

use crate::http::session::read_origin;
use crate::prelude::*;

/// Applies the rate limit to a request that repeats the caller's password, and returns their login.
pub async fn begin_reauthentication(
    call: &StaffCall<Caller>,
) -> Result<Zeroizing<String>, Problem> {
    let login =
        call.query_value(|ctx, caller| Ok(access::load_account(ctx, caller)?.login)).await?;

    call.check_attempt_limit()?;
    Ok(Zeroizing::new(login))
}

/// Records a sign-in attempt. Returns the attempt and whether the password is correct.
pub async fn try_password(
    call: &Call,
    login: Zeroizing<String>,
    password: Zeroizing<String>,
) -> Result<(SignInAttempt, bool), Problem> {
    if login.chars().count() > 100 {
        return Err(call.problem(Refusal::SignInFailed.into()));
    }

    let origin = read_origin(call);
    let attempt = call
        .write_anonymous_value(move |ctx| Ok(sign_in::begin(ctx, &login, origin.clone())?))
        .await?;
    let is_valid =
        call.check_password(Password::new(password), attempt.password_hash.clone()).await?;
    Ok((attempt, is_valid))
}
