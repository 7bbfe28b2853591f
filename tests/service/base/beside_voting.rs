//! Votes while other callers send their most expensive requests, with the real clock and the default
//! limits. Every step of every voter must succeed, and the service must stay below 500 MiB.
//!
//! `YEPIAO_PROGRAM` selects the program. `LOADS=sales,photos` runs only some of the loads, and
//! `PERCENT=5` shrinks them.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering::SeqCst};
use std::thread::{scope, sleep};
use std::time::{Duration, Instant, UNIX_EPOCH};

use crate::builders::rolls::name;
use crate::builders::{Held, Voter, claims, create_client, large_roll, roll};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::load::{env_number, for_each_parallel};
use crate::support::pictures::photo;
use crate::support::server::unset_clock;

const MAX_MIB: u64 = 500;
/// With four phones, this keeps the voters within the rate limit of their one IP address.
const PAUSE_BETWEEN_VOTERS: Duration = Duration::from_secs(3);

type Load = fn(&Scene<'_>);

const LOADS: [(&str, Load); 6] = [
    ("owners", put_too_many_owners),
    ("sales", sell_flats),
    ("resets", abandon_huge_pictures),
    ("imports", upload_the_largest_roll),
    ("photos", upload_photos),
    ("objections", file_objections),
];

/// A community that votes, and a large one that does not.
struct Scene<'s> {
    open: Open<'s>,
    /// A token of the voting community that is limited to the roll.
    firm: Person<'s>,
    large_community: String,
    large_firm: Person<'s>,
}

fn scale(count: u32) -> u32 {
    (count * env_number("PERCENT", 100)).div_ceil(100)
}

/// The address that the proxy reports for a caller. It is in the range for benchmarks (RFC 2544).
fn address(caller: u32) -> String {
    format!("198.18.{}.{}", caller / 256, caller % 256)
}

/// Runs `work` for the numbers below `count`, on several threads.
fn repeat(threads: u32, count: u32, work: impl Fn(u32) + Sync) {
    let next = AtomicUsize::new(0);
    let take = || u32::try_from(next.fetch_add(1, SeqCst)).ok().filter(|number| *number < count);
    scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| std::iter::from_fn(take).for_each(&work));
        }
    });
}

/// Sends a request again for as long as the answer has `Retry-After`.
fn persist(send: impl Fn() -> Answer) -> Answer {
    loop {
        let answer = send();
        match answer.header("retry-after") {
            Some(seconds) => sleep(Duration::from_secs(seconds.parse().unwrap())),
            None => return answer,
        }
    }
}

impl Scene<'_> {
    fn put_flat(&self, flat: &str, body: &Value) -> Answer {
        let path = format!("/api/v1/communities/{}/roll/flats/{flat}", self.large_community);
        persist(|| {
            let request = self.large_firm.request("PUT", &path);
            request.header("X-Forwarded-For", &address(0)).json(body).send()
        })
    }

    fn post_as_visitor(&self, caller: u32, path: &str, body: &Value) -> Answer {
        persist(|| {
            let request = self.open.server.request("POST", path);
            request.header("X-Forwarded-For", &address(caller)).json(body).send()
        })
    }

    fn register(&self, caller: u32) -> Held {
        let path = format!("/api/v1/public/communities/{}/claims", self.large_community);
        let claim = claims::of("1-1-102", &format!("买主{}", name(caller)), "13904310001");
        let made = self.post_as_visitor(caller, &path, &claim).ok(201);
        let text = |field: &str| made[field].as_str().unwrap().to_owned();
        Held { number: text("number"), secret: text("secret") }
    }

    /// Sends a file without copying it, and without reading the answer.
    fn send_file(&self, caller: u32, claim: &Held, file: &[u8]) -> TcpStream {
        let head = format!(
            "POST /api/v1/public/claims/{}/files HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\
             Yepiao-Secret: {}\r\nX-Forwarded-For: {}\r\nContent-Length: {}\r\n\r\n",
            claim.number,
            claim.secret,
            address(caller),
            file.len()
        );
        let mut stream = TcpStream::connect(self.open.server.address()).unwrap();
        // The service may answer before it has read everything.
        let _ = stream.write_all(head.as_bytes()).and_then(|()| stream.write_all(file));
        stream
    }
}

