//! Accounts of staff.

use std::collections::HashMap;

use crate::base::prelude::*;
use crate::{load_in_batches, plus_one};

table! {
    /// Somebody who can sign in.
    pub struct Account in accounts (id) {
        /// UUIDv7.
        pub id: AccountId,
        /// Row version, incremented on every update.
        pub version: i64,
        /// The login name. It is unique and in lower case.
        pub login: String,
        /// The name that colleagues see.
        pub name: String,
        /// Password hash (argon2id) in PHC format.
        pub password: String,
        /// The phone number, encrypted.
        pub phone: Option<String>,
        /// Whether this is an operator's account.
        pub operator: bool,
        pub created_at: Timestamp,
    }
}

/// Inserts an account. Returns `StoreError::Duplicate` if the login is already taken.
pub fn add(conn: &mut Connection, account: &Account) -> Result<()> {
    diesel::insert_into(accounts::table).values(account).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &AccountId) -> Result<Option<Account>> {
    accounts::table.find(id).first_optional(conn)
}

/// The accounts of operators, oldest first.
pub fn operators(conn: &mut Connection) -> Result<Vec<Account>> {
    let rows = accounts::table
        .filter(accounts::operator.eq(true))
        .order((accounts::created_at, accounts::id));
    rows.load(conn)
}

/// Finds an account by its lower-case login.
pub fn by_login(conn: &mut Connection, login: &str) -> Result<Option<Account>> {
    accounts::table.filter(accounts::login.eq(login)).first_optional(conn)
}

pub fn names(conn: &mut Connection, ids: &[&AccountId]) -> Result<Vec<(AccountId, String)>> {
    load_in_batches(ids, |ids| {
        accounts::table
            .filter(accounts::id.eq_any(ids))
            .select((accounts::id, accounts::name))
            .load(conn)
    })
}

/// The logins of these accounts, by id.
pub fn logins(conn: &mut Connection, ids: &[&AccountId]) -> Result<HashMap<AccountId, String>> {
    let logins: Vec<(AccountId, String)> = load_in_batches(ids, |ids| {
        let rows = accounts::table.filter(accounts::id.eq_any(ids));
        rows.select((accounts::id, accounts::login)).load(conn)
    })?;
    Ok(logins.into_iter().collect())
}

/// Counts the accounts that have no phone, apart from erased ones.
pub fn count_without_phone(conn: &mut Connection) -> Result<i64> {
    accounts::table
        .filter(accounts::phone.is_null())
        .filter(accounts::password.ne(""))
        .count()
        .get_result(conn)
}

/// Locks an account, so that its password cannot change until the transaction ends. Returns the
/// password hash.
pub fn lock(conn: &mut Connection, id: &AccountId) -> Result<Option<String>> {
    // A no-op update takes the same lock as `SELECT … FOR UPDATE`, which is not available on both
    // engines.
    let row = diesel::update(accounts::table.find(id)).set(accounts::version.eq(accounts::version));
    row.returning(accounts::password).get_optional(conn)
}

pub fn set_password_hash(conn: &mut Connection, id: &AccountId, password: &str) -> Result<()> {
    let change =
        (accounts::password.eq(password), accounts::version.eq(plus_one(accounts::version)));
    diesel::update(accounts::table.find(id)).set(change).run(conn)
}

/// Sets name and encrypted phone number, unless the row was changed since `version`. Returns
/// whether it was updated.
pub fn set_profile(
    conn: &mut Connection,
    id: &AccountId,
    version: i64,
    name: &str,
    phone: Option<&str>,
) -> Result<bool> {
    let row = accounts::table.find(id).filter(accounts::version.eq(version));
    let change = (
        accounts::name.eq(name),
        accounts::phone.eq(phone),
        accounts::version.eq(plus_one(accounts::version)),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Gives the account the operator role.
pub fn make_operator(conn: &mut Connection, id: &AccountId) -> Result<()> {
    let change = (accounts::operator.eq(true), accounts::version.eq(plus_one(accounts::version)));
    diesel::update(accounts::table.find(id)).set(change).run(conn)
}

/// Erases login, name, phone number and password. The row stays, because the service's audit log
/// refers to its id.
pub fn erase(conn: &mut Connection, id: &AccountId) -> Result<()> {
    super::event::delete_all(conn, id)?;

    // The new login contains a space, so nobody can sign in with it.
    let login = accounts::login.eq(format!("erased {id}"));
    let change = (
        login,
        accounts::name.eq(""),
        accounts::password.eq(""),
        accounts::phone.eq(None::<String>),
    );
    diesel::update(accounts::table.find(id)).set(change).run(conn)
}
