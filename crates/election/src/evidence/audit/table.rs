//! Checks `table.csv` by regenerating each row from the recount.

use std::collections::HashMap;

use jiff::tz::Offset;

use super::CheckedList;
use super::opening::Labels;
use super::times::{UTC_OFFSETS, to_local_date};
use crate::evidence::count::Answer;
use crate::evidence::list::Purpose;
use crate::evidence::marks::LineMark;
use crate::evidence::question::Question;
use crate::evidence::recount::CountedLine;
use crate::evidence::scope::add_to_title;
use crate::evidence::table::{
    SALT_LABEL, TableRow, name_choices, write_headings, write_line, write_row,
};

/// The flats, the names and the area come before the answers.
const FIRST_ANSWER_COLUMN: usize = 3;

pub(super) fn agrees_with_count(
    csv: &[u8],
    list: &CheckedList,
    counted: &[CountedLine<'_>],
) -> bool {
    let Some(text) = std::str::from_utf8(csv).ok().and_then(|text| text.strip_prefix('\u{feff}'))
    else {
        return false;
    };
    let matches = |labels: Option<&Labels>| {
        UTC_OFFSETS.into_iter().any(|offset| {
            strip_head(text, list, labels)
                .and_then(|rest| strip_rows(rest, list, counted, labels, offset))
                .is_some_and(is_salt_row)
        })
    };

    match &list.wording {
        Some(wording) => {
            matches(Some(&Labels::published(&list.opening, wording)))
                || matches(Some(&Labels::placeholders(&list.opening)))
        }
        None => matches(None),
    }
}

/// Checks and strips the title and headings. Without `labels`, any title and question labels are
/// accepted.
fn strip_head<'t>(text: &'t str, list: &CheckedList, labels: Option<&Labels>) -> Option<&'t str> {
    let title = match labels {
        Some(labels) => {
            format!("{} {}", list.end.estate, add_to_title(&labels.title, &list.opening.scope))
        }
        None => read_cells(text, 0, 1)?.pop()?,
    };
    let rest = text.strip_prefix(write_line(&[title.as_str()]).as_str())?;

    let headings: Vec<String> = match labels {
        Some(labels) => labels.questions.iter().map(Question::label).collect(),
        None => read_cells(rest, FIRST_ANSWER_COLUMN, list.opening.questions.len())?,
    };
    rest.strip_prefix(write_headings(&headings).as_str())
}

/// Checks and strips the voters' rows.
fn strip_rows<'t>(
    mut text: &'t str,
    list: &CheckedList,
    counted: &[CountedLine<'_>],
    labels: Option<&Labels>,
    offset: Offset,
) -> Option<&'t str> {
    // A recorded vote has fixed options, so they are known even without its wording.
    let fixed =
        (list.opening.purpose == Purpose::SignedVote).then(|| Labels::placeholders(&list.opening));
    let mut seen = SeenChoices::default();

    for CountedLine { voter, line, marks } in counted {
        let mut row = TableRow {
            units: voter.units.clone(),
            name: voter.names.join("、"),
            area: voter.area,
            answers: line.answers.iter().cloned().map(Answer::new).collect(),
            at: line.signed_at,
            way: line.way,
            marks: marks.clone(),
        };
        let date = to_local_date(row.at, offset)?;
        let choices = match labels.or(fixed.as_ref()) {
            Some(labels) => name_choices(&labels.questions, &row),
            None => seen.read_choices(text, &line.answers)?,
        };

        let mut expected = write_row(&row, &choices, date);
        // A response does not record whether it came from a remembered browser, so try both.
        if !text.starts_with(expected.as_str()) && line.sender.is_some() {
            row.marks.push(LineMark::Remembered);
            expected = write_row(&row, &choices, date);
        }
        text = text.strip_prefix(expected.as_str())?;
    }
    Some(text)
}

/// The labels seen so far in a table, keyed by question and answer.
#[derive(Default)]
struct SeenChoices(HashMap<(usize, Vec<usize>), String>);

impl SeenChoices {
    /// Reads the next row's answers. The same answer must have the same label in every row.
    fn read_choices(&mut self, text: &str, answers: &[Vec<usize>]) -> Option<Vec<String>> {
        let cells = read_cells(text, FIRST_ANSWER_COLUMN, answers.len())?;
        for (question, (chosen, cell)) in answers.iter().zip(&cells).enumerate() {
            let first = self.0.entry((question, chosen.clone())).or_insert_with(|| cell.clone());
            if *first != *cell || cell.is_empty() != chosen.is_empty() {
                return None;
            }
        }
        Some(cells)
    }
}

fn is_salt_row(text: &str) -> bool {
    let salt = read_cells(text, 1, 1).unwrap_or_default().concat();
    salt.len() == 32
        && salt.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
        && text == write_line(&[SALT_LABEL, salt.as_str()])
}

/// Reads `count` cells of the first row, starting at the column `first`.
fn read_cells(mut text: &str, first: usize, count: usize) -> Option<Vec<String>> {
    let mut cells = Vec::new();
    for _ in 0..first.saturating_add(count) {
        // A doubled quote splits a cell into adjacent quoted pieces.
        let mut cell = String::new();
        loop {
            let (piece, rest) = text.strip_prefix('"')?.split_once('"')?;
            cell.push_str(piece);
            text = rest;
            if !text.starts_with('"') {
                break;
            }
            cell.push('"');
        }

        cells.push(cell);
        text = text.strip_prefix(',').unwrap_or(text);
    }
    Some(cells.into_iter().skip(first).collect())
}
