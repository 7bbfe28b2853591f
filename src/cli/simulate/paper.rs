//! Adds up invented paper ballots, as tellers would. The demo's tellers use this too.

use yepiao_election::ballot::make::Selection;
use yepiao_election::paper::{QuestionTotals, Sheet};
use yepiao_election::parameters::Election;
use yepiao_election::weight::Weight;

pub(in crate::cli) struct PaperBallot {
    pub(in crate::cli) choices: Vec<Selection>,
    /// The voter's area in 0.01 m².
    pub(in crate::cli) area: u64,
}

/// Returns the totals of each question, or `None` if they overflow.
pub(in crate::cli) fn add_up(
    election: &Election,
    ballots: impl IntoIterator<Item = PaperBallot>,
) -> Option<Vec<QuestionTotals>> {
    let answers = election.parameters().questions.iter().map(|question| question.answers.len());
    let mut totals = Sheet::empty(election.phi(), answers).questions;

    for PaperBallot { choices, area } in ballots {
        for (counted, choice) in totals.iter_mut().zip(&choices) {
            add_selection(counted, choice, Weight { people: 1, area })?;
        }
    }
    Some(totals)
}

fn add_selection(
    counted: &mut QuestionTotals,
    selection: &Selection,
    weight: Weight,
) -> Option<()> {
    let add = |sum: &mut Weight| sum.plus(weight).map(|more| *sum = more);
    match selection {
        Selection::Blank => add(&mut counted.blank),
        Selection::Answers(marks) => {
            let marked = counted.options.iter_mut().zip(marks).filter(|(_, mark)| **mark);
            marked.map(|(option, _)| add(option)).collect::<Option<()>>()?;
            add(&mut counted.valid)
        }
    }
}
