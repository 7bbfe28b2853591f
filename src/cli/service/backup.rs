//! `yepiao backup FILE`: copies a SQLite database while it is in use, and checks the copy.
//! `--rotate` is in [`rotate`].

use std::io;
use std::time::Duration;

use tempfile::NamedTempFile;
use yepiao_flows::accounts::audit::{self, ChainStatus};
use yepiao_flows::upkeep::moving;
use yepiao_platform::files::{persist_new, sync_folder};
use yepiao_server::describe_space_shortage;
use yepiao_store::base::identity;
use yepiao_store::{self as store, BackupError, Connection, TimeDelta, Timestamp};

use super::{Explain as _, options, rotate};
use crate::cli::args::path_argument;
use crate::cli::files::{self, cannot_read, cannot_write, folder_of};
use crate::cli::prelude::*;
use crate::cli::unix_seconds;

/// The name prefix of the temporary files and folders that backups and restores create.
pub(super) const UNFINISHED_PREFIX: &str = ".yepiao-unfinished-";
/// An unfinished file that has not changed for this long was left behind by a killed process.
const ABANDONED_AFTER: Duration = Duration::from_secs(12 * 3600);

pub(super) const INSTALL_POSTGRES_TOOLS: Text = [
    "请安装 pg_dump 和 pg_restore（postgresql-client），版本不能比数据库旧",
    "install pg_dump and pg_restore (postgresql-client), no older than the server",
];

pub(super) fn command(lang: Language) -> Command {
    options::with_database(Command::new("backup"), lang)
        .about(lang.pick(
            "备份数据库，并检查备份完好；服务可以照常运行",
            "back up the database, even while the service runs",
        ))
        .arg(
            path_argument("file", "FILE")
                .required_unless_present("rotate")
                .help(lang.pick("新的备份文件（SQLite）", "the backup file to create (SQLite)")),
        )
        .arg(flag("rotate").conflicts_with("file").help(lang.pick(
            "备份到备份文件夹，成功以后删除最旧的；SQLite 和 PostgreSQL 都可以",
            "back up to the backup folder, then delete the oldest backups; for SQLite and PostgreSQL",
        )))
        .arg(options::backup_dir_arg(lang))
        .args(super::simulation::clock_and_secrets_args(lang))
        .arg(option("backup-keep", "N").env("YEPIAO_BACKUP_KEEP").help(lang.pick(
            "--rotate 保留几份备份；不写就是 14",
            "how many backups --rotate keeps (default: 14)",
        )))
}

/// Converts a backup error into a message in the user's language.
fn describe_backup_error(path: &Path, copy: &BackupError, lang: Language) -> CommandError {
    let what = match copy {
        BackupError::Postgres => {
            let advice = lang.pick(
                "PostgreSQL 请用 yepiao backup --rotate 或 pg_dump --format=custom 备份",
                "for PostgreSQL, use yepiao backup --rotate, or pg_dump --format=custom",
            );
            return CommandError::at(path, advice);
        }
        BackupError::Damaged(_) => lang.pick("备份已损坏", "the backup is damaged"),
        BackupError::Store(_) => lang.pick("数据库不能用", "database"),
    };
    CommandError(format!("{}: {what}: {copy}", shown(path)))
}

/// The current time, rounded down to a second.
pub(super) fn read_clock(lang: Language) -> Result<Timestamp, CommandError> {
    if let Some(now) = super::simulation::command_time() {
        return Ok(now.round_down(TimeDelta::seconds(1)));
    }

    read_system_clock(lang)
}

/// Like [`read_clock`], but ignores a simulation's clock.
pub(super) fn read_system_clock(lang: Language) -> Result<Timestamp, CommandError> {
    let seconds = i64::try_from(unix_seconds(lang)?).unwrap_or(0);
    Ok(Timestamp::EPOCH + TimeDelta::seconds(seconds))
}

/// Connects to a database without creating it.
pub(super) fn connect(url: &str, lang: Language) -> Result<Connection, CommandError> {
    options::check_sqlite_url(url, true, lang)?;

    Connection::open(url).explain(lang)
}

/// Deletes what interrupted backups and restores have left behind. Errors are ignored, because they
/// must not prevent the next attempt.
pub(super) fn remove_abandoned_files(folder: &Path) {
    for entry in std::fs::read_dir(folder).into_iter().flatten().flatten() {
        let age = || entry.metadata().ok()?.modified().ok()?.elapsed().ok();
        if entry.file_name().to_string_lossy().starts_with(UNFINISHED_PREFIX)
            && age().is_some_and(|age| age > ABANDONED_AFTER)
        {
            let path = entry.path();
            drop(std::fs::remove_file(&path).or_else(|_| std::fs::remove_dir_all(&path)));
        }
    }
}

/// Fails if the backup would not fit into the folder of `path`.
pub(super) fn check_free_space(
    connection: &mut Connection,
    url: &str,
    path: &Path,
    lang: Language,
) -> Result<(), CommandError> {
    let folder = folder_of(path);
    let Some(words) = describe_space_shortage(connection, url, folder) else { return Ok(()) };
    let what = lang.pick("没有备份，也没有删除", "nothing was written or deleted");
    Err(CommandError(format!("{}: {what}: {}", shown(folder), lang.select(words))))
}

