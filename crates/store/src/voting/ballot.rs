//! Stores the accepted ballots. The public log contains only their digests.

use yepiao_election::channels::line::Channel;
use yepiao_election::rules::Identification;

use crate::base::prelude::*;
use crate::insert_many;
use crate::voting::InPoll;

table! {
    pub struct Ballot in ballots (poll_id, idx) {
        pub poll_id: PollId,
        /// Index of the ballot's leaf in the log.
        pub idx: i64,
        /// The voter's public credential.
        pub credential: String,
        /// SHA-256 of the serialized ballot, hexadecimal.
        pub digest: String,
        /// The serialized ballot.
        pub ballot: String,
        pub channel: Channel,
        /// How the voter's identity was verified.
        pub level: Identification,
        /// Digest of the slip's serial, hexadecimal.
        pub serial_digest: String,
        /// JSON with the witnesses' names and their approvals.
        pub attested_by: String,
        /// Index of the leaf that voided the ballot.
        pub void_idx: Option<i64>,
        /// Whether the voter was notified of this ballot.
        pub told: bool,
    }
}

fn in_poll(poll: &PollId) -> InPoll<'_, ballots::table, ballots::poll_id> {
    ballots::table.filter(ballots::poll_id.eq(poll))
}

pub fn add(conn: &mut Connection, ballots: &[Ballot]) -> Result<()> {
    insert_many!(conn, ballots::table, ballots);
    Ok(())
}

/// Leaf index of the ballot with this digest.
pub fn index_by_digest(conn: &mut Connection, poll: &PollId, digest: &str) -> Result<Option<i64>> {
    let rows = in_poll(poll).filter(ballots::digest.eq(digest));
    rows.select(ballots::idx).first_optional(conn)
}

/// The digests that begin with these hexadecimal digits.
pub fn digests_with_prefix(
    conn: &mut Connection,
    poll: &PollId,
    prefix: &str,
) -> Result<Vec<String>> {
    // Use a range, because `LIKE` would not use the index. The bounds are padded with hex digits
    // instead of punctuation, because PostgreSQL's collations do not sort punctuation in byte
    // order.
    let first = format!("{prefix:0<64}");
    let last = format!("{prefix:f<64}");
    let rows = in_poll(poll).filter(ballots::digest.between(first, last));
    rows.order(ballots::digest).select(ballots::digest).load(conn)
}

/// Returns the digest of the last ballot cast with a credential, even if that ballot is not
/// counted.
pub fn last_digest(
    conn: &mut Connection,
    poll: &PollId,
    credential: &str,
) -> Result<Option<String>> {
    let rows = in_poll(poll).filter(ballots::credential.eq(credential));
    rows.order(ballots::idx.desc()).select(ballots::digest).first_optional(conn)
}

/// Finds ballots by their digests. Returns the digests found, with their leaf indexes.
pub fn indexes_by_digests(
    conn: &mut Connection,
    poll: &PollId,
    digests: &[String],
) -> Result<Vec<(String, i64)>> {
    if digests.is_empty() {
        return Ok(Vec::new());
    }
    let rows = in_poll(poll).filter(ballots::digest.eq_any(digests));
    rows.select((ballots::digest, ballots::idx)).load(conn)
}

/// Returns the credential of the ballot at leaf `idx` and, if the ballot is void, the index of the
/// leaf that voided it.
pub fn credential_and_void_idx(
    conn: &mut Connection,
    poll: &PollId,
    idx: i64,
) -> Result<Option<(String, Option<i64>)>> {
    ballots::table
        .find((poll, idx))
        .select((ballots::credential, ballots::void_idx))
        .first_optional(conn)
}

pub fn void(conn: &mut Connection, poll: &PollId, idx: i64, void_idx: i64) -> Result<()> {
    diesel::update(ballots::table.find((poll, idx))).set(ballots::void_idx.eq(void_idx)).run(conn)
}

/// Leaf index of a voter's last ballot that is not void.
pub fn last_valid_index(
    conn: &mut Connection,
    poll: &PollId,
    credential: &str,
) -> Result<Option<i64>> {
    let rows = in_poll(poll).filter(ballots::credential.eq(credential));
    let rows = rows.filter(ballots::void_idx.is_null()).order(ballots::idx.desc());
    rows.select(ballots::idx).first_optional(conn)
}

/// Returns the poll id and leaf index of the ballots whose voters have not been notified yet.
pub fn list_unnotified(conn: &mut Connection, limit: i64) -> Result<Vec<(PollId, i64)>> {
    let rows = ballots::table
        .filter(diesel::dsl::not(ballots::told))
        .order((ballots::poll_id, ballots::idx))
        .limit(limit);
    rows.select((ballots::poll_id, ballots::idx)).load(conn)
}

/// Records that the voters of these ballots were notified. Returns the credentials of the newly
/// marked ballots.
pub fn mark_notified(conn: &mut Connection, poll: &PollId, leaves: &[i64]) -> Result<Vec<String>> {
    let rows = in_poll(poll).filter(ballots::idx.eq_any(leaves));
    let update =
        diesel::update(rows.filter(diesel::dsl::not(ballots::told))).set(ballots::told.eq(true));
    update.returning(ballots::credential).load(conn)
}

/// How a ballot was cast.
#[derive(Queryable, Selectable)]
#[diesel(table_name = ballots)]
pub struct CastMethod {
    /// Index of the ballot's leaf.
    pub idx: i64,
    pub channel: Channel,
    /// How the voter's identity was verified.
    pub level: Identification,
    /// Digest of the slip's serial, hexadecimal.
    pub serial_digest: String,
    /// JSON with the witnesses' names and their approvals.
    pub attested_by: String,
}

/// How each ballot of a poll was cast, in log order.
pub fn cast_methods(conn: &mut Connection, poll: &PollId) -> Result<Vec<CastMethod>> {
    in_poll(poll).order(ballots::idx).select(CastMethod::as_select()).load(conn)
}

/// How each ballot of one voter was cast.
pub fn list_cast_methods_by_credential(
    conn: &mut Connection,
    poll: &PollId,
    credential: &str,
) -> Result<Vec<CastMethod>> {
    in_poll(poll)
        .filter(ballots::credential.eq(credential))
        .select(CastMethod::as_select())
        .load(conn)
}

/// Up to `limit` ballots with a leaf index greater than `after`, with their indexes, in log order.
pub fn page(
    conn: &mut Connection,
    poll: &PollId,
    after: i64,
    limit: i64,
) -> Result<Vec<(i64, String)>> {
    let rows = in_poll(poll).filter(ballots::idx.gt(after));
    rows.order(ballots::idx).limit(limit).select((ballots::idx, ballots::ballot)).load(conn)
}

/// Returns the credential and the leaf index of each voided ballot.
pub fn list_voided(conn: &mut Connection, poll: &PollId) -> Result<Vec<(String, i64)>> {
    let rows = in_poll(poll).filter(ballots::void_idx.is_not_null());
    rows.select((ballots::credential, ballots::idx)).load(conn)
}

/// Returns the indexes of the leaves that voided one voter's ballots.
pub fn list_void_indexes(
    conn: &mut Connection,
    poll: &PollId,
    credential: &str,
) -> Result<Vec<i64>> {
    let rows = in_poll(poll).filter(ballots::credential.eq(credential));
    let indexes: Vec<Option<i64>> =
        rows.order(ballots::idx).select(ballots::void_idx).load(conn)?;
    Ok(indexes.into_iter().flatten().collect())
}
