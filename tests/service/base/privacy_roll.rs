//! Checks that the names, ID numbers, phone numbers and remarks in a roll do not leak.

use crate::prelude::*;
use crate::support::assertions::assert_not_leaked;
use crate::support::cluster::Database;

const OWNER: &str = "慕容雪晴";
const NUMBER: &str = "990104194702218134";
const PHONE: &str = "13904317788";
const SECOND: &str = "诸葛明远";
const SECOND_NUMBER: &str = "990104196705178472";
const REMARK: &str = "业主已故，长子诸葛明远在长春一汽上班";
const LOST: &str = "990104197812168000";
const TYPED: &str = "99010419781216883X";
const REASON: &str = "两张房产证都看过了，是她婚前买的";
const CERTIFICATE: &str = "长房权证朝字第778899号";

/// The values that must not leak.
const PERSONAL: [(&str, &str); 11] = [
    ("name", OWNER),
    ("number", NUMBER),
    ("phone", PHONE),
    ("other name", SECOND),
    ("other number", SECOND_NUMBER),
    ("remark", REMARK),
    ("spoiled number", LOST),
    ("typed number", TYPED),
    ("reason", REASON),
    ("certificate", CERTIFICATE),
    ("middle of a number", "19470221"),
];

fn file() -> String {
    let mut text =
        String::from("楼栋,单元,房号,专有面积,权证号,权利人姓名,证件号码,手机号,份额,备注\n");
    for row in [
        format!("1,1,101,89.56,{CERTIFICATE},{OWNER},{NUMBER},{PHONE},50%,"),
        format!("1,1,101,89.56,,{SECOND},{SECOND_NUMBER},,50%,"),
        format!("1,1,102,70.10,,{OWNER},{NUMBER},{PHONE},,"),
        format!("1,1,103,60.00,,{SECOND},{LOST},,,"),
        format!("1,1,104,60.00,,{SECOND},{SECOND_NUMBER},,,{REMARK}"),
    ] {
        text += &(row + "\n");
    }
    text
}

fn assert_no_leaks(server: Server) {
    let Community { operator, chair, id: community, .. } = Community::new(&server);
    let auditor = operator.add_staff(&community, "auditor");
    let rolls = format!("/api/v1/communities/{community}/roll");

    let mut responses: Vec<Answer> = Vec::new();
    let import = chair.upload_roll(&community, file().as_bytes());
    let decide = |etag: &str, decision: Value| {
        chair
            .request("POST", &format!("{import}/decisions"))
            .header("If-Match", etag)
            .json(&decision)
            .send()
    };
    let fix =
        |text: &str| json!({ "line": 5, "action": "fix", "column": "id_number", "text": text });

    // Provoke errors with requests that contain personal data.
    for answer in [
        decide("\"1\"", json!({ "line": 5, "action": "fix", "column": NUMBER, "text": NUMBER })),
        decide("\"1\"", json!({ "line": 5, "action": OWNER, "reason": REASON, "extra": PHONE })),
        decide("\"1\"", json!({ "line": PHONE, "action": "leave_out" })),
        decide("\"9\"", fix(TYPED)),
        chair.put(&format!("{import}/columns"), "\"1\"", &json!({ "columns": { OWNER: NUMBER } })),
        chair.get(&format!("{rolls}/units?building={PHONE}&cursor={NUMBER}")),
        chair.get(&format!("{import}/rows?state={PHONE}")),
        chair.get(&format!("{rolls}/versions/{NUMBER}")),
        chair
            .request("POST", &format!("{rolls}/imports"))
            .raw("text/csv", format!("一,二\n{OWNER},{NUMBER}\n").as_bytes())
            .send(),
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(&json!({ "extra": PHONE }))
            .send(),
    ] {
        assert!(answer.status >= 400, "{}", answer.text);
        responses.push(answer);
    }

    let looked = chair.post(&format!("{import}/rows/look"), &json!({ "line": 2 }));
    assert!(looked.ok(200).to_string().contains(NUMBER), "the test looks for the right thing");
    for state in ["waiting", "held", "left_out", "skipped"] {
        responses.push(chair.get(&format!("{import}/rows?state={state}")));
    }
    responses.push(chair.get(&import));
    responses.push(chair.get(&format!("{import}/corrections")));

    let fixed = decide("\"1\"", fix(TYPED));
    fixed.ok(201);
    let confirmed =
        decide(&fixed.etag(), json!({ "line": 6, "action": "confirm", "code": "owner_deceased" }));
    confirmed.ok(201);
    // With a different ID number, the owner of flat 103 is now a different person.
    let named = decide(
        &confirmed.etag(),
        json!({ "line": 5, "action": "fix", "column": "name", "text": "诸葛亮" }),
    );
    named.ok(201);
    responses.push(chair.get(&format!("{import}/rows?state=waiting")));

    let taken = chair
        .request("POST", &format!("{import}/take"))
        .header("If-Match", &named.etag())
        .json(&json!({}))
        .send();
    let version = taken.ok(201)["version"]["id"].as_str().unwrap().to_owned();
    responses.push(taken);

    let path = format!("{rolls}/versions/{version}");
    let overlaps = chair.get(&format!("{path}/overlaps"));
    let pair = overlaps.ok(200)["items"][0]["pair"].as_str().unwrap().to_owned();
    let recorded = chair.post(&format!("{path}/overlaps/{pair}"), &json!({ "reason": REASON }));
    assert_eq!(recorded.ok(201)["decision"]["reason"], REASON);
    responses.push(overlaps);
    for view in ["", "/voters", "/changes"] {
        responses.push(auditor.get(&format!("{path}{view}")));
    }

    let units = chair.get(&format!("{rolls}/units"));
    let unit = units.ok(200)["items"][0]["id"].as_str().unwrap().to_owned();
    responses.push(units);
    let owners = chair.post(&format!("{rolls}/units/{unit}/look"), &json!({ "purpose": "call" }));
    assert!(owners.ok(200).to_string().contains(PHONE), "the test looks for the right thing");
    assert!(!owners.text.contains(NUMBER), "nobody sees a number again");
    responses.push(chair.post(&format!("{rolls}/units/{unit}/look"), &json!({ "purpose": PHONE })));
    responses.push(chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")));
    responses.push(server.get("/metrics"));

    for (at, answer) in responses.iter().enumerate() {
        assert_not_leaked(&format!("answer {at}, {}", answer.text), &answer.text, &PERSONAL);
        for (name, value) in &answer.headers {
            assert_not_leaked(&format!("header {name}"), value, &PERSONAL);
        }
    }

    // Check what a stolen database file would reveal.
    if let Some(text) = server.raw_database() {
        assert_not_leaked("the database", &text, &PERSONAL);
    }

    let log = server.stop_and_read_log();
    assert!(
        log.lines().filter(|line| line.contains("\"answered\"")).count() > 30,
        "requests are logged: {log}"
    );
    assert_not_leaked("the log", &log, &PERSONAL);
    assert!(!log.contains("fault"), "{log}");
}

#[test]
fn no_roll_data_leaks_into_logs_errors_metrics_or_the_database_sqlite() {
    assert_no_leaks(Server::spawn(None));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn no_roll_data_leaks_into_logs_errors_or_metrics_postgres() {
    assert_no_leaks(Server::spawn(Some(Database::new())));
}
