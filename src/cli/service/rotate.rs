//! `yepiao backup --rotate`: makes a checked backup in the backup folder, then deletes the oldest
//! ones.

use std::io;
use std::path::Path;
use std::time::Duration;

use clap::ArgMatches;
use yepiao_api::BackupFolder;
use yepiao_election::language::Language;
use yepiao_flows::accounts::audit;
use yepiao_flows::upkeep::moving;
use yepiao_store::{self as store, DumpFault, Millis};

use crate::cli::files::fault;
use crate::cli::service::backup::{
    check_free_space, copy_sqlite, save_and_report, verify_audit_log,
};
use crate::cli::service::{describe_start_fault, options};
use crate::cli::terminal::{print, printable, shown};
use crate::cli::{Exit, Unusable, unix_seconds};

const DEFAULT_KEEP_COUNT: usize = 14;
/// The file name prefix of a backup that is not verified yet.
const UNFINISHED_PREFIX: &str = ".yepiao-unfinished-";
/// An unfinished backup that has not changed for this long is assumed to be left over from a killed
/// process.
const ABANDONED_AFTER: Duration = Duration::from_secs(12 * 3600);

pub(super) fn run(matches: &ArgMatches, lang: Language) -> Result<Exit, Unusable> {
    let Some(folder) = options::backup_folder(matches) else {
        let text = lang.pick(
            "没有备份文件夹：请用 --backup-dir 或 YEPIAO_BACKUP_DIR 指定。用 yepiao setup 设置过的，请运行 sudo yepiaoctl backup --rotate",
            "there is no backup folder: set one with --backup-dir or YEPIAO_BACKUP_DIR. If you \
             used yepiao setup, run sudo yepiaoctl backup --rotate",
        );
        return Err(Unusable(text.into()));
    };

    let keep = parse_keep_count(matches, lang)?;
    let to_folder_error = |error: io::Error| {
        let what = lang.pick(
            "备份文件夹不能用，请检查它在不在、磁盘挂上没有、能不能写入",
            "the backup folder cannot be used; check that it exists and is mounted and writable",
        );
        fault(folder.path(), what, &error, lang)
    };

    let mut backups = folder.list_backups().map_err(to_folder_error)?;
    let now = Millis::try_from(unix_seconds(lang)?).unwrap_or(0).saturating_mul(1000);
    // Backups dated in the future were made while the clock was wrong. They are neither counted nor
    // deleted.
    backups.retain(|backup| backup.made_at < now.saturating_add(60_000));
    // Two backups made in the same second must still get different names that sort in order.
    let made_at = backups
        .last()
        .map_or(now, |newest_backup| now.max(newest_backup.made_at.saturating_add(1000)));

    let url = options::database(matches);
    let is_sqlite = store::sqlite_path(url).is_some();
    let path = folder.backup_path(made_at, is_sqlite);
    let mut connection = options::connect(matches, lang)?;
    // After `yepiao move`, the old database has the same ID as the new one, so its backups would be
    // mistaken for current ones.
    if let Some(advice) = moving::find_startup_blocker(&mut connection)
        .map_err(|error| describe_start_fault(&error.into(), lang))?
    {
        return Err(Unusable(format!(
            "{}: {}",
            lang.pick("没有备份，也没有删除", "nothing was backed up or deleted"),
            lang.select(advice)
        )));
    }

    let database_id = audit::database_id(&mut connection)
        .map_err(|error| describe_start_fault(&error.into(), lang))?;
    if folder.has_foreign_backups(database_id.as_deref()).map_err(to_folder_error)? {
        let what = lang.pick(
            "没有备份，也没有删除：这里的备份是另一个数据库的。原来的数据库丢了的话，请从备份恢复；确实要从头开始，请先把这些备份移到别处",
            "nothing was backed up or deleted: the backups here belong to another database. If \
             that one was lost, restore it; to start over, move these backups away first",
        );
        return Err(Unusable(format!("{}: {what}", shown(folder.path()))));
    }
    folder.save_database_id(database_id.as_deref()).map_err(to_folder_error)?;

    remove_abandoned_backups(&folder);
    check_free_space(&mut connection, url, &path, lang)?;
    let file = tempfile::Builder::new()
        .prefix(UNFINISHED_PREFIX)
        .tempfile_in(folder.path())
        .map_err(to_folder_error)?;
    let chains = if is_sqlite {
        copy_sqlite(&mut connection, &file, &path, lang)?
    } else {
        // A dump cannot be queried without restoring it, so verify the audit log in the live
        // database instead.
        let chains = verify_audit_log(&path, &mut connection, lang)?;
        store::dump_to(url, file.path())
            .map_err(|fault| describe_dump_fault(&path, &fault, lang))?;
        chains
    };
    save_and_report(file, &path, &chains, lang)?;

    // Sync the folder, so that the new backup is on disk before an old one is deleted. Errors are
    // ignored, because some file systems cannot sync a folder.
    drop(std::fs::File::open(folder.path()).and_then(|folder| folder.sync_all()));
    for old_backup in backups.iter().rev().skip(keep.saturating_sub(1)) {
        match std::fs::remove_file(&old_backup.path) {
            Ok(()) => print(
                &format!("{}: {}\n", lang.pick("已删除旧备份", "deleted"), shown(&old_backup.path)),
                lang,
            )?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            Err(error) => {
                let what = lang.pick(
                    "新的备份已经做好，但这份旧的删不掉",
                    "the backup succeeded, but this old backup cannot be deleted",
                );
                return Err(fault(&old_backup.path, what, &error, lang));
            }
        }
    }
    Ok(Exit::Good)
}

/// The number of backups to keep. An empty value counts as unset, because unused environment
/// variables are often set to an empty string.
fn parse_keep_count(matches: &ArgMatches, lang: Language) -> Result<usize, Unusable> {
    let Some(text) = matches.get_one::<String>("backup-keep").filter(|text| !text.is_empty())
    else {
        return Ok(DEFAULT_KEEP_COUNT);
    };
    text.parse().ok().filter(|keep| *keep > 0).ok_or_else(|| {
        let what = lang
            .pick("请写保留的份数，至少是 1", "the number of backups to keep must be at least 1");
        Unusable(format!("--backup-keep (YEPIAO_BACKUP_KEEP): {}: {what}", printable(text, 40)))
    })
}

/// Deletes the files left by interrupted backups. Errors are ignored, because they must not prevent
/// the new backup.
fn remove_abandoned_backups(folder: &BackupFolder) {
    for entry in std::fs::read_dir(folder.path()).into_iter().flatten().flatten() {
        let age = || entry.metadata().ok()?.modified().ok()?.elapsed().ok();
        if entry.file_name().to_string_lossy().starts_with(UNFINISHED_PREFIX)
            && age().is_some_and(|age| age > ABANDONED_AFTER)
        {
            drop(std::fs::remove_file(entry.path()));
        }
    }
}

fn describe_dump_fault(path: &Path, fault: &DumpFault, lang: Language) -> Unusable {
    let what = match fault {
        DumpFault::NoConnection(_) => lang.pick("数据库不能用", "database"),
        DumpFault::CannotRun { .. } => lang.pick(
            "请安装 pg_dump 和 pg_restore（postgresql-client），版本不能比数据库旧",
            "install pg_dump and pg_restore (postgresql-client), no older than the server",
        ),
        DumpFault::Failed(_) => {
            lang.pick("没有备份成，旧的备份都还在", "the backup failed; existing backups were kept")
        }
    };
    Unusable(format!("{}: {what}: {}", shown(path), printable(&fault.to_string(), 600)))
}
