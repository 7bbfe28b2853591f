//! Compares the cost of hosting many communities with that of hosting a few. Run it manually with
//! `benches/city`, which describes the method.

mod gauges;
mod large;
mod report;
mod seed;
mod small;

use gauges::Gauges;
use report::Report;
use seed::City;

use crate::support::cluster::Database;
use crate::support::server::Server;
use crate::voting::casting::rate::{BENCHMARK_ARGS, env_number};

/// The memory limit of an instance, excluding its caches, in MiB.
const MEMORY_BESIDE_CACHES: u64 = 200;

/// A measurement that `CITY_ROWS` can select. Memory is always measured.
#[derive(Clone, Copy)]
enum Row {
    Ballots,
    Request,
    Idle,
    Overview,
    Opening,
}

impl Row {
    fn is_chosen(self) -> bool {
        let name = match self {
            Self::Ballots => "ballots",
            Self::Request => "request",
            Self::Idle => "idle",
            Self::Overview => "overview",
            Self::Opening => "opening",
        };
        std::env::var("CITY_ROWS").ok().is_none_or(|rows| rows.split(',').any(|row| row == name))
    }
}

/// Returns the size of this run as a percentage of a full run.
fn size() -> usize {
    usize::try_from(env_number("CITY_SIZE", 100)).unwrap()
}

/// Scales a full-size count to the size of this run.
fn scale(full: usize) -> usize {
    (full * size()).div_ceil(100)
}

fn measure_city(engine: &'static str, instances: &[Server]) {
    let city = City::new(instances);
    let gauges = Gauges::new(instances);
    let mut report = Report::new(engine);
    let cache_limit = u64::from(env_number("YEPIAO_CACHE_MIB", 256));
    report.note(&format!(
        "instances: {}; size: {} %; caches: {cache_limit} MiB",
        instances.len(),
        size()
    ));

    let mut memory = 0;
    if [Row::Idle, Row::Overview, Row::Opening].into_iter().any(Row::is_chosen) {
        small::measure(&city, &gauges, &mut report);
        memory = gauges.peak_memory();
        report
            .note(&format!("memory with the small polls, setting them up included: {memory} MiB"));
    }
    if [Row::Ballots, Row::Request].into_iter().any(Row::is_chosen) {
        memory = memory.max(large::measure(&city, &gauges, &mut report));
    }

    report.memory(memory, cache_limit + MEMORY_BESIDE_CACHES);
    // A reduced run has too few samples to enforce the targets.
    assert!(size() < 100 || report.missed == 0, "{engine}: {} aims were missed", report.missed);
}

#[test]
#[ignore = "measures; by hand"]
fn sqlite() {
    measure_city("SQLite", &[Server::spawn_with(None, &BENCHMARK_ARGS)]);
}

#[test]
#[ignore = "measures; by hand"]
fn postgres() {
    let first = Server::spawn_with(Some(Database::durable()), &BENCHMARK_ARGS);
    let second = first.spawn_peer();
    measure_city("PostgreSQL", &[first, second]);
}
