//! Each state of a home, and the action that goes with it.

use super::{read_row, request_for, request_path};
use crate::builders::enrolments::PhoneVote;
use crate::builders::identity_checks::{owner, write_roll};
use crate::builders::{Browser, Desk, publish_paper_poll};
use crate::prelude::*;
use crate::support::values::text;

fn a_home_goes_from_its_slip_through_registration_to_taking_part(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let poll = &vote.open.poll;
    assert_eq!(read_row(poll, 1), "waiting deliver_slip");

    poll.deliver_slips(&poll.chair, &[1]).ok(201);
    assert_eq!(read_row(poll, 1), "delivered visit");

    let registration = vote.register(&owner(0), "photo");
    assert_eq!(read_row(poll, 1), "delivered visit", "there is no photo to review yet");
    registration.send_photo().ok(200);
    assert_eq!(read_row(poll, 1), "in_review review");

    registration.approve(&vote.member).ok(200);
    assert_eq!(read_row(poll, 1), "registered remind");

    vote.open.vote_by_phone(&vote.open.voters[0], &registration);
    assert_eq!(read_row(poll, 1), "took_part none");
    assert_eq!(poll.find_home(1).get("registration"), None, "it would show how she voted");
    assert_eq!(poll.list_numbers(&poll.chair, "state=open"), [2]);

    let states = poll.summarise_homes(&poll.chair)["states"].take();
    assert_eq!(["took_part", "waiting", "registered"].map(|state| &states[state]), [1, 1, 0]);
}

fn an_owner_who_cannot_get_on_alone_is_called(server: &Server) {
    let vote = PhoneVote::new(server, 4);
    let poll = &vote.open.poll;

    vote.register(&owner(0), "no_slip");
    assert_eq!(read_row(poll, 1), "needs_call call");
    assert_eq!(poll.list_numbers(&poll.chair, "mark=away"), [1]);

    poll.deliver_slips(&poll.chair, &[2]).ok(201);
    vote.register_with_photo(&owner(1)).reject(&vote.member).ok(200);
    assert_eq!(read_row(poll, 2), "photo_rejected call");
    assert_eq!(poll.find_home(2)["registration"]["rejection"], "unreadable");
    vote.enrol(&owner(1));
    assert_eq!(read_row(poll, 2), "registered remind");

    // An approval stops opening the ballot once its witness has held the slip.
    let teller = poll.appoints("teller");
    Browser::new(server, &poll.community).get_checked(poll, &teller, &owner(2));
    assert_eq!(read_row(poll, 3), "registered deliver_slip");
    poll.deliver_slips(&teller, &[3]).ok(201);
    assert_eq!(read_row(poll, 3), "registered call");
    assert!(poll.find_home(3)["registration"]["hindrance"]["zh"].is_string());

    // A colleague can review a photo again, so its owner need not be troubled.
    vote.enrol(&owner(3));
    poll.deliver_slips(&vote.member, &[4]).ok(201);
    assert_eq!(read_row(poll, 4), "in_review review");
    assert_eq!(poll.list_numbers(&poll.chair, "mark=hindered"), [3, 4]);
}

fn a_home_that_lives_elsewhere_is_called_until_somebody_meets_the_owner(server: &Server) {
    let open = Open::new(server, 2);
    let (poll, chair) = (&open.poll, &open.poll.chair);

    assert_eq!(poll.visit(chair, 1, "away")["marks"], json!(["away", "undelivered"]));
    assert_eq!(read_row(poll, 1), "waiting deliver_slip");
    assert_eq!(poll.summarise_homes(chair)["unreachable"], 1);

    poll.deliver_slips(chair, &[1]).ok(201);
    assert_eq!(read_row(poll, 1), "delivered call");

    let slip = poll.find_home(1)["slip"].take();
    let at = server.now().to_string();
    let visit = json!({ "id": "f".repeat(32), "number": 1, "outcome": "in_person", "slip": slip, "at": at });
    chair.post(&format!("{}/visits", poll.path), &visit).ok(200);
    assert_eq!(read_row(poll, 1), "delivered visit");
}

