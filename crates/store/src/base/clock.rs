//! Stores the latest clock time that the service has observed.

use crate::base::prelude::*;
use crate::base::schema::clock::dsl;
use crate::{Connection, Millis, Result};

/// Id of the table's only row.
const ROW_ID: i64 = 1;

/// Returns the latest observed clock time; `None` if the clock is not being monitored.
pub fn last_seen(conn: &mut Connection) -> Result<Option<Millis>> {
    Ok(dsl::clock.find(ROW_ID).select(dsl::seen_at).first(conn).optional()?)
}

/// Stores the latest time seen.
pub fn set_last_seen(conn: &mut Connection, now: Millis) -> Result<()> {
    if diesel::update(dsl::clock.find(ROW_ID)).set(dsl::seen_at.eq(now)).execute(conn)? == 0 {
        diesel::insert_into(dsl::clock)
            .values((dsl::id.eq(ROW_ID), dsl::seen_at.eq(now)))
            .execute(conn)?;
    }
    Ok(())
}

/// Deletes the stored time.
pub fn clear_last_seen(conn: &mut Connection) -> Result<()> {
    diesel::delete(dsl::clock.find(ROW_ID)).execute(conn)?;
    Ok(())
}
