//! The reviewers' queue, who sees a photo, and what others learn about registrations.

use crate::builders::enrolments::{PhoneVote, Registration, list_rooms};
use crate::builders::events::{FeedReader, list_types};
use crate::builders::identity_checks::{owner, write_roll};
use crate::builders::tasks::{list_kinds, list_tasks, read_list};
use crate::builders::{claims, create_client};
use crate::prelude::*;
use crate::support::database::alter;
use crate::support::pictures::{GPS, contains};
use crate::support::values::{merge, text};

fn the_queue_is_oldest_first_and_offers_only_what_a_reviewer_may_approve(server: &Server) {
    let vote = PhoneVote::new(server, 5);
    let PhoneVote { open, member, supervisor } = &vote;

    // The wait begins with the photo, and a retake keeps its place.
    let registrations = [0, 1, 2].map(|position| vote.register(&owner(position), "photo"));
    for position in [2, 0, 2] {
        server.wait(1);
        registrations[position].send_photo().ok(200);
    }
    server.wait(1);
    claims::submit(server, &open.poll.community, &claims::of("1-1-104", "赵买家", "13904310001"));
    vote.register(&owner(4), "no_slip");

    let queue = vote.read_queue(supervisor);
    assert_eq!(list_rooms(&queue, "in_review"), ["103", "101", "104"]);
    assert_eq!(list_rooms(&queue, "live_checks"), ["105"]);
    assert!(!queue.to_string().contains('王'), "it has no names: {queue}");

    let oldest = &queue["in_review"]["items"][0];
    let [since, due] = ["waits_since", "due_at"]
        .map(|field| text(&oldest[field]).parse::<jiff::Timestamp>().unwrap().as_second());
    assert_eq!(due - since, i64::from(DAY));

    vote.deliver_slip(member, 2);
    for (handler, rooms, hidden) in
        [(member, &["101", "104"][..], 1), (&open.poll.chair, &["104"][..], 2)]
    {
        let queue = vote.read_queue(handler);
        assert_eq!(list_rooms(&queue, "in_review"), rooms);
        assert_eq!(queue["for_colleagues"]["count"], hidden);
    }
}

fn a_registration_returns_to_the_queue_once_its_approver_is_barred(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { member, supervisor, .. } = &vote;
    let [delivered, other] = [0, 1].map(|position| {
        server.wait(1);
        vote.enrol(&owner(position))
    });
    assert_eq!(vote.read_queue(supervisor)["enrolled_count"], 2);
    other.approve(supervisor).problem(409, "claim_decided");

    vote.deliver_slip(member, 0);
    assert_eq!(delivered.read_stage(), "in_review");
    assert_eq!(list_rooms(&vote.read_queue(supervisor), "in_review"), ["101"]);
    assert_eq!(vote.read_queue(member)["in_review"]["count"], 0);

    let id = &member.id;
    alter(
        server,
        &format!("UPDATE memberships SET property_staff = TRUE WHERE account_id = '{id}'"),
    );
    assert_eq!(list_rooms(&vote.read_queue(supervisor), "in_review"), ["101", "102"]);
    other.approve(member).problem(403, "reviewer_barred");

    for (voter, registration) in [delivered, other].iter().enumerate() {
        registration.approve(supervisor).ok(200);
        vote.scan(voter, registration).ok(200);
    }
}

fn a_chair_reviews_photos_only_until_she_has_a_colleague(server: &Server) {
    let Community { operator, chair, id, .. } = Community::new(server);
    chair.import_version(&id, &write_roll(2));
    let [first, second] = [0, 1].map(|at| Registration::with_photo(server, &id, &owner(at)));
    first.approve(&chair).ok(200);

    let supervisor = operator.add_staff(&id, "supervisor");
    let queue = chair.get(&format!("/api/v1/communities/{id}/claim-queue")).ok(200);
    assert_eq!(queue["in_review"]["count"], 0);
    assert_eq!(queue["for_colleagues"]["count"], 1);
    second.approve(&chair).problem(403, "chair_prints_slips");
    second.approve(&supervisor).ok(200);
}

