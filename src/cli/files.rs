//! Reading and writing files, with errors that name the file and what to do.

use std::io::{self, Read, Write as _};

use ring::digest::{Context, SHA256};
use tempfile::NamedTempFile;
use yepiao_assembly::encoding;
pub(super) use yepiao_platform::files::folder_of;
use yepiao_platform::files::{persist_new, shared_temp_file_in};
use yepiao_platform::{private, shell};

use crate::cli::prelude::*;

/// Reads a whole file, or standard input if the path is `-`.
pub(super) fn read(path: &Path, lang: Language) -> Result<Vec<u8>, CommandError> {
    let bytes = if path.as_os_str() == "-" {
        // Preallocate, so that growing the buffer does not leave copies of a secret in memory.
        let mut bytes = Vec::with_capacity(1 << 16);
        io::stdin().lock().read_to_end(&mut bytes).map(|_| bytes)
    } else {
        std::fs::read(path)
    };
    bytes.map_err(|error| cannot_read(path, &error, lang))
}

/// Converts text from any encoding that Notepad uses on Chinese Windows to UTF-8 without a byte
/// order mark. Binary data is returned unchanged.
pub(super) fn as_utf8(bytes: Vec<u8>) -> Zeroizing<Vec<u8>> {
    let bytes = Zeroizing::new(bytes);
    let (text, is_malformed) = encoding::decode(&bytes);
    let decoded = Zeroizing::new(text.into_owned().into_bytes());

    if is_malformed { bytes } else { decoded }
}

/// Reads a text file and strips trailing newlines.
pub(super) fn read_text(path: &Path, lang: Language) -> Result<Zeroizing<String>, CommandError> {
    let bytes = as_utf8(read(path, lang)?);
    let text = std::str::from_utf8(&bytes)
        .map_err(|_| CommandError::at(path, lang.pick("不是 UTF-8 文本", "is not UTF-8 text")))?;
    Ok(Zeroizing::new(text.trim_end_matches(['\n', '\r']).to_owned()))
}

/// Hashes a stream in pieces, because it can be larger than the memory of a small server.
pub(super) fn digest(mut input: impl Read) -> io::Result<Digest> {
    let mut hasher = Context::new(&SHA256);
    let mut piece = Vec::new();
    while (&mut input).take(1 << 20).read_to_end(&mut piece)? > 0 {
        hasher.update(&piece);
        piece.clear();
    }
    hasher.finish().as_ref().try_into().map(Digest).map_err(io::Error::other)
}

/// Fails with advice if other users of the machine can read or change a file.
pub(super) fn check_private(path: &Path, lang: Language) -> Result<(), CommandError> {
    let is_shared =
        private::others_have_access(path).map_err(|error| cannot_read(path, &error, lang))?;
    if !is_shared {
        return Ok(());
    }

    let advice = lang.pick(
        "别人也能读这个文件。如果它在 U 盘上，请先复制到自己的文件夹；否则请运行 ",
        "others can read it. If it is on a USB stick, copy it to your own folder. Otherwise, run ",
    );
    let command = printable(&private::restrict_command(path), 4096);
    Err(CommandError(format!("{}: {advice}{command}", shown(path))))
}

/// A path as an argument of a command that the user can paste into their shell.
pub(super) fn as_argument(path: &Path) -> String {
    shell::quote(&shown(path))
}

/// Creates a folder for a command's output, unless it exists.
pub(super) fn create_folder(folder: &Path, lang: Language) -> Result<(), CommandError> {
    std::fs::create_dir_all(folder)
        .map_err(|error| fault(folder, lang.pick("不能建立", "cannot be created"), &error, lang))
}

/// A file that is written under a temporary name, and deleted unless it is finished.
pub(super) struct NewFile<'p> {
    path: &'p Path,
    file: NamedTempFile,
    lang: Language,
}

impl<'p> NewFile<'p> {
    /// Fails if the file already exists.
    pub(super) fn create(path: &'p Path, lang: Language) -> Result<Self, CommandError> {
        if path.try_exists().unwrap_or(false) {
            return Err(already_exists(path, lang));
        }

        let file = shared_temp_file_in(folder_of(path))
            .map_err(|error| cannot_write(path, &error, lang))?;
        Ok(Self { path, file, lang })
    }

    /// Creates a temporary file that contains `bytes`.
    pub(super) fn with_content(
        path: &'p Path,
        bytes: &[u8],
        lang: Language,
    ) -> Result<Self, CommandError> {
        let mut file = Self::create(path, lang)?;
        file.file().write_all(bytes).map_err(|error| cannot_write(path, &error, lang))?;
        Ok(file)
    }

    /// The underlying file.
    pub(super) fn file(&mut self) -> &mut std::fs::File {
        self.file.as_file_mut()
    }

    /// Syncs the file to disk and moves it to its final path.
    pub(super) fn finish(self) -> Result<(), CommandError> {
        let Self { path, file, lang } = self;
        let done = file.as_file().sync_all().and_then(|()| persist_new(file, path));
        done.map_err(|error| cannot_write(path, &error, lang))
    }
}

pub(super) fn cannot_read(path: &Path, error: &io::Error, lang: Language) -> CommandError {
    fault(path, lang.pick("不能读取", "cannot be read"), error, lang)
}

pub(super) fn cannot_write(path: &Path, error: &io::Error, lang: Language) -> CommandError {
    fault(path, lang.pick("不能写入", "cannot be written"), error, lang)
}

pub(super) fn already_exists(path: &Path, lang: Language) -> CommandError {
    let what = lang
        .pick("已经存在；请换一个名字或文件夹", "is already there; choose another name or folder");
    CommandError::at(path, what)
}

/// Formats an I/O error with the path, the failed operation and the cause.
pub(super) fn fault(path: &Path, what: &str, error: &io::Error, lang: Language) -> CommandError {
    let reason = match error.kind() {
        io::ErrorKind::NotFound => lang.pick("没有这个文件", "no such file").to_owned(),
        io::ErrorKind::PermissionDenied => lang.pick("没有权限", "permission denied").to_owned(),
        io::ErrorKind::IsADirectory => lang.pick("这是文件夹", "it is a folder").to_owned(),
        io::ErrorKind::StorageFull => lang.pick("磁盘已满", "the disk is full").to_owned(),
        _ => printable(&error.to_string(), 200),
    };
    CommandError(format!("{}: {what}: {reason}", shown(path)))
}

/// Returns the argument as text if it is a link, such as the one in a receipt's QR code.
pub(super) fn as_link(path: &Path) -> Option<&str> {
    path.to_str().filter(|text| text.starts_with("https://") || text.starts_with("http://"))
}
