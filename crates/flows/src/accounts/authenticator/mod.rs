//! An optional authenticator app for staff, with single-use recovery codes.
//!
//! An account that has an app accepts no other second factor. Only its holder, or the operator on
//! the command line, can remove it, so a colleague who resets the password still cannot sign in.

mod totp;

use rand_core::Rng as _;
use subtle::ConstantTimeEq as _;
use yepiao_election::serial::typed_characters;
use yepiao_store::accounts::session::SessionEndReason;
use yepiao_store::accounts::{account, authenticator};
use yepiao_store::base::clock::latest_credible;

use crate::accounts::access::Caller;
use crate::accounts::prelude::*;
use crate::accounts::second_factor::{self, Credentials};
use crate::accounts::{session, sign_in};
use crate::base::token;

const COLUMN: &str = "authenticators.sealed";
const RECOVERY_CODE_COUNT: usize = 8;

/// Recovery codes, written as four groups of four digits.
pub type RecoveryCodes = Vec<Zeroizing<String>>;

#[derive(Serialize, Deserialize)]
struct Authenticator {
    key: totp::Key,
    /// The time step of the last accepted code. Only later codes are accepted.
    last_step: i64,
    /// SHA-256 of each unused recovery code.
    recovery_digests: Vec<String>,
    /// The number of wrong codes in a row. Entering or resetting the password does not clear it.
    failures: i64,
    locked_until: Timestamp,
}

impl Authenticator {
    fn load(ctx: &mut Context<'_>, account: &AccountId) -> Result<Option<Self>> {
        let Some(sealed) = authenticator::find(ctx.conn, account)? else { return Ok(None) };
        Ok(Some(ctx.vault.open_json(StorageLocation(COLUMN, account), &sealed)?))
    }

    fn seal(&self, ctx: &mut Context<'_>, account: &AccountId) -> Result<String> {
        Ok(ctx.vault.seal_json(ctx.rng, StorageLocation(COLUMN, account), self)?)
    }

    /// Recovery codes are too long to guess, so they work even while the app's codes are locked.
    fn consume_recovery_code(&mut self, code: &str) -> bool {
        let digest = token::sha256_hex(code);
        let count = self.recovery_digests.len();

        self.recovery_digests.retain(|known| known.as_bytes().ct_ne(digest.as_bytes()).into());
        self.recovery_digests.len() < count
    }

    /// Six digits are easier to guess than a password, so this lock grows much longer.
    fn lock_duration(&self) -> TimeDelta {
        sign_in::lock_duration(self.failures, TimeDelta::days(1))
    }

    /// Forgets a lock or a used code that dates from before the clock was put back.
    fn forget_future(&mut self, now: Timestamp) {
        let latest = latest_credible(now);

        if self.locked_until - self.lock_duration() > latest {
            self.locked_until = Timestamp::EPOCH;
        }
        if self.last_step > totp::last_accepted_step(latest) {
            self.last_step = 0;
        }
    }

    fn consume_app_code(&mut self, code: &str, now: Timestamp) -> Result<(), Refusal> {
        self.forget_future(now);
        if now < self.locked_until {
            return Err(Refusal::Locked { until: self.locked_until });
        }
        if let Some(step) = self.key.find_step(code, now).filter(|step| *step > self.last_step) {
            self.last_step = step;
            return Ok(());
        }

        self.failures = self.failures.saturating_add(1);
        if self.failures > sign_in::ALLOWED_FAILURES {
            self.locked_until = now + self.lock_duration();
        }
        Err(Refusal::AuthenticatorCodeWrong)
    }
}

fn normalize(code: &str) -> Zeroizing<String> {
    Zeroizing::new(typed_characters(code).collect())
}

fn generate_recovery_code(ctx: &mut Context<'_>) -> Zeroizing<String> {
    let [a, b, c, d] = [(); 4].map(|()| ctx.rng.next_u64() % 10_000);
    Zeroizing::new(format!("{a:04} {b:04} {c:04} {d:04}"))
}

pub(super) fn exists(ctx: &mut Context<'_>, account: &AccountId) -> Result<bool> {
    Ok(authenticator::find(ctx.conn, account)?.is_some())
}

/// Counts the caller's unused recovery codes. Returns `None` if they have no app.
pub fn count_recovery_codes(ctx: &mut Context<'_>, caller: &Caller) -> Result<Option<usize>> {
    Ok(Authenticator::load(ctx, &caller.account)?.map(|app| app.recovery_digests.len()))
}

