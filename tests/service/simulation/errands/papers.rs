//! The tellers' errands with paper ballots and proxies.

use jiff::SignedDuration;
use serde_json::json;

use super::{Errand, WHILE_BALLOTS_ARE_OUT, errand};
use crate::builders::nominations::id_number;
use crate::simulation::client::Actor::Teller;
use crate::simulation::scene::Scene;

pub(super) const ERRANDS: &[Errand] = &[
    errand("revoked-proxy", WHILE_BALLOTS_ARE_OUT, revoke_proxy),
    errand("paper-at-the-door", WHILE_BALLOTS_ARE_OUT, hand_paper_over),
    errand("draft-count", WHILE_BALLOTS_ARE_OUT, prepare_draft_count),
];

fn revoke_proxy(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Teller);
    let until = scene.client.now() + SignedDuration::from_hours(24);
    let proxy = json!({
        "kind": "proxy",
        "number": scene.bystander_door()?["number"],
        "agent": "代理人",
        "id_number": id_number(902),
        "items": [0],
        "instructed": false,
        "property_staff": false,
        "until": until.to_string(),
    });
    let mandate = poll.post("/mandates", &proxy)?;

    poll.child("/documents", &mandate["folder"]).upload_photo("");
    poll.child("/mandates", &mandate["id"]).delete("")?;
    Some(())
}

fn hand_paper_over(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Teller);
    let paper = scene.find_bystander(&poll.get("/papers/list")?["items"])?;

    poll.post("/papers/forms", &json!({ "number": paper["number"] }));
    poll.post("/papers/hand-over", &json!({ "serial": paper["serial"] }))?;
    Some(())
}

fn prepare_draft_count(scene: &Scene<'_>) -> Option<()> {
    scene.poll_as(Teller).post_empty("/papers/draft-key")?;
    Some(())
}
