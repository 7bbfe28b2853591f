//! Confirmed claims to flats whose owner was unknown when a poll's roll was frozen.

use crate::base::prelude::*;
use crate::base::schema::late_owners;
use crate::{Connection, Millis, Result, column_enum};

column_enum! {
    /// Whether a second person has agreed that the claimant may vote.
    pub enum LateOwnerState { Waiting, Approved, Declined }
}

/// The state of one claim in one poll.
#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = late_owners, treat_none_as_default_value = false)]
pub struct LateOwner {
    pub poll_id: String,
    pub claim_id: String,
    pub state: LateOwnerState,
    /// The account that confirmed the claim.
    pub confirmed_by: String,
    /// The account that approved or declined it afterwards.
    pub reviewed_by: Option<String>,
    pub reviewed_at: Option<Millis>,
}

pub fn add(conn: &mut Connection, row: &LateOwner) -> Result<()> {
    diesel::insert_into(late_owners::table).values(row).execute(conn)?;
    Ok(())
}

/// Lists a poll's rows in this state, oldest claim first.
pub fn list(conn: &mut Connection, poll: &str, state: LateOwnerState) -> Result<Vec<LateOwner>> {
    let rows = late_owners::table
        .filter(late_owners::poll_id.eq(poll))
        .filter(late_owners::state.eq(state));
    Ok(rows.order(late_owners::claim_id).select(LateOwner::as_select()).load(conn)?)
}

/// Lists a claim's rows, ordered by poll.
pub fn list_by_claim(conn: &mut Connection, claim: &str) -> Result<Vec<LateOwner>> {
    let rows = late_owners::table.filter(late_owners::claim_id.eq(claim));
    Ok(rows.order(late_owners::poll_id).select(LateOwner::as_select()).load(conn)?)
}

/// Stores the second person's decision.
pub fn save_review(
    conn: &mut Connection,
    poll: &str,
    claim: &str,
    state: LateOwnerState,
    account: &str,
    now: Millis,
) -> Result<()> {
    let change = (
        late_owners::state.eq(state),
        late_owners::reviewed_by.eq(account),
        late_owners::reviewed_at.eq(now),
    );
    diesel::update(late_owners::table.find((poll, claim))).set(change).execute(conn)?;
    Ok(())
}
