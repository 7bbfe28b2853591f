//! Opens the files to be verified, and explains why one cannot be used.
//!
//! Only regular files are accepted. A pipe cannot be read twice, which `--against` needs, and
//! opening one without a writer would hang; a device never ends.

use std::fs::{self, File};
use std::io::{self, BufReader, Read, Seek, SeekFrom};

use yepiao_election::log::note::{MAX_NOTE, NoteFault};
use yepiao_election::record::container::ContainerFault;

use super::sheet::group_digits;
use crate::cli::files::{self, as_link};
use crate::cli::prelude::*;
use crate::cli::text::Chinese as _;

/// Every archive starts with the name of its first member. A file without this prefix is not
/// audited as an archive.
const MAGIC: &[u8; 9] = b"BELENIOS\0";

/// Why a file cannot be used.
#[derive(Debug)]
pub(in crate::cli) enum FileError {
    /// The file does not exist.
    Missing,
    /// A symbolic link whose target does not exist.
    BrokenLink,
    /// A cycle of symbolic links.
    LinkLoop,
    /// The user has no permission to read the file.
    Forbidden,
    /// A folder.
    Folder,
    /// A folder that is not an unpacked record or evidence file.
    OtherFolder,
    /// An unpacked folder has a file that cannot be part of it.
    StrayFile(ContainerFault),
    /// A signed tally without its record.
    Certificate(Digest),
    /// A receipt or checkpoint without the file to compare it with.
    NoteAlone,
    /// A URL that does not point to a poll.
    OtherLink,
    NotDownloaded {
        url: String,
        reason: String,
    },
    /// A pipe, device or socket.
    Special,
    /// Neither an archive nor a zip. The flag is `true` if the file is empty.
    Foreign(bool),
    /// A zip without a record manifest.
    NoManifest,
    /// Not a page of log entries from the API.
    NoEntries,
    /// Not a well-formed receipt or checkpoint.
    NoNote(NoteFault),
    /// A picture where a receipt or checkpoint was expected. Only the web app reads QR codes.
    Picture,
    /// Any other I/O error, with the number of bytes read before it.
    System(u64, io::Error),
}

/// The file that cannot be used, and why.
pub(super) type InputError<'p> = (&'p Path, FileError);

impl From<io::Error> for FileError {
    fn from(error: io::Error) -> Self {
        Self::System(0, error)
    }
}

impl FileError {
    /// Explains why `bytes` could not be parsed as a receipt or checkpoint.
    pub(super) fn from_note_fault(fault: NoteFault, bytes: &[u8]) -> Self {
        if infer::is_image(bytes) { Self::Picture } else { Self::NoNote(fault) }
    }

