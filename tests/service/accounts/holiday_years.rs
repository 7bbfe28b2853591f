//! An operator enters the public holidays for a year that is not built in.

use crate::builders::clock::wait_until;
use crate::builders::drafts::ROLL;
use crate::builders::holidays::HOLIDAYS;
use crate::builders::notices::{begun, filled};
use crate::builders::{fictional_holidays, request_freeze};
use crate::prelude::*;

/// Returns the health check for missing holidays. It is absent when none are missing and other
/// holiday checks are listed instead.
fn read_finding(operator: &Person<'_>) -> Option<Value> {
    let report = operator.get("/api/v1/system/checks?fresh=true").ok(200);
    report["findings"]
        .as_array()
        .unwrap()
        .iter()
        .find(|finding| finding["subject"]["en"] == "holidays")
        .cloned()
}

fn read_roll_period(chair: &Person<'_>, poll: &str) -> Value {
    chair.get(poll).ok(200)["periods"]
        .as_array()
        .unwrap()
        .iter()
        .find(|period| period["period"] == "roll")
        .unwrap()
        .clone()
}

fn entered_holidays_apply_to_all_unpublished_polls(server: &Server) {
    let Community { operator, chair, id: community, .. } = Community::new(server);
    let version = json!({ "roll_version": chair.import_roll(&community, ROLL.as_bytes())["id"] });

    let state = operator.get(HOLIDAYS).ok(200);
    assert_eq!((&state["is_due"], &state["entered"]), (&json!(false), &json!([])));
    let year = state["missing_year"].as_i64().unwrap();
    let advance_to =
        |day: &str| wait_until(server, format!("{}-{day}T01:00:00Z", year - 1).parse().unwrap());

    advance_to("11-30");
    assert_eq!(read_finding(&server.sign_in(&operator.login, PASSWORD)).unwrap()["level"], "note");

    advance_to("12-27");
    let [operator, chair] = [operator, chair].map(|person| server.sign_in(&person.login, PASSWORD));
    let reminder = read_finding(&operator).unwrap();
    assert!(
        reminder["level"] == "bad" && !reminder.to_string().contains("--holidays"),
        "{reminder}"
    );
    assert_eq!(operator.get(HOLIDAYS).ok(200)["is_due"], true);

    let polls = format!("/api/v1/communities/{community}/polls");
    let create_poll = || {
        let matter = json!({ "type": "matter", "subject": "other_major", "title": "是否加装门禁" });
        format!(
            "{polls}/{}",
            chair.post(&polls, &json!({ "title": "业主大会", "items": [matter] })).ok(201)["id"]
                .as_str()
                .unwrap()
        )
    };
    let publish = |poll: &str| {
        let request = chair
            .request("POST", &format!("{poll}/publish-roll"))
            .header("If-Match", &chair.get(poll).etag());
        request.json(&version).send().ok(200);
    };

    let early = create_poll();
    let draft = create_poll();
    publish(&early);

    // Until the holidays are entered, a notice has provisional dates that can be edited.
    let (notice, text) = begun(&chair, &early, &json!({ "kind": "roll" }));
    assert!(
        text["window"]["until"].as_str().unwrap().starts_with(&format!("{year}-01-0")),
        "{text}"
    );
    assert!(text["warnings"][0].as_str().unwrap().contains("请把日期往后改"), "{text}");
    let mut body = filled(&text, &json!(["1号楼公告栏"]));
    body["window"]["until"] = json!(format!("{year}-01-10"));
    chair.put(&notice, "\"1\"", &body).ok(200);
    request_freeze(&chair, &notice, "\"2\"").ok(200);

    let off_until = |last_day: &str| {
        let mut days = fictional_holidays(year);
        days["holidays"][0]["to"] = json!(format!("{year}-01-{last_day}"));
        // The first day after a holiday is a working day, whichever day of the week it is.
        let next: jiff::civil::Date = days["holidays"][0]["to"].as_str().unwrap().parse().unwrap();
        let next = next.tomorrow().unwrap();
        if next.weekday().to_monday_one_offset() > 5 {
            days["working_weekends"] = json!([next.to_string()]);
        }
        days
    };

    chair.post(HOLIDAYS, &off_until("06")).problem(403, "forbidden");
    for (pointer, value, refused) in [
        ("/year", json!(year - 1), "/year"),
        ("/year", json!(year + 9), "/year"),
        ("/holidays/1/from", json!(format!("{}-05-01", year + 1)), "/holidays/1/from"),
        ("/holidays/1/to", json!(format!("{year}-04-30")), "/holidays/1/to"),
        ("/holidays/2/from", json!(format!("{year}-10-02")), "/holidays"),
        ("/working_weekends", json!([format!("{year}-10-03")]), "/working_weekends/0"),
    ] {
        let mut invalid = off_until("06");
        *invalid.pointer_mut(pointer).unwrap() = value;
        assert_eq!(
            operator.post(HOLIDAYS, &invalid).problem(422, "field_invalid")["errors"][0]["pointer"],
            refused
        );
    }

    let frozen_rules = chair.get(&format!("{early}/rules")).text;
    operator.post(HOLIDAYS, &off_until("06")).ok(204);
    assert!(read_finding(&operator).is_none_or(|finding| finding["level"] == "good"));
    publish(&draft);
    assert_eq!(read_roll_period(&chair, &draft)["last_day"], format!("{year}-01-07"));

    // A correction made on another instance applies to drafts but does not move published
    // deadlines.
    let later_draft = create_poll();
    let beside = server.peer();
    wait_until(&beside, server.now() + jiff::SignedDuration::from_secs(1));
    let there = beside.sign_in(&operator.login, PASSWORD);
    assert_eq!(there.get(HOLIDAYS).ok(200)["entered"], json!([off_until("06")]));
    there.post(HOLIDAYS, &off_until("08")).ok(204);
    publish(&later_draft);
    assert_eq!(read_roll_period(&chair, &later_draft)["last_day"], format!("{year}-01-09"));
    assert_eq!(read_roll_period(&chair, &draft)["last_day"], format!("{year}-01-07"));
    assert_eq!(chair.get(&format!("{early}/rules")).text, frozen_rules);
}

stories!(entered_holidays_apply_to_all_unpublished_polls);
