//! Decides a choice, in which owners pick one of several offers, reject them all (都不同意) or abstain.
//!
//! The law does not allow a plurality to win, so each offer is decided like a separate proposal.
//! Its own votes are in favour, "none of these" is against, and all other valid votes are
//! abstentions. At most one offer can win a majority.

use serde::{Deserialize, Serialize};

use super::committee::compare;
use super::majority::{Approval, Both, Majority, Standing};
use super::matter::{Matter, MatterReading, MatterVerdict, MatterVotes};
use super::turnout::{OutcomeFault, Readings, Turnout};
use crate::rules::{BlankBallots, Ranking};
use crate::weight::Weight;

/// The outcome of a choice under one definition of turnout. Offers are identified by their position
/// in the published list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChoiceReading {
    /// Those who took part.
    pub took_part: Weight,
    /// The turnout compared with the two-thirds quorum.
    pub participation: Both<Standing>,
    /// The votes for each offer compared with the majority needed.
    pub approvals: Vec<Approval>,
    /// `Carried` if an offer won, or `Rejected` if a majority of both people and area chose "none
    /// of these".
    pub verdict: MatterVerdict,
    /// The offer that won.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub winner: Option<usize>,
    /// The offers that qualify for a run-off, in published order. Empty unless a first round was
    /// undecided.
    pub run_off: Vec<usize>,
}

/// A choice with its totals and outcome.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// Each offer, decided as a separate proposal.
    pub offers: Vec<Matter>,
    /// The explicit abstentions, excluding votes for other offers.
    pub abstain: Weight,
    /// The outcome with and without blank and invalid ballots in the turnout.
    pub readings: Readings<ChoiceReading>,
}

impl Choice {
    /// Decides a choice (民法典 278).
    ///
    /// `answers` has the votes for each offer, followed by "none of these" and "abstain". `run_off`
    /// says how to rank offers for a run-off, and is `None` if no run-off is allowed.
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
            let votes = MatterVotes { turnout, favour: *favour, against: *against, abstain: rest };
            Matter::decide(majority, votes, blank)
        };
        let offers = votes.iter().map(decide).collect::<Result<Vec<_>, _>>()?;

        let read_by = |reading: fn(&Matter) -> MatterReading| {
            let readings = offers.iter().map(|offer| (offer.votes.favour, reading(offer)));
            read(&readings.collect::<Vec<_>>(), run_off)
        };
        let readings = Readings {
            by_rule: read_by(|offer| offer.readings.by_rule)?,
            otherwise: read_by(|offer| offer.readings.otherwise)?,
        };
        Ok(Self { offers, abstain: *abstain, readings })
    }
}

/// Combines the outcomes of the individual offers.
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

/// Selects the top two offers and any that tie for second. Since the law counts both people and
/// area, the leaders by either measure are added if none of them qualified.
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

    let offers = selected.into_iter().enumerate();
    offers.filter_map(|(offer, is_selected)| is_selected.then_some(offer)).collect()
}
