//! Checks that an old filed poll's personal data is erased while its result is retained.

use serde_json::Value;
use yepiao::crypto::hash::Digest;
use yepiao::election::log::checkpoint::Checkpoint;
use yepiao::election::log::note::Note;
use yepiao::election::log::opening::Opening;
use yepiao::election::log::tree;

use super::poll::Poll;
use super::service::{DAY, Service, program, waits};
use super::stored::{ORIGIN, Stored};

/// The columns that hold a poll's personal data, whether encrypted or not.
const PERSONAL: [&str; 16] = [
    "masked_name FROM poll_voters",
    "holders FROM poll_voters",
    "masked FROM published_rolls",
    "ballot FROM ballots",
    "leaf FROM log_leaves WHERE leaf LIKE '%credential%'",
    "serial FROM slips",
    "serial FROM papers",
    "recipient FROM door_visits WHERE recipient IS NOT NULL",
    "sealed FROM door_photos",
    "sealed FROM file_contents",
    "terms FROM mandates",
    "document FROM envelope_notes",
    "content FROM memos",
    "content FROM nominations",
    "person FROM objections",
    "text FROM objections",
];

/// Every value of every table.
fn read_database(stored: &Stored) -> String {
    let mut engine = stored.engine();
    let rows = engine
        .tables()
        .into_iter()
        .flat_map(|(table, columns)| engine.rows(&table, &columns).unwrap());
    let cells = rows.flat_map(|row| serde_json::from_str::<Vec<Value>>(&row).unwrap());
    cells.filter_map(|cell| cell.as_str().map(|text| format!("{text}\n"))).collect()
}

/// Returns the suffixes of the documented `GET` routes that have this prefix and no further
/// parameters.
fn list_routes(begin: &str) -> Vec<&'static str> {
    let document = include_str!("../../crates/api/all-operations.yaml");
    let lines =
        document.lines().zip(document.lines().skip(1)).filter(|(_, next)| *next == "    get:");
    let rests = lines.filter_map(|(line, _)| {
        line.trim().strip_suffix(':')?.trim_matches('"').strip_prefix(begin)
    });
    rests.filter(|rest| !rest.contains('{')).collect()
}

/// Returns everything that a visitor can read about the poll.
fn read_public(service: &Service, poll: &str) -> String {
    let fetch = |path: &str| {
        let answer = service.send("GET", path, &[], b"");
        assert!(answer.status_code < 500, "{path}");
        String::from_utf8_lossy(answer.as_bytes()).into_owned()
    };

    let mut routes = list_routes("/api/v1/public/polls/{poll}");
    assert!(routes.len() > 20, "{routes:?}");
    routes.extend([
        "/opening/people.json",
        "/opening/area.json",
        "/opening/election.json",
        "/opening/opening.json",
    ]);
    let mut all: String =
        routes.iter().map(|rest| fetch(&format!("/api/v1/public/polls/{poll}{rest}"))).collect();

    let notices: Value =
        serde_json::from_str(&fetch(&format!("/api/v1/public/polls/{poll}/notices"))).unwrap();
    for notice in notices["items"].as_array().unwrap() {
        all.push_str(&fetch(&format!(
            "/api/v1/public/notices/{}",
            notice["digest"].as_str().unwrap()
        )));
    }
    all
}

