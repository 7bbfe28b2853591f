//! Shared fixtures for the outcome tests.

mod boundaries;
mod choices;
mod elections;
mod materiality;
mod words;

use super::*;
use crate::rules::{BlankBallots, Ranking};
use crate::weight::Weight;

const TAKES_PART: BlankBallots = BlankBallots::Participates;

fn w(people: u64, area: u64) -> Weight {
    Weight { people, area }
}

/// A turnout with no blank or invalid ballots.
fn turnout(total: Weight, valid: Weight) -> Turnout {
    Turnout { total, valid, blank: Weight::ZERO, invalid: Weight::ZERO }
}

/// A matter with 同意, 反对 and 弃权.
fn votes(total: Weight, favour: Weight, against: Weight, abstain: Weight) -> MatterVotes {
    let valid = favour.plus(against).unwrap().plus(abstain).unwrap();
    MatterVotes { turnout: turnout(total, valid), favour, against, abstain }
}

/// The verdict when blank ballots count towards turnout.
fn verdict(majority: Majority, votes: MatterVotes) -> MatterVerdict {
    Matter::decide(majority, votes, TAKES_PART).unwrap().readings.by_rule.verdict
}

/// The verdict when `favour` of the `took_part` voters approve and the rest abstain. Every voter
/// has an area of 100.
fn plain(majority: Majority, favour: u64, took_part: u64, total: u64) -> MatterVerdict {
    let both = |people| w(people, people * 100);
    verdict(majority, votes(both(total), both(favour), Weight::ZERO, both(took_part - favour)))
}

const FIVE: Committee = Committee {
    seats: 5,
    least: 5,
    alternates: 5,
    ranking: Ranking::PeopleThenArea,
    blank: BlankBallots::Participates,
};

/// An election in which everyone on the roll voted.
fn election(everyone: Weight, favour: &[(u64, u64)]) -> CommitteeVotes {
    let favour = favour.iter().map(|(people, area)| w(*people, *area)).collect();
    CommitteeVotes { turnout: turnout(everyone, everyone), favour }
}
