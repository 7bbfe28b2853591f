//! Tests of consultations (named lists), covering surveys, comments on a draft, and a stairwell's
//! recorded vote on a lift.

use yepiao::crypto::hash::Digest;

use crate::builders::consultations::{
    SIGNATURE, counted, id_number, name_of, phone_of, roll, rooms, survey,
};
use crate::builders::terms::TermCommunity;
use crate::builders::{ListCommunity, assert_evidence_passes, attach, received_messages};
use crate::prelude::*;
use crate::support::database::tables;
use crate::support::pictures::{PAPER, contains};
use crate::support::values::merge;

fn a_survey_counts_each_owners_latest_response_and_has_no_verdict(server: &Server) {
    let community = ListCommunity::new(server);
    let chair = &community.chair;
    let invitation = chair
        .post(
            &community.path("invitations"),
            &json!({ "role": "canvasser", "buildings": ["5号楼"] }),
        )
        .ok(201);
    let canvasser = server
        .accept_invitation(&crate::support::server::secret(invitation["link"].as_str().unwrap()));

    for (invalid, pointer) in [
        (json!({ "purpose": "petition", "text": "罢免" }), "/purpose"),
        (
            json!({ "questions": [{ "text": "问", "options": ["是", " 是"] }] }),
            "/questions/0/options/1",
        ),
        (json!({ "extent": [{ "building": "9" }] }), "/extent/0"),
        (json!({ "days": 0 }), "/days"),
    ] {
        let refused = chair.post(&community.path("lists"), &merge(survey(), &invalid));
        assert!(refused.status == 422 && refused.text.contains(pointer), "{}", refused.text);
    }

    let list = community.draft(&survey());
    server.get(&community.public(&list)).problem(404, "not_found");
    let published = community.step(&list, "publish").ok(200);
    assert_eq!(
        (&published["state"], &published["entitled"]),
        (&json!("open"), &counted(25, 185_620))
    );
    assert_eq!(published["tells_owner"], true);
    chair.put(&community.path(&list), "\"2\"", &survey()).problem(409, "list_frozen");
    chair.request("DELETE", &community.path(&list)).send().problem(409, "list_frozen");

    // A stranger's code request gets the same response as an owner's, but never yields a token.
    let stranger =
        json!({ "unit": { "building": "3", "stair": "1", "room": "101" }, "name": "路人甲" });
    let challenge =
        server.post(&community.public("owner/code"), &stranger).ok(202)["challenge"].clone();
    let guess = merge(stranger, &json!({ "challenge": challenge, "code": "000000" }));
    assert_eq!(server.post(&community.public("owner/pass"), &guess).status / 100, 4);
    let pass = community.pass("5栋", 101, 105);
    community.own(&list, &format!("A{pass}")).problem(401, "owner_pass_ended");

    // The canvasser is offline, and the owner submits a different answer by phone before the
    // canvasser's entry arrives.
    let homes = canvasser.get(&community.path(&format!("{list}/households"))).ok(200);
    let seen: Vec<_> = homes["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|home| json!([home["building"], home["name"]]))
        .collect();
    assert_eq!(seen, vec![json!(["5", "欧**"]); 2]);
    let at_the_door =
        community.line(&list, "5", 101, &json!({ "answers": [0, 0], "at": homes["now"] }));

    server.wait(60);
    community.answer(&list, &pass, &json!({ "answers": [2] })).problem(422, "field_invalid");
    community
        .answer(&list, &pass, &json!({ "answers": [1], "comment": { "text": "车位不够用" } }))
        .ok(200);
    for is_told in [true, false] {
        let entered = community.enter(&canvasser, &list, &at_the_door).ok(200);
        assert_eq!(
            json!([entered["counts"], entered["told"], entered["household"]["way"]]),
            json!([false, is_told, "phone"])
        );
    }
    assert_eq!(community.own(&list, &pass).ok(200)["line"]["answers"], json!([1, null]));
    community
        .enter(&canvasser, &list, &community.line(&list, "3", 101, &json!({ "answers": [0] })))
        .problem(403, "forbidden");

    let scan = community.scan(&list);
    let at = server.now().to_string();
    for unproven in [
        json!({ "signature": null }),
        json!({ "way": "paper", "at": at }),
        json!({ "way": "mandate", "scan": scan, "at": at }),
        json!({ "way": "phone" }),
    ] {
        let line = community.line(&list, "3", 101, &merge(json!({ "answers": [0] }), &unproven));
        assert_eq!(community.enter(chair, &list, &line).status, 422, "{unproven}");
    }

    for (room, line) in [
        (101, json!({ "way": "paper", "scan": scan, "at": at, "answers": [0, 1] })),
        (
            604,
            json!({ "way": "mandate", "scan": scan, "at": at, "agent": "司马代", "answers": [0, 0] }),
        ),
        (102, json!({ "answers": [1, 1] })),
        (102, json!({ "withdraw": true })),
    ] {
        assert_eq!(
            community.enter(chair, &list, &community.line(&list, "3", room, &line)).ok(200)["counts"],
            true
        );
    }

    let lines = community.read(&list, "lines");
    let statuses: Vec<_> =
        lines["items"].as_array().unwrap().iter().map(|line| line["status"].clone()).collect();
    assert_eq!(statuses, ["counts", "replaced", "counts", "counts", "replaced", "withdrawal"]);
    assert!(chair.get(&community.path("audit?limit=200")).text.contains("looked.list_lines"));
    assert!(
        server.get(&community.public(&list)).ok(200)["totals"].is_null(),
        "running totals would show who answered what"
    );

    let totals = community.step(&list, "close").ok(200)["totals"].clone();
    let questions = json!([
        { "options": [counted(2, 25_620), counted(1, 14_000)], "skipped": counted(0, 0) },
        { "options": [counted(1, 19_810), counted(1, 5_810)], "skipped": counted(1, 14_000) },
    ]);
    let entitled = counted(25, 185_620);
    let answered = counted(3, 39_620);
    let silent = counted(22, 146_000);
    assert_eq!(
        totals,
        json!({
            "entitled": entitled,
            "answered": answered,
            "silent": silent,
            "lapsed": 0,
            "questions": questions
        })
    );

    community.answer(&list, &pass, &json!({ "withdraw": true })).problem(409, "list_ended");
    community.enter(&canvasser, &list, &at_the_door).ok(200);

    // This was signed in time, but stayed on the canvasser's phone until the totals were signed.
    let mut unsent = at_the_door.clone();
    unsent["id"] = json!("ab".repeat(16));
    let refusal = community.enter(&canvasser, &list, &unsent).problem(409, "list_ended");
    assert!(refusal.to_string().contains("提前结束"), "{refusal}");

    let entry = server.get(&community.public("board")).ok(200)["items"][0]["id"]
        .as_str()
        .unwrap()
        .to_owned();
    let posted = server.get(&community.public(&format!("board/{entry}"))).text;
    assert!(
        posted.contains("没有答复的 22 人")
            && posted.contains("不是表决，不产生决定")
            && !posted.contains("通过"),
        "{posted}"
    );

    let public = server.get(&community.public("lists")).text + &posted;
    let stolen = server.raw_database().unwrap_or_default();
    for personal in ["欧阳", "司马代", "车位不够用", SIGNATURE] {
        assert!(!public.contains(personal) && !stolen.contains(personal), "{personal}");
    }

    server.wait(3_600);
    community.own(&list, &pass).problem(401, "owner_pass_ended");
}

fn a_recorded_vote_opens_after_its_notice_period_and_excludes_a_sellers_response(server: &Server) {
    let mut community = ListCommunity::new(server);
    let annex = attach(
        &community.chair,
        community.path("").trim_end_matches('/'),
        "方案",
        PAPER.as_bytes(),
    );
    let scope = json!([{ "building": "3", "stair": "1" }]);
    let lift = json!({
        "purpose": "signed_vote",
        "title": "加装电梯",
        "text": "见方案",
        "extent": scope,
        "annexes": [annex],
        "days": 30
    });
    assert_eq!(
        community
            .chair
            .post(
                &community.path("lists"),
                &merge(lift.clone(), &json!({ "subject": "property_company" }))
            )
            .status,
        422
    );

    let list = community.draft(&lift);
    let published = community.step(&list, "publish").ok(200);
    assert_eq!(
        (&published["state"], &published["entitled"]),
        (&json!("published"), &counted(24, 157_620))
    );

    let during_notice = server.now().to_string();
    community.wait_days(15);
    community
        .enter(
            &community.chair,
            &list,
            &community.line(&list, "3", 101, &json!({ "answers": [0] })),
        )
        .problem(409, "list_not_open");
    community.wait_days(12);
    let annex_path =
        community.public(&format!("{list}/annexes/{}", annex["sha256"].as_str().unwrap()));
    assert_eq!(server.get(&annex_path).bytes, PAPER.as_bytes());

    community.own(&list, &community.pass("5", 101, 105)).problem(403, "not_on_list");
    let two_flats =
        community.answer(&list, &community.pass("5", 201, 604), &json!({ "answers": [0] })).ok(200);
    assert_eq!(two_flats["area"], 5_810, "only the flat in the stair counts");

    let scan = community.scan(&list);
    let early = community.line(
        &list,
        "3",
        101,
        &json!({ "way": "paper", "scan": scan, "answers": [0], "at": during_notice }),
    );
    assert_eq!(community.enter(&community.chair, &list, &early).status, 422);

    // The ground floor votes against.
    for room in rooms().filter(|room| *room < 500) {
        community
            .enter(
                &community.chair,
                &list,
                &community.line(&list, "3", room, &json!({ "answers": [u8::from(room < 200)] })),
            )
            .ok(200);
    }

    let on_paper =
        json!({ "way": "paper", "scan": scan, "answers": [0], "at": server.now().to_string() });
    community.step(&list, "close").problem(409, "list_still_runs");
    assert!(community.read(&list, "progress")["verdict"].is_null());

    let for_seller = community.line(&list, "3", 401, &on_paper);
    let sold = roll().replace(
        &format!("{},{}", name_of(401), id_number(401)),
        &format!("买家乙,{}", id_number(999)),
    );
    // Correcting an ID number does not count as a sale.
    community
        .chair
        .import_roll(&community.id, sold.replace(&id_number(402), &id_number(998)).as_bytes());
    community.enter(&community.chair, &list, &for_seller).problem(409, "voter_gone");
    assert_eq!(community.count_task("lists_to_close"), 0);

    community.wait_days(19);
    assert_eq!(community.count_task("lists_to_close"), 1);
    community
        .enter(
            &community.chair,
            &list,
            &community.line(&list, "3", 501, &json!({ "answers": [0] })),
        )
        .problem(409, "list_ended");
    let closed_before = community.read(&list, "progress");
    assert_eq!(
        (&closed_before["answered"], &closed_before["lapsed"]),
        (&counted(16, 105_080), &json!(1))
    );
    community.chair.get(&community.path(&format!("{list}/table"))).problem(409, "list_not_closed");

    // A paper form signed before the deadline can be entered after it.
    community.enter(&community.chair, &list, &community.line(&list, "3", 501, &on_paper)).ok(200);

    let closed = community.step(&list, "close").ok(200);
    assert_evidence_passes(&community, &list);
    assert_eq!(
        json!([closed["totals"]["verdict"], closed["totals"]["majority"]]),
        json!(["carried", "special"])
    );
    assert_eq!(
        closed["totals"]["questions"][0]["options"],
        json!([counted(13, 84_620), counted(4, 26_270), counted(0, 0)])
    );

    community.chair.import_roll(&community.id, roll().as_bytes());
    let file = community.chair.get(&community.path(&format!("{list}/table.csv"))).bytes;
    assert_eq!(closed["digest"], Digest::of(&file).to_string());
    assert!(
        contains(&file, "\"3栋1单元101\",\"欧阳一一\",\"58.10\",\"反对\"".as_bytes())
            && !contains(&file, name_of(401).as_bytes())
    );
    assert_eq!(community.read(&list, "table")["rows"].as_array().unwrap().len(), 17);

    // After three years and the usual notice, the names are erased but the totals remain.
    community.wait_days(3 * 365 - 10);
    let is_announced = |community: &ListCommunity<'_>| {
        community.chair.get(&community.path("retention")).text.contains("\"kind\":\"list\"")
    };
    wait_for("the announcement", || is_announced(&community));
    community.read(&list, "lines");
    assert_eq!(server.get(&annex_path).status, 200);

    community.wait_days(31);
    wait_for("the erasure", || !is_announced(&community));
    community.chair.get(&community.path(&format!("{list}/table"))).problem(410, "erased");
    let rows = tables(server.database(), "SELECT 1");
    assert_eq!(["list_lines", "list_tables", "files"].map(|table| rows[table]), [0; 3]);
    assert_eq!(server.get(&community.public(&list)).ok(200)["totals"], closed["totals"]);
}

