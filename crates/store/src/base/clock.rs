//! Stores the latest clock time that the service has observed.

use self::clock::dsl;
use crate::TimeDelta;
use crate::base::prelude::*;

/// Id of the table's only row.
const ROW_ID: i64 = 1;

/// How far a parallel request, or another instance, may be ahead of this request's time.
const TOLERANCE: TimeDelta = TimeDelta::minutes(1);

diesel::table! {
    clock (id) {
        id -> BigInt,
        seen_at -> BigInt,
        doubted_from -> Nullable<BigInt>,
    }
}

/// A stored time that is later than this was written before the clock was put back. A lock that
/// began then is ignored, because it would last for as long as the clock had been ahead.
pub fn latest_credible(now: Timestamp) -> Timestamp {
    now + TOLERANCE
}

/// Returns the latest observed clock time; `None` if the clock is not being monitored.
pub fn last_seen(conn: &mut Connection) -> Result<Option<Timestamp>> {
    dsl::clock.find(ROW_ID).select(dsl::seen_at).first_optional(conn)
}

/// What the service remembers about the clock.
#[derive(Queryable, Debug, Clone, Copy)]
pub struct Watch {
    /// The latest time that was trusted.
    pub seen_at: Timestamp,
    /// Times from this one onwards need a person's confirmation.
    pub doubted_from: Option<Timestamp>,
}

/// Returns `None` if the clock is not being monitored.
pub fn load(conn: &mut Connection) -> Result<Option<Watch>> {
    dsl::clock.find(ROW_ID).select((dsl::seen_at, dsl::doubted_from)).first_optional(conn)
}

pub fn set_doubted_from(conn: &mut Connection, from: Timestamp) -> Result<()> {
    diesel::update(dsl::clock.find(ROW_ID)).set(dsl::doubted_from.eq(from)).run(conn)
}

/// Stores a trusted time, which ends any doubt.
pub fn set_last_seen(conn: &mut Connection, now: Timestamp) -> Result<()> {
    let change = (dsl::seen_at.eq(now), dsl::doubted_from.eq(None::<Timestamp>));
    if diesel::update(dsl::clock.find(ROW_ID)).set(change).execute(conn)? == 0 {
        diesel::insert_into(dsl::clock)
            .values((dsl::id.eq(ROW_ID), dsl::seen_at.eq(now)))
            .run(conn)?;
    }
    Ok(())
}

/// Deletes the stored time.
pub fn clear_last_seen(conn: &mut Connection) -> Result<()> {
    diesel::delete(dsl::clock.find(ROW_ID)).run(conn)
}
