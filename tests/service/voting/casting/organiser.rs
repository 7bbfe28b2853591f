//! Tests that a staff member acting alone cannot vote for an absent owner.

use crate::builders::claims::{STAFF_PHONE, register_staff_phone};
use crate::builders::nominations::codes;
use crate::builders::{Voter, agenda, find_voter_by_room, is_told_of, roll};
use crate::prelude::*;

fn a_phone_number_corrected_during_voting_gets_no_voting_code(server: &Server) {
    let open = Open::new(server, 4);
    // One voter has a phone number on the roll and the other does not.
    let with_phone = find_voter_by_room(&open, "1-1-101");
    let without_phone = find_voter_by_room(&open, "2-1-101");
    register_staff_phone(&open, "1栋1单元101", "业主甲");
    register_staff_phone(&open, "2栋1单元101", "业主乙");

    let code = |voter: &Voter| {
        server
            .post(&open.path("cast-sessions/code"), &json!({ "session": open.page(voter).session }))
    };
    assert_eq!(code(with_phone).ok(201)["phone"], "138****0000", "the phone of before");
    code(without_phone).problem(409, "voter_has_no_phone");

    // The notification goes only to the owner's original number.
    let teller = open.poll.appoints("teller");
    open.cast(&open.token(&teller, with_phone), &open.ballot(with_phone, 0, 1), None).ok(201);
    is_told_of(server, "13804310000", "ballot_recorded");
    assert!(codes(server, STAFF_PHONE).is_empty());
    let outbox = server.get("/api/test-outbox").ok(200);
    assert!(
        outbox.as_array().unwrap().iter().all(|message| {
            message["phone"] != STAFF_PHONE || message["template"] == "claim_confirmed"
        }),
        "{outbox}"
    );

    // A voter who had no number when the roll was frozen is notified at the new one.
    open.cast(&open.token(&teller, without_phone), &open.ballot(without_phone, 0, 1), None).ok(201);
    is_told_of(server, STAFF_PHONE, "ballot_recorded");
}

fn voters_are_notified_when_their_ballot_is_voided(server: &Server) {
    let open = Open::new(server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let teller = open.poll.appoints("teller");
    open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);

    let void = |person: &Person<'_>| {
        person.post(
            &format!("{}/voters/{}/void-ballot", open.poll.path, voter.number),
            &json!({ "reason": "听说不是本人" }),
        )
    };
    void(&teller).problem(403, "forbidden");
    void(&open.poll.chair).ok(200);
    is_told_of(server, "13804310000", "ballot_void");

    // The public turnout reflects the voided ballot, and the voter can vote again.
    assert_eq!(open.turnout(), 0);
    open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 2), None).ok(201);
    assert_eq!(open.turnout(), 1);
}

fn staff_who_issued_slips_cannot_confirm_voters(server: &Server) {
    let open = Open::new(server, 2);
    let voter = &open.voters[0];
    let page = open.page(voter);
    open.attest(&open.poll.chair, voter, &page.pairing).problem(403, "forbidden");

    // The chair also becomes a teller.
    let link = open.poll.chair.invite(&open.poll.community, "teller");
    open.poll.chair.post("/api/v1/invitations/join", &json!({ "secret": link })).ok(204);
    open.poll.office("PUT", &open.poll.chair, "teller").ok(204);
    open.attest(&open.poll.chair, voter, &page.pairing).problem(403, "same_hand");
    open.renew(voter, &page).problem(403, "not_recognised");
}

fn staff_who_only_printed_slips_cannot_confirm_voters(server: &Server) {
    let operator = server.operator();
    let items = agenda();
    let open = Open::of(server, Announced::by(server, &operator, 0, &roll(2), &items, &[]));
    let voter = &open.voters[0];

    // A second chair did not issue the slips, but sees credentials by printing one.
    let second = server.sign_in(&operator.login, PASSWORD).add_staff(&open.poll.community, "chair");
    let link = second.invite(&open.poll.community, "teller");
    second.post("/api/v1/invitations/join", &json!({ "secret": link })).ok(204);
    open.poll.office("PUT", &second, "teller").ok(204);

    let page = open.page(voter);
    let print = || {
        second
            .post(
                &format!("{}/slips/print", open.poll.path),
                &json!({ "number": open.voters[1].number }),
            )
            .ok(200)
    };
    for _ in 0..2 {
        print();
    }

    open.attest(&second, voter, &page.pairing).problem(403, "same_hand");
    open.renew(voter, &page).problem(403, "not_recognised");
    open.attest(&open.poll.appoints("teller"), voter, &page.pairing).ok(204);
}

fn a_canvassers_buildings_match_in_any_spelling(server: &Server) {
    let open = Open::new(server, 4);
    let chair = &open.poll.chair;
    let canvasser = open.poll.appoints("canvasser");
    let turnout = || {
        server
            .sign_in(&canvasser.login, PASSWORD)
            .get(&format!("{}/turnout", open.poll.path))
            .ok(200)
    };

    assert_eq!(turnout()["stairs"], json!([]), "nothing before a building is assigned");
    let own = find_voter_by_room(&open, "1-1-101");
    let other = find_voter_by_room(&open, "2-1-101");
    let page = open.page(own);
    open.attest(&canvasser, own, &page.pairing).problem(403, "other_building");

    let buildings = format!(
        "/api/v1/communities/{}/staff/{}/roles/canvasser/buildings",
        open.poll.community, canvasser.id
    );
    chair.put(&buildings, "\"1\"", &json!({ "buildings": ["１号楼"] })).ok(200);
    open.attest(&canvasser, own, &page.pairing).ok(204);
    open.renew(own, &page).ok(200);
    open.attest(&canvasser, other, &open.page(other).pairing).problem(403, "other_building");

    let seen = turnout();
    let stairs: Vec<&Value> =
        seen["stairs"].as_array().unwrap().iter().map(|stair| &stair["building"]).collect();
    assert_eq!(stairs, [&json!("1")], "{seen}");
}

stories!(
    a_phone_number_corrected_during_voting_gets_no_voting_code,
    voters_are_notified_when_their_ballot_is_voided,
    staff_who_issued_slips_cannot_confirm_voters,
    staff_who_only_printed_slips_cannot_confirm_voters,
    a_canvassers_buildings_match_in_any_spelling
);
