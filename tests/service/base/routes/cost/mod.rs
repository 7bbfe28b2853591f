//! What each route costs with ten times the data. `benches/README.md` says how to run it.
//!
//! It compares 800 with 8,000 flats, and 200 with 2,000 communities. `kinds.rs` classifies the
//! routes. CPU times come from `/proc`, so the database must run on the same Linux machine. After
//! changing the benchmark, run `every_benchmarked_route_responds`, which uses small sizes.
//!
//! `PARTS` selects some of these parts, as in `PARTS=community,service`:
//!
//! - `community`: everything used between polls, an import and a published roll.
//! - `lines`: one more response and its receipt, by phone and at the door.
//! - `poll`: a poll while it is open, and after its result.
//! - `service`: the System page after its first load, and the lists of communities.
//!
//! `ROUTES` selects operation IDs by substring. `FLATS` (at least 80) and `COMMUNITIES` set the
//! smaller size. Below 480 flats or 51 communities, first pages are not full, which inflates the
//! ratios.

mod checks;
mod community;
mod kinds;
mod lines;
mod meter;
mod operations;

use std::collections::BTreeSet;
use std::time::Instant;

use self::kinds::{CONSTANT, MEASURED, READS_EVERYTHING};
use self::meter::{Costs, Meter, is_wanted};
use self::operations::{list_measured_reads, list_operations, list_whole_read_ids};
use crate::support::cluster::Database;
use crate::support::server::Server;

/// The most that ten times the data may cost, in per cent.
const MAX_RATIO: u128 = 200;
/// The limit for routes that must read everything.
const MAX_RATIO_OF_EVERYTHING: u128 = 1200;

#[test]
fn every_route_is_benchmarked_or_has_a_documented_exemption() {
    let everything = READS_EVERYTHING
        .iter()
        .flat_map(|reading| [reading.measured, reading.once, reading.without_data]);
    let groups = everything.chain(CONSTANT.iter().map(|(_, ids)| *ids)).chain([MEASURED]);
    let mut named = BTreeSet::new();
    for id in groups.flat_map(str::split_whitespace) {
        assert!(named.insert(id), "{id} is named twice");
    }

    let forgotten: Vec<String> = list_operations()
        .into_iter()
        .map(|operation| operation.id)
        .filter(|id| !named.remove(id.as_str()))
        .collect();
    assert!(
        forgotten.is_empty(),
        "what do these cost in a large community? Add them to cost/kinds.rs: {forgotten:?}"
    );
    assert!(named.is_empty(), "these are no routes: {named:?}");
}

/// Reads a size from an environment variable and returns it with ten times that size, or `None` for
/// 0.
fn read_sizes(variable: &str, otherwise: usize) -> Option<[usize; 2]> {
    let small = std::env::var(variable).map_or(otherwise, |text| text.parse().expect("a number"));
    (small > 0).then_some([small, 10 * small])
}

/// Measures the service-wide routes with the given number of communities.
fn measure_service(server: &Server, meter: &Meter<'_>, communities: usize) {
    let operator = server.operator();
    (0..communities).for_each(|index| drop(operator.create_community(&format!("小区{index}"))));

    // The first request verifies every audit log.
    let look = |_| drop(operator.get("/api/v1/system/checks?fresh=true").ok(200));
    look(0);
    meter.settle();
    meter.measure_with_own_connection("system_show_checks", "by estates", look);

    for operation in
        list_measured_reads().iter().filter(|operation| !operation.known.path.contains('{'))
    {
        if operation.id != "system_show_checks" {
            let path = format!("{}{}", operation.known.path, operation.query);
            meter.measure(&operation.id, "by estates", |_| {
                assert_eq!(operator.get(&path).status, 200, "{path}");
            });
        }
    }
}

/// Prints the ratios by target, highest first, and returns the rows that miss their target.
fn print_ratios(small: &Costs, large: &Costs) -> Vec<String> {
    let mut rows = Vec::new();
    for (key @ (operation, circumstances), cost) in small {
        let target = if list_whole_read_ids().any(|id| id == operation) {
            MAX_RATIO_OF_EVERYTHING
        } else {
            MAX_RATIO
        };
        // If a route fails only in the larger community, still report the others.
        let Some(large) = large.get(key) else {
            rows.push((
                target,
                u128::MAX,
                format!("refused in the larger community | {operation} {circumstances}"),
            ));
            continue;
        };

        let small = cost.as_micros();
        let large = large.as_micros();
        let ratio = 100 * large / small.max(1);
        let figures = format!(
            "{}.{:02} | aim {} | {small} µs | {large} µs",
            ratio / 100,
            ratio % 100,
            target / 100
        );
        rows.push((target, ratio, format!("{figures} | {operation} {circumstances}")));
    }

    rows.sort_by(|one, other| other.cmp(one));
    for (.., row) in &rows {
        println!("{row}");
    }
    rows.into_iter().filter(|(target, ratio, _)| ratio > target).map(|(.., row)| row).collect()
}

/// Returns the rows for routes that are too slow.
fn compare_sizes(
    create_database: fn() -> Option<Database>,
    flats: Option<[usize; 2]>,
    communities: Option<[usize; 2]>,
) -> Vec<String> {
    type Part = fn(&Server, &Meter<'_>, usize);
    let parts: [(&str, Option<[usize; 2]>, Part); 4] = [
        ("community", flats, community::measure_between_polls),
        ("lines", flats, lines::measure_next_line),
        ("poll", flats, community::measure_poll),
        ("service", communities, measure_service),
    ];

    let mut too_slow = Vec::new();
    let mut unmeasured: BTreeSet<&str> =
        MEASURED.split_whitespace().chain(list_whole_read_ids()).collect();
    for (name, sizes, measure) in parts {
        let Some(sizes) =
            sizes.filter(|_| std::env::var("PARTS").map_or(true, |parts| parts.contains(name)))
        else {
            unmeasured.clear();
            continue;
        };

        let begun = Instant::now();
        let [small, large] = sizes.map(|size| {
            let server = Server::spawn_with(create_database(), &["--log", "warn"]);
            let meter = Meter::new(&server);
            measure(&server, &meter, size);
            meter.into_costs()
        });
        println!("{name}, sizes {sizes:?}, after {:.0?}", begun.elapsed());
        too_slow.extend(print_ratios(&small, &large));
        unmeasured.retain(|id| is_wanted(id) && small.keys().all(|(operation, _)| operation != id));
    }

    assert!(unmeasured.is_empty(), "never answered: {unmeasured:?}");
    too_slow
}

fn check_ratios(create_database: fn() -> Option<Database>) {
    let too_slow =
        compare_sizes(create_database, read_sizes("FLATS", 800), read_sizes("ESTATES", 200));
    assert!(too_slow.is_empty(), "{too_slow:#?}");
}

/// Tests the benchmark itself with sizes that suit a debug build. The first pages are not full, so
/// the ratios are not checked.
#[test]
#[ignore = "measures; by hand"]
fn every_benchmarked_route_responds() {
    compare_sizes(|| None, Some([80, 400]), Some([60, 300]));
}

#[test]
#[ignore = "measures; by hand"]
fn ten_times_the_data_on_sqlite() {
    check_ratios(|| None);
}

#[test]
#[ignore = "measures; by hand"]
fn ten_times_the_data_on_postgres() {
    check_ratios(|| Some(Database::migrated()));
}
