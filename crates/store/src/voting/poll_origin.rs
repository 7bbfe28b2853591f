//! A poll's convener, and the earlier poll or petition that it is based on.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::relay::Enterer;

use crate::base::prelude::*;
use crate::base::schema::poll_origins;
use crate::ids::{NamedListId, PollId};
use crate::{Connection, Result};

#[derive(Debug, Clone, Default, Queryable, Selectable)]
#[diesel(table_name = poll_origins)]
pub struct Origin {
    pub convener: Convener,
    /// The poll whose settings were copied.
    pub previous_poll_id: Option<PollId>,
    /// The role that published the poll, if it did so on behalf of the convener (代录).
    pub relayed_by: Option<Enterer>,
    /// The petition that the poll answers.
    pub petition_id: Option<NamedListId>,
    /// The poll whose undecided items this one puts to a new vote.
    pub repeat_of: Option<PollId>,
}

/// The origin of a poll. A poll without a row has the default.
pub fn get(conn: &mut Connection, poll: &PollId) -> Result<Origin> {
    Ok(poll_origins::table
        .find(poll)
        .select(Origin::as_select())
        .first(conn)
        .optional()?
        .unwrap_or_default())
}

/// Sets or replaces the origin. The caller must have locked or just created the poll.
pub fn set(conn: &mut Connection, poll: &PollId, origin: &Origin) -> Result<()> {
    diesel::delete(poll_origins::table.find(poll)).execute(conn)?;
    let row = (
        poll_origins::poll_id.eq(poll),
        poll_origins::convener.eq(&origin.convener),
        poll_origins::previous_poll_id.eq(&origin.previous_poll_id),
        poll_origins::relayed_by.eq(origin.relayed_by),
        poll_origins::petition_id.eq(&origin.petition_id),
        poll_origins::repeat_of.eq(&origin.repeat_of),
    );
    diesel::insert_into(poll_origins::table).values(row).execute(conn)?;
    Ok(())
}
