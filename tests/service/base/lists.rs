//! Tests searching, filtering, sorting, counting and exporting the staff's lists.

use crate::builders::nominations::form;
use crate::builders::{Stage, claims};
use crate::prelude::*;
use crate::support::exports::{WORKBOOK, rows, saves};
use crate::support::values::escaped;

const ROLL: &str = "楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码\n\
    1,1,101,住宅,89.56,张三,990104194702218134\n1,1,102,住宅,70.10,李四,990104196705178472\n\
    3,2,501,住宅,120.00,王小明,99010419781216883X\n地库,,B001,车位,12.50,张三,990104194702218134\n";

/// Returns one field of every item on a page.
fn column(page: &Value, field: &str) -> Vec<String> {
    let text =
        |item: &Value| item[field].as_str().map_or_else(|| item[field].to_string(), str::to_owned);
    page["items"].as_array().unwrap().iter().map(text).collect()
}

fn a_flat_is_found_by_its_room_and_by_its_owner(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let teller = operator.add_staff(&community, "teller");
    chair.import_roll(&community, ROLL.as_bytes());

    let units = format!("/api/v1/communities/{community}/roll/units");
    let search = |person: &Person<'_>, words: &str| {
        column(&person.get(&format!("{units}?q={}", escaped(words))).ok(200), "room")
    };
    for words in ["3-2-501", "3栋2单元501", "501", "３号楼", "王小", "5 0 1室"] {
        assert_eq!(search(&chair, words), ["501"], "{words}");
    }
    assert_eq!(search(&chair, "1栋"), ["101", "102"]);
    assert_eq!(search(&chair, "张三"), ["101", "B001"]);
    assert_eq!(search(&chair, "小明"), [""; 0]);

    // Staff without access to owners' details can only search the masked names.
    assert_eq!(
        (search(&teller, "张"), search(&teller, "张三")),
        (vec!["101".into(), "B001".into()], Vec::new())
    );

    // Only searches for unmasked names are logged, and the log omits the search term.
    let log = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let looks: Vec<&Value> = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|one| one["action"] == "looked.for_name")
        .collect();
    assert_eq!(looks.len(), 3, "{looks:?}");
    assert_eq!(looks[1]["details"], json!({ "list": "units", "rows": 2, "searched": "true" }));
    assert!(!log.to_string().contains("张三"));

    let page = |query: &str| chair.get(&format!("{units}?{query}")).ok(200);
    assert_eq!(column(&page("order=largest&state=residential"), "room"), ["501", "101", "102"]);
    assert_eq!(
        (
            page("count=true&limit=1")["count"].as_u64(),
            page("count=true&building=1")["count"].as_u64()
        ),
        (Some(4), Some(2))
    );
    assert!(page("limit=1")["count"].is_null());
}

fn searching_voters_by_full_name_requires_permission(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let teller = operator.add_staff(&community, "teller");
    let version = chair.import_roll(&community, ROLL.as_bytes());

    let voters = format!(
        "/api/v1/communities/{community}/roll/versions/{}/voters",
        version["id"].as_str().unwrap()
    );
    let search = |person: &Person<'_>, words: &str| {
        column(&person.get(&format!("{voters}?q={}", escaped(words))).ok(200), "number")
    };
    // The first of these fills the cache, which has masked names only.
    for (words, by_chair, by_teller) in
        [("501", "3", "3"), ("王小明", "3", ""), ("李", "2", "2"), ("李五", "", "")]
    {
        assert_eq!(
            [search(&chair, words).concat(), search(&teller, words).concat()],
            [by_chair, by_teller],
            "{words}"
        );
    }

    let first = chair.get(&format!("{voters}?limit=2&count=true")).ok(200);
    let rest = chair
        .get(&format!("{voters}?limit=2&count=true&cursor={}", first["next"].as_str().unwrap()))
        .ok(200);
    assert_eq!(
        ([column(&first, "number"), column(&rest, "number")].concat().concat(), &rest["count"]),
        ("123".to_owned(), &json!(3))
    );
}

