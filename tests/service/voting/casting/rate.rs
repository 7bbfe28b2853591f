//! Measures casting throughput with the reference ballot, which has 19 ciphertexts: up to 5 of 9
//! candidates, plus three proposals.
//!
//! Run it manually in release mode on an idle machine, as described in
//! benches/README.md. It sends a fixed number of ballots over loopback to the real
//! binary, which shares its cores with the load generator.
//!
//! It prepares 1,000 ballots at a time and sends them over persistent connections. It casts the
//! last ones at half the measured rate, and measures latency from when each was scheduled.
//!
//! `CAST_VOTERS` sets the number of voters (600 by default), and `CAST_AT_ONCE` the number of
//! connections (64). `CAST_COMPACT=1` leaves out the hints.
//!
//! SQLite runs with `synchronous=FULL`, and PostgreSQL with its default durability over a Unix
//! socket. TCP, through `TEST_DATABASE_URL`, costs slightly more, because Yepiao relays each
//! connection so that it can close one that stops responding.

use std::time::{Duration, Instant};

use crate::builders::ballots::ballot_request;
use crate::builders::drafts::election;
use crate::builders::nominations::form;
use crate::builders::rolls::name;
use crate::builders::{Voter, roll};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::load::{BENCHMARK_ARGS, Connection, RawRequest, env_number, for_each_parallel};

const CANDIDATES: u32 = 9;
/// Ballots are prepared and cast in batches, because tokens expire after ten minutes.
const BATCH_SIZE: usize = 1000;

/// Returns the number of concurrent connections.
fn connections() -> usize {
    usize::try_from(env_number("CAST_AT_ONCE", 64)).unwrap()
}

/// Announces a poll with the reference ballot. Its nine candidates are nominated on paper.
fn announce_reference_poll(server: &Server, voters: u32) -> Announced<'_> {
    // Earlier releases, which this benchmark can also run, do not know the default place.
    let Community { id: community, chair, .. } =
        CommunityBuilder::new(server).place("national").build();
    let members = [chair.add_staff(&community, "member"), chair.add_staff(&community, "member")];
    let version = chair.import_version(&community, &roll(voters));

    let about = json!({
        "title": "业主大会",
        "items": [election(), matter("一"), matter("二"), matter("三")]
    });
    let mut poll = Announced::draft(chair, community, &about);

    poll.step("publish-roll", &json!({ "roll_version": version }));
    poll.step("open-nomination", &json!({ "override_reason": "量速度" }));
    for voter in 0..CANDIDATES {
        nominate_and_accept(&poll.path, &members, voter);
    }

    // Sort by stroke count, keeping the proposed order for ties.
    let proposed = poll.chair.get(&format!("{}/candidates", poll.path)).ok(200);
    let groups = proposed["groups"].as_array().unwrap().iter();
    let order: Vec<Value> = groups
        .flat_map(|group| group["members"].as_array().unwrap())
        .map(|one| one["number"].clone())
        .collect();
    poll.step(
        "publish-candidates",
        &json!({ "rule": "strokes", "order": order, "reason": "笔画相同的，按报名先后" }),
    );

    poll.wait(server, 13 * DAY);
    let then = |days: u32| {
        (server.now() + jiff::SignedDuration::from_hours(24 * i64::from(days))).to_string()
    };
    poll.step("announce", &json!({ "opens": then(21), "closes": then(31) }));
    poll
}

/// Nominates an owner and accepts the nomination.
fn nominate_and_accept(poll: &str, members: &[Person<'_>; 2], voter: u32) {
    let unit = json!({
        "building": (1 + voter % 2).to_string(),
        "stair": "1",
        "room": (101 + voter / 2).to_string()
    });
    let entry = json!({
        "origin": { "type": "self_nominated" },
        "unit": unit,
        "name": format!("业主{}", name(voter)),
        "form": form()
    });
    let [one, two] = members;
    let made = one.post(&format!("{poll}/nominations"), &entry).ok(201);
    let own = format!("{poll}/nominations/{}", made["id"].as_str().unwrap());

    let post_action = |person: &Person<'_>, what: &str, body: &Value| {
        let etag = person.request("POST", &format!("{own}/look")).send().etag();
        person
            .request("POST", &format!("{own}/{what}"))
            .header("If-Match", &etag)
            .json(body)
            .send()
            .ok(200);
    };
    post_action(two, "identify", &json!({}));
    for person in members {
        post_action(person, "reviews", &json!({ "verdict": "accept" }));
    }
}