fn a_chair_with_a_conflict_of_interest_decides_no_registration(server: &Server) {
    let Community { operator, chair, id, .. } = Community::new(server);
    chair.import_version(&id, &write_roll(3));
    let supervisor = operator.add_staff(&id, "supervisor");
    Registration::with_photo(server, &id, &owner(2)).approve(&supervisor).ok(200);

    let buyer = merge(owner(0), &json!({ "name": "赵买家" }));
    let unlisted = Registration::with_photo(server, &id, &buyer);
    let without_photo = Registration::new(server, &id, &owner(1), "live");
    for registration in [&unlisted, &without_photo] {
        registration.add_proof().ok(201);
    }
    let account = &chair.id;
    alter(
        server,
        &format!("UPDATE memberships SET property_staff = TRUE WHERE account_id = '{account}'"),
    );

    let queue = chair.get(&format!("/api/v1/communities/{id}/claim-queue")).ok(200);
    assert_eq!(queue["in_review"]["count"], 0);
    unlisted.reject(&chair).problem(403, "reviewer_barred");
    let sale = json!({ "becomes": "replaces" });
    unlisted.decide(&chair, "confirm", &sale).problem(403, "reviewer_barred");
    without_photo.approve(&chair).problem(403, "reviewer_barred");

    let checks = format!("/api/v1/communities/{id}/identity-checks");
    let revocation = json!({ "check": chair.get(&checks).ok(200)["items"][0]["check"]["id"] });
    chair.post(&format!("{checks}/revoke"), &revocation).problem(403, "reviewer_barred");
    assert_eq!(supervisor.post(&format!("{checks}/revoke"), &revocation).ok(200)["count"], 1);
}

fn a_supervisor_is_reminded_only_of_the_claims_that_she_can_decide(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let community = &vote.open.poll.community;
    let has_task = |staff: &Person<'_>| {
        let is_listed = list_kinds(&read_list(staff, community)).contains(&"claims");
        assert_eq!(list_tasks(staff).iter().any(|kind| kind == "claims"), is_listed);
        is_listed
    };

    claims::submit(server, community, &claims::of("1-1-102", "吴兰", "13904310001"));
    assert_eq!([&vote.member, &vote.supervisor].map(has_task), [true, false]);
    vote.register_with_photo(&owner(0));
    assert_eq!([&vote.member, &vote.supervisor].map(has_task), [true, true]);
}

fn a_chair_is_not_asked_to_review_the_registrations_that_she_must_leave_to_members(
    server: &Server,
) {
    let vote = PhoneVote::new(server, 2);
    vote.register(&owner(0), "no_slip");

    let community = &vote.open.poll.community;
    let has_task = |staff| list_kinds(&read_list(staff, community)).contains(&"claims");
    assert_eq!([&vote.open.poll.chair, &vote.member].map(has_task), [false, true]);
}

fn a_reviewer_can_take_back_her_rejection_of_a_live_check(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let absent = vote.register(&owner(0), "no_slip");
    absent.reject(&vote.member).ok(200);

    absent.approve(&vote.member).ok(200);
    assert_eq!(absent.read_stage(), "needs_live_check");
    assert_eq!(absent.read()["enrolment"]["live_approvals"], 0);
    assert_eq!(vote.list_logged("claim.reopened").len(), 1);

    absent.approve_live(&vote.member, "video").ok(200);
    let undo = json!({ "reason": "other_holder", "undo": true });
    absent.decide(&vote.member, "reject", &undo).ok(200);
    absent.approve(&vote.member).ok(200);
    assert_eq!(absent.read_stage(), "needs_live_check");
}

fn a_photo_whose_approval_is_revoked_returns_to_the_queue(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;
    let registration = vote.enrol(&owner(0));
    vote.revoke_newest_approval(&open.poll.chair);

    assert_eq!(vote.scan(0, &registration).status, 403);
    assert_eq!(list_rooms(&vote.read_queue(supervisor), "in_review"), ["101"]);
    assert!(list_kinds(&read_list(supervisor, &open.poll.community)).contains(&"claims"));
    let counts = server.get(&open.path("registrations")).ok(200);
    assert_eq!(counts, json!({ "approved": 0, "waiting": 1, "rejected": 0 }));

    // The chair cannot use up the reviewers.
    registration.approve(supervisor).ok(200);
    vote.revoke_newest_approval(&open.poll.chair);
    registration.approve(member).ok(200);
    vote.scan(0, &registration).ok(200);
}

