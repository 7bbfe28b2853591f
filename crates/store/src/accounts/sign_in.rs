//! The log of sign-ins.

use crate::base::prelude::*;
use crate::base::schema::sign_ins::{self, dsl};
use crate::{Connection, Millis, Result, column_enum};

column_enum! {
    /// What happened at the way into an account.
    pub enum SignInEvent {
        /// Signed in with the password alone, because no code is asked for.
        Password,
        /// Signed in with the password and a code.
        Code,
        /// Signed in with the password, on a browser that gave a code before.
        KnownBrowser,
        /// A program signed in with its token.
        Token,
        /// The password was right, and a code was asked for.
        CodeAsked,
        /// The password was wrong, or there is no such login.
        WrongPassword,
        /// The password was right and the code was not.
        WrongCode,
        /// A program came with a token that was revoked.
        RevokedToken,
        /// The password was wrong once too often, so the login is locked for a while.
        Locked,
        /// Somebody made a link with which a new password can be set.
        ResetLink,
    }
}

#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = sign_ins, treat_none_as_default_value = false)]
pub struct SignIn {
    /// UUIDv7.
    pub id: String,
    /// `None` if there is no such login. What was typed is not kept, because it may be a password.
    pub account_id: Option<String>,
    pub at: Millis,
    pub event: SignInEvent,
    /// Whether the client called itself a browser.
    pub from_browser: bool,
    /// JSON with the network address and the client's name, sealed.
    pub origin: String,
    /// The session that was opened.
    pub session_id: Option<String>,
}

pub fn add(conn: &mut Connection, row: &SignIn) -> Result<()> {
    diesel::insert_into(sign_ins::table).values(row).execute(conn)?;
    Ok(())
}

/// Up to `limit` rows with an id less than `before`, newest first: those of one account, or all.
pub fn page(
    conn: &mut Connection,
    account: Option<&str>,
    before: &str,
    limit: i64,
) -> Result<Vec<SignIn>> {
    let rows = sign_ins::table
        .filter(dsl::id.lt(before))
        .order(dsl::id.desc())
        .limit(limit)
        .select(SignIn::as_select());
    Ok(match account {
        Some(account) => rows.filter(dsl::account_id.eq(account)).load(conn)?,
        None => rows.load(conn)?,
    })
}

pub fn has_event(conn: &mut Connection, account: &str, event: SignInEvent) -> Result<bool> {
    let rows = sign_ins::table.filter(dsl::account_id.eq(account)).filter(dsl::event.eq(event));
    Ok(rows.select(dsl::id).first::<String>(conn).optional()?.is_some())
}

/// Up to `limit` accounts into which something other than a browser has signed in with the password
/// alone since `since`.
pub fn list_program_accounts(
    conn: &mut Connection,
    since: Millis,
    limit: i64,
) -> Result<Vec<String>> {
    let rows =
        sign_ins::table.filter(dsl::at.ge(since)).filter(dsl::event.eq(SignInEvent::Password));
    let rows = rows.filter(dsl::from_browser.eq(false)).filter(dsl::account_id.is_not_null());
    Ok(rows.select(dsl::account_id.assume_not_null()).distinct().limit(limit).load(conn)?)
}

pub fn delete_before(conn: &mut Connection, cutoff: Millis) -> Result<()> {
    diesel::delete(sign_ins::table.filter(dsl::at.lt(cutoff))).execute(conn)?;
    Ok(())
}
