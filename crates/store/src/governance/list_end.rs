//! The signed tallies of named lists, and records of which responses survived a database restore.

use crate::base::prelude::*;

table! {
    pub struct EndRow in list_ends (id) {
        /// The list's id.
        pub id: NamedListId,
        /// Leaf 0, as JSON.
        pub opening: String,
        /// The hash of each response by its number, as JSON.
        pub hashes: String,
        pub note: String,
        /// The board entry that announces this tally.
        pub entry_id: Option<BoardEntryId>,
    }
}

diesel::table! {
    list_restores (list_id, next_number) {
        list_id -> Text,
        next_number -> BigInt,
        kept -> BigInt,
    }
}

pub fn add(conn: &mut Connection, end: &EndRow) -> Result<()> {
    diesel::insert_into(list_ends::table).values(end).run(conn)
}

pub fn find(conn: &mut Connection, list: &NamedListId) -> Result<Option<EndRow>> {
    list_ends::table.find(list).first_optional(conn)
}

pub fn set_entry(conn: &mut Connection, list: &NamedListId, entry: &BoardEntryId) -> Result<()> {
    diesel::update(list_ends::table.find(list)).set(list_ends::entry_id.eq(entry)).run(conn)
}

/// Records the last response of every open list and petition. Drafts are included, because they may
/// have been published after the backup. The number floors must be raised first.
pub(crate) fn add_restores(conn: &mut Connection) -> Result<()> {
    let insert = "INSERT INTO list_restores (list_id, next_number, kept) SELECT named_lists.id, \
        number_floors.last_entry + 1, coalesce((SELECT max(number) FROM list_lines WHERE \
        list_lines.list_id = named_lists.id), 0) FROM named_lists JOIN number_floors ON \
        number_floors.community_id = named_lists.community_id WHERE named_lists.state IN \
        ('draft', 'published')";
    diesel::sql_query(insert).run(conn)
}

/// Returns the board marker's number and the last surviving response's number for each restore that
/// affected the list, oldest first.
pub fn list_restores(conn: &mut Connection, list: &NamedListId) -> Result<Vec<(i64, i64)>> {
    let rows = list_restores::table
        .filter(list_restores::list_id.eq(list))
        .order(list_restores::next_number);
    rows.select((list_restores::next_number, list_restores::kept)).load(conn)
}
