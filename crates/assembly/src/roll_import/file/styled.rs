//! Reduces formatted text to what it means to a person who reads it. Every file format uses these
//! rules.

use quick_xml::events::BytesStart;

use super::xml::find_attribute;
use crate::roll_import::sheet::{Cell, MAX_CELL, Markup};

/// The formatting that changes what a run of text means.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Format {
    pub(super) is_hidden: bool,
    pub(super) is_struck: bool,
    pub(super) is_superscript: bool,
}

/// Workbooks keep their strings apart from their cells, so a change of format travels inside the
/// string as one of these noncharacters, which Unicode reserves for internal use.
const PLAIN_MARKER: char = '\u{fdd0}';
const STRUCK_MARKER: char = '\u{fdd1}';
const SUPERSCRIPT_MARKER: char = '\u{fdd2}';
const MARKERS: [char; 3] = [PLAIN_MARKER, STRUCK_MARKER, SUPERSCRIPT_MARKER];

impl Format {
    pub(super) const fn combine(self, other: Self) -> Self {
        Self {
            is_hidden: self.is_hidden || other.is_hidden,
            is_struck: self.is_struck || other.is_struck,
            is_superscript: self.is_superscript || other.is_superscript,
        }
    }

    /// Applies a run property of Word or Excel. Other elements have no effect.
    pub(super) fn apply_property(&mut self, tag: &BytesStart<'_>) {
        let value = || find_attribute(tag, "val");
        let is_on = || !matches!(value().as_deref(), Some("0" | "false" | "off"));

        match tag.local_name().as_ref() {
            "vanish" => self.is_hidden = is_on(),
            "strike" => self.is_struck = is_on(),
            // WPS follows every `strike` with a `dstrike` that is switched off.
            "dstrike" => self.is_struck |= is_on(),
            "vertAlign" => self.is_superscript = value().as_deref() == Some("superscript"),
            _ => {}
        }
    }

    /// The character that starts a run in this format, for [`apply_formats`].
    pub(super) const fn marker(self) -> char {
        if self.is_struck {
            STRUCK_MARKER
        } else if self.is_superscript {
            SUPERSCRIPT_MARKER
        } else {
            PLAIN_MARKER
        }
    }
}

/// Collects the visible runs of a cell or paragraph.
#[derive(Default)]
pub(super) struct StyledText {
    /// The runs that are neither struck out nor superscript.
    plain: String,
    /// The plain and the struck-out runs.
    baseline: String,
    superscript: String,
    pub(super) has_picture: bool,
}

impl StyledText {
    pub(super) fn push(&mut self, character: char, format: Format) {
        let is_square_metres = character == '2' && self.baseline.ends_with(['m', 'M']);
        if format.is_superscript && !is_square_metres && character != '#' {
            append(&mut self.superscript, character);
            return;
        }

        append(&mut self.baseline, character);
        if !format.is_struck {
            append(&mut self.plain, character);
        }
    }

    pub(super) fn into_cell(self) -> Cell {
        let count_letters = |text: &str| text.matches(char::is_alphanumeric).count();
        let has_struck_text = self.plain.len() < self.baseline.len()
            && count_letters(&self.plain) < count_letters(&self.baseline);

        // Text that nothing replaces is kept, because dropping it could remove a flat.
        let (text, markup) = if has_struck_text && count_letters(&self.plain) == 0 {
            (self.baseline, Some(Markup::Struck))
        } else if self.plain.trim().is_empty() {
            (self.superscript, None)
        } else if self.has_picture {
            (self.plain, Some(Markup::Picture))
        } else if has_struck_text {
            (self.plain, Some(Markup::PartlyStruck))
        } else {
            let has_superscript = !self.superscript.trim().is_empty();
            (self.plain, has_superscript.then_some(Markup::Superscript))
        };

        Cell { markup, ..Cell::text(super::delimited::strip_text_marker(text.trim())) }
    }
}

/// Appends a character, unless it repeats a space or line break.
fn append(text: &mut String, character: char) {
    let is_repeated = match character {
        ' ' => text.ends_with([' ', '\n']),
        '\n' => text.ends_with('\n'),
        _ => false,
    };
    if !is_repeated && text.len() < MAX_CELL {
        text.push(character);
    }
}

/// Resolves the markers in a workbook's cell. `format` is the cell's own, which applies up to the
/// first marker.
pub(super) fn apply_formats(cell: Cell, mut format: Format) -> Cell {
    if !format.is_struck && (cell.text.is_ascii() || !cell.text.contains(MARKERS)) {
        return cell;
    }

    let mut text = StyledText::default();
    for character in cell.text.chars() {
        if MARKERS.contains(&character) {
            format.is_struck = character == STRUCK_MARKER;
            format.is_superscript = character == SUPERSCRIPT_MARKER;
        } else {
            text.push(character, format);
        }
    }
    Cell { kind: cell.kind, ..text.into_cell() }
}
