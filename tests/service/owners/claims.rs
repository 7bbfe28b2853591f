//! Tests of owner registration (业主登记).

use std::collections::BTreeSet;

use crate::builders::claims::{of, sign_in, submit};
use crate::builders::{Held, polls};
use crate::prelude::*;
use crate::support::pictures::{GPS, PAPER, contains, photo};
use crate::support::races::race_with_lock;
use crate::support::values::text;

const ROLL: &str = "楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n\
    1,1,101,89.56,张三,990104194702218134,13904317788\n1,1,102,70.10,李四,990104196705178472,\n";

fn a_claim_with_attachments_can_be_rejected_with_a_reason(server: &Server) {
    let (community, chair) = create_community(server);
    let claims = format!("/api/v1/communities/{community}/claims");

    let claimant = submit(server, &community, &of("3号楼2单元501室", "王小明", "139 0431 0001"));
    assert_eq!(claimant.asks(server).ok(200)["state"], "open");

    // Photos are stored without their GPS location. PDFs are stored unchanged.
    let taken = photo(3000, 2000);
    let stored = claimant.attaches(server, "image/jpeg", &taken).ok(201);
    assert_eq!(stored["media"], "image/jpeg");
    claimant.attaches(server, "application/pdf", PAPER.as_bytes()).ok(201);

    let listed = chair.get(&claims).ok(200);
    let listed = &listed["items"][0];
    assert_eq!(
        (listed["number"].as_str().unwrap().len(), listed["state"].as_str()),
        (8, Some("open"))
    );
    assert_eq!(listed["unit"], json!({ "building": "3", "stair": "2", "room": "501" }));
    for personal in ["王小明", "13904310001", "二手房"] {
        assert!(!listed.to_string().contains(personal), "{personal}");
    }

    let path = format!("{claims}/{}", listed["id"].as_str().unwrap());
    let details = chair.request("POST", &format!("{path}/look")).send();
    let seen = details.ok(200);
    assert_eq!(
        seen["claimant"],
        json!({ "name": "王小明", "phone": "13904310001", "note": "2021年买的二手房" })
    );
    assert_eq!((&seen["base"], &seen["on_roll"]), (&Value::Null, &Value::Null));

    let file = |index: usize| {
        chair.get(&format!("{path}/files/{}", seen["files"][index]["id"].as_str().unwrap()))
    };
    let shown = file(0);
    assert_eq!(shown.status, 200);
    assert!(contains(&taken, GPS.as_bytes()) && !contains(&shown.bytes, GPS.as_bytes()));
    let picture = image::load_from_memory(&shown.bytes).unwrap();
    assert_eq!((picture.width(), picture.height()), (2400, 1600));
    for header in [shown, file(1)] {
        assert!(header.header("content-disposition").unwrap().starts_with("attachment"));
        assert_eq!(header.header("x-content-type-options"), Some("nosniff"));
        assert!(header.header("content-security-policy").unwrap().starts_with("sandbox"));
    }
    assert_eq!(file(1).bytes, PAPER.as_bytes());

    let reject = |etag: &str, reason: &str, answer: &str| {
        let request = chair.request("POST", &format!("{path}/reject")).header("If-Match", etag);
        request.json(&json!({ "reason": reason, "answer": answer })).send()
    };

    reject(&details.etag(), "because", "请补充").problem(422, "field_invalid");
    reject(&details.etag(), "not_proven", " ").problem(422, "field_invalid");
    let rejected = reject(&details.etag(), "not_proven", "照片上看不清权利人，请带原件到居委会。");
    assert_eq!(rejected.ok(200)["state"], "rejected");
    reject(&details.etag(), "not_proven", "再来一次").problem(412, "stale");
    reject(&rejected.etag(), "not_proven", "再来一次").problem(409, "claim_decided");

    let status = claimant.asks(server).ok(200);
    assert_eq!(
        (status["reason"].as_str(), status["answer"].as_str()),
        (Some("not_proven"), Some("照片上看不清权利人，请带原件到居委会。"))
    );
    claimant.attaches(server, "image/jpeg", &taken).problem(409, "claim_decided");
    claimant.withdraw(server).problem(409, "claim_decided");

    let log = chair.get(&format!("/api/v1/communities/{community}/audit")).ok(200);
    let actions: Vec<&str> = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["action"].as_str().unwrap())
        .collect();
    assert_eq!(actions.iter().filter(|action| **action == "looked.claim").count(), 4);
    assert!(actions.contains(&"claim.made") && actions.contains(&"claim.rejected"));

    // After a year, the claimant's details and attachments are erased.
    for _ in 0..8 {
        server.wait(48 * 24 * 3600);
    }
    submit(server, &community, &of("1栋1单元101室", "李四", "13904310002"));
    let chair = server.sign_in(&chair.login, PASSWORD);
    let seen = chair.request("POST", &format!("{path}/look")).send().ok(200);
    assert_eq!((&seen["claimant"], &seen["files"]), (&Value::Null, &json!([])));
    assert_eq!(claimant.asks(server).ok(200)["state"], "rejected");
}

