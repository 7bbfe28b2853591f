//! What a program needs when it is started from a desktop instead of a terminal.

use std::io;
use std::path::PathBuf;

use crate::system::desktop as system;

/// A drive that could hold a backup.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Drive {
    pub root: PathBuf,
    /// The name that the file manager shows. It may be empty.
    pub label: String,
    /// True for USB sticks and memory cards. Windows reports USB hard disks as fixed.
    pub is_removable: bool,
}

/// Whether Windows opened a console just for this program. Call it before printing anything.
pub fn was_double_clicked() -> bool {
    system::was_double_clicked()
}

/// Stops a click in a Windows console from suspending every thread that prints.
pub fn keep_console_running() {
    system::keep_console_running();
}

/// Where this user's data belongs. The folder may not exist yet.
pub fn data_folder() -> Option<PathBuf> {
    system::data_folder()
}

/// Opens a URL in the browser, or a folder in the file manager.
pub fn open(target: &str) -> io::Result<()> {
    system::open(target)
}

/// The local drives other than the system's, with removable ones first. The list is empty
/// on Unix.
pub fn other_drives() -> Vec<Drive> {
    system::other_drives()
}

/// Reads a folder from an environment variable, ignoring empty and relative values.
pub(crate) fn folder_from_env(name: &str) -> Option<PathBuf> {
    std::env::var_os(name).map(PathBuf::from).filter(|folder| folder.is_absolute())
}