fn claims_can_be_filtered_sorted_and_paginated(server: &Server) {
    let (community, chair) = create_community(server);
    let numbers: Vec<String> = ["3-2-501", "1-1-101", "1-1-102", "2-1-101"]
        .map(|unit| {
            claims::submit(
                server,
                &community,
                &claims::of(unit, if unit == "2-1-101" { "李四" } else { "王小明" }, "13904310001"),
            )
            .number
            .replace('-', "")
        })
        .into();

    let list = format!("/api/v1/communities/{community}/claims");
    let page = |query: &str| chair.get(&format!("{list}?{query}")).ok(200);
    let first = &page("")["items"][0];
    let id = first["id"].as_str().unwrap();
    let etag = "\"1\"";
    let reject = chair.request("POST", &format!("{list}/{id}/reject")).header("If-Match", etag);
    reject.json(&json!({ "reason": "not_proven", "answer": "请补充权证照片" })).send().ok(200);

    let open = page("state=open&order=newest&limit=2&count=true");
    assert_eq!(
        (column(&open, "number"), &open["count"]),
        (vec![numbers[3].clone(), numbers[2].clone()], &json!(3))
    );
    let next = open["next"].as_str().unwrap();
    let last = page(&format!("state=open&order=newest&limit=2&cursor={next}"));
    assert_eq!((column(&last, "number"), &last["next"]), (vec![numbers[1].clone()], &Value::Null));
    assert_eq!(
        column(&page("order=address"), "number"),
        [1, 2, 3, 0].map(|at: usize| numbers[at].clone())
    );
    assert_eq!(
        column(&page(&format!("q={}", numbers[2].to_lowercase())), "number"),
        [numbers[2].clone()]
    );
    assert_eq!(
        column(&page(&format!("q={}&state=all", escaped("李四"))), "number"),
        [numbers[3].clone()]
    );

    // Every row appears exactly once, regardless of the page size or of counting.
    for query in ["state=open&order=address", "order=newest", "state=open", "count=true", "q=101"] {
        let whole = column(&page(query), "number");
        let mut seen = Vec::new();
        let mut cursor = String::new();
        loop {
            let one = page(&format!("{query}&limit=1{cursor}"));
            seen.extend(column(&one, "number"));
            let Some(next) = one["next"].as_str() else { break };
            cursor = format!("&cursor={next}");
        }
        assert_eq!(seen, whole, "{query}");
    }

    // A cursor is only valid for its own query, and errors name the invalid parameter.
    let whole = page("limit=1")["next"].as_str().unwrap().to_owned();
    for (query, parameter, code) in [
        (format!("state=open&order=oldest&cursor={next}"), "/cursor", "of_another_list"),
        (format!("cursor={next}"), "/cursor", "of_another_list"),
        (format!("state=open&cursor={whole}"), "/cursor", "of_another_list"),
        ("state=lost".into(), "/state", "unknown"),
        ("order=random".into(), "/order", "unknown"),
        ("count=2".into(), "/count", "unknown"),
        (format!("q={}", "x".repeat(101)), "/q", "too_long"),
    ] {
        let problem = chair.get(&format!("{list}?{query}")).problem(422, "field_invalid");
        assert_eq!(
            (&problem["errors"][0]["pointer"], &problem["errors"][0]["code"]),
            (&json!(parameter), &json!(code)),
            "{query}"
        );
    }

    for query in ["status=open", "state=open&state=open", "limit=201&q=1", "cursor=AAAA&q=1"] {
        chair.get(&format!("{list}?{query}")).problem(400, "bad_page");
    }
}