fn confirming_a_claim_creates_a_new_roll_version(server: &Server) {
    let (community, chair) = create_community(server);
    let first = chair.import_version(&community, ROLL);
    let claims = format!("/api/v1/communities/{community}/claims");
    let versions = format!("/api/v1/communities/{community}/roll/versions");

    let next = |unit: &str, name: &str, phone: &str| {
        let claimant = submit(server, &community, &of(unit, name, phone));
        let listed = chair.get(&claims).ok(200);
        let id =
            listed["items"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap().to_owned();
        (claimant, format!("{claims}/{id}"))
    };

    let confirm = |path: &str, base: &Value, more: Value| {
        let etag = chair.request("POST", &format!("{path}/look")).send().etag();
        let mut body = json!({ "base": base, "answer": "已登记，谢谢。" });
        body.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        chair
            .request("POST", &format!("{path}/confirm"))
            .header("If-Match", &etag)
            .json(&body)
            .send()
    };
    let newest = || chair.get(&versions).ok(200)["items"][0].clone();

    // The flat was sold, so the buyer replaces the seller.
    let (claimant, path) = next("1栋1单元101", "王小明", "13904310001");
    let seen = chair.request("POST", &format!("{path}/look")).send().ok(200);
    assert_eq!(seen["base"], json!(first));
    assert_eq!(seen["on_roll"][0]["name"], "张三");
    assert_eq!(seen["on_roll"][0]["last_four"], "8134");
    for (more, pointer) in [
        (json!({ "becomes": "sold" }), "/becomes"),
        (json!({ "becomes": "replaces", "instead_of": "王五" }), "/instead_of"),
        (json!({ "becomes": "joins", "id_number": "99010419490102050" }), "/id_number"),
        (json!({ "becomes": "new_unit" }), "/unit"),
        (
            json!({
                "becomes": "new_unit",
                "unit": { "use": "shop", "area_centi_m2": 100, "area_basis": "register" }
            }),
            "/becomes",
        ),
        (json!({ "becomes": "contact" }), "/becomes"),
    ] {
        let problem = confirm(&path, &json!(first), more).problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["pointer"], pointer);
    }

    let more = json!({
        "becomes": "replaces",
        "instead_of": "张三",
        "id_number": "99010419490102050x",
        "certificate": "吉2021-1"
    });
    let done = confirm(&path, &json!(first), more).ok(200);
    let second = newest();
    assert_eq!((&second["number"], &second["id"]), (&json!(2), &done["roll"]));
    let status = claimant.asks(server).ok(200);
    assert_eq!(
        (status["state"].as_str(), status["answer"].as_str()),
        (Some("confirmed"), Some("已登记，谢谢。"))
    );

    // A decision based on an outdated roll version is rejected.
    let (_, path) = next("1-1-102", "赵六", "13904310002");
    confirm(&path, &json!(first), json!({ "becomes": "joins" })).problem(412, "stale");
    confirm(&path, &second["id"], json!({ "becomes": "joins", "share": "50%" })).ok(200);
    assert_eq!(newest()["number"], 3);

    // This unit is missing from the roll.
    let (_, path) = next("2-1-201", "钱七", "13904310003");
    let unit = |area: u64| {
        json!({
            "use": "residential",
            "area_centi_m2": area,
            "area_basis": "contract"
        })
    };
    confirm(&path, &newest()["id"], json!({ "becomes": "new_unit", "unit": unit(0) }))
        .problem(422, "field_invalid");
    confirm(&path, &newest()["id"], json!({ "becomes": "joins" })).problem(422, "field_invalid");
    confirm(&path, &newest()["id"], json!({ "becomes": "new_unit", "unit": unit(8000) })).ok(200);
    assert_eq!(newest()["number"], 4);

    // Changing only the phone number does not create a version.
    let (_, path) = next("1-1-102", "李四", "13904310004");
    let done = confirm(&path, &newest()["id"], json!({ "becomes": "contact" })).ok(200);
    assert_eq!((&done["roll"], &newest()["number"]), (&newest()["id"], &json!(4)));

    let changes = chair
        .get(&format!("{versions}/{}/changes?since={first}", newest()["id"].as_str().unwrap()))
        .ok(200);
    assert_eq!(changes["items"].as_array().unwrap().len(), 3, "{changes}");
    let voters = chair
        .get(&format!("{versions}/{}/voters", newest()["id"].as_str().unwrap()))
        .ok(200)
        .to_string();
    for masked in ["王**", "李**、赵**", "钱**"] {
        assert!(voters.contains(masked), "{masked}");
    }
    assert!(!voters.contains("张"));
}

