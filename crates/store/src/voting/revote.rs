//! Re-votes (再次表决). Each row links a re-vote to the earlier poll that ended in a tie.

use crate::base::prelude::*;
use crate::base::schema::revotes;
use crate::ids::PollId;
use crate::{Connection, Result};

/// Inserts a re-vote.
pub fn add(conn: &mut Connection, poll: &PollId, tied_poll: &PollId) -> Result<()> {
    let row = (revotes::poll_id.eq(poll), revotes::tied_poll_id.eq(tied_poll));
    diesel::insert_into(revotes::table).values(row).execute(conn)?;
    Ok(())
}

/// Returns the id of the earlier poll whose tie this re-vote resolves.
pub fn tied_poll(conn: &mut Connection, poll: &PollId) -> Result<Option<PollId>> {
    Ok(revotes::table.find(poll).select(revotes::tied_poll_id).first(conn).optional()?)
}

/// Returns the ids of the re-votes that were created to resolve a tie in this poll.
pub fn list(conn: &mut Connection, tied_poll: &PollId) -> Result<Vec<PollId>> {
    let rows = revotes::table.filter(revotes::tied_poll_id.eq(tied_poll));
    Ok(rows.order(revotes::poll_id).select(revotes::poll_id).load(conn)?)
}