fn a_home_that_declined_gets_its_slip_and_is_then_left_alone(server: &Server) {
    let open = Open::new(server, 2);
    let (poll, chair) = (&open.poll, &open.poll.chair);

    poll.visit(chair, 1, "declined");
    assert_eq!(read_row(poll, 1), "waiting deliver_slip");
    poll.deliver_slips(chair, &[1]).ok(201);
    assert_eq!(read_row(poll, 1), "delivered none");

    request_for(&open, 1, &json!({ "way": "paper" })).ok(201);
    assert_eq!(read_row(poll, 1), "wants_paper print_paper");
}

fn a_request_for_a_new_slip_takes_over_the_action(server: &Server) {
    let open = Open::new(server, 4);
    let (poll, chair) = (&open.poll, &open.poll.chair);
    poll.deliver_slips(chair, &[1, 2]).ok(201);
    server.wait(1);

    request_for(&open, 1, &json!({ "way": "slip" })).ok(201);
    assert_eq!(read_row(poll, 1), "delivered replace_slip");
    chair.post(&format!("{}/voters/1/slip", poll.path), &json!({ "because": "lost" })).ok(204);
    assert_eq!(read_row(poll, 1), "waiting deliver_slip");
    poll.deliver_slips(chair, &[1]).ok(201);
    assert_eq!(read_row(poll, 1), "delivered visit");

    request_for(&open, 2, &json!({ "way": "sms", "phone": "13900002468" })).ok(201);
    assert_eq!(read_row(poll, 2), "delivered answer_request");
}

fn a_paper_ballot_is_printed_handed_over_seen_at_a_box_and_received(server: &Server) {
    let desk = Desk::new(server, 4, &[], 4);
    let (poll, chair) = (&desk.open.poll, &desk.open.poll.chair);

    poll.visit(chair, 1, "wants_paper");
    request_for(&desk.open, 2, &json!({ "way": "paper" })).ok(201);
    assert_eq!([1, 2].map(|number| read_row(poll, number)), ["wants_paper print_paper"; 2]);
    assert_eq!(poll.summarise_homes(chair)["to_print"], json!([1, 2]));

    let issue = json!({ "voters": [{ "number": 1 }], "handed": false, "box_names": ["北门"] });
    let serial = desk.does(0, "issue", &issue).ok(200)["papers"][0]["serial"].take();
    assert_eq!(read_row(poll, 1), "wants_paper hand_over_paper");
    assert_eq!(poll.summarise_homes(chair)["to_print"], json!([2]));

    desk.does(0, "hand-over", &json!({ "serial": serial })).ok(200);
    assert_eq!(read_row(poll, 1), "has_paper tick");
    poll.tick(chair, "1", &[1]).ok(204);
    assert_eq!(read_row(poll, 1), "seen_at_box none");
    desk.takes(text(&serial), "sound").ok(200);
    assert_eq!(read_row(poll, 1), "took_part none");

    // The owner has lost her ballot.
    desk.issue_for_box(1);
    request_for(&desk.open, 2, &json!({ "way": "paper" })).ok(201);
    assert_eq!(read_row(poll, 2), "wants_paper replace_paper");
}

fn a_home_whose_envelope_was_rejected_gets_another_ballot(server: &Server) {
    let desk = Desk::new(server, 2, &[], 2);
    let (poll, chair) = (&desk.open.poll, &desk.open.poll.chair);

    desk.takes(&desk.issue_for_box(0), "unsigned").ok(200);
    assert_eq!(read_row(poll, 1), "has_paper replace_paper");
    assert_eq!(poll.list_numbers(chair, "mark=void_paper"), [1]);

    server.wait(1);
    let issue = json!({ "voters": [{ "number": 1 }], "handed": true, "again": true });
    desk.does(0, "issue", &issue).ok(200);
    assert_eq!(read_row(poll, 1), "has_paper tick");
    assert_eq!(poll.summarise_homes(chair)["marks"]["void_paper"], 0);
}

