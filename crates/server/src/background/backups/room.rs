//! Checks in advance that there is enough space for a backup, because filling the database's disk
//! would stop voting.

use std::path::Path;

use yepiao_election::language::Text;
use yepiao_flows::base::files::room;
use yepiao_platform::disk;
use yepiao_store::base::size;
use yepiao_store::{self as store, Connection};

use crate::background::disk::DiskSpace;

/// The minimum space to keep free on a disk that may hold the database. Below this, the service
/// reports a full disk.
const MIN_RESERVE_BYTES: u64 = 32 << 20;

/// If the next backup does not fit into `folder`, returns a message with the sizes and advice.
/// Returns `None` if the sizes cannot be measured, so that the backup is still attempted.
pub fn describe_space_shortage(
    conn: &mut Connection,
    database_url: &str,
    folder: &Path,
) -> Option<Text<String>> {
    let free_bytes = DiskSpace::for_folder(folder)?.free_bytes;
    let backup_bytes = size::estimate_backup_bytes(conn).ok()?;
    let reserve_bytes = match store::sqlite_path(database_url) {
        Some(_) if shares_disk(database_url, folder) => {
            room::measure_reserve(conn).unwrap_or(0).max(MIN_RESERVE_BYTES)
        }
        Some(_) => 0,
        // PostgreSQL does not report which disk it uses.
        None => MIN_RESERVE_BYTES,
    };
    if backup_bytes.saturating_add(reserve_bytes) <= free_bytes {
        return None;
    }

    let free = free_bytes >> 20;
    let backup = backup_bytes.div_ceil(1 << 20);
    let reserve = reserve_bytes.div_ceil(1 << 20);
    let [zh, en] = if reserve > 0 {
        [
            format!("，另外要给投票留 {reserve} MB"),
            format!(", and {reserve} MiB stay free for the voting"),
        ]
    } else {
        Text::<String>::default()
    };

    Some([
        format!(
            "磁盘只剩 {free} MB，放不下一份备份：它大约要 {backup} MB{zh}。请把最旧的备份移到别处，或者换一块更大的磁盘"
        ),
        format!(
            "a backup does not fit: {free} MiB are free, it needs about {backup} MiB{en}. Move \
             the oldest backups away, or use a larger disk"
        ),
    ])
}

/// Whether the folder is on the disk of a SQLite database.
pub(crate) fn shares_disk(database_url: &str, folder: &Path) -> bool {
    store::sqlite_path(database_url).is_some_and(|file| disk::is_same(Path::new(file), folder))
}
