//! Assigns the cells of a Word or HTML table to the columns that a person sees.
//!
//! Both formats place cells on a grid that has a line wherever any row has a border. If a border is
//! slightly off in some rows, the grid has more columns than the table appears to have.

use std::collections::BTreeMap;
use std::ops::Range;

use super::grid::{Budget, Grid, Position};
use crate::roll_import::sheet::{Bound, Cell, ImportRefusal, MAX_CELLS};

/// How many rows and grid columns a table cell covers.
#[derive(Clone, Copy)]
pub(super) struct CellSpan {
    pub(super) rows: u32,
    pub(super) columns: u32,
    /// Whether the cell is part of the one above it, which is how Word merges rows.
    pub(super) continues_above: bool,
}

impl CellSpan {
    pub(super) const SINGLE: Self = Self { rows: 1, columns: 1, continues_above: false };
}

struct PlacedCell {
    row: u32,
    borders: Range<u32>,
    span: CellSpan,
    content: Cell,
}

#[derive(Default)]
pub(super) struct Table {
    cells: Vec<PlacedCell>,
    /// The last row and the width of each cell that spans rows, by its left border.
    tall_cells: BTreeMap<u32, (u32, u32)>,
}

impl Table {
    /// The width of the cell from an earlier row that covers this position, if there is one.
    pub(super) fn find_covering_width(&self, (row, column): Position) -> Option<u32> {
        let (last_row, width) = self.tall_cells.get(&column)?;
        (*last_row >= row).then_some(*width)
    }

    pub(super) fn add(
        &mut self,
        (row, column): Position,
        span: CellSpan,
        content: Cell,
        budget: &mut Budget,
    ) -> Result<(), ImportRefusal> {
        if self.cells.len() >= MAX_CELLS {
            return Err(ImportRefusal::TooLarge(Bound::Cells));
        }
        budget.charge(size_of::<PlacedCell>())?;

        if span.rows > 1 {
            self.tall_cells.insert(column, (find_last_row(row, span), span.columns));
        }
        let borders = column..column.saturating_add(span.columns);
        self.cells.push(PlacedCell { row, borders, span, content });
        Ok(())
    }

    pub(super) fn write(self, grid: &mut Grid, budget: &mut Budget) -> Result<(), ImportRefusal> {
        let columns = self.number_columns();
        let mut first_rows: BTreeMap<u32, u32> = BTreeMap::new();
        let mut merges: BTreeMap<Position, u32> = BTreeMap::new();

        for PlacedCell { row, borders, span, content } in self.cells {
            let column = find_column(&columns, borders.start);
            grid.put((row, column), content, budget)?;

            let first_row = first_rows.entry(column).or_insert(row);
            if !span.continues_above {
                *first_row = row;
            }
            let last_row = find_last_row(row, span);
            if last_row > *first_row {
                merges.insert((*first_row, column), last_row);
            }
        }

        merges.into_iter().try_for_each(|(start, last_row)| grid.merge(start, last_row, budget))
    }

    /// Maps each right border to the column that follows it. Neighbouring borders count as one,
    /// unless some row has a whole cell between them.
    fn number_columns(&self) -> BTreeMap<u32, u32> {
        let mut nearest_starts: BTreeMap<u32, u32> = BTreeMap::new();
        for PlacedCell { borders, .. } in &self.cells {
            let start = nearest_starts.entry(borders.end).or_default();
            *start = borders.start.max(*start);
        }

        let mut columns = BTreeMap::new();
        let mut column = 0;
        for (end, start) in nearest_starts {
            column = column.max(find_column(&columns, start).saturating_add(1));
            columns.insert(end, column);
        }
        columns
    }
}

const fn find_last_row(row: u32, span: CellSpan) -> u32 {
    row.saturating_add(span.rows.saturating_sub(1))
}

fn find_column(columns: &BTreeMap<u32, u32>, border: u32) -> u32 {
    columns.range(..=border).next_back().map_or(0, |(_, column)| *column)
}
