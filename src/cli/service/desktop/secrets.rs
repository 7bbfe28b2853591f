//! Protects the secrets file, without which neither the data nor any backup can be opened.

use std::fs;
use std::io;

use yepiao_flows::base::secrets::Secrets;
use yepiao_flows::base::vault::Vault;
use yepiao_flows::upkeep::keys::{self, KeyVerdict};

use super::Desktop;
use super::data_folder::DataFolder;
use super::recovery::{self, LockedSecrets};
use crate::cli::files;
use crate::cli::prelude::*;
use crate::cli::service::Explain as _;
use crate::cli::service::backup::hash_file;
use crate::cli::service::secrets::write_private;

/// How the extension of a replaced secrets file begins.
const REPLACED: &str = "replaced-";

/// The contents of a secrets file.
pub(super) type SecretsText = Zeroizing<String>;

/// Gives restored data the best secrets that can be found, preferring those beside its backup. If
/// none opens it, returns the encrypted ones that the user could still unlock.
pub(super) fn copy_for_restore(
    desktop: &Desktop,
    source: &DataFolder,
    restored: &DataFolder,
) -> Result<Vec<LockedSecrets>, CommandError> {
    let mut folders = desktop.all_data_folders()?;
    folders.sort_by_key(|data| data.0 != source.0);

    let candidates = folders.iter().flat_map(|data| read_folder(desktop, data)).collect();
    if install_best(desktop, restored, candidates)? {
        return Ok(Vec::new());
    }

    let codes = recovery::list_known_codes(desktop);
    let mut locked: Vec<LockedSecrets> = folders.iter().map(LockedSecrets::read).collect();
    locked.retain(|secrets| secrets.needs_another_code(&codes));
    if locked.is_empty() { Err(unusable(desktop.lang)) } else { Ok(locked) }
}

/// Gives restored data the best of the candidates. Returns false if none opens it.
pub(super) fn install_best(
    desktop: &Desktop,
    restored: &DataFolder,
    candidates: Vec<SecretsText>,
) -> Result<bool, CommandError> {
    let Some(text) = choose_best(desktop, restored, candidates) else { return Ok(false) };

    desktop.home.check(replace(&restored.secrets(), &text))?;
    Ok(true)
}

/// Keeps a copy of the secrets with which the service has started, unless the last copy is better.
pub(super) fn save_spare(desktop: &Desktop, data: &DataFolder) -> io::Result<()> {
    let local = read_all(desktop, [data.secrets(), data.spare_secrets()]);

    match choose_best(desktop, data, local) {
        Some(text) => replace(&data.spare_secrets(), &text).map(drop),
        None => Ok(()),
    }
}

/// If only the secrets are lost or damaged, puts back a copy, so that no work is lost. Returns
/// whether it did.
pub(super) fn recover(
    desktop: &Desktop,
    running: Option<&SecretsText>,
) -> Result<bool, CommandError> {
    let data = desktop.home.current()?;
    let Some(text) = find_best(desktop, &data, running) else {
        return Ok(false);
    };

    repair(desktop, &data, &text)
}

/// Whether some copy of the secrets opens more of the data than those of the running service.
pub(super) fn has_better_copy(
    desktop: &Desktop,
    running: &SecretsText,
) -> Result<bool, CommandError> {
    let data = desktop.home.current()?;
    Ok(find_best(desktop, &data, Some(running)).is_some_and(|text| text != *running))
}

/// Returns secrets that will open a backup. `running` are those of the service.
pub(super) fn prepare_backup(
    desktop: &Desktop,
    data: &DataFolder,
    running: &SecretsText,
) -> Result<SecretsText, CommandError> {
    let text = find_best(desktop, data, Some(running)).ok_or_else(|| unusable(desktop.lang))?;

    desktop.home.check(replace(&data.spare_secrets(), &text))?;
    repair(desktop, data, &text)?;
    Ok(text)
}

/// Puts `text` into the secrets file. If that changes it, tells the user and returns true.
fn repair(desktop: &Desktop, data: &DataFolder, text: &str) -> Result<bool, CommandError> {
    let has_changed = desktop.home.check(replace(&data.secrets(), text))?;
    if has_changed {
        desktop.dialogue.say([
            "这台电脑上的密钥文件丢了或者被改过，已经修好。办过的事都在。",
            "The secrets file on this computer was missing or altered, and has been repaired. No \
             work was lost.",
        ]);
    }

    Ok(has_changed)
}

