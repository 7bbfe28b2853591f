//! Measures voter requests and casting with 200 open polls of 2,000 flats each.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::sleep;
use std::time::{Duration, Instant};

use super::settings::{Row, scale};
use crate::builders::Voter;
use crate::builders::ballots::ballot_request;
use crate::prelude::*;
use crate::support::load::{Connection, RawRequest, for_each_parallel};
use crate::voting::casting::city::gauges::{Cost, Gauges};
use crate::voting::casting::city::report::{Report, Target};
use crate::voting::casting::city::seed::{City, map_parallel};

/// How often to alternate between casting in one poll and casting across all polls. Each
/// single-poll round uses a different poll.
const ROUNDS: usize = 3;
const BALLOTS_PER_ROUND: usize = 1200;
const CONNECTIONS: usize = 128;
/// The paths that the voting page fetches before the session and after casting.
const PAGE_READS: [&str; 4] = [
    "opening/election.json",
    "opening/opening.json",
    "log/checkpoint",
    "log/inclusion?index=0&size=1",
];

/// Returns the peak memory of an instance, in MiB.
pub(super) fn measure(city: &City<'_>, gauges: &Gauges<'_>, report: &mut Report) -> u64 {
    let few = scale(10);
    let many = scale(200).max(ROUNDS);
    let flats = scale(2000).clamp(120, 2000);
    let bytes_before = gauges.database_bytes();
    let waves = city.announce_waves(&[few, many - few], flats);
    let bytes = (gauges.database_bytes() - bytes_before) / many;
    let memory_of_setup = gauges.peak_memory();
    report
        .note(&format!("{many} estates of {flats} flats are set up; memory {memory_of_setup} MiB"));
    report.note(&format!(
        "database for each, without ballots: {bytes} bytes, {} for each flat",
        bytes / flats
    ));

    let mut polls = Vec::new();
    let mut costs = Vec::new();
    for wave in waves {
        city.open_wave(&wave, gauges);
        let first_reading = measure_challenges(city, gauges, &wave.polls, wave.polls.len());
        polls.extend(wave.polls);
        if polls.len() == many {
            report.note(&format!(
                "processor time of a poll's first request, which reads its voters: {first_reading}"
            ));
        }
        costs.extend(
            Row::Request
                .is_chosen()
                .then(|| measure_challenges(city, gauges, &polls, scale(4000).max(400))),
        );
    }

    if let [with_few, with_many] = costs[..] {
        let what = format!(
            "processor time of a voter's request with {many} open polls of {flats} flats, to that with {few}"
        );
        let many_nanos = with_many.total().as_nanos();
        let few_nanos = with_few.total().as_nanos();
        report.ratio(
            &what,
            many_nanos,
            few_nanos,
            Target::AtMost(200),
            &format!("{with_many} and {with_few}"),
        );
    }

    if Row::Ballots.is_chosen() {
        measure_ballots(city, gauges, report, polls);
    }

    let memory = gauges.peak_memory();
    let cached = gauges.metric("yepiao_cache_bytes{place=\"memory\"}");
    report.note(&format!(
        "memory while {many} polls are open: {memory} MiB; {cached} bytes are in the caches"
    ));
    memory.max(memory_of_setup)
}

/// Requests `count` challenges from each instance and returns the mean cost. It cycles through the
/// polls, which is the worst case for a cache.
fn measure_challenges(
    city: &City<'_>,
    gauges: &Gauges<'_>,
    polls: &[Announced<'_>],
    count: usize,
) -> Cost {
    let request = |poll: &Announced<'_>| {
        RawRequest::post(&format!("/api/v1/public/polls/{}/challenges", poll.poll), None, "")
    };
    let requests: Vec<RawRequest> = polls.iter().cycle().take(count).map(request).collect();
    let ((), cost) = gauges
        .measure(|| city.instances.chunks(1).for_each(|instance| send_all(instance, 2, &requests)));
    cost.per(count * city.instances.len())
}

/// Sends the requests, spreading connections evenly over the instances like a round-robin proxy.
fn send_all(instances: &[Server], connections: usize, requests: &[RawRequest]) {
    let next = AtomicUsize::new(0);
    let connect =
        || Connection::to(&instances[next.fetch_add(1, Ordering::Relaxed) % instances.len()]);
    for_each_parallel(connections, requests, connect, |connection, _, request| {
        connection.send(request);
    });
}

