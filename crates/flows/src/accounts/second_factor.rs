//! The second factor of staff accounts: a code by SMS. While the operator has it on, it is needed
//! to sign in on a browser that is new to the account, to change the account's phone, and to make a
//! token for a program.
//!
//! Links make accounts and set passwords, but open no session. So [`sign_in::finish`] is the only
//! place where a person gets in.
//!
//! An account without a phone names one at its next sign-in, and proves it with a code. Refusing it
//! would lock out people who work today. When SMS are out, the operator makes a code on the server,
//! which stands in for the one to the account's phone.

use yepiao_assembly::message::phone::takes_sms;
use yepiao_election::time::DAY_MS;
use yepiao_store::accounts::{self, account, program_token};
use zeroize::Zeroizing;

use crate::accounts::access::{self, Caller};
use crate::accounts::audit::{self, Action};
use crate::accounts::sign_in::{self, SignInAttempt};
use crate::accounts::{me, session};
use crate::base::fields;
use crate::{Context, Error, Fault, Refusal, Result, reactions};

/// How far back the operator is shown programs that sign in with a password, in milliseconds.
const PROGRAM_LOOKBACK_MS: i64 = 30 * DAY_MS;
/// How many of them are named.
const MAX_NAMED_PROGRAMS: i64 = 50;

/// Who gets a code.
pub struct CodeRecipient {
    pub account: String,
    pub phone: Zeroizing<String>,
    /// Whether the number was just typed, and is not the account's.
    pub(crate) is_typed: bool,
}

/// A code as somebody entered it.
#[derive(Clone, Copy)]
pub(crate) struct EnteredCode<'c> {
    /// The phone that got it.
    pub(crate) phone: Option<&'c str>,
    /// Whether a code that the operator made for the account is taken too.
    pub(crate) takes_operators: bool,
    pub(crate) input: &'c str,
}

/// What an operator should know before turning the second factor on.
pub struct Readiness {
    pub is_on: bool,
    pub accounts_without_phone: i64,
    /// The logins with which a program has lately signed in by password, and which have no token
    /// yet.
    pub programs: Vec<String>,
}

pub fn is_on(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(accounts::second_factor::is_on(ctx.conn)?)
}

/// The account's phone, if it can get a code.
pub(crate) fn find_phone(
    ctx: &mut Context<'_>,
    account: &str,
) -> Result<Option<Zeroizing<String>>> {
    Ok(me::load_profile(ctx, account)?.0.phone.filter(|phone| takes_sms(phone)))
}

/// Reads a number that is to get codes.
pub fn parse_phone(text: &str) -> Result<Zeroizing<String>, Refusal> {
    let phone = Zeroizing::new(fields::phone(text)?);
    if takes_sms(&phone) { Ok(phone) } else { Err(Refusal::PhoneRequired) }
}

/// Who gets the code for a sign-in. A typed number counts only for an account that has none.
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

/// Who gets the code for a change of the caller's account: their phone, or the one that is to
/// replace it. While the second factor is off, only an operator needs a code, to turn it on.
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

/// Checks and uses up a code that went to the account's phone, or that the operator made.
pub(super) fn check_own_code(
    ctx: &mut Context<'_>,
    account: &str,
    code: Option<&str>,
) -> Result<Result<(), Refusal>> {
    let phone = find_phone(ctx, account)?;
    let Some(input) = code else {
        return Ok(Err(if phone.is_some() {
            Refusal::CodeRequired
        } else {
            Refusal::PhoneRequired
        }));
    };
    let entered =
        EnteredCode { phone: phone.as_deref().map(String::as_str), takes_operators: true, input };
    reactions::check_staff_codes(ctx, account, &[entered])
}

/// Checks a sign-in code. If the account has no phone number, the one that the user entered is
/// saved once the code is accepted.
pub(super) fn check_sign_in_code(
    ctx: &mut Context<'_>,
    account: &str,
    code: Option<&str>,
    typed_phone: Option<&str>,
) -> Result<Result<(), Refusal>> {
    let has_phone = match find_phone(ctx, account) {
        // An old vault key is missing. A code from the operator still works, so that people can
        // sign in, including the operator, who needs to see the warning about the key.
        Err(Error::Internal(Fault::Vault(_))) => {
            let Some(input) = code else { return Ok(Err(Refusal::CodeRequired)) };
            return reactions::check_staff_codes(
                ctx,
                account,
                &[EnteredCode { phone: None, takes_operators: true, input }],
            );
        }
        phone => phone?.is_some(),
    };

    let (Some(input), Some(typed_phone), false) = (code, typed_phone, has_phone) else {
        return check_own_code(ctx, account, code);
    };
    let phone = match parse_phone(typed_phone) {
        Ok(phone) => phone,
        Err(refusal) => return Ok(Err(refusal)),
    };

    // A code from the operator does not verify the number, but the operator has vouched for the
    // person who entered it.
    let entered = EnteredCode { phone: Some(phone.as_str()), takes_operators: true, input };
    let verdict = reactions::check_staff_codes(ctx, account, &[entered])?;
    if verdict.is_ok() {
        me::set_phone(ctx, account, Some(account), phone)?;
    }
    Ok(verdict)
}

/// Checks the codes for a change of phone number. The code sent to the old number stops somebody
/// who has only the session. The code sent to the new number keeps a typo from locking the user
/// out.
pub(super) fn check_phone_change(
    ctx: &mut Context<'_>,
    account: &str,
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
    let since = ctx.now.saturating_sub(PROGRAM_LOOKBACK_MS);
    let mut without_token = Vec::new();
    for id in accounts::sign_in::list_program_accounts(ctx.conn, since, MAX_NAMED_PROGRAMS)? {
        if program_token::page(ctx.conn, Some(&id), "", 1)?.is_empty() {
            without_token.push(id);
        }
    }

    let ids: Vec<&str> = without_token.iter().map(String::as_str).collect();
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

/// Turns the second factor on or off. `by` is `None` on the command line. Sessions go on, so that
/// nobody loses their work.
pub fn save_switch(ctx: &mut Context<'_>, by: Option<&str>, turns_on: bool) -> Result<()> {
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
    audit::record(ctx, audit::SERVICE_CHAIN, by, action, audit::SERVICE_CHAIN, &[])
}

/// Replaces an account's phone number from the command line. All sessions end, because somebody
/// else may have the old phone and be signed in on it.
pub fn replace_lost_phone(
    ctx: &mut Context<'_>,
    account: &str,
    phone: Zeroizing<String>,
) -> Result<()> {
    account::lock(ctx.conn, account)?;
    session::end_all(ctx, account, accounts::session::SessionEndReason::SignedOut)?;
    me::set_phone(ctx, account, None, phone)
}