fn the_cost_of_a_lift_is_shared_by_weights_and_published_by_floor(server: &Server) {
    let mut community = ListCommunity::new(server);
    let lift = json!({
        "purpose": "signed_vote",
        "title": "加装<电梯>",
        "text": "见方案",
        "extent": [{ "building": "3" }],
        "days": 30
    });
    let lift = merge(lift, &json!({ "convener": "residents_committee" }));
    let [passed, failed] = [(); 2].map(|()| community.draft(&lift));

    let payer = |building: &str, room: &str, weight: u64| {
        json!({
            "unit": { "building": building, "stair": "1", "room": room },
            "weight": weight
        })
    };
    let save = |community: &ListCommunity<'_>, list: &str, amount: u64, payers: &[Value]| {
        community.chair.post(
            &community.path(&format!("{list}/shares")),
            &json!({ "amount": amount, "payers": payers }),
        )
    };
    let print = |community: &ListCommunity<'_>, sheet: &str| {
        community.chair.get(&community.path(&format!("{passed}/sheets/{sheet}")))
    };
    let list_payers = |community: &ListCommunity<'_>| -> Vec<Value> {
        let plan = community.read(&passed, "shares");
        let flats = plan["flats"].as_array().unwrap().iter().filter(|flat| flat["pays"] == true);
        flats.map(|flat| json!([flat["unit"]["room"], flat["weight"]])).collect()
    };

    let payers = [payer("3", "602", 150), payer("3", "201", 100), payer("3", "601", 100)];
    save(&community, &passed, 1_000, &payers).problem(409, "list_without_cost");
    print(&community, "notice").problem(409, "list_not_open");
    for list in [&passed, &failed] {
        community.step(list, "publish").ok(200);
    }
    assert_eq!(
        (list_payers(&community).len(), list_payers(&community).pop()),
        (20, Some(json!(["604", 500])))
    );

    for (amount, payers, pointer) in [
        (0, payers.to_vec(), "/amount"),
        (1, vec![], "/payers"),
        (1, vec![payer("5", "101", 1)], "/payers/0/unit"),
        (1, vec![payer("3", "201", 1), payer("3", "201", 1)], "/payers/1/unit"),
        (1, vec![payer("3", "201", 0)], "/payers/0/weight"),
    ] {
        let refused = save(&community, &passed, amount, &payers);
        assert!(
            refused.status == 422 && refused.text.contains(&format!("\"{pointer}\"")),
            "{}",
            refused.text
        );
    }

    for list in [&passed, &failed] {
        assert_eq!(save(&community, list, 1_000, &payers).ok(200)["agreed"], false);
    }
    print(&community, "table").problem(409, "list_not_closed");

    community.wait_days(27);
    for room in rooms() {
        let line =
            community.line(&passed, "3", room, &json!({ "answers": [u8::from(room < 202)] }));
        community.enter(&community.chair, &passed, &line).ok(200);
    }

    community.wait_days(30);
    community
        .chair
        .post(&community.path(&format!("{failed}/cancel")), &json!({ "reason": "票不够" }))
        .problem(409, "list_ended");
    for list in [&passed, &failed] {
        community.step(list, "close").ok(200);
    }
    server.get(&community.public(&format!("{failed}/shares"))).problem(404, "not_found");
    save(&community, &failed, 1_000, &payers).problem(409, "list_without_cost");
    print(&community, "form").problem(409, "list_ended");

    // The estimate is not binding, so it is left out of the table. Flat 201 voted against and is no
    // longer suggested as a payer.
    let table = print(&community, "table").text;
    assert!(
        table.contains("同意的占参与人数的 79.16%") && !table.contains("没有填写的"),
        "{table}"
    );
    assert!(
        table.contains("业委会或筹备组、居民委员会的工作人员")
            && table.contains("各楼层的分摊，从中可能推算出"),
        "{table}"
    );
    let empty_table = community.chair.get(&community.path(&format!("{failed}/sheets/table"))).text;
    assert!(empty_table.contains("没有填写的：3栋1单元101、3栋1单元102"), "{empty_table}");
    assert!(
        table.contains("表决通过；没有另行登记的异议")
            && table.contains("加装&lt;电梯&gt;")
            && !table.contains("出资人"),
        "{table}"
    );
    assert_eq!(list_payers(&community), [json!(["601", 100]), json!(["602", 150])]);

    save(&community, &passed, 1_000, &payers).ok(200);
    let published = server.get(&community.public(&format!("{passed}/shares"))).ok(200);
    let floors = json!([
        { "floor": 2, "least": 286, "most": 286 },
        { "floor": 6, "least": 286, "most": 428 }
    ]);
    assert_eq!(
        published,
        json!({
            "amount": 1_000,
            "agreed": true,
            "floors": floors,
            "saved_at": published["saved_at"]
        })
    );

    let saved = crate::support::exports::rows(
        &community.chair.get(&community.path(&format!("{passed}/table.xlsx"))),
    );
    assert_eq!(saved[1][..4], ["3栋1单元101", "欧阳一一", "58.1", "反对"]);
    assert_eq!(saved.last().unwrap()[..4], ["3栋1单元602", "欧阳六二", "1.5", "4.28"]);
    let teller = community.chair.add_staff(&community.id, "teller");
    teller.get(&community.path(&format!("{passed}/sheets/table"))).problem(403, "forbidden");

    community.wait_days(3 * 365 - 10);
    let is_announced = |community: &ListCommunity<'_>| {
        community.chair.get(&community.path("retention")).text.contains("\"kind\":\"list\"")
    };
    wait_for("the announcement", || is_announced(&community));
    community.wait_days(31);
    wait_for("the erasure", || !is_announced(&community));
    community.chair.get(&community.path(&format!("{passed}/shares"))).problem(410, "erased");
    assert_eq!(server.get(&community.public(&format!("{passed}/shares"))).ok(200), published);
    let rows = tables(server.database(), "DELETE FROM list_shares WHERE payers IS NULL");
    assert_eq!(rows["list_shares"], 0);
}

