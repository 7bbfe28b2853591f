//! Browsers in which an account has passed two-factor authentication.

use self::known_browsers::dsl;

use crate::base::prelude::*;

table! {
    pub struct KnownBrowser in known_browsers (id) {
        /// SHA-256 of the secret in the browser's cookie, hexadecimal.
        pub id: String,
        pub account_id: AccountId,
        pub expires_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, browser: &KnownBrowser) -> Result<()> {
    diesel::insert_into(known_browsers::table).values(browser).run(conn)
}

pub fn contains(
    conn: &mut Connection,
    id: &str,
    account: &AccountId,
    now: Timestamp,
) -> Result<bool> {
    let row = known_browsers::table
        .find(id)
        .filter(dsl::account_id.eq(account))
        .filter(dsl::expires_at.gt(now));
    Ok(row.count().get_result::<i64>(conn)? > 0)
}

/// Forgets all browsers of an account, except the one with the given id.
pub fn delete_all_except(
    conn: &mut Connection,
    account: &AccountId,
    except_id: &str,
) -> Result<()> {
    diesel::delete(
        known_browsers::table.filter(dsl::account_id.eq(account)).filter(dsl::id.ne(except_id)),
    )
    .run(conn)
}

pub fn delete_expired(conn: &mut Connection, now: Timestamp) -> Result<()> {
    diesel::delete(known_browsers::table.filter(dsl::expires_at.lt(now))).run(conn)
}
