//! Checks that personal data and secrets do not leak through errors, logs, metrics or the database.

use crate::builders::nominations::{codes, form};
use crate::builders::{ListCommunity, Raised, claims};
use crate::prelude::*;
use crate::support::assertions::{assert_not_leaked, has_code};
use crate::support::cluster::Database;
use crate::support::pictures::{GPS, photo};
use crate::support::server::secret;

const LOGIN: &str = "liu-mei-of-building-7";
const NAME: &str = "刘美如今住七栋";
const PHONE: &str = "13904317788";
const PASSWORD: &str = "谁也猜不到的密码7788";

#[test]
fn the_leak_check_distinguishes_an_sms_code_from_similar_digits() {
    for text in [r#"{"code":"123456"}"#, "验证码123456，", "?code=123456&", "it is 123456."] {
        assert!(has_code(text, "123456"), "{text}");
    }
    assert!(!has_code("2026-03-02T09:00:07.123456Z 01a123456f", "123456"));
}

fn assert_no_staff_data_leaks(server: Server) {
    let (community, chair) = create_community(&server);

    let invitations = format!("/api/v1/communities/{community}/invitations");
    let link = chair
        .request("POST", &invitations)
        .header("Idempotency-Key", "once")
        .json(&json!({ "role": "member" }))
        .send();
    let link = secret(link.ok(201)["link"].as_str().unwrap());
    let accept = |login: &str, phone: &str| {
        json!({
            "secret": link,
            "login": login,
            "name": NAME,
            "phone": phone,
            "password": PASSWORD
        })
    };

    let mut errors = Vec::new();
    // Provoke errors with fields that have the wrong type, are too long or are unknown.
    for body in [
        json!({
            "secret": link,
            "login": LOGIN,
            "name": NAME,
            "phone": 13904317788_u64,
            "password": PASSWORD
        }),
        json!({ "secret": link, "login": LOGIN, "name": { "name": NAME }, "password": [PASSWORD] }),
        accept(LOGIN, &format!("{PHONE}0")),
        json!({
            "secret": link,
            "login": LOGIN,
            "name": NAME,
            "password": PASSWORD,
            "extra": PHONE
        }),
    ] {
        errors.push(server.post("/api/v1/invitations/accept", &body));
    }

    server.post("/api/v1/invitations/accept", &accept(LOGIN, PHONE)).ok(201);
    errors.push(server.post("/api/v1/invitations/accept", &accept(LOGIN, PHONE)));
    errors.push(server.try_sign_in(LOGIN, &format!("{PASSWORD}x")));
    errors.push(
        server
            .request("POST", "/api/v1/sessions")
            .raw(
                "application/json",
                format!("{{\"login\":\"{LOGIN}\",\"password\":\"{PASSWORD}").as_bytes(),
            )
            .send(),
    );

    let member = server.sign_in(LOGIN, PASSWORD);
    errors.push(member.post(
        &format!("/api/v1/communities/{community}/staff/{}/contact", chair.id),
        &json!({ "purpose": PHONE }),
    ));
    errors.push(server.get(&format!("/api/v1/communities/{community}/staff?cursor={PHONE}")));
    errors.push(server.get(&format!("/{PHONE}")));

    let looked = chair.post(
        &format!("/api/v1/communities/{community}/staff/{}/contact", member.id),
        &json!({ "purpose": "call" }),
    );
    assert_eq!(looked.ok(200)["phone"], PHONE, "the test looks for the right thing");
    let audit = chair.get(&format!("/api/v1/communities/{community}/audit")).text;
    let staff = chair.get(&format!("/api/v1/communities/{community}/staff")).text;
    let metrics = server.get("/metrics").text;
    let refresh = member.cookie.split_once('=').unwrap().1.to_owned();

    let secrets = [
        ("password", PASSWORD),
        ("link", link.as_str()),
        ("access token", member.token.as_str()),
        ("refresh token", refresh.as_str()),
    ];
    let person = [("phone", PHONE), ("name", NAME), ("login", LOGIN)];

    for (at, error) in errors.iter().enumerate() {
        assert!(error.status >= 400, "{at}: {}", error.text);
        assert_not_leaked(&format!("error {at}"), &error.text, &secrets);
        assert_not_leaked(&format!("error {at}"), &error.text, &person);
    }
    assert_not_leaked("the list of staff", &staff, &secrets);
    assert_not_leaked("the list of staff", &staff, &[("phone", PHONE)]);
    for (location, text) in [("the audit log", &audit), ("the figures", &metrics)] {
        assert_not_leaked(location, text, &secrets);
        assert_not_leaked(location, text, &person);
    }

    // Check what a stolen database file would reveal.
    if let Some(text) = server.raw_database() {
        assert_not_leaked("the database", &text, &secrets);
        assert_not_leaked("the database", &text, &[("phone", PHONE)]);
    }

    let log = server.stop_and_read_log();
    assert!(
        log.lines().filter(|line| line.contains("\"answered\"")).count() > 15,
        "requests are logged: {log}"
    );
    assert_not_leaked("the log", &log, &secrets);
    assert_not_leaked("the log", &log, &person);
    assert!(!log.contains("fault"), "{log}");
}

