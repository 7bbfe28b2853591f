//! An owner is checked once in person, and then signs in and votes without a code.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use crate::builders::counting::read_from_record;
use crate::builders::identity_checks::{FIRST_OWNERS_PHONE, announce, owner, write_roll};
use crate::builders::nominations::{form, unit};
use crate::builders::notices::begun;
use crate::builders::rolls::number;
use crate::builders::{Browser, leak};
use crate::prelude::*;
use crate::support::database::alter;
use crate::support::queries;

fn open_home(phone: &Browser<'_>, pass: &str) -> Answer {
    phone.request("GET", "home").header("Yepiao-Secret", pass).send()
}

fn read_ended_check(phone: &Browser<'_>) -> Value {
    phone.request("GET", "resume").send().ok(200)["ended"][0]["check"].clone()
}

fn checks_path(poll: &Announced<'_>) -> String {
    format!("/api/v1/communities/{}/identity-checks", poll.community)
}

fn read_public_id_check_count(server: &Server, poll: &Announced<'_>) -> Value {
    server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200)["identity_checks"].clone()
}

fn notice_mentions_checks(poll: &Announced<'_>) -> bool {
    let (_, draft) = begun(&poll.chair, &poll.path, &json!({ "kind": "meeting" }));
    draft["parts"].to_string().contains("事先当面核验")
}

fn an_owner_without_a_phone_number_can_vote_unaided_after_one_id_check(server: &Server) {
    let poll = announce(server, 3);
    let teller = poll.appoints("teller");
    let phone = Browser::new(server, &poll.community);
    assert!(notice_mentions_checks(&poll));

    let request = phone.request_check(&owner(1));
    assert_eq!(poll.handle_check(&teller, "look", &request).ok(200), owner(1));
    assert_eq!(phone.collect_check(&request).ok(200), json!({}));
    poll.handle_check(&teller, "confirm", &request).ok(200);
    poll.handle_check(&teller, "confirm", &request).problem(410, "check_request_ended");
    phone
        .collect_check(&json!({ "secret": request["serial"] }))
        .problem(410, "check_request_ended");
    phone.collect_check(&request).ok(200);
    assert_eq!(read_public_id_check_count(server, &poll), 1);

    let mut open = Open::of(server, poll);
    let pass = phone.resume();
    let home = open_home(&phone, &pass).ok(200);
    let witness = home["checks"][0]["witness"].as_str().unwrap();
    let removal = phone.request("DELETE", "phone").header("Yepiao-Secret", &pass);
    removal.send().problem(403, "owner_code_needed");
    open.use_check(&open.page(&open.voters[2]), &[&pass]).problem(403, "check_missing");

    let voter = &open.voters[1];
    let token = open.use_check(&open.page(voter), &["forged", &pass]).ok(200);
    assert_eq!(token["level"], "witness");
    open.cast(token["access_token"].as_str().unwrap(), &open.ballot(voter, 0, 1), None).ok(201);

    open.count_and_publish();
    let lines = read_from_record(&server.get(&open.path("record")).bytes, "ballots.jsonl");
    assert!(!String::from_utf8(lines).unwrap().contains("attested_by"));

    let approvals = read_from_record(&open.download_full_record(), "exact/approvals.jws");
    let payload = approvals.split(|byte| *byte == b'.').nth(1).unwrap();
    let annex = String::from_utf8(URL_SAFE_NO_PAD.decode(payload).unwrap()).unwrap();
    assert!(annex.contains(&format!("{witness}（事先核验）")), "{annex}");
}

