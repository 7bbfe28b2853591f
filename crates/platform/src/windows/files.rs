//! Windows cannot lock a folder, read a locked file by its name, or reliably replace an open file.
//! Each lock is therefore held on a separate, empty file.

use std::fs::{self, File, TryLockError};
use std::io;
use std::os::windows::fs::{FileExt as _, OpenOptionsExt as _};
use std::path::Path;

use tempfile::NamedTempFile;
use winsafe::co;

const LOCK_SUFFIX: &str = ".yepiao-lock";

pub(crate) fn try_lock(path: &Path) -> Result<File, TryLockError> {
    // A file's short name must lead to the same lock as its long one.
    let mut lock_path = path.canonicalize().map_err(TryLockError::Error)?.into_os_string();
    lock_path.push(LOCK_SUFFIX);

    let opened = File::options()
        .write(true)
        .create(true)
        .truncate(false)
        .share_mode(0)
        .custom_flags(co::FILE_FLAG::DELETE_ON_CLOSE.raw())
        .open(lock_path);

    opened.map_err(|error| {
        if error.raw_os_error() == Some(co::ERROR::SHARING_VIOLATION.raw().cast_signed()) {
            TryLockError::WouldBlock
        } else {
            TryLockError::Error(error)
        }
    })
}

pub(crate) fn replace_locked(path: &Path, next: NamedTempFile, _lock: &mut File) -> io::Result<()> {
    // Unlike `persist`, `rename` can replace a file on NTFS while a virus scanner is reading it.
    let mut next = next.into_temp_path();
    fs::rename(&next, path)?;
    next.disable_cleanup(true);
    Ok(())
}

pub(crate) fn sync_folder(folder: &Path) -> io::Result<()> {
    let flushed = File::options()
        .write(true)
        .custom_flags(co::FILE_FLAG::BACKUP_SEMANTICS.raw())
        .open(folder)
        .and_then(|handle| handle.sync_all());

    // Not every file system can flush a folder, so only a missing folder is an error.
    flushed.or_else(|_| folder.metadata().map(drop))
}

pub(crate) fn open_folder_lock(folder: &Path) -> io::Result<File> {
    File::options()
        .write(true)
        .create(true)
        .truncate(false)
        .attributes(co::FILE_ATTRIBUTE::HIDDEN.raw())
        .open(folder.join(LOCK_SUFFIX))
}

pub(crate) fn count_links(path: &Path) -> io::Result<u64> {
    Ok(winapi_util::file::information(File::open(path)?)?.number_of_links())
}

pub(crate) fn read_at(file: &File, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
    file.seek_read(buffer, offset)
}

pub(crate) fn raise_open_file_limit() -> Option<usize> {
    None
}
