//! Measures request costs in communities of 600, 6,000 and 60,000 flats. Run it manually, as
//! described in benches/README.md.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};

use crate::builders::{agenda, large_roll};
use crate::prelude::*;
use crate::support::document::paths;
use crate::support::load::env_numbers;

/// The number of requests over which CPU time is averaged.
const SAMPLES: u32 = 20;

/// The cost of each request, by community size.
#[derive(Default)]
struct Costs {
    sizes: Vec<u32>,
    rows: BTreeMap<String, Vec<Option<Duration>>>,
}

impl Costs {
    /// Measures the CPU time of a request, if it returns 200.
    fn measure(&mut self, server: &Server, stage: &str, path: &str, shown: &str) {
        let succeeds = || server.get(path).status == 200;
        // The first request warms the caches.
        let cost = succeeds().then(|| {
            let before = server.cpu_time();
            assert!((0..SAMPLES).all(|_| succeeds()));
            (server.cpu_time() - before) / SAMPLES
        });
        let row = self.rows.entry(format!("{stage}: {shown}")).or_default();
        row.resize(self.sizes.len() - 1, None);
        row.push(cost);
    }

    /// Measures every available public path of a poll.
    fn measure_all(&mut self, server: &Server, stage: &str, poll: &str) {
        for path in paths("/api/v1/public/polls/{poll}", None) {
            let more = match path.rsplit('/').next().unwrap() {
                "{file}" => &["opening.json", "election.json", "trustees.json"][..],
                "inclusion" => &["?index=0&size=1"],
                "consistency" => &["?old=1&size=1"],
                "roll" | "participants" => &["", "?limit=1", "?room=3-2-501", "?cursor=WyIzMDAiXQ"],
                // Skip files that grow with the community, and paths that need another ID.
                "record" | "people.bel" | "area.bel" | "{photo}" | "{tracker}" => &[],
                _ => &[""],
            };
            for more in more {
                let shown = format!(
                    "{}{more}",
                    path.strip_prefix("/api/v1/public/polls/{poll}").unwrap().replace("{file}", "")
                );
                let asked = format!("{}{more}", path.replace("{poll}", poll).replace("{file}", ""));
                self.measure(server, stage, &asked, &shown);
            }
        }
    }

    /// Prints the requests that succeeded at every size, steepest growth first. Fails if any cost
    /// more than doubles.
    fn print(&self, engine: &str) {
        let mut rows: Vec<(u128, String)> = Vec::new();
        for (name, costs) in &self.rows {
            let costs: Vec<u128> = costs.iter().flatten().map(Duration::as_micros).collect();
            if costs.len() == self.sizes.len() {
                let growth = 100 * costs[costs.len() - 1] / costs[0].max(1);
                rows.push((growth, format!("{costs:?} µs | {name}")));
            }
        }

        rows.sort_by(|one, other| other.cmp(one));
        println!("{engine}, flats: {:?}", self.sizes);
        for (growth, row) in &rows {
            println!("{}.{:02} times | {row}", growth / 100, growth % 100);
        }
        assert!(rows[0].0 <= 200, "{}", rows[0].1);
    }
}

/// Marks two thirds of the voters as having voted, without casting ballots.
fn simulate_turnout(server: &Server, poll: &str) {
    let path = server.database().strip_prefix("sqlite:").expect("SQLite");
    let mut connection = SqliteConnection::establish(path).unwrap();
    let votes = format!(
        "PRAGMA busy_timeout = 10000; INSERT INTO participation SELECT poll_id, point, 1, 1, NULL \
         FROM poll_voters WHERE poll_id = '{poll}' AND number % 3 <> 0 AND point NOT IN (SELECT \
         credential FROM participation WHERE poll_id = '{poll}');"
    );
    connection.batch_execute(&votes).unwrap();
}

/// Measures a poll at each stage from the published roll to the published result.
fn measure_poll(costs: &mut Costs, flats: u32) {
    let server = Server::spawn_with(None, &["--log", "warn"]);
    let (community, chair) = create_community(&server);
    let begun = Instant::now();
    let version = chair.import_version(&community, &large_roll(flats));
    eprintln!("{flats} flats: on the roll after {:.1?}", begun.elapsed());

    let body = json!({ "title": "业主大会", "items": agenda() });
    let mut poll = Announced::draft(chair, community, &body);
    poll.step("publish-roll", &json!({ "roll_version": version }));
    costs.measure_all(&server, "roll published", &poll.poll);

    poll.wait(&server, 13 * DAY);
    poll.announce();
    let mut open = Open::of(&server, poll);
    let teller = open.poll.appoints("teller");
    open.votes(&teller, 0, 0, 1);
    simulate_turnout(&server, &open.poll.poll);
    costs.measure_all(&server, "voting", &open.poll.poll);

    let id = open.poll.poll.clone();
    let path = server.database().strip_prefix("sqlite:").unwrap().to_owned();
    // Remove the simulated turnout, because the count uses the log, which has only one ballot.
    let only = format!(
        "PRAGMA busy_timeout = 10000; DELETE FROM participation WHERE poll_id = '{id}' AND ballots = 1 AND credential <> '{}'",
        open.voters[0].credential
    );
    SqliteConnection::establish(&path).unwrap().batch_execute(&only).unwrap();

    open.count_and_publish();
    simulate_turnout(&server, &id);
    costs.measure_all(&server, "result published", &id);
    eprintln!("{flats} flats: done after {:.1?}", begun.elapsed());
}

