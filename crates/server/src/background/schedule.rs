//! The scheduler. Checks once a second which steps are due, using the same clock as requests.

use std::collections::{HashSet, VecDeque};
use std::ops::Range;
use std::time::Duration;

use actix_web::web;
use yepiao_flows::base::clock;
use yepiao_flows::base::clock::ClockJump;
use yepiao_flows::governance::lists::ending;
use yepiao_flows::governance::terms;
use yepiao_flows::owners::rolls::{create, lookup};
use yepiao_flows::upkeep::failed_jobs::Job;
use yepiao_flows::upkeep::rehearsals;
use yepiao_flows::upkeep::retention::erasure;
use yepiao_flows::voting::balloting::casting::reminders;
use yepiao_flows::voting::balloting::opening::schedule::{self, Timer};
use yepiao_flows::voting::balloting::opening::voters;
use yepiao_store as store;

use crate::background::disk;
use crate::background::failures::{Subject, read_or_report, report};
use crate::http::problem;
use crate::prelude::*;
use crate::state::transaction;

/// Pause between two checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between two checks for expired personal data, on the service's clock. A check begins a
/// pass over all communities, unless the last one is still under way.
const ERASURE_INTERVAL: TimeDelta = TimeDelta::minutes(10);
/// The number of communities checked at the start of a pass. Later rounds check only one each,
/// because a community costs a dozen statements.
const FIRST_ERASURE_BATCH: usize = 10;
/// If rounds are further apart than this, the clock has not been watched between them.
const MAX_ROUND_GAP: TimeDelta = TimeDelta::minutes(30);
/// Maximum number of lists closed per round. Each one loads a roll, which must not delay polls.
const LISTS_PER_ROUND: usize = 10;
const ERASURE_FAILURE: &str = "expired data cannot be erased";

/// State carried over from one round to the next.
#[derive(Debug, Default)]
pub(super) struct Backlog {
    /// Whether the current round has completed work, which may have made more work due.
    has_progressed: bool,
    /// The time during which the clock ran steadily but the database could not store it.
    unsaved_time: Option<Range<Timestamp>>,
    /// The last timer of the previous batch, if that batch was full and more timers may be due.
    last_timer: Option<Timer>,
    /// The time of the last check for expired personal data.
    erasure_checked_at: Option<Timestamp>,
    /// Whether the database was too busy to clear its journal at that check.
    is_journal_due: bool,
    /// The communities that the current pass has not reached yet.
    unchecked_communities: VecDeque<CommunityId>,
    /// Consultations that failed to close. They are retried once a minute, so that they do not
    /// block the others.
    failed_lists: HashSet<NamedListId>,
    /// The last community whose roll could not be indexed. Indexing continues with the next
    /// community, and this one is retried once a minute.
    failed_index: String,
}

/// Runs scheduled steps when they are due, until the service stops.
pub(crate) async fn run_scheduler(service: web::Data<Service>) {
    let mut backlog = Backlog::default();
    for tick in 0_u64.. {
        if backlog.last_timer.is_none() {
            actix_web::rt::time::sleep(service.polling_interval(CHECK_INTERVAL)).await;
        }

        let service_copy = service.clone();
        // Persistent problems are logged only once a minute.
        let should_log = tick.is_multiple_of(60);
        let job = move || {
            run_round(&service_copy, should_log, &mut backlog);
            backlog
        };
        let Ok(next_backlog) = web::block(job).await else { return };
        backlog = next_backlog;
    }
}

/// Runs one round. Returns whether another one may find more work at the same time.
pub(super) fn run_round(service: &Service, should_log: bool, backlog: &mut Backlog) -> bool {
    run_due_jobs(service, should_log, backlog);

    std::mem::take(&mut backlog.has_progressed) || backlog.last_timer.is_some()
}

/// Runs the jobs that are due. Failed jobs are reported and retried at the next check.
fn run_due_jobs(service: &Service, should_log: bool, backlog: &mut Backlog) {
    let last_timer = backlog.last_timer.take();
    if should_log {
        disk::log_low_space(service);
    }

    // Errors are ignored here. If the database is unreachable, the next step fails too and logs the
    // error.
    if let Ok(sessions @ 1..) = service.pool().with_connection(store::end_stalled_sessions) {
        tracing::warn!(
            sessions,
            "ended the database sessions of an instance that stopped while it held locks"
        );
    }

    let jump = check_clock(service, &mut backlog.unsaved_time);
    match service.failed_jobs().track(Job::Scheduler, jump) {
        Ok(None) => {}
        // Automatic steps cannot be undone, so none run while the clock may be wrong.
        Ok(Some(jump)) if should_log => return log_clock_jump(jump),
        Ok(Some(_)) => return,
        Err(error) => {
            return report(service, Subject::Service, "the clock cannot be compared", &error);
        }
    }

    let list_due = |ctx: &mut Context<'_>| schedule::list_due(ctx, last_timer.as_ref());
    let Some(mut due) = read_or_report(service, "what is due cannot be read", list_due) else {
        return;
    };
    if last_timer.is_none() && due.len() < schedule::BATCH_SIZE {
        let is_due = |poll: &PollId| due.iter().any(|timer| timer.poll_id == *poll);
        service.failed_jobs().forget(|job| matches!(job, Job::Timer(poll) if !is_due(poll)));
    }

    for timer in &due {
        backlog.has_progressed |= run_timer(service, timer);
    }
    if due.len() >= schedule::BATCH_SIZE {
        backlog.last_timer = due.pop();
        return;
    }

    send_reminders(service);
    if should_log {
        backlog.failed_lists.clear();
        backlog.failed_index.clear();
    }
    close_due_lists(service, backlog);
    delete_expired_rehearsals(service);
    remove_incomplete_data(service);
    index_older_roll(service, backlog);
    continue_erasure(service, backlog);
    service.metrics().record_scheduler_round();
}

