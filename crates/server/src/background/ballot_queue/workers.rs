//! The work of the casting threads: check ballots, write them to the log, and notify voters.

use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use yepiao_election::ballot::BallotFault;
use yepiao_election::ballot::check::check_listed;
use yepiao_election::ballot::hints::admit_batch;
use yepiao_election::log::leaf::Leaf;
use yepiao_flows::InternalError;
use yepiao_flows::voting::balloting::casting::CastingPoll;
use yepiao_flows::voting::balloting::casting::cast::{self, Locking, PollBallots};
use yepiao_flows::voting::convening::log;
use yepiao_store::StoreError;

use crate::background::ballot_queue::queue::Batching;
use crate::background::ballot_queue::{BallotJob, SharedState};
use crate::http::handler_error::HandlerError;
use crate::prelude::*;
use crate::state::lanes::Lane;
use crate::state::transaction::{self, Retryable as _};

/// Larger batches gain little and delay the first ballot. Waiting helps because each batch, however
/// small, costs a transaction and a weighted sum.
const CHECK_BATCHING: Batching = Batching { max_items: 32, max_delay: Duration::from_millis(10) };
/// The ballots of one transaction. Waiting helps because each commit costs a dozen statements and a
/// disk write.
const WRITE_BATCHING: Batching = Batching { max_items: 256, max_delay: Duration::from_millis(40) };
/// With at least this many ballots in progress the CPUs are busy anyway, so the checkers and the
/// writers wait for larger batches.
const BUSY_THRESHOLD: usize = 16;
/// Maximum number of voters notified in one transaction.
const NOTIFY_BATCH_SIZE: i64 = 256;
/// Delay before voters are notified, so that many are handled together and the database stays free
/// for ballots.
const NOTIFY_DELAY: Duration = Duration::from_millis(250);
/// The maximum delay of notifications while the CPUs are busy with ballots. Delaying helps because
/// each poll costs the notifier six statements, however few ballots it has.
const BUSY_NOTIFY_DELAY: Duration = Duration::from_secs(5);

/// The ballots of one poll in a batch.
struct PollBatch {
    poll: Arc<CastingPoll>,
    jobs: Vec<BallotJob>,
}

impl PollBatch {
    fn new(jobs: Vec<BallotJob>) -> Option<Self> {
        let poll = jobs.first()?.open_poll.clone();
        Some(Self { poll, jobs })
    }

    fn to_ballots(&self) -> PollBallots<'_> {
        PollBallots {
            poll: &self.poll,
            ballots: self.jobs.iter().map(|job| &job.incoming).collect(),
        }
    }
}

/// Sends the reply. The ballot is processed even if the client has disconnected.
fn send_reply(job: BallotJob, result: Result<String>) {
    // Release the guard first, because the client may send another ballot as soon as it has the
    // reply.
    drop(job.in_flight);
    let _ = job.reply_tx.send(result);
}

/// Replies to all jobs with the same failure.
fn fail_jobs(jobs: Vec<BallotJob>, failure: impl Fn() -> HandlerError) {
    for job in jobs {
        send_reply(job, Err(failure()));
    }
}

/// Runs one transaction for the ballots of several polls, and returns each poll with its result. If
/// it fails, the polls are split and tried again, until the error reaches only the ballots of the
/// poll that caused it.
fn run_together<T>(
    mut batches: Vec<PollBatch>,
    run_transaction: &impl Fn(&[PollBatch]) -> Result<Vec<T>, Error>,
) -> Vec<(PollBatch, T)> {
    match run_transaction(&batches) {
        Ok(results) => batches.into_iter().zip(results).collect(),
        Err(error) if batches.len() > 1 && !is_outage(&error) => {
            let second_half = batches.split_off(batches.len() / 2);
            let mut results = run_together(batches, run_transaction);
            results.extend(run_together(second_half, run_transaction));
            results
        }
        Err(error) => {
            fail_batch(batches.into_iter().flat_map(|batch| batch.jobs).collect(), error);
            Vec::new()
        }
    }
}

/// Whether the database as a whole is unusable, so that trying poll by poll would only multiply the
/// wait.
const fn is_outage(error: &Error) -> bool {
    matches!(
        error,
        Error::Internal(InternalError::Store(
            StoreError::Busy
                | StoreError::NoConnection(_)
                | StoreError::ReadOnly
                | StoreError::DiskFull(_)
        ))
    )
}

/// Checks queued ballots until the queue is closed.
pub(super) fn run_checker(shared: &SharedState) {
    let target_len =
        || if shared.in_flight.count() >= BUSY_THRESHOLD { CHECK_BATCHING.max_items } else { 1 };
    let precheck = |batches: &[PollBatch]| {
        transaction::read_in(Lane::Voting, &shared.service, |ctx| precheck_ballots(ctx, batches))
    };

    while let Some(groups) = shared.check_queue.take_batch(CHECK_BATCHING, target_len) {
        let prechecked =
            run_together(groups.into_iter().filter_map(PollBatch::new).collect(), &precheck);
        let jobs = prechecked
            .into_iter()
            .flat_map(|(batch, results)| answer_known_ballots(batch.jobs, results));
        verify_ballots(shared, jobs.collect());
    }
}

