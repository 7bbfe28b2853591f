//! Tests of choosing between several options, from the draft through both rounds to the filing.

use yepiao::crypto::hash::Digest;

use crate::builders::papers::weight;
use crate::builders::polls::step;
use crate::builders::terms::term_body;
use crate::builders::{Desk, later, read_list, roll};
use crate::prelude::*;
use crate::support::pictures::PAPER;

const OFFERS: [&str; 3] = ["绿园物业", "万家物业", "安居物业"];
const NONE_OF_THESE: &str = "都不同意";

fn offer(name: &str) -> Value {
    json!({ "name": name, "cells": [format!("{name}的报价"), "三年"] })
}

fn choice() -> Value {
    json!({ "type": "choice", "subject": "property_company", "title": "选聘物业公司", "columns": ["物业费", "期限"],
        "offers": OFFERS.map(offer) })
}

fn offer_names(item: &Value) -> Vec<String> {
    item["offers"]
        .as_array()
        .unwrap()
        .iter()
        .map(|offer| offer["name"].as_str().unwrap().to_owned())
        .collect()
}

fn read_package(poll: &Announced<'_>) -> Value {
    serde_json::from_str(
        &poll.chair.get(&format!("/api/v1/public/polls/{}/package.json", poll.poll)).text,
    )
    .unwrap()
}

fn answer_position(open: &Open<'_>, answer: &str) -> usize {
    open.election.parameters().questions[0]
        .answers
        .iter()
        .position(|known| known == answer)
        .unwrap()
}

fn create_run_off(poll: &Announced<'_>) -> Answer {
    poll.chair.request("POST", &format!("{}/run-off", poll.path)).send()
}

fn is_run_off_offered(poll: &Announced<'_>) -> bool {
    poll.chair.get("/api/v1/work").text.contains("\"run_off\"")
}

/// Each voter in turn casts one of the answers. Then the poll is counted and published. Returns the
/// result of its first item.
fn vote_and_publish(open: &mut Open<'_>, answers: &[&str]) -> Value {
    let teller = open.poll.appoints("teller");
    for (voter, answer) in answers.iter().enumerate() {
        open.votes(&teller, voter, answer_position(open, answer), 1);
    }

    open.count_and_publish();
    open.result()["certified"]["items"][0].clone()
}

fn a_draft_normalises_and_validates_its_options(server: &Server) {
    let (community, chair) = create_community(server);
    let create = |field: &str, value: Value| {
        let mut item = choice();
        item[field] = value;
        chair.post(
            &format!("/api/v1/communities/{community}/polls"),
            &json!({ "title": "业主大会", "items": [item] }),
        )
    };

    let pasted = json!({
        "name": " 绿园\u{200b}物业\t",
        "cells": ["1.80 元\r\n含电梯费", ""],
        "amount": 1_200_000
    });
    let draft = create("offers", json!([pasted, offer("万家物业")])).ok(201);
    let item = &draft["items"][0];
    assert_eq!(
        item["offers"][0],
        json!({ "name": "绿园物业", "cells": ["1.80 元\n含电梯费", ""], "amount": 1_200_000 })
    );
    assert_eq!((&item["offers"][1], &item["majority"]), (&offer("万家物业"), &json!("ordinary")));
    for absent in ["offer_seed", "follows", "run_off", "extent", "annexes"] {
        assert!(draft.get(absent).is_none(), "{absent}");
    }

    let ten: Vec<Value> = (0..10).map(|number| offer(&format!("第{number}家"))).collect();
    for (field, value, pointer) in [
        ("offers", json!(ten), "/items/0/offers"),
        ("offers", json!([offer("绿园物业"), offer("绿园物业 ")]), "/items/0/offers/1/name"),
        ("offers", json!([offer("绿园物业"), offer(NONE_OF_THESE)]), "/items/0/offers/1/name"),
        ("offers", json!([offer(" "), offer("绿园物业")]), "/items/0/offers/0/name"),
        ("columns", json!(["物业费"]), "/items/0/offers/0/cells"),
        ("subject", json!("committee"), "/items/0/subject"),
    ] {
        let refused = create(field, value).problem(422, "field_invalid");
        assert_eq!(refused["errors"][0]["pointer"], pointer, "{refused}");
    }

    // Options can be added while the roll is on display, but the announcement needs at least two.
    let poll = create("offers", json!([offer("绿园物业")])).created();
    let version = chair.import_roll(&community, roll(3).as_bytes())["id"].clone();
    let path = format!("/api/v1/communities/{community}/polls/{poll}");
    let poll = Announced { chair, community, poll, path, waited: 0 };
    poll.step("publish-roll", &json!({ "roll_version": version }));
    assert!(poll.chair.get(&format!("{}/road", poll.path)).text.contains("too_few_offers"));
}