pub(crate) fn years_later_only_the_result_is_left(
    stored: &Stored,
    service: &Service,
    poll: &Poll<'_>,
) {
    let public = |rest: &str| format!("/api/v1/public/polls/{}/{rest}", poll.id);
    let json = |path: &str| serde_json::from_slice::<Value>(&service.get(path)).unwrap();
    let wait_days = |days: i64| {
        (0..days).step_by(40).for_each(|done| service.wait((days - done).min(40) * DAY));
    };
    let column = |query: &str| {
        let (name, rest) = query.split_once(' ').unwrap();
        let values = stored.engine().texts(&format!("SELECT {name} AS text {rest}")).unwrap();
        assert!(!values.is_empty(), "{query}");
        values
    };

    let mut personal: Vec<String> = PERSONAL.into_iter().flat_map(column).collect();
    let resume =
        json(&public("candidates"))["candidates"][0]["resume"].as_str().unwrap().to_owned();
    let credential = column("credential FROM ballots").remove(0);
    let lasting = ["result", "certificate.jws", "opening/opening.json", "turnout", "steps"];
    let read_lasting = || lasting.map(|rest| service.get(&public(rest)));
    let read_roll = || {
        ["content FROM roll_units", "phones FROM roll_contacts"]
            .map(|query| column(&format!("{query} ORDER BY id")))
    };

    let before = read_lasting();
    let old_checkpoint = service.get(&public("log/checkpoint"));
    let roll = read_roll();
    let record = service.get(&public("record"));
    let seen = read_public(service, &poll.id);
    assert!(seen.contains(&resume) && seen.contains(&credential));

    wait_days(31);
    let seen = read_public(service, &poll.id);
    assert!(seen.contains(&resume) && !seen.contains(&credential));

    wait_days(5 * 365);
    assert!(!read_public(service, &poll.id).contains(&resume));
    let find_notice = || {
        let work = poll.chair.get("/api/v1/work");
        work["communities"][0]["tasks"]
            .as_array()
            .unwrap()
            .iter()
            .find(|task| task["kind"] == "erasures")
            .cloned()
    };
    assert_eq!(find_notice(), None, "an election is kept for three years after the term");

    // Even if the clock jumps past the notice date, staff still get 30 days' notice.
    wait_days(3 * 365 - 68);
    service.wait(48 * DAY);
    waits("the notice", find_notice);
    wait_days(29);
    assert_eq!(poll.chair.download(&public("record")), record);
    wait_days(2);
    waits("the erasure", || find_notice().is_none().then_some(()));

    personal.push(resume);
    let database = read_database(stored);
    let seen = read_public(service, &poll.id);
    for text in &personal {
        assert!(!database.contains(text) && !seen.contains(text), "{text}");
    }
    assert!(!seen.contains(&credential));

    for rest in list_routes("/api/v1/communities/{community}/polls/{poll}") {
        let status = poll.chair.try_get(&poll.path(rest.trim_start_matches('/'))).status_code;
        assert!([200, 403, 404, 410].contains(&status), "{rest}: {status}");
    }

    assert_eq!(poll.chair.try_get(&poll.path("rulings")).status_code, 410);

    // The service checks the certificate's signature whenever it gives the result.
    assert_eq!((read_lasting(), read_roll()), (before, roll));
    assert_eq!(json(&public("result"))["record_digest"], Digest::of(&record).to_string());

    let key =
        Opening::parse(&service.get(&public("opening/opening.json"))).unwrap().log_key().unwrap();
    let (head, _) =
        Checkpoint::open(&Note::parse(&service.get(&public("log/checkpoint"))).unwrap(), &key, &[])
            .unwrap();
    let entries = json(&public("log/entries?limit=200"));
    let hashes: Vec<Digest> = entries["items"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| entry["hash"].as_str().unwrap().parse().unwrap())
        .collect();
    assert_eq!(tree::root(&hashes), head.root);

    let (old_head, _) =
        Checkpoint::open(&Note::parse(&old_checkpoint).unwrap(), &key, &[]).unwrap();
    if stored.release.version < (0, 6) {
        // The log gains exactly one entry, which preserves the disclosure.
        assert_eq!(tree::root(hashes.split_last().unwrap().1), old_head.root);
        let last_entry = entries["items"].as_array().unwrap().last().unwrap().to_string();
        assert!(last_entry.contains("yepiao/disclosure/v1"), "{last_entry}");
    } else {
        assert_eq!(head.root, old_head.root, "the release has logged its own disclosure");
    }

    let doctor = [
        "doctor",
        "--database",
        stored.database(),
        "--secrets-file",
        "secrets.toml",
        "--public-url",
        ORIGIN,
    ];
    let said =
        String::from_utf8(program(stored.folder(), &doctor).output().unwrap().stdout).unwrap();
    assert_eq!(said.matches("good  audit log").count(), 2, "{said}");
}
