//! Lets `yepiao serve` start in an empty folder. If no secrets are configured, they are kept beside
//! the SQLite database and created together with it.

use std::fs::File;

use yepiao_platform::files::{lock_folder, sync_folder};
use yepiao_store as store;

use crate::cli::files::{cannot_write, folder_of};
use crate::cli::prelude::*;
use crate::cli::service::{options, secrets, serve};

/// `.gitignore` and `.dockerignore` must match this name.
const SECRETS_FILE_NAME: &str = "secrets.toml";

/// The absolute path of the database, if it is a SQLite file.
pub(super) fn database_file(matches: &ArgMatches) -> Option<PathBuf> {
    let path = store::sqlite_path(options::database(matches))?;
    if path == ":memory:" || path.starts_with("file:") {
        return None;
    }

    std::path::absolute(path).ok()
}

/// The default path of the secrets file, or `None` if the operator has configured secrets.
pub(super) fn default_secrets_file(matches: &ArgMatches) -> Option<PathBuf> {
    if matches.contains_id("secrets-file") || std::env::var_os("YEPIAO_SECRETS").is_some() {
        return None;
    }

    Some(database_file(matches)?.with_file_name(SECRETS_FILE_NAME))
}

/// Creates the secrets and an empty database, if neither a database nor configured secrets exist.
///
/// Returns a lock on their folder. Hold it until the database is open, because SQLite fails when
/// two processes initialise one file.
pub(super) fn prepare(matches: &ArgMatches, lang: Language) -> Result<Option<File>, CommandError> {
    let Some((database, secrets)) = database_file(matches).zip(default_secrets_file(matches))
    else {
        return Ok(None);
    };

    let folder = folder_of(&database);
    let write_error = |error: std::io::Error| cannot_write(folder, &error, lang);
    let lock = lock_folder(folder).map_err(write_error)?;

    // A journal without its database, or a link to an unmounted disk, also means that data exists.
    options::check_sqlite_url(options::database(matches), false, lang)?;
    if database.symlink_metadata().is_ok() {
        return Ok(Some(lock));
    }

    if !secrets.exists() {
        check_outside_backups(folder, matches, lang)?;
        secrets::write_private(&secrets, secrets::generate(false, lang)?.as_bytes())
            .map_err(write_error)?;
        // Sync the folder first, so that a power cut cannot leave a database without its secrets.
        sync_folder(folder).map_err(write_error)?;
        serve::tell_operator(&describe_new_secrets(&secrets, lang), matches);
    }

    // Validate the secrets first, because new ones cannot be generated once the database exists.
    options::read_secrets(matches, lang)?;

    // SQLite keeps the file's permissions, and its journal gets them too.
    secrets::write_private(&database, std::io::empty()).map_err(write_error)?;
    let heading = lang.pick("已新建数据库：", "Created a new database: ");
    serve::tell_operator(&format!("{heading}{}", shown(&database)), matches);

    Ok(Some(lock))
}

/// Anyone who has both a backup and the secrets can read the owners' personal data.
fn check_outside_backups(
    folder: &Path,
    matches: &ArgMatches,
    lang: Language,
) -> Result<(), CommandError> {
    if let Some(backups) = matches.get_one::<String>("backup-dir")
        && let Ok(backups) = Path::new(backups).canonicalize()
        && folder.canonicalize().is_ok_and(|folder| folder.starts_with(backups))
    {
        let message = lang.pick(
            "密钥文件要放在数据库旁边，但不能在备份文件夹里。请给 --backup-dir 另选一个文件夹",
            "the secrets would be created inside the backup folder. Choose another --backup-dir",
        );
        return Err(CommandError::new(message));
    }

    Ok(())
}

fn describe_new_secrets(path: &Path, lang: Language) -> String {
    let path = shown(path);

    lang.select([
        format!(
            "已新建密钥文件：{path}\n\
             请现在就把它另存一份，不要和备份放在一起。没有它，数据库和备份都打不开。"
        ),
        format!(
            "Created new secrets: {path}\n\
             Keep a copy away from your backups. You cannot read your data without it."
        ),
    ])
}