fn an_id_check_is_invalidated_by_a_sale_a_revocation_or_a_newer_check(server: &Server) {
    let open = Open::of(server, announce(server, 6));
    let poll = &open.poll;
    let [teller, colleague] = [(); 2].map(|()| poll.appoints("teller"));
    let phones = [(); 6].map(|()| Browser::new(server, &poll.community));
    let passes: Vec<String> =
        (0..5).map(|index| phones[index].get_checked(poll, &teller, &owner(index))).collect();
    let assert_ended = |index: usize, state: &str| {
        assert_eq!(read_ended_check(&phones[index])["state"], state);
        open_home(&phones[index], &passes[index]).problem(401, "owner_pass_ended");
        let page = open.page(&open.voters[index]);
        open.use_check(&page, &[&passes[index]]).problem(403, "check_missing");
    };

    let newer_pass = phones[5].get_checked(poll, &colleague, &owner(0));
    assert_ended(0, "replaced");
    let listed = open_home(&phones[5], &newer_pass).ok(200)["checks"].clone();
    assert_eq!(read_ended_check(&phones[0])["ended_by"], listed[0]["witness"]);
    assert_eq!(listed[1]["state"], "replaced");

    let sold = write_roll(6)
        .replace(owner(1)["name"].as_str().unwrap(), "赵买家")
        .replace(&number(1), &number(99));
    poll.chair.import_roll(&poll.community, sold.as_bytes());
    assert_ended(1, "roll_changed");

    let voter = &open.voters[2];
    let token = open.use_check(&open.page(voter), &[&passes[2]]).ok(200);
    let found = poll.chair.get(&format!("{}?q=1-1-103", checks_path(poll))).ok(200);
    let check = &found["items"][0]["check"]["id"];
    let revoke = format!("{}/revoke", checks_path(poll));
    assert_eq!(poll.chair.post(&revoke, &json!({ "check": check })).ok(200)["count"], 1);
    assert_ended(2, "revoked");
    open.cast(token["access_token"].as_str().unwrap(), &open.ballot(voter, 0, 1), None)
        .problem(401, "cast_session_ended");
    open_home(&phones[3], &passes[3]).ok(200);

    poll.chair.post(&revoke, &json!({ "check": check, "all_by_witness": true })).ok(200);
    assert_ended(3, "revoked");
    assert_ended(4, "revoked");
    open.use_check(&open.page(&open.voters[0]), &[&newer_pass]).ok(200);
    assert_eq!(read_public_id_check_count(server, poll), 6);
}

fn an_id_check_allows_voting_only_for_its_owner_and_if_the_poll_offers_checks(server: &Server) {
    let open = Open::of(server, announce(server, 3));
    let poll = &open.poll;
    let teller = poll.appoints("teller");
    let phone = Browser::new(server, &poll.community);
    let first = owner(0);
    let sign_in =
        || phone.sign_in(&first["unit"], first["name"].as_str().unwrap(), FIRST_OWNERS_PHONE);
    let try_pass =
        |index: usize, pass: &str| open.use_check(&open.page(&open.voters[index]), &[pass]);

    try_pass(0, &sign_in()).problem(403, "check_missing");
    try_pass(0, &phone.resume()).problem(403, "check_missing");

    // The check survives a later sign-in by code, but not signing out of all devices.
    let checked_pass = phone.get_checked(poll, &teller, &first);
    let code_pass = sign_in();
    try_pass(0, &phone.resume()).ok(200);
    let leave = phone.request("POST", "leave").header("Yepiao-Secret", &code_pass);
    leave.json(&json!({ "everywhere": true })).send().ok(204);
    try_pass(0, &checked_pass).problem(403, "check_missing");

    // The chair puts their own name beside an owner's ID number, and shows their own ID card.
    let edited = write_roll(3).replace(owner(1)["name"].as_str().unwrap(), "李组长");
    poll.chair.import_roll(&poll.community, edited.as_bytes());
    let impostor = json!({ "unit": owner(1)["unit"], "name": "李组长" });
    try_pass(1, &phone.get_checked(poll, &teller, &impostor)).problem(409, "owner_change_pending");

    let pass = phone.get_checked(poll, &teller, &owner(2));
    try_pass(2, &pass).ok(200);
    let teller_id = &teller.id;
    alter(
        server,
        &format!("UPDATE memberships SET property_staff = TRUE WHERE account_id = '{teller_id}'"),
    );
    try_pass(2, &pass).problem(403, "check_witness_barred");

    // This is how the migration marks a poll that an earlier release announced.
    alter(server, "INSERT INTO polls_without_checks SELECT id FROM polls");
    try_pass(2, &pass).problem(409, "checks_not_offered");
    assert_eq!(read_public_id_check_count(server, poll), Value::Null);
}

