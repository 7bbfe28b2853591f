//! Tests of identity verification by a real-name service, including impersonation of an owner or of
//! the service.

use crate::builders::nominations::id_number;
use crate::builders::rolls::name;
use crate::builders::{Page, Voter, agenda, find_voter_by_room, last_four};
use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::gateway::GatewayKey;
use crate::support::server::REAL_NAMES;

fn request_referral(open: &Open<'_>, page: &Page) -> Answer {
    open.server.post(&open.path("cast-sessions/official"), &json!({ "session": page.session }))
}

/// Returns the opaque reference that identifies the session in the redirect URL.
#[track_caller]
fn reference(open: &Open<'_>, page: &Page) -> String {
    let referred = request_referral(open, page).ok(201);
    let address = referred["address"].as_str().unwrap();
    assert!(!address.contains(&page.session), "{address}");
    address.strip_prefix("https://id.example.cn/yepiao?reference=").unwrap().to_owned()
}

fn report(server: &Server, key: &GatewayKey, body: &Value) -> Answer {
    server.request("POST", "/api/v1/identity/confirmations").signed(key).json(body).send()
}

/// Reports a verified identity as the real-name service.
fn report_identity(open: &Open<'_>, reference: &str, name: &str, last_four: &str) -> Answer {
    let body = json!({ "reference": reference, "name": name, "last_four": last_four });
    report(open.server, &GatewayKey::demo_identity(), &body)
}

fn id_methods(open: &Open<'_>, voter: &Voter) -> Value {
    open.begin(voter).ok(201)["levels"].clone()
}

/// Announces a poll whose roll has two rows accepted despite warnings: a company listed with its
/// representative's ID number, and an owner with no ID number.
fn announce_with_irregular_roll(server: &Server) -> Announced<'_> {
    let (community, chair) = create_community(server);
    let file = format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件类型,证件号码,手机号\n\
        1,1,101,80.00,长春市湖光餐饮有限公司,居民身份证,{},13900000001\n1,1,102,80.00,业主丙,居民身份证,,13900000002\n",
        id_number(1),
    );
    let import = chair.upload_roll(&community, file.as_bytes());
    let mut etag = "\"1\"".to_owned();
    for (line, code) in [(2, "id_check_digit"), (3, "id_missing")] {
        let request =
            chair.request("POST", &format!("{import}/decisions")).header("If-Match", &etag);
        let decided =
            request.json(&json!({ "line": line, "action": "confirm", "code": code })).send();
        decided.ok(201);
        etag = decided.etag();
    }
    let taken = chair
        .request("POST", &format!("{import}/take"))
        .header("If-Match", &etag)
        .json(&json!({}))
        .send();
    let version = taken.ok(201)["version"]["id"].as_str().unwrap().to_owned();
    let items = agenda();
    Announced::of(server, chair, community, &version, 0, &items, &[])
}

