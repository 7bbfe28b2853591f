//! Tests of remote voting, in which an owner exchanges an SMS slip and a code for their credential.
//! They also cover attackers who have only some of the required secrets.

use yepiao_server::Rates;

use crate::builders::claims::{of, register_staff_phone, submit};
use crate::builders::nominations::codes;
use crate::builders::sms_slips::{
    PHONE, asks, count_stored_secrets, next_serial, obtain_code, release_credential,
    start_released_session,
};
use crate::builders::{
    Voter, advance_to_noon, agenda, find_voter_by_room, last_four, received_messages, roll,
    send_sms_slip,
};
use crate::prelude::*;
use crate::support::assertions::{assert_not_leaked, has_code};

/// Changes the last character, keeping the format valid.
fn with_typo(typed: &str) -> String {
    let last = if typed.ends_with('0') { '1' } else { '0' };
    format!("{}{last}", &typed[..typed.len() - 1])
}

/// Returns an error response without the parts that vary between requests.
fn normalized_error(answer: &Answer) -> (u16, Vec<(String, String)>, Value) {
    let mut problem: Value = serde_json::from_str(&answer.text).unwrap();
    problem["instance"] = Value::Null;
    let fixed = |name: &str| !matches!(name, "date" | "yepiao-request" | "yepiao-test-clock");
    let headers =
        answer.headers.iter().map(|(name, value)| (name.to_ascii_lowercase(), value.clone()));
    (answer.status, headers.filter(|(name, _)| fixed(name)).collect(), problem)
}

/// Creates a roll with two owners who have no ID number, one imported and one registered. Returns
/// the chair, the community and the roll version.
fn roll_without_numbers(server: &Server) -> (Person<'_>, String, String) {
    let (community, chair) = create_community(server);
    let file = format!("{}2,1,201,90.00,业主丙,,13804310008\n", roll(2));
    let import = chair.upload_roll(&community, file.as_bytes());
    let act = |path: &str, etag: &str, body: &Value| {
        let answer = chair.request("POST", path).header("If-Match", etag).json(body).send();
        assert!(matches!(answer.status, 200 | 201), "{}", answer.text);
        answer
    };
    let decided = act(
        &format!("{import}/decisions"),
        "\"1\"",
        &json!({ "line": 4, "action": "confirm", "code": "id_missing" }),
    );
    act(&format!("{import}/take"), &decided.etag(), &json!({}));

    submit(server, &community, &of("2栋1单元301", "业主丁", "13804310009"));
    let claims = format!("/api/v1/communities/{community}/claims");
    let claim =
        format!("{claims}/{}", chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap());
    let looked = chair.request("POST", &format!("{claim}/look")).send();
    let unit = json!({ "use": "residential", "area_centi_m2": 9100, "area_basis": "contract" });
    let body = json!({
        "base": looked.ok(200)["base"],
        "answer": "已登记",
        "becomes": "new_unit",
        "unit": unit
    });
    let version = act(&format!("{claim}/confirm"), &looked.etag(), &body).ok(200)["roll"]
        .as_str()
        .unwrap()
        .to_owned();
    (chair, community, version)
}

