//! Finds what one XML part of a workbook or Word document contains besides plain cells.

use quick_xml::events::BytesStart;

use super::docx;
use super::xml::{find_attribute, find_number};
use crate::roll_import::omissions::mentions_flat;
use crate::roll_import::sheet::{Bound, ImportRefusal, MAX_CELL, MAX_CELLS, MAX_LINES, Unread};

/// A picture of this width (8 cm, in EMU) could be a scanned list. Seals and logos are narrower.
const MIN_SCAN_WIDTH: u32 = 2_880_000;

/// The parts of a Word document that appear around its text.
const MARGIN_PARTS: [&str; 4] = ["word/header", "word/footer", "word/footnotes", "word/endnotes"];

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum PartKind {
    /// A worksheet or the shared strings.
    Cells,
    /// A worksheet's text boxes and pictures.
    Drawing,
    Body,
    Margin,
    #[default]
    Other,
}

#[derive(Default)]
pub(super) struct Survey {
    kind: PartKind,
    /// Whether a workbook's cell changes its format midway.
    pub(super) has_runs: bool,
    unread: Unread,
    is_in_hidden_row: bool,
    is_in_picture: bool,
    is_in_text: bool,
    /// The start of the text that no reader will see.
    text: String,
    rows: usize,
    paragraphs: usize,
}

impl Survey {
    pub(super) fn new(part_name: &str) -> Self {
        let kind = match part_name {
            docx::MAIN_PART => PartKind::Body,
            "xl/sharedstrings.xml" => PartKind::Cells,
            name if name.starts_with("xl/worksheets/") => PartKind::Cells,
            name if name.starts_with("xl/drawings/") => PartKind::Drawing,
            name if MARGIN_PARTS.iter().any(|start| name.starts_with(start)) => PartKind::Margin,
            _ => PartKind::Other,
        };

        Self { kind, ..Self::default() }
    }

    /// Refuses a Word document as soon as it exceeds a limit, since reading it all takes long.
    pub(super) fn read_tag(&mut self, tag: &BytesStart<'_>) -> Result<(), ImportRefusal> {
        use PartKind::{Body, Cells, Drawing, Margin};

        self.is_in_text = false;
        match (self.kind, tag.local_name().as_ref()) {
            (Cells, "rPr") => self.has_runs = true,
            (Cells, "row") => {
                let hidden = find_attribute(tag, "hidden");
                self.is_in_hidden_row = matches!(hidden.as_deref(), Some("1" | "true"));
            }
            (Cells, "v" | "is") if self.is_in_hidden_row => self.unread.has_hidden_rows = true,
            (Body, "p") => self.paragraphs = self.paragraphs.saturating_add(1),
            (Body, "tr") => self.rows = self.rows.saturating_add(1),
            (Body, "OLEObject" | "altChunk") | (Cells, "oleObject") => {
                self.unread.has_objects = true;
            }
            (Body | Drawing, "pic") => self.is_in_picture = true,
            (Body | Drawing, "ext") if self.is_in_picture => {
                if let Some(width) = find_number(tag, "cx") {
                    self.is_in_picture = false;
                    self.unread.has_objects |= width >= MIN_SCAN_WIDTH;
                }
            }
            (Drawing | Margin, "t") => self.is_in_text = true,
            (Drawing | Margin, "p" | "tab" | "br") if self.text.len() < MAX_CELL => {
                self.text.push(' ');
            }
            _ => {}
        }

        if self.rows > MAX_LINES {
            Err(ImportRefusal::TooLarge(Bound::Lines))
        } else if self.paragraphs > MAX_CELLS {
            Err(ImportRefusal::TooLarge(Bound::Cells))
        } else {
            Ok(())
        }
    }

    pub(super) fn read_text(&mut self, text: &str) {
        if self.is_in_text && self.text.len() < MAX_CELL {
            self.text.extend(text.chars().take(MAX_CELL));
        }
    }

    pub(super) fn add_to(&self, unread: &mut Unread) {
        unread.has_hidden_rows |= self.unread.has_hidden_rows;
        unread.has_objects |= self.unread.has_objects || mentions_flat(&self.text);
    }
}
