//! The web addresses that a poll's slips lead to.

use yepiao_assembly::course::Phase;

use crate::base::prelude::*;
use crate::voting::poll::polls;

/// Stored instead of an origin for slips that were issued before origins were recorded.
pub const NOT_RECORDED: &str = "";

diesel::table! {
    slip_origins (poll_id, origin) {
        poll_id -> Text,
        origin -> Text,
    }
}

diesel::allow_tables_to_appear_in_same_query!(slip_origins, polls);

/// Returns `StoreError::Duplicate` if the poll already has this origin.
pub fn add(conn: &mut Connection, poll: &PollId, origin: &str) -> Result<()> {
    let row = (slip_origins::poll_id.eq(poll), slip_origins::origin.eq(origin));
    diesel::insert_into(slip_origins::table).values(row).run(conn)
}

/// Lists the origins of one poll.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<String>> {
    let rows = slip_origins::table.filter(slip_origins::poll_id.eq(poll));
    rows.select(slip_origins::origin).load(conn)
}

/// Lists pairs of poll ID and origin for all announced or open polls.
pub fn list_in_use(conn: &mut Connection) -> Result<Vec<(PollId, String)>> {
    let running =
        polls::table.filter(polls::state.eq_any([Phase::Announced, Phase::Open])).select(polls::id);
    slip_origins::table.filter(slip_origins::poll_id.eq_any(running)).load(conn)
}
