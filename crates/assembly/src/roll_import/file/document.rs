//! Lays out a web page or Word document as one sheet, as if it had been pasted into Excel.
//!
//! Paragraphs between tables become lines too, because a title such as `3号楼` or `租户名单` says
//! how the table below it must be read.

use super::grid::{Budget, Grid};
use super::styled::{Format, StyledText};
use super::table::{CellSpan, Table};
use crate::roll_import::sheet::{Book, Cell, ImportRefusal, Sheet, Unread};

/// The part of the document that is being read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Body,
    /// Inside a table, but between its cells.
    Table,
    Cell,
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
    text: StyledText,
    table: Table,
    unread: Unread,
}

impl Document {
    pub(super) fn new(budget: Budget, unread: Unread, unsupported: ImportRefusal) -> Self {
        Self {
            span: CellSpan::SINGLE,
            unsupported,
            grid: Grid::default(),
            budget,
            place: Place::Body,
            has_cells: false,
            row: 0,
            column: 0,
            text: StyledText::default(),
            table: Table::default(),
            unread,
        }
    }

    /// Adds text, with each run of spaces and line breaks reduced to one space.
    pub(super) fn push_text(&mut self, text: &str, format: Format) {
        if format.is_hidden {
            if !text.trim().is_empty() {
                self.note_hidden_text();
            }
            return;
        }

        for character in text.chars() {
            self.text.push(if character.is_ascii_whitespace() { ' ' } else { character }, format);
        }
    }

    pub(super) const fn push_picture(&mut self, format: Format) {
        self.text.has_picture |= !format.is_hidden;
    }

    pub(super) fn note_hidden_text(&mut self) {
        self.unread.first_hidden_text.get_or_insert(self.row.saturating_add(1));
    }

    pub(super) const fn note_object(&mut self) {
        self.unread.has_objects = true;
    }

    pub(super) fn is_in_table(&self) -> bool {
        self.place != Place::Body
    }

    pub(super) fn is_under_merged_cell(&self) -> bool {
        self.table.find_covering_width((self.row, self.column)).is_some()
    }

    /// Ends a line in a cell, or a paragraph outside one.
    pub(super) fn break_line(&mut self) -> Result<(), ImportRefusal> {
        if self.place == Place::Cell {
            self.text.push('\n', Format::default());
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

        while let Some(width) = self.table.find_covering_width((self.row, self.column)) {
            self.budget.spend(0)?;
            self.skip_columns(width);
        }

        self.span = span;
        self.place = Place::Cell;
        self.has_cells = true;
        Ok(())
    }

    pub(super) const fn skip_columns(&mut self, count: u32) {
        self.column = self.column.saturating_add(count);
    }

    pub(super) fn end_cell(&mut self) -> Result<(), ImportRefusal> {
        if self.place != Place::Cell {
            return Ok(());
        }
        self.place = Place::Table;

        let cell = self.take_text();
        let span = CellSpan { columns: self.span.columns.max(1), ..self.span };
        self.table.add((self.row, self.column), span, cell, &mut self.budget)?;
        self.skip_columns(span.columns);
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
        std::mem::take(&mut self.table).write(&mut self.grid, &mut self.budget)?;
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
        Ok(Book { sheets: vec![Sheet::new(String::new(), lines, self.unread)] })
    }

    fn take_text(&mut self) -> Cell {
        std::mem::take(&mut self.text).into_cell()
    }
}
