//! Reads an unpacked record or evidence file in place, as one stream of its files.

use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom};
use std::ops::Range;
use std::path::{Path, PathBuf};

use yepiao_election::record::container::{MAX_ENCLOSING_FOLDERS, MAX_ENTRIES, UnpackedFile};

use super::input::FileError;

/// Leaves room for `__MACOSX` above the enclosing folders, and for `list` or `strong` below them.
const MAX_DEPTH: usize = MAX_ENCLOSING_FOLDERS + 2;

#[derive(Default)]
pub(super) struct Folder {
    pub(super) listing: Vec<UnpackedFile>,
    length: u64,
    /// Each file's path and its byte range in the stream.
    parts: Vec<(PathBuf, Range<u64>)>,
    /// How many files and folders were found.
    entry_count: usize,
    position: u64,
}

impl Folder {
    pub(super) fn open(path: &Path) -> Result<Self, FileError> {
        let mut folder = Self::default();
        folder.add_entries(path, &[], 0)?;
        Ok(folder)
    }

    fn add_entries(&mut self, folder: &Path, prefix: &[u8], depth: usize) -> Result<(), FileError> {
        for entry in fs::read_dir(folder)? {
            self.entry_count = self.entry_count.saturating_add(1);
            if self.entry_count > MAX_ENTRIES || depth > MAX_DEPTH {
                return Err(FileError::OtherFolder);
            }

            let entry = entry?;
            // This does not follow links, which could lead anywhere on the auditor's computer.
            let metadata = entry.metadata()?;
            let mut path = [prefix, entry.file_name().as_encoded_bytes()].concat();

            if metadata.is_dir() {
                path.push(b'/');
                self.add_entries(&entry.path(), &path, depth.saturating_add(1))?;
            } else if metadata.is_file() {
                let start = self.length;
                self.length = start.saturating_add(metadata.len());
                self.parts.push((entry.path(), start..self.length));
                self.listing.push(UnpackedFile { path, size: metadata.len() });
            } else {
                return Err(FileError::OtherFolder);
            }
        }
        Ok(())
    }
}

impl Read for Folder {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let position = self.position;
        let Some((path, range)) = self.parts.iter().find(|(_, range)| range.contains(&position))
        else {
            return Ok(0);
        };

        // Keeping all files open would exceed the default limit of macOS, which is 256.
        let mut file = File::open(path)?;
        file.seek(SeekFrom::Start(position.saturating_sub(range.start)))?;
        let count = file.take(range.end.saturating_sub(position)).read(buffer)?;

        self.position = position.saturating_add(u64::try_from(count).unwrap_or(u64::MAX));
        Ok(count)
    }
}

impl Seek for Folder {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let position = match to {
            SeekFrom::Start(position) => Some(position),
            SeekFrom::End(offset) => self.length.checked_add_signed(offset),
            SeekFrom::Current(offset) => self.position.checked_add_signed(offset),
        };
        self.position = position.ok_or(io::ErrorKind::InvalidInput)?;
        Ok(self.position)
    }
}
