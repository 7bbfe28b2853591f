//! Checks a list against its signed tally: opening, lines, electorate, table, totals and verdict.

use std::collections::BTreeSet;
use std::io::{Read, Seek};

use yepiao_crypto::hash::Digest;

use super::files::Files;
use super::opening::is_possible_opening;
use super::{
    Check, CheckedBoard, CheckedList, EvidenceError, electorate, lines, posted, table, times,
    totals,
};
use crate::evidence::count::Totals;
use crate::evidence::file::{END, Form, HASHES, LEAVES, LINES, OPENING, TABLE, VOTERS, WORDING};
use crate::evidence::list::{
    End, EndState, LineHashes, LineLeaf, MISSING_LINE, Opening, Purpose, Voters, build_tree,
};
use crate::evidence::recount::recount;
use crate::evidence::{digest_note, parse_json, parse_number};

pub(super) fn check_list<R: Read + Seek>(
    files: &Files<'_, R>,
    board: Option<&CheckedBoard>,
) -> Result<CheckedList, EvidenceError> {
    let mut list = read_list(files)?;
    let voters = files.has(VOTERS).then(|| check_voters(files, &list.end)).transpose()?;

    Check::ImpossibleOpening
        .require(is_possible_opening(&list.opening, list.wording.as_ref()), OPENING)?;
    Check::ImpossibleEnd.require(times::is_possible_end(&list.opening, &list.end), END)?;
    check_parts(files, &list)?;
    lines::check_contents(&list)?;
    Check::FalseRestore.require(times::are_restores_possible(&list, board), END)?;
    totals::check_totals(&list.opening, &list.end)?;

    if let Some(voters) = &voters {
        check_count(&mut list, voters, &files.read(TABLE)?)?;
    }
    if let Some(board) = board {
        list.disclosure = posted::check_result(board, &list)?;
    }
    if let Some(voters) = &voters {
        Check::ImpossibleElectorate
            .require(electorate::agrees_with_lines(voters, &list), VOTERS)?;
    }
    Ok(list)
}

/// The list itself determines whether its result must be on the board. Otherwise, omitting the
/// board would bypass every check against it.
fn check_parts<R: Read + Seek>(
    files: &Files<'_, R>,
    list: &CheckedList,
) -> Result<(), EvidenceError> {
    let purpose = list.opening.purpose;
    let is_posted = match list.end.state {
        EndState::Closed => purpose != Purpose::Petition,
        EndState::Cancelled => purpose == Purpose::SignedVote && !list.hashes.is_empty(),
    };

    let check = if is_posted { Check::FileMissing } else { Check::FileUnknown };
    check.require(files.has(LEAVES) == is_posted, LEAVES)?;
    Check::FileMissing.require(purpose != Purpose::Petition || files.has(LINES), LINES)
}

/// Reads the parts of a list, and checks that they are the ones that were signed.
fn read_list<R: Read + Seek>(files: &Files<'_, R>) -> Result<CheckedList, EvidenceError> {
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
    Ok(CheckedList {
        opening,
        wording,
        end,
        digest: digest_note(&note),
        hashes,
        lines,
        statuses: None,
        conduct: None,
        has_roll: true,
        disclosure: None,
    })
}

/// Checks that the responses are numbered consecutively from 1 to `size` − 1.
fn check_numbers(lines: &[(i64, Digest)], size: i64, file: &str) -> Result<(), EvidenceError> {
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
) -> Result<LineHashes, EvidenceError> {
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
) -> Result<Vec<LineLeaf>, EvidenceError> {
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

fn check_voters<R: Read + Seek>(files: &Files<'_, R>, end: &End) -> Result<Voters, EvidenceError> {
    Check::OtherElectorate.require(files.digest(VOTERS) == end.voters, VOTERS)?;
    let voters = files.read_json(VOTERS)?;
    Check::OtherTable.require(files.digest(TABLE) == end.table, TABLE)?;
    Ok(voters)
}

/// Recounts the responses, checks the totals and the table, and adds the findings to `list`.
fn check_count(list: &mut CheckedList, voters: &Voters, csv: &[u8]) -> Result<(), EvidenceError> {
    Check::ImpossibleElectorate.require(electorate::is_possible(voters, &list.opening), VOTERS)?;

    let signed = list.end.totals.clone().map(|totals| Totals { verdict: None, ..totals });
    let count = recount(&list.opening, voters, &list.lines)
        .filter(|count| Some(&count.totals) == signed.as_ref())
        .ok_or_else(|| Check::OtherTotals.in_file(END))?;
    Check::TableContradicts.require(table::agrees_with_count(csv, list, &count.counted), TABLE)?;

    list.statuses = Some(count.statuses);
    list.has_roll = voters.has_roll;
    list.conduct = Some(count.conduct);
    Ok(())
}
