//! Reads the tables of a Word document (ECMA-376 part 1, section 17.4).

use std::collections::BTreeMap;
use std::io::{BufReader, Cursor, Read};

use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::document::Document;
use super::grid::Budget;
use super::styled::Format;
use super::table::CellSpan;
use super::xml::{find_attribute, find_number};
use crate::roll_import::sheet::{Book, ImportRefusal, Unread};

/// The part with the document's text.
pub(super) const MAIN_PART: &str = "word/document.xml";
const STYLES_PART: &str = "word/styles.xml";

/// Word allows fewer styles than this.
const MAX_STYLES: usize = 5_000;
/// The number of grid columns whose widths are considered.
const MAX_GRID_COLUMNS: usize = 1_024;
/// A grid column below this width (3 mm, in twentieths of a point) cannot hold a character.
const MIN_COLUMN_WIDTH: u32 = 170;

/// Reads a document whose size [`super::parts::select`] has checked.
pub(super) fn read(bytes: &[u8], budget: Budget, unread: Unread) -> Result<Book, ImportRefusal> {
    let mut archive = ZipArchive::new(Cursor::new(bytes)).map_err(|_| ImportRefusal::Damaged)?;
    let styles = archive.by_name(STYLES_PART).map_or_default(read_styles);
    let part = archive.by_name(MAIN_PART).map_err(|_| ImportRefusal::Unknown)?;
    let mut reader = Reader::from_reader(BufReader::new(part));
    reader.config_mut().expand_empty_elements = true;

    let mut body = Body {
        document: Document::new(budget, unread, ImportRefusal::Unknown),
        styles,
        paragraph_format: Format::default(),
        format: Format::default(),
        grid: TableGrid::default(),
        skipped_depth: 0,
        is_in_text: false,
        is_in_row_properties: false,
        is_in_unread_box: false,
    };
    let mut buffer = Vec::new();
    loop {
        buffer.clear();
        match reader.read_event_into(&mut buffer).map_err(|_| ImportRefusal::Damaged)? {
            Event::Start(tag) => body.start_element(&tag)?,
            Event::End(tag) => body.end_element(tag.local_name().as_ref())?,
            Event::Text(text) if body.is_in_text => body.push_text(&text),
            Event::CData(text) if body.is_in_text => body.push_text(&text),
            Event::GeneralRef(name) if body.is_in_text => {
                let reference = format!("&{};", &*name);
                body.push_text(&unescape(&reference).map_err(|_| ImportRefusal::Damaged)?);
            }
            Event::Eof => return body.document.finish(),
            _ => {}
        }
    }
}

/// Returns the format of each named style.
fn read_styles(part: impl Read) -> BTreeMap<String, Format> {
    let mut reader = Reader::from_reader(BufReader::new(part));
    let mut buffer = Vec::new();
    let mut styles: BTreeMap<String, Format> = BTreeMap::new();
    let mut id = String::new();
    let mut format = Format::default();

    while styles.len() < MAX_STYLES {
        buffer.clear();
        match reader.read_event_into(&mut buffer) {
            Ok(Event::Start(tag) | Event::Empty(tag)) => match tag.local_name().as_ref() {
                "style" => {
                    id = find_attribute(&tag, "styleId").unwrap_or_default();
                    format = Format::default();
                }
                "basedOn" => format = find_style(&styles, &tag),
                _ => format.apply_property(&tag),
            },
            Ok(Event::End(tag)) if tag.local_name().as_ref() == "style" => {
                styles.insert(std::mem::take(&mut id), format);
            }
            Ok(Event::Eof) | Err(_) => break,
            Ok(_) => {}
        }
    }
    styles
}

fn find_style(styles: &BTreeMap<String, Format>, tag: &BytesStart<'_>) -> Format {
    find_attribute(tag, "val").and_then(|id| styles.get(&id).copied()).unwrap_or_default()
}

/// The grid of the current table.
#[derive(Default)]
struct TableGrid {
    columns: u32,
    /// The columns that are too narrow to hold text, in order.
    slivers: Vec<u32>,
    /// The column at which the next cell starts.
    position: u32,
}

impl TableGrid {
    fn add_column(&mut self, width: Option<u32>) {
        let is_sliver = width.is_some_and(|width| width < MIN_COLUMN_WIDTH);
        if is_sliver && self.slivers.len() < MAX_GRID_COLUMNS {
            self.slivers.push(self.columns);
        }
        self.columns = self.columns.saturating_add(1);
    }

