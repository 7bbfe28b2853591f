//! A report made of paragraphs and tables. It is rendered as A4 pages or as a spreadsheet.

use maud::{Html, html};
use rust_xlsxwriter::XlsxError;
use yepiao_assembly::fund::Yuan;
use yepiao_election::language::Language;
use yepiao_election::rules::Calendar;
use yepiao_election::weight::SquareMetres;

use crate::render::print::frame::{Frame, NOT_FOR_POSTING, Sheet};
use crate::render::print::{Document, PAGE_NUMBER_STYLE};
use crate::render::workbook::{Cell, build_table_xlsx};

pub(super) const STYLE: &str = include_str!("styles/report.css");

/// A table of up to this many rows is kept on one page.
const MAX_SHORT_TABLE_ROWS: usize = 20;
/// A table with more columns is printed smaller, so that flats and phone numbers stay on one line.
const MAX_COLUMNS_IN_USUAL_FONT: usize = 8;

/// A table's headings and rows.
type Table = (&'static [&'static str], Vec<Vec<Cell>>);

/// The size of a blank area to be filled in by hand.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum BlankSize {
    Lines,
    HalfPage,
}

enum Block {
    Heading(String),
    Text(String),
    /// Paragraphs in a small font.
    Notes(Vec<String>),
    Table(Table),
    /// Small tables with their titles, in two columns.
    TwoColumns(Vec<(String, Table)>),
    /// A labelled empty box for handwriting.
    Blank(&'static str, BlankSize),
    /// Ends the current sheet with its footer, and starts a new one.
    PageBreak,
}

/// A report that is being built.
pub struct Report {
    pub title: &'static str,
    blocks: Vec<Block>,
    /// The title of each person who signs the first sheet.
    signers: Vec<String>,
    /// Whether this is a blank form, which nobody stamps.
    is_form: bool,
    /// Whether it has exact areas that the public does not get.
    is_restricted: bool,
    /// The table for the `.xlsx` version, if the report has one.
    spreadsheet: Option<Table>,
}

impl Report {
    pub const fn new(title: &'static str) -> Self {
        Self {
            title,
            blocks: Vec::new(),
            signers: Vec::new(),
            is_form: false,
            is_restricted: false,
            spreadsheet: None,
        }
    }

    /// A blank form that others fill in.
    pub fn new_form(title: &'static str) -> Self {
        Self { is_form: true, ..Self::new(title) }
    }

    pub fn add_heading(&mut self, text: impl Into<String>) {
        self.blocks.push(Block::Heading(text.into()));
    }

    pub fn add_text(&mut self, text: impl Into<String>) {
        self.blocks.push(Block::Text(text.into()));
    }

    pub fn add_notes(&mut self, paragraphs: Vec<String>) {
        self.blocks.push(Block::Notes(paragraphs));
    }

    /// Adds a table. An empty table is printed as 无, so that nobody thinks that its rows were left
    /// out.
    pub fn add_table(&mut self, headings: &'static [&'static str], rows: Vec<Vec<Cell>>) {
        self.blocks.push(if rows.is_empty() {
            Block::Text("无。".into())
        } else {
            Block::Table((headings, rows))
        });
    }

    pub fn add_two_columns(&mut self, tables: Vec<(String, Table)>) {
        self.blocks.push(Block::TwoColumns(tables));
    }

    pub fn add_blank_field(&mut self, label: &'static str, size: BlankSize) {
        self.blocks.push(Block::Blank(label, size));
    }

    pub fn add_page_break(&mut self) {
        self.blocks.push(Block::PageBreak);
    }

    pub fn set_spreadsheet(&mut self, headings: &'static [&'static str], rows: Vec<Vec<Cell>>) {
        self.spreadsheet = Some((headings, rows));
    }

    /// Marks the printout and the spreadsheet as not for posting.
    pub const fn restrict(&mut self) {
        self.is_restricted = true;
    }

    /// Adds a signature line for each signer.
    pub fn with_signatures(mut self, signers: &[&str]) -> Self {
        self.signers = signers.iter().copied().map(str::to_owned).collect();
        self
    }

    /// Renders the report for printing.
    pub fn to_document(&self, frame: &Frame) -> Document {
        let frame = if self.is_form { frame.clone().without_seal() } else { frame.clone() };
        let frame = if self.is_restricted { frame.not_for_posting() } else { frame };
        let render_sheet = |index: usize, blocks: &[Block]| {
            let body = html! { @for block in blocks { (render_block(block, &frame.calendar)) } };
            let signers = if index == 0 { self.signers.as_slice() } else { &[] };
            let sheet =
                Sheet { class: "report", title: self.title, body, signers, ..Sheet::default() };
            frame.render(&sheet)
        };

        let sheets = self.blocks.split(|block| matches!(block, Block::PageBreak));
        let pages =
            html! { @for (index, blocks) in sheets.enumerate() { (render_sheet(index, blocks)) } };
        frame.to_document(self.title, &[PAGE_NUMBER_STYLE, STYLE], pages)
    }

    pub fn into_workbook(self, calendar: &Calendar) -> Option<Result<Vec<u8>, XlsxError>> {
        let mark = if self.is_restricted { NOT_FOR_POSTING } else { "" };
        let title = format!("{}{mark}", self.title);
        let (headings, rows) = self.spreadsheet?;
        let offset_minutes = calendar.utc_offset_minutes;
        Some(build_table_xlsx(&title, headings, rows, Language::Chinese, offset_minutes))
    }
}

fn render_block(block: &Block, calendar: &Calendar) -> Html {
    match block {
        Block::Heading(text) => html! { h2 { (text) } },
        Block::Text(text) => html! { p { (text) } },
        Block::Notes(paragraphs) => html! { @for text in paragraphs { p.note { (text) } } },
        Block::Table(table) => render_table(table, calendar),
        Block::TwoColumns(tables) => html! {
            div.beside {
                @for (title, table) in tables {
                    section { h2 { (title) } (render_table(table, calendar)) }
                }
            }
        },
        Block::Blank(label, size) => {
            html! { p.room.tall[*size == BlankSize::HalfPage] { (label) } }
        }
        Block::PageBreak => html! {},
    }
}

fn render_table(table: &Table, calendar: &Calendar) -> Html {
    let (headings, rows) = table;

    html! {
        table.short[rows.len() <= MAX_SHORT_TABLE_ROWS].dense[
            headings.len() > MAX_COLUMNS_IN_USUAL_FONT
        ] {
            thead { tr { @for heading in *headings { th { (heading) } } } }
            tbody { @for row in rows { tr { @for cell in row { (render_cell(cell, calendar)) } } } }
        }
    }
}

fn render_cell(cell: &Cell, calendar: &Calendar) -> Html {
    match cell {
        Cell::Empty => html! { td {} },
        Cell::Text(share) if share.ends_with('%') => html! { td.n { (share) } },
        Cell::Text(text) => html! { td { (text) } },
        Cell::Label([zh, _]) => html! { td { (zh) } },
        Cell::Number(number) => html! { td.n { (number) } },
        Cell::Area(area) => html! { td.n { (SquareMetres(*area)) } },
        Cell::Money(fen) => html! { td.n { (Yuan(*fen)) } },
        Cell::Time(at) => {
            html! { td { (calendar.end_in_words(at.as_millis()).map_or_default(|[zh, _]| zh)) } }
        }
    }
}
