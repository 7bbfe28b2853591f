//! Webhooks: signatures, order, retries, health checks and crashes.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use rand_core::Rng as _;
use ring::hmac;

use crate::builders::events::{FeedReader, Webhook, list_types, register, registration};
use crate::builders::{rng, roll};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::database::{count_rows, count_tables, execute};
use crate::support::operator::{reseal, rotate_vault_key, run_command};
use crate::support::webhook_receiver::{Delivery, Receiver, Reply, URL_KEY};

fn assert_signed(delivery: &Delivery, secret: &str) {
    let [id, timestamp, signature] =
        ["id", "timestamp", "signature"].map(|name| &delivery.headers[&format!("webhook-{name}")]);
    let key = STANDARD.decode(secret.strip_prefix("whsec_").unwrap()).unwrap();
    let content = format!("{id}.{timestamp}.{}", delivery.body);

    let tag = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &key), content.as_bytes());
    assert_eq!(*signature, format!("v1,{}", STANDARD.encode(tag)));
    assert_eq!(delivery.event()["id"], *id);
}

fn real_seconds() -> u64 {
    std::time::UNIX_EPOCH.elapsed().unwrap().as_secs()
}

fn find_doctors_line(server: &Server) -> Option<String> {
    let printed = run_command(server, &["doctor"]).out;

    printed.lines().find(|line| line.contains("  event webhooks: ")).map(str::to_owned)
}

fn later_events_are_posted_in_order_and_signed_with_the_real_time(server: &Server) {
    let Community { id, chair, operator, .. } = Community::new(server);
    let mut feed = FeedReader::new(&id);
    register(server, &id, 0);
    feed.read(&chair);

    let receiver = Receiver::new([]);
    let webhook = Webhook::new(&operator, &id, &receiver);
    let started_at = real_seconds();
    register(server, &operator.create_community("南湖小区"), 1);
    (2..6).for_each(|number| drop(register(server, &id, number)));

    wait_for("the deliveries", || webhook.read(&operator)["waiting"] == 0);
    assert_eq!(receiver.events(), feed.read(&chair));
    for delivery in receiver.deliveries() {
        assert_signed(&delivery, &webhook.secret);
        let timestamp = delivery.headers["webhook-timestamp"].parse().unwrap();
        assert!((started_at..=real_seconds()).contains(&timestamp));
    }

    let audit = chair.get(&format!("/api/v1/communities/{id}/audit")).text;
    assert!(audit.contains("webhook.created") && audit.contains(&receiver.origin), "{audit}");
}

fn a_webhook_belongs_to_its_community_and_is_erased_with_it(server: &Server) {
    let Community { id, chair, operator, .. } = Community::new(server);
    chair.import_version(&id, &roll(3));
    let start = chair.request("POST", &format!("/api/v1/communities/{id}/rehearsal"));
    let rehearsal = start.send().created();
    let receiver = Receiver::new([]);
    let webhook = Webhook::new(&operator, &rehearsal, &receiver);
    register(server, &rehearsal, 0);
    operator.request("DELETE", &webhook.path.replace(&rehearsal, &id)).send().ok(404);

    server.wait(40 * DAY);
    wait_for("the rehearsal's end", || count_rows(server, "communities") == 1);
    assert_eq!(count_tables(server, ["webhooks", "feeds", "feed_events"]), [0, 1, 1]);
}

#[test]
fn a_failed_event_is_repeated_after_a_growing_pause_and_redirects_are_not_followed() {
    let server = Server::simulated(&[]);
    let Community { id, chair, operator, .. } = Community::new(&server);
    let elsewhere = Receiver::new([]);
    let receiver = Receiver::new([
        Reply::Status(500),
        Reply::WithHeader(302, format!("Location: {}", elsewhere.url())),
        Reply::WithHeader(429, "Retry-After: 90".to_owned()),
    ]);
    let webhook = Webhook::new(&operator, &id, &receiver);
    (0..2).for_each(|number| drop(register(&server, &id, number)));

    for (seconds, attempts) in [(0, 1), (3, 1), (2, 2), (7, 2), (3, 3), (89, 3)] {
        server.wait(seconds);
        assert_eq!(receiver.deliveries().len(), attempts, "after {seconds} s");
    }
    let listed = webhook.read(&operator);
    assert_eq!(listed["waiting"], 2);
    assert_eq!(listed["failure"]["cause"], "HTTP 429");
    assert_eq!(listed["failure"]["attempts"], 3);

    server.wait(1);
    let events = FeedReader::new(&id).read(&chair);
    let posted: Vec<Value> = receiver.deliveries().iter().map(Delivery::event).collect();
    assert_eq!(posted, [0, 0, 0, 0, 1].map(|index| events[index].clone()));
    assert!(elsewhere.deliveries().is_empty());
    assert!(webhook.read(&operator)["failure"].is_null());
}

