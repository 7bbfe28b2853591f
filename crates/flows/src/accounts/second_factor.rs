//! Two-factor authentication for staff, using SMS codes. When it is enabled, a code is required to
//! sign in from a new browser, to change the account's phone number, and to create an API token.
//! An account with an [`authenticator`] app always uses that to sign in and to create tokens.
//!
//! Invitation and reset links never open a session, so [`sign_in::finish`] is the only place where
//! a person signs in.
//!
//! A user without a phone number enters and verifies one at their next sign-in, so that existing
//! staff are not locked out. During an SMS outage, the operator can generate a substitute code on
//! the server.

use yepiao_assembly::message::phone::takes_sms;
use yepiao_store::accounts::{self, account, program_token};

use crate::accounts::access::{self, Caller};
use crate::accounts::prelude::*;
use crate::accounts::sign_in::{self, SignInAttempt};
use crate::accounts::{authenticator, me, session};
use crate::base::limits::MAX_PROGRAM_TOKENS;
use crate::reactions;

/// How far back to look for API clients that signed in with a password.
const PROGRAM_LOOKBACK: TimeDelta = TimeDelta::days(30);
/// Maximum number of API clients to list for the operator.
const MAX_NAMED_PROGRAMS: i64 = 50;

/// The recipient of a code.
pub struct CodeRecipient {
    pub account: AccountId,
    pub phone: Zeroizing<String>,
    /// Whether the number was just entered by the user rather than stored on the account.
    pub(crate) is_typed: bool,
}

/// A code as somebody entered it.
#[derive(Clone, Copy)]
pub(crate) struct EnteredCode<'c> {
    /// The phone number that received the code.
    pub(crate) phone: Option<&'c str>,
    /// Whether a code that the operator generated for the account is also accepted.
    pub(crate) takes_operators: bool,
    pub(crate) input: &'c str,
}

/// The password and code with which a signed-in user confirms a change to their account.
pub struct Credentials<'c> {
    /// The sign-in attempt in which the password was checked.
    pub attempt: &'c SignInAttempt,
    pub password_ok: bool,
    pub code: Option<&'c str>,
}

/// What an operator should know before turning the second factor on.
pub struct Readiness {
    pub is_on: bool,
    pub accounts_without_phone: i64,
    /// The logins that an API client recently used with a password and that have no API token yet.
    pub programs: Vec<String>,
}

pub fn is_on(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(accounts::second_factor::is_on(ctx.conn)?)
}

/// Whether this account needs a code, either from its app or by SMS.
pub(super) fn is_required(ctx: &mut Context<'_>, account: &AccountId) -> Result<bool> {
    Ok(is_on(ctx)? || authenticator::exists(ctx, account)?)
}

/// Requires the same code as a sign-in from a new browser. The account must be locked.
pub(super) fn check_if_required(
    ctx: &mut Context<'_>,
    account: &AccountId,
    code: Option<&str>,
) -> Result<Result<(), Refusal>> {
    if is_required(ctx, account)? {
        check_sign_in_code(ctx, account, code, None)
    } else {
        Ok(Ok(()))
    }
}

/// The account's phone, if it can get a code.
pub(crate) fn find_phone(
    ctx: &mut Context<'_>,
    account: &AccountId,
) -> Result<Option<Zeroizing<String>>> {
    Ok(me::load_profile(ctx, account)?.0.phone.filter(|phone| takes_sms(phone)))
}

/// Parses a phone number and checks that it can receive SMS.
pub fn parse_phone(text: &str) -> Result<Zeroizing<String>, Refusal> {
    let phone = Zeroizing::new(fields::phone(text)?);
    if takes_sms(&phone) { Ok(phone) } else { Err(Refusal::PhoneRequired) }
}

