//! Errands with the poll's settings, its notices, and other polls that overlap with it.

use serde_json::{Value, json};

use super::resource::find_by;
use super::{ALWAYS, BEFORE_ANNOUNCEMENT, Errand, errand};
use crate::simulation::client::Actor::{Chair, Member, Supervisor};
use crate::simulation::client::items;
use crate::simulation::scene::Scene;
use crate::simulation::world::round::BOXES;

pub(super) const ERRANDS: &[Errand] = &[
    errand("new-contact", ALWAYS, change_contact),
    errand("attachment", BEFORE_ANNOUNCEMENT, add_attachment),
    errand("saved-rules", ALWAYS, save_rules),
    errand("discarded-notice", ALWAYS, discard_notice),
    errand("board-entry", ALWAYS, post_and_take_down_entry),
    errand("abandoned-poll", ALWAYS, abandon_other_poll),
];

fn change_contact(scene: &Scene<'_>) -> Option<()> {
    let contact =
        json!({ "name": "刘敏", "phone": "13704310003", "place": "居委会一楼", "boxes": BOXES });

    scene.poll_as(Member).latest().put("/contact", &contact)?;
    Some(())
}

fn add_attachment(scene: &Scene<'_>) -> Option<()> {
    let file = scene.community_as(Member).upload_photo("/annexes")?;
    let poll = scene.poll_as(Member);
    let shown = poll.get("")?;

    let item_fields =
        ["type", "title", "text", "scope", "seats", "alternates", "subject", "columns", "offers"];
    let mut draft = pick(&shown, &["title", "text", "convener", "paper_only"]);
    draft["items"] = items(&shown["items"]).iter().map(|item| pick(item, &item_fields)).collect();
    draft["annexes"] =
        json!([{ "title": "选举办法", "sha256": file["sha256"], "bytes": file["bytes"] }]);

    poll.latest().put("", &draft)?;
    Some(())
}

fn pick(object: &Value, fields: &[&str]) -> Value {
    fields.iter().filter_map(|&field| Some((field, object.get(field)?.clone()))).collect()
}

fn save_rules(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Chair).get("")?;

    scene.community_as(Chair).latest().put("/rules", &json!({ "changes": poll["overrides"] }))?;
    Some(())
}

fn discard_notice(scene: &Scene<'_>) -> Option<()> {
    let notice = scene.poll_as(Member).create("/notices", &json!({ "kind": "group_formed" }))?;

    notice.latest().delete("")?;
    Some(())
}

fn post_and_take_down_entry(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let text = "选举的事请问刘敏，电话13704310003。";
    community.post("/board/preview", &json!({ "text": text }));
    let notice = json!({ "kind": "notice", "title": "选举咨询", "text": text });
    let entry = community.post("/board", &notice)?;

    let request = json!({ "subject": "entry", "id": entry["id"], "ground": "personal_data" });
    community.post("/take-downs", &request)?;

    let supervision = community.by(Supervisor);
    let take_down = find_by(&supervision.get("/take-downs")?["items"], "subject_id", &entry["id"])?;
    supervision.child("/take-downs", &take_down["id"]).post_empty("/undo")?;

    community.post("/take-downs", &request)?;
    Some(())
}

/// The chair prepares another vote with the same roll and staff, and then calls it off.
fn abandon_other_poll(scene: &Scene<'_>) -> Option<()> {
    let community = scene.community_as(Chair);
    let roll = community.post_empty("/roll/namesakes/look")?;
    let item = json!({ "type": "matter", "title": "是否续聘物业", "subject": "property_company" });
    let draft = json!({ "title": "临时业主大会", "items": [item] });
    let created = scene.poll_as(Chair).post("/next", &draft)?;
    let poll = community.child("/polls", &created["id"]);
    poll.latest().put("/rules", &json!({ "changes": [] }));

    let colleagues = ["刘敏", "陈志远"].map(|name| json!({ "name": name, "side": "owners" }));
    let team = json!({ "chair_side": "office", "colleagues": colleagues, "key_holders": "team" });
    poll.post("/team", &team);
    poll.post_empty("/team/2/invitation");
    poll.post_empty("/team/trustee-link");
    poll.post_empty("/trustees/1/link");

    poll.latest()
        .post("/preview", &json!({ "step": "publish_roll", "roll_version": roll["base"] }));
    poll.latest().post("/publish-roll", &json!({ "roll_version": roll["base"] }));
    poll.latest().post("/go-back", &json!({ "to": "draft", "reason": "议题还要商量" }));
    poll.latest().post("/cancel", &json!({ "reason": "留给业委会办理" }))?;
    Some(())
}
