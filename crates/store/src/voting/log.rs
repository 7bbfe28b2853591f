//! The public logs: their leaves, the Merkle tree and each voter's participation.
//! `yepiao_flows::voting::convening::log` decides which entries are allowed.

use std::ops::Range;

use diesel::dsl::exists;
use diesel::sql_types::{Array, BigInt, Bool, Nullable, Text};
use yepiao_election::log::leaf::State as LogState;
use yepiao_election::rules::{Conflict, Revote};

use crate::StoreError;
use crate::base::clock::{Watch, clock};
use crate::base::prelude::*;
use crate::base::together::{Change, execute_together};
use crate::voting::ballot::{self, Ballot, ballots};
use crate::voting::restoration::restored_logs;
use crate::voting::voter::voter_lists;
use crate::{column_plus, insert_many, load_in_batches, load_where_in, plus_one};

table! {
    #[derive(Clone)]
    pub struct Log in logs (poll_id) {
        pub poll_id: PollId,
        /// The log's name, in the form `<host>/<poll>`.
        pub origin: String,
        /// The election's fingerprint φ.
        pub phi: String,
        /// The rule that applies if a voter votes both on paper and electronically.
        pub conflict: Conflict,
        /// The rule that says whether a voter may vote again.
        pub revote: Revote,
        /// Whether electronic ballots are accepted.
        pub electronic: bool,
        /// End of the voting.
        pub ends_at: Timestamp,
        /// The latest time to which voting may be extended; `None` if it cannot be extended.
        pub extend_until: Option<Timestamp>,
        /// The new end time of the voting, if it was extended.
        pub extended_to: Option<Timestamp>,
        /// Number of leaves.
        pub size: i64,
        /// Roots of the Merkle tree's complete subtrees, hexadecimal.
        pub parts: String,
        /// Time of the last leaf, or of a later tally or ruling. No new leaf gets an earlier time.
        pub last_at: Timestamp,
        /// Time of the `close` entry.
        pub closed_at: Option<Timestamp>,
        /// Log index of the `sheet` entry. Despite the name, this is not a time.
        pub sheet_at: Option<i64>,
        /// The poll's last logged state.
        pub state: Option<LogState>,
        /// [`lock`] increments it, because SQLite has no `FOR UPDATE`. Nothing reads it.
        pub appended: i64,
    }
}

table! {
    pub struct Leaf in log_leaves (poll_id, idx) {
        pub poll_id: PollId,
        /// The leaf's index.
        pub idx: i64,
        /// The leaf's content, as canonical JSON.
        pub leaf: String,
        /// The leaf's hash in the Merkle tree, hexadecimal.
        pub hash: String,
    }
}

table! {
    /// The participation of one voter according to the log.
    #[derive(QueryableByName, AsChangeset, Clone)]
    pub struct Participation in participation (poll_id, credential) {
        pub poll_id: PollId,
        /// The voter's public credential.
        pub credential: String,
        /// Number of ballots that are not void.
        pub ballots: i64,
        /// Leaf index of the last ballot that is not void.
        pub ballot_idx: Option<i64>,
        /// Leaf index of the voter's paper ballot.
        pub paper_idx: Option<i64>,
    }
}

impl Participation {
    /// The row of a voter who has not taken part yet.
    pub fn new(poll: &PollId, credential: &str) -> Self {
        let credential = credential.to_owned();
        Self { poll_id: poll.clone(), credential, ballots: 0, ballot_idx: None, paper_idx: None }
    }

    /// Whether the voter has a ballot that is not void, electronic or on paper.
    pub const fn took_part(&self) -> bool {
        self.ballots > 0 || self.paper_idx.is_some()
    }
}

/// The rows to write for a batch of ballots, which may span several polls.
#[derive(Default)]
pub struct BallotRows {
    pub leaves: Vec<Leaf>,
    pub ballots: Vec<Ballot>,
    /// The rows of the voters who do not have one yet.
    pub participations: Vec<Participation>,
    pub growths: Vec<Growth>,
}

/// How ballots have changed one log and its turnout.
pub struct Growth {
    pub poll_id: PollId,
    /// The log's new [`Log::size`], [`Log::parts`] and [`Log::last_at`].
    pub size: i64,
    pub parts: String,
    pub last_at: Timestamp,
    /// The number and area (0.01 m²) of the voters who had not taken part before.
    pub people: i64,
    pub area: i64,
}

