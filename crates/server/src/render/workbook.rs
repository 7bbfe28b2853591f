//! Writes rows as `.xlsx`.

use rust_xlsxwriter::{ExcelDateTime, Format, Workbook, Worksheet, XlsxError};
use yepiao_election::language::{Language, Text};
use yepiao_store::Timestamp;

/// Maximum length of the text in a cell.
const MAX_CELL_LEN: usize = 32_000;
/// Minimum and maximum column width. The unit is the width of one digit.
const COLUMN_WIDTH_RANGE: (u16, u16) = (8, 60);

pub const XLSX_MEDIA_TYPE: &str =
    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// A cell of a spreadsheet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cell {
    Empty,
    /// A string that is stored as text, even if it looks like a number or a formula.
    Text(String),
    /// A fixed label in Chinese and English.
    Label(Text),
    Number(i64),
    /// An area in 0.01 m².
    Area(u64),
    /// An amount in fen, shown in yuan.
    Money(u64),
    Time(Timestamp),
}

impl Cell {
    pub fn text(text: &str) -> Self {
        Self::Text(text.to_owned())
    }

    /// Builds a cell from `value` with `f`, or an empty cell if `value` is `None`.
    pub fn from_option<T>(value: Option<T>, f: impl FnOnce(T) -> Self) -> Self {
        value.map_or(Self::Empty, f)
    }
}

/// The formats of cells. Text cells get the text format, so that `=1+1` or `0101` stays text when
/// somebody edits the cell.
struct Formats {
    heading: Format,
    text: Format,
    area: Format,
    time: Format,
}

/// The display width of a text, in digit widths. Wide characters such as Chinese count as two.
fn display_width(text: &str) -> u16 {
    text.chars().fold(0_u16, |sum, character| {
        sum.saturating_add(if u32::from(character) < 0x1100 { 1 } else { 2 })
    })
}

/// Writes a cell and returns its display width, in digit widths.
fn write_cell(
    sheet: &mut Worksheet,
    row: u32,
    column: u16,
    cell: Cell,
    formats: &Formats,
    language: Language,
    utc_offset_minutes: i32,
) -> Result<u16, XlsxError> {
    let text = match cell {
        Cell::Empty => return Ok(0),
        Cell::Text(text) => text.chars().take(MAX_CELL_LEN).collect(),
        Cell::Label(label) => language.select(label).to_owned(),
        Cell::Number(number) => {
            sheet.write(row, column, number)?;
            return Ok(display_width(&number.to_string()));
        }
        Cell::Area(hundredths) | Cell::Money(hundredths) => {
            // Parsed from a decimal string, to avoid rounding errors.
            let text = format!("{}.{:02}", hundredths.div_euclid(100), hundredths.rem_euclid(100));
            let number = text.parse::<f64>().unwrap_or_default();
            sheet.write_number_with_format(row, column, number, &formats.area)?;
            return Ok(display_width(&text).saturating_add(2));
        }
        Cell::Time(at) => {
            let seconds =
                at.as_seconds().saturating_add(i64::from(utc_offset_minutes).saturating_mul(60));
            let time = ExcelDateTime::from_timestamp(seconds)?;
            sheet.write_datetime_with_format(row, column, time, &formats.time)?;
            return Ok(16);
        }
    };

    sheet.write_string_with_format(row, column, &text, &formats.text)?;
    Ok(text.lines().map(display_width).max().unwrap_or(0))
}

/// Builds a workbook with one sheet and returns its bytes. `utc_offset_minutes` is the UTC offset of its times
/// in minutes.
pub fn build_table_xlsx(
    title: &str,
    headings: &[&str],
    rows: impl IntoIterator<Item = Vec<Cell>>,
    language: Language,
    utc_offset_minutes: i32,
) -> Result<Vec<u8>, XlsxError> {
    let mut workbook = Workbook::new();
    let sheet = workbook.add_worksheet();
    sheet.set_name(title)?;
    let formats = Formats {
        heading: Format::new().set_bold(),
        text: Format::new().set_num_format("@"),
        area: Format::new().set_num_format("#,##0.00"),
        time: Format::new().set_num_format("yyyy-mm-dd hh:mm"),
    };

    let mut widths = Vec::with_capacity(headings.len());
    for (column, &heading) in (0_u16..).zip(headings) {
        sheet.write_string_with_format(0, column, heading, &formats.heading)?;
        widths.push(display_width(heading));
    }

    for (row_index, row) in (1_u32..).zip(rows) {
        for ((column, cell), max_width) in (0_u16..).zip(row).zip(&mut widths) {
            *max_width =
                write_cell(sheet, row_index, column, cell, &formats, language, utc_offset_minutes)?
                    .max(*max_width);
        }
    }

    for (column, max_width) in (0_u16..).zip(widths) {
        let width = max_width.saturating_add(2).clamp(COLUMN_WIDTH_RANGE.0, COLUMN_WIDTH_RANGE.1);
        sheet.set_column_width(column, width)?;
    }
    sheet.set_freeze_panes(1, 0)?;
    workbook.save_to_buffer()
}
