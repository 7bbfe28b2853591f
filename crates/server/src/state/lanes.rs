//! Shares SQLite's writer, the database connections and the threads, so that other work cannot make
//! a ballot fail.
//!
//! The writer and the connections each have a first-come, first-served queue. A voter's transaction
//! joins it directly. All other work must first pass an entrance, which admits one writer at a time
//! and leaves a quarter of the connections free. So a voter waits for at most one other write, and
//! other work still gets its turn, however many people vote.
//!
//! Other work holds a thread while it waits at an entrance, so voters have threads of their own.

use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::{self, Thread};
use std::time::{Duration, Instant};

use actix_web::rt::time::timeout;
use tokio::runtime::{Builder, Runtime};
use tokio::sync::Semaphore;
use yepiao_store::{Pool, StoreError};

use crate::state::workers::{box_job, unbox};

/// How many times longer than other work a voter waits. That makes 20 seconds, which outlasts the
/// longest write, and is less than the 30 seconds after which the voting page gives up.
const PATIENCE_FACTOR: u32 = 20;

/// The kind of work that a transaction does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lane {
    /// A step towards casting a ballot. The caller must limit how many of these a stranger can
    /// cause, and what each of them costs.
    Voting,
    Other,
}

/// A read in the voting lane that anybody can ask for. Each kind has a few slots.
#[derive(Debug, Clone, Copy)]
pub(crate) enum OpenRead {
    /// Reads a few rows, whatever the community's size.
    Lookup,
    /// Loads a poll into the cache. It has its own slots, so that it does not delay cached polls.
    PollLoad,
}

#[derive(Debug)]
pub struct Lanes {
    /// `None` on PostgreSQL, which allows concurrent writers.
    writer: Option<Resource>,
    connections: Resource,
    lookup_slots: Arc<Semaphore>,
    poll_load_slots: Arc<Semaphore>,
    /// Only its blocking threads are used. It is `None` while it is dropped.
    voting_threads: Option<Runtime>,
    entrance_timeout: Duration,
}

#[derive(Debug)]
struct Resource {
    entrance: Queue,
    queue: Queue,
}

impl Resource {
    fn new(total: usize, for_other_work: usize) -> Self {
        Self { entrance: Queue::new(for_other_work), queue: Queue::new(total) }
    }
}

impl Lanes {
    pub(crate) fn new(pool: &Pool, has_single_writer: bool) -> io::Result<Self> {
        let connections = pool.max_size();
        let unreserved = connections.saturating_sub(connections.div_ceil(4)).max(1);
        let read_slots = connections.div_ceil(2);

        Ok(Self {
            writer: has_single_writer.then(|| Resource::new(1, 1)),
            connections: Resource::new(connections, unreserved),
            lookup_slots: Arc::new(Semaphore::new(read_slots)),
            poll_load_slots: Arc::new(Semaphore::new(read_slots)),
            voting_threads: Some(Builder::new_current_thread().thread_name("voting").build()?),
            entrance_timeout: pool.timeout(),
        })
    }

    /// How long a voter waits for the database.
    pub(crate) const fn patience(&self) -> Duration {
        self.entrance_timeout.saturating_mul(PATIENCE_FACTOR)
    }

    /// Waits until this thread may run a transaction, which it may for as long as it keeps the
    /// permits.
    pub(super) fn enter(&self, lane: Lane, is_write: bool) -> Result<Vec<Permit<'_>>, StoreError> {
        // The writer comes first, so that waiting writers hold no connection.
        let writer = self.writer.as_ref().filter(|_| is_write);
        let resources = || writer.into_iter().chain([&self.connections]);
        let start = Instant::now();
        let mut permits = Vec::new();

