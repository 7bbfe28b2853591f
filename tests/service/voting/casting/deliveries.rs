//! Tests of slip delivery records. Staff who deliver a slip cannot confirm that voter's identity.

use crate::builders::deliveries::{assign_buildings, deliveries_path, delivery_row};
use crate::builders::{Voter, find_voter_by_room};
use crate::prelude::*;
use crate::support::values::text;

fn record_delivery(open: &Open<'_>, staff: &Person<'_>, voter: &Voter, how: &str) -> Answer {
    staff.post(&deliveries_path(open, ""), &json!({ "serial": voter.serial, "how": how }))
}

#[track_caller]
fn delivery_id(recorded: &Answer) -> String {
    recorded.created()
}

fn retract_delivery(open: &Open<'_>, staff: &Person<'_>, delivery: &str) -> Answer {
    staff.post(
        &deliveries_path(open, &format!("/{delivery}/take-back")),
        &json!({ "because": "other_slip" }),
    )
}

fn staff_who_delivered_a_slip_cannot_confirm_its_voter(server: &Server) {
    let open = Open::new(server, 2);
    let teller = || open.poll.appoints("teller");
    let first = teller();
    let second = teller();
    let canvasser = open.poll.appoints("canvasser");
    assign_buildings(&open, &canvasser, &json!(["1栋", "2栋"]));
    let voter = &open.voters[0];

    let recorded = record_delivery(&open, &canvasser, voter, "in_person");
    let shown = recorded.ok(201);
    assert_eq!(
        (&shown["number"], &shown["handed_by"]),
        (&json!(voter.number), &json!(canvasser.id)),
        "{shown}"
    );
    assert!(shown["name"].as_str().unwrap().ends_with("**"));

    let page = open.page(voter);
    open.attest(&canvasser, voter, &page.pairing).problem(403, "same_hand");
    open.renew(voter, &page).problem(403, "not_recognised");

    // Retracting the record does not lift the ban. Both it and the retraction stay on file.
    let delivery = delivery_id(&recorded);
    retract_delivery(&open, &first, &delivery).problem(403, "forbidden");
    retract_delivery(&open, &canvasser, "none").problem(404, "not_found");
    retract_delivery(&open, &canvasser, &delivery).ok(204);
    retract_delivery(&open, &open.poll.chair, &delivery).problem(409, "delivery_taken_back");
    open.attest(&canvasser, voter, &page.pairing).problem(403, "same_hand");
    let row = delivery_row(&open, voter);
    assert_eq!(
        (&row["state"], &row["deliveries"][0]["taken_back"]),
        (&json!("waiting"), &json!("other_slip")),
        "{row}"
    );

    // Attributing the delivery to a colleague bars both of them.
    let named = |by: &str| json!({ "serial": voter.serial, "how": "letterbox", "by": by });
    let path = deliveries_path(&open, "");
    first.post(&path, &named("nobody")).problem(422, "field_invalid");
    first
        .post(&path, &named(&open.poll.chair.add_staff(&open.poll.community, "auditor").id))
        .problem(422, "field_invalid");
    assert_eq!(first.post(&path, &named(&second.id)).ok(201)["handed_by"], json!(second.id));
    for staff in [&first, &second] {
        open.attest(staff, voter, &page.pairing).problem(403, "same_hand");
    }

    // A third teller can confirm this voter, and barred staff can still confirm others.
    open.attest(&teller(), voter, &page.pairing).ok(204);
    open.renew(voter, &page).ok(200);
    let other = &open.voters[1];
    open.attest(&first, other, &open.page(other).pairing).ok(204);

    let audit = open.poll.read_audit().text;
    assert!(
        audit.contains("slips.delivered")
            && audit.contains("slips.delivery_taken_back")
            && !audit.contains(&voter.serial)
    );
    assert!(server.asked().iter().all(|path| !path.contains(&voter.serial)));
}

fn a_replacement_slip_keeps_the_credential_and_the_delivery_history(server: &Server) {
    let open = Open::new(server, 2);
    let [early, late] = [(); 2].map(|()| open.poll.appoints("teller"));
    let voter = &open.voters[0];
    record_delivery(&open, &early, voter, "household").ok(201);
    assert_eq!(delivery_row(&open, voter)["state"], "handed_over");

    let before = server.now().to_string();
    server.wait(60);
    open.poll
        .chair
        .post(
            &format!("{}/voters/{}/slip", open.poll.path, voter.number),
            &json!({ "because": "lost" }),
        )
        .ok(204);
    let printed = open
        .poll
        .chair
        .post(&format!("{}/slips/print", open.poll.path), &json!({ "number": voter.number }))
        .ok(200);
    let serial = printed["slips"][0]["serial"].as_str().unwrap().replace('-', "");
    let Voter { secret, credential, number, link, .. } = voter;
    let again = Voter {
        secret: secret.clone(),
        credential: *credential,
        serial,
        number: *number,
        link: link.clone(),
    };

    let row = delivery_row(&open, voter);
    assert_eq!(
        (&row["state"], &row["deliveries"][0]["current"]),
        (&json!("waiting"), &json!(false)),
        "{row}"
    );
    let page = open.page(&again);
    open.attest(&early, &again, &page.pairing).problem(403, "same_hand");

    // A void slip cannot be delivered, but a delivery from before it was voided can still be
    // recorded.
    record_delivery(&open, &late, voter, "in_person").problem(410, "slip_void");
    let at = |at: &str| {
        late.post(
            &deliveries_path(&open, ""),
            &json!({ "serial": voter.serial, "how": "in_person", "at": at }),
        )
    };
    at("2020-01-01T00:00:00Z").problem(422, "field_invalid");
    at("2099-01-01T00:00:00Z").problem(422, "field_invalid");
    at("yesterday").problem(422, "field_invalid");
    at(&before).ok(201);
    assert_eq!(delivery_row(&open, voter)["state"], "waiting");
    open.attest(&late, &again, &page.pairing).problem(403, "same_hand");
    open.attest(&open.poll.appoints("teller"), &again, &page.pairing).ok(204);
}