#[test]
fn chinese_in_a_url_is_percent_encoded() {
    let server = Server::simulated(&[]);
    let Community { id, operator, .. } = Community::new(&server);
    let receiver = Receiver::new([]);
    let url = format!("{}/in?estate=听松园", receiver.origin);
    operator.post(&format!("/api/v1/communities/{id}/webhooks"), &json!({ "url": url })).ok(201);

    register(&server, &id, 0);
    server.wait(0);

    let sent = &receiver.deliveries()[0].request_line;
    assert_eq!(sent, "POST /in?estate=%E5%90%AC%E6%9D%BE%E5%9B%AD HTTP/1.1");
}

#[test]
fn a_receiver_stops_its_webhook_with_410_until_the_operator_retries() {
    let server = Server::simulated(&[]);
    let Community { id, operator, .. } = Community::new(&server);
    let receiver = Receiver::new([Reply::Status(410)]);
    let webhook = Webhook::new(&operator, &id, &receiver);
    register(&server, &id, 0);
    server.run_jobs();
    server.wait(DAY);
    assert_eq!(receiver.deliveries().len(), 1);

    let operator = server.sign_in(&operator.login, PASSWORD);
    webhook.retry(&operator);
    server.run_jobs();
    assert_eq!(receiver.events().len(), 1);

    operator.request("DELETE", &webhook.path).send().ok(204);
    register(&server, &id, 1);
    server.run_jobs();
    assert_eq!(receiver.events().len(), 1);
}

#[test]
fn a_pause_or_lease_from_a_clock_that_was_ahead_is_ignored() {
    let server = Server::simulated(&[]);
    let Community { id, operator, .. } = Community::new(&server);
    let receiver = Receiver::new([]);
    Webhook::new(&operator, &id, &receiver);
    register(&server, &id, 0);

    let now = server.now().as_millisecond();
    execute(&server, &format!("UPDATE webhooks SET leased_until = {now} + 60000;"));
    server.run_jobs();
    assert!(receiver.deliveries().is_empty());

    let tomorrow = now + 86_400_000;
    execute(
        &server,
        &format!("UPDATE webhooks SET due_at = {tomorrow}, leased_until = {tomorrow};"),
    );
    server.run_jobs();
    assert_eq!(receiver.events().len(), 1);
}

#[test]
fn a_failing_webhook_shows_in_the_checks_without_its_secrets() {
    let server = Server::spawn(None);
    let Community { id, operator, .. } = Community::new(&server);
    assert_eq!(find_doctors_line(&server), None);
    let receiver = Receiver::new(std::iter::repeat(Reply::Status(503)));
    let webhook = Webhook::new(&operator, &id, &receiver);
    assert!(find_doctors_line(&server).unwrap().contains("0 of 1 failing"));

    register(&server, &id, 0);
    wait_for("a failure", || !webhook.read(&operator)["failure"].is_null());
    let line = find_doctors_line(&server).unwrap();
    assert!(line.contains("HTTP 503") && line.contains(&webhook.path), "{line}");
    assert!(!line.starts_with("BAD"), "{line}");

    let page = operator.get("/api/v1/system/checks?fresh=true").text;
    assert!(page.contains("HTTP 503"), "{page}");
    let listed = webhook.read(&operator).to_string();
    server.wait(DAY);
    assert!(find_doctors_line(&server).unwrap().starts_with("BAD"));

    let database = server.raw_database().unwrap();
    for text in [line, page, listed, database, server.stop_and_read_log()] {
        assert!(!text.contains(URL_KEY) && !text.contains(&webhook.secret["whsec_".len()..]));
    }
}

#[test]
fn a_webhook_survives_a_new_vault_key_and_reports_a_restore() {
    let server = Server::spawn(None);
    let Community { id, operator, .. } = Community::new(&server);
    let receiver = Receiver::new([]);
    let webhook = Webhook::new(&operator, &id, &receiver);
    let remove_old_key = rotate_vault_key(&server);
    reseal(&server);
    remove_old_key();
    let server = server.restarted();

    let backup = server.folder().join("backup.db");
    program(&["backup", "--database", server.database(), backup.to_str().unwrap()]).ok();
    register(&server, &id, 0);
    wait_for("the event that will be lost", || receiver.events().len() == 1);

    let restored = format!("sqlite:{}", server.folder().join("restored.db").display());
    program(&["restore", "--database", &restored, backup.to_str().unwrap()]).ok();
    let server = server.restarted_on(&restored);
    run_command(&server, &["admin", "resume"]).ok();
    wait_for("the next event", || receiver.events().len() == 2);

    assert_eq!(list_types(&receiver.events()), ["registration.submitted", "feed.restored"]);
    assert_signed(receiver.deliveries().last().unwrap(), &webhook.secret);
}

