//! The switch for staff two-factor authentication, which is on if the table has a row.

use self::second_factor::dsl;

use crate::base::prelude::*;

diesel::table! {
    second_factor (id) {
        id -> Text,
        turned_on_at -> BigInt,
    }
}

pub fn is_on(conn: &mut Connection) -> Result<bool> {
    Ok(second_factor::table.count().get_result::<i64>(conn)? > 0)
}

/// Returns `StoreError::Duplicate` if it is on already.
pub fn turn_on(conn: &mut Connection, now: Timestamp) -> Result<()> {
    diesel::insert_into(second_factor::table)
        .values((dsl::id.eq("sms"), dsl::turned_on_at.eq(now)))
        .run(conn)
}

pub fn turn_off(conn: &mut Connection) -> Result<()> {
    diesel::delete(second_factor::table).run(conn)
}
