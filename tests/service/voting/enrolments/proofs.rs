//! Every ballot rests on two proofs from two people, and the full record says which.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::builders::consultations::name_of;
use crate::builders::counting::read_from_record;
use crate::builders::enrolments::{PhoneVote, Registration};
use crate::builders::identity_checks::{FIRST_OWNERS_PHONE, owner};
use crate::builders::nominations::unit;
use crate::builders::{Browser, ListCommunity, next_code, verify_record};
use crate::prelude::*;
use crate::support::values::text;

/// Returns who approved each ballot, how, and where its link came from.
fn read_approvals(open: &Open<'_>) -> Vec<Value> {
    let signed = read_from_record(&open.download_full_record(), "exact/approvals.jws");
    let payload = signed.split(|byte| *byte == b'.').nth(1).unwrap();
    let approvals: Vec<Value> =
        serde_json::from_slice(&URL_SAFE_NO_PAD.decode(payload).unwrap()).unwrap();

    let describe = |one: &Value| {
        json!([one["attested_by"], one["methods"], one["link"].as_str().unwrap_or("slip")])
    };
    approvals.iter().map(describe).collect()
}

fn each_pair_of_proofs_opens_a_ballot_and_the_full_record_names_it(server: &Server) {
    let mut vote = PhoneVote::new(server, 5);
    let PhoneVote { open, member, supervisor } = &vote;

    let by_call = vote.register(&owner(0), "no_slip");
    assert_eq!(by_call.look(member).ok(200)["enrolment"]["number_to_call"], FIRST_OWNERS_PHONE);
    by_call.approve_live(member, "call").ok(200);
    assert_eq!(by_call.read_stage(), "needs_live_check");
    by_call.approve_live(supervisor, "in_person").ok(200);
    assert_eq!(by_call.read_stage(), "enrolled");

    let by_group_call = vote.enrol_without_slip(&owner(1));
    for (position, absent) in [&by_call, &by_group_call].into_iter().enumerate() {
        let voter = open.fetch_link(absent);
        assert_eq!(voter.credential, open.voters[position].credential);
        assert_eq!(open.vote_by_phone(&voter, absent), "two_witnesses");
    }
    open.request_links(&by_call).ok(200);
    assert_eq!(vote.list_logged("slips.link_delivered").len(), 2, "once for each ballot");

    let by_photo = vote.enrol(&owner(2));
    assert_eq!(open.vote_by_phone(&open.voters[2], &by_photo), "photo");
    for (position, method) in [(3, "video"), (4, "in_person")] {
        let resident = vote.register(&owner(position), "live");
        resident.approve_live(supervisor, method).ok(200);
        assert_eq!(open.vote_by_phone(&open.voters[position], &resident), "witness");
    }

    vote.open.count_and_publish();
    verify_record(&vote.open);
    let counts = vote.open.public_result()["id_methods"].take();
    for (level, ballots) in [("two_witnesses", 2), ("photo", 1), ("witness", 2)] {
        let count = json!({ "level": level, "ballots": ballots });
        assert!(counts.as_array().unwrap().contains(&count), "{counts}");
    }

    let [member, supervisor] =
        [PhoneVote::MEMBER, PhoneVote::SUPERVISOR].map(|name| format!("{name}（事先核验）"));
    let expected = [
        json!([[member, supervisor], ["call", "in_person"], "service"]),
        json!([[member, supervisor], ["video", "video"], "service"]),
        json!([[member], ["photo"], "slip"]),
        json!([[supervisor], ["video"], "slip"]),
        json!([[supervisor], ["in_person"], "slip"]),
    ];
    assert_eq!(read_approvals(&vote.open), expected);

    let lines = read_from_record(&server.get(&vote.open.path("record")).bytes, "ballots.jsonl");
    let lines = String::from_utf8(lines).unwrap();
    assert_eq!(lines.matches("two_witnesses").count(), 2);
    assert!(!lines.contains(PhoneVote::MEMBER) && !lines.contains("video"), "{lines}");
}

fn an_sms_code_still_opens_the_ballot_of_an_owner_who_has_registered(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let open = &vote.open;
    vote.register_with_photo(&owner(0)).reject(&vote.member).ok(200);

    let session = open.page(&open.voters[0]).session;
    let sent = server.post(&open.path("cast-sessions/code"), &json!({ "session": session }));
    let proof = json!({
        "session": session,
        "level": "sms",
        "challenge": sent.ok(201)["challenge"],
        "typed": next_code(server, FIRST_OWNERS_PHONE, 0)
    });
    assert_eq!(server.post(&open.path("cast-sessions/confirm"), &proof).ok(200)["level"], "sms");
}

