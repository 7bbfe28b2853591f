//! `yepiao backup --rotate`: makes a checked backup in the backup folder, then deletes the oldest
//! ones.

use std::io;

use yepiao_flows::upkeep::moving;
use yepiao_server::BackupFolder;
use yepiao_store::upkeep::contents::{self, Contents};
use yepiao_store::{self as store, Connection, DumpError, TimeDelta, Timestamp};

use crate::cli::files::fault;
use crate::cli::prelude::*;
use crate::cli::service::{Explain as _, backup, options, restore};

const DEFAULT_KEEP_COUNT: usize = 14;

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, CommandError> {
    let Some(folder) = options::backup_folder(matches) else {
        let text = lang.pick(
            "没有备份文件夹：请用 --backup-dir 或 YEPIAO_BACKUP_DIR 指定。用 yepiao setup 设置过的，请运行 sudo yepiaoctl backup --rotate",
            "there is no backup folder: set one with --backup-dir or YEPIAO_BACKUP_DIR. If you \
             used yepiao setup, run sudo yepiaoctl backup --rotate",
        );
        return Err(CommandError::new(text));
    };

    let keep = parse_keep_count(matches, lang)?;
    print(&back_up(options::database(matches), &folder, keep, lang)?.report, lang)?;
    Ok(Exit::Good)
}

/// A new backup.
pub(in crate::cli) struct Rotation {
    pub(in crate::cli) path: PathBuf,
    /// What the command prints.
    pub(in crate::cli) report: String,
}

/// Makes a backup, and deletes all but the newest `keep`.
pub(in crate::cli) fn back_up(
    url: &str,
    folder: &BackupFolder,
    keep: usize,
    lang: Language,
) -> Result<Rotation, CommandError> {
    let folder_error = |error: io::Error| describe_folder_error(folder, &error, lang);
    let mut connection = backup::connect(url, lang)?;
    let contents =
        check_database(&mut connection, folder, lang).map_err(|CommandError(cause)| {
            let heading = lang.pick("没有备份，也没有删除", "nothing was backed up or deleted");
            CommandError(format!("{heading}: {cause}"))
        })?;

    let is_sqlite = store::sqlite_path(url).is_some();
    let now = backup::read_clock(lang)?;
    let Plan { path, outdated } =
        plan(folder, &contents, is_sqlite, keep, now).map_err(folder_error)?;

    backup::remove_abandoned_files(folder.path());
    backup::check_free_space(&mut connection, url, &path, lang)?;
    let file = backup::create_temp_file_beside(&path, lang)?;
    let chains = if is_sqlite {
        backup::copy_sqlite(&mut connection, &file, &path, lang)?
    } else {
        // A dump cannot be queried without restoring it, so verify the audit log in the live
        // database instead.
        let chains = backup::verify_audit_log(&path, &mut connection, lang)?;
        store::dump_to(url, file.path())
            .map_err(|fault| describe_dump_error(&path, &fault, lang))?;
        chains
    };

    let report = backup::save_and_report(file, &path, &chains, lang)?;
    Ok(Rotation { path, report: report + &delete_backups(&outdated, lang)? })
}

/// Checks that a backup of this database may take the place of those in the folder.
fn check_database(
    connection: &mut Connection,
    folder: &BackupFolder,
    lang: Language,
) -> Result<Contents, CommandError> {
    restore::check_complete(connection, lang)?;

    // After `yepiao move`, the old database has the same ID as the new one, so its backups would be
    // mistaken for current ones.
    if let Some(advice) = moving::find_startup_blocker(connection).explain(lang)? {
        return Err(CommandError::new(lang.select(advice)));
    }

    let contents = contents::read(connection).explain(lang)?;
    claim_folder(folder, &contents, lang)?;
    Ok(contents)
}

