//! The built-in rule set of a region, with the operator's holidays.

use crate::election::rules::{HolidayTable, find_place};
use crate::flows::{Error, Fault, Result};

/// The text of a built-in rule set.
fn built_in_rules(id: &str) -> Result<&'static str> {
    Ok(find_place(id).ok_or(Fault::Impossible("a community without a rule set"))?)
}

pub(crate) fn holiday_table_error<F>(_: F) -> Error {
    Fault::Impossible("a table of holidays that no rule set takes").into()
}

/// Returns a region's built-in rule set for a new poll, with the operator's holidays added.
pub(crate) fn rules_for_region(table: Option<&HolidayTable>, id: &str) -> Result<String> {
    let text = built_in_rules(id)?;
    table.map_or_else(|| Ok(text.to_owned()), |table| table.joined(text).map_err(holiday_table_error))
}