fn each_comment_on_a_draft_is_answered_and_then_published_without_a_name(server: &Server) {
    let community = ListCommunity::new(server);
    let list = community.draft(&json!({
        "purpose": "comments",
        "title": "管理规约",
        "text": "第一条 不养犬\r\n\r\n第二条 不堆物"
    }));
    assert_eq!(
        community.step(&list, "publish").ok(200)["paragraphs"],
        json!(["第一条 不养犬", "第二条 不堆物"])
    );

    let pass = community.pass("3号楼", 201, 201);
    community
        .answer(&list, &pass, &json!({ "comment": { "paragraph": 3, "text": "没有这一条" } }))
        .problem(422, "field_invalid");
    for (paragraph, text) in [(1, "我是201的欧阳，小型犬应当允许"), (2, "加上楼道")]
    {
        community
            .answer(&list, &pass, &json!({ "comment": { "paragraph": paragraph, "text": text } }))
            .ok(200);
    }

    let published = || server.get(&community.public(&format!("{list}/comments")));
    assert_eq!(
        (published().ok(200), community.count_task("list_comments")),
        (json!({ "received": 2, "items": [] }), 2)
    );

    let answer = |number: u32, body: Value| {
        community.chair.post(&community.path(&format!("{list}/comments/{number}/answer")), &body)
    };
    assert_eq!(answer(1, json!({ "adopted": false })).status, 422);
    answer(1, json!({ "adopted": false, "reason": "另行表决", "summary": "小型犬应当允许" }))
        .ok(200);
    answer(2, json!({ "adopted": true })).ok(200);

    let items = published().ok(200)["items"].clone();
    assert_eq!(
        json!([items[0]["text"], items[1]["text"], items[1]["answer"]["adopted"]]),
        json!(["小型犬应当允许", "加上楼道", true])
    );
    assert!(!published().text.contains("欧阳") && community.count_task("list_comments") == 0);
    assert_eq!(community.own(&list, &pass).ok(200)["comments"][0]["answer"]["reason"], "另行表决");
    assert_eq!(community.own(&list, &community.pass("3", 202, 202)).ok(200)["comments"], json!([]));

    let more = json!({ "comment": { "text": "还有" } });
    for _ in 2..30 {
        community.answer(&list, &pass, &more).ok(200);
    }
    community.answer(&list, &pass, &more).problem(409, "too_many_lines");

    community.step(&list, "close").problem(409, "list_still_runs");
    community
        .chair
        .post(&community.path(&format!("{list}/cancel")), &json!({ "reason": "草案重写" }))
        .ok(200);
    let cancelled = server.get(&community.public(&list)).ok(200);
    assert_eq!(
        json!([
            cancelled["state"],
            cancelled["cancel_reason"],
            community.count_task("list_comments")
        ]),
        json!(["cancelled", "草案重写", 0])
    );
}

