//! Processes ballots in three steps. Requests wait in a queue. Checker threads take batches and
//! verify the proofs without a database connection. Writer threads append the valid ballots to the
//! logs, many per transaction. A voter gets a receipt only after the commit.
//!
//! One shared writer batches the ballots of all polls into the same transactions and statements,
//! and never waits for a lock. If another PostgreSQL transaction has locked a poll's log, that poll
//! is handed to a pool of per-poll writers, so that it does not block the others.
//!
//! There is a queue instead of one task per request, because batching makes a small machine fast
//! enough. Checking a batch with hints costs a third as much as checking each ballot alone, and
//! many ballots share one durable commit. A ballot waits for other ballots only when many people
//! vote at once.

mod in_flight;
mod limiter;
mod queue;
mod workers;

use std::fmt;
use std::sync::atomic::AtomicU64;
use std::thread::JoinHandle;

use actix_web::web;
use in_flight::{InFlightGuard, InFlightSet};
use limiter::CastLimiter;
use queue::Queue;
use tokio::sync::oneshot;
pub(super) use workers::notify_pending_voters;
use yepiao_election::ballot::Ballot;
use yepiao_election::ballot::hints::{HintedBallot, Submission};
use yepiao_flows::voting::balloting::casting::cast::IncomingBallot;
use yepiao_flows::voting::balloting::casting::{self, CastingPoll};

use crate::prelude::*;
use crate::state::lanes::{Lane, OpenRead};
use crate::state::limits::Uptime;
use crate::state::transaction;

/// Maximum number of waiting ballots. Above this, callers are asked to try again.
const MAX_QUEUED_BALLOTS: usize = 2048;
/// Maximum number of threads that wait for locked logs.
const MAX_POLL_WRITERS: usize = 32;

/// A ballot with the channel for its reply.
struct BallotJob {
    open_poll: Arc<CastingPoll>,
    incoming: IncomingBallot,
    /// The ballot as the route parsed it, so that the checker need not parse it again.
    parsed_ballot: Ballot,
    hints: Option<String>,
    reply_tx: oneshot::Sender<Result<String>>,
    /// The guard lives as long as the job, even if the client disconnects, so that the voter's next
    /// ballot cannot overtake this one.
    in_flight: InFlightGuard,
}

impl BallotJob {
    fn to_submission(&self) -> Submission<'_> {
        let hinted = HintedBallot {
            ballot: self.incoming.ballot.as_bytes(),
            hints: self.hints.as_deref().unwrap_or_default(),
        };
        Submission {
            election: &self.open_poll.election,
            credentials: &self.open_poll.area_credentials,
            hinted,
            parsed: &self.parsed_ballot,
        }
    }
}

/// The state shared by all threads.
struct SharedState {
    service: web::Data<Service>,
    limiter: CastLimiter,
    check_queue: Queue<BallotJob>,
    write_queue: Queue<BallotJob>,
    /// Ballots that the shared writer skipped because their log was locked.
    locked_queue: Queue<BallotJob>,
    /// A sequence number for write transactions, used to order the checkpoints that they produce.
    write_sequence: AtomicU64,
    /// Signals that new ballots were logged, so that their voters can be notified.
    notify_queue: Queue<()>,
    /// The credentials with a ballot in progress. Each may have only one, so that a voter cannot
    /// fill the queue.
    in_flight: InFlightSet,
}

/// The threads that check and log ballots.
pub struct BallotQueue {
    shared: Arc<SharedState>,
    /// The checkers and the notifier.
    threads: Vec<JoinHandle<()>>,
    shared_writer: Option<JoinHandle<()>>,
    poll_writers: Vec<JoinHandle<()>>,
}

impl fmt::Debug for BallotQueue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("BallotQueue")
    }
}

