//! Files and folders that only their owner can use.
//!
//! Unix has permission bits for this, and Windows has access control lists. Neither keeps out the
//! machine's administrators. FAT and exFAT, which most USB sticks use, have no permissions at all.

use std::path::Path;
use std::{fs, io};

use tempfile::{NamedTempFile, TempDir};

use crate::files::{TEMP_PREFIX, shared_temp_file_in};
use crate::system::private as system;

/// Creates a private folder and any missing parents. An existing folder is made private.
pub fn create_folder(path: &Path) -> io::Result<()> {
    fs::create_dir_all(path)?;
    restrict(path)
}

/// Creates a temporary file that stays private when it is renamed.
pub fn temp_file_in(folder: &Path) -> io::Result<NamedTempFile> {
    prefixed_temp_file_in(folder, TEMP_PREFIX)
}

/// Like [`temp_file_in`], for a file whose name must start with `prefix`.
pub fn prefixed_temp_file_in(folder: &Path, prefix: &str) -> io::Result<NamedTempFile> {
    system::temp_file_in(folder, prefix)
}

/// Creates a temporary folder that stays private when it is renamed.
pub fn temp_folder_in(folder: &Path, prefix: &str) -> io::Result<TempDir> {
    system::temp_folder_in(folder, prefix)
}

/// Like [`temp_file_in`], for a file that its owner carries between computers.
///
/// On a USB or removable drive under Windows, the file is not private. An NTFS drive would admit
/// only the first computer's account, so the owner would need an administrator on the next one.
pub fn portable_temp_file_in(folder: &Path) -> io::Result<NamedTempFile> {
    if system::is_on_windows_stick(folder) {
        return shared_temp_file_in(folder);
    }

    temp_file_in(folder)
}

/// Like [`temp_folder_in`], with the same exception as [`portable_temp_file_in`].
pub fn portable_temp_folder_in(folder: &Path, prefix: &str) -> io::Result<TempDir> {
    if system::is_on_windows_stick(folder) {
        return TempDir::with_prefix_in(prefix, folder);
    }

    temp_folder_in(folder, prefix)
}

/// Removes other users' access to an existing file or folder.
pub fn restrict(path: &Path) -> io::Result<()> {
    system::restrict(path)
}

/// Whether other users of the machine can read or change a file or folder.
pub fn others_have_access(path: &Path) -> io::Result<bool> {
    system::others_have_access(path)
}

/// A shell command with which the user can make a file private.
pub fn restrict_command(path: &Path) -> String {
    system::restrict_command(path)
}

#[cfg(test)]
mod tests {
    use std::io::Write as _;

    use super::*;

    #[test]
    fn new_files_and_folders_are_private() {
        let parent = tempfile::tempdir().unwrap();
        let key = parent.path().join("钥匙");
        let mut file = temp_file_in(parent.path()).unwrap();
        file.write_all(b"secret").unwrap();
        crate::files::persist_new(file, &key).unwrap();

        let temporary = temp_folder_in(parent.path(), "new").unwrap();
        let portable_file = portable_temp_file_in(parent.path()).unwrap();
        let portable_folder = portable_temp_folder_in(parent.path(), "new").unwrap();
        let nested = parent.path().join("业票").join("数据");
        create_folder(&nested).unwrap();
        create_folder(&nested).unwrap();

        for path in [&key, temporary.path(), portable_file.path(), portable_folder.path(), &nested]
        {
            assert!(!others_have_access(path).unwrap(), "{}", path.display());
        }
        assert_eq!(fs::read(key).unwrap(), b"secret");
    }

    #[test]
    fn a_shared_file_is_detected_and_can_be_restricted() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("secrets.toml");
        assert_eq!(others_have_access(&path).unwrap_err().kind(), io::ErrorKind::NotFound);

        fs::write(&path, "secret").unwrap();
        system::share(&path).unwrap();
        assert!(others_have_access(&path).unwrap());

        restrict(&path).unwrap();
        assert!(!others_have_access(&path).unwrap());
    }
}
