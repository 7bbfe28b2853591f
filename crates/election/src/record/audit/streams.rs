//! Streams large files, either line by line or to compare them with rebuilt output.

use std::io::{self, BufRead, BufReader, Read, Seek, Write};

use crate::record::reader::Stream;

/// The maximum size of a leaf in bytes. Its longest field is the reason for a decision.
pub(in crate::record) const MAX_LEAF: u64 = 1 << 16;
/// The minimum size of a leaf in bytes. Index, nonce, time and type alone exceed it, and millions
/// of shorter lines would only waste memory.
pub(in crate::record) const MIN_LEAF: usize = 64;

/// A file that may be missing. It then reads as empty; another check reports that it is missing.
pub(in crate::record) struct MaybeStream<'r, R>(pub(in crate::record) Option<Stream<'r, R>>);

impl<R: Read + Seek> Read for MaybeStream<'_, R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.0.as_mut().map_or(Ok(0), |stream| stream.read(buffer))
    }
}

/// Lines that each end with a line feed.
pub(in crate::record) struct Lines<'r, R> {
    input: BufReader<MaybeStream<'r, R>>,
    /// The maximum line length in bytes.
    limit: u64,
}

/// A line is too long, or the last one has no line feed; what follows is not read.
pub(in crate::record) struct LineError;

impl<'r, R: Read + Seek> Lines<'r, R> {
    pub(in crate::record) fn new(stream: MaybeStream<'r, R>, limit: u64) -> Self {
        Self { input: BufReader::new(stream), limit }
    }

    /// Returns the next line without its line feed. An I/O error is treated as the end of the file,
    /// and is reported when the stream is finished.
    pub(in crate::record) fn next(&mut self) -> Option<Result<Vec<u8>, LineError>> {
        let mut line = Vec::new();
        let count = (&mut self.input)
            .take(self.limit.saturating_add(1))
            .read_until(b'\n', &mut line)
            .unwrap_or_default();
        if count == 0 {
            return None;
        }
        Some(if line.pop() == Some(b'\n') { Ok(line) } else { Err(LineError) })
    }

    pub(in crate::record) fn into_stream(self) -> MaybeStream<'r, R> {
        self.input.into_inner()
    }
}

/// A writer that compares what is written with a file.
pub(in crate::record) struct Compare<'r, R> {
    original: MaybeStream<'r, R>,
    /// The number of bytes that have matched so far.
    same: u64,
    /// Whether a byte differed or the file ended early.
    differs: bool,
    buffer: Vec<u8>,
}

impl<'r, R: Read + Seek> Compare<'r, R> {
    pub(in crate::record) const fn new(original: MaybeStream<'r, R>) -> Self {
        Self { original, same: 0, differs: false, buffer: Vec::new() }
    }

    /// The offset of the first byte that differs, if any. The file may be longer than what was
    /// written.
    pub(in crate::record) fn difference(&self) -> Option<u64> {
        self.differs.then_some(self.same)
    }

    /// As [`Self::difference`], but the file must end as well.
    pub(in crate::record) fn whole_difference(mut self) -> io::Result<Option<u64>> {
        let more = !self.differs && self.original.read(&mut [0])? > 0;
        Ok((self.differs || more).then_some(self.same))
    }
}

impl<R: Read + Seek> Write for Compare<'_, R> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.differs {
            return Ok(bytes.len());
        }

        let wanted = u64::try_from(bytes.len()).unwrap_or(u64::MAX);
        self.buffer.clear();
        (&mut self.original).take(wanted).read_to_end(&mut self.buffer)?;

        let same = bytes.iter().zip(&self.buffer).take_while(|(a, b)| a == b).count();
        self.same = self.same.saturating_add(u64::try_from(same).unwrap_or(u64::MAX));
        self.differs = same < bytes.len();
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
