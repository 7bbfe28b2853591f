//! Time stamps (RFC 3161), and the digests that wait for one.

use std::ops::RangeInclusive;

use crate::base::prelude::*;

column_enum! {
    /// The kind of text that is stamped.
    pub enum StampedKind { Board, ListEnd, Opening, Certificate }
}

table! {
    /// A digest that waits for its stamp.
    pub struct StampRequest in time_stamps (digest) {
        /// SHA-256 of the text, hexadecimal.
        pub digest: String,
        pub community_id: CommunityId,
        pub kind: StampedKind,
        /// The poll of an opening or a certificate.
        pub poll_id: Option<PollId>,
        /// The size of a board's checkpoint.
        pub board_size: Option<i64>,
        pub requested_at: Timestamp,
        /// When to send the next request to the timestamp authority.
        pub due_at: Option<Timestamp>,
    }
    other columns {
        tried_at: Option<Timestamp>,
        failure: Option<String>,
        reply: Option<String>,
    }
}

pub fn add(conn: &mut Connection, request: &StampRequest) -> Result<()> {
    diesel::insert_into(time_stamps::table).values(request).run(conn)
}

pub fn exists(conn: &mut Connection, digest: &str) -> Result<bool> {
    diesel::select(diesel::dsl::exists(time_stamps::table.find(digest))).get_result(conn)
}

/// Deletes a board's queued checkpoints that were never sent to the authority.
pub fn delete_untried_checkpoints(conn: &mut Connection, community: &CommunityId) -> Result<()> {
    let rows = time_stamps::table
        .filter(time_stamps::community_id.eq(community))
        .filter(time_stamps::kind.eq(StampedKind::Board));
    diesel::delete(rows.filter(time_stamps::tried_at.is_null())).run(conn)
}

/// When the authority was last asked for a checkpoint of this board.
pub fn find_last_board_attempt(
    conn: &mut Connection,
    community: &CommunityId,
) -> Result<Option<Timestamp>> {
    let rows = time_stamps::table
        .filter(time_stamps::community_id.eq(community))
        .filter(time_stamps::kind.eq(StampedKind::Board));
    rows.select(diesel::dsl::max(time_stamps::tried_at)).first::<Option<Timestamp>>(conn)
}

/// Returns the most recently due digest, so that a backlog does not delay new requests.
pub fn find_due(conn: &mut Connection, now: Timestamp) -> Result<Option<String>> {
    let rows =
        time_stamps::table.filter(time_stamps::due_at.le(now)).order(time_stamps::due_at.desc());
    rows.select(time_stamps::digest).first_optional(conn)
}

/// Records an attempt and schedules the next. Returns false if another instance claimed it first.
pub fn claim(
    conn: &mut Connection,
    digest: &str,
    now: Timestamp,
    retry_at: Timestamp,
) -> Result<bool> {
    let row = time_stamps::table.find(digest).filter(time_stamps::due_at.le(now));
    Ok(diesel::update(row)
        .set((time_stamps::tried_at.eq(now), time_stamps::due_at.eq(retry_at)))
        .execute(conn)?
        == 1)
}

/// Stores a base64 reply, unless one is already stored.
pub fn save_reply(conn: &mut Connection, digest: &str, reply: &str) -> Result<()> {
    let row = time_stamps::table.find(digest).filter(time_stamps::reply.is_null());
    let change = (
        time_stamps::reply.eq(reply),
        time_stamps::due_at.eq(None::<Timestamp>),
        time_stamps::failure.eq(None::<String>),
    );
    diesel::update(row).set(change).run(conn)
}

pub fn save_failure(conn: &mut Connection, digest: &str, failure: &str) -> Result<()> {
    diesel::update(time_stamps::table.find(digest)).set(time_stamps::failure.eq(failure)).run(conn)
}

pub fn find_reply(conn: &mut Connection, digest: &str) -> Result<Option<String>> {
    Ok(time_stamps::table
        .find(digest)
        .select(time_stamps::reply)
        .first_optional::<Option<String>>(conn)?
        .flatten())
}

/// The reply for a poll's opening or certificate.
pub fn find_poll_reply(
    conn: &mut Connection,
    community: &CommunityId,
    poll: &PollId,
    kind: StampedKind,
) -> Result<Option<String>> {
    let rows = time_stamps::table
        .filter(time_stamps::community_id.eq(community))
        .filter(time_stamps::kind.eq(kind));
    let rows = rows.filter(time_stamps::poll_id.eq(poll));
    Ok(rows.select(time_stamps::reply).first_optional::<Option<String>>(conn)?.flatten())
}

/// The size and the reply of a board's smallest stamped checkpoint among these sizes.
pub fn find_board_reply(
    conn: &mut Connection,
    community: &CommunityId,
    sizes: RangeInclusive<i64>,
) -> Result<Option<(i64, String)>> {
    let rows = time_stamps::table
        .filter(time_stamps::community_id.eq(community))
        .filter(time_stamps::kind.eq(StampedKind::Board))
        .filter(time_stamps::board_size.ge(*sizes.start()))
        .filter(time_stamps::board_size.le(*sizes.end()))
        .filter(time_stamps::reply.is_not_null())
        .order(time_stamps::board_size);
    rows.select((time_stamps::board_size.assume_not_null(), time_stamps::reply.assume_not_null()))
        .first_optional(conn)
}

pub fn count_waiting(conn: &mut Connection) -> Result<i64> {
    time_stamps::table.filter(time_stamps::due_at.is_not_null()).count().get_result(conn)
}

/// Returns the request time and error of the oldest pending digest whose last attempt failed.
pub fn find_oldest_failure(conn: &mut Connection) -> Result<Option<(Timestamp, String)>> {
    let rows = time_stamps::table
        .filter(time_stamps::due_at.is_not_null())
        .filter(time_stamps::failure.is_not_null());
    let rows = rows.order(time_stamps::requested_at);
    rows.select((time_stamps::requested_at, time_stamps::failure.assume_not_null()))
        .first_optional(conn)
}
