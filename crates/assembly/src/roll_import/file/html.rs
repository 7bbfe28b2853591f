//! Reads the tables of a web page. Many property management systems export one and name it `.xls`.

use html5gum::emitters::callback::{CallbackEmitter, CallbackEvent};
use html5gum::{Span, Tokenizer};

use super::css::{self, StyleSheet};
use super::delimited;
use super::document::Document;
use super::grid::Budget;
use super::styled::Format;
use super::table::CellSpan;
use crate::roll_import::sheet::{Book, ImportRefusal, Unread};

/// The nesting depth up to which formats are tracked.
const MAX_DEPTH: usize = 64;
/// The number of characters of a tag's name that are kept.
const MAX_NAME: usize = 32;
/// A picture of this width, in pixels, could be a scanned list.
const MIN_SCAN_WIDTH: u32 = 300;

#[derive(Clone, Copy, PartialEq, Eq)]
enum HiddenTables {
    Skip,
    Read,
}

pub(super) fn read(bytes: &[u8]) -> Result<Book, ImportRefusal> {
    let text = delimited::decode(bytes).ok_or(ImportRefusal::OtherWorkbook)?;

    // An export button often saves a table that the page keeps hidden for this purpose.
    match read_page(&text, HiddenTables::Skip) {
        Err(ImportRefusal::OtherWorkbook) => read_page(&text, HiddenTables::Read),
        result => result,
    }
}

