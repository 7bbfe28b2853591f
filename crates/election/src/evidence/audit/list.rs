//! Checks a list against its signed end: opening, lines, electorate, table, totals and verdict.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::files::Files;
use super::{Check, CheckedList, EvidenceFault};
use crate::evidence::count::{QuestionTotals, Status, Totals, decide};
use crate::evidence::file::{END, Form, HASHES, LINES, OPENING, TABLE, VOTERS, WORDING};
use crate::evidence::list::{
    End, LineHashes, LineLeaf, MISSING_LINE, Opening, QuestionShape, Voters, build_tree,
};
use crate::evidence::recount::recount;
use crate::evidence::{digest_note, parse_json, parse_number};
use crate::weight::Weight;

pub(super) fn check_list<R: Read + Seek>(
    files: &Files<'_, R>,
) -> Result<CheckedList, EvidenceFault> {
    let note = files.read_note(END)?;
    let end = End::parse(note.text()).ok_or_else(|| Check::Malformed.in_file(END))?;
    let opening: Opening = files.read_json(OPENING)?;
    let is_full = files.manifest.form == Form::Full;
    let is_recounted = is_full && end.totals.is_some();
    for name in [VOTERS, TABLE] {
        let check = if is_recounted { Check::FileMissing } else { Check::FileUnknown };
        check.require(files.has(name) == is_recounted, name)?;
    }
    Check::OtherEnd.require(end.list == opening.list, END)?;
    Check::TextChanged.require(opening.hash().ok() == Some(end.opening), OPENING)?;
    Check::TextChanged
        .require(files.digest(WORDING).is_none_or(|digest| digest == opening.text), WORDING)?;
    let wording = files.has(WORDING).then(|| files.read_json(WORDING)).transpose()?;
    let hashes = check_hashes(files, &end)?;
    let lines = if is_full { check_lines(files, &end, &hashes)? } else { Vec::new() };
    let mut statuses = None;
    if let Some(totals) = &end.totals {
        let voters = is_full.then(|| check_voters(files, &end)).transpose()?;
        Check::OtherTotals.require(is_consistent(&opening, totals), END)?;
        statuses =
            voters.map(|voters| check_count(&opening, &voters, &lines, totals)).transpose()?;
        let verdict = opening.subject.map(|subject| decide(subject, totals)).transpose();
        Check::OtherVerdict.require(verdict.is_ok_and(|verdict| verdict == totals.verdict), END)?;
    }
    Ok(CheckedList { opening, wording, end, digest: digest_note(&note), hashes, lines, statuses })
}

/// Checks that the lines have the numbers from 1 to `size` − 1, in this order.
fn check_numbers(lines: &[(i64, Digest)], size: i64, file: &str) -> Result<(), EvidenceFault> {
    let mut seen = BTreeSet::new();
    if let Some((number, _)) =
        lines.iter().find(|(number, _)| !(1..size).contains(number) || !seen.insert(*number))
    {
        return Err(Check::LineAdded.at_number(file, *number));
    }
    let present: BTreeSet<i64> =
        lines.iter().filter(|(_, hash)| *hash != MISSING_LINE).map(|(number, _)| *number).collect();
    if let Some(number) = (1..size).find(|number| !present.contains(number)) {
        return Err(Check::LineDropped.at_number(file, number));
    }
    match lines.iter().zip(1..).find(|((number, _), place)| number != place) {
        Some(((number, _), _)) => Err(Check::LineReordered.at_number(file, *number)),
        None => Ok(()),
    }
}

fn parse_hash_line(line: &[u8]) -> Option<(i64, Digest)> {
    let (number, hash) = std::str::from_utf8(line).ok()?.split_once(' ')?;
    Some((parse_number(number)?, hash.parse().ok()?))
}

fn check_hashes<R: Read + Seek>(
    files: &Files<'_, R>,
    end: &End,
) -> Result<LineHashes, EvidenceFault> {
    let listed = files.read_lines(HASHES, parse_hash_line)?;
    check_numbers(&listed, end.size, HASHES)?;
    let hashes: LineHashes = listed.into_iter().collect();
    Check::LineChanged.require(build_tree(end.opening, &hashes) == (end.size, end.root), HASHES)?;
    Ok(hashes)
}

fn check_lines<R: Read + Seek>(
    files: &Files<'_, R>,
    end: &End,
    hashes: &LineHashes,
) -> Result<Vec<LineLeaf>, EvidenceFault> {
    let parse = |bytes: &[u8]| {
        parse_json::<LineLeaf>(bytes)
            .and_then(|line| Some(((line.number, line.hash().ok()?), line)))
    };
    let (found, lines): (Vec<(i64, Digest)>, Vec<LineLeaf>) =
        files.read_lines(LINES, parse)?.into_iter().unzip();
    check_numbers(&found, end.size, LINES)?;
    match found.iter().find(|(number, hash)| hashes.get(number) != Some(hash)) {
        Some((number, _)) => Err(Check::LineChanged.at_number(LINES, *number)),
        None => Ok(lines),
    }
}

fn check_voters<R: Read + Seek>(files: &Files<'_, R>, end: &End) -> Result<Voters, EvidenceFault> {
    Check::OtherElectorate.require(files.digest(VOTERS) == end.voters, VOTERS)?;
    let voters = files.read_json(VOTERS)?;
    Check::OtherTable.require(files.digest(TABLE) == end.table, TABLE)?;
    Ok(voters)
}

/// Whether some lines could have these totals. The public form can show no more.
fn is_consistent(opening: &Opening, totals: &Totals) -> bool {
    let fits = |(shape, QuestionTotals { options, skipped }): (&QuestionShape, &QuestionTotals)| {
        let mut weights = options.iter().copied().chain([*skipped]);
        options.len() == shape.options
            && if shape.allows_several {
                weights.all(|weight| weight.within(totals.answered))
            } else {
                Weight::sum(weights) == Some(totals.answered)
            }
    };
    let is_vote = opening.questions == [QuestionShape { options: 3, allows_several: false }]
        && totals.questions.iter().all(|question| question.skipped == Weight::ZERO);
    opening.questions.len() == totals.questions.len()
        && totals.answered.plus(totals.silent) == Some(totals.entitled)
        && opening.questions.iter().zip(&totals.questions).all(fits)
        && (opening.subject.is_none() || is_vote)
}

fn check_count(
    opening: &Opening,
    voters: &Voters,
    lines: &[LineLeaf],
    signed: &Totals,
) -> Result<BTreeMap<i64, Status>, EvidenceFault> {
    match recount(opening, voters, lines) {
        Some((totals, statuses)) if totals == (Totals { verdict: None, ..signed.clone() }) => {
            Ok(statuses)
        }
        _ => Err(Check::OtherTotals.in_file(END)),
    }
}
