//! How large a backup of the database will be.

use diesel::sql_types::BigInt;

use crate::base::prelude::*;
use crate::{Connection, Result};

/// A SQLite backup omits free pages.
const SQLITE_SQL: &str = "SELECT (page_count - freelist_count) * page_size AS bytes FROM pragma_page_count, pragma_freelist_count, pragma_page_size";
/// A dump is compressed and omits indexes. Most of it is encrypted data in base64, which compresses
/// to three quarters of its size.
const POSTGRES_SQL: &str = "SELECT CAST(coalesce(sum(pg_table_size(relid)), 0) * 3 / 4 AS BIGINT) AS bytes FROM pg_stat_user_tables";

#[derive(QueryableByName)]
struct Size {
    #[diesel(sql_type = BigInt)]
    bytes: i64,
}

/// Estimates the size of a backup in bytes, without reading the rows.
pub fn estimate_backup_bytes(conn: &mut Connection) -> Result<u64> {
    let sql = if matches!(conn, Connection::Sqlite(_)) { SQLITE_SQL } else { POSTGRES_SQL };
    let size: Size = diesel::sql_query(sql).get_result(conn)?;
    Ok(size.bytes.unsigned_abs())
}
