//! Sets up communities through the API, so that each has its own roll, credentials, keys and log.
//!
//! Setup that does not affect the measurements is simplified. One chair and one teller serve all
//! communities, each poll has one trustee, and slips are printed only for those who vote.

use std::sync::Mutex;
use std::thread::sleep;
use std::time::{Duration, Instant};

use jiff::{SignedDuration, Timestamp};
use yepiao::election::json::to_canonical;
use yepiao::election::log::opening::Opening;
use yepiao::election::parameters::Election;
use yepiao::election::participants::custody::Custody;

use crate::builders::{TRUSTEES, Voter, large_roll, rng};
use crate::prelude::*;
use crate::support::load::for_each_parallel;
use crate::voting::casting::city::gauges::Gauges;

/// Six proposals with three answers each need 18 ciphertexts. The reference ballot has 19, but
/// nominating its candidates is slow.
const MATTERS: usize = 6;
const THREADS: usize = 4;
/// Staff sign in again after this many communities, before their tokens expire.
const COMMUNITIES_PER_SIGN_IN: usize = 100;

pub(super) struct City<'s> {
    pub(super) instances: &'s [Server],
    operator: String,
    chair: String,
    teller: String,
}

/// Polls that open at the same time.
pub(super) struct Wave<'s> {
    pub(super) polls: Vec<Announced<'s>>,
    opens: Timestamp,
}

impl Wave<'_> {
    fn closes(&self) -> Timestamp {
        self.opens + days(10)
    }
}

fn days(count: i64) -> SignedDuration {
    SignedDuration::from_hours(24 * count)
}

/// Like `map`, on several threads.
pub(super) fn map_parallel<T: Sync, R: Send>(all: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let results = Mutex::new(Vec::new());
    let push = |(): &mut (), index: usize, item: &T| {
        let result = work(item);
        results.lock().unwrap().push((index, result));
    };
    for_each_parallel(THREADS, all, || (), push);

    let mut results = results.into_inner().unwrap();
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

impl<'s> City<'s> {
    pub(super) fn new(instances: &'s [Server]) -> Self {
        let operator = instances[0].operator();
        let chair = operator.add_staff(&operator.create_community("湖光小区"), "chair");
        let teller = operator.add_staff(&operator.create_community("南湖小区"), "chair");
        Self { instances, operator: operator.login, chair: chair.login, teller: teller.login }
    }

    pub(super) fn server(&self) -> &'s Server {
        &self.instances[0]
    }

    pub(super) fn operator(&self) -> Person<'s> {
        self.server().sign_in(&self.operator, PASSWORD)
    }

    pub(super) fn chair(&self) -> Person<'s> {
        self.server().sign_in(&self.chair, PASSWORD)
    }

    pub(super) fn teller(&self) -> Person<'s> {
        self.server().sign_in(&self.teller, PASSWORD)
    }

    fn set_clocks(&self, time: Timestamp) {
        let seconds =
            u32::try_from(time.duration_since(self.server().now()).as_secs() + 1).unwrap();
        self.instances.iter().for_each(|instance| instance.wait(seconds));
    }

    /// Creates communities whose polls are ready to open, in waves of `counts` a day apart.
    pub(super) fn announce_waves(&self, counts: &[usize], flats: usize) -> Vec<Wave<'s>> {
        let roll = large_roll(u32::try_from(flats).unwrap());
        let mut polls = Vec::new();
        for numbers in
            (0..counts.iter().sum()).collect::<Vec<usize>>().chunks(COMMUNITIES_PER_SIGN_IN)
        {
            let operator = self.operator();
            let chair = self.chair();
            polls.extend(map_parallel(numbers, |number| {
                create_community(&operator, &chair, &format!("幸福{number}号院"), &roll)
            }));
        }

        self.set_clocks(self.server().now() + days(13));
        let mut waves = Vec::new();
        for (day, count) in (21..).zip(counts) {
            let mut wave = Wave {
                polls: polls.drain(..count).collect(),
                opens: self.server().now() + days(day),
            };
            let dates =
                json!({ "opens": wave.opens.to_string(), "closes": wave.closes().to_string() });
            for polls in wave.polls.chunks_mut(COMMUNITIES_PER_SIGN_IN) {
                let chair = self.chair();
                polls.iter_mut().for_each(|poll| poll.chair = chair.clone());
                map_parallel(polls, |poll| prepare_poll(self.server(), poll, &dates));
            }
            waves.push(wave);
        }
        waves
    }

    /// Returns the time from the first poll's opening to the last one's.
    pub(super) fn open_wave(&self, wave: &Wave<'_>, gauges: &Gauges<'_>) -> Duration {
        // Let other scheduled work finish first.
        self.set_clocks(wave.opens - SignedDuration::from_mins(1));
        sleep(Duration::from_secs(2));
        let before = gauges.count("logs");
        self.set_clocks(wave.opens);
        gauges.wait_for_rows("logs", before, before + wave.polls.len())
    }

    /// Returns how long it takes to close the polls and compute their encrypted tallies.
    pub(super) fn close_waves(&self, waves: &[Wave<'_>], gauges: &Gauges<'_>) -> Duration {
        let summed_up = "counts WHERE statement IS NOT NULL";
        let wanted =
            gauges.count(summed_up) + waves.iter().map(|wave| wave.polls.len()).sum::<usize>();
        self.set_clocks(waves.last().unwrap().closes());
        let begun = Instant::now();
        gauges.wait_for_rows(summed_up, 0, wanted);
        begun.elapsed()
    }

    /// Appoints the teller of an open poll, and prints the slips that `filter` chooses.
    pub(super) fn hand_out_slips(
        &self,
        mut poll: Announced<'s>,
        chair: &Person<'s>,
        teller: &Person<'s>,
        filter: &Value,
    ) -> Open<'s> {
        let server = self.server();
        poll.chair = chair.clone();
        join(teller, &chair.invite(&poll.community, "teller"));
        poll.office("PUT", teller, "teller").ok(204);

        let printed = chair.post(&format!("{}/slips/print", poll.path), filter).ok(200);
        let voter = |slip: &Value| {
            Voter::with(
                slip["link"].as_str().unwrap(),
                slip["number"].as_i64().unwrap(),
                &poll.poll,
            )
        };
        let voters = printed["slips"].as_array().unwrap().iter().map(voter).collect();

        let election = Election::parse(poll.files(server, "election.json").as_bytes()).unwrap();
        let opening = Opening::parse(poll.files(server, "opening.json").as_bytes()).unwrap();
        Open { server, poll, election, opening, voters, trustees: Vec::new() }
    }
}

