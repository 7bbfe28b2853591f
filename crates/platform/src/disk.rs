//! The size and identity of disks.

use std::path::Path;

use crate::system::disk as system;

/// The size of a disk.
#[derive(Debug, Clone, Copy)]
pub struct Disk {
    /// The space that this user may still fill.
    pub free_bytes: u64,
    pub total_bytes: u64,
}

/// Measures the disk that holds an existing file or folder.
pub fn measure(path: &Path) -> Option<Disk> {
    system::measure(path)
}

/// Whether two existing files or folders are on the same file system.
pub fn is_same(one: &Path, other: &Path) -> bool {
    matches!((system::identify(one), system::identify(other)), (Ok(one), Ok(other)) if one == other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_is_on_the_disk_of_its_folder() {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("业票.db");
        assert!(measure(&file).is_none());
        assert!(!is_same(&file, folder.path()));

        std::fs::write(&file, "data").unwrap();
        for path in [&file, folder.path()] {
            let disk = measure(path).unwrap();
            assert!((1..=disk.total_bytes).contains(&disk.free_bytes), "{disk:?}");
        }
        assert!(is_same(&file, folder.path()));
    }
}
