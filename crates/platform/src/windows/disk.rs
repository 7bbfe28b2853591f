//! Volumes.

use std::io;
use std::path::Path;

use winapi_util::Handle;
use winsafe::co;

use crate::disk::Disk;
use crate::files::folder_of;

pub(crate) fn measure(path: &Path) -> Option<Disk> {
    // Windows measures only folders, and a network share needs a trailing backslash.
    let folder = if path.metadata().ok()?.is_dir() { path } else { folder_of(path) };
    let folder = std::path::absolute(folder).ok()?.join("");

    let mut disk = Disk { free_bytes: 0, total_bytes: 0 };
    winsafe::GetDiskFreeSpaceEx(
        Some(folder.to_str()?),
        Some(&mut disk.free_bytes),
        Some(&mut disk.total_bytes),
        None,
    )
    .ok()?;

    Some(disk)
}

pub(crate) fn identify(path: &Path) -> io::Result<u64> {
    Ok(winapi_util::file::information(Handle::from_path_any(path)?)?.volume_serial_number())
}

/// Whether the file system is known to store no permissions, like FAT.
pub(super) fn lacks_permissions(path: &Path) -> bool {
    read_features(path).is_some_and(|features| !features.has(co::FILE_VOL::PERSISTENT_ACLS))
}

/// The folder at which a path's volume is mounted, such as `E:\`.
pub(super) fn find_root(path: &Path) -> Option<String> {
    winsafe::GetVolumePathName(std::path::absolute(path).ok()?.to_str()?).ok()
}

pub(super) fn is_system_drive(root: &str) -> bool {
    let system_drive = std::env::var("SystemDrive").unwrap_or_else(|_| "C:".to_owned());
    root.trim_end_matches('\\').eq_ignore_ascii_case(&system_drive)
}

fn read_features(path: &Path) -> Option<co::FILE_VOL> {
    let root = find_root(path)?;
    let mut features = co::FILE_VOL::default();
    winsafe::GetVolumeInformation(Some(&root), None, None, None, Some(&mut features), None).ok()?;

    Some(features)
}
