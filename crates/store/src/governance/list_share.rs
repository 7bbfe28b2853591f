//! The split of a recorded vote's cost between the flats that pay.

use crate::base::prelude::*;
use crate::ids::NamedListId;
use crate::{Connection, Result, table};

table! {
    /// The cost shares of one named list.
    pub struct ListShares in list_shares (id) {
        /// The list's id.
        pub id: NamedListId,
        pub summary: String,
        pub payers: Option<String>,
    }
}

pub fn find(conn: &mut Connection, list: &NamedListId) -> Result<Option<ListShares>> {
    Ok(list_shares::table.find(list).select(ListShares::as_select()).first(conn).optional()?)
}

/// Loads only the summary, because the list of payers can be megabytes long.
pub fn find_summary(conn: &mut Connection, list: &NamedListId) -> Result<Option<String>> {
    Ok(list_shares::table.find(list).select(list_shares::summary).first(conn).optional()?)
}

/// Replaces a list's cost shares. The list must be locked.
pub fn replace(conn: &mut Connection, shares: &ListShares) -> Result<()> {
    diesel::delete(list_shares::table.find(&shares.id)).execute(conn)?;
    diesel::insert_into(list_shares::table).values(shares).execute(conn)?;
    Ok(())
}

pub fn erase_payers(conn: &mut Connection, list: &NamedListId) -> Result<()> {
    diesel::update(list_shares::table.find(list))
        .set(list_shares::payers.eq(None::<String>))
        .execute(conn)?;
    Ok(())
}
