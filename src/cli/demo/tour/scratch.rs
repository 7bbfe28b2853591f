//! The tour's temporary folder. Candidates' names are stored unencrypted, so it must not outlive
//! the tour.

use std::{fs, io};

use tempfile::TempDir;
use yepiao_platform::private::temp_folder_in;

use crate::cli::demo::host::folder::{DATABASE, Folder, is_abandoned};
use crate::cli::files::{cannot_write, fault};
use crate::cli::prelude::*;

const PREFIX: &str = "yepiao-tour-";

pub(super) struct Scratch {
    /// Declared first, because Windows cannot delete a folder whose lock file is still open.
    folder: Folder,
    directory: TempDir,
}

impl Scratch {
    /// Creates the folder, and deletes those of earlier tours that were killed.
    pub(super) fn create(lang: Language) -> Result<Self, CommandError> {
        let parent = std::env::temp_dir();
        delete_abandoned(&parent);

        let directory =
            temp_folder_in(&parent, PREFIX).map_err(|error| cannot_write(&parent, &error, lang))?;
        let (folder, _) = Folder::take(directory.path(), lang)?;

        Ok(Self { folder, directory })
    }

    pub(super) const fn folder(&self) -> &Folder {
        &self.folder
    }

    /// Deletes the database. If Windows keeps it, the next service must not serve the old roll.
    pub(super) fn clear(&self, lang: Language) -> Result<(), CommandError> {
        self.folder.clear();

        let database = self.folder.file(DATABASE);
        if database.exists() {
            fs::remove_file(&database).map_err(|error| explain(&database, &error, lang))?;
        }
        Ok(())
    }

    pub(super) fn delete(self, lang: Language) -> Result<(), CommandError> {
        let Self { folder, directory } = self;
        let path = directory.path().to_owned();

        // The lock file goes last, so that the next tour still recognises a half-deleted folder.
        folder.clear();
        drop(folder);

        directory.close().map_err(|error| explain(&path, &error, lang))
    }
}

fn explain(path: &Path, error: &io::Error, lang: Language) -> CommandError {
    fault(path, lang.pick("没能删除，请自己删掉", "cannot be deleted"), error, lang)
}

fn delete_abandoned(parent: &Path) {
    for entry in fs::read_dir(parent).into_iter().flatten().flatten() {
        if entry.file_name().to_string_lossy().starts_with(PREFIX) && is_abandoned(&entry.path()) {
            // If this fails, the next tour tries again.
            drop(fs::remove_dir_all(entry.path()));
        }
    }
}
