//! Writes a record.

use std::collections::BTreeMap;
use std::io::{Seek, Write};

use yepiao_crypto::hash::Digest;

use super::container::{PackError, Writer};
use super::files::{self, MANIFEST};
use super::manifest::Manifest;
use crate::json::JsonFault;

/// Why a record could not be written.
#[derive(Debug, thiserror::Error)]
pub enum RecordError {
    /// The zip could not be written.
    #[error("{0}")]
    Pack(#[from] PackError),
    /// The manifest could not be serialised.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The file name is not allowed, or has already been used.
    #[error("{0}: not allowed as an additional file in a record")]
    Name(String),
    /// A file exceeds its size limit.
    #[error("{name}: the file is {size} bytes, but the limit is {limit}")]
    TooLong {
        /// The file.
        name: String,
        /// The file's size in bytes.
        size: usize,
        /// The limit in bytes.
        limit: u64,
    },
}

/// Writes a record one file at a time. The same files in the same order always produce the same
/// bytes.
///
/// Only the names are checked: run [`super::audit()`] on the record before you publish it. `W`
/// holds no valid record before [`Self::finish`], so write to a temporary file and rename it
/// afterwards.
pub struct RecordWriter<W> {
    container: Writer<W>,
    digests: BTreeMap<String, Digest>,
}

impl<W: Write + Seek> RecordWriter<W> {
    /// `out` must be empty.
    pub const fn new(out: W) -> Self {
        Self { container: Writer::new(out), digests: BTreeMap::new() }
    }

    /// Adds a file with these bytes.
    pub fn file(&mut self, name: &str, bytes: &[u8]) -> Result<(), RecordError> {
        let limit = files::limit(name).ok_or_else(|| RecordError::Name(name.to_owned()))?;
        if u64::try_from(bytes.len()).unwrap_or(u64::MAX) > limit {
            return Err(RecordError::TooLong { name: name.to_owned(), size: bytes.len(), limit });
        }

        self.stream(name, |out| {
            Ok::<_, RecordError>(out.write_all(bytes).map_err(PackError::from)?)
        })
    }

    /// Adds a file whose contents are streamed by `write`.
    pub fn stream<E: From<RecordError>>(
        &mut self,
        name: &str,
        write: impl FnOnce(&mut dyn Write) -> Result<(), E>,
    ) -> Result<(), E> {
        if name == MANIFEST || files::limit(name).is_none() || self.digests.contains_key(name) {
            return Err(RecordError::Name(name.to_owned()).into());
        }

        let written = self.container.file(name, |out| write(out).map_err(StreamError::Caller));
        let (digest, ()) = written.map_err(|failure| match failure {
            StreamError::Caller(error) => error,
            StreamError::Pack(error) => RecordError::from(error).into(),
        })?;
        self.digests.insert(name.to_owned(), digest);
        Ok(())
    }

    /// The digests to include in the certificate, for the files written so far.
    pub fn certified(&self) -> BTreeMap<String, Digest> {
        let certified = self.digests.iter().filter(|(name, _)| files::is_certified(name));
        certified.map(|(name, digest)| (name.clone(), *digest)).collect()
    }

    /// Adds the manifest and ends the record.
    pub fn finish(self) -> Result<W, RecordError> {
        let Self { mut container, digests } = self;
        let manifest = Manifest::new(digests).to_bytes()?;
        container.file(MANIFEST, |out| Ok::<_, PackError>(out.write_all(&manifest)?))?;
        Ok(container.finish()?)
    }
}

/// A write error from either the caller or the container.
enum StreamError<E> {
    Caller(E),
    Pack(PackError),
}

impl<E> From<PackError> for StreamError<E> {
    fn from(error: PackError) -> Self {
        Self::Pack(error)
    }
}