fn id_check_requests_reveal_nothing_and_a_flood_does_not_block_owners(server: &Server) {
    let poll = announce(server, 2);
    let teller = poll.appoints("teller");
    let [phone, stranger] = [(); 2].map(|()| Browser::new(server, &poll.community));
    let wrong_name = json!({ "unit": owner(1)["unit"], "name": "赵路人" });

    let observe = |person: &Value| {
        let request = stranger.request_check(person);
        let lengths = ["serial", "secret"].map(|field| request[field].as_str().unwrap().len());
        (request.as_object().unwrap().len(), lengths, stranger.collect_check(&request).ok(200))
    };
    assert_eq!(observe(&owner(1)), observe(&wrong_name));
    assert_eq!(observe(&owner(1)), observe(&owner(50)));
    poll.handle_check(&teller, "confirm", &stranger.request_check(&wrong_name))
        .problem(409, "check_not_on_roll");

    let earlier = phone.request_check(&owner(1));
    let flood: Vec<Value> = (0..100).map(|_| stranger.request_check(&owner(1))).collect();
    poll.handle_check(&teller, "confirm", &earlier).ok(200);
    assert!(phone.collect_check(&earlier).ok(200)["owner"].is_string());
    open_home(&phone, &phone.get_checked(&poll, &teller, &owner(1))).ok(200);
    assert_eq!(stranger.collect_check(&flood[0]).ok(200), json!({}));

    poll.handle_check(&poll.appoints("canvasser"), "look", &flood[0])
        .problem(403, "other_building");
    poll.handle_check(&teller, "decline", &flood[0]).ok(200);
    stranger.collect_check(&flood[0]).problem(410, "check_request_ended");
    server.wait(600);
    stranger.collect_check(&flood[1]).problem(410, "check_request_ended");
}

fn an_id_check_expires_after_180_days_and_is_erased_after_three_years(server: &Server) {
    let mut poll = announce(server, 2);
    let phone = Browser::new(server, &poll.community);
    phone.get_checked(&poll, &poll.appoints("teller"), &owner(1));

    let checked_at = poll.waited;
    server.catch_up(checked_at + 180 * DAY - 1200);
    let pass = phone.resume();
    open_home(&phone, &pass).ok(200);
    poll.wait(server, 1200);
    open_home(&phone, &pass).problem(401, "owner_pass_ended");
    let path = checks_path(&poll);
    assert_eq!(poll.chair.get(&path).ok(200)["items"][0]["check"]["state"], "expired");

    server.catch_up(checked_at + 3 * 366 * DAY);
    poll.wait(server, DAY);
    wait_for("the check to be erased", || poll.chair.get(&path).ok(200)["items"] == json!([]));
}

fn a_verified_owner_without_a_phone_number_can_report_issues_and_read_old_records(server: &Server) {
    let mut open = Open::of(server, announce(server, 2));
    let phone = Browser::new(server, &open.poll.community);
    let pass = phone.get_checked(&open.poll, &open.poll.appoints("teller"), &owner(1));

    let issues = format!("/api/v1/public/communities/{}/issues", open.poll.community);
    server.request("POST", &issues).header("Yepiao-Secret", &pass).json(&leak()).send().ok(201);
    assert_eq!(open_home(&phone, &pass).ok(200)["issues"].as_array().unwrap().len(), 1);

    open.poll.step("cancel", &json!({ "reason": "重新表决" }));
    open.poll.wait(server, 31 * DAY);
    let record = open.path("record");
    server.get(&record).problem(410, "record_not_public");
    let download = server.request("GET", &record).header("Yepiao-Secret", &phone.resume());
    assert_eq!(download.send().status, 200);
}

