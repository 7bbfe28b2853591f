//! Communities that start with a list of flats, or with no roll at all.

use crate::builders::notices::begun;
use crate::builders::polls::step;
use crate::builders::rolls::{number, set_owners};
use crate::builders::terms::{self, TermCommunity};
use crate::builders::{agenda, claims, later, verify_record};
use crate::prelude::*;

/// Four flats with 320 m² in all.
const FLATS: &str = "楼栋,单元,房号,建筑面积\n1,1,101,80\n1,1,102,80\n1,1,201,80\n1,1,202,80\n";
const OWNERS: [(&str, &str); 3] =
    [("1-1-101", "丁建国"), ("1-1-102", "王桂兰"), ("1-1-201", "赵志强")];
const SOURCE: &str = "2009 年房产测绘报告";

fn path(community: &Community<'_>, rest: &str) -> String {
    format!("/api/v1/communities/{}/{rest}", community.id)
}

/// Registers the owner at this position of [`OWNERS`], and returns the claim's path.
fn register(community: &Community<'_>, owner: u32, phone: &str, becomes: &str) -> String {
    let (room, name) = OWNERS[usize::try_from(owner).unwrap()];
    let claim = submit(community, room, name, phone);
    let looked = community.chair.request("POST", &format!("{claim}/look")).send().ok(200);

    let mut body = build_confirmation(becomes);
    body["id_number"] = json!(number(owner));
    if let Some(base) = looked.get("base") {
        body["base"] = base.clone();
    }
    decide(community, &claim, "confirm", &body).ok(200);
    claim
}

fn submit(community: &Community<'_>, room: &str, name: &str, phone: &str) -> String {
    claims::submit(community.server, &community.id, &claims::of(room, name, phone));
    let listed = community.chair.get(&path(community, "claims")).ok(200);
    let id = listed["items"].as_array().unwrap().last().unwrap()["id"].as_str().unwrap();
    path(community, &format!("claims/{id}"))
}

fn build_confirmation(becomes: &str) -> Value {
    let unit = json!({ "use": "residential", "area_centi_m2": 8000, "area_basis": "register" });
    json!({ "becomes": becomes, "unit": unit, "certificate": "吉2020第0012号", "answer": "已登记" })
}

fn decide(community: &Community<'_>, claim: &str, decision: &str, body: &Value) -> Answer {
    let etag = community.chair.request("POST", &format!("{claim}/look")).send().etag();
    let request = community.chair.request("POST", &format!("{claim}/{decision}"));
    request.header("If-Match", &etag).json(body).send()
}

/// Returns a community whose roll has only the flats of [`OWNERS`].
fn start_with_registrations(server: &Server) -> Community<'_> {
    let community = Community::new(server);
    for owner in 0..3 {
        register(&community, owner, &format!("1390431000{owner}"), "new_unit");
    }
    community
}

/// Gives the one answer that a nameless import needs, and tries to complete it.
fn accept(community: &Community<'_>, import: &str, options: &Value) -> Answer {
    let chair = &community.chair;
    let causes = chair.get(&format!("{import}/causes")).ok(200)["causes"].take();
    assert_eq!((&causes[0]["code"], causes.get(1)), (&json!("owner_missing"), None), "{causes}");

    let line = &chair.get(&format!("{import}/causes/question")).ok(200)["line"];
    let body =
        json!({ "cause": causes[0]["id"], "line": line, "answer": "owner_unknown", "alike": true });
    let request = chair.request("POST", &format!("{import}/causes/answers"));
    let answered = request.header("If-Match", "\"1\"").json(&body).send();
    answered.ok(201);

    let request = chair.request("POST", &format!("{import}/take"));
    request.header("If-Match", &answered.etag()).json(options).send()
}

fn import(community: &Community<'_>, file: &str, options: &Value) -> Answer {
    accept(community, &community.chair.upload_roll(&community.id, file.as_bytes()), options)
}

fn enter_totals(community: &Community<'_>, units: u64, area: u64) -> Answer {
    let body = json!({ "units": units, "area_centi_m2": area, "source": SOURCE });
    community.chair.request("PUT", &path(community, "roll/official-totals")).json(&body).send()
}

