//! Tests of drafting, freezing and posting notices.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::builders::notices::{begun, filled, frozen, seen};
use crate::builders::{polls, request_freeze};
use crate::prelude::*;
use crate::support::pictures::{GPS, contains, photo};
use crate::support::values::escaped;

/// Creates a poll in a new community with two buildings. Returns the poll's path and the chair.
fn create_poll(server: &Server) -> (String, Person<'_>) {
    let (community, chair) = create_community(server);
    let roll = "楼栋,单元,房号,专有面积,权利人姓名,证件号码\n\
        2,1,101,89.56,张三,990104194702218134\n10,1,102,70.10,李四,990104196705178472\n";
    chair.import_roll(&community, roll.as_bytes());
    let item = matter("是否选聘绿园物业");
    let polls = format!("/api/v1/communities/{community}/polls");
    let poll = chair.post(&polls, &json!({ "title": "2026年业主大会", "items": [item] })).ok(201);
    (format!("{polls}/{}", poll["id"].as_str().unwrap()), chair)
}

fn sha256(bytes: &[u8]) -> String {
    hex::encode(ring::digest::digest(&ring::digest::SHA256, bytes))
}

fn a_notice_becomes_public_and_immutable_when_frozen(server: &Server) {
    let (poll, chair) = create_poll(server);
    let (notice, draft) = begun(&chair, &poll, &json!({ "kind": "group_formed" }));
    let place = |n: usize| draft["places"][n].as_str().unwrap();
    assert!(
        place(0).starts_with('2') && place(1).starts_with("10") && place(1).ends_with("公告栏"),
        "{draft}"
    );
    assert_eq!(draft["parts"][0], json!({ "part": "title", "text": "湖光小区筹备组成立公告" }));
    let missing: Vec<&str> = draft["missing"]
        .as_array()
        .unwrap()
        .iter()
        .map(|fault| fault["code"].as_str().unwrap())
        .collect();
    assert_eq!(missing, ["part_unfinished", "part_unfinished"], "{draft}");
    let refused = request_freeze(&chair, &notice, "\"1\"").problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/parts/3/text", "{refused}");

    // Try to inject markup into the notice.
    let mut body = filled(&draft, &json!(["1号楼公告栏", "2号楼公告栏"]));
    body["parts"][3]["text"] = json!("筹备组<script>alert(1)</script>已成立。\n组长：高志强。");
    chair.put(&notice, "\"7\"", &body).problem(412, "stale");
    let changed = chair.put(&notice, "\"1\"", &body);
    assert_eq!(
        (changed.ok(200)["missing"].clone(), changed.etag()),
        (json!([]), "\"2\"".to_owned())
    );

    server.get(&format!("/api/v1/public/notices/{}", "0".repeat(64))).problem(404, "not_found");
    request_freeze(&chair, &notice, "\"1\"").problem(412, "stale");
    let frozen = request_freeze(&chair, &notice, "\"2\"").ok(200);
    let digest = frozen["digest"].as_str().unwrap();
    let public = format!("/api/v1/public/notices/{digest}");
    let bytes = server.get(&format!("{public}/frozen"));
    assert_eq!(
        (sha256(bytes.text.as_bytes()).as_str(), bytes.header("content-type")),
        (digest, Some("application/json"))
    );

    let shown = server.get(&public).ok(200);
    assert_eq!(
        (&shown["digest"], &shown["places"]),
        (&json!(digest), &json!(["1号楼公告栏", "2号楼公告栏"]))
    );
    assert_eq!(shown["parts"][0]["text"], "湖光小区筹备组成立公告");

    let page = server.get(&format!("{public}/print"));
    assert_eq!(page.header("content-type"), Some("text/html; charset=utf-8"));
    let policy = page.header("content-security-policy").unwrap();
    assert!(
        policy.starts_with("default-src 'none'; style-src 'sha256-") && !policy.contains("unsafe"),
        "{policy}"
    );

    // The only script is that of the print button, and the policy allows it by its hash.
    let [text, script] = page.text.split("<script>").collect::<Vec<_>>()[..] else {
        panic!("{}", page.text)
    };
    assert!(
        text.contains("&lt;script&gt;")
            && !text.contains("<script")
            && text.contains("<button id=\"print\""),
        "{text}"
    );
    let hash = ring::digest::digest(
        &ring::digest::SHA256,
        script.split_once("</script>").unwrap().0.as_bytes(),
    );
    assert!(
        policy.contains(&format!("; script-src 'sha256-{}';", STANDARD.encode(hash))),
        "{policy}"
    );
    assert!(
        page.text.contains("<svg")
            && page.text.contains("公告校验码")
            && page.text.contains(&digest[..8])
    );

    // A frozen notice cannot be changed or deleted.
    chair.put(&notice, "\"3\"", &body).problem(409, "notice_frozen");
    request_freeze(&chair, &notice, "\"3\"").problem(409, "notice_frozen");
    chair
        .request("DELETE", &notice)
        .header("If-Match", "\"3\"")
        .send()
        .problem(409, "notice_frozen");
    assert_eq!(server.get(&format!("{public}/frozen")).text, bytes.text);
}