impl BallotQueue {
    /// Starts the threads: one checker per CPU, the notifier and the writers.
    pub fn start(service: web::Data<Service>) -> std::io::Result<Self> {
        let shared = Arc::new(SharedState {
            limiter: CastLimiter::new(&Uptime::of(service.clock())),
            service,
            check_queue: Queue::new(MAX_QUEUED_BALLOTS),
            write_queue: Queue::new(MAX_QUEUED_BALLOTS.saturating_mul(2)),
            locked_queue: Queue::new(MAX_QUEUED_BALLOTS.saturating_mul(2)),
            write_sequence: AtomicU64::new(0),
            notify_queue: Queue::new(1),
            in_flight: InFlightSet::default(),
        });

        let checker_count = std::thread::available_parallelism().map_or(1, usize::from);
        // All writers together use half of the connections, leaving the other half for requests.
        let poll_writer_count =
            (shared.service.pool().max_size() / 2).saturating_sub(1).clamp(1, MAX_POLL_WRITERS);

        let spawn = |name: &str, run: fn(&SharedState)| {
            let shared = shared.clone();
            std::thread::Builder::new().name(name.into()).spawn(move || run(&shared))
        };
        let mut queue = Self {
            shared: shared.clone(),
            threads: Vec::new(),
            shared_writer: None,
            poll_writers: Vec::new(),
        };

        for _ in 0..checker_count {
            queue.threads.push(spawn("check", workers::run_checker)?);
        }
        // The notifier has a timer, so a simulation runs it on demand instead.
        if shared.service.on_demand_jobs().is_none() {
            queue.threads.push(spawn("tell", workers::run_notifier)?);
        }
        queue.shared_writer = Some(spawn("write", workers::run_shared_writer)?);
        for _ in 0..poll_writer_count {
            queue.poll_writers.push(spawn("write-poll", workers::run_poll_writer)?);
        }
        Ok(queue)
    }

    /// Returns a poll that is or was open, from the cache or else from the database.
    pub async fn get_poll(&self, poll: PollId) -> Result<Arc<CastingPoll>> {
        if let Some(open_poll) = self.shared.service.caches().memory.get::<CastingPoll>(&poll) {
            return Ok(open_poll);
        }
        let service = self.shared.service.clone();
        let load = move || load_poll(&service, &poll);
        let loaded = self.shared.service.lanes().run_for_anybody(OpenRead::PollLoad, load).await;
        loaded.unwrap_or(Err(Code::Busy.into()))
    }

    /// Casts a ballot and returns the signed receipt. Sending the same ballot again is harmless,
    /// whatever the first reply was.
    pub async fn cast(
        &self,
        open_poll: Arc<CastingPoll>,
        incoming: IncomingBallot,
        parsed: Ballot,
        hints: Option<String>,
    ) -> Result<String> {
        let key = (open_poll.poll_id().to_owned(), incoming.credential.to_string());
        if !self.shared.limiter.may_cast(&key) {
            return Err(Code::TooMany.into());
        }

        let in_flight = self.shared.in_flight.try_mark(key.clone()).ok_or(Refusal::CastInFlight)?;
        let hints = hints.filter(|_| !self.shared.limiter.is_penalized(&key));

        let (reply_tx, reply_rx) = oneshot::channel();
        let job =
            BallotJob { open_poll, incoming, parsed_ballot: parsed, hints, reply_tx, in_flight };
        if self.shared.check_queue.push(&key.0, job).is_err() {
            return Err(Code::Busy.into());
        }

        reply_rx.await.unwrap_or(Err(Code::Busy.into()))
    }
}

/// Loads a poll into the cache. Its list of credentials takes a while to read, and never changes
/// after the opening.
fn load_poll(service: &Service, poll: &PollId) -> Result<Arc<CastingPoll>> {
    let load = || -> Result<CastingPoll, Error> {
        let _slot = service.caches().poll_loads.wait();
        let loaded = transaction::read_in(Lane::Voting, service, |ctx| casting::load(ctx, poll))?;
        service.metrics().record_load("poll");
        Ok(loaded)
    };
    Ok(service.caches().memory.get_or_load(poll, load)?)
}

impl Drop for BallotQueue {
    /// Processes the remaining ballots. They are logged even if their clients have disconnected.
    fn drop(&mut self) {
        self.shared.check_queue.close();
        self.shared.notify_queue.close();
        join_all(self.threads.drain(..));

        self.shared.write_queue.close();
        join_all(self.shared_writer.take());

        self.shared.locked_queue.close();
        join_all(self.poll_writers.drain(..));
    }
}

fn join_all(threads: impl IntoIterator<Item = JoinHandle<()>>) {
    for thread in threads {
        // If the thread panicked, the panic has already been reported.
        let _ = thread.join();
    }
}
