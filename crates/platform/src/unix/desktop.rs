//! The conventions of freedesktop.org and macOS.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::{io, thread};

use crate::desktop::{Drive, folder_from_env};

pub(crate) fn was_double_clicked() -> bool {
    false
}

pub(crate) fn keep_console_running() {}

pub(crate) fn data_folder() -> Option<PathBuf> {
    let home = folder_from_env("HOME");
    if cfg!(target_os = "macos") {
        return Some(home?.join("Library/Application Support/Yepiao"));
    }

    let parent = folder_from_env("XDG_DATA_HOME").or_else(|| Some(home?.join(".local/share")))?;
    Some(parent.join("yepiao"))
}

pub(crate) fn open(target: &str) -> io::Result<()> {
    let program = if cfg!(target_os = "macos") { "open" } else { "xdg-open" };
    let mut child = Command::new(program)
        .arg(target)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()?;

    // xdg-open may run until the browser is closed.
    thread::Builder::new().spawn(move || child.wait())?;
    Ok(())
}

pub(crate) fn other_drives() -> Vec<Drive> {
    Vec::new()
}
