//! Checks that the signed totals are consistent. This works without the responses, so it also
//! applies to the public version.

use super::{Check, EvidenceError};
use crate::evidence::count::{QuestionTotals, Totals, decide};
use crate::evidence::file::END;
use crate::evidence::list::{End, Opening, Purpose, QuestionShape};
use crate::weight::{Weight, exact_sum};

pub(super) fn check_totals(opening: &Opening, end: &End) -> Result<(), EvidenceError> {
    let Some(totals) = &end.totals else { return Ok(()) };

    // After a roll change, one response can count for several voters.
    let fewest_lines = exact_sum([totals.lapsed, totals.answered.people.min(1)]);
    let fits_log = fewest_lines < u128::from(end.size.unsigned_abs());
    Check::OtherTotals.require(fits_log && is_consistent(opening, totals), END)?;

    let verdict = opening.subject.map(|subject| decide(subject, totals)).transpose();
    Check::OtherVerdict.require(verdict.is_ok_and(|verdict| verdict == totals.verdict), END)
}

fn is_consistent(opening: &Opening, totals: &Totals) -> bool {
    let is_never_skipped = totals.questions.iter().all(|question| question.skipped == Weight::ZERO);
    let mut questions = opening.questions.iter().zip(&totals.questions);

    opening.questions.len() == totals.questions.len()
        && totals.answered.plus(totals.silent) == Some(totals.entitled)
        && is_possible_weight(totals.answered)
        // The totals of a petition without a roll are only its initiator's estimate.
        && (opening.purpose == Purpose::Petition || is_possible_weight(totals.silent))
        && (opening.subject.is_none() || is_never_skipped)
        && questions.all(|(shape, sums)| fits_question(*shape, sums, totals.answered))
}

/// Every voter has an area, and all area belongs to a voter.
const fn is_possible_weight(weight: Weight) -> bool {
    (weight.people == 0) == (weight.area == 0)
}

fn fits_question(shape: QuestionShape, sums: &QuestionTotals, answered: Weight) -> bool {
    let choosers = answered.less(sums.skipped);
    let is_part = |part: Weight, whole: Weight| {
        part.within(whole) && is_possible_weight(part) && is_possible_weight(whole.less(part))
    };
    let adds_up =
        |sum: Weight| if shape.allows_several { choosers.within(sum) } else { sum == choosers };

    sums.options.len() == shape.options
        && is_part(sums.skipped, answered)
        && sums.options.iter().all(|option| is_part(*option, choosers))
        && Weight::sum(sums.options.iter().copied()).is_some_and(adds_up)
}
