//! The second tally adds owners who did not vote to the majority. It applies only if the rule set's
//! `non_response` setting calls for it.
//!
//! It is excluded from the certificate, which states only what the record proves. The record cannot
//! show that each of these owners received a ballot and was warned about the effect of not voting.

use super::content::{ItemResult, Sentence};
use super::decide::{Item, Kind};
use super::decision::{ChoiceResult, DecisionItem};
use super::items::CountedItem;
use crate::outcome::{
    Choice, CommitteeVotes, Language, Matter, MatterVotes, OutcomeFault, candidate_sentence,
    choice_sentences, committee_sentence, followed_choice, followed_committee_without,
    followed_matter, matter_sentence, participation_sentence, reading_label, struck_sentence,
};
use crate::rules::BlankBallots;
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

/// As [`second_tally_without`], with nobody struck off.
pub fn second_tally(
    items: &[Item],
    results: &[ItemResult],
    silent: Weight,
    blank: BlankBallots,
) -> Result<Vec<SecondTallyItem>, OutcomeFault> {
    second_tally_without(items, results, &[], (silent, blank))
}

/// Computes the second tally of all items, with everybody in `silent` added to the majority.
pub fn second_tally_without(
    items: &[Item],
    results: &[ItemResult],
    strikes: &[Strike],
    (silent, blank): (Weight, BlankBallots),
) -> Result<Vec<SecondTallyItem>, OutcomeFault> {
    let results: Vec<DecisionItem> = results.iter().cloned().map(DecisionItem::from).collect();
    follow_majorities(&CountedItem::wrap(items), &results, strikes, silent, blank)
}

/// Like [`second_tally_without`], for items from either package version.
pub(crate) fn follow_majorities(
    items: &[CountedItem],
    results: &[DecisionItem],
    strikes: &[Strike],
    silent: Weight,
    blank: BlankBallots,
) -> Result<Vec<SecondTallyItem>, OutcomeFault> {
    let tally_item = |at: usize, item: &CountedItem, result: &DecisionItem| match (item, result) {
        (
            CountedItem::Plain(item @ Item { kind: Kind::Committee { committee, .. }, .. }),
            DecisionItem::Committee(result),
        ) => {
            let turnout = result.turnout.both;
            let votes = CommitteeVotes {
                turnout,
                favour: result.options.iter().map(|option| option.both).collect(),
            };
            let struck: Vec<&Strike> = strikes.iter().filter(|strike| strike.item == at).collect();
            let positions: Vec<usize> = struck.iter().map(|strike| strike.candidate).collect();
            let (votes, reading) =
                followed_committee_without(committee, &votes, &positions, silent)?;

            let describe = |language| {
                let mut lines = vec![
                    participation_sentence(language, reading.took_part, turnout.total),
                    committee_sentence(language, committee.seats, &reading),
                ];
                let candidates = result.options.iter().zip(&votes.favour).enumerate();
                lines.extend(candidates.map(|(at, (option, favour))| {
                    match struck.iter().find(|strike| strike.candidate == at) {
                        Some(strike) => struck_sentence(language, *favour, &reading, strike),
                        None => candidate_sentence(language, &option.name, *favour, &reading, at),
                    }
                }));
                lines
            };
            Ok(SecondTallyItem { title: item.title.clone(), sentences: labelled(describe) })
        }
        (CountedItem::Plain(item), DecisionItem::Matter(result)) => {
            let [favour, against, abstain] = result.options.each_ref().map(|option| option.both);
            let turnout = result.turnout.both;
            let matter = Matter::decide(
                result.majority,
                MatterVotes { turnout, favour, against, abstain },
                blank,
            )?;

            let sentences = followed_matter(&matter, silent)?.map(|(votes, reading)| {
                labelled(|language| {
                    vec![
                        participation_sentence(language, reading.took_part, turnout.total),
                        matter_sentence(
                            language,
                            &result.title,
                            result.majority,
                            votes.favour,
                            &reading,
                        ),
                    ]
                })
            });
            Ok(SecondTallyItem {
                title: item.title.clone(),
                sentences: sentences.unwrap_or_default(),
            })
        }
        (CountedItem::Choice(_), DecisionItem::Choice(result)) => {
            follow_choice(result, silent, blank)
        }
        // Each result must have the same type as its item.
        _ => Err(OutcomeFault::OtherItem),
    };

    items
        .iter()
        .zip(results)
        .enumerate()
        .map(|(at, (item, result))| tally_item(at, item, result))
        .collect()
}

fn follow_choice(
    result: &ChoiceResult,
    silent: Weight,
    blank: BlankBallots,
) -> Result<SecondTallyItem, OutcomeFault> {
    let ChoiceResult { title, majority, turnout, options, .. } = result;
    let votes: Vec<Weight> = options.iter().map(|option| option.both).collect();
    let choice = Choice::decide(*majority, None, turnout.both, &votes, blank)?;

    let sentences = followed_choice(&choice, silent)?.map(|(votes, reading)| {
        let named: Vec<(&str, Weight)> =
            options.iter().map(|option| option.name.as_str()).zip(votes).collect();
        labelled(|language| {
            let mut lines =
                vec![participation_sentence(language, reading.took_part, turnout.both.total)];
            lines.extend(choice_sentences(language, title, *majority, &named, &reading));
            lines
        })
    });
    Ok(SecondTallyItem { title: title.clone(), sentences: sentences.unwrap_or_default() })
}

fn labelled(describe: impl Fn(Language) -> Vec<String>) -> Vec<Sentence> {
    let label = |language, text: String| format!("{}{text}", reading_label(language, None));
    let both = describe(Language::Chinese).into_iter().zip(describe(Language::English));
    both.map(|(zh, en)| Sentence {
        zh: label(Language::Chinese, zh),
        en: label(Language::English, en),
    })
    .collect()
}
