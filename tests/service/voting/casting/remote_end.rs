//! Tests of replacing, voiding and erasing SMS slips.

use crate::builders::sms::reports;
use crate::builders::sms_slips::{
    PHONE, asks, count_stored_secrets, next_message, next_serial, obtain_code, read_serial,
    release_credential, start_released_session,
};
use crate::builders::{
    Voter, advance_to_noon, agenda, find_voter_by_room, last_four, received_messages, roll,
    send_sms_slip,
};
use crate::prelude::*;
use crate::support::database::count_rows;
use crate::support::wait::{Job, wait_for_round};

/// Advances the clock to the given hour and signs the chair in again.
fn sign_in_at_hour<'s>(server: &'s Server, chair: &Person<'s>, hour: i64) -> Person<'s> {
    server.wait_until(hour);
    server.sign_in(&chair.login, PASSWORD)
}

/// Gives a voter a printed slip.
fn replace_with_printed_slip(open: &Open<'_>, chair: &Person<'_>, number: i64) {
    chair
        .post(&format!("{}/voters/{number}/slip", open.poll.path), &json!({ "because": "other" }))
        .ok(204);
}

fn void_slip(open: &Open<'_>, chair: &Person<'_>, number: i64) {
    chair
        .post(
            &format!("{}/voters/{number}/slip/void", open.poll.path),
            &json!({ "because": "other" }),
        )
        .ok(204);
}

/// Returns the messages of one template as shown to staff, oldest first.
fn list_messages(open: &Open<'_>, chair: &Person<'_>, template: &str) -> Vec<Value> {
    let list = chair
        .get(&format!("/api/v1/communities/{}/messages?limit=200", open.poll.community))
        .ok(200);
    list["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|message| message["template"] == template)
        .cloned()
        .collect()
}

/// Counts the stored release tokens, sessions, codes and SMS slips that still hold personal data.
fn count_sensitive_rows(server: &Server) -> [i64; 4] {
    let waiting =
        "messages WHERE kind = 'slip_sent' AND (phone IS NOT NULL OR parameters IS NOT NULL)";
    ["releases", "cast_sessions", "codes", waiting].map(|rows| count_rows(server, rows))
}

fn the_recipient_of_an_sms_slip_is_notified_when_it_is_voided(server: &Server) {
    let open = Open::new(server, 4);
    let remote_voter = find_voter_by_room(&open, "1-1-101").number;
    let local_voter = find_voter_by_room(&open, "1-1-102").number;
    let chair = advance_to_noon(server, &open.poll.chair);

    // No cancellation is sent when a printed slip is replaced, or when a new SMS slip follows.
    replace_with_printed_slip(&open, &chair, local_voter);
    replace_with_printed_slip(&open, &chair, remote_voter);
    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);
    next_serial(server, 0);
    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);
    let second = next_serial(server, 1);
    assert!(received_messages(server, PHONE, "slip_void").is_empty());

    // Replacing an SMS slip with a printed one notifies the owner.
    replace_with_printed_slip(&open, &chair, remote_voter);
    let text = next_message(server, "slip_void", 0);
    assert_eq!(read_serial(&text), second);
    assert!(text.contains("已作废") && text.contains("工作人员"), "{text}");
    assert!(text.encode_utf16().count() <= 70 && !text.contains("http"), "one message: {text}");
    asks(server, &second).problem(410, "slip_void");

    // Voiding an SMS slip without a replacement also notifies the owner.
    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);
    let third = next_serial(server, 2);
    void_slip(&open, &chair, remote_voter);
    assert_eq!(read_serial(&next_message(server, "slip_void", 1)), third);

    // The notification about the second slip is not repeated.
    assert_eq!(
        (
            received_messages(server, PHONE, "slip_void").len(),
            list_messages(&open, &chair, "slip_voided").len()
        ),
        (2, 2)
    );
    let audit =
        chair.get(&format!("/api/v1/communities/{}/audit?limit=200", open.poll.community)).text;
    assert!(!audit.contains(&third) && !audit.contains(PHONE), "{audit}");
}

