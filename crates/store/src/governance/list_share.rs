//! The split of a recorded vote's cost between the flats that pay.

use crate::base::prelude::*;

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
    list_shares::table.find(list).first_optional(conn)
}

/// Loads only the summary, because the list of payers can be megabytes long.
pub fn find_summary(conn: &mut Connection, list: &NamedListId) -> Result<Option<String>> {
    list_shares::table.find(list).select(list_shares::summary).first_optional(conn)
}

/// Replaces a list's cost shares. The list must be locked.
pub fn replace(conn: &mut Connection, shares: &ListShares) -> Result<()> {
    diesel::delete(list_shares::table.find(&shares.id)).run(conn)?;
    diesel::insert_into(list_shares::table).values(shares).run(conn)
}

pub fn erase_payers(conn: &mut Connection, list: &NamedListId) -> Result<()> {
    diesel::update(list_shares::table.find(list))
        .set(list_shares::payers.eq(None::<String>))
        .run(conn)
}