fn delivered_and_pending_slips_are_counted_by_stairwell(server: &Server) {
    let open = Open::new(server, 4);
    let chair = &open.poll.chair;
    let canvasser = open.poll.appoints("canvasser");
    let own = find_voter_by_room(&open, "1-1-101");
    let other = find_voter_by_room(&open, "2-1-101");

    record_delivery(&open, &canvasser, own, "in_person").problem(403, "other_building");
    assign_buildings(&open, &canvasser, &json!(["１号楼"]));
    let first = delivery_id(&record_delivery(&open, &canvasser, own, "letterbox"));
    record_delivery(&open, &canvasser, other, "in_person").problem(403, "other_building");
    let unknown = json!({ "serial": "ABCDEFGH", "how": "post" });
    canvasser.post(&deliveries_path(&open, ""), &unknown).problem(403, "slip_unknown");
    chair
        .add_staff(&open.poll.community, "auditor")
        .get(&deliveries_path(&open, ""))
        .problem(403, "forbidden");

    // The canvasser later meets the voter. The latest unretracted record determines the method.
    let second = delivery_id(&record_delivery(&open, &canvasser, own, "in_person"));
    let stairs =
        |person: &Person<'_>| person.get(&deliveries_path(&open, "")).ok(200)["stairs"].clone();
    let stair = |building: &str, in_person: u64, letterbox: u64, waiting: u64, without: u64| {
        json!({ "building": building, "stair": "1", "in_person": in_person, "household": 0, "letterbox": letterbox, "post": 0, "sent": 0,
                "not_sent": 0, "waiting": waiting, "without": without })
    };
    assert_eq!(stairs(&canvasser), json!([stair("1", 1, 0, 1, 0)]));
    retract_delivery(&open, &canvasser, &second).ok(204);
    assert_eq!(stairs(&canvasser), json!([stair("1", 0, 1, 1, 0)]));

    let gone = find_voter_by_room(&open, "2-1-102");
    chair
        .post(
            &format!("{}/voters/{}/slip/void", open.poll.path, gone.number),
            &json!({ "because": "other" }),
        )
        .ok(204);
    assert_eq!(stairs(chair), json!([stair("1", 0, 1, 1, 0), stair("2", 0, 0, 1, 1)]));
    let turnout = chair.get(&format!("{}/turnout", open.poll.path)).ok(200);
    assert_eq!(
        (&turnout["stairs"][0]["handed_over"], &turnout["stairs"][1]["handed_over"]),
        (&json!(1), &json!(0)),
        "{turnout}"
    );

    // The list of pending deliveries is paginated and omits void slips.
    let rooms =
        |person: &Person<'_>, query: &str| -> Vec<String> {
            let mut rooms = Vec::new();
            let mut cursor = String::new();
            loop {
                let path = format!("{}/homes?limit=1{query}{cursor}", open.poll.path);
                let page = person.get(&path).ok(200);
                rooms.extend(page["items"].as_array().unwrap().iter().map(|row| {
                    ["building", "stair", "room"].map(|part| text(&row[part])).join("-")
                }));
                let Some(next) = page["next"].as_str() else { return rooms };
                cursor = format!("&cursor={next}");
            }
        };

    assert_eq!(rooms(&canvasser, ""), ["1-1-101", "1-1-102"]);
    assert_eq!(rooms(&canvasser, "&action=deliver_slip"), ["1-1-102"]);
    assert_eq!(
        rooms(chair, "&action=deliver_slip&building=2%E5%8F%B7%E6%A5%BC&stair=1"),
        ["2-1-101"]
    );
    assert_eq!(delivery_row(&open, gone)["state"], "void");
    assert_eq!(rooms(chair, "&action=replace_slip"), ["2-1-102"]);
    retract_delivery(&open, chair, &first).ok(204);
    assert_eq!(rooms(&canvasser, "&action=deliver_slip"), ["1-1-101", "1-1-102"]);

    // A slip sent by SMS needs no delivery.
    let sent = chair
        .request("POST", &format!("{}/voters/{}/slip/send", open.poll.path, own.number))
        .send();
    assert!(sent.status < 300, "{}", sent.text);
    assert_eq!(
        (delivery_row(&open, own)["state"].clone(), rooms(&canvasser, "&action=deliver_slip")),
        (json!("sent"), vec!["1-1-102".to_owned()])
    );
}

stories!(
    staff_who_delivered_a_slip_cannot_confirm_its_voter,
    a_replacement_slip_keeps_the_credential_and_the_delivery_history,
    delivered_and_pending_slips_are_counted_by_stairwell
);
