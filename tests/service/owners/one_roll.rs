//! Every owner can be found, nominated and distinguished from others, whatever address format the
//! roll uses and even after corrections.

use crate::builders::nominations::{form, id_number, roll};
use crate::builders::notices::{begun, filled, seen};
use crate::builders::{Nominee, next_code, request_freeze};
use crate::prelude::*;
use crate::support::values::escaped;

/// Builds a roll from rows of building, stairwell, room and name. Phone numbers start at
/// 13900000001.
fn build_roll(lines: &[&str]) -> String {
    let lines = (1..)
        .zip(lines)
        .map(|(number, line)| format!("{line},90,{},1390000000{number}\n", id_number(number)));
    format!("楼栋,单元,房号,业主姓名,建筑面积,证件号码,手机号\n{}", lines.collect::<String>())
}

fn submit_paper_nomination(
    election: &Election<'_>,
    address: [&str; 3],
    name: &str,
    form: &Value,
) -> Answer {
    let [building, stair, room] = address;
    let unit = json!({ "building": building, "stair": stair, "room": room });
    let entry =
        json!({ "origin": { "type": "self_nominated" }, "unit": unit, "name": name, "form": form });
    election.members[0].post(&format!("{}/nominations", election.path()), &entry)
}

/// Submits a paper nomination and accepts it.
#[track_caller]
fn add_candidate(election: &Election<'_>, unit: [&str; 3], name: &str) -> Nominee {
    let nominee = Nominee::of(&submit_paper_nomination(election, unit, name, &form()).ok(201));
    election.does(&election.members[1], &nominee, "identify", &json!({})).ok(200);
    election.accept(&nominee);
    nominee
}

/// Publishes the candidates in the given order and returns each one's name and building.
#[track_caller]
fn publish_candidates(election: &Election<'_>, order: &[Nominee]) -> Vec<String> {
    let order: Vec<String> = order.iter().map(|nominee| nominee.number.replace('-', "")).collect();
    election
        .step(
            "publish-candidates",
            &json!({ "rule": "strokes", "order": order, "reason": "按报名先后" }),
        )
        .ok(200);

    let list = election.candidates().ok(200);
    let line = |one: &Value| {
        format!("{} {}", one["name"].as_str().unwrap(), one["building"].as_str().unwrap())
    };
    list["candidates"].as_array().unwrap().iter().map(line).collect()
}

fn announce(election: &Election<'_>) -> Answer {
    let at = |days: i64| {
        jiff::Timestamp::from_second(election.server.now().as_second() + days * 86_400)
            .unwrap()
            .to_string()
    };
    election.step(
        "announce",
        &json!({ "opens": at(20), "closes": at(40), "override_reason": "街道同意" }),
    )
}

fn find_roll_entry(election: &Election<'_>, room: &str) -> Value {
    election.server.get(&election.public(&format!("roll?room={}", escaped(room)))).ok(200)["voters"]
        ["items"][0]
        .clone()
}

fn candidates_with_the_same_name_in_a_single_building_are_distinguished_by_room(server: &Server) {
    let election =
        Election::nominating_on(server, &build_roll(&[",,101,王伟", ",,102,王伟", ",,103,丁一"]));

    // The owner uses an SMS code and enters a building, although the roll has no building names.
    let who = json!({ "unit": { "building": "1栋", "room": "101室" }, "name": "王伟" });
    let sent = server.post(&election.public("nominations/code"), &who).ok(202);
    let code = next_code(server, "13900000001", 0);
    let mut body = json!({
        "unit": who["unit"],
        "name": "王伟",
        "challenge": sent["challenge"],
        "code": code,
        "form": form()
    });
    body["form"]["plans"] = json!("");
    let first = Nominee::of(&server.post(&election.public("nominations"), &body).ok(201));
    election.accept(&first);
    assert_eq!(first.sees(server)["form"]["unit"], "101");

    let order = [
        add_candidate(&election, ["", "", "103"], "丁一"),
        first,
        add_candidate(&election, ["", "", "102"], "王伟"),
    ];
    assert_eq!(publish_candidates(&election, &order), ["丁一 本小区", "王伟 101室", "王伟 102室"]);
    announce(&election).ok(200);

    let chair = &election.chair;
    let print = |kind: &str| {
        let notices = format!("{}/notices", election.path());
        let draft = chair.post(&notices, &json!({ "kind": kind })).ok(201);
        assert_eq!(draft["places"], json!(["小区公告栏"]));
        chair.get(&format!("{notices}/{}/sheet", draft["id"].as_str().unwrap())).text
    };

    let list = print("candidates");
    assert!(
        list.contains("王伟（101室）") && !list.contains("<p>101室") && !list.contains("本小区"),
        "{list}"
    );
    assert!(
        list.contains("。简历见附件")
            && !list.contains("照片")
            && list.matches("履职设想").count() == 2,
        "{list}"
    );
    assert!(
        print("meeting").contains("应选 5 人，候补不超过 ")
            && print("call_for_candidates").contains("报名条件：")
    );
}