/// Returns the ids of the roll's versions, newest first.
fn list_versions(community: &Community<'_>) -> Vec<String> {
    let listed = community.chair.get(&path(community, "roll/versions")).ok(200);
    let items = listed["items"].as_array().unwrap();
    items.iter().map(|version| version["id"].as_str().unwrap().to_owned()).collect()
}

fn list_names(community: &Community<'_>) -> Vec<String> {
    let listed = community.chair.get(&path(community, "roll/units")).ok(200);
    let items = listed["items"].as_array().unwrap();
    items.iter().map(|unit| unit["names"].as_str().unwrap().to_owned()).collect()
}

fn list_audit_details(community: &Community<'_>, action: &str) -> Vec<Value> {
    let log = community.chair.get(&path(community, "audit?limit=200")).ok(200);
    let entries = log["items"].as_array().unwrap().iter();
    entries
        .filter(|entry| entry["action"] == action)
        .map(|entry| entry["details"].clone())
        .collect()
}

fn draft_poll(community: &Community<'_>, extent: &Value) -> String {
    let item = json!({ "type": "matter", "subject": "rebuilding", "title": "是否加装电梯" });
    let body = json!({ "title": "业主大会", "items": [item], "extent": extent });
    let id = community.chair.post(&path(community, "polls"), &body).created();
    path(community, &format!("polls/{id}"))
}

fn publish(community: &Community<'_>, poll: &str, version: &str) -> Answer {
    step(&community.chair, poll, "publish-roll", &json!({ "roll_version": version }))
}

fn publish_newest(community: &Community<'_>, poll: &str) -> Answer {
    publish(community, poll, &list_versions(community)[0])
}

fn a_community_without_a_spreadsheet_reaches_a_verified_result(server: &Server) {
    let community = start_with_registrations(server);
    assert_eq!(enter_totals(&community, 4, 32_000).ok(200)["is_complete"], false);

    let rows = json!([{ "building": "1", "stair": "1", "room": "202", "area_centi_m2": 8000 }]);
    let begun =
        community.chair.post(&path(&community, "roll/import-rows"), &json!({ "rows": rows }));
    let import = path(&community, &format!("roll/imports/{}", begun.created()));
    accept(&community, &import, &json!({})).ok(201);

    let version = list_versions(&community).remove(0);
    let Community { chair, id, .. } = community;
    let mut open = Open::of(server, Announced::of(server, chair, id, &version, 0, &agenda(), &[]));
    let teller = open.poll.appoints("teller");
    open.vote_in_favour(&teller, 3);
    open.count_and_publish();

    let result = server.get(&open.path("result")).ok(200);
    assert_eq!(result["certified"]["items"][0]["readings"]["by_rule"]["verdict"], "carried");
    assert!(result.to_string().contains("32000"), "the nameless flat counts: {result}");
    verify_record(&open);
}

fn a_file_without_names_needs_one_answer(server: &Server) {
    let community = Community::new(server);
    for (file, flats) in [
        ("序号,房号,面积\n1,1-1-101,80\n2,1-1-102,80\n", 2),
        ("楼栋,单元,房号,业主姓名,面积\n1,1,101,,80\n1,1,102,,80\n1,1,201,,80\n", 3),
        (
            "楼栋,单元,房号,面积,楼栋,单元,房号,面积\n1,1,101,80,1,1,102,80\n1,1,201,80,1,1,202,80\n",
            4,
        ),
    ] {
        let version = &import(&community, file, &json!({})).ok(201)["version"];
        let total = json!({ "people": flats, "area_centi_m2": flats * 8000 });
        assert_eq!(version["without_parking"], total, "{file}");
    }

    // A roll that began with an import needs no official totals.
    enter_totals(&community, 4, 32_000).problem(409, "official_totals_unneeded");
    publish_newest(&community, &draft_poll(&community, &json!([]))).ok(200);
}

fn a_file_without_names_keeps_imported_and_registered_names(server: &Server) {
    let registered = start_with_registrations(server);
    import(&registered, FLATS, &json!({})).ok(201);
    assert_eq!(list_names(&registered)[..3], ["丁**", "王**", "赵**"]);

    let id = registered.operator.create_community("东湖小区");
    let chair = registered.operator.add_staff(&id, "chair");
    let imported = Community { chair, id, ..registered };
    imported.chair.import_version(&imported.id, "楼栋,单元,房号,面积,业主\n1,1,101,80,孙红梅\n");
    import(&imported, FLATS, &json!({})).ok(201);

    let names = list_names(&imported);
    assert_eq!((names[0].as_str(), names.len()), ("孙**", 4));
}

