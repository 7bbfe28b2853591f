//! Lookups, duplicate detection and redaction must handle the many ways in which people write
//! names, flats, phone numbers and amounts.

use crate::builders::consultations::{counted, id_number, publish};
use crate::builders::drafts::ROLL;
use crate::builders::issues::assign;
use crate::builders::meetings::plan;
use crate::builders::nominations::form;
use crate::builders::{ListCommunity, PetitionCommunity, Raised, Stage, with_code};
use crate::prelude::*;
use crate::support::exports::rows;
use crate::support::values::{escaped, merge};

const COUPLES_PHONE: &str = "19900010004";

/// 宋美琴 has no phone number. She owns 3-1-501 with her husband, and 5-1-501 alone.
fn roll() -> String {
    let rows = [
        format!("3,1,101,80,陈国华,{},19900010001", id_number(1)),
        format!("3,1,201,80,ANNA BERG,{},19900010002", id_number(2)),
        format!("3,1,301,80,阿依古丽·买买提,{},19900010003", id_number(3)),
        format!("3,1,501,80,鲁大为、宋美琴,{}、{},{COUPLES_PHONE}", id_number(4), id_number(5)),
        format!("5,1,501,80,宋美琴,{},", id_number(5)),
        format!("3,1,601,80,杜春生,{},19900010006/043188881234", id_number(6)),
    ];
    format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n{}\n", rows.join("\n"))
}

fn identity(flat: &str, name: &str) -> Value {
    json!({ "unit": { "building": "", "stair": "", "room": flat }, "name": name })
}

fn get_pass(community: &ListCommunity<'_>, owner: &Value, phone: &str) -> String {
    let proof =
        with_code(community.server, &community.public("owner/code"), owner, phone, owner.clone());
    community.server.post(&community.public("owner/pass"), &proof).ok(201)["secret"]
        .as_str()
        .unwrap()
        .to_owned()
}

fn publish_survey(community: &ListCommunity<'_>, scope: &Value) -> String {
    let questions = [json!({ "text": "先办哪件？", "options": ["电梯", "停车"] })];
    publish(
        community,
        &json!({ "purpose": "opinion", "title": "问问", "questions": questions, "extent": scope }),
    )
}

fn list_items(answer: &Answer) -> Vec<Value> {
    answer.ok(200)["items"].as_array().unwrap().clone()
}

/// The path of a unit of the roll.
fn find_unit(community: &ListCommunity<'_>, flat: &str) -> String {
    let units = list_items(&community.chair.get(&community.path(&format!("roll/units?q={flat}"))));
    community.path(&format!("roll/units/{}", units[0]["id"].as_str().unwrap()))
}

fn list_phones(community: &ListCommunity<'_>, flat: &str) -> Vec<Value> {
    let looked = community
        .chair
        .post(&format!("{}/look", find_unit(community, flat)), &json!({ "purpose": "call" }))
        .ok(200);
    looked["owners"].as_array().unwrap().iter().map(|owner| owner["phones"].clone()).collect()
}

fn count_codes(server: &Server, phone: &str) -> usize {
    let outbox = server.get("/api/test-outbox").ok(200);
    outbox
        .as_array()
        .unwrap()
        .iter()
        .filter(|sms| sms["phone"] == phone && sms["text"].as_str().unwrap().contains("验证码"))
        .count()
}

#[track_caller]
fn assert_refused(answer: &Answer, pointer: &str) {
    let problem = answer.problem(422, "field_invalid");
    assert_eq!(problem["errors"][0]["pointer"], pointer, "{problem}");
}

