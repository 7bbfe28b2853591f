//! Parses the rows of all tables, applying section titles and reviewers' decisions.

use std::collections::BTreeSet;

use jiff::civil::Date;

use super::cells::Cells;
use super::code::{RowCode, RowPosition};
use super::copies::Copies;
use super::decision::DecisionsByRow;
use super::draft::{Draft, RowAbove, draft};
use super::estate::{Estate, HIDDEN_NUMBER};
use super::field::Field;
use super::habits::Conventions;
use super::layout::{Layout, Mark};
use super::lines::{LineKind, classify};
use super::notes::Note;
use super::sheet::{Book, Cell, Line};
use super::value::{identity, owner};
use super::{omissions, without_ids};

/// The maximum number of example rows. Any more suggest that the marker was copied into real rows.
const MAX_EXAMPLE_ROWS: usize = 4;

/// The fields that describe the owner rather than the flat.
const OWNERS_FIELDS: [Field; 7] = [
    Field::IdKind,
    Field::IdNumber,
    Field::Phone,
    Field::Share,
    Field::Certificate,
    Field::Representative,
    Field::Guardian,
];

/// A file's individually parsed rows.
#[derive(Default)]
pub(super) struct Reading {
    pub(super) drafts: Vec<Draft>,
    /// Non-empty lines that are not part of the roll.
    pub(super) skipped: Vec<RowPosition>,
    pub(super) left_out: Vec<RowPosition>,
    pub(super) notes: BTreeSet<Note>,
    /// The lines that were read as rows or examples.
    recognised: BTreeSet<RowPosition>,
    /// Whether rows are accepted without an ID number, because the whole file has none.
    accepts_missing_ids: bool,
    /// Whether a row is accepted if its own ID number is blank.
    accepts_blank_ids: bool,
}

impl Reading {
    pub(super) fn of(
        book: &Book,
        layouts: &[Layout],
        decided: &DecisionsByRow<'_>,
        estate: &Estate,
        today: Date,
    ) -> Self {
        let accepts_missing_ids = without_ids::is_accepted(book, layouts);
        let accepts_blank_ids = book.accepts_blank_ids();
        let read = |decided| {
            let mut reading = Self { accepts_missing_ids, accepts_blank_ids, ..Self::default() };
            for (table, layout) in layouts.iter().enumerate() {
                reading.read_table(table, layout, layout.lines(book), decided, estate, today);
            }
            reading
        };

        let mut reading = read(decided);
        reading.notes.extend(omissions::describe(book, layouts, &reading.recognised));
        reading.notes.extend(accepts_missing_ids.then(Note::numbers_absent));

        if layouts.len() > 1 {
            // Detect duplicates before applying decisions, or a corrected row's old version would
            // be imported from its duplicate.
            let undecided = DecisionsByRow::new(&[]);
            let original = (!decided.is_empty()).then(|| read(&undecided));
            Copies::find(layouts, &original.as_ref().unwrap_or(&reading).drafts)
                .apply(layouts, &mut reading);
        }

        let titled_drafts = reading.drafts.iter().filter(|draft| draft.titled);
        let titled: BTreeSet<&String> =
            titled_drafts.map(|draft| &draft.address.building).collect();
        if !titled.is_empty() {
            reading.notes.insert(Note::buildings_from_titles(
                &titled.into_iter().cloned().collect::<Vec<_>>(),
            ));
        }

        let removed = reading.drafts.extract_if(.., |draft| decided.leaves_out(draft.at));
        reading.left_out = removed.map(|draft| draft.at).collect();
        reading
    }