/// The accumulated measurements of either the single-poll or the all-polls rounds.
#[derive(Default)]
struct Rounds {
    /// Ballots per second in each round.
    rates: Vec<u128>,
    /// The cost of all voter requests other than casting.
    visits: Cost,
    ballots: Cost,
}

impl Rounds {
    fn cast(&mut self, city: &City<'_>, gauges: &Gauges<'_>, voters: &[(&Open<'_>, &Voter)]) {
        let teller = city.teller();
        let visit = |(open, voter): &(&Open<'_>, &Voter)| {
            for path in PAGE_READS {
                assert_eq!(open.server.get(&open.path(path)).status, 200, "{path}");
            }
            ballot_request(open, &teller, voter, true)
        };
        let (ballots, cost) = gauges.measure(|| map_parallel(voters, visit));
        self.visits = self.visits.plus(cost);

        let (elapsed, cost) = gauges.measure(|| {
            let begun = Instant::now();
            send_all(city.instances, CONNECTIONS, &ballots);
            let elapsed = begun.elapsed();
            // Notifications are sent after the receipt, but count towards the cost of a ballot.
            gauges.wait_for_rows("ballots WHERE told", 0, gauges.count("ballots"));
            sleep(Duration::from_secs(1));
            elapsed
        });
        self.ballots = self.ballots.plus(cost);
        self.rates.push(u128::try_from(ballots.len()).unwrap() * 1_000_000 / elapsed.as_micros());
    }

    fn median_rate(&self) -> u128 {
        let mut rates = self.rates.clone();
        rates.sort_unstable();
        rates[rates.len() / 2]
    }
}

fn measure_ballots<'s>(
    city: &City<'s>,
    gauges: &Gauges<'_>,
    report: &mut Report,
    polls: Vec<Announced<'s>>,
) {
    let chair = city.chair();
    let teller = city.teller();
    let hand_out_slips = |(index, poll)| {
        let filter =
            if index < ROUNDS { json!({}) } else { json!({ "building": "1", "stair": "1" }) };
        city.hand_out_slips(poll, &chair, &teller, &filter)
    };
    let polls: Vec<Open<'_>> = polls.into_iter().enumerate().map(hand_out_slips).collect();

    let count = scale(BALLOTS_PER_ROUND).min(BALLOTS_PER_ROUND);
    let per_poll = count.div_ceil(polls.len());
    let bytes_before = gauges.database_bytes();
    let mut single = Rounds::default();
    let mut spread = Rounds::default();
    for (round, open) in polls.iter().enumerate().take(ROUNDS) {
        let voters: Vec<_> =
            open.voters[ROUNDS * per_poll..][..count].iter().map(|voter| (open, voter)).collect();
        single.cast(city, gauges, &voters);
        let in_turn = polls.iter().cycle().take(count).enumerate();
        let voters: Vec<_> = in_turn
            .map(|(index, open)| (open, &open.voters[round * per_poll + index / polls.len()]))
            .collect();
        spread.cast(city, gauges, &voters);
    }

    let cast = ROUNDS * count;
    assert_eq!(gauges.count("ballots"), 2 * cast);

    let spread_rate = spread.median_rate();
    let single_rate = single.median_rate();
    let what =
        format!("ballots a second spread over {} open polls, to those of one poll", polls.len());
    let figures = format!(
        "{} and {}, the medians of {:?} and {:?}",
        spread_rate, single_rate, spread.rates, single.rates
    );
    report.ratio(&what, spread_rate, single_rate, Target::AtLeast(80), &figures);
    report.note(&format!(
        "processor time of a ballot: spread {}, in one poll {}",
        spread.ballots.per(cast),
        single.ballots.per(cast)
    ));
    report.note(&format!(
        "processor time of a voter's other requests together: {}",
        spread.visits.per(cast)
    ));

    let bytes = (gauges.database_bytes() - bytes_before) / (2 * cast);
    report.note(&format!("database for a ballot, with its session and message: {bytes} bytes"));
    if let Some(connections) = gauges.connections() {
        report.note(&format!(
            "connections to the database after the ballots, of all instances: {connections}"
        ));
    }
}