fn the_roll_and_the_full_texts_are_printed_with_their_notices(server: &Server) {
    let (poll, mut chair) = create_poll(server);
    let (community, id) = poll.split_once("/polls/").unwrap();
    let text = "第一条　业主<大会>".repeat(200);
    let item = json!({
        "type": "matter",
        "subject": "rules_of_procedure",
        "title": "是否通过议事规则",
        "text": text
    });
    chair.put(&poll, "\"1\"", &json!({ "title": "2026年业主大会", "items": [item] })).ok(200);

    let version =
        chair.get(&format!("{community}/roll/versions")).ok(200)["items"][0]["id"].clone();
    let step = |chair: &Person<'_>, step: &str, body: Value| {
        polls::step(chair, &poll, step, &body).ok(200);
    };

    // Freezes a notice and returns the staff and public paths of its printout.
    let freeze = |chair: &Person<'_>, kind: &str| {
        let (notice, draft) = begun(chair, &poll, &json!({ "kind": kind }));
        assert!(chair.get(&format!("{notice}/sheet")).text.contains("不能张贴"));
        chair.put(&notice, "\"1\"", &filled(&draft, &json!(["东门"]))).ok(200);
        let frozen = request_freeze(chair, &notice, "\"2\"").ok(200);
        (
            format!("{notice}/sheet"),
            format!("/api/v1/public/notices/{}/print", frozen["digest"].as_str().unwrap()),
        )
    };
    let full = text.replace('<', "&lt;").replace('>', "&gt;");
    assert!(server.get(&freeze(&chair, "draft_rules").1).text.contains(&full));

    step(&chair, "publish-roll", json!({ "roll_version": version }));
    let (staff, public) = freeze(&chair, "roll");
    let line = "<td>张**</td><td class=\"n\">89.56</td>";
    let page = server.get(&public).text;
    assert!(
        page.contains(line)
            && page.contains("10栋1单元102")
            && !page.contains("张三")
            && !page.contains("不能张贴"),
        "{page}"
    );
    assert!(
        page.contains("特此公告")
            && page.contains("扫码查自己家")
            && page.contains(&format!("/p/{id}\"")),
        "{page}"
    );
    assert!(!server.get(&format!("{public}?annexes=false")).text.contains(line));

    // After the display period the roll is no longer public, but staff can still print it.
    server.wait(40 * 24 * 3600);
    chair = server.sign_in(&chair.login, PASSWORD);
    let page = server.get(&public);
    assert!(
        page.status == 200 && !page.text.contains(line) && chair.get(&staff).text.contains(line)
    );
    assert!(page.text.contains("附件已经不在网上"));

    let at = |days: i64| {
        jiff::Timestamp::from_second(server.now().as_second() + days * 86_400).unwrap().to_string()
    };
    step(&chair, "announce", json!({ "opens": at(20), "closes": at(40) }));
    let page = server.get(&freeze(&chair, "meeting").1).text;
    assert!(
        page.contains(&full) && page.contains("不能用于投票") && !page.contains("防改码"),
        "{page}"
    );
    assert!(!page.contains("编号 ") && !page.contains("0.00 平方米"), "{page}");

    for (form, field) in
        [("nomination_form", "履职设想"), ("objection_form", "联系电话"), ("pledge_form", "现承诺")]
    {
        assert!(chair.get(&format!("{poll}/sheets/{form}")).text.contains(field), "{form}");
    }
}