/// The name under which a secrets file is kept when a different one takes its place.
fn name_replaced(path: &Path) -> io::Result<PathBuf> {
    let digest = hash_file(path)?;

    Ok(path.with_extension(format!("{REPLACED}{digest:.8}")))
}

/// Chooses among the running service's secrets, their file, its spare, and those on every stick.
/// The first win a tie, because damage to a signing key does not show in the data.
fn find_best(
    desktop: &Desktop,
    data: &DataFolder,
    running: Option<&SecretsText>,
) -> Option<SecretsText> {
    let mut copies: Vec<SecretsText> = running.cloned().into_iter().collect();
    copies.extend(read_all(desktop, [data.secrets(), data.spare_secrets()]));
    for folder in desktop.drives.data_folders() {
        copies.extend(read_folder(desktop, &folder));
    }
    choose_best(desktop, data, copies)
}

/// Reads all secrets in a folder that this computer can open without asking, current ones first.
pub(super) fn read_folder(desktop: &Desktop, data: &DataFolder) -> Vec<SecretsText> {
    let locked = LockedSecrets::read(data);
    let codes = recovery::list_known_codes(desktop);

    let unlocked = codes.iter().flat_map(|code| locked.open(code));
    unlocked.chain(read_all(desktop, list_files(data))).collect()
}

/// Lists a folder's unencrypted secrets file, its spare, and then the files that they replaced.
pub(super) fn list_files(data: &DataFolder) -> Vec<PathBuf> {
    let is_replaced = |path: &PathBuf| {
        path.extension().is_some_and(|end| end.to_string_lossy().starts_with(REPLACED))
    };
    let entries = fs::read_dir(&data.0).into_iter().flatten().flatten();
    let replaced = entries.map(|entry| entry.path()).filter(is_replaced);

    [data.secrets(), data.spare_secrets()].into_iter().chain(replaced).collect()
}

fn read_all(desktop: &Desktop, paths: impl IntoIterator<Item = PathBuf>) -> Vec<SecretsText> {
    paths.into_iter().filter_map(|path| files::read_text(&path, desktop.lang).ok()).collect()
}

/// Returns the first of the candidates that open the most data.
fn choose_best(
    desktop: &Desktop,
    data: &DataFolder,
    candidates: Vec<SecretsText>,
) -> Option<SecretsText> {
    let mut usable = Vec::new();
    for text in candidates {
        match count_faulty_keys(data, &text, desktop.lang) {
            // Checking the secrets of other data would decrypt samples for nothing.
            Ok(0) => return Some(text),
            Ok(count) => usable.push((count, text)),
            Err(_) => {}
        }
    }

    usable.into_iter().min_by_key(|(count, _)| *count).map(|(_, text)| text)
}

fn count_faulty_keys(data: &DataFolder, text: &str, lang: Language) -> Result<usize, CommandError> {
    let vault = Secrets::read(text).ok().and_then(|secrets| Vault::new(&secrets).ok());
    let vault = vault.ok_or_else(|| unusable(lang))?;

    match keys::check_at_start(&mut data.connect(lang)?, &vault).explain(lang)? {
        KeyVerdict::Usable(faults) => Ok(faults.len()),
        KeyVerdict::Foreign(_) => Err(unusable(lang)),
    }
}

fn unusable(lang: Language) -> CommandError {
    let message = lang.pick(
        "密钥文件损坏了，或者不是这份数据的",
        "the secrets file is damaged, or belongs to other data",
    );
    CommandError::new(message)
}

/// Writes a secrets file, and keeps what it held before. Returns whether anything changed.
fn replace(path: &Path, text: &str) -> io::Result<bool> {
    // The file is read as `text` was, which ignores its encoding and any outer white space.
    if files::read_text(path, Language::English).is_ok_and(|existing| *existing == text) {
        return Ok(false);
    }

    match fs::metadata(path) {
        Ok(file) if file.len() == 0 => fs::remove_file(path)?,
        Ok(_) => fs::rename(path, name_replaced(path)?)?,
        Err(error) if error.kind() == io::ErrorKind::NotFound => {}
        Err(error) => return Err(error),
    }
    write_private(path, text.as_bytes())?;
    Ok(true)
}