/// Finds the ballots that are already logged or that the rules refuse. Without this step, anybody
/// could make the service verify the proofs of ballots that it would refuse anyway.
fn precheck_ballots(
    ctx: &mut Context<'_>,
    batches: &[PollBatch],
) -> Result<Vec<log::DryRun>, Error> {
    let to_key = |job: &BallotJob| (job.incoming.credential, job.incoming.digest);
    let polls: Vec<_> = batches
        .iter()
        .map(|batch| (batch.poll.poll_id(), batch.jobs.iter().map(to_key).collect()))
        .collect();
    log::dry_run(ctx, &polls)
}

/// Replies to the ballots that the precheck has already decided, and returns the others.
fn answer_known_ballots(jobs: Vec<BallotJob>, results: log::DryRun) -> Vec<BallotJob> {
    let mut remaining_jobs = Vec::new();
    for (job, result) in jobs.into_iter().zip(results) {
        match result.transpose() {
            None => remaining_jobs.push(job),
            Some(leaf) => send_receipt(job, leaf),
        }
    }
    remaining_jobs
}

fn send_receipt(job: BallotJob, leaf: Result<Leaf, Refusal>) {
    let receipt = leaf
        .map_err(HandlerError::from)
        .and_then(|leaf| Ok(cast::sign_receipt(&job.open_poll, leaf)?.to_string()));
    send_reply(job, receipt);
}

/// Verifies the ballots' proofs and queues the valid ballots for writing. They may belong to
/// different polls.
fn verify_ballots(shared: &SharedState, jobs: Vec<BallotJob>) {
    let (hinted, unhinted): (Vec<BallotJob>, Vec<BallotJob>) =
        jobs.into_iter().partition(|job| job.hints.is_some());

    for (job, verdict) in
        verify_batch(shared, hinted).into_iter().chain(unhinted.into_iter().map(verify_single))
    {
        let poll = job.open_poll.clone();
        match verdict {
            Err(fault) => {
                tracing::debug!(%fault, "a ballot was refused");
                send_reply(job, Err(Refusal::BallotFalse.into()));
            }
            // The write queue has room for all ballots in progress, so `push` fails only during
            // shutdown.
            Ok(()) => match shared.write_queue.push(poll.poll_id(), job) {
                Ok(()) => shared.service.metrics().record_checked_ballot(),
                Err(job) => send_reply(job, Err(Code::Busy.into())),
            },
        }
    }
}

/// Verifies ballots that have hints in a single batch, and penalises credentials that sent invalid
/// hints.
fn verify_batch(
    shared: &SharedState,
    jobs: Vec<BallotJob>,
) -> Vec<(BallotJob, Result<(), BallotFault>)> {
    if jobs.is_empty() {
        return Vec::new();
    }
    let Ok(mut rng) = transaction::new_rng(&shared.service) else {
        fail_jobs(jobs, || Code::Busy.into());
        return Vec::new();
    };

    let batch: Vec<_> = jobs.iter().map(BallotJob::to_submission).collect();
    let verdicts = admit_batch(&batch, &mut rng);

    let mut results = Vec::new();
    for (job, (verdict, hints)) in jobs.into_iter().zip(verdicts) {
        if hints.is_err() {
            let poll = job.open_poll.poll_id().to_owned();
            shared.limiter.penalize((poll, job.incoming.credential.to_string()));
        }
        results.push((job, verdict));
    }
    results
}

fn verify_single(job: BallotJob) -> (BallotJob, Result<(), BallotFault>) {
    let ballot = job.incoming.ballot.as_bytes();
    let verdict = check_listed(&job.open_poll.election, &job.open_poll.area_credentials, ballot);
    (job, verdict.map(drop))
}

/// Writes valid ballots from all polls until the queue is closed. If a log is locked, its ballots
/// are passed to [`run_poll_writer`] instead of waiting.
pub(super) fn run_shared_writer(shared: &SharedState) {
    while let Some(groups) =
        shared.write_queue.take_batch(WRITE_BATCHING, || target_write_len(shared))
    {
        for job in write_ballots(shared, groups, Locking::Skip) {
            let poll = job.open_poll.clone();
            if let Err(job) = shared.locked_queue.push(poll.poll_id(), job) {
                send_reply(job, Err(Code::Busy.into()));
            }
        }
    }
}

/// Waits for locked logs and writes their ballots, one poll at a time, until the queue is closed.
/// Each poll is reserved, so a locked log blocks at most one writer.
pub(super) fn run_poll_writer(shared: &SharedState) {
    while let Some((reservation, jobs)) = shared.locked_queue.take_poll(WRITE_BATCHING.max_items) {
        // A frozen instance may hold locks on hundreds of logs. Waiting for each in turn would
        // delay the unaffected polls queued behind them.
        let has_waited = reservation.since.elapsed() >= shared.service.lanes().patience();
        let locking = if has_waited { Locking::Skip } else { Locking::Wait };
        let skipped = write_ballots(shared, vec![jobs], locking);
        fail_jobs(skipped, || Code::Busy.into());
    }
}

