//! Tests of polls limited to part of a community, and of each flat's share of the cost.

use std::io::{Cursor, Read as _};

use calamine::{Data, Reader as _, Xlsx};

use crate::builders::papers::{tally, weight};
use crate::builders::rolls::number;
use crate::builders::{Desk, later, notices};
use crate::prelude::*;
use crate::support::pictures::PAPER;

/// Building 3 has three flats. Its first owner also has a larger flat in building 5.
fn community_roll() -> String {
    let flats = [
        ("3,1,101,58.10", "张三", 0),
        ("3,1,102,73.25", "李四", 1),
        ("3,2,201,90.40", "王五", 2),
        ("5,1,101,90.40", "张三", 0),
        ("5,1,102,80.00", "赵六", 3),
    ];
    let rows = flats.map(|(flat, name, owner)| format!("{flat},{name},{},住宅\n", number(owner)));
    format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,用途\n{}", rows.concat())
}

fn roof() -> Value {
    json!({
        "type": "matter",
        "subject": "use_of_fund",
        "title": "维修屋顶",
        "text": "重做防水。",
        "amount": 1_000_000
    })
}

fn content(scope: &Value, item: &Value) -> Value {
    json!({ "title": "屋顶维修", "extent": scope, "items": [item] })
}

fn building_3() -> Value {
    json!([{ "building": "3" }])
}

fn draft<'s>(server: &'s Server, roll: &str, content: &Value) -> Announced<'s> {
    PollBuilder::new(server).roll(roll).body(content).draft()
}

fn get(poll: &Announced<'_>, rest: &str) -> Answer {
    poll.chair.get(&format!("{}/{rest}", poll.path))
}

fn get_public(server: &Server, poll: &Announced<'_>, rest: &str) -> Answer {
    server.get(format!("/api/v1/public/polls/{}/{rest}", poll.poll).trim_end_matches('/'))
}

fn update(poll: &Announced<'_>, content: &Value) -> Answer {
    poll.chair.put(&poll.path, &poll.chair.get(&poll.path).etag(), content)
}

fn publish_roll(poll: &Announced<'_>) {
    poll.step(
        "publish-roll",
        &json!({ "roll_version": get(poll, "road").ok(200)["next"]["roll_version"] }),
    );
}

fn announce<'s>(server: &'s Server, poll: &mut Announced<'s>) {
    poll.wait(server, 13 * DAY);
    poll.announce();
}

fn read_card(poll: &Announced<'_>, flat: &str) -> Value {
    poll.chair.get(&format!("/api/v1/communities/{}/roll/card?unit={flat}", poll.community)).ok(200)
}

fn correct_flat(poll: &Announced<'_>, flat: &str, mut change: Value) {
    let unit = read_card(poll, flat)["unit"]["id"].as_str().unwrap().to_owned();
    change["reason"] = json!("房产证");
    let corrected = poll.chair.post(
        &format!("/api/v1/communities/{}/roll/units/{unit}/correct", poll.community),
        &change,
    );
    assert!((200..300).contains(&corrected.status), "{}", corrected.text);
}

fn column(rows: &Value, field: &str) -> Value {
    rows.as_array().unwrap().iter().map(|row| row[field].clone()).collect()
}

fn print_notice(poll: &Announced<'_>, kind: &str) -> (Value, String) {
    let notice =
        poll.chair.post(&format!("{}/notices", poll.path), &json!({ "kind": kind })).ok(201);
    let page = get(poll, &format!("notices/{}/sheet", notice["id"].as_str().unwrap())).text;
    (notice, page)
}

#[track_caller]
fn assert_contains_all(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is not in {text}");
    }
}

/// Fills in a notice's placeholders, freezes it and returns its digest.
fn freeze_notice(poll: &Announced<'_>, kind: &Value) -> Value {
    let (notice, draft) = notices::begun(&poll.chair, &poll.path, kind);
    poll.chair.put(&notice, "\"1\"", &notices::filled(&draft, &json!(["北门"]))).ok(200);
    notices::request_freeze(&poll.chair, &notice, "\"2\"").ok(200)["digest"].take()
}

