//! Voting sessions and used nonces.

use diesel::dsl::exists;
use yepiao_election::rules::Identification;

use crate::base::prelude::*;
use crate::voting::mandate::{MandateKind, mandates};
use crate::voting::slip::slips;
use crate::{load_where_in, plus_one};

table! {
    #[derive(Clone)]
    pub struct CastSession in cast_sessions (id) {
        /// SHA-256 of the session secret. The secret itself is kept by the voter's browser.
        pub id: CastSessionId,
        pub poll_id: PollId,
        /// The voter's number.
        pub number: i64,
        /// The public credential. The voter has proved possession of the matching private
        /// credential.
        pub credential: String,
        /// The slip with which the session began.
        pub slip_id: SlipId,
        /// Digest of the slip's serial, in the form in which it appears in the poll's record.
        pub serial_digest: String,
        pub begun_at: Timestamp,
        pub expires_at: Timestamp,
        /// Keyed digest of the digits that the page shows to a witness.
        pub pairing: String,
        /// Number of attempts to enter the pairing digits or the last four characters of the ID
        /// number.
        pub attempts: i64,
        /// How the voter's identity was verified.
        pub level: Option<Identification>,
        /// JSON with the witnesses' names and their approvals.
        pub attested_by: String,
        /// When the voter was identified.
        pub confirmed_at: Option<Timestamp>,
        /// Digest of the reference that identifies this session to the real-name service.
        pub reference: Option<String>,
        /// When the real-name service reported a person other than the voter.
        pub another_at: Option<Timestamp>,
        /// The in-person check, made in advance, by which the voter was identified.
        pub check_id: Option<IdentityCheckId>,
    }
}

impl CastSession {
    /// A shortened id for the audit log. It is long enough to tell sessions apart, but too short to
    /// access a session.
    pub fn short_id(&self) -> String {
        self.id.chars().take(8).collect()
    }
}

diesel::table! {
    used_nonces (digest) {
        digest -> Text,
        expires_at -> BigInt,
    }
}

diesel::allow_tables_to_appear_in_same_query!(cast_sessions, mandates);
diesel::allow_tables_to_appear_in_same_query!(cast_sessions, slips);

pub fn is_nonce_used(conn: &mut Connection, digest: &str) -> Result<bool> {
    diesel::select(exists(used_nonces::table.find(digest))).get_result(conn)
}

/// Marks a nonce as used. Returns `StoreError::Duplicate` if a concurrent request has already used
/// it.
pub fn mark_nonce_used(conn: &mut Connection, digest: &str, expires_at: Timestamp) -> Result<()> {
    let row = (used_nonces::digest.eq(digest), used_nonces::expires_at.eq(expires_at));
    diesel::insert_into(used_nonces::table).values(row).run(conn)
}

pub fn delete_expired(conn: &mut Connection, now: Timestamp) -> Result<()> {
    diesel::delete(used_nonces::table.filter(used_nonces::expires_at.lt(now))).run(conn)?;
    diesel::delete(cast_sessions::table.filter(cast_sessions::expires_at.lt(now))).run(conn)
}

pub fn delete_by_poll(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::delete(cast_sessions::table.filter(cast_sessions::poll_id.eq(poll))).run(conn)
}

pub fn delete_by_voter(conn: &mut Connection, poll: &PollId, number: i64) -> Result<()> {
    let rows = cast_sessions::table
        .filter(cast_sessions::poll_id.eq(poll))
        .filter(cast_sessions::number.eq(number));
    diesel::delete(rows).run(conn)
}

pub fn add(conn: &mut Connection, session: &CastSession) -> Result<()> {
    diesel::insert_into(cast_sessions::table).values(session).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &CastSessionId) -> Result<Option<CastSession>> {
    cast_sessions::table.find(id).first_optional(conn)
}

/// A session, with the facts needed to decide whether to accept its ballot.
pub struct SessionWithStatus {
    pub session: CastSession,
    pub is_slip_void: bool,
    /// Whether the voter has a `help` mandate that is not withdrawn.
    pub has_helper: bool,
}