#[test]
fn silent_receivers_hold_up_neither_other_webhooks_nor_voting_nor_a_shutdown() {
    let server = Server::spawn_with(None, &["--connections", "2"]);
    let open = Open::new(&server, 3);
    let teller = open.poll.appoints("teller");
    let operator = open.sign_in_operator();
    let community = &open.poll.community;
    let silent = Receiver::new(std::iter::repeat(Reply::Silence));
    let prompt = Receiver::new([]);
    for receiver in [&silent, &silent, &silent, &prompt] {
        Webhook::new(&operator, community, receiver);
    }

    open.vote_in_favour(&teller, 3);
    wait_for("three unanswered requests", || silent.deliveries().len() >= 3);
    register(&server, community, 0);
    wait_for("both events", || prompt.events().len() == 2);

    let log = server.stop_and_read_log();
    assert!(!log.contains(r#""level":"ERROR""#));
}

#[test]
#[ignore = "needs PostgreSQL"]
fn no_event_is_missed_with_two_instances_a_crash_and_a_failing_receiver() {
    const WRITERS: usize = 4;
    const WRITES: usize = 12;

    let doomed = Server::spawn(Some(Database::migrated()));
    let Community { id, operator, .. } = Community::new(&doomed);
    let mut random = rng();
    let replies = std::iter::repeat_with(move || {
        Reply::Status(if random.next_u32().is_multiple_of(4) { 500 } else { 200 })
    });
    let receiver = Receiver::new(std::iter::once(Reply::Silence).chain(replies));
    let webhook = Webhook::new(&operator, &id, &receiver);

    // The first instance holds the lease when it is killed.
    register(&doomed, &id, WRITERS * WRITES);
    wait_for("the first attempt", || !receiver.deliveries().is_empty());
    let survivor = doomed.spawn_peer();
    let reader = survivor.sign_in(&operator.login, PASSWORD);
    let mut feed = FeedReader::new(&id);
    let mut polled = Vec::new();

    let path = format!("/api/v1/public/communities/{id}/claims");
    let written = AtomicUsize::new(0);
    let write = |writer: usize| {
        for number in writer * WRITES..(writer + 1) * WRITES {
            let send = |server: &Server| {
                server.request("POST", &path).json(&registration(number)).try_send()
            };
            let first_choice = if number.is_multiple_of(2) { &doomed } else { &survivor };
            // The test's client reports a connection that was cut as an empty response.
            let answer = send(first_choice).filter(|answer| !answer.text.is_empty());
            answer.or_else(|| send(&survivor)).unwrap().ok(201);

            if written.fetch_add(1, Ordering::Relaxed) == WRITERS * WRITES / 2 {
                doomed.kill();
            }
        }
    };
    std::thread::scope(|scope| {
        let writers: Vec<_> =
            (0..WRITERS).map(|writer| scope.spawn(move || write(writer))).collect();
        while !writers.iter().all(std::thread::ScopedJoinHandle::is_finished) {
            polled.extend(feed.read(&reader));
        }
    });
    polled.extend(feed.read(&reader));

    let replacement = doomed.spawn_peer();
    survivor.wait(120);
    replacement.wait(120);
    wait_for("the deliveries", || {
        webhook.retry(&reader);
        webhook.read(&reader)["waiting"] == 0
    });

    let registrations: BTreeSet<_> =
        polled.iter().map(|event| event["data"]["registration"].as_str().unwrap()).collect();
    assert!(registrations.len() > WRITERS * WRITES);
    assert_eq!(i64::try_from(registrations.len()).unwrap(), count_rows(&survivor, "claims"));
    assert_eq!(registrations.len(), polled.len());
    assert_eq!(receiver.events(), polled);
    assert!(receiver.deliveries().len() > polled.len() + 1, "the receiver never failed");
}

stories!(
    later_events_are_posted_in_order_and_signed_with_the_real_time,
    a_webhook_belongs_to_its_community_and_is_erased_with_it
);