fn an_owner_gets_a_code_however_name_and_flat_are_written(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let list = publish_survey(&community, &json!([]));
    for (flat, name, phone) in [
        ("三棟一單元一〇一", "陳國華", "19900010001"),
        ("3 1 0201", "Anna Berg", "19900010002"),
        ("3号楼1门3层1号", "阿依古丽买买提", "19900010003"),
        ("3-1-501", "宋美琴，鲁大为", COUPLES_PHONE),
    ] {
        let pass = get_pass(&community, &identity(flat, name), phone);
        community.answer(&list, &pass, &json!({ "answers": [0] })).ok(200);
    }

    let lines = community.read(&list, "lines").to_string();
    assert!(lines.contains("陈国华") && !lines.contains("陳國華"), "{lines}");

    // A different spelling does not bypass the rate limit, whether or not the name is on the roll.
    server.wait(61);
    for (first, second) in [("陈国华", "陳 國華"), ("张国华", "張國華")] {
        server.post(&community.public("owner/code"), &identity("3-1-101", first)).ok(202);
        server
            .post(&community.public("owner/code"), &identity("3栋1单元0101", second))
            .problem(429, "code_too_soon");
    }
}

fn adding_a_prefix_to_the_name_does_not_reset_the_sms_code_limit(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let ask = |stranger: char| identity("3-1-101", &format!("王{stranger}、陈国华"));

    // Most of these codes are never sent, but each could still be guessed.
    for stranger in "甲乙丙丁戊己庚辛壬癸".chars() {
        server.post(&community.public("owner/code"), &ask(stranger)).ok(202);
    }
    wait_for("the first code", || count_codes(server, "19900010001") > 0);

    server.wait(2 * 3600);
    // Messages are sent in order, so the queue is empty once a neighbour's later code arrives.
    get_pass(&community, &identity("3-1-601", "杜春生"), "19900010006");
    let before = count_codes(server, "19900010001");
    server.post(&community.public("owner/code"), &ask('子')).ok(202);
    get_pass(&community, &identity("3-1-201", "ANNA BERG"), "19900010002");
    assert_eq!(count_codes(server, "19900010001"), before);
}

fn a_co_owners_phone_gives_access_only_to_the_shared_flat(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let [together, alone] =
        ["3", "5"].map(|building| publish_survey(&community, &json!([{ "building": building }])));
    let wife = identity("3-1-501", "宋美琴");
    let pass = get_pass(&community, &wife, COUPLES_PHONE);
    community.answer(&together, &pass, &json!({ "answers": [0] })).ok(200);
    community.answer(&alone, &pass, &json!({ "answers": [0] })).problem(403, "not_on_list");
    assert_eq!(list_phones(&community, "5-1-501"), [json!([])]);

    let petition = json!({ "owner": wife, "kind": "meeting", "text": "换物业" });
    let proof =
        with_code(server, &community.public("petition-code"), &wife, COUPLES_PHONE, petition);
    let id = server.post(&community.public("petitions"), &proof).created();

    let path = community.public(&format!("petitions/{id}"));
    let proof = with_code(
        server,
        &format!("{path}/code"),
        &wife,
        COUPLES_PHONE,
        json!({ "owner": identity("3栋1单元501", "宋 美琴") }),
    );
    server.post(&format!("{path}/pass"), &proof).ok(201);

    // The wife's token is revoked when the number that she signed in with is removed.
    let owners = json!([{ "name": "鲁大为", "phone": "" }, { "name": "宋美琴" }]);
    community
        .chair
        .post(
            &format!("{}/correct", find_unit(&community, "3-1-501")),
            &json!({ "reason": "换号", "owners": owners }),
        )
        .ok(200);
    community.own(&together, &pass).problem(401, "owner_pass_ended");
}