fn an_owner_verified_by_a_real_name_service_can_vote(server: &Server) {
    let open = Open::new(server, 4);
    let voter = find_voter_by_room(&open, "1-1-101");
    assert_eq!(id_methods(&open, voter), json!(["sms", "witness", "official"]));
    let page = open.page(voter);
    let first = reference(&open, &page);
    open.renew(voter, &page).problem(403, "not_recognised");

    // Someone else uses the slip. The mismatch is reported to the voting page but not to the
    // real-name service, and a retry needs a new reference.
    let owner_name = format!("业主{}", name(0));
    let four = last_four(0);
    let another = report_identity(&open, &first, &format!("业主{}", name(2)), &last_four(2));
    assert_eq!((another.status, another.text.as_str()), (204, ""));
    open.renew(voter, &page).problem(403, "another_person");
    report_identity(&open, &first, &owner_name, &four).ok(204);
    open.renew(voter, &page).problem(403, "another_person");
    let second = reference(&open, &page);
    assert_ne!(first, second);
    open.renew(voter, &page).problem(403, "not_recognised");
    report_identity(&open, &first, &owner_name, &four).problem(410, "reference_worthless");
    open.renew(voter, &page).problem(403, "not_recognised");

    // The owner matches regardless of spacing and case, but a namesake with other ID digits does
    // not.
    let beside = open.page(voter);
    report_identity(&open, &reference(&open, &beside), &owner_name, &last_four(2)).ok(204);
    open.renew(voter, &beside).problem(403, "another_person");
    report_identity(&open, &second, &format!(" 业　主{} ", name(0)), &four.to_lowercase()).ok(204);
    report_identity(&open, &second, &owner_name, &four).ok(204);
    let renewed = open.renew(voter, &page).ok(200);
    assert_eq!(renewed["level"], "official");
    request_referral(&open, &page).problem(409, "recognised_already");
    open.cast(renewed["access_token"].as_str().unwrap(), &open.ballot(voter, 0, 1), None).ok(201);

    // Each attempt is logged, without personal data.
    let audit = open.poll.read_audit();
    let entries = audit.ok(200)["items"].clone();
    let seen = entries
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "voting.voter_identified");
    let same: Vec<Value> = seen.map(|entry| entry["details"]["same"].clone()).collect();
    assert_eq!(same.iter().filter(|same| **same == json!(true)).count(), 1, "{same:?}");
    assert_eq!(same.len(), 3, "{same:?}");
    for personal in [owner_name.as_str(), &format!("\"{four}\""), &first, &second] {
        assert!(!audit.text.contains(personal), "{personal}");
    }
}