fn a_remote_owner_can_vote_with_an_sms_slip(server: &Server) {
    let open = Open::new(server, 4);
    let voter = find_voter_by_room(&open, "1-1-101");
    let chair = advance_to_noon(server, &open.poll.chair);

    let sent = send_sms_slip(&chair, &open.poll.path, voter.number);
    let queued = sent.ok(202);
    assert_eq!((&queued["template"], &queued["recipient"]), (&json!("slip_sent"), &Value::Null));
    let serial = next_serial(server, 0);
    assert!(!sent.text.contains(&serial) && !sent.text.contains(PHONE), "{}", sent.text);

    // The printed slip is now void, and the SMS slip cannot be printed.
    open.begin(voter).problem(410, "slip_void");
    let print = |body: &Value| chair.post(&format!("{}/slips/print", open.poll.path), body);
    print(&json!({ "number": voter.number })).problem(409, "slip_sent");
    chair
        .request("POST", &format!("{}/voters/{}/slip/code", open.poll.path, voter.number))
        .send()
        .problem(409, "slip_sent");
    assert_eq!(print(&json!({})).ok(200)["slips"].as_array().unwrap().len(), 3);

    // The serial is accepted in lower case and with spaces.
    let typed = serial.to_lowercase().replace('-', " ");
    let (challenge, code) = obtain_code(server, &typed);
    let four = last_four(0);
    release_credential(server, &typed, &challenge, &with_typo(&code), &four)
        .problem(422, "code_wrong");
    release_credential(server, &typed, &challenge, &code, &with_typo(&four))
        .problem(422, "last_four_wrong");
    let released = release_credential(server, &typed, &challenge, &code, &four.to_lowercase());
    let body = released.ok(200);
    assert_eq!(
        (&body["poll"], released.header("cache-control")),
        (&json!(open.poll.poll), Some("no-store"))
    );

    let text = |name: &str| body[name].as_str().unwrap().to_owned();
    let remote_voter =
        Voter::with(&format!("#{}.{serial}", text("credential")), voter.number, &open.poll.poll);
    assert_eq!(remote_voter.credential, voter.credential, "the credential stays");

    // No second code is needed, and the ID method is recorded as SMS.
    let page = start_released_session(&open, &remote_voter, &body["release"]);
    let token = open.renew(&remote_voter, &page).ok(200);
    assert_eq!(token["level"], "sms");
    let receipt = open
        .cast(token["access_token"].as_str().unwrap(), &open.ballot(&remote_voter, 0, 1), None)
        .ok(201);
    open.keeps(&open.promise(&receipt));
    assert_eq!(codes(server, PHONE).len(), 1);

    // The code and release token are single-use. Without a valid token, a session needs a new code.
    release_credential(server, &serial, &challenge, &code, &four).problem(410, "code_worthless");
    for release in [body["release"].clone(), json!("nothing of the kind")] {
        let page = start_released_session(&open, &remote_voter, &release);
        open.renew(&remote_voter, &page).problem(403, "not_recognised");
    }

    let audit =
        chair.get(&format!("/api/v1/communities/{}/audit?limit=200", open.poll.community)).text;
    assert!(
        audit.contains("\"slips.sent\"") && audit.contains("\"slips.credential_released\""),
        "{audit}"
    );
    for secret in [
        &serial,
        &serial.replace('-', ""),
        &text("credential"),
        &text("release"),
        &code,
        &challenge,
        PHONE,
    ] {
        assert!(!audit.contains(secret), "{secret}");
    }
}

fn a_printed_slips_serial_gets_the_same_response_as_an_unknown_one(server: &Server) {
    let open = Open::new(server, 4);
    let voter = find_voter_by_room(&open, "1-1-101");
    let unknown_response = normalized_error(&asks(server, "0000-0000"));
    assert_eq!((unknown_response.0, &unknown_response.2["code"]), (403, &json!("slip_not_sent")));
    for serial in [voter.serial.as_str(), "0000-0001", ""] {
        assert_eq!(normalized_error(&asks(server, serial)), unknown_response, "{serial}");
        assert_eq!(
            normalized_error(&release_credential(server, serial, "x", "123456", &last_four(0))),
            unknown_response,
            "{serial}"
        );
    }

    // The response stays the same after the voter is sent an SMS slip.
    let chair = advance_to_noon(server, &open.poll.chair);
    send_sms_slip(&chair, &open.poll.path, voter.number).ok(202);
    let first = next_serial(server, 0);
    assert_eq!(normalized_error(&asks(server, &voter.serial)), unknown_response);
    assert!(codes(server, PHONE).is_empty());

    // An SMS slip is reported as void once it is replaced, whether by SMS or in print.
    send_sms_slip(&chair, &open.poll.path, voter.number).ok(202);
    let second = next_serial(server, 1);
    asks(server, &first).problem(410, "slip_void");
    chair
        .post(
            &format!("{}/voters/{}/slip", open.poll.path, voter.number),
            &json!({ "because": "other" }),
        )
        .ok(204);
    asks(server, &second).problem(410, "slip_void");
    let printed = chair
        .post(&format!("{}/slips/print", open.poll.path), &json!({ "number": voter.number }))
        .ok(200);
    assert_eq!(
        normalized_error(&asks(server, printed["slips"][0]["serial"].as_str().unwrap())),
        unknown_response
    );
    assert!(codes(server, PHONE).is_empty(), "nobody was sent a code");
}

