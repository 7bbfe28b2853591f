//! Measures the time and memory of every step, list, printout and export in a large community, from
//! roll import to filing. Run it manually, as described in benches/README.md.

use std::cell::RefCell;
use std::time::{Duration, Instant};

use crate::builders::offices::Office;
use crate::builders::papers::{tally, weight};
use crate::builders::{Desk, Voter, agenda, large_roll, later, make_key, supervise};
use crate::prelude::*;
use crate::support::cluster::Database;
use crate::support::document::paths;
use crate::support::load::{env_numbers, for_each_parallel};
use crate::support::pictures::PAPER;

/// The service's limit, 200 MB, in MiB.
const MEMORY_LIMIT_MIB: u64 = 190;
const WORKBOOK: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
const SHEETS: &[&str] = &[
    "proxy_form",
    "help_form",
    "boxes",
    "summary",
    "details",
    "members",
    "minutes",
    "whereabouts",
    "checklist",
    "poster",
];

/// The cost of one step. Wall time includes PostgreSQL and the test itself, while CPU time and
/// memory cover only the service.
struct Cost {
    step: String,
    wall_time: Duration,
    cpu_time: Duration,
    memory: u64,
}

struct Meter<'s> {
    server: &'s Server,
    costs: RefCell<Vec<Cost>>,
}

impl Meter<'_> {
    fn measure<T>(&self, step: &str, work: impl FnOnce() -> T) -> T {
        let begun = Instant::now();
        let before = self.server.total_cpu_time();
        let done = work();
        let wall_time = begun.elapsed();
        let cpu_time = self.server.total_cpu_time() - before;
        let memory = self.server.memory();

        eprintln!(
            "{:7} ms clock {:7} ms processor {memory:4} MiB  {step}",
            wall_time.as_millis(),
            cpu_time.as_millis()
        );
        self.costs.borrow_mut().push(Cost { step: step.to_owned(), wall_time, cpu_time, memory });
        done
    }

    #[track_caller]
    fn measure_answer(&self, step: &str, send: impl FnOnce() -> Answer) {
        let answer = self.measure(step, send);
        assert!(answer.status < 300, "{step}: {}", answer.text);
    }

    /// Fetches every API path whose parameters are in `ids`, as the first of `logins` that has
    /// access. Lists are also searched and exported as spreadsheets.
    fn read_everything(&self, stage: &str, logins: &[String], ids: &[(&str, &str)]) {
        let staff: Vec<_> =
            logins.iter().map(|login| self.server.sign_in(login, PASSWORD)).collect();
        let lists = paths("/api/v1/", Some("count"));
        let mut patterns = paths("/api/v1/", None);
        patterns.extend(SHEETS.iter().map(|sheet| {
            format!("/api/v1/communities/{{community}}/polls/{{poll}}/sheets/{sheet}")
        }));
        patterns.push("/api/v1/communities/{community}/roll/card?unit=3-2-501".into());

        for pattern in patterns {
            let path = ids.iter().fold(pattern.clone(), |path, (name, id)| path.replace(name, id));
            let variants = [
                ("", "", "*/*"),
                (", searched", "?q=501&count=true", "*/*"),
                (", saved", "", WORKBOOK),
            ];
            let count = if lists.contains(&pattern) {
                variants.len()
            } else {
                usize::from(!path.contains('{'))
            };
            for (label, query, media) in &variants[..count] {
                let step = format!(
                    "{stage}: {}{label}",
                    pattern.replace("/api/v1", "").replace("/communities/{community}", "")
                );
                let requests = staff.iter().map(|person| {
                    person.request("GET", &format!("{path}{query}")).header("Accept", media)
                });
                let status = self.measure(&step, || {
                    requests.map(|request| request.send().status).find(|status| *status != 403)
                });
                // Not everything exists at every stage, but lists do.
                assert!(
                    status.is_none_or(|status| status < 500) && (count == 1 || status == Some(200)),
                    "{step}: {status:?}"
                );
            }
        }
    }
}

