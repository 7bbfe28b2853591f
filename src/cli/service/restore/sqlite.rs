//! Restores a SQLite database by renaming a finished copy of the backup over it.

use std::fs::{self, File};
use std::io::{self};

use yepiao_flows::upkeep::restoring::{self, Existing, RestoreMark};
use yepiao_platform::files;
use yepiao_store::upkeep::transfer;
use yepiao_store::{self as store, Connection, StoreError, Timestamp};

use super::source::Source;
use super::{Engine, words};
use crate::cli::files::{cannot_write, folder_of};
use crate::cli::prelude::*;
use crate::cli::service::secrets::write_private;

/// These files hold the newest changes of a database that was not closed cleanly.
const JOURNAL_SUFFIXES: [&str; 2] = ["-wal", "-journal"];

pub(super) struct Sqlite<'s> {
    target: PathBuf,
    /// The temporary copy of the backup.
    copy: &'s Path,
    lang: Language,
}

impl<'s> Sqlite<'s> {
    pub(super) fn new(target: &Path, copy: &'s Path, lang: Language) -> Self {
        Self { target: follow_link(target), copy, lang }
    }

    /// Locks the existing database. Returns `None` if it is missing or damaged. Closing the
    /// connection merges the journal into the file.
    fn lock(&self) -> Result<Option<Connection>, CommandError> {
        // SQLite would discard the journal of an empty file.
        if !has_data(&self.target) {
            return Ok(None);
        }

        let url = format!("sqlite:{}", self.target.display());
        let locked = Connection::open(&url).and_then(|mut connection| {
            transfer::lock_exclusively(&mut connection)?;
            Ok(connection)
        });

        match locked {
            Ok(connection) => Ok(Some(connection)),
            Err(StoreError::Other(_)) => Ok(None),
            Err(error) => Err(words::describe_target_error(error, self.lang)),
        }
    }

    fn move_into_place(&self) -> io::Result<()> {
        // SQLite would apply a leftover journal to the restored database.
        for suffix in store::SIDECAR_SUFFIXES {
            let sidecar = with_suffix(&self.target, suffix);
            if sidecar.try_exists()? {
                fs::remove_file(sidecar)?;
            }
        }

        fs::rename(self.copy, &self.target)?;
        // Some file systems cannot sync a folder.
        drop(files::sync_folder(folder_of(&self.target)));
        Ok(())
    }
}

impl Engine for Sqlite<'_> {
    fn examine(&mut self, source: &Source) -> Result<Existing, CommandError> {
        let Some(mut connection) = self.lock()? else {
            let has_remains = has_data(&self.target)
                || JOURNAL_SUFFIXES
                    .iter()
                    .any(|suffix| has_data(&with_suffix(&self.target, suffix)));
            return Ok(if has_remains { Existing::Damaged } else { Existing::Unused });
        };

        Existing::examine(&mut connection, &source.contents, &source.digest)
            .map_err(|error| words::describe_target_error(error, self.lang))
    }

    fn save_copy(&mut self, path: &Path) -> Result<(), CommandError> {
        // Copying bytes works even if SQLite cannot read them.
        copy_journals(&self.target, path)
            .and_then(|()| copy_if_present(&self.target, path))
            .map_err(|error| cannot_write(path, &error, self.lang))?;

        drop(files::sync_folder(folder_of(path)));
        Ok(())
    }

    fn replace(
        &mut self,
        source: &Source,
        mark: &RestoreMark,
    ) -> Result<Option<Timestamp>, CommandError> {
        let url = format!("sqlite:{}", self.copy.display());
        let mut copy = Connection::open(&url)
            .map_err(|error| words::describe_target_error(error, self.lang))?;
        let since = store::write(&mut copy, |copy| restoring::adopt(copy, mark))
            .map_err(|fault| words::describe_fault(&source.name, fault, self.lang))?;
        drop(copy);

        // This also leaves the migrated copy on disk as a single file.
        store::open_and_verify_backup(self.copy)
            .map_err(|fault| words::describe_damage(&source.name, &fault, self.lang))?;

        // Windows cannot replace an open file, so we could not hold the lock until now. Check again
        // that no service has started.
        drop(self.lock()?);
        self.move_into_place().map_err(|error| cannot_write(&self.target, &error, self.lang))?;

        Ok(since)
    }
}

/// Resolves a symbolic link, so that a database that is kept on another disk stays there.
pub(super) fn follow_link(path: &Path) -> PathBuf {
    match fs::read_link(path) {
        Ok(target) => path.canonicalize().unwrap_or_else(|_| folder_of(path).join(target)),
        Err(_) => path.to_owned(),
    }
}

fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix);

    name.into()
}

/// A file that cannot be examined is assumed to have data.
fn has_data(path: &Path) -> bool {
    match path.metadata() {
        Ok(metadata) => metadata.len() > 0,
        Err(error) => error.kind() != io::ErrorKind::NotFound,
    }
}

fn copy_if_present(from: &Path, to: &Path) -> io::Result<()> {
    if from.try_exists()? { write_private(to, File::open(from)?) } else { Ok(()) }
}

pub(super) fn copy_journals(from: &Path, to: &Path) -> io::Result<()> {
    for suffix in JOURNAL_SUFFIXES {
        copy_if_present(&with_suffix(from, suffix), &with_suffix(to, suffix))?;
    }

    Ok(())
}
