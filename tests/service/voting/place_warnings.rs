//! Tests what staff are told about their place, from choosing it to announcing a poll.

use crate::builders::drafts::{DAY as DAY_MS, ROLL, time};
use crate::builders::polls::step;
use crate::builders::{Stage, later, list_kinds, make_key, read_list, rfc3339};
use crate::prelude::*;
use crate::support::database::execute;

const PLACE_WARNINGS: [&str; 3] = ["official_platform", "platform_not_counted", "named_votes"];

fn save_community(stage: &Stage<'_>, fields: &Value) {
    let shown = stage.chair.get(&stage.community);
    let current = shown.ok(200);
    let mut body =
        json!({ "name": "湖光小区", "address": current["address"], "rules": current["rules"] });
    body.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());

    stage.chair.put(&stage.community, &shown.etag(), &body).ok(200);
}

fn draft_in<'s>(server: &'s Server, place: &str) -> Stage<'s> {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    save_community(&stage, &json!({ "rules": place }));
    stage
}

fn choose_method(stage: &Stage<'_>, is_paper_only: bool, ballot: &str) {
    let body = json!({
        "title": "业主大会",
        "items": [matter("是否续聘")],
        "paper_only": is_paper_only,
        "ballot": ballot
    });
    stage.chair.put(&stage.poll, &stage.chair.get(&stage.poll).etag(), &body).ok(200);
}

fn list_warnings(stage: &Stage<'_>) -> Vec<String> {
    let timeline = stage.chair.get(&format!("{}/road", stage.poll)).ok(200);
    let codes = timeline["warnings"].as_array().unwrap().iter().map(|one| one["code"].as_str());
    codes.flatten().filter(|code| PLACE_WARNINGS.contains(code)).map(str::to_owned).collect()
}

fn find_task(stage: &Stage<'_>) -> Option<String> {
    let listed = stage.chair.get(&format!("{}/tasks", stage.community)).ok(200);
    let tasks = listed["tasks"].as_array().unwrap();
    tasks.iter().find(|task| task["kind"] == "check_place").map(Value::to_string)
}

/// Stores the community as a release without revisions would have.
fn store_as_released(stage: &Stage<'_>) {
    execute(stage.server, "UPDATE communities SET place_revision = 0;");
}

fn every_listed_place_can_be_chosen_and_hold_a_poll(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let places = server.get("/api/v1/public/places").ok(200)["items"].take();
    let places = places.as_array().unwrap();
    let is_region = |place: &&Value| place["province"].is_null() && place["id"] != "national";
    assert_eq!(places.iter().filter(is_region).count(), 31);

    for place in places {
        let fields =
            json!({ "rules": place["rules"], "unsupported_place": place["unsupported_place"] });
        save_community(&stage, &fields);
        choose_method(&stage, false, "secret");

        assert_eq!(stage.seen()["rules"]["id"], place["rules"], "the draft follows its community");
        assert_eq!(place["supported"], place["unsupported_place"].is_null(), "{place}");
        let is_refused = list_warnings(&stage).contains(&"platform_not_counted".to_owned());
        assert_eq!(place["phone"]["accepted"], !is_refused, "{place}");
        assert_eq!(find_task(&stage), None, "whoever chooses a place has just read about it");
    }
}

fn changchun_is_told_its_own_law(server: &Server) {
    let places = server.get("/api/v1/public/places").ok(200)["items"].take();
    let place = places.as_array().unwrap().iter().find(|one| one["id"] == "jilin-changchun");
    let place = place.unwrap();

    assert_eq!(place["phone"]["law"], "platform");
    assert_eq!(place["phone"]["accepted"], true);
    let phone = place["phone"]["text"]["zh"].as_str().unwrap();
    assert!(phone.contains("第 24 条（2022-05-07"), "{phone}");
    assert_eq!(place["ballot"]["law"], "signed");
    assert_eq!(place["suggests_paper_only"], true);
    assert_eq!(place["tellers"], json!({ "min": 5, "max": 11 }));
}

fn each_warning_ends_when_its_advice_is_taken(server: &Server) {
    let stage = draft_in(server, "jilin");
    for (place, is_paper_only, ballot, expected) in [
        ("jilin", false, "secret", &[][..]),
        ("jilin-changchun", false, "secret", &["official_platform", "named_votes"]),
        ("jilin-changchun", true, "secret", &["named_votes"]),
        ("jilin-changchun", true, "signed", &[]),
        ("beijing", false, "secret", &["platform_not_counted"]),
        ("beijing", true, "secret", &[]),
        ("shanghai", false, "secret", &["official_platform"]),
        ("shandong-jinan", true, "secret", &["named_votes"]),
        ("shandong-jinan", true, "signed", &[]),
    ] {
        save_community(&stage, &json!({ "rules": place }));
        choose_method(&stage, is_paper_only, ballot);
        assert_eq!(list_warnings(&stage), expected, "{place} {is_paper_only} {ballot}");
    }
}

