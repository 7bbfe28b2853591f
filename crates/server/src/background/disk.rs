//! Monitors the free space on the disks that the service writes to, so that it can warn before one
//! is full.

use std::path::{Path, PathBuf};

use yepiao_platform::disk::measure;
use yepiao_store as store;

use crate::state::service::Service;

/// If fewer bytes than this are free, the operator should free some space.
const LOW_THRESHOLD_BYTES: u64 = 1 << 30;
/// If fewer bytes than this are free, the next write may fail.
const FULL_THRESHOLD_BYTES: u64 = 32 << 20;

/// How much free space a disk has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FreeSpace {
    Enough,
    /// Less than 1 GiB is free.
    Low,
    /// So little space is free that the next write may fail.
    Full,
}

/// The free disk space in a folder that the service writes to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskSpace {
    pub folder: PathBuf,
    pub free_bytes: u64,
}

impl DiskSpace {
    /// The disk that holds a folder; `None` if the system does not report its free space.
    pub fn for_folder(folder: &Path) -> Option<Self> {
        Some(Self { folder: folder.to_owned(), free_bytes: measure(folder)?.free_bytes })
    }

    /// The disk of a SQLite database. `None` for PostgreSQL, which manages its own disk.
    pub fn for_database(url: &str) -> Option<Self> {
        let path = Path::new(store::sqlite_path(url)?);
        Self::for_folder(
            path.parent().filter(|folder| !folder.as_os_str().is_empty()).unwrap_or(Path::new(".")),
        )
    }

    /// The disk that holds temporary files, such as election records.
    pub fn for_temp_files() -> Option<Self> {
        Self::for_folder(&std::env::temp_dir())
    }

    /// Classifies the free space.
    pub const fn free_space_level(&self) -> FreeSpace {
        match self.free_bytes {
            ..FULL_THRESHOLD_BYTES => FreeSpace::Full,
            FULL_THRESHOLD_BYTES..LOW_THRESHOLD_BYTES => FreeSpace::Low,
            _ => FreeSpace::Enough,
        }
    }
}

/// Logs the disks that are low on space.
pub(crate) fn log_low_space(service: &Service) {
    for disk in [DiskSpace::for_database(service.database_url()), DiskSpace::for_temp_files()]
        .into_iter()
        .flatten()
    {
        let folder = disk.folder.display();
        let free_mib = disk.free_bytes >> 20;
        match disk.free_space_level() {
            FreeSpace::Enough => {}
            FreeSpace::Low => {
                tracing::warn!(%folder, free_mib, "the disk is getting full: make room");
            }
            FreeSpace::Full => {
                tracing::error!(
                    %folder,
                    free_mib,
                    "the disk is full: nothing can be stored until there is room"
                );
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn free_space_is_classified_as_enough_low_or_full() {
        let free_space = |mib: u64| {
            DiskSpace { folder: PathBuf::new(), free_bytes: mib << 20 }.free_space_level()
        };
        assert_eq!(
            [0, 31, 32, 1023, 1024].map(free_space),
            [FreeSpace::Full, FreeSpace::Full, FreeSpace::Low, FreeSpace::Low, FreeSpace::Enough]
        );
        assert_eq!(DiskSpace::for_database("postgres://localhost/yepiao"), None);
    }

    #[test]
    fn free_space_is_read_from_the_operating_system() {
        assert!(DiskSpace::for_database("sqlite:yepiao.db").unwrap().free_bytes > 0);
        assert!(DiskSpace::for_temp_files().is_some());
    }
}
