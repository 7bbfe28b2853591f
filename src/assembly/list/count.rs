//! Which lines count, their totals, and the verdict of a signed vote.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::Question;
use crate::election::outcome::{Matter, MatterVerdict, MatterVotes, OutcomeFault, Subject, Turnout};
use crate::election::rules::BlankBallots;
use crate::election::weight::Weight;

/// Whose line it is, by the roll that the list is counted against.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Signer<'l> {
    /// The voter at this position of the roll.
    Voter(usize),
    /// Somebody who is no longer on it, with the key that they had.
    Gone(&'l str),
}

/// What counting needs of a line. The way in which it came plays no part.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Line<'l> {
    pub(crate) signer: Signer<'l>,
    /// When the owner signed, which can be long before the line arrived.
    pub(crate) signed_at: i64,
    /// The order of arrival. It decides between lines of the same instant.
    pub(crate) number: i64,
    /// The position of the chosen option for each question. `None` for a withdrawal.
    pub(crate) answers: Option<&'l [Option<usize>]>,
}

/// What became of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Status {
    Counts,
    /// The voter has a later line.
    Replaced,
    /// It is the voter's last line, and takes the others back.
    Withdrawal,
    /// It would count, but the signer is no longer a voter.
    Lapsed,
}

/// The totals of a list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Totals {
    pub(crate) entitled: Weight,
    pub(crate) answered: Weight,
    /// Those without a line that counts.
    pub(crate) silent: Weight,
    /// How many signers are no longer voters.
    pub(crate) lapsed: u64,
    pub(crate) questions: Vec<QuestionTotals>,
    /// Only a signed vote that is closed has one.
    pub(crate) verdict: Option<MatterVerdict>,
}

/// The totals of one question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct QuestionTotals {
    pub(crate) options: Vec<Weight>,
    /// Those who answered the list, but not this question.
    pub(crate) skipped: Weight,
}

/// The status of each line, in the same order. A voter's last line counts.
pub(crate) fn rank(lines: &[Line<'_>]) -> Vec<Status> {
    let mut last_by_signer = BTreeMap::new();
    for line in lines {
        let order = (line.signed_at, line.number);
        let last = last_by_signer.entry(line.signer).or_insert(order);
        *last = order.max(*last);
    }
    let find_status = |line: &Line<'_>| match (line.answers, line.signer) {
        _ if last_by_signer.get(&line.signer) != Some(&(line.signed_at, line.number)) => Status::Replaced,
        (None, _) => Status::Withdrawal,
        (Some(_), Signer::Gone(_)) => Status::Lapsed,
        (Some(_), Signer::Voter(_)) => Status::Counts,
    };
    lines.iter().map(find_status).collect()
}

/// Adds up the lines that count. `areas` has the area of each voter of the roll.
pub(crate) fn count(questions: &[Question], areas: &[u64], lines: &[Line<'_>]) -> Result<Totals, OutcomeFault> {
    let empty =
        |question: &Question| QuestionTotals { options: vec![Weight::ZERO; question.options.len()], skipped: Weight::ZERO };
    let mut totals = Totals {
        entitled: Weight::ZERO,
        answered: Weight::ZERO,
        silent: Weight::ZERO,
        lapsed: 0,
        questions: questions.iter().map(empty).collect(),
        verdict: None,
    };
    let mut answers_by_voter = BTreeMap::new();
    for (line, status) in lines.iter().zip(rank(lines)) {
        match (status, line.signer, line.answers) {
            (Status::Counts, Signer::Voter(voter), Some(answers)) => answers_by_voter.extend([(voter, answers)]),
            (Status::Lapsed, ..) => totals.lapsed = totals.lapsed.saturating_add(1),
            _ => {}
        }
    }
    for (voter, &area) in areas.iter().enumerate() {
        let add = |sum: &mut Weight| sum.plus(Weight { people: 1, area }).map(|new| *sum = new).ok_or(OutcomeFault::TooLarge);
        add(&mut totals.entitled)?;
        let Some(answers) = answers_by_voter.get(&voter) else {
            add(&mut totals.silent)?;
            continue;
        };
        add(&mut totals.answered)?;
        for (index, QuestionTotals { options, skipped }) in totals.questions.iter_mut().enumerate() {
            let chosen = answers.get(index).copied().flatten();
            add(chosen.and_then(|option| options.get_mut(option)).unwrap_or(skipped))?;
        }
    }
    Ok(totals)
}

/// The verdict of a signed vote, whose one question has the options 同意, 反对 and 弃权.
pub(crate) fn decide(subject: Subject, totals: &Totals) -> Result<MatterVerdict, OutcomeFault> {
    let Some(&[favour, against, abstain]) = totals.questions.first().map(|question| question.options.as_slice()) else {
        return Err(OutcomeFault::OptionsDiffer);
    };
    // An extent can lose all its voters, and nobody is two thirds of nobody.
    if totals.answered == Weight::ZERO {
        return Ok(MatterVerdict::TooFewTookPart);
    }
    // A line without an answer is refused, so there is nothing blank, and both readings of blank ballots agree.
    let turnout = Turnout { total: totals.entitled, valid: totals.answered, blank: Weight::ZERO, invalid: Weight::ZERO };
    let matter =
        Matter::decide(subject.majority(), MatterVotes { turnout, favour, against, abstain }, BlankBallots::Participates)?;
    Ok(matter.readings.by_rule.verdict)
}
