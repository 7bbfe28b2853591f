//! A poll's convener, and the earlier poll or petition that it is based on.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::relay::Enterer;

use crate::base::prelude::*;
use crate::load_where_in;

column_enum! {
    /// Why a poll follows an earlier one.
    pub enum Purpose {
        /// 再次表决: it resolves a tie between candidates.
        Revote,
        /// 第二轮: it chooses among the leading options.
        RunOff,
        /// 重新表决: it puts undecided items to a new vote.
        Repeat,
    }
}

table! {
    #[derive(Debug, Clone, Default)]
    pub struct Origin in poll_origins (poll_id) {
        pub convener: Convener,
        /// The poll whose settings were copied.
        pub previous_poll_id: Option<PollId>,
        /// The role that published the poll, if it did so on behalf of the convener (代录).
        pub relayed_by: Option<Enterer>,
        /// The petition that the poll answers.
        pub petition_id: Option<NamedListId>,
        follows: Option<PollId>,
        purpose: Option<Purpose>,
    }
    other columns {
        poll_id: PollId,
    }
}

impl Origin {
    /// The poll whose result this one follows, if it does so for this purpose.
    pub fn follows(&self, purpose: Purpose) -> Option<&PollId> {
        self.follows.as_ref().filter(|_| self.purpose == Some(purpose))
    }

    pub fn follow(&mut self, earlier: &PollId, purpose: Purpose) {
        self.follows = Some(earlier.clone());
        self.purpose = Some(purpose);
    }
}

/// The origins of those of the polls that have a row.
pub fn list(conn: &mut Connection, polls: &[&PollId]) -> Result<Vec<(PollId, Origin)>> {
    let rows = poll_origins::table.select((poll_origins::poll_id, Origin::as_select()));
    load_where_in!(conn, rows, poll_origins::poll_id, polls)
}

/// The polls that follow `earlier` for this purpose, including cancelled ones.
pub fn list_sequels(
    conn: &mut Connection,
    earlier: &PollId,
    purpose: Purpose,
) -> Result<Vec<PollId>> {
    let rows = poll_origins::table
        .filter(poll_origins::follows.eq(earlier))
        .filter(poll_origins::purpose.eq(purpose));
    rows.order(poll_origins::poll_id).select(poll_origins::poll_id).load(conn)
}

/// The origin of a poll. A poll without a row has the default.
pub fn get(conn: &mut Connection, poll: &PollId) -> Result<Origin> {
    Ok(list(conn, &[poll])?.pop().map_or_default(|(_, origin)| origin))
}

/// Sets or replaces the origin. The caller must have locked or just created the poll.
pub fn set(conn: &mut Connection, poll: &PollId, origin: &Origin) -> Result<()> {
    diesel::delete(poll_origins::table.find(poll)).run(conn)?;
    let row = (poll_origins::poll_id.eq(poll), origin);
    diesel::insert_into(poll_origins::table).values(row).run(conn)
}