fn assert_result_is_listed_as_a_decision(server: &Server, poll: &Announced<'_>) {
    let result = freeze_notice(poll, &json!({ "kind": "result" }));
    let correction = freeze_notice(poll, &json!({ "kind": "correction", "corrects": result }));
    let board = format!("/api/v1/public/communities/{}/board", poll.community);
    let decisions = server.get(&format!("{board}?kind=decision")).ok(200)["items"].take();
    assert_eq!(column(&decisions, "digest"), json!([correction, result]));
    assert_eq!(
        (&decisions[1]["poll_result"], &decisions[1]["poll_title"]),
        (&json!(true), &json!("屋顶维修（限3栋业主）"))
    );
    assert!(server.get(&format!("{board}?kind=notice")).text.contains(result.as_str().unwrap()));
}

fn the_scope_is_validated_on_entry_and_locked_when_the_roll_is_published(server: &Server) {
    let poll = draft(server, &community_roll(), &content(&building_3(), &roof()));
    let stairs =
        poll.chair.get(&format!("/api/v1/communities/{}/roll/stairs", poll.community)).ok(200);
    assert_eq!(column(&stairs["items"], "voters"), json!([[1, 2], [3], [1, 4]]));
    assert_eq!(column(&stairs["items"], "area_centi_m2"), json!([13_135, 9_040, 17_040]));

    let refusal = |scope: Value, item: &Value| {
        update(&poll, &content(&scope, item)).problem(422, "field_invalid")
    };
    for unknown in [json!({ "building": "4" }), json!({ "building": "5", "stair": "2" })] {
        let refused = refusal(json!([{ "building": "3" }, unknown]), &roof());
        assert_eq!(
            (&refused["errors"][0]["pointer"], &refused["errors"][0]["code"]),
            (&json!("/extent/1"), &json!("no_unit"))
        );
    }

    let matter = |subject| json!({ "type": "matter", "subject": subject, "title": "是否同意" });
    let election = json!({ "type": "committee", "title": "选举", "scope": "whole", "seats": 5 });
    for item in ["property_company", "rules_of_procedure", "management_rules"]
        .map(matter)
        .into_iter()
        .chain([election])
    {
        refusal(building_3(), &item);
        update(&poll, &content(&json!([]), &item)).ok(200);
    }

    // The stairwell's only flat is removed from the roll after the scope was set.
    update(&poll, &content(&json!([{ "building": "3", "stair": "2" }]), &roof())).ok(200);
    correct_flat(&poll, "3-2-201", json!({ "leave_out": true }));
    assert_contains_all(&get(&poll, "road").text, &["extent_empty"]);

    update(&poll, &content(&building_3(), &roof())).ok(200);
    publish_roll(&poll);
    assert_eq!(refusal(json!([]), &roof())["errors"][0]["code"], "extent_fixed");
    update(&poll, &content(&building_3(), &matter("rebuilding"))).ok(200);

    poll.step("go-back", &json!({ "to": "draft", "reason": "范围选错了" }));
    update(&poll, &content(&json!([{ "building": "5" }]), &roof())).ok(200);
    publish_roll(&poll);
    assert_eq!(
        column(&get_public(server, &poll, "roll").ok(200)["voters"]["items"], "area_centi_m2"),
        json!([9_040, 8_000])
    );
}

