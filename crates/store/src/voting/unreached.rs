//! Finds unreached voters, who have received neither a slip nor a paper ballot.

use std::collections::BTreeSet;

use diesel::dsl::sql;
use diesel::expression::SqlLiteral;
use diesel::sql_types::{Bool, Text};

use crate::base::prelude::*;
use crate::voting::home::HAS_VOTED_SQL;
use crate::voting::slip::slips;
use crate::voting::slip_delivery::{
    self, slip_deliveries, slip_deliveries_taken_back as retractions,
};
use crate::voting::voter::{Voter, VoterSummary, poll_voters};
use crate::{BATCH_SIZE, load_in_batches};

/// `|| ''` keeps SQLite from going through all failed messages for each voter.
const IS_UNREACHED_SQL: &str = concat!(
    "(NOT EXISTS (
    SELECT 1 FROM slips slip
    WHERE slip.poll_id = poll_voters.poll_id AND slip.number = poll_voters.number AND slip.void_at IS NULL AND (
        slip.sent IS NOT NULL AND NOT EXISTS (SELECT 1 FROM messages sms WHERE sms.id = slip.message AND sms.state || '' = 'failed')
        OR ",
    slip_delivery::is_delivered_sql!(),
    ")
) AND NOT EXISTS (
    SELECT 1 FROM papers paper
    WHERE paper.poll_id = poll_voters.poll_id AND paper.number = poll_voters.number AND paper.handed_at IS NOT NULL
))"
);
const HAS_NO_PAPER_SQL: &str = "NOT EXISTS (
    SELECT 1 FROM papers paper WHERE paper.poll_id = poll_voters.poll_id AND paper.number = poll_voters.number
)";
const HAS_RECORD_SQL: &str = "EXISTS (
    SELECT 1 FROM slip_deliveries delivery WHERE delivery.poll_id = poll_voters.poll_id AND delivery.number = poll_voters.number
)";

/// Counts a poll's unreached voters in all buildings. For most voters, the index of delivery records
/// gives the answer, so only the others are checked individually.
pub fn count(conn: &mut Connection, poll: &PollId, skips_participants: bool) -> Result<i64> {
    let voters = poll_voters::table.filter(poll_voters::poll_id.eq(poll));
    let lacks_record = || {
        sql::<Bool>("poll_voters.number IN (SELECT number FROM poll_voters WHERE poll_id = ")
            .bind::<Text, _>(poll.as_str())
            .sql(" EXCEPT SELECT number FROM slip_deliveries WHERE poll_id = ")
            .bind::<Text, _>(poll.as_str())
            .sql(")")
    };
    let is_wanted =
        if skips_participants { format!("NOT {HAS_VOTED_SQL}") } else { "TRUE".to_owned() };
    let voters = || voters.filter(sql::<Bool>(&is_wanted));
    let mut count: i64 = voters().filter(lacks_record()).count().get_result(conn)?;

    for numbers in list_exceptions(conn, poll)?.chunks(BATCH_SIZE) {
        let rows = voters().filter(poll_voters::number.eq_any(numbers));
        let rows: Vec<(bool, bool)> =
            rows.select((sql::<Bool>(HAS_RECORD_SQL), sql::<Bool>(IS_UNREACHED_SQL))).load(conn)?;
        for (has_record, is_unreached) in rows {
            count = count
                .saturating_sub(i64::from(!has_record))
                .saturating_add(i64::from(is_unreached));
        }
    }
    Ok(count.max(0))
}

/// The numbers of the voters with a void slip, a slip by SMS, a retracted record or a paper ballot.
fn list_exceptions(conn: &mut Connection, poll: &PollId) -> Result<Vec<i64>> {
    let unusual = slips::table
        .filter(slips::poll_id.eq(poll))
        .filter(slips::void_at.is_not_null().or(slips::sent.is_not_null()));
    let retracted_ids =
        retractions::table.filter(retractions::poll_id.eq(poll)).select(retractions::delivery_id);
    let retracted = slip_deliveries::table.filter(slip_deliveries::id.eq_any(retracted_ids));

    let mut numbers =
        BTreeSet::from_iter(slip_delivery::list_voters_with_paper(conn, poll, i64::MIN, i64::MAX)?);
    numbers.extend(unusual.select(slips::number).load::<i64>(conn)?);
    numbers.extend(retracted.select(slip_deliveries::number).load::<i64>(conn)?);
    Ok(Vec::from_iter(numbers))
}

/// Narrows down which unreached voters count.
#[derive(Clone, Copy)]
pub struct Scope<'s> {
    /// `None` for all buildings.
    pub buildings: Option<&'s [String]>,
    pub skips_participants: bool,
    /// The voters with one of these masked names are left out.
    pub skipped_names: &'s [&'s str],
}

impl Scope<'_> {
    fn condition(self) -> SqlLiteral<Bool> {
        if self.skips_participants {
            sql(&format!("{IS_UNREACHED_SQL} AND NOT {HAS_VOTED_SQL}"))
        } else {
            sql(IS_UNREACHED_SQL)
        }
    }
}

/// Like [`count`], but checks each voter in the scope.
pub fn count_by_scan(conn: &mut Connection, poll: &PollId, scope: Scope<'_>) -> Result<i64> {
    let voters = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(poll_voters::masked_name.ne_all(scope.skipped_names))
        .filter(scope.condition());
    match scope.buildings {
        Some(names) => voters.filter(poll_voters::building.eq_any(names)).count().get_result(conn),
        None => voters.count().get_result(conn),
    }
}

pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<VoterSummary>> {
    let voters = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(sql::<Bool>(IS_UNREACHED_SQL));
    voters.select(VoterSummary::as_select()).load(conn)
}

/// Lists the unreached voters with one of these room numbers.
pub fn list_in_rooms(
    conn: &mut Connection,
    poll: &PollId,
    scope: Scope<'_>,
    rooms: &[&str],
) -> Result<Vec<VoterSummary>> {
    let mut found: Vec<VoterSummary> = load_in_batches(rooms, |rooms| {
        let voters = poll_voters::table
            .filter(poll_voters::poll_id.eq(poll))
            .filter(poll_voters::room.eq_any(rooms))
            .filter(poll_voters::masked_name.ne_all(scope.skipped_names))
            .filter(scope.condition());
        voters.select(VoterSummary::as_select()).load(conn)
    })?;
    found.retain(|voter| scope.buildings.is_none_or(|names| names.contains(&voter.building)));
    Ok(found)
}

/// Returns the first voter after this number who has not been issued a paper ballot.
pub fn find_next_without_paper(
    conn: &mut Connection,
    poll: &PollId,
    after: i64,
) -> Result<Option<Voter>> {
    let voters = poll_voters::table
        .filter(poll_voters::poll_id.eq(poll))
        .filter(poll_voters::number.gt(after))
        .filter(sql::<Bool>(HAS_NO_PAPER_SQL))
        .order(poll_voters::number);
    voters.first_optional(conn)
}
