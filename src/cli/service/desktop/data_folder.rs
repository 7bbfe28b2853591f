//! A folder with one database, its secrets and its backups.
//!
//! Each restore creates a new folder, so the backups in one folder always continue each other. A
//! USB stick holds a folder of the same name, without the live database. Two computers can
//! therefore share a stick without replacing each other's backups.

use std::fs;
use std::io;

use yepiao_server::BackupFolder;
use yepiao_store::Connection;
use yepiao_store::accounts::account;
use yepiao_store::accounts::community::{self, Community, Filter};

use crate::cli::prelude::*;
use crate::cli::service::Explain as _;

#[derive(Clone)]
pub(super) struct DataFolder(pub(super) PathBuf);

impl DataFolder {
    pub(super) fn numbered(parent: &Path, number: u32, random_id: u32) -> Self {
        Self(parent.join(format!("data-{number}-{random_id:08x}")))
    }

    pub(super) fn number(&self) -> Option<u32> {
        let (number, id) = self.0.file_name()?.to_str()?.strip_prefix("data-")?.split_once('-')?;

        // A copy made in the file manager has a suffix, and must not become the current folder.
        u32::from_str_radix(id, 16).ok()?;
        number.parse().ok()
    }

    /// Lists the data folders in `parent`, with the highest number last.
    pub(super) fn list(parent: &Path) -> io::Result<Vec<Self>> {
        let mut folders = Vec::new();
        for entry in fs::read_dir(parent)? {
            folders.push(Self(entry?.path()));
        }

        folders.retain(|folder| folder.number().is_some());
        folders.sort_by_key(Self::number);
        Ok(folders)
    }

    /// The folder of the same name in another place.
    pub(super) fn mirror_in(&self, parent: &Path) -> Self {
        Self(parent.join(self.0.file_name().unwrap_or_default()))
    }

    pub(super) fn database(&self) -> PathBuf {
        self.0.join("yepiao.db")
    }

    pub(super) fn database_url(&self) -> String {
        format!("sqlite:{}", self.database().display())
    }

    pub(super) fn secrets(&self) -> PathBuf {
        self.0.join("secrets.toml")
    }

    /// A copy of the secrets with which the service last started.
    pub(super) fn spare_secrets(&self) -> PathBuf {
        self.0.join("secrets-spare.toml")
    }

    pub(super) fn backups(&self) -> BackupFolder {
        BackupFolder::new(self.0.join("backups"))
    }

    /// Opens the database. A lost one is reported, because SQLite would silently start afresh.
    pub(super) fn connect(&self, lang: Language) -> Result<Connection, CommandError> {
        if fs::metadata(self.database()).is_ok_and(|file| file.len() > 0) {
            return Connection::open(&self.database_url()).explain(lang);
        }

        let what = lang.pick("数据文件不见了，或者是空的", "the database is missing or empty");
        Err(CommandError::at(&self.database(), what))
    }

    pub(super) fn has_operator(&self, lang: Language) -> Result<bool, CommandError> {
        Ok(!account::operators(&mut self.connect(lang)?).explain(lang)?.is_empty())
    }

    /// Lists the communities, without their rehearsals.
    pub(super) fn communities(&self, lang: Language) -> Result<Vec<Community>, CommandError> {
        let filter = Filter { without_rehearsals: true, ..Filter::default() };

        community::page(&mut self.connect(lang)?, &filter, "", i64::MAX).explain(lang)
    }
}
