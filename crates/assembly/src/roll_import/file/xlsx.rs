//! Reads `.xlsx` files with calamine, within limits.
//!
//! A workbook is zipped XML, and both layers can declare huge sizes. Its parts are therefore
//! scanned first ([`super::parts`]), and cells are streamed without allocating the declared range.

use std::collections::BTreeSet;
use std::io::Cursor;

use calamine::{
    DataRef, Reader as _, SheetType, SheetVisible, Style, Xlsx, XlsxError, XlsxFormulaMetadata,
};

use super::formula::{self, Formulas};
use super::grid::{Budget, Grid, Position, boolean_cell, date_cell, number_cell};
use super::styled::{Format, apply_formats};
use crate::roll_import::sheet::{
    Book, Bound, Cell, ImportRefusal, Kind, MAX_CELL, MAX_CELLS, MAX_SHEETS, Sheet, Unread,
};
use crate::roll_import::value::decimal;

pub(super) fn read(
    bytes: &[u8],
    mut budget: Budget,
    unread: Unread,
) -> Result<Book, ImportRefusal> {
    let mut workbook: Xlsx<_> = Xlsx::new(Cursor::new(bytes))?;
    let all_sheets = workbook.sheets_metadata().iter();
    let sheets = all_sheets.filter(|sheet| sheet.typ == SheetType::WorkSheet).cloned();
    let (visible, hidden): (Vec<_>, Vec<_>) =
        sheets.partition(|sheet| sheet.visible == SheetVisible::Visible);
    if visible.len() > MAX_SHEETS {
        return Err(ImportRefusal::TooLarge(Bound::Sheets));
    }

    let visible = visible
        .into_iter()
        .map(|metadata| read_sheet(&mut workbook, metadata.name, unread, &mut budget));
    let hidden =
        hidden.into_iter().take(MAX_SHEETS).map(|metadata| Ok(Sheet::hidden(metadata.name)));
    Ok(Book { sheets: visible.chain(hidden).collect::<Result<_, _>>()? })
}

impl From<XlsxError> for ImportRefusal {
    fn from(error: XlsxError) -> Self {
        match error {
            XlsxError::Password => Self::Password,
            _ => Self::Damaged,
        }
    }
}

fn read_sheet(
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    name: String,
    unread: Unread,
    budget: &mut Budget,
) -> Result<Sheet, ImportRefusal> {
    let from_1904 = workbook.has_1904_epoch();
    let mut grid = Grid::default();
    let mut formulas = Formulas::new();
    let struck_cells = list_cells(workbook, &name, is_struck)?;
    let number_cells = list_cells(workbook, &name, is_chinese_general)?;

    let mut reader = workbook.worksheet_cells_reader(&name)?;
    while let Some(found) = reader.next_cell_with_formula_metadata()? {
        let format = Format { is_struck: struck_cells.contains(&found.pos), ..Format::default() };
        let cell = match &found.value {
            DataRef::DateTime(date) if number_cells.contains(&found.pos) => {
                number_cell(decimal::format_float(date.as_f64()))
            }
            value => convert_cell(value, from_1904),
        };
        let cell = apply_formats(cell, format);

        // Exporters leave the result out, or write 0 for it.
        match found.formula.filter(|_| found.value == DataRef::Empty || cell.text == "0") {
            Some(formula) => {
                let text = if let XlsxFormulaMetadata::Normal { formula } = formula {
                    formula
                } else {
                    String::new()
                };
                budget.spend(text.len())?;
                formulas.insert(found.pos, text);
            }
            None => grid.put(found.pos, cell, budget)?,
        }
    }
    drop(reader);

    let formulas = formula::compute(&mut grid, formulas, budget)?;
    for area in workbook.merge_cells_by_sheet_name(&name).unwrap_or_default() {
        grid.merge(area.start, area.end.0, budget)?;
    }

    Ok(Sheet::new(name, grid.into_lines(), Unread { formulas, ..unread }))
}

fn is_struck(style: &Style) -> bool {
    style.font.as_ref().is_some_and(|font| font.strikethrough)
}

/// Calamine takes the `G` in the Chinese name of the General format for a date's era.
fn is_chinese_general(style: &Style) -> bool {
    // Only the first section applies to positive numbers.
    let first =
        style.number_format.as_ref().and_then(|format| format.format_code.split(';').next());
    first.is_some_and(|section| section.contains("G/通用格式"))
}

fn list_cells(
    workbook: &mut Xlsx<Cursor<&[u8]>>,
    name: &str,
    is_wanted: fn(&Style) -> bool,
) -> Result<BTreeSet<Position>, XlsxError> {
    let mut reader = workbook.worksheet_cells_reader(name)?;
    let mut cells = BTreeSet::new();
    if !reader.styles().iter().any(is_wanted) {
        return Ok(cells);
    }

    while cells.len() < MAX_CELLS
        && let Some((row, column, style)) = reader.next_style_id()?
    {
        if reader.styles().get(style).is_some_and(is_wanted) {
            cells.insert((row, column));
        }
    }
    Ok(cells)
}

fn convert_cell(value: &DataRef<'_>, from_1904: bool) -> Cell {
    match value {
        DataRef::Empty | DataRef::Error(_) => Cell::default(),
        DataRef::String(text) => Cell::text(text.clone()),
        // Truncate before copying, because a million cells can share one long string.
        DataRef::SharedString(text) => {
            Cell::text(text.get(..text.floor_char_boundary(MAX_CELL)).unwrap_or_default())
        }
        DataRef::Int(value) => number_cell(value.to_string()),
        DataRef::Float(value) => number_cell(decimal::format_float(*value)),
        DataRef::Bool(value) => boolean_cell(*value),
        DataRef::DateTime(date) => date_cell(date.as_f64(), from_1904),
        DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            Cell { kind: Kind::Date, ..Cell::text(text.clone()) }
        }
    }
}
