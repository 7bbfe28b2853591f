//! The scripted election. [`run_to`] lists its steps, and each module has the steps of one subject.
//!
//! The user may do any part of the work in the staff console or through the API. Every step
//! therefore asks the service what is left to do.

pub(super) mod api;
pub(super) mod narration;
pub(super) mod nominations;
pub(super) mod nominees;
pub(super) mod notices;
pub(super) mod objections;
mod opening;
pub(super) mod opinions;
pub(super) mod paper;
pub(super) mod result;
pub(super) mod roll;
pub(super) mod slips;
pub(super) mod staff;
pub(super) mod stage;
pub(super) mod trustees;
pub(super) mod voting;

use stage::Stage;
use trustees::Trustee;
use yepiao_assembly::course::Phase;

use crate::cli::CommandError;

/// A point at which the script can stop. The variants are in chronological order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Milestone {
    RollPublished,
    /// Staff can review nominations, if the poll has an election.
    Nominating,
    /// The candidates can be published.
    Reviewed,
    Announced,
    /// The slips can be printed, but voting has not begun.
    Locked,
    Open,
    Closed,
    Published,
}

/// Takes the stage's poll from wherever it is to `goal`. Nobody stands or votes unless the caller
/// arranges it in between. The caller must keep `trustees` until the count.
pub(super) fn run_to(
    stage: &Stage,
    goal: Milestone,
    trustees: &mut Vec<Trustee>,
) -> Result<(), CommandError> {
    staff::reinstate(stage, [&stage.chair])?;
    let is_due = |milestone, phase| -> Result<bool, CommandError> {
        Ok(milestone <= goal && stage.fetch_phase()? == phase)
    };

    if is_due(Milestone::RollPublished, Phase::Draft)? {
        roll::publish(stage)?;
    }
    if is_due(Milestone::Nominating, Phase::RollPublished)? && stage.fetch_seats()? > 0 {
        notices::display(stage, &notices::ROLL)?;
        nominations::open(stage)?;
    }
    if is_due(Milestone::Reviewed, Phase::Nominating)? {
        nominations::finish_reviews(stage)?;
    }
    if is_due(Milestone::Announced, Phase::Nominating)? {
        nominations::publish_candidates(stage)?;
    }
    if is_due(Milestone::Announced, Phase::CandidatesPublished)? {
        notices::display(stage, &notices::CANDIDATES)?;
        opening::announce(stage)?;
    }
    // A poll without an election has no candidates to wait for.
    if is_due(Milestone::Announced, Phase::RollPublished)? {
        notices::display(stage, &notices::ROLL)?;
        opening::announce(stage)?;
    }
    if is_due(Milestone::Announced, Phase::Announced)? {
        notices::post(stage, &notices::MEETING)?;
    }
    if is_due(Milestone::Locked, Phase::Announced)? {
        opening::lock(stage, trustees)?;
    }
    if is_due(Milestone::Open, Phase::Announced)? {
        opening::open_voting(stage)?;
    }
    if is_due(Milestone::Closed, Phase::Open)? {
        result::close_voting(stage)?;
    }
    if is_due(Milestone::Published, Phase::Closed)? {
        paper::count(stage)?;
        trustees::decrypt(stage, trustees)?;
    }
    if is_due(Milestone::Published, Phase::Counted)? {
        result::publish(stage)?;
    }
    Ok(())
}
