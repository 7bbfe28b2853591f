//! Finds, opens and summarises backups, without ever changing them.

use std::fs::File;
use std::io::{self, BufRead as _, BufReader, Read};

use tempfile::TempDir;
use yepiao_platform::private;
use yepiao_server::BackupFolder;
use yepiao_store as store;
use yepiao_store::TimeDelta;
use yepiao_store::upkeep::contents::{self, Contents};
use yepiao_store::upkeep::dump::Dump;

use super::sqlite::copy_journals;
use super::words;
use crate::cli::files::{cannot_read, cannot_write};
use crate::cli::prelude::*;
use crate::cli::service::backup::{
    UNFINISHED_PREFIX, hash_file, read_clock, remove_abandoned_files,
};
use crate::cli::service::secrets::write_private;

/// The first bytes of a file that `pg_dump --format=custom` has written.
const DUMP_SIGNATURE: &[u8] = b"PGDMP";

pub(super) enum Data {
    /// A temporary copy of the backup, which can be migrated and then moved into place.
    Sqlite(PathBuf),
    Postgres(Box<Dump>),
}

/// A backup that has been read to its end.
pub(super) struct Source {
    /// The path that the user knows.
    pub(super) name: PathBuf,
    /// The file's SHA-256.
    pub(super) digest: String,
    pub(super) contents: Contents,
    pub(super) data: Data,
    _scratch: Option<TempDir>,
}

impl Source {
    /// Opens a backup, or standard input if `name` is `-`. Temporary files go into `work_folder`.
    pub(super) fn open(
        name: &Path,
        work_folder: &Path,
        lang: Language,
    ) -> Result<Self, CommandError> {
        let read_error = |error: io::Error| cannot_read(name, &error, lang);
        let write_error = |error: io::Error| cannot_write(work_folder, &error, lang);

        let input: Box<dyn Read> = if name.as_os_str() == "-" {
            Box::new(io::stdin())
        } else {
            Box::new(File::open(name).map_err(read_error)?)
        };
        let mut input = BufReader::new(input);
        let is_dump = input.fill_buf().map_err(read_error)?.starts_with(DUMP_SIGNATURE);

        // SQLite writes to the files that it opens, and a pipe can be read only once.
        let (path, scratch) = if is_dump && name.is_file() {
            (name.to_owned(), None)
        } else {
            remove_abandoned_files(work_folder);
            let scratch =
                private::temp_folder_in(work_folder, UNFINISHED_PREFIX).map_err(write_error)?;
            let path = scratch.path().join("backup");
            write_private(&path, input).map_err(write_error)?;
            copy_journals(name, &path).map_err(write_error)?;
            (path, Some(scratch))
        };

        let digest = hash_file(&path).map_err(read_error)?;
        let (contents, data) = if is_dump {
            let dump = Dump::open(&path)
                .map_err(|fault| words::describe_fault(name, fault.into(), lang))?;
            (dump.contents.clone(), Data::Postgres(Box::new(dump)))
        } else {
            (summarise_sqlite(&path, name, lang)?, Data::Sqlite(path))
        };

        Ok(Self { name: name.to_owned(), digest, contents, data, _scratch: scratch })
    }
}

fn summarise_sqlite(path: &Path, name: &Path, lang: Language) -> Result<Contents, CommandError> {
    let mut copy = store::open_and_verify_backup(path)
        .map_err(|fault| words::describe_damage(name, &fault, lang))?;

    // This rejects empty files, other programs' databases, and the backups of newer releases.
    store::pending_names(&mut copy).map_err(|fault| match fault {
        store::MigrationError::Store(_) => {
            let cause = lang.pick("里面没有业票的表", "it lacks Yepiao's tables");
            words::describe_damage(name, &cause, lang)
        }
        fault => words::describe_fault(name, fault.into(), lang),
    })?;

    contents::read(&mut copy).map_err(|error| words::describe_damage(name, &error, lang))
}

/// Reads a backup to its end, and returns what it contains.
pub(in crate::cli) fn inspect(file: &Path, lang: Language) -> Result<Contents, CommandError> {
    Ok(Source::open(file, &std::env::temp_dir(), lang)?.contents)
}

/// Finds the newest automatic backup that has a community, or else the newest with an account.
///
/// A damaged backup is an error. Only the operator may decide to lose more by using an older one.
pub(in crate::cli) fn find_newest(
    folder: &Path,
    lang: Language,
) -> Result<(PathBuf, Contents), CommandError> {
    let mut backups = BackupFolder::new(folder)
        .list_backups()
        .map_err(|error| cannot_read(folder, &error, lang))?;

    // A backup from the future was made while the clock was wrong, unless the clock is wrong now.
    let limit = read_clock(lang)? + TimeDelta::hours(1);
    if let Some(backup) = backups.last().filter(|backup| backup.made_at > limit) {
        return Err(CommandError::at(&backup.path, lang.select(words::FUTURE_BACKUP)));
    }

    let mut without_communities = None;
    while let Some(backup) = backups.pop() {
        let contents = inspect(&backup.path, lang)?;
        if !contents.communities.is_empty() {
            return Ok((backup.path, contents));
        }
        if !contents.is_unused() {
            without_communities.get_or_insert((backup.path, contents));
        }
    }

    without_communities.ok_or_else(|| CommandError::at(folder, lang.select(words::NO_BACKUP)))
}
