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
pub(super) const MAX_TABLES: usize = 256;
/// The maximum number of non-empty cells in a file.
pub(super) const MAX_CELLS: usize = 2_000_000;
/// The maximum size of a cell, in bytes. No roll field is longer.
pub(super) const MAX_CELL: usize = 2_000;
/// The maximum size of a file, in bytes.
pub const MAX_FILE: usize = 16 << 20;
/// The limit on a workbook's unpacked size and on the memory used to read it, in bytes. A
/// compressed file can expand a thousandfold.
pub(super) const MAX_UNPACKED: u64 = 256 << 20;

/// Replaces bytes that cannot be decoded.
pub(super) const BROKEN: char = char::REPLACEMENT_CHARACTER;

/// The kind of a cell's content.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Kind {
    /// A text, or nothing.
    #[default]
    Text,
    /// A number of a spreadsheet: 15 digits are certain, the rest is lost.
    Number,
    /// A date: what the writer typed (`3-2`) is lost.
    Date,
}

/// A cell. Numbers are written out in decimal, without an exponent.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct Cell {
    pub text: String,
    pub kind: Kind,
    /// The content is in an earlier line, in a cell merged with this one.
    pub(crate) merged: bool,
    /// The cell goes on in further lines.
    pub(crate) spans: bool,
}

impl Cell {
    pub fn text(text: impl Into<String>) -> Self {
        Self { text: bounded(text.into()), ..Self::default() }
    }

    /// Whether a reader sees nothing in it.
    pub(super) fn is_blank(&self) -> bool {
        self.text.trim().is_empty()
    }

    pub fn is_empty(&self) -> bool {
        self.text.is_empty()
    }
}

/// Cuts a text to [`MAX_CELL`] bytes.
fn bounded(mut text: String) -> String {
    if text.len() > MAX_CELL {
        text.truncate(text.floor_char_boundary(MAX_CELL));
        text.shrink_to_fit();
    }
    text
}

/// Omits the text: cells hold names, numbers of identity cards and phones, which must not appear in
/// a log.
impl fmt::Debug for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}({} bytes)", self.kind, self.text.len())
    }
}

/// A line of a sheet that has content.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Line {
    /// As the spreadsheet program counts them, from 1.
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
}

impl Sheet {
    pub(super) const fn hidden(name: String) -> Self {
        Self { name, lines: Vec::new(), unread: Unread { hidden: true, formulas: 0 } }
    }
}

/// What a sheet has beside its lines, so that the preview can name it.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Unread {
    /// The whole sheet is hidden.
    pub(crate) hidden: bool,
    /// Number of formulas without a result.
    pub(crate) formulas: usize,
}

/// The sheets of a file. Sheets hidden in the spreadsheet program have no lines, because nobody who
/// looked at the file saw them. Hidden lines and columns are read, because a filter that was left
/// on must not take the vote from anybody.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Book {
    #[doc(hidden)]
    pub sheets: Vec<Sheet>,
}

/// A limit on the size of a file. Rolls are far smaller.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Bound {
    /// Bytes of the file.
    #[error("more than 16 MiB")]
    File,
    /// Bytes of the workbook's parts.
    #[error("more than 256 MiB unpacked")]
    Unpacked,
    /// Parts of the workbook, or tables in its sheets.
    #[error("more than 2000 parts or 256 tables")]
    Parts,
    /// Sheets.
    #[error("more than 64 sheets")]
    Sheets,
    /// Lines of a sheet.
    #[error("more than 100000 lines")]
    Lines,
    /// Cells of all sheets.
    #[error("more than 2000000 cells")]
    Cells,
}

/// Why a file cannot be read as a roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum ImportRefusal {
    /// No bytes at all.
    #[error("the file is empty")]
    Empty,
    /// An encrypted workbook.
    #[error(
        "the workbook is protected by a password; open it, remove the password and save it again"
    )]
    Password,
    /// A format older than Excel 97, or an `.xls` whose wrapping cannot be read.
    #[error("an .xls that is damaged or older than Excel 97; open it and save it as .xlsx")]
    OldWorkbook,
    /// Another spreadsheet format, or a web page without a simple table.
    #[error(
        "a workbook of another format (.xlsb, .ods, XML or a complex web page); open it in Excel or WPS and save it as .xlsx"
    )]
    OtherWorkbook,
    /// Neither a workbook, text, nor a Word document with a simple table.
    #[error(
        "no table can be read from this file; if the roll is a Word document, PDF or picture, copy or type it into Excel or WPS and save it as .xlsx"
    )]
    Unknown,
    /// Larger than a roll can be.
    #[error("too large for a roll: {0}")]
    TooLarge(Bound),
    /// A workbook that is damaged.
    #[error("the workbook is damaged; open it and save it again")]
    Damaged,
    /// No line names the columns, and their content does not tell either.
    #[error("no line with column names found (at least room, area and owner)")]
    NoColumns,
}
