//! Sign-in with login and password. There are three steps, because no database connection may be
//! held while hashing: [`begin`], then [`super::password::verify`], then [`finish`].
//!
//! An attempt is counted before it is checked, so that parallel attempts cannot all see the same
//! count. From the fifth failure on, the login is locked for 30 seconds, doubling each time up to
//! 15 minutes. That stops guessing without locking anybody out for long. The lock is set when the
//! fifth attempt begins, so only five of a thousand parallel attempts are checked. Unknown logins
//! are counted and locked in the same way, so that responses do not reveal which logins exist.
//!
//! The password may be changed during the hashing, so [`conclude`] checks it again.

use yepiao_store::StoreError;
use yepiao_store::accounts::{account, attempt};

use crate::accounts::known_browsers::{self, BrowserSecret};
use crate::accounts::prelude::*;
use crate::accounts::second_factor;
use crate::accounts::session::{self, SessionTokens};
use crate::accounts::sign_in_log::{self, Origin, SignInEvent};
use crate::base::token;

/// Number of failed attempts allowed before the login is locked.
pub(super) const ALLOWED_FAILURES: i64 = 4;
/// Duration of the first lock.
const FIRST_LOCK: TimeDelta = TimeDelta::seconds(30);
/// Maximum duration of a lock.
const MAX_LOCK: TimeDelta = TimeDelta::minutes(15);
/// Time without attempts after which a counter is deleted.
const COUNTER_TTL: TimeDelta = TimeDelta::days(1);

/// A sign-in attempt that has been recorded for rate limiting.
pub struct SignInAttempt {
    login_digest: String,
    failures: i64,
    account: Option<AccountId>,
    origin: Origin,
    /// The stored password hash in PHC format, if the account exists.
    pub password_hash: Option<String>,
}

/// The credentials sent along with the password. They are ignored unless a code is required.
pub struct SecondProof {
    /// The secret that the browser stored when a code was last entered in it.
    pub browser_secret: Option<Zeroizing<String>>,
    pub code: Option<Zeroizing<String>>,
    /// The phone number that received the code, if the account has no number yet.
    pub phone: Option<Zeroizing<String>>,
    /// Whether to remember this browser.
    pub remembers: bool,
}

/// Records a sign-in attempt. Fails while the login is locked.
pub fn begin(ctx: &mut Context<'_>, login: &str, origin: Origin) -> Result<SignInAttempt> {
    let login = login.trim().to_lowercase();
    let login_digest = token::sha256_hex(&login);
    let Some(failures) = attempt::increment_count(ctx.conn, &login_digest, ctx.now)? else {
        let until = attempt::locked_until(ctx.conn, &login_digest)?.unwrap_or(ctx.now);
        // On PostgreSQL, a parallel attempt can create the counter between two statements. That is
        // not a lock, so the transaction is retried.
        if until <= ctx.now {
            return Err(StoreError::Conflict.into());
        }
        return Err(Refusal::Locked { until }.into());
    };
    if failures > ALLOWED_FAILURES {
        attempt::lock(ctx.conn, &login_digest, ctx.now + lock_duration(failures, MAX_LOCK))?;
    }

    let account = account::by_login(ctx.conn, &login)?;
    let (account, phc) = account.map(|row| (row.id, row.password)).unzip();
    Ok(SignInAttempt { login_digest, failures, account, origin, password_hash: phc })
}

/// How long a lock lasts after this many failures.
pub(super) fn lock_duration(failures: i64, max: TimeDelta) -> TimeDelta {
    let doublings = failures.saturating_sub(ALLOWED_FAILURES).saturating_sub(1).clamp(0, 16);
    let doublings = u32::try_from(doublings).unwrap_or(0);
    FIRST_LOCK.times(1_i64.checked_shl(doublings).unwrap_or(1)).min(max)
}