fn only_the_first_approval_may_omit_its_base_and_it_can_be_undone(server: &Server) {
    let community = Community::new(server);
    let first = register(&community, 0, "13904310000", "new_unit");

    let second = submit(&community, "1-1-102", "王桂兰", "13904310001");
    decide(&community, &second, "confirm", &build_confirmation("new_unit")).problem(412, "stale");

    let undo = json!({ "reason": "not_proven", "answer": "确认错了", "undo": true });
    decide(&community, &first, "reject", &undo).ok(200);
    assert!(list_names(&community).is_empty());

    register(&community, 2, "13904310002", "new_unit");
    assert_eq!(list_names(&community), ["赵**"]);
}

fn a_first_registration_is_not_a_changed_phone_number(server: &Server) {
    let community = start_with_registrations(server);
    let count_changes = || list_audit_details(&community, "claim.phone_changed").len();
    import(&community, FLATS, &json!({})).ok(201);
    let identify = |room: &str, name: &str, phone: &str, id_number: String| {
        let claim = submit(&community, room, name, phone);
        let mut body = build_confirmation("identifies");
        body["base"] = json!(list_versions(&community)[0]);
        body["id_number"] = json!(id_number);
        decide(&community, &claim, "confirm", &body).ok(200);
    };

    identify("1-1-202", "孙红梅", "13904310003", number(3));
    assert_eq!(count_changes(), 0);

    // Making an owner unknown first does not hide a new number.
    set_owners(&community.chair, &community.id, "1-1-102", &json!([{ "name": "待查" }]));
    identify("1-1-102", "周德海", "13904310004", number(4));
    assert_eq!(count_changes(), 1);

    // Nor does registering a nameless flat for somebody who is already on the roll.
    import(&community, "楼栋,单元,房号,面积\n1,1,301,80\n", &json!({ "keep_others": true }))
        .ok(201);
    identify("1-1-301", "丁建国", "13904310005", number(0));
    assert_eq!(count_changes(), 2);
}

fn a_roll_is_published_only_once_it_matches_the_official_totals(server: &Server) {
    let community = start_with_registrations(server);
    let registered_only = list_versions(&community).remove(0);
    let poll = draft_poll(&community, &json!([]));
    publish_newest(&community, &poll).problem(409, "official_totals_missing");

    enter_totals(&community, 0, 40_000).problem(422, "field_invalid");
    enter_totals(&community, 5, 40_000).ok(200);
    let refused = publish_newest(&community, &poll).problem(409, "roll_incomplete");
    assert!(refused.to_string().contains("不用姓名"), "{refused}");

    // Neither an import that is too small nor a poll for one building gets around the rule.
    import(&community, FLATS, &json!({})).ok(201);
    publish_newest(&community, &poll).problem(409, "roll_incomplete");
    let partial = draft_poll(&community, &json!([{ "building": "1" }]));
    publish_newest(&community, &partial).problem(409, "roll_incomplete");

    assert_eq!(enter_totals(&community, 4, 32_100).ok(200)["is_complete"], false);
    assert_eq!(enter_totals(&community, 4, 32_050).ok(200)["is_complete"], true);
    publish(&community, &poll, &registered_only).problem(409, "roll_incomplete");
    let id = publish_newest(&community, &poll).ok(200)["id"].take();

    let totals = json!({ "units": 4, "area_centi_m2": 32_050, "source": SOURCE });
    let roll = server.get(&format!("/api/v1/public/polls/{}/roll", id.as_str().unwrap())).ok(200);
    assert_eq!(roll["official_totals"], totals);
    let logged = list_audit_details(&community, "roll.official_totals_entered");
    assert!(logged.len() == 3 && logged.contains(&totals), "{logged:?}");
}

