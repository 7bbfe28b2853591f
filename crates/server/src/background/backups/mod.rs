//! Manages the backup folder, which holds the automatic backups and the saved checkpoints.
//!
//! A backup gets its final name only after verification, so the file names show when the last good
//! backup was made.

mod checkpoints;
pub mod room;

use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

pub(crate) use checkpoints::{SavedHeads, save_all, save_checkpoints};
use tempfile::NamedTempFile;
use yepiao_flows::accounts::audit;
use yepiao_store::ids::PollId;
use yepiao_store::upkeep::moving;
use yepiao_store::{Connection, TimeDelta, Timestamp};

const BACKUP_PREFIX: &str = "yepiao-auto-";
/// A backup of an unused database shows that backups work. It has another name, so that neither
/// people nor scripts take it for the newest real one.
const UNUSED_PREFIX: &str = "unused-";
/// A database that a restore has replaced. These files are never deleted automatically.
const REPLACED_PREFIX: &str = "replaced-";
/// The time in a backup's name, in UTC, so that names sort by age.
const TIME_FORMAT: &str = "%Y%m%dT%H%M%SZ";
const SQLITE_EXTENSION: &str = "db";
const POSTGRES_EXTENSION: &str = "dump";
/// The file that identifies the database that the backups belong to.
const DATABASE_ID_FILE: &str = "database-id.txt";
/// When `yepiao desktop` last copied a backup to a USB stick, in Unix milliseconds.
const COPY_TIME_FILE: &str = "copied-at.txt";

/// The folder set with `--backup-dir`. The service never creates it, because that would hide an
/// unmounted disk.
#[derive(Debug, Clone)]
pub struct BackupFolder(PathBuf);

/// A file that `yepiao backup --rotate` has made.
#[derive(Debug)]
pub struct Backup {
    pub path: PathBuf,
    pub made_at: Timestamp,
}

impl BackupFolder {
    pub fn new(path: impl Into<PathBuf>) -> Self {
        Self(path.into())
    }

    pub fn path(&self) -> &Path {
        &self.0
    }

    /// The path of the backup that is made at this time.
    pub fn backup_path(&self, made_at: Timestamp, is_sqlite: bool) -> PathBuf {
        self.build_path(BACKUP_PREFIX, made_at, is_sqlite)
    }

    /// Like [`Self::backup_path`], for a database that nobody has used yet.
    pub fn unused_path(&self, made_at: Timestamp, is_sqlite: bool) -> PathBuf {
        self.find_free_path(UNUSED_PREFIX, made_at, is_sqlite)
    }

    /// The path at which a restore saves the database that it replaces.
    pub fn replaced_path(&self, made_at: Timestamp, is_sqlite: bool) -> PathBuf {
        self.find_free_path(REPLACED_PREFIX, made_at, is_sqlite)
    }

    fn build_path(&self, prefix: &str, made_at: Timestamp, is_sqlite: bool) -> PathBuf {
        let extension = if is_sqlite { SQLITE_EXTENSION } else { POSTGRES_EXTENSION };
        self.0.join(format!("{prefix}{}.{extension}", format_time(made_at)))
    }

    fn find_free_path(&self, prefix: &str, mut made_at: Timestamp, is_sqlite: bool) -> PathBuf {
        while self.build_path(prefix, made_at, is_sqlite).exists() {
            made_at = made_at + TimeDelta::seconds(1);
        }

        self.build_path(prefix, made_at, is_sqlite)
    }

    /// Lists the automatic backups, oldest first.
    pub fn list_backups(&self) -> io::Result<Vec<Backup>> {
        self.list(BACKUP_PREFIX)
    }

    /// Lists the backups that were made before anybody used the database, oldest first.
    pub fn list_unused(&self) -> io::Result<Vec<Backup>> {
        self.list(UNUSED_PREFIX)
    }

    fn list(&self, prefix: &str) -> io::Result<Vec<Backup>> {
        let mut backups = Vec::new();
        for entry in std::fs::read_dir(&self.0)? {
            let entry = entry?;
            if let Some(made_at) =
                entry.file_name().to_str().and_then(|name| parse_backup_name(name, prefix))
                && entry.file_type()?.is_file()
            {
                backups.push(Backup { path: entry.path(), made_at });
            }
        }

        backups.sort_by_key(|backup| backup.made_at);
        Ok(backups)
    }

    /// Lists the backups, except those dated in the future by a wrong clock, which could otherwise
    /// count as recent for years. Until its first night, a new service has only an unused backup.
    pub fn list_past_backups(&self, now: Timestamp) -> io::Result<Vec<Backup>> {
        let mut backups = self.list_backups()?;
        if backups.is_empty() {
            backups = self.list_unused()?;
        }

        backups.retain(|backup| backup.made_at < now + TimeDelta::hours(1));
        Ok(backups)
    }

