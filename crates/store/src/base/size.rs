//! How large a backup of the database will be.

use crate::base::disk::{load_unsigned, measure_database_bytes};
use crate::{Connection, Result};

/// A dump is compressed and omits indexes. Most of it is encrypted data in base64, which compresses
/// to three quarters of its size.
const POSTGRES_SQL: &str = "SELECT sum(pg_table_size(relid)) * 3 / 4 FROM pg_stat_user_tables";

/// Estimates the size of a backup in bytes, without reading the rows.
pub fn estimate_backup_bytes(conn: &mut Connection) -> Result<u64> {
    match conn {
        // A SQLite backup omits free pages.
        Connection::Sqlite(_) => measure_database_bytes(conn),
        Connection::Postgres(_) => load_unsigned(conn, POSTGRES_SQL),
    }
}
