//! Generates small archives with exactly one named fault each. Everything else (proofs, signatures,
//! chain, headers, tally, shares and result) is recomputed to be consistent, without validation.
//!
//! The stage determines how much is recomputed. [`Tamper::Plan`] and [`Tamper::Setup`] apply before
//! any ballot is made. [`Tamper::Ballots`] is followed by a new tally and result (`…_retallied`).
//! [`Tamper::Events`] only repairs the chain (`…_rechained`). [`Tamper::Members`] and
//! [`Tamper::Bytes`] repair nothing (`…_kept`).

#![allow(
    clippy::as_conversions,
    clippy::semicolon_if_nothing_returned,
    missing_docs,
    unreachable_pub,
    reason = "the numbers are small and known"
)]

mod dkg;
mod forge;
use crate::keep;
mod tape;
mod world;

mod ballots;
mod container;
mod counting;
mod grammar;
mod honest;
mod setup;
mod trustees;

use rayon::prelude::*;
use tape::{Event, Member};
use world::{Kind, World};
use yepiao::election::audit::{Check, Report, Status, audit};

/// The stage at which the fault is injected.
pub enum Tamper {
    Plan(fn(&mut World)),
    Setup(fn(&mut World)),
    Ballots(fn(&mut World)),
    Events(fn(&mut World, &mut Vec<Event>)),
    Members(fn(&mut Vec<Member>)),
    Bytes(fn(&mut Vec<u8>)),
}

/// A named fault: the check that must fail, and a text that one of its findings must contain
/// (`event 3: ballot: …`).
pub struct Case {
    pub name: &'static str,
    pub kind: Kind,
    pub tamper: Tamper,
    pub expected: Option<Check>,
    pub expected_message: &'static str,
    /// Whether all other checks can still run.
    pub all_run: bool,
}

pub fn refused(
    name: &'static str,
    kind: Kind,
    tamper: Tamper,
    check: Check,
    expected_message: &'static str,
) -> Case {
    Case { name, kind, tamper, expected: Some(check), expected_message, all_run: true }
}

pub fn accepted(name: &'static str, kind: Kind, tamper: Tamper) -> Case {
    Case { name, kind, tamper, expected: None, expected_message: "", all_run: false }
}

impl Case {
    /// Marks a fault that prevents some other checks from running.
    pub fn blocks_other_checks(self) -> Self {
        Self { all_run: false, ..self }
    }

    fn archive(&self) -> Vec<u8> {
        let mut world = World::plan(self.kind);
        if let Tamper::Plan(act) = self.tamper {
            act(&mut world);
        }

        world.write_setup();
        if let Tamper::Setup(act) = self.tamper {
            act(&mut world);
        }

        if matches!(self.tamper, Tamper::Plan(_) | Tamper::Setup(_)) {
            world.cast();
        } else {
            world.cast_cached(self.kind);
        }
        if let Tamper::Ballots(act) = self.tamper {
            act(&mut world);
        }

        let mut events = world.finish();
        if let Tamper::Events(act) = self.tamper {
            act(&mut world, &mut events);
        }

        let mut members = tape::members(&events);
        if let Tamper::Members(act) = self.tamper {
            act(&mut members);
        }

        let mut bytes = tape::bytes(&members);
        if let Tamper::Bytes(act) = self.tamper {
            act(&mut bytes);
        }
        bytes
    }

    /// Runs the case, and describes any unexpected result.
    fn check(&self) -> Option<String> {
        let archive = self.archive();
        keep::keep(self.name, "bel", &archive);

        let report = run(&archive);
        let messages = findings(&report);
        let fail = |what: &str| Some(format!("{}: {what}\n  {}", self.name, messages.join("\n  ")));

        let Some(check) = self.expected else {
            return if report.is_valid() && failed(&report).is_empty() {
                None
            } else {
                fail("not accepted")
            };
        };

        if report.is_valid() {
            return fail("ACCEPTED");
        }
        let Some(ran) =
            report.checks.iter().find(|ran| ran.check == check && ran.status == Status::Failed)
        else {
            return fail(&format!("{check:?} did not fail"));
        };

        let named =
            ran.findings.iter().any(|finding| describe(finding).contains(self.expected_message));
        if !named {
            return fail(&format!("nobody says `{}`", self.expected_message));
        }

        // The result cannot be checked without enough valid shares.
        let has_no_quorum = failed(&report).contains(&Check::Quorum);
        let was_skipped = |ran: &&yepiao::election::audit::CheckResult| {
            matches!(ran.status, Status::Impossible | Status::NotReached)
                && !(has_no_quorum && ran.check == Check::Result)
        };
        match report.checks.iter().find(was_skipped) {
            Some(ran) if self.all_run => fail(&format!("{:?} did not run", ran.check)),
            _ => None,
        }
    }
}

pub fn run(bytes: &[u8]) -> Report {
    audit(bytes, &mut |_| {})
}

fn describe(finding: &yepiao::election::audit::Finding) -> String {
    let height = finding.height.map_or(String::new(), |height| format!("event {height}: "));
    format!("{height}{}", finding.fault)
}

pub fn findings(report: &Report) -> Vec<String> {
    let of = |ran: &yepiao::election::audit::CheckResult| {
        ran.findings.iter().map(|f| format!("{:?}: {}", ran.check, describe(f))).collect()
    };
    report.checks.iter().flat_map(|ran| -> Vec<String> { of(ran) }).collect()
}

pub fn failed(report: &Report) -> Vec<Check> {
    report.checks.iter().filter(|ran| ran.status == Status::Failed).map(|ran| ran.check).collect()
}

/// Runs all cases and reports every failure.
pub fn run_cases(cases: &[Case]) {
    let mut names: Vec<&str> = cases.iter().map(|case| case.name).collect();
    names.sort_unstable();
    names.dedup();
    assert_eq!(names.len(), cases.len(), "two cases have one name");

    let failures: Vec<String> = cases.par_iter().filter_map(Case::check).collect();
    println!("{} cases", cases.len());
    assert!(failures.is_empty(), "{} of {}:\n{}", failures.len(), cases.len(), failures.join("\n"));
}