fn open_poll<'s>(meter: &Meter<'s>, flats: u32) -> (Open<'s>, String) {
    let server = meter.server;
    let operator = server.operator();
    let community = operator.create_community("湖光小区");
    let chair = meter.measure("sign in", || operator.add_staff(&community, "chair"));

    let file = large_roll(flats);
    let import =
        meter.measure("upload the roll", || chair.upload_roll(&community, file.as_bytes()));
    for rest in ["", "/causes", "/changes", "/columns", "/questions", "/rows?state=waiting"] {
        meter.measure_answer(&format!("look at the import{rest}"), || {
            chair.get(&format!("{import}{rest}"))
        });
    }
    let take = chair
        .request("POST", &format!("{import}/take"))
        .header("If-Match", "\"1\"")
        .json(&json!({}));
    let version = meter.measure("take the roll", || take.send().ok(201))["version"]["id"]
        .as_str()
        .unwrap()
        .to_owned();

    let body = json!({ "title": "业主大会", "items": agenda() });
    let mut poll = Announced::draft(chair, community, &body);
    meter.measure("publish the roll", || {
        poll.step("publish-roll", &json!({ "roll_version": version }))
    });

    poll.wait(server, 13 * DAY);
    meter.measure("announce", || {
        poll.step(
            "announce",
            &json!({ "opens": later(poll.waited, 21), "closes": later(poll.waited, 31) }),
        )
    });

    let post = |rest: &str, body: Value| poll.chair.post(&format!("{}/{rest}", poll.path), &body);
    meter.measure_answer("freeze the voters", || {
        post("voters", json!({ "made_by": "service", "because": "业主同意由系统制作" }))
    });
    let trustees = make_key(server, &poll);
    meter.measure("prepare the opening", || poll.prepare_with(&json!({})));

    meter.measure_answer("print the slips of a building", || {
        post("slips/sheet", json!({ "building": "1" }))
    });
    meter.measure_answer("print all slips", || post("slips/sheet", json!({})));
    (
        meter.measure("export all slips, and open", || {
            Open::after(server, poll, trustees, 21 * DAY)
        }),
        version,
    )
}

/// Has a tenth of the voters vote on paper, and returns the tellers' tally.
fn vote_on_paper(meter: &Meter<'_>, desk: &Desk<'_>) -> Value {
    let issue = |batch: &[Voter]| {
        desk.does(0, "", &json!({ "count": batch.len() })).ok(201);
        let voters: Vec<Value> =
            batch.iter().map(|voter| json!({ "number": voter.number })).collect();
        desk.does(0, "issue", &json!({ "voters": voters, "handed": true })).ok(200)["papers"]
            .as_array()
            .unwrap()
            .clone()
    };

    let voters = &desk.open.voters[..desk.open.voters.len() / 10];
    let papers: Vec<Value> =
        meter.measure("issue papers", || voters.chunks(500).flat_map(issue).collect());
    meter.measure_answer("print the papers", || desk.does(0, "forms", &json!({})));
    meter.measure("take in envelopes", || {
        for paper in &papers {
            desk.takes(paper["serial"].as_str().unwrap(), "sound").ok(200);
        }
    });

    let people = u64::try_from(papers.len()).unwrap();
    let all = weight(people, papers.iter().map(|paper| paper["area"].as_u64().unwrap()).sum());
    tally([0, people, 0, 0], &all, &all)
}

/// The last voters of the list vote on their phones.
fn vote_online(desk: &Desk<'_>) {
    let open = &desk.open;
    let percent = usize::try_from(env_numbers("ONLINE", &[60])[0]).unwrap();
    for batch in open.voters[open.voters.len() * (100 - percent) / 100..].chunks(1000) {
        let witness = desk.server.sign_in(&desk.tellers[1].login, PASSWORD);
        for_each_parallel(
            4,
            batch,
            || (),
            |(), _, voter| {
                drop(
                    open.cast(&open.token(&witness, voter), &open.ballot(voter, 0, 1), None)
                        .ok(201),
                );
            },
        );
    }
}

