//! The log of sign-ins.

use self::sign_ins::dsl;

use crate::base::prelude::*;

column_enum! {
    /// An event in an account's sign-in history.
    pub enum SignInEvent {
        /// Signed in with only a password, because no code was required.
        Password,
        /// Signed in with the password and a code.
        Code,
        /// Signed in with a password in a browser that had already been verified with a code.
        KnownBrowser,
        /// An API client used its token.
        Token,
        /// The password was right, and a code was asked for.
        CodeAsked,
        /// The password was wrong, or there is no such login.
        WrongPassword,
        /// The password was right and the code was not.
        WrongCode,
        /// An API client presented a revoked or expired token.
        RevokedToken,
        /// The login was temporarily locked after too many wrong passwords.
        Locked,
        /// A password reset link was created.
        ResetLink,
    }
}

table! {
    pub struct SignIn in sign_ins (id) {
        /// UUIDv7.
        pub id: String,
        /// `None` if the login does not exist. The input is not stored, because it might be a
        /// password.
        pub account_id: Option<AccountId>,
        pub at: Timestamp,
        pub event: SignInEvent,
        /// Whether the client identified itself as a browser.
        pub from_browser: bool,
        /// JSON with the network address and the client's name, encrypted.
        pub origin: String,
        /// The session that was opened.
        pub session_id: Option<SessionId>,
    }
}

pub fn add(conn: &mut Connection, row: &SignIn) -> Result<()> {
    diesel::insert_into(sign_ins::table).values(row).run(conn)
}

/// Returns up to `limit` sign-ins before the id `before`, newest first, optionally for one account.
pub fn page(
    conn: &mut Connection,
    account: Option<&AccountId>,
    before: &str,
    limit: i64,
) -> Result<Vec<SignIn>> {
    let rows = sign_ins::table.filter(dsl::id.lt(before)).order(dsl::id.desc()).limit(limit);
    match account {
        Some(account) => rows.filter(dsl::account_id.eq(account)).load(conn),
        None => rows.load(conn),
    }
}

pub fn has_event(conn: &mut Connection, account: &AccountId, event: SignInEvent) -> Result<bool> {
    let rows = sign_ins::table.filter(dsl::account_id.eq(account)).filter(dsl::event.eq(event));
    Ok(rows.select(dsl::id).first_optional::<String>(conn)?.is_some())
}

/// Returns up to `limit` accounts that a non-browser client has accessed with only a password since
/// the given time.
pub fn list_program_accounts(
    conn: &mut Connection,
    since: Timestamp,
    limit: i64,
) -> Result<Vec<AccountId>> {
    let rows =
        sign_ins::table.filter(dsl::at.ge(since)).filter(dsl::event.eq(SignInEvent::Password));
    let rows = rows.filter(dsl::from_browser.eq(false)).filter(dsl::account_id.is_not_null());
    rows.select(dsl::account_id.assume_not_null()).distinct().limit(limit).load(conn)
}

pub fn delete_before(conn: &mut Connection, cutoff: Timestamp) -> Result<()> {
    diesel::delete(sign_ins::table.filter(dsl::at.lt(cutoff))).run(conn)
}
