//! The cells, lines and sheets of a file, not interpreted yet.

use std::fmt;

use serde::{Deserialize, Serialize};

/// The maximum number of lines in a sheet. The largest community has 30,000 units.
pub const MAX_LINES: usize = 100_000;
/// The maximum number of columns read.
pub(super) const MAX_COLUMNS: usize = 128;
/// The maximum number of sheets in a file.
pub const MAX_SHEETS: usize = 64;
/// The maximum number of tables in a file.
pub const MAX_TABLES: usize = 256;
/// The maximum number of parts in a workbook or Word document.
pub const MAX_PARTS: usize = 2_000;
/// The maximum number of non-empty cells in a file.
pub const MAX_CELLS: usize = 2_000_000;
/// The maximum size of a cell, in bytes. No roll field is longer.
pub(super) const MAX_CELL: usize = 2_000;
/// The maximum size of a file, in bytes.
pub const MAX_FILE: usize = 16 << 20;
/// The limit on a workbook's unpacked size and on the memory used to read it, in bytes. A
/// compressed file can expand a thousandfold.
pub const MAX_UNPACKED: u64 = 256 << 20;

/// Replaces bytes that cannot be decoded.
pub(super) const BROKEN: char = char::REPLACEMENT_CHARACTER;

/// The kind of a cell's content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// A text, or nothing.
    #[default]
    Text,
    /// A spreadsheet number, which is accurate to 15 digits.
    Number,
    /// A date. The original input, such as `3-2`, is lost.
    Date,
}

/// Formatting that affected how a cell was read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Markup {
    /// All of the text is struck out. It is kept.
    Struck,
    /// Some text is struck out, and was dropped.
    PartlyStruck,
    /// A superscript was dropped.
    Superscript,
    /// A picture within the text was dropped. It may stand for a rare character.
    Picture,
}

/// A cell. Numbers are written out in decimal, without an exponent.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Cell {
    pub text: String,
    pub kind: Kind,
    /// The content is in an earlier line, in a cell merged with this one.
    pub(crate) merged: bool,
    /// Whether the cell is merged with cells below it.
    pub(crate) spans: bool,
    pub(crate) markup: Option<Markup>,
}

impl Cell {
    pub fn text(text: impl Into<String>) -> Self {
        Self { text: truncate_cell(text.into()), ..Self::default() }
    }

    /// Whether the cell is empty or only whitespace.
    pub(super) fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    /// Whether the cell has text that was not copied from a merged cell above.
    pub(super) fn is_filled(&self) -> bool {
        !self.merged && !self.is_blank()
    }

    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }
}

/// Cuts a text to [`MAX_CELL`] bytes.
fn truncate_cell(mut text: String) -> String {
    if text.len() > MAX_CELL {
        text.truncate(text.floor_char_boundary(MAX_CELL));
        text.shrink_to_fit();
    }
    text
}

/// Omits the text, to keep names, ID numbers and phone numbers out of logs.
impl fmt::Debug for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}({} bytes)", self.kind, self.text.len())
    }
}

/// A line of a sheet that has content.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// The spreadsheet row number, starting at 1.
    pub number: u32,
    pub cells: Vec<Cell>,
}

impl Line {
    pub fn cell(&self, column: usize) -> Option<&Cell> {
        self.cells.get(column)
    }
}

/// One sheet of a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sheet {
    pub name: String,
    pub lines: Vec<Line>,
    pub(crate) unread: Unread,
    pub(crate) on_no_ids: OnNoIds,
}

impl Sheet {
    pub(super) const fn new(name: String, lines: Vec<Line>, unread: Unread) -> Self {
        Self { name, lines, unread, on_no_ids: OnNoIds::Ask }
    }

    pub(super) fn hidden(name: String) -> Self {
        Self::new(name, Vec::new(), Unread { hidden: true, ..Unread::default() })
    }
}

/// What happens to rows without an ID number.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum OnNoIds {
    /// They wait for a decision.
    #[default]
    Ask,
    /// They are accepted if the whole file has none.
    Accept,
    /// They are accepted even if other rows have one.
    AcceptBlanks,
}

/// Differences between what a file shows and what was read, for reporting in the preview.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Unread {
    /// The whole sheet is hidden.
    pub(crate) hidden: bool,
    /// Number of formulas without a result.
    pub(crate) formulas: usize,
    /// The first line with hidden text or a deleted row.
    pub(crate) first_hidden_text: Option<u32>,
    /// Whether the file has a picture, text box or other object that could list flats.
    pub(crate) has_objects: bool,
    /// Whether the workbook has hidden rows, which were read.
    pub(crate) has_hidden_rows: bool,
}

/// The sheets of a file.
///
/// Hidden sheets have no lines, because users do not see them. Hidden rows and columns are read, so
/// that a forgotten filter cannot disenfranchise anyone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Book {
    pub sheets: Vec<Sheet>,
}

impl Book {
    /// Accepts the rows without asking for ID numbers, if the whole file has none.
    pub fn accept_without_ids(&mut self) {
        for sheet in &mut self.sheets {
            sheet.on_no_ids = OnNoIds::Accept;
        }
    }

    /// Accepts every row whose ID number is blank. One that cannot be read still needs a decision.
    pub fn accept_blank_ids(&mut self) {
        for sheet in &mut self.sheets {
            sheet.on_no_ids = OnNoIds::AcceptBlanks;
        }
    }

    pub(super) fn accepts_blank_ids(&self) -> bool {
        self.sheets.iter().all(|sheet| sheet.on_no_ids == OnNoIds::AcceptBlanks)
    }
}

/// A limit on the size of a file. Rolls are far smaller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Bound {
    /// The file size.
    #[error("more than 16 MiB")]
    File,
    /// The uncompressed size.
    #[error("more than 256 MiB unpacked")]
    Unpacked,
    /// The number of archive parts or tables.
    #[error("more than 2000 parts or 256 tables")]
    Parts,
    /// The number of sheets.
    #[error("more than 64 sheets")]
    Sheets,
    /// The number of lines in a sheet.
    #[error("more than 100000 lines")]
    Lines,
    /// The total number of cells, or of paragraphs in a Word document.
    #[error("more than 2000000 cells or paragraphs")]
    Cells,
}

/// Why a file cannot be read as a roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ImportRefusal {
    /// The file is empty.
    #[error("the file is empty")]
    Empty,
    /// An encrypted workbook.
    #[error(
        "the workbook is protected by a password; open it, remove the password and save it again"
    )]
    Password,
    /// The format predates Excel 97, or the `.xls` container is unreadable.
    #[error("an .xls that is damaged or older than Excel 97; open it and save it as .xlsx")]
    OldWorkbook,
    /// Another spreadsheet format, or a web page without a simple table.
    #[error(
        "a workbook of another format (.xlsb, .ods, XML or a complex web page); open it in Excel or WPS and save it as .xlsx"
    )]
    OtherWorkbook,
    /// Neither a workbook, text, nor a Word document with a simple table.
    #[error(
        "no table can be read from this file; copy or type the roll into Excel or WPS and save it as .xlsx"
    )]
    Unknown,
    /// The file exceeds a size limit.
    #[error("too large for a roll: {0}")]
    TooLarge(Bound),
    /// A workbook that is damaged.
    #[error("the workbook is damaged; open it and save it again")]
    Damaged,
    /// The columns could not be identified from headings or content.
    #[error("no line with column names found (at least room and area)")]
    NoColumns,
    /// The owners' names are masked, as in an export for staff.
    #[error(
        "the names are masked with asterisks, as in a list exported from Yepiao; use the original file with the full names"
    )]
    MaskedNames,
}
