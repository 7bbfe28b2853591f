//! Counts attempts to sign in, by the digest of the login.

use self::sign_in_attempts::dsl;
use crate::base::clock::latest_credible;
use crate::base::prelude::*;
use crate::plus_one;

table! {
    /// The counter of sign-in attempts for one login.
    pub struct Attempts in sign_in_attempts (login_digest) {
        /// SHA-256 of the lower-case login, hexadecimal.
        pub login_digest: String,
        /// Number of attempts since the last successful sign-in, including the current one.
        pub failures: i64,
        pub last_at: Timestamp,
        /// Sign-in attempts are rejected until this time.
        pub locked_until: Timestamp,
    }
}

/// Counts an attempt before the password is checked, so that parallel attempts get different
/// counts. Returns `None` while the login is locked. If two attempts create the counter at once,
/// one gets `StoreError::Duplicate` and can retry.
pub fn increment_count(
    conn: &mut Connection,
    login_digest: &str,
    now: Timestamp,
) -> Result<Option<i64>> {
    let is_unlocked = dsl::locked_until.le(now).or(dsl::last_at.gt(latest_credible(now)));
    let row = dsl::sign_in_attempts.find(login_digest).filter(is_unlocked);
    let failures = diesel::update(row)
        .set((dsl::failures.eq(plus_one(dsl::failures)), dsl::last_at.eq(now)))
        .returning(dsl::failures)
        .get_optional(conn)?;
    if failures.is_some() {
        return Ok(failures);
    }

    if locked_until(conn, login_digest)?.is_some() {
        return Ok(None);
    }

    let first = Attempts {
        login_digest: login_digest.to_owned(),
        failures: 1,
        last_at: now,
        locked_until: Timestamp::EPOCH,
    };
    diesel::insert_into(dsl::sign_in_attempts).values(first).run(conn)?;
    Ok(Some(1))
}

/// Returns the time until which the login is locked, or `None` if there were no sign-in attempts.
pub fn locked_until(conn: &mut Connection, login_digest: &str) -> Result<Option<Timestamp>> {
    dsl::sign_in_attempts.find(login_digest).select(dsl::locked_until).first_optional(conn)
}

pub fn lock(conn: &mut Connection, login_digest: &str, until: Timestamp) -> Result<()> {
    diesel::update(dsl::sign_in_attempts.find(login_digest))
        .set(dsl::locked_until.eq(until))
        .run(conn)
}

/// Resets this login's counter. Also deletes the counters that have had no attempts since `cutoff`.
pub fn reset_count(conn: &mut Connection, login_digest: &str, cutoff: Timestamp) -> Result<()> {
    let old = dsl::last_at.lt(cutoff).and(dsl::locked_until.lt(cutoff));
    diesel::delete(dsl::sign_in_attempts.filter(dsl::login_digest.eq(login_digest).or(old)))
        .run(conn)
}
