//! 200 owners register with a photo at once while others vote, with the real clock and the default
//! limits. Every photo must be stored, and no voter may be refused.
//!
//! `YEPIAO_PROGRAM` selects the program, and `OWNERS=20` makes the crowd smaller.

use std::sync::Barrier;
use std::sync::atomic::{AtomicBool, Ordering::SeqCst};
use std::thread::{scope, sleep};
use std::time::{Duration, Instant, UNIX_EPOCH};

use crate::builders::drafts::endless_calendar;
use crate::builders::enrolments::{Registration, repair_agenda};
use crate::builders::rolls::name;
use crate::builders::{Voter, roll};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::load::env_number;
use crate::support::pictures::photo;
use crate::support::server::{Request, unset_clock};

const MAX_MIB: u64 = 500;
/// The page shrinks a photo to this size before it sends it.
const PHOTO_PIXELS: (u32, u32) = (2000, 1500);
/// This keeps the voters within the rate limit of their one IP address.
const PAUSE_BETWEEN_VOTERS: Duration = Duration::from_secs(1);

/// Like the page, sends a request again while the service asks for a short pause.
fn send_patiently(send: impl Fn() -> Answer) -> Answer {
    loop {
        let answer = send();
        match answer.header("retry-after").map(|seconds| seconds.parse().unwrap()) {
            Some(seconds @ ..=30) => sleep(Duration::from_secs(seconds)),
            _ => return answer,
        }
    }
}

fn register(open: &Open<'_>, owner: u32, picture: &[u8]) {
    let community = &open.poll.community;
    let form = json!({
        "unit": { "room": format!("{}-1-{}", 1 + owner % 2, 101 + owner / 2) },
        "name": format!("业主{}", name(owner)),
        "way": "photo"
    });
    let path = format!("/api/v1/public/communities/{community}/claims");
    // Each owner has her own address, in the range for benchmarks (RFC 2544).
    let address = format!("198.18.{}.{}", owner / 256, owner % 256);
    let send = |request: Request<'_>| request.header("X-Forwarded-For", &address).send();

    let made = send_patiently(|| send(open.server.request("POST", &path).json(&form)));
    let registration = Registration::of(open.server, community, &made);
    let upload = || registration.request("PUT", "/photo?consent=true").raw("image/jpeg", picture);
    send_patiently(|| send(upload())).ok(200);
}

/// Takes a voter from the slip to the checked receipt, without repeating any request.
fn vote(open: &Open<'_>, teller: &Person<'_>, voter: &Voter) -> Duration {
    let start = Instant::now();
    let receipt = open.cast(&open.token(teller, voter), &open.ballot(voter, 0, 1), None).ok(201);
    open.keeps(&open.promise(&receipt));
    start.elapsed()
}

fn register_while_others_vote(postgres: Option<Database>) {
    // Opening a poll takes 34 days, so this one opened yesterday.
    let server = Server::spawn_with(postgres, &["--log", "warn"]);
    let now = i64::try_from(UNIX_EPOCH.elapsed().unwrap().as_secs()).unwrap();
    let waited = u32::try_from(now - unset_clock().as_second()).unwrap() - 35 * DAY;
    server.catch_up(waited);

    let owners = env_number("OWNERS", 200);
    let (roll, rules) = (roll(owners.max(200)), [endless_calendar()]);
    let poll = Announced::by(&server, &server.operator(), waited, &roll, &repair_agenda(), &rules);
    let open = Open::of(&server, poll);
    let member = open.poll.chair.add_staff(&open.poll.community, "member");
    let logins = [open.poll.appoints("teller").login, member.login];

    let open = open.put_away();
    let server = server.restarted_as_in_production(&["--log", "warn", "--proxies", "1"]);
    let open = open.on(&server, 0);
    let [teller, member] = logins.map(|login| server.sign_in(&login, PASSWORD));

    let picture = photo(PHOTO_PIXELS.0, PHOTO_PIXELS.1);
    let together = Barrier::new(usize::try_from(owners).unwrap());
    let is_over = AtomicBool::new(false);
    let take_turn = |voter: &Voter| {
        sleep(PAUSE_BETWEEN_VOTERS);
        vote(&open, &teller, voter)
    };
    let arrive = |owner: u32| {
        together.wait();
        register(&open, owner, &picture);
    };

    let start = Instant::now();
    let (failures, took, voting) = scope(|scope| {
        let voters = open.voters.iter().take_while(|_| !is_over.load(SeqCst));
        let voting = scope.spawn(|| voters.map(&take_turn).collect::<Vec<_>>());
        let crowd: Vec<_> = (0..owners).map(|owner| scope.spawn(move || arrive(owner))).collect();

        let failures = crowd.into_iter().filter_map(|owner| owner.join().err()).count();
        is_over.store(true, SeqCst);
        (failures, start.elapsed(), voting.join())
    });
    let durations = voting.expect("a voter was refused");

    let start = Instant::now();
    let queue = member.get(&format!("/api/v1/communities/{}/claim-queue", open.poll.community));
    let peak = server.memory();
    println!(
        "{owners} photos of {} kB in {took:.1?}; their queue in {:.1?}; {} voters, the slowest in \
         {:.1?}; peak {peak} MiB",
        picture.len() / 1000,
        start.elapsed(),
        durations.len(),
        durations.iter().max().unwrap()
    );

    assert_eq!(failures, 0, "some owners could not register");
    assert_eq!(queue.ok(200)["in_review"]["count"], owners);
    assert!(durations.len() < open.voters.len(), "nobody voted for a while");
    assert!(peak < MAX_MIB, "{peak} MiB");
}

#[test]
#[ignore = "measures time"]
fn sqlite() {
    register_while_others_vote(None);
}

#[test]
#[ignore = "measures time; needs PostgreSQL"]
fn postgres() {
    register_while_others_vote(Some(Database::migrated()));
}
