//! Privacy through access control lists (ACLs). A new file inherits its folder's ACL, which usually
//! admits every user unless the folder is in a user's profile.

use std::fs::File;
use std::io;
use std::os::windows::fs::OpenOptionsExt as _;
use std::path::Path;

use tempfile::{Builder, NamedTempFile, TempDir};
use windows_permissions::constants::{AceType, SeObjectType, SecurityInformation};
use windows_permissions::utilities::current_process_sid;
use windows_permissions::{LocalBox, SecurityDescriptor, wrappers};
use winsafe::co;

use super::disk::{find_root, is_system_drive, lacks_permissions};
use super::usb::is_usb_drive;
use crate::shell;

/// The rights `READ_CONTROL` and `WRITE_DAC`.
const EDIT_ACL: u32 = 0x6_0000;
const EVERYONE: &str = "S-1-1-0";
/// SYSTEM and Administrators, who can take over any file, and two aliases of the file's owner.
const TRUSTED_ACCOUNTS: [&str; 4] = ["S-1-5-18", "S-1-5-32-544", "S-1-3-0", "S-1-3-4"];
/// Entries for sandboxed apps never give an app more access than its user has.
const APP_PREFIX: &str = "S-1-15-";

pub(crate) fn temp_file_in(folder: &Path, prefix: &str) -> io::Result<NamedTempFile> {
    // Access is checked when a file is opened, so nobody else may open it until its ACL is set.
    let create =
        |path: &Path| File::options().write(true).create_new(true).share_mode(0).open(path);
    let (unshared, path) = Builder::new().prefix(prefix).make_in(folder, create)?.into_parts();
    let restricted = restrict(&path);
    drop(unshared);
    restricted?;

    let file = File::options().read(true).write(true).open(&path)?;
    Ok(NamedTempFile::from_parts(file, path))
}

pub(crate) fn temp_folder_in(folder: &Path, prefix: &str) -> io::Result<TempDir> {
    let created = Builder::new().prefix(prefix).tempdir_in(folder)?;
    restrict(created.path())?;
    Ok(created)
}

pub(crate) fn is_on_windows_stick(path: &Path) -> bool {
    let Some(root) = find_root(path) else { return false };

    match winsafe::GetDriveType(Some(&root)) {
        co::DRIVE::REMOVABLE => true,
        // Asking about USB is slow, and the system's own drive never goes to another computer.
        co::DRIVE::FIXED => !is_system_drive(&root) && is_usb_drive(&root),
        _ => false,
    }
}

pub(crate) fn restrict(path: &Path) -> io::Result<()> {
    // As in a user's profile, the user, SYSTEM and Administrators get full access.
    let user = current_process_sid()?.to_string();

    match grant_only(path, &[&user, "SY", "BA"]) {
        // A trustee must be able to keep an encrypted key on a USB stick.
        Err(_) if lacks_permissions(path) => Ok(()),
        result => result,
    }
}

pub(crate) fn others_have_access(path: &Path) -> io::Result<bool> {
    Ok(!list_other_accounts(path)?.is_empty())
}

pub(crate) fn restrict_command(path: &Path) -> String {
    let file = shell::quote(&path.to_string_lossy());
    let user = std::env::var("USERNAME").unwrap_or_default();
    let user = current_process_sid().map_or(user, |sid| format!("*{sid}"));

    let mut command = format!("icacls {file} /inheritance:r /grant:r {user}:F");
    for account in list_other_accounts(path).unwrap_or_default() {
        command.push_str(&format!(" /remove:g *{account}"));
    }
    command
}

/// Replaces the ACL, and stops inheriting from the parent. A folder passes its ACL to its contents.
fn grant_only(path: &Path, accounts: &[&str]) -> io::Result<()> {
    let inheritance = if path.is_dir() { "OICI" } else { "" };
    let entries: Vec<String> =
        accounts.iter().map(|account| format!("(A;{inheritance};FA;;;{account})")).collect();
    let descriptor: LocalBox<SecurityDescriptor> = format!("D:P{}", entries.concat()).parse()?;

    wrappers::SetNamedSecurityInfo(
        path,
        SeObjectType::SE_FILE_OBJECT,
        SecurityInformation::Dacl | SecurityInformation::ProtectedDacl,
        None,
        None,
        descriptor.dacl(),
        None,
    )?;

    if others_have_access(path)? {
        overwrite_acl(path, &descriptor)?;
    }
    Ok(())
}

/// Wine ignores `ProtectedDacl` for files, and adds the parent's entries again. Setting the ACL of
/// the kernel object avoids that, but would not update a folder's existing contents.
fn overwrite_acl(path: &Path, descriptor: &SecurityDescriptor) -> io::Result<()> {
    let mut handle = File::options()
        .access_mode(EDIT_ACL)
        .custom_flags(co::FILE_FLAG::BACKUP_SEMANTICS.raw())
        .open(path)?;

    wrappers::SetSecurityInfo(
        &mut handle,
        SeObjectType::SE_KERNEL_OBJECT,
        SecurityInformation::Dacl | SecurityInformation::ProtectedDacl,
        None,
        None,
        descriptor.dacl(),
        None,
    )
}

/// The security identifiers of the other users and groups that have any access.
fn list_other_accounts(path: &Path) -> io::Result<Vec<String>> {
    let descriptor = wrappers::GetNamedSecurityInfo(
        path,
        SeObjectType::SE_FILE_OBJECT,
        SecurityInformation::Dacl,
    );
    let mut accounts = match descriptor {
        Ok(descriptor) => list_allowed_accounts(&descriptor)?,
        Err(_) if path.exists() && lacks_permissions(path) => vec![EVERYONE.to_owned()],
        Err(error) => return Err(error),
    };

    let user = current_process_sid()?.to_string();
    accounts.retain(|account| {
        *account != user
            && !TRUSTED_ACCOUNTS.contains(&account.as_str())
            && !account.starts_with(APP_PREFIX)
    });
    Ok(accounts)
}

fn list_allowed_accounts(descriptor: &SecurityDescriptor) -> io::Result<Vec<String>> {
    // A null ACL admits everyone. `dacl` would panic on it, so look for entries in the SDDL first.
    let sddl = wrappers::ConvertSecurityDescriptorToStringSecurityDescriptor(
        descriptor,
        SecurityInformation::Dacl,
    )?;
    let has_entries = sddl.to_string_lossy().contains('(');
    let Some(acl) = has_entries.then(|| descriptor.dacl()).flatten() else {
        return Ok(vec![EVERYONE.to_owned()]);
    };

    let accounts = (0..acl.len())
        .filter_map(|index| acl.get_ace(index))
        .filter(|entry| entry.ace_type() != AceType::ACCESS_DENIED_ACE_TYPE)
        .map(|entry| entry.sid().map_or_else(|| EVERYONE.to_owned(), ToString::to_string));
    Ok(accounts.collect())
}

#[cfg(test)]
pub(crate) fn share(path: &Path) -> io::Result<()> {
    grant_only(path, &[EVERYONE])
}
