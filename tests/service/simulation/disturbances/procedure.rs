//! The chair takes a lawful step that no task suggests.

use serde_json::json;

use super::Disturbance;
use super::Nature::{Ordinary, Trouble};
use crate::simulation::client::Actor;
use crate::simulation::run::Run;
use crate::simulation::step::Step::{Announce, PublishCandidates, PublishResult, SecondReview};
use crate::simulation::waiting::HOUR;
use crate::simulation::world::Grievance;

pub(super) const ALL: &[Disturbance] = &[
    Disturbance::new("reopened-review", Ordinary, &[SecondReview..=Announce], reopen_review),
    Disturbance::new("drawn-order", Ordinary, &[PublishCandidates..=PublishCandidates], draw_order),
    Disturbance::new("hasty-publication", Trouble, &[PublishResult..=PublishResult], publish_early),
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
