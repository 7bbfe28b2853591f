//! The scheduler. Checks once a second which steps are due, using the same clock as requests.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use actix_web::web;

use crate::api::clock::to_rfc3339;
use crate::api::service::Service;
use crate::api::{disk, problem, transaction};
use crate::flows::casting::reminders;
use crate::flows::clock::ClockJump;
use crate::flows::opening::schedule::{self, Timer};
use crate::flows::opening::voters;
use crate::flows::retention::erasure;
use crate::flows::rolls::create;
use crate::flows::{Error, clock, rehearsals};
use crate::store::{self, Millis};

/// Pause between two checks.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between two checks for expired personal data, on the service's clock.
const ERASURE_INTERVAL_MS: Millis = 10 * 60 * 1000;

/// Runs scheduled steps when they are due, until the service stops.
pub(super) async fn run_scheduler(service: web::Data<Service>) {
    let next_erasure_at = Arc::new(AtomicI64::new(Millis::MIN));
    for tick in 0_u64.. {
        actix_web::rt::time::sleep(service.polling_interval(CHECK_INTERVAL)).await;
        let (service_copy, next_erasure) = (service.clone(), next_erasure_at.clone());
        // Persistent problems are logged only once a minute.
        let should_log = tick.is_multiple_of(60);
        if web::block(move || run_due_jobs(&service_copy, should_log, &next_erasure)).await.is_err() {
            return;
        }
    }
}

/// Runs everything that is due now. Failed steps are logged and retried at the next check.
fn run_due_jobs(service: &Service, should_log: bool, next_erasure_at: &AtomicI64) {
    if should_log {
        disk::log_low_space(service);
    }
    // Errors are ignored here. If the database is unreachable, the next step fails too and logs the error.
    if let Ok(sessions @ 1..) = service.pool().with_connection(store::end_stalled_sessions) {
        tracing::warn!(sessions, "ended the database sessions of an instance that stopped while it held locks");
    }
    match check_clock(service) {
        Ok(None) => {}
        // Automatic steps cannot be undone, so none run while the clock may be wrong.
        Ok(Some(jump)) if should_log => return log_clock_jump(jump),
        Ok(Some(_)) => return,
        Err(error) => return tracing::error!(%error, "the clock cannot be compared"),
    }
    let due = match transaction::read(service, schedule::list_due) {
        Ok(due) => due,
        Err(error) => return tracing::error!(%error, "what is due cannot be read"),
    };
    for timer in due {
        run_timer(service, &timer);
    }
    send_reminders(service);
    delete_expired_rehearsals(service);
    remove_incomplete_data(service);
    let now = service.now();
    if next_erasure_at.load(Ordering::Relaxed) <= now {
        next_erasure_at.store(now.saturating_add(ERASURE_INTERVAL_MS), Ordering::Relaxed);
        update_terms(service);
        erase_expired_data(service);
    }
}

/// Applies the elections that an older program made final, which knew of no terms.
fn update_terms(service: &Service) {
    let communities = match transaction::read(service, crate::flows::terms::list_behind) {
        Ok(communities) => communities,
        Err(error) => return tracing::error!(%error, "final elections cannot be read"),
    };
    for community in communities {
        if let Err(error) = transaction::write(service, |ctx| crate::flows::terms::apply_final_polls(ctx, &community)) {
            tracing::error!(%community, %error, "a final election cannot be applied to the committee's term");
        }
    }
}

/// Announces upcoming erasures and erases expired personal data. A failure in one community does not block the others.
fn erase_expired_data(service: &Service) {
    let communities =
        transaction::write(service, erasure::delete_expired).and_then(|()| transaction::read(service, erasure::list_communities));
    let communities = match communities {
        Ok(communities) => communities,
        Err(error) => return tracing::error!(%error, "expired data cannot be erased"),
    };
    for community in communities {
        let due = transaction::read(service, |ctx| erasure::is_due(ctx, &community));
        let result = due.and_then(|due| {
            if due { transaction::write(service, |ctx| erasure::process_erasures(ctx, &community)) } else { Ok(()) }
        });
        if let Err(error) = result {
            tracing::error!(%community, %error, "expired data cannot be erased");
        }
    }
}

