//! Mounted file systems.

use std::io;
use std::os::unix::fs::MetadataExt as _;
use std::path::Path;

use crate::disk::Disk;

pub(crate) fn measure(path: &Path) -> Option<Disk> {
    let stats = rustix::fs::statvfs(path).ok()?;
    let to_bytes = |blocks: u64| blocks.saturating_mul(stats.f_frsize);

    Some(Disk { free_bytes: to_bytes(stats.f_bavail), total_bytes: to_bytes(stats.f_blocks) })
}

pub(crate) fn identify(path: &Path) -> io::Result<u64> {
    Ok(path.metadata()?.dev())
}
