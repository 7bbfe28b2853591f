//! The second tally, which counts non-voters with the majority if the rules of procedure (议事规则) say
//! so. It is always labelled and published separately from the main result.
//!
//! It may be published only if there is proof that these owners received a ballot and were warned
//! how they would be counted. They are added to the turnout, and to the side that already has a
//! majority of both people and area. If no side has one, there is no second tally.

use super::choice::{self, Choice, ChoiceReading};
use super::committee::{Committee, CommitteeReading, CommitteeVotes};
use super::majority::Majority;
use super::matter::{Matter, MatterReading, MatterVotes, read};
use super::turnout::{OutcomeFault, Turnout};
use crate::weight::Weight;

/// Adds the non-voters to the majority on a matter and decides it again. Returns `None` if none of
/// 同意, 反对 and 弃权 has more than half of both counts.
pub fn followed_matter(
    matter: &Matter,
    silent: Weight,
) -> Result<Option<(MatterVotes, MatterReading)>, OutcomeFault> {
    let took_part = matter.readings.by_rule.took_part;
    let new_turnout = with_non_voters(&matter.votes.turnout, took_part, silent)?;

    let leads = |votes: Weight| Majority::Ordinary.approval(votes, took_part).carried;
    let add = |votes: Weight| votes.plus(silent).ok_or(OutcomeFault::TooLarge);
    let votes = matter.votes;
    let votes = if leads(votes.favour) {
        MatterVotes { favour: add(votes.favour)?, ..votes }
    } else if leads(votes.against) {
        MatterVotes { against: add(votes.against)?, ..votes }
    } else if leads(votes.abstain) {
        MatterVotes { abstain: add(votes.abstain)?, ..votes }
    } else {
        return Ok(None);
    };
    Ok(Some((votes, read(matter.majority, &votes, new_turnout))))
}

/// Adds the non-voters to the answer that has more than half of both counts, and decides the choice
/// again. Returns each answer's votes and the reading, or `None` if there is no such answer. Votes
/// for different offers cannot be combined into a majority.
pub fn followed_choice(
    choice: &Choice,
    silent: Weight,
) -> Result<Option<(Vec<Weight>, ChoiceReading)>, OutcomeFault> {
    let Matter { majority, votes, .. } = choice.offers.first().ok_or(OutcomeFault::OtherItem)?;
    let took_part = choice.readings.by_rule.took_part;
    let new_turnout = with_non_voters(&votes.turnout, took_part, silent)?;

    let offers = choice.offers.iter().map(|offer| offer.votes.favour);
    let mut answers: Vec<Weight> = offers.chain([votes.against, choice.abstain]).collect();
    let Some(leader) =
        answers.iter_mut().find(|answer| Majority::Ordinary.approval(**answer, took_part).carried)
    else {
        return Ok(None);
    };
    *leader = leader.plus(silent).ok_or(OutcomeFault::TooLarge)?;

    let [offers @ .., against, _] = answers.as_slice() else { return Err(OutcomeFault::OtherItem) };
    let read_offer = |favour: &Weight| {
        let votes = MatterVotes { favour: *favour, against: *against, ..*votes };
        (*favour, read(*majority, &votes, new_turnout))
    };
    let reading = choice::read(&offers.iter().map(read_offer).collect::<Vec<_>>(), None)?;
    Ok(Some((answers, reading)))
}

/// Adds the non-voters to the turnout and to each candidate with a majority of both people and
/// area, then decides the election again.
pub fn followed_committee(
    committee: &Committee,
    votes: &CommitteeVotes,
    struck: &[usize],
    silent: Weight,
) -> Result<(CommitteeVotes, CommitteeReading), OutcomeFault> {
    let first = committee.decide(votes)?.by_rule;
    let new_turnout = with_non_voters(&votes.turnout, first.took_part, silent)?;

    let mut votes = votes.clone();
    for (favour, approval) in votes.favour.iter_mut().zip(&first.approvals) {
        if approval.carried {
            *favour = favour.plus(silent).ok_or(OutcomeFault::TooLarge)?;
        }
    }

    let reading = committee.read(&votes, struck, new_turnout);
    Ok((votes, reading))
}

/// Adds the non-voters to the turnout. An owner who returned a ballot, even an invalid one, is not
/// a non-voter.
fn with_non_voters(
    turnout: &Turnout,
    took_part: Weight,
    silent: Weight,
) -> Result<Weight, OutcomeFault> {
    let returned = Weight::sum([turnout.valid, turnout.blank, turnout.invalid, silent])
        .ok_or(OutcomeFault::TooLarge)?;
    if !returned.within(turnout.total) {
        return Err(OutcomeFault::MoreThanRoll);
    }
    took_part.plus(silent).ok_or(OutcomeFault::TooLarge)
}