/// Runs a job that staff must be told about if it fails.
fn attempt<T>(
    service: &Service,
    job: Job,
    flow: impl Fn(&mut Context<'_>) -> Result<T, Error>,
) -> Result<T, Error> {
    service.failed_jobs().track(job, transaction::write(service, flow))
}

/// Closes consultations whose deadline for entering responses has passed.
fn close_due_lists(service: &Service, backlog: &mut Backlog) {
    let due = read_or_report(service, "lists that are due cannot be read", ending::list_due);
    let Some(mut due) = due else { return };

    let is_due = |list: &NamedListId| due.iter().any(|(_, other)| other == list);
    service.failed_jobs().forget(|job| matches!(job, Job::CloseList(_, list) if !is_due(list)));

    due.retain(|(_, list)| !backlog.failed_lists.contains(list));
    for (community, list) in due.into_iter().take(LISTS_PER_ROUND) {
        let job = Job::CloseList(community.clone(), list.clone());
        if let Err(error) =
            attempt(service, job, |ctx| ending::close_due_list(ctx, &community, &list))
        {
            report(service, Subject::List(&community, &list), "a list cannot be closed", &error);
            backlog.failed_lists.insert(list);
        }
        backlog.has_progressed = true;
    }
}

/// Indexes one batch of a roll that was stored by an older version.
fn index_older_roll(service: &Service, backlog: &mut Backlog) {
    let community = read_or_report(service, "rolls without an index cannot be read", |ctx| {
        lookup::find_unindexed_community(ctx, &backlog.failed_index)
    });
    let Some(community) = community.flatten() else { return };

    if let Err(error) = transaction::write(service, |ctx| lookup::index_next_units(ctx, &community))
    {
        report(service, Subject::Community(&community), "a roll cannot be indexed", &error);
        backlog.failed_index = community.into();
    }
    backlog.has_progressed = true;
}

/// Updates committee terms for elections that an older version finalised or annulled.
fn update_terms(service: &Service) {
    let due =
        read_or_report(service, "final elections cannot be read", terms::list_communities_behind);
    let Some(due) = due else { return };

    service.failed_jobs().forget(|job| matches!(job, Job::UpdateTerm(id) if !due.contains(id)));

    for community in due {
        let job = Job::UpdateTerm(community.clone());
        if let Err(error) = attempt(service, job, |ctx| terms::catch_up(ctx, &community)) {
            let message = "a final election cannot be applied to the committee's term";
            report(service, Subject::Community(&community), message, &error);
        }
    }
}

/// Announces upcoming erasures and erases expired personal data, in the next communities of the
/// pass. A failure in one community does not block the others.
fn continue_erasure(service: &Service, backlog: &mut Backlog) {
    let now = service.now();
    let mut batch_size = 1;
    let is_check_due = backlog
        .erasure_checked_at
        .is_none_or(|at| !(TimeDelta::ZERO..ERASURE_INTERVAL).contains(&(now - at)));
    if is_check_due {
        backlog.erasure_checked_at = Some(now);
        update_terms(service);
        if let Err(error) = transaction::write(service, erasure::delete_expired) {
            report(service, Subject::Service, ERASURE_FAILURE, &error);
        }
    }

    if is_check_due || backlog.is_journal_due {
        let is_cleared = service.pool().try_clear_journal().unwrap_or_else(|error| {
            report(service, Subject::Service, ERASURE_FAILURE, &Error::from(error));
            true
        });
        backlog.is_journal_due = !is_cleared;
    }

    if is_check_due && backlog.unchecked_communities.is_empty() {
        let communities = read_or_report(service, ERASURE_FAILURE, erasure::list_communities);
        backlog.unchecked_communities = communities.unwrap_or_default().into();
        batch_size = FIRST_ERASURE_BATCH;
    }

    let batch_size = batch_size.min(backlog.unchecked_communities.len());
    backlog.has_progressed |= batch_size < backlog.unchecked_communities.len();
    for community in backlog.unchecked_communities.drain(..batch_size) {
        let due = transaction::read(service, |ctx| erasure::has_pending_work(ctx, &community));
        let result = due.and_then(|due| {
            if due {
                transaction::write(service, |ctx| erasure::process_erasures(ctx, &community))
            } else {
                Ok(())
            }
        });
        if let Err(error) = service.failed_jobs().track(Job::Erase(community.clone()), result) {
            report(service, Subject::Community(&community), ERASURE_FAILURE, &error);
        }
    }
}

/// Removes roll versions and voter lists that are incomplete because the program was stopped.
fn remove_incomplete_data(service: &Service) {
    if let Err(error) = roll_back_abandoned_batches(service) {
        let message = "what was not written to its end cannot be removed";
        report(service, Subject::Service, message, &error);
    }
}

fn roll_back_abandoned_batches(service: &Service) -> Result<(), Error> {
    loop {
        if let Some(incomplete) = transaction::read(service, create::find_abandoned_version)? {
            transaction::write(service, |ctx| create::roll_back_batch(ctx, &incomplete))?;
        } else if let Some(poll) = transaction::read(service, voters::find_abandoned_list)? {
            transaction::write(service, |ctx| voters::roll_back_batch(ctx, &poll))?;
        } else {
            return Ok(());
        }
    }
}

/// Checks whether the machine's clock may be wrong. A database outage must not look like a jump,
/// because polls would then wait for the operator.
fn check_clock(
    service: &Service,
    unsaved_time: &mut Option<Range<Timestamp>>,
) -> Result<Option<ClockJump>, Error> {
    if service.clock().is_movable() {
        return Ok(None);
    }

    let now = service.now();
    let steady_time = unsaved_time.take().filter(|time| now - time.end <= MAX_ROUND_GAP);
    let steady_since = steady_time.map(|time| time.start);

    watch_clock(service, steady_since)
        .inspect_err(|_| *unsaved_time = Some(steady_since.unwrap_or(now)..now))
}

fn watch_clock(
    service: &Service,
    steady_since: Option<Timestamp>,
) -> Result<Option<ClockJump>, Error> {
    if let Some(since) = steady_since {
        transaction::write(service, |ctx| clock::watch_since(ctx, since))?;
    }

    if !transaction::read(service, clock::is_due)? {
        return Ok(None);
    }
    transaction::write(service, clock::watch)
}

/// Logs a message that the machine's clock may be wrong, with advice on what to do.
pub(crate) fn log_clock_jump(jump: ClockJump) {
    let now = to_rfc3339(jump.now).to_string();
    let seen = to_rfc3339(jump.last_seen_at).to_string();
    tracing::error!(
        now,
        seen,
        "the clock may be wrong: polls neither open nor close and take no votes. Set it. If it is right, confirm it in the staff console or run `yepiao admin confirm-clock`"
    );
}

/// Sends the reminders that voters asked for.
fn send_reminders(service: &Service) {
    let due = read_or_report(service, "reminders cannot be read", reminders::list_due);
    let Some(due) = due else { return };

    let is_due = |poll: &PollId| due.contains_key(poll);
    service.failed_jobs().forget(|job| matches!(job, Job::Reminders(poll) if !is_due(poll)));

    for (poll, numbers) in due {
        let job = Job::Reminders(poll.clone());
        if let Err(error) = attempt(service, job, |ctx| reminders::send_due(ctx, &poll, &numbers)) {
            report(service, Subject::Poll(&poll, "remind"), "reminders cannot be sent", &error);
        }
    }
}

fn delete_expired_rehearsals(service: &Service) {
    let expired = read_or_report(service, "rehearsals cannot be read", rehearsals::list_expired);

    for rehearsal in expired.unwrap_or_default() {
        let community = &rehearsal.id;
        let subject = Subject::Community(community);
        match transaction::write(service, |ctx| rehearsals::delete(ctx, &rehearsal, None)) {
            Ok(()) => tracing::info!(%community, "rehearsal deleted"),
            Err(error) => report(service, subject, "a rehearsal cannot be deleted", &error),
        }
    }
}

/// Returns whether the step was taken.
fn run_timer(service: &Service, timer: &Timer) -> bool {
    let poll = &timer.poll_id;
    let action = timer.action.as_str();
    let run = || attempt(service, Job::Timer(poll.clone()), |ctx| schedule::run(ctx, timer));
    let mut outcome = run();

    // Do not schedule a retry while the clock may be wrong, because the retry could get a due time
    // as late as 2099.
    if let Err(Error::Refused(refusal)) = outcome
        && !matches!(refusal, Refusal::ClockDoubted)
    {
        let code = problem::refusal_code(refusal);
        tracing::warn!(%poll, %action, code, "refused at its time");
        if let Err(error) =
            transaction::write(service, |ctx| schedule::record_refusal(ctx, timer, refusal, code))
        {
            report(service, Subject::Poll(poll, action), "a refusal cannot be noted", &error);
        }

        // Staff who removed the obstacle before the refusal was recorded found no pause to end.
        outcome = run();
    }

    let is_done = matches!(outcome, Ok(true));
    match outcome {
        Ok(true) => tracing::info!(%poll, %action, "done in time"),
        Ok(false) | Err(Error::Refused(_)) => {}
        Err(error) => report(service, Subject::Poll(poll, action), "not done in time", &error),
    }
    is_done
}
