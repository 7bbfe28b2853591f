//! Checks once a second which counting steps are due, and runs them.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use actix_web::web;
use yepiao_flows::base::clock;
use yepiao_flows::upkeep::failed_jobs::Job;
use yepiao_flows::voting::results::counting::{self, DueStep, RecordStage, Step};
use yepiao_flows::{InternalError, Result, write_error};
use yepiao_store::StoreError;

use crate::background::counting::records::{RecordFiles, create_temp_files, rewrite_record};
use crate::background::failures::{self, Subject};
use crate::prelude::*;
use crate::state::transaction;

/// Pause between two checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// Delay before a failed step is retried. It is long because each attempt can take minutes.
const RETRY_DELAY: Duration = Duration::from_secs(60);

/// State carried over from one round to the next.
#[derive(Debug, Default)]
pub(crate) struct Backlog {
    /// The time of the next attempt for each failed poll.
    retry_at: HashMap<PollId, Instant>,
    /// Whether every tally sheet that an earlier release misdated has been declared.
    are_sheets_declared: bool,
}

/// Runs the counting steps that are due, until the service stops.
pub(crate) async fn watch(service: web::Data<Service>) {
    let mut backlog = Backlog::default();
    loop {
        actix_web::rt::time::sleep(service.polling_interval(CHECK_INTERVAL)).await;
        let service_clone = service.clone();
        let run_round = move || {
            run_due_steps(&service_clone, &mut backlog);
            backlog
        };
        let Ok(next_backlog) = web::block(run_round).await else { return };
        backlog = next_backlog;
    }
}

/// Runs the steps that are due, and returns whether any was taken.
pub(crate) fn run_due_steps(service: &Service, backlog: &mut Backlog) -> bool {
    let mut due_steps = match transaction::read(service, |ctx| list_due(ctx, backlog)) {
        Ok(due) => due,
        Err(Error::Refused(Refusal::ClockDoubted)) => return false,
        Err(error) => {
            let message = "what is to be counted cannot be read";
            failures::report(service, Subject::Service, message, &error);
            return false;
        }
    };
    backlog.are_sheets_declared = due_steps.iter().all(|due| due.step != Step::Declare);

    let is_due = |poll: &PollId| due_steps.iter().any(|due| due.poll == *poll);
    service.failed_jobs().forget(|job| matches!(job, Job::Count(poll) if !is_due(poll)));

    backlog.retry_at.retain(|_, at| *at > Instant::now());
    due_steps.retain(|due| !backlog.retry_at.contains_key(&due.poll));

    let mut has_progressed = false;
    for due in due_steps {
        let poll = &due.poll;
        let step = due.step;
        match service.failed_jobs().track(Job::Count(poll.clone()), run_step(service, &due)) {
            Ok(true) => {
                tracing::info!(%poll, ?step, "counting went on");
                has_progressed = true;
            }
            Ok(false) => {}
            Err(error) => {
                let step = format!("{step:?}");
                let subject = Subject::Poll(poll, &step);
                failures::report(service, subject, "counting did not go on", &error);

                let retry_at = Instant::now().checked_add(RETRY_DELAY);
                backlog.retry_at.extend(retry_at.map(|at| (poll.clone(), at)));
            }
        }
    }

    service.metrics().record_counting_round();
    has_progressed
}

/// Lists at most one step for each poll. They all wait while the clock is in doubt.
fn list_due(ctx: &mut Context<'_>, backlog: &Backlog) -> Result<Vec<DueStep>> {
    let mut steps = counting::list_due_steps(ctx)?;
    if !backlog.are_sheets_declared {
        let repairs = counting::list_misdated(ctx)?;
        steps.retain(|step| repairs.iter().all(|repair| repair.poll != step.poll));
        steps.extend(repairs);
    }

    if !steps.is_empty() {
        clock::check(ctx)?;
    }
    Ok(steps)
}

/// Runs one step. Returns `false` if there was nothing to do, or another instance ran it first.
fn run_step(service: &Service, due: &DueStep) -> Result<bool> {
    let poll = &due.poll;
    match due.step {
        Step::Begin => write_step(service, |ctx| counting::begin(ctx, poll)),
        Step::Tally => {
            let Some(tally) = transaction::read(service, |ctx| counting::tally(ctx, poll))? else {
                return Ok(false);
            };
            write_step(service, |ctx| counting::save_tally(ctx, poll, &tally))
        }
        Step::Decrypt => {
            let decrypted = transaction::read(service, |ctx| {
                counting::decrypt_result(ctx, poll, create_temp_files()?)
            })?;
            let Some(opened) = decrypted else { return Ok(false) };

            let is_saved = write_step(service, |ctx| counting::save_result(ctx, poll, &opened))?;
            if is_saved {
                let files =
                    RecordFiles::new(RecordStage::Counted, opened.files).map_err(write_error)?;
                service.caches().files.insert(poll, files);
            }
            Ok(is_saved)
        }
        Step::Declare => {
            transaction::write(service, |ctx| counting::declare_misdated(ctx, poll))?;
            Ok(true)
        }
        Step::Rewrite => rewrite_record(service, poll),
    }
}

/// Returns `Ok(false)` if another instance ran the same step at the same time.
fn write_step(service: &Service, step: impl Fn(&mut Context<'_>) -> Result<bool>) -> Result<bool> {
    match transaction::write(service, step) {
        Err(Error::Internal(InternalError::Store(StoreError::Duplicate))) => Ok(false),
        result => result,
    }
}
