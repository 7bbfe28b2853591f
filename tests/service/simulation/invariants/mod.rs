//! Compares what the service says with what happened.

mod committee;
mod dates;
mod evidence;
mod feed;
mod records;
mod secrecy;
mod truth;
mod views;

use std::collections::BTreeSet;

use serde_json::Value;

pub(super) use self::evidence::Verified;
use super::client::items;
use super::disturbances::Nature;
use super::failure::Invariant;
use super::run::Run;
use super::world::Person;

/// What an election came to, without anything that depends on ids or times.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Outcome {
    /// The certified items of each poll.
    figures: Vec<String>,
    committee: BTreeSet<Person>,
    warnings: Vec<String>,
    rulings: usize,
    /// The disturbances that happened, other than slips, and what the team or a court made of each
    /// poll.
    circumstances: Vec<String>,
}

impl Outcome {
    /// Compares an election whose mistakes were corrected with one in which they were never made.
    pub(super) fn check_against_flawless(&self, flawless: &Self) {
        // A ruling takes time and steps of its own, so other things can happen in its course.
        if self.rulings > 0 && self.circumstances != flawless.circumstances {
            return;
        }

        let invariant = Invariant::CorrectedEqualsRight;
        invariant.compare("the figures differ", &self.figures, &flawless.figures);
        invariant.compare("the committee differs", &self.committee, &flawless.committee);

        // Owners are rightly told about a correction that took a ruling.
        let is_alike = self.warnings.is_empty() == flawless.warnings.is_empty()
            || self.rulings > flawless.rulings;
        let warnings = format!("{:?} instead of {:?}", self.warnings, flawless.warnings);
        invariant.require(is_alike, "only one has a warning", warnings);
    }
}

fn list_warnings(disclosure: &Value) -> Vec<String> {
    let warnings = items(&disclosure["lines"]).iter().filter(|line| line["level"] == "warning");

    warnings.map(|line| line["en"].to_string()).collect()
}

fn has_ruling(result: &Value, kinds: &[&str]) -> bool {
    let mut confirmed = items(&result["rulings"]).iter().filter(|one| one["state"] == "confirmed");

    confirmed.any(|ruling| kinds.iter().any(|kind| ruling["kind"] == *kind))
}

fn is_annulled(result: &Value, item: usize) -> bool {
    items(&result["annulled"]).contains(&item.into())
}

impl Run<'_> {
    /// Checks everything that must hold once staff have finished.
    pub(super) fn judge_outcome(&mut self) -> Outcome {
        let mut outcome = Outcome { committee: self.list_sitting(), ..Outcome::default() };
        let happened = self.list_happened().filter(|one| one.disturbance.nature != Nature::Slip);
        outcome.circumstances.extend(happened.map(ToString::to_string));

        self.check_roll();
        for position in 0..self.ledger.polls.len() {
            self.in_poll(position, |run| run.check_order());
        }
        self.check_committee();

        for position in 0..self.ledger.polls.len() {
            self.in_poll(position, |run| run.judge_poll(&mut outcome));
        }

        if self.plan.is_faultless() {
            Invariant::NoFalseAlarm.compare("there is a warning", &outcome.warnings, &Vec::new());
            Invariant::NoFalseAlarm.require(outcome.rulings == 0, "a ruling was needed", "");
        }
        outcome
    }

    fn judge_poll(&mut self, outcome: &mut Outcome) {
        self.check_feed();

        let result = self.read_public("/result");
        if result.is_null() {
            let state = &self.read_public("")["state"];
            outcome.circumstances.push(format!("poll {} is {state}", self.focus));
            return Invariant::StaffCanFinish.require(state == "cancelled", "no result", state);
        }

        let report = self.verify_record();
        let exact = self.read_exact_result();
        self.check_editions_agree(&result, &exact);
        self.check_truth(&exact, &report);
        self.check_notice_period(&result, &report);
        self.check_envelopes(&report);
        self.check_solo_acts(&report);
        self.check_final_views(&result, &report);

        outcome.figures.push(format!("{:?}", truth::read_totals(&exact)));
        outcome.warnings.extend(list_warnings(&result["disclosure"]));
        outcome.rulings += items(&result["rulings"]).len();

        let annulled = items(&result["annulled"]);
        if !annulled.is_empty() {
            outcome.circumstances.push(format!("poll {} has {annulled:?} annulled", self.focus));
        }
        if self.entered().is_miscounted {
            outcome.circumstances.push(format!("poll {} stays miscounted", self.focus));
        }
    }
}
