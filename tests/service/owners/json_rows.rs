//! Owners sent as JSON rows go through the same import as a spreadsheet.

use crate::builders::rolls::ZHANG;
use crate::builders::rolls::{name, number};
use crate::prelude::*;

/// The roll of [`rows`].
const CSV: &str = "楼栋,单元,房号,用途,专有面积,面积依据,权利人姓名,证件号码,手机号,份额
1,2,101,住宅,89.05,实测,张三,990104194702218134,13904317788,50%
1,2,101,住宅,89.05,实测,李四,990104196705178472,,50%
1,无,102,住宅,70.00,合同,王五,99010419781216883X,,
2,无,8,车位,12.50,登记,王五,99010419781216883X,,
";

fn rows() -> Value {
    json!([
        { "building": "1", "stair": "2", "room": "101", "area_centi_m2": 8905, "area_basis": "survey",
          "name": "张三", "id_number": ZHANG, "phone": "13904317788", "share": "50%" },
        { "building": "1", "stair": "2", "room": "101", "area_centi_m2": 8905, "area_basis": "survey",
          "name": "李四", "id_number": "990104196705178472", "share": "50%" },
        { "building": "1", "room": "102", "area_centi_m2": 7000,
          "name": "王五", "id_number": "99010419781216883X" },
        { "building": "2", "room": "8", "use": "parking", "area_centi_m2": 1250,
          "area_basis": "register", "name": "王五", "id_number": "99010419781216883X" },
    ])
}

fn send(chair: &Person<'_>, community: &str, rows: &Value) -> Answer {
    let path = format!("/api/v1/communities/{community}/roll/import-rows");
    chair.post(&path, &json!({ "rows": rows }))
}

fn apply_import(chair: &Person<'_>, import: &Answer) -> Answer {
    import.ok(201);
    let path = format!("{}/take", import.header("location").unwrap());
    chair.request("POST", &path).header("If-Match", &import.etag()).json(&json!({})).send()
}

fn json_rows_give_the_same_roll_as_a_spreadsheet(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_roll(&community, CSV.as_bytes());

    // A column mapping saved for spreadsheets must not apply to JSON.
    let upload = chair.upload_roll(&community, CSV.as_bytes());
    let mapping = json!({ "columns": { "手机号": "ignored", "面积依据": "ignored" } });
    chair.put(&format!("{upload}/columns"), "\"1\"", &mapping).ok(204);

    let result = apply_import(&chair, &send(&chair, &community, &rows())).ok(200);

    assert_eq!(result["changed"], false);
    assert_eq!(
        result["version"]["without_parking"],
        json!({ "people": 2, "area_centi_m2": 15905 })
    );
}

fn json_row_with_a_mistyped_id_number_needs_review(server: &Server) {
    let (community, chair) = create_community(server);
    let mut rows = rows();
    rows[2]["id_number"] = json!("990104197812168831");

    let import = send(&chair, &community, &rows);

    let problem = apply_import(&chair, &import).problem(409, "rows_wait");
    assert!(problem["hint"].as_str().unwrap().contains("/causes/decisions"), "{problem}");

    let path = format!("{}/rows?state=waiting", import.header("location").unwrap());
    let waiting = chair.get(&path).ok(200);
    assert_eq!(waiting["items"][0]["line"], 4);
    assert_eq!(waiting["items"][0]["reasons"][0]["code"], "id_check_digit");
}

fn invalid_json_row_is_reported_without_its_values(server: &Server) {
    let (community, chair) = create_community(server);

    for (field, value) in [
        ("area_centi_m2", json!(89.05)),
        ("building", json!(" ")),
        ("room", json!("\u{200b}")),
        ("use", json!(ZHANG)),
    ] {
        let mut rows = rows();
        rows[1][field] = value;

        let problem = send(&chair, &community, &rows).problem(400, "bad_body");

        assert_eq!(problem["errors"][0]["pointer"], format!("/rows/1/{field}"));
        assert!(!problem.to_string().contains(ZHANG));
    }
    send(&chair, &community, &json!([])).problem(400, "bad_body");
}

#[test]
fn json_rows_have_the_same_row_limit_as_a_spreadsheet() {
    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);
    let roll = format!("/api/v1/communities/{community}/roll");
    let row = r#"{"building":"1","room":"1","area_centi_m2":1,"name":"a"}"#;
    let rows = format!(r#"{{"rows":[{}]}}"#, vec![row; 100_000].join(","));
    let file = "a\n".repeat(100_001);

    let [from_rows, from_file] =
        [("import-rows", "application/json", rows), ("imports", "text/csv", file)].map(
            |(route, media_type, body)| {
                let request = chair.request("POST", &format!("{roll}/{route}"));
                let answer = request.raw(media_type, body.as_bytes()).send();
                serde_json::from_str::<Value>(&answer.text).unwrap()
            },
        );

    assert!(from_file["code"].is_string());
    assert_eq!(from_rows["code"], from_file["code"]);
    assert!(from_rows["title"].as_str().unwrap().starts_with("rows 的行数"), "{from_rows}");
}

#[test]
fn answers_to_json_rows_speak_of_neither_files_nor_columns() {
    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);
    let row = |name: &str| json!([{ "building": "1", "room": "101", "area_centi_m2": 8900, "name": name }]);

    let too_large = send(&chair, &community, &row(&"a".repeat(16 << 20)));
    assert_eq!(too_large.problem(413, "too_large")["detail"], "提交的 JSON 最大 16 MiB");

    let nameless = send(&chair, &community, &row(""));
    let preview = chair.get(nameless.header("location").unwrap()).ok(200)["preview"].take();
    assert_eq!(preview["waiting"], 1);
    assert!(!preview["notes"].to_string().contains("column"), "{preview}");
}

fn an_import_that_only_replaces_a_phone_number_reports_a_change(server: &Server) {
    let (community, chair) = create_community(server);
    let import = |phone: &str, status: u16| {
        let mut rows = rows();
        rows[0]["phone"] = json!(phone);
        let result = apply_import(&chair, &send(&chair, &community, &rows)).ok(status);
        json!([result["changed"], result["is_new_version"]])
    };

    assert_eq!(import("13904317788", 201), json!([true, true]));
    assert_eq!(import("13904317799", 200), json!([true, false]));
    assert_eq!(import("13904317799", 200), json!([false, false]));

    // The second number gets no SMS, but it is stored.
    assert_eq!(import("13904317799/13904317700", 200), json!([true, false]));
}

#[test]
fn an_import_that_is_written_in_batches_reports_a_replaced_phone_number() {
    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);
    let import = |first_phone: u32| {
        let mut file = "楼栋,房号,专有面积,权利人姓名,证件号码,手机号\n".to_owned();
        for flat in 0..2001 {
            let (building, room) = (flat / 9 + 1, flat % 9 + 101);
            let phone = if flat == 0 { first_phone } else { flat };
            let owner = format!("业主{},{}", name(flat), number(flat));
            file.push_str(&format!("{building},{room},80,{owner},1390431{phone:04}\n"));
        }

        let path = format!("{}/take", chair.upload_roll(&community, file.as_bytes()));
        chair.request("POST", &path).header("If-Match", "\"1\"").json(&json!({})).send()
    };

    import(0).ok(201);
    assert_eq!(import(9999).ok(200)["changed"], true);
    assert_eq!(import(9999).ok(200)["changed"], false);
}

stories!(
    an_import_that_only_replaces_a_phone_number_reports_a_change,
    json_rows_give_the_same_roll_as_a_spreadsheet,
    json_row_with_a_mistyped_id_number_needs_review,
    invalid_json_row_is_reported_without_its_values
);
