//! Collects the cells of a workbook's sheet into lines, within limits. Cells may come in any order.

use std::collections::BTreeMap;

use jiff::civil::date;

use crate::roll_import::sheet::{
    Bound, Cell, ImportRefusal, Kind, Line, MAX_CELLS, MAX_COLUMNS, MAX_LINES, MAX_UNPACKED,
};
use crate::roll_import::value::decimal;

/// Tracks the memory used while reading. File size does not bound it, because a million cells can
/// share one string.
#[derive(Default)]
pub(super) struct Budget {
    cells: usize,
    bytes: usize,
}

impl Budget {
    /// Charges for one cell and its text.
    pub(super) fn spend(&mut self, bytes: usize) -> Result<(), ImportRefusal> {
        self.cells = self.cells.saturating_add(1);
        if self.cells > MAX_CELLS {
            Err(ImportRefusal::TooLarge(Bound::Cells))
        } else {
            self.charge(bytes)
        }
    }

    /// Charges for an allocation.
    pub(super) fn charge(&mut self, bytes: usize) -> Result<(), ImportRefusal> {
        self.bytes = self.bytes.saturating_add(bytes);
        let fits = u64::try_from(self.bytes).is_ok_and(|bytes| bytes <= MAX_UNPACKED);
        if fits { Ok(()) } else { Err(ImportRefusal::TooLarge(Bound::Unpacked)) }
    }
}

/// Row and column of a cell, from 0.
pub(super) type Position = (u32, u32);

/// The cells of one sheet.
#[derive(Default)]
pub(super) struct Grid {
    lines: BTreeMap<u32, Vec<Cell>>,
}

impl Grid {
    pub(super) fn get(&self, (row, column): Position) -> Option<&Cell> {
        self.lines.get(&row)?.get(usize::try_from(column).ok()?).filter(|cell| !cell.is_empty())
    }

    pub(super) fn put(
        &mut self,
        (row, column): Position,
        cell: Cell,
        budget: &mut Budget,
    ) -> Result<(), ImportRefusal> {
        let column = usize::try_from(column).unwrap_or(usize::MAX);
        if cell.is_empty() || column >= MAX_COLUMNS {
            return Ok(());
        }

        budget.spend(cell.text.len())?;
        let cells = self.lines.entry(row).or_default();
        if cells.len() <= column {
            // The empty cells before it take memory too.
            let before = cells.capacity();
            cells.resize(column.saturating_add(1), Cell::default());
            budget.charge(
                cells.capacity().saturating_sub(before).saturating_mul(size_of::<Cell>()),
            )?;
        }
        if let Some(place) = cells.get_mut(column) {
            *place = cell;
        }

        if self.lines.len() > MAX_LINES {
            Err(ImportRefusal::TooLarge(Bound::Lines))
        } else {
            Ok(())
        }
    }

    /// Repeats a merged cell in the rows that it covers. A cell that is merged over several columns
    /// stays in the first.
    pub(super) fn merge(
        &mut self,
        start: Position,
        last_row: u32,
        budget: &mut Budget,
    ) -> Result<(), ImportRefusal> {
        let (row, column) = start;
        let Some(first) = self.get(start).filter(|_| row < last_row).cloned() else {
            return Ok(());
        };

        // Fill only non-empty rows, because a merge can span a million empty ones.
        let rows: Vec<u32> =
            self.lines.range(row.saturating_add(1)..=last_row).map(|(row, _)| *row).collect();
        let mut spans = false;
        for row in rows {
            if self.get((row, column)).is_some() {
                budget.spend(0)?;
            } else {
                spans = true;
                self.put((row, column), Cell { merged: true, ..first.clone() }, budget)?;
            }
        }

        self.put(start, Cell { spans, ..first }, budget)
    }

    pub(super) fn into_lines(self) -> Vec<Line> {
        self.lines
            .into_iter()
            .map(|(row, cells)| Line { number: row.saturating_add(1), cells })
            .collect()
    }
}

pub(super) fn number_cell(text: String) -> Cell {
    Cell { kind: Kind::Number, ..Cell::text(text) }
}

pub(super) fn boolean_cell(value: bool) -> Cell {
    Cell::text(if value { "是" } else { "否" })
}

/// Converts a date serial number. Values too large for a date, such as phone numbers, remain
/// numbers.
pub(super) fn date_cell(days: f64, from_1904: bool) -> Cell {
    let text = decimal::format_float(days);
    let epoch = if from_1904 { date(1904, 1, 1) } else { date(1899, 12, 30) };
    let whole = text.split('.').next().and_then(|whole| whole.parse::<i64>().ok());
    match whole.and_then(|days| epoch.checked_add(jiff::Span::new().try_days(days).ok()?).ok()) {
        Some(day) => Cell { kind: Kind::Date, ..Cell::text(day.to_string()) },
        None => number_cell(text),
    }
}
