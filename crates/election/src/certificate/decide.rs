//! Computes every item's outcome from the decrypted totals and the paper tally sheet.
//!
//! Electronic and paper totals are added only where the law counts both together: who took part,
//! and who was in favour.

use super::content::{
    Candidate, CommitteeResult, MatterResult, OptionTotals, Sentence, TurnoutByChannel,
};
use super::decision::{ChoiceResult, DecisionItem};
use super::items::{CountedItem, Kind};
use crate::channels::turnout::Participation;
use crate::outcome::{
    Choice, ChoiceReading, Committee, CommitteeReading, CommitteeVotes, Language, Matter,
    MatterReading, MatterVotes, OutcomeFault, Readings, Subject, Turnout, candidate_sentence,
    choice_sentences, committee_sentence, matter_sentence, nobody_sentence, participation_sentence,
    reading_label, struck_sentence,
};
use crate::package::ask::FAVOUR_AGAINST_ABSTAIN;
use crate::paper::{QuestionTotals, Sheet};
use crate::parameters::Question;
use crate::rules::{BlankBallots, Ranking};
use crate::strike::Strike;
use crate::tally::ElectionResult;
use crate::weight::Weight;

/// All totals of a poll.
pub struct Totals<'a> {
    /// The questions of all items, in agenda order.
    pub questions: &'a [Question],
    /// The turnout.
    pub participation: &'a Participation,
    /// The decrypted totals by number of people.
    pub people: &'a ElectionResult,
    /// The decrypted totals by area.
    pub area: &'a ElectionResult,
    /// The paper tally sheet.
    pub paper: &'a Sheet,
    /// Whether blank and invalid ballots count towards turnout.
    pub blank: BlankBallots,
}

/// Why an outcome cannot be computed from the totals.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum DecideFault {
    /// The questions do not match the items, or a result or the tally sheet has the wrong shape.
    #[error("items[{item}]: the questions or totals do not match the agenda item")]
    Shape {
        /// Position of the item.
        item: usize,
    },
    /// There are more questions than the items have.
    #[error("there are more questions than the agenda items need")]
    MoreQuestions,
    /// The number of valid paper ballots differs between candidates. It must not, because an
    /// unmarked candidate on a valid ballot counts as an abstention.
    #[error(
        "items[{item}]: the counts of valid, blank and invalid paper ballots differ between candidates"
    )]
    Uneven {
        /// Position of the item.
        item: usize,
    },
    /// No real poll could produce these totals.
    #[error("items[{item}]: {fault}")]
    Outcome {
        /// Position of the item.
        item: usize,
        /// The inconsistency.
        fault: OutcomeFault,
    },
}

/// Electronic and paper totals of one question.
struct Answers {
    electronic: Turnout,
    paper: Turnout,
    /// The electronic and paper totals of each answer.
    options: Vec<ChannelVotes>,
}

/// The votes for one answer in each channel.
#[derive(Clone, Copy)]
struct ChannelVotes {
    electronic: Weight,
    paper: Weight,
}

/// Decides all items.
pub(super) fn decide(
    items: &[CountedItem],
    totals: &Totals<'_>,
    strikes: &[Strike],
) -> Result<Vec<DecisionItem>, DecideFault> {
    let mut results = Vec::with_capacity(items.len());
    let mut next = 0_usize;
    for (at, item) in items.iter().enumerate() {
        let count = match &item.kind {
            Kind::Committee { candidates, each: true, .. } => candidates.len(),
            _ => 1,
        };
        let questions = next..next.saturating_add(count);
        next = questions.end;

        let matches_item = |asked: &&Question| matches_item(item, asked);
        let answers = |question: usize| {
            totals.answers(question, totals.questions.get(question).filter(matches_item)?)
        };
        let answers = questions.map(|question| answers(question).ok_or(ItemError::Shape));

        let struck: Vec<&Strike> = strikes.iter().filter(|strike| strike.item == at).collect();
        let result = answers.collect::<Result<Vec<_>, _>>();
        let result = result.and_then(|answers| decide_item(item, &answers, totals.blank, &struck));
        results.push(result.map_err(|refusal| match refusal {
            ItemError::Shape => DecideFault::Shape { item: at },
            ItemError::Uneven => DecideFault::Uneven { item: at },
            ItemError::Outcome(fault) => DecideFault::Outcome { item: at, fault },
        })?);
    }

    let lengths = [
        totals.questions.len(),
        totals.people.result.len(),
        totals.area.result.len(),
        totals.paper.questions.len(),
    ];
    if lengths.iter().any(|length| *length != next) {
        Err(DecideFault::MoreQuestions)
    } else {
        Ok(results)
    }
}