/// Finds sessions by their ids, in no particular order.
pub fn list_with_status(
    conn: &mut Connection,
    ids: &[&CastSessionId],
) -> Result<Vec<SessionWithStatus>> {
    // Subqueries for a single value are always index lookups. For `EXISTS`, PostgreSQL may read the
    // rows of all polls instead.
    let void_at = slips::table
        .filter(slips::id.eq(cast_sessions::slip_id))
        .select(slips::void_at)
        .single_value();
    let helper = mandates::table
        .filter(mandates::poll_id.eq(cast_sessions::poll_id))
        .filter(mandates::number.eq(cast_sessions::number))
        .filter(mandates::kind.eq(MandateKind::Help))
        .filter(mandates::withdrawn_at.is_null())
        .select(mandates::id)
        .single_value();

    let rows = cast_sessions::table.select((cast_sessions::all_columns, void_at, helper));
    let rows: Vec<(CastSession, Option<Timestamp>, Option<MandateId>)> =
        load_where_in!(conn, rows, cast_sessions::id, ids)?;

    let sessions = rows.into_iter().map(|(session, void_at, helper)| SessionWithStatus {
        session,
        is_slip_void: void_at.is_some(),
        has_helper: helper.is_some(),
    });
    Ok(sessions.collect())
}

/// Finds a voting session by the digest of its reference.
pub fn by_reference(conn: &mut Connection, reference: &str) -> Result<Option<CastSession>> {
    let row = cast_sessions::table.filter(cast_sessions::reference.eq(reference));
    row.first_optional(conn)
}

/// Returns a slip's latest sessions that are still waiting for the second factor.
pub fn list_unconfirmed(
    conn: &mut Connection,
    slip: &SlipId,
    now: Timestamp,
) -> Result<Vec<CastSession>> {
    let rows = cast_sessions::table
        .filter(cast_sessions::slip_id.eq(slip))
        .filter(cast_sessions::confirmed_at.is_null());
    let rows = rows
        .filter(cast_sessions::expires_at.gt(now))
        .order(cast_sessions::begun_at.desc())
        .limit(8);
    rows.load(conn)
}

/// Increments the attempt counter before the input is checked. Returns whether this attempt is
/// allowed.
pub fn increment_attempts(conn: &mut Connection, id: &CastSessionId, max: i64) -> Result<bool> {
    let row = cast_sessions::table.find(id).filter(cast_sessions::attempts.lt(max));
    Ok(diesel::update(row)
        .set(cast_sessions::attempts.eq(plus_one(cast_sessions::attempts)))
        .execute(conn)?
        == 1)
}

/// Undoes this transaction's increment of the attempt counter.
pub fn refund_attempt(conn: &mut Connection, id: &CastSessionId) -> Result<()> {
    let one_less = std::ops::Sub::sub(cast_sessions::attempts.assume_not_null(), 1_i64);
    diesel::update(cast_sessions::table.find(id))
        .set(cast_sessions::attempts.eq(one_less))
        .run(conn)
}

/// Sets a new reference for the real-name service. Returns whether the session is still waiting for
/// the second factor.
pub fn set_reference(conn: &mut Connection, id: &CastSessionId, reference: &str) -> Result<bool> {
    let row = cast_sessions::table.find(id).filter(cast_sessions::confirmed_at.is_null());
    let change =
        (cast_sessions::reference.eq(reference), cast_sessions::another_at.eq(None::<Timestamp>));
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Records that the real-name service identified somebody other than the session's voter. Returns
/// false if the session has a new reference or was confirmed in the meantime.
pub fn mark_identity_mismatch(
    conn: &mut Connection,
    reference: &str,
    now: Timestamp,
) -> Result<bool> {
    let row = cast_sessions::table
        .filter(cast_sessions::reference.eq(reference))
        .filter(cast_sessions::confirmed_at.is_null());
    Ok(diesel::update(row).set(cast_sessions::another_at.eq(now)).execute(conn)? == 1)
}

/// Marks the session's voter as identified. Returns false if that was done before.
pub fn confirm(
    conn: &mut Connection,
    id: &CastSessionId,
    level: Identification,
    attested_by: &str,
    now: Timestamp,
    expires_at: Timestamp,
) -> Result<bool> {
    let row = cast_sessions::table.find(id).filter(cast_sessions::confirmed_at.is_null());
    let change = (
        cast_sessions::level.eq(level),
        cast_sessions::attested_by.eq(attested_by),
        cast_sessions::confirmed_at.eq(now),
        cast_sessions::expires_at.eq(expires_at),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}
