//! Lays out a web page or Word document as one sheet, as if it had been pasted into Excel.
//!
//! Paragraphs between tables become lines too, because a title such as `3号楼` or `租户名单` says
//! how the table below it must be read.

use std::collections::BTreeMap;

use super::grid::{Budget, Grid, Position};
use crate::roll_import::sheet::{Book, Cell, ImportRefusal, MAX_CELL, MAX_COLUMNS, Sheet, Unread};

/// How many rows and columns a table cell covers.
#[derive(Clone, Copy)]
pub(super) struct CellSpan {
    pub(super) rows: u32,
    pub(super) columns: u32,
}

impl CellSpan {
    pub(super) const SINGLE: Self = Self { rows: 1, columns: 1 };
}

/// The part of the document that is being read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Body,
    /// Inside a table, but between its cells.
    Table,
    Cell,
}

/// The rows that a cell covers, from 0.
#[derive(Clone, Copy)]
struct Rows {
    first: u32,
    last: u32,
}

pub(super) struct Document {
    /// The span of the current cell. Word states it after the cell has started.
    pub(super) span: CellSpan,
    /// The refusal for a document that has no table or has nested ones.
    unsupported: ImportRefusal,
    grid: Grid,
    budget: Budget,
    place: Place,
    has_cells: bool,
    row: u32,
    column: u32,
    /// The text of the current cell or paragraph.
    text: String,
    /// The latest cell in each column of the current table.
    cells_above: BTreeMap<u32, Rows>,
    /// The last row of each merged cell in the current table.
    merges: BTreeMap<Position, u32>,
}

impl Document {
    pub(super) fn new(budget: Budget, unsupported: ImportRefusal) -> Self {
        Self {
            span: CellSpan::SINGLE,
            unsupported,
            grid: Grid::default(),
            budget,
            place: Place::Body,
            has_cells: false,
            row: 0,
            column: 0,
            text: String::new(),
            cells_above: BTreeMap::new(),
            merges: BTreeMap::new(),
        }
    }

    /// Adds text, with each run of spaces and line breaks reduced to one space.
    pub(super) fn push_text(&mut self, text: &str) {
        for character in text.chars() {
            if self.text.len() >= MAX_CELL {
                break;
            }

            if !character.is_ascii_whitespace() {
                self.text.push(character);
            } else if !self.text.ends_with([' ', '\n']) {
                self.text.push(' ');
            }
        }
    }

    /// Ends a line in a cell, or a paragraph outside one.
    pub(super) fn break_line(&mut self) -> Result<(), ImportRefusal> {
        if self.place == Place::Cell {
            if !self.text.ends_with('\n') {
                self.text.push('\n');
            }
            return Ok(());
        }

        // Text between the cells of a row must not split the row.
        let paragraph = self.take_text();
        if !paragraph.is_empty() && self.column == 0 {
            self.grid.put((self.row, 0), paragraph, &mut self.budget)?;
            self.row = self.row.saturating_add(1);
        }
        Ok(())
    }

    pub(super) fn start_table(&mut self) -> Result<(), ImportRefusal> {
        // Flattening a nested table could put an owner in another flat's row.
        if self.place != Place::Body {
            return Err(self.unsupported);
        }

        self.break_line()?;
        self.place = Place::Table;
        Ok(())
    }

    pub(super) fn start_cell(&mut self, span: CellSpan) -> Result<(), ImportRefusal> {
        self.end_cell()?;
        self.break_line()?;

        while self.cells_above.get(&self.column).is_some_and(|above| above.last >= self.row) {
            self.budget.spend(0)?;
            self.skip_columns(1);
        }

        self.span = span;
        self.place = Place::Cell;
        self.has_cells = true;
        Ok(())
    }

    pub(super) const fn skip_columns(&mut self, count: u32) {
        self.column = self.column.saturating_add(count);
    }

    /// Makes the current cell part of the one above it.
    pub(super) fn merge_with_cell_above(&mut self) {
        if let Some(above) = self.cells_above.get_mut(&self.column) {
            above.last = self.row;
            self.merges.insert((above.first, self.column), self.row);
        }
    }

    pub(super) fn end_cell(&mut self) -> Result<(), ImportRefusal> {
        if self.place != Place::Cell {
            return Ok(());
        }
        self.place = Place::Table;

        let cell = self.take_text();
        let position = (self.row, self.column);
        if cell.is_empty() {
            // Empty cells can be merged too, which takes memory.
            self.budget.spend(0)?;
        }
        self.grid.put(position, cell, &mut self.budget)?;

        let is_merged_upwards =
            self.cells_above.get(&self.column).is_some_and(|above| above.last == self.row);
        if !is_merged_upwards {
            self.record_span()?;
        }

        self.skip_columns(self.span.columns.max(1));
        Ok(())
    }

    fn record_span(&mut self) -> Result<(), ImportRefusal> {
        let last = self.row.saturating_add(self.span.rows.saturating_sub(1));
        if last > self.row {
            self.merges.insert((self.row, self.column), last);
        }

        let limit = u32::try_from(MAX_COLUMNS).unwrap_or(u32::MAX);
        let end = self.column.saturating_add(self.span.columns.max(1)).min(limit);
        for column in self.column..end {
            self.budget.charge(size_of::<Rows>())?;
            self.cells_above.insert(column, Rows { first: self.row, last });
        }
        Ok(())
    }

    /// Ends the previous row if its end tag was left out, which HTML allows.
    pub(super) fn start_row(&mut self) -> Result<(), ImportRefusal> {
        self.end_cell()?;
        if self.column > 0 { self.end_row() } else { self.break_line() }
    }

    pub(super) fn end_row(&mut self) -> Result<(), ImportRefusal> {
        self.end_cell()?;
        self.break_line()?;
        self.row = self.row.saturating_add(1);
        self.column = 0;
        Ok(())
    }

    pub(super) fn end_table(&mut self) -> Result<(), ImportRefusal> {
        self.start_row()?;
        for (start, last_row) in std::mem::take(&mut self.merges) {
            self.grid.merge(start, last_row, &mut self.budget)?;
        }

        self.cells_above.clear();
        self.place = Place::Body;
        Ok(())
    }

    pub(super) fn finish(mut self) -> Result<Book, ImportRefusal> {
        if !self.has_cells {
            return Err(self.unsupported);
        }
        // The file was cut off, so owners may be missing.
        if self.place != Place::Body {
            return Err(ImportRefusal::Damaged);
        }

        self.break_line()?;
        let lines = self.grid.into_lines();
        Ok(Book { sheets: vec![Sheet { name: String::new(), lines, unread: Unread::default() }] })
    }

    fn take_text(&mut self) -> Cell {
        let cell = Cell::text(super::delimited::strip_text_marker(self.text.trim()));
        self.text.clear();
        cell
    }
}