/// Whether a question matches this item (protocol.md Part I, 3). Otherwise its totals would be
/// misinterpreted.
fn matches_item(item: &CountedItem, asked: &Question) -> bool {
    let max = usize::try_from(asked.max).unwrap_or(usize::MAX);
    let takes_one = !asked.allows_blank() && asked.min == 1 && asked.max == 1;
    match &item.kind {
        Kind::Committee { committee, candidates, each: false } => {
            // With fewer candidates than seats, `max` may be anywhere between the two counts.
            let max_is_valid =
                (committee.seats.min(candidates.len())..=committee.seats).contains(&max);
            asked.answers == *candidates && asked.allows_blank() && asked.min == 1 && max_is_valid
        }
        Kind::Committee { .. } | Kind::Matter { .. } => {
            asked.answers == FAVOUR_AGAINST_ABSTAIN && takes_one
        }
        Kind::Choice { answers, .. } => asked.answers == *answers && takes_one,
    }
}

/// A [`DecideFault`] whose item is known to the caller.
enum ItemError {
    Shape,
    Uneven,
    Outcome(OutcomeFault),
}

impl From<OutcomeFault> for ItemError {
    fn from(fault: OutcomeFault) -> Self {
        Self::Outcome(fault)
    }
}

impl Totals<'_> {
    /// The electronic and paper totals of one question, or `None` if a result or the tally sheet
    /// has the wrong shape.
    fn answers(&self, question: usize, asked: &Question) -> Option<Answers> {
        let people = self.people.result.get(question)?;
        let area = self.area.result.get(question)?;
        if people.len() != asked.ciphertexts() || area.len() != asked.ciphertexts() {
            return None;
        }

        let mut electronic =
            people.iter().zip(area).map(|(people, area)| Weight { people: people.0, area: area.0 });
        let ballots = self.participation.ballots()?;
        let blank = if asked.allows_blank() { electronic.next()? } else { Weight::ZERO };
        let valid = Weight {
            people: ballots.people.checked_sub(blank.people)?,
            area: ballots.area.checked_sub(blank.area)?,
        };

        let total = self.participation.entitled;
        let QuestionTotals { options, valid: on_paper, blank: left_empty, invalid } =
            self.paper.questions.get(question)?;
        if options.len() != asked.answers.len() {
            return None;
        }

        Some(Answers {
            electronic: Turnout { total, valid, blank, invalid: Weight::ZERO },
            paper: Turnout { total, valid: *on_paper, blank: *left_empty, invalid: *invalid },
            options: electronic
                .zip(options)
                .map(|(electronic, &paper)| ChannelVotes { electronic, paper })
                .collect(),
        })
    }
}

fn decide_item(
    item: &CountedItem,
    answers: &[Answers],
    blank: BlankBallots,
    struck: &[&Strike],
) -> Result<DecisionItem, ItemError> {
    match (&item.kind, answers) {
        (Kind::Committee { committee, candidates, each }, _) => {
            let (turnout, options) = votes_in_favour(answers, candidates, *each)?;
            let result = decide_committee(item, committee, *each, turnout, options, struck)?;
            Ok(DecisionItem::Committee(result))
        }
        (Kind::Matter { subject }, [answers]) => {
            Ok(DecisionItem::Matter(decide_matter(&item.title, *subject, answers, blank)?))
        }
        (Kind::Choice { subject, answers: names, run_off }, [answers]) => {
            let result = decide_choice(&item.title, *subject, names, *run_off, answers, blank)?;
            Ok(DecisionItem::Choice(result))
        }
        _ => Err(ItemError::Shape),
    }
}

