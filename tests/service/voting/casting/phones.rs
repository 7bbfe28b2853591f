//! Tests of landlines, shared phone numbers and corrupted phone numbers.

use crate::builders::nominations::codes;
use crate::builders::sms_slips::{PHONE, next_message};
use crate::builders::{
    Desk, Voter, advance_to_noon, agenda, find_voter_by_room, is_told_of, next_code,
    received_messages, roll,
};
use crate::prelude::*;
use crate::support::database::{alter, count_rows};

/// Opens a poll with six owners, after replacing each given phone number on the roll.
fn with_phones<'s>(server: &'s Server, phones: &[(&str, &str)]) -> Open<'s> {
    let mut file = roll(6);
    for (before, after) in phones {
        assert!(file.contains(before), "{before}");
        file = file.replace(before, after);
    }
    let items = agenda();
    let mut open = Open::of(server, Announced::ruled(server, &file, &items, &[]));
    open.poll.chair = advance_to_noon(server, &open.poll.chair);
    open
}

fn request_code(open: &Open<'_>, voter: &Voter) -> Answer {
    open.server
        .post(&open.path("cast-sessions/code"), &json!({ "session": open.page(voter).session }))
}

/// Returns the failed messages of one template, as shown to staff.
fn failed_messages(chair: &Person<'_>, community: &str, template: &str) -> Vec<Value> {
    let listed = chair.get(&format!("/api/v1/communities/{community}/messages?limit=200")).ok(200);
    let all = listed["items"].as_array().unwrap().iter();
    all.filter(|message| message["state"] == "failed" && message["template"] == template)
        .cloned()
        .collect()
}

fn a_landline_does_not_block_notifications_to_mobile_numbers(server: &Server) {
    let open = with_phones(
        server,
        &[("13804310000", "0431-88123456"), ("13804310002", "0431-88123457/13804310002")],
    );
    let landline = find_voter_by_room(&open, "1-1-101");
    let both = find_voter_by_room(&open, "1-1-102");
    let mobile = find_voter_by_room(&open, "1-1-103");

    // The code goes to the first mobile number. A voter without one needs help from staff.
    assert_eq!(request_code(&open, both).ok(201)["phone"], "138****0002");
    request_code(&open, landline).problem(409, "voter_has_no_phone");

    let teller = open.poll.appoints("teller");
    for voter in [landline, both, mobile] {
        open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);
    }
    is_told_of(server, "13804310002", "ballot_recorded");
    is_told_of(server, "13804310004", "ballot_recorded");
    let chair = &open.poll.chair;
    let seen = failed_messages(chair, &open.poll.community, "ballot_received");
    assert_eq!((seen.len(), &seen[0]["because"]), (1, &json!("undeliverable")), "{seen:?}");

    // An action still succeeds when its notification cannot be delivered.
    let void = format!("{}/voters/{}/void-ballot", open.poll.path, landline.number);
    chair.post(&void, &json!({ "reason": "不是本人投的" })).ok(200);
    assert_eq!(failed_messages(chair, &open.poll.community, "ballot_voided").len(), 1);

    let tellers = [teller, open.poll.appoints("teller")];
    let voter = open.voters.iter().position(|own| own.number == landline.number).unwrap();
    let desk = Desk { server, open, tellers };
    for teller in &desk.tellers {
        desk.appoint(teller, "teller").ok(204);
    }
    desk.does(0, "", &json!({ "count": 1 })).ok(201);
    assert_eq!(desk.votes(voter)["fate"], "valid");
}

fn a_corrupted_phone_number_does_not_affect_other_voters(server: &Server) {
    let open = with_phones(server, &[]);
    alter(
        server,
        "UPDATE poll_voters SET phone = 'demo.AAAA' WHERE room = '101' AND building = '1'",
    );
    let corrupted = find_voter_by_room(&open, "1-1-101");
    let intact = find_voter_by_room(&open, "1-1-102");

    let teller = open.poll.appoints("teller");
    for voter in [corrupted, intact] {
        open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);
    }
    is_told_of(server, "13804310002", "ballot_recorded");

    let chair = &open.poll.chair;
    assert_eq!(failed_messages(chair, &open.poll.community, "ballot_received").len(), 1);
    let void = format!("{}/voters/{}/void-ballot", open.poll.path, corrupted.number);
    chair.post(&void, &json!({ "reason": "不是本人投的" })).ok(200);
}

