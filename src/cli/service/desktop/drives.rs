//! Finds USB sticks and the backups on them.

use std::fs;

use yepiao_platform::desktop::{Drive, other_drives};

use super::data_folder::DataFolder;
use crate::cli::prelude::*;

/// The same in both languages, so that any computer finds it.
pub(super) const STICK_FOLDER: &str = "业票备份";

pub(super) struct Drives {
    /// If set, its subfolders are used instead of the system's drives.
    pub(super) mount_folder: Option<PathBuf>,
}

impl Drives {
    /// Lists the drives that are plugged in now, with the most likely choice first.
    pub(super) fn list(&self) -> Vec<Drive> {
        let mut drives = match &self.mount_folder {
            None => other_drives(),
            Some(folder) => fs::read_dir(folder)
                .into_iter()
                .flatten()
                .flatten()
                // This skips links, such as the one to the system's disk in macOS's /Volumes.
                .filter(|entry| entry.file_type().is_ok_and(|kind| kind.is_dir()))
                .map(|entry| Drive { root: entry.path(), label: String::new(), is_removable: true })
                .collect(),
        };

        drives.sort_by_cached_key(|drive| {
            (!drive.is_removable, !drive.root.join(STICK_FOLDER).exists(), drive.root.clone())
        });
        drives
    }

    /// Lists the data folders on all drives that can be read.
    pub(super) fn data_folders(&self) -> Vec<DataFolder> {
        self.list().iter().flat_map(data_folders_on).collect()
    }
}

pub(super) fn data_folders_on(drive: &Drive) -> Vec<DataFolder> {
    DataFolder::list(&drive.root.join(STICK_FOLDER)).unwrap_or_default()
}

pub(super) fn describe(drive: &Drive, lang: Language) -> String {
    let kind = if drive.is_removable { ["U 盘", "USB stick"] } else { ["硬盘", "hard disk"] };
    let label = printable(&drive.label, 40);

    format!("{} {} {label}", lang.select(kind), shown(&drive.root)).trim_end().to_owned()
}