/// A writer waits until half of the ballots in progress can be written. Meanwhile, the checkers
/// work on the other half.
fn target_write_len(shared: &SharedState) -> usize {
    match shared.in_flight.count() {
        ..BUSY_THRESHOLD => 1,
        count => count / 2,
    }
}

/// Appends the ballots of each poll to its log, and sends the receipts after the commit. Returns
/// the skipped ballots.
fn write_ballots(
    shared: &SharedState,
    groups: Vec<Vec<BallotJob>>,
    locking: Locking,
) -> Vec<BallotJob> {
    let service = &shared.service;
    let commit = |batches: &[PollBatch]| {
        let ballots: Vec<_> = batches.iter().map(PollBatch::to_ballots).collect();
        let append = |ctx: &mut Context<'_>| -> Result<_, Error> {
            let committed = cast::commit_batches(ctx, &ballots, locking)?;
            Ok((committed, shared.write_sequence.fetch_add(1, Ordering::SeqCst)))
        };
        let (committed, sequence) = transaction::write_in(Lane::Voting, service, append)?;

        if committed.iter().any(Option::is_some) {
            service.metrics().record_ballot_commit();
        }
        for batch in committed.iter().flatten() {
            service.written_heads().remember(batch.head.clone(), sequence);
        }
        Ok(committed)
    };

    let mut skipped = Vec::new();
    for (batch, committed) in
        run_together(groups.into_iter().filter_map(PollBatch::new).collect(), &commit)
    {
        let Some(committed) = committed else {
            skipped.extend(batch.jobs);
            continue;
        };
        for (job, leaf) in batch.jobs.into_iter().zip(committed.leaves) {
            send_receipt(job, leaf);
        }
    }

    wake_notifier(shared);
    skipped
}

/// Sends an error for each ballot of a batch that could not be written. None was logged, so callers
/// can safely retry.
fn fail_batch(jobs: Vec<BallotJob>, error: Error) {
    match error {
        Error::Refused(refusal) => fail_jobs(jobs, || refusal.into()),
        Error::Internal(fault) => {
            tracing::error!(%fault, ballots = jobs.len(), "ballots could not be taken");
            fail_jobs(jobs, || Code::Busy.into());
        }
        _ => fail_jobs(jobs, || Code::Busy.into()),
    }
}

fn wake_notifier(shared: &SharedState) {
    // The signal is for all polls. A full queue means that it is already pending.
    let _ = shared.notify_queue.push("", ());
}

/// Notifies voters that their ballots were logged, until the queue closes. Starts with
/// notifications left from before a restart.
pub(super) fn run_notifier(shared: &SharedState) {
    wake_notifier(shared);
    let mut deferred_since = None;
    // The queue holds only one signal, so the batch is never full and the whole delay passes.
    while shared
        .notify_queue
        .take_batch(Batching { max_items: usize::MAX, max_delay: NOTIFY_DELAY }, || usize::MAX)
        .is_some()
    {
        deferred_since =
            defer_notifications(deferred_since, shared.in_flight.count(), Instant::now());
        if deferred_since.is_some() || notify_pending_voters(&shared.service) {
            wake_notifier(shared);
        }
    }
}

/// Returns the time at which notifications were first deferred, or `None` if they must be sent now.
fn defer_notifications(
    since: Option<Instant>,
    ballots_in_flight: usize,
    now: Instant,
) -> Option<Instant> {
    let since = since.unwrap_or(now);
    (ballots_in_flight >= BUSY_THRESHOLD && now.duration_since(since) < BUSY_NOTIFY_DELAY)
        .then_some(since)
}

/// Returns whether to try again, because other writes were in the way.
pub(in crate::background) fn notify_pending_voters(service: &Service) -> bool {
    loop {
        match transaction::write(service, |ctx| {
            cast::send_cast_notifications(ctx, NOTIFY_BATCH_SIZE)
        }) {
            Ok(true) => {}
            Err(error) if error.is_busy() => return true,
            Err(Error::Internal(fault)) => {
                tracing::error!(%fault, "voters could not be told");
                return false;
            }
            Ok(false) | Err(_) => return false,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_instance_defers_notifications_for_at_most_five_seconds() {
        let list_rounds = |ballots_in_flight| {
            let start = Instant::now();
            let mut since = None;
            Vec::from_iter((0..13).filter(|second| {
                since = defer_notifications(
                    since,
                    ballots_in_flight,
                    start + Duration::from_secs(*second),
                );
                since.is_none()
            }))
        };

        assert_eq!(list_rounds(BUSY_THRESHOLD), [5, 11]);
        assert_eq!(list_rounds(BUSY_THRESHOLD - 1).len(), 13);
    }
}