/// Covers people without an account: a claimant, who also raises an issue, and a nominee.
fn assert_no_owner_data_leaks(server: Server) {
    let name = "慕容晓月";
    let phone = "13904319911";
    let note = "我家的门铃坏了";
    let election = Election::nominating(&server);
    let claims = format!("/api/v1/public/communities/{}/claims", election.community);
    let mut claim = claims::of("1-1-108", name, phone);
    claim["note"] = note.into();
    let held = claims::submit(&server, &election.community, &claim);
    held.attaches(&server, "image/jpeg", &photo(60, 40)).ok(201);

    let mut registration = claim.clone();
    registration["way"] = "photo".into();
    let registered = server.post(&claims, &registration).ok(201);
    let key = registered["key"].as_str().unwrap();
    let number = registered["number"].as_str().unwrap();
    let upload =
        server.request("PUT", &format!("/api/v1/public/claims/{number}/photo?consent=true"));
    upload.header("Yepiao-Secret", key).raw("image/jpeg", &photo(60, 40)).send().ok(200);

    let mut errors =
        vec![held.attaches(&server, "image/jpeg", format!("<svg>{note}</svg>").as_bytes())];
    for (field, value) in [
        ("phone", json!(format!("{phone}1"))),
        ("phone", json!(13904319911_u64)),
        (note, json!(phone)),
        ("basis", json!(name)),
    ] {
        let mut spoiled = claim.clone();
        spoiled[field] = value;
        errors.push(server.post(&claims, &spoiled));
    }

    let flat = format!("/api/v1/communities/{}/roll/flats/9/1/101", election.community);
    let put_flat = |name: &str| {
        let body = json!({ "area_centi_m2": 5000, "owners": [{ "name": name, "phone": phone }] });
        election.chair.request("PUT", &flat).json(&body).send()
    };
    put_flat(name).ok(201);
    errors.push(put_flat(&format!("{name} 王芳")));

    let issue = json!({ "name": name, "room": "1-1-108", "contact": phone, "text": note });
    Raised::new(&server, &election.community, &issue).add_photo(&server, 60).ok(204);
    let issues = format!("/api/v1/public/communities/{}/issues", election.community);
    errors.push(server.post(
        &issues,
        &json!({ "name": name, "room": "", "contact": phone, "text": note, "shares": [phone] }),
    ));

    let mut form = form();
    form["occupation"] = note.into();
    // The nominee must not share a name with the test staff, because account names are stored in
    // plain text.
    let nominee = election.nominate("104", &form);
    let code = codes(&server, "13900000004").remove(0);
    let sent = election.request_code("101", "张三").ok(202);
    form["resume"] = format!("{name}\u{202e}").into();
    errors.push(election.try_nominate("101", "张三", &sent["challenge"], &code, &form));
    errors.push(election.try_nominate(
        "101",
        name,
        &sent["challenge"],
        &code,
        &crate::builders::nominations::form(),
    ));
    form["sex"] = phone.into();
    errors.push(nominee.asks(&server, "PUT", "").header("If-Match", "\"1\"").json(&form).send());
    errors.push(
        server
            .request("GET", &nominee.path())
            .header("Yepiao-Secret", &format!("{}x", nominee.secret))
            .send(),
    );

    let community = ListCommunity::new(&server);
    let (pass, answered) = community.sign_survey(name, note);
    drop(community);

    let path = election.path();
    let listed = [
        format!("/api/v1/communities/{}/audit?limit=200", election.community),
        format!("/api/v1/communities/{}/claims", election.community),
        format!("/api/v1/communities/{}/claim-queue", election.community),
        format!("/api/v1/communities/{}/issues", election.community),
        format!("{path}/nominations"),
        path.clone(),
        flat.clone(),
    ];
    let listed = listed.map(|path| election.chair.get(&path).text);
    let open = ["/metrics".to_owned(), format!("/api/v1/public/polls/{}", election.poll)]
        .map(|path| server.get(&path).text);

    let held = held.secret;
    let nominee = nominee.secret;
    let secrets = [
        ("claim's secret", held.as_str()),
        ("registration's key", key),
        ("nominee's secret", nominee.as_str()),
        ("pass", pass.as_str()),
    ];
    let people = [
        ("name", name),
        ("phone", phone),
        ("note", note),
        ("nominee", "欧阳春"),
        ("nominee's phone", "13900000004"),
        ("GPS", GPS),
    ];

    for (at, error) in errors.iter().enumerate() {
        assert!(error.status >= 400, "{at}: {}", error.text);
        assert_not_leaked(&format!("error {at}"), &error.text, &people);
        assert_not_leaked(&format!("error {at}"), &error.text, &secrets[..2]);
    }
    for text in listed.iter().chain(&open).chain(&answered) {
        assert_not_leaked("a list", text, &people);
        assert_not_leaked("a list", text, &secrets[..2]);
    }
    if let Some(text) = server.raw_database() {
        assert_not_leaked("the database", &text, &people);
        assert_not_leaked("the database", &text, &secrets[..2]);
    }

    let log = server.stop_and_read_log();
    assert_not_leaked("the log", &log, &people);
    assert_not_leaked("the log", &log, &secrets);
    assert!(!has_code(&log, &code), "the log holds the code");
    assert!(!log.contains("fault"), "{log}");
}

