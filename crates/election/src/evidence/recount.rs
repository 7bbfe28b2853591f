//! Counts the lines of a full form again.

use std::collections::{BTreeMap, HashSet};
use std::slice;

use super::count::{Answer, Line, Signer, Source, Status, Totals, add_up, rank};
use super::list::{LineLeaf, Opening, Purpose, Voters};
use super::signers::{People, VoterIndex};

/// The totals without a verdict, and the status of each line by its number. `None` if the areas are
/// too large to add.
pub(super) fn recount(
    opening: &Opening,
    electorate: &Voters,
    leaves: &[LineLeaf],
) -> Option<(Totals, BTreeMap<i64, Status>)> {
    let voters = &electorate.voters;
    let index = VoterIndex::new(
        electorate.has_roll,
        voters.iter().map(|voter| (voter.key.as_str(), voter.units.as_slice())),
    );
    let mistyped_numbers: HashSet<i64> = leaves.iter().filter_map(|leaf| leaf.corrects).collect();
    let answers: Vec<Vec<Answer>> =
        leaves.iter().map(|leaf| leaf.answers.iter().cloned().map(Answer::new).collect()).collect();
    let mut lines = Vec::new();
    for (leaf, answers) in leaves.iter().zip(&answers) {
        let line = Line {
            signer: Signer::Gone(&leaf.voter),
            signed_at: if mistyped_numbers.contains(&leaf.number) {
                i64::MIN
            } else {
                leaf.signed_at
            },
            number: leaf.number,
            answers: (!leaf.is_withdrawal).then_some(answers.as_slice()),
            source: find_source(opening, leaf),
        };
        let positions = index.find_signers(&leaf.voter, &leaf.units, |position| {
            has_signer(electorate, position, leaf)
        });
        if positions.is_empty() {
            lines.push(line);
        }
        lines.extend(
            positions.into_iter().map(|position| Line { signer: Signer::Voter(position), ..line }),
        );
    }
    let areas: Vec<u64> = voters.iter().map(|voter| voter.area).collect();
    let mut totals =
        add_up(opening.questions.iter().map(|question| question.options), &areas, &lines).ok()?;
    totals.entitled = totals.entitled.plus(electorate.others)?;
    totals.silent = totals.silent.plus(electorate.others)?;
    Some((totals, list_statuses(opening.purpose, &lines)))
}

fn find_source<'l>(opening: &Opening, leaf: &'l LineLeaf) -> Source<'l> {
    if leaf.entered_by.is_some() {
        return Source::Entered { way: leaf.way, is_late: opening.closes_at <= leaf.recorded_at };
    }
    let sender = leaf.sender.as_ref();
    Source::Direct {
        phone: sender.map(|sender| sender.phone.as_str()),
        is_number_changed: sender.is_some_and(|sender| sender.is_number_changed),
    }
}

/// Whether the voter at this position is among those who may have signed: the sender if that is
/// known, or all right holders.
fn has_signer(electorate: &Voters, position: usize, leaf: &LineLeaf) -> bool {
    let signers = match &leaf.sender {
        Some(sender) => People {
            holders: slice::from_ref(&sender.holder),
            names: slice::from_ref(&sender.name),
        },
        None => People { holders: &leaf.holders, names: &leaf.names },
    };
    let spell = |name: &str| electorate.spellings.get(name).map_or(name, String::as_str).to_owned();
    let voter = electorate.voters.get(position);
    voter.is_some_and(|voter| {
        People { holders: &voter.holders, names: &voter.names }.includes_any(signers, spell)
    })
}

fn list_statuses(purpose: Purpose, lines: &[Line<'_>]) -> BTreeMap<i64, Status> {
    let mut statuses = BTreeMap::new();
    for (line, status) in lines.iter().zip(rank(lines)) {
        let status = match (purpose, line.signer) {
            // A comment replaces nothing.
            (Purpose::Comments, Signer::Voter(_)) => Status::Counts,
            (Purpose::Comments, Signer::Gone(_)) => Status::Lapsed,
            _ => status,
        };
        // A line of two voters is replaced only if it is for both.
        let known = statuses.entry(line.number).or_insert(status);
        if *known == Status::Replaced {
            *known = status;
        }
    }
    statuses
}
