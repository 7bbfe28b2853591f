//! Tests that an import's file is read only when it has to be, and that a token leaves room for
//! staff.

use crate::builders::rolls::{large_roll, set_owners};
use crate::builders::{create_client, roll};
use crate::prelude::*;
use crate::support::database::execute;

fn create_firm<'s>(chair: &Person<'s>) -> Person<'s> {
    create_client(chair, json!({ "scopes": ["roll"] }))
}

/// From now on, every request that reads an uploaded file fails.
fn damage_files(server: &Server) {
    execute(server, "UPDATE roll_imports SET cells = 'damaged' WHERE cells IS NOT NULL;");
}

fn take(person: &Person<'_>, import: &str, version: &str) -> Answer {
    let request = person.request("POST", &format!("{import}/take"));
    request.header("If-Match", version).json(&json!({})).send()
}

fn an_import_that_cannot_be_completed_is_refused_without_reading_its_file(server: &Server) {
    let poll = PollBuilder::new(server).roll(&roll(3)).publish_roll();
    let firm = create_firm(&poll.chair);
    let import = firm.upload_roll(&poll.community, roll(4).as_bytes());
    poll.chair.import_roll(&poll.community, roll(5).as_bytes());
    damage_files(server);

    take(&firm, &import, "\"1\"").problem(409, "roll_in_use");
    take(&poll.chair, &import, "\"1\"").problem(409, "roll_moved");
    assert_eq!(take(&poll.chair, &import, "\"2\"").status, 412);
    assert_eq!(firm.get(&format!("{import}/changes?limit=0")).status, 400);
}

fn the_pages_of_an_imports_changes_share_one_comparison(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_roll(&community, roll(3).as_bytes());
    let firm = create_firm(&chair);
    let changes = format!("{}/changes", firm.upload_roll(&community, roll(6).as_bytes()));

    let first = firm.get(&format!("{changes}?limit=1")).ok(200);
    assert!(first["added"] == 3 && first["effects"].is_object(), "{first}");
    damage_files(server);

    assert_eq!(firm.get(&format!("{changes}?limit=1")).ok(200), first);
    let rest = firm.get(&format!("{changes}?cursor={}", first["next"].as_str().unwrap())).ok(200);
    assert_eq!(rest["items"].as_array().unwrap().len(), 2);
    assert!(rest["effects"].is_null());
    assert_eq!(firm.get(&format!("{changes}?kind=removed")).ok(200)["items"], json!([]));

    server.wait(61);
    assert_eq!(firm.get(&changes).status, 500, "an old comparison is not reused");
}

fn an_imports_changes_follow_the_import_and_the_roll(server: &Server) {
    let (community, chair) = create_community(server);
    chair.import_roll(&community, large_roll(3).as_bytes());
    let firm = create_firm(&chair);
    let import = firm.upload_roll(&community, large_roll(6).as_bytes());
    let other = firm.upload_roll(&community, large_roll(4).as_bytes());
    let count =
        |import: &str, kind: &str| firm.get(&format!("{import}/changes")).ok(200)[kind].take();

    assert_eq!(count(&other, "added"), 1);
    assert_eq!(count(&import, "added"), 3);

    let decision = json!({ "table": 0, "line": 7, "action": "leave_out", "reason": "已拆除" });
    let decide = chair.request("POST", &format!("{import}/decisions"));
    decide.header("If-Match", "\"1\"").json(&decision).send().ok(201);
    assert_eq!(count(&import, "added"), 2);

    let base = count(&import, "base");
    set_owners(&chair, &community, "1-1-101", &json!([{ "name": "王五" }]));
    assert_ne!(count(&import, "base"), base);
}

fn a_token_cannot_use_up_the_imports_of_staff(server: &Server) {
    let (community, chair) = create_community(server);
    let firm = create_firm(&chair);
    let upload = |key: &str, file: &[u8]| {
        let request =
            firm.request("POST", &format!("/api/v1/communities/{community}/roll/imports"));
        request.header("Idempotency-Key", key).raw("text/csv", file).send()
    };

    let file = roll(3);
    let statuses: Vec<u16> =
        (0..20).map(|key| upload(&key.to_string(), file.as_bytes()).status).collect();
    chair.upload_roll(&community, file.as_bytes());
    assert_eq!(statuses, [[201; 10], [409; 10]].concat());

    upload("unread", b"\0\0\0").problem(409, "too_many_imports");
    assert_eq!(upload("9", file.as_bytes()).header("idempotent-replayed"), Some("true"));
}

stories!(
    an_import_that_cannot_be_completed_is_refused_without_reading_its_file,
    the_pages_of_an_imports_changes_share_one_comparison,
    an_imports_changes_follow_the_import_and_the_roll,
    a_token_cannot_use_up_the_imports_of_staff
);

#[test]
#[ignore = "tests scale"]
fn a_small_workbook_that_repeats_a_long_text_is_not_stored() {
    let mut workbook = rust_xlsxwriter::Workbook::new();
    let sheet = workbook.add_worksheet();
    for (row, line) in (0..).zip(roll(3).lines()) {
        sheet.write_row(row, 0, line.split(',')).unwrap();
    }
    let text = "x".repeat(2000);
    let notes = workbook.add_worksheet();
    for cell in 0..26_000_u16 {
        notes.write_string((cell / 4).into(), cell % 4, &text).unwrap();
    }

    let server = Server::on_sqlite();
    let (community, chair) = create_community(&server);
    let request = chair.request("POST", &format!("/api/v1/communities/{community}/roll/imports"));
    let answer =
        request.raw("application/octet-stream", &workbook.save_to_buffer().unwrap()).send();
    answer.problem(413, "roll_file_too_large");
    assert!(answer.text.contains("48 MiB"), "{}", answer.text);
}
