//! The duties that somebody has ticked as done.

use crate::store::prelude::*;
use crate::store::schema::duty_ticks;
use crate::store::{Connection, Millis, Result, text_enum};

text_enum! {
    /// Whose list of duties it is. Neither can tick a duty off the other's list.
    pub(crate) enum Party { Committee, Supervisor }
}

#[derive(Insertable)]
#[diesel(table_name = duty_ticks, treat_none_as_default_value = false)]
pub(crate) struct Tick {
    pub(crate) community_id: String,
    pub(crate) party: Party,
    pub(crate) duty: String,
    pub(crate) subject: String,
    pub(crate) ticked_by: String,
    pub(crate) ticked_at: Millis,
}

pub(crate) fn add(conn: &mut Connection, tick: &Tick) -> Result<()> {
    diesel::insert_into(duty_ticks::table).values(tick).execute(conn)?;
    Ok(())
}

/// The duty and the subject of each tick of a party.
pub(crate) fn list(conn: &mut Connection, community: &str, party: Party) -> Result<Vec<(String, String)>> {
    let rows = duty_ticks::table.filter(duty_ticks::community_id.eq(community)).filter(duty_ticks::party.eq(party));
    Ok(rows.select((duty_ticks::duty, duty_ticks::subject)).load(conn)?)
}

/// Returns whether there was such a tick.
pub(crate) fn remove(conn: &mut Connection, community: &str, party: Party, duty: &str, subject: &str) -> Result<bool> {
    let rows = duty_ticks::table.filter(duty_ticks::community_id.eq(community)).filter(duty_ticks::party.eq(party));
    Ok(diesel::delete(rows.filter(duty_ticks::duty.eq(duty)).filter(duty_ticks::subject.eq(subject))).execute(conn)? > 0)
}