fn an_sms_slip_goes_only_to_the_number_on_the_frozen_roll(server: &Server) {
    let open = Open::new(server, 4);
    let with = find_voter_by_room(&open, "1-1-101");
    let without = find_voter_by_room(&open, "2-1-101");
    register_staff_phone(&open, "1栋1单元101", "业主甲");
    register_staff_phone(&open, "2栋1单元101", "业主乙");
    let chair = advance_to_noon(server, &open.poll.chair);

    send_sms_slip(&chair, &open.poll.path, without.number).problem(409, "slip_needs_phone");
    // The rejected request did not void the printed slip.
    open.begin(without).ok(201);

    send_sms_slip(&chair, &open.poll.path, with.number).ok(202);
    let serial = next_serial(server, 0);
    obtain_code(server, &serial);
    let outbox = server.get("/api/test-outbox").ok(200);
    assert!(
        outbox.as_array().unwrap().iter().all(|message| {
            message["phone"] != "13900009999" || message["template"] == "claim_confirmed"
        }),
        "{outbox}"
    );
    send_sms_slip(&chair, &open.poll.path, 99).problem(404, "not_found");
}

fn an_owner_whose_id_number_is_not_on_the_roll_gets_the_slip_on_paper(server: &Server) {
    let (chair, community, version) = roll_without_numbers(server);
    let items = agenda();
    let open = Open::of(server, Announced::of(server, chair, community, &version, 0, &items, &[]));
    let with = find_voter_by_room(&open, "1-1-101");
    let without = [
        (find_voter_by_room(&open, "2-1-201"), "13804310008"),
        (find_voter_by_room(&open, "2-1-301"), "13804310009"),
    ];
    let chair = advance_to_noon(server, &open.poll.chair);
    let teller = chair.add_staff(&open.poll.community, "teller");
    let appointment = format!("{}/staff/{}/roles/teller", open.poll.path, teller.id);
    chair.request("PUT", &appointment).send().ok(204);

    let [listed, registered] =
        without.map(|(voter, _)| send_sms_slip(&chair, &open.poll.path, voter.number));
    let refused = listed.problem(409, "slip_needs_id_number");
    let title = refused["title"].as_str().unwrap();
    assert!(
        title.contains("没有这位业主的证件号码")
            && title.contains("打印出来寄去")
            && title.contains("纸质选票"),
        "{title}"
    );
    // An ID number would not help this owner, because she chose her phone number herself.
    registered.problem(409, "slip_needs_roll_phone");

    for (voter, phone) in without {
        assert!(received_messages(server, phone, "slip_with_link").is_empty());

        // After the rejected request, the printed slip still works and can be replaced.
        open.begin(voter).ok(201);
        chair
            .post(
                &format!("{}/voters/{}/slip", open.poll.path, voter.number),
                &json!({ "because": "lost" }),
            )
            .ok(204);
        let printed = chair
            .post(&format!("{}/slips/print", open.poll.path), &json!({ "number": voter.number }))
            .ok(200);
        let posted = Voter::with(
            printed["slips"][0]["link"].as_str().unwrap(),
            voter.number,
            &open.poll.poll,
        );
        let token = open.token(&teller, &posted);
        open.cast(&token, &open.ballot(&posted, 0, 1), None).ok(201);
    }

    let audit =
        chair.get(&format!("/api/v1/communities/{}/audit?limit=200", open.poll.community)).text;
    assert!(!audit.contains("\"slips.sent\""), "{audit}");

    // An owner on the same roll who has an ID number can get an SMS slip.
    send_sms_slip(&chair, &open.poll.path, with.number).ok(202);
    next_serial(server, 0);
}

