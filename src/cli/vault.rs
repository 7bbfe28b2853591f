//! Private files: encrypted with a passphrase and readable by their owner only.
//!
//! A new file is verified by reading it back before it is moved into place. Updates replace the
//! file atomically, so a power failure leaves either the old or the new version.

use std::fs::{self, File, TryLockError};
use std::io::{self, Read, Write};

use clap::value_parser;
use tempfile::NamedTempFile;
use yepiao_crypto::age::{self, AgeFault, Work};
use yepiao_election::json;
use yepiao_platform::files::{FileLock, has_links, persist_new, sync_folder};
use yepiao_platform::private;

use super::files::{already_exists, cannot_read, cannot_write, fault, folder_of};
use super::random;
use super::text::Chinese as _;
use crate::cli::prelude::*;

/// The size limit for a private file, enough for the credentials of 200,000 voters.
pub(super) const MAX_VAULT_BYTES: u64 = 64 << 20;

/// `--work-factor`: for tests and very small machines.
pub(super) fn work_argument(lang: Language) -> Arg {
    option("work-factor", "N")
        .hide(true)
        .value_parser(value_parser!(u8).range(1..=20))
        .help(lang.pick("口令的计算量 2^N，默认 18", "passphrase hashing cost, 2^N (default: 18)"))
}

/// The scrypt work factor for a new file.
pub(super) fn work(matches: &ArgMatches, lang: Language) -> Work {
    let work_factor = matches.get_one::<u8>("work-factor");
    let asked = work_factor.and_then(|log_n| Work::new(*log_n)).unwrap_or(Work::USUAL);
    if asked.log_n() < Work::USUAL.log_n() {
        print_error(lang.pick(
            "警告：--work-factor 低于 18，口令容易被猜出，只可用于试验",
            "warning: with --work-factor below 18 the passphrase is easy to guess; use this for \
             testing only",
        ));
    }
    asked
}

/// An encrypted file that has been written and verified, but not yet moved into place.
pub(super) struct NewVault<'p> {
    path: &'p Path,
    file: NamedTempFile,
    lang: Language,
}

impl<'p> NewVault<'p> {
    /// Encrypts `plaintext` into a temporary file. Fails if the final `path` already exists.
    pub(super) fn create(
        path: &'p Path,
        plaintext: &[u8],
        passphrase: &str,
        work: Work,
        lang: Language,
    ) -> Result<Self, CommandError> {
        ensure_absent(path, lang)?;
        Ok(Self { path, file: write_encrypted(path, plaintext, passphrase, work, lang)?, lang })
    }

    /// Moves the file to its final path.
    pub(super) fn finish(self) -> Result<(), CommandError> {
        let Self { path, file, lang } = self;
        let done = persist_new(file, path).and_then(|()| sync_folder(folder_of(path)));
        done.map_err(|error| cannot_write(path, &error, lang))
    }
}

/// Writes an unencrypted file with the permissions that `create_in` gives. Fails if it exists.
pub(super) fn write_new(
    path: &Path,
    bytes: &[u8],
    create_in: fn(&Path) -> io::Result<NamedTempFile>,
    lang: Language,
) -> Result<(), CommandError> {
    ensure_absent(path, lang)?;

    let to_error = |error: io::Error| cannot_write(path, &error, lang);
    let mut file = create_in(folder_of(path)).map_err(to_error)?;
    file.write_all(bytes).and_then(|()| file.as_file().sync_all()).map_err(to_error)?;

    persist_new(file, path).and_then(|()| sync_folder(folder_of(path))).map_err(to_error)
}

/// An open encrypted file, held under an exclusive lock.
pub(super) struct Vault<'p> {
    path: &'p Path,
    lock: FileLock,
    passphrase: Zeroizing<String>,
    work: Work,
    lang: Language,
}