/// Opens a session if the password and any required second factor are correct. Also returns the
/// secret for a newly remembered browser. Refusals are returned inside `Ok`, so that the lock and
/// the log are still committed.
pub fn finish(
    ctx: &mut Context<'_>,
    sign_in: &SignInAttempt,
    password_ok: bool,
    proof: &SecondProof,
) -> Result<Result<(SessionTokens, Option<BrowserSecret>), Refusal>> {
    let account = match conclude(ctx, sign_in, password_ok)? {
        Ok(account) => account,
        Err(refusal) => return Ok(Err(refusal)),
    };

    let browser_secret = proof.browser_secret.as_deref().map(String::as_str);
    let code = proof.code.as_deref().map(String::as_str);
    let phone = proof.phone.as_deref().map(String::as_str);

    let (event, browser_id, new_browser) = if !second_factor::is_required(ctx, account)? {
        (SignInEvent::Password, None, None)
    } else if let Some(id) = known_browsers::find(ctx, account, browser_secret)? {
        (SignInEvent::KnownBrowser, Some(id), None)
    } else if let Err(refusal) = second_factor::check_sign_in_code(ctx, account, code, phone)? {
        let event = if code.is_some() { SignInEvent::WrongCode } else { SignInEvent::CodeAsked };
        sign_in_log::record(ctx, Some(account), event, &sign_in.origin, None)?;
        return Ok(Err(refusal));
    } else {
        let (id, secret) =
            proof.remembers.then(|| known_browsers::remember(ctx, account)).transpose()?.unzip();
        (SignInEvent::Code, id, secret)
    };

    let tokens = session::open(ctx, account, browser_id, Timestamp::MAX)?;
    sign_in_log::record(ctx, Some(account), event, &sign_in.origin, Some(&tokens.session))?;
    Ok(Ok((tokens, new_browser)))
}

/// Opens a session without a password. For the demo only, in which nothing is secret.
pub fn open_demo_session(ctx: &mut Context<'_>, login: &str) -> Result<SessionTokens> {
    let account = account::by_login(ctx.conn, login)?.ok_or(Error::NotFound)?;
    session::open(ctx, &account.id, None, Timestamp::MAX)
}

/// Returns the account and resets its attempt counter if the password was correct and has not
/// changed since.
///
/// Otherwise logs the failure. The account row stays locked until the transaction ends, so that a
/// new session cannot survive a concurrent password change.
pub fn conclude<'a>(
    ctx: &mut Context<'_>,
    sign_in: &'a SignInAttempt,
    password_ok: bool,
) -> Result<Result<&'a AccountId, Refusal>> {
    if let Some(account) = sign_in.account.as_ref().filter(|_| password_ok)
        && account::lock(ctx.conn, account)?
            .is_some_and(|hash| Some(&hash) == sign_in.password_hash.as_ref())
    {
        attempt::reset_count(ctx.conn, &sign_in.login_digest, ctx.now - COUNTER_TTL)?;
        return Ok(Ok(account));
    }

    record_failure(ctx, sign_in)?;
    Ok(Err(Refusal::SignInFailed))
}

/// Logs a wrong password, and locks the login after too many.
fn record_failure(ctx: &mut Context<'_>, sign_in: &SignInAttempt) -> Result<()> {
    let is_locked = sign_in.failures > ALLOWED_FAILURES;
    if is_locked {
        let until = ctx.now + lock_duration(sign_in.failures, MAX_LOCK);
        attempt::lock(ctx.conn, &sign_in.login_digest, until)?;
        if let Some(account) = &sign_in.account {
            let details = [("failures", sign_in.failures.into())];
            audit::record_in_service(ctx, None, Action::SignInLocked, account, &details)?;
        }
    }

    let event = if is_locked { SignInEvent::Locked } else { SignInEvent::WrongPassword };
    sign_in_log::record(ctx, sign_in.account.as_ref(), event, &sign_in.origin, None)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lockout_doubles_with_each_failure_up_to_15_minutes() {
        let seconds: Vec<i64> =
            (5..=11).map(|failures| lock_duration(failures, MAX_LOCK).as_seconds()).collect();
        assert_eq!(seconds, [30, 60, 120, 240, 480, 900, 900]);
        assert_eq!(lock_duration(i64::MAX, MAX_LOCK), MAX_LOCK);
    }
}