/// Checks and consumes a code from the app, or a recovery code. The account must be locked. A
/// refusal is returned inside `Ok`, so that the attempt is counted.
pub(super) fn check_code(
    ctx: &mut Context<'_>,
    account: &AccountId,
    code: Option<&str>,
) -> Result<Result<(), Refusal>> {
    let Some(code) = code.map(normalize) else {
        return Ok(Err(Refusal::AuthenticatorCodeRequired));
    };
    let mut app = Authenticator::load(ctx, account)?.ok_or(Refusal::CodeNotNeeded)?;

    let verdict = if app.consume_recovery_code(&code) {
        audit::record_in_service(ctx, Some(account), Action::RecoveryCodeUsed, account, &[])?;
        Ok(())
    } else {
        app.consume_app_code(&code, ctx.now)
    };
    if verdict.is_ok() {
        app.failures = 0;
        app.locked_until = Timestamp::EPOCH;
    }

    let sealed = app.seal(ctx, account)?;
    authenticator::update(ctx.conn, account, &sealed)?;
    Ok(verdict)
}

/// Adds an app to the caller's account and signs them out everywhere else. `app_code` proves that
/// the app has the key, so that a failed scan cannot lock them out.
pub fn add(
    ctx: &mut Context<'_>,
    caller: &Caller,
    credentials: &Credentials<'_>,
    key: &str,
    app_code: &str,
) -> Result<Result<RecoveryCodes, Refusal>> {
    let account = &caller.account;
    if let Err(refusal) = sign_in::conclude(ctx, credentials.attempt, credentials.password_ok)? {
        return Ok(Err(refusal));
    }
    if exists(ctx, account)? {
        return Ok(Err(Refusal::AuthenticatorExists));
    }

    let Some(key) = totp::Key::parse(key) else {
        return Ok(Err(Refusal::Field { field: "key", reason: FieldError::Characters }));
    };
    let Some(last_step) = key.find_step(&normalize(app_code), ctx.now) else {
        return Ok(Err(Refusal::AuthenticatorCodeWrong));
    };
    if let Err(refusal) = second_factor::check_if_required(ctx, account, credentials.code)? {
        return Ok(Err(refusal));
    }

    let codes: RecoveryCodes =
        (0..RECOVERY_CODE_COUNT).map(|_| generate_recovery_code(ctx)).collect();
    let recovery_digests = codes.iter().map(|code| token::sha256_hex(&normalize(code))).collect();
    let app = Authenticator {
        key,
        last_step,
        recovery_digests,
        failures: 0,
        locked_until: Timestamp::EPOCH,
    };
    let sealed = app.seal(ctx, account)?;
    authenticator::add(ctx.conn, account, &sealed)?;

    session::end_others(ctx, caller)?;
    audit::record_in_service(ctx, Some(account), Action::AuthenticatorAdded, account, &[])?;
    Ok(Ok(codes))
}

/// Removes the caller's app and recovery codes.
pub fn remove(
    ctx: &mut Context<'_>,
    caller: &Caller,
    credentials: &Credentials<'_>,
) -> Result<Result<(), Refusal>> {
    let account = &caller.account;
    if let Err(refusal) = sign_in::conclude(ctx, credentials.attempt, credentials.password_ok)? {
        return Ok(Err(refusal));
    }
    if !exists(ctx, account)? {
        return Ok(Err(Refusal::CodeNotNeeded));
    }

    let verdict = check_code(ctx, account, credentials.code)?;
    if verdict.is_ok() {
        authenticator::delete(ctx.conn, account)?;
        audit::record_in_service(ctx, Some(account), Action::AuthenticatorRemoved, account, &[])?;
    }
    Ok(verdict)
}

/// Removes an app from the command line, and returns whether there was one. All sessions end,
/// because the lost phone may be signed in.
pub fn remove_lost(ctx: &mut Context<'_>, account: &AccountId) -> Result<bool> {
    account::lock(ctx.conn, account)?;
    if !authenticator::delete(ctx.conn, account)? {
        return Ok(false);
    }

    session::end_all(ctx, account, SessionEndReason::SignedOut)?;
    audit::record_in_service(ctx, None, Action::AuthenticatorRemoved, account, &[])?;
    Ok(true)
}
