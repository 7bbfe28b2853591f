//! Tests of the conditions for starting a voting session.

use crate::builders::sms_slips::PHONE;
use crate::builders::{Browser, ORIGIN, Page, Voter, find_voter_by_room, with_code};
use crate::prelude::*;
use crate::support::server::secret;

fn begin_session_with(
    open: &Open<'_>,
    voter: &Voter,
    nonce: &str,
    weborigin: &str,
    serial: &str,
) -> Answer {
    let proof = open.proof(voter, nonce, weborigin);
    let body = json!({
        "credential": voter.credential.to_string(),
        "serial": serial,
        "nonce": nonce,
        "proof": proof
    });
    open.server.post(&open.path("cast-sessions"), &body)
}

fn a_session_needs_the_credential_the_serial_and_a_witness(server: &Server) {
    let open = Open::new(server, 4);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let other = &open.voters[1];

    // The proof is rejected for a wrong origin or credential, or an unknown or reused nonce.
    let nonce = open.nonce();
    begin_session_with(&open, voter, &nonce, "https://evil.example.cn", &voter.serial)
        .problem(403, "not_proven");
    begin_session_with(&open, voter, &"0".repeat(64), ORIGIN, &voter.serial)
        .problem(410, "challenge_worthless");
    begin_session_with(&open, voter, "x", ORIGIN, &voter.serial)
        .problem(410, "challenge_worthless");
    begin_session_with(&open, voter, &nonce, ORIGIN, &voter.serial).ok(201);
    begin_session_with(&open, voter, &nonce, ORIGIN, &voter.serial)
        .problem(410, "challenge_worthless");
    let forged = json!({ "credential": other.credential.to_string(), "serial": other.serial, "nonce": open.nonce(),
            "proof": open.proof(voter, &open.nonce(), ORIGIN) });
    server.post(&open.path("cast-sessions"), &forged).problem(403, "not_proven");

    // Another slip's serial and an unknown serial are both rejected.
    begin_session_with(&open, voter, &open.nonce(), ORIGIN, &other.serial)
        .problem(403, "slip_unknown");
    begin_session_with(&open, voter, &open.nonce(), ORIGIN, "ABCDEFGH")
        .problem(403, "slip_unknown");

    // A token requires the second factor, in which a witness enters the voter's pairing code.
    let page = open.page(voter);
    open.renew(voter, &page).problem(403, "not_recognised");
    let wrong = if page.pairing == "0000" { "0001" } else { "0000" };
    open.attest(&teller, voter, wrong).problem(422, "code_wrong");
    open.attest(&open.poll.chair, voter, &page.pairing).problem(403, "forbidden");
    open.attest(&teller, other, &page.pairing).problem(409, "nobody_waits");
    open.attest(&teller, voter, &page.pairing).ok(204);

    // The slip's holder sees whose slip it is, and that no ballot has been cast.
    let begun = open.begin(voter).ok(201);
    assert_eq!(
        (&begun["voter"]["room"], &begun["voter"]["area"]),
        (&json!("101"), &json!(8000)),
        "{begun}"
    );
    assert!(
        begun["voter"]["name"].as_str().unwrap().ends_with("**")
            && begun.get("counts").is_none()
            && begun.get("hindrance").is_none()
    );

    let token = open.renew(voter, &page).ok(200);
    assert_eq!(token["level"], "witness");
    // Another voter's proof cannot renew the token.
    open.renew(other, &page).problem(401, "cast_session_ended");

    let audit = open.poll.read_audit().text;
    assert!(audit.contains("voting.voter_attested") && !audit.contains(&voter.serial));

    // After five wrong pairing codes, even the correct one is rejected.
    let page = open.page(other);
    let wrong = if page.pairing == "0000" { "0001" } else { "0000" };
    for _ in 0..5 {
        open.attest(&teller, other, wrong).problem(422, "code_wrong");
    }
    open.attest(&teller, other, &page.pairing).problem(422, "code_wrong");

    // Voters without a phone number cannot get a code, and the rules do not allow ID digits.
    let statuses = open.voters.iter().map(|voter| open.page(voter)).map(|page| {
        server.post(&open.path("cast-sessions/code"), &json!({ "session": page.session })).status
    });
    assert_eq!(statuses.filter(|status| *status == 409).count(), 2, "two of four have none");
    let digits = json!({ "session": page.session, "level": "digits", "typed": "1234" });
    server.post(&open.path("cast-sessions/confirm"), &digits).problem(409, "level_not_allowed");
}

fn property_company_staff_cannot_confirm_voters(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];

    // The person is flagged as property staff when joining as an auditor, then becomes a teller
    // through an invitation without the flag.
    let invitations = format!("/api/v1/communities/{}/invitations", open.poll.community);
    let link = open
        .poll
        .chair
        .post(&invitations, &json!({ "role": "auditor", "property_staff": true }))
        .ok(201);
    let manager = server.accept_invitation(&secret(link["link"].as_str().unwrap()));
    let link = open.poll.chair.invite(&open.poll.community, "teller");
    manager.post("/api/v1/invitations/join", &json!({ "secret": link })).ok(204);

    let page = open.page(voter);
    open.attest(&manager, voter, &page.pairing).problem(422, "conflict_of_interest");
    open.renew(voter, &page).problem(403, "not_recognised");
    open.attest(&teller, voter, &page.pairing).ok(204);
}

