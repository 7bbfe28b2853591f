//! The built-in rule set of a region, with the operator's holidays.

use yepiao_election::rules::{HolidayTable, find_place, widen_rules};
use yepiao_store::Connection;

use crate::accounts::community_rules::holidays;
use crate::base::prelude::*;

/// The text of a built-in rule set.
pub(crate) fn built_in_rules(id: &str) -> Result<&'static str> {
    find_place(id).or_inconsistent(Entity::new("rule set", id), "does not exist")
}

pub(crate) fn holiday_table_error<F>(_: F) -> Error {
    InternalError::Bug("the table of holidays does not fit the rule set").into()
}

/// Returns a region's built-in rule set, extended with the years in the operator's holiday file.
pub(super) fn add_holiday_file(file: Option<&HolidayTable>, id: &str) -> Result<String> {
    let text = built_in_rules(id)?;
    file.map_or_else(
        || Ok(text.to_owned()),
        |table| table.joined(text).map_err(holiday_table_error),
    )
}

/// Like [`add_holiday_file`], but also adds the years that the operator has entered.
pub(crate) fn load_region_rules(
    conn: &mut Connection,
    file: Option<&HolidayTable>,
    id: &str,
) -> Result<String> {
    let text = add_holiday_file(file, id)?;
    match holidays::load_entered_table(conn, file)? {
        Some(table) => table.joined(&text).map_err(holiday_table_error),
        None => Ok(text),
    }
}

/// Returns a region's built-in rule set in schema 2, with the operator's holidays added.
pub(crate) fn rules_for_region(ctx: &mut Context<'_>, id: &str) -> Result<String> {
    Ok(widen_rules(&load_region_rules(ctx.conn, ctx.holidays, id)?))
}
