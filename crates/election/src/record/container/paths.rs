//! Classifies the paths in a zip or folder.
//!
//! Paths are compared as bytes, because Windows writes a Chinese folder name in GBK, and two
//! different names could look the same after lossy decoding.

use super::MAX_ENCLOSING_FOLDERS;

/// The kind of entry that a path refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Role {
    /// A file to verify, with its name below the enclosing folders.
    Content(String),
    Folder,
    /// A file that Finder or Explorer adds without being asked.
    Metadata,
    /// A path that is malformed, leaves the folder, or could displace a file to verify.
    Unsafe,
}

/// Returns the role of each path, in the same order.
pub(super) fn assign_roles(paths: &[&[u8]]) -> Vec<Role> {
    // Windows PowerShell writes backslashes. Readers disagree about a zip that mixes the two.
    let separator = if paths.iter().any(|path| path.contains(&b'/')) { b'/' } else { b'\\' };
    let mut paths: Vec<Vec<&[u8]>> =
        paths.iter().map(|path| path.split(|byte| *byte == separator).collect()).collect();

    // The `tar` of Windows and macOS starts every path with `./`.
    if paths.iter().all(|parts| matches!(parts.as_slice(), [b".", _, ..])) {
        for first in paths.iter_mut().filter_map(|parts| parts.first_mut()) {
            *first = b"current";
        }
    }

    let content: Vec<&[&[u8]]> =
        paths.iter().map(Vec::as_slice).filter(|parts| find_other_role(parts).is_none()).collect();
    let depth = count_enclosing_folders(&content);
    let to_content = |parts: &[&[u8]]| {
        let name = parts.get(depth..).unwrap_or_default().join(&b'/');
        Role::Content(String::from_utf8_lossy(&name).into_owned())
    };
    let displaces_content = |parts: &[&[u8]]| {
        content.iter().any(|file| uses_as_folder(parts, file) || uses_as_folder(file, parts))
    };

    paths
        .iter()
        .map(|parts| match find_other_role(parts) {
            None => to_content(parts),
            Some(_) if displaces_content(parts) => Role::Unsafe,
            Some(role) => role,
        })
        .collect()
}

/// Returns whether `path` has a folder with the name and depth of `file`, in which case an unzip
/// program may create only one of them. Their parents are not compared, because file systems
/// disagree about which non-ASCII names are equal.
fn uses_as_folder(path: &[&[u8]], file: &[&[u8]]) -> bool {
    let Some((name, parents)) = file.split_last() else { return false };
    let Some([folder, _, ..]) = path.get(parents.len()..) else { return false };

    trim_name(folder).eq_ignore_ascii_case(trim_name(name))
}

/// Drops the dots and spaces at the end of a name, as Windows does.
const fn trim_name(mut name: &[u8]) -> &[u8] {
    while let [rest @ .., b'.' | b' '] = name {
        name = rest;
    }
    name
}

/// Returns `None` for a file that has to be verified.
fn find_other_role(parts: &[&[u8]]) -> Option<Role> {
    match parts {
        [folders @ .., _] if folders.iter().any(|part| is_unsafe(part)) => Some(Role::Unsafe),
        [_, .., b""] => Some(Role::Folder),
        [.., name] if is_unsafe(name) => Some(Role::Unsafe),
        [.., b".DS_Store" | b"Thumbs.db" | b"desktop.ini" | [b'.', b'_', ..]] => {
            Some(Role::Metadata)
        }
        _ => None,
    }
}

fn is_unsafe(part: &[u8]) -> bool {
    trim_name(part).is_empty()
        || part.iter().any(|byte| matches!(byte, b'\\' | b':') || byte.is_ascii_control())
}

fn count_enclosing_folders(paths: &[&[&[u8]]]) -> usize {
    let Some(first) = paths.first() else { return 0 };
    let encloses_all = |depth: &usize| {
        paths.iter().all(|parts| parts.len() > *depth && parts.get(..*depth) == first.get(..*depth))
    };
    (1..=MAX_ENCLOSING_FOLDERS).take_while(encloses_all).count()
}
