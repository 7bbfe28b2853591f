//! What a restore does to an open poll. The backups come from a server, because the desktop's clock
//! cannot skip the notice periods.

use std::fs;
use std::net::TcpListener;
use std::path::PathBuf;

use super::window::{Laptop, NOTHING_TO_RESTORE, RESTORED, list};
use crate::builders::Desk;
use crate::prelude::*;

/// Writes a stick as the menu would, and returns the path of the backup.
fn write_stick(laptop: &Laptop, name: &str, server: &Server, open: &Open<'_>) -> PathBuf {
    let data = laptop.plug_in(name).join("业票备份/data-1-00000000");
    let checkpoints = data.join("backups/checkpoints");
    fs::create_dir_all(&checkpoints).unwrap();
    fs::copy(server.folder().join("secrets.toml"), data.join("secrets.toml")).unwrap();

    let checkpoint = server.get(&open.path("log/checkpoint")).text;
    fs::write(checkpoints.join(format!("{}.txt", open.poll.poll)), checkpoint).unwrap();

    let backup = data.join("backups/yepiao-auto-20260401T000000Z.db");
    program(&["backup", "--database", server.database(), backup.to_str().unwrap()]).ok();
    backup
}

#[test]
fn a_restored_poll_resumes_and_cannot_be_taken_back_without_a_public_trace() {
    let server = Server::spawn(None);
    let open = Open::new(&server, 4);
    let poll = format!("polls/{}", open.poll.poll);
    let voter = &open.voters[0];
    let token = open.token(&open.poll.appoints("teller"), voter);

    let laptop = Laptop::new();
    write_stick(&laptop, "before", &server, &open);
    open.cast(&token, &open.ballot(voter, 0, 1), None).ok(201);
    let complete_backup = write_stick(&laptop, "with-ballot", &server, &open);

    // Only the complete backup is offered.
    let mut window = laptop.start();
    window.shows("with-ballot").enter("2").shows("not one of the choices");
    let public = window.enter("").shows(RESTORED).get_public(&poll);
    assert!(public["restorations"][0]["resumed_at"].is_string(), "{public}");
    assert!(public["losses"][0].is_null(), "{public}");

    fs::remove_file(complete_backup).unwrap();
    window.enter("3").shows(NOTHING_TO_RESTORE);

    // With the newer data destroyed, the remaining checkpoint still proves the loss.
    drop(window);
    fs::remove_dir_all(laptop.home()).unwrap();
    let mut window = laptop.start();
    window.shows("lacks later log entries (1)").enter("").shows("Cancelled");
    let public = window.enter("3").enter("1").shows("has lost log entries (1)").get_public(&poll);
    assert_eq!(public["losses"][0]["entries"], 1);
}

#[test]
fn a_backup_from_before_the_voting_is_offered_with_a_warning() {
    let server = Server::spawn(None);
    let poll = Announced::new(&server);
    let early_backup = server.folder().join("early.db");
    program(&["backup", "--database", server.database(), early_backup.to_str().unwrap()]).ok();

    let laptop = Laptop::new();
    let open = Open::of(&server, poll);
    fs::copy(early_backup, write_stick(&laptop, "E", &server, &open)).unwrap();

    laptop.start().shows("lacks later log entries").enter("").shows("Cancelled");
}

#[test]
fn a_new_address_during_a_count_is_explained() {
    let server = Server::spawn(None);
    let mut desk = Desk::new(&server, 3, &[], 1);
    desk.votes(0);
    desk.closes();

    // These ports are below the range that the system hands out to other tests.
    let bind = |port: u16| TcpListener::bind(("127.0.0.1", port)).ok();
    let is_free = |port: u16| bind(port).is_some();
    let port = (23_000..24_000).find(|port| is_free(*port) && is_free(port - 101)).unwrap();
    let draft = json!({ "method": "read_aloud", "address": format!("http://localhost:{port}") });
    desk.does(0, "draft", &draft).ok(204);

    let laptop = Laptop::new();
    write_stick(&laptop, "E", &server, &desk.open);
    laptop.start_on(port).enter("").shows(RESTORED);
    laptop.start().shows("address has changed").shows(&format!("yepiao desktop --port {port}"));

    let other_program = bind(port).unwrap();
    laptop.start_on(port).shows("address has changed").shows("restart the computer");

    drop(other_program);
    // The second case is a count that began while the usual port was taken.
    for usual_port in [port, port - 101] {
        let window = laptop.start_on(usual_port);

        assert_eq!(window.port(), port);
        assert!(!window.screen.contains("address has changed"), "{}", window.screen);
    }

    laptop.start_on(port).back_up().shows("A count is unfinished");

    // With a count at each of two ports, moving would hide one of them.
    let address = format!("http://localhost:{}", port - 101);
    desk.does(1, "draft", &json!({ "method": "read_aloud", "address": address })).ok(204);
    let other_laptop = Laptop::new();
    write_stick(&other_laptop, "E", &server, &desk.open);
    let mut window = other_laptop.start_on(port - 101);

    window.enter("").shows("entered at another address").shows(&format!("--port {port}"));
    assert_eq!(window.port(), port - 101);
}

/// The service starts with such a file, but can no longer find anybody by their ID number.
#[test]
fn secrets_with_one_damaged_key_give_way_to_the_spare() {
    let server = Server::spawn(None);
    let laptop = Laptop::new();
    write_stick(&laptop, "E", &server, &Open::new(&server, 4));
    laptop.start().enter("").shows(RESTORED);
    fs::remove_dir_all(laptop.drives().join("E")).unwrap();

    let path = laptop.data().join("secrets.toml");
    let original = fs::read_to_string(&path).unwrap();
    let (before, keys) = original.split_once("[lookup.keys]").unwrap();
    let (name, value) = keys.split_once("= \"").unwrap();
    let other_digit = if value.starts_with('1') { '2' } else { '1' };
    let damaged = format!("{before}[lookup.keys]{name}= \"{other_digit}{}", &value[1..]);
    fs::write(&path, &damaged).unwrap();

    laptop.start().shows("No work was lost");
    assert!(fs::read_to_string(&path).unwrap() == original);

    // Only the stick has the right key, and it is plugged in after the service has started.
    laptop.plug_in("F");
    laptop.start().back_up();
    let (stick, drawer) = (laptop.drives().join("F"), laptop.home().join("drawer"));
    fs::rename(&stick, &drawer).unwrap();
    for file in list(&laptop.data(), "secrets") {
        fs::write(file, &damaged).unwrap();
    }

    let mut window = laptop.start();
    fs::rename(&drawer, &stick).unwrap();

    // The address is shown again because the service has restarted with the right key.
    window.enter("2").shows("No work was lost").shows("/desk");
    assert!(fs::read_to_string(&path).unwrap() == original);
}