fn guesses_at_the_code_and_id_digits_are_limited(server: &Server) {
    let open = Open::new(server, 4);
    let voter = find_voter_by_room(&open, "1-1-101");
    let chair = advance_to_noon(server, &open.poll.chair);
    send_sms_slip(&chair, &open.poll.path, voter.number).ok(202);
    let serial = next_serial(server, 0);
    let four = last_four(0);
    let (challenge, first) = obtain_code(server, &serial);
    asks(server, &serial).problem(429, "code_too_soon");

    // Someone who knows the serial but not the challenge cannot use up the owner's attempts.
    for _ in 0..6 {
        release_credential(server, &serial, "x", &first, &four).problem(410, "code_worthless");
    }
    for _ in 0..5 {
        release_credential(server, &serial, &challenge, &with_typo(&first), &four)
            .problem(422, "code_wrong");
    }
    release_credential(server, &serial, &challenge, &first, &four).problem(410, "code_worthless");

    // Someone who can also read the codes gets ten guesses a day at the ID number's ending.
    for _ in 0..2 {
        server.wait(61);
        let (challenge, code) = obtain_code(server, &serial);
        for _ in 0..5 {
            release_credential(server, &serial, &challenge, &code, &with_typo(&four))
                .problem(422, "last_four_wrong");
        }
    }
    server.wait(61);
    let (challenge, code) = obtain_code(server, &serial);
    release_credential(server, &serial, &challenge, &code, &four).problem(429, "locked");

    // The lock expires after a day.
    server.wait(25 * 3600);
    let (challenge, code) = obtain_code(server, &serial);
    release_credential(server, &serial, &challenge, &code, &four).ok(200);
}

fn a_credential_release_token_expires_after_ten_minutes_or_when_its_slip_is_replaced(
    server: &Server,
) {
    let open = Open::new(server, 4);
    let voter = find_voter_by_room(&open, "1-1-101");
    let chair = advance_to_noon(server, &open.poll.chair);
    let released = |before: usize| {
        // The phone gets one code a minute.
        server.wait(63);
        send_sms_slip(&server.sign_in(&chair.login, PASSWORD), &open.poll.path, voter.number)
            .ok(202);
        let serial = next_serial(server, before);
        let (challenge, code) = obtain_code(server, &serial);
        let body = release_credential(
            server,
            &serial,
            &challenge,
            &code,
            &format!("\u{202d}{}", last_four(0)),
        )
        .ok(200);
        let link = format!("#{}.{serial}", body["credential"].as_str().unwrap());
        (Voter::with(&link, voter.number, &open.poll.poll), body["release"].clone())
    };

    let (remote_voter, release) = released(0);
    server.wait(601);
    let page = start_released_session(&open, &remote_voter, &release);
    open.renew(&remote_voter, &page).problem(403, "not_recognised");

    // A release token is only valid for the slip it was issued for.
    let (_, release) = released(1);
    let (next, _) = released(2);
    let page = start_released_session(&open, &next, &release);
    open.renew(&next, &page).problem(403, "not_recognised");
    open.begin(&remote_voter).problem(410, "slip_void");
}

fn credentials_are_not_released_before_opening_or_after_cancellation(server: &Server) {
    let items = agenda();
    let mut poll = Announced::asking(server, &roll(2), &items);
    send_sms_slip(&poll.chair, &poll.path, 1).problem(409, "voters_not_frozen");

    poll.create_voters("业主同意由系统制作");
    poll.chair = advance_to_noon(server, &poll.chair);
    send_sms_slip(&poll.chair, &poll.path, 1).ok(202);
    let serial = next_serial(server, 0);
    asks(server, &serial).problem(409, "not_open_yet");
    assert_eq!(count_stored_secrets(server), 2);

    poll.step("cancel", &json!({ "reason": "重新准备" }));
    assert_eq!(count_stored_secrets(server), 0, "as when the poll is final");
    asks(server, &serial).problem(409, "poll_cancelled");
    release_credential(server, &serial, "x", "123456", &last_four(0))
        .problem(409, "poll_cancelled");
    send_sms_slip(&poll.chair, &poll.path, 1).problem(409, "wrong_state");
    assert!(codes(server, PHONE).is_empty());
}

fn an_sms_slip_is_rejected_after_voting_ends(server: &Server) {
    let mut open = Open::new(server, 4);
    let number = find_voter_by_room(&open, "1-1-101").number;
    let chair = advance_to_noon(server, &open.poll.chair);
    send_sms_slip(&chair, &open.poll.path, number).ok(202);
    let serial = next_serial(server, 0);
    let (challenge, code) = obtain_code(server, &serial);

    open.poll.wait(server, 11 * 24 * 3600);
    open.poll.comes_to("closed");
    asks(server, &serial).problem(409, "voting_ended");
    release_credential(server, &serial, &challenge, &code, &last_four(0))
        .problem(409, "voting_ended");
    send_sms_slip(&open.poll.chair, &open.poll.path, number).problem(409, "wrong_state");
}