    /// A one-line message with the file name, the location, the problem and what to do.
    pub(in crate::cli) fn line(&self, path: &Path, lang: Language) -> String {
        // A slip's link may be passed by mistake, and its fragment is the voter's credential.
        let file = match as_link(path).and_then(|link| link.split_once('#')) {
            Some((page, _)) => shown(Path::new(page)),
            None => shown(path),
        };
        let text = match self {
            Self::Missing => lang.pick(
                "没有这个文件；请核对文件名和所在的文件夹",
                "no such file; check its name and folder",
            ),
            Self::BrokenLink => lang.pick(
                "这是一个快捷链接，它指向的文件不在了；请直接指定原文件",
                "broken symbolic link; pass the file itself",
            ),
            Self::LinkLoop => lang.pick(
                "这是一个快捷链接，绕来绕去没有尽头；请直接指定原文件",
                "symbolic link loop; pass the file itself",
            ),
            Self::Forbidden => lang.pick(
                "没有权限读取；请复制一份到自己的文件夹，或请管理员开放权限",
                "permission denied; copy the file to a folder you own, or ask for access",
            ),
            Self::Folder => lang
                .pick("这是文件夹；请指定里面的文件", "this is a folder; pass the file inside it"),
            Self::OtherFolder => lang.pick(
                "这个文件夹不是单独解压的选举档案或证据文件；请指定 record.zip 或 evidence.zip，或把它解压到一个空文件夹",
                "this folder is not an unpacked record or evidence file, or has extra files; \
                 pass record.zip or evidence.zip, or unpack it into an empty folder",
            ),
            Self::StrayFile(fault) => {
                let fault = printable(&fault.say(lang), 200);
                return lang.select([
                    format!("{file}：{fault}；请把它移出文件夹，或指定原来的 zip"),
                    format!("{file}: {fault}; move it out of the folder, or pass the original zip"),
                ]);
            }
            Self::Certificate(digest) => {
                let code = group_digits(*digest);
                return lang.select([
                    format!(
                        "{file}：这是签名的计票结果，里面没有选票，不能重算，所以没有核对；请指定 record.zip 或公开页的网址，再看报告里的结果校验码是不是 {code}"
                    ),
                    format!(
                        "{file}: a signed tally has no ballots to recount, so nothing was checked; pass record.zip or the poll's URL, and check that the report's result code is {code}"
                    ),
                ]);
            }
            Self::NoteAlone => lang.pick(
                "这是回执或防改码；请指定 record.zip、evidence.zip 或公开页的网址，把它写在 --receipt 或 --checkpoint 后面",
                "this is a receipt or checkpoint; pass record.zip, evidence.zip or the poll's \
                 URL, and add this file with --receipt or --checkpoint",
            ),
            Self::OtherLink => lang.pick(
                "不是表决公开页的网址（https://…/p/…）；请从那个页面下载 record.zip 或 evidence.zip，再指定文件",
                "not the URL of a poll (https://…/p/…); download record.zip or evidence.zip from that page, and pass the file",
            ),
            Self::NotDownloaded { url, reason } => {
                let url = printable(url, 400);
                return lang.select([
                    format!(
                        "{url}：没有下载到选举档案（{reason}）；请从公开页下载 record.zip，再指定文件"
                    ),
                    format!(
                        "{url}: the record was not downloaded ({reason}); get record.zip from the poll's public page, and pass the file"
                    ),
                ]);
            }
            Self::Special => lang.pick(
                "不是普通文件（是管道或设备）；请先存成文件再检查",
                "this is a pipe or device, not a regular file; save it as a file first",
            ),
            Self::Foreign(true) => {
                lang.pick("空文件；请重新取得一份", "byte 0: the file is empty; download it again")
            }
            Self::Foreign(false) => lang.pick(
                "字节 0：不是选举文件（开头不是 BELENIOS，也不是完整的 zip）；请指定 record.zip 或 .bel 文件，下载来的请重新下载",
                "byte 0: not an election archive (no BELENIOS header) or a complete zip; pass \
                 record.zip or a .bel file, or download it again",
            ),
            Self::NoManifest => lang.pick(
                "是 zip，但不是选举档案（没有 manifest.json）；请指定 record.zip。备案材料 filing.zip 请先解压，record.zip 在里面",
                "this zip is not a record, because it has no manifest.json; pass record.zip. If \
                 this is filing.zip, unpack it to find record.zip",
            ),
            Self::NoEntries => lang.pick(
                "不是公开记录的条目；请照检查报告里的网址重新下载",
                "this file does not contain log entries; download them again from the URL in the \
                 report",
            ),
            Self::Picture => lang.pick(
                "这是图片，命令行读不了；请扫图上的二维码，用扫出的链接（加引号）代替文件名，或在 /verify 页面打开图片",
                "this command cannot read pictures; scan the QR code and pass its link in quotes, or open the picture at /verify",
            ),
            Self::NoNote(fault) => {
                let fault = fault.say(lang);
                return lang.select([
                    format!(
                        "{file}：不是回执或防改码，或者复制时损坏了（{fault}），没有查成；请用最初保存的那一份"
                    ),
                    format!(
                        "{file}: not a receipt or checkpoint, or damaged when copied \
                         ({fault}); use the file as it was first saved"
                    ),
                ]);
            }
            Self::System(offset, error) => {
                let error = printable(&error.to_string(), 200);
                return lang.select([
                    format!(
                        "{file}：字节 {offset}：读不出来（系统原话：{error}）；请换一份，或检查磁盘"
                    ),
                    format!(
                        "{file}: byte {offset}: cannot be read: {error}; try another copy, or check the disk"
                    ),
                ]);
            }
        };
        format!("{file}{}{text}", lang.pick("：", ": "))
    }
}

/// Reads a saved receipt or checkpoint from a file, or from a link passed instead of a file name.
pub(super) fn read_note_bytes(path: &Path) -> Result<Vec<u8>, FileError> {
    match as_link(path) {
        Some(link) => Ok(link.as_bytes().to_vec()),
        None => Input::open(path)?.beginning(MAX_NOTE),
    }
}

/// A file to be checked.
pub(in crate::cli) struct Input {
    file: File,
    /// The size in bytes when the file was opened.
    pub(super) length: u64,
    /// Whether the file starts with an archive's magic bytes.
    pub(in crate::cli) is_archive: bool,
}

impl Input {
    /// Opens a file and looks at its first bytes.
    pub(in crate::cli) fn open(path: &Path) -> Result<Self, FileError> {
        // Check the file type first, because opening a pipe would block.
        let found = fs::metadata(path).map_err(|error| classify_open_error(path, error))?;
        if found.is_dir() {
            return Err(FileError::Folder);
        }
        if !found.is_file() {
            return Err(FileError::Special);
        }
        Self::from_file(File::open(path).map_err(|error| classify_open_error(path, error))?)
    }