fn staff_can_correct_a_mistyped_paper_form_but_not_an_owners_own_response(server: &Server) {
    let community = ListCommunity::new(server);
    let list = community.draft(&survey());
    community.step(&list, "publish").ok(200);
    let upload = community.chair.request("POST", &community.path(&format!("{list}/scans")));
    let scan = upload.raw("application/octet-stream", PAPER.as_bytes()).send().ok(201)["id"].take();
    let earlier = server.now().to_string();
    server.wait(60);

    let paper = |room, more: Value| {
        community.line(&list, "3", room, &merge(json!({ "way": "paper", "scan": scan }), &more))
    };
    let counts =
        |line: &Value| community.enter(&community.chair, &list, line).ok(200)["counts"] == true;

    assert!(counts(&paper(101, json!({ "answers": [0], "at": server.now().to_string() }))));
    assert!(!counts(&paper(101, json!({ "answers": [1], "at": earlier }))));
    let correction = |room| paper(room, json!({ "answers": [1], "at": earlier, "corrects": true }));
    let sent_twice = correction(101);
    assert_eq!([(); 2].map(|()| counts(&sent_twice)), [true, true]);

    community.answer(&list, &community.pass("3", 102, 102), &json!({ "answers": [0] })).ok(200);
    assert!(counts(&community.line(&list, "3", 103, &json!({ "answers": [0] }))));
    assert_eq!([102, 103].map(|room| counts(&correction(room))), [false, false]);

    let closed = community.step(&list, "close").ok(200);
    assert_evidence_passes(&community, &list);
    assert_eq!(
        closed["totals"]["questions"][0]["options"],
        json!([counted(2, 14_650), counted(1, 5_810)])
    );
}

