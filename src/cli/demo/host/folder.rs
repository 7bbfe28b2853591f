//! The demo's data folder. Its state is saved in `demo.json`, so that a later run can resume.

use std::fs::{self, File, TryLockError};
use std::io::Write as _;

use serde::{Deserialize, Serialize};
use yepiao_platform::files::shared_temp_file_in;

use crate::cli::demo::script::slips::Slip;
use crate::cli::demo::script::trustees::Trustee;
use crate::cli::files::cannot_write;
use crate::cli::prelude::*;
use crate::cli::unix_seconds;

const FORMAT: &str = "yepiao/demo/v1";
/// The state file, which also identifies the folder as a demo's.
const STATE: &str = "demo.json";
pub(crate) const DATABASE: &str = "yepiao.db";
/// The file that stores the clock's offset.
pub(crate) const CLOCK: &str = "clock";
/// The file that a running demo keeps locked.
const LOCK: &str = "demo.lock";
/// The file that lists the unused slips.
const SLIPS: &str = "slips.txt";
/// The other files that the demo creates. A restart removes only these.
const DATA_FILES: [&str; 6] =
    [DATABASE, "yepiao.db-wal", "yepiao.db-shm", CLOCK, SLIPS, "record.zip"];

/// The stage that the demo has reached.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DemoPhase {
    /// Setup is in progress.
    Making,
    /// People can vote.
    Open,
    /// The result has been published.
    Counted,
}

/// The demo's saved state. It needs no protection, because nothing in a demo is secret.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct State {
    format: String,
    /// The current stage.
    pub(crate) reached: DemoPhase,
    /// The port that the demo listens on and its links point to.
    pub(crate) port: u16,
    /// The password shared by all accounts.
    pub(crate) password: String,
    /// The community's API path, `api/v1/communities/…`.
    pub(crate) community: String,
    /// The poll's id.
    pub(crate) poll: String,
    /// The slip that is printed in the terminal. The tour never hands it out.
    pub(crate) slip: Slip,
    /// The three trustees.
    pub(crate) trustees: Vec<Trustee>,
}

impl State {
    /// The state before setup.
    pub(crate) fn new(port: u16, password: String) -> Self {
        Self {
            format: FORMAT.into(),
            reached: DemoPhase::Making,
            port,
            password,
            community: String::new(),
            poll: String::new(),
            slip: Slip::default(),
            trustees: Vec::new(),
        }
    }

    pub(crate) fn community_id(&self) -> &str {
        self.community.rsplit('/').next().unwrap_or_default()
    }

    /// Whether the printed slip is worth offering.
    pub(crate) fn is_slip_usable(&self) -> bool {
        self.reached == DemoPhase::Open
    }
}

/// The folder that holds the demo's data. No other demo can take it while this value exists.
pub(crate) struct Folder {
    path: PathBuf,
    lang: Language,
    _lock: File,
}

fn load_state(folder: &Path) -> Option<State> {
    let state: State = serde_json::from_slice(&fs::read(folder.join(STATE)).ok()?).ok()?;
    (state.format == FORMAT).then_some(state)
}

fn lock(folder: &Path, lang: Language) -> Result<File, CommandError> {
    let path = folder.join(LOCK);
    let file = File::options().create(true).truncate(false).write(true).open(&path);
    let file = file.map_err(|error| cannot_write(&path, &error, lang))?;

    match file.try_lock() {
        // Some network drives have no locks, and the demo still works there.
        Ok(()) | Err(TryLockError::Error(_)) => Ok(file),
        Err(TryLockError::WouldBlock) => {
            let what = lang.pick(
                "另一个演示正在用这个文件夹；请先停下它，或者用 --data 另选一个",
                "is in use by another demo; stop that one, or choose another folder with --data",
            );
            Err(CommandError::at(folder, what))
        }
    }
}

/// Whether this folder was taken by a process that has since ended.
pub(crate) fn is_abandoned(folder: &Path) -> bool {
    File::options().write(true).open(folder.join(LOCK)).is_ok_and(|file| file.try_lock().is_ok())
}

impl Folder {
    /// Opens the folder and loads any saved state. Rejects a non-empty folder that is not a demo's.
    pub(crate) fn take(path: &Path, lang: Language) -> Result<(Self, Option<State>), CommandError> {
        fs::create_dir_all(path).map_err(|error| cannot_write(path, &error, lang))?;
        let inside = fs::read_dir(path).map_err(|error| cannot_write(path, &error, lang))?;

        let is_empty = inside.flatten().all(|entry| entry.file_name() == LOCK);
        if !is_empty && load_state(path).is_none() {
            let what = lang.pick(
                "不是空文件夹，也不是演示的文件夹；请用 --data 另选一个",
                "is not empty and not the demo's folder; choose another with --data",
            );
            return Err(CommandError::at(path, what));
        }

        let folder = Self { path: path.to_owned(), lang, _lock: lock(path, lang)? };
        let state = load_state(path).filter(|state| state.reached != DemoPhase::Making);
        if state.is_none() {
            folder.clear();
        }
        Ok((folder, state))
    }

