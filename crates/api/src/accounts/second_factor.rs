//! Two-factor authentication for staff: verification codes for signed-in users, and the operator's
//! setting that enables it.

use yepiao_assembly::message::set::StaffText;
use yepiao_flows::accounts::access::Caller;
use yepiao_flows::accounts::{authenticator, second_factor, session};
use yepiao_server::SmsError;
use yepiao_server::http::staff_sms;
use yepiao_server::prelude::*;
use yepiao_server::views::staff_codes::StaffCodeSent;

/// The maximum length of `code`. It must match the OpenAPI document.
const MAX_CODE_LEN: usize = 40;

/// The security status of the caller's account.
#[response]
struct AccountSecurity {
    /// Whether two-factor authentication is enabled. If so, a code is required to use a new
    /// browser, change the phone number or create a token.
    needs_code: bool,
    /// How many other sessions the account has.
    other_sessions: i64,
    /// The number of unused recovery codes. Present only if the account has an authenticator app.
    recovery_codes_left: Option<usize>,
}

/// A request for a verification code.
#[request]
struct OwnCodeRequest {
    /// The new phone number to verify. Omit it to send the code to the account's current number.
    #[serde(default)]
    #[schema(max_length = 40)]
    phone: Option<Zeroizing<String>>,
}

/// The status of two-factor authentication.
#[response]
struct SecondFactorState {
    /// Whether staff need a code to sign in from a new browser.
    is_on: bool,
    /// The configuration problem that prevents sending codes, and how to fix it. Missing if codes
    /// can be sent.
    obstacle: Option<BilingualText>,
    /// The number of accounts without a phone number. If two-factor authentication is enabled, they
    /// must provide one at their next sign-in.
    accounts_without_phone: i64,
    /// The logins of up to 50 accounts that have no token, but that an API client has used with a
    /// password in the last 30 days.
    programs: Vec<String>,
}

/// A request to enable or disable two-factor authentication.
#[request]
struct SecondFactorSwitch {
    is_on: bool,
    /// The code from `POST /api/v1/me/codes`. It is not needed if nothing changes.
    #[serde(default)]
    #[schema(max_length = 40)]
    code: Option<Zeroizing<String>>,
}

pub(crate) fn routes(router: &mut Router) {
    add_routes!(router, "me", {
        show_security: Access::account(),
        send_own_code: Access::account(),
        show_second_factor: Access::operator(),
        switch_second_factor: Access::operator(),
    });
}

/// Get the security status of the caller's account.
#[route(GET, "/api/v1/me/security")]
#[responds(200, "The state", AccountSecurity)]
fn show_security(call: StaffCall<Caller>) -> PendingAnswer {
    call.query(|ctx, caller| {
        let needs_code = second_factor::is_on(ctx)?;
        let other_sessions = session::count_others(ctx, caller)?;
        let recovery_codes_left = authenticator::count_recovery_codes(ctx, caller)?;
        reply::json(200, &AccountSecurity { needs_code, other_sessions, recovery_codes_left })
    })
}

/// Send the caller a code.
///
/// If two-factor authentication is enabled, a code is required to change the phone number or create
/// a token. Operators also need a code to change that setting. Each phone number is limited to one
/// code a minute and ten a day.
#[route(POST, "/api/v1/me/codes")]
#[responds(201, "Sent", StaffCodeSent)]
async fn send_own_code(call: StaffCall<Caller>, body: Body<OwnCodeRequest>) -> Answer {
    let bytes = body.raw_bytes();
    if let Some(stored_reply) = call.find_stored_reply(bytes.clone()).await? {
        return Ok(reply::send(stored_reply));
    }

    let recipient = call
        .query_value(move |ctx, caller| {
            let OwnCodeRequest { phone } = body.read()?;
            let phone = phone.as_deref().map(String::as_str);
            Ok(second_factor::find_own_recipient(ctx, caller, phone)?)
        })
        .await?;

    let sent = staff_sms::send_code(&call, recipient).await?;
    call.write(bytes, move |_, _| reply::json(201, &sent)).await
}

fn state_reply(ctx: &mut Context<'_>, service: &Service) -> Result<Reply> {
    let second_factor::Readiness { is_on, accounts_without_phone, programs } =
        second_factor::load_readiness(ctx)?;
    let obstacle =
        service.sms().check_can_send(StaffText::Code).err().map(|SmsError(words)| words.into());
    reply::json(200, &SecondFactorState { is_on, obstacle, accounts_without_phone, programs })
}

/// Get the status of two-factor authentication.
///
/// Only operators may do this.
#[route(GET, "/api/v1/system/second-factor")]
#[tag = "system"]
#[responds(200, "The state", SecondFactorState)]
fn show_second_factor(call: StaffCall<Caller>) -> PendingAnswer {
    let service = call.shared_service();
    call.query(move |ctx, _| state_reply(ctx, &service))
}

/// Enable or disable two-factor authentication.
///
/// This requires a code sent to the operator's own phone, so that they cannot lock themselves out.
/// Existing sessions stay valid. Only operators may do this.
#[route(PUT, "/api/v1/system/second-factor")]
#[tag = "system"]
#[responds(200, "The state", SecondFactorState)]
fn switch_second_factor(call: StaffCall<Caller>, body: Body<SecondFactorSwitch>) -> PendingAnswer {
    let service = call.shared_service();
    call.write_or_refuse(body.raw_bytes(), move |ctx, caller| {
        let SecondFactorSwitch { is_on, code } = body.read()?;
        if code.as_ref().is_some_and(|code| code.chars().count() > MAX_CODE_LEN) {
            return Err(Refusal::Field { field: "code", reason: FieldError::Long }.into());
        }
        if is_on && service.sms().check_can_send(StaffText::Code).is_err() {
            return Err(Refusal::StaffCodeNotSent.into());
        }

        match second_factor::switch(ctx, caller, is_on, code.as_deref().map(String::as_str))? {
            Ok(()) => state_reply(ctx, &service).map(Ok),
            Err(refusal) => Ok(Err(refusal)),
        }
    })
}
