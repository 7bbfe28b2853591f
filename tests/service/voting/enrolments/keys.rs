//! A receipt only shows the status. With the handwritten code, it moves the key to another phone.

use crate::builders::enrolments::{PhoneVote, Registration};
use crate::builders::identity_checks::owner;
use crate::builders::{Browser, claims};
use crate::prelude::*;
use crate::support::values::text;

fn make_wrong_code(registration: &Registration<'_>) -> String {
    format!("{:06}", (registration.code.parse::<u32>().unwrap() + 1) % 1_000_000)
}

fn a_receipt_shows_the_status_and_changes_nothing(server: &Server) {
    let (community, chair) = create_community(server);
    let registration = Registration::with_photo(server, &community, &owner(0));
    let proof = registration.add_proof().created();
    let receipt = registration.with_secret(&registration.receipt);

    let status = receipt.read();
    assert_eq!(status["enrolment"]["stage"], "in_review");
    assert_eq!((&status["files"], status["enrolment"].get("own")), (&json!([]), None));
    assert!(!status.to_string().contains(text(&owner(0)["name"])), "{status}");

    for refused in [
        receipt.send_photo(),
        receipt.add_proof(),
        receipt.request("DELETE", &format!("/files/{proof}")).send(),
        receipt.change_way("live"),
        receipt.withdraw(),
    ] {
        refused.problem(403, "registration_key_needed");
    }
    receipt.request_check().problem(404, "claim_unknown");
    receipt.sign_in().problem(404, "claim_unknown");

    let own = registration.read();
    assert_eq!(own["enrolment"]["own"]["code"], registration.code);
    assert_eq!(own["files"][0]["id"], proof);

    // A key works only for its own registration, and only a receipt moves one.
    let other = Registration::new(server, &community, &owner(1), "photo");
    registration.with_secret(&other.key).withdraw().problem(404, "claim_unknown");
    let code = json!({ "code": registration.code });
    registration.request("POST", "/move").json(&code).send().problem(404, "claim_unknown");

    let without_consent = other.request("PUT", "/photo").raw("image/jpeg", b"picture").send();
    without_consent.problem(422, "field_invalid");
    other.approve(&chair).problem(409, "photo_missing");

    // A claim without a way has no code, so its receipt enrols no phone.
    let plain = claims::submit(server, &community, &claims::of("1-1-103", "王丙", "13904310001"));
    assert_eq!(plain.asks(server).ok(200).get("enrolment"), None);
    let request = server.request("POST", &format!("/api/v1/public/claims/{}/move", plain.number));
    request.header("Yepiao-Secret", &plain.secret).json(&code).send().problem(409, "claim_decided");
}

fn a_move_signs_out_the_old_phone_and_five_wrong_codes_lock_it(server: &Server) {
    let vote = PhoneVote::new(server, 2);
    let open = &vote.open;
    let browser = Browser::new(server, &open.poll.community);

    let old_phone = vote.enrol(&owner(0));
    assert_eq!(old_phone.read()["enrolment"]["own"].get("code"), None, "it could move it");
    let token = vote.scan(0, &old_phone).ok(200);
    let signed_in = old_phone.sign_in().ok(200);
    let pass = text(&signed_in["pass"]);

    for _ in 0..4 {
        old_phone.try_move(&make_wrong_code(&old_phone)).problem(403, "move_code_wrong");
    }
    let new_phone = old_phone.move_to_new_phone();

    assert_eq!(old_phone.read_stage(), "moved");
    old_phone.withdraw().problem(410, "registration_moved");
    old_phone.request_check().problem(410, "registration_moved");
    open.use_check(&open.page(&open.voters[0]), &[&old_phone.key, pass])
        .problem(403, "check_missing");
    open.cast(text(&token["access_token"]), &open.ballot(&open.voters[0], 0, 1), None)
        .problem(401, "cast_session_ended");
    let home = browser.request("GET", "home").header("Yepiao-Secret", pass);
    home.send().problem(401, "owner_pass_ended");

    for _ in 0..5 {
        new_phone.try_move(&make_wrong_code(&new_phone)).problem(403, "move_code_wrong");
    }
    new_phone.try_move(&new_phone.code).problem(409, "move_locked");
    assert_eq!(open.vote_by_phone(&open.voters[0], &new_phone), "photo");

    // Approvals from before a move go with a slip, but do not replace it.
    let absent = vote.enrol_without_slip(&owner(1));
    let digits = absent.request_check().ok(201);
    let moved = absent.move_to_new_phone();
    moved.confirm_digits(&vote.member, &digits, "video").problem(410, "check_request_ended");
    open.request_links(&absent).problem(410, "registration_moved");

    for staff in [&vote.member, &vote.supervisor] {
        open.request_links(&moved).problem(403, "second_approval_needed");
        moved.approve_live(staff, "video").ok(200);
    }
    assert_eq!(open.vote_by_phone(&open.fetch_link(&moved), &moved), "two_witnesses");
}

stories!(
    a_receipt_shows_the_status_and_changes_nothing,
    a_move_signs_out_the_old_phone_and_five_wrong_codes_lock_it,
);
