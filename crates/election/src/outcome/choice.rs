//! Decides a choice, in which owners take one of several offers, 都不同意 or 弃权.
//!
//! No law lets an offer win by plurality, so each is decided as a matter: its votes are in favour,
//! 都不同意 is against, and all other valid votes abstain. Every majority is more than half, so at
//! most one offer is carried.

use serde::Serialize;

use super::committee::compare;
use super::majority::{Approval, Both, Majority, Standing};
use super::matter::{Matter, MatterReading, MatterVerdict, MatterVotes};
use super::turnout::{OutcomeFault, Readings, Turnout};
use crate::rules::{BlankBallots, Ranking};
use crate::weight::Weight;

/// The outcome of a choice by one reading of who took part. Offers are positions in the published
/// order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ChoiceReading {
    /// Those who took part.
    pub took_part: Weight,
    /// Compared with two thirds of all.
    pub participation: Both<Standing>,
    /// The votes for each offer compared with the majority needed.
    pub approvals: Vec<Approval>,
    /// `Carried`: one offer won. `Rejected`: 都不同意 has more than half of both counts.
    pub verdict: MatterVerdict,
    /// The offer that won.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub winner: Option<usize>,
    /// The offers of a run-off, in the published order; empty unless a first round brought no
    /// decision.
    pub run_off: Vec<usize>,
}

/// A choice with its totals and outcome.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Choice {
    /// Each offer as a matter.
    pub offers: Vec<Matter>,
    /// 弃权 alone, without the votes for other offers.
    pub abstain: Weight,
    /// The outcome by the rule set's reading of blank and invalid ballots, and by the other.
    pub readings: Readings<ChoiceReading>,
}

impl Choice {
    /// Decides a choice (民法典 278). `answers`: the votes for each offer, for 都不同意 and for
    /// 弃权. `run_off`: how offers are ranked for a run-off; `None` if there can be none.
    pub fn decide(
        majority: Majority,
        run_off: Option<Ranking>,
        turnout: Turnout,
        answers: &[Weight],
        blank: BlankBallots,
    ) -> Result<Self, OutcomeFault> {
        let [votes @ .., against, abstain] = answers else { return Err(OutcomeFault::OtherItem) };
        let all = Weight::sum(answers.iter().copied()).ok_or(OutcomeFault::TooLarge)?;

        let decide = |favour: &Weight| {
            let rest = all.less(*favour).less(*against);
            Matter::decide(
                majority,
                MatterVotes { turnout, favour: *favour, against: *against, abstain: rest },
                blank,
            )
        };
        let offers = votes.iter().map(decide).collect::<Result<Vec<_>, _>>()?;

        let read_by = |reading: fn(&Matter) -> MatterReading| {
            read(
                &offers
                    .iter()
                    .map(|offer| (offer.votes.favour, reading(offer)))
                    .collect::<Vec<_>>(),
                run_off,
            )
        };
        let readings = Readings {
            by_rule: read_by(|offer| offer.readings.by_rule)?,
            otherwise: read_by(|offer| offer.readings.otherwise)?,
        };
        Ok(Self { offers, abstain: *abstain, readings })
    }
}

/// Joins the votes and readings of all offers into the reading of the choice.
pub(super) fn read(
    offers: &[(Weight, MatterReading)],
    run_off: Option<Ranking>,
) -> Result<ChoiceReading, OutcomeFault> {
    // Without a winner all offers have the same verdict: they share the turnout and the votes
    // against.
    let (_, first) = offers.first().ok_or(OutcomeFault::OtherItem)?;
    let winner = offers.iter().position(|(_, reading)| reading.verdict == MatterVerdict::Carried);
    let verdict = if winner.is_some() { MatterVerdict::Carried } else { first.verdict };
    let votes: Vec<Weight> = offers.iter().map(|(votes, _)| *votes).collect();
    let ranking = run_off.filter(|_| verdict == MatterVerdict::NoDecision);

    Ok(ChoiceReading {
        took_part: first.took_part,
        participation: first.participation,
        approvals: offers.iter().map(|(_, reading)| reading.approval).collect(),
        verdict,
        winner,
        run_off: ranking
            .map_or_else(Vec::new, |ranking| select_run_off(&votes, ranking, first.took_part)),
    })
}

/// The first two by rank and all that are tied with the second. The law counts people and area, so
/// the leaders of either count are added if none of them is among these.
fn select_run_off(votes: &[Weight], ranking: Ranking, took_part: Weight) -> Vec<usize> {
    let is_ahead = |other: &Weight, own: &Weight| compare(ranking, *other, *own, took_part).is_lt();
    let mut selected: Vec<bool> = votes
        .iter()
        .map(|own| votes.iter().filter(|other| is_ahead(other, own)).count() < 2)
        .collect();

    let counts: [fn(&Weight) -> u64; 2] = [|votes| votes.people, |votes| votes.area];
    for count in counts {
        let most = votes.iter().map(count).max();
        let leads = |own: &Weight| Some(count(own)) == most;
        if !votes.iter().zip(&selected).any(|(own, is_selected)| *is_selected && leads(own)) {
            selected
                .iter_mut()
                .zip(votes)
                .for_each(|(is_selected, own)| *is_selected |= leads(own));
        }
    }

    selected
        .into_iter()
        .enumerate()
        .filter_map(|(offer, is_selected)| is_selected.then_some(offer))
        .collect()
}
