//! Tests of trusted timestamps for the notice board and consultations.

use std::io::{Cursor, Read as _};

use crate::builders::ListCommunity;
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::operator::{find_commands, find_doctors_line};
use crate::support::stamp_authority::{Behavior, StampAuthority};

fn post_notice(community: &ListCommunity<'_>, title: &str) -> Value {
    community
        .chair
        .post(
            &community.path("board"),
            &json!({ "kind": "notice", "title": title, "text": "请储水。" }),
        )
        .ok(201)
}

/// Saves an entry's evidence file and timestamps next to the authority's root certificate. Returns
/// the file's path and the timestamps' file names.
fn save_evidence(
    community: &ListCommunity<'_>,
    authority: &StampAuthority,
    entry: &Value,
) -> (String, Vec<String>) {
    let bytes = community
        .server
        .get(&community.public(&format!("board/{}/evidence", entry["id"].as_str().unwrap())))
        .bytes;

    let mut zip = zip::ZipArchive::new(Cursor::new(&bytes)).unwrap();
    let mut names = Vec::new();
    for index in 0..zip.len() {
        let mut file = zip.by_index(index).unwrap();
        let mut content = Vec::new();
        file.read_to_end(&mut content).unwrap();
        let name = String::from_utf8(file.name_raw().to_vec()).unwrap();
        if name.starts_with("stamps/") {
            authority.keep(&name, &content);
            names.push(name);
        }
    }
    (authority.keep("evidence.zip", &bytes), names)
}

/// Waits until an entry's evidence has `count` timestamps, then checks them with the verifier and
/// with the commands that it prints.
fn await_stamps(
    community: &ListCommunity<'_>,
    authority: &StampAuthority,
    entry: &Value,
    count: usize,
) -> Vec<String> {
    wait_for("the file has its stamps", || {
        save_evidence(community, authority, entry).1.len() == count
    });

    let (file, names) = save_evidence(community, authority, entry);
    let printed = program(&["verify", &file]).ok();
    let commands = find_commands(&printed);
    assert!(
        commands.len() == count && commands.iter().all(|command| authority.verifies(command)),
        "{printed}"
    );
    names
}

fn boards_and_lists_are_timestamped_and_invalid_replies_are_discarded(postgres: Option<Database>) {
    let authority = StampAuthority::new();
    authority.set_behavior(Behavior::IsDown);
    let server = Server::spawn_with(postgres, &["--tsa-url", &authority.url]);
    let mut community = ListCommunity::new(&server);
    let first = post_notice(&community, "停水");

    let wait_for_failure = |failure: &str| {
        wait_for(failure, || {
            find_doctors_line(&server, &authority.url).is_some_and(|line| line.contains(failure))
        });
    };
    wait_for_failure("HTTP 503");
    for (mood, failure) in [
        (Behavior::Rejects, "did not grant"),
        (Behavior::StampsAnotherDigest, "another digest"),
        (Behavior::SendsHtml, "not a DER-encoded RFC 3161 timestamp"),
    ] {
        authority.set_behavior(mood);
        server.wait(301);
        wait_for_failure(failure);
    }
    assert!(save_evidence(&community, &authority, &first).1.is_empty());

    authority.set_behavior(Behavior::Grants);
    server.wait(301);
    let first_stamps = await_stamps(&community, &authority, &first, 1);
    assert_eq!(authority.asked().len(), 5);

    // Entries posted within ten minutes share a timestamp. Each entry uses the earliest one that
    // covers it.
    community.chair = server.sign_in(&community.chair.login, PASSWORD);
    let second = post_notice(&community, "停电");
    let questions = json!([{ "text": "先办哪件？", "options": ["电梯", "停车"] }]);
    let list = community
        .draft(&json!({ "purpose": "opinion", "title": "先问问大家", "questions": questions }));
    for step in ["publish", "close"] {
        community.step(&list, step).ok(200);
    }
    let result = community.chair.get(&community.path("board")).ok(200)["items"][0].clone();
    assert_eq!(await_stamps(&community, &authority, &result, 1), ["stamps/end.tsr"]);

    server.wait(601);
    let second_stamps = await_stamps(&community, &authority, &second, 1);
    assert!(
        second_stamps != first_stamps
            && await_stamps(&community, &authority, &result, 2).contains(&second_stamps[0])
    );
    assert_eq!(save_evidence(&community, &authority, &first).1, first_stamps);
    assert_eq!(authority.asked().len(), 7);
}

#[test]
#[ignore = "needs openssl"]
fn boards_and_lists_are_timestamped_and_invalid_replies_are_discarded_sqlite() {
    boards_and_lists_are_timestamped_and_invalid_replies_are_discarded(None);
}

#[test]
#[ignore = "needs PostgreSQL; needs openssl"]
fn boards_and_lists_are_timestamped_and_invalid_replies_are_discarded_postgres() {
    boards_and_lists_are_timestamped_and_invalid_replies_are_discarded(Some(Database::new()));
}