fn a_colleague_can_approve_a_rejected_photo_that_has_changed_the_roll(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;
    let buyer = json!({ "unit": owner(0)["unit"], "name": "赵买家" });
    let registration = vote.register_with_photo(&buyer);
    registration.decide(&open.poll.chair, "confirm", &json!({ "becomes": "replaces" })).ok(200);
    let rejection = json!({ "reason": "unreadable", "answer": "纸条是反的" });
    registration.decide(supervisor, "reject", &rejection).ok(200);

    let own = registration.read();
    assert_eq!([&own["enrolment"]["stage"], &own["reason"]], ["rejected", "unreadable"]);
    assert_eq!(own["answer"], "纸条是反的");
    assert_eq!(registration.look(member).ok(200)["claim"]["reason"], "unreadable");
    let counts = server.get(&open.path("registrations")).ok(200);
    assert_eq!(counts, json!({ "approved": 0, "waiting": 0, "rejected": 1 }));
    assert_eq!(list_rooms(&vote.read_queue(member), "rejected"), ["101"]);

    registration.approve(member).ok(200);
    let own = registration.read();
    assert_eq!(own["enrolment"]["stage"], "enrolled");
    assert_eq!([own["reason"].as_str(), own["answer"].as_str()], [None; 2]);

    // Once she has withdrawn, nobody can bring it back.
    let undo = json!({ "reason": "unreadable", "undo": true });
    registration.decide(supervisor, "reject", &undo).ok(200);
    registration.withdraw().ok(204);
    assert_eq!(registration.read_stage(), "ended");
    assert_eq!(server.get(&open.path("registrations")).ok(200)["rejected"], 0);
    registration.approve(supervisor).problem(409, "claim_decided");
}

fn a_photo_is_shown_only_to_those_who_need_it_and_each_view_is_logged(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;
    let registration = vote.register(&owner(0), "photo");
    let photo = registration.send_photo().ok(200);
    let file = format!("{}/files/{}", registration.staff_path(member), text(&photo["id"]));
    let assert_hidden = |staff: &Person<'_>, code: &str| {
        staff.get(&file).problem(403, code);
        let shown = registration.look(staff).ok(200);
        assert!(shown["enrolment"]["photo_hidden"].is_object(), "{shown}");
        assert_eq!([shown["enrolment"].get("photo"), shown["enrolment"].get("code")], [None; 2]);
        assert!(!shown.to_string().contains(text(&photo["id"])), "{shown}");
    };

    assert_eq!(registration.look(member).ok(200)["enrolment"]["code"], registration.code);
    let download = member.get(&file);
    assert_eq!((download.status, download.header("cache-control")), (200, Some("no-store")));
    assert!(!contains(&download.bytes, GPS.as_bytes()));

    assert_hidden(&open.poll.chair, "same_hand");
    for role in ["canvasser", "teller"] {
        open.poll.appoints(role).get(&file).problem(403, "forbidden");
    }

    registration.approve(member).ok(200);
    assert_hidden(member, "photo_not_in_queue");
    assert_eq!(supervisor.get(&file).bytes, download.bytes);

    let views = vote.list_logged("looked.id_photo");
    assert_eq!(views.len(), 2);
    for viewer in [member, supervisor] {
        assert!(views.iter().any(|view| view.to_string().contains(&viewer.id)), "{views:?}");
    }
}

fn the_public_counts_say_how_many_were_left_waiting_or_rejected(server: &Server) {
    let mut vote = PhoneVote::new(server, 5);
    vote.enrol(&owner(0));
    vote.register_with_photo(&owner(1)).reject(&vote.member).ok(200);
    let waiting = vote.register_with_photo(&owner(2));
    vote.register_with_photo(&owner(3)).withdraw().ok(204);
    vote.register(&owner(3), "photo");

    let path = vote.open.path("registrations");
    assert_eq!(server.get(&path).ok(200), json!({ "approved": 1, "waiting": 1, "rejected": 1 }));

    // Owners without slips wait until they have had both calls.
    vote.register(&owner(3), "no_slip");
    vote.register(&owner(4), "no_slip").approve_live(&vote.member, "video").ok(200);
    let at_the_end = json!({ "approved": 1, "waiting": 3, "rejected": 1 });
    assert_eq!(server.get(&path).ok(200), at_the_end);

    vote.wait(10 * DAY + 60);
    vote.open.poll.comes_to("closed");
    waiting.approve(&vote.member).ok(200);
    assert_eq!(server.get(&path).ok(200), at_the_end);
}

fn the_public_counts_follow_revoked_approvals(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let Announced { chair, community, .. } = &vote.open.poll;
    let revoke = format!("/api/v1/communities/{community}/identity-checks/revoke");
    let absent = vote.enrol_without_slip(&owner(0));

    let withdrawn = vote.enrol(&owner(1));
    vote.scan(1, &withdrawn).ok(200);
    withdrawn.withdraw().ok(204);

    for (index, waiting) in [(0, 1), (1, 0)] {
        let check = absent.read()["enrolment"]["own"]["checks"][index]["id"].take();
        chair.post(&revoke, &json!({ "check": check })).ok(200);
        let counts = server.get(&vote.open.path("registrations")).ok(200);
        assert_eq!(counts, json!({ "approved": 0, "waiting": waiting, "rejected": 0 }));
    }
}

