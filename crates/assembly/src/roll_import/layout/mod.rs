//! Finds a file's tables and identifies their columns from headings, content and manual mappings.

mod assign;
mod guess;
mod headings;
mod meaning;
mod missing;
mod parking;
mod recognise;
mod standing;
mod tables;

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use self::headings::{field_of, heading};
pub use self::missing::describe_missing_columns;
pub use self::recognise::recognise;
#[cfg(feature = "service")]
pub(super) use self::standing::identifies_new_owner;
pub(super) use self::standing::{Mark, mentions_transfer, resolve_expiry_marks};
use super::field::Field;
use super::notes::Note;
use super::section::Section;
use super::sheet::{Book, Cell, Line, MAX_COLUMNS, Markup, Sheet};

/// A person's assignment of columns to fields, by heading (`产权面积`) or by letter (`E`). Stored
/// for a community's next file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Mapping(pub BTreeMap<String, Field>);

impl Mapping {
    fn of_heading(&self, text: &str) -> Option<Field> {
        let wanted = heading(text);
        // `面积(套内)` and `面积(建筑)` are different headings, but `面积(㎡)` matches `面积`.
        let is_same = |key: &str| {
            !wanted.is_empty()
                && heading(key) == wanted
                && meaning::Meaning::of(key) == meaning::Meaning::of(text)
        };
        self.0
            .get(text)
            .or_else(|| self.0.iter().find(|(key, _)| is_same(key)).map(|(_, field)| field))
            .copied()
    }

    fn of_column(&self, column: &Column) -> Option<Field> {
        self.0.get(&column.letter).copied().or_else(|| self.of_heading(&column.heading))
    }
}

/// One column and the field that it was recognised as.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Column {
    /// The spreadsheet column letter, such as `A` or `AB`.
    pub letter: String,
    /// The heading as written, without line breaks; empty where there is none.
    pub heading: String,
    /// The field, or `None` if the user must map the column because it could affect voters or their
    /// weights.
    pub field: Option<Field>,
}

impl Column {
    /// The heading, or the letter if there is none.
    fn name(&self) -> String {
        if self.heading.is_empty() {
            self.letter.clone()
        } else {
            super::cells::shown(None, &self.heading)
        }
    }

    /// Whether a cell repeats the heading, one of its two lines, or another word for it.
    pub(super) fn is_headed(&self, text: &str) -> bool {
        let expected = heading(&self.heading);
        let text = heading(text);
        !text.is_empty()
            && (expected.starts_with(&text)
                || expected.ends_with(&text)
                || field_of(&text).is_some_and(|(field, _)| self.field == Some(field)))
    }
}

/// How a column contributes to its field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Role {
    /// The field's content.
    Whole,
    /// The phase or zone, prefixed to the building.
    Part,
    /// The floor, prefixed to the room.
    Floor,
    /// The level, for parking spaces whose numbering restarts on each one.
    Level,
    /// An extra area to add to the main one.
    Addend,
    /// A remark that says whether the row is about an owner.
    Relation,
    /// A status that shows whether the row is still valid.
    Standing,
    /// A co-owner's value for the field.
    CoOwner(u32),
}

/// The lines of a table.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Lines {
    /// Positions in the sheet's lines.
    Range(Range<usize>),
    /// Lines extracted from side-by-side tables, or joined from two sheets.
    Copied(Arc<Vec<Line>>),
}

impl Lines {
    fn of<'a>(&'a self, sheet: &'a Sheet) -> &'a [Line] {
        match self {
            Self::Range(range) => sheet.lines.get(range.clone()).unwrap_or_default(),
            Self::Copied(lines) => lines,
        }
    }
}