    /// Moves past some columns, and returns how many of them are wide enough to see.
    fn advance(&mut self, count: u32) -> u32 {
        let start = self.position;
        self.position = start.saturating_add(count);

        // Some generators give every column a token width, and leave the layout to Word.
        if self.count_slivers_before(self.columns) == self.columns {
            return count;
        }
        let earlier = self.count_slivers_before(start);
        count.saturating_sub(self.count_slivers_before(self.position).saturating_sub(earlier))
    }

    fn count_slivers_before(&self, column: u32) -> u32 {
        u32::try_from(self.slivers.partition_point(|sliver| *sliver < column)).unwrap_or(0)
    }
}

struct Body {
    document: Document,
    styles: BTreeMap<String, Format>,
    paragraph_format: Format,
    /// The format of the current run.
    format: Format,
    grid: TableGrid,
    /// The number of elements that must end before reading continues.
    skipped_depth: usize,
    is_in_text: bool,
    is_in_row_properties: bool,
    is_in_unread_box: bool,
}

impl Body {
    fn start_element(&mut self, tag: &BytesStart<'_>) -> Result<(), ImportRefusal> {
        let name = tag.local_name();
        let name: &str = name.as_ref();
        self.is_in_text = name == "t";
        if self.skipped_depth > 0 {
            self.skipped_depth = self.skipped_depth.saturating_add(1);
            return Ok(());
        }
        self.is_in_unread_box = false;

        match name {
            "del" if self.is_in_row_properties => {
                self.document.note_hidden_text();
                self.is_in_row_properties = false;
                // Skip this element, the row's properties and the row.
                self.skipped_depth = 3;
            }
            // Tracked deletions, pronunciation guides, and copies of drawings for older programs.
            "del" | "moveFrom" | "rt" | "Fallback" => self.skipped_depth = 1,
            // Earlier formatting.
            "rPrChange" | "pPrChange" | "tcPrChange" | "trPrChange" | "tblGridChange" => {
                self.skipped_depth = 1;
            }
            // A box that floats above a table need not belong to the cell that it is anchored in.
            "txbxContent" if self.document.is_in_table() => {
                self.is_in_unread_box = true;
                self.skipped_depth = 1;
            }
            "txbxContent" => self.document.break_line()?,
            "tbl" => {
                self.grid = TableGrid::default();
                self.document.start_table()?;
            }
            "gridCol" => self.grid.add_column(find_number(tag, "w")),
            "tr" => self.grid.position = 0,
            "trPr" => self.is_in_row_properties = true,
            "gridBefore" => {
                let count = find_number(tag, "val").unwrap_or(0);
                self.document.skip_columns(self.grid.advance(count));
            }
            "tc" => self.document.start_cell(CellSpan::SINGLE)?,
            "gridSpan" => self.document.span.columns = find_number(tag, "val").unwrap_or(1),
            "vMerge" => {
                let value = find_attribute(tag, "val");
                self.document.span.continues_above = value.as_deref() != Some("restart");
            }
            "p" => self.paragraph_format = Format::default(),
            "pStyle" => self.paragraph_format = find_style(&self.styles, tag),
            "r" => self.format = self.paragraph_format,
            "rStyle" => self.format = self.format.combine(find_style(&self.styles, tag)),
            "tab" => self.push_text(" "),
            "noBreakHyphen" => self.push_text("-"),
            "br" | "cr" if !self.format.is_hidden => self.document.break_line()?,
            "inline" | "imagedata" | "sym" => self.document.push_picture(self.format),
            _ => self.format.apply_property(tag),
        }
        Ok(())
    }

    fn end_element(&mut self, name: &str) -> Result<(), ImportRefusal> {
        self.is_in_text = false;
        if self.skipped_depth > 0 {
            self.skipped_depth = self.skipped_depth.saturating_sub(1);
            return Ok(());
        }

        match name {
            "tbl" => self.document.end_table()?,
            "tr" => self.document.end_row()?,
            "trPr" => self.is_in_row_properties = false,
            "tc" => {
                self.document.span.columns = self.grid.advance(self.document.span.columns.max(1));
                self.document.end_cell()?;
            }
            "p" => self.document.break_line()?,
            _ => {}
        }
        Ok(())
    }

    fn push_text(&mut self, text: &str) {
        if self.skipped_depth == 0 {
            self.document.push_text(text, self.format);
        } else if self.is_in_unread_box && !text.trim().is_empty() {
            self.document.note_object();
        }
    }
}
