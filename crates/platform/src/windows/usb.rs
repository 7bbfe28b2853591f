//! Recognises the USB hard disks and sticks that Windows lists as fixed drives.
//!
//! None of our safe wrappers can read a disk's bus type, so this asks PowerShell.

use std::path::PathBuf;
use std::process::Command;

/// Whether the drive with this root, such as `E:\`, is known to be attached by USB.
pub(super) fn is_usb_drive(root: &str) -> bool {
    has_usb_bus(root, run_powershell)
}

fn has_usb_bus(root: &str, run: impl FnOnce(&str) -> Option<String>) -> bool {
    let Some(letter) = parse_drive_letter(root) else { return false };

    let script = format!("(Get-Partition -DriveLetter {letter} | Get-Disk).BusType");
    run(&script).is_some_and(|bus| bus.trim() == "USB")
}

/// Accepts only a letter, because the result becomes part of a script.
fn parse_drive_letter(root: &str) -> Option<char> {
    let letter = root.trim_start_matches(r"\\?\").strip_suffix(r":\")?;
    letter.parse().ok().filter(char::is_ascii_alphabetic)
}

fn run_powershell(script: &str) -> Option<String> {
    // Without a full path, the search would start in the folder of the downloaded program.
    let program = PathBuf::from(std::env::var_os("SystemRoot")?)
        .join(r"System32\WindowsPowerShell\v1.0\powershell.exe");
    let arguments = ["-NoProfile", "-NonInteractive", "-Command", script];

    String::from_utf8(Command::new(program).args(arguments).output().ok()?.stdout).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_drive_counts_as_usb_only_if_windows_says_so() {
        for (root, answer, expected) in [
            (r"E:\", Some("USB\r\n"), true),
            (r"\\?\E:\", Some("USB\r\n"), true),
            (r"E:\", Some("NVMe\r\n"), false),
            (r"E:\", Some(""), false),
            (r"E:\", None, false),
        ] {
            let run = |script: &str| {
                assert!(script.contains("-DriveLetter E "), "{script}");
                answer.map(str::to_owned)
            };
            assert_eq!(has_usb_bus(root, run), expected, "{root} {answer:?}");
        }
    }

    #[test]
    fn nothing_is_run_for_a_volume_without_a_letter() {
        for root in [r"C:\mounted\", r"\\server\share\", r";:\", r"EE:\", ""] {
            assert!(!has_usb_bus(root, |script| panic!("ran {script}")), "{root}");
        }
    }
}