fn a_claim_confirmed_after_the_announcement_waits_for_a_second_review(server: &Server) {
    let (community, chair) = create_community(server);
    let version = chair.import_roll(&community, ROLL.as_bytes())["id"].clone();

    let polls = format!("/api/v1/communities/{community}/polls");
    let item = matter("是否选聘绿园物业");
    let made = chair.post(&polls, &json!({ "title": "业主大会", "items": [item] })).ok(201);
    let path = format!("{polls}/{}", made["id"].as_str().unwrap());
    let step = |step: &str, body: Value| polls::step(&chair, &path, step, &body).ok(200);

    step("publish-roll", json!({ "roll_version": version }));
    let at = |days: i64| {
        jiff::Timestamp::from_second(server.now().as_second() + days * 86_400).unwrap().to_string()
    };
    step("announce", json!({ "opens": at(20), "closes": at(40), "override_reason": "街道同意" }));

    submit(server, &community, &of("1-1-101", "王小明", "13904310001"));
    let claims = format!("/api/v1/communities/{community}/claims");
    let claim =
        format!("{claims}/{}", chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap());
    let details = chair.request("POST", &format!("{claim}/look")).send();
    let body = json!({
        "base": version,
        "becomes": "replaces",
        "answer": "已登记；本次表决的名册已经锁定。"
    });
    chair
        .request("POST", &format!("{claim}/confirm"))
        .header("If-Match", &details.etag())
        .json(&body)
        .send()
        .ok(200);

    let frozen = chair.get(&path).ok(200);
    assert_eq!(
        frozen["roll"]["digest"],
        chair
            .get(&format!(
                "/api/v1/communities/{community}/roll/versions/{}",
                version.as_str().unwrap()
            ))
            .ok(200)["digest"]
    );
    let details = chair.request("POST", &format!("{claim}/look")).send().ok(200);
    assert_eq!(details["second_review"]["state"], "waiting");
    assert_eq!(details["second_review"]["added"], json!(["王小明"]));

    // A flat that is missing from the frozen roll raises an objection, even without a phone number.
    submit(server, &community, &of("2-1-201", "钱七", ""));
    let unit = json!({ "use": "residential", "area_centi_m2": 8000, "area_basis": "contract" });
    confirm_newest(&chair, &community, json!({ "becomes": "new_unit", "unit": unit }));
    let objections = chair.get(&format!("{path}/objections")).ok(200);
    assert_eq!(objections["items"].as_array().unwrap().len(), 1);
}