fn an_undated_paper_form_does_not_replace_an_owners_response(server: &Server) {
    let community = ListCommunity::new(server);
    let list = community.draft(&survey());
    community.step(&list, "publish").ok(200);
    let signed_at = server.now().to_string();
    server.wait(60);
    community.answer(&list, &community.pass("3", 101, 101), &json!({ "answers": [0] })).ok(200);

    let form = json!({ "way": "paper", "scan": community.scan(&list), "answers": [1] });
    let undated = community.line(&list, "3", 101, &form);
    let refused = community.enter(&community.chair, &list, &undated).problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["pointer"], "/at");

    let dated = merge(undated, &json!({ "at": signed_at }));
    assert_eq!(community.enter(&community.chair, &list, &dated).ok(200)["counts"], false);
}

fn a_consultation_with_a_placeholder_cannot_be_published(server: &Server) {
    let community = ListCommunity::new(server);
    let list = community.draft(&merge(survey(), &json!({ "text": "预算【请填写：金额】元" })));

    let refused = community.step(&list, "publish").problem(422, "field_invalid");
    assert_eq!(refused["errors"][0]["code"], "gap");

    let filled = merge(survey(), &json!({ "text": "预算三万元" }));
    community.chair.put(&community.path(&list), "\"1\"", &filled).ok(200);
    community.step(&list, "publish").ok(200);
}