    /// The ID of the database that the backups belong to, if one has been recorded.
    pub fn read_database_id(&self) -> io::Result<Option<String>> {
        match std::fs::read_to_string(self.0.join(DATABASE_ID_FILE)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
            result => result.map(Some),
        }
    }

    /// Whether the backups belong to a different database. A service that has lost its database
    /// starts with an empty one, and backing that up would rotate out the good backups.
    pub fn has_foreign_backups(&self, database_id: Option<&str>) -> io::Result<bool> {
        let saved_id = self.read_database_id()?;
        Ok(saved_id.is_some()
            && saved_id.as_deref() != database_id
            && !self.list_backups()?.is_empty())
    }

    /// Whether the database is empty although the folder has backups of another one. The folder is
    /// read only if the database is empty, so a hung mount cannot block a service that is in use.
    pub fn shows_lost_database(&self, conn: &mut Connection) -> bool {
        matches!(moving::has_accounts_or_communities(conn), Ok(false))
            && audit::database_id(conn)
                .is_ok_and(|id| self.has_foreign_backups(id.as_deref()).unwrap_or(false))
    }

    /// Records which database future backups belong to. An unused database has no id, so any other
    /// database may replace it.
    pub fn save_database_id(&self, database_id: Option<&str>) -> io::Result<()> {
        if self.read_database_id()?.as_deref() == database_id {
            return Ok(());
        }

        let path = self.0.join(DATABASE_ID_FILE);
        database_id.map_or_else(
            || std::fs::remove_file(&path),
            |id| write_atomically(&self.0, &path, id.as_bytes()),
        )
    }

    /// Records that a backup made at this time has been copied off the computer.
    pub fn save_copy_time(&self, time: Timestamp) -> io::Result<()> {
        let millis = time.as_millis().to_string();
        write_atomically(&self.0, &self.0.join(COPY_TIME_FILE), millis.as_bytes())
    }

    pub(crate) fn read_copy_time(&self) -> Option<Timestamp> {
        let millis = std::fs::read_to_string(self.0.join(COPY_TIME_FILE)).ok()?;
        millis.parse().ok().map(Timestamp::from_millis)
    }

    pub fn checkpoint_folder(&self) -> PathBuf {
        self.0.join("checkpoints")
    }

    /// The file with the latest checkpoint of a poll.
    pub fn checkpoint_path(&self, poll: &PollId) -> PathBuf {
        self.checkpoint_folder().join(format!("{poll}.txt"))
    }

    /// Lists the polls that have a checkpoint in the folder.
    pub fn list_saved_polls(&self) -> io::Result<Vec<PollId>> {
        let entries = match std::fs::read_dir(self.checkpoint_folder()) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            result => result?,
        };

        let mut polls = Vec::new();
        for entry in entries {
            let name = entry?.file_name();
            let name = name.to_string_lossy();

            // On a disk such as a USB stick, macOS keeps each file's attributes in `._NAME`.
            if !name.starts_with('.') {
                polls.extend(name.strip_suffix(".txt").map(PollId::new));
            }
        }

        polls.sort();
        Ok(polls)
    }

    /// Checks that backups and checkpoints can be written, without leaving a file behind.
    pub(crate) fn check_writable(&self) -> io::Result<()> {
        let write_probe = |folder: &Path| tempfile::tempfile_in(folder)?.write_all(b"yepiao");
        write_probe(&self.0)?;
        let checkpoints = self.checkpoint_folder();
        if checkpoints.exists() { write_probe(&checkpoints) } else { Ok(()) }
    }
}

/// Replaces a file in `folder` in one step, so that a full disk or a power cut leaves the old
/// content.
fn write_atomically(folder: &Path, path: &Path, bytes: &[u8]) -> io::Result<()> {
    let mut file = NamedTempFile::new_in(folder)?;
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    file.persist(path).map(drop).map_err(|error| error.error)
}

fn format_time(time: Timestamp) -> String {
    time.to_jiff().map_or_else(String::new, |time| time.strftime(TIME_FORMAT).to_string())
}

/// Returns the time in the name of an automatic backup, or `None` for any other name.
fn parse_backup_name(name: &str, prefix: &str) -> Option<Timestamp> {
    let (text, extension) = name.strip_prefix(prefix)?.split_once('.')?;
    let time = jiff::civil::DateTime::strptime(TIME_FORMAT, text).ok()?;
    let time =
        Timestamp::from_millis(jiff::tz::Offset::UTC.to_timestamp(time).ok()?.as_millisecond());

    // The parser also accepts forms that are never written, such as a missing zero.
    (matches!(extension, SQLITE_EXTENSION | POSTGRES_EXTENSION) && format_time(time) == text)
        .then_some(time)
}