fn the_package_states_how_the_poll_is_held(server: &Server) {
    let poll = Announced::new(server);
    let view = poll.chair.get(&poll.path).ok(200);
    let expected = format!(
        r#"{{"ballot":"secret","community":"湖光小区","items":[{{"subject":"property_company","text":"","title":"是否选聘绿园物业","type":"matter"}}],"paper_only":false,"participation_visible":true,"roll":{},"rules":{},"text":"","title":"业主大会","version":3}}"#,
        view["roll"]["digest"], view["rules"]["digest"]
    );
    assert_eq!(
        server.get(&format!("/api/v1/public/polls/{}/package.json", poll.poll)).text,
        expected
    );
    assert!(view.get("offer_seed").is_none());
}

fn the_announcement_orders_options_by_a_reproducible_draw(server: &Server) {
    let mut item = choice();
    // With nine options, the chance of drawing the original order is 1 in 362,880.
    item["offers"] = (1..=9).map(|number| offer(&format!("第{number}家"))).collect();
    let poll = Announced::asking(server, &roll(3), &json!([item]));
    let view = server.get(&format!("/api/v1/public/polls/{}", poll.poll)).ok(200);
    let announced_at: jiff::Timestamp =
        view["meeting"]["announced_at"].as_str().unwrap().parse().unwrap();
    let seed = format!("{}-{}", poll.poll, announced_at.as_millisecond());
    assert_eq!(view["offer_seed"], seed);

    let mut drawn = offer_names(&item);
    drawn.sort_by_key(|name| {
        Digest::of(format!("yepiao/draw/v1|{seed}|{name}").as_bytes()).to_string()
    });
    let package = read_package(&poll);
    let expected: Value = drawn.iter().map(|name| offer(name)).collect();
    assert_eq!(
        (&view["items"][0]["offers"], &package["items"][0]["offers"]),
        (&expected, &expected)
    );
    assert_eq!(package["version"], 3);

    // The poll has no election, so no task or notice mentions candidates.
    for path in [format!("{}/road", poll.path), "/api/v1/work".to_owned()] {
        let text = poll.chair.get(&path).text;
        assert!(
            !text.contains("nominat") && !text.contains("candidate") && !text.contains("候选人"),
            "{text}"
        );
    }

    let notice =
        poll.chair.post(&format!("{}/notices", poll.path), &json!({ "kind": "meeting" })).text;
    assert!(
        drawn.iter().all(|name| notice.contains(name)) && !notice.contains("候选人"),
        "{notice}"
    );
    assert!(
        ["得票最多不等于选定", "可以就前两名的方案进行第二轮表决", "方案对比表"]
            .iter()
            .all(|text| notice.contains(text)),
        "{notice}"
    );
}

fn record_mandate(desk: &Desk<'_>, voter: usize, mut mandate: Value) {
    let teller = &desk.tellers[0];
    let path = &desk.open.poll.path;
    mandate["number"] = json!(desk.open.voters[voter].number);
    let recorded = teller.post(&format!("{path}/mandates"), &mandate).ok(201);
    let folder = format!("{path}/documents/{}", recorded["folder"].as_str().unwrap());
    teller.request("POST", &folder).raw("application/pdf", PAPER.as_bytes()).send().ok(201);
}

/// Eleven of twelve owners vote, using every voting method. The three options get five, four and
/// one votes, and one owner rejects them all.
fn count_first_round(desk: &mut Desk<'_>) -> Value {
    let [first, second, third] = OFFERS;
    record_mandate(
        desk,
        3,
        json!({ "kind": "help", "witnesses": ["见证甲", "见证乙"], "property_staff": false }),
    );
    for (voter, answer) in
        [first, first, first, first, second, second, second, NONE_OF_THESE].into_iter().enumerate()
    {
        desk.open.votes(&desk.tellers[0], voter, answer_position(&desk.open, answer), 1);
    }

    let proxy = json!({ "kind": "proxy", "agent": "司马代理", "id_number": "990104196705178472", "property_staff": false,
        "items": [0], "instructed": true, "until": later(desk.open.poll.waited, 1) });
    record_mandate(desk, 9, proxy);
    let proxy_paper = desk.gives(9);
    let form = desk.does(0, "forms", &json!({})).text;
    assert!(
        OFFERS.iter().chain(&[NONE_OF_THESE, "弃权"]).all(|answer| form.contains(answer)),
        "{form}"
    );
    assert_eq!(desk.takes(&proxy_paper, "by_agent").ok(200)["fate"], "valid");
    desk.votes(8);
    desk.votes(10);

    let none = weight(0, 0);
    let mut options = vec![none.clone(); 5];
    for (voter, answer) in [(8, first), (9, second), (10, third)] {
        options[answer_position(&desk.open, answer)] = weight(1, desk.area(&[voter]));
    }
    let all = weight(3, desk.area(&[8, 9, 10]));
    let tally = |options: &[Value]| {
        json!({ "pile": { "unused": 0, "valid": 3, "void": 0, "duplicate": 0 },
            "questions": [{ "options": options, "valid": all, "blank": none, "invalid": none }] })
    };

    desk.closes();
    desk.does(0, "tally", &tally(&options[..3])).problem(422, "field_invalid");
    for teller in 0..2 {
        desk.does(teller, "tally", &tally(&options)).ok(200);
    }

    desk.does(1, "seal", &desk.scans(0, PAPER.as_bytes()).ok(200)).ok(200);
    desk.open.count_comes_to("signing");
    desk.open.opens();
    desk.open.result()["certified"].clone()
}