fn a_co_owners_phone_gets_no_code_for_a_nomination(server: &Server) {
    let election = Election::nominating_on(
        server,
        &roll().replace(&format!("5,1,501,80,宋美琴,{},\n", id_number(5)), ""),
    );
    let path = election.public("nominations/code");
    server.post(&path, &identity("3-1-501", "宋美琴")).ok(202);

    let nominee = identity("3-1-101", "陳國華");
    let proof = with_code(
        server,
        &path,
        &nominee,
        "19900010001",
        merge(nominee.clone(), &json!({ "form": form() })),
    );
    let made = server.post(&election.public("nominations"), &proof).ok(201);
    assert_eq!(count_codes(server, COUPLES_PHONE), 0);

    let look = format!("{}/nominations/{}/look", election.path(), made["id"].as_str().unwrap());
    let nomination = election.chair.request("POST", &look).send().ok(200).to_string();
    assert!(nomination.contains("陈国华") && !nomination.contains('陳'), "{nomination}");
}

fn a_reassigned_phone_number_is_replaced_or_removed(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let pass = get_pass(&community, &identity("3-1-601", "杜春生"), "19900010006");
    let correct = |owner: Value| {
        let body = json!({
            "reason": "号码已易主",
            "owners": [merge(owner, &json!({ "name": "杜春生" }))]
        });
        community
            .chair
            .post(&format!("{}/correct", find_unit(&community, "3-1-601")), &body)
            .ok(200);
        list_phones(&community, "3-1-601")
    };

    assert_eq!(correct(json!({})), [json!(["19900010006", "043188881234"])]);
    assert_eq!(correct(json!({ "phone": "" })), [json!(["043188881234"])]);
    community.own(&publish_survey(&community, &json!([])), &pass).problem(401, "owner_pass_ended");
    correct(json!({ "phone": "19900010007" }));
    assert_eq!(
        correct(json!({ "phone": "199 0001 0008", "replaces_phones": true })),
        [json!(["19900010008", "043188881234"])]
    );
}

fn search_ignores_chinese_script_letter_case_and_numeral_style(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    for (words, room) in [
        ("陳國", "101"),
        ("anna", "201"),
        ("阿依古丽买", "301"),
        ("3-1-0601", "601"),
        ("叁棟 1 601", "601"),
    ] {
        let found = list_items(
            &community.chair.get(&community.path(&format!("roll/units?q={}", escaped(words)))),
        );
        assert_eq!(found.iter().map(|unit| &unit["room"]).collect::<Vec<_>>(), [room], "{words}");
    }

    let operator = server.operator();
    for name in ["南湖花园（二期）", "南湖花园（十二期）", "東方明珠3號院"] {
        operator.create_community(name);
    }
    for (words, name) in [
        ("南湖花园2期", "南湖花园（二期）"),
        ("南湖花園二期", "南湖花园（二期）"),
        ("南湖花園１２期", "南湖花园（十二期）"),
        ("东方明珠三号院", "東方明珠3號院"),
    ] {
        let found =
            list_items(&server.get(&format!("/api/v1/public/communities?q={}", escaped(words))));
        assert_eq!(
            found.iter().map(|community| &community["name"]).collect::<Vec<_>>(),
            [name],
            "{words}"
        );
    }
}