fn concurrent_confirmations_do_not_overwrite_each_other(server: &Server) {
    let (community, chair) = create_community(server);
    let mut base = chair.import_roll(&community, ROLL.as_bytes())["id"].clone();

    let names = ["赵大", "钱二", "孙三", "周四", "吴五", "郑六", "冯七", "陈八"];
    for (position, name) in names.iter().enumerate() {
        submit(server, &community, &of("1-1-101", name, &format!("1390431000{position}")));
    }

    let claims = format!("/api/v1/communities/{community}/claims");
    let mut waiting: Vec<String> = chair.get(&claims).ok(200)["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|claim| format!("{claims}/{}/confirm", claim["id"].as_str().unwrap()))
        .collect();

    // One confirmation wins each round. The others retry against the version that it created.
    while !waiting.is_empty() {
        let body = json!({ "base": base, "becomes": "joins", "answer": "已登记" });
        base = chair.race_posts(&mut waiting, &body, 200, 412, "stale")["roll"].clone();
    }

    let unit = chair.get(&format!("/api/v1/communities/{community}/roll/units")).ok(200)["items"]
        [0]
    .clone();
    for name in names {
        let surname = name.chars().next().unwrap();
        assert!(unit["names"].as_str().unwrap().contains(surname), "{name}: {unit}");
    }
}

fn an_import_does_not_silently_undo_a_claim_confirmed_after_its_upload(server: &Server) {
    let (community, chair) = create_community(server);
    let base = chair.import_roll(&community, ROLL.as_bytes())["id"].clone();
    let import = chair.upload_roll(&community, ROLL.replace("70.10", "70.20").as_bytes());
    assert_eq!(chair.get(&import).ok(200)["base"], base);

    submit(server, &community, &of("1-1-101", "王小明", "13904310001"));
    let claims = format!("/api/v1/communities/{community}/claims");
    let claim = format!(
        "{claims}/{}/confirm",
        chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap()
    );
    let body = json!({ "base": base, "becomes": "joins", "answer": "已登记" });
    let newest = chair
        .request("POST", &claim)
        .header("If-Match", "\"1\"")
        .json(&body)
        .send()
        .ok(200)["roll"]
        .clone();

    let take = |over: Value| {
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(&json!({ "over": over }))
            .send()
    };

    take(Value::Null).problem(409, "roll_moved");
    take(base).problem(409, "roll_moved");
    let versions = format!("/api/v1/communities/{community}/roll/versions");
    assert_eq!(chair.get(&versions).ok(200)["items"][0]["id"], newest);

    // The import can still replace the roll if the request acknowledges the newest version.
    take(newest).ok(201);
    let listed = chair.get(&versions).ok(200);
    let numbers: Vec<u64> = listed["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["number"].as_u64().unwrap())
        .collect();
    assert_eq!(numbers, [3, 2, 1]);
}

fn claim_responses_do_not_reveal_who_is_on_the_roll(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_roll(&community, ROLL.as_bytes());

    let path = format!("/api/v1/public/communities/{community}/claims");
    let mut shapes = BTreeSet::new();
    // The cases are a real owner, a wrong name, a flat that does not exist, and a duplicate.
    for (unit, name) in
        [("1-1-101", "张三"), ("1-1-101", "王五"), ("9-9-999", "张三"), ("1-1-101", "张三")]
    {
        let answer = server.post(&path, &of(unit, name, "13904317788"));
        let mut body = answer.ok(201);
        let claimant = Held {
            number: body["number"].as_str().unwrap().into(),
            secret: body["secret"].as_str().unwrap().into(),
        };
        let mut status = claimant.asks(server).ok(200);
        for (value, name) in [(&mut body, "number"), (&mut status, "number")] {
            assert_eq!(value[name].as_str().unwrap().replace('-', "").len(), 8);
            value[name] = Value::Null;
        }
        assert_eq!(body["secret"].as_str().unwrap().len(), 43);
        body["secret"] = Value::Null;
        status["created_at"] = Value::Null;
        let echoed = status["unit"].take();
        assert_eq!(
            ["building", "stair", "room"].map(|part| echoed[part].as_str().unwrap()).join("-"),
            unit
        );
        let headers: BTreeSet<String> =
            answer.headers.iter().map(|(name, _)| name.to_lowercase()).collect();
        shapes.insert(format!("{body} {status} {headers:?}"));
    }

    assert_eq!(shapes.len(), 1, "{shapes:?}");
}

fn withdrawing_a_claim_erases_its_details_and_files(server: &Server) {
    let (community, chair) = create_community(server);
    let claimant = submit(server, &community, &of("3-2-501", "王小明", "13904310001"));

    let mut stored: Vec<Value> =
        (0..6).map(|_| claimant.attaches(server, "image/jpeg", &photo(40, 30)).ok(201)).collect();
    claimant.attaches(server, "image/jpeg", &photo(40, 30)).problem(409, "files_full");

    let gone = stored.remove(2);
    claimant.remove_file(server, gone["id"].as_str().unwrap()).ok(204);
    claimant.remove_file(server, gone["id"].as_str().unwrap()).problem(404, "not_found");
    claimant.attaches(server, "image/jpeg", &photo(40, 30)).ok(201);
    assert_eq!(claimant.asks(server).ok(200)["files"].as_array().unwrap().len(), 6);

    claimant.withdraw(server).ok(204);
    let status = claimant.asks(server).ok(200);
    assert_eq!((status["state"].as_str(), &status["files"]), (Some("withdrawn"), &json!([])));

    let claims = format!("/api/v1/communities/{community}/claims");
    let path =
        format!("{claims}/{}", chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap());
    assert_eq!(
        chair.request("POST", &format!("{path}/look")).send().ok(200)["claimant"],
        Value::Null
    );
    chair
        .get(&format!("{path}/files/{}", stored[0]["id"].as_str().unwrap()))
        .problem(404, "not_found");
}

fn concurrent_uploads_cannot_exceed_the_attachment_limit(server: &Server) {
    let community = server.operator().create_community("湖光小区");
    let claimant = submit(server, &community, &of("3-2-501", "王小明", "13904310001"));

    let statuses: Vec<u16> = std::thread::scope(|scope| {
        let all: Vec<_> = (0..9)
            .map(|_| {
                scope
                    .spawn(|| claimant.attaches(server, "application/pdf", PAPER.as_bytes()).status)
            })
            .collect();
        all.into_iter().map(|one| one.join().unwrap()).collect()
    });

    assert!(statuses.iter().all(|status| [201, 409, 503].contains(status)), "{statuses:?}");
    let stored = claimant.asks(server).ok(200)["files"].as_array().unwrap().len();
    assert_eq!(
        (statuses.iter().filter(|status| **status == 201).count(), stored <= 6),
        (stored, true),
        "{statuses:?}"
    );
}

fn only_photos_and_pdfs_are_accepted(server: &Server) {
    let community = server.operator().create_community("湖光小区");
    let claimant = submit(server, &community, &of("3-2-501", "王小明", "13904310001"));

    for (name, bytes) in [
        ("nothing", b"".as_slice()),
        ("a page", b"<!doctype html><script>alert(1)</script>"),
        ("a drawing that runs", b"<svg xmlns='http://www.w3.org/2000/svg' onload='alert(1)'/>"),
        ("an archive", b"PK\x03\x04"),
        ("a program", b"MZ\x90\0"),
        ("a paper with something behind it", b"%PDF-1.4\n%%EOF\nMZ"),
    ] {
        let answer = claimant.attaches(server, "image/jpeg", bytes);
        assert_eq!(answer.problem(415, "file_kind")["errors"], Value::Null, "{name}");
    }

    claimant
        .attaches(server, "image/jpeg", b"\xff\xd8\xff\xe0 nothing behind it")
        .problem(422, "file_unreadable");

    // This tiny file declares 30,000 x 30,000 pixels.
    let mut bomb =
        b"\x89PNG\r\n\x1a\n\0\0\0\x0dIHDR\0\0\x75\x30\0\0\x75\x30\x08\x06\0\0\0".to_vec();
    let mut crc = flate2::Crc::new();
    crc.update(&bomb[12..]);
    bomb.extend(crc.sum().to_be_bytes());
    bomb.extend(b"\0\0\0\0IDAT\x35\xaf\x06\x1e\0\0\0\0IEND\xae\x42\x60\x82");
    claimant.attaches(server, "image/png", &bomb).problem(422, "picture_too_large");

    let mut polyglot = photo(60, 40);
    polyglot.extend(b"PK\x03\x04<script>alert(1)</script>");
    let stored = claimant.attaches(server, "text/html", &polyglot).ok(201);
    assert_eq!(stored["media"], "image/jpeg");
    assert!(stored["bytes"].as_u64().unwrap() < u64::try_from(polyglot.len()).unwrap());

    // An oversized upload is rejected before its body is read.
    let path = format!("/api/v1/public/claims/{}/files", claimant.number);
    let large = server
        .request("POST", &path)
        .header("Yepiao-Secret", &claimant.secret)
        .raw("image/jpeg", &vec![0xff; 11 << 20])
        .try_send();
    if let Some(large) = large {
        large.problem(413, "too_large");
    }
    assert_eq!(claimant.asks(server).ok(200)["files"].as_array().unwrap().len(), 1);
}

fn a_claim_cannot_be_read_without_its_secret(server: &Server) {
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let claimant = submit(server, &community, &of("3-2-501", "王小明", "13904310001"));
    let other = submit(server, &community, &of("3-2-502", "李四", "13904310002"));

    let with = |number: &str, secret: &str| Held { number: number.into(), secret: secret.into() };
    let mut answers = BTreeSet::new();
    for wrong in [
        with(&claimant.number, &other.secret),
        with(&claimant.number, ""),
        with(&claimant.number, "x"),
        with("0000-0000", &claimant.secret),
        with("not-a-number", &claimant.secret),
        with("K7P4-92XX", &claimant.secret),
    ] {
        for answer in [
            wrong.asks(server),
            wrong.withdraw(server),
            wrong.remove_file(server, "x"),
            wrong.attaches(server, "image/jpeg", &photo(20, 20)),
        ] {
            let mut problem = answer.problem(404, "claim_unknown");
            problem["instance"] = Value::Null;
            answers.insert(problem.to_string());
        }
    }
    assert_eq!(answers.len(), 1, "one answer for everything that is wrong");

    // The number is also accepted in lower case and without its hyphen.
    let typed = with(&claimant.number.to_lowercase().replace('-', ""), &claimant.secret);
    assert_eq!(typed.asks(server).ok(200)["state"], "open");
}

/// Confirms the community's newest claim, and returns the claimant as staff saw them.
fn confirm_newest(chair: &Person<'_>, community: &str, mut decision: Value) -> Value {
    let claims = format!("/api/v1/communities/{community}/claims");
    let listed = chair.get(&claims).ok(200);
    let id = listed["items"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap();
    let looked = chair.request("POST", &format!("{claims}/{id}/look")).send();

    decision["base"] = looked.ok(200)["base"].clone();
    decision["answer"] = json!("已登记");
    let request = chair.request("POST", &format!("{claims}/{id}/confirm"));
    request.header("If-Match", &looked.etag()).json(&decision).send().ok(200);
    looked.ok(200)["claimant"].clone()
}

#[test]
fn an_owner_without_a_mainland_mobile_registers_and_gets_no_sms() {
    let server = Server::spawn_with(None, &["--sms-signature", "湖光社区"]);
    let (community, chair) = create_community(&server);
    chair.import_roll(&community, ROLL.as_bytes());
    let count_notices = || {
        let listed = chair.get(&format!("/api/v1/communities/{community}/messages")).ok(200);
        let messages = listed["items"].as_array().unwrap();
        messages.iter().filter(|message| message["template"] != "code").count()
    };

    for (name, typed, stored) in [
        ("王一", json!("+852 0000 0000"), "0085200000000"),
        ("王二", json!("010-00000000"), "01000000000"),
        ("王三", json!("+1 415 555 0100"), "0014155550100"),
        ("王四", json!(" "), ""),
        ("王五", Value::Null, ""),
    ] {
        let mut body = of("1-1-102", name, "");
        body["phone"] = typed;
        let claimant = submit(&server, &community, &body);

        let seen = confirm_newest(&chair, &community, json!({ "becomes": "joins" }));
        assert_eq!(seen["phone"], stored);
        assert_eq!(claimant.asks(&server).ok(200)["state"], "confirmed");
    }
    assert_eq!(count_notices(), 0);

    // A mainland mobile number is still told.
    submit(&server, &community, &of("1-1-102", "王六", "13904310001"));
    confirm_newest(&chair, &community, json!({ "becomes": "joins" }));
    assert_eq!(count_notices(), 1);
}

fn a_claim_without_a_mobile_keeps_the_mobile_on_the_roll(server: &Server) {
    server.wait_until(12);
    let election = Election::nominating(server);

    for phone in ["", "010-00000000"] {
        submit(server, &election.community, &of("1-1-101", "张三", phone));
        confirm_newest(&election.chair, &election.community, json!({ "becomes": "contact" }));
        sign_in(server, &election, "101", "张三", "13900000001");
    }
}

fn a_change_of_number_needs_a_mobile(server: &Server) {
    let community = server.operator().create_community("湖光小区");
    let path = format!("/api/v1/public/communities/{community}/claims");

    for phone in [Value::Null, json!("010-00000000")] {
        let mut body = of("1-1-101", "张三", "");
        body["phone"] = phone;
        body["is_phone_change"] = json!(true);

        let problem = server.post(&path, &body).problem(422, "field_invalid");
        assert_eq!(problem["errors"][0]["pointer"], "/phone");
    }
}

fn each_invalid_field_is_named_in_the_error(server: &Server) {
    let community = server.operator().create_community("湖光小区");
    let path = format!("/api/v1/public/communities/{community}/claims");
    let with = |name: &str, value: Value| {
        let mut body = of("3-2-501", "王小明", "13904310001");
        body[name] = value;
        server.post(&path, &body)
    };

    for (name, value, pointer) in [
        ("unit", json!({ "room": " " }), "/unit/room"),
        ("unit", json!({ "building": "3\u{202e}", "room": "501" }), "/unit/building"),
        ("unit", json!({ "room": "5".repeat(41) }), "/unit/room"),
        ("unit", json!({ "room": "3-1-201和5-1-401" }), "/unit/room"),
        ("name", json!(""), "/name"),
        ("phone", json!("139 0431 000"), "/phone"),
        ("basis", json!("hearsay"), "/basis"),
        ("note", json!("好".repeat(501)), "/note"),
    ] {
        assert_eq!(
            with(name, value).problem(422, "field_invalid")["errors"][0]["pointer"],
            pointer
        );
    }

    server
        .post("/api/v1/public/communities/nowhere/claims", &of("1-1-1", "王", "13904310001"))
        .problem(404, "not_found");
}

fn a_registration_can_be_read_without_personal_data_or_a_log_entry(server: &Server) {
    let (community, chair) = create_community(server);
    submit(server, &community, &of("3-2-501", "王小明", "13904310001"));
    let claims = format!("/api/v1/communities/{community}/claims");
    let listed = chair.get(&claims).ok(200)["items"][0].take();
    let path = format!("{claims}/{}", text(&listed["id"]));
    let read_log = || chair.get(&format!("/api/v1/communities/{community}/audit")).ok(200);
    let log = read_log();

    let shown = chair.get(&path);

    assert_eq!(shown.ok(200), listed);
    assert!(!shown.text.contains("小明") && !shown.text.contains("13904310001"), "{}", shown.text);
    assert_eq!(read_log(), log);

    let request = chair.request("POST", &format!("{path}/reject"));
    let rejection = json!({ "reason": "not_proven" });
    let rejected = request.header("If-Match", &shown.etag()).json(&rejection).send();
    let again = chair.get(&path);
    assert_eq!((again.ok(200), again.etag()), (rejected.ok(200), rejected.etag()));
    assert_ne!(again.etag(), shown.etag());
}

stories!(
    a_registration_can_be_read_without_personal_data_or_a_log_entry,
    a_claim_with_attachments_can_be_rejected_with_a_reason,
    confirming_a_claim_creates_a_new_roll_version,
    a_claim_confirmed_after_the_announcement_waits_for_a_second_review,
    concurrent_confirmations_do_not_overwrite_each_other,
    an_import_does_not_silently_undo_a_claim_confirmed_after_its_upload,
    claim_responses_do_not_reveal_who_is_on_the_roll,
    withdrawing_a_claim_erases_its_details_and_files,
    concurrent_uploads_cannot_exceed_the_attachment_limit,
    only_photos_and_pdfs_are_accepted,
    a_claim_cannot_be_read_without_its_secret,
    a_claim_without_a_mobile_keeps_the_mobile_on_the_roll,
    a_change_of_number_needs_a_mobile,
    each_invalid_field_is_named_in_the_error
);

#[test]
fn guessing_a_claim_secret_is_rate_limited() {
    // The clock stands still, so the quota does not refill on a slow machine.
    let server = Server::simulated(&["--rate-attempts", "40"]);
    let community = server.operator().create_community("湖光小区");
    let claimant = submit(&server, &community, &of("3-2-501", "王小明", "13904310001"));

    let guesses: Vec<u16> = (0..1000)
        .map(|guess| {
            Held { number: claimant.number.clone(), secret: format!("guess{guess}") }
                .asks(&server)
                .status
        })
        .collect();
    assert!(
        guesses.iter().filter(|status| **status == 404).count() < 60,
        "the others were not looked at"
    );
    assert!(guesses.iter().all(|status| [404, 429].contains(status)));

    // Submitting claims is rate limited too.
    let path = format!("/api/v1/public/communities/{community}/claims");
    let made = (0..60).map(|flat| {
        server.post(&path, &of(&format!("9-9-{flat}"), "王小明", "13904310001")).status
    });
    let made: Vec<u16> = made.collect();
    assert!(
        made.contains(&429) && made.iter().all(|status| [201, 429].contains(status)),
        "{made:?}"
    );
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_concurrent_upload_does_not_prevent_withdrawing_a_claim() {
    let server = Server::on_postgres();
    let community = server.operator().create_community("湖光小区");
    let claimant = submit(&server, &community, &of("3-2-501", "王小明", "13904310001"));

    // Update the claim's row as a concurrent upload would.
    race_with_lock(
        &server,
        "UPDATE claims SET version = version + 1",
        || claimant.withdraw(&server),
        "",
    )
    .ok(204);
    assert_eq!(claimant.asks(&server).ok(200)["state"], "withdrawn");
    claimant.withdraw(&server).problem(409, "claim_decided");
}

#[test]
#[ignore = "needs PostgreSQL"]
fn an_attachment_removed_while_being_read_is_not_found() {
    let server = Server::on_postgres();
    let (community, chair) = create_community(&server);
    let claimant = submit(&server, &community, &of("3-2-501", "王小明", "13904310001"));
    let file = claimant.attaches(&server, "application/pdf", PAPER.as_bytes()).created();

    let claims = format!("/api/v1/communities/{community}/claims");
    let claim = chair.get(&claims).ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
    let looks = || chair.get(&format!("{claims}/{claim}/files/{file}"));
    assert_eq!(looks().status, 200);

    // Delete the file after its metadata is read but before its contents are.
    let lock = "LOCK TABLE file_contents IN ACCESS EXCLUSIVE MODE";
    race_with_lock(&server, lock, looks, "DELETE FROM file_contents; DELETE FROM files")
        .problem(404, "not_found");
}
