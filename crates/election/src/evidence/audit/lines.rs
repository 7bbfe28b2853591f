//! Checks that the service could have accepted each response.

use std::collections::HashSet;

use super::opening::Scope;
use super::times::is_line_in_time;
use super::{Check, CheckedList, EvidenceError};
use crate::evidence::count::Way;
use crate::evidence::file::LINES;
use crate::evidence::list::{LineLeaf, Opening, Purpose, QuestionShape};
use crate::evidence::recount::find_line;

pub(super) fn check_contents(list: &CheckedList) -> Result<(), EvidenceError> {
    let CheckedList { opening, end, lines, .. } = list;
    let scope = Scope::new(opening);
    let mut salts = HashSet::new();

    for line in lines {
        let is_possible = salts.insert(&line.salt)
            && line.area > 0
            && !line.units.is_empty()
            && line.units.iter().all(|unit| scope.covers(unit))
            && is_line_in_time(line, opening, end)
            && has_possible_response(line, opening)
            && has_possible_source(line, list)
            && has_possible_proof(line)
            && has_possible_correction(line, lines);
        if !is_possible {
            return Err(Check::ImpossibleLine.at_number(LINES, line.number));
        }
    }
    Ok(())
}

fn has_possible_response(line: &LineLeaf, opening: &Opening) -> bool {
    let has_comment = line.comment.is_some();
    if line.is_withdrawal {
        return opening.purpose != Purpose::Comments && line.answers.is_empty() && !has_comment;
    }

    let has_choice = line.answers.iter().any(|chosen| !chosen.is_empty());
    let fits_purpose = match opening.purpose {
        Purpose::SignedVote => has_choice,
        Purpose::Opinion => has_choice || has_comment,
        Purpose::Comments => has_comment,
        Purpose::Petition => !has_comment,
    };
    fits_purpose
        && line.answers.len() == opening.questions.len()
        && line
            .answers
            .iter()
            .zip(&opening.questions)
            .all(|(chosen, shape)| is_possible_answer(chosen, *shape))
}

fn is_possible_answer(chosen: &[usize], shape: QuestionShape) -> bool {
    (shape.allows_several || chosen.len() <= 1)
        && chosen.is_sorted_by(|earlier, later| earlier < later)
        && chosen.iter().all(|option| *option < shape.options)
}

fn has_possible_source(line: &LineLeaf, list: &CheckedList) -> bool {
    if list.opening.purpose == Purpose::Petition {
        return line.entered_by.is_none() && line.sender.is_none() && line.way != Way::Mandate;
    }

    let is_by_phone = line.way == Way::Phone;
    let has_possible_sender = match &line.sender {
        Some(sender) => is_by_phone && line.holders.contains(&sender.holder),
        // Releases from before signed evidence did not store the sender.
        None => !is_by_phone || line.number <= list.end.joined,
    };
    has_possible_sender && line.entered_by.is_none() == is_by_phone && line.petition.is_none()
}

const fn is_from_paper(line: &LineLeaf) -> bool {
    matches!(line.way, Way::Paper | Way::Mandate)
}

fn has_possible_proof(line: &LineLeaf) -> bool {
    line.signature.is_some() == (line.way == Way::Door)
        && line.agent.is_some() == (line.way == Way::Mandate)
        && (line.scan.is_none() || is_from_paper(line))
}

fn has_possible_correction(line: &LineLeaf, lines: &[LineLeaf]) -> bool {
    let Some(number) = line.corrects else { return true };
    let Some(mistyped) = find_line(lines, number) else { return false };

    let units: HashSet<_> = line.units.iter().collect();
    let is_same_voter =
        mistyped.voter == line.voter || mistyped.units.iter().any(|unit| units.contains(unit));
    number < line.number && line.entered_by.is_some() && is_from_paper(mistyped) && is_same_voter
}