fn sms_slips_are_unavailable_with_an_external_credential_authority(server: &Server) {
    let items = agenda();
    let poll = Announced::asking(server, &roll(2), &items);
    poll.chair.post(&format!("{}/voters", poll.path), &json!({ "made_by": "authority" })).ok(201);
    let refused = send_sms_slip(&poll.chair, &poll.path, 1).problem(409, "sent_by_authority");
    assert!(refused["title"].as_str().unwrap().contains("资格码制作方"), "{refused}");
}

stories!(
    a_remote_owner_can_vote_with_an_sms_slip,
    a_printed_slips_serial_gets_the_same_response_as_an_unknown_one,
    an_sms_slip_goes_only_to_the_number_on_the_frozen_roll,
    an_owner_whose_id_number_is_not_on_the_roll_gets_the_slip_on_paper,
    guesses_at_the_code_and_id_digits_are_limited,
    a_credential_release_token_expires_after_ten_minutes_or_when_its_slip_is_replaced,
    credentials_are_not_released_before_opening_or_after_cancellation,
    an_sms_slip_is_rejected_after_voting_ends,
    sms_slips_are_unavailable_with_an_external_credential_authority
);

#[test]
fn guessing_serials_is_rate_limited_by_ip_address() {
    let server = Server::with(None, Rates { address: 100_000, attempts: 5, account: 1000 });
    for _ in 0..3 {
        asks(&server, "0000-0000").problem(403, "slip_not_sent");
    }
    for _ in 0..2 {
        release_credential(&server, "0000-0000", "x", "123456", "123X")
            .problem(403, "slip_not_sent");
    }
    asks(&server, "0000-0000").problem(429, "too_many_requests");
    release_credential(&server, "0000-0000", "x", "123456", "123X")
        .problem(429, "too_many_requests");
}

#[test]
fn no_sms_slip_data_leaks_into_logs_metrics_urls_or_the_database() {
    let server = Server::spawn(None);
    let open = Open::new(&server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let chair = advance_to_noon(&server, &open.poll.chair);
    send_sms_slip(&chair, &open.poll.path, voter.number).ok(202);
    let serial = next_serial(&server, 0);
    let (challenge, code) = obtain_code(&server, &serial);

    let mut answers =
        vec![release_credential(&server, &serial, &challenge, &with_typo(&code), &last_four(0))];
    answers.push(release_credential(&server, &serial, &challenge, &code, "00000"));
    let malformed = json!({
        "serial": [serial],
        "challenge": challenge,
        "code": code,
        "last_four": { "is": last_four(0) }
    });
    answers.push(server.post("/api/v1/public/sent-slips/release", &malformed));
    assert!(answers.iter().all(|answer| answer.status >= 400));

    let body = release_credential(&server, &serial, &challenge, &code, &last_four(0)).ok(200);
    let text = |name: &str| body[name].as_str().unwrap().to_owned();
    let remote_voter =
        Voter::with(&format!("#{}.{serial}", text("credential")), voter.number, &open.poll.poll);
    start_released_session(&open, &remote_voter, &body["release"]);
    answers.push(server.get("/metrics"));
    answers.push(chair.get(&format!("/api/v1/communities/{}/messages", open.poll.community)));

    let plain = serial.replace('-', "");
    let credential = text("credential");
    let release = text("release");
    let secrets = [
        ("serial", serial.as_str()),
        ("serial", plain.as_str()),
        ("credential", credential.as_str()),
        ("release", release.as_str()),
        ("challenge", challenge.as_str()),
        ("phone", PHONE),
    ];

    for answer in &answers {
        assert_not_leaked("an answer", &answer.text, &secrets);
    }
    for path in server.asked() {
        assert_not_leaked("an address", &path, &secrets);
        assert!(!has_code(&path, &code), "an address holds the code");
    }
    assert_not_leaked("the database", &server.raw_database().unwrap(), &secrets);
    let log = server.stop_and_read_log();
    assert!(log.contains("\"answered\""), "requests are logged: {log}");
    assert_not_leaked("the log", &log, &secrets);
    assert!(!log.contains("fault"), "{log}");
}
