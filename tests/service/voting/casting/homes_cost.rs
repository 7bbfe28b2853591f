//! Measures what staff use during voting, at two sizes of the roll. Run it manually, as described in
//! benches/README.md.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::builders::{agenda, large_roll};
use crate::prelude::*;
use crate::support::database::alter;
use crate::support::load::env_numbers;

/// The number of requests over which CPU time is averaged.
const SAMPLES: u32 = 30;

/// Opens a poll in which nine homes in ten have their slip, half have voted, and a tenth have paper.
fn open_poll(server: &Server, flats: u32) -> (Open<'_>, Person<'_>) {
    let open = Open::of(server, Announced::asking(server, &large_roll(flats), &agenda()));
    let teller = open.poll.appoints("teller");
    let path = &open.poll.path;

    let numbers = 1..=open.voters.len();
    let delivered: Vec<usize> = numbers.clone().filter(|number| number % 10 != 0).collect();
    for voters in delivered.chunks(200) {
        let body = json!({ "voters": voters, "how": "letterbox" });
        open.poll.chair.post(&format!("{path}/homes/deliveries"), &body).ok(201);
    }

    let on_paper = numbers.filter(|number| number % 10 == 1);
    let on_paper: Vec<Value> = on_paper.map(|number| json!({ "number": number })).collect();
    for voters in on_paper.chunks(500) {
        teller.post(&format!("{path}/papers"), &json!({ "count": voters.len() })).ok(201);
        let issue = json!({ "voters": voters, "handed": true, "box_names": ["北门"] });
        teller.post(&format!("{path}/papers/issue"), &issue).ok(200);
    }

    let poll = &open.poll.poll;
    alter(
        server,
        &format!(
            "INSERT INTO participation SELECT poll_id, point, 1, 1, NULL FROM poll_voters WHERE \
             poll_id = '{poll}' AND number % 2 = 0; INSERT INTO box_ticks SELECT poll_id, number, 1 \
             FROM poll_voters WHERE poll_id = '{poll}' AND number % 20 = 1"
        ),
    );
    (open, teller)
}

fn measure(flats: u32) -> BTreeMap<&'static str, Duration> {
    let server = Server::spawn_with(None, &["--log", "warn"]);
    let (open, teller) = open_poll(&server, flats);
    let Announced { chair, community, path, .. } = &open.poll;
    let time = |request: &dyn Fn(u32)| {
        request(0);
        let before = server.cpu_time();
        (1..=SAMPLES).for_each(request);
        (server.cpu_time() - before) / SAMPLES
    };

    let reads = [
        ("a page of homes", format!("{path}/homes")),
        ("a stairwell's homes", format!("{path}/homes?building=3&stair=2")),
        ("the counts of homes", format!("{path}/homes/summary")),
        ("Today", format!("/api/v1/communities/{community}/tasks")),
        ("road", format!("{path}/road")),
        ("the turnout by stairwell", format!("{path}/turnout")),
    ];
    let mut costs =
        BTreeMap::from(reads.map(|(name, url)| (name, time(&|_| drop(chair.get(&url).ok(200))))));

    let enter_ticks = |round: u32| {
        let field = if round.is_multiple_of(2) { "tick" } else { "untick" };
        let entry = json!({ "building": "1", "stair": "1", field: [11, 13, 15, 17, 19] });
        teller.post(&format!("{path}/ticks"), &entry).ok(204);
    };
    costs.insert("a stairwell's ticks", time(&enter_ticks));
    costs
}

#[test]
#[ignore = "measures; by hand"]
fn measures_the_list_of_homes_by_community_size() {
    let sizes = env_numbers("FLATS", &[780, 7_800]);
    let [small, large] = [sizes[0], sizes[1]].map(measure);

    for (name, cost) in &small {
        let ratio = large[name].div_duration_f64(*cost);
        println!("{ratio:5.1} times | {cost:.1?} and {:.1?} | {name}", large[name]);
    }
    for name in ["a page of homes", "Today", "road", "the turnout by stairwell"] {
        assert!(large[name] <= small[name] * 2, "{name} costs more than twice as much");
    }
}
