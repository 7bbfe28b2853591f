//! Reads the cells of `.xls` files of Excel 97 to 2003 and of WPS's `.et`: BIFF8 records
//! (\[MS-XLS\] 2.4) in a compound file.
//!
//! We avoid calamine here because it allocates a sheet's entire range, so one damaged upload could
//! crash the service.

use std::collections::{BTreeMap, BTreeSet};

use super::biff::{Record, records};
use super::compound;
use super::grid::{Budget, Grid, Position, boolean_cell, date_cell, number_cell};
use super::styled::{Format, apply_formats};
use crate::roll_import::sheet::{Book, Bound, Cell, ImportRefusal, MAX_SHEETS, Sheet, Unread};
use crate::roll_import::value::decimal;

const BOF: u16 = 0x0809;
const EOF: u16 = 0x000a;
const FILE_PASS: u16 = 0x002f;
const DATE_1904: u16 = 0x0022;
const FONT: u16 = 0x0031;
const ROW: u16 = 0x0208;
const FORMAT: u16 = 0x041e;
const XF: u16 = 0x00e0;
const BOUND_SHEET: u16 = 0x0085;
const SST: u16 = 0x00fc;
const LABEL_SST: u16 = 0x00fd;
const LABEL: u16 = 0x0204;
const RICH_LABEL: u16 = 0x00d6;
const NUMBER: u16 = 0x0203;
const RK: u16 = 0x027e;
const MUL_RK: u16 = 0x00bd;
const BOOL_ERR: u16 = 0x0205;
const FORMULA: u16 = 0x0006;
const STRING: u16 = 0x0207;
const MERGE_CELLS: u16 = 0x00e5;
const BIFF8: u16 = 0x0600;

pub(super) fn read(bytes: &[u8]) -> Result<Book, ImportRefusal> {
    let stream = compound::read_workbook(bytes)?;
    let mut budget = Budget::default();
    let globals = Globals::read(&stream, &mut budget)?;
    let sheets = globals.sheets.iter().map(|(name, start)| match start {
        Some(start) => {
            globals.read_sheet(name, stream.get(*start..).unwrap_or_default(), &mut budget)
        }
        None => Ok(Sheet::hidden(name.clone())),
    });
    Ok(Book { sheets: sheets.collect::<Result<_, _>>()? })
}

#[derive(Clone, Copy, Default)]
struct CellStyle {
    font: u16,
    number_format: u16,
}

/// Data shared by all sheets of a workbook.
#[derive(Default)]
struct Globals {
    /// Each sheet's name and stream offset. Hidden sheets have no offset.
    sheets: Vec<(String, Option<usize>)>,
    texts: Vec<Cell>,
    fonts: Vec<Format>,
    styles: Vec<CellStyle>,
    /// For each number format that the file defines, whether it shows a date.
    formats: BTreeMap<u16, bool>,
    from_1904: bool,
}

impl Globals {
    fn read(stream: &[u8], budget: &mut Budget) -> Result<Self, ImportRefusal> {
        let mut globals = Self::default();
        for (kind, mut record) in records(stream) {
            match kind {
                BOF if record.u16()? != BIFF8 => return Err(ImportRefusal::OldWorkbook),
                EOF => return Ok(globals),
                FILE_PASS => return Err(ImportRefusal::Password),
                DATE_1904 => globals.from_1904 = record.u16()? == 1,
                FORMAT => {
                    globals.formats.insert(record.u16()?, is_date_format(&record.text()?));
                }
                FONT => globals.add_font(&mut record)?,
                XF => {
                    let style = CellStyle { font: record.u16()?, number_format: record.u16()? };
                    globals.styles.push(style);
                }
                BOUND_SHEET => globals.add_sheet(&mut record)?,
                SST => {
                    let count = record.skip(4)?.size()?;
                    while globals.texts.len() < count && !record.is_at_end() {
                        let cell = Cell::text(record.marked_text(&globals.fonts)?);
                        // Charge for two cells, because the vector doubles as it grows.
                        budget.charge(size_of::<[Cell; 2]>().saturating_add(cell.text.len()))?;
                        globals.texts.push(cell);
                    }
                }
                _ => {}
            }
        }
        Err(ImportRefusal::Damaged)
    }

    fn add_font(&mut self, record: &mut Record<'_>) -> Result<(), ImportRefusal> {
        let is_struck = record.skip(2)?.u16()? & 8 != 0;
        let is_superscript = record.skip(4)?.u16()? == 1;

        // The format has no font number 4.
        if self.fonts.len() == 4 {
            self.fonts.push(Format::default());
        }
        self.fonts.push(Format { is_hidden: false, is_struck, is_superscript });
        Ok(())
    }

    fn add_sheet(&mut self, record: &mut Record<'_>) -> Result<(), ImportRefusal> {
        let start = record.size()?;
        let [state, kind, length] = record.bytes()?;
        // Other kinds are charts and macros.
        if kind == 0 {
            self.sheets
                .push((record.characters(length.into())?, (state & 3 == 0).then_some(start)));
        }
        if self.sheets.len() > MAX_SHEETS {
            Err(ImportRefusal::TooLarge(Bound::Sheets))
        } else {
            Ok(())
        }
    }

