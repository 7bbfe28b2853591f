//! How far each voter has got, and the sums of that for a poll and its stairwells.

use diesel::dsl::sql;
use diesel::sql_types::{BigInt, Bool, Nullable, Text};

use crate::base::prelude::*;
use crate::voting::slip_delivery;
use crate::voting::voter::poll_voters;

/// These conditions are about a row of `poll_voters`.
pub(super) const HAS_VOTED_SQL: &str = "EXISTS (
    SELECT 1 FROM participation vote
    WHERE vote.poll_id = poll_voters.poll_id AND vote.credential = poll_voters.point
    AND (vote.ballots > 0 OR vote.paper_idx IS NOT NULL)
)";
/// A rejected envelope counts too, unless the voter was issued another ballot afterwards.
const HAS_ENVELOPE_SQL: &str = "EXISTS (
    SELECT 1 FROM papers back
    WHERE back.poll_id = poll_voters.poll_id AND back.number = poll_voters.number
    AND back.returned_at IS NOT NULL AND NOT EXISTS (
        SELECT 1 FROM papers later
        WHERE later.poll_id = back.poll_id AND later.number = back.number AND later.issued_at > back.returned_at
    )
)";
const TICKED_AT_SQL: &str = "(
    SELECT tick.entered_at FROM box_ticks tick
    WHERE tick.poll_id = poll_voters.poll_id AND tick.number = poll_voters.number
)";
const IS_DELIVERED_SQL: &str = concat!(
    "(CASE WHEN EXISTS (
    SELECT 1 FROM slips slip
    WHERE slip.poll_id = poll_voters.poll_id AND slip.number = poll_voters.number AND slip.void_at IS NULL AND ",
    slip_delivery::is_delivered_sql!(),
    ") THEN TRUE ELSE EXISTS (
    SELECT 1 FROM papers paper
    WHERE paper.poll_id = poll_voters.poll_id AND paper.number = poll_voters.number AND paper.handed_at IS NOT NULL
) END)"
);

/// `CASE` keeps SQLite from looking for the envelopes of voters without a tick.
fn is_ticked_without_envelope() -> String {
    format!("(CASE WHEN {TICKED_AT_SQL} IS NULL THEN FALSE ELSE NOT {HAS_ENVELOPE_SQL} END)")
}

/// Sums a value over the voters who meet a condition.
fn sum_if(condition: &str, value: &str) -> diesel::expression::SqlLiteral<BigInt> {
    sql(&format!("CAST(coalesce(sum(CASE WHEN {condition} THEN {value} END), 0) AS BIGINT)"))
}

#[derive(Queryable)]
pub struct Progress {
    pub number: i64,
    /// The JSON of [`Voter::holders`](super::voter::Voter::holders).
    pub holders: String,
    /// The JSON of [`Voter::other_units`](super::voter::Voter::other_units).
    pub other_units: String,
    pub has_voted: bool,
    /// Whether the envelope of the voter's newest paper ballot has been recorded.
    pub has_envelope: bool,
    pub ticked_at: Option<Timestamp>,
}

/// Lists the voters with numbers in `from..=to`.
pub fn list_in_range(
    conn: &mut Connection,
    poll: &PollId,
    from: i64,
    to: i64,
) -> Result<Vec<Progress>> {
    let voters = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(poll_voters::number.between(from, to));
    let columns = (
        poll_voters::number,
        poll_voters::holders,
        poll_voters::other_units,
        sql::<Bool>(HAS_VOTED_SQL),
        sql::<Bool>(HAS_ENVELOPE_SQL),
        sql::<Nullable<BigInt>>(TICKED_AT_SQL),
    );
    voters.select(columns).load(conn)
}

/// A ticked voter for whom no envelope has been recorded.
#[derive(Queryable)]
pub struct Ticked {
    pub number: i64,
    pub building: String,
    pub area: i64,
    pub has_voted: bool,
    pub entered_at: Timestamp,
}

pub fn list_ticked(conn: &mut Connection, poll: &PollId) -> Result<Vec<Ticked>> {
    let voters = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(sql::<Bool>(&is_ticked_without_envelope()));
    let columns = (
        poll_voters::number,
        poll_voters::building,
        poll_voters::area,
        sql::<Bool>(HAS_VOTED_SQL),
        sql::<BigInt>(TICKED_AT_SQL),
    );
    voters.select(columns).load(conn)
}

/// The voters who have a paper ballot or a tick, but neither a vote nor a recorded envelope.
#[derive(Queryable)]
pub struct BoxTotals {
    pub ticked: i64,
    pub ticked_area: i64,
    pub unticked: i64,
}

/// Reads only the voters with a paper ballot or a tick.
pub fn sum_boxes(conn: &mut Connection, poll: &PollId) -> Result<BoxTotals> {
    let is_listed =
        sql::<Bool>("poll_voters.number IN (SELECT number FROM papers WHERE poll_id = ")
            .bind::<Text, _>(poll.as_str())
            .sql(" AND number IS NOT NULL UNION SELECT number FROM box_ticks WHERE poll_id = ")
            .bind::<Text, _>(poll.as_str())
            .sql(")");
    let voters = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(is_listed)
        .filter(sql::<Bool>(&format!("NOT {HAS_VOTED_SQL} AND NOT {HAS_ENVELOPE_SQL}")));

    let is_ticked = format!("{TICKED_AT_SQL} IS NOT NULL");
    let columns = (
        sum_if(&is_ticked, "1"),
        sum_if(&is_ticked, "poll_voters.area"),
        sum_if(&format!("NOT {is_ticked}"), "1"),
    );
    voters.select(columns).get_result(conn)
}

/// The voters of one stairwell who have got equally far.
#[derive(Queryable)]
pub struct StairGroup {
    pub building: String,
    pub stair: String,
    pub has_voted: bool,
    /// Whether they have a tick, but no recorded envelope.
    pub is_ticked: bool,
    /// Whether they were handed their valid slip or a paper ballot.
    pub is_delivered: bool,
    pub people: i64,
    pub area: i64,
}

pub fn group_by_stairwell(conn: &mut Connection, poll: &PollId) -> Result<Vec<StairGroup>> {
    let columns = (
        sql::<Text>("poll_voters.building"),
        sql::<Text>("poll_voters.stair"),
        sql::<Bool>(HAS_VOTED_SQL),
        sql::<Bool>(&is_ticked_without_envelope()),
        sql::<Bool>(IS_DELIVERED_SQL),
        sum_if("TRUE", "1"),
        sum_if("TRUE", "poll_voters.area"),
    );
    let voters = poll_voters::table.filter(poll_voters::poll_id.eq(poll));
    voters.group_by(sql::<Bool>("1, 2, 3, 4, 5")).select(columns).load(conn)
}