fn put_too_many_owners(scene: &Scene<'_>) {
    let owners: Value =
        (0..50).map(|owner| json!({ "name": format!("股东{}", name(owner)) })).collect();
    scene.put_flat("1/1/101", &json!({ "owners": owners })).ok(200);

    let owners: Value =
        ('a'..='z').cycle().take(5000).map(|name| json!({ "name": name })).collect();
    let body = json!({ "owners": owners });
    repeat(4, scale(20), |_| assert_eq!(scene.put_flat("1/1/101", &body).status, 422));
}

fn sell_flats(scene: &Scene<'_>) {
    repeat(16, scale(160), |sale| {
        let buyer = json!({ "owners": [{ "name": format!("买主{}", name(sale)) }] });
        scene.put_flat(&format!("1/2/{}01", 1 + sale % 30), &buyer).ok(200);
    });
}

/// A lossless WebP of one colour.
fn plain_picture(side: u32) -> Vec<u8> {
    let mut bytes = b"RIFF\x1a\0\0\0WEBPVP8L\x0e\0\0\0\x2f".to_vec();
    bytes.extend(((side - 1) | (side - 1) << 14).to_le_bytes());
    // No transforms, and five prefix codes with one symbol each.
    bytes.extend([0x88, 0x88, 0x08, 0, 0, 0, 0, 0, 0]);
    bytes
}

fn abandon_huge_pictures(scene: &Scene<'_>) {
    let claim = scene.register(1);
    for _ in 0..6 {
        let stream = scene.send_file(1, &claim, &plain_picture(scale(6300)));
        sleep(Duration::from_millis(100));
        socket2::SockRef::from(&stream).set_linger(Some(Duration::ZERO)).unwrap();
    }
}

fn upload_the_largest_roll(scene: &Scene<'_>) {
    let imports = format!("/api/v1/communities/{}/roll/imports", scene.open.poll.community);
    let upload = |person: &Person<'_>, file: &str| {
        persist(|| person.request("POST", &imports).raw("text/csv", file.as_bytes()).send())
    };
    let import = format!("{imports}/{}", upload(&scene.firm, &large_roll(scale(99_999))).created());

    repeat(4, 12, |request| {
        let rest = if request == 0 { "" } else { "/changes?limit=1" };
        persist(|| scene.firm.get(&format!("{import}{rest}"))).ok(200);
    });
    let take = || {
        let request = scene.firm.request("POST", &format!("{import}/take"));
        request.header("If-Match", "\"1\"").json(&json!({})).send()
    };
    persist(take).problem(409, "roll_in_use");

    for _ in 0..20 {
        upload(&scene.firm, &roll(3));
    }
    upload(&scene.open.poll.chair, &roll(3)).ok(201);
}

fn upload_photos(scene: &Scene<'_>) {
    let mut file = photo(scale(4000), scale(3000));
    file.resize(file.len().max(7_800_000), 0);

    let owners = scale(200);
    repeat(owners, owners, |owner| {
        let caller = 100 + owner;
        let claim = scene.register(caller);
        loop {
            let mut answer = String::new();
            let _ = scene.send_file(caller, &claim, &file).read_to_string(&mut answer);
            match answer.lines().find_map(|line| line.strip_prefix("retry-after: ")) {
                Some(seconds) => sleep(Duration::from_secs(seconds.parse().unwrap())),
                None => return assert!(answer.starts_with("HTTP/1.1 201"), "{answer:?}"),
            }
        }
    });
}

fn file_objections(scene: &Scene<'_>) {
    repeat(16, scale(900), |number| {
        let objection = json!({
            "about": "notice",
            "name": "王小明",
            "room": "1栋101",
            "contact": "13904317788",
            "text": format!("第 {number} 次")
        });
        scene.post_as_visitor(1000 + number, &scene.open.path("objections"), &objection).ok(201);
    });
}