    fn read_table(
        &mut self,
        table: usize,
        layout: &Layout,
        lines: &[Line],
        decided: &DecisionsByRow<'_>,
        estate: &Estate,
        today: Date,
    ) {
        let mut lines: Vec<(&Line, LineKind)> =
            lines.iter().map(|line| (line, classify(layout, line))).collect();
        let examples: Vec<&mut LineKind> = lines
            .iter_mut()
            .map(|(_, kind)| kind)
            .filter(|kind| **kind == LineKind::Example)
            .collect();
        if examples.len() > MAX_EXAMPLE_ROWS {
            examples.into_iter().for_each(|kind| *kind = LineKind::Row);
        }

        let of_kind =
            |wanted| lines.iter().filter(move |(_, kind)| *kind == wanted).map(|(line, _)| *line);
        let habits = Conventions::of(layout, &of_kind(LineKind::Row).collect::<Vec<_>>());
        let accepts_hidden =
            habits.hides_numbers && estate.explain(Field::IdNumber, HIDDEN_NUMBER).is_some();
        self.note(of_kind(LineKind::Example).count(), Note::examples);
        self.notes.extend(habits.hides_numbers.then(|| Note::numbers_hidden(accepts_hidden)));
        self.notes.extend(habits.decimal_comma.then(Note::decimal_comma));

        let mut section = layout.section.clone();
        let mut above = RowAbove::default();
        let first =
            lines.iter().find(|(_, kind)| matches!(kind, LineKind::Row | LineKind::Title(_)));
        let begins_divided =
            matches!(first, Some((_, LineKind::Title(title))) if !title.building.is_empty());
        let mut has_rows = false;
        for (line, kind) in lines {
            let at = RowPosition { table, line: line.number };
            if matches!(kind, LineKind::Row | LineKind::Example) {
                self.recognised.insert(at);
            }
            if kind != LineKind::Row {
                self.skipped.extend(line.cells.iter().any(Cell::is_filled).then_some(at));
                if let LineKind::Title(title) = kind {
                    let before = section.clone();
                    let ends_use = has_rows
                        && title.purpose.is_none()
                        && !title.building.is_empty()
                        && title.building != before.building;
                    section.apply_title(title);
                    if ends_use {
                        // A table of shops or garages keeps its use only if it is grouped by
                        // building from the start.
                        section.purpose = layout.section.purpose.filter(|_| begins_divided);
                    }
                    has_rows = false;
                    // The same title on every page does not end a block.
                    if section != before {
                        above = RowAbove::default();
                    }
                }
                continue;
            }

            has_rows = true;
            let mut cells = Cells::new(layout, &habits, line, decided.fixes(at));
            for field in [Field::Use, Field::Developer] {
                if !estate.words.is_empty()
                    && !cells.is_typed(field)
                    && let Some(known) = estate.explain(field, &cells.text(field))
                {
                    cells.replace(field, &known.meaning);
                    self.notes.insert(Note::word_explained(&known.word, &known.meaning));
                }
            }

            let mut confirmed = decided.confirmed(at);
            let is_kept = confirmed.contains(&RowCode::OwnerPlaceholder)
                && !owner::is_word(&cells.text(Field::Name));
            if matches!(cells.mark(), Some(Mark::Outdated(_)))
                && cells.is_typed(Field::Name)
                && !is_kept
            {
                // Clear the seller's details, so that the buyer's codes are not sent to the
                // seller's phone.
                for field in OWNERS_FIELDS {
                    if !cells.is_typed(field) {
                        cells.replace(field, "");
                    }
                }
            }

            let needs_no_number = self.accepts_missing_ids
                || (self.accepts_blank_ids && cells.text(Field::IdNumber).is_empty())
                || (accepts_hidden && identity::is_hidden(&cells.text(Field::IdNumber)));
            confirmed.extend(needs_no_number.then_some(RowCode::IdMissing));
            self.drafts.push(draft(at, &cells, &mut above, confirmed, &section, today));
        }
    }

    /// Adds a note about a number of rows, if there are any.
    pub(super) fn note(&mut self, rows: usize, note: impl FnOnce(usize) -> Note) {
        self.notes.extend((rows > 0).then(|| note(rows)));
    }

    /// Removes rows that do not belong in a roll, and adds a note about them.
    pub(super) fn skip(
        &mut self,
        is_skipped: impl Fn(&Draft) -> bool,
        note: impl FnOnce(usize) -> Note,
    ) {
        let rows: Vec<RowPosition> =
            self.drafts.extract_if(.., |draft| is_skipped(draft)).map(|draft| draft.at).collect();
        self.note(rows.len(), note);
        self.skipped.extend(rows);
    }
}
