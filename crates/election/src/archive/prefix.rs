//! Checks that a newer archive is an older one with events appended.

use std::io::{self, Read};

use super::reader::Reader;

/// The result of comparing a newer copy of an archive with an older one.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Comparison {
    /// The older archive ends after a complete event and is a prefix of the newer one.
    Continues {
        /// The number of events in the older archive.
        events: u64,
    },
    /// A byte of the older one was changed.
    Differs {
        /// The first such byte.
        offset: u64,
        /// Number of the event it belongs to, counted from 0; `None` in the member `BELENIOS`.
        event: Option<u64>,
    },
    /// The newer one ends before the older one does.
    Shorter {
        /// Length of the newer one.
        offset: u64,
        /// Number of the event it ends in, counted from 0; `None` in the member `BELENIOS`.
        event: Option<u64>,
    },
    /// The older one does not end after a complete event, or is not an archive. All its bytes are
    /// in the newer one.
    Torn {
        /// Length of the older one.
        offset: u64,
    },
}

/// Which of two archives could not be read.
#[derive(Debug, thiserror::Error)]
pub enum CompareError {
    /// The older one.
    #[error("the older archive cannot be read: {0}")]
    Older(#[source] io::Error),
    /// The newer one.
    #[error("the newer archive cannot be read: {0}")]
    Newer(#[source] io::Error),
}

/// Compares an `older` copy of an archive with a `newer` one: nothing may have been taken away or
/// changed, only events added.
///
/// Neither archive is checked for faults. Memory is bounded as for [`Reader`]; pass buffered
/// readers.
pub fn is_prefix(older: impl Read, newer: impl Read) -> Result<Comparison, CompareError> {
    let input = ComparingReader {
        older,
        newer,
        matched: 0,
        divergence: None,
        error: None,
        scratch: Vec::new(),
    };
    let mut reader = Reader::new(input);

    // The reader never reads ahead, so any difference is in the most recently read event.
    let mut event = None;
    while reader.input().divergence.is_none() {
        event = Some(reader.events());
        if reader.next().is_none() {
            break;
        }
    }

    let ended_at_event = reader.ended_at_event();
    let events = reader.events();
    let mut input = reader.into_input();

    // The bytes after the position where the reader stopped are compared too.
    let rest = if input.divergence.is_none() && input.error.is_none() {
        io::copy(&mut input, &mut io::sink())
    } else {
        Ok(0)
    };

    match (input.error, rest, input.divergence) {
        (Some(error), ..) => Err(error),
        (None, Err(error), _) => Err(CompareError::Older(error)),
        (None, Ok(_), Some(Divergence::Differs)) => {
            Ok(Comparison::Differs { offset: input.matched, event })
        }
        (None, Ok(_), Some(Divergence::Shorter)) => {
            Ok(Comparison::Shorter { offset: input.matched, event })
        }
        (None, Ok(_), None) if ended_at_event => Ok(Comparison::Continues { events }),
        (None, Ok(_), None) => Ok(Comparison::Torn { offset: input.matched }),
    }
}

enum Divergence {
    Differs,
    Shorter,
}

/// Reads the older archive while comparing it with the newer one.
struct ComparingReader<O, N> {
    older: O,
    newer: N,
    /// The length of the common prefix so far.
    matched: u64,
    /// How the archives diverge after the common prefix, if they do.
    divergence: Option<Divergence>,
    error: Option<CompareError>,
    /// A reusable buffer for reading the newer archive.
    scratch: Vec<u8>,
}

impl<O: Read, N: Read> Read for ComparingReader<O, N> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = match self.older.read(buffer) {
            Err(error) if error.kind() != io::ErrorKind::Interrupted => {
                let kind = error.kind();
                self.error = Some(CompareError::Older(error));
                return Err(kind.into());
            }
            other => other?,
        };
        if self.divergence.is_some() {
            return Ok(count);
        }

        self.scratch.clear();
        let wanted = u64::try_from(count).unwrap_or(u64::MAX);
        if let Err(error) = (&mut self.newer).take(wanted).read_to_end(&mut self.scratch) {
            let kind = error.kind();
            self.error = Some(CompareError::Newer(error));
            return Err(kind.into());
        }

        let matched =
            buffer.iter().zip(&self.scratch).take_while(|(older, newer)| older == newer).count();
        self.matched = self.matched.saturating_add(u64::try_from(matched).unwrap_or(u64::MAX));
        if matched < self.scratch.len() {
            self.divergence = Some(Divergence::Differs);
        } else if matched < count {
            self.divergence = Some(Divergence::Shorter);
        }
        Ok(count)
    }
}