/// The turnout of an election, and the votes in favour of every candidate.
fn votes_in_favour(
    answers: &[Answers],
    candidates: &[String],
    each: bool,
) -> Result<(TurnoutByChannel, Vec<OptionTotals>), ItemError> {
    let first = answers.first().ok_or(ItemError::Shape)?;
    let turnout = turnout(first)?;

    let votes: Vec<ChannelVotes> = if each {
        if answers
            .iter()
            .any(|other| (other.paper, other.electronic) != (first.paper, first.electronic))
        {
            return Err(ItemError::Uneven);
        }
        // As with a proposal, the three answers must add up to the valid ballots.
        answers
            .iter()
            .map(|answers| standard_answer_totals(answers).map(|[favour, ..]| favour))
            .collect::<Result<_, _>>()?
    } else {
        first.options.clone()
    };
    if votes.len() != candidates.len() {
        return Err(ItemError::Shape);
    }

    let options = candidates.iter().zip(votes).map(|(name, votes)| option(name, votes));
    Ok((turnout, options.collect::<Result<_, _>>()?))
}

/// Returns the totals for, against and abstaining, after checking that they add up.
fn standard_answer_totals(answers: &Answers) -> Result<[ChannelVotes; 3], ItemError> {
    let [favour, against, abstain] = answers.options[..] else { return Err(ItemError::Shape) };
    check_sums(answers)?;
    Ok([favour, against, abstain])
}

/// Checks that each channel's votes on a single-answer question add up to its valid ballots.
fn check_sums(answers: &Answers) -> Result<(), OutcomeFault> {
    let sum = |of: fn(&ChannelVotes) -> Weight| Weight::sum(answers.options.iter().map(of));
    let adds_up = sum(|votes| votes.electronic) == Some(answers.electronic.valid)
        && sum(|votes| votes.paper) == Some(answers.paper.valid);
    if adds_up { Ok(()) } else { Err(OutcomeFault::OptionsDiffer) }
}

fn turnout(answers: &Answers) -> Result<TurnoutByChannel, ItemError> {
    let electronic = answers.electronic;
    let paper = answers.paper;
    Ok(TurnoutByChannel { electronic, paper, both: electronic.with_paper(paper)? })
}

fn option(name: &str, votes: ChannelVotes) -> Result<OptionTotals, ItemError> {
    let ChannelVotes { electronic, paper } = votes;
    let both = electronic.plus(paper).ok_or(OutcomeFault::TooLarge)?;
    Ok(OptionTotals { name: name.to_owned(), electronic, paper, both })
}

fn decide_matter(
    title: &str,
    subject: Subject,
    answers: &Answers,
    blank: BlankBallots,
) -> Result<MatterResult, ItemError> {
    let [favour, against, abstain] = standard_answer_totals(answers)?;
    let options =
        [option("favour", favour)?, option("against", against)?, option("abstain", abstain)?];
    let turnout = turnout(answers)?;

    let [favour, against, abstain] = options.each_ref().map(|option| option.both);
    let votes = MatterVotes { turnout: turnout.both, favour, against, abstain };
    let majority = subject.majority();
    let Matter { readings, .. } = Matter::decide(majority, votes, blank)?;

    let sentences = sentences(&readings, blank, |language, reading: &MatterReading| {
        vec![
            participation_sentence(language, reading.took_part, turnout.both.total),
            matter_sentence(language, title, majority, favour, reading),
        ]
    });

    let title = title.to_owned();
    Ok(MatterResult { title, subject, majority, turnout, options, readings, sentences })
}

