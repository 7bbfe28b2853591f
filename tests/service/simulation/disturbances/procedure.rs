//! Staff take a lawful step that no task suggests.

use serde_json::json;

use super::Nature::{Ordinary, Trouble};
use super::{Disturbance, Quirk};
use crate::simulation::client::{Actor, text};
use crate::simulation::ledger::PollLedger;
use crate::simulation::run::Run;
use crate::simulation::staff::TEAM;
use crate::simulation::step::Step::{
    Announce, LateVotes, Open, PublishCandidates, PublishResult, SecondReview,
};
use crate::simulation::waiting::HOUR;
use crate::simulation::world::Grievance;
use crate::simulation::world::round::Round;

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("reopened-review", Ordinary, &[SecondReview..=Announce], reopen_review),
    Disturbance::new("drawn-order", Ordinary, &[PublishCandidates..=PublishCandidates], draw_order),
    Disturbance::new("hasty-publication", Trouble, &[PublishResult..=PublishResult], publish_early),
    Disturbance::new("withheld-result", Trouble, &[PublishResult..=PublishResult], overrule_chair),
    Disturbance::new("false-start", Trouble, &[Open..=LateVotes], start_over),
];

fn reopen_review(run: &mut Run<'_>, _: usize) -> Option<()> {
    let nomination = run.find_nomination(*run.round().nominees.first()?)?;

    run.act_on_nomination(Actor::Chair, &nomination["id"], "reopen", &json!({}))
}

/// Draws lots for the candidates' order on the ballot.
fn draw_order(run: &mut Run<'_>, _: usize) -> Option<()> {
    let seed_from = (run.client.now() + 2 * HOUR).to_string();
    let draw = json!({ "source": "上证指数收盘价", "seed_from": seed_from });
    run.post(Actor::Chair, "/candidates/lots", &draw).done()?;

    run.pass(3 * HOUR);
    run.post(Actor::Chair, "/candidates/lots/seed", &json!({ "seed": "2718.28" })).done()?;
    run.conduct("/publish-candidates", &json!({ "rule": "draw" })).done()
}

/// Publishes the result while an objection is still unanswered.
fn publish_early(run: &mut Run<'_>, _: usize) -> Option<()> {
    run.raise_objection(Grievance::Groundless)?;
    run.conduct("/publish-result-before-answers", &json!({ "reason": "异议另行答复" })).done()?;

    run.round_mut().result_published_at = Some(run.world.now);
    Some(())
}

fn overrule_chair(run: &mut Run<'_>, _: usize) -> Option<()> {
    let (_, number) = run.propose(&TEAM, json!({ "kind": "publish" }))?;
    run.confirm_at_once(&TEAM, number)?;

    run.round_mut().result_published_at = Some(run.world.now);
    Some(())
}

/// Cancels the poll and restarts it. The rest of the plan happens in the new poll.
fn start_over(run: &mut Run<'_>, _: usize) -> Option<()> {
    if run.round().has_ended(run.world.now) {
        return None;
    }

    run.end_disturbances(|_| true);
    run.conduct("/cancel", &json!({ "reason": "选票印错了" })).done()?;
    let draft = run.client.press(Actor::Chair, &run.poll_path("/begin-again")).accepted()?;

    let id = text(&draft["id"]).to_owned();
    let nominated = run.entered().nominated.clone();
    *run.entered_mut() = PollLedger { id, nominated, ..PollLedger::default() };
    *run.round_mut() = Round { nominees: run.round().nominees.clone(), ..Round::default() };

    run.trustees.clear();
    run.quirks.retain(|quirk| !matches!(quirk, Quirk::VotesOnlyOnce(_)));
    run.client.forget_last_write();
    Some(())
}