fn a_draft_is_prefilled_with_known_details(server: &Server) {
    let (poll, chair) = create_poll(server);
    let part_text = |kind: &str, part: usize| {
        begun(&chair, &poll, &json!({ "kind": kind })).1["parts"][part]["text"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    // The chair, 高志强, is the group's only member, and no contact has been set yet.
    assert!(
        part_text("group_formed", 3)
            .contains("组长：高志强；成员：【请填写】。联系地点：【请填写】；电话：【请填写】。")
    );

    let contact = json!({
        "name": "李大姐",
        "phone": "0431-88881111",
        "place": "居委会",
        "boxes": ["3栋门厅", "社区服务站"]
    });
    chair.put(&format!("{poll}/contact"), &chair.get(&poll).etag(), &contact).ok(200);
    assert!(part_text("group_formed", 3).ends_with("联系地点：居委会；电话：0431-88881111。"));
    assert!(
        part_text("group_formed", 4)
            .contains("受理人：李大姐；地点：居委会；电话：0431-88881111。")
    );
    assert!(
        part_text("call_for_candidates", 5)
            .contains("也可以到居委会填写报名表。咨询电话：0431-88881111。")
    );
}

fn an_identical_notice_cannot_be_frozen_twice(server: &Server) {
    let (poll, chair) = create_poll(server);
    let places = json!(["1号楼公告栏"]);
    frozen(&chair, &poll, &places);
    let (notice, draft) = begun(&chair, &poll, &json!({ "kind": "group_formed" }));
    chair.put(&notice, "\"1\"", &filled(&draft, &places)).ok(200);
    request_freeze(&chair, &notice, "\"2\"").problem(409, "notice_twice");

    let mut other = filled(&draft, &places);
    other["parts"][0]["text"] = json!("湖光小区筹备组名单公告");
    chair.put(&notice, "\"2\"", &other).ok(200);
    request_freeze(&chair, &notice, "\"3\"").ok(200);
}

fn a_correction_notice_refers_to_the_original(server: &Server) {
    let (poll, chair) = create_poll(server);
    let (_, wrong) = frozen(&chair, &poll, &json!(["1号楼公告栏"]));
    let digest = wrong["digest"].as_str().unwrap();

    let notices = format!("{poll}/notices");
    chair.post(&notices, &json!({ "kind": "correction" })).problem(422, "field_invalid");
    chair
        .post(&notices, &json!({ "kind": "roll", "corrects": digest }))
        .problem(422, "field_invalid");
    chair
        .post(&notices, &json!({ "kind": "correction", "corrects": "0".repeat(64) }))
        .problem(422, "no_such_notice");

    let (notice, draft) =
        begun(&chair, &poll, &json!({ "kind": "correction", "corrects": digest }));
    assert!(
        draft["parts"][3]["text"].as_str().unwrap().contains("《湖光小区筹备组成立公告》更正如下"),
        "{draft}"
    );
    assert_eq!(draft["places"], json!(["1号楼公告栏"]), "where the one before hangs");

    let public = format!("/api/v1/public/notices/{digest}");
    chair.put(&notice, "\"1\"", &filled(&draft, &draft["places"])).ok(200);
    assert_eq!(server.get(&public).ok(200)["corrected_by"], json!([]), "a draft corrects nothing");
    let right = request_freeze(&chair, &notice, "\"2\"").ok(200);
    assert_eq!(server.get(&public).ok(200)["corrected_by"], json!([right["digest"]]));
    assert!(server.get(&format!("{public}/print")).text.contains("已有更正"));
}

fn a_notice_for_a_later_stage_is_refused(server: &Server) {
    let (poll, chair) = create_poll(server);
    for kind in [
        "roll",
        "candidates",
        "meeting",
        "voting_opens",
        "extension",
        "counting",
        "result",
        "filing",
    ] {
        chair
            .post(&format!("{poll}/notices"), &json!({ "kind": kind }))
            .problem(409, "notice_too_early");
    }

    let (notice, draft) = begun(&chair, &poll, &json!({ "kind": "candidate_method" }));
    chair.put(&notice, "\"1\"", &filled(&draft, &json!([]))).ok(200);
    let refused = request_freeze(&chair, &notice, "\"2\"").problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/places");
    let hidden = json!({ "parts": draft["parts"], "places": ["1号楼\u{202e}"] });
    chair.put(&notice, "\"2\"", &hidden).problem(422, "field_invalid");
    chair.request("DELETE", &notice).header("If-Match", "\"2\"").send().ok(204);
    chair.get(&notice).problem(404, "not_found");
}

fn postings_are_recorded_with_location_and_photo(server: &Server) {
    let (poll, chair) = create_poll(server);
    let (draft, _) = begun(&chair, &poll, &json!({ "kind": "group_formed" }));
    let one = escaped("1号楼公告栏");
    let two = escaped("2号楼公告栏");
    seen(&chair, &draft, &format!("place={one}&seen=hangs")).problem(409, "notice_not_frozen");

    let (notice, made) = frozen(&chair, &poll, &json!(["1号楼公告栏", "2号楼公告栏"]));
    assert_eq!(
        made["hung"],
        json!({ "missing": ["1号楼公告栏", "2号楼公告栏"], "interrupted": [] })
    );

    for (query, status, code) in [
        (format!("place={}&seen=hangs", escaped("3号楼")), 422, "field_invalid"),
        ("seen=hangs".to_owned(), 422, "field_invalid"),
        (format!("place={one}&seen=seen"), 422, "field_invalid"),
        (format!("place={one}&seen=hangs&at=yesterday"), 422, "field_invalid"),
        (format!("place={one}&seen=hangs&at=2020-01-01T00:00:00Z"), 422, "field_invalid"),
        (format!("place={one}&seen=hangs&at=2999-01-01T00:00:00Z"), 422, "field_invalid"),
        (format!("place={one}&seen=hangs&more=1"), 400, "bad_page"),
    ] {
        seen(&chair, &notice, &query).problem(status, code);
    }
    let paper = chair.request("POST", &format!("{notice}/postings?place={one}&seen=hangs"));
    paper.raw("application/octet-stream", b"%PDF-1.4\n%%EOF\n").send().problem(415, "file_kind");

    let first = seen(&chair, &notice, &format!("place={one}&seen=hangs")).ok(201);
    server.wait(3600);
    let chair = server.sign_in(&chair.login, PASSWORD);
    assert_eq!(chair.get(&notice).ok(200)["hung"]["missing"], json!(["2号楼公告栏"]));
    let second = seen(&chair, &notice, &format!("place={two}&seen=hangs")).ok(201);
    let public = format!("/api/v1/public/notices/{}", made["digest"].as_str().unwrap());
    // The notice counts as posted from the time it went up at the last location.
    assert_eq!(
        server.get(&public).ok(200)["hung"],
        json!({ "since": second["at"], "missing": [], "interrupted": [] })
    );

    seen(&chair, &notice, &format!("place={one}&seen=gone")).ok(201);
    assert_eq!(server.get(&public).ok(200)["hung"]["interrupted"], json!(["1号楼公告栏"]));
    seen(&chair, &notice, &format!("place={one}&seen=hangs")).ok(201);
    assert_eq!(server.get(&public).ok(200)["hung"]["interrupted"], json!([]));
    let entries = chair.get(&format!("{notice}/postings")).ok(200);
    assert_eq!(entries["items"].as_array().unwrap().len(), 4);

    // The photo is stored without its GPS position, and viewing it is logged.
    let stored = chair.get(&format!("{notice}/postings/{}/photo", first["id"].as_str().unwrap()));
    assert_eq!((stored.status, stored.header("content-type")), (200, Some("image/jpeg")));
    assert_eq!(sha256(&stored.bytes), first["photo"].as_str().unwrap());
    assert!(!contains(&stored.bytes, GPS.as_bytes()));

    let community = poll.split('/').nth(4).unwrap();
    let log = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let actions: Vec<&str> = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["action"].as_str().unwrap())
        .collect();
    for action in
        ["notice.begun", "notice.changed", "notice.frozen", "notice.posted", "looked.posting"]
    {
        assert!(actions.contains(&action), "{action}: {actions:?}");
    }
}

fn retrying_a_photo_upload_creates_only_one_posting(server: &Server) {
    let (poll, chair) = create_poll(server);
    let (notice, _) = frozen(&chair, &poll, &json!(["1号楼公告栏"]));
    let path = format!("{notice}/postings?seen=hangs&place={}", escaped("1号楼公告栏"));
    let sent = || {
        let request = chair.request("POST", &path).header("Idempotency-Key", "photo-1");
        request.raw("application/octet-stream", &photo(64, 48)).send().ok(201)["id"].clone()
    };

    let first = sent();
    server.wait(60);
    assert_eq!(sent(), first);
    assert_eq!(
        chair.get(&format!("{notice}/postings")).ok(200)["items"].as_array().unwrap().len(),
        1
    );
}

stories!(
    a_notice_becomes_public_and_immutable_when_frozen,
    the_roll_and_the_full_texts_are_printed_with_their_notices,
    a_draft_is_prefilled_with_known_details,
    an_identical_notice_cannot_be_frozen_twice,
    a_correction_notice_refers_to_the_original,
    a_notice_for_a_later_stage_is_refused,
    postings_are_recorded_with_location_and_photo,
    retrying_a_photo_upload_creates_only_one_posting
);
