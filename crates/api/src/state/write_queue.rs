//! A first-come, first-served queue for writers. SQLite allows one writer at a time and makes the
//! others retry later, so without this queue a writer could starve.

use std::collections::VecDeque;
use std::sync::{Mutex, PoisonError};
use std::thread::{self, Thread};
use std::time::{Duration, Instant};

/// The threads that are writing or waiting to write.
#[derive(Debug, Default)]
pub(crate) struct WriteQueue(Mutex<QueueState>);

#[derive(Debug, Default)]
struct QueueState {
    /// The last ticket number given out.
    last_ticket: u64,
    /// The waiting threads with their tickets, in order of arrival. The first one is writing.
    waiters: VecDeque<(u64, Thread)>,
}

/// Permission to write. It is released when dropped.
pub(crate) struct WritePermit<'t>(&'t WriteQueue);

impl WriteQueue {
    /// Waits until all earlier threads have written. `None` if that takes longer than `timeout`.
    pub(crate) fn wait(&self, timeout: Duration) -> Option<WritePermit<'_>> {
        let start = Instant::now();
        let ticket = self.with_state(|queue| {
            queue.last_ticket = queue.last_ticket.wrapping_add(1);
            queue.waiters.push_back((queue.last_ticket, thread::current()));
            queue.last_ticket
        });

        loop {
            let remaining = timeout.saturating_sub(start.elapsed());
            let is_next = self.with_state(|queue| {
                let is_next = queue.waiters.front().is_some_and(|(first, _)| *first == ticket);
                if !is_next && remaining.is_zero() {
                    queue.waiters.retain(|(id, _)| *id != ticket);
                }
                is_next
            });

            if is_next {
                return Some(WritePermit(self));
            }
            if remaining.is_zero() {
                return None;
            }
            thread::park_timeout(remaining);
        }
    }

    fn with_state<T>(&self, f: impl FnOnce(&mut QueueState) -> T) -> T {
        f(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Drop for WritePermit<'_> {
    fn drop(&mut self) {
        self.0.with_state(|queue| {
            queue.waiters.pop_front();
            if let Some((_, next)) = queue.waiters.front() {
                next.unpark();
            }
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LONG_TIMEOUT: Duration = Duration::from_secs(60);

    #[test]
    fn writers_run_in_arrival_order_and_those_that_timed_out_are_skipped() {
        let writers = WriteQueue::default();
        let order = Mutex::new(Vec::new());
        thread::scope(|scope| {
            let first = writers.wait(LONG_TIMEOUT).unwrap();
            for index in 0..4 {
                let writers = &writers;
                let order = &order;
                scope.spawn(move || {
                    let _turn = writers.wait(LONG_TIMEOUT).unwrap();
                    order.lock().unwrap().push(index);
                });
                while writers.with_state(|queue| queue.waiters.len()) != index + 2 {
                    thread::yield_now();
                }
                assert!(writers.wait(Duration::from_millis(5)).is_none());
            }
            drop(first);
        });
        assert_eq!(order.into_inner().unwrap(), [0, 1, 2, 3]);
    }
}