fn without_a_roll_a_flat_counts_once_and_a_phone_signs_once(server: &Server) {
    let community = PetitionCommunity::new(server);
    let declare = |address: [&str; 3], name: &str| {
        let [building, stair, room] = address;
        json!({
            "unit": { "building": building, "stair": stair, "room": room },
            "name": name,
            "area": 8_956
        })
    };

    let mother = merge(declare(["3", "2", "501"], "宋美琴"), &json!({ "phone": COUPLES_PHONE }));
    let first = json!({ "kind": "first_meeting", "entitled": counted(40, 320_000) });
    let too_large = json!({ "area": 895_600 });
    assert_refused(
        &community.try_open(&merge(mother.clone(), &too_large), COUPLES_PHONE, &first),
        "/area",
    );

    let petition = community.open(&mother, COUPLES_PHONE, &first);
    let count =
        || community.as_initiator("GET", &petition, "").ok(200)["petition"]["signed"].clone();
    for flat in [
        ["3", "2", "0501"],
        ["3", "", "2-501"],
        ["3-2", "", "501"],
        ["", "", "3 2 501"],
        ["三棟", "二單元", "五樓一號"],
    ] {
        community.enter(&petition, &declare(flat, "鲁大为")).ok(200);
    }
    community.enter(&petition, &declare(["3", "", "501"], "宋 美琴")).ok(200);
    assert_refused(
        &community.enter(&petition, &merge(declare(["3", "2", "502"], "杜春生"), &too_large)),
        "/area",
    );
    assert_eq!(count(), counted(1, 8_956));

    let son = declare(["3", "2", "601"], "鲁小为");
    let pass = community.pass(
        &petition,
        &merge(son.clone(), &json!({ "phone": COUPLES_PHONE })),
        COUPLES_PHONE,
    );
    assert!(
        community
            .signature("PUT", &petition, &pass)
            .problem(409, "phone_has_signed")
            .to_string()
            .contains("纸")
    );

    let status = community.signature("GET", &petition, &pass).ok(200);
    assert_eq!([&status["signed"], &status["signed_for_other_flat"]], [false, true]);
    community.enter(&petition, &son).ok(200);
    assert_eq!(count(), counted(2, 17_912));
}

fn household_search_excludes_addresses_that_conflict_with_the_query(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let list = publish_survey(&community, &json!([]));
    for (words, expected) in [
        ("五栋1单元501", &["5-501"][..]),
        ("3-1-0501", &["3-501"]),
        (" ３号楼 1 101室", &["3-101"]),
        ("501", &["3-501", "5-501"]),
        ("五栋", &["5-501"]),
        ("五栋1单元101", &[]),
        ("3栋2单元501", &[]),
    ] {
        let found = community.read(&list, &format!("households?q={}", escaped(words)));
        let to_flat = |home: &Value| {
            format!("{}-{}", home["building"].as_str().unwrap(), home["room"].as_str().unwrap())
        };
        assert_eq!(
            found["items"].as_array().unwrap().iter().map(to_flat).collect::<Vec<_>>(),
            expected,
            "{words}"
        );
    }
}

fn details_withheld_by_an_issues_author_are_neither_shown_nor_published(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let company = community.chair.add_staff(&community.id, "property_company");
    let rest = "101 102 201 202 四户都停水，2027-10-15 - 2027-10-18";
    let text = format!(
        "我是3栋1单元601杜春生，601室漏水，打199.0001.0002或(199)0001-0002或199　0001　0002。{rest}"
    );
    let body = json!({
        "name": "杜 春生",
        "room": "3-1-601",
        "contact": "+86 199 0001 0000",
        "text": text,
        "shares": []
    });
    let issue = Raised::new(server, &community.id, &body);

    let summarise = |issue: &Raised, summary: &str| {
        let body = json!({ "summary": summary, "party": "property_company" });
        community.chair.put(
            &format!("{}/assignment", issue.path),
            &community.chair.get(&issue.path).etag(),
            &body,
        )
    };

    for summary in
        ["杜春生家漏水", "漏水，电话19900010000", "六〇一室漏水", "漏水，找199-0001-0002"]
    {
        assert_refused(&summarise(&issue, summary), "/summary");
    }

    assign(&community.chair, &issue, "property_company").ok(200);
    assert_eq!(
        issue.look(&company).ok(200)["text"],
        format!("我是***，***漏水，打***或***或***。{rest}")
    );

    let replies = format!("{}/replies", issue.path);
    assert_refused(&community.chair.post(&replies, &json!({ "text": "已联系杜·春生" })), "/text");
    community.chair.post(&replies, &json!({ "text": "报修请打 0431-88881234" })).ok(200);

    // Rejecting this reply would confirm that the company had guessed the flat.
    company.post(&replies, &json!({ "text": "已查看601室" })).ok(200);

    let nameless = Raised::new(
        server,
        &community.id,
        &merge(body, &json!({ "name": "业主", "text": "业主们都说水压低" })),
    );
    summarise(&nameless, "业主反映水压低").ok(200);
    assert_eq!(nameless.look(&company).ok(200)["text"], "业主们都说水压低");
}