fn a_scoped_roll_is_recomputed_after_corrections(server: &Server) {
    let mut poll = draft(server, &community_roll(), &content(&building_3(), &roof()));
    publish_roll(&poll);
    let published = get_public(server, &poll, "roll").ok(200);
    assert_eq!(
        column(&published["voters"]["items"], "area_centi_m2"),
        json!([5_810, 7_325, 9_040])
    );
    assert_eq!(published["with_parking"], json!({ "people": 3, "area_centi_m2": 22_175 }));
    assert_eq!(
        read_card(&poll, "3-1-101")["voter"]["area_centi_m2"],
        14_850,
        "the estate's newest roll stays whole"
    );

    let outside = get_public(server, &poll, "roll?building=5&stair=1&room=101")
        .problem(422, "outside_extent");
    assert_contains_all(&outside.to_string(), &["3栋"]);
    assert_eq!(
        get_public(server, &poll, "roll?building=3&room=999").ok(200)["voters"]["items"],
        json!([])
    );

    let (notice, page) = print_notice(&poll, "roll");
    assert_eq!(notice["places"], json!(["3栋公告栏"]));
    assert_contains_all(
        &page,
        &["3栋全体业主：", "表决范围：3栋。", "表决范围内业主 3 人", "屋顶维修（限3栋业主）"],
    );
    assert!(page.contains("3栋1单元101") && !page.contains("5栋1单元101"), "{page}");

    let whole_community = json!({ "title": "全小区的事", "items": [roof()] });
    let next = poll.chair.post(&format!("{}/next", poll.path), &whole_community).ok(201);
    let notices = format!(
        "/api/v1/communities/{}/polls/{}/notices",
        poll.community,
        next["id"].as_str().unwrap()
    );
    let places =
        poll.chair.post(&notices, &json!({ "kind": "group_formed" })).ok(201)["places"].clone();
    assert_eq!(places, json!(["3栋公告栏", "5栋公告栏"]));

    correct_flat(&poll, "5-1-102", json!({ "area_centi_m2": 8_100 }));
    assert_ne!(get_public(server, &poll, "").ok(200)["roll_corrected"], true);
    assert_eq!(get_public(server, &poll, "roll").ok(200), published);

    correct_flat(&poll, "3-1-102", json!({ "area_centi_m2": 7_000 }));
    let corrections = get_public(server, &poll, "roll/corrections").ok(200);
    assert_eq!(column(&corrections["items"], "building"), json!(["3"]));
    assert_eq!(corrections["total"], json!({ "people": 3, "area_centi_m2": 21_850 }));
    let corrected_digest = get_public(server, &poll, "roll").ok(200)["masked_digest"].clone();
    assert_ne!(corrected_digest, published["masked_digest"]);

    announce(server, &mut poll);
    assert_eq!(poll.chair.get(&poll.path).ok(200)["roll"]["masked_digest"], corrected_digest);

    // Corrections made after the announcement affect neither voters nor shares.
    correct_flat(&poll, "3-1-101", json!({ "area_centi_m2": 6_000 }));
    assert_eq!(get_public(server, &poll, "shares").ok(200)["area_centi_m2"], 21_850);
    let open = Open::with_plan(server, poll, &json!({}));
    assert_eq!(server.get(&open.path("turnout")).ok(200)["turnout"]["entitled"], weight(3, 21_850));
}

fn a_new_roll_blocks_the_announcement_only_if_it_differs_within_the_scope(server: &Server) {
    let mut poll = draft(server, &community_roll(), &content(&building_3(), &roof()));
    publish_roll(&poll);
    poll.wait(server, 13 * DAY);
    let try_announcing = || {
        let request = poll.chair.request("POST", &format!("{}/announce", poll.path));
        let dates = json!({ "opens": later(poll.waited, 21), "closes": later(poll.waited, 31) });
        request.header("If-Match", &poll.chair.get(&poll.path).etag()).json(&dates).send()
    };

    poll.chair.import_roll(&poll.community, community_roll().replace("73.25", "73.00").as_bytes());
    try_announcing().problem(409, "newer_roll");
    poll.chair.import_roll(&poll.community, community_roll().replace("80.00", "81.00").as_bytes());
    try_announcing().ok(200);
}