fn voters_cannot_be_confirmed_in_a_cancelled_poll(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let page = open.page(&open.voters[0]);
    open.poll.step("cancel", &json!({ "reason": "名册有误" }));
    open.attest(&teller, &open.voters[0], &page.pairing).problem(409, "poll_cancelled");
    open.poll
        .chair
        .request("GET", &format!("{}/turnout", open.poll.path))
        .send()
        .problem(409, "poll_cancelled");
}

fn a_returning_voter_sees_which_ballot_counts_and_why_they_cannot_vote_again(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let receipt = open.cast(&open.token(&teller, voter), &open.ballot(voter, 0, 1), None).ok(201);

    let again = open.begin(voter).ok(201);
    assert_eq!(again["counts"]["tracker"], receipt["tracker"], "{again}");
    assert_eq!(
        (&again["counts"]["on_paper"], &again["hindrance"]),
        (&json!(false), &json!("voted_already")),
        "{again}"
    );
    assert!(again["counts"]["at"].as_str().unwrap().ends_with('Z'));

    let other = open.begin(&open.voters[1]).ok(201);
    assert!(other.get("counts").is_none() && other.get("hindrance").is_none(), "{other}");
}

fn an_owner_can_object_to_a_ballot_that_they_did_not_cast(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    open.cast(&open.token(&teller, &open.voters[0]), &open.ballot(&open.voters[0], 0, 1), None)
        .ok(201);

    let phone = "13904317788";
    let complaint = "我没有投过票，请核对";
    let denial = json!({
        "about": "ballot",
        "name": "王小明",
        "room": "1-1-101",
        "contact": phone,
        "text": complaint
    });
    let number = server.post(&open.path("objections"), &denial).ok(201)["number"].as_i64().unwrap();

    // Staff and the public can see the objection's category without its text or contact details.
    let objections = format!("{}/objections", open.poll.path);
    let listed = open.poll.chair.get(&objections).ok(200)["items"][0].clone();
    assert_eq!(
        (&listed["about"], &listed["late"], &listed["name"]),
        (&json!("ballot"), &json!(true), &json!("王**")),
        "{listed}"
    );
    let public = server.get(&open.path("objections"));
    assert_eq!(public.ok(200)["items"][0]["about"], "ballot");
    assert!(!public.text.contains(phone) && !public.text.contains(complaint));
    let details =
        open.poll.chair.request("POST", &format!("{objections}/{number}/look")).send().ok(200);
    assert_eq!((&details["contact"], &details["text"]), (&json!(phone), &json!(complaint)));

    // The answer records that one ballot is disputed.
    let answer = json!({ "decision": "rejected", "summary": "某户是否投过", "answer": "本人短信确认后投出，已当面说明",
            "disputed": { "people": 1, "area_centi_m2": 8000 } });
    open.poll.chair.put(&format!("{objections}/{number}/answer"), "\"1\"", &answer).ok(200);
    assert_eq!(
        server.get(&open.path("objections")).ok(200)["items"][0]["answer"]["disputed"]["people"],
        1
    );
}

fn a_replaced_slip_is_reported_as_replaced(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let token = open.token(&teller, voter);

    let lost = format!("{}/voters/{}/slip", open.poll.path, voter.number);
    open.poll.chair.post(&lost, &json!({ "because": "lost" })).ok(204);
    open.begin(voter).problem(410, "slip_void");
    // A token issued before the replacement is also rejected.
    open.cast(&token, &open.ballot(voter, 0, 1), None).problem(410, "slip_void");

    // The new slip works.
    let again = open
        .poll
        .chair
        .post(&format!("{}/slips/print", open.poll.path), &json!({ "number": voter.number }))
        .ok(200);
    begin_session_with(
        &open,
        voter,
        &open.nonce(),
        ORIGIN,
        again["slips"][0]["serial"].as_str().unwrap(),
    )
    .ok(201);

    // The old serial reveals nothing without the matching credential.
    begin_session_with(&open, &open.voters[1], &open.nonce(), ORIGIN, &voter.serial)
        .problem(403, "slip_unknown");
}