fn a_committee_in_office_is_the_default_convener(server: &Server) {
    let community = ListCommunity::new(server);
    let chair = &community.chair;
    let create = || chair.post(&community.path("lists"), &survey()).ok(201);
    assert_eq!(create()["convener"], "preparatory_group");

    let members = ["赵一", "钱二", "孙三", "李四", "周五"];
    TermCommunity::new(server, chair, &community.id, &members, &[], 400);
    let draft = create();
    assert_eq!(draft["convener"], "owners_committee");

    let path = community.path(&format!("lists/{}", draft["id"].as_str().unwrap()));
    assert_eq!(chair.put(&path, "\"1\"", &survey()).ok(200)["convener"], "owners_committee");
}

stories!(
    a_committee_in_office_is_the_default_convener,
    a_consultation_with_a_placeholder_cannot_be_published,
    an_undated_paper_form_does_not_replace_an_owners_response,
    staff_can_correct_a_mistyped_paper_form_but_not_an_owners_own_response,
    a_survey_counts_each_owners_latest_response_and_has_no_verdict,
    a_recorded_vote_opens_after_its_notice_period_and_excludes_a_sellers_response,
    the_cost_of_a_lift_is_shared_by_weights_and_published_by_floor,
    each_comment_on_a_draft_is_answered_and_then_published_without_a_name
);

