//! Runs one plan, and shrinks it if it fails.

use super::client::Call;
use super::disturbances::Nature;
use super::failure::{Failure, catch};
use super::history::History;
use super::invariants::Outcome;
use super::machine::Engine;
use super::plan::Plan;
use super::run::{Progress, Run};

pub(super) struct Trial {
    pub(super) verdict: Result<Outcome, Failure>,
    pub(super) calls: Vec<Call>,
    /// The names of the disturbances that really happened.
    pub(super) happened: Vec<&'static str>,
    pub(super) history: Option<History>,
}

pub(super) fn try_plan(plan: &Plan, engine: Engine) -> Trial {
    let mut run = Run::start(plan, engine);
    run.history = History::begin_if_wanted();
    let verdict = catch(|| {
        let outcome = finish(&mut run);
        if let Some(flawless) = remove_corrected_slips(&run) {
            outcome.check_against_flawless(&finish(&mut Run::start(&flawless, engine)));
        }
        outcome
    });

    let happened = run.list_happened().map(|entry| entry.disturbance.name).collect();
    Trial { verdict, calls: run.client.calls.take(), happened, history: run.history }
}

fn finish(run: &mut Run<'_>) -> Outcome {
    run.play();
    run.judge_outcome()
}

/// Returns the plan without its corrected mistakes, or `None` if there were none.
fn remove_corrected_slips(run: &Run<'_>) -> Option<Plan> {
    let mut flawless = Plan { entries: Vec::new(), ..run.plan.clone() };
    let mut has_correction = false;

    for (entry, progress) in run.plan.entries.iter().zip(&run.progress) {
        let is_over = match progress {
            Progress::Waiting | Progress::Impossible => continue,
            Progress::Skipped if entry.disturbance.nature == Nature::Slip => continue,
            Progress::Begun => entry.disturbance.ending.is_none(),
            Progress::Ended => true,
            Progress::Skipped | Progress::Lasting => false,
        };

        if is_over && entry.disturbance.nature == Nature::Slip {
            has_correction = true;
        } else {
            flawless.entries.push(*entry);
        }
    }
    has_correction.then_some(flawless)
}

/// Drops errands and disturbances for as long as the plan fails in the same way.
pub(super) fn shrink(mut plan: Plan, mut failure: Failure, engine: Engine) -> (Plan, Failure) {
    for position in (0..plan.entries.len() + plan.errands.len()).rev() {
        let mut shorter = plan.clone();
        if let Some(errand) = position.checked_sub(plan.entries.len()) {
            shorter.errands.remove(errand);
        } else {
            shorter.entries.remove(position);
        }

        if let Err(again) = try_plan(&shorter, engine).verdict
            && again.headline() == failure.headline()
        {
            plan = shorter;
            failure = again;
        }
    }
    (plan, failure)
}
