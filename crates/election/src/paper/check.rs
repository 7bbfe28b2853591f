//! Checks a sheet by itself and against the log and the roll.

use yepiao_crypto::hash::Digest;

use super::sheet::{QuestionTotals, Serials, Sheet};
use crate::area_bounds::AreaBounds;
use crate::channels::line::is_plain_name;
use crate::log::replay::History;
use crate::parameters::{Election, Question};
use crate::weight::{Weight, checked_sum, exact_sum};

/// A fault of a sheet. Questions and answers are counted from 0.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PaperFault {
    /// The log has no sheet.
    #[error("the log has no paper tally sheet")]
    NotLogged,
    /// The log has the digest of another sheet.
    #[error("the tally sheet does not match the digest in the log")]
    OtherSheet,
    /// The sheet belongs to another election.
    #[error("phi: belongs to another election")]
    OtherElection,
    /// The number printed does not equal issued + unused.
    #[error("serials: printed does not equal issued + unused")]
    Printed,
    /// The number issued does not equal returned + outstanding.
    #[error("serials: issued does not equal returned + outstanding")]
    Issued,
    /// The number returned does not equal valid + void + duplicate.
    #[error("serials: returned does not equal valid + void + duplicate")]
    Returned,
    /// The number of valid ballots differs from the number of paper voters in the log.
    #[error("serials: {valid} valid paper ballots, but the log has {logged} paper voters")]
    Voters {
        /// The number on the tally sheet.
        valid: u64,
        /// The number in the log.
        logged: u64,
    },
    /// Paper ballots were returned, but no tellers are named.
    #[error("counting: paper ballots were returned, but no tellers are named")]
    NoTellers,
    /// A teller's name is empty, too long or has control characters, or both are the same.
    #[error("counting: expected the names of two tellers")]
    Tellers,
    /// A teller entered totals before the voting was closed.
    #[error("counting.tellers[{teller}]: entered before voting closed")]
    Early {
        /// The teller's index, 0 or 1.
        teller: usize,
    },
    /// The totals do not match the election's questions and answers.
    #[error("questions: expected one total for each answer of the election")]
    Shape,
    /// A question's valid, blank and invalid ballots do not add up to the paper voters.
    #[error(
        "questions[{question}]: valid + blank + invalid does not equal the total for paper voters"
    )]
    NotAll {
        /// Index of the question.
        question: usize,
    },
    /// No subset of the paper voters could have produced this total.
    #[error(
        "questions[{question}].{field}: no subset of the paper voters adds up to this headcount \
         and area"
    )]
    Impossible {
        /// Index of the question.
        question: usize,
        /// `valid`, `blank`, `invalid` or `options[n]`.
        field: String,
    },
    /// An answer has more votes than there are valid ballots.
    #[error("questions[{question}].options[{answer}]: exceeds the valid paper ballots")]
    MoreThanValid {
        /// Index of the question.
        question: usize,
        /// Index of the answer.
        answer: usize,
    },
    /// The total number of choices is too low or too high for the number of valid ballots.
    #[error(
        "questions[{question}].options: must add up to {min} to {max} for each valid paper ballot"
    )]
    Choices {
        /// Index of the question.
        question: usize,
        /// The minimum number of choices per ballot.
        min: u32,
        /// The maximum number of choices per ballot.
        max: u32,
    },
}

/// Returns every fault of a sheet. `bytes` is the file `paper.json` that it was read from; `areas`
/// are those of the voters on paper in any order, in 0.01 m²
/// ([`crate::channels::turnout::paper_voters`]).
pub fn faults(
    sheet: &Sheet,
    bytes: &[u8],
    election: &Election,
    history: &History,
    areas: &[u64],
) -> Vec<PaperFault> {
    let mut faults = Vec::new();
    match history.sheet {
        None => faults.push(PaperFault::NotLogged),
        Some(logged) if logged.sha256 != Digest::of(bytes) => faults.push(PaperFault::OtherSheet),
        Some(_) => {}
    }

    faults.extend(content_faults(sheet, election, history.closed, areas));
    faults
}

/// Like [`faults`], but does not expect the sheet in the log, which ends before any recount.
/// `closed` is the time of the log's `close` entry.
pub fn content_faults(
    sheet: &Sheet,
    election: &Election,
    closed: Option<u64>,
    areas: &[u64],
) -> Vec<PaperFault> {
    let mut faults = Vec::new();
    if sheet.phi != election.phi() {
        faults.push(PaperFault::OtherElection);
    }

    faults.extend(serials(&sheet.serials, areas.len()));
    faults.extend(counting(sheet, closed));
    faults.extend(counted(&sheet.questions, &election.parameters().questions, areas));
    faults
}