fn count_votes(meter: &Meter<'_>, desk: &mut Desk<'_>, counted: &Value) {
    meter.measure("close", || desk.closes());
    meter.measure("seal the papers, and sum up", || {
        for teller in 0..2 {
            desk.does(teller, "tally", counted).ok(200);
        }
        desk.does(1, "seal", &desk.scans(0, PAPER.as_bytes()).ok(200)).ok(200);
        desk.open.count_comes_to("signing");
    });
    meter.measure("decrypt", || desk.open.opens());
    desk.open.poll.wait(desk.server, 0);
    meter.measure_answer("publish the result", || desk.open.step("publish-result"));
}

/// Until a result is final, every write in its community checks whether the disclosure has changed.
fn dispute_result(meter: &Meter<'_>, open: &Open<'_>) {
    let number = meter.measure("raise an objection", || open.raise_objection("ballot"));

    let finding = json!({ "voters": [open.voters[0].number] });
    meter.measure_answer("uphold it against one ballot", || open.answer_with(number, &finding));
    meter.measure_answer("download the new record", || meter.server.get(&open.path("record")));
    meter.measure("raise another objection", || open.raise_objection("result"));
}

fn hold_poll(server: &Server, flats: u32) -> Vec<Cost> {
    let meter = Meter { server, costs: RefCell::default() };
    let (open, version) = open_poll(&meter, flats);
    let community = open.poll.community.clone();
    let poll = open.poll.poll.clone();
    let mut desk = Desk::of(open);

    let Office { overview, login: supervisor } = supervise(server, &community);
    let office = overview.rsplit('/').nth(1).unwrap();
    let ids = [
        ("{community}", community.as_str()),
        ("{poll}", &poll),
        ("{version}", &version),
        ("{office}", office),
    ];
    // Only the operator, whose account is the first, can list usage by community.
    let logins = [
        desk.open.poll.chair.login.clone(),
        desk.tellers[0].login.clone(),
        supervisor,
        "person-0".to_owned(),
    ];

    let stair = json!({ "building": "1", "stair": "1" });
    meter.measure_answer("remind a stair", || {
        desk.open.poll.chair.post(&format!("{}/reminders", desk.open.poll.path), &stair)
    });
    let counted = vote_on_paper(&meter, &desk);
    meter.measure("vote online", || vote_online(&desk));
    meter.read_everything("voting", &logins, &ids);
    count_votes(&meter, &mut desk, &counted);
    meter.read_everything("published", &logins, &ids);
    dispute_result(&meter, &desk.open);
    meter.costs.into_inner()
}

/// Runs the poll in a community of each size. In the largest, no step may exceed the memory limit
/// or take more than twice as long per flat as in the smallest.
fn compare_sizes(database: impl Fn() -> Option<Database>) {
    let sizes = env_numbers("FLATS", &[3_750, 37_500]);
    let hold = |flats: &u32| hold_poll(&Server::spawn_with(database(), &["--log", "warn"]), *flats);
    let costs: Vec<Vec<Cost>> = sizes.iter().map(hold).collect();

    // Steps shorter than a second are too noisy to compare.
    let grew = |small: Duration, large: Duration| {
        large.as_secs() > 0 && large * sizes[0] > small * 2 * sizes[sizes.len() - 1]
    };
    let is_over = |(small, large): &(&Cost, &Cost)| {
        large.memory > MEMORY_LIMIT_MIB
            || grew(small.wall_time, large.wall_time)
            || grew(small.cpu_time, large.cpu_time)
    };

    let over: Vec<&str> = costs[0]
        .iter()
        .zip(&costs[costs.len() - 1])
        .filter(is_over)
        .map(|(_, cost)| cost.step.as_str())
        .collect();
    assert!(over.is_empty(), "{over:#?}");
}

#[test]
#[ignore = "measures; by hand"]
fn sqlite() {
    compare_sizes(|| None);
}

#[test]
#[ignore = "measures; by hand"]
fn postgres() {
    compare_sizes(|| Some(Database::durable()));
}