impl<'p> Vault<'p> {
    /// Locks and decrypts a file, and returns it with its plaintext.
    pub(super) fn open(
        path: &'p Path,
        passphrase: Zeroizing<String>,
        lang: Language,
    ) -> Result<(Self, Zeroizing<Vec<u8>>), CommandError> {
        let unusable = |text: &str| CommandError::at(path, text);

        // Replacing a linked file would leave the old content under the other name, and that copy
        // of the key would not be locked to a statement.
        if has_links(path) {
            return Err(unusable(lang.pick(
                "这是一个链接，或者这个文件有两个名字；请直接用原来的文件，并删去别的名字",
                "is a symbolic or hard link; use the original file, and remove the link",
            )));
        }

        // This checks the file type first, because opening a pipe would block.
        let encrypted = read_small(path, MAX_VAULT_BYTES, lang)?;
        let lock = match FileLock::try_new(path) {
            Ok(lock) => lock,
            Err(TryLockError::WouldBlock) => {
                return Err(unusable(
                    lang.pick("另一个程序正在用这个文件", "another program is using this file"),
                ));
            }
            Err(TryLockError::Error(error)) => {
                return Err(fault(path, lang.pick("不能打开", "cannot be opened"), &error, lang));
            }
        };

        // The previous lock holder may have replaced the file.
        if !fs::read(path).is_ok_and(|now| now == encrypted) {
            return Err(unusable(lang.pick(
                "文件刚被另一个程序改过；请再试一次",
                "another program has just changed it; try again",
            )));
        }

        // Callers assume that what they read is durable, but an earlier run may have stopped
        // between renaming the file and syncing its folder.
        lock.sync().map_err(|error| cannot_write(path, &error, lang))?;

        // An editor may have added whitespace around the passphrase, and earlier versions treated a
        // byte order mark as its first character.
        let variants = [passphrase.trim().to_owned(), ["\u{feff}", passphrase.as_str()].concat()]
            .map(Zeroizing::new);
        let mut decrypted = age::decrypt(&encrypted, &passphrase);
        let mut passphrase = passphrase;
        for variant in variants {
            if matches!(decrypted, Err(AgeFault::Passphrase)) && *variant != *passphrase {
                decrypted = age::decrypt(&encrypted, &variant);
                passphrase = variant;
            }
        }

        let (plaintext, work) = decrypted.map_err(|fault| unusable(&fault.say(lang)))?;
        Ok((Self { path, lock, passphrase, work, lang }, plaintext))
    }

    /// Replaces the file's content with `plaintext` and syncs it to disk.
    pub(super) fn replace(&mut self, plaintext: &[u8]) -> Result<(), CommandError> {
        let Self { path, lang, .. } = *self;
        let next = write_encrypted(path, plaintext, &self.passphrase, self.work, lang)?;
        self.lock.replace(next).map_err(|error| cannot_write(path, &error, lang))
    }
}

/// Writes an encrypted temporary file, syncs it, and verifies it by reading it back.
fn write_encrypted(
    path: &Path,
    plaintext: &[u8],
    passphrase: &str,
    work: Work,
    lang: Language,
) -> Result<NamedTempFile, CommandError> {
    let encrypted = age::encrypt(plaintext, passphrase, work, &mut random(lang)?);
    let encrypted =
        encrypted.ok_or_else(|| CommandError::new(lang.pick("不能加密", "cannot encrypt")))?;

    let to_error = |error: io::Error| cannot_write(path, &error, lang);
    let mut file = private::portable_temp_file_in(folder_of(path)).map_err(to_error)?;
    file.write_all(&encrypted).and_then(|()| file.as_file().sync_all()).map_err(to_error)?;

    let read_back =
        fs::read(file.path()).ok().and_then(|bytes| age::decrypt(&bytes, passphrase).ok());
    if read_back.is_some_and(|(read_back, _)| read_back.as_slice() == plaintext) {
        Ok(file)
    } else {
        let text = lang.pick(
            "写下的文件读不回来；请检查磁盘，换一个地方再试",
            "the file could not be read back after writing; check the disk, or try another \
             location",
        );
        Err(CommandError::at(path, text))
    }
}

/// Fails if the path already exists.
pub(super) fn ensure_absent(path: &Path, lang: Language) -> Result<(), CommandError> {
    if fs::symlink_metadata(path).is_ok() {
        return Err(already_exists(path, lang));
    }
    Ok(())
}

/// Reads a secret from the first line of a file, which must be readable only by its owner.
pub(super) fn read_secret(path: &Path, lang: Language) -> Result<Zeroizing<String>, CommandError> {
    const MAX_BYTES: u64 = 4096;

    let bytes = super::files::as_utf8(read_small(path, MAX_BYTES, lang)?);
    super::files::check_private(path, lang)?;

    let line = bytes.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let line = std::str::from_utf8(line).map(|line| line.trim_end_matches('\r'));
    line.map(|line| Zeroizing::new(line.to_owned())).map_err(|_| {
        let text = lang.pick("不是 UTF-8 文本", "is not UTF-8 text");
        CommandError::at(path, text)
    })
}

