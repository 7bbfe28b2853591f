//! Tests of door-to-door work: visits recorded offline, the delivery register, delivery by public
//! notice, and reminders.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::builders::deliveries::{assign_buildings, delivery_row};
use crate::builders::rolls::phone;
use crate::builders::tasks::count_undelivered;
use crate::builders::{Desk, is_told_of, notices};
use crate::prelude::*;
use crate::support::pictures;

fn path(open: &Open<'_>, rest: &str) -> String {
    format!("{}/{rest}", open.poll.path)
}

fn count_unreachable(open: &Open<'_>) -> Value {
    open.poll.summarise_homes(&open.poll.chair)["unreachable"].take()
}

/// Builds a visit as reported by a phone whose clock is years ahead.
fn visit(id: u8, number: i64, outcome: &str) -> Value {
    json!({
        "id": format!("{id:032x}"),
        "number": number,
        "outcome": outcome,
        "at": "2099-01-01T00:00:00Z"
    })
}

fn with_field(mut body: Value, field: &str, value: Value) -> Value {
    body[field] = value;
    body
}

fn retract_visit(open: &Open<'_>, staff: &Person<'_>, id: u8) -> Answer {
    staff.request("POST", &path(open, &format!("visits/{id:032x}/take-back"))).send()
}

fn read_register(open: &Open<'_>) -> String {
    open.poll.chair.get(&path(open, "doors/register")).text
}

fn count_reminders(open: &Open<'_>) -> usize {
    let messages = open
        .poll
        .chair
        .get(&format!("/api/v1/communities/{}/messages", open.poll.community))
        .ok(200);
    messages["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message.to_string().contains("vote_reminder"))
        .count()
}

/// Advances the clock to noon, then by the given number of days.
fn wait_days<'s>(open: &mut Open<'s>, server: &'s Server, days: u32) {
    server.wait_until(12);
    open.poll.wait(server, days * DAY);
}

fn a_request_made_at_the_door_is_a_task_until_it_is_fulfilled(server: &Server) {
    let desk = Desk::new(server, 3, &[], 1);
    let open = &desk.open;
    let count_requests = || {
        let work = desk.tellers[0].get("/api/v1/work").ok(200);
        let tasks = work["communities"][0]["polls"][0]["tasks"].as_array().unwrap();
        tasks.iter().find(|task| task["kind"] == "door_wishes").map(|task| task["count"].clone())
    };
    let record_visit = |id, voter: usize, outcome| {
        open.poll
            .chair
            .post(&path(open, "visits"), &visit(id, open.voters[voter].number, outcome))
            .ok(200)
    };

    record_visit(1, 0, "wants_paper");
    record_visit(2, 1, "wants_help");
    assert_eq!(count_requests(), Some(json!(2)));

    let got_paper = || open.poll.find_home(1)["visits"][0]["got_paper"] == true;
    let is_printed =
        || open.poll.chair.get(&path(open, "doors/lists")).text.contains("<td>要纸质选票");
    assert!(!got_paper());
    assert!(is_printed());
    desk.gives(0);
    assert!(!is_printed());
    assert!(got_paper(), "the door's wish ends with the task");
    assert_eq!(count_requests(), Some(json!(1)));

    record_visit(3, 1, "wish_met");
    assert_eq!(count_requests(), None);
}

fn a_home_that_got_a_paper_ballot_needs_no_delivery_notice(server: &Server) {
    let desk = Desk::new(server, 3, &[], 1);
    let open = &desk.open;
    let chair = &open.poll.chair;
    chair.post(&path(open, "visits"), &visit(1, open.voters[0].number, "nobody_home")).ok(200);

    desk.gives(0);

    chair.request("POST", &path(open, "doors/notice")).send().problem(409, "nobody_unreachable");
}