fn open_draft<'s>(server: &'s Server, before: &Announced<'s>, draft: &Value) -> Announced<'s> {
    let poll = draft["id"].as_str().unwrap().to_owned();
    let path = format!("/api/v1/communities/{}/polls/{poll}", before.community);
    let chair = server.sign_in(&before.chair.login, PASSWORD);
    Announced { chair, community: before.community.clone(), poll, path, waited: before.waited }
}

fn announce<'s>(server: &'s Server, poll: &mut Announced<'s>) {
    let version =
        poll.chair.get(&format!("{}/road", poll.path)).ok(200)["next"]["roll_version"].clone();
    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.wait(server, 13 * DAY);
    let dates = |days| {
        json!({
            "opens": later(poll.waited, days),
            "closes": later(poll.waited, days + 10)
        })
    };
    let request = poll.chair.request("POST", &format!("{}/announce", poll.path));
    let hasty =
        request.header("If-Match", &poll.chair.get(&poll.path).etag()).json(&dates(2)).send();
    assert_eq!(hasty.status, 409, "a run-off has its own notice period: {}", hasty.text);
    poll.step("announce", &dates(21));
}

#[track_caller]
fn assert_filed_sheets_name_the_offers(chair: &Person<'_>, path: &str, offers: &[&str]) {
    for sheet in ["summary", "minutes", "poster"] {
        let text = chair.get(&format!("{path}/sheets/{sheet}")).text;
        assert!(offers.iter().all(|offer| text.contains(offer)), "{sheet}: {text}");
    }
    let filing = chair.get(&format!("{path}/filing")).text;
    assert!(
        ["selection", "bids", "contract"]
            .iter()
            .all(|paper| filing.contains(&format!("\"{paper}\""))),
        "{filing}"
    );
    assert_eq!(chair.get(&format!("{path}/filing/bundle")).status, 200);
}

/// Returns a calendar rule that covers enough years for two rounds.
fn long_calendar() -> Vec<Value> {
    let years: Vec<i16> = (2020..2100).collect();
    let calendar = json!({
        "utc_offset_minutes": 480,
        "years": years,
        "holidays": [],
        "working_weekends": []
    });
    vec![json!({ "key": "calendar", "value": calendar, "basis": "A", "source": "测试" })]
}