fn only_the_real_name_service_can_report_a_verification(server: &Server) {
    let open = Open::new(server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let page = open.page(voter);
    let given = reference(&open, &page);
    let body = json!({
        "reference": given,
        "name": format!("业主{}", name(0)),
        "last_four": last_four(0)
    });
    let without = server.peer_without_real_names();
    without.wait(open.poll.waited);
    let key = GatewayKey::demo_identity();
    let now = server.now().as_second();
    let bytes = body.to_string();
    let post_signed = |seconds: i64, name: &str, signature: &str| {
        let request = server
            .request("POST", "/api/v1/identity/confirmations")
            .json(&body)
            .header("Yepiao-Key", name);
        request
            .header("Yepiao-Timestamp", &seconds.to_string())
            .header("Yepiao-Signature", signature)
            .send()
    };

    for (what, answer) in [
        ("nothing signed", server.post("/api/v1/identity/confirmations", &body)),
        ("the gateway of messages", report(server, &GatewayKey::demo(), &body)),
        ("another body", post_signed(now, &key.name, &key.says(now, b"{}"))),
        (
            "signed as a report about messages",
            post_signed(now, &key.name, &key.sign("gateway/v1|report", now, bytes.as_bytes())),
        ),
        ("another time", post_signed(now + 1, &key.name, &key.says(now, bytes.as_bytes()))),
        ("too old", post_signed(now - 400, &key.name, &key.says(now - 400, bytes.as_bytes()))),
        ("an instance without such a service", report(&without, &key, &body)),
    ] {
        assert_eq!(answer.status, 401, "{what}");
        answer.problem(401, "bad_signature");
    }
    open.renew(voter, &page).problem(403, "not_recognised");

    report_identity(&open, "nobody was given this", "王小明", "123X")
        .problem(410, "reference_worthless");
    for malformed in [
        json!({}),
        json!({ "reference": given, "name": "王小明", "last_four": "123X", "id_number": "" }),
    ] {
        report(server, &key, &malformed).problem(400, "bad_body");
    }

    // A report has no effect if the voter was already confirmed or the session has expired.
    let teller = open.poll.appoints("teller");
    open.attest(&teller, voter, &page.pairing).ok(204);
    report_identity(&open, &given, "王小明", "123X").ok(204);
    assert_eq!(open.renew(voter, &page).ok(200)["level"], "witness");

    let late = open.page(voter);
    let given = reference(&open, &late);
    server.wait(31 * 60);
    report_identity(&open, &given, &format!("业主{}", name(0)), &last_four(0))
        .problem(410, "reference_worthless");
    open.renew(voter, &late).problem(401, "cast_session_ended");
}

fn real_name_verification_is_not_offered_unless_configured(server: &Server) {
    let without = server.peer_without_real_names();
    let mut open = Open::new(server, 2);
    without.wait(open.poll.waited);
    open.server = &without;
    let voter = &open.voters[0];
    assert_eq!(id_methods(&open, voter), json!(["sms", "witness"]));
    request_referral(&open, &open.page(voter)).problem(409, "level_not_allowed");
}

fn real_name_verification_is_not_offered_if_the_rules_exclude_it(server: &Server) {
    let changes = [json!({
        "key": "identity_level",
        "value": ["witness"],
        "basis": "S",
        "source": "业主大会议事规则"
    })];
    let items = agenda();
    let open = Open::ruled(server, 2, &items, &changes);
    let voter = &open.voters[0];
    assert_eq!(id_methods(&open, voter), json!(["witness"]));
    request_referral(&open, &open.page(voter)).problem(409, "level_not_allowed");
}

fn verification_references_are_limited_to_twenty_a_day_and_expire_with_their_slip(server: &Server) {
    let open = Open::new(server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let page = open.page(voter);
    let given: Vec<String> = (0..20).map(|_| reference(&open, &page)).collect();
    request_referral(&open, &open.page(voter)).problem(429, "locked");

    // The limit applies to each voter separately.
    let other = find_voter_by_room(&open, "2-1-101");
    reference(&open, &open.page(other));

    open.poll
        .chair
        .post(
            &format!("{}/voters/{}/slip", open.poll.path, voter.number),
            &json!({ "because": "lost" }),
        )
        .ok(204);
    report_identity(&open, &given[19], &format!("业主{}", name(0)), &last_four(0))
        .problem(410, "reference_worthless");

    server.wait(24 * 3600);
    let chair = server.sign_in(&open.poll.chair.login, PASSWORD);
    let again = chair
        .post(&format!("{}/slips/print", open.poll.path), &json!({ "number": voter.number }))
        .ok(200);
    let voter =
        Voter::with(again["slips"][0]["link"].as_str().unwrap(), voter.number, &open.poll.poll);
    let page = open.page(&voter);
    report_identity(&open, &reference(&open, &page), &format!("业主{}", name(0)), &last_four(0))
        .ok(204);
    assert_eq!(open.renew(&voter, &page).ok(200)["level"], "official");
}

fn companies_need_a_witness_and_either_joint_owner_can_be_verified(server: &Server) {
    let mixed = format!(
        "楼栋,单元,房号,专有面积,权利人姓名,证件类型,证件号码,手机号,建设单位持有\n\
            1,1,101,80.00,长春市湖光餐饮有限公司,统一社会信用代码,91990104MA5HE8CLEC,13900000001,\n\
            1,1,102,80.00,长春市湖光示范房地产开发有限公司,统一社会信用代码,91990104MA5HE8CLD9,13900000002,未售\n\
            1,1,103,80.00,王小明、李四,居民身份证,{}、{},13900000003,\n\
            2,1,101,80.00,买买提·艾力,居民身份证,{},,\n2,1,102,60.00,买买提·艾力,居民身份证,{},,\n",
        id_number(1),
        id_number(2),
        id_number(3),
        id_number(3),
    );
    let items = agenda();
    let open = Open::of(server, Announced::ruled(server, &mixed, &items, &[]));
    let teller = open.poll.appoints("teller");

    for room in ["1-1-101", "1-1-102"] {
        let voter = find_voter_by_room(&open, room);
        assert_eq!(id_methods(&open, voter), json!(["witness"]), "{room}");
        let page = open.page(voter);
        request_referral(&open, &page).problem(409, "witness_only");
        server
            .post(&open.path("cast-sessions/code"), &json!({ "session": page.session }))
            .problem(409, "witness_only");
        let sent = open
            .poll
            .chair
            .request("POST", &format!("{}/voters/{}/slip/send", open.poll.path, voter.number));
        sent.send().problem(409, "witness_only");
        open.attest(&teller, voter, &page.pairing).ok(204);
        assert_eq!(open.renew(voter, &page).ok(200)["level"], "witness", "{room}");
    }

    let couple = find_voter_by_room(&open, "1-1-103");
    for (owner_name, number) in [("王小明", 1), ("李四", 2)] {
        let page = open.page(couple);
        let four = id_number(number).split_off(14);
        report_identity(&open, &reference(&open, &page), owner_name, &four).ok(204);
        assert_eq!(open.renew(couple, &page).ok(200)["level"], "official", "{owner_name}");
    }

    // An owner of two flats is a single voter, and punctuation in names may vary.
    let two = find_voter_by_room(&open, "2-1-101");
    let four = id_number(3).split_off(14);
    let page = open.page(two);
    report_identity(&open, &reference(&open, &page), "买买提．艾力", &four).ok(204);
    assert_eq!(open.renew(two, &page).ok(200)["level"], "official");
}

fn real_name_verification_is_not_offered_to_companies_or_owners_without_an_id_number(
    server: &Server,
) {
    let open = Open::of(server, announce_with_irregular_roll(server));
    // A company is not treated as a person just because its representative's ID is on the roll.
    let company = find_voter_by_room(&open, "1-1-101");
    assert_eq!(id_methods(&open, company), json!(["witness"]));
    request_referral(&open, &open.page(company)).problem(409, "witness_only");

    let unknown = find_voter_by_room(&open, "1-1-102");
    assert_eq!(id_methods(&open, unknown), json!(["sms", "witness"]));
    request_referral(&open, &open.page(unknown)).problem(409, "witness_only");
}

stories!(
    an_owner_verified_by_a_real_name_service_can_vote,
    only_the_real_name_service_can_report_a_verification,
    real_name_verification_is_not_offered_unless_configured,
    real_name_verification_is_not_offered_if_the_rules_exclude_it,
    verification_references_are_limited_to_twenty_a_day_and_expire_with_their_slip,
    companies_need_a_witness_and_either_joint_owner_can_be_verified,
    real_name_verification_is_not_offered_to_companies_or_owners_without_an_id_number
);

#[test]
fn no_identity_data_leaks_into_logs_metrics_urls_or_the_database() {
    let server = Server::spawn_with(None, &["--identity-url", REAL_NAMES]);
    let open = Open::new(&server, 2);
    let voter = find_voter_by_room(&open, "1-1-101");
    let key = GatewayKey::identity_from_file(&server.folder().join("secrets.toml"));
    let page = open.page(voter);
    let owner_name = format!("业主{}", name(0));
    let another = "欧阳无名";
    let confirmation = |reference: &str, name: &str| {
        json!({
            "reference": reference,
            "name": name,
            "last_four": last_four(0)
        })
    };

    let first = reference(&open, &page);
    report(&server, &key, &confirmation(&first, another)).ok(204);
    let mut answers = vec![open.renew(voter, &page)];
    let second = reference(&open, &page);
    answers.push(report(&server, &key, &confirmation(&first, &owner_name)));
    answers.push(report(
        &server,
        &key,
        &json!({ "reference": [second], "name": { "is": owner_name }, "last_four": last_four(0) }),
    ));
    answers
        .push(server.post("/api/v1/identity/confirmations", &confirmation(&second, &owner_name)));
    assert!(answers.iter().all(|answer| answer.status >= 400));
    report(&server, &key, &confirmation(&second, &owner_name)).ok(204);
    open.renew(voter, &page).ok(200);
    answers.push(server.get("/metrics"));

    let secrets = [
        ("reference", first.as_str()),
        ("reference", &second),
        ("session", &page.session),
        ("name", another),
    ];
    for answer in &answers {
        assert_not_leaked("an answer", &answer.text, &secrets);
    }
    for path in server.asked() {
        assert_not_leaked("an address", &path, &secrets);
    }
    assert_not_leaked("the database", &server.raw_database().unwrap(), &secrets);

    let log = server.stop_and_read_log();
    assert!(log.contains("\"answered\""), "requests are logged: {log}");
    assert_not_leaked("the log", &log, &secrets);
    assert_not_leaked("the log", &log, &[("name", &owner_name)]);
    assert!(!log.contains("fault"), "{log}");
}