/// The position of a table in a sheet, and its columns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Layout {
    /// Name of the sheet; empty for text files.
    pub sheet: String,
    /// Line of the headings (the lower, if there are two); `None` if there are none.
    pub heading_line: Option<u32>,
    /// The columns, from left to right.
    pub columns: Vec<Column>,
    #[serde(skip)]
    pub(super) position: usize,
    #[serde(skip)]
    lines: Lines,
    /// The positions of the columns.
    #[serde(skip)]
    by_field: BTreeMap<(Field, Role), Vec<usize>>,
    /// The defaults for rows before the first section title.
    #[serde(skip)]
    pub(super) section: Section,
    /// The assumptions made for this table. The first table also holds file-wide notes.
    #[serde(skip)]
    pub(super) notes: Vec<Note>,
    /// The rows that the file marks as no longer valid, by line.
    #[serde(skip)]
    pub(super) marks: BTreeMap<u32, Mark>,
}

impl Layout {
    /// The layout of a row whose cells are already labelled with these fields.
    #[cfg(feature = "service")]
    pub(super) fn of_fields(fields: impl Iterator<Item = Field>) -> Self {
        let mut columns = Vec::new();
        let mut by_field = BTreeMap::new();
        for (index, field) in fields.enumerate() {
            let heading = field.title().to_owned();
            columns.push(Column { letter: letter(index), heading, field: Some(field) });
            by_field.insert((field, Role::Whole), vec![index]);
        }

        Self {
            sheet: String::new(),
            heading_line: None,
            columns,
            position: 0,
            lines: Lines::Range(0..0),
            by_field,
            section: Section::default(),
            notes: Vec::new(),
            marks: BTreeMap::new(),
        }
    }

    /// Whether a row needs review because its flat or owner is struck out.
    pub(super) fn asks_about_strikethrough(&self, line: &Line) -> bool {
        self.columns.iter().zip(&line.cells).any(|(column, cell)| {
            cell.markup == Some(Markup::Struck)
                && matches!(column.field, Some(Field::Name | Field::Room | Field::Address))
        })
    }

    /// The heading of a field's first column; empty without one.
    pub(super) fn heading_of(&self, field: Field) -> &str {
        self.of(field)
            .next()
            .and_then(|index| self.columns.get(index))
            .map_or("", |column| &column.heading)
    }

    /// Whether the table has billing or interior areas, which differ from registered ones.
    pub(super) fn has_other_areas(&self) -> bool {
        use meaning::{AreaKind, Meaning};
        matches!(
            Meaning::of(self.heading_of(Field::Area)),
            Meaning::Area(AreaKind::Billed | AreaKind::Inner)
        )
    }

    /// Positions of the columns that hold a field's content.
    pub(super) fn of(&self, field: Field) -> impl Iterator<Item = usize> + '_ {
        self.with_role(field, Role::Whole)
    }

    pub(super) fn with_role(&self, field: Field, role: Role) -> impl Iterator<Item = usize> + '_ {
        self.by_field.get(&(field, role)).into_iter().flatten().copied()
    }

    pub(super) fn has(&self, field: Field) -> bool {
        self.of(field).next().is_some()
    }

    /// A line's cells in the columns of a field.
    pub(super) fn cells<'a>(
        &'a self,
        line: &'a Line,
        field: Field,
    ) -> impl Iterator<Item = &'a Cell> {
        self.of(field).filter_map(|column| line.cell(column))
    }

    /// The roles of co-owners who have separate columns.
    pub(super) fn co_owners(&self) -> impl Iterator<Item = Role> + '_ {
        let all = (Field::Name, Role::CoOwner(0))..=(Field::Name, Role::CoOwner(u32::MAX));
        self.by_field.range(all).map(|((_, role), _)| *role)
    }

    /// The lines below the headings.
    pub(super) fn lines<'a>(&'a self, book: &'a Book) -> &'a [Line] {
        book.sheets.get(self.position).map_or_default(|sheet| self.lines.of(sheet))
    }
}

/// `A`, `B`, … `Z`, `AA`, …
fn letter(index: usize) -> String {
    let mut rest = index.min(MAX_COLUMNS);
    let mut letters = Vec::new();
    loop {
        letters
            .push(char::from(b'A'.saturating_add(u8::try_from(rest.rem_euclid(26)).unwrap_or(0))));
        match rest.div_euclid(26).checked_sub(1) {
            Some(next) => rest = next,
            None => break,
        }
    }
    letters.into_iter().rev().collect()
}