fn an_export_matches_the_list_and_is_logged(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    chair.import_roll(&community, ROLL.as_bytes());

    let units = format!("/api/v1/communities/{community}/roll/units");
    let saved = saves(&chair, &format!("{units}?order=largest&state=residential&limit=1"));
    assert_eq!(saved.header("content-disposition"), Some("attachment; filename=\"units.xlsx\""));
    let table = rows(&saved);
    assert_eq!(table[0], ["楼栋", "单元", "房号", "产权人", "面积（㎡）", "用途"]);
    // Names stay masked.
    assert_eq!(table[1], ["3", "2", "501", "王**", "120", "住宅"]);
    assert_eq!(table[2], ["1", "1", "101", "张**", "89.56", "住宅"]);
    assert_eq!(table.len(), 4);

    let english = chair
        .request("GET", &units)
        .header("Accept", WORKBOOK)
        .header("Accept-Language", "en-GB")
        .send();
    assert_eq!(rows(&english)[0], ["Building", "Stairwell", "Flat", "Owners", "Area (m²)", "Use"]);

    let held = claims::submit(server, &community, &claims::of("3-2-501", "王小明", "13904310001"));
    let claims = rows(&saves(&chair, &format!("/api/v1/communities/{community}/claims?q=501")));
    let row = &claims[1];
    assert_eq!(
        (&row[..3], &row[5], &row[7]),
        (
            ["3", "2", "501"].map(String::from).as_slice(),
            &"等待审核".into(),
            &held.number.replace('-', "")
        )
    );

    let log = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let exports: Vec<&Value> = log["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|one| one["action"] == "list.exported")
        .collect();
    let details: Vec<&Value> = exports.iter().map(|one| &one["details"]).collect();
    assert_eq!(
        details,
        [
            &json!({ "list": "units", "order": "largest", "rows": 3, "state": "residential" }),
            &json!({ "list": "units", "rows": 4 }),
            &json!({ "list": "claims", "rows": 1, "searched": "true" }),
        ]
    );
    assert_eq!(exports[0]["account"], json!(chair.id));
    saves(&operator, &units).problem(403, "forbidden");
}

fn objections_and_nominations_are_listed_as_open_until_handled(server: &Server) {
    let stage = Stage::new(server, &[matter("换物业")]);
    stage.publishes(ROLL);
    for name in ["张三", "赵六", "张小三"] {
        stage.objects("roll", name).ok(201);
    }
    let answer = json!({
        "decision": "upheld",
        "summary": "=某户面积与证不符",
        "answer": "已按房产证改正，名册将重新公示"
    });
    stage.answers(1, "\"1\"", &answer).ok(200);

    let list = format!("{}/objections", stage.poll);
    let page = |query: &str| column(&stage.chair.get(&format!("{list}?{query}")).ok(200), "number");
    assert_eq!(
        (page("state=open"), page("state=answered"), page("order=newest")),
        (vec!["2".into(), "3".into()], vec!["1".into()], vec!["3".into(), "2".into(), "1".into()])
    );
    assert_eq!(
        (
            page(&format!("q={}", escaped("张小三"))),
            page("q=2"),
            page(&format!("q={}&answered=true", escaped("面积")))
        ),
        (vec!["3".into()], vec!["2".into()], vec!["1".into()])
    );

    let saved = rows(&saves(&stage.chair, &format!("{list}?state=answered")));
    assert_eq!(
        (&saved[1][2], &saved[1][6], saved.len()),
        (&"张**".to_owned(), &"成立".to_owned(), 2)
    );
    // Text that looks like a formula is exported as plain text.
    assert!(saved[1].contains(&"=某户面积与证不符".to_owned()), "{saved:?}");

    let election = Election::nominating(server);
    let nominee = election.nominate("103", &form());
    let list = format!("{}/nominations", election.path());
    let page = |query: &str| column(&election.chair.get(&format!("{list}?{query}")).ok(200), "id");
    assert_eq!(
        (page("state=open"), page("state=accepted")),
        (vec![nominee.id.clone()], Vec::new())
    );
    assert_eq!(
        (page(&format!("q={}", escaped("王小明"))), page(&format!("q={}", escaped("李小明")))),
        (vec![nominee.id.clone()], Vec::new())
    );
    assert_eq!(rows(&saves(&election.chair, &list))[1][1..3], ["正在审查", "自荐"]);
}

stories!(
    a_flat_is_found_by_its_room_and_by_its_owner,
    searching_voters_by_full_name_requires_permission,
    claims_can_be_filtered_sorted_and_paginated,
    an_export_matches_the_list_and_is_logged,
    objections_and_nominations_are_listed_as_open_until_handled
);
