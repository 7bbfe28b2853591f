//! Tracks the keys that the stored data needs, and fetches encrypted samples to test them.

use diesel::sql_types::Text;

use crate::base::catalog::{TextRow, load_texts};
use crate::base::prelude::*;
use crate::owners::roll::rolls;
use crate::owners::roll_contact::roll_contacts;
use crate::upkeep::sealed::Column;

/// The id prefix of the key that is used to look up owners.
pub const LOOKUP_PREFIX: &str = "lookup.";

table! {
    /// A key of the secrets file that this database needs.
    #[derive(Debug, Clone)]
    pub struct KnownKey in known_keys (id) {
        /// The section of the secrets file, a dot, and the key's name.
        pub id: String,
        /// A digest of the key. It is `None` until a key with this name has been shown to decrypt
        /// the stored data.
        pub fingerprint: Option<String>,
    }
}

#[derive(QueryableByName)]
struct IdRange {
    #[diesel(sql_type = Text)]
    first_id: String,
    #[diesel(sql_type = Text)]
    last_id: String,
}

pub fn list(conn: &mut Connection) -> Result<Vec<KnownKey>> {
    known_keys::table.order(known_keys::id).load(conn)
}

pub fn replace_all(conn: &mut Connection, keys: &[KnownKey]) -> Result<()> {
    diesel::delete(known_keys::table).run(conn)?;
    for key in keys {
        diesel::insert_into(known_keys::table).values(key).run(conn)?;
    }
    Ok(())
}

/// Returns the ids of the first and last rows encrypted with each key. Scans the whole column.
pub fn list_ends_by_key(conn: &mut Connection, column: Column) -> Result<Vec<String>> {
    let (table, name) = column.split_name();
    // A key's name has at most 32 characters, and a dot follows it.
    let key = match conn {
        Connection::Postgres(_) => format!("split_part(substr({name}, 1, 33), '.', 1)"),
        Connection::Sqlite(_) => format!("substr({name}, 1, instr({name}, '.'))"),
    };

    let sql = format!(
        "SELECT min(id) AS first_id, max(id) AS last_id FROM {table} WHERE {name} IS NOT NULL GROUP BY {key}"
    );
    let ranges: Vec<IdRange> = diesel::sql_query(sql).load(conn)?;
    Ok(ranges.into_iter().flat_map(|range| [range.first_id, range.last_id]).collect())
}

/// Returns the ids of the first and last rows in which the column is not null.
pub fn list_ends(conn: &mut Connection, column: Column) -> Result<Vec<String>> {
    let (table, name) = column.split_name();
    let mut ids = Vec::new();
    for order in ["ASC", "DESC"] {
        let sql = format!(
            "SELECT id AS text FROM {table} WHERE {name} IS NOT NULL ORDER BY id {order} LIMIT 1"
        );
        ids.extend(load_texts(conn, &sql)?);
    }
    Ok(ids)
}

pub fn find_sealed(conn: &mut Connection, column: Column, id: &str) -> Result<Option<String>> {
    let (table, name) = column.split_name();
    let sql = format!("SELECT {name} AS text FROM {table} WHERE id = $1 AND {name} IS NOT NULL");
    let mut rows: Vec<TextRow> = diesel::sql_query(sql).bind::<Text, _>(id).load(conn)?;
    Ok(rows.pop().map(|row| row.text))
}

/// Whether any community has a roll, whose owners are found by keyed digests.
pub fn has_roll(conn: &mut Connection) -> Result<bool> {
    Ok(rolls::table.select(rolls::id).first_optional::<String>(conn)?.is_some())
}

/// Returns a sample owner lookup digest, which starts with the name of its key.
pub fn find_holder_digest(conn: &mut Connection) -> Result<Option<String>> {
    roll_contacts::table.order(roll_contacts::id).select(roll_contacts::holder).first_optional(conn)
}