fn an_owner_who_was_sent_a_ballot_by_post_is_still_called(server: &Server) {
    let desk = Desk::new(server, 2, &[], 2);
    let poll = &desk.open.poll;
    request_for(&desk.open, 1, &json!({ "way": "post", "phone": "13900002468" })).ok(201);

    desk.issue_for_box(0);

    assert_eq!(read_row(poll, 1), "has_paper call");
    assert_eq!(poll.list_numbers(&poll.chair, "mark=away"), [1]);
}

fn a_ballot_that_was_printed_without_a_request_waits_to_be_handed_over(server: &Server) {
    let desk = Desk::new(server, 2, &[], 1);
    let poll = &desk.open.poll;
    poll.deliver_slips(&poll.chair, &[1]).ok(201);

    desk.does(0, "issue", &json!({ "voters": [{ "number": 1 }], "handed": false })).ok(200);

    assert_eq!(read_row(poll, 1), "delivered hand_over_paper");
}

fn a_request_is_still_answered_after_the_home_has_voted(server: &Server) {
    let mut open = Open::new(server, 4);
    let (poll, chair) = (&open.poll, &open.poll.chair);
    request_for(&open, 1, &json!({ "way": "paper" })).ok(201);
    poll.visit(chair, 2, "wants_help");
    open.vote_in_favour(&poll.appoints("teller"), 2);
    assert_eq!([1, 2].map(|number| read_row(poll, number)), ["took_part answer_request"; 2]);
    assert_eq!(poll.summarise_homes(chair)["to_print"], json!([]));

    chair.request("POST", &format!("{}/done", request_path(poll, 1))).send().ok(204);
    poll.visit(chair, 2, "wish_met");
    assert_eq!([1, 2].map(|number| read_row(poll, number)), ["took_part none"; 2]);

    open.ends(None);
    assert_eq!(read_row(&open.poll, 3), "waiting none");
}

fn a_paper_only_poll_starts_with_a_ballot_to_print_for_every_home(server: &Server) {
    let mut poll = publish_paper_poll(server, &write_roll(2));
    poll.wait(server, 13 * DAY);
    poll.announce();
    poll.create_voters("没有制作方");
    assert_eq!(read_row(&poll, 1), "waiting print_paper");
    assert_eq!(poll.summarise_homes(&poll.chair)["to_print"], json!([1, 2]));
    poll.deliver_slips(&poll.chair, &[1]).problem(409, "paper_only");

    let teller = poll.appoints("teller");
    teller.post(&format!("{}/papers", poll.path), &json!({ "count": 1 })).ok(201);
    let issue = json!({ "voters": [{ "number": 1 }], "handed": false });
    teller.post(&format!("{}/papers/issue", poll.path), &issue).ok(200);
    assert_eq!(read_row(&poll, 1), "waiting hand_over_paper");
}

stories!(
    a_home_goes_from_its_slip_through_registration_to_taking_part,
    an_owner_who_cannot_get_on_alone_is_called,
    a_home_that_lives_elsewhere_is_called_until_somebody_meets_the_owner,
    a_home_that_declined_gets_its_slip_and_is_then_left_alone,
    a_request_for_a_new_slip_takes_over_the_action,
    a_paper_ballot_is_printed_handed_over_seen_at_a_box_and_received,
    a_home_whose_envelope_was_rejected_gets_another_ballot,
    an_owner_who_was_sent_a_ballot_by_post_is_still_called,
    a_ballot_that_was_printed_without_a_request_waits_to_be_handed_over,
    a_request_is_still_answered_after_the_home_has_voted,
    a_paper_only_poll_starts_with_a_ballot_to_print_for_every_home,
);
