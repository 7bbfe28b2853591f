//! The console, the shell and drive letters.

use std::io::{self, IsTerminal as _};
use std::path::PathBuf;

use winapi_util::{HandleRef, console};
use winsafe::co;

use super::disk::is_system_drive;
use crate::desktop::{Drive, folder_from_env};

const ENABLE_QUICK_EDIT_MODE: u32 = 0x40;
/// `SetConsoleMode` changes QuickEdit only if this flag is set.
const ENABLE_EXTENDED_FLAGS: u32 = 0x80;

/// In a new console, the cursor is still in the corner, whereas a shell has printed its prompt.
/// Unlike a check for Explorer as the parent, this also recognises a start from a browser's
/// downloads or from WeChat.
pub(crate) fn was_double_clicked() -> bool {
    // Git Bash gives each program a new console.
    std::env::var_os("MSYSTEM").is_none()
        && io::stdin().is_terminal()
        && console::screen_buffer_info(HandleRef::stdout())
            .is_ok_and(|screen| screen.cursor_position() == (0, 0))
}

pub(crate) fn keep_console_running() {
    // Both calls fail if there is no console, in which case nobody can click in it.
    if let Ok(mode) = console::mode(HandleRef::stdin()) {
        let mode = (mode | ENABLE_EXTENDED_FLAGS) & !ENABLE_QUICK_EDIT_MODE;
        let _ = console::set_mode(HandleRef::stdin(), mode);
    }
}

/// Unlike Documents, this folder is not synchronised by OneDrive, which could damage a database.
pub(crate) fn data_folder() -> Option<PathBuf> {
    Some(folder_from_env("LOCALAPPDATA")?.join("Yepiao"))
}

pub(crate) fn open(target: &str) -> io::Result<()> {
    open::that_detached(target)
}

pub(crate) fn other_drives() -> Vec<Drive> {
    let mut drives: Vec<Drive> = winsafe::GetLogicalDriveStrings()
        .unwrap_or_default()
        .iter()
        .filter(|root| !is_system_drive(root))
        .filter_map(|root| describe_drive(root))
        .collect();

    drives.sort_by_key(|drive| !drive.is_removable);
    drives
}

fn describe_drive(root: &str) -> Option<Drive> {
    let is_removable = match winsafe::GetDriveType(Some(root)) {
        co::DRIVE::REMOVABLE => true,
        co::DRIVE::FIXED => false,
        _ => return None,
    };

    // This fails for an empty card reader.
    let mut label = String::new();
    winsafe::GetVolumeInformation(Some(root), Some(&mut label), None, None, None, None).ok()?;

    Some(Drive { root: root.into(), label, is_removable })
}
