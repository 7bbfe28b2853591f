//! Ticks: records that somebody has marked a legal duty as done.

use crate::base::prelude::*;

column_enum! {
    /// The owner of a list of duties. The committee and the supervisor can each tick only their own
    /// list.
    pub enum DutyHolder { Committee, Supervisor }
}

table! {
    pub struct DutyTick in duty_ticks (community_id, party, duty, subject) {
        pub community_id: CommunityId,
        pub party: DutyHolder,
        pub duty: String,
        pub subject: String,
        pub ticked_by: AccountId,
        pub ticked_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, tick: &DutyTick) -> Result<()> {
    diesel::insert_into(duty_ticks::table).values(tick).run(conn)
}

/// The duties that this party has ticked, as pairs of duty and subject.
pub fn list(
    conn: &mut Connection,
    community: &CommunityId,
    party: DutyHolder,
) -> Result<Vec<(String, String)>> {
    let rows = duty_ticks::table
        .filter(duty_ticks::community_id.eq(community))
        .filter(duty_ticks::party.eq(party));
    rows.select((duty_ticks::duty, duty_ticks::subject)).load(conn)
}

/// Deletes a tick. Returns whether it existed.
pub fn remove(
    conn: &mut Connection,
    community: &CommunityId,
    party: DutyHolder,
    duty: &str,
    subject: &str,
) -> Result<bool> {
    let rows = duty_ticks::table
        .filter(duty_ticks::community_id.eq(community))
        .filter(duty_ticks::party.eq(party));
    Ok(diesel::delete(
        rows.filter(duty_ticks::duty.eq(duty)).filter(duty_ticks::subject.eq(subject)),
    )
    .execute(conn)?
        > 0)
}