fn an_id_check_is_not_valid_for_voting_if_the_staff_witness_becomes_a_candidate(server: &Server) {
    let election = Election::nominating(server);
    let poll = Announced {
        chair: server.sign_in(&election.chair.login, PASSWORD),
        community: election.community.clone(),
        poll: election.poll.clone(),
        path: election.path(),
        waited: 0,
    };
    let account = json!({
        "secret": poll.chair.invite(&poll.community, "teller"),
        "login": "zhang-san",
        "name": "张三",
        "phone": "13900000001",
        "password": PASSWORD
    });
    server.post("/api/v1/invitations/accept", &account).ok(201);
    let future_candidate = server.sign_in("zhang-san", PASSWORD);
    poll.office("PUT", &future_candidate, "teller").ok(204);
    let colleague = poll.appoints("teller");

    // Both witnesses step down after a check, but only one of them stands for election.
    let checks = [(&future_candidate, "106", "赵六"), (&colleague, "107", "孙七")];
    let [barred, valid] = checks.map(|(witness, room, name)| {
        let phone = Browser::new(server, &poll.community);
        phone.get_checked(&poll, witness, &json!({ "unit": unit(room), "name": name }));

        poll.office("DELETE", witness, "teller").ok(204);
        let role =
            format!("/api/v1/communities/{}/staff/{}/roles/teller", poll.community, witness.id);
        poll.chair.request("DELETE", &role).header("If-Match", "\"1\"").send().ok(204);
        phone
    });
    for room in ["101", "102", "103", "104", "105"] {
        election.accept(&election.nominate(room, &form()));
    }
    election.publish().ok(200);
    election.announce().ok(200);

    let open = Open::of(server, poll);
    open.use_check(&open.page(&open.voters[5]), &[&barred.resume()])
        .problem(403, "check_witness_barred");
    open.use_check(&open.page(&open.voters[6]), &[&valid.resume()]).ok(200);
}

fn filtering_the_list_of_checks_needs_no_query_for_each_check(server: &Server) {
    const FLATS: usize = 30;
    let open = Open::of(server, announce(server, FLATS));
    let poll = &open.poll;
    let teller = poll.appoints("teller");
    let check = |index: usize| {
        let request = Browser::new(server, &poll.community).request_check(&owner(index));
        poll.handle_check(&teller, "confirm", &request).ok(200);
    };
    check(0);
    check(1);

    // The witness then delivers one slip, which bars her for that flat only.
    let delivery = json!({ "serial": open.voters[1].serial, "how": "in_person", "by": teller.id });
    poll.chair.post(&format!("{}/slips/deliveries", poll.path), &delivery).ok(201);
    let list_hindered = || {
        let page = poll.chair.get(&format!("{}?state=hindered", checks_path(poll))).ok(200);
        assert_eq!(page["items"].as_array().unwrap().len(), 1);
        assert_eq!(page["items"][0]["unit"], owner(1)["unit"]);
    };

    let ids: [&str; 4] = [&poll.community, &poll.poll, &poll.chair.id, &teller.id];
    let with_two = queries::count(&ids, list_hindered);
    (2..FLATS).for_each(check);
    let with_all = queries::count(&ids, list_hindered);
    assert!(with_two > 0 && with_all < with_two + FLATS / 2, "{with_two} and {with_all} queries");
}

stories!(
    filtering_the_list_of_checks_needs_no_query_for_each_check,
    an_id_check_is_not_valid_for_voting_if_the_staff_witness_becomes_a_candidate,
    a_verified_owner_without_a_phone_number_can_report_issues_and_read_old_records,
    an_owner_without_a_phone_number_can_vote_unaided_after_one_id_check,
    an_id_check_is_invalidated_by_a_sale_a_revocation_or_a_newer_check,
    an_id_check_allows_voting_only_for_its_owner_and_if_the_poll_offers_checks,
    id_check_requests_reveal_nothing_and_a_flood_does_not_block_owners,
    an_id_check_expires_after_180_days_and_is_erased_after_three_years
);
