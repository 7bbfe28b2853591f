//! The notice board is a signed log. These tests check what a printed notice and `evidence.zip`
//! reveal after tampering or a restore.

use std::fs;
use std::io::{Cursor, Read as _};
use std::time::{SystemTime, UNIX_EPOCH};

use yepiao::crypto::hash::Digest;

use crate::builders::meetings::{plan, record, scan, step};
use crate::builders::notices::frozen;
use crate::builders::terms::day;
use crate::builders::{Stage, Working};
use crate::prelude::*;
use crate::support::database::execute;

/// A board entry and the link on its printout.
struct Notice {
    id: String,
    /// The entry's public path.
    path: String,
    /// The link in the printout's QR code.
    link: String,
}

fn to_public(community: &str) -> String {
    community.replace("/v1/", "/v1/public/")
}

fn read_printed_link(server: &Server, entry: &str) -> String {
    let sheet = server.get(&format!("{entry}/print")).text;
    let link =
        sheet.split('"').find(|part| part.contains("?note=")).expect("a sheet with a checkpoint");
    link.to_owned()
}

fn post_and_print(server: &Server, chair: &Person<'_>, community: &str, text: &str) -> Notice {
    server.wait(120);
    let entry = chair
        .post(
            &format!("{community}/board"),
            &json!({ "kind": "notice", "title": "通知", "text": text }),
        )
        .ok(201);
    let id = entry["id"].as_str().unwrap().to_owned();
    let path = format!("{}/board/{id}", to_public(community));
    Notice { link: read_printed_link(server, &path), id, path }
}

fn download_evidence(server: &Server, notice: &Notice) -> Vec<u8> {
    let answer = server.get(&format!("{}/evidence", notice.path));
    assert_eq!((answer.status, answer.header("content-type")), (200, Some("application/zip")));
    answer.bytes
}

/// Returns the `yepiao verify --json` report for a file and an optional printed notice.
fn verify(zip: &[u8], printed: Option<&Notice>) -> Value {
    let folder = tempfile::tempdir().unwrap();
    let [file, checkpoint] = ["evidence.zip", "notice.txt"]
        .map(|name| folder.path().join(name).to_str().unwrap().to_owned());
    fs::write(&file, zip).unwrap();

    let mut arguments = vec!["verify", &file, "--json"];
    if let Some(notice) = printed {
        fs::write(&checkpoint, &notice.link).unwrap();
        arguments.extend(["--checkpoint", &checkpoint]);
    }

    let output = program(&arguments);
    serde_json::from_str(&output.out).unwrap_or_else(|_| panic!("{output:?}"))
}

/// Checks a printed notice against the current evidence file for `entry` and returns the outcome.
fn check_printout(server: &Server, entry: &Notice, printed: &Notice) -> Value {
    verify(&download_evidence(server, entry), Some(printed))["kept"][0]["outcome"].take()
}

/// Changes an entry's text in the database, and its digest with it.
fn rewrite(server: &Server, notice: &Notice, from: &str, to: &str) {
    let content = server.get(&format!("{}/frozen", notice.path)).text.replace(from, to);
    let digest = Digest::of(content.as_bytes());
    let id = &notice.id;
    execute(
        server,
        &format!(
            "UPDATE board_entries SET content = '{content}', digest = '{digest}' WHERE id = '{id}';"
        ),
    );
}

fn list_names(zip: &[u8]) -> Vec<String> {
    zip::ZipArchive::new(Cursor::new(zip))
        .unwrap()
        .file_names()
        .map(|name| name.unwrap().into_owned())
        .collect()
}

