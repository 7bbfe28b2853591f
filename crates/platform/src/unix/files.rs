//! Unix locks are advisory, so files and folders are locked directly.

use std::fs::{File, TryLockError};
use std::io;
use std::os::unix::fs::{FileExt as _, MetadataExt as _};
use std::path::Path;

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use tempfile::NamedTempFile;

/// macOS reports no hard limit on open files, but may refuse a soft limit above its `OPEN_MAX`.
const MACOS_OPEN_MAX: u64 = 10_240;

pub(crate) fn try_lock(path: &Path) -> Result<File, TryLockError> {
    let file = File::options().read(true).write(true).open(path).map_err(TryLockError::Error)?;
    file.try_lock()?;

    // The previous holder may have replaced the file since it was opened.
    let locked = file.metadata().map_err(TryLockError::Error)?;
    let current = path.metadata().map_err(TryLockError::Error)?;
    if (locked.dev(), locked.ino()) != (current.dev(), current.ino()) {
        return Err(TryLockError::WouldBlock);
    }

    Ok(file)
}

pub(crate) fn replace_locked(path: &Path, next: NamedTempFile, lock: &mut File) -> io::Result<()> {
    // Lock the new file first, so that the path is never unlocked.
    next.as_file().try_lock()?;
    *lock = next.persist(path)?;
    Ok(())
}

pub(crate) fn sync_folder(folder: &Path) -> io::Result<()> {
    File::open(folder)?.sync_all()
}

pub(crate) fn open_folder_lock(folder: &Path) -> io::Result<File> {
    File::open(folder)
}

pub(crate) fn count_links(path: &Path) -> io::Result<u64> {
    Ok(path.metadata()?.nlink())
}

pub(crate) fn read_at(file: &File, buffer: &mut [u8], offset: u64) -> io::Result<usize> {
    file.read_at(buffer, offset)
}

pub(crate) fn raise_open_file_limit() -> Option<usize> {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let wanted = maximum.unwrap_or(MACOS_OPEN_MAX).max(current?);

    // This can fail in a sandbox, in which case the old limit is returned.
    let _ = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), maximum });
    usize::try_from(getrlimit(Resource::Nofile).current?).ok()
}
