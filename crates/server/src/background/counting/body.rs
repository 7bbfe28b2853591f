//! A response body that streams a file. The file is read in chunks on the blocking thread pool.

use std::future::Future as _;
use std::io;
use std::ops::Range;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use actix_web::body::{BodySize, MessageBody};
use actix_web::rt::task::{JoinHandle, spawn_blocking};
use actix_web::web::Bytes;

use crate::background::counting::CachedFile;

const CHUNK_BYTES: usize = 1 << 16;

/// A response body that streams a file.
pub struct FileBody {
    file: Arc<CachedFile>,
    offset: u64,
    end: u64,
    pending_read: Option<JoinHandle<io::Result<Vec<u8>>>>,
}

impl FileBody {
    pub const fn new(file: Arc<CachedFile>, range: Range<u64>) -> Self {
        Self { file, offset: range.start, end: range.end, pending_read: None }
    }
}

impl MessageBody for FileBody {
    type Error = io::Error;

    fn size(&self) -> BodySize {
        BodySize::Sized(self.end.saturating_sub(self.offset))
    }

    fn poll_next(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<io::Result<Bytes>>> {
        let remaining = self.end.saturating_sub(self.offset);
        if remaining == 0 {
            return Poll::Ready(None);
        }

        let file = self.file.clone();
        let offset = self.offset;
        let max_len = usize::try_from(remaining).unwrap_or(CHUNK_BYTES).min(CHUNK_BYTES);
        let pending_read = self
            .pending_read
            .get_or_insert_with(|| spawn_blocking(move || file.read(offset, max_len)));

        let result = match Pin::new(pending_read).poll(cx) {
            Poll::Pending => return Poll::Pending,
            Poll::Ready(Ok(Ok(chunk))) if chunk.is_empty() => {
                Err(io::ErrorKind::UnexpectedEof.into())
            }
            Poll::Ready(Ok(result)) => result,
            Poll::Ready(Err(_)) => Err(io::Error::other("the service stops")),
        };

        self.pending_read = None;
        if let Ok(chunk) = &result {
            self.offset = offset.saturating_add(u64::try_from(chunk.len()).unwrap_or(u64::MAX));
        }
        Poll::Ready(Some(result.map(Bytes::from)))
    }
}