impl Growth {
    /// Stores this growth, in the same statement as `others` if the database allows it.
    fn save(&self, conn: &mut Connection, others: &[Change<'_>]) -> Result<TurnoutRow> {
        let head =
            (logs::size.eq(self.size), logs::parts.eq(&self.parts), logs::last_at.eq(self.last_at));
        let move_head = diesel::update(logs::table.find(&self.poll_id)).set(head);

        let changes = [others, &[&move_head]].concat();
        change_turnout(conn, &changes, &self.poll_id, self.people, self.area)
    }
}

/// A poll's stored totals. Areas are in 0.01 m².
#[derive(Queryable, QueryableByName)]
pub struct TurnoutRow {
    #[diesel(sql_type = Text)]
    pub poll_id: PollId,
    #[diesel(sql_type = BigInt)]
    pub people: i64,
    #[diesel(sql_type = BigInt)]
    pub area: i64,
    #[diesel(sql_type = Bool)]
    pub has_reached_quorum: bool,
    /// The totals of the voter list, or `None` if the poll has no list.
    #[diesel(sql_type = Nullable<BigInt>)]
    pub entitled_people: Option<i64>,
    #[diesel(sql_type = Nullable<BigInt>)]
    pub entitled_area: Option<i64>,
}

diesel::table! {
    older_records (poll_id) {
        poll_id -> Text,
    }
}

diesel::table! {
    turnouts (poll_id) {
        poll_id -> Text,
        people -> BigInt,
        area -> BigInt,
        has_reached_quorum -> Bool,
    }
}

diesel::table! {
    log_tiles (poll_id, number) {
        poll_id -> Text,
        number -> BigInt,
        hash -> Text,
    }
}

diesel::allow_tables_to_appear_in_same_query!(turnouts, voter_lists);

/// Whether version 0.7.0 or earlier logged the poll's tally sheet or its cancellation.
pub fn has_older_record(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    Ok(older_records::table.find(poll).count().get_result::<i64>(conn)? > 0)
}

/// Inserts a new log.
pub fn create(conn: &mut Connection, log: &Log) -> Result<()> {
    diesel::insert_into(logs::table).values(log).run(conn)?;
    let zero_turnout =
        (turnouts::poll_id.eq(&log.poll_id), turnouts::people.eq(0), turnouts::area.eq(0));
    diesel::insert_into(turnouts::table).values(zero_turnout).run(conn)
}

/// Returns the number and area (0.01 m²) of the voters who have an electronic or paper ballot that
/// is not void.
pub fn turnout(conn: &mut Connection, poll: &PollId) -> Result<Option<(i64, i64)>> {
    turnouts::table.find(poll).select((turnouts::people, turnouts::area)).first_optional(conn)
}

/// The caller must have locked the log.
pub fn mark_quorum_reached(conn: &mut Connection, poll: &PollId) -> Result<()> {
    let row = turnouts::table.find(poll);
    diesel::update(row).set(turnouts::has_reached_quorum.eq(true)).run(conn)
}

/// Adds to the turnout; negative numbers reduce it. The caller must have locked the log.
pub fn add_turnout(
    conn: &mut Connection,
    poll: &PollId,
    people: i64,
    area: i64,
) -> Result<TurnoutRow> {
    change_turnout(conn, &[], poll, people, area)
}

/// Returns the new totals from the same statement, because every ballot needs them to check the
/// quorum.
fn change_turnout(
    conn: &mut Connection,
    others: &[Change<'_>],
    poll: &PollId,
    people: i64,
    area: i64,
) -> Result<TurnoutRow> {
    let change = (
        turnouts::people.eq(column_plus(turnouts::people, people)),
        turnouts::area.eq(column_plus(turnouts::area, area)),
    );
    let list = voter_lists::table.find(poll);
    let totals = (
        turnouts::poll_id,
        turnouts::people,
        turnouts::area,
        turnouts::has_reached_quorum,
        list.select(voter_lists::people).single_value(),
        list.select(voter_lists::area).single_value(),
    );

    let update = diesel::update(turnouts::table.find(poll)).set(change).returning(totals);
    execute_together(conn, others, update)
}

/// Stores a batch of ballots, and returns the new turnouts of their polls. The caller must have
/// locked their logs.
pub fn add_ballots(conn: &mut Connection, rows: &BallotRows) -> Result<Vec<TurnoutRow>> {
    // On a quiet service, most batches are one voter's first ballot.
    if let ([leaf], [ballot], [voter], [growth]) =
        (&*rows.leaves, &*rows.ballots, &*rows.participations, &*rows.growths)
    {
        let add_leaf = diesel::insert_into(log_leaves::table).values(leaf);
        let add_ballot = diesel::insert_into(ballots::table).values(ballot);
        let add_voter = diesel::insert_into(participation::table).values(voter);
        return Ok(vec![growth.save(conn, &[&add_leaf, &add_ballot, &add_voter])?]);
    }

    add_leaves(conn, &rows.leaves)?;
    ballot::add(conn, &rows.ballots)?;
    insert_many!(conn, participation::table, rows.participations);
    save_growths(conn, &rows.growths)
}

/// The `ANY` conditions are redundant, but without them PostgreSQL scans the rows of all polls.
const GROWTHS_SQL: &str = "
    WITH growth AS (SELECT * FROM unnest($1, $2, $3, $4, $5, $6) AS growth (poll_id, size, parts, last_at, people, area)),
    head AS (
        UPDATE logs SET size = growth.size, parts = growth.parts, last_at = growth.last_at
        FROM growth WHERE logs.poll_id = growth.poll_id AND logs.poll_id = ANY ($1)
    )
    UPDATE turnouts SET people = turnouts.people + growth.people, area = turnouts.area + growth.area
    FROM growth WHERE turnouts.poll_id = growth.poll_id AND turnouts.poll_id = ANY ($1)
    RETURNING turnouts.poll_id, turnouts.people, turnouts.area, turnouts.has_reached_quorum,
        (SELECT people FROM voter_lists WHERE poll_id = growth.poll_id) AS entitled_people,
        (SELECT area FROM voter_lists WHERE poll_id = growth.poll_id) AS entitled_area";

fn save_growths(conn: &mut Connection, growths: &[Growth]) -> Result<Vec<TurnoutRow>> {
    if let (Connection::Postgres(inner), [_, _, ..]) = (&mut *conn, growths) {
        let texts = |field: fn(&Growth) -> &str| growths.iter().map(field).collect::<Vec<_>>();
        let numbers = |field: fn(&Growth) -> i64| growths.iter().map(field).collect::<Vec<_>>();
        let query = diesel::sql_query(GROWTHS_SQL)
            .bind::<Array<Text>, _>(texts(|growth| &growth.poll_id))
            .bind::<Array<BigInt>, _>(numbers(|growth| growth.size))
            .bind::<Array<Text>, _>(texts(|growth| &growth.parts))
            .bind::<Array<BigInt>, _>(numbers(|growth| growth.last_at.as_millis()))
            .bind::<Array<BigInt>, _>(numbers(|growth| growth.people))
            .bind::<Array<BigInt>, _>(numbers(|growth| growth.area));
        return Ok(diesel::RunQueryDsl::load(query, inner)?);
    }

    growths.iter().map(|growth| growth.save(conn, &[])).collect()
}

pub fn by_poll(conn: &mut Connection, poll: &PollId) -> Result<Option<Log>> {
    logs::table.find(poll).first_optional(conn)
}

/// Like [`by_poll`], for a poll that has opened.
pub fn get(conn: &mut Connection, poll: &PollId) -> Result<Log> {
    by_poll(conn, poll)?.ok_or_else(|| StoreError::inconsistent(poll, "has no log"))
}

/// Returns the logs that these polls have, in no particular order.
pub fn by_polls(conn: &mut Connection, polls: &[&PollId]) -> Result<Vec<Log>> {
    load_in_batches(polls, |polls| load_where_in!(conn, logs::table, logs::poll_id, polls))
}

/// Returns whether any of these logs is waiting for a checkpoint after a restore, and what the
/// service knows about the clock. Either can block new entries. This runs for every batch of
/// ballots, so it uses a single statement.
pub fn find_obstacles(conn: &mut Connection, polls: &[&PollId]) -> Result<(bool, Option<Watch>)> {
    let waiting = restored_logs::table.filter(restored_logs::confirmed_at.is_null());
    let seen_at = clock::table.select(clock::seen_at).single_value();
    let doubted_from = clock::table.select(clock::doubted_from).single_value();

    let (is_waiting, seen_at, doubted_from): (bool, Option<Timestamp>, Option<Timestamp>) =
        if let [poll] = polls {
            let is_waiting = exists(waiting.filter(restored_logs::poll_id.eq(poll)));
            diesel::select((is_waiting, seen_at, doubted_from)).get_result(conn)?
        } else {
            let is_waiting = exists(waiting.filter(restored_logs::poll_id.eq_any(polls)));
            diesel::select((is_waiting, seen_at, doubted_from)).get_result(conn)?
        };

    Ok((is_waiting, seen_at.map(|seen_at| Watch { seen_at, doubted_from })))
}

/// Finds a log by its origin, `<host>/<poll>`.
pub fn by_origin(conn: &mut Connection, origin: &str) -> Result<Option<Log>> {
    logs::table.filter(logs::origin.eq(origin)).first_optional(conn)
}

/// Returns the logs that can still get new entries.
pub fn list_active(conn: &mut Connection) -> Result<Vec<Log>> {
    let ended = logs::state.eq_any([LogState::Filed, LogState::Cancelled]);
    let rows =
        logs::table.filter(logs::state.is_null().or(diesel::dsl::not(ended.assume_not_null())));
    rows.order(logs::poll_id).load(conn)
}

/// The polls that have a log.
pub fn poll_ids(conn: &mut Connection) -> Result<Vec<PollId>> {
    logs::table.order(logs::poll_id).select(logs::poll_id).load(conn)
}

/// Locks a log for appending until the transaction ends.
pub fn lock(conn: &mut Connection, poll: &PollId) -> Result<Option<Log>> {
    let update =
        diesel::update(logs::table.find(poll)).set(logs::appended.eq(plus_one(logs::appended)));
    update.returning(logs::all_columns).get_optional(conn)
}

/// Like [`lock`], but skips logs that another transaction has locked instead of waiting.
pub fn lock_available(conn: &mut Connection, polls: &[&PollId]) -> Result<Vec<Log>> {
    // In SQLite, a write transaction already locks the whole database.
    let Connection::Postgres(inner) = conn else { return by_polls(conn, polls) };
    let rows = logs::table.filter(logs::poll_id.eq_any(polls));
    Ok(diesel::RunQueryDsl::load(rows.for_no_key_update().skip_locked(), inner)?)
}

/// Stores the new state of a log. The caller must have locked the log.
pub fn update(conn: &mut Connection, log: &Log) -> Result<()> {
    let change = (
        logs::size.eq(log.size),
        logs::parts.eq(&log.parts),
        logs::last_at.eq(log.last_at),
        logs::extended_to.eq(log.extended_to),
        logs::closed_at.eq(log.closed_at),
        logs::sheet_at.eq(log.sheet_at),
        logs::state.eq(&log.state),
    );
    diesel::update(logs::table.find(&log.poll_id)).set(change).run(conn)
}

pub fn add_leaves(conn: &mut Connection, leaves: &[Leaf]) -> Result<()> {
    insert_many!(conn, log_leaves::table, leaves);
    Ok(())
}

/// Stores the Merkle root of a tile (256 leaves).
pub fn add_tile(conn: &mut Connection, poll: &PollId, number: i64, hash: &str) -> Result<()> {
    let row = (log_tiles::poll_id.eq(poll), log_tiles::number.eq(number), log_tiles::hash.eq(hash));
    diesel::insert_into(log_tiles::table).values(row).run(conn)
}

pub fn leaf(conn: &mut Connection, poll: &PollId, idx: i64) -> Result<Option<Leaf>> {
    log_leaves::table.find((poll, idx)).first_optional(conn)
}

/// Returns the leaves in `range`, ordered by index.
pub fn leaves(conn: &mut Connection, poll: &PollId, range: Range<i64>) -> Result<Vec<Leaf>> {
    let rows = log_leaves::table.filter(log_leaves::poll_id.eq(poll));
    let rows = rows.filter(log_leaves::idx.ge(range.start)).filter(log_leaves::idx.lt(range.end));
    rows.order(log_leaves::idx).load(conn)
}

/// Returns the hashes of the leaves in `range`, ordered by index.
pub fn hashes(conn: &mut Connection, poll: &PollId, range: Range<i64>) -> Result<Vec<String>> {
    let rows = log_leaves::table.filter(log_leaves::poll_id.eq(poll));
    let rows = rows.filter(log_leaves::idx.ge(range.start)).filter(log_leaves::idx.lt(range.end));
    rows.order(log_leaves::idx).select(log_leaves::hash).load(conn)
}

/// The Merkle roots of a range of tiles (256 leaves each), in order.
pub fn tile_roots(conn: &mut Connection, poll: &PollId, range: Range<i64>) -> Result<Vec<String>> {
    let rows = log_tiles::table.filter(log_tiles::poll_id.eq(poll));
    let rows =
        rows.filter(log_tiles::number.ge(range.start)).filter(log_tiles::number.lt(range.end));
    rows.order(log_tiles::number).select(log_tiles::hash).load(conn)
}

/// Returns a voter's participation row, if the voter has one.
pub fn participation(
    conn: &mut Connection,
    poll: &PollId,
    credential: &str,
) -> Result<Option<Participation>> {
    let row = participation::table.find((poll, credential));
    row.first_optional(conn)
}

/// Returns the participation rows that exist for these voters, given as poll and credential. A
/// voter who is passed twice may be returned twice.
pub fn participations(
    conn: &mut Connection,
    voters: &[(&PollId, String)],
) -> Result<Vec<Participation>> {
    if let (Connection::Postgres(inner), [_, _, ..]) = (&mut *conn, voters) {
        // PostgreSQL plans this query before a poll has any rows. Without statistics, it would scan
        // all of the poll's rows for each batch if we used a plain filter. A subquery with a limit
        // forces an index lookup for each credential.
        let query = diesel::sql_query(
            "SELECT found.* FROM unnest($1, $2) AS wanted (poll, point), LATERAL (SELECT poll_id, \
             credential, ballots, ballot_idx, paper_idx FROM participation WHERE poll_id = \
             wanted.poll AND credential = wanted.point LIMIT 1) AS found",
        );
        let (polls, credentials): (Vec<&str>, Vec<&str>) =
            voters.iter().map(|(poll, point)| (poll.as_str(), point.as_str())).unzip();
        return Ok(diesel::RunQueryDsl::load(
            query.bind::<Array<Text>, _>(polls).bind::<Array<Text>, _>(credentials),
            inner,
        )?);
    }

    let mut all = Vec::new();
    for voters in voters.chunk_by(|(poll, _), (next_poll, _)| poll == next_poll) {
        let Some((poll, _)) = voters.first() else { continue };
        let credentials: Vec<&str> =
            voters.iter().map(|(_, credential)| credential.as_str()).collect();
        let rows = participation::table.filter(participation::poll_id.eq(poll));
        let rows: Vec<Participation> =
            load_where_in!(conn, rows, participation::credential, credentials.as_slice())?;
        all.extend(rows);
    }
    Ok(all)
}

/// Returns the participation rows of all of a poll's voters who have one.
pub fn list_participations(conn: &mut Connection, poll: &PollId) -> Result<Vec<Participation>> {
    let rows = participation::table.filter(participation::poll_id.eq(poll));
    rows.load(conn)
}

/// The public credentials of all voters who took part.
pub fn voted_credentials(conn: &mut Connection, poll: &PollId) -> Result<Vec<String>> {
    let rows = participation::table.filter(participation::poll_id.eq(poll));
    let rows = rows.filter(participation::ballots.gt(0).or(participation::paper_idx.is_not_null()));
    rows.select(participation::credential).load(conn)
}

/// The public credentials of the voters with a valid paper ballot.
pub fn paper_voter_credentials(conn: &mut Connection, poll: &PollId) -> Result<Vec<String>> {
    let rows = participation::table
        .filter(participation::poll_id.eq(poll))
        .filter(participation::paper_idx.is_not_null());
    rows.select(participation::credential).load(conn)
}

/// Stores a voter's participation. `exists` says whether the row exists already.
pub fn save_participation(conn: &mut Connection, row: &Participation, exists: bool) -> Result<()> {
    if exists {
        let old = participation::table.find((&row.poll_id, &row.credential));
        diesel::update(old).set(row).run(conn)?;
    } else {
        diesel::insert_into(participation::table).values(row).run(conn)?;
    }
    Ok(())
}