    /// Deletes the demo's data.
    pub(crate) fn clear(&self) {
        for name in DATA_FILES {
            // The file may not exist yet.
            let _ = fs::remove_file(self.file(name));
        }
    }

    /// Makes the next service's clock start at this time, in Unix milliseconds.
    pub(crate) fn set_clock(&self, start: i64) -> Result<(), CommandError> {
        let offset = start.saturating_sub_unsigned(unix_seconds(self.lang)?.saturating_mul(1000));
        self.write(CLOCK, format!("{offset}\n").as_bytes())
    }

    /// Saves the unused slips for visitors.
    pub(crate) fn save_slips(&self, slips: &[Slip]) -> Result<(), CommandError> {
        let lines = slips.iter().map(|Slip { room, name, serial, link, .. }| {
            format!("{room} {name} {serial}\n{link}\n\n")
        });
        self.write(SLIPS, lines.collect::<String>().as_bytes())
    }

    /// Loads the saved slips. Returns an empty list if the file is missing.
    pub(crate) fn slips(&self) -> Vec<Slip> {
        let read = |entry: &str| {
            let (head, link) = entry.split_once('\n')?;
            let (room, rest) = head.split_once(' ')?;
            let (name, serial) = rest.rsplit_once(' ')?;
            Some(Slip {
                room: room.into(),
                name: name.into(),
                serial: serial.into(),
                link: link.into(),
                ..Slip::default()
            })
        };

        let slips = fs::read_to_string(self.file(SLIPS)).unwrap_or_default();
        slips.split("\n\n").filter_map(read).collect()
    }

    /// The path of a file in the folder.
    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.path.join(name)
    }

    /// The folder's path.
    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Writes a file atomically.
    pub(crate) fn write(&self, name: &str, bytes: &[u8]) -> Result<(), CommandError> {
        let path = self.file(name);
        // The demo's files are not secret.
        let written = shared_temp_file_in(&self.path).and_then(|mut file| {
            file.write_all(bytes)?;
            file.as_file().sync_all()?;
            file.persist(&path).map_err(|error| error.error)
        });
        written.map(drop).map_err(|error| cannot_write(&path, &error, self.lang))
    }

    /// Saves the demo's state.
    pub(crate) fn save_state(&self, state: &State) -> Result<(), CommandError> {
        let text =
            serde_json::to_string_pretty(state).map_err(|error| CommandError(error.to_string()))?;
        self.write(STATE, text.as_bytes())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn saved_state_keeps_the_format_of_earlier_releases() {
        let saved = serde_json::json!({
            "format": "yepiao/demo/v1",
            "reached": "open",
            "port": 8080,
            "password": "x",
            "community": "api/v1/communities/c1",
            "poll": "p1",
            "slip": { "room": "1-1-101", "name": "张**", "serial": "K7P4-92XD", "link": "/v/p1#a" },
            "trustees": [{ "name": "业主代表", "secret": "s", "custody": "{}" }],
        });
        let state: State = serde_json::from_value(saved.clone()).unwrap();

        assert_eq!(state.community_id(), "c1");
        assert_eq!(serde_json::to_value(state).unwrap(), saved);
    }

    #[test]
    fn accepts_only_an_empty_folder_or_an_existing_demo_folder() {
        let within = tempfile::tempdir().unwrap();
        let path = within.path().join("demo");
        let (folder, state) = Folder::take(&path, Language::English).ok().unwrap();
        assert!(state.is_none());

        let mut state = State::new(8080, "x".into());
        folder.save_state(&state).ok().unwrap();
        folder.write("yepiao.db", b"half").ok().unwrap();
        fs::write(path.join("mine"), "of somebody").unwrap();

        let refusal = Folder::take(&path, Language::English).err().unwrap().0;
        assert!(refusal.contains("in use by another demo"));
        assert!(path.join("yepiao.db").exists());

        // An interrupted setup starts over without deleting unrelated files.
        drop(folder);
        let (folder, saved) = Folder::take(&path, Language::English).ok().unwrap();
        assert!(saved.is_none());
        assert!(!path.join("yepiao.db").exists() && path.join("mine").exists());

        state.reached = DemoPhase::Open;
        folder.save_state(&state).ok().unwrap();
        drop(folder);
        assert_eq!(Folder::take(&path, Language::English).ok().unwrap().1.unwrap().port, 8080);

        fs::remove_file(path.join(STATE)).unwrap();
        assert!(Folder::take(&path, Language::English).err().unwrap().0.contains("not the demo's"));
        assert!(path.join("mine").exists());
    }
}