fn a_voided_slip_blocks_voting_until_it_is_replaced(server: &Server) {
    let open = Open::new(server, 2);
    let teller = open.poll.appoints("teller");
    let voter = &open.voters[0];
    let token = open.token(&teller, voter);
    let slip_path = |rest: &str| format!("{}/voters/{}/slip{rest}", open.poll.path, voter.number);
    let code = open.poll.chair.request("POST", &slip_path("/code")).send();
    assert_eq!(
        (code.status, code.header("content-type"), code.header("cache-control")),
        (200, Some("image/png"), Some("no-store"))
    );
    assert_eq!(&code.bytes[..8], b"\x89PNG\r\n\x1a\n");

    let void = || open.poll.chair.post(&slip_path("/void"), &json!({ "because": "misdelivered" }));
    void().ok(204);
    void().problem(410, "slip_void");
    open.begin(voter).problem(410, "slip_void");
    open.cast(&token, &open.ballot(voter, 0, 1), None).problem(410, "slip_void");

    // The void slip can no longer be printed, but the others can.
    let print =
        |body: &Value| open.poll.chair.post(&format!("{}/slips/print", open.poll.path), body);
    print(&json!({ "number": voter.number })).problem(409, "no_slips");
    open.poll.chair.request("POST", &slip_path("/code")).send().problem(409, "no_slips");
    assert_eq!(print(&json!({})).ok(200)["slips"].as_array().unwrap().len(), 1);

    open.poll.chair.post(&slip_path(""), &json!({ "because": "other" })).ok(204);
    let again = print(&json!({ "number": voter.number })).ok(200);
    begin_session_with(
        &open,
        voter,
        &open.nonce(),
        ORIGIN,
        again["slips"][0]["serial"].as_str().unwrap(),
    )
    .ok(201);

    let audit = open.poll.read_audit().text;
    assert!(audit.contains("slips.voided"));
}

/// The owner who has [`PHONE`].
fn owner_identity() -> Value {
    json!({ "unit": { "building": "1", "stair": "1", "room": "101" }, "name": "业主甲" })
}

fn an_owner_token_is_neither_a_voting_session_nor_a_second_factor(server: &Server) {
    let open = Open::new(server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let owner = owner_identity();
    let browser = Browser::new(server, &open.poll.community);
    let page = open.page(voter);
    let confirm = |pass: &str, challenge: &Value, typed: &Value| {
        let body = json!({
            "session": page.session,
            "level": "sms",
            "challenge": challenge,
            "typed": typed
        });
        let request = server
            .request("POST", &open.path("cast-sessions/confirm"))
            .header("Yepiao-Secret", pass);
        // Another site's cookie must not hide the owner's check.
        let cookies = format!("city=长春; {}", browser.cookie.borrow());
        request.header("Cookie", &cookies).json(&body).send()
    };

    for pass in [browser.sign_in(&owner["unit"], "业主甲", PHONE), browser.resume()] {
        server
            .post(&open.path("cast-sessions/code"), &json!({ "session": pass }))
            .problem(401, "cast_session_ended");
        open.renew(voter, &Page { session: pass.clone(), pairing: String::new() })
            .problem(401, "cast_session_ended");
        open.cast(&pass, &open.ballot(voter, 0, 1), None).problem(401, "cast_session_ended");
        confirm(&pass, &json!(""), &json!(pass)).problem(410, "code_worthless");
    }

    // A sign-in code is not a second factor either, although it goes to the same phone.
    let code_path = format!("/api/v1/public/communities/{}/owner/code", open.poll.community);
    let proof = with_code(server, &code_path, &owner, PHONE, json!({}));
    for challenge in [&proof["challenge"], &json!("")] {
        confirm("none", challenge, &proof["code"]).problem(410, "code_worthless");
    }
    open.renew(voter, &page).problem(403, "not_recognised");
}

fn an_objection_to_a_ballot_can_be_supplemented_but_not_withdrawn(server: &Server) {
    let open = Open::new(server, 2);
    let pass = Browser::new(server, &open.poll.community).sign_in(
        &owner_identity()["unit"],
        "业主甲",
        PHONE,
    );
    let post = |rest: &str, body: &Value| {
        server.request("POST", &open.path(rest)).header("Yepiao-Secret", &pass).json(body).send()
    };
    let [denial, other] = ["ballot", "notice"].map(|about| {
        let raised = post("objections", &json!({ "about": about, "text": "我没投过" })).ok(201);
        format!("objections/{}/additions", raised["number"])
    });

    let withdrawal = json!({ "withdraws": true });
    post(&denial, &withdrawal).problem(409, "objection_stands");
    post(&denial, &json!({ "text": "家里人也没投过" })).ok(204);
    post(&other, &withdrawal).ok(204);

    let waiting =
        open.poll.chair.get(&format!("{}/objections?answered=false", open.poll.path)).ok(200);
    assert_eq!(
        (waiting["items"].as_array().unwrap().len(), &waiting["items"][0]["about"]),
        (1, &json!("ballot"))
    );
}

stories!(
    an_owner_token_is_neither_a_voting_session_nor_a_second_factor,
    an_objection_to_a_ballot_can_be_supplemented_but_not_withdrawn,
    a_session_needs_the_credential_the_serial_and_a_witness,
    property_company_staff_cannot_confirm_voters,
    voters_cannot_be_confirmed_in_a_cancelled_poll,
    a_returning_voter_sees_which_ballot_counts_and_why_they_cannot_vote_again,
    an_owner_can_object_to_a_ballot_that_they_did_not_cast,
    a_replaced_slip_is_reported_as_replaced,
    a_voided_slip_blocks_voting_until_it_is_replaced
);
