//! Recounts the responses in a full evidence file.

use std::collections::{BTreeMap, HashSet};
use std::slice;

use super::count::{Answer, Line, Signer, Source, Status, Totals, add_up, decide, rank};
use super::list::{LineLeaf, Opening, Purpose, Voter, Voters};
use super::marks::{LineCounts, LineMark, mark, prefer_own_lines};
use super::signers::{People, VoterIndex};
use crate::outcome::MatterVerdict;

/// Statistics on how the responses were collected and how that affected the result.
#[derive(Debug, Clone, Copy)]
pub struct Conduct {
    pub lines: LineCounts,
    /// The verdict after applying [`prefer_own_lines`], if it differs.
    pub verdict_by_own_lines: Option<MatterVerdict>,
    /// The number of counted voters whose flats, names or area differ from those in their response.
    pub changed_voters: usize,
}

/// A voter and their counted response.
pub(super) struct CountedLine<'l> {
    pub(super) voter: &'l Voter,
    pub(super) line: &'l LineLeaf,
    pub(super) marks: Vec<LineMark>,
}

pub(super) struct Recount<'l> {
    /// The totals, without a verdict.
    pub(super) totals: Totals,
    /// The status of each line, by its number.
    pub(super) statuses: BTreeMap<i64, Status>,
    /// The counted responses, in electorate order.
    pub(super) counted: Vec<CountedLine<'l>>,
    pub(super) conduct: Conduct,
}

/// Recounts responses, which must be numbered from 1. Returns `None` if the areas overflow.
pub(super) fn recount<'l>(
    opening: &Opening,
    electorate: &'l Voters,
    leaves: &'l [LineLeaf],
) -> Option<Recount<'l>> {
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

    let totals = add_up_lines(opening, electorate, &lines)?;
    let own_totals = add_up_lines(opening, electorate, &prefer_own_lines(&lines))?;
    let find_verdict = |totals: &Totals| decide(opening.subject?, totals).ok();

    let counted = list_counted(opening.purpose, voters, leaves, &lines)?;
    let conduct = Conduct {
        lines: LineCounts::for_purpose(opening.purpose, &lines),
        verdict_by_own_lines: find_verdict(&own_totals)
            .filter(|other| Some(*other) != find_verdict(&totals)),
        changed_voters: counted.iter().filter(|row| !row.voter.matches_line(row.line)).count(),
    };
    Some(Recount { totals, statuses: list_statuses(opening.purpose, &lines), counted, conduct })
}

/// Finds a response by its number, starting at 1.
pub(super) fn find_line(leaves: &[LineLeaf], number: i64) -> Option<&LineLeaf> {
    leaves.get(usize::try_from(number).ok()?.checked_sub(1)?)
}

fn list_counted<'l>(
    purpose: Purpose,
    voters: &'l [Voter],
    leaves: &'l [LineLeaf],
    lines: &[Line<'_>],
) -> Option<Vec<CountedLine<'l>>> {
    let mut by_voter = BTreeMap::new();
    for ((line, status), mut marks) in lines.iter().zip(rank(lines)).zip(mark(lines)) {
        let (Status::Counts, Signer::Voter(position)) = (status, line.signer) else { continue };
        let leaf = find_line(leaves, line.number)?;

        // Comments never replace each other.
        if purpose == Purpose::Comments {
            marks.retain(|mark| matches!(mark, LineMark::ChangedNumber | LineMark::EnteredLate));
        }
        if let Some(petition) = &leaf.petition {
            marks.extend(petition.is_from_changed_number.then_some(LineMark::ChangedNumber));
            marks.extend(petition.is_entered_again.then_some(LineMark::EnteredAgain));
        }

        by_voter.insert(position, CountedLine { voter: voters.get(position)?, line: leaf, marks });
    }
    Some(by_voter.into_values().collect())
}

fn add_up_lines(opening: &Opening, electorate: &Voters, lines: &[Line<'_>]) -> Option<Totals> {
    let areas: Vec<u64> = electorate.voters.iter().map(|voter| voter.area).collect();
    let mut totals =
        add_up(opening.questions.iter().map(|question| question.options), &areas, lines).ok()?;
    totals.entitled = totals.entitled.plus(electorate.others)?;
    totals.silent = totals.silent.plus(electorate.others)?;
    Some(totals)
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

/// Whether the voter at this position includes the response's sender. If the sender is unknown, any
/// of the response's right holders matches.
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
            // Comments never replace each other.
            (Purpose::Comments, Signer::Voter(_)) => Status::Counts,
            (Purpose::Comments, Signer::Gone(_)) => Status::Lapsed,
            _ => status,
        };
        // A response shared by two voters counts as replaced only if it was replaced for both.
        let known = statuses.entry(line.number).or_insert(status);
        if *known == Status::Replaced {
            *known = status;
        }
    }
    statuses
}
