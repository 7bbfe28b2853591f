//! The system's limit on open files. Every connection counts as one file. systemd and most shells
//! set the limit to 1,024.

use yepiao_platform::files::raise_open_file_limit;

/// Maximum connections per worker.
const MAX_CONNECTIONS: usize = 2048;
/// Number of file descriptors reserved for records that are being written, sending messages and
/// similar uses.
const RESERVED_FILES: usize = 80;
/// Each cached record consists of three files.
const FILES_PER_DOWNLOAD: usize = 3;
/// Number of file descriptors that one database connection needs, including those of its PostgreSQL
/// tunnel.
const FILES_PER_DB_CONNECTION: usize = 8;

/// Raises the limit on open files, and returns how many records and attachments may be cached under
/// it.
pub(crate) fn max_cached_downloads() -> usize {
    (raise_open_file_limit().unwrap_or(usize::MAX) / 64).clamp(8, 4096)
}

/// Raises the limit on open files as far as allowed. Returns how many connections each worker can
/// accept, leaving enough file descriptors for the database.
pub(crate) fn connections_per_worker(worker_count: usize, database_connections: usize) -> usize {
    let limit = raise_open_file_limit().unwrap_or(usize::MAX);
    let other_files =
        max_cached_downloads().saturating_mul(FILES_PER_DOWNLOAD).saturating_add(RESERVED_FILES);
    let reserved_files = database_connections
        .saturating_mul(FILES_PER_DB_CONNECTION)
        .saturating_add(other_files)
        .min(limit / 2);

    let per_worker = limit
        .saturating_sub(reserved_files)
        .checked_div(worker_count)
        .unwrap_or(1)
        .clamp(1, MAX_CONNECTIONS);

    if per_worker < MAX_CONNECTIONS {
        let connections = per_worker.saturating_mul(worker_count);
        tracing::warn!(
            limit,
            connections,
            "few files may be open, so more connections than these wait: raise LimitNOFILE or ulimit -n"
        );
    }
    per_worker
}