fn decide_choice(
    title: &str,
    subject: Subject,
    names: &[String],
    ranking: Option<Ranking>,
    answers: &Answers,
    blank: BlankBallots,
) -> Result<ChoiceResult, ItemError> {
    check_sums(answers)?;
    let options = names.iter().zip(&answers.options).map(|(name, votes)| option(name, *votes));
    let options = options.collect::<Result<Vec<_>, _>>()?;
    let turnout = turnout(answers)?;

    let majority = subject.majority();
    let votes: Vec<Weight> = options.iter().map(|option| option.both).collect();
    let Choice { readings, .. } = Choice::decide(majority, ranking, turnout.both, &votes, blank)?;

    let named: Vec<(&str, Weight)> = names.iter().map(String::as_str).zip(votes).collect();
    let sentences = sentences(&readings, blank, |language, reading: &ChoiceReading| {
        let mut lines =
            vec![participation_sentence(language, reading.took_part, turnout.both.total)];
        lines.extend(choice_sentences(language, title, majority, &named, reading));
        lines
    });

    Ok(ChoiceResult {
        title: title.to_owned(),
        subject,
        majority,
        turnout,
        winner: candidates_at(&options, readings.by_rule.winner.as_slice()).pop(),
        run_off: candidates_at(&options, &readings.by_rule.run_off),
        options,
        readings,
        sentences,
    })
}

fn candidates_at(options: &[OptionTotals], positions: &[usize]) -> Vec<Candidate> {
    let candidate = |position: &usize| {
        Some(Candidate { position: *position, name: options.get(*position)?.name.clone() })
    };
    positions.iter().filter_map(candidate).collect()
}

fn decide_committee(
    item: &CountedItem,
    committee: &Committee,
    each: bool,
    turnout: TurnoutByChannel,
    options: Vec<OptionTotals>,
    struck: &[&Strike],
) -> Result<CommitteeResult, ItemError> {
    let votes = CommitteeVotes {
        turnout: turnout.both,
        favour: options.iter().map(|option| option.both).collect(),
    };
    let positions: Vec<usize> = struck.iter().map(|strike| strike.candidate).collect();
    let readings = committee.decide_without(&votes, &positions)?;

    let sentences =
        sentences(&readings, committee.blank, |language, reading: &CommitteeReading| {
            let candidates = options.iter().enumerate();
            let candidates = candidates.map(|(at, option)| {
                match struck.iter().find(|strike| strike.candidate == at) {
                    Some(strike) => struck_sentence(language, option.both, reading, strike),
                    None if reading.took_part == Weight::ZERO => {
                        nobody_sentence(language, &option.name)
                    }
                    None => candidate_sentence(language, &option.name, option.both, reading, at),
                }
            });

            let mut lines = vec![
                participation_sentence(language, reading.took_part, turnout.both.total),
                committee_sentence(language, committee.seats, reading),
            ];
            lines.extend(candidates);
            lines
        });

    Ok(CommitteeResult {
        title: item.title.clone(),
        seats: committee.seats,
        least: committee.least,
        alternate_places: committee.alternates,
        each,
        turnout,
        elected: candidates_at(&options, &readings.by_rule.elected),
        alternates: candidates_at(&options, &readings.by_rule.alternates),
        options,
        readings,
        sentences,
    })
}

/// Builds the result's sentences. If the alternative treatment of blank and invalid ballots gives
/// different figures, its sentences are appended with a label.
pub(super) fn sentences<T: PartialEq>(
    readings: &Readings<T>,
    blank: BlankBallots,
    describe: impl Fn(Language, &T) -> Vec<String>,
) -> Vec<Sentence> {
    let mut sentences = pair_sentences(|_| "", |language| describe(language, &readings.by_rule));
    if readings.otherwise != readings.by_rule {
        let label = |language| reading_label(language, Some(blank.other()));
        sentences.extend(pair_sentences(label, |language| describe(language, &readings.otherwise)));
    }
    sentences
}

/// Pairs the lines of both languages, and puts `label` before each.
pub(super) fn pair_sentences(
    label: impl Fn(Language) -> &'static str,
    describe: impl Fn(Language) -> Vec<String>,
) -> Vec<Sentence> {
    let both = describe(Language::Chinese).into_iter().zip(describe(Language::English));
    let to_sentence = |(zh, en)| Sentence {
        zh: format!("{}{zh}", label(Language::Chinese)),
        en: format!("{}{en}", label(Language::English)),
    };
    both.map(to_sentence).collect()
}