fn read_page(text: &str, hidden_tables: HiddenTables) -> Result<Book, ImportRefusal> {
    let mut page = Page {
        document: Document::new(Budget::default(), Unread::default(), ImportRefusal::OtherWorkbook),
        hidden_tables,
        styles: StyleSheet::default(),
        tag: Tag::default(),
        attribute: Vec::new(),
        open_elements: Vec::new(),
        is_row_removed: false,
    };

    // The default emitter collects attributes and syntax errors, of which there can be millions.
    let mut emitter =
        CallbackEmitter::new(|event: CallbackEvent<'_>, _: Span<()>| page.read_event(&event).err());
    emitter.naively_switch_states(true);
    let refusal = Tokenizer::new_with_emitter(text, emitter).flatten().next();

    match refusal {
        Some(refusal) => Err(refusal),
        None => page.document.finish(),
    }
}

/// A start tag, with the attributes that affect how it looks.
#[derive(Default)]
struct Tag {
    name: String,
    classes: String,
    style: String,
    is_hidden: bool,
    rows: u32,
    columns: u32,
    width: u32,
}

/// What an element passes on to its content.
#[derive(Clone, Copy, Default)]
struct Appearance {
    format: Format,
    /// Whether it takes no space, so that its cells and line breaks do not count.
    is_removed: bool,
    /// Whether it is a hidden cell under a merged one, which is how scripts merge cells.
    is_covered: bool,
    is_in_table: bool,
}

struct Page {
    document: Document,
    hidden_tables: HiddenTables,
    styles: StyleSheet,
    /// The latest tag, which has no name if it was an end tag.
    tag: Tag,
    /// The name of the latest attribute.
    attribute: Vec<u8>,
    open_elements: Vec<(String, Appearance)>,
    /// Whether the latest row of a visible table is hidden.
    is_row_removed: bool,
}

impl Page {
    fn read_event(&mut self, event: &CallbackEvent<'_>) -> Result<(), ImportRefusal> {
        match event {
            CallbackEvent::OpenStartTag { name } => {
                self.tag = Tag { name: read_name(name), ..Tag::default() };
            }
            CallbackEvent::AttributeName { name } => {
                self.attribute = name.to_vec();
                self.tag.is_hidden |= self.attribute == b"hidden";
            }
            CallbackEvent::AttributeValue { value } => {
                self.read_attribute(&String::from_utf8_lossy(value));
            }
            CallbackEvent::CloseStartTag { .. } => self.start_element()?,
            CallbackEvent::EndTag { name } => self.end_element(&read_name(name))?,
            CallbackEvent::String { value } => self.read_text(&String::from_utf8_lossy(value)),
            _ => {}
        }
        Ok(())
    }

    fn read_attribute(&mut self, value: &str) {
        let number = || value.trim().parse::<u32>().unwrap_or(0);
        match self.attribute.as_slice() {
            b"rowspan" => self.tag.rows = number(),
            b"colspan" => self.tag.columns = number(),
            b"width" => self.tag.width = number(),
            b"class" => self.tag.classes = value.to_owned(),
            b"style" => self.tag.style = value.to_owned(),
            _ => {}
        }
    }

    fn read_text(&mut self, text: &str) {
        let Appearance { format, is_covered, is_in_table, .. } = self.appearance();
        match self.tag.name.as_str() {
            "style" => self.styles.add(text),
            "script" | "title" | "noscript" | "rt" | "rp" => {}
            // Hidden menus and dialogs are not worth a warning.
            _ if is_covered || (format.is_hidden && !is_in_table) => {}
            _ => self.document.push_text(text, format),
        }
    }

    fn appearance(&self) -> Appearance {
        self.open_elements.last().map_or_default(|(_, appearance)| *appearance)
    }

    fn start_element(&mut self) -> Result<(), ImportRefusal> {
        let name = self.tag.name.clone();
        self.close_implied_elements(&name);

        let mut appearance = self.compute_appearance();
        match name.as_str() {
            "td" | "th" if appearance.is_removed && !self.appearance().is_removed => {
                self.document.end_cell()?;
                appearance.is_covered = self.document.is_under_merged_cell();
            }
            "tr" if !self.appearance().is_removed => {
                // A hidden row keeps its number, because merged cells count it.
                if std::mem::replace(&mut self.is_row_removed, appearance.is_removed) {
                    self.document.end_row()?;
                }
                self.document.start_row()?;
            }
            _ if appearance.is_removed => {}
            "table" => self.document.start_table()?,
            // Word saves the indent of a row as such a cell.
            "td" if self.tag.style.contains("mso-cell-special:placeholder") => {
                self.document.end_cell()?;
                self.document.skip_columns(self.tag.columns.max(1));
            }
            "td" | "th" => self.document.start_cell(CellSpan {
                rows: self.tag.rows,
                columns: self.tag.columns.max(1),
                continues_above: false,
            })?,
            "img" if self.tag.width < MIN_SCAN_WIDTH => {
                self.document.push_picture(appearance.format);
            }
            "img" | "iframe" | "embed" | "object" => self.document.note_object(),
            name if breaks_line(name) => self.document.break_line()?,
            _ => {}
        }

        if !is_void(&name) && self.open_elements.len() < MAX_DEPTH {
            self.open_elements.push((name, appearance));
        }
        Ok(())
    }

    fn compute_appearance(&self) -> Appearance {
        let Tag { name, classes, style, is_hidden, .. } = &self.tag;
        let parent = self.appearance();

        let format = Format {
            is_hidden: *is_hidden || name == "template",
            is_struck: matches!(name.as_str(), "del" | "s" | "strike"),
            is_superscript: name == "sup",
        };
        let format = format.combine(self.styles.find_format(name, classes));
        let mut format = css::read_declarations(style, format);

        let may_hide = parent.is_in_table || self.hidden_tables == HiddenTables::Skip;
        let is_removed = may_hide && format.is_hidden;
        format.is_hidden = is_removed || (parent.is_in_table && css::is_invisible(style));

        Appearance {
            format: parent.format.combine(format),
            is_removed: parent.is_removed || is_removed,
            is_covered: parent.is_covered,
            is_in_table: parent.is_in_table || name == "table",
        }
    }

    /// Closes the elements whose end tags HTML allows to be left out before this start tag.
    fn close_implied_elements(&mut self, name: &str) {
        let implied: &[&str] = match name {
            "td" | "th" => &["td", "th"],
            "tr" => &["td", "th", "tr", "caption", "colgroup"],
            "thead" | "tbody" | "tfoot" => &["tr", "thead", "tbody", "tfoot", "colgroup"],
            "p" | "div" | "table" => &["p"],
            "li" => &["li"],
            _ => &[],
        };
        for name in implied {
            self.close(name);
        }
    }

    /// Closes an element and everything in it, without looking beyond the current table.
    fn close(&mut self, name: &str) -> Option<Appearance> {
        let elements = &mut self.open_elements;
        let position = elements.iter().rposition(|(open, _)| open == name || open == "table")?;
        let appearance = elements.get(position).filter(|(open, _)| open == name)?.1;

        elements.truncate(position);
        Some(appearance)
    }

    fn end_element(&mut self, name: &str) -> Result<(), ImportRefusal> {
        self.tag.name.clear();
        let appearance = self.close(name).unwrap_or_else(|| self.appearance());

        match name {
            _ if appearance.is_removed => Ok(()),
            "table" => self.document.end_table(),
            "tr" => self.document.end_row(),
            "td" | "th" => self.document.end_cell(),
            _ if breaks_line(name) => self.document.break_line(),
            _ => Ok(()),
        }
    }
}

fn read_name(name: &[u8]) -> String {
    String::from_utf8_lossy(name).chars().take(MAX_NAME).collect()
}

/// Whether an element never has content or an end tag.
fn is_void(name: &str) -> bool {
    ["area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "wbr"]
        .contains(&name)
}

const fn breaks_line(name: &str) -> bool {
    matches!(name.as_bytes(), b"br" | b"p" | b"div" | b"li" | b"caption" | [b'h', b'1'..=b'6'])
}
