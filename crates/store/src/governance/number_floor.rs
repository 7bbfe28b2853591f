//! Skips sequence numbers after a restore, because they may have been assigned to lost records.
//! Owners may still have those numbers on a printed notice or as an issue reference.

use yepiao_assembly::course::Phase;

use crate::base::prelude::*;
use crate::column_plus;
use crate::voting::poll::poll_counters;

const MIN_JUMP: i64 = 1000;

diesel::table! {
    number_floors (community_id) {
        community_id -> Text,
        last_issue -> BigInt,
        last_entry -> BigInt,
    }
}

/// Returns the number that new issues must exceed, or 0 if the community was never restored.
pub(crate) fn last_issue(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    Ok(number_floors::table
        .find(community)
        .select(number_floors::last_issue)
        .first_optional::<i64>(conn)?
        .unwrap_or(0))
}

/// Returns the number that new board entries must exceed, or 0 if there was no restore.
pub fn last_entry(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    Ok(number_floors::table
        .find(community)
        .select(number_floors::last_entry)
        .first_optional::<i64>(conn)?
        .unwrap_or(0))
}

/// Advances the issue, board entry and objection numbers of all communities by 1,000 to 9,990. The
/// amount depends on the time, so restoring the same backup twice is unlikely to reuse numbers.
pub(crate) fn raise_all(conn: &mut Connection, now: Timestamp) -> Result<()> {
    let jump = now.as_seconds().rem_euclid(900).saturating_mul(10).saturating_add(MIN_JUMP);

    let add_missing = "INSERT INTO number_floors (community_id, last_issue, last_entry) SELECT \
        id, 0, 0 FROM communities WHERE NOT EXISTS (SELECT 1 FROM number_floors WHERE \
        number_floors.community_id = communities.id)";
    diesel::sql_query(add_missing).run(conn)?;

    for (column, table) in [("last_issue", "issues"), ("last_entry", "board_entries")] {
        let raise = format!(
            "UPDATE number_floors SET {column} = {jump} + coalesce((SELECT max(number) FROM \
             {table} WHERE {table}.community_id = number_floors.community_id AND number > \
             number_floors.{column}), {column})"
        );
        diesel::sql_query(raise).run(conn)?;
    }

    let running =
        poll_counters::table.filter(poll_counters::state.ne_all([Phase::Filed, Phase::Cancelled]));
    diesel::update(running)
        .set(poll_counters::next_objection.eq(column_plus(poll_counters::next_objection, jump)))
        .run(conn)
}