    fn read_sheet(
        &self,
        name: &str,
        stream: &[u8],
        budget: &mut Budget,
    ) -> Result<Sheet, ImportRefusal> {
        let mut hidden_lines = BTreeSet::new();
        let mut grid = Grid::default();
        let mut depth = 0_usize;
        let mut last = (0, 0);
        for (kind, mut record) in records(stream) {
            match kind {
                BOF => depth = depth.saturating_add(1),
                EOF if depth == 1 => {
                    let lines = grid.into_lines();
                    let has_hidden_rows =
                        lines.iter().any(|line| hidden_lines.contains(&line.number));
                    let unread = Unread { has_hidden_rows, ..Unread::default() };
                    return Ok(Sheet::new(name.to_owned(), lines, unread));
                }
                _ if depth == 0 => break,
                EOF => depth = depth.saturating_sub(1),
                // A chart inside the sheet has cells of its own.
                _ if depth > 1 => {}
                LABEL_SST | LABEL | RICH_LABEL | NUMBER | RK | BOOL_ERR | FORMULA => {
                    last = read_position(&mut record)?;
                    grid.put(last, self.read_cell(kind, &mut record)?, budget)?;
                }
                // The result of the formula before it.
                STRING => grid.put(last, Cell::text(record.text()?), budget)?,
                MUL_RK => {
                    let (row, first) = read_position(&mut record)?;
                    // The record's last two bytes are too short for a cell, which ends the loop.
                    for (column, cell) in
                        (first..).zip(std::iter::from_fn(|| self.read_cell(RK, &mut record).ok()))
                    {
                        grid.put((row, column), cell, budget)?;
                    }
                }
                ROW => {
                    let line = u32::from(record.u16()?).saturating_add(1);
                    let is_hidden = record.skip(10)?.u16()? & 0x20 != 0;
                    hidden_lines.extend(is_hidden.then_some(line));
                }
                MERGE_CELLS => {
                    for _ in 0..record.u16()? {
                        let [row, last_row, column, _] =
                            [record.u16()?, record.u16()?, record.u16()?, record.u16()?]
                                .map(u32::from);
                        grid.merge((row, column), last_row, budget)?;
                    }
                }
                _ => {}
            }
        }
        Err(ImportRefusal::Damaged)
    }

    /// Reads a cell's style and value.
    fn read_cell(&self, kind: u16, record: &mut Record<'_>) -> Result<Cell, ImportRefusal> {
        let style = self.styles.get(usize::from(record.u16()?)).copied().unwrap_or_default();
        let cell = match kind {
            LABEL_SST => self.texts.get(record.size()?).ok_or(ImportRefusal::Damaged)?.clone(),
            LABEL | RICH_LABEL => Cell::text(record.text()?),
            RK => self.number(style, rk_number(record.bytes()?)?),
            BOOL_ERR => match record.bytes()? {
                [value, 0] => boolean_cell(value != 0),
                _ => Cell::default(),
            },
            _ => match record.bytes::<8>()? {
                [1, _, value, .., 0xff, 0xff] => boolean_cell(value != 0),
                // A formula whose result is an error, or a text in the next record.
                [.., 0xff, 0xff] => Cell::default(),
                bytes => self.number(style, f64::from_le_bytes(bytes)),
            },
        };

        let font = self.fonts.get(usize::from(style.font)).copied().unwrap_or_default();
        Ok(apply_formats(cell, font))
    }

    fn number(&self, style: CellStyle, value: f64) -> Cell {
        let format = style.number_format;
        // 27 to 36 and 50 to 58 are the built-in dates of Chinese editions.
        let is_built_in_date = matches!(format, 14..=22 | 27..=36 | 45..=47 | 50..=58);
        let is_date = self.formats.get(&format).copied().unwrap_or(is_built_in_date);
        if is_date {
            date_cell(value, self.from_1904)
        } else {
            number_cell(decimal::format_float(value))
        }
    }
}

fn read_position(record: &mut Record<'_>) -> Result<Position, ImportRefusal> {
    Ok((record.u16()?.into(), record.u16()?.into()))
}

/// Decodes a 30-bit RK number, which is an integer or a truncated float, optionally in hundredths.
fn rk_number(bytes: [u8; 4]) -> Result<f64, ImportRefusal> {
    let bits = u32::from_le_bytes(bytes);
    let value = if bits & 2 == 0 {
        f64::from_bits(u64::from(bits & !3) << 32)
    } else {
        f64::from(bits.cast_signed() >> 2)
    };
    if bits & 1 == 0 {
        Ok(value)
    } else {
        format!("{value}e-2").parse().map_err(|_| ImportRefusal::Damaged)
    }
}

/// Whether a number format has a year, month or day outside its quoted, escaped and bracketed
/// parts.
fn is_date_format(format: &str) -> bool {
    let mut signs = format.chars();
    while let Some(character) = signs.next() {
        match character.to_ascii_lowercase() {
            '"' => signs.find(|character| *character == '"'),
            '[' => signs.find(|character| *character == ']'),
            '\\' | '_' | '*' | '!' => signs.next(),
            'y' | 'm' | 'd' => return true,
            _ => None,
        };
    }
    false
}
