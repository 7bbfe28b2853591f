//! What a stranger or an insider needs to vote in an owner's name, and what gives it away.

use crate::builders::claims::{self, STAFF_PHONE, register_staff_phone};
use crate::builders::deliveries::assign_buildings;
use crate::builders::enrolments::{PhoneVote, Registration, repair_agenda};
use crate::builders::identity_checks::{FIRST_OWNERS_PHONE, owner, write_roll};
use crate::builders::{advance_to_noon, reset_password, send_sms_slip};
use crate::prelude::*;
use crate::support::values::{merge, text};

fn a_stranger_needs_the_slip_and_an_approved_photo(server: &Server) {
    let vote = PhoneVote::new(server, 3);
    let open = &vote.open;

    // The form answers alike, whether or not the roll has this owner.
    let observe = |person: &Value| {
        let mut state = vote.register_with_photo(person).read();
        for field in ["number", "created_at"] {
            state[field].take();
        }
        for field in ["name", "code"] {
            state["enrolment"]["own"][field].take();
        }
        state
    };
    assert_eq!(observe(&owner(2)), observe(&merge(owner(2), &json!({ "name": "赵路人" }))));

    let forged = vote.register_with_photo(&owner(0));
    vote.scan(0, &forged).problem(403, "check_missing");
    assert_eq!(open.begin(&open.voters[0]).ok(201)["approved_at"], Value::Null);

    forged.approve(&vote.member).ok(200);
    open.request_links(&forged).problem(403, "second_approval_needed");
    vote.scan(1, &forged).problem(403, "check_missing");
    vote.scan(0, &forged.with_secret(&forged.receipt)).problem(403, "check_missing");

    // The real owner's slip tells her, and her own live check signs the stranger out.
    assert!(open.begin(&open.voters[0]).ok(201)["approved_at"].is_string());
    vote.scan(0, &forged).ok(200);
    vote.register(&owner(0), "live").approve_live(&vote.supervisor, "in_person").ok(200);
    vote.scan(0, &forged).problem(403, "check_missing");
}

fn whoever_delivers_a_slip_needs_a_colleagues_approval(server: &Server) {
    let vote = PhoneVote::new(server, 3);
    let PhoneVote { open, member, supervisor } = &vote;
    let canvasser = open.poll.appoints("canvasser");
    assign_buildings(open, &canvasser, &json!(["1"]));
    vote.deliver_slip(member, 0);
    vote.deliver_slip(&canvasser, 1);

    let registration = vote.register_with_photo(&owner(0));
    for handler in [member, &open.poll.chair] {
        registration.approve(handler).problem(403, "same_hand");
        registration.reject(handler).problem(403, "same_hand");
        registration.approve_live(handler, "video").problem(403, "same_hand");
    }
    vote.scan(0, &registration).problem(403, "check_missing");

    // One canvasser at the door is enough: she helps with the photo, and a reviewer approves it.
    let helped = vote.register_with_photo(&owner(1));
    helped.approve_live(&canvasser, "in_person").problem(403, "same_hand");
    helped.approve(supervisor).ok(200);
    vote.scan(1, &helped).ok(200);

    // Approving first and taking the slip afterwards does not work either.
    let early = vote.enrol(&owner(2));
    vote.deliver_slip(member, 2);
    vote.scan(2, &early).problem(403, "check_witness_barred");
}

fn one_reviewer_never_gets_a_ballot_link(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;

    // A colleague accepts her forged photo, and she invents the live checks.
    let forged = vote.register_with_photo(&owner(0));
    forged.approve(supervisor).ok(200);
    forged.change_way("no_slip").ok(200);
    for method in ["call", "video", "in_person"] {
        forged.approve_live(member, method).ok(200);
        open.request_links(&forged).problem(403, "second_approval_needed");
    }
    assert_eq!(forged.read()["enrolment"]["live_approvals"], 1);

    // A colleague's approval of the real owner's phone does not count for hers.
    vote.register(&owner(1), "no_slip").approve_live(supervisor, "video").ok(200);
    let rival = vote.register(&owner(1), "no_slip");
    rival.approve_live(member, "video").ok(200);
    open.request_links(&rival).problem(403, "second_approval_needed");

    // Nor is an account whose password she has reset a second person.
    let operator = open.sign_in_operator();
    let second_chair = operator.add_staff(&open.poll.community, "chair");
    let taken_over = reset_password(open, &second_chair, &open.poll.appoints("teller"));
    let third = vote.register(&owner(1), "live");
    third.approve_live(&second_chair, "video").ok(200);
    third.approve_live(&taken_over, "video").ok(200);
    open.request_links(&third).problem(403, "second_approval_needed");

    assert!(vote.list_logged("slips.link_delivered").is_empty());
}

fn a_link_from_two_insiders_is_useless_once_either_approval_is_revoked(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let PhoneVote { open, member, supervisor } = &vote;
    let revoke = format!("/api/v1/communities/{}/identity-checks/revoke", open.poll.community);

    for revoked in 0..2 {
        let forged = vote.enrol_without_slip(&owner(revoked));
        let voter = open.fetch_link(&forged);
        let token = open.open_ballot(&voter, &forged).ok(200);

        let check = forged.read()["enrolment"]["own"]["checks"][revoked]["id"].take();
        open.poll.chair.post(&revoke, &json!({ "check": check })).ok(200);
        open.cast(text(&token["access_token"]), &open.ballot(&voter, 0, 1), None)
            .problem(401, "cast_session_ended");
        open.open_ballot(&voter, &forged).problem(403, "second_approval_needed");

        // A new registration must not pass the link off as a slip.
        let again = vote.enrol(&owner(revoked));
        open.open_ballot(&voter, &again).problem(403, "second_approval_needed");
        vote.scan(revoked, &again).ok(200);
    }

    let logged = vote.list_logged("slips.link_delivered").remove(0).to_string();
    assert!(logged.contains(&member.id) && logged.contains(&supervisor.id), "{logged}");
}