fn the_cost_of_each_bid_is_split_across_all_flats_unless_shares_were_agreed(server: &Server) {
    let parking = format!(
        "{}3,1,C01,12.00,张三,{},车位\n3,1,C02,12.00,孙七,{},车位\n",
        community_roll(),
        number(0),
        number(4)
    );
    let offers = [("甲公司", 2_457_500), ("乙公司", 4_915_000)]
        .map(|(name, amount)| json!({ "name": name, "amount": amount }));
    let choice = json!({
        "type": "choice",
        "subject": "use_of_fund",
        "title": "选施工单位",
        "offers": offers
    });
    let mut poll = draft(server, &parking, &content(&building_3(), &choice));

    let shares = get(&poll, "shares").ok(200);
    assert_eq!(
        (&shares["unit_count"], column(&shares["costs"], "offer")),
        (&json!(5), json!([0, 1]))
    );
    let amounts = [581_000, 732_500, 120_000, 120_000, 904_000].map(|amount| [amount, 2 * amount]);
    assert_eq!(column(&shares["items"], "amounts"), json!(amounts));

    let first_page = get(&poll, "shares?limit=3").ok(200);
    let rest =
        get(&poll, &format!("shares?cursor={}", first_page["next"].as_str().unwrap())).ok(200);
    assert_eq!(column(&rest["items"], "room"), json!(["C02", "201"]));

    let mut agreed = roof();
    let upload =
        poll.chair.request("POST", &format!("/api/v1/communities/{}/annexes", poll.community));
    let file = upload.raw("application/pdf", PAPER.as_bytes()).send().ok(201);
    agreed["annexes"] =
        json!([{ "title": "3栋约定分摊表", "sha256": file["sha256"], "bytes": file["bytes"] }]);
    agreed["meaning"] = json!({ "share_basis": "agreement" });
    let mut lawsuit = roof();
    lawsuit["subject"] = json!("other_major");
    for item in [agreed, lawsuit] {
        update(&poll, &content(&building_3(), &item)).ok(200);
        get(&poll, "shares").problem(409, "no_shares");
    }

    update(&poll, &content(&building_3(), &choice)).ok(200);
    publish_roll(&poll);
    assert_eq!(get_public(server, &poll, "shares").status, 404);
    announce(server, &mut poll);

    let open = Open::with_plan(server, poll, &json!({}));
    let own = open.begin(&open.voters[0]).ok(201)["shares"].clone();
    let cheaper = open.election.parameters().questions[0]
        .answers
        .iter()
        .position(|name| name == "甲公司")
        .unwrap();
    assert_eq!(
        (&own[cheaper]["amount"], &own[1 - cheaper]["amount"]),
        (&json!(701_000), &json!(1_402_000))
    );
    assert_eq!(column(&own[cheaper]["units"], "room"), json!(["101", "C01"]));
    let slips = open.poll.chair.post(&format!("{}/slips/sheet", open.poll.path), &json!({})).text;
    assert_contains_all(&slips, &["您家预计分摊 7,010.00 至 14,020.00 元"]);
}

fn read_last_column(workbook: &[u8]) -> Vec<Data> {
    let sheet = Xlsx::new(Cursor::new(workbook)).unwrap().worksheet_range_at(0).unwrap().unwrap();
    sheet.rows().skip(1).map(|row| row.last().unwrap().clone()).collect()
}

/// One owner votes by phone, one by paper, and one through a proxy.
fn vote_for_the_roof(desk: &mut Desk<'_>) {
    desk.does(0, "", &json!({ "count": 2 })).ok(201);
    desk.open.votes(&desk.tellers[0], 0, 0, 1);
    desk.votes(1);

    let teller = &desk.tellers[0];
    let path = &desk.open.poll.path;
    let mut proxy = json!({ "kind": "proxy", "agent": "赵六", "id_number": number(3), "property_staff": false, "number": 4,
        "items": [0], "instructed": true, "until": later(desk.open.poll.waited, 1) });
    teller.post(&format!("{path}/mandates"), &proxy).problem(422, "field_invalid");
    proxy["number"] = json!(3);
    let recorded = teller.post(&format!("{path}/mandates"), &proxy).ok(201);
    let folder = format!("{path}/documents/{}", recorded["folder"].as_str().unwrap());
    teller.request("POST", &folder).raw("application/pdf", PAPER.as_bytes()).send().ok(201);

    let serial = desk.gives(2);
    assert_contains_all(
        &desk.does(0, "forms", &json!({})).text,
        &["屋顶维修（限3栋业主）", "金额：10,000.00 元。"],
    );
    assert_eq!(desk.takes(&serial, "by_agent").ok(200)["fate"], "valid");
    assert_eq!(desk.open.turnout(), 3);

    desk.closes();
    for teller in 0..2 {
        desk.does(teller, "tally", &tally([0, 2, 0, 0], &weight(1, 7_325), &weight(2, 16_365)))
            .ok(200);
    }
    desk.does(1, "seal", &desk.scans(0, PAPER.as_bytes()).ok(200)).ok(200);
    desk.open.count_comes_to("signing");
    desk.open.opens();
}