fn a_photo_opens_my_home_only_on_the_phone_that_scanned_the_slip(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let browser = Browser::new(server, &vote.open.poll.community);
    let send = |method: &str, rest: &str, pass: &str| {
        browser.request(method, rest).header("Yepiao-Secret", pass).send()
    };

    let registration = vote.register_with_photo(&owner(0));
    registration.sign_in().problem(403, "check_missing");
    registration.approve(&vote.member).ok(200);
    registration.sign_in().problem(403, "home_needs_slip");
    assert_eq!(registration.read()["enrolment"]["own"]["opens_home"], false);
    send("GET", "home", &registration.key).problem(401, "owner_pass_ended");

    vote.scan(0, &registration).ok(200);
    assert_eq!(registration.read()["enrolment"]["own"]["opens_home"], true);
    let signed_in = registration.sign_in().ok(200);
    let pass = text(&signed_in["pass"]);
    assert_eq!(send("GET", "home", pass).ok(200)["checks"][0]["method"], "photo");
    send("DELETE", "phone", pass).problem(403, "owner_code_needed");

    // Its reviewer knows the code, and may have seen the receipt in a group chat.
    registration.move_to_new_phone().sign_in().problem(403, "home_needs_slip");
}

fn only_a_witness_who_meets_the_owner_gives_a_fresh_pass(server: &Server) {
    let community = ListCommunity::new(server);
    let [member, teller] =
        ["member", "teller"].map(|role| community.chair.add_staff(&community.id, role));
    let browser = Browser::new(server, &community.id);
    let resident = |room: u32| {
        let mut flat = unit(&room.to_string());
        flat["building"] = json!("3");
        json!({ "unit": flat, "name": name_of(room) })
    };
    let start_petition = |pass: &Value| {
        let petition = json!({ "kind": "meeting", "text": "公布账目", "owner": resident(101) });
        let request = server.request("POST", &community.public("petitions"));
        request.header("Yepiao-Secret", text(pass)).json(&petition).send()
    };

    for (room, staff, method) in [(101, &member, "in_person"), (102, &teller, "call")] {
        let registration = Registration::new(server, &community.id, &resident(room), "live");
        let digits = registration.request_check().ok(201);
        registration.confirm_digits(staff, &digits, method).ok(200);

        assert_eq!(browser.collect_check(&digits).ok(200), json!({}), "{method}");
        start_petition(&registration.sign_in().ok(200)["pass"]).problem(403, "owner_code_needed");
    }

    let registration = Registration::new(server, &community.id, &resident(103), "live");
    let sign_in = browser.request_check(&resident(103));
    registration.confirm_digits(&member, &sign_in, "in_person").problem(403, "witness_needed");

    let digits = registration.request_check().ok(201);
    registration.confirm_digits(&teller, &digits, "in_person").ok(200);
    start_petition(&browser.collect_check(&digits).ok(200)["pass"]).ok(201);
}

fn an_existing_check_counts_as_the_first_live_approval(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let poll = &vote.open.poll;
    let pass = Browser::new(server, &poll.community).get_checked(
        poll,
        &poll.appoints("teller"),
        &owner(0),
    );
    let register = |position: usize| {
        let mut form = owner(position);
        form["way"] = json!("no_slip");
        let path = format!("/api/v1/public/communities/{}/claims", poll.community);
        let answer = server.request("POST", &path).header("Yepiao-Secret", &pass).json(&form);
        Registration::of(server, &poll.community, &answer.send())
    };

    assert_eq!(register(1).read()["enrolment"]["live_approvals"], 0, "it is not her check");
    let registration = register(0);
    assert_eq!(registration.read()["enrolment"]["live_approvals"], 1);

    registration.approve_live(&vote.member, "video").ok(200);
    vote.open.request_links(&registration).ok(200);
}

stories!(
    each_pair_of_proofs_opens_a_ballot_and_the_full_record_names_it,
    an_sms_code_still_opens_the_ballot_of_an_owner_who_has_registered,
    a_photo_opens_my_home_only_on_the_phone_that_scanned_the_slip,
    only_a_witness_who_meets_the_owner_gives_a_fresh_pass,
    an_existing_check_counts_as_the_first_live_approval,
);
