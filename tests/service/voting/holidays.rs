//! Tests of the holiday file, which lets an operator add holidays announced after a release.

use crate::builders::drafts::ROLL;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::server::unset_clock;

/// A holiday table set far in the future, so that nobody mistakes it for real data.
const TABLE: &str = "[calendar]\nbasis = \"A\"\nsource = \"试验用，不是国务院的安排\"\n[calendar.value]\nutc_offset_minutes = 480\n\
    years = [2089, 2090]\nworking_weekends = []\nholidays = [{ name = \"元旦\", from = 2089-12-31, to = 2090-01-02 }]\n";
/// A Sunday.
const DECEMBER: &str = "2089-12-25T01:00:00Z";

/// Advances the clock to `hours` after `DECEMBER`. It can only jump a few weeks at a time.
fn advance_to_december(server: &Server, hours: i64) {
    let then: jiff::Timestamp = DECEMBER.parse().unwrap();
    let mut left =
        u32::try_from(then.as_second() + hours * 3600 - unset_clock().as_second()).unwrap();
    while left > 0 {
        let weeks = left.min(48 * 24 * 3600);
        server.wait(weeks);
        left -= weeks;
    }
}

fn calendar(chair: &Person<'_>, poll: &str) -> Value {
    let rules = chair.get(&format!("{poll}/rules")).ok(200);
    rules["rules"]
        .as_array()
        .unwrap()
        .iter()
        .find(|rule| rule["key"] == "calendar")
        .unwrap()
        .clone()
}

/// Publishes the roll and returns its display period.
fn publish_roll(chair: &Person<'_>, poll: &str, version: &Value) -> Value {
    let etag = chair.get(poll).etag();
    let step = chair.request("POST", &format!("{poll}/publish-roll")).header("If-Match", &etag);
    let shown = step.json(&json!({ "roll_version": version })).send().ok(200);
    shown["periods"]
        .as_array()
        .unwrap()
        .iter()
        .find(|period| period["period"] == "roll")
        .unwrap()
        .clone()
}

fn check_holiday_file(postgres: Option<Database>) {
    let server = Server::spawn(postgres);
    let Community { operator, chair, id: community, .. } = Community::new(&server);
    let version = chair.import_roll(&community, ROLL.as_bytes())["id"].clone();
    advance_to_december(&server, 0);
    let chair = server.sign_in(&chair.login, PASSWORD);

    let polls = format!("/api/v1/communities/{community}/polls");
    let begin = |chair: &Person<'_>| {
        let matter =
            json!({ "type": "matter", "subject": "property_company", "title": "是否选聘绿园物业" });
        let made = chair.post(&polls, &json!({ "title": "业主大会", "items": [matter] })).ok(201);
        format!("{polls}/{}", made["id"].as_str().unwrap())
    };
    let [published, draft] = [0, 1].map(|_| begin(&chair));

    // Without the table, the end of the period is reported as unknown.
    let period = publish_roll(&chair, &published, &version);
    assert_eq!(
        (&period["lacks_holidays_of"], &period["last_day"]),
        (&json!(2090), &Value::Null),
        "{period}"
    );
    let before = calendar(&chair, &draft);
    let login = chair.login.clone();
    drop((operator, chair));

    // The operator supplies the table.
    let file = server.folder().join("holidays.toml");
    std::fs::write(&file, TABLE).unwrap();
    let file = file.to_str().unwrap().to_owned();
    let server = server.restarted_with(&["--holidays", &file]);
    // Restarting resets the clock. Add an hour so that time moves forward even on a slow machine.
    advance_to_december(&server, 1);
    let chair = server.sign_in(&login, PASSWORD);

    // A published poll keeps the rules it was published under.
    assert_eq!(calendar(&chair, &published), before);

    // A new draft gets the table immediately. An older one gets it when its roll is published.
    let new = begin(&chair);
    let extended = calendar(&chair, &new);
    assert!(
        extended["source"].as_str().unwrap().ends_with("; 试验用，不是国务院的安排"),
        "{extended}"
    );
    let built_in_years = before["value"]["years"].as_array().unwrap().clone();
    assert_eq!(
        extended["value"]["years"],
        json!([built_in_years, vec![json!(2089), json!(2090)]].concat())
    );
    assert_eq!(extended["basis"], "A", "what is assumed is shown as that");
    assert_eq!(calendar(&chair, &draft), before);
    for poll in [&draft, &new] {
        let period = publish_roll(&chair, poll, &version);
        assert_eq!(
            (&period["last_day"], &period["lacks_holidays_of"]),
            (&json!("2090-01-03"), &Value::Null),
            "{period}"
        );
        assert_eq!(calendar(&chair, poll), extended);
    }
    let entries = chair.get(&format!("/api/v1/communities/{community}/audit?limit=200")).text;
    assert!(entries.contains("poll.rules_chosen") && entries.contains("calendar"), "{entries}");

    // The published poll also gets the table after it goes back to being a draft.
    let etag = chair.get(&published).etag();
    let back = json!({ "to": "draft", "reason": "补上放假安排" });
    chair
        .request("POST", &format!("{published}/go-back"))
        .header("If-Match", &etag)
        .json(&back)
        .send()
        .ok(200);
    assert_eq!(publish_roll(&chair, &published, &version)["last_day"], "2090-01-03");

    // `doctor` warns in advance about polls whose dates run past the end of the table.
    let secrets = server.folder().join("secrets.toml");
    let doctor = |more: &[&str]| {
        let doctor = [
            "doctor",
            "--database",
            server.database(),
            "--secrets-file",
            secrets.to_str().unwrap(),
        ];
        program(&[doctor.as_slice(), more].concat())
    };
    let output = doctor(&["--holidays", &file]).ok();
    let id = new.rsplit('/').next().unwrap();
    assert!(
        output.contains(&format!("NOTE  holidays {id}: "))
            && output.contains("go back to the draft"),
        "{output}"
    );

    let broken = server.folder().join("broken.toml");
    std::fs::write(&broken, TABLE.replace("years = [2089, 2090]", "years = []")).unwrap();
    let output = doctor(&["--holidays", broken.to_str().unwrap()]);
    assert_eq!(output.code, Some(1), "{output:?}");
    assert!(
        output.out.contains("BAD   holidays: ") && output.out.contains("calendar.value.years"),
        "{output:?}"
    );

    let serve = [
        "serve",
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
        "--test-clock",
    ];
    let refused = program(&[serve.as_slice(), &["--holidays", broken.to_str().unwrap()]].concat())
        .expect_error();
    assert!(refused.contains("is no table of holidays: calendar.value.years"), "{refused}");

    std::fs::write(&broken, "\u{feff}[calendar]\r\nbasis = “S”\r\n").unwrap();
    let output = doctor(&["--holidays", broken.to_str().unwrap()]);
    assert!(output.out.contains("line 2 has the Chinese sign “"), "{output:?}");
}

#[test]
fn a_holiday_file_extends_the_calendar_sqlite() {
    check_holiday_file(None);
}

#[test]
#[ignore = "needs PostgreSQL"]
fn a_holiday_file_extends_the_calendar_postgres() {
    check_holiday_file(Some(Database::new()));
}