#[test]
fn a_postal_address_leaks_into_no_log_error_list_or_database() {
    let server = Server::spawn(None);
    let street = "椰林路五号";
    let poll = Announced::new(&server);
    poll.create_voters("业主同意由系统制作");

    let home = poll.find_home(1);
    let unit =
        json!({ "building": home["building"], "stair": home["stair"], "room": home["room"] });
    let ask = |way: &str, address: &str| {
        let request = json!({ "unit": unit, "way": way, "phone": PHONE, "address": address });
        server.post(&format!("/api/v1/public/polls/{}/voter-requests/own", poll.poll), &request)
    };
    let mut answers =
        vec![ask("post", street), ask("proxy", street), ask("post", &street.repeat(50))];

    let id = poll.list_requests(&poll.chair)[0]["id"].take();
    let send = |step: &str| {
        let path = format!("{}/voter-requests/{}/{step}", poll.path, id.as_str().unwrap());
        poll.chair.request("POST", &path).header("Idempotency-Key", step)
    };
    assert!(send("look").send().text.contains(street), "the test looks for the right thing");
    for address in [&street.repeat(2), street] {
        let approval = json!({ "address": address, "method": "video" });
        answers.push(send("approve-address").json(&approval).send());
    }
    assert_eq!(Vec::from_iter(answers.iter().map(|one| one.status)), [201, 422, 422, 422, 204]);

    let lists = ["homes", "homes/summary", "doors/lists", "doors/register"];
    answers.extend(lists.map(|list| poll.chair.get(&format!("{}/{list}", poll.path))));
    answers.extend([poll.read_audit(), server.get("/metrics")]);
    drop(poll);

    let person = [("address", street), ("phone", PHONE)];
    for (at, answer) in answers.iter().enumerate() {
        assert_not_leaked(&format!("answer {at}"), &answer.text, &person);
    }
    assert_not_leaked("the database", &server.raw_database().unwrap(), &person);
    assert_not_leaked("the log", &server.stop_and_read_log(), &person);
}

#[test]
fn no_owner_data_leaks_into_logs_errors_metrics_or_the_database_sqlite() {
    assert_no_owner_data_leaks(Server::spawn(None));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn no_owner_data_leaks_into_logs_errors_or_metrics_postgres() {
    assert_no_owner_data_leaks(Server::spawn(Some(Database::new())));
}

#[test]
fn no_personal_data_leaks_into_logs_errors_metrics_or_the_database_sqlite() {
    assert_no_staff_data_leaks(Server::spawn(None));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn no_personal_data_leaks_into_logs_errors_or_metrics_postgres() {
    assert_no_staff_data_leaks(Server::spawn(Some(Database::new())));
}