fn a_complete_roll_can_be_corrected_but_not_shrunk(server: &Server) {
    let community = start_with_registrations(server);
    let registered_only = list_versions(&community).remove(0);
    enter_totals(&community, 4, 32_000).ok(200);
    import(&community, FLATS, &json!({})).ok(201);

    let chair = &community.chair;
    let flat = path(&community, "roll/flats/1/1/202");
    let corrected = json!({ "area_centi_m2": 8956, "owners": [{ "name": "孙红梅" }] });
    chair.request("PUT", &flat).json(&corrected).send().ok(200);

    let restore = path(&community, &format!("roll/versions/{registered_only}/restore"));
    let body = json!({ "base": list_versions(&community)[0], "reason": "导错了" });
    chair.post(&restore, &body).problem(409, "below_official_totals");
    chair.request("DELETE", &flat).send().problem(409, "below_official_totals");
    let one_flat = "楼栋,单元,房号,面积\n1,1,101,80\n";
    import(&community, one_flat, &json!({ "most_removed": 1 }))
        .problem(409, "below_official_totals");

    // Entering the same figures again, for example to correct their source, changes nothing.
    enter_totals(&community, 4, 32_000).ok(200);
    publish_newest(&community, &draft_poll(&community, &json!([]))).ok(200);
}

fn totals_that_are_corrected_after_publication_stop_the_announcement(server: &Server) {
    let community = start_with_registrations(server);
    enter_totals(&community, 3, 24_000).ok(200);
    let poll = draft_poll(&community, &json!([]));
    publish_newest(&community, &poll).ok(200);
    enter_totals(&community, 4, 32_000).ok(200);

    server.wait(13 * DAY);
    let chair = server.sign_in(&community.chair.login, PASSWORD);
    let dates = json!({ "opens": later(13 * DAY, 21), "closes": later(13 * DAY, 31) });
    step(&chair, &poll, "announce", &dates).problem(409, "roll_incomplete");
    let road = chair.get(&format!("{poll}/road")).ok(200);
    assert_eq!(road["next"]["blockers"][0]["code"], "roll_incomplete");
}

fn recorded_votes_and_petitions_do_not_use_an_incomplete_roll(server: &Server) {
    let community = start_with_registrations(server);
    let body = json!({ "purpose": "signed_vote", "title": "加装电梯", "text": "见方案" });
    let vote = community.chair.post(&path(&community, "lists"), &body).created();
    let publish_path = path(&community, &format!("lists/{vote}/publish"));
    let publish_vote = || community.chair.request("POST", &publish_path).send();
    let read_public = |rest: &str| {
        server.get(&format!("/api/v1/public/communities/{}{rest}", community.id)).ok(200)
    };

    publish_vote().problem(409, "official_totals_missing");
    assert_eq!(read_public("/petitions")["has_roll"], false);
    assert_eq!(read_public("")["owners"], Value::Null);

    enter_totals(&community, 4, 32_000).ok(200);
    import(&community, FLATS, &json!({})).ok(201);
    publish_vote().ok(200);
    assert_eq!(read_public("/petitions")["has_roll"], true);
    assert_eq!(read_public("")["owners"], 4);
}

fn a_poll_shows_only_totals_that_its_roll_has_matched(server: &Server) {
    let community = start_with_registrations(server);
    enter_totals(&community, 3, 24_000).ok(200);
    let poll = draft_poll(&community, &json!([]));
    let id = publish_newest(&community, &poll).ok(200)["id"].take();

    let public_roll = format!("/api/v1/public/polls/{}/roll", id.as_str().unwrap());
    let read_totals = || server.get(&public_roll).ok(200)["official_totals"].take();
    let notice_has_totals = || {
        let (_, draft) = begun(&community.chair, &poll, &json!({ "kind": "roll" }));
        draft["parts"].to_string().contains(SOURCE)
    };
    assert_eq!(read_totals()["units"], 3);
    assert!(notice_has_totals());

    enter_totals(&community, 4, 32_000).ok(200);
    import(&community, FLATS, &json!({})).ok(201);
    assert_eq!(read_totals(), Value::Null);
    assert!(!notice_has_totals());

    publish_newest(&community, &poll).ok(200);
    assert_eq!(read_totals()["units"], 4);
}

