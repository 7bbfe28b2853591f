//! Changes of a flat's owners that were made after a poll's roll was frozen.

use yepiao_election::roll::UnitAddress;

use crate::base::prelude::*;
use crate::{insert_many, load_in_batches, load_where_in};

column_enum! {
    /// Whether a second person has agreed that the change applies to the poll.
    pub enum LateOwnerState { Waiting, Approved, Declined }
}

table! {
    /// The state of one change in one poll.
    #[derive(Clone)]
    pub struct LateOwner in late_owners (id) {
        pub id: LateOwnerId,
        pub poll_id: PollId,
        pub building: String,
        pub stair: String,
        pub room: String,
        /// The version of the roll that made the change.
        pub roll_number: i64,
        pub claim_id: Option<ClaimId>,
        /// The names, as encrypted JSON. Rows from 0.5.0 have none, and add the claimant.
        pub content: Option<String>,
        pub state: LateOwnerState,
        /// The account that changed the roll or confirmed the claim.
        pub confirmed_by: AccountId,
        pub confirmed_at: Timestamp,
        /// The account that approved or declined it afterwards.
        pub reviewed_by: Option<AccountId>,
        pub reviewed_at: Option<Timestamp>,
    }
}

impl LateOwner {
    pub fn address(&self) -> UnitAddress {
        UnitAddress {
            building: self.building.clone(),
            stair: self.stair.clone(),
            room: self.room.clone(),
        }
    }
}

pub fn add(conn: &mut Connection, rows: &[LateOwner]) -> Result<()> {
    insert_many!(conn, late_owners::table, rows);
    Ok(())
}

pub fn by_id(conn: &mut Connection, poll: &PollId, id: &LateOwnerId) -> Result<Option<LateOwner>> {
    let row = late_owners::table.find(id).filter(late_owners::poll_id.eq(poll));
    row.first_optional(conn)
}

/// Lists up to `limit` of a poll's rows in this state, oldest first.
pub fn list(
    conn: &mut Connection,
    poll: &PollId,
    state: LateOwnerState,
    limit: i64,
) -> Result<Vec<LateOwner>> {
    let rows = late_owners::table
        .filter(late_owners::poll_id.eq(poll))
        .filter(late_owners::state.eq(state))
        .order((late_owners::roll_number, late_owners::id));
    rows.limit(limit).load(conn)
}

/// Lists a poll's rows for these room numbers in any building. Each room's rows are ordered oldest
/// first.
pub fn list_by_rooms(
    conn: &mut Connection,
    poll: &PollId,
    rooms: &[String],
) -> Result<Vec<LateOwner>> {
    load_in_batches(rooms, |rooms| {
        let rows = late_owners::table
            .filter(late_owners::poll_id.eq(poll))
            .order((late_owners::roll_number, late_owners::id));
        load_where_in!(conn, rows, late_owners::room, rooms)
    })
}

/// Lists a claim's rows, ordered by poll.
pub fn list_by_claim(conn: &mut Connection, claim: &ClaimId) -> Result<Vec<LateOwner>> {
    let rows = late_owners::table.filter(late_owners::claim_id.eq(claim));
    rows.order(late_owners::poll_id).load(conn)
}

/// Stores a row's claim, content and review.
pub fn update(conn: &mut Connection, row: &LateOwner) -> Result<()> {
    let change = (
        late_owners::claim_id.eq(&row.claim_id),
        late_owners::content.eq(&row.content),
        late_owners::state.eq(row.state),
        late_owners::reviewed_by.eq(&row.reviewed_by),
        late_owners::reviewed_at.eq(row.reviewed_at),
    );
    diesel::update(late_owners::table.find(&row.id)).set(change).run(conn)
}

pub fn delete(conn: &mut Connection, id: &LateOwnerId) -> Result<()> {
    diesel::delete(late_owners::table.find(id)).run(conn)
}