fn voiding_a_slip_at_night_sends_nothing_until_morning_and_drops_the_queued_slip(server: &Server) {
    let open = Open::new(server, 4);
    let remote_voter = find_voter_by_room(&open, "1-1-101").number;

    // A slip that is queued and voided in the same night never reaches the owner.
    let chair = sign_in_at_hour(server, &open.poll.chair, 22);
    assert_eq!(send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202)["state"], "waiting");
    replace_with_printed_slip(&open, &chair, remote_voter);
    let chair = advance_to_noon(server, &chair);
    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);
    let first = next_serial(server, 0);
    assert_eq!(asks(server, &first).status, 201, "the one that came is the one that is good");
    assert_eq!(list_messages(&open, &chair, "slip_sent")[0]["because"], "expired");

    // At night, a second slip is queued and then replaced in print. The cancellation must name the
    // slip that the owner actually received.
    let chair = sign_in_at_hour(server, &chair, 23);
    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);
    replace_with_printed_slip(&open, &chair, remote_voter);
    let waiting = list_messages(&open, &chair, "slip_voided");
    assert_eq!((waiting.len(), &waiting[0]["state"]), (1, &json!("waiting")));
    assert!(
        waiting[0]["at"].as_str().unwrap().ends_with("T00:00:00Z"),
        "eight in the morning in China: {}",
        waiting[0]
    );

    advance_to_noon(server, &chair);
    assert_eq!(read_serial(&next_message(server, "slip_void", 0)), first);
    assert_eq!(
        (
            received_messages(server, PHONE, "slip_with_link").len(),
            received_messages(server, PHONE, "slip_void").len()
        ),
        (1, 1)
    );
}

fn a_slip_whose_message_failed_is_marked_as_not_sent(server: &Server) {
    let open = Open::new(server, 4);
    let remote_voter = find_voter_by_room(&open, "1-1-101").number;
    let chair = advance_to_noon(server, &open.poll.chair);
    let state = || open.poll.list_homes(&chair, "")[0]["delivery"].take();
    let stair = || {
        let path = format!("{}/slips/deliveries", open.poll.path);
        let stairs = chair.get(&path).ok(200)["stairs"].take();
        [&stairs[0]["sent"], &stairs[0]["not_sent"]].map(|count| count.as_u64().unwrap())
    };

    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);
    let first = next_serial(server, 0);
    assert_eq!((state(), stair()), (json!("sent"), [1, 0]));

    let second = send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202)["id"]
        .as_str()
        .unwrap()
        .to_owned();
    next_serial(server, 1);
    // The carrier accepts the message and then reports that delivery failed.
    wait_for("the report is accepted", || {
        reports(server, &second, "failed").ok(204);
        state() == "not_sent"
    });
    assert_eq!((state(), stair()), (json!("not_sent"), [0, 1]));

    // The cancellation names the first slip, which is the one the voter received.
    replace_with_printed_slip(&open, &chair, remote_voter);
    assert_eq!(read_serial(&next_message(server, "slip_void", 0)), first);
    assert_eq!((state(), stair()), (json!("waiting"), [0, 0]));
}

fn an_sms_slip_that_would_arrive_too_late_is_refused_and_the_old_slip_stays_valid(server: &Server) {
    let begun = server.now();
    server.wait_until(23);
    let waited = u32::try_from(server.now().as_second() - begun.as_second()).unwrap();
    // Voting ends at about 23:00.
    let items = agenda();
    let poll = Announced::by(server, &server.operator(), waited, &roll(2), &items, &[]);
    let mut open = Open::of(server, poll);
    let voter = find_voter_by_room(&open, "1-1-101").number;

    open.poll.wait(server, 9 * DAY);
    let chair = sign_in_at_hour(server, &open.poll.chair, 22);
    let refused = send_sms_slip(&chair, &open.poll.path, voter).problem(409, "slip_too_late");
    assert!(refused["title"].as_str().unwrap().contains("已经截止"), "{refused}");
    let voter = open.voters.iter().find(|own| own.number == voter).unwrap();
    open.begin(voter).ok(201);
}