fn the_published_answer_does_not_identify_the_objector(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    stage.publishes(ROLL);
    stage.objects("roll", "陳 國華").ok(201);
    let answer = |summary: &str, answer: &str| {
        json!({
            "decision": "rejected",
            "summary": summary,
            "answer": answer
        })
    };

    assert_refused(&stage.answers(1, "\"1\"", &answer("陈国华的面积", "已核对")), "/summary");
    assert_refused(
        &stage.answers(1, "\"1\"", &answer("某户面积", "已致电 139 0431 7788")),
        "/answer",
    );
    let together = json!({ "numbers": [1], "answer": answer("一号楼101室的面积", "已核对") });
    assert_refused(
        &stage.chair.post(&format!("{}/objection-answers", stage.poll), &together),
        "/summary",
    );
    stage.answers(1, "\"1\"", &answer("某户面积", "已核对")).ok(200);
}

fn an_answer_to_many_objections_identifies_none_of_the_objectors(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    stage.publishes(ROLL);
    for number in 1..=20 {
        stage.objects("roll", &format!("业主{number}")).ok(201);
        server.wait(600);
    }
    stage.objects("roll", "陈国华").ok(201);

    let chair = server.sign_in(&stage.chair.login, PASSWORD);
    let answer = |last: u32, text: &str| {
        let answer = json!({ "decision": "rejected", "summary": "某户面积", "answer": text });
        let body = json!({ "numbers": Vec::from_iter(1..=last), "answer": answer });
        chair.post(&format!("{}/objection-answers", stage.poll), &body)
    };

    let refused = answer(21, "陈国华说的面积已核对");
    assert_refused(&refused, "/answer");
    assert!(refused.text.contains("第 21 号异议"), "{}", refused.text);
    assert_refused(&answer(21, "已致电 139 0431 7788"), "/answer");
    assert!(!stage.public("/objections").text.contains("已核对"));

    assert_eq!(answer(21, "面积已核对").ok(200)["numbers"][20], 21);
}

fn a_comment_cannot_be_published_with_details_that_identify_its_author(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let list = community
        .draft(&json!({ "purpose": "comments", "title": "管理规约", "text": "第一条 不养犬" }));
    community.step(&list, "publish").ok(200);
    let pass = get_pass(&community, &identity("3-1-601", "杜春生"), "19900010006");
    community
        .answer(
            &list,
            &pass,
            &json!({
                "comment": { "text": "我是3-1-601杜春生，电话199 0001 0006，小型犬应当允许" }
            }),
        )
        .ok(200);

    let answer = |body: Value| {
        community.chair.post(
            &community.path(&format!("{list}/comments/1/answer")),
            &merge(body, &json!({ "adopted": true })),
        )
    };

    assert_refused(&answer(json!({})), "/summary");
    assert_refused(&answer(json!({ "summary": "601室认为小型犬应当允许" })), "/summary");
    assert_refused(
        &answer(json!({ "summary": "小型犬应当允许", "reason": "谢谢杜春生" })),
        "/reason",
    );
    answer(json!({ "summary": "小型犬应当允许" })).ok(200);
}

