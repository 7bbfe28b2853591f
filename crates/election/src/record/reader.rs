//! Opens a record and reads its files.

use std::io::{self, Read, Seek};

use yepiao_crypto::hash::{Digest, Hasher};

use super::container::{Container, EntryFault, EntryReader, NotAContainer};
use super::files::{self, MANIFEST};

/// Why a file is not a record at all. Every other fault is reported by the audit.
#[derive(Debug, thiserror::Error)]
pub enum NotARecord {
    /// Not a zip.
    #[error("{0}")]
    Container(#[from] NotAContainer),
    /// A zip without a manifest.
    #[error("the zip has no {MANIFEST}")]
    NoManifest,
}

/// An open record. Its contents are not checked yet: [`super::audit()`] does that.
pub struct Record<R> {
    container: Container<R>,
}

impl<R: Read + Seek> Record<R> {
    /// Opens a record: a zip with a manifest.
    pub fn open(input: R) -> Result<Self, NotARecord> {
        Self::from_container(Container::open(input, files::limit)?)
    }

    /// Takes a container that was opened with [`files::limit`].
    pub fn from_container(container: Container<R>) -> Result<Self, NotARecord> {
        if container.lists(MANIFEST) { Ok(Self { container }) } else { Err(NotARecord::NoManifest) }
    }

    /// The container.
    pub const fn container(&self) -> &Container<R> {
        &self.container
    }

    /// Returns the underlying reader.
    pub fn into_inner(self) -> R {
        self.container.into_inner()
    }

    /// The total uncompressed size of all files, according to their headers.
    pub fn size(&self) -> u64 {
        self.container
            .names()
            .filter_map(|name| self.container.size(name))
            .fold(0, u64::saturating_add)
    }

    /// Reads a file into memory. Returns `None` if it is missing or has to be streamed.
    pub fn file(&self, name: &str) -> io::Result<Option<File>> {
        let Some(mut stream) = self.stream(name).filter(|_| !files::is_long(name)) else {
            return Ok(None);
        };
        let mut bytes = Vec::new();
        stream.read_to_end(&mut bytes)?;
        let (digest, fault) = stream.finish()?;
        Ok(Some(File { bytes, digest, fault }))
    }

    /// Opens a file for streaming.
    pub fn stream(&self, name: &str) -> Option<Stream<'_, R>> {
        self.container.read(name).map(Stream::new)
    }
}

/// A file that has been read into memory.
pub struct File {
    /// The content.
    pub bytes: Vec<u8>,
    /// The SHA-256 of the content.
    pub digest: Digest,
    /// Any fault in the file's zip entry.
    pub fault: Option<EntryFault>,
}

/// A reader that hashes a file as it is read.
pub struct Stream<'r, R> {
    entry: EntryReader<'r, R>,
    hasher: Hasher,
}

impl<'r, R: Read + Seek> Stream<'r, R> {
    pub(crate) fn new(entry: EntryReader<'r, R>) -> Self {
        Self { entry, hasher: Hasher::default() }
    }

    /// Reads the rest of the file, and returns its digest and any fault in its zip entry.
    pub fn finish(mut self) -> io::Result<(Digest, Option<EntryFault>)> {
        io::copy(&mut self, &mut io::sink())?;
        Ok((self.hasher.finish(), self.entry.fault()))
    }
}

impl<R: Read + Seek> Read for Stream<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.entry.read(buffer)?;
        self.hasher.update(buffer.get(..count).unwrap_or_default());
        Ok(count)
    }
}