fn cancelling_a_poll_drops_its_queued_sms_slips(server: &Server) {
    let open = Open::new(server, 4);
    let remote_voter = find_voter_by_room(&open, "1-1-101").number;
    let chair = sign_in_at_hour(server, &open.poll.chair, 22);
    send_sms_slip(&chair, &open.poll.path, remote_voter).ok(202);

    let etag = chair.get(&open.poll.path).etag();
    let cancel =
        chair.request("POST", &format!("{}/cancel", open.poll.path)).header("If-Match", &etag);
    cancel.json(&json!({ "reason": "名册有误" })).send().ok(200);

    let chair = advance_to_noon(server, &chair);
    wait_for_round(&[server], &[Job::Sms]);
    assert!(received_messages(server, PHONE, "slip_with_link").is_empty());
    assert_eq!(list_messages(&open, &chair, "slip_sent")[0]["because"], "expired");
    assert_eq!((count_stored_secrets(server), count_sensitive_rows(server)), (0, [0; 4]));
}

fn voting_secrets_are_erased_once_the_poll_is_final(server: &Server) {
    let mut open = Open::new(server, 4);
    let number = find_voter_by_room(&open, "1-1-101").number;
    let chair = advance_to_noon(server, &open.poll.chair);
    send_sms_slip(&chair, &open.poll.path, number).ok(202);
    let serial = next_serial(server, 0);
    let (challenge, typed) = obtain_code(server, &serial);
    let released = release_credential(server, &serial, &challenge, &typed, &last_four(0)).ok(200);
    let link = format!("#{}.{serial}", released["credential"].as_str().unwrap());
    let remote_voter = Voter::with(&link, number, &open.poll.poll);
    let page = start_released_session(&open, &remote_voter, &released["release"]);
    let token =
        open.renew(&remote_voter, &page).ok(200)["access_token"].as_str().unwrap().to_owned();
    open.cast(&token, &open.ballot(&remote_voter, 0, 1), None).ok(201);

    // Create a second release token and leave it unused.
    server.wait(61);
    let (challenge, typed) = obtain_code(server, &serial);
    release_credential(server, &serial, &challenge, &typed, &last_four(0)).ok(200);
    assert_eq!((count_stored_secrets(server), count_sensitive_rows(server)), (4, [1, 1, 2, 0]));

    // The idempotency cache stores this response, which includes credentials.
    let again = chair
        .request("POST", &format!("{}/slips/print", open.poll.path))
        .header("Idempotency-Key", "once");
    again.json(&json!({})).send().ok(200);
    let answers = || count_rows(server, "answers");
    assert!(answers() > 0);

    open.count_and_publish();
    let etag = open.poll.chair.get(&open.poll.path).etag();
    let end = open
        .poll
        .chair
        .request("POST", &format!("{}/make-final", open.poll.path))
        .header("If-Match", &etag);
    end.json(&json!({ "override_reason": "公示期满，街道确认" })).send().ok(200);
    assert_eq!(
        (count_stored_secrets(server), count_sensitive_rows(server), answers()),
        (0, [0; 4], 0)
    );

    // A valid serial reveals that voting has ended. An unknown one reveals nothing.
    let problem = asks(server, &serial).problem(409, "voting_ended");
    assert_eq!(problem["title"], "投票已经截止");
    release_credential(server, &serial, &challenge, &typed, &last_four(0))
        .problem(409, "voting_ended");
    asks(server, "0000-0000").problem(403, "slip_not_sent");
    send_sms_slip(&open.poll.chair, &open.poll.path, number).problem(409, "wrong_state");
    assert_printing_refused(&open, number);
    open.step("file").ok(200);
    asks(server, &serial).problem(409, "voting_ended");
}

stories!(
    the_recipient_of_an_sms_slip_is_notified_when_it_is_voided,
    voiding_a_slip_at_night_sends_nothing_until_morning_and_drops_the_queued_slip,
    a_slip_whose_message_failed_is_marked_as_not_sent,
    an_sms_slip_that_would_arrive_too_late_is_refused_and_the_old_slip_stays_valid,
    cancelling_a_poll_drops_its_queued_sms_slips,
    voting_secrets_are_erased_once_the_poll_is_final
);

fn assert_printing_refused(open: &Open<'_>, number: i64) {
    let print = format!("{}/slips/print", open.poll.path);
    open.poll.chair.post(&print, &json!({ "number": number })).problem(409, "wrong_state");
    let code = format!("{}/voters/{number}/slip/code", open.poll.path);
    open.poll.chair.request("POST", &code).send().problem(409, "wrong_state");
}
