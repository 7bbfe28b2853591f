//! Measures disk space and the size of the database.

use std::path::Path;

pub use yepiao_platform::disk::Disk;
use yepiao_platform::disk::measure;

use crate::base::catalog::{load_number, load_texts};
use crate::{Connection, Result};

const SQLITE_FILE_SQL: &str = "SELECT file AS text FROM pragma_database_list WHERE name = 'main'";
/// PostgreSQL shows the setting only to superusers and to members of `pg_read_all_settings`; others
/// get no row. A folder of the same name on another machine would be another disk, so the
/// connection has to be local.
const POSTGRES_FOLDER_SQL: &str = "SELECT setting AS text FROM pg_settings WHERE name = \
    'data_directory' AND coalesce(inet_server_addr() << inet '127.0.0.0/8' OR inet_server_addr() \
    = inet '::1', TRUE)";
const SQLITE_SIZE_SQL: &str = "SELECT (page_count - freelist_count) * page_size FROM pragma_page_count, pragma_freelist_count, pragma_page_size";
const SQLITE_REUSABLE_SQL: &str =
    "SELECT freelist_count * page_size FROM pragma_freelist_count, pragma_page_size";
const POSTGRES_SIZE_SQL: &str = "SELECT pg_database_size(current_database())";
/// Announced polls open automatically, so their voters are included.
const MISSING_VOTES_SQL: &str = "SELECT sum(voter_lists.people - coalesce(turnouts.people, 0)) \
    FROM polls JOIN voter_lists ON voter_lists.poll_id = polls.id \
    LEFT JOIN turnouts ON turnouts.poll_id = polls.id WHERE polls.state IN ('announced', 'open')";

/// The disk of the database; `None` if it cannot be seen from this machine.
pub fn measure_database_disk(conn: &mut Connection) -> Result<Option<Disk>> {
    let sql =
        if matches!(conn, Connection::Sqlite(_)) { SQLITE_FILE_SQL } else { POSTGRES_FOLDER_SQL };
    Ok(load_texts(conn, sql)?.pop().and_then(|path| measure(Path::new(&path))))
}

/// Returns the size of the database. On PostgreSQL, this includes space left by deleted rows.
pub fn measure_database_bytes(conn: &mut Connection) -> Result<u64> {
    let sql =
        if matches!(conn, Connection::Sqlite(_)) { SQLITE_SIZE_SQL } else { POSTGRES_SIZE_SQL };
    load_unsigned(conn, sql)
}

/// Returns the free space that SQLite will reuse before its file grows. PostgreSQL does not report
/// this, so it counts as 0.
pub fn measure_reusable_bytes(conn: &mut Connection) -> Result<u64> {
    if matches!(conn, Connection::Sqlite(_)) {
        load_unsigned(conn, SQLITE_REUSABLE_SQL)
    } else {
        Ok(0)
    }
}

pub(super) fn load_unsigned(conn: &mut Connection, sql: &str) -> Result<u64> {
    Ok(u64::try_from(load_number(conn, sql)?).unwrap_or(0))
}

/// The number of voters who have not voted yet, in all polls that are announced or open.
pub fn count_missing_votes(conn: &mut Connection) -> Result<u64> {
    load_unsigned(conn, MISSING_VOTES_SQL)
}
