//! Writes a container deterministically.

use std::io::{self, Seek, SeekFrom, Write};

use flate2::write::DeflateEncoder;
use flate2::{Compression, Crc};
use yepiao_crypto::hash::{Digest, Hasher};

use super::MAX_ENTRIES;
use super::layout::{Central, Common, DEFLATED, End, NEEDED};

/// Why a file cannot be packed.
#[derive(Debug, thiserror::Error)]
pub enum PackError {
    /// A file or the whole container exceeds the zip format's 4 GiB limit.
    #[error("the record would be larger than 4 GiB")]
    TooLong,
    /// There are more files than the reader accepts.
    #[error("more than {MAX_ENTRIES} files")]
    TooMany,
    /// The output failed.
    #[error(transparent)]
    Io(#[from] io::Error),
}

/// Every file is dated 1980-01-01 00:00, the earliest zip timestamp, to keep the output
/// reproducible.
const STAMP: u32 = 0x0021_0000;

/// Writes files in sequence. The output is not a valid zip until [`Self::finish`] is called.
pub struct Writer<W> {
    out: W,
    position: u64,
    entries: Vec<(Common, u32)>,
}

impl<W: Write + Seek> Writer<W> {
    /// `out` must be empty.
    pub const fn new(out: W) -> Self {
        Self { out, position: 0, entries: Vec::new() }
    }

    /// Packs a file whose bytes `write` produces; returns their digest and what `write` returned.
    pub fn file<T, E: From<PackError>>(
        &mut self,
        name: &str,
        write: impl FnOnce(&mut dyn Write) -> Result<T, E>,
    ) -> Result<(Digest, T), E> {
        if self.entries.len() >= MAX_ENTRIES {
            return Err(PackError::TooMany.into());
        }

        let start = u32::try_from(self.position).map_err(|_| PackError::TooLong)?;
        let mut common = Common {
            needed: NEEDED,
            flags: 0,
            method: DEFLATED,
            stamp: STAMP,
            crc: 0,
            packed: 0,
            size: 0,
            name: name.as_bytes().to_vec(),
            extra: 0,
        };

        // The size and checksum are not known yet, so the header is rewritten after the data.
        self.out.write_all(&common.write_local()).map_err(PackError::from)?;
        let (packed, outcome) = pack(&mut self.out, write)?;

        common.crc = packed.crc;
        common.packed = u32::try_from(packed.count).map_err(|_| PackError::TooLong)?;
        common.size = u32::try_from(packed.size).map_err(|_| PackError::TooLong)?;
        let end = common.data_offset(u64::from(start)).saturating_add(packed.count);
        self.rewrite_header(&common, start, end).map_err(PackError::from)?;

        self.position = end;
        self.entries.push((common, start));
        Ok((packed.digest, outcome))
    }

    fn rewrite_header(&mut self, common: &Common, start: u32, end: u64) -> io::Result<()> {
        self.out.seek(SeekFrom::Start(u64::from(start)))?;
        self.out.write_all(&common.write_local())?;
        self.out.seek(SeekFrom::Start(end)).map(drop)
    }

    /// Writes the central directory and returns the underlying writer.
    pub fn finish(mut self) -> Result<W, PackError> {
        let mut directory = Vec::new();
        for (common, offset) in &self.entries {
            directory.extend(Central::write(common, *offset));
        }

        let start = u32::try_from(self.position).map_err(|_| PackError::TooLong)?;
        let size = u32::try_from(directory.len()).map_err(|_| PackError::TooLong)?;
        let entries = u16::try_from(self.entries.len()).map_err(|_| PackError::TooMany)?;
        directory.extend(End::write(entries, size, start));

        self.out.write_all(&directory)?;
        self.out.flush()?;
        Ok(self.out)
    }
}

/// The sizes and the checksum of a packed file.
struct PackedFile {
    digest: Digest,
    crc: u32,
    /// The compressed size.
    count: u64,
    /// The uncompressed size.
    size: u64,
}

fn pack<W: Write, T, E: From<PackError>>(
    out: &mut W,
    write: impl FnOnce(&mut dyn Write) -> Result<T, E>,
) -> Result<(PackedFile, T), E> {
    // The data is mostly random digits, so higher compression levels gain almost nothing.
    let encoder = DeflateEncoder::new(out, Compression::fast());
    let mut writer = EntryWriter { encoder, crc: Crc::new(), hasher: Hasher::default() };
    let outcome = write(&mut writer)?;

    let EntryWriter { mut encoder, crc, hasher } = writer;
    encoder.try_finish().map_err(PackError::from)?;
    let count = encoder.total_out();
    let size = encoder.total_in();
    Ok((PackedFile { digest: hasher.finish(), crc: crc.sum(), count, size }, outcome))
}

/// Compresses and hashes a file as it is written.
struct EntryWriter<W: Write> {
    encoder: DeflateEncoder<W>,
    crc: Crc,
    hasher: Hasher,
}

impl<W: Write> Write for EntryWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.encoder.write_all(bytes)?;
        self.crc.update(bytes);
        self.hasher.update(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
