//! A poll's scope and attachments.

use crate::base::prelude::*;
use crate::load_where_in;

table! {
    #[derive(Debug)]
    pub struct PollAgenda in poll_agendas (poll_id) {
        pub poll_id: PollId,
        /// JSON array of the buildings and stairwells that vote. It is empty if the whole community
        /// votes.
        pub extent: String,
        /// JSON array of the attachments of the whole poll.
        pub annexes: String,
    }
}

pub fn find(conn: &mut Connection, poll: &PollId) -> Result<Option<PollAgenda>> {
    poll_agendas::table.find(poll).first_optional(conn)
}

/// Returns the id and scope of each given poll that has an agenda row.
pub fn list_scopes(conn: &mut Connection, polls: &[&PollId]) -> Result<Vec<(PollId, String)>> {
    let rows = poll_agendas::table.select((poll_agendas::poll_id, poll_agendas::extent));
    load_where_in!(conn, rows, poll_agendas::poll_id, polls)
}

/// Inserts or replaces a poll's row. The caller must have created or locked the poll.
pub fn set(conn: &mut Connection, agenda: &PollAgenda) -> Result<()> {
    diesel::delete(poll_agendas::table.find(&agenda.poll_id)).run(conn)?;
    diesel::insert_into(poll_agendas::table).values(agenda).run(conn)
}
