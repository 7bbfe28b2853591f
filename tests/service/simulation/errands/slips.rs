//! Errands at the bystander's door and with her slip.

use serde_json::json;

use super::owners::request_check;
use super::resource::Resource;
use super::{Errand, WHILE_BALLOTS_ARE_OUT, errand};
use crate::builders::sms_slips::read_serial;
use crate::simulation::client::Actor::{Chair, Member, OtherTeller, Visitor};
use crate::simulation::client::Stage::Voting;
use crate::simulation::client::{items, text};
use crate::simulation::scene::Scene;
use crate::simulation::world::BYSTANDER;
use crate::support::values::merge;

const POSTAL_ADDRESS: &str = "海南省海口市椰林路 5 号";

pub(super) const ERRANDS: &[Errand] = &[
    errand("abandoned-voting-page", &[Voting], abandon_voting_page),
    errand("door-visit", &[Voting], visit_door),
    errand("misdelivered-slip", WHILE_BALLOTS_ARE_OUT, replace_misdelivered_slip),
    errand("slip-by-sms", &[Voting], send_slip),
    errand("callback-request", WHILE_BALLOTS_ARE_OUT, request_callback),
];

/// The bystander has lost her slip, and is out when its replacement is first brought. She turns out
/// to live elsewhere, and says on the phone that she will not take part.
fn visit_door(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Chair);
    let door = scene.bystander_door()?;
    poll.child("/voters", &door["number"]).post("/slip", &json!({ "because": "lost" }));
    poll.post("/doors/photo-rule", &json!({ "photo_rule": "unsigned" }));
    poll.post("/reminders", &json!({ "building": door["building"], "stair": door["stair"] }));

    let visit = |position: u8, outcome: &str| {
        let now = scene.client.now();
        let id = json!(format!("{:030x}{position:02x}", now.as_millisecond()));
        let visit = json!({ "id": id, "number": door["number"], "outcome": outcome, "at": now.to_string() });
        poll.by(Member).post("/visits", &visit);
        poll.child("/visits", &id)
    };
    let failed_visit = visit(0, "nobody_home");

    if let Some(draft) = poll.post_empty("/doors/notice") {
        poll.child("/notices", &draft["notice"]).latest().delete("");
    }

    failed_visit.post_empty("/take-back");
    poll.post("/homes/deliveries", &json!({ "voters": [door["number"]], "how": "letterbox" }))?;

    visit(1, "away");
    poll.child("/homes", &door["number"]).post_empty("/call");
    visit(2, "declined");
    Some(())
}

fn deliver_slip<'a>(scene: &'a Scene<'_>) -> Option<Resource<'a>> {
    let poll = scene.poll_as(Chair);
    let selection = json!({ "number": scene.bystander_door()?["number"] });
    let printed = poll.post("/slips/print", &selection)?;

    let delivery = json!({ "serial": printed["slips"][0]["serial"], "how": "in_person" });
    poll.create("/slips/deliveries", &delivery)
}

fn replace_misdelivered_slip(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Chair);
    let door = scene.bystander_door()?;
    let voter = poll.child("/voters", &door["number"]);
    let reason = json!({ "because": "misdelivered" });

    voter.post("/slip/void", &reason)?;
    voter.post("/slip", &reason)?;
    voter.post_empty("/slip/code");
    poll.post("/slips/sheet", &json!({ "number": door["number"] }));

    deliver_slip(scene)?.post("/take-back", &json!({ "because": "came_back" }))?;
    deliver_slip(scene)?;
    Some(())
}

fn send_slip(scene: &Scene<'_>) -> Option<()> {
    let door = scene.bystander_door()?;
    scene.poll_as(Chair).child("/voters", &door["number"]).post_empty("/slip/send")?;

    let public = scene.api_as(Visitor);
    let serial = json!({ "serial": read_sent_serial(scene)? });
    let mut proof =
        public.request_code("/public/sent-slips/code", serial, &scene.bystander.phone)?;
    proof["last_four"] = json!(scene.bystander.id_number.get(14..));
    public.post("/public/sent-slips/release", &proof)?;
    Some(())
}

fn read_sent_serial(scene: &Scene<'_>) -> Option<String> {
    scene.client.run_jobs(&json!({}));

    let outbox = scene.client.get(Visitor, "/api/test-outbox").body;
    let message = items(&outbox).iter().rfind(|message| message["template"] == "slip_with_link")?;
    Some(read_serial(text(&message["text"])))
}

/// The bystander gets as far as the ballot, but does not cast it.
fn abandon_voting_page(scene: &Scene<'_>) -> Option<()> {
    let public = scene.poll_as(Visitor);
    let (serial, page) = scene.run.open_voting_page(BYSTANDER)?;
    let session = &page["session"];
    public.post("/cast-sessions/reminder", &json!({ "session": session }));
    public.post("/voter-requests/own", &json!({ "session": session, "way": "slip" }));
    finish_requests(scene);

    let witness = scene.poll_as(OtherTeller);
    witness.post("/attestations/look", &json!({ "serial": serial, "pairing": page["pairing"] }));
    let check = request_check(scene, "confirm")?;
    public
        .post("/cast-sessions/check", &json!({ "session": session, "passes": [check["pass"]] }))?;
    Some(())
}

fn request_callback(scene: &Scene<'_>) -> Option<()> {
    let public = scene.poll_as(Visitor);
    let mut by_address = scene.bystander.unit.clone();
    by_address["wants"] = json!("paper");
    public.post("/voter-requests", &by_address);

    let callback = json!({ "unit": scene.bystander.unit, "way": "proxy", "phone": "13704310004" });
    public.post("/voter-requests/own", &callback);
    let by_post = json!({ "way": "post", "phone": "13704310005", "address": POSTAL_ADDRESS });
    public.post("/voter-requests/own", &merge(callback, &by_post));

    finish_requests(scene)
}

fn finish_requests(scene: &Scene<'_>) -> Option<()> {
    let poll = scene.poll_as(Chair);

    let list = poll.get("/homes?mark=requested")?;
    for listed in items(&list["items"]).iter().flat_map(|home| items(&home["requests"])) {
        let request = poll.child("/voter-requests", &listed["id"]);
        request.post_empty("/look");
        if items(&listed["ways"]).contains(&json!("post")) {
            request
                .post("/approve-address", &json!({ "address": POSTAL_ADDRESS, "method": "video" }));
        }
        request.post_empty("/done");
    }

    Some(())
}