/// Returns a fault for each total that paper voters with these areas could not have produced.
pub fn counted(
    counted: &[QuestionTotals],
    questions: &[Question],
    areas: &[u64],
) -> Vec<PaperFault> {
    let shape = counted.iter().map(|counted| counted.options.len());
    if !shape.eq(questions.iter().map(|question| question.answers.len())) {
        return vec![PaperFault::Shape];
    }

    let voters = AreaBounds::new(areas);
    let each = counted.iter().zip(questions).enumerate();
    each.flat_map(|(at, (counted, question))| totals(at, counted, question, &voters)).collect()
}

/// Checks that every printed ballot is accounted for.
fn serials(serials: &Serials, voters: usize) -> Vec<PaperFault> {
    let Serials { printed, issued, unused, returned, outstanding, valid, void, duplicate } =
        *serials;
    let adds_up = |whole: u64, parts: &[u64]| checked_sum(parts.iter().copied()) == Ok(whole);
    let logged = u64::try_from(voters).unwrap_or(u64::MAX);

    let checks = [
        (adds_up(printed, &[issued, unused]), PaperFault::Printed),
        (adds_up(issued, &[returned, outstanding]), PaperFault::Issued),
        (adds_up(returned, &[valid, void, duplicate]), PaperFault::Returned),
        (valid == logged, PaperFault::Voters { valid, logged }),
    ];
    checks.into_iter().filter(|(good, _)| !good).map(|(_, fault)| fault).collect()
}

/// Checks that two different tellers counted the ballots after voting closed.
fn counting(sheet: &Sheet, closed: Option<u64>) -> Vec<PaperFault> {
    let Some(counting) = &sheet.counting else {
        return if sheet.serials.returned > 0 { vec![PaperFault::NoTellers] } else { Vec::new() };
    };

    let [first, second] = &counting.tellers;
    let mut faults = Vec::new();
    if first.name == second.name || !is_plain_name(&first.name) || !is_plain_name(&second.name) {
        faults.push(PaperFault::Tellers);
    }

    let early = |(_, entered): &(usize, u64)| closed.is_some_and(|closed| *entered < closed);
    let entered = counting.tellers.iter().map(|teller| teller.entered).enumerate();
    faults.extend(entered.filter(early).map(|(teller, _)| PaperFault::Early { teller }));
    faults
}

/// Checks that the paper voters could have produced a question's totals.
fn totals(
    question: usize,
    counted: &QuestionTotals,
    asked: &Question,
    voters: &AreaBounds,
) -> Vec<PaperFault> {
    let QuestionTotals { options, valid, blank, invalid } = counted;
    let mut faults = Vec::new();
    if voters.all.is_none() || Weight::sum([*valid, *blank, *invalid]) != voters.all {
        faults.push(PaperFault::NotAll { question });
    }

    let named = [("valid", valid), ("blank", blank), ("invalid", invalid)]
        .map(|(name, weight)| (name.to_owned(), weight));
    let answers =
        options.iter().enumerate().map(|(answer, weight)| (format!("options[{answer}]"), weight));
    let impossible =
        named.into_iter().chain(answers).filter(|(_, weight)| !voters.allows(**weight));
    faults.extend(impossible.map(|(field, _)| PaperFault::Impossible { question, field }));

    let more = options.iter().enumerate().filter(|(_, weight)| !weight.within(*valid));
    faults.extend(more.map(|(answer, _)| PaperFault::MoreThanValid { question, answer }));

    // Every valid ballot has between `min` and `max` answers, so these bounds apply to both people
    // and area.
    let min = asked.min;
    let max = asked.max;
    let sum = |of: fn(&Weight) -> u64| exact_sum(options.iter().map(of));
    let within = |sum: u128, valid: u64| {
        let times = |count: u32| u128::from(valid).saturating_mul(u128::from(count));
        (times(min)..=times(max)).contains(&sum)
    };
    if !within(sum(|weight| weight.people), valid.people)
        || !within(sum(|weight| weight.area), valid.area)
    {
        faults.push(PaperFault::Choices { question, min, max });
    }
    faults
}