fn a_printed_notice_reveals_a_tampered_entry(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let post = |text| post_and_print(server, &stage.chair, &stage.community, text);
    let first = post("电话 13904310001");
    let second = post("工程款 8 万元");
    let third = post("明天停水");
    let fourth = post("后天停电");
    assert_eq!(read_printed_link(server, &first.path), first.link);

    let take_down = json!({ "subject": "entry", "id": first.id });
    stage.chair.post(&format!("{}/take-downs", stage.community), &take_down).ok(200);
    let taken_down = download_evidence(server, &first);
    assert!(!list_names(&taken_down).contains(&"entry.json".to_owned()));
    let report = verify(&taken_down, Some(&fourth));
    assert_eq!([&report["verdict"], &report["kept"][0]["outcome"]], ["valid", "included"]);

    execute(server, &format!("DELETE FROM board_entries WHERE id = '{}';", fourth.id));
    server.wait(120);
    assert_eq!(
        [check_printout(server, &second, &third), check_printout(server, &second, &fourth)],
        ["included", "checkpoint_fork"]
    );

    execute(server, "UPDATE board_entries SET content = replace(content, '8 万元', '9 万元');");
    assert_eq!(
        verify(&download_evidence(server, &second), None)["fault"]["check"],
        "entry_rewritten"
    );

    // With an updated digest, the file is self-consistent. Only a printout of this notice or a
    // later one reveals the change.
    rewrite(server, &second, "9 万元", "18 万元");
    assert_eq!(verify(&download_evidence(server, &second), None)["verdict"], "valid");
    let outcomes =
        [&first, &second, &third].map(|printed| check_printout(server, &second, printed));
    assert_eq!(outcomes, ["included", "checkpoint_fork", "checkpoint_fork"]);

    execute(server, &format!("DELETE FROM board_entries WHERE id = '{}';", second.id));
    assert_eq!(verify(&download_evidence(server, &third), None)["fault"]["check"], "entry_dropped");
}

fn posters_and_notices_show_the_community_fingerprint(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let read_checkpoint =
        |community: &str| server.get(&format!("{}/board/checkpoint", to_public(community))).ok(200);
    let head = read_checkpoint(&stage.community);
    let fingerprint = format!("小区印记 {}", head["fingerprint"].as_str().unwrap());

    let entry = post_and_print(server, &stage.chair, &stage.community, "明天停水");
    let (_, of_poll) = frozen(&stage.chair, &stage.poll, &json!(["北门"]));
    for sheet in [
        stage.chair.get(&format!("{}/board/poster", stage.community)),
        server.get(&format!("{}/print", entry.path)),
        server
            .get(&format!("/api/v1/public/notices/{}/print", of_poll["digest"].as_str().unwrap())),
    ] {
        assert!(sheet.text.contains(&fingerprint), "{}", sheet.text);
    }

    assert_eq!(
        verify(&download_evidence(server, &entry), None)["evidence"]["fingerprint"],
        head["fingerprint"]
    );
    let log = server.get(&format!("{}/board/log", to_public(&stage.community))).ok(200);
    assert_eq!(
        (&log["head"], log["leaves"].as_array().unwrap().len()),
        (&read_checkpoint(&stage.community), 2)
    );

    let other = format!("/api/v1/communities/{}", server.operator().create_community("另一个小区"));
    assert_ne!(read_checkpoint(&other)["fingerprint"], head["fingerprint"]);
}

fn minutes_are_referenced_by_digest_and_included_only_in_the_full_evidence(server: &Server) {
    let working = Working::new(server, 900);
    let director = &working.director;
    let meetings = format!("{}/meetings", working.community.path);
    let id = director.post(&meetings, &plan(&json!(day(server, 0)))).ok(201)["id"].take();
    let meeting = format!("{meetings}/{}", id.as_str().unwrap());
    record(director, &meeting, 4, &[3]).ok(200);
    scan(director, &meeting).ok(201);
    let entry = step(director, &meeting, "notice").ok(200)["notice_entry"].take();

    let entry = format!("{}/board/{}", to_public(&working.community.path), entry.as_str().unwrap());
    let names = server.get(&entry).ok(200)["content"]["names"].take();
    assert_eq!(names.as_array().unwrap().len(), 2);
    let public = server.get(&format!("{entry}/evidence")).bytes;
    assert_eq!(verify(&public, None)["evidence"]["form"], "public");
    assert!(list_names(&public).iter().all(|name| !name.starts_with("named/")));

    let full = working.supervisor.get(&format!("{meeting}/evidence")).bytes;
    let report = verify(&full, None);
    assert_eq!([&report["verdict"], &report["evidence"]["form"]], ["valid", "full"]);
    assert_eq!(report["evidence"]["board"]["attachments"].as_array().unwrap().len(), 2);

    let mut archive = zip::ZipArchive::new(Cursor::new(full)).unwrap();
    let mut minutes = String::new();
    archive.by_name("named/minutes.json").unwrap().read_to_string(&mut minutes).unwrap();
    assert_eq!(names[0], Digest::of(minutes.as_bytes()).to_string());
    assert!(minutes.contains("\"salt\"") && minutes.contains("欧阳书记"), "{minutes}");
    assert!(
        working
            .supervisor
            .get(&format!("{}/audit?limit=200", working.community.path))
            .text
            .contains("looked.minutes")
    );

    execute(server, "UPDATE meetings SET plan = replace(plan, '活动室', '物业办公室');");
    assert_eq!(
        verify(&director.get(&format!("{meeting}/evidence")).bytes, None)["fault"]["check"],
        "other_attachment"
    );
}

