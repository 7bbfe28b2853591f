//! Staff sessions and their refresh tokens.

use crate::base::prelude::*;

column_enum! {
    /// Why a session ended before it expired.
    pub enum SessionEndReason { SignedOut, TokenReused, PasswordChanged }
}

table! {
    pub struct Session in sessions (id) {
        /// UUIDv7.
        pub id: SessionId,
        pub account_id: AccountId,
        /// When it began.
        pub created_at: Timestamp,
        /// When the session expires. Refreshing it does not extend this time.
        pub expires_at: Timestamp,
        /// Why the session ended before it expired.
        pub ended: Option<SessionEndReason>,
        /// The id of the known browser or API token that was used to sign in.
        pub credential_id: Option<String>,
    }
}

table! {
    /// A single-use refresh token, with which a session gets a new access token.
    pub struct RefreshToken in refresh_tokens (digest) {
        /// SHA-256 of the token, hexadecimal.
        pub digest: String,
        pub session_id: SessionId,
        pub expires_at: Timestamp,
    }
    other columns {
        used_at: Option<Timestamp>,
    }
}

diesel::allow_tables_to_appear_in_same_query!(refresh_tokens, sessions);

pub fn add(conn: &mut Connection, session: &Session) -> Result<()> {
    diesel::insert_into(sessions::table).values(session).run(conn)
}

pub fn add_token(conn: &mut Connection, token: &RefreshToken) -> Result<()> {
    diesel::insert_into(refresh_tokens::table).values(token).run(conn)
}

/// Marks a token as used and returns its session's id. If calls run concurrently, only one gets the
/// id.
pub fn consume_token(
    conn: &mut Connection,
    digest: &str,
    now: Timestamp,
) -> Result<Option<SessionId>> {
    let row = refresh_tokens::table
        .find(digest)
        .filter(refresh_tokens::used_at.is_null())
        .filter(refresh_tokens::expires_at.gt(now));
    let update = diesel::update(row)
        .set(refresh_tokens::used_at.eq(now))
        .returning(refresh_tokens::session_id);
    update.get_optional(conn)
}

/// Returns the id of the session that a refresh token belongs to, and the time when the token
/// expires.
pub fn find_session_and_expiry(
    conn: &mut Connection,
    digest: &str,
) -> Result<Option<(SessionId, Timestamp)>> {
    let row = refresh_tokens::table
        .find(digest)
        .select((refresh_tokens::session_id, refresh_tokens::expires_at));
    row.first_optional(conn)
}

/// Finds the session id for a refresh token that was already used.
pub fn id_by_used_token(conn: &mut Connection, digest: &str) -> Result<Option<SessionId>> {
    let row = refresh_tokens::table.find(digest).filter(refresh_tokens::used_at.is_not_null());
    row.select(refresh_tokens::session_id).first_optional(conn)
}

pub fn by_id(conn: &mut Connection, id: &SessionId) -> Result<Option<Session>> {
    sessions::table.find(id).first_optional(conn)
}

/// Ends a session. Returns false if it had ended already.
pub fn end(conn: &mut Connection, id: &SessionId, reason: SessionEndReason) -> Result<bool> {
    let row = sessions::table.find(id).filter(sessions::ended.is_null());
    Ok(diesel::update(row).set(sessions::ended.eq(reason)).execute(conn)? == 1)
}

/// Ends all sessions of an account, except the one with the given id.
pub fn end_all_except(
    conn: &mut Connection,
    account: &AccountId,
    except_id: Option<&SessionId>,
    reason: SessionEndReason,
) -> Result<()> {
    let rows = sessions::table
        .filter(sessions::account_id.eq(account))
        .filter(sessions::id.ne(except_id.map_or("", SessionId::as_str)))
        .filter(sessions::ended.is_null());
    diesel::update(rows).set(sessions::ended.eq(reason)).run(conn)
}

/// Ends the sessions of an account that were opened with this token.
pub fn end_by_credential(
    conn: &mut Connection,
    account: &AccountId,
    credential: &str,
) -> Result<()> {
    let rows = sessions::table
        .filter(sessions::account_id.eq(account))
        .filter(sessions::credential_id.eq(credential))
        .filter(sessions::ended.is_null());
    diesel::update(rows).set(sessions::ended.eq(SessionEndReason::SignedOut)).run(conn)
}

/// Counts the sessions of an account that can still be refreshed, except the one with the given id.
pub fn count_others(
    conn: &mut Connection,
    account: &AccountId,
    except_id: Option<&SessionId>,
    now: Timestamp,
) -> Result<i64> {
    let open = sessions::table
        .filter(sessions::account_id.eq(account))
        .filter(sessions::id.ne(except_id.map_or("", SessionId::as_str)))
        .filter(sessions::ended.is_null());
    // A session has one unused token.
    let tokens = refresh_tokens::table
        .filter(refresh_tokens::used_at.is_null())
        .filter(refresh_tokens::expires_at.gt(now));
    tokens
        .filter(refresh_tokens::session_id.eq_any(open.select(sessions::id)))
        .count()
        .get_result(conn)
}

/// Deletes expired sessions with their tokens.
pub fn delete_expired(conn: &mut Connection, now: Timestamp) -> Result<()> {
    let expired = sessions::table.filter(sessions::expires_at.lt(now));
    let is_session_expired = refresh_tokens::session_id.eq_any(expired.select(sessions::id));
    diesel::delete(refresh_tokens::table.filter(is_session_expired)).run(conn)?;
    diesel::delete(expired).run(conn)
}
