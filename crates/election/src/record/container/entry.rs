//! Reads one file of a container.

use std::io::{self, BufReader, ErrorKind, Read, Seek, SeekFrom};
use std::sync::{Mutex, PoisonError};

use flate2::Crc;
use flate2::bufread::DeflateDecoder;

use super::fault::EntryFault;

/// A part of the container. Each read locks the container, because several files are read at once.
pub(super) struct Window<'c, R> {
    input: &'c Mutex<R>,
    at: u64,
    end: u64,
}

impl<'c, R> Window<'c, R> {
    pub(super) fn new(input: &'c Mutex<R>, at: u64, length: u64) -> Self {
        Self { input, at, end: at.saturating_add(length) }
    }
}

impl<R: Read + Seek> Read for Window<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let left = usize::try_from(self.end.saturating_sub(self.at))
            .unwrap_or(usize::MAX)
            .min(buffer.len());
        let Some(buffer) = buffer.get_mut(..left).filter(|buffer| !buffer.is_empty()) else {
            return Ok(0);
        };

        let mut input = self.input.lock().unwrap_or_else(PoisonError::into_inner);
        input.seek(SeekFrom::Start(self.at))?;
        let count = input.read(buffer)?;
        self.at = self.at.saturating_add(u64::try_from(count).unwrap_or(u64::MAX));
        Ok(count)
    }
}

/// The size of the read buffer, in bytes.
const BUFFER: usize = 1 << 16;

enum Packed<'c, R> {
    Stored(BufReader<Window<'c, R>>),
    Deflated(DeflateDecoder<BufReader<Window<'c, R>>>),
}

/// Reads one file from the container, up to the size in its header. Check [`Self::fault`] after
/// reading to the end. Failures of the underlying reader are returned as [`io::Error`].
pub struct EntryReader<'c, R> {
    packed: Packed<'c, R>,
    packed_size: u64,
    left: u64,
    crc: Crc,
    /// A file in a folder has no checksum.
    expected: Option<u32>,
    fault: Option<EntryFault>,
    ended: bool,
}

impl<'c, R: Read + Seek> EntryReader<'c, R> {
    pub(super) fn new(window: Window<'c, R>, deflated: bool, size: u64, crc: Option<u32>) -> Self {
        let packed_size = window.end.saturating_sub(window.at);
        let buffered = BufReader::with_capacity(BUFFER, window);
        let packed = if deflated {
            Packed::Deflated(DeflateDecoder::new(buffered))
        } else {
            Packed::Stored(buffered)
        };
        Self {
            packed,
            packed_size,
            left: size,
            crc: Crc::new(),
            expected: crc,
            fault: None,
            ended: false,
        }
    }

    /// Returns any fault found so far. The result is final once the whole file has been read.
    pub const fn fault(&self) -> Option<EntryFault> {
        self.fault
    }

    /// Decompresses into `buffer`. Invalid deflate data is recorded as a fault and ends the file.
    fn unpack(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let outcome = match &mut self.packed {
            Packed::Stored(input) => input.read(buffer),
            Packed::Deflated(input) => input.read(buffer),
        };
        let corrupt = [ErrorKind::InvalidInput, ErrorKind::InvalidData, ErrorKind::UnexpectedEof];
        if outcome.as_ref().is_err_and(|error| corrupt.contains(&error.kind())) {
            self.fault = Some(EntryFault::Packed);
            return Ok(0);
        }
        outcome
    }

    /// Checks that nothing follows the last byte.
    fn end(&mut self) -> io::Result<()> {
        self.ended = true;
        if self.fault.is_some() {
            return Ok(());
        }

        // Try to read one extra byte. This also lets the decoder reach the end of its stream.
        let more = self.unpack(&mut [0])?;
        let unpacked = match &self.packed {
            Packed::Stored(_) => self.packed_size,
            Packed::Deflated(input) => input.total_in(),
        };

        let fault = match () {
            () if self.fault.is_some() => self.fault,
            () if more > 0 || self.left > 0 => Some(EntryFault::Length),
            () if unpacked != self.packed_size => Some(EntryFault::Hidden),
            () if self.expected.is_some_and(|crc| crc != self.crc.sum()) => Some(EntryFault::Crc),
            () => None,
        };
        self.fault = fault;
        Ok(())
    }
}

impl<R: Read + Seek> Read for EntryReader<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.ended || buffer.is_empty() {
            return Ok(0);
        }

        let left = usize::try_from(self.left).unwrap_or(usize::MAX).min(buffer.len());
        let count = match buffer.get_mut(..left).filter(|buffer| !buffer.is_empty()) {
            Some(buffer) => self.unpack(buffer)?,
            None => 0,
        };
        if count == 0 {
            self.end()?;
            return Ok(0);
        }

        self.left = self.left.saturating_sub(u64::try_from(count).unwrap_or(u64::MAX));
        self.crc.update(buffer.get(..count).unwrap_or_default());
        Ok(count)
    }
}