fn existing_notices_are_added_to_the_board_log_and_its_start_is_reported(server: &Server) {
    let stage = Stage::new(server, &[matter("是否续聘")]);
    let post = |text| post_and_print(server, &stage.chair, &stage.community, text);
    let older = post("明天停水");

    // Simulate a restore under an older release, which left a numbering gap without a log entry.
    execute(
        server,
        "INSERT INTO number_floors (community_id, last_issue, last_entry) SELECT id, 0, 1500 FROM communities;",
    );
    post("后天停电");

    let migration = include_str!("../../../migrations/0073-board-marks.sql");
    execute(server, &migration[migration.find("INSERT INTO").unwrap()..]);
    let upgraded_at =
        i64::try_from(SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_millis()).unwrap();
    drop(server.peer_with_real_clock());

    let newer = post("周末消杀");
    let [older, newer] =
        [&older, &newer].map(|notice| verify(&download_evidence(server, notice), Some(&newer)));
    assert_eq!([&older["verdict"], &newer["verdict"]], ["valid"; 2]);
    assert_eq!(
        [&older, &newer].map(|report| report["evidence"]["board"]["is_joined"].clone()),
        [true, false]
    );
    assert!(older["evidence"]["board"]["proved_from"].as_i64().unwrap() >= upgraded_at, "{older}");
}

stories!(
    a_printed_notice_reveals_a_tampered_entry,
    posters_and_notices_show_the_community_fingerprint,
    minutes_are_referenced_by_digest_and_included_only_in_the_full_evidence,
    existing_notices_are_added_to_the_board_log_and_its_start_is_reported,
);

#[test]
fn only_notices_lost_in_a_restore_are_reported_as_lost() {
    let server = Server::spawn(None);
    let secrets = server.folder().join("secrets.toml");
    let now = server.now().to_string();
    let place = [
        "--database",
        server.database(),
        "--secrets-file",
        secrets.to_str().unwrap(),
        "--test-clock",
        "--test-clock-from",
        &now,
    ];

    let link = program(&[&["admin", "invite", "--role", "operator"], &place[..]].concat()).ok();
    let operator = server.accept_invitation(link.trim().split_once('#').unwrap().1);
    let id = operator.create_community("湖光小区");
    let chair = operator.add_staff(&id, "chair").login;
    let community = format!("/api/v1/communities/{id}");
    let post = |server: &Server, text: &str| {
        post_and_print(server, &server.sign_in(&chair, PASSWORD), &community, text)
    };

    let kept = post(&server, "工程款 8 万元");
    let backup = server.folder().join("backup.db");
    program(&["backup", "--database", server.database(), backup.to_str().unwrap()]).ok();
    let lost = post(&server, "明天停水");

    let restored = format!("sqlite:{}", server.folder().join("restored.db").display());
    program(&["restore", "--database", &restored, backup.to_str().unwrap()]).ok();
    let server = server.restarted_on(&restored);
    assert_eq!(check_printout(&server, &kept, &lost), "lost");

    let later = post(&server, "后天停电");
    let check_all =
        || [&kept, &lost, &later].map(|printed| check_printout(&server, &kept, printed));
    assert_eq!(check_all(), ["included", "lost", "included"]);

    rewrite(&server, &later, "后天", "今天");
    assert_eq!(check_all(), ["included", "lost", "checkpoint_fork"]);
    rewrite(&server, &kept, "8 万元", "18 万元");
    assert_eq!(check_printout(&server, &kept, &kept), "checkpoint_fork");
}