fn prepare_ballots(
    open: &Open<'_>,
    teller: &Person<'_>,
    voters: &[Voter],
    hinted: bool,
) -> Vec<RawRequest> {
    let made = std::sync::Mutex::new(Vec::new());
    let make = |(): &mut (), _, voter: &Voter| {
        let ready = ballot_request(open, teller, voter, hinted);
        made.lock().unwrap().push(ready);
    };
    for_each_parallel(4, voters, || (), make);
    made.into_inner().unwrap()
}

/// Casts as fast as possible and returns the rate in ballots per second.
fn measure_throughput(open: &Open<'_>, ready: &[RawRequest]) -> u64 {
    let begun = Instant::now();
    for_each_parallel(
        connections(),
        ready,
        || Connection::to(open.server),
        |connection, _, one| connection.send(one),
    );
    let millis = u64::try_from(begun.elapsed().as_millis().max(1)).unwrap();
    u64::try_from(ready.len()).unwrap() * 1000 / millis
}

/// Casts at a fixed rate and returns the p99 latency, measured from each scheduled send time.
fn measure_p99_latency(open: &Open<'_>, ready: &[RawRequest], rate: u64) -> Duration {
    let begun = Instant::now();
    let latencies = std::sync::Mutex::new(Vec::new());
    let work = |connection: &mut Connection, at: usize, one: &RawRequest| {
        let due =
            begun + Duration::from_micros(u64::try_from(at).unwrap() * 1_000_000 / rate.max(1));
        std::thread::sleep(due.saturating_duration_since(Instant::now()));
        connection.send(one);
        latencies.lock().unwrap().push(due.elapsed());
    };
    for_each_parallel(connections(), ready, || Connection::to(open.server), work);

    let mut latencies = latencies.into_inner().unwrap();
    latencies.sort_unstable();
    latencies[latencies.len() * 99 / 100]
}

fn casts_per_second(server: &Server, engine: &str) {
    let voters = env_number("CAST_VOTERS", 600);
    let hinted = env_number("CAST_COMPACT", 0) == 0;
    let mode = if hinted { "hinted" } else { "compact" };
    let open = Open::of(server, announce_reference_poll(server, voters));
    let teller = open.poll.appoints("teller");
    println!(
        "{engine}: until the poll was open the service used {} MiB at the most",
        server.memory()
    );

    // The last sixth is cast at half the rate.
    let (full, half) = open.voters.split_at(open.voters.len() * 5 / 6);
    let mut cast = 0;
    let mut rate = 1;
    for batch in full.chunks(BATCH_SIZE) {
        let teller = server.sign_in(&teller.login, PASSWORD);
        let ready = prepare_ballots(&open, &teller, batch, hinted);

        let cpu_before = server.total_cpu_time();
        rate = measure_throughput(&open, &ready);
        let cpu = (server.total_cpu_time() - cpu_before) / u32::try_from(batch.len()).unwrap();

        cast += batch.len();
        println!("{engine}, {mode}, up to ballot {cast}: {rate} casts/s, each {cpu:?} of CPU time");
    }

    let teller = server.sign_in(&teller.login, PASSWORD);
    let batch = &half[..half.len().min(BATCH_SIZE)];
    let ready = prepare_ballots(&open, &teller, batch, hinted);
    let p99 = measure_p99_latency(&open, &ready, rate / 2);
    println!("{engine}, {mode}, at {} casts/s: 99 of 100 within {} ms", rate / 2, p99.as_millis());
    println!("{engine}, {mode}: since then the service used {} MiB at the most", server.memory());
}

#[test]
#[ignore = "measures; by hand"]
fn casts_per_second_sqlite() {
    casts_per_second(&Server::spawn_with(None, &BENCHMARK_ARGS), "SQLite");
}

#[test]
#[ignore = "measures; by hand"]
fn casts_per_second_postgres() {
    casts_per_second(&Server::spawn_with(Some(Database::durable()), &BENCHMARK_ARGS), "PostgreSQL");
}