fn a_delivery_reported_by_two_phones_is_recorded_once(server: &Server) {
    let open = Open::new(server, 4);
    let chair = &open.poll.chair;
    let voter = &open.voters[0];
    let visits = path(&open, "visits");
    let first = open.poll.appoints("canvasser");
    let second = open.poll.appoints("teller");
    assign_buildings(&open, &first, &json!(["1栋"]));
    let own = open.poll.list_homes(&first, "");
    assert_eq!(own.len(), 2);
    first.post(&visits, &visit(9, 3, "refused")).problem(403, "other_building");

    let handed = |id| with_field(visit(id, 1, "in_person"), "slip", own[0]["slip"].clone());
    let door = first.post(&visits, &handed(1)).ok(200);
    assert_eq!(door["delivery"], "handed_over");
    assert!(
        door["visits"][0]["at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap()
            <= server.now()
    );
    assert_eq!(first.post(&visits, &handed(1)).ok(200), door);
    second.post(&visits, &handed(1)).problem(422, "field_invalid");
    assert_eq!(second.post(&visits, &handed(2)).ok(200)["visits"][1]["conflicts"], true);
    assert_eq!(delivery_row(&open, voter)["deliveries"].as_array().unwrap().len(), 1);
    assert!(read_register(&open).contains("（待核对）"));
    open.attest(&second, voter, &open.page(voter).pairing).problem(403, "same_hand");

    retract_visit(&open, &second, 1).problem(403, "forbidden");
    let door = retract_visit(&open, &first, 1).ok(200);
    assert_eq!(retract_visit(&open, &first, 1).ok(200), door);
    assert_eq!(first.post(&visits, &handed(1)).ok(200), door, "a late copy does not bring it back");
    assert_eq!(
        (&door["delivery"], &door["visits"][0]["conflicts"]),
        (&json!("handed_over"), &json!(false))
    );
    assert_eq!(delivery_row(&open, voter)["deliveries"][1]["handed_by"], json!(second.id));
    assert_eq!(retract_visit(&open, chair, 2).ok(200)["delivery"], "waiting");

    // The second report also takes over when a delivery is retracted in the staff console.
    first.post(&visits, &handed(5)).ok(200);
    second.post(&visits, &handed(6)).ok(200);
    let wrong = format!(
        "slips/deliveries/{}/take-back",
        delivery_row(&open, voter)["deliveries"][2]["id"].as_str().unwrap()
    );
    chair.post(&path(&open, &wrong), &json!({ "because": "other" })).ok(204);
    assert_eq!(delivery_row(&open, voter)["deliveries"][3]["handed_by"], json!(second.id));
    assert_eq!(retract_visit(&open, chair, 6).ok(200)["delivery"], "waiting");

    // A failed delivery also counts as handling the slip.
    let neighbour = &open.voters[1];
    first.post(&visits, &visit(3, 2, "nobody_home")).ok(200);
    open.attest(&first, neighbour, &open.page(neighbour).pairing).problem(403, "same_hand");

    // The offline phone missed the replacement. The new serial is withheld, because it would make
    // the old slip usable again.
    chair.post(&path(&open, "voters/1/slip"), &json!({ "because": "lost" })).ok(204);
    assert!(first.post(&visits, &handed(4)).text.contains("slip_void"));
    assert!(own[0]["serial"].is_string() && open.poll.find_home(1)["serial"].is_null());
}

fn revoking_a_role_ends_its_permissions_in_a_poll(server: &Server) {
    let open = Open::new(server, 4);
    let poll = &open.poll;
    let voter = &open.voters[0];
    let visits = path(&open, "visits");
    let canvasser = poll.chair.add_staff(&poll.community, "canvasser");
    assign_buildings(&open, &canvasser, &json!(["1栋"]));
    let attests = || open.attest(&canvasser, voter, &open.page(voter).pairing);
    let tasks =
        || canvasser.get("/api/v1/work").ok(200)["communities"][0]["polls"][0]["tasks"].clone();
    let card = || {
        canvasser
            .get(&format!("/api/v1/communities/{}/roll/card?unit=1-1-101", poll.community))
            .ok(200)
    };
    let tap = || {
        canvasser
            .request("POST", &visits)
            .header("Idempotency-Key", "tap")
            .json(&visit(1, 2, "nobody_home"))
            .send()
    };

    // Any canvasser can deliver slips until a canvasser is appointed, but cannot confirm owners.
    attests().problem(403, "not_serving");
    poll.office("PUT", &poll.chair.add_staff(&poll.community, "teller"), "teller").ok(204);
    tap().ok(200);
    attests().problem(403, "not_serving");
    poll.office("PUT", &canvasser, "canvasser").ok(204);
    attests().ok(204);
    assert!(tasks() != json!([]) && card()["polls"] != json!([]));

    poll.office("DELETE", &canvasser, "canvasser").ok(204);
    attests().problem(403, "not_serving");
    tap().problem(403, "not_serving");
    canvasser.post(&visits, &visit(2, 1, "refused")).problem(403, "not_serving");
    assert_eq!((tasks(), &card()["polls"]), (json!([]), &json!([])));

    // Granting the role again does not restore the appointment.
    poll.office("PUT", &canvasser, "canvasser").ok(204);
    let role =
        format!("/api/v1/communities/{}/staff/{}/roles/canvasser", poll.community, canvasser.id);
    poll.chair.request("DELETE", &role).header("If-Match", "\"2\"").send().ok(204);
    canvasser
        .post(
            "/api/v1/invitations/join",
            &json!({ "secret": poll.chair.invite(&poll.community, "canvasser") }),
        )
        .ok(204);
    attests().problem(403, "not_serving");
}

fn the_delivery_register_lists_recipients_attempts_and_the_public_notice(server: &Server) {
    let open = Open::new(server, 4);
    let chair = &open.poll.chair;
    let visits = path(&open, "visits");
    let all = open.poll.list_homes(chair, "");
    let draft = || chair.request("POST", &path(&open, "doors/notice")).send();
    draft().problem(409, "nobody_unreachable");
    chair.post(&path(&open, "doors/photo-rule"), &json!({ "photo_rule": "unsigned" })).ok(204);

    let handed = with_field(visit(1, 1, "household"), "slip", all[0]["slip"].clone());
    for (field, value) in [
        ("id", json!("1")),
        ("photo", json!("?")),
        ("come_back_at", json!("2026-05-02T10:00:00Z")),
        ("recipient", json!({ "signed_stub": false, "signature": "M1 1\"/>" })),
    ] {
        chair
            .post(&visits, &with_field(handed.clone(), field, value))
            .problem(422, "field_invalid");
    }
    chair
        .post(&visits, &with_field(handed.clone(), "slip", all[1]["slip"].clone()))
        .problem(403, "slip_unknown");

    let recipient = json!({
        "name": "<i>钱多多",
        "relation": "配偶",
        "signed_stub": false,
        "signature": "M17 23L405 211"
    });
    let handed = with_field(
        with_field(handed, "recipient", recipient),
        "photo",
        json!(STANDARD.encode(pictures::photo(40, 30))),
    );
    chair.post(&visits, &handed).ok(200);

    let photo = chair.get(&path(&open, &format!("visits/{:032x}/photo", 1)));
    assert!(
        photo.header("content-type") == Some("image/jpeg") && !photo.text.contains(pictures::GPS)
    );
    assert!(
        server
            .raw_database()
            .is_none_or(|disk| !disk.contains("钱多多") && !disk.contains("M17 23"))
    );

    chair
        .post(&visits, &with_field(visit(2, 2, "letterbox"), "slip", all[1]["slip"].clone()))
        .ok(200);
    chair.post(&visits, &visit(3, 3, "nobody_home")).ok(200);

    let notice = path(&open, &format!("notices/{}", draft().ok(201)["notice"].as_str().unwrap()));
    let mut text = chair.get(&notice).ok(200);
    // The notice counts as delivery whatever its title.
    text["parts"][0]["text"] = json!("请来领取表决票");
    assert!(text["parts"][3]["text"].as_str().unwrap().ends_with("\n2-1-101"), "{text}");
    chair.put(&notice, "\"2\"", &notices::filled(&text, &json!(["A"]))).ok(200);
    assert_eq!(count_unreachable(&open), 1);
    notices::request_freeze(chair, &notice, "\"3\"").ok(200);
    assert_eq!(count_unreachable(&open), 0);

    assert!(!read_register(&open).contains("公告送达"), "it does not hang yet");
    assert_eq!(count_undelivered(chair, &open.poll.community), 2);
    notices::seen(chair, &notice, "place=A&seen=hangs").ok(201);
    assert_eq!(count_undelivered(chair, &open.poll.community), 1);

    let sheet = read_register(&open);
    for expected in [
        "&lt;i&gt;钱多多",
        "配偶",
        "M17 23L405 211",
        "有照片",
        "缺送达照片",
        "家中无人",
        "公告送达 1 户",
        "无送达记录 1 户",
    ] {
        assert_eq!(sheet.matches(expected).count(), 1, "{expected}: {sheet}");
    }
    assert_eq!(chair.get(&path(&open, "doors/lists")).text.matches("<section").count(), 2);
}

fn reminders_go_to_owners_who_asked_and_to_non_voters_in_a_chosen_stairwell(server: &Server) {
    // Voters 1 to 3 live in building 1 and have phones.
    let mut open = Open::new(server, 6);
    let ask = |at: usize| {
        server.post(
            &open.path("cast-sessions/reminder"),
            &json!({ "session": open.page(&open.voters[at]).session }),
        )
    };
    assert_eq!(ask(0).ok(200), ask(0).ok(200));
    ask(3).problem(409, "reminder_without_phone");

    for (id, number) in [(1, 2), (2, 3), (3, 1), (4, 2)] {
        open.poll.chair.post(&path(&open, "visits"), &visit(id, number, "wants_reminder")).ok(200);
    }
    // Voter 1's online request and voter 2's first request remain.
    for id in 2..=4 {
        retract_visit(&open, &open.poll.chair, id).ok(200);
    }
    assert_eq!(open.poll.chair.get(&path(&open, "reminders")).ok(200)["requested"], 2);

    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None);
    assert_eq!((open.turnout(), count_reminders(&open)), (1, 0));

    wait_days(&mut open, server, 8);
    is_told_of(server, &phone(2), "voting_open");
    assert_eq!(count_reminders(&open), 2, "the list would show that one of the two has voted");

    let remind = |building| {
        open.poll
            .chair
            .post(&path(&open, "reminders"), &json!({ "building": building, "stair": "1" }))
    };
    remind("1").ok(202);
    remind("1").problem(409, "stair_reminded");
    remind("9").problem(404, "not_found");
    is_told_of(server, &phone(4), "voting_open");
    assert_eq!(count_reminders(&open), 4);
}

stories!(
    a_request_made_at_the_door_is_a_task_until_it_is_fulfilled,
    a_home_that_got_a_paper_ballot_needs_no_delivery_notice,
    a_delivery_reported_by_two_phones_is_recorded_once,
    revoking_a_role_ends_its_permissions_in_a_poll,
    the_delivery_register_lists_recipients_attempts_and_the_public_notice,
    reminders_go_to_owners_who_asked_and_to_non_voters_in_a_chosen_stairwell
);