fn a_run_off_decides_when_no_option_has_a_majority(server: &Server) {
    let [first, second, _] = OFFERS;
    let mut desk = Desk::asking(server, 12, &json!([choice()]), &long_calendar(), 3);
    let certified = count_first_round(&mut desk);
    let item = &certified["items"][0];
    let people = OFFERS.map(|name| {
        item["options"][answer_position(&desk.open, name)]["both"]["people"].as_u64().unwrap()
    });
    assert_eq!(
        (people, &item["readings"]["by_rule"]["verdict"]),
        ([5, 4, 1], &json!("no_decision")),
        "{item}"
    );
    assert_eq!(certified["participation"]["assisted"]["people"], 1);

    let round_one = &desk.open.poll;
    create_run_off(round_one).problem(409, "not_published");
    assert!(!is_run_off_offered(round_one));
    desk.open.step("publish-result").ok(200);
    assert!(is_run_off_offered(round_one));

    let list = read_list(&round_one.chair, &round_one.community);
    let is_filing =
        |task: &Value| task["kind"] == "file_result" || task["kind"] == "report_decision";
    assert!(
        !list["tasks"].as_array().unwrap().iter().any(is_filing),
        "nothing was decided: {list}"
    );
    assert_filed_sheets_name_the_offers(&round_one.chair, &round_one.path, &OFFERS);

    // A run-off that is cancelled does not use up the one that is allowed.
    let cancelled = open_draft(server, round_one, &create_run_off(round_one).ok(201));
    create_run_off(round_one).problem(409, "run_off_begun");
    assert!(!is_run_off_offered(round_one));
    cancelled.step("cancel", &json!({ "reason": "建错了" }));
    assert!(is_run_off_offered(round_one));

    let begin_again =
        || cancelled.chair.request("POST", &format!("{}/begin-again", cancelled.path)).send();
    let draft = begin_again().ok(201);
    begin_again().problem(409, "run_off_begun");
    let mut names = offer_names(&draft["items"][0]);
    names.sort_by_key(|name| name != first);
    assert_eq!(
        (names, &draft["follows"]),
        (vec![first.to_owned(), second.to_owned()], &json!(round_one.poll))
    );

    let mut round_two = open_draft(server, round_one, &draft);
    let public_link = || {
        server.get(&format!("/api/v1/public/polls/{}", round_one.poll)).ok(200)["run_off"].clone()
    };
    assert_eq!(
        (&round_one.chair.get(&round_one.path).ok(200)["run_off"], public_link()),
        (&draft["id"], Value::Null)
    );

    let update = |offers: &Value| {
        let mut item = choice();
        item["offers"] = offers.clone();
        let etag = round_two.chair.get(&round_two.path).etag();
        round_two.chair.put(
            &round_two.path,
            &etag,
            &json!({ "title": "第二轮表决", "items": [item] }),
        )
    };
    let mut cheaper = draft["items"][0]["offers"].clone();
    cheaper[0]["cells"][0] = json!("降价");
    update(&cheaper).problem(409, "run_off_fixed");
    update(&choice()["offers"]).problem(409, "run_off_fixed");
    update(&draft["items"][0]["offers"]).ok(200);

    announce(server, &mut round_two);
    assert_eq!(
        (public_link(), &read_package(&round_two)["follows"]),
        (draft["id"].clone(), &json!(round_one.poll))
    );

    let notice = round_two
        .chair
        .post(&format!("{}/notices", round_two.path), &json!({ "kind": "meeting" }))
        .ok(201);
    let printed = round_two
        .chair
        .get(&format!("{}/notices/{}/sheet", round_two.path, notice["id"].as_str().unwrap()))
        .text;
    for text in [
        "本次是“业主大会”的第二轮表决",
        "不再进行第三轮",
        "<h1>方案对比表</h1>",
        "<td>绿园物业的报价</td>",
        "物业费：万家物业的报价",
    ] {
        assert!(printed.contains(text), "{text}: {printed}");
    }

    let timeline = round_two.chair.get(&format!("{}/road", round_two.path)).text;
    assert!(timeline.contains("trustees_missing"), "a run-off needs keys of its own: {timeline}");
    let mut open = Open::with_plan(server, round_two, &json!({}));
    assert!(
        open.voters.iter().all(|voter| desk
            .open
            .voters
            .iter()
            .all(|before| before.credential != voter.credential))
    );

    let item = vote_and_publish(
        &mut open,
        &[second, second, second, second, second, second, first, first, first],
    );
    assert_eq!(item["readings"]["by_rule"]["verdict"], "carried", "{item}");
    assert_filed_sheets_name_the_offers(&open.poll.chair, &open.poll.path, &[first, second]);
    assert!(
        open.poll
            .chair
            .get(&format!("{}/sheets/summary", open.poll.path))
            .text
            .contains("已选定：万家物业")
    );
    create_run_off(&open.poll).problem(409, "no_run_off");
}

fn an_undecided_run_off_has_no_third_round(server: &Server) {
    let [first, second, third] = OFFERS;
    let mut plan = choice();
    plan["meaning"] = json!({ "company_decision": "plan" });
    let mut open = Open::ruled(server, 4, &json!([plan]), &long_calendar());
    vote_and_publish(&mut open, &[first, second, third]);

    let run_off = create_run_off(&open.poll).ok(201);
    assert_eq!(run_off["items"][0]["meaning"], plan["meaning"]);

    let mut round_two = open_draft(server, &open.poll, &run_off);
    announce(server, &mut round_two);
    let mut open = Open::with_plan(server, round_two, &json!({}));
    let answers = open.election.parameters().questions[0].answers.clone();
    let item = vote_and_publish(&mut open, &[&answers[0], &answers[1], "弃权"]);
    assert_eq!(item["readings"]["by_rule"]["verdict"], "no_decision", "{item}");
    create_run_off(&open.poll).problem(409, "no_run_off");
    assert!(!is_run_off_offered(&open.poll));
}