/// Reads a file of canonical JSON, which an editor may have re-encoded or ended with a newline.
pub(super) fn read_canonical<T: serde::Serialize + serde::de::DeserializeOwned>(
    path: &Path,
    max_bytes: u64,
    lang: Language,
) -> Result<T, CommandError> {
    let bytes = super::files::as_utf8(read_small(path, max_bytes, lang)?);
    json::from_canonical(bytes.trim_ascii_end()).map_err(|fault| fault.in_file(path, lang))
}

/// Reads a regular file of at most `max_bytes` bytes.
pub(super) fn read_small(
    path: &Path,
    max_bytes: u64,
    lang: Language,
) -> Result<Vec<u8>, CommandError> {
    let to_error = |error: io::Error| cannot_read(path, &error, lang);
    // Check the file type first, because opening a pipe would block.
    let found = fs::metadata(path).map_err(to_error)?;
    if !found.is_file() {
        let text = lang.pick("不是普通文件", "is not a regular file");
        return Err(CommandError::at(path, text));
    }

    let mut bytes =
        Vec::with_capacity(usize::try_from(found.len().min(max_bytes)).unwrap_or_default());
    let read = File::open(path)
        .and_then(|file| file.take(max_bytes.saturating_add(1)).read_to_end(&mut bytes));
    read.map_err(to_error)?;
    if u64::try_from(bytes.len()).unwrap_or(u64::MAX) > max_bytes {
        let text = lang.pick("文件太大", "is too large");
        return Err(CommandError::at(path, text));
    }
    Ok(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    const LANG: Language = Language::English;

    fn work() -> Work {
        Work::new(2).unwrap()
    }

    fn open<'p>(path: &'p Path, passphrase: &str) -> Result<(Vault<'p>, Vec<u8>), String> {
        let opened = Vault::open(path, Zeroizing::new(passphrase.into()), LANG);
        opened
            .map(|(vault, plaintext)| (vault, plaintext.to_vec()))
            .map_err(|CommandError(text)| text)
    }

    #[test]
    fn open_vault_stays_locked_after_its_content_is_replaced() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        NewVault::create(&path, b"one", "passphrase", work(), LANG)
            .ok()
            .unwrap()
            .finish()
            .ok()
            .unwrap();
        assert!(
            NewVault::create(&path, b"other", "passphrase", work(), LANG).is_err(),
            "overwritten"
        );

        let (mut first, plaintext) = open(&path, "passphrase").unwrap();
        assert_eq!(plaintext, b"one");
        assert!(
            open(&path, "passphrase")
                .err()
                .unwrap()
                .ends_with("another program is using this file")
        );

        first.replace(b"two").ok().unwrap();
        // The replacement file is locked too.
        assert!(
            open(&path, "passphrase")
                .err()
                .unwrap()
                .ends_with("another program is using this file")
        );

        drop(first);
        assert_eq!(open(&path, "passphrase").unwrap().1, b"two");
        assert!(
            open(&path, "passphrasf")
                .err()
                .unwrap()
                .ends_with("this passphrase does not open the file")
        );
        assert_eq!(
            fs::read_dir(folder.path()).unwrap().count(),
            1,
            "something half-written was left"
        );
        assert!(!private::others_have_access(&path).unwrap());
    }

    #[test]
    fn a_vault_whose_passphrase_began_with_a_byte_order_mark_opens_without_it() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        NewVault::create(&path, b"one", "\u{feff}passphrase", work(), LANG)
            .ok()
            .unwrap()
            .finish()
            .ok()
            .unwrap();
        assert_eq!(open(&path, "passphrase").unwrap().1, b"one");
    }

    /// Otherwise a key could be locked under one name and remain unlocked under the other.
    #[cfg(unix)]
    #[test]
    fn rejects_vault_with_symbolic_or_hard_link() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("key");
        let link = folder.path().join("link");
        let twin = folder.path().join("twin");
        NewVault::create(&path, b"one", "passphrase", work(), LANG)
            .ok()
            .unwrap()
            .finish()
            .ok()
            .unwrap();

        std::os::unix::fs::symlink(&path, &link).unwrap();
        assert!(open(&link, "passphrase").err().unwrap().contains("is a symbolic or hard link"));
        assert!(open(&path, "passphrase").is_ok());

        fs::hard_link(&path, &twin).unwrap();
        for name in [&path, &twin] {
            assert!(open(name, "passphrase").err().unwrap().contains("is a symbolic or hard link"));
        }
    }
}