fn owners_are_found_with_any_address_format_on_the_roll(server: &Server) {
    let lines = [
        ",,北桥路7号,韩文博",
        ",,北桥路9号,王伟",
        "1,1,101,王伟",
        "1,1,102,王伟",
        "2,1,101,王伟",
        "2,2,101,王伟",
        "3,,2-501,刘\u{e863}",
    ];
    let election = Election::nominating_on(server, &build_roll(&lines));
    assert_eq!(
        [
            &find_roll_entry(&election, "北桥路7号")["name"],
            &find_roll_entry(&election, "3-2-501")["name"]
        ],
        ["韩**", "刘**"]
    );

    let order = [
        add_candidate(&election, ["1", "1", "101"], "王伟"),
        add_candidate(&election, ["", "", "1-1-102"], "王伟"),
        add_candidate(&election, ["2", "1", "101"], "王伟"),
        add_candidate(&election, ["2", "2", "101"], "王伟"),
        add_candidate(&election, ["", "", "北桥路9号"], "王伟"),
        add_candidate(&election, ["3栋", "2单元", "501"], "刘䶮"),
        add_candidate(&election, ["", "", "北桥路7号"], "韩文博"),
    ];
    let published = [
        "王伟 1栋1单元101室",
        "王伟 1栋1单元102室",
        "王伟 2栋1单元",
        "王伟 2栋2单元",
        "王伟 北桥路9",
        "刘䶮 3栋",
        "韩文博 本小区",
    ];
    assert_eq!(publish_candidates(&election, &order), published);
}

fn a_correction_is_published_immediately_and_stays_public_after_the_roll_is_taken_down(
    server: &Server,
) {
    let election = Election::nominating(server);
    let community = format!("/api/v1/communities/{}", election.community);
    let corrections = || server.get(&election.public("roll/corrections"));
    let is_corrected =
        || server.get(election.public("").trim_end_matches('/')).ok(200)["roll_corrected"] == true;
    assert_eq!((corrections().ok(200)["items"].clone(), is_corrected()), (json!([]), false));

    for (room, mut body) in
        [("101", json!({ "area_centi_m2": 9194 })), ("107", json!({ "leave_out": true }))]
    {
        let unit = election.chair.get(&format!(
            "{community}/roll/card?unit=1-1-{room}"
        )).ok(200)["unit"]["id"].clone();
        body["reason"] = json!("房产证");
        let corrected = election
            .chair
            .post(&format!("{community}/roll/units/{}/correct", unit.as_str().unwrap()), &body);
        assert!((200..300).contains(&corrected.status), "{}", corrected.text);
    }

    let line = find_roll_entry(&election, "1-1-101");
    assert_eq!(
        (&line["area_centi_m2"], &line["units"][0]["corrected"]),
        (&json!(9194), &json!(true))
    );
    assert_eq!(find_roll_entry(&election, "1-1-102")["units"][0].get("corrected"), None);

    let listed = corrections().ok(200);
    assert_eq!(
        (&listed["items"][0]["before"]["area_centi_m2"], listed["items"][1].get("after")),
        (&json!(8050), None)
    );
    assert_eq!((&listed["total"]["people"], is_corrected()), (&json!(6), true));

    let candidate = add_candidate(&election, ["1", "1", "101"], "张三");
    publish_candidates(&election, &[candidate]);
    announce(&election).ok(200);
    assert_eq!(find_roll_entry(&election, "1-1-101"), line);

    server.wait(15 * 24 * 3600);
    server.get(&election.public("roll")).problem(410, "roll_taken_down");
    assert_eq!(corrections().ok(200), listed);

    let chair = server.sign_in(&election.chair.login, PASSWORD);
    let election = Election { chair, ..election };
    election.step("cancel", &json!({ "reason": "街道要求\t重来\r\n" })).ok(200);
    server.get(&election.public("roll/corrections")).problem(410, "roll_taken_down");
}

fn a_new_import_does_not_correct_the_published_roll(server: &Server) {
    let election = Election::nominating(server);
    election.chair.import_roll(
        &election.community,
        format!("{}1,1,108,90,周八,{},\n", roll(), id_number(8)).as_bytes(),
    );

    assert_eq!(find_roll_entry(&election, "1-1-108"), Value::Null);
    let refused = submit_paper_nomination(&election, ["1", "1", "108"], "周八", &form())
        .problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "not_on_roll");
}