fn the_run_off_is_offered_for_ninety_days_after_the_filing(server: &Server) {
    let mut open = Open::ruled(server, 4, &json!([choice()]), &long_calendar());
    vote_and_publish(&mut open, &OFFERS);
    open.try_finalize().ok(200);
    open.step("file").ok(200);

    let is_offered = |open: &Open<'_>| open.has_own_task(&open.poll.chair, "run_off");
    assert!(is_offered(&open));

    let run_off = create_run_off(&open.poll).ok(201);
    assert!(!is_offered(&open));

    let path = open.poll.path.replace(&open.poll.poll, run_off["id"].as_str().unwrap());
    step(&open.poll.chair, &path, "cancel", &json!({ "reason": "另行安排" })).ok(200);
    // One request moves the clock by 49 days at most.
    for days in [45, 44] {
        open.poll.wait(server, days * DAY);
    }
    assert!(is_offered(&open));

    open.poll.wait(server, 2 * DAY);
    assert!(!is_offered(&open));
}

fn a_fresh_poll_on_the_same_question_replaces_the_run_off(server: &Server) {
    let mut open = Open::ruled(server, 4, &json!([choice()]), &long_calendar());
    vote_and_publish(&mut open, &OFFERS);
    assert!(is_run_off_offered(&open.poll));

    let polls = format!("/api/v1/communities/{}/polls", open.poll.community);
    let chair = &open.poll.chair;
    let draft = chair.post(&polls, &json!({ "title": "重新选聘", "items": [choice()] })).ok(201);
    assert!(is_run_off_offered(&open.poll), "a draft may be abandoned");

    let path = format!("{polls}/{}", draft["id"].as_str().unwrap());
    let version = &chair.get(&format!("{path}/road")).ok(200)["next"]["roll_version"];
    step(chair, &path, "publish-roll", &json!({ "roll_version": version })).ok(200);
    assert!(!is_run_off_offered(&open.poll));
}

fn the_committee_convenes_the_run_off_once_it_is_in_office(server: &Server) {
    let mut open = Open::ruled(server, 4, &json!([choice()]), &long_calendar());
    vote_and_publish(&mut open, &OFFERS);
    let chair = &open.poll.chair;
    assert_eq!(chair.get(&open.poll.path).ok(200)["convener"], "preparatory_group");

    let members = ["甲一", "乙二", "丙三", "丁四", "戊五"].map(|name| json!({ "name": name }));
    let term = term_body(server, 0..900, 5, &members);
    chair.post(&format!("/api/v1/communities/{}/terms", open.poll.community), &term).ok(201);

    assert_eq!(create_run_off(&open.poll).ok(201)["convener"], "owners_committee");
}

fn a_run_off_in_an_unsupported_place_has_a_task_to_publish_its_roll(server: &Server) {
    let mut open = Open::ruled(server, 4, &json!([choice()]), &long_calendar());
    vote_and_publish(&mut open, &OFFERS);
    let chair = &open.poll.chair;
    let community = format!("/api/v1/communities/{}", open.poll.community);
    let details = json!({
        "name": "锦江小区", "address": "锦江路1号", "rules": "national", "unsupported_place": "sichuan"
    });
    chair.put(&community, &chair.get(&community).etag(), &details).ok(200);

    create_run_off(&open.poll).ok(201);

    assert!(open.has_own_task(chair, "publish_roll"));
}

fn owners_who_reject_all_offers_get_no_run_off(server: &Server) {
    let mut open = Open::ruled(server, 4, &json!([choice()]), &long_calendar());
    let item = vote_and_publish(&mut open, &[NONE_OF_THESE, NONE_OF_THESE, OFFERS[0]]);
    assert_eq!(item["readings"]["by_rule"]["verdict"], "rejected", "{item}");
    create_run_off(&open.poll).problem(409, "no_run_off");
    assert!(!is_run_off_offered(&open.poll));
}

stories!(
    a_draft_normalises_and_validates_its_options,
    the_package_states_how_the_poll_is_held,
    the_announcement_orders_options_by_a_reproducible_draw,
    a_run_off_decides_when_no_option_has_a_majority,
    an_undecided_run_off_has_no_third_round,
    the_run_off_is_offered_for_ninety_days_after_the_filing,
    a_fresh_poll_on_the_same_question_replaces_the_run_off,
    the_committee_convenes_the_run_off_once_it_is_in_office,
    a_run_off_in_an_unsupported_place_has_a_task_to_publish_its_roll,
    owners_who_reject_all_offers_get_no_run_off,
);
