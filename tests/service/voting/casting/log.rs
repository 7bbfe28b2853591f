//! Tests that receipts match the public log, including after retries and concurrent requests.

use yepiao::election::log::replay::Replay;
use yepiao::election::log::rules::Rules;
use yepiao::election::log::tree::verify_consistency;
use yepiao::election::rules::{BuiltIn, RuleSet};

use crate::builders::open_polls::digests;
use crate::prelude::*;

fn a_cast_ballot_gets_a_receipt_that_matches_the_log(server: &Server) {
    let mut open = Open::new(server, 4);
    let teller = open.poll.appoints("teller");
    let before = open.checkpoint();
    assert_eq!(before.size, 1, "the opening");

    let voter = &open.voters[0];
    let token = open.token(&teller, voter);
    let ballot = open.ballot(voter, 0, 1);
    let hints = open.hints(&ballot);
    let cast = open.cast(&token, &ballot, Some(&hints)).ok(201);
    let promise = open.promise(&cast);
    assert_eq!(promise.leaf.index, 1);
    open.keeps(&promise);

    // Resubmitting returns the same receipt, whatever the hints. A lost receipt can be looked up by
    // its tracker.
    assert_eq!(open.cast(&token, &ballot, None).ok(201), cast);
    assert_eq!(open.cast(&token, &ballot, Some("nonsense")).ok(201), cast);
    let tracker = cast["tracker"].as_str().unwrap().replace('+', "-").replace('/', "_");
    assert_eq!(server.get(&open.path(&format!("receipts/{tracker}"))).ok(200), cast);
    server.get(&open.path("receipts/AAAA")).problem(404, "not_found");

    // Immutable responses can be cached. The checkpoint must be revalidated on each request.
    let cache_headers = |path: &str| {
        let answer = server.get(&open.path(path));
        answer.ok(200);
        (answer.header("cache-control").unwrap().to_owned(), answer.etag())
    };
    for path in [
        &format!("receipts/{tracker}"),
        "log/inclusion?index=1&size=2",
        "log/consistency?old=1&size=2",
    ] {
        assert_eq!(cache_headers(path).0, "public, max-age=31536000, immutable", "{path}");
    }
    assert_eq!(cache_headers("log/entries").0, "no-cache");
    let lost = server.get(&open.path("log/inclusion?index=2&size=2"));
    assert!(
        lost.status >= 400 && lost.header("cache-control") == Some("no-store"),
        "{}",
        lost.text
    );

    let head = server.get(&open.path("log/checkpoint"));
    assert_eq!(head.header("cache-control"), Some("no-cache"));
    assert_eq!(head.header("content-type"), Some("text/plain; charset=utf-8"));
    let known = head.etag();
    let revalidate = || {
        server
            .request("GET", &open.path("log/checkpoint"))
            .header("If-None-Match", &known)
            .send()
            .status
    };
    assert_eq!(revalidate(), 304);

    // A different ballot from the same voter is rejected, because the rules forbid revoting.
    open.cast(&token, &open.ballot(voter, 1, 2), None).problem(409, "voted_already");

    // A second voter casts without hints. The log grows, and earlier entries are unchanged.
    let second = &open.voters[1];
    let token = open.token(&teller, second);
    let cast = open.cast(&token, &open.ballot(second, 2, 3), None).ok(201);
    assert_eq!(revalidate(), 200);
    open.keeps(&open.promise(&cast));
    open.keeps(&promise);

    let after = open.checkpoint();
    let proof = server
        .get(&open.path(&format!("log/consistency?old={}&size={}", before.size, after.size)))
        .ok(200);
    verify_consistency(
        (before.size, before.root),
        (after.size, after.root),
        &digests(&proof["proof"]),
    )
    .unwrap();

    for out_of_range in [
        "log/inclusion?index=9&size=3",
        "log/inclusion?index=0&size=99",
        "log/consistency?old=3&size=2",
    ] {
        server.get(&open.path(out_of_range)).problem(404, "not_in_log");
    }

    // Turnout is public during voting, but choices are not.
    assert_eq!(server.get(&open.path("turnout")).ok(200)["turnout"]["entitled"]["people"], 4);
    assert_eq!(open.turnout(), 2);

    // Only hashes are public during voting. Afterwards the full log is public and passes an audit.
    let entries = server.get(&open.path("log/entries")).ok(200)["items"].clone();
    assert!(entries.as_array().unwrap().iter().all(|entry| entry.get("entry").is_none()));

    open.poll.wait(server, 10 * 24 * 3600);
    open.poll.comes_to("closed");
    let late = &open.voters[2];
    assert!(matches!(open.begin(late).status, 201 | 409));

    // The count logs its tally sheet soon after the close. Wait for it, so that the entries and the
    // checkpoint describe the same log.
    open.count_comes_to("signing");
    let rules = RuleSet::parse(BuiltIn::JilinChangchun.text().as_bytes()).unwrap();
    let mut replay = Replay::new(Rules::of(rules.rules(), open.opening.closing));
    let entries = server.get(&open.path("log/entries?limit=200")).ok(200)["items"].clone();
    for entry in entries.as_array().unwrap() {
        replay.read(entry["entry"].as_str().unwrap().as_bytes());
    }
    assert_eq!(replay.tree().root(), open.checkpoint().root);
    let history = replay.finish();
    assert_eq!((history.faults.as_slice(), history.counting().count()), ([].as_slice(), 2));
    promise.agrees_with(&history.leaf_hashes).unwrap();

    let keys = server.get("/.well-known/jwks.json").ok(200);
    assert_eq!(
        (&keys["keys"][0]["kty"], &keys["keys"][0]["crv"]),
        (&json!("OKP"), &json!("Ed25519"))
    );
}

fn two_instances_append_to_the_same_log_without_duplicates(server: &Server) {
    let open = Open::new(server, 8);
    let beside = server.peer();
    beside.wait(open.poll.waited);
    let teller = open.poll.appoints("teller");
    let ready: Vec<(String, String, String)> = open
        .voters
        .iter()
        .map(|voter| {
            let ballot = open.ballot(voter, 0, 1);
            let hints = open.hints(&ballot);
            (open.token(&teller, voter), ballot, hints)
        })
        .collect();

    // Send every ballot to both instances at once. Each is logged once and gets identical receipts.
    let answers: Vec<_> = std::thread::scope(|scope| {
        let sent: Vec<_> = ready
            .iter()
            .flat_map(|(token, ballot, hints)| {
                [server, &beside].map(|at| {
                    let open = &open;
                    scope.spawn(move || open.cast_at(at, token, ballot, Some(hints)))
                })
            })
            .collect();
        sent.into_iter().map(|sent| sent.join().unwrap()).collect()
    });

    let mut indexes = Vec::new();
    for pair in answers.chunks(2) {
        let cast = pair[0].ok(201);
        assert_eq!(pair[1].ok(201), cast);
        let promise = open.promise(&cast);
        open.keeps(&promise);
        indexes.push(promise.leaf.index);
    }
    indexes.sort_unstable();
    assert_eq!(indexes, (1..=8).collect::<Vec<u64>>());
}

stories!(
    a_cast_ballot_gets_a_receipt_that_matches_the_log,
    two_instances_append_to_the_same_log_without_duplicates
);