fn a_delivered_link_never_passes_for_the_slip(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let open = &vote.open;
    let absent = vote.enrol_without_slip(&owner(0));
    let [earlier, voter] = [(); 2].map(|()| open.fetch_link(&absent));
    open.begin(&earlier).problem(403, "slip_unknown");
    assert_eq!(open.begin(&voter).ok(201)["levels"], json!([]));

    let page = open.page(&voter);
    let teller = open.poll.appoints("teller");
    open.attest(&teller, &open.voters[0], &page.pairing).problem(403, "second_approval_needed");

    let reissue = format!("{}/voters/{}/slip", open.poll.path, open.voters[0].number);
    open.poll.chair.post(&reissue, &json!({ "because": "lost" })).ok(204);
    open.begin(&voter).problem(410, "slip_void");
    assert_eq!(open.vote_by_phone(&open.fetch_link(&absent), &absent), "two_witnesses");
}

fn only_a_number_that_came_with_the_roll_is_called_or_sent_a_slip(server: &Server) {
    let poll = Announced::asking(server, &write_roll(3), &repair_agenda());
    let member = poll.chair.add_staff(&poll.community, "member");
    let versions = format!("/api/v1/communities/{}/roll/versions", poll.community);
    let versions_before = poll.chair.get(&versions).ok(200);

    // Enrolling changes neither the roll nor its numbers.
    let registrations = [0, 1].map(|position| {
        let form = merge(owner(position), &json!({ "phone": STAFF_PHONE }));
        let registration = Registration::with_photo(server, &poll.community, &form);
        registration.approve(&member).ok(200);
        registration
    });
    assert_eq!(poll.chair.get(&versions).ok(200), versions_before);

    // The third owner's number comes from a change request, before the voter list is frozen.
    let change = merge(owner(2), &json!({ "phone": STAFF_PHONE, "is_phone_change": true }));
    claims::submit(server, &poll.community, &change);
    claims::confirm_newest(&poll.chair, &poll.community, "contact");

    let vote = PhoneVote::of(Open::of(server, poll));
    let read_number = |registration: &Registration<'_>| {
        registration.look(&vote.member).ok(200)["enrolment"]["number_to_call"].take()
    };
    for registration in &registrations {
        registration.change_way("no_slip").ok(200);
    }
    assert_eq!(read_number(&registrations[0]), FIRST_OWNERS_PHONE);
    for claimed in [&registrations[1], &vote.register(&owner(2), "no_slip")] {
        assert_eq!(read_number(claimed), Value::Null);
        claimed.approve_live(&vote.member, "call").problem(409, "no_number_to_call");
    }

    // Whoever holds the roll's number has to answer two calls.
    registrations[0].approve_live(&vote.member, "call").ok(200);
    vote.open.request_links(&registrations[0]).problem(403, "second_approval_needed");
    registrations[0].approve_live(&vote.supervisor, "call").ok(200);
    vote.open.request_links(&registrations[0]).ok(200);

    // A request that replaces the roll's number ends the calls, too.
    register_staff_phone(&vote.open, "1-1-101", text(&owner(0)["name"]));
    let later = vote.register(&owner(0), "no_slip");
    later.approve_live(&vote.member, "call").problem(409, "no_number_to_call");

    let chair = advance_to_noon(server, &vote.open.poll.chair);
    let send =
        |voter: usize| send_sms_slip(&chair, &vote.open.poll.path, vote.open.voters[voter].number);
    send(1).problem(409, "slip_needs_phone");
    send(2).problem(409, "slip_needs_roll_phone");
}

fn a_photo_that_has_opened_a_ballot_cannot_be_destroyed_by_its_sender(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let forged = vote.enrol(&owner(0));
    vote.open.vote_by_phone(&vote.open.voters[0], &forged);
    let read_photo = || forged.look(&vote.supervisor).ok(200)["enrolment"]["photo"]["id"].take();
    let evidence = read_photo();
    assert!(evidence.is_string());

    let undo = json!({ "reason": "not_proven", "undo": true });
    forged.decide(&vote.supervisor, "reject", &undo).ok(200);
    vote.scan(0, &forged).problem(403, "check_missing");

    forged.send_photo().problem(409, "claim_decided");
    forged.change_way("live").problem(409, "claim_decided");
    forged.withdraw().ok(204);
    assert_eq!(read_photo(), evidence);
}

stories!(
    a_stranger_needs_the_slip_and_an_approved_photo,
    whoever_delivers_a_slip_needs_a_colleagues_approval,
    one_reviewer_never_gets_a_ballot_link,
    a_link_from_two_insiders_is_useless_once_either_approval_is_revoked,
    a_delivered_link_never_passes_for_the_slip,
    only_a_number_that_came_with_the_roll_is_called_or_sent_a_slip,
    a_photo_that_has_opened_a_ballot_cannot_be_destroyed_by_its_sender,
);