#[test]
fn a_comments_author_is_notified_only_of_the_first_reply() {
    let server = Server::spawn_with(None, &["--sms-signature", "湖光社区"]);
    server.wait_until(12);
    let community = ListCommunity::new(&server);
    let list = community
        .draft(&json!({ "purpose": "comments", "title": "停车办法", "text": "先到先停。" }));
    community.step(&list, "publish").ok(200);
    community
        .answer(
            &list,
            &community.pass("3", 101, 101),
            &json!({ "comment": { "text": "车位太少" } }),
        )
        .ok(200);

    for reason in ["加两排", "加三排"] {
        let answer = json!({ "adopted": true, "reason": reason });
        community
            .chair
            .post(&community.path(&format!("{list}/comments/1/answer")), &answer)
            .ok(200);
    }

    let listed =
        community.chair.get(&format!("/api/v1/communities/{}/messages", community.id)).ok(200);
    assert_eq!(
        listed["items"]
            .as_array()
            .unwrap()
            .iter()
            .filter(|message| message["template"] == "issue_answered")
            .count(),
        1
    );
    wait_for("the message", || {
        received_messages(&server, &phone_of(101), "issue_answered").len() == 1
    });
}

#[test]
fn an_owner_is_notified_of_a_staff_entered_response() {
    let server = Server::spawn(None);
    server.wait_until(12);
    let community = ListCommunity::new(&server);
    let list = community.draft(&survey());
    assert_eq!(community.step(&list, "publish").ok(200)["tells_owner"], true);
    let line = community.line(&list, "3", 101, &json!({ "answers": [0] }));
    assert_eq!(
        [0, 1].map(|_| community.enter(&community.chair, &list, &line).ok(200)["told"].clone()),
        [true, false]
    );
    assert_eq!(community.own(&list, &community.pass("3", 101, 101)).ok(200)["line"]["way"], "door");
    wait_for("the message", || {
        received_messages(&server, &phone_of(101), "line_entered").len() == 1
    });
    let hold = "'line_entered', 'line_entered', 'template', '', 0, 9000000000000";
    crate::support::database::alter(
        &server,
        &format!(
            "INSERT INTO sms_holds (template, topic, reason, code, since, retry_at) VALUES ({hold})"
        ),
    );
    assert_eq!(server.get(&community.public(&list)).ok(200)["tells_owner"], false);
}
