//! The second tally adds owners who did not vote to the majority. It applies only if the rule set's
//! `non_response` setting calls for it.
//!
//! It is excluded from the certificate, which states only what the record proves. The record cannot
//! show that each of these owners received a ballot and was warned about the effect of not voting.

use super::content::Sentence;
use super::decide::pair_sentences;
use super::decision::{Decision, DecisionItem};
use super::items::{CountedItem, Kind};
use crate::outcome::{
    Choice, ChoiceReading, CommitteeReading, CommitteeVotes, Language, Matter, MatterReading,
    MatterVotes, OutcomeFault, candidate_sentence, choice_sentences, committee_sentence,
    followed_choice, followed_committee, followed_matter, matter_sentence, nobody_sentence,
    participation_sentence, reading_label, struck_sentence,
};
use crate::package::Agenda;
use crate::rules::{BlankBallots, RuleSet};
use crate::strike::Strike;
use crate::weight::Weight;

/// The second tally of one item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SecondTallyItem {
    /// The title from the package.
    pub title: String,
    /// The outcome in words, labelled so that it cannot be mistaken for the official result. Empty
    /// if no side has a majority.
    pub sentences: Vec<Sentence>,
}

/// An item's votes and outcome after the non-voters have been added.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SecondReading {
    Committee(CommitteeVotes, CommitteeReading),
    Matter(MatterVotes, MatterReading),
    /// The votes for each answer, in the order of the ballot.
    Choice(Vec<Weight>, ChoiceReading),
}

/// Decides each item again with everybody in `silent` added to the majority. An item in which no
/// side has a majority gives `None`.
pub fn read_second_tally(
    agenda: &Agenda,
    rule_set: &RuleSet,
    decision: &Decision,
    strikes: &[Strike],
    silent: Weight,
) -> Result<Vec<Option<SecondReading>>, OutcomeFault> {
    let rules = rule_set.rules();
    let items = CountedItem::list(agenda, rules, rule_set.formation());
    let blank = rules.blank_or_invalid.value;

    let pairs = items.iter().zip(&decision.items).enumerate();
    pairs
        .map(|(at, (item, result))| follow(item, result, &select(strikes, at), silent, blank))
        .collect()
}

/// Computes the second tally of all items, with everybody in `silent` added to the majority.
pub(crate) fn follow_majorities(
    items: &[CountedItem],
    results: &[DecisionItem],
    strikes: &[Strike],
    silent: Weight,
    blank: BlankBallots,
) -> Result<Vec<SecondTallyItem>, OutcomeFault> {
    let tally_item = |(at, (item, result)): (usize, (&CountedItem, &DecisionItem))| {
        let struck = select(strikes, at);
        let reading = follow(item, result, &struck, silent, blank)?;
        let label = |language| reading_label(language, None);
        let sentences = reading.map(|reading| {
            pair_sentences(label, |language| describe(language, result, &reading, &struck))
        });

        Ok(SecondTallyItem { title: item.title.clone(), sentences: sentences.unwrap_or_default() })
    };

    items.iter().zip(results).enumerate().map(tally_item).collect()
}

fn select(strikes: &[Strike], item: usize) -> Vec<&Strike> {
    strikes.iter().filter(|strike| strike.item == item).collect()
}

fn follow(
    item: &CountedItem,
    result: &DecisionItem,
    struck: &[&Strike],
    silent: Weight,
    blank: BlankBallots,
) -> Result<Option<SecondReading>, OutcomeFault> {
    match (&item.kind, result) {
        (Kind::Committee { committee, .. }, DecisionItem::Committee(result)) => {
            let votes = CommitteeVotes {
                turnout: result.turnout.both,
                favour: result.options.iter().map(|option| option.both).collect(),
            };
            let positions: Vec<usize> = struck.iter().map(|strike| strike.candidate).collect();

            let (votes, reading) = followed_committee(committee, &votes, &positions, silent)?;
            Ok(Some(SecondReading::Committee(votes, reading)))
        }
        (Kind::Matter { .. }, DecisionItem::Matter(result)) => {
            let [favour, against, abstain] = result.options.each_ref().map(|option| option.both);
            let votes = MatterVotes { turnout: result.turnout.both, favour, against, abstain };
            let matter = Matter::decide(result.majority, votes, blank)?;

            let followed = followed_matter(&matter, silent)?;
            Ok(followed.map(|(votes, reading)| SecondReading::Matter(votes, reading)))
        }
        (Kind::Choice { .. }, DecisionItem::Choice(result)) => {
            let votes: Vec<Weight> = result.options.iter().map(|option| option.both).collect();
            let choice = Choice::decide(result.majority, None, result.turnout.both, &votes, blank)?;

            let followed = followed_choice(&choice, silent)?;
            Ok(followed.map(|(votes, reading)| SecondReading::Choice(votes, reading)))
        }
        // Each result must have the same type as its item.
        _ => Err(OutcomeFault::OtherItem),
    }
}

fn describe(
    language: Language,
    result: &DecisionItem,
    reading: &SecondReading,
    struck: &[&Strike],
) -> Vec<String> {
    let total = result.turnout().both.total;
    match (result, reading) {
        (DecisionItem::Committee(result), SecondReading::Committee(votes, reading)) => {
            let mut lines = vec![
                participation_sentence(language, reading.took_part, total),
                committee_sentence(language, result.seats, reading),
            ];
            let candidates = result.options.iter().zip(&votes.favour).enumerate();
            lines.extend(candidates.map(|(at, (option, favour))| {
                match struck.iter().find(|strike| strike.candidate == at) {
                    Some(strike) => struck_sentence(language, *favour, reading, strike),
                    None if reading.took_part == Weight::ZERO => {
                        nobody_sentence(language, &option.name)
                    }
                    None => candidate_sentence(language, &option.name, *favour, reading, at),
                }
            }));
            lines
        }
        (DecisionItem::Matter(result), SecondReading::Matter(votes, reading)) => vec![
            participation_sentence(language, reading.took_part, total),
            matter_sentence(language, &result.title, result.majority, votes.favour, reading),
        ],
        (DecisionItem::Choice(result), SecondReading::Choice(votes, reading)) => {
            let names = result.options.iter().map(|option| option.name.as_str());
            let named: Vec<(&str, Weight)> = names.zip(votes.iter().copied()).collect();

            let mut lines = vec![participation_sentence(language, reading.took_part, total)];
            let title = &result.title;
            lines.extend(choice_sentences(language, title, result.majority, &named, reading));
            lines
        }
        // `follow` gives each result a reading of its own type.
        _ => Vec::new(),
    }
}