fn join(person: &Person<'_>, secret: &str) {
    person.post("/api/v1/invitations/join", &json!({ "secret": secret })).ok(204);
}

/// Creates a community with a poll whose roll is published.
fn create_community<'s>(
    operator: &Person<'s>,
    chair: &Person<'s>,
    name: &str,
    roll: &str,
) -> Announced<'s> {
    let community = operator.create_community(name);
    join(chair, &operator.invite(&community, "chair"));
    let version = chair.import_roll(&community, roll.as_bytes());

    let matter = |number| {
        json!({
            "type": "matter",
            "subject": "property_company",
            "title": format!("第{number}项")
        })
    };
    let items: Vec<Value> = (1..=MATTERS).map(matter).collect();
    let body = json!({ "title": "业主大会", "items": items });
    let poll = Announced::draft(chair.clone(), community, &body);
    poll.step("publish-roll", &json!({ "roll_version": version["id"] }));
    poll
}

/// Announces the poll and prepares its opening.
fn prepare_poll(server: &Server, poll: &Announced<'_>, dates: &Value) {
    poll.step("announce", dates);
    let post =
        |rest: &str, body: Value| poll.chair.post(&format!("{}/{rest}", poll.path), &body).ok(201);
    post("voters", json!({ "made_by": "service", "because": "业主同意由系统制作" }));

    let named = post("trustees", json!({ "singles": TRUSTEES[..1] }));
    let (_, secret) = named["links"][0]["link"].as_str().unwrap().split_once('#').unwrap();
    let key = Custody::single("", &mut rng()).single_item(&mut rng()).unwrap();
    let message = String::from_utf8(to_canonical(&key).unwrap()).unwrap();
    server
        .post(
            "/api/v1/public/trustee/messages",
            &json!({ "secret": secret, "step": 1, "message": message }),
        )
        .ok(200);

    poll.prepares();
}
