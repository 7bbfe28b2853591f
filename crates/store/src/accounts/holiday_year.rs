//! Public holidays entered by an operator, stored by year.

use crate::base::prelude::*;

diesel::table! {
    holiday_years (year) {
        year -> BigInt,
        days -> Text,
    }
}

/// Each year with its days as JSON, earliest first.
pub fn list(conn: &mut Connection) -> Result<Vec<(i64, String)>> {
    holiday_years::table
        .order(holiday_years::year)
        .select((holiday_years::year, holiday_years::days))
        .load(conn)
}

/// Inserts or replaces a year's holidays.
pub fn set(conn: &mut Connection, year: i64, days: &str) -> Result<()> {
    diesel::delete(holiday_years::table.find(year)).run(conn)?;
    diesel::insert_into(holiday_years::table)
        .values((holiday_years::year.eq(year), holiday_years::days.eq(days)))
        .run(conn)
}
