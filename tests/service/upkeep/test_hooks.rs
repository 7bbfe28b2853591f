//! The hidden options with which tests control the clock, the jobs and the random numbers.

use crate::builders::nominations::codes;
use crate::prelude::*;

#[test]
fn the_hooks_need_test_secrets() {
    let folder = tempfile::tempdir().unwrap();
    let [secrets, clock, backup, database] = ["secrets", "clock", "backup", "db"]
        .map(|name| folder.path().join(name).display().to_string());
    program(&["secrets", "--out", &secrets]).ok();
    std::fs::write(&clock, "1772413200000").unwrap();

    let options = ["--secrets-file", &secrets, "--database", &format!("sqlite:{database}")];
    for command in [
        ["serve", "--listen=127.0.0.1:0", "--test-seed", "1"],
        ["serve", "--listen=127.0.0.1:0", "--test-simulation", &clock],
        ["admin", "confirm-clock", "--test-simulation", &clock],
        ["backup", &backup, "--test-simulation", &clock],
        ["restore", &backup, "--test-simulation", &clock],
    ] {
        let error = program(&[command, options].concat()).expect_error();
        assert!(error.contains("secrets --test"), "{command:?}: {error}");
    }
}

#[test]
fn only_a_simulation_has_the_route() {
    let server = Server::on_sqlite();

    for server in [&server, &server.peer_with_real_clock()] {
        assert_eq!(server.post("/api/test-simulation", &json!({})).status, 404);
    }
}

#[test]
fn the_same_seed_gives_the_same_ids() {
    let [first, again, other] = ["1", "1", "2"].map(|seed| {
        let server = Server::simulated(&["--test-seed", seed]);
        let operator = server.operator();

        ["湖光小区", "山色小区"].map(|name| operator.create_community(name))
    });

    assert_eq!(first, again);
    assert_ne!(first, other);
}

#[test]
fn the_clock_stands_still_and_keeps_its_time_across_a_restart() {
    let server = Server::simulated(&[]);
    let earlier = "2021-01-01T00:00:00Z".parse().unwrap();

    server.set_clock(earlier);
    server.post("/api/test-simulation", &json!({ "now": "soon" })).problem(422, "field_invalid");

    assert_eq!(server.resumed().now(), earlier);
}

#[test]
fn messages_wait_until_the_jobs_are_run() {
    let server = Server::simulated(&[]);
    Election::nominating(&server).request_code("101", "张三").ok(202);
    assert_eq!(codes(&server, "13900000001").len(), 0);

    server.run_jobs();
    assert_eq!(codes(&server, "13900000001").len(), 1);
}