/// Creates an empty temporary file in the folder of `path`.
///
/// On Unix, only the current user can read it. On Windows it inherits the folder's permissions, so
/// that another computer can read a backup on a USB drive.
pub(super) fn create_temp_file_beside(
    path: &Path,
    lang: Language,
) -> Result<NamedTempFile, CommandError> {
    let file = tempfile::Builder::new().prefix(UNFINISHED_PREFIX).tempfile_in(folder_of(path));

    file.map_err(|error| cannot_write(path, &error, lang))
}

/// Syncs a temporary file to disk and renames it to `path`. Fails if `path` exists.
pub(super) fn sync_and_rename(
    file: NamedTempFile,
    path: &Path,
    lang: Language,
) -> Result<(), CommandError> {
    let persist_result = file.as_file().sync_all().and_then(|()| persist_new(file, path));
    persist_result.map_err(|error| cannot_write(path, &error, lang))?;

    // The new name must be on disk before older data is deleted. Errors are ignored, because some
    // file systems cannot sync a folder.
    drop(sync_folder(folder_of(path)));
    Ok(())
}

/// Verifies the audit log in a database. `path` is used only in error messages.
pub(super) fn verify_audit_log(
    path: &Path,
    copy: &mut Connection,
    lang: Language,
) -> Result<Vec<ChainStatus>, CommandError> {
    let chains =
        audit::verify(copy).map_err(|error| describe_backup_error(path, &error.into(), lang))?;
    let Some((chain, why)) = chains.iter().find_map(|chain| Some((chain, chain.fault?))) else {
        return Ok(chains);
    };

    let what = lang.pick("操作记录断了", "the audit log is broken");
    Err(CommandError::at(path, format!("{what}: {} {}: {why}", chain.id, chain.valid_entry_count)))
}

/// Copies a SQLite database to `file` and verifies the copy. `path` is the backup's final name, for
/// error messages.
pub(super) fn copy_sqlite(
    connection: &mut Connection,
    file: &NamedTempFile,
    path: &Path,
    lang: Language,
) -> Result<Vec<ChainStatus>, CommandError> {
    store::copy_to(connection, file.path())
        .map_err(|fault| describe_backup_error(path, &fault, lang))?;
    let mut copy = store::open_and_verify_backup(file.path())
        .map_err(|fault| describe_backup_error(path, &fault, lang))?;
    let chains = verify_audit_log(path, &mut copy, lang)?;

    // Mark the copy, so that a service started on it without `yepiao restore` does not reuse log
    // indexes.
    identity::mark_as_backup(&mut copy)
        .map_err(|error| describe_backup_error(path, &error.into(), lang))?;
    Ok(chains)
}

/// The SHA-256 of a file, in hexadecimal.
pub(super) fn hash_file(path: &Path) -> io::Result<String> {
    Ok(files::digest(std::fs::File::open(path)?)?.to_string())
}

/// Renames a verified backup to `path`. Returns a report with the path, the file's SHA-256 and the
/// head of each audit chain.
pub(super) fn save_and_report(
    file: NamedTempFile,
    path: &Path,
    chains: &[ChainStatus],
    lang: Language,
) -> Result<String, CommandError> {
    let digest = hash_file(file.path()).map_err(|error| cannot_read(path, &error, lang))?;
    sync_and_rename(file, path, lang)?;

    let mut text = format!("{}\nSHA-256 {digest}\n", shown(path));
    for chain in chains {
        let what = lang.pick("操作记录", "audit log");
        text.push_str(&format!(
            "{what} {}: {} {}\n",
            chain.id, chain.valid_entry_count, chain.head_digest
        ));
    }
    Ok(text)
}

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    super::simulation::adopt_time(matches, lang)?;

    let Some(path) = matches.get_one::<PathBuf>("file") else { return rotate::run(matches, lang) };

    print(&back_up_sqlite(options::database(matches), path, lang)?, lang)?;
    Ok(Exit::Good)
}

/// Writes a verified backup of a SQLite database to a new file, and returns a report.
pub(in crate::cli) fn back_up_sqlite(
    url: &str,
    path: &Path,
    lang: Language,
) -> Result<String, CommandError> {
    let mut connection = connect(url, lang)?;
    // Only warn, because a manual backup deletes no older ones, and the operator may want a copy of
    // an abandoned database.
    if let Ok(Some(advice)) = moving::find_startup_blocker(&mut connection) {
        print_error(&format!("{}{}", lang.pick("注意：", "warning: "), lang.select(advice)));
    }

    if store::sqlite_path(url).is_some() {
        check_free_space(&mut connection, url, path, lang)?;
    }

    let file = create_temp_file_beside(path, lang)?;
    let chains = copy_sqlite(&mut connection, &file, path, lang)?;
    save_and_report(file, path, &chains, lang)
}
