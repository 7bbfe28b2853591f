//! Matches the totals to their questions and answers.

use yepiao_election::audit::{Report, Totals};
use yepiao_election::parameters::Question;

/// A question and its totals.
pub(super) struct Counted<'r> {
    pub(super) question: &'r Question,
    /// The number of blank votes, if the question allows them.
    pub(super) blank: Option<u64>,
    /// Each answer and its total, in ballot order.
    pub(super) answers: Vec<(&'r str, u64)>,
}

/// Groups the totals by question. Returns `None` if there are no totals or their shape does not
/// match the questions.
pub(super) fn counted(report: &Report) -> Option<Vec<Counted<'_>>> {
    let (parameters, _) = report.election.as_ref()?;
    let (Totals::Published(rows) | Totals::Opened(rows)) = report.totals.as_ref()?;
    if rows.len() != parameters.questions.len() {
        return None;
    }
    let questions = parameters.questions.iter().zip(rows);
    questions.map(|(question, row)| count_question(question, row)).collect()
}

fn count_question<'r>(question: &'r Question, row: &[u64]) -> Option<Counted<'r>> {
    if row.len() != question.ciphertexts() {
        return None;
    }
    let (blank, numbers) = match row.split_first() {
        Some((blank, numbers)) if question.allows_blank() => (Some(*blank), numbers),
        _ => (None, row),
    };
    let answers =
        question.answers.iter().map(String::as_str).zip(numbers.iter().copied()).collect();
    Some(Counted { question, blank, answers })
}