fn a_single_building_can_approve_and_pay_for_a_roof_repair(server: &Server) {
    let mut poll = draft(server, &community_roll(), &content(&building_3(), &roof()));
    publish_roll(&poll);
    announce(server, &mut poll);
    let shares = get_public(server, &poll, "shares");
    assert_eq!(
        column(&shares.ok(200)["items"], "amounts"),
        json!([[262_007], [330_327], [407_666]])
    );
    assert!(!shares.text.contains('张'));
    assert_eq!(
        column(&get_public(server, &poll, "shares?room=3-1-102").ok(200)["items"], "amounts"),
        json!([[330_327]])
    );
    get_public(server, &poll, "shares?room=5-1-102").problem(422, "outside_extent");
    assert_contains_all(
        &print_notice(&poll, "meeting").1,
        &["召开业主大会“屋顶维修”", "第 1 项的金额：10,000.00 元。", "各户预计分摊表", "4,076.66"],
    );

    let mut desk = Desk::of(Open::with_plan(server, poll, &json!({})));
    let open = &desk.open;
    let poll = &desk.open.poll;
    let session = open.begin(&open.voters[0]).ok(201);
    assert_eq!(
        (&session["voter"]["area"], &session["shares"][0]["amount"]),
        (&json!(5_810), &json!(262_007))
    );

    let slips = poll.chair.post(&format!("{}/slips/sheet", poll.path), &json!({})).text;
    assert_contains_all(&slips, &["屋顶维修（限3栋业主）", "您家预计分摊 2,620.07 元"]);
    let doors = get(poll, "doors/register").text;
    assert!(doors.contains("201") && !doors.contains("赵*"), "{doors}");

    let ask_for_slip = |building: &str| {
        server.post(
            &open.path("voter-requests"),
            &json!({ "building": building, "stair": "1", "room": "101", "wants": "slip" }),
        )
    };
    ask_for_slip("5").problem(422, "outside_extent");
    assert!(ask_for_slip("3").status < 300);
    let slip_of = |flat| read_card(poll, flat)["polls"][0].get("slip").is_some();
    assert_eq!((slip_of("3-1-101"), slip_of("5-1-101")), (true, false));

    vote_for_the_roof(&mut desk);
    let certified = desk.open.result()["certified"].clone();
    assert_eq!(
        (&certified["extent"], &certified["participation"]["entitled"]),
        (&building_3(), &weight(3, 22_175))
    );
    assert_eq!(certified["items"][0]["readings"]["by_rule"]["verdict"], "carried");

    desk.open.step("publish-result").ok(200);
    assert_result_is_listed_as_a_decision(server, &desk.open.poll);
    let participants = server.get(&desk.open.path("participants")).ok(200);
    assert_eq!(
        column(&participants["voters"]["items"], "area_centi_m2"),
        json!([5_810, 7_325, 9_040])
    );

    let poll = &mut desk.open.poll;
    for sheet in ["summary", "minutes", "details"] {
        let text = get(poll, &format!("sheets/{sheet}")).text;
        assert!(
            text.contains("表决范围内的业主") && !text.contains("全体业主 "),
            "{sheet}: {text}"
        );
    }

    assert_contains_all(&get(poll, "filing").text, &["fund_plan", "fund_offers", "fund_shares"]);
    let mut bundle = zip::ZipArchive::new(Cursor::new(get(poll, "filing/bundle").bytes)).unwrap();
    let mut workbook = Vec::new();
    bundle.by_name("分摊/各户预计分摊表.xlsx").unwrap().read_to_end(&mut workbook).unwrap();
    assert_eq!(
        read_last_column(&workbook),
        [2_620.07, 3_303.27, 4_076.66, 10_000.0].map(Data::Float)
    );

    get(poll, "shares/sheet?final_sum=887000").problem(409, "cost_not_carried");
    poll.wait(server, 20 * DAY);
    poll.comes_to("final");
    assert_eq!(get_public(server, poll, "shares").status, 404);
    get(poll, "shares/sheet?final_sum=1000001").problem(422, "field_invalid");
    get(poll, "shares/sheet?final_sum=887000&item=1").problem(409, "cost_not_carried");
    assert_contains_all(
        &get(poll, "shares/sheet?final_sum=887000").text,
        &["各户结算分摊表", "2,324.00"],
    );
    let settled = read_last_column(&get(poll, "shares/workbook?final_sum=887000").bytes);
    assert_eq!(settled, [2_324.0, 2_930.0, 3_616.0, 8_870.0].map(Data::Float));

    let (board, id) = poll
        .path
        .split_once("/polls/")
        .map(|(community, id)| (format!("{community}/board"), id))
        .unwrap();
    let works = poll.chair.get(&format!("{board}/defaults")).ok(200)["works"].clone();
    assert_eq!(
        (column(&works, "poll"), column(&works, "voted_sum")),
        (json!([id]), json!([1_000_000]))
    );

    let post_final_sum = |amount: u64| {
        let final_sum = json!({ "poll": id, "item": 0, "amount": amount });
        poll.chair.post(
            &board,
            &json!({ "kind": "fund", "title": "屋顶维修结算", "final_sum": final_sum }),
        )
    };
    assert_eq!(
        post_final_sum(1_000_001).problem(422, "field_invalid")["errors"][0]["code"],
        "above_vote"
    );
    let entry = post_final_sum(887_000).ok(201);
    assert_eq!(
        post_final_sum(113_000).problem(422, "field_invalid")["errors"][0]["code"],
        "settled_already"
    );

    let entry =
        format!("{}/{}", board.replace("/v1/", "/v1/public/"), entry["id"].as_str().unwrap());
    let share_of = |flat: &str| {
        column(&server.get(&format!("{entry}/shares?room={flat}")).ok(200)["items"], "amounts")
    };
    assert_eq!((share_of("3-1-102"), share_of("5-1-101")), (json!([[293_000]]), json!([])));
    assert_contains_all(
        &server.get(&format!("{entry}/print")).text,
        &["结算 8,870.00 元", "各户结算分摊表", "3,616.00"],
    );

    // Taking the post down neither hides the amounts nor allows a second settlement.
    let take_down = json!({ "subject": "entry", "id": entry.rsplit('/').next() });
    poll.chair.post(&board.replace("/board", "/take-downs"), &take_down).ok(200);
    let left = server.get(&entry).ok(200);
    assert_eq!(
        (&left["remainder"]["settlement"]["final_sum"], share_of("3-1-102")),
        (&json!(887_000), json!([[293_000]]))
    );
    assert_eq!(
        post_final_sum(113_000).problem(422, "field_invalid")["errors"][0]["code"],
        "settled_already"
    );

    // A cost above the approved amount needs confirmation and is flagged wherever it appears.
    let post_above = |amount: u64| {
        let final_sum = json!({ "poll": id, "item": 0, "amount": amount, "above_vote": true });
        poll.chair.post(
            &board,
            &json!({
                "kind": "fund",
                "title": "屋顶维修结算",
                "final_sum": final_sum,
                "corrects": left["id"]
            }),
        )
    };
    post_above(u64::MAX).problem(422, "field_invalid");
    let public_board = board.replace("/v1/", "/v1/public/");
    let above = format!("{public_board}/{}", post_above(1_200_000).ok(201)["id"].as_str().unwrap());
    let printed = server.get(&format!("{above}/print")).text;
    assert_contains_all(
        &printed,
        &["结算比表决通过的金额多", "要由业主另行表决", "含未经表决的 2,000.00 元"],
    );
    assert_eq!(
        column(&server.get(&format!("{public_board}?kind=fund")).ok(200)["items"], "above_vote"),
        json!([true, false])
    );
}

stories!(
    the_scope_is_validated_on_entry_and_locked_when_the_roll_is_published,
    a_scoped_roll_is_recomputed_after_corrections,
    a_new_roll_blocks_the_announcement_only_if_it_differs_within_the_scope,
    the_cost_of_each_bid_is_split_across_all_flats_unless_shares_were_agreed,
    a_single_building_can_approve_and_pay_for_a_roof_repair,
);