fn the_lift_installation_form_suggests_only_unambiguous_values(server: &Server) {
    let units = [
        ("5A", "住宅"),
        ("4楼东", "住宅"),
        ("3-1", "住宅"),
        ("10201", "商铺"),
        ("612", "储藏"),
        ("305", "车位"),
    ];
    let row = |(serial, (room, purpose)): (u32, (&str, &str))| {
        format!("3,1,{room},30,{purpose},杜春生,{}\n", id_number(serial.min(4)))
    };
    let roll = format!(
        "楼栋,单元,房号,专有面积,用途,权利人姓名,证件号码\n{}",
        (1..).zip(units).map(row).collect::<String>()
    );
    let community = ListCommunity::with_roll(server, &roll);

    let load_form = |text: &str| {
        let lift = json!({
            "purpose": "signed_vote",
            "title": "加装电梯",
            "text": text,
            "extent": [{ "building": "3" }],
            "days": 30
        });
        let list = community.draft(&merge(lift, &json!({ "convener": "residents_committee" })));
        community.step(&list, "publish").ok(200);
        community.read(&list, "shares")
    };

    let plan = load_form("预计总费用约 48 万元。");
    assert_eq!(plan["suggested_amount"], 48_000_000);
    let payers = plan["flats"].as_array().unwrap().iter().filter(|flat| flat["pays"] == true);
    let floors: Vec<Value> =
        payers.map(|flat| json!([flat["unit"]["room"], flat["floor"]])).collect();
    assert_eq!(json!(floors), json!([["3-1", 3], ["4楼东", 4], ["5A", 5], ["10201", 2]]));

    for text in ["45万8000元", "48万，政府补贴18万元", "肆拾伍万元，每年维保5000元"]
    {
        assert_eq!(load_form(text).get("suggested_amount"), None, "{text}");
    }
}

fn a_pasted_agenda_is_numbered_once(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let mut members = ["赵一", "钱二", "孙三", "李四", "周五"].map(|name| json!({ "name": name }));
    members[0]["office"] = json!("director");
    let term = json!({
        "starts_on": "2025-06-01",
        "ends_on": "2030-05-31",
        "seats": 5,
        "members": members
    });
    community.chair.post(&community.path("terms"), &term).ok(201);

    let agenda = json!({ "agenda": ["1. 门禁", "二、绿化", "（三）停车", "8.2号楼", "3、4号楼"] });
    let meeting = community
        .chair
        .post(&community.path("meetings"), &merge(plan(&json!("2026-03-02")), &agenda))
        .ok(201);
    assert_eq!(meeting["agenda"], json!(["门禁", "绿化", "停车", "8.2号楼", "3、4号楼"]));
}

fn survey_remarks_are_exported_in_the_workbook(server: &Server) {
    let community = ListCommunity::with_roll(server, &roll());
    let list = publish_survey(&community, &json!([]));
    for remark in ["写错了", "先修路灯"] {
        let line = community.line(
            &list,
            "3",
            101,
            &json!({ "answers": [0], "comment": { "text": remark } }),
        );
        community.enter(&community.chair, &list, &line).ok(200);
    }

    community.step(&list, "close").ok(200);
    let download =
        |ending: &str| community.chair.get(&community.path(&format!("{list}/table.{ending}")));
    let sheet = rows(&download("xlsx"));
    assert_eq!([sheet[0].last().unwrap(), sheet[1].last().unwrap()], ["意见", "先修路灯"]);
    assert!(!download("csv").text.contains("先修路灯"));
}

stories!(
    an_owner_gets_a_code_however_name_and_flat_are_written,
    adding_a_prefix_to_the_name_does_not_reset_the_sms_code_limit,
    a_co_owners_phone_gives_access_only_to_the_shared_flat,
    a_co_owners_phone_gets_no_code_for_a_nomination,
    a_reassigned_phone_number_is_replaced_or_removed,
    search_ignores_chinese_script_letter_case_and_numeral_style,
    without_a_roll_a_flat_counts_once_and_a_phone_signs_once,
    household_search_excludes_addresses_that_conflict_with_the_query,
    details_withheld_by_an_issues_author_are_neither_shown_nor_published,
    the_published_answer_does_not_identify_the_objector,
    an_answer_to_many_objections_identifies_none_of_the_objectors,
    a_comment_cannot_be_published_with_details_that_identify_its_author,
    the_lift_installation_form_suggests_only_unambiguous_values,
    a_pasted_agenda_is_numbered_once,
    survey_remarks_are_exported_in_the_workbook,
);
