//! The split of a signed vote's cost between the flats that pay.

use crate::store::base::prelude::*;
use crate::store::base::schema::list_shares;
use crate::store::{Connection, Result};

/// The cost shares of one named list.
#[derive(Queryable, Selectable, Insertable)]
#[diesel(table_name = list_shares, treat_none_as_default_value = false)]
pub(crate) struct ListShares {
    /// The list's id.
    pub(crate) id: String,
    pub(crate) summary: String,
    pub(crate) payers: Option<String>,
}

pub(crate) fn find(conn: &mut Connection, list: &str) -> Result<Option<ListShares>> {
    Ok(list_shares::table.find(list).select(ListShares::as_select()).first(conn).optional()?)
}

/// Leaves out the payers, who can take megabytes.
pub(crate) fn find_summary(conn: &mut Connection, list: &str) -> Result<Option<String>> {
    Ok(list_shares::table.find(list).select(list_shares::summary).first(conn).optional()?)
}

/// Replaces a list's cost shares. The list must be locked.
pub(crate) fn replace(conn: &mut Connection, shares: &ListShares) -> Result<()> {
    diesel::delete(list_shares::table.find(&shares.id)).execute(conn)?;
    diesel::insert_into(list_shares::table).values(shares).execute(conn)?;
    Ok(())
}

pub(crate) fn erase_payers(conn: &mut Connection, list: &str) -> Result<()> {
    diesel::update(list_shares::table.find(list)).set(list_shares::payers.eq(None::<String>)).execute(conn)?;
    Ok(())
}
