//! A response body that is generated in chunks while it is sent, outside the threads that serve
//! requests. The next chunk is generated only when the client has received the previous one, so the
//! whole body is never in memory.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use actix_web::body::{BodySize, MessageBody};
use actix_web::rt::task::{JoinHandle, spawn_blocking};
use actix_web::web::Bytes;

/// Generates the chunks, in order.
type Chunks = Box<dyn Iterator<Item = io::Result<String>> + Send>;

pub struct StreamingBody {
    /// The iterator over the chunks. It is `None` while a chunk is being generated.
    chunks: Option<Chunks>,
    task: Option<JoinHandle<(Chunks, Option<io::Result<String>>)>>,
}

impl StreamingBody {
    /// Creates a body that streams these chunks.
    pub fn new(chunks: impl Iterator<Item = io::Result<String>> + Send + 'static) -> Self {
        Self { chunks: Some(Box::new(chunks)), task: None }
    }
}

impl MessageBody for StreamingBody {
    type Error = io::Error;

    fn size(&self) -> BodySize {
        BodySize::Stream
    }

    fn poll_next(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
    ) -> Poll<Option<io::Result<Bytes>>> {
        if let Some(mut chunks) = self.chunks.take() {
            self.task = Some(spawn_blocking(move || {
                let chunk = chunks.next();
                (chunks, chunk)
            }));
        }

        let Some(task) = &mut self.task else { return Poll::Ready(None) };
        let result = ready!(Pin::new(task).poll(cx));
        self.task = None;

        let chunk = match result {
            Ok((chunks, Some(Ok(chunk)))) => {
                self.chunks = Some(chunks);
                Some(Ok(Bytes::from(chunk)))
            }
            // The stream ends after the last chunk or an error.
            Ok((_, Some(Err(fault)))) => Some(Err(fault)),
            Ok((_, None)) => None,
            Err(_) => Some(Err(io::Error::other("the service stops"))),
        };
        Poll::Ready(chunk)
    }
}
