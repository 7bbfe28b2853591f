//! Errands that prepare the filing.

use serde_json::json;

use super::resource::find_by;
use super::{AFTER_COUNT, ALWAYS, Errand, errand};
use crate::simulation::client::Actor::Member;
use crate::simulation::scene::Scene;

pub(super) const ERRANDS: &[Errand] = &[
    errand("minutes", AFTER_COUNT, write_minutes),
    errand("wrong-document", ALWAYS, remove_wrong_document),
    errand("office-request", ALWAYS, remove_office_request),
];

fn write_minutes(scene: &Scene<'_>) -> Option<()> {
    let minutes = json!({ "host": "主持人", "recorder": "记录人", "guests": "", "remarks": "" });

    let poll = scene.poll_as(Member);
    let version = format!("\"{}\"", poll.get("/filing")?["minutes_version"]);
    poll.with_header("If-Match", &version).put("/filing/minutes", &minutes)?;
    Some(())
}

/// Puts a photo into each folder of the checklist, and takes it out again.
fn remove_wrong_document(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Member);

    for item in poll.get("/filing")?["checklist"].as_array()? {
        let folder = poll.child("/documents", &item["key"]);
        if let Some(file) = folder.upload_photo("") {
            folder.child("", &file["id"]).delete("")?;
        }
    }

    Some(())
}

fn remove_office_request(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Member);
    let now = scene.client.now().to_string();
    let request = json!({ "event": "asked", "at": now, "office": "街道", "text": "用房证明" });
    poll.post("/filing/dealings", &request)?;

    let recorded = find_by(&poll.get("/filing")?["dealings"], "text", &request["text"])?;
    poll.child("/filing/dealings", &recorded["id"]).delete("")?;
    Some(())
}
