//! The encrypted state of each account's authenticator app.

use self::authenticators::dsl;

use crate::base::prelude::*;

diesel::table! {
    authenticators (id) {
        id -> Text,
        sealed -> Text,
    }
}

pub fn add(conn: &mut Connection, account: &AccountId, sealed: &str) -> Result<()> {
    diesel::insert_into(authenticators::table)
        .values((dsl::id.eq(account), dsl::sealed.eq(sealed)))
        .run(conn)
}

pub fn find(conn: &mut Connection, account: &AccountId) -> Result<Option<String>> {
    authenticators::table.find(account).select(dsl::sealed).first_optional(conn)
}

/// The IDs of the accounts that have an authenticator.
pub fn list_account_ids(conn: &mut Connection) -> Result<Vec<AccountId>> {
    authenticators::table.order(dsl::id).select(dsl::id).load(conn)
}

pub fn update(conn: &mut Connection, account: &AccountId, sealed: &str) -> Result<()> {
    diesel::update(authenticators::table.find(account)).set(dsl::sealed.eq(sealed)).run(conn)
}

/// Returns whether the account had an authenticator.
pub fn delete(conn: &mut Connection, account: &AccountId) -> Result<bool> {
    Ok(diesel::delete(authenticators::table.find(account)).execute(conn)? > 0)
}