/// Finds the recipient of a sign-in code. `typed_phone` is used only if the account has no number.
pub fn find_sign_in_recipient(
    ctx: &mut Context<'_>,
    attempt: &SignInAttempt,
    password_ok: bool,
    typed_phone: Option<&str>,
) -> Result<Result<CodeRecipient, Refusal>> {
    let account = match sign_in::conclude(ctx, attempt, password_ok)? {
        Ok(account) => account.to_owned(),
        Err(refusal) => return Ok(Err(refusal)),
    };
    if authenticator::exists(ctx, &account)? {
        return Ok(Err(Refusal::AuthenticatorCodeRequired));
    }
    if !is_on(ctx)? {
        return Ok(Err(Refusal::CodeNotNeeded));
    }

    Ok(match find_phone(ctx, &account)? {
        Some(phone) => Ok(CodeRecipient { account, phone, is_typed: false }),
        None => {
            let phone = typed_phone.ok_or(Refusal::PhoneRequired).and_then(parse_phone);
            phone.map(|phone| CodeRecipient { account, phone, is_typed: true })
        }
    })
}

/// Finds the recipient of the code that confirms a change to the caller's account. This is their
/// current or new phone number. While the second factor is off, the only use for a code is to let
/// an operator turn it on.
pub fn find_own_recipient(
    ctx: &mut Context<'_>,
    caller: &Caller,
    typed_phone: Option<&str>,
) -> Result<CodeRecipient> {
    let is_turning_on = caller.is_operator && typed_phone.is_none();
    if !is_turning_on && !is_on(ctx)? {
        return Err(Refusal::CodeNotNeeded.into());
    }

    let phone = match typed_phone {
        Some(text) => parse_phone(text)?,
        None => find_phone(ctx, &caller.account)?.ok_or(Refusal::PhoneRequired)?,
    };
    Ok(CodeRecipient { account: caller.account.clone(), phone, is_typed: typed_phone.is_some() })
}

/// Checks a sign-in code. If the account has no phone number, the one that the user entered is
/// saved once the code is accepted.
pub(super) fn check_sign_in_code(
    ctx: &mut Context<'_>,
    account: &AccountId,
    code: Option<&str>,
    typed_phone: Option<&str>,
) -> Result<Result<(), Refusal>> {
    if authenticator::exists(ctx, account)? {
        return authenticator::check_code(ctx, account, code);
    }

    let own_phone = match find_phone(ctx, account) {
        // An old vault key is missing. A code from the operator still works, so that people can
        // sign in, including the operator, who needs to see the warning about the key.
        Err(Error::Internal(InternalError::Vault(_))) => {
            let Some(input) = code else { return Ok(Err(Refusal::CodeRequired)) };
            let codes = [EnteredCode { phone: None, takes_operators: true, input }];
            return reactions::check_staff_codes(ctx, account, &codes);
        }
        phone => phone?,
    };

    let Some(input) = code else {
        return Ok(Err(if own_phone.is_some() {
            Refusal::CodeRequired
        } else {
            Refusal::PhoneRequired
        }));
    };
    let new_phone = match typed_phone.filter(|_| own_phone.is_none()).map(parse_phone).transpose() {
        Ok(phone) => phone,
        Err(refusal) => return Ok(Err(refusal)),
    };

    // A code from the operator does not verify the number, but the operator has vouched for the
    // person who entered it.
    let phone = own_phone.as_deref().or(new_phone.as_deref()).map(String::as_str);
    let entered = EnteredCode { phone, takes_operators: true, input };
    let verdict = reactions::check_staff_codes(ctx, account, &[entered])?;
    if let Some(phone) = new_phone.filter(|_| verdict.is_ok()) {
        me::set_phone(ctx, account, Some(account), phone)?;
    }
    Ok(verdict)
}

