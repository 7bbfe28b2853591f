//! Sign-in with login and password. There are three steps, because no database connection may be held while hashing: [`begin`],
//! then [`super::password::verify`], then [`finish`].
//!
//! An attempt is counted before it is checked, so that parallel attempts cannot all see the same count. From the fifth failure
//! on, the login is locked for 30 seconds, doubling each time up to 15 minutes. That stops guessing without locking anybody out
//! for long. The lock is set when the fifth attempt begins, so only five of a thousand parallel attempts are checked. Unknown
//! logins are counted and locked in the same way, so that responses do not reveal which logins exist.
//!
//! The password may be changed during the hashing, so [`SignInAttempt::account`] checks it again.

use crate::election::time::DAY_MS;
use crate::flows::accounts::audit::{self, Action};
use crate::flows::accounts::session::{self, SessionTokens};
use crate::flows::base::token;
use crate::flows::{Context, Error, Refusal, Result};
use crate::store::accounts::{account, attempt};

/// Number of failed attempts allowed before the login is locked.
const ALLOWED_FAILURES: i64 = 4;
/// Duration of the first lock, in milliseconds.
const FIRST_LOCK_MS: i64 = 30_000;
/// Maximum duration of a lock, in milliseconds.
const MAX_LOCK_MS: i64 = 15 * 60_000;
/// Time without attempts after which a counter is deleted, in milliseconds.
const COUNTER_TTL_MS: i64 = DAY_MS;

/// A sign-in attempt that has been recorded for rate limiting.
pub(crate) struct SignInAttempt {
    login_digest: String,
    failures: i64,
    account: Option<String>,
    /// The stored password hash in PHC format, if the account exists.
    pub(crate) password_hash: Option<String>,
}

impl SignInAttempt {
    /// Returns the account if the password was correct and has not changed since. Locks the account until the transaction ends;
    /// otherwise a session opened during a password change would stay valid after it.
    pub(in crate::flows) fn account(&self, ctx: &mut Context<'_>, password_ok: bool) -> Result<Option<&str>> {
        let Some(account) = self.account.as_deref().filter(|_| password_ok) else { return Ok(None) };
        let current_hash = account::lock(ctx.conn, account)?;
        Ok((current_hash.is_some() && current_hash == self.password_hash).then_some(account))
    }
}

/// Records a sign-in attempt. Fails while the login is locked.
pub(crate) fn begin(ctx: &mut Context<'_>, login: &str) -> Result<SignInAttempt> {
    let login = login.trim().to_lowercase();
    let login_digest = token::sha256_hex(&login);
    let Some(failures) = attempt::increment_count(ctx.conn, &login_digest, ctx.now)? else {
        let until = attempt::locked_until(ctx.conn, &login_digest)?.unwrap_or(ctx.now);
        return Err(Refusal::Locked { until }.into());
    };
    if failures > ALLOWED_FAILURES {
        attempt::lock(ctx.conn, &login_digest, ctx.now.saturating_add(lock_duration(failures)))?;
    }
    let account = account::by_login(ctx.conn, &login)?;
    let (account, phc) = account.map(|row| (row.id, row.password)).unzip();
    Ok(SignInAttempt { login_digest, failures, account, password_hash: phc })
}

/// How long the login is locked after this many failures.
fn lock_duration(failures: i64) -> i64 {
    let doublings = failures.saturating_sub(ALLOWED_FAILURES).saturating_sub(1).clamp(0, 16);
    let doublings = u32::try_from(doublings).unwrap_or(0);
    FIRST_LOCK_MS.saturating_mul(1_i64.checked_shl(doublings).unwrap_or(1)).min(MAX_LOCK_MS)
}

/// Opens a session if the password was right. Refusals are returned inside `Ok`, so that the login lock is still committed.
pub(crate) fn finish(
    ctx: &mut Context<'_>,
    sign_in: &SignInAttempt,
    password_ok: bool,
) -> Result<Result<SessionTokens, Refusal>> {
    match sign_in.account(ctx, password_ok)? {
        Some(account) => {
            reset_failures(ctx, sign_in)?;
            Ok(Ok(session::open(ctx, account)?))
        }
        None => record_failure(ctx, sign_in).map(Err),
    }
}

/// Opens a session without a password. For the demo only, in which nothing is secret.
pub(crate) fn open_demo_session(ctx: &mut Context<'_>, login: &str) -> Result<SessionTokens> {
    let account = account::by_login(ctx.conn, login)?.ok_or(Error::NotFound)?;
    session::open(ctx, &account.id)
}

/// Resets the login's counter of failed attempts.
pub(in crate::flows) fn reset_failures(ctx: &mut Context<'_>, sign_in: &SignInAttempt) -> Result<()> {
    Ok(attempt::reset_count(ctx.conn, &sign_in.login_digest, ctx.now.saturating_sub(COUNTER_TTL_MS))?)
}

/// Handles a wrong password: locks the login after too many failures.
pub(in crate::flows) fn record_failure(ctx: &mut Context<'_>, sign_in: &SignInAttempt) -> Result<Refusal> {
    if sign_in.failures > ALLOWED_FAILURES {
        let until = ctx.now.saturating_add(lock_duration(sign_in.failures));
        attempt::lock(ctx.conn, &sign_in.login_digest, until)?;
        if let Some(account) = &sign_in.account {
            let details = [("failures", sign_in.failures.into())];
            audit::record(ctx, audit::SERVICE_CHAIN, None, Action::SignInLocked, account, &details)?;
        }
    }
    Ok(Refusal::SignInFailed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_failure_after_the_fourth_locks_twice_as_long_up_to_a_quarter_of_an_hour() {
        let minutes: Vec<i64> = (5..=11).map(|failures| lock_duration(failures) / 1000).collect();
        assert_eq!(minutes, [30, 60, 120, 240, 480, 900, 900]);
        assert_eq!(lock_duration(i64::MAX), MAX_LOCK_MS);
    }
}
