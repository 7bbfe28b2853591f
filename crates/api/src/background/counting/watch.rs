//! Checks once a second which counting steps are due, and runs them.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use actix_web::web;
use yepiao_flows::voting::counting::{self, DueStep, Edition, RecordStage, Step};
use yepiao_flows::{Error, InternalError, write_error};
use yepiao_store::ids::PollId;

use crate::Result;
use crate::background::counting::records::{
    FileKind, RecordFiles, create_temp_files, get_or_build_record,
};
use crate::background::failures::{self, Subject};
use crate::state::service::Service;
use crate::state::transaction;

/// Pause between two checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// Delay before a failed step is retried. It is long because each attempt can take minutes.
const RETRY_DELAY: Duration = Duration::from_secs(60);

/// Runs the counting steps that are due, until the service stops.
pub(crate) async fn watch(service: web::Data<Service>) {
    let mut retry_at = HashMap::new();
    loop {
        actix_web::rt::time::sleep(service.polling_interval(CHECK_INTERVAL)).await;
        let service_clone = service.clone();
        let run_round = move || {
            run_due_steps(&service_clone, &mut retry_at);
            retry_at
        };
        match web::block(run_round).await {
            Ok(remaining) => retry_at = remaining,
            Err(_) => return,
        }
    }
}

/// Runs the steps that are due, and returns whether any was taken. `retry_at` holds the time of the
/// next attempt for each failed poll.
pub(crate) fn run_due_steps(service: &Service, retry_at: &mut HashMap<PollId, Instant>) -> bool {
    retry_at.retain(|_, at| *at > Instant::now());
    let due_steps = match transaction::read(service, counting::list_due_steps) {
        Ok(due) => due,
        Err(failure) => {
            failures::report(
                service,
                Subject::Service,
                "what is to be counted cannot be read",
                &failure,
            );
            return false;
        }
    };

    let mut has_progressed = false;
    for due in
        due_steps.into_iter().filter(|due| !retry_at.contains_key(&due.poll)).collect::<Vec<_>>()
    {
        let poll = &due.poll;
        let step = due.step;
        match run_step(service, &due) {
            Ok(true) => {
                tracing::info!(%poll, ?step, "counting went on");
                has_progressed = true;
            }
            Ok(false) => {}
            Err(failure) => {
                let step = format!("{step:?}");
                let cause = format!("{failure:?}");
                failures::report(
                    service,
                    Subject::Poll(poll, &step),
                    "counting did not go on",
                    &cause,
                );

                retry_at
                    .extend(Instant::now().checked_add(RETRY_DELAY).map(|at| (poll.clone(), at)));
            }
        }
    }

    service.metrics().record_counting_round();
    has_progressed
}

/// Runs one step. Returns `false` if there was nothing to do, or another instance ran it first.
fn run_step(service: &Service, due: &DueStep) -> Result<bool> {
    let poll = &due.poll;
    match due.step {
        Step::Begin => {
            ignore_duplicate_step(transaction::write(service, |ctx| counting::begin(ctx, poll)))
        }
        Step::Tally => {
            let Some(tally) = transaction::read(service, |ctx| counting::tally(ctx, poll))? else {
                return Ok(false);
            };
            ignore_duplicate_step(transaction::write(service, |ctx| {
                counting::save_tally(ctx, poll, &tally)
            }))
        }
        Step::Decrypt => {
            let decrypted = transaction::read(service, |ctx| {
                counting::decrypt_result(ctx, poll, create_temp_files()?)
            })?;
            let Some(opened) = decrypted else { return Ok(false) };

            let is_saved = ignore_duplicate_step(transaction::write(service, |ctx| {
                counting::save_result(ctx, poll, &opened)
            }))?;
            if is_saved {
                service.caches().files.insert(
                    poll,
                    RecordFiles::new(RecordStage::Counted, opened.files).map_err(write_error)?,
                );
            }
            Ok(is_saved)
        }
        Step::Rewrite => {
            let files = get_or_build_record(service, poll, Edition::Current)?;
            let digest = files.file(FileKind::Record).digest;
            Ok(transaction::write(service, |ctx| {
                counting::save_corrected_record(ctx, poll, files.stage, digest)
            })?)
        }
    }
}

/// Returns `Ok(false)` if another instance ran the same step at the same time.
fn ignore_duplicate_step(result: Result<bool, Error>) -> Result<bool> {
    match result {
        Err(error) if is_duplicate_error(&error) => Ok(false),
        result => Ok(result?),
    }
}

const fn is_duplicate_error(error: &Error) -> bool {
    use yepiao_store::StoreError;
    matches!(error, Error::Internal(InternalError::Store(StoreError::Duplicate)))
}
