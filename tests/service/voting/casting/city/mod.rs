//! Compares the cost of hosting many communities with that of hosting a few. Run it manually with
//! `benches/city`, which describes the method.

mod gauges;
mod large;
mod report;
mod seed;
mod settings;
mod small;

use self::settings::{Row, size};
use crate::support::cluster::Database;
use crate::support::load::{BENCHMARK_ARGS, env_number};
use crate::support::server::Server;
use gauges::Gauges;
use report::Report;
use seed::City;

/// The memory limit of an instance, excluding its caches, in MiB.
const MEMORY_BESIDE_CACHES: u64 = 200;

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