/// Records that the folder belongs to this database. Fails if it has backups of another one. An
/// unused database claims nothing, because it may only be waiting for a restore.
pub(super) fn claim_folder(
    folder: &BackupFolder,
    database: &Contents,
    lang: Language,
) -> Result<(), CommandError> {
    let folder_error = |error: io::Error| describe_folder_error(folder, &error, lang);
    let id = database.database_id.as_deref();
    let mut is_foreign = folder.has_foreign_backups(id).map_err(folder_error)?;

    // If backups were copied to a new machine, the recorded ID is missing or names that machine's
    // first database. Reading a backup is slow, so we do it only when this may have happened.
    let is_recorded = folder.read_database_id().map_err(folder_error)?.as_deref() == id;
    if !database.is_unused()
        && (!is_recorded || database.communities.is_empty())
        && let Ok((_, newest)) = restore::find_newest(folder.path(), lang)
    {
        is_foreign = newest.database_id != database.database_id;
        // This lets the health checks report the conflict too.
        folder.save_database_id(newest.database_id.as_deref()).map_err(folder_error)?;
    }

    if is_foreign {
        let what = lang.pick(
            "这里的备份是另一个数据库的。原来的数据库丢了的话，请从备份恢复；确实要从头开始，请先把这些备份移到别处",
            "the backups here belong to another database. If that one was lost, restore it; to \
             start over, move these backups away first",
        );
        return Err(CommandError::at(folder.path(), what));
    }

    if database.is_unused() { Ok(()) } else { folder.save_database_id(id).map_err(folder_error) }
}

/// The name of a new backup, and the backups to delete once it has been verified.
struct Plan {
    path: PathBuf,
    outdated: Vec<PathBuf>,
}

fn plan(
    folder: &BackupFolder,
    database: &Contents,
    is_sqlite: bool,
    keep: usize,
    now: Timestamp,
) -> io::Result<Plan> {
    let mut outdated: Vec<PathBuf> =
        folder.list_unused()?.into_iter().map(|old| old.path).collect();
    if database.is_unused() {
        return Ok(Plan { path: folder.unused_path(now, is_sqlite), outdated });
    }

    // Backups dated in the future were made while the clock was wrong. They are neither counted nor
    // deleted.
    let mut backups = folder.list_backups()?;
    backups.retain(|backup| backup.made_at < now + TimeDelta::minutes(1));

    // Two backups made in the same second must still get different names that sort in order.
    let made_at =
        backups.last().map_or(now, |newest| now.max(newest.made_at + TimeDelta::seconds(1)));
    outdated.extend(backups.into_iter().rev().skip(keep.saturating_sub(1)).map(|old| old.path));

    Ok(Plan { path: folder.backup_path(made_at, is_sqlite), outdated })
}

/// Deletes old backups, and returns a line for each.
fn delete_backups(paths: &[PathBuf], lang: Language) -> Result<String, CommandError> {
    let heading = lang.pick("已删除旧备份", "deleted");
    let mut report = String::new();
    for path in paths {
        match std::fs::remove_file(path) {
            Ok(()) => report.push_str(&format!("{heading}: {}\n", shown(path))),
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => {
                let what = lang.pick(
                    "新的备份已经做好，但这份旧的删不掉",
                    "the backup succeeded, but this old backup cannot be deleted",
                );
                return Err(fault(path, what, &error, lang));
            }
        }
    }

    Ok(report)
}

/// The number of backups to keep.
fn parse_keep_count(matches: &ArgMatches, lang: Language) -> Result<usize, CommandError> {
    let Some(text) = options::non_empty(matches, "backup-keep") else {
        return Ok(DEFAULT_KEEP_COUNT);
    };
    text.parse().ok().filter(|keep| *keep > 0).ok_or_else(|| {
        let what = lang
            .pick("请写保留的份数，至少是 1", "the number of backups to keep must be at least 1");
        CommandError(format!("--backup-keep (YEPIAO_BACKUP_KEEP): {}: {what}", printable(text, 40)))
    })
}

fn describe_folder_error(folder: &BackupFolder, error: &io::Error, lang: Language) -> CommandError {
    let what = lang.pick(
        "备份文件夹不能用，请检查它在不在、磁盘挂上没有、能不能写入",
        "the backup folder cannot be used; check that it exists and is mounted and writable",
    );

    fault(folder.path(), what, error, lang)
}

fn describe_dump_error(path: &Path, error: &DumpError, lang: Language) -> CommandError {
    let what = match error {
        DumpError::NoConnection(_) => lang.pick("数据库不能用", "database"),
        DumpError::CannotRun { .. } => lang.select(backup::INSTALL_POSTGRES_TOOLS),
        _ => {
            lang.pick("没有备份成，旧的备份都还在", "the backup failed; existing backups were kept")
        }
    };
    CommandError(format!("{}: {what}: {}", shown(path), printable(&error.to_string(), 600)))
}