fn invisible_characters_are_stripped_from_pasted_text(server: &Server) {
    let election = Election::nominating(server);
    let pasted = "\u{feff}第一章\t总则\r\n一家👨\u{200d}👩\u{b}电话\u{202d}199\u{202c}\n";
    let clean = "第一章 总则\n一家👨👩\n电话199";
    let items = json!([{
        "type": "committee",
        "title": "选举\t委员 ",
        "text": pasted,
        "scope": "whole",
        "seats": 5
    }]);
    let etag = election.chair.get(&election.path()).etag();
    let poll = election
        .chair
        .put(
            &election.path(),
            &etag,
            &json!({ "title": "业主\u{200b}大会", "text": pasted, "items": items }),
        )
        .ok(200);
    assert_eq!(
        [&poll["title"], &poll["text"], &poll["items"][0]["title"], &poll["items"][0]["text"]],
        ["业主大会", clean, "选举 委员", clean]
    );

    let objection = json!({
        "about": "roll",
        "name": "张三\u{200e}",
        "room": "101",
        "contact": "\u{202d}13900000001\u{202c}",
        "text": pasted
    });
    server.post(&election.public("objections"), &objection).ok(201);
    let looked = election
        .chair
        .request("POST", &format!("{}/objections/1/look", election.path()))
        .send()
        .ok(200);
    assert_eq!(
        [&looked["name"], &looked["contact"], &looked["text"]],
        ["张三", "13900000001", clean]
    );

    let mut pasted_form = form();
    pasted_form["resume"] = json!(pasted);
    let nominee = election.nominate("101", &pasted_form);
    assert_eq!(nominee.sees(server)["form"]["resume"], clean);

    let search = format!(
        "{}/nominations?q={}",
        election.path(),
        escaped(&format!("\u{202d}{}\u{202c}", nominee.number))
    );
    assert_eq!(election.chair.get(&search).ok(200)["items"].as_array().unwrap().len(), 1);

    let sent = election.request_code("102", "李四").ok(202);
    let widen = |digit: char| char::from_u32(u32::from(digit) + 0xfee0).unwrap();
    let code: String =
        next_code(server, "13900000002", 0).chars().map(widen).chain(['\u{202c}']).collect();
    election.try_nominate("102", "李四", &sent["challenge"], &code, &form()).ok(201);

    let (notice, mut draft) =
        begun(&election.chair, &election.path(), &json!({ "kind": "group_formed" }));
    let place = "小区\t东门\u{200b}";
    draft["parts"][0]["text"] = json!("湖光小区\u{b}筹备组成立公告");
    election.chair.put(&notice, "\"1\"", &filled(&draft, &json!([place]))).ok(200);
    assert_eq!(
        request_freeze(&election.chair, &notice, "\"2\"").ok(200)["parts"][0]["text"],
        "湖光小区 筹备组成立公告"
    );
    assert_eq!(
        seen(&election.chair, &notice, &format!("place={}&seen=hangs", escaped(place))).ok(201)["place"],
        "小区 东门"
    );

    let polls = format!("/api/v1/communities/{}/polls", election.community);
    let made =
        election.chair.post(&polls, &json!({ "title": "第二次", "items": [matter("换物业")] }));
    let rules = format!("{polls}/{}/rules", made.ok(201)["id"].as_str().unwrap());
    let change = json!({
        "key": "roll_publish_days",
        "value": { "count": 30, "unit": "days" },
        "basis": "S",
        "source": pasted
    });
    election.chair.put(&rules, &made.etag(), &json!({ "changes": [change] })).ok(200);
    let listed = election.chair.get(&rules).ok(200);
    assert_eq!(
        listed["rules"]
            .as_array()
            .unwrap()
            .iter()
            .find(|rule| rule["key"] == change["key"])
            .unwrap()["source"],
        clean
    );

    let imports = format!("/api/v1/communities/{}/roll/imports", election.community);
    let upload = election
        .chair
        .request("POST", &imports)
        .raw("text/csv", "楼栋,房号,业主姓名\n1,101,张三\n".as_bytes())
        .send();
    assert!(
        upload.problem(422, "roll_file_no_columns").to_string().contains("没有面积"),
        "{}",
        upload.text
    );
}

stories!(
    candidates_with_the_same_name_in_a_single_building_are_distinguished_by_room,
    owners_are_found_with_any_address_format_on_the_roll,
    a_correction_is_published_immediately_and_stays_public_after_the_roll_is_taken_down,
    a_new_import_does_not_correct_the_published_roll,
    invisible_characters_are_stripped_from_pasted_text
);
