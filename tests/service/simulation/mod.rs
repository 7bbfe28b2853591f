//! Simulates whole elections over HTTP, from the first import to the committee's term.
//!
//! A seed gives a [`plan`]. Honest [`staff`] follow their tasks, the plan's [`disturbances`] come
//! between their steps, and the [`invariants`] compare the service with the [`world`]. The world
//! knows only what happened. It never predicts a refusal.
//!
//! Seeds change their meaning whenever a disturbance is added. To keep a failure as a test, save
//! the printed plan in `plans/`.
//!
//! | Variable | Effect on [`long_run`] |
//! |---|---|
//! | `YEPIAO_SEEDS=100..200` | Runs these seeds instead of 500 new ones. |
//! | `YEPIAO_PLAN` | Runs this plan, file or folder instead. |
//! | `YEPIAO_POSTGRES_EVERY=10` | Runs every tenth seed on PostgreSQL. 0 is none, and 1 is all. |
//! | `YEPIAO_SHRINK=0` | Prints failed plans without shrinking them. |
//! | `YEPIAO_HISTORY=FOLDER` | Writes the [`history`] of each committee, and shrinks no plan. |
//! | `YEPIAO_TRACE=1` | Prints every task and request. |

mod campaign;
mod client;
mod coverage;
mod disturbances;
mod draw;
mod errands;
mod failure;
mod history;
mod invariants;
mod ledger;
mod machine;
mod names;
mod phone;
mod plan;
mod registrations;
mod run;
mod scene;
mod staff;
mod step;
mod trial;
mod voters;
mod waiting;
mod world;

use std::fmt::Arguments;
use std::ops::Range;
use std::path::Path;

use self::campaign::Campaign;
use self::draw::draw_plan;
use self::machine::Engine;
use self::plan::Plan;
use self::trial::try_plan;

const SAVED_PLANS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/service/simulation/plans");
/// An election takes about ten seconds.
const CI_SEEDS: Range<u64> = 0..2;
const LONG_RUN_LENGTH: u64 = 500;

fn read_option(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

fn trace(line: Arguments<'_>) {
    if read_option("YEPIAO_TRACE").is_some() {
        println!("{line}");
    }
}

#[test]
fn seeds_keep_the_invariants() {
    let campaign = Campaign::default();
    for seed in CI_SEEDS {
        campaign.run_seed(seed, Engine::Sqlite);
    }

    campaign.assert_passed();
}

#[test]
fn saved_plans_keep_the_invariants() {
    let campaign = Campaign::default();
    campaign.run_saved(Path::new(SAVED_PLANS), Engine::Sqlite);

    campaign.assert_passed();
}

#[test]
fn a_seed_replays_from_its_printed_plan() {
    let is_mixed = |plan: &Plan| plan.setting.has_paper() && plan.setting.has_phones();
    let drawn = (0..).map(draw_plan).find(is_mixed).unwrap();
    let printed = Plan::parse(&drawn.to_string());

    let [first, second] = [drawn, printed].map(|plan| {
        let trial = try_plan(&plan, Engine::Sqlite);
        let statuses: Vec<_> =
            trial.calls.into_iter().map(|call| (call.method, call.status)).collect();
        (trial.verdict.unwrap(), statuses)
    });

    assert_eq!(first, second);
}

/// An owner whose registration gets nowhere has her ID checked while she votes. That keeps the
/// invariants too, so they alone would not notice.
#[test]
fn saved_plans_include_registered_owners_who_vote_unaided() {
    let plan = Plan::parse(include_str!("plans/registered-owners.txt"));

    let trial = try_plan(&plan, Engine::Sqlite);
    trial.verdict.unwrap();

    let count = |end: &str| {
        trial.calls.iter().filter(|call| call.path.ends_with(end) && call.status < 300).count()
    };
    assert_eq!(count("/attestations"), 0);
    assert_eq!(count("/ballots"), 9);
    assert_eq!(count("/ballot-links"), 3);
    assert_eq!(count("/move"), 3, "two owners move their registrations, and the member steals one");
    assert_eq!(count("/registered-pass"), 1);
}

/// A refused errand keeps the invariants too.
#[test]
fn saved_plans_include_the_errands_from_the_list_of_homes() {
    let plan = Plan::parse(include_str!("plans/rare-operations.txt"));

    let trial = try_plan(&plan, Engine::Sqlite);
    trial.verdict.unwrap();

    let count = |end: &str| {
        trial.calls.iter().filter(|call| call.path.ends_with(end) && call.status < 300).count()
    };
    assert_eq!(["/homes/deliveries", "/call", "/approve-address"].map(count), [1; 3]);
    assert_eq!(count("/visits"), 3);
}

fn choose_seeds() -> Range<u64> {
    let Some(range) = read_option("YEPIAO_SEEDS") else {
        let first = std::time::UNIX_EPOCH.elapsed().unwrap().as_secs();
        return first..first + LONG_RUN_LENGTH;
    };

    let (first, end) = range.split_once("..").expect("a range such as 100..200");
    first.parse().unwrap()..end.parse().unwrap()
}

fn choose_engine(number: u64) -> Engine {
    let interval = read_option("YEPIAO_POSTGRES_EVERY").map_or(10, |text| text.parse().unwrap());

    if number.checked_rem(interval) == Some(0) { Engine::Postgres } else { Engine::Sqlite }
}

#[test]
#[ignore = "tests scale; needs PostgreSQL"]
fn long_run() {
    let campaign = Campaign::long();

    if let Some(plan) = read_option("YEPIAO_PLAN") {
        if Path::new(&plan).exists() {
            campaign.run_saved(Path::new(&plan), choose_engine(1));
        } else {
            campaign.run("the plan", Plan::parse(&plan), choose_engine(1));
        }
        return campaign.assert_passed();
    }

    let seeds = choose_seeds();
    campaign.run_seeds(seeds.clone(), choose_engine);

    // With the saved plans, the coverage of rare operations does not depend on luck.
    let is_full_run = seeds.end - seeds.start >= LONG_RUN_LENGTH;
    if is_full_run {
        campaign.run_saved(Path::new(SAVED_PLANS), Engine::Sqlite);
    }

    let coverage = campaign.coverage.lock().unwrap();
    campaign.say(&coverage.report());
    campaign.assert_passed();
    if is_full_run {
        coverage.assert_complete();
    }
}