fn codes_for_a_shared_phone_are_spaced_apart(server: &Server) {
    let open = with_phones(server, &[("13804310002", "13804310000")]);
    let phone = "13804310000";
    let wife = find_voter_by_room(&open, "1-1-101");
    let husband = find_voter_by_room(&open, "1-1-102");
    let first = request_code(&open, wife).ok(201);
    assert_eq!(first["wait_seconds"], 0);
    next_code(server, phone, 0);

    let page = open.page(husband);
    let asked = server.now();
    let second =
        server.post(&open.path("cast-sessions/code"), &json!({ "session": page.session })).ok(201);
    let wait = second["wait_seconds"].as_i64().unwrap();
    assert!((40..=62).contains(&wait), "{second}");
    let sends_at: jiff::Timestamp = second["sends_at"].as_str().unwrap().parse().unwrap();
    assert!((sends_at.as_second() - asked.as_second() - wait).abs() <= 2, "{second}");
    assert_eq!(codes(server, phone).len(), 1, "a carrier would drop it");

    server.wait(u32::try_from(wait).unwrap());
    let code = next_code(server, phone, 1);
    let body = json!({
        "session": page.session,
        "level": "sms",
        "challenge": second["challenge"],
        "typed": code
    });
    server.post(&open.path("cast-sessions/confirm"), &body).ok(200);

    // After five codes in an hour, the error says when the next one can be sent.
    for sent in 2..5 {
        server.wait(63);
        request_code(&open, wife).ok(201);
        next_code(server, phone, sent);
    }
    let refused = request_code(&open, husband);
    let body = refused.problem(429, "phone_busy");
    let seconds: i64 = refused.header("retry-after").unwrap().parse().unwrap();
    assert!((3000..3600).contains(&seconds), "{seconds}");
    assert!(body["detail"].as_str().unwrap().contains("分钟"), "{body}");
    assert_eq!(received_messages(server, phone, "otp_vote").len(), 5);
}

fn a_shared_phone_gets_one_reminder_and_identical_messages_a_minute_apart(server: &Server) {
    let open = with_phones(server, &[("13804310002", "13804310000")]);
    let chair = &open.poll.chair;
    let queued = |template: &str| -> Vec<Value> {
        let listed = chair
            .get(&format!("/api/v1/communities/{}/messages?limit=200", open.poll.community))
            .ok(200);
        listed["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|message| message["template"] == template)
            .cloned()
            .collect()
    };

    chair
        .post(&format!("{}/reminders", open.poll.path), &json!({ "building": "1", "stair": "1" }))
        .ok(202);
    assert_eq!(queued("vote_reminder").len(), 2, "three voters have two phones");

    let teller = open.poll.appoints("teller");
    for voter in [find_voter_by_room(&open, "1-1-101"), find_voter_by_room(&open, "1-1-102")] {
        open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);
    }

    // Advance the clock only after the service has deferred the second message.
    let is_deferred = |message: &Value| {
        message["state"] == "waiting"
            && message["at"].as_str().unwrap().parse::<jiff::Timestamp>().unwrap() > server.now()
    };
    next_message(server, "ballot_recorded", 0);
    wait_for("the second message is sent or put off", || {
        received_messages(server, PHONE, "ballot_recorded").len() == 2
            || queued("ballot_received").iter().any(is_deferred)
    });
    server.wait(63);
    next_message(server, "ballot_recorded", 1);

    let outbox = server.get("/api/test-outbox").ok(200);
    let sent = outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["template"] == "ballot_recorded");
    let times: Vec<i64> = sent.map(|message| message["at"].as_i64().unwrap()).collect();
    assert!(times[1] - times[0] > 30_000, "{times:?}");
}

fn staff_cannot_tell_from_messages_whether_a_flat_asked_for_a_code(server: &Server) {
    let open = with_phones(server, &[]);
    let community = &open.poll.community;
    let staff_view = || {
        ["messages", "tasks"].map(|list| {
            open.poll.chair.get(&format!("/api/v1/communities/{community}/{list}")).ok(200)
        })
    };
    let before = staff_view();

    request_code(&open, find_voter_by_room(&open, "1-1-101")).ok(201);
    next_code(server, PHONE, 0);
    server.wait(63);
    let name = roll(6).lines().nth(1).unwrap().split(',').nth(4).unwrap().to_owned();
    let owner = json!({ "unit": { "building": "1", "stair": "1", "room": "101" }, "name": name });
    server.post(&format!("/api/v1/public/communities/{community}/owner/code"), &owner).ok(202);
    next_code(server, PHONE, 1);
    assert_eq!(staff_view(), before);

    wait_for("both codes are sent", || count_rows(server, "messages WHERE state = 'sending'") == 0);
    alter(server, "UPDATE messages SET state = 'failed', because = 'undeliverable'");
    assert_eq!(staff_view(), before);
}

stories!(
    staff_cannot_tell_from_messages_whether_a_flat_asked_for_a_code,
    a_shared_phone_gets_one_reminder_and_identical_messages_a_minute_apart,
    a_landline_does_not_block_notifications_to_mobile_numbers,
    a_corrupted_phone_number_does_not_affect_other_voters,
    codes_for_a_shared_phone_are_spaced_apart
);
