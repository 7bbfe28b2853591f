//! Configures how PostgreSQL stores ballots. This is not in `migrations/`, because SQLite has no
//! such setting.
//!
//! A ballot is 12 kB of decimal digits. By default PostgreSQL compresses it, which takes a third of
//! the server's CPU time per ballot. Ballots are written by one transaction at a time, so
//! compression delays everybody who is voting.

use diesel::connection::SimpleConnection as _;

use crate::{Connection, Result};

/// Disables compression of ballots. Checks the setting first, because the change locks the table
/// and is needed only once.
const DISABLE_COMPRESSION_SQL: &str = "DO $$ BEGIN IF EXISTS (SELECT FROM pg_attribute WHERE \
    attrelid = 'ballots'::regclass AND attname = 'ballot' AND attstorage <> 'e') THEN ALTER TABLE \
    ballots ALTER COLUMN ballot SET STORAGE EXTERNAL; END IF; END $$";

/// Disables the compression of ballots on PostgreSQL, unless it is already disabled.
pub(crate) fn disable_compression(conn: &mut Connection) -> Result<()> {
    if matches!(conn, Connection::Postgres(_)) {
        conn.batch_execute(DISABLE_COMPRESSION_SQL)?;
    }
    Ok(())
}