fn counting_parking_spaces_needs_new_totals(server: &Server) {
    let community = start_with_registrations(server);
    enter_totals(&community, 4, 32_000).ok(200);
    import(&community, FLATS, &json!({})).ok(201);

    // The roll has no parking space yet, so it still adds up to the old figures.
    import(&community, FLATS, &json!({ "parking_as_area": true })).ok(201);
    let comparison = community.chair.get(&path(&community, "roll/official-totals")).ok(200);
    assert_eq!(comparison["is_complete"], false);
    assert_eq!(comparison["official"], Value::Null);

    let flat = path(&community, "roll/flats/1/1/202");
    community.chair.request("DELETE", &flat).send().problem(409, "below_official_totals");

    assert_eq!(enter_totals(&community, 5, 33_250).ok(200)["is_complete"], false);
    let space = json!({ "use": "parking", "area_centi_m2": 1250, "owners": [{ "name": "待查" }] });
    let request = community.chair.request("PUT", &path(&community, "roll/flats/9/-/B001"));
    request.json(&space).send().ok(201);

    let comparison = community.chair.get(&path(&community, "roll/official-totals")).ok(200);
    assert_eq!(comparison["is_complete"], true);
}

fn an_undone_registration_leaves_a_flat_that_the_totals_need(server: &Server) {
    let community = Community::new(server);
    let needed = register(&community, 0, "13904310000", "new_unit");
    register(&community, 1, "13904310001", "new_unit");
    assert_eq!(enter_totals(&community, 2, 16_000).ok(200)["is_complete"], true);
    let surplus = register(&community, 2, "13904310002", "new_unit");

    let undo = json!({ "reason": "not_proven", "answer": "确认错了", "undo": true });
    decide(&community, &surplus, "reject", &undo).ok(200);
    assert_eq!(list_names(&community), ["丁**", "王**"]);

    decide(&community, &needed, "reject", &undo).ok(200);
    let names = list_names(&community);
    assert!(names.len() == 2 && names[0] != "丁**", "{names:?}");

    // Only a flat whose owner is unknown accepts this decision.
    let claim = submit(&community, "1-1-101", "孙红梅", "13904310003");
    let mut body = build_confirmation("identifies");
    body["base"] = json!(list_versions(&community)[0]);
    decide(&community, &claim, "confirm", &body).ok(200);
    assert_eq!(list_names(&community), ["孙**", "王**"]);
}

fn a_member_is_matched_when_their_flat_gets_its_first_name(server: &Server) {
    let community = Community::new(server);
    let Community { chair, id, .. } = &community;
    let members = ["丁建国", "王桂兰", "赵志强", "孙红梅", "周德海"];
    TermCommunity::new(server, chair, id, &members, &[], 400);
    let find_room =
        |name: &str| terms::member(&terms::current(chair, id), name)["unit"]["room"].take();

    register(&community, 0, "13904310000", "new_unit");
    register(&community, 1, "13904310001", "new_unit");
    assert_eq!(find_room("王桂兰"), "102");

    import(&community, FLATS, &json!({})).ok(201);
    register(&community, 2, "13904310002", "identifies");
    assert_eq!(find_room("赵志强"), "201");

    // A buyer may only share the member's name.
    set_owners(chair, id, "1-1-202", &json!([{ "name": "吴立新" }]));
    set_owners(chair, id, "1-1-202", &json!([{ "name": "孙红梅" }]));
    assert_eq!(find_room("孙红梅"), Value::Null);
}

stories!(
    a_community_without_a_spreadsheet_reaches_a_verified_result,
    a_file_without_names_needs_one_answer,
    a_file_without_names_keeps_imported_and_registered_names,
    only_the_first_approval_may_omit_its_base_and_it_can_be_undone,
    a_first_registration_is_not_a_changed_phone_number,
    a_roll_is_published_only_once_it_matches_the_official_totals,
    a_complete_roll_can_be_corrected_but_not_shrunk,
    totals_that_are_corrected_after_publication_stop_the_announcement,
    recorded_votes_and_petitions_do_not_use_an_incomplete_roll,
    a_poll_shows_only_totals_that_its_roll_has_matched,
    counting_parking_spaces_needs_new_totals,
    an_undone_registration_leaves_a_flat_that_the_totals_need,
    a_member_is_matched_when_their_flat_gets_its_first_name,
);