/// Takes a voter from the slip to the checked receipt, without repeating any request.
fn vote(open: &Open<'_>, teller: &Person<'_>, voter: &Voter) {
    open.server.get(&format!("/api/v1/public/polls/{}", open.poll.poll)).ok(200);
    let token = open.token(teller, voter);
    let receipt = open.cast(&token, &open.ballot(voter, 0, 1), None).ok(201);
    open.keeps(&open.promise(&receipt));
}

fn vote_beside_loads(postgres: Option<Database>) {
    // Opening a poll takes 34 days, so this one opened yesterday.
    let server = Server::spawn_with(postgres, &["--log", "warn"]);
    let now = UNIX_EPOCH.elapsed().unwrap().as_secs();
    let behind = i64::try_from(now).unwrap() - unset_clock().as_second();
    let waited = u32::try_from(behind).unwrap() - 35 * DAY;
    server.catch_up(waited);

    let operator = server.operator();
    let large_community = operator.create_community("东风小区");
    let large_chair = operator.add_staff(&large_community, "chair");
    large_chair.import_roll(&large_community, large_roll(scale(7800).max(120)).as_bytes());
    let open = Open::by(&server, &operator, waited, scale(600).max(100));
    let logins = [open.poll.appoints("teller").login, large_chair.login];

    let open = open.put_away();
    let server = server.restarted_as_in_production(&["--log", "warn", "--proxies", "1"]);
    let open = open.on(&server, 0);
    let [teller, large_chair] = logins.map(|login| server.sign_in(&login, PASSWORD));
    let [firm, large_firm] = [&open.poll.chair, &large_chair]
        .map(|chair| create_client(chair, json!({ "scopes": ["roll"] })));
    let scene = Scene { open, firm, large_community, large_firm };

    let selected = std::env::var("LOADS").ok();
    let is_selected = |load: &str| selected.as_ref().is_none_or(|list| list.contains(load));
    let is_over = AtomicBool::new(false);
    let durations = std::sync::Mutex::new(Vec::new());
    let take_turn = |(): &mut (), _, voter: &Voter| {
        if !is_over.load(SeqCst) {
            let start = Instant::now();
            vote(&scene.open, &teller, voter);
            durations.lock().unwrap().push(start.elapsed());
            sleep(PAUSE_BETWEEN_VOTERS);
        }
    };

    let (loads, voting) = scope(|scope| {
        let voting = scope.spawn(|| for_each_parallel(4, &scene.open.voters, || (), take_turn));
        let scene = &scene;
        let start = Instant::now();
        let spawn = |(name, load): (&'static str, Load)| {
            scope.spawn(move || {
                load(scene);
                println!("{name}: done after {:.1?}", start.elapsed());
            })
        };
        let loads: Vec<_> =
            LOADS.into_iter().filter(|(name, _)| is_selected(name)).map(spawn).collect();
        let loads: Vec<bool> = loads.into_iter().map(|load| load.join().is_ok()).collect();
        is_over.store(true, SeqCst);
        (loads, voting.join())
    });

    let durations = durations.into_inner().unwrap();
    let peak = server.memory();
    let slowest = durations.iter().max().unwrap_or(&Duration::ZERO);
    println!("{} voters, the slowest in {slowest:.1?}; peak {peak} MiB", durations.len());

    assert!(voting.is_ok(), "a voter was refused");
    assert!(!loads.is_empty() && !loads.contains(&false), "a load did not get through");
    assert!((1..scene.open.voters.len()).contains(&durations.len()), "nobody voted for a while");
    assert!(peak < MAX_MIB, "{peak} MiB");
}

#[test]
#[ignore = "measures time"]
fn sqlite() {
    vote_beside_loads(None);
}

#[test]
#[ignore = "measures time; needs PostgreSQL"]
fn postgres() {
    vote_beside_loads(Some(Database::migrated()));
}