/// Removes roll versions and voter lists that are incomplete because the program was stopped.
fn remove_incomplete_data(service: &Service) {
    let remove_batch = || -> Result<bool, Error> {
        if let Some(incomplete) = transaction::read(service, create::find_abandoned_version)? {
            transaction::write(service, |ctx| create::roll_back_batch(ctx, &incomplete))?;
        } else if let Some(poll) = transaction::read(service, voters::find_abandoned_list)? {
            transaction::write(service, |ctx| voters::roll_back_batch(ctx, &poll))?;
        } else {
            return Ok(false);
        }
        Ok(true)
    };
    loop {
        match remove_batch() {
            Ok(true) => {}
            Ok(false) => return,
            Err(error) => return tracing::error!(%error, "what was not written to its end cannot be removed"),
        }
    }
}

/// Checks whether the machine's clock may be wrong.
fn check_clock(service: &Service) -> Result<Option<ClockJump>, Error> {
    if service.clock().is_movable() || !transaction::read(service, clock::is_due)? {
        return Ok(None);
    }
    transaction::write(service, clock::watch)
}

/// Logs a message that the machine's clock may be wrong, with advice on what to do.
pub(super) fn log_clock_jump(jump: ClockJump) {
    let (now, seen) = (to_rfc3339(jump.now), to_rfc3339(jump.last_seen_at));
    tracing::error!(
        now,
        seen,
        "the clock may be wrong: polls neither open nor close and take no votes. Set it, or run `yepiao admin confirm-clock` if it is right"
    );
}

/// Sends the reminders that voters asked for.
fn send_reminders(service: &Service) {
    let due = match transaction::read(service, reminders::list_due) {
        Ok(due) => due,
        Err(error) => return tracing::error!(%error, "reminders cannot be read"),
    };
    for (poll, numbers) in due {
        if let Err(error) = transaction::write(service, |ctx| reminders::send_due(ctx, &poll, &numbers)) {
            tracing::error!(%poll, %error, "reminders cannot be sent");
        }
    }
}

fn delete_expired_rehearsals(service: &Service) {
    let expired_rehearsals = match transaction::read(service, rehearsals::list_expired) {
        Ok(expired) => expired,
        Err(error) => return tracing::error!(%error, "rehearsals cannot be read"),
    };
    for rehearsal in expired_rehearsals {
        let community = &rehearsal.id;
        match transaction::write(service, |ctx| rehearsals::delete(ctx, &rehearsal, None)) {
            Ok(()) => tracing::info!(%community, "rehearsal deleted"),
            Err(error) => tracing::error!(%community, %error, "a rehearsal cannot be deleted"),
        }
    }
}

fn run_timer(service: &Service, timer: &Timer) {
    let (poll, action) = (&timer.poll_id, timer.action.as_str());
    match transaction::write(service, |ctx| schedule::run(ctx, timer)) {
        Ok(true) => tracing::info!(%poll, %action, "done in time"),
        Ok(false) => {}
        // Do not schedule a retry while the clock may be wrong, because the retry could get a due time as late as 2099.
        Err(Error::Refused(crate::flows::Refusal::ClockDoubted)) => {}
        Err(Error::Refused(refusal)) => {
            let code = problem::refusal_code(refusal);
            tracing::warn!(%poll, %action, code, "refused at its time");
            if let Err(error) = transaction::write(service, |ctx| schedule::record_refusal(ctx, timer, code)) {
                tracing::error!(%poll, %action, %error, "a refusal cannot be noted");
            }
        }
        Err(error) => tracing::error!(%poll, %action, %error, "not done in time"),
    }
}