fn changchun_warns_of_phone_votes_only_once(server: &Server) {
    let stage = draft_in(server, "jilin-changchun");
    choose_method(&stage, false, "secret");
    assert!(list_warnings(&stage).contains(&"official_platform".to_owned()));

    stage.publishes(ROLL);
    assert_eq!(list_warnings(&stage), ["named_votes"]);
}

fn a_draft_takes_the_method_of_a_corrected_place_unless_staff_chose_one(server: &Server) {
    let stage = draft_in(server, "guangdong");
    assert_eq!(stage.seen()["ballot"], "signed");
    save_community(&stage, &json!({ "rules": "jilin" }));
    assert_ne!(stage.seen()["paper_only"], true);

    choose_method(&stage, true, "signed");
    save_community(&stage, &json!({ "rules": "tianjin" }));
    assert_eq!(stage.seen()["ballot"], "signed");
}

#[test]
fn a_draft_stays_on_paper_after_a_change_of_place_if_phones_cannot_reach_the_service() {
    let server = Server::on_localhost();
    let stage = Stage::new(&server, &[matter("是否续聘")]);
    assert_ne!(stage.seen()["paper_only"], true);
    save_community(&stage, &json!({ "rules": "guangdong" }));
    assert_eq!(stage.seen()["ballot"], "signed");

    save_community(&stage, &json!({ "rules": "jilin" }));

    assert_eq!(stage.seen()["paper_only"], true);
    assert_ne!(stage.seen()["ballot"], "signed");
}

fn only_drafts_follow_a_corrected_place_and_they_keep_lawful_choices(server: &Server) {
    let stage = draft_in(server, "national");
    let choice = |key: &str, value: Value| json!({ "key": key, "value": value, "basis": "S", "source": "议事规则第九条" });
    let second_tally = [choice("non_response", json!("follows_majority"))];
    let notice = json!({ "count": 20, "unit": "days" });
    stage.choose_rules(&[second_tally[0].clone(), choice("notice_days", notice.clone())]).ok(200);
    let read_rule = |key: &str| {
        let rules = stage.chair.get(&format!("{}/rules", stage.poll)).ok(200);
        let rule = rules["rules"].as_array().unwrap().iter().find(|rule| rule["key"] == key);
        rule.unwrap()["value"].clone()
    };

    save_community(&stage, &json!({ "rules": "guangdong-dongguan" }));
    assert_eq!(read_rule("notice_days"), notice);
    assert_eq!(read_rule("non_response"), "not_participating");
    assert_eq!(read_rule("formation"), "all_seats");
    let refused = stage.choose_rules(&second_tally).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "fixed_by_law");

    stage.publishes(ROLL);
    let published = stage.seen()["rules"].take();
    save_community(&stage, &json!({ "rules": "tianjin" }));
    assert_eq!(stage.seen()["rules"], published);

    let back = json!({ "to": "draft", "reason": "地方选错了" });
    stage.step("go-back", &back).ok(200);
    assert_eq!(stage.seen()["rules"]["id"], "tianjin");
}

fn a_poll_under_national_rules_stays_warned_when_its_city_gets_its_own(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    save_community(&stage, &json!({ "rules": "national" }));
    stage.publishes(ROLL);
    save_community(&stage, &json!({ "unsupported_place": "guangzhou" }));

    save_community(&stage, &json!({ "rules": "guangdong-guangzhou" }));
    let timeline = stage.chair.get(&format!("{}/road", stage.poll));
    assert!(timeline.text.contains("本系统没有按广州的地方规定"), "{}", timeline.text);
}

fn a_moved_draft_with_too_many_seats_cannot_publish_its_roll(server: &Server) {
    let stage = draft_in(server, "beijing");
    let election = json!({ "type": "committee", "title": "选举", "scope": "whole", "seats": 13 });
    let body = json!({ "title": "业主大会", "items": [election] });
    stage.chair.put(&stage.poll, &stage.chair.get(&stage.poll).etag(), &body).ok(200);
    save_community(&stage, &json!({ "rules": "national" }));

    let community = stage.community.rsplit('/').next().unwrap();
    let roll = stage.chair.import_roll(community, ROLL.as_bytes());
    assert_eq!(stage.next_step()["blockers"][0]["code"], "package_unsound");
    let today = read_list(&stage.chair, community);
    assert!(today.to_string().contains("席位太多"), "{today}");
    assert!(!list_kinds(&today).contains(&"publish_roll"), "{today}");

    let refused = stage.step("publish-roll", &json!({ "roll_version": roll["id"] }));
    assert!(refused.problem(409, "package_unsound").to_string().contains("请先修改表决事项"));
}

