//! Runs the background jobs of a simulation, whose timers are off.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use yepiao_flows::ResultExt as _;
use yepiao_flows::base::clock;

use crate::background::schedule::{self, Backlog};
use crate::background::{backups, ballot_queue, counting, time_stamps, webhooks};
use crate::outside::gateway;
use crate::prelude::*;
use crate::state::transaction;

/// Jobs that still find work after this many rounds are going in circles.
const MAX_ROUNDS: usize = 200;

/// What the jobs remember between two runs.
#[derive(Debug, Default)]
pub(crate) struct OnDemandJobs {
    backlog: Mutex<Backlog>,
    saved_heads: Mutex<backups::SavedHeads>,
    failures: Mutex<BTreeSet<String>>,
}

impl OnDemandJobs {
    pub(super) fn note_failure(&self, failure: String) {
        self.failures.lock().unwrap_or_else(PoisonError::into_inner).insert(failure);
    }
}

/// Sets the standing clock, as a person or a fault would set the machine's clock.
pub fn set_clock(service: &Service, now: Timestamp) -> Result<(), Error> {
    let clock = service.clock().standing().ok_or(Error::NotFound)?;

    Ok(clock.set(now).or_internal("the clock cannot be saved")?)
}

/// Moves the standing clock as if the service had been running and watching it all the time.
pub fn pass_time(service: &Service, until: Timestamp) -> Result<(), Error> {
    let since = service.now();
    set_clock(service, until)?;

    transaction::write(service, |ctx| clock::watch_since(ctx, since))
}

/// Runs jobs until none is due. Returns their failures.
pub fn run_due_jobs(service: &Service) -> BTreeSet<String> {
    let Some(jobs) = service.on_demand_jobs() else { return BTreeSet::new() };
    let mut backlog = jobs.backlog.lock().unwrap_or_else(PoisonError::into_inner);
    let mut counts = counting::Backlog::default();

    let has_settled = (0..MAX_ROUNDS).any(|round| {
        let progress = [
            schedule::run_round(service, round == 0, &mut backlog),
            counting::run_due_steps(service, &mut counts),
            time_stamps::fetch_one(service),
        ];
        !progress.contains(&true)
    });
    if !has_settled {
        jobs.note_failure("the jobs never run out of work".to_owned());
    }

    ballot_queue::notify_pending_voters(service);
    gateway::send_due_messages(service);
    webhooks::deliver_due_events(service);

    let mut saved_heads = jobs.saved_heads.lock().unwrap_or_else(PoisonError::into_inner);
    backups::save_all(service, &mut saved_heads, false);

    std::mem::take(&mut jobs.failures.lock().unwrap_or_else(PoisonError::into_inner))
}
