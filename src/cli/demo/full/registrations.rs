//! Fills the reviewers' queue with a few registrations.

use serde_json::json;

use crate::cli::CommandError;
use crate::cli::demo::script::api::{FILE, text};
use crate::cli::demo::script::stage::Stage;

/// A drawing of an ID card and its note, with placeholders for the name and the code.
const PHOTO: &[u8] = include_bytes!("../assets/id-card.png");

/// The building, stairwell, room and name of each applicant. The canvasser delivered their slips,
/// so either member can review them.
const APPLICANTS: [[&str; 4]; 3] =
    [["1", "2", "202", "韦红云"], ["2", "1", "202", "贺军"], ["1", "2", "401", "朱伟雅"]];

pub(super) fn fill_queue(stage: &Stage) -> Result<(), CommandError> {
    for [building, stair, room, name] in APPLICANTS {
        let unit = json!({ "building": building, "stair": stair, "room": room });
        let claim = json!({ "unit": unit, "name": name, "way": "photo" });
        let created = stage.post(&stage.in_public_community("claims"), &claim)?;

        let path = format!("api/v1/public/claims/{}/photo?consent=true", text(&created, "number"));
        let key = text(&created, "key");
        stage.client.request("PUT", &path, &[("Yepiao-Secret", &key)], Some((FILE, PHOTO)))?;
    }
    Ok(())
}