fn an_existing_community_gets_one_task_if_its_law_has_changed(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    for (rules, unsupported, address, expected) in [
        ("jilin-changchun", None, "湖光路1号", Some("长春")),
        ("national", Some("hangzhou"), "湖光路1号", Some("杭州")),
        ("national", None, "广东省佛山市湖光路1号", Some("广东")),
        ("shandong", None, "济南市湖光路1号", Some("济南")),
        ("national", Some("sichuan"), "成都市湖光路1号", None),
        ("national", None, "深圳市湖光路1号", None),
        ("national", None, "湖光路1号", None),
        ("chongqing", None, "重庆市湖光路1号", None),
    ] {
        let place = json!({ "rules": rules, "unsupported_place": unsupported, "address": address });
        save_community(&stage, &place);
        store_as_released(&stage);

        save_community(&stage, &json!({ "name": "湖光家园" }));
        let task = find_task(&stage);
        assert_eq!(task.is_some(), expected.is_some(), "{place}");
        assert!(task.unwrap_or_default().contains(expected.unwrap_or_default()), "{place}");

        save_community(&stage, &json!({ "place_checked": true }));
        assert_eq!(find_task(&stage), None, "{place}");
    }
}

/// Publishes a roll in Changchun, and waits until the meeting can be announced.
fn publish_in_changchun(server: &Server, is_paper_only: bool) -> Announced<'_> {
    let body =
        json!({ "title": "业主大会", "items": [matter("是否续聘")], "paper_only": is_paper_only });
    let mut poll = PollBuilder::new(server).place("jilin-changchun").body(&body).publish_roll();
    poll.wait(server, 9 * DAY);
    poll
}

fn announce_for(poll: &Announced<'_>, days: i64) -> Answer {
    let opens = time(&later(poll.waited, 21));
    let dates = json!({ "opens": rfc3339(opens), "closes": rfc3339(opens + days * DAY_MS) });
    step(&poll.chair, &poll.path, "announce", &dates)
}

fn list_extension_ends(poll: &Announced<'_>) -> Vec<Value> {
    let timeline = poll.chair.get(&format!("{}/road", poll.path)).ok(200);
    timeline["extension_ends"].as_array().cloned().unwrap_or_default()
}

fn phone_voting_in_changchun_lasts_at_most_30_days_with_its_extension(server: &Server) {
    let poll = publish_in_changchun(server, false);
    let refused = announce_for(&poll, 31).problem(422, "vote_window");
    assert!(refused.to_string().contains("5 到 30 天"), "{refused}");

    let announced = announce_for(&poll, 26).ok(200);
    let limit = time(announced["meeting"]["opens"].as_str().unwrap()) + 30 * DAY_MS;
    assert_eq!(list_extension_ends(&poll).len(), 4);

    poll.create_voters("业主同意");
    make_key(server, &poll);
    let opening = format!("{}/opening", poll.path);
    let too_late = json!({ "extend_until": rfc3339(limit + 1000) });
    let refused = poll.chair.post(&opening, &too_late).problem(422, "extension_not_allowed");
    assert_eq!(time(refused["latest"].as_str().unwrap()), limit);
    poll.chair.post(&opening, &json!({ "extend_until": refused["latest"] })).ok(201);
}

fn paper_voting_in_changchun_may_last_60_days_but_then_has_no_extension(server: &Server) {
    let poll = publish_in_changchun(server, true);

    announce_for(&poll, 60).ok(200);
    assert_eq!(list_extension_ends(&poll).len(), 0);
}

fn a_roll_published_without_a_limit_on_voting_keeps_its_periods(server: &Server) {
    let poll = publish_in_changchun(server, false);
    execute(server, r#"UPDATE polls SET meaning = replace(meaning, '"max_voting_days":30,', '');"#);

    announce_for(&poll, 60).ok(200);
    assert_eq!(list_extension_ends(&poll).len(), 15);
}

stories!(
    phone_voting_in_changchun_lasts_at_most_30_days_with_its_extension,
    paper_voting_in_changchun_may_last_60_days_but_then_has_no_extension,
    a_roll_published_without_a_limit_on_voting_keeps_its_periods,
    a_draft_takes_the_method_of_a_corrected_place_unless_staff_chose_one,
    every_listed_place_can_be_chosen_and_hold_a_poll,
    changchun_is_told_its_own_law,
    each_warning_ends_when_its_advice_is_taken,
    changchun_warns_of_phone_votes_only_once,
    only_drafts_follow_a_corrected_place_and_they_keep_lawful_choices,
    a_poll_under_national_rules_stays_warned_when_its_city_gets_its_own,
    a_moved_draft_with_too_many_seats_cannot_publish_its_roll,
    an_existing_community_gets_one_task_if_its_law_has_changed
);