fn an_owner_who_was_only_put_on_the_roll_counts_as_waiting(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let buyer = json!({ "unit": owner(0)["unit"], "name": "赵买家" });
    let registration = vote.register_with_photo(&buyer);
    // The chair printed this flat's slip, so she cannot approve the photo.
    let change = json!({ "becomes": "replaces" });
    registration.decide(&vote.open.poll.chair, "confirm", &change).ok(200);

    let counts = server.get(&vote.open.path("registrations")).ok(200);
    assert_eq!(counts, json!({ "approved": 0, "waiting": 1, "rejected": 0 }));
}

fn a_rejected_photo_that_has_opened_a_ballot_can_be_approved_but_not_replaced(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let registration = vote.enrol(&owner(0));
    vote.scan(0, &registration).ok(200);
    let undo = json!({ "reason": "unreadable", "answer": "纸条是反的", "undo": true });
    registration.decide(&vote.supervisor, "reject", &undo).ok(200);

    let own = registration.read();
    assert_eq!([&own["reason"], &own["answer"]], ["unreadable", "纸条是反的"]);
    assert_eq!(own["enrolment"]["own"].get("code"), None);
    registration.send_photo().problem(409, "claim_decided");
    assert_eq!(vote.scan(0, &registration).status, 403);

    assert_eq!(list_rooms(&vote.read_queue(&vote.member), "rejected"), ["101"]);
    registration.approve(&vote.member).ok(200);
    vote.scan(0, &registration).ok(200);

    // After a withdrawal, the photo is only evidence.
    registration.decide(&vote.supervisor, "reject", &undo).ok(200);
    registration.withdraw().ok(204);
    let enrolment = registration.read()["enrolment"].take();
    assert_eq!([&enrolment["stage"], &enrolment["has_photo"]], [&json!("ended"), &json!(true)]);
    assert_eq!(vote.read_queue(&vote.member)["rejected"]["count"], 0);
    registration.approve(&vote.member).problem(409, "claim_decided");
}

fn the_event_feed_reports_what_needs_review_and_each_decision(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_version(&community, &write_roll(2));
    let members = [(); 2].map(|()| chair.add_staff(&community, "member"));
    let client = create_client(&chair, json!({ "read_only": true }));
    let mut feed = FeedReader::new(&community);
    feed.read(&client);
    let [submitted, decided] = ["registration.submitted", "registration.decided"];

    let resident = Registration::new(server, &community, &owner(0), "photo");
    assert!(feed.read(&client).is_empty(), "there is nothing to review yet");
    resident.send_photo().ok(200);
    resident.reject(&members[0]).ok(200);
    resident.send_photo().ok(200);
    resident.approve(&members[0]).ok(200);

    let events = feed.read(&client);
    assert_eq!(list_types(&events), [submitted, decided, submitted, decided]);
    let id = resident.find_id(&chair);
    assert!(events.iter().all(|event| event["data"]["registration"] == id), "{events:?}");

    let absent = Registration::new(server, &community, &owner(1), "no_slip");
    for member in &members {
        server.wait(1);
        absent.approve_live(member, "video").ok(200);
    }
    assert_eq!(feed.read_types(&client), [submitted, decided, decided]);
}

stories!(
    a_photo_whose_approval_is_revoked_returns_to_the_queue,
    a_colleague_can_approve_a_rejected_photo_that_has_changed_the_roll,
    a_chair_is_not_asked_to_review_the_registrations_that_she_must_leave_to_members,
    a_reviewer_can_take_back_her_rejection_of_a_live_check,
    a_chair_with_a_conflict_of_interest_decides_no_registration,
    a_supervisor_is_reminded_only_of_the_claims_that_she_can_decide,
    the_queue_is_oldest_first_and_offers_only_what_a_reviewer_may_approve,
    a_registration_returns_to_the_queue_once_its_approver_is_barred,
    a_chair_reviews_photos_only_until_she_has_a_colleague,
    a_photo_is_shown_only_to_those_who_need_it_and_each_view_is_logged,
    the_public_counts_say_how_many_were_left_waiting_or_rejected,
    the_public_counts_follow_revoked_approvals,
    an_owner_who_was_only_put_on_the_roll_counts_as_waiting,
    a_rejected_photo_that_has_opened_a_ballot_can_be_approved_but_not_replaced,
    the_event_feed_reports_what_needs_review_and_each_decision,
);