        if lane == Lane::Other {
            for resource in resources() {
                permits.push(resource.entrance.wait(lane, start, self.entrance_timeout)?);
            }
        }
        for resource in resources() {
            permits.push(resource.queue.wait(lane, start, self.patience())?);
        }
        Ok(permits)
    }

    /// The number of transactions that are waiting in a lane.
    pub(super) fn count_waiting(&self, lane: Lane) -> usize {
        let resources = self.writer.iter().chain([&self.connections]);
        let queues = resources.flat_map(|resource| [&resource.entrance, &resource.queue]);
        queues.map(|queue| queue.count_waiting(lane)).sum()
    }

    /// Runs a job on the voters' threads. Returns `None` if the job panics.
    pub(crate) async fn run_for_voter<T: Send + 'static>(
        &self,
        job: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        unbox(self.voting_threads.as_ref()?.spawn_blocking(box_job(job)).await.ok()?)
    }

    /// Like [`Self::run_for_voter`], for a caller who has proved nothing. Such callers wait for a
    /// slot without a thread. Returns `None` if none becomes free.
    pub(crate) async fn run_for_anybody<T: Send + 'static>(
        &self,
        read: OpenRead,
        job: impl FnOnce() -> T + Send + 'static,
    ) -> Option<T> {
        let slots = match read {
            OpenRead::Lookup => &self.lookup_slots,
            OpenRead::PollLoad => &self.poll_load_slots,
        };
        let slot = timeout(self.patience(), slots.clone().acquire_owned()).await.ok()?.ok()?;

        self.run_for_voter(move || {
            let _slot = slot;
            job()
        })
        .await
    }
}

impl Drop for Lanes {
    /// Dropping a runtime in the usual way would panic on a thread that serves requests.
    fn drop(&mut self) {
        if let Some(threads) = self.voting_threads.take() {
            threads.shutdown_background();
        }
    }
}

/// A first-come, first-served queue for a number of permits. SQLite and the pool have no order of
/// their own, so a thread could starve there.
#[derive(Debug)]
struct Queue {
    permit_count: usize,
    state: Mutex<QueueState>,
}

#[derive(Debug, Default)]
struct QueueState {
    last_ticket: u64,
    /// In order of arrival. The first ones hold the permits.
    members: VecDeque<Member>,
}

#[derive(Debug)]
struct Member {
    ticket: u64,
    lane: Lane,
    thread: Thread,
}

/// A place in a queue. It is given up when dropped.
pub(super) struct Permit<'q> {
    queue: &'q Queue,
    ticket: u64,
}

impl Queue {
    fn new(permit_count: usize) -> Self {
        Self { permit_count, state: Mutex::default() }
    }

    /// Waits for a permit, at most until `timeout` after `start`.
    fn wait(
        &self,
        lane: Lane,
        start: Instant,
        timeout: Duration,
    ) -> Result<Permit<'_>, StoreError> {
        let ticket = self.with_state(|state| {
            let ticket = state.last_ticket.wrapping_add(1);
            state.last_ticket = ticket;
            state.members.push_back(Member { ticket, lane, thread: thread::current() });
            ticket
        });
        let permit = Permit { queue: self, ticket };

        while !self.has_permit(ticket) {
            thread::park_timeout(timeout.checked_sub(start.elapsed()).ok_or(StoreError::Busy)?);
        }
        Ok(permit)
    }

    fn has_permit(&self, ticket: u64) -> bool {
        self.with_state(|state| {
            state.members.iter().take(self.permit_count).any(|member| member.ticket == ticket)
        })
    }

    fn count_waiting(&self, lane: Lane) -> usize {
        self.with_state(|state| {
            let waiting = state.members.iter().skip(self.permit_count);
            waiting.filter(|member| member.lane == lane).count()
        })
    }

    fn with_state<T>(&self, f: impl FnOnce(&mut QueueState) -> T) -> T {
        f(&mut self.state.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Drop for Permit<'_> {
    fn drop(&mut self) {
        self.queue.with_state(|state| {
            if let Some(next) = state.members.get(self.queue.permit_count) {
                next.thread.unpark();
            }
            state.members.retain(|member| member.ticket != self.ticket);
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LONG_TIMEOUT: Duration = Duration::from_secs(60);

    #[test]
    fn permits_are_given_in_arrival_order_and_threads_that_timed_out_are_skipped() {
        let queue = Queue::new(2);
        let wait = |timeout| queue.wait(Lane::Other, Instant::now(), timeout);
        let order = Mutex::new(Vec::new());
        let _first = wait(LONG_TIMEOUT).unwrap();

        thread::scope(|scope| {
            let second = wait(LONG_TIMEOUT).unwrap();
            for index in 0..4 {
                let order = &order;
                scope.spawn(move || {
                    let _permit = wait(LONG_TIMEOUT).unwrap();
                    order.lock().unwrap().push(index);
                });
                while queue.count_waiting(Lane::Other) != index + 1 {
                    thread::yield_now();
                }
                assert!(wait(Duration::from_millis(5)).is_err());
            }
            drop(second);
        });
        assert_eq!(order.into_inner().unwrap(), [0, 1, 2, 3]);
    }
}
