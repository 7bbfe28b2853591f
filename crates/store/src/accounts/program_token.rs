//! API tokens.

use self::program_tokens::dsl;

use crate::base::prelude::*;

column_enum! {
    /// What an API token can be used for.
    pub enum TokenScope {
        /// It can only be exchanged for a session. All tokens from before 0.6.0 have this scope.
        SignIn,
        /// It is a bearer token, and can also be exchanged for a session.
        Full,
        /// It is a bearer token for reading, and cannot be exchanged.
        ReadOnly,
        /// It is a bearer token for syncing the roll, and cannot be exchanged.
        Roll,
        /// It is a bearer token for following events, and cannot be exchanged.
        Events,
        RollAndEvents,
    }
}

table! {
    pub struct ProgramToken in program_tokens (id) {
        /// UUIDv7.
        pub id: ProgramTokenId,
        pub account_id: AccountId,
        /// SHA-256 of the token, hexadecimal.
        pub digest: String,
        /// A label for the client that uses the token.
        pub name: String,
        pub created_at: Timestamp,
        /// When its use was last recorded.
        pub used_at: Option<Timestamp>,
        pub revoked_at: Option<Timestamp>,
        pub scope: TokenScope,
        pub expires_at: Option<Timestamp>,
    }
}

pub fn add(conn: &mut Connection, token: &ProgramToken) -> Result<()> {
    diesel::insert_into(program_tokens::table).values(token).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &ProgramTokenId) -> Result<Option<ProgramToken>> {
    program_tokens::table.find(id).first_optional(conn)
}

pub fn by_digest(conn: &mut Connection, digest: &str) -> Result<Option<ProgramToken>> {
    program_tokens::table.filter(dsl::digest.eq(digest)).first_optional(conn)
}

/// Up to `limit` valid tokens with an id greater than `after`, ordered by id: those of one account,
/// or all.
pub fn page(
    conn: &mut Connection,
    account: Option<&AccountId>,
    after: &str,
    limit: i64,
    now: Timestamp,
) -> Result<Vec<ProgramToken>> {
    let rows = program_tokens::table.filter(dsl::id.gt(after)).filter(dsl::revoked_at.is_null());
    let rows = rows.filter(dsl::expires_at.is_null().or(dsl::expires_at.gt(now)));
    let rows = rows.order(dsl::id).limit(limit);
    match account {
        Some(account) => rows.filter(dsl::account_id.eq(account)).load(conn),
        None => rows.load(conn),
    }
}

/// Records a use. It locks the row, so that a concurrent revocation cannot miss a new session.
pub fn mark_used(conn: &mut Connection, id: &ProgramTokenId, now: Timestamp) -> Result<()> {
    diesel::update(program_tokens::table.find(id)).set(dsl::used_at.eq(now)).run(conn)
}

/// Returns false if the token was revoked already.
pub fn revoke(conn: &mut Connection, id: &ProgramTokenId, now: Timestamp) -> Result<bool> {
    let row = program_tokens::table.find(id).filter(dsl::revoked_at.is_null());
    Ok(diesel::update(row).set(dsl::revoked_at.eq(now)).execute(conn)? == 1)
}

pub fn revoke_all(conn: &mut Connection, account: &AccountId, now: Timestamp) -> Result<()> {
    let rows =
        program_tokens::table.filter(dsl::account_id.eq(account)).filter(dsl::revoked_at.is_null());
    diesel::update(rows).set(dsl::revoked_at.eq(now)).run(conn)
}
