//! Tests of importing a roll, reviewing its rows and creating new versions.

use crate::builders::OVERLAPPING;
use crate::builders::rolls::ZHANG;
use crate::prelude::*;

fn sample(name: &str) -> Vec<u8> {
    std::fs::read(format!("{}/tests/data/huguang/{name}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

const LI: &str = "990104196705178472";
const WANG: &str = "99010419781216883X";

/// Builds a roll from rows of building, stairwell, room, area, owner and ID number. Only 王五 has a
/// phone number.
fn csv(rows: &[[&str; 6]]) -> String {
    let mut text = String::from("楼栋,单元,房号,专有面积,权利人姓名,证件号码,手机号\n");
    for row in rows {
        text +=
            &format!("{},{}\n", row.join(","), if row[4] == "王五" { "13904317788" } else { "" });
    }
    text
}

/// Returns the decisions that make a row of the messy sample match the clean file.
fn decisions_for(row: &Value) -> Vec<Value> {
    let text = String::from_utf8(sample("roll-clean.csv")).unwrap();
    let text = text.trim_start_matches('\u{feff}');
    let unit = [&row["unit"]["building"], &row["unit"]["stair"], &row["unit"]["room"]]
        .map(|part| part.as_str().unwrap());
    let surname = row["names"][0].as_str().and_then(|name| name.chars().next());

    let clean: Vec<Vec<&str>> = text.lines().map(|line| line.split(',').collect()).collect();
    let of_unit: Vec<&Vec<&str>> = clean.iter().filter(|cells| cells[..3] == unit).collect();
    let of_owner = |cells: &&&Vec<&str>| surname.is_none() || cells[7].chars().next() == surname;
    let Some(cells) = of_unit.iter().find(of_owner) else {
        // This owner is not in the clean file.
        return vec![json!({ "action": "leave_out", "reason": "重复登记" })];
    };

    let fix = |column: &str, text: &str| json!({ "action": "fix", "column": column, "text": text });
    match row["reasons"][0]["code"].as_str().unwrap() {
        "id_lost_digits" | "id_check_digit" => vec![fix("id_number", cells[9])],
        "area_missing" | "area_not_positive" => vec![fix("area", cells[4])],
        "owner_placeholder" => {
            vec![
                fix("name", cells[7]),
                fix("id_number", cells[9]),
                fix("id_kind", cells[8]),
                fix("developer", cells[12]),
            ]
        }
        "owner_deceased" => vec![json!({ "action": "confirm", "code": "owner_deceased" })],
        // Leaving out the duplicate row resolves this one.
        "unit_twice" => Vec::new(),
        other => panic!("{other}"),
    }
}

/// Sends a decision about a row, using `etag` as the precondition.
fn decide(person: &Person<'_>, import: &str, etag: &str, decision: &Value) -> Answer {
    person
        .request("POST", &format!("{import}/decisions"))
        .header("If-Match", etag)
        .json(decision)
        .send()
}

fn a_messy_file_matches_the_clean_roll_after_review(server: &Server) {
    let expected: Value = serde_json::from_slice(&sample("expected.json")).unwrap();
    let (community, chair) = create_community(server);

    let import = chair.upload_roll(&community, &sample("roll-dirty.xlsx"));
    let shown = chair.get(&import);
    let preview = shown.ok(200)["preview"].clone();
    let left = &expected["dirty"]["waiting_left_out"];
    assert_eq!(
        preview["without_parking"],
        json!({ "people": left["voters"], "area_centi_m2": left["total_area_centi_m2"] })
    );
    let expected_waiting = expected["dirty"]["must_wait"].as_object().unwrap();
    let rows: usize = expected_waiting.values().map(|lines| lines.as_array().unwrap().len()).sum();
    assert_eq!(
        (preview["waiting"].as_u64(), preview["overlaps"].as_u64()),
        (Some(u64::try_from(rows).unwrap()), Some(3))
    );

    let missing = chair.get(&format!("{import}/rows")).problem(422, "field_invalid");
    assert_eq!(
        (&missing["errors"][0]["pointer"], &missing["errors"][0]["code"]),
        (&json!("/state"), &json!("empty"))
    );
    assert!(missing["errors"][0]["detail"].as_str().unwrap().contains("`left_out`"), "{missing}");

    let listed = chair.get(&format!("{import}/rows?state=waiting&limit=200")).ok(200);
    for row in listed["items"].as_array().unwrap() {
        let code = row["reasons"][0]["code"].as_str().unwrap();
        assert!(expected_waiting[code].as_array().unwrap().contains(&row["line"]), "{row}");
    }

    let take = |etag: &str| {
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", etag)
            .json(&json!({}))
            .send()
    };
    take(&shown.etag()).problem(409, "rows_wait");

    let mut etag = shown.etag();
    for row in listed["items"].as_array().unwrap() {
        for mut decision in decisions_for(row) {
            decision["line"] = row["line"].clone();
            let decided = decide(&chair, &import, &etag, &decision);
            decided.ok(201);
            etag = decided.etag();
        }
    }
    let preview = chair.get(&import).ok(200)["preview"].clone();
    assert_eq!((&preview["waiting"], &preview["unused"]), (&json!(0), &json!([])));

    let taken = take(&etag).ok(201);
    let number = |key: &str| expected[key].as_u64().unwrap();
    let version = &taken["version"];
    assert_eq!(
        version["without_parking"],
        json!({ "people": number("voters"), "area_centi_m2": number("total_area_centi_m2") })
    );
    assert_eq!(
        version["with_parking"]["area_centi_m2"],
        number("total_area_centi_m2_with_parking")
    );
    for (found, wanted) in
        [("residential", "residential"), ("shops", "shops"), ("parking", "parking")]
    {
        assert_eq!(version[found], expected["units"][wanted], "{found}");
    }

    // The reviewed roll matches the clean file, except for the shares missing from ten rows of the
    // messy file.
    let clean = chair.import_roll(&community, &sample("roll-clean.csv"));
    let versions = format!("/api/v1/communities/{community}/roll/versions");
    let changes =
        chair.get(&format!("{versions}/{}/changes", clean["id"].as_str().unwrap())).ok(200);
    let facets: Vec<&Value> =
        changes["items"].as_array().unwrap().iter().map(|change| &change["facets"]).collect();
    assert_eq!(facets, vec![&json!(["share"]); 10]);
    assert_eq!(clean["masked_digest"], version["masked_digest"]);

    // The same file in another encoding does not create a version.
    for file in ["roll-gb18030.csv", "roll-bom.csv", "roll-clean.csv"] {
        let again = chair.import_roll(&community, &sample(file));
        assert_eq!((&again["id"], &again["number"]), (&clean["id"], &json!(2)), "{file}");
    }

    let audit = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let done = |action: &str| {
        audit["items"].as_array().unwrap().iter().filter(|entry| entry["action"] == action).count()
    };
    assert_eq!((done("roll.import_begun"), done("roll.taken")), (5, 5));
    assert!(done("roll.row_decided") >= 16);

    // The uploaded file and its review decisions have been erased.
    let ended = chair.get(&import).ok(200);
    assert_eq!((ended["state"].as_str(), &ended["preview"]), (Some("taken"), &Value::Null));
    decide(&chair, &import, &etag, &json!({ "line": 2, "action": "leave_out", "reason": "x" }))
        .problem(409, "import_ended");
}

fn concurrent_reviewers_do_not_overwrite_each_other(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let member = operator.add_staff(&community, "member");

    let rows = [
        ["1", "1", "101", "50", "张三", ""],
        ["1", "1", "102", "", "李四", LI],
        ["1", "1", "103", "60", "王五", WANG],
    ];
    let import = chair.upload_roll(&community, csv(&rows).as_bytes());
    let etag = chair.get(&import).etag();
    assert_eq!(member.get(&import).etag(), etag);

    let fix = json!({ "line": 2, "action": "fix", "column": "id_number", "text": ZHANG });
    let first = decide(&chair, &import, &etag, &fix);
    first.ok(201);
    decide(
        &member,
        &import,
        &etag,
        &json!({ "line": 3, "action": "fix", "column": "area", "text": "70" }),
    )
    .problem(412, "stale");

    let columns = |etag: &str| {
        member.put(
            &format!("{import}/columns"),
            etag,
            &json!({ "columns": { "专有面积": "area" } }),
        )
    };
    columns(&etag).problem(412, "stale");

    let take = |person: &Person<'_>, etag: &str| {
        person
            .request("POST", &format!("{import}/take"))
            .header("If-Match", etag)
            .json(&json!({}))
            .send()
    };
    take(&member, &etag).problem(412, "stale");
    member.request("DELETE", &import).header("If-Match", &etag).send().problem(412, "stale");

    // After reloading, the member sees the chair's decision and can continue.
    let seen = member.get(&format!("{import}/rows?state=waiting")).ok(200);
    assert_eq!(seen["items"].as_array().unwrap().len(), 1);
    let second = decide(
        &member,
        &import,
        &first.etag(),
        &json!({ "line": 3, "action": "leave_out", "reason": "面积查不到" }),
    );
    second.ok(201);

    // Any reviewer can undo a decision.
    let undo = |which: &Answer, etag: &str| {
        let path = format!("{import}/decisions/{}", which.ok(201)["id"].as_str().unwrap());
        chair.request("DELETE", &path).header("If-Match", etag).send()
    };
    undo(&second, &first.etag()).problem(412, "stale");
    let undone = undo(&second, &second.etag());
    undone.ok(204);
    take(&chair, &undone.etag()).problem(409, "rows_wait");

    let third = decide(
        &chair,
        &import,
        &undone.etag(),
        &json!({ "line": 3, "action": "fix", "column": "area", "text": "70㎡" }),
    );

    // Two concurrent requests to accept the import create only one version.
    let etag = third.etag();
    let answers: Vec<u16> = std::thread::scope(|scope| {
        let both = [&chair, &member].map(|person| {
            let take = &take;
            let etag = &etag;
            scope.spawn(move || take(person, etag).status)
        });
        both.into_iter().map(|taken| taken.join().unwrap()).collect()
    });
    assert!(
        answers.contains(&201) && answers.iter().any(|status| matches!(status, 409 | 412)),
        "{answers:?}"
    );
    let versions = chair.get(&format!("/api/v1/communities/{community}/roll/versions")).ok(200);
    assert_eq!(versions["items"].as_array().unwrap().len(), 1);
}

fn concurrent_imports_must_each_acknowledge_the_previous_version(server: &Server) {
    let (community, chair) = create_community(server);

    let imports: Vec<String> = (1..5)
        .map(|n| {
            let area = format!("{n}0.00");
            chair
                .upload_roll(&community, csv(&[["1", "1", "101", &area, "张三", ZHANG]]).as_bytes())
        })
        .collect();

    let mut waiting: Vec<String> = imports.iter().map(|import| format!("{import}/take")).collect();
    let mut over = Value::Null;
    while !waiting.is_empty() {
        // The other requests fail because they would replace the version just created.
        let taken =
            chair.race_posts(&mut waiting, &json!({ "over": over }), 201, 409, "roll_moved");
        over = taken["version"]["id"].clone();
    }

    let versions = chair.get(&format!("/api/v1/communities/{community}/roll/versions")).ok(200);
    let numbers: Vec<u64> = versions["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|item| item["number"].as_u64().unwrap())
        .collect();
    assert_eq!(numbers, [4, 3, 2, 1]);

    // Every version can still be read unchanged.
    for item in versions["items"].as_array().unwrap() {
        let path = format!(
            "/api/v1/communities/{community}/roll/versions/{}",
            item["id"].as_str().unwrap()
        );
        assert_eq!(chair.get(&path).ok(200)["digest"], item["digest"]);
    }
}

fn a_roll_version_shows_its_changes_without_id_numbers(server: &Server) {
    let (community, chair) = create_community(server);

    let old = csv(&[
        ["1", "1", "101", "50", "张三", ZHANG],
        ["1", "1", "102", "60", "李四", LI],
        ["2", "1", "101", "70", "李四", LI],
    ]);
    let new = csv(&[
        ["1", "1", "101", "50.5", "张三", ZHANG],
        ["1", "1", "102", "60", "王五", WANG],
        ["3", "1", "101", "70", "李四", LI],
    ]);

    let first = chair.import_roll(&community, old.as_bytes());
    let second = chair.import_roll(&community, new.as_bytes());
    assert_eq!((&first["number"], &second["number"]), (&json!(1), &json!(2)));
    let versions = format!("/api/v1/communities/{community}/roll/versions");
    let path = |version: &Value| format!("{versions}/{}", version["id"].as_str().unwrap());

    let changes = chair.get(&format!("{}/changes", path(&second))).ok(200);
    let area = |area: u64, name: &str| {
        json!({
            "use": "residential",
            "area_centi_m2": area,
            "name": name
        })
    };
    assert_eq!(
        changes["items"],
        json!([
            {
                "building": "1",
                "stair": "1",
                "room": "101",
                "before": area(5000, "张**"),
                "after": area(5050, "张**"),
                "facets": ["area"]
            },
            {
                "building": "1",
                "stair": "1",
                "room": "102",
                "before": area(6000, "李**"),
                "after": area(6000, "王**"),
                "facets": ["holders"]
            },
            {
                "building": "2",
                "stair": "1",
                "room": "101",
                "before": area(7000, "李**"),
                "facets": []
            },
            {
                "building": "3",
                "stair": "1",
                "room": "101",
                "after": area(7000, "李**"),
                "facets": []
            },
        ])
    );

    let since = first["id"].as_str().unwrap();
    assert_eq!(chair.get(&format!("{}/changes?since={since}", path(&second))).ok(200), changes);
    chair.get(&format!("{}/changes?since=a%00b", path(&second))).problem(404, "not_found");

    // Pagination returns the same changes.
    let one = chair.get(&format!("{}/changes?limit=3", path(&second))).ok(200);
    let two = chair
        .get(&format!("{}/changes?limit=3&cursor={}", path(&second), one["next"].as_str().unwrap()))
        .ok(200);
    assert_eq!(two["items"][0], changes["items"][3]);

    // The old version is unchanged, and reimporting its file creates a third version.
    let voters = chair.get(&format!("{}/voters", path(&first))).ok(200);
    assert_eq!(voters["items"][1]["area_centi_m2"], 13_000);
    let third = chair.import_roll(&community, old.as_bytes());
    assert_eq!((&third["number"], &third["masked_digest"]), (&json!(3), &first["masked_digest"]));
    assert_ne!(third["digest"], first["digest"], "another salt");
    chair
        .get(&format!("{versions}/{}", "0190f5e0-0000-7000-8000-000000000000"))
        .problem(404, "not_found");
}

fn overlapping_voters_remain_separate_after_review(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let supervisor = operator.add_staff(&community, "supervisor");

    let version = chair.import_roll(&community, OVERLAPPING.as_bytes());
    assert_eq!(version["without_parking"]["people"], 2);
    let path = |version: &Value| {
        format!(
            "/api/v1/communities/{community}/roll/versions/{}/overlaps",
            version["id"].as_str().unwrap()
        )
    };
    let listed = chair.get(&path(&version)).ok(200);
    let overlap = &listed["items"][0];
    assert_eq!(
        (listed["items"].as_array().unwrap().len(), &overlap["shared"], &overlap["decision"]),
        (1, &json!(["张**"]), &Value::Null)
    );

    let one = format!("{}/{}", path(&version), overlap["pair"].as_str().unwrap());
    supervisor.post(&one, &json!({ "reason": "看过" })).problem(403, "forbidden");
    chair.post(&one, &json!({ "reason": " " })).problem(422, "field_invalid");
    chair
        .post(&format!("{}/{}", path(&version), "0".repeat(64)), &json!({ "reason": "看过" }))
        .problem(404, "not_found");
    let decided = chair.post(&one, &json!({ "reason": "102 室是张三婚前买的" })).ok(201);
    assert_eq!(
        (decided["decision"]["reason"].as_str(), &decided["decision"]["by"]),
        (Some("102 室是张三婚前买的"), &json!(chair.id))
    );

    // The decision carries over to the next version if it concerns the same people.
    let next = chair.import_roll(&community, OVERLAPPING.replace("70.10", "71.10").as_bytes());
    let listed = supervisor.get(&path(&next)).ok(200);
    assert_eq!(listed["items"][0]["decision"], decided["decision"]);
}

fn a_corrected_column_mapping_is_reused_for_later_imports(server: &Server) {
    let (community, chair) = create_community(server);

    let file = format!("房号,甲,乙,业主,身份证\n101,100,89.56,张三,{ZHANG}\n");
    let import = chair.upload_roll(&community, file.as_bytes());
    let columns = |import: &str, mapping: Value| {
        chair.put(&format!("{import}/columns"), "\"1\"", &json!({ "columns": mapping }))
    };

    let unknown = columns(&import, json!({ "乙": "没有" })).problem(422, "field_invalid");
    let unknown = &unknown["errors"][0];
    assert_eq!(
        (&unknown["pointer"], &unknown["code"]),
        (&json!("/columns"), &json!("unknown")),
        "{unknown}"
    );
    columns(&import, json!({ "房号": "ignored", "甲": "ignored", "乙": "ignored" }))
        .problem(422, "roll_file_no_columns");

    let updated = columns(&import, json!({ "乙": "area", "甲": "不用" }));
    updated.ok(204);
    let shown = chair.get(&import);
    let preview = shown.ok(200)["preview"].clone();
    assert_eq!(
        (updated.etag(), &preview["without_parking"]["area_centi_m2"]),
        (shown.etag(), &json!(8956))
    );
    assert_eq!(preview["columns"], json!({ "乙": "area", "甲": "ignored" }));

    // The next file with the same columns is mapped automatically.
    let next = chair.upload_roll(&community, file.replace("89.56", "90.56").as_bytes());
    assert_eq!(chair.get(&next).ok(200)["preview"]["without_parking"]["area_centi_m2"], 9056);

    // The saved mapping is ignored if it would make a file unreadable as a roll.
    let other = chair.upload_roll(
        &community,
        format!("房号,乙,甲,业主,身份证\n101,abc,80,张三,{ZHANG}\n")
            .replace("甲", "面积")
            .as_bytes(),
    );
    assert_eq!(chair.get(&other).status, 200);
}

fn a_file_that_is_not_a_roll_is_refused_with_a_reason(server: &Server) {
    let (community, chair) = create_community(server);

    let path = format!("/api/v1/communities/{community}/roll/imports");
    let mut encrypted = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1".to_vec();
    encrypted.extend("EncryptedPackage".encode_utf16().flat_map(u16::to_le_bytes));
    let old = [b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1".as_slice(), &[0; 600]].concat();
    for (file, code) in [
        (b"".as_slice(), "roll_file_empty"),
        (&encrypted, "roll_file_password"),
        (&old, "roll_file_xls"),
        (b"PK\x03\x04garbage", "roll_file_damaged"),
        (b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR", "roll_file_unknown"),
        ("一,二\n三,四\n".as_bytes(), "roll_file_no_columns"),
    ] {
        // The file name and declared content type are ignored.
        for kind in ["application/octet-stream", "text/csv", "application/vnd.ms-excel"] {
            let answer = chair.request("POST", &path).raw(kind, file).send();
            let body = answer.problem(422, code);
            assert!(!body["title"].as_str().unwrap().is_empty());
        }
    }

    let large =
        chair.request("POST", &path).raw("text/csv", &vec![b'1'; 16 * 1024 * 1024 + 1]).send();
    large.problem(413, "too_large");
    assert_eq!(chair.get(&path).ok(200)["items"], json!([]));

    // The downloadable template is a valid roll, but it cannot be accepted because it has no rows.
    let template = chair.get("/api/v1/roll-template");
    assert_eq!(template.header("content-disposition"), Some("attachment; filename=\"roll.xlsx\""));
    let import = chair.upload_roll(&community, &template.bytes);
    let take = chair
        .request("POST", &format!("{import}/take"))
        .header("If-Match", "\"1\"")
        .json(&json!({}))
        .send();
    take.problem(409, "roll_empty");
}

fn a_canvasser_sees_only_masked_units_in_assigned_buildings(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let rolls = format!("/api/v1/communities/{community}/roll");
    let rows = [
        ["3号楼", "1", "101", "50", "张三", ZHANG],
        ["3号楼", "1", "1001", "50", "李四", LI],
        ["12", "1", "101", "60", "王五", WANG],
    ];
    chair.import_roll(&community, csv(&rows).as_bytes());

    let canvasser = operator.add_staff(&community, "canvasser");
    assert_eq!(
        canvasser.get(&format!("{rolls}/units")).ok(200)["items"],
        json!([]),
        "nothing is assigned"
    );

    let role =
        format!("/api/v1/communities/{community}/staff/{}/roles/canvasser/buildings", canvasser.id);
    chair.put(&role, "\"1\"", &json!({ "buildings": ["3栋", "5栋"] })).ok(200);
    let units = canvasser.get(&format!("{rolls}/units")).ok(200);
    let rooms: Vec<&str> = units["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|unit| unit["room"].as_str().unwrap())
        .collect();
    assert_eq!(rooms, ["101", "1001"]);
    assert_eq!(
        (&units["items"][0]["names"], &units["items"][0]["area_centi_m2"]),
        (&json!("张**"), &Value::Null)
    );
    assert_eq!(canvasser.get(&format!("{rolls}/units?building=12")).ok(200)["items"], json!([]));
    assert_eq!(
        canvasser.get(&format!("{rolls}/buildings")).ok(200)["items"],
        json!([{ "name": "3", "units": 2 }])
    );

    let all = chair.get(&format!("{rolls}/units")).ok(200);
    let id = |position: usize| all["items"][position]["id"].as_str().unwrap();
    let look = |person: &Person<'_>, unit: &str| {
        person.post(&format!("{rolls}/units/{unit}/look"), &json!({ "purpose": "slips" }))
    };
    let seen = look(&canvasser, id(0)).ok(200);
    assert_eq!(seen["owners"], json!([{ "name": "张三", "kind": "person", "phones": [] }]));
    look(&canvasser, id(2)).problem(404, "not_found");
    let seen = look(&chair, id(2)).ok(200);
    assert_eq!(
        seen["owners"],
        json!([{
            "name": "王五",
            "kind": "person",
            "last_four": "883X",
            "phones": ["13904317788"]
        }])
    );
    chair
        .post(&format!("{rolls}/units/{}/look", id(0)), &json!({ "purpose": "curious" }))
        .problem(422, "field_invalid");

    let audit = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let accesses: Vec<&Value> = audit["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "looked.roll_unit")
        .collect();
    assert_eq!(accesses.len(), 2);
    assert_eq!(
        (&accesses[0]["account"], &accesses[0]["object"]),
        (&json!(canvasser.id), &json!(id(0)))
    );

    for path in ["versions", "imports"] {
        canvasser.get(&format!("{rolls}/{path}")).problem(403, "forbidden");
        operator.get(&format!("{rolls}/{path}")).problem(403, "forbidden");
    }
    operator.get(&format!("{rolls}/units")).problem(403, "forbidden");

    // Units are paginated, and the building filter accepts any spelling of the name.
    let page = chair.get(&format!("{rolls}/units?limit=1&building=3%E5%8F%B7%E6%A5%BC")).ok(200);
    let next = chair
        .get(&format!("{rolls}/units?limit=1&building=3&cursor={}", page["next"].as_str().unwrap()))
        .ok(200);
    assert_eq!((&next["items"][0]["room"], &next["next"]), (&json!("1001"), &Value::Null));
}

fn one_decision_settles_all_rows_with_the_same_cause(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let supervisor = operator.add_staff(&community, "supervisor");

    let rooms: Vec<String> = (101..161).map(|room| room.to_string()).collect();
    let mut rows: Vec<[&str; 6]> =
        rooms.iter().map(|room| ["1", "1", room, "50", "张三", ""]).collect();
    rows.push(["1", "1", "201", "50", "空置", ""]);
    rows.push(["1", "1", "202", "50", "李四", LI]);
    let import = chair.upload_roll(&community, csv(&rows).as_bytes());

    let causes = || supervisor.get(&format!("{import}/causes")).ok(200);
    let found = causes();
    assert_eq!((&found["waiting"], found["causes"].as_array().unwrap().len()), (&json!(61), 2));
    let missing = &found["causes"][0];
    let empty = &found["causes"][1];
    assert_eq!(
        (&missing["code"], &missing["rows"], &missing["may_be_confirmed"]),
        (&json!("id_missing"), &json!(60), &json!(true))
    );
    assert_eq!(
        (&missing["example"]["line"], &missing["example"]["names"]),
        (&json!(2), &json!(["张**"]))
    );
    assert_eq!((&empty["code"], &empty["word"]), (&json!("owner_placeholder"), &json!("空置")));

    let listed = chair
        .get(&format!("{import}/rows?state=waiting&cause={}", empty["id"].as_str().unwrap()))
        .ok(200);
    assert_eq!(
        (listed["items"].as_array().unwrap().len(), &listed["items"][0]["line"]),
        (1, &json!(62))
    );

    let decide_in_bulk = |person: &Person<'_>, etag: &str, decision: &Value| {
        person
            .request("POST", &format!("{import}/causes/decisions"))
            .header("If-Match", etag)
            .json(decision)
            .send()
    };
    let confirm = json!({
        "cause": missing["id"],
        "actions": [{ "action": "confirm", "code": "id_missing" }]
    });
    decide_in_bulk(&supervisor, "\"1\"", &confirm).problem(403, "forbidden");
    let leave_out = json!([{ "action": "leave_out" }]);
    for (decision, status, code) in [
        (json!({ "cause": missing["id"], "actions": [] }), 422, "field_invalid"),
        (json!({ "cause": missing["id"], "actions": leave_out }), 422, "field_invalid"),
        (
            json!({ "cause": "0123456789abcdef", "actions": leave_out, "reason": "重复" }),
            422,
            "decides_nothing",
        ),
        (
            json!({
                "cause": missing["id"],
                "actions": [{ "action": "confirm", "code": "unit_twice" }]
            }),
            422,
            "decides_nothing",
        ),
        (
            json!({
                "cause": missing["id"],
                "actions": [{ "action": "fix", "column": "id_number", "text": "" }]
            }),
            422,
            "decides_nothing",
        ),
        (
            json!({
                "cause": missing["id"],
                "actions": leave_out,
                "reason": "重复",
                "rows": [{ "line": 62 }]
            }),
            422,
            "decides_nothing",
        ),
    ] {
        decide_in_bulk(&chair, "\"1\"", &decision).problem(status, code);
    }

    let decided = decide_in_bulk(&chair, "\"1\"", &confirm);
    let made = decided.ok(201);
    assert_eq!(
        (&made["rows"], &made["waiting"], causes()["waiting"].as_u64()),
        (&json!(60), &json!(0), Some(1))
    );

    let id = made["id"].as_str().unwrap();
    let listed = supervisor.get(&format!("{import}/decisions")).ok(200);
    assert_eq!(
        (
            listed["items"].as_array().unwrap().len(),
            &listed["items"][0]["id"],
            &listed["items"][0]["rows"]
        ),
        (1, &made["id"], &json!(60))
    );
    let each = supervisor.get(&format!("{import}/decisions?of={id}&limit=2")).ok(200);
    assert_eq!(
        (&each["items"][1]["unit"]["room"], &each["items"][1]["names"], &each["next"].is_string()),
        (&json!("102"), &json!(["张**"]), &true)
    );

    // Undo the decision for one row, then for all the others.
    let undo = |id: &str, etag: &str| {
        chair.request("DELETE", &format!("{import}/decisions/{id}")).header("If-Match", etag).send()
    };
    let undone = undo(each["items"][1]["id"].as_str().unwrap(), &decided.etag());
    undone.ok(204);
    assert_eq!(causes()["causes"][0]["rows"], 1);
    let undone = undo(id, &undone.etag());
    undone.ok(204);
    assert_eq!(causes(), found);
    undo(id, &undone.etag()).problem(404, "not_found");

    // Decide only some rows of one cause, then correct the placeholder name.
    let some = json!({
        "cause": missing["id"],
        "actions": leave_out,
        "reason": "重复登记",
        "rows": [{ "line": 3 }, { "line": 4 }]
    });
    let made = decide_in_bulk(&chair, &undone.etag(), &some);
    assert_eq!(made.ok(201)["rows"], 2);
    let fixes = json!([
        { "action": "fix", "column": "name", "text": "王五" },
        { "action": "fix", "column": "id_number", "text": WANG }
    ]);
    let made =
        decide_in_bulk(&chair, &made.etag(), &json!({ "cause": empty["id"], "actions": fixes }));
    assert_eq!((&made.ok(201)["rows"], causes()["waiting"].as_u64()), (&json!(1), Some(58)));

    let audit = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let of = |action: &str| {
        audit["items"].as_array().unwrap().iter().find(
            |entry| entry["action"] == action
        ).unwrap()["details"].clone()
    };
    assert_eq!(
        of("roll.rows_decided"),
        json!({ "rows": 60, "lines": "2-61", "actions": "confirm:id_missing" })
    );
    assert_eq!(of("roll.rows_undone")["lines"], "2,4-61");
    assert!(!audit.to_string().contains("王五") && !audit.to_string().contains(WANG));
}

fn rows_that_need_review_can_be_exported_and_reimported(server: &Server) {
    let (community, chair) = create_community(server);

    let rows = [
        ["1", "1", "101", "50", "张三", ""],
        ["1", "1", "102", "", "李四", LI],
        ["1", "1", "103", "50", "李四", LI],
    ];
    let import = chair.upload_roll(&community, csv(&rows).as_bytes());

    let file = chair.get(&format!("{import}/questions"));
    assert_eq!(
        (file.status, file.header("content-disposition")),
        (200, Some("attachment; filename=\"questions.xlsx\""))
    );
    assert!(file.bytes.starts_with(b"PK"));

    let audit = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let accesses: Vec<&Value> = audit["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "looked.roll_rows")
        .collect();
    assert_eq!((accesses.len(), &accesses[0]["details"]), (1, &json!({ "rows": 2 })));

    let answer = |bytes: &[u8], etag: &str| {
        chair
            .request("POST", &format!("{import}/answers"))
            .header("If-Match", etag)
            .raw("application/octet-stream", bytes)
            .send()
    };
    answer(&file.bytes, "\"1\"").problem(422, "answers_empty");
    answer(csv(&rows).as_bytes(), "\"1\"").problem(422, "answers_unknown");
    answer("编号,请填：证件号码\nR1-2-zzzzzz,1\n".as_bytes(), "\"1\"")
        .problem(422, "answers_to_another");

    let mark = chair.get(&import).ok(200)["file_digest"].as_str().unwrap()[..6].to_owned();
    // The file comes back as CSV with its rows in a different order.
    let filled = format!(
        "编号,请填：专有面积,请填：证件号码\nR1-3-{mark},60㎡,\nR1-2-{mark},,{ZHANG}\nR1-99-{mark},1,\n"
    );
    let taken = answer(filled.as_bytes(), "\"1\"");
    let made = taken.ok(201);
    assert_eq!((&made["rows"], &made["waiting"]), (&json!(2), &json!(0)));
    let preview = chair.get(&import).ok(200)["preview"].clone();
    assert_eq!(
        (&preview["waiting"], &preview["without_parking"]),
        (&json!(0), &json!({ "people": 2, "area_centi_m2": 16_000 }))
    );

    let undone = chair
        .request("DELETE", &format!("{import}/decisions/{}", made["id"].as_str().unwrap()))
        .header("If-Match", &taken.etag())
        .send();
    undone.ok(204);
    assert_eq!(chair.get(&import).ok(200)["preview"]["waiting"], 2);
}

fn columns_are_shown_with_samples_and_without_names(server: &Server) {
    let (community, chair) = create_community(server);

    let row = |room: usize| format!("1,{room},50.{room},张三,{ZHANG},成套,王小明,13904317788\n");
    let text: String = (101..120).map(row).collect();
    let import = chair.upload_roll(
        &community,
        format!("楼栋,房号,专有面积,权利人姓名,证件号码,甲,乙,丙\n{text}").as_bytes(),
    );

    let shown = chair.get(&format!("{import}/columns")).ok(200);
    let samples = |column: usize| shown["sheets"][0]["columns"][column]["samples"].clone();
    assert_eq!(
        (samples(1), samples(3), samples(4)),
        (json!(["101", "102", "103"]), json!(["张**"]), json!(["990104********8134"]))
    );
    assert!(!shown.to_string().contains("13904317788"));
    // A value that many rows share is not masked, unless it is in a name column.
    assert_eq!(samples(5), json!(["成套"]));

    let text = format!(
        "房号,专有面积,权利人姓名,证件号码,甲\n101,50,张三,{ZHANG},长春绿园置业有限公司\n102,60,张三,{ZHANG},王小明、绿园置业有限公司\n"
    );
    let shown =
        chair.get(&format!("{}/columns", chair.upload_roll(&community, text.as_bytes()))).ok(200);
    assert_eq!(
        shown["sheets"][0]["columns"][4]["samples"],
        json!(["长春绿园置业有限公司", "王**"])
    );
}

fn an_import_shows_which_units_it_would_remove(server: &Server) {
    let (community, chair) = create_community(server);

    let rows = [
        ["1", "1", "101", "50", "张三", ZHANG],
        ["1", "1", "102", "60", "李四", LI],
        ["1", "1", "103", "70", "王五", WANG],
    ];
    let first = chair.import_roll(&community, csv(&rows).as_bytes());
    let file = csv(&[["1", "1", "103", "75", "王五", WANG], ["1", "1", "104", "50", "王五", WANG]]);
    let import = chair.upload_roll(&community, file.as_bytes());

    let changes = chair.get(&format!("{import}/changes")).ok(200);
    let numbers =
        ["units_before", "added", "removed", "changed"].map(|name| changes[name].as_u64().unwrap());
    assert_eq!((numbers, &changes["base"]), ([3, 1, 2, 1], &first["id"]));
    let removed = chair.get(&format!("{import}/changes?kind=removed&limit=1")).ok(200);
    assert_eq!(
        (&removed["items"][0]["room"], &removed["items"][0]["before"]["name"]),
        (&json!("101"), &json!("张**"))
    );
    chair.get(&format!("{import}/changes?kind=nonsense")).problem(422, "field_invalid");

    let take = |import: &str, body: &Value| {
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(body)
            .send()
    };
    take(&import, &json!({ "most_removed": 1 })).problem(409, "units_vanish");
    let taken = take(&import, &json!({ "most_removed": 0, "keep_others": true })).ok(201);
    assert_eq!(
        (&taken["version"]["residential"], &taken["version"]["without_parking"]["area_centi_m2"]),
        (&json!(4), &json!(23_500))
    );

    let import = chair.upload_roll(&community, file.as_bytes());
    assert_eq!(take(&import, &json!({ "most_removed": 2 })).ok(201)["version"]["residential"], 2);
}

fn an_import_that_removes_most_flats_needs_confirmation_and_can_be_reverted(server: &Server) {
    let (community, chair) = create_community(server);
    let path = format!("/api/v1/communities/{community}/roll");
    let flats: Vec<String> = (101..113).map(|room| format!("1,1,{room},50,张三,{ZHANG}")).collect();
    let file = format!("楼栋,单元,房号,专有面积,权利人姓名,证件号码\n{}\n", flats.join("\n"));
    let first = chair.import_roll(&community, file.as_bytes());

    let import =
        chair.upload_roll(&community, csv(&[["1", "1", "101", "60", "李四", LI]]).as_bytes());
    let take = |body: &Value| {
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(body)
            .send()
    };

    let refused = take(&json!({})).problem(409, "units_vanish");
    assert_eq!(refused["errors"].as_array().unwrap().len(), 11);
    assert!(
        refused["errors"][0]["detail"].as_str().unwrap().contains("102")
            && refused["detail"].as_str().unwrap().contains("11 套"),
        "{refused}"
    );
    let taken = take(&json!({ "most_removed": 11 })).ok(201)["version"].clone();

    // Restore the previous version. Both versions remain complete.
    let restore = |version: &Value, base: &Value| {
        let path = format!("{path}/versions/{}/restore", version["id"].as_str().unwrap());
        chair.post(&path, &json!({ "base": base["id"], "reason": "收错了文件" }))
    };
    restore(&first, &first).problem(412, "stale");
    let restored = restore(&first, &taken).ok(201);
    assert_eq!((&restored["number"], &restored["residential"]), (&json!(3), &json!(12)));
    assert_eq!(
        restore(&first, &restored).ok(200)["id"],
        restored["id"],
        "it is the newest already"
    );
    assert_eq!(restore(&taken, &restored).ok(201)["residential"], 1);
}

fn one_flat_is_corrected_without_a_file(server: &Server) {
    let (community, chair) = create_community(server);
    let path = format!("/api/v1/communities/{community}/roll");
    chair.import_roll(
        &community,
        csv(&[["1", "1", "101", "50", "张三", ZHANG], ["1", "1", "102", "60", "李四", LI]])
            .as_bytes(),
    );

    let unit = || {
        chair.get(&format!("{path}/units")).ok(200)["items"][0]["id"].as_str().unwrap().to_owned()
    };
    let correct =
        |unit: &str, body: Value| chair.post(&format!("{path}/units/{unit}/correct"), &body);

    let before = unit();
    correct(&before, json!({ "reason": "证上是 50.5", "area_centi_m2": 0 }))
        .problem(422, "field_invalid");
    let version =
        correct(&before, json!({ "reason": "证上是 50.5", "area_centi_m2": 5_050 })).ok(200);
    assert_eq!(
        (&version["origin"], &version["without_parking"]["area_centi_m2"]),
        (&json!("amendment"), &json!(11_050))
    );
    correct(&before, json!({ "reason": "又一次", "area_centi_m2": 1 })).problem(412, "stale");

    // The flat was sold to 李四, who owns another one, so the two flats now have one voter.
    let owners = json!([{ "name": "李四", "id_number": LI, "phone": "13904310009" }]);
    let version = correct(&unit(), json!({ "reason": "已过户", "owners": owners })).ok(200);
    assert_eq!(version["without_parking"], json!({ "people": 1, "area_centi_m2": 11_050 }));
    let seen =
        chair.post(&format!("{path}/units/{}/look", unit()), &json!({ "purpose": "call" })).ok(200);
    assert!(seen.to_string().contains("13904310009"), "{seen}");

    let version = correct(&unit(), json!({ "reason": "这套不存在", "leave_out": true })).ok(200);
    assert_eq!(version["residential"], 1);
}

fn reviewers_can_see_a_full_row_and_the_access_is_logged(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let supervisor = operator.add_staff(&community, "supervisor");
    let import = chair.upload_roll(
        &community,
        csv(&[["1", "1", "101", "50", "张三丰", "990104194702218135"]]).as_bytes(),
    );

    let listed = supervisor.get(&format!("{import}/rows?state=waiting")).ok(200);
    let row = &listed["items"][0];
    assert_eq!(
        (&row["names"], &row["reasons"][0]["found"]),
        (&json!(["张**"]), &json!("990104********8135"))
    );

    supervisor
        .post(&format!("{import}/rows/look"), &json!({ "line": 2 }))
        .problem(403, "forbidden");
    let whole = chair.post(&format!("{import}/rows/look"), &json!({ "line": 2 })).ok(200);
    let text = |field: &str| {
        let cells = whole["cells"].as_array().unwrap();
        cells.iter().find(|cell| cell["field"] == field).unwrap()["text"].clone()
    };
    assert_eq!((text("name"), text("id_number")), (json!("张三丰"), json!("990104194702218135")));
    chair.post(&format!("{import}/rows/look"), &json!({ "line": 99 })).problem(404, "not_found");

    let audit = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).ok(200);
    let accesses: Vec<&Value> = audit["items"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "looked.roll_row")
        .collect();
    assert_eq!((accesses.len(), &accesses[0]["details"]), (1, &json!({ "line": 2, "table": 0 })));

    // Invalid decisions are rejected.
    let etag = chair.get(&import).etag();
    for (decision, status, code) in [
        (json!({ "line": 2, "action": "confirm", "code": "id_lost_digits" }), 422, "field_invalid"),
        (json!({ "line": 2, "action": "confirm", "code": "nonsense" }), 422, "field_invalid"),
        (json!({ "line": 2, "action": "confirm" }), 422, "field_invalid"),
        (json!({ "line": 2, "action": "fix", "column": "area" }), 422, "field_invalid"),
        (
            json!({ "line": 2, "action": "fix", "column": "nonsense", "text": "" }),
            422,
            "field_invalid",
        ),
        (
            json!({ "line": 2, "action": "fix", "column": "area", "text": "1".repeat(201) }),
            422,
            "field_invalid",
        ),
        (json!({ "line": 2, "action": "leave_out" }), 422, "field_invalid"),
        (json!({ "line": 2, "action": "nonsense" }), 422, "field_invalid"),
        (
            json!({ "line": 3, "action": "leave_out", "reason": "没有这一行" }),
            422,
            "decides_nothing",
        ),
        (
            json!({ "line": 2, "table": 7, "action": "leave_out", "reason": "没有这张表" }),
            422,
            "decides_nothing",
        ),
        (json!({ "line": 2, "action": "confirm", "code": "unit_twice" }), 422, "decides_nothing"),
    ] {
        decide(&chair, &import, &etag, &decision).problem(status, code);
    }

    let confirmed = decide(
        &chair,
        &import,
        &etag,
        &json!({ "line": 2, "action": "confirm", "code": "id_check_digit" }),
    );
    confirmed.ok(201);
    assert_eq!(chair.get(&import).ok(200)["preview"]["waiting"], 0);

    chair.request("DELETE", &import).header("If-Match", &confirmed.etag()).send().ok(204);
    assert_eq!(chair.get(&import).ok(200)["state"], "discarded");
    chair.get(&format!("{import}/rows?state=waiting")).problem(409, "import_ended");
}

fn an_unfinished_import_is_discarded_after_a_month(server: &Server) {
    let (community, chair) = create_community(server);
    let file = csv(&[["1", "1", "101", "50", "张三", ZHANG]]);
    let import = chair.upload_roll(&community, file.as_bytes());

    server.wait(31 * 24 * 60 * 60);
    let chair = server.sign_in(&chair.login, PASSWORD);
    chair.upload_roll(&community, file.as_bytes());
    assert_eq!(chair.get(&import).ok(200)["state"], "discarded");

    // At most twenty imports can be open at once.
    for _ in 0..19 {
        chair.upload_roll(&community, file.as_bytes());
    }
    let path = format!("/api/v1/communities/{community}/roll/imports");
    chair
        .request("POST", &path)
        .raw("text/csv", file.as_bytes())
        .send()
        .problem(409, "too_many_imports");
}

fn a_repeated_upload_creates_one_import(server: &Server) {
    let (community, chair) = create_community(server);
    let path = format!("/api/v1/communities/{community}/roll/imports");
    let file = csv(&[["1", "1", "101", "50", "张三", ZHANG]]);
    let send = |file: &str| {
        chair
            .request("POST", &path)
            .header("Idempotency-Key", "once")
            .raw("text/csv", file.as_bytes())
            .send()
    };

    let first = send(&file).ok(201);
    let again = send(&file);
    assert_eq!((again.ok(201), again.header("idempotent-replayed")), (first.clone(), Some("true")));
    send(&(file + "\n\n")).problem(422, "idempotency_key_reused");

    let import = format!("{path}/{}", first["id"].as_str().unwrap());
    let take = || {
        let take = chair
            .request("POST", &format!("{import}/take"))
            .header("Idempotency-Key", "taken")
            .header("If-Match", "\"1\"");
        take.json(&json!({})).send()
    };
    let taken = take().ok(201);
    assert_eq!(take().ok(201), taken);
}

fn an_import_refuses_more_decisions_than_it_can_hold(server: &Server) {
    let (community, chair) = create_community(server);

    let units: Vec<[String; 2]> = (0..25_001)
        .map(|index| [index / 500 + 1, index % 500 + 101].map(|number: u32| number.to_string()))
        .collect();
    let rows: Vec<[&str; 6]> = units
        .iter()
        .map(|[building, room]| [building.as_str(), "1", room.as_str(), "50", "空置", ""])
        .collect();
    let import = chair.upload_roll(&community, csv(&rows).as_bytes());
    let causes = chair.get(&format!("{import}/causes")).ok(200);
    let cause = &causes["causes"][0];
    assert_eq!(cause["rows"], 25_001);

    let leave_out_all = |action_count: usize, reason: &str| {
        let actions = vec![json!({ "action": "leave_out" }); action_count];
        chair
            .request("POST", &format!("{import}/causes/decisions"))
            .header("If-Match", "\"1\"")
            .json(&json!({ "cause": cause["id"], "actions": actions, "reason": reason }))
            .send()
    };

    // Each action is stored once for every row, together with the reason.
    leave_out_all(8, "重复").problem(422, "too_many_decisions");
    leave_out_all(2, &"重复".repeat(250)).problem(422, "decisions_too_long");
    assert_eq!(chair.get(&format!("{import}/decisions")).ok(200)["items"], json!([]));
}

stories!(
    a_messy_file_matches_the_clean_roll_after_review,
    concurrent_reviewers_do_not_overwrite_each_other,
    concurrent_imports_must_each_acknowledge_the_previous_version,
    a_roll_version_shows_its_changes_without_id_numbers,
    overlapping_voters_remain_separate_after_review,
    a_corrected_column_mapping_is_reused_for_later_imports,
    a_file_that_is_not_a_roll_is_refused_with_a_reason,
    a_canvasser_sees_only_masked_units_in_assigned_buildings,
    one_decision_settles_all_rows_with_the_same_cause,
    rows_that_need_review_can_be_exported_and_reimported,
    columns_are_shown_with_samples_and_without_names,
    an_import_shows_which_units_it_would_remove,
    an_import_that_removes_most_flats_needs_confirmation_and_can_be_reverted,
    one_flat_is_corrected_without_a_file,
    reviewers_can_see_a_full_row_and_the_access_is_logged,
    an_unfinished_import_is_discarded_after_a_month,
    a_repeated_upload_creates_one_import
);
stories!(at scale: an_import_refuses_more_decisions_than_it_can_hold);