    pub(super) fn from_file(mut file: File) -> Result<Self, FileError> {
        let found = file.metadata()?;
        file.rewind()?;

        let mut start = Vec::new();
        (&mut file).take(9).read_to_end(&mut start)?;
        if start.is_empty() {
            return Err(FileError::Foreign(true));
        }
        Ok(Self { file, length: found.len(), is_archive: start == MAGIC })
    }

    /// Opens a file that must be an archive.
    pub(super) fn archive(path: &Path) -> Result<Self, FileError> {
        let input = Self::open(path)?;
        if input.is_archive { Ok(input) } else { Err(FileError::Foreign(false)) }
    }

    /// A second handle on the file. The two share their position, so seek before each use.
    pub(super) fn share(&self) -> Result<File, FileError> {
        Ok(self.file.try_clone()?)
    }

    /// The digest of the whole file.
    pub(super) fn digest(mut self) -> Result<Digest, FileError> {
        Ok(files::digest(self.read()?)?)
    }

    /// Reads up to `max_bytes` plus one byte, so that the caller can detect an oversized file.
    pub(in crate::cli) fn beginning(mut self, max_bytes: usize) -> Result<Vec<u8>, FileError> {
        let mut bytes = Vec::new();
        let max_bytes = u64::try_from(max_bytes).unwrap_or(u64::MAX).saturating_add(1);
        self.read()?.take(max_bytes).read_to_end(&mut bytes)?;
        Ok(bytes)
    }

    /// Rewinds the file and returns a buffered reader.
    pub(in crate::cli) fn read(&mut self) -> Result<BufReader<&mut File>, FileError> {
        self.file.rewind()?;
        Ok(BufReader::with_capacity(1 << 16, &mut self.file))
    }
}

fn classify_open_error(path: &Path, error: io::Error) -> FileError {
    let is_link = fs::symlink_metadata(path).is_ok_and(|found| found.is_symlink());
    match error.kind() {
        io::ErrorKind::NotFound if is_link => FileError::BrokenLink,
        io::ErrorKind::NotFound => FileError::Missing,
        io::ErrorKind::PermissionDenied => FileError::Forbidden,
        // The standard library has no stable `ErrorKind` for a symlink loop yet.
        _ if is_link => FileError::LinkLoop,
        _ => FileError::System(0, error),
    }
}

/// A reader that remembers I/O errors. The audit reports them as faults in the archive, so without
/// this a bad disk would look like forgery.
pub(in crate::cli) struct ErrorTracker<R> {
    input: R,
    read: u64,
    error: Option<io::Error>,
}

impl<R> ErrorTracker<R> {
    pub(super) fn new(input: R) -> Self {
        Self { input, read: 0, error: None }
    }

    /// Returns the I/O error that interrupted reading, if any.
    pub(super) fn obstacle(self) -> Option<FileError> {
        let read = self.read;
        self.error.map(|error| FileError::System(read, error))
    }
}

impl<R: Read> Read for ErrorTracker<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let outcome = self.input.read(buffer);
        match &outcome {
            Ok(count) => {
                self.read = self.read.saturating_add(u64::try_from(*count).unwrap_or(u64::MAX));
            }
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => self.error = Some(io::Error::new(error.kind(), error.to_string())),
        }
        outcome
    }
}

impl<R: Seek> Seek for ErrorTracker<R> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let outcome = self.input.seek(to);
        if let Err(error) = &outcome {
            self.error = Some(io::Error::new(error.kind(), error.to_string()));
        }
        outcome
    }
}

#[cfg(test)]
mod tests {
    use yepiao_election::audit::audit;

    use super::*;

    struct BadDisk;

    impl Read for BadDisk {
        fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
            Err(io::Error::other("bad sector"))
        }
    }

    #[test]
    fn read_error_is_not_reported_as_forgery() {
        let archive: &[u8] = include_bytes!("../../../tests/vectors/archives/mini.bel");
        let mut watched = ErrorTracker::new((&archive[..20_000]).chain(BadDisk));
        let report = audit(&mut watched, &mut |_| {});
        assert!(!report.is_valid());
        let line = watched.obstacle().unwrap().line(Path::new("a.bel"), Language::English);
        assert_eq!(
            line,
            "a.bel: byte 20000: cannot be read: bad sector; try another copy, or check the disk"
        );

        let mut watched = ErrorTracker::new(archive);
        assert!(audit(&mut watched, &mut |_| {}).is_valid());
        assert!(watched.obstacle().is_none());
    }
}