/// Checks the codes for a change of phone number. The code sent to the old number stops somebody
/// who has only the session. The code sent to the new number keeps a typo from locking the user
/// out.
pub(super) fn check_phone_change(
    ctx: &mut Context<'_>,
    account: &AccountId,
    new_phone: Option<&str>,
    codes: &me::PhoneCodes,
) -> Result<Result<(), Refusal>> {
    let Some(new_phone) = new_phone.filter(|phone| takes_sms(phone)) else {
        return Ok(Err(Refusal::PhoneRequired));
    };

    let old_phone = find_phone(ctx, account)?;
    let mut entered = Vec::new();
    if let Some(old_phone) = &old_phone {
        let Some(input) = &codes.old else { return Ok(Err(Refusal::CodeRequired)) };
        entered.push(EnteredCode {
            phone: Some(old_phone.as_str()),
            takes_operators: true,
            input: input.as_str(),
        });
    }

    let Some(input) = &codes.new else { return Ok(Err(Refusal::CodeRequired)) };
    entered.push(EnteredCode {
        phone: Some(new_phone),
        takes_operators: false,
        input: input.as_str(),
    });

    reactions::check_staff_codes(ctx, account, &entered)
}

pub fn load_readiness(ctx: &mut Context<'_>) -> Result<Readiness> {
    let since = ctx.now - PROGRAM_LOOKBACK;
    let mut without_token = Vec::new();
    for id in accounts::sign_in::list_program_accounts(ctx.conn, since, MAX_NAMED_PROGRAMS)? {
        // A read-only or limited token cannot take the place of a password.
        let tokens = program_token::page(ctx.conn, Some(&id), "", MAX_PROGRAM_TOKENS, ctx.now)?;
        if tokens.iter().all(|token| super::program_tokens::check_may_sign_in(token.scope).is_err())
        {
            without_token.push(id);
        }
    }

    let ids: Vec<&AccountId> = without_token.iter().collect();
    let mut programs: Vec<String> = account::logins(ctx.conn, &ids)?.into_values().collect();
    programs.sort_unstable();
    Ok(Readiness {
        is_on: is_on(ctx)?,
        accounts_without_phone: account::count_without_phone(ctx.conn)?,
        programs,
    })
}

/// Turns the second factor on or off from the staff console. Requiring a code proves that the
/// operator can still sign in afterwards, and prevents a stolen session from turning it off.
pub fn switch(
    ctx: &mut Context<'_>,
    caller: &Caller,
    turns_on: bool,
    code: Option<&str>,
) -> Result<Result<(), Refusal>> {
    access::require_operator(caller)?;
    if is_on(ctx)? == turns_on {
        return Ok(Ok(()));
    }

    let Some(phone) = find_phone(ctx, &caller.account)? else {
        return Ok(Err(Refusal::PhoneRequired));
    };
    let Some(input) = code else { return Ok(Err(Refusal::CodeRequired)) };

    let entered = EnteredCode { phone: Some(phone.as_str()), takes_operators: !turns_on, input };
    let verdict = reactions::check_staff_codes(ctx, &caller.account, &[entered])?;
    if verdict.is_ok() {
        save_switch(ctx, Some(&caller.account), turns_on)?;
    }
    Ok(verdict)
}

/// Turns the second factor on or off. `by` is `None` on the command line. Existing sessions stay
/// valid, so that nobody loses their work.
pub fn save_switch(ctx: &mut Context<'_>, by: Option<&AccountId>, turns_on: bool) -> Result<()> {
    if is_on(ctx)? == turns_on {
        return Ok(());
    }

    let action = if turns_on {
        accounts::second_factor::turn_on(ctx.conn, ctx.now)?;
        Action::SecondFactorOn
    } else {
        accounts::second_factor::turn_off(ctx.conn)?;
        Action::SecondFactorOff
    };
    audit::record_in_service(ctx, by, action, audit::SERVICE_CHAIN, &[])
}

/// Replaces an account's phone number from the command line. All sessions end, because somebody
/// else may have the old phone and be signed in on it.
pub fn replace_lost_phone(
    ctx: &mut Context<'_>,
    account: &AccountId,
    phone: Zeroizing<String>,
) -> Result<()> {
    account::lock(ctx.conn, account)?;
    session::end_all(ctx, account, accounts::session::SessionEndReason::SignedOut)?;
    me::set_phone(ctx, account, None, phone)
}