/// Returns the longest response time of five requests.
fn slowest_response(person: &Person<'_>, path: &str) -> Duration {
    let mut took = (0..5).map(|_| {
        let begun = Instant::now();
        person.get(path).ok(200);
        begun.elapsed()
    });
    let first = took.next().unwrap();
    took.fold(first, Duration::max)
}

#[test]
#[ignore = "measures; by hand"]
fn measures_public_requests_by_community_size() {
    let mut costs = Costs::default();
    for flats in env_numbers("FLATS", &[600, 6_000, 60_000]) {
        costs.sizes.push(flats);
        measure_poll(&mut costs, flats);
    }
    costs.print("SQLite");
}

/// Measures the staff console's lists during voting, and the overview of several communities.
#[test]
#[ignore = "measures; by hand"]
fn staff_console_lists_load_quickly() {
    let server = Server::spawn_with(None, &["--log", "warn"]);
    let flats = env_numbers("FLATS", &[6_000])[0];
    let operator = server.operator();
    let communities = env_numbers("COMMUNITIES", &[20])[0];
    let mut people = Vec::new();
    for at in 0..communities {
        let community = operator.create_community(&format!("小区{at}"));
        let chair = operator.add_staff(&community, "chair");
        let begun = Instant::now();
        let import = chair.upload_roll(&community, large_roll(flats).as_bytes());
        let uploaded = begun.elapsed();
        let looked = slowest_response(&chair, &import);
        let listed = slowest_response(&chair, &format!("{import}/rows?state=waiting&limit=50"));
        if at == 0 {
            println!("upload {uploaded:.2?}, import {looked:.2?}, its rows {listed:.2?}");
        }
        chair
            .request("POST", &format!("{import}/take"))
            .header("If-Match", "\"1\"")
            .json(&json!({}))
            .send()
            .ok(201);
        people.push((community, chair));
    }

    let (community, chair) = people.swap_remove(0);
    let version = chair.get(&format!(
        "/api/v1/communities/{community}/roll/versions"
    )).ok(200)["items"][0]["id"].clone();
    let version = version.as_str().unwrap().to_owned();
    let items = agenda();
    let open =
        Open::of(&server, Announced::of(&server, chair, community, &version, 0, &items, &[]));
    let chair = server.sign_in(&open.poll.chair.login, PASSWORD);
    let community = &open.poll.community;
    let teller = chair.add_staff(community, "teller");
    chair
        .request("PUT", &format!("{}/staff/{}/roles/teller", open.poll.path, teller.id))
        .send()
        .ok(204);
    for _ in 0..flats.div_ceil(500) {
        teller.post(&format!("{}/papers", open.poll.path), &json!({ "count": 500 })).ok(201);
    }

    let mut asked: Vec<String> = paths("/api/v1/communities/{community}", Some("count"));
    asked.extend(
        ["/homes", "/homes/summary", "/slips/deliveries", "/turnout", "/road"]
            .map(|rest| format!("/api/v1/communities/{{community}}/polls/{{poll}}{rest}")),
    );
    for path in asked {
        let filled = path
            .replace("{community}", community)
            .replace("{poll}", &open.poll.poll)
            .replace("{version}", &version);
        for query in ["", "?count=true", "?q=501&count=true"] {
            let path = format!("{filled}{query}");
            let answered =
                [&chair, &teller].into_iter().find(|person| person.get(&path).status == 200);
            if let Some(person) = answered {
                println!("{:.2?}: {path}", slowest_response(person, &path));
            }
        }
    }

    let card = format!("/api/v1/communities/{community}/roll/card?unit=3-2-501");
    println!("{:.2?}: {card}", slowest_response(&chair, &card));
    println!(
        "work of {communities} communities: {:.2?}",
        slowest_response(&server.sign_in(&operator.login, PASSWORD), "/api/v1/work")
    );
}

/// Measures the latency of other writes while a large roll is imported.
#[test]
#[ignore = "measures; by hand"]
fn measures_write_latency_during_a_roll_import() {
    for (engine, database) in
        [("SQLite", None), ("PostgreSQL", Some(crate::support::cluster::Database::durable()))]
    {
        let server = Server::spawn_with(database, &["--log", "warn"]);
        let Community { operator, chair, id: community, .. } = Community::new(&server);
        let file = large_roll(env_numbers("FLATS", &[60_000])[0]);

        let begun = Instant::now();
        let mut waits = Vec::new();
        std::thread::scope(|scope| {
            let taking = scope.spawn(|| chair.import_roll(&community, file.as_bytes()));
            while !taking.is_finished() {
                let asked = Instant::now();
                operator.create_community("南湖小区");
                waits.push(asked.elapsed());
                std::thread::sleep(Duration::from_millis(20));
            }
        });

        let longest = waits.iter().max().unwrap();
        println!(
            "{engine}: taken after {:.1?}; the longest of {} other writes took {longest:.2?}",
            begun.elapsed(),
            waits.len()
        );
        assert!(*longest < Duration::from_secs(1));
    }
}
