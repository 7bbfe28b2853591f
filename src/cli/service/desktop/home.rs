//! The user's private Yepiao folder, which holds the data folders, a lock and the log.

use std::fs::{self, File, TryLockError};
use std::io;
use std::sync::Mutex;
use std::time::Duration;

use rand_core::Rng as _;
use serde::{Deserialize, Serialize};
use tempfile::TempDir;
use yepiao_platform::files::sync_folder;
use yepiao_platform::private;
use yepiao_store::{self as store, Connection};

use super::data_folder::DataFolder;
use crate::cli::files::fault;
use crate::cli::prelude::*;
use crate::cli::random;
use crate::cli::service::Explain as _;
use crate::cli::service::secrets;
use crate::cli::terminal::json_line;

/// Separate from the lock, because Windows does not let other processes read a locked file.
const INSTANCE_FILE: &str = "running.json";
const DRAFTS_FOLDER: &str = "unfinished";
const MAX_LOG_BYTES: u64 = 4 << 20;

const RENAME_RETRIES: u32 = 20;
const RENAME_PAUSE: Duration = Duration::from_millis(250);

/// What a second start needs to know about the running service.
#[derive(Serialize, Deserialize)]
pub(super) struct Instance {
    pub(super) version: String,
    pub(super) console_url: String,
    /// The link for the first account. It may have been used since.
    pub(super) invitation: Option<Zeroizing<String>>,
}

/// A data folder that is being prepared. It is deleted unless it is passed to [`Home::adopt`].
pub(super) struct Draft {
    pub(super) data: DataFolder,
    _cleanup: TempDir,
}

#[derive(Clone)]
pub(super) struct Home {
    path: PathBuf,
    lang: Language,
}

impl Home {
    pub(super) fn open(path: &Path, lang: Language) -> Result<Self, CommandError> {
        let path = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
        let home = Self { path, lang };

        home.check(private::create_folder(&home.path))?;
        Ok(home)
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Holds the recovery codes. It is outside the data folders, so that a restore keeps them.
    pub(super) fn codes_folder(&self) -> PathBuf {
        self.path.join("recovery-codes")
    }

    /// Explains a failure to read or write this folder.
    pub(super) fn check<T>(&self, result: io::Result<T>) -> Result<T, CommandError> {
        let what = self.lang.pick("存数据的文件夹不能用", "the data folder cannot be used");

        result.map_err(|error| fault(&self.path, what, &error, self.lang))
    }

    /// Takes the lock and removes what the last run left behind. Returns `None` if another window
    /// has the lock. The system releases it however the program ends.
    pub(super) fn try_lock(&self) -> Result<Option<File>, CommandError> {
        let path = self.path.join("running.lock");
        let lock =
            self.check(File::options().create(true).truncate(false).write(true).open(path))?;
        match lock.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => return Ok(None),
            Err(TryLockError::Error(error)) => return self.check(Err(error)),
        }

        self.forget_instance();
        drop(fs::remove_dir_all(self.path.join(DRAFTS_FOLDER)));
        Ok(Some(lock))
    }

    /// Sends warnings to a file, if possible. In the window, they would push the menu out of sight,
    /// and selecting text there would block the threads that log.
    pub(super) fn start_log(&self) {
        let path = self.path.join("log.txt");
        if fs::metadata(&path).is_ok_and(|file| file.len() > MAX_LOG_BYTES) {
            drop(fs::rename(&path, self.path.join("log-old.txt")));
        }

        if let Ok(file) = File::options().create(true).append(true).open(path) {
            let builder = tracing_subscriber::fmt().with_env_filter("warn").with_ansi(false);
            drop(builder.with_writer(Mutex::new(file)).try_init());
        }
    }

    pub(super) fn save_instance(&self, instance: &Instance) -> Result<(), CommandError> {
        self.forget_instance();
        let path = self.path.join(INSTANCE_FILE);
        self.check(secrets::write_private(&path, json_line(instance).as_bytes()))
    }

    pub(super) fn read_instance(&self) -> Option<Instance> {
        serde_json::from_slice(&fs::read(self.path.join(INSTANCE_FILE)).ok()?).ok()
    }

    pub(super) fn forget_instance(&self) {
        drop(fs::remove_file(self.path.join(INSTANCE_FILE)));
    }

    /// Lists the data folders. The last is in use, and the others were replaced by restores.
    pub(super) fn data_folders(&self) -> Result<Vec<DataFolder>, CommandError> {
        self.check(DataFolder::list(&self.path))
    }

    /// Returns the data folder in use, creating it on the first start.
    pub(super) fn current(&self) -> Result<DataFolder, CommandError> {
        if let Some(data) = self.data_folders()?.pop() {
            return Ok(data);
        }

        let draft = self.create_draft(&secrets::generate(false, self.lang)?)?;
        self.check(secrets::write_private(&draft.data.database(), io::empty()))?;

        let mut connection = Connection::open(&draft.data.database_url()).explain(self.lang)?;
        store::migrate(&mut connection).explain(self.lang)?;
        drop(connection);

        self.adopt(draft)
    }

    pub(super) fn create_draft(&self, secrets_text: &str) -> Result<Draft, CommandError> {
        let drafts = self.path.join(DRAFTS_FOLDER);
        self.check(private::create_folder(&drafts))?;

        let folder = self.check(private::temp_folder_in(&drafts, "data"))?;
        let data = DataFolder(folder.path().to_owned());
        self.check(private::create_folder(data.backups().path()))?;
        self.check(secrets::write_private(&data.secrets(), secrets_text.as_bytes()))?;

        Ok(Draft { data, _cleanup: folder })
    }

    /// Puts a draft into use. This is a single rename, so closing the window at any moment leaves
    /// a database together with its own secrets.
    pub(super) fn adopt(&self, draft: Draft) -> Result<DataFolder, CommandError> {
        let last_number = self.data_folders()?.last().and_then(DataFolder::number).unwrap_or(0);
        let random_id = random(self.lang)?.next_u32();
        let data = DataFolder::numbered(&self.path, last_number.saturating_add(1), random_id);

        self.check(sync_folder(&draft.data.0))?;
        self.check(rename_with_retries(&draft.data.0, &data.0))?;
        self.check(sync_folder(&self.path))?;
        Ok(data)
    }
}

/// Windows refuses to rename a folder while a virus scanner is reading a new file in it.
fn rename_with_retries(from: &Path, to: &Path) -> io::Result<()> {
    for _ in 0..RENAME_RETRIES {
        if fs::rename(from, to).is_ok() {
            return Ok(());
        }
        std::thread::sleep(RENAME_PAUSE);
    }

    fs::rename(from, to)
}
