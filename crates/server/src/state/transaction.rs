//! Runs flows in a transaction, with the service's clock and a new random generator. Retries after
//! a conflict with a concurrent transaction.
//!
//! Requests, the scheduler and the command line all use this module, so that all of them retry.

use std::time::Instant;

use chacha20::ChaCha20Rng;
use rand_core::SeedableRng as _;
use yepiao_flows::accounts::events;
use yepiao_flows::voting::balloting::casting::quorum;
use yepiao_flows::voting::convening::log::continuity;
use yepiao_flows::voting::results::disclosure;
use yepiao_flows::{Context, Error, InternalError, ResultExt as _};
use yepiao_store::base::identity::Identity;
use yepiao_store::{self as store, Connection, StoreError};

use crate::state::lanes::Lane;
use crate::state::service::Service;

const MAX_ATTEMPTS: u8 = 4;

/// An error type that reports whether retrying may succeed.
pub trait Retryable: From<Error> + From<StoreError> {
    /// Whether a concurrent transaction caused the error.
    fn is_contention(&self) -> bool;

    /// Whether another transaction held a lock for too long.
    fn is_busy(&self) -> bool;
}

impl Retryable for Error {
    fn is_contention(&self) -> bool {
        self.is_conflict()
    }

    fn is_busy(&self) -> bool {
        matches!(self, Self::Internal(InternalError::Store(StoreError::Busy)))
    }
}

/// Runs a flow that only reads, on a consistent snapshot.
pub fn read<T, E: Retryable>(
    service: &Service,
    job: impl Fn(&mut Context<'_>) -> Result<T, E>,
) -> Result<T, E> {
    run(service, Lane::Other, false, &job)
}

pub(crate) fn read_in<T, E: Retryable>(
    lane: Lane,
    service: &Service,
    job: impl Fn(&mut Context<'_>) -> Result<T, E>,
) -> Result<T, E> {
    run(service, lane, false, &job)
}

/// Runs a flow that changes data. Either all of its changes are stored or none.
pub fn write<T, E: Retryable>(
    service: &Service,
    job: impl Fn(&mut Context<'_>) -> Result<T, E>,
) -> Result<T, E> {
    run(service, Lane::Other, true, &job)
}

pub(crate) fn write_in<T, E: Retryable>(
    lane: Lane,
    service: &Service,
    job: impl Fn(&mut Context<'_>) -> Result<T, E>,
) -> Result<T, E> {
    run(service, lane, true, &job)
}

pub(crate) fn run<T, E: Retryable>(
    service: &Service,
    lane: Lane,
    is_write: bool,
    job: &dyn Fn(&mut Context<'_>) -> Result<T, E>,
) -> Result<T, E> {
    let mut value = None;
    run_with_retries(service, lane, is_write, &mut |ctx| {
        job(ctx).map(|output| value = Some(output))
    })?;
    value.ok_or_else(|| {
        Error::from(InternalError::Bug("a transaction ended without a result")).into()
    })
}

/// The retry loop. It takes a `dyn` closure, so that the pool and transaction code is not compiled
/// again for each flow.
fn run_with_retries<E: Retryable>(
    service: &Service,
    lane: Lane,
    is_write: bool,
    job: &mut dyn FnMut(&mut Context<'_>) -> Result<(), E>,
) -> Result<(), E> {
    let start = Instant::now();
    let _permits = service.lanes().enter(lane, is_write)?;
    // The lanes cannot order a row's lock, or a write by another process, so a voter tries again.
    let may_keep_waiting = || lane == Lane::Voting && start.elapsed() < service.lanes().patience();

    let mut attempts = 1;
    loop {
        let mut rng = new_rng(service)?;
        let check =
            |connection: &mut Connection| pause_logs_if_stale(service, connection).map_err(E::from);
        let result = service.pool().with_checked_connection(is_write, check, |connection| {
            let run_job = |connection: &mut Connection| {
                let ctx = &mut service.context(connection, service.now(), &mut rng);
                job(ctx)?;
                follow_changes(ctx).map_err(E::from)
            };
            if is_write {
                store::write(connection, run_job)
            } else {
                store::read(connection, run_job)
            }
        });

        match result {
            Err(error) if error.is_contention() && attempts < MAX_ATTEMPTS => {
                tracing::info!(attempts, "retrying a transaction that conflicted with another");
                service.metrics().record_retry();
                attempts = attempts.saturating_add(1);
            }
            Err(error) if error.is_busy() && may_keep_waiting() => {}
            result => return result,
        }
    }
}

/// Writes what follows from a flow's changes. Events come last, because they lock their feeds.
fn follow_changes(ctx: &mut Context<'_>) -> Result<(), Error> {
    disclosure::follow_changes(ctx)?;
    quorum::check_changed_turnouts(ctx)?;
    events::store_emitted(ctx)
}

/// Pauses the public logs if the database of a new connection may be missing the newest log
/// entries.
fn pause_logs_if_stale(service: &Service, connection: &mut Connection) -> Result<(), Error> {
    let identity = Identity::query(connection);
    let now = service.now();
    // The pool opens connections at unpredictable moments, which must not shift a seeded series.
    let mut rng = system_rng()?;
    let identity = identity.as_ref();
    let heads = service.written_heads().list(now);

    let is_intact = store::read(connection, |conn| {
        continuity::is_database_intact(&mut service.context(conn, now, &mut rng), identity, &heads)
    })?;
    if is_intact {
        return Ok(());
    }

    let has_paused = store::write(connection, |conn| {
        let ctx = &mut service.context(conn, now, &mut rng);
        continuity::adopt_database(ctx, identity, &heads, service.replication)
    })?;
    if has_paused {
        tracing::error!(
            "the database is a backup or a promoted standby and may lack votes: polls take none until `yepiao admin resume`; `yepiao doctor` lists them"
        );
    }

    service.written_heads().forget(&heads);
    Ok(())
}

/// Creates a random generator. It is unpredictable, unless a test has given the service a seed.
pub(crate) fn new_rng(service: &Service) -> Result<ChaCha20Rng, Error> {
    service.seeded_rngs.as_ref().map_or_else(system_rng, |rngs| Ok(rngs.next_rng()))
}

/// Creates a random generator seeded by the operating system.
pub(crate) fn system_rng() -> Result<ChaCha20Rng, Error> {
    let mut seed = zeroize::Zeroizing::new([0; 32]);
    getrandom::fill(seed.as_mut_slice()).or_internal("the system gives no random numbers")?;
    Ok(ChaCha20Rng::from_seed(*seed))
}
