//! The cells of one row by field, and their masked form for display.

use yepiao_election::roll::masked_name;

use super::field::Field;
use super::habits::Conventions;
use super::layout::{Layout, Mark, Role};
use super::sheet::{Cell, Line, Markup};
use super::value::{identity, owner, phone, width};

/// The cells of a row by field.
pub(super) struct Cells<'a> {
    pub(super) layout: &'a Layout,
    pub(super) habits: &'a Conventions,
    line: &'a Line,
    /// Manual corrections that override the cells.
    fixes: Vec<(Field, &'a str)>,
}

impl<'a> Cells<'a> {
    pub(super) const fn new(
        layout: &'a Layout,
        habits: &'a Conventions,
        line: &'a Line,
        fixes: Vec<(Field, &'a str)>,
    ) -> Self {
        Self { layout, habits, line, fixes }
    }

    /// Overrides a field's cell with the given text.
    pub(super) fn replace(&mut self, field: Field, text: &'a str) {
        self.fixes.push((field, text));
    }

    /// The non-blank cells with this field and role, paired with their headings.
    pub(super) fn with_role(
        &self,
        field: Field,
        role: Role,
    ) -> impl Iterator<Item = (&'a str, &'a Cell)> {
        let layout = self.layout;
        let line = self.line;
        let cells = layout.with_role(field, role).filter_map(move |index| {
            Some((layout.columns.get(index)?.heading.as_str(), line.cell(index)?))
        });
        cells.filter(move |(_, cell)| is_usable(field, cell))
    }

    /// The co-owners listed in separate columns. Empty if the owners were entered manually.
    pub(super) fn co_owners(&self) -> Vec<Role> {
        let is_named = |role: &Role| {
            let name = width::tight(&self.first_cell(Field::Name, *role).text);
            let is_first = name == width::tight(&self.first_cell(Field::Name, Role::Whole).text);
            name.contains(char::is_alphabetic)
                && !owner::is_word(&name)
                && !name.contains("单独")
                && !is_first
        };
        self.layout.co_owners().filter(|_| !self.is_typed(Field::Name)).filter(is_named).collect()
    }

    /// Returns a field's cell, with any co-owners' names, ID numbers or shares appended.
    pub(super) fn cell(&self, field: Field) -> Cell {
        if let Some((_, text)) = self.fixes.iter().rev().find(|(fixed, _)| *fixed == field) {
            return Cell::text(*text);
        }

        let mut cell = self.first_cell(field, Role::Whole);
        if matches!(field, Field::Name | Field::IdNumber | Field::Share) {
            // Use a placeholder for a missing number, so that the rest still line up with their
            // owners.
            let text = |cell: Cell| {
                if field == Field::IdNumber && numbers(&cell).is_empty() {
                    "无".into()
                } else {
                    cell.text
                }
            };
            for role in self.co_owners() {
                let further = text(self.first_cell(field, role));
                if !further.is_empty() {
                    cell = Cell::text(format!("{}、{further}", text(cell)));
                }
            }
        }
        cell
    }

    /// The first non-empty cell among a field's columns.
    pub(super) fn first_cell(&self, field: Field, role: Role) -> Cell {
        let mut cells = self.with_role(field, role).map(|(_, cell)| cell);
        let mut first = cells.next().cloned().unwrap_or_default();
        if let Some(text) = strip_note_mark(field, &first.text) {
            first.text.truncate(text.len());
        }

        // Personal and company IDs may have separate columns. A row with both needs review.
        match cells.next().filter(|_| field == Field::IdNumber) {
            Some(second) if second.text != first.text => {
                Cell::text(format!("{}、{}", first.text, second.text))
            }
            _ => first,
        }
    }

    /// Any sign in the file that the row is no longer valid.
    pub(super) fn mark(&self) -> Option<Mark> {
        let is_struck = self.layout.asks_about_strikethrough(self.line);
        let mark = self.layout.marks.get(&self.line.number).copied();
        mark.or(is_struck.then_some(Mark::Outdated("删除线")))
    }

    /// The file's own cells with the owner and any co-owners, even if they were corrected.
    pub(super) fn list_name_cells(&self) -> impl Iterator<Item = &'a Cell> {
        let cells = self.layout.columns.iter().zip(&self.line.cells);
        cells.filter(|(column, _)| column.field == Some(Field::Name)).map(|(_, cell)| cell)
    }

    /// Joins all remarks. Values from columns other than 备注 include their heading, since a bare `是`
    /// would be meaningless.
    pub(super) fn remarks(&self) -> String {
        let headed = [Role::Standing, Role::Relation]
            .into_iter()
            .flat_map(|role| self.with_role(Field::Remark, role));
        let headed = headed.map(|(heading, cell)| match heading {
            "" => cell.text.trim().to_owned(),
            _ => format!("{heading}：{}", cell.text.trim()),
        });
        let all = [self.all(Field::Remark)].into_iter().chain(headed);
        all.filter(|text| !text.is_empty()).collect::<Vec<_>>().join("；")
    }

    /// Whether the field was overridden manually.
    pub(super) fn is_typed(&self, field: Field) -> bool {
        self.fixes.iter().any(|(fixed, _)| *fixed == field)
    }

    pub(super) fn text(&self, field: Field) -> String {
        self.cell(field).text
    }

    /// The content of all columns of a field.
    pub(super) fn all(&self, field: Field) -> String {
        if self.is_typed(field) {
            return self.text(field);
        }
        let texts = self
            .layout
            .cells(self.line, field)
            .filter(|cell| is_usable(field, cell))
            .map(|cell| cell.text.trim());
        texts.collect::<Vec<_>>().join("/")
    }
}

/// Removes a note mark that was typed as a superscript character, as in `201¹`.
pub(super) fn strip_note_mark(field: Field, text: &str) -> Option<&str> {
    if text.is_ascii() || !matches!(field, Field::Room | Field::Address | Field::Name) {
        return None;
    }

    let bare = text.trim_end_matches(|last| matches!(last, '¹' | '²' | '³' | '⁰'..='⁾'));
    (bare.len() < text.len()).then_some(bare)
}

/// A struck-out phone number is ignored, because an owner's codes could go to somebody else.
fn is_usable(field: Field, cell: &Cell) -> bool {
    !cell.is_blank() && (field != Field::Phone || cell.markup != Some(Markup::Struck))
}

/// Splits a cell into ID numbers at punctuation, and at spaces if every part is long enough.
pub(super) fn numbers(cell: &Cell) -> Vec<String> {
    if !cell.is_empty() && cell.text.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return split_joined_ids(cell.text.clone());
    }

    // A narrow column makes people break a number across lines.
    let unwrapped = width::tight(&cell.text);
    if cell.text.contains('\n') && identity::is_card(&unwrapped) {
        return vec![unwrapped];
    }

    let text = width::plain(&cell.text.replace(['\n', '\r'], "、"));
    let mut numbers = Vec::new();
    for part in text.split(['、', ',', ';', '/', '|', '\\', '&', '和', '与', '及']) {
        let words: Vec<&str> = part.split([' ', '+']).filter(|word| !word.is_empty()).collect();
        if words.len() > 1 && words.iter().all(|word| word.len() >= 15) {
            numbers.extend(words.into_iter().map(str::to_owned));
        } else if !words.is_empty() {
            numbers.extend(split_joined_ids(part.replace(' ', "")));
        }
    }
    numbers
}

/// Splits two card numbers that were written together, if both check digits are right.
fn split_joined_ids(number: String) -> Vec<String> {
    match number.split_at_checked(18) {
        Some((first, second)) if identity::is_card(second) && identity::is_card(first) => {
            vec![first.to_owned(), second.to_owned()]
        }
        _ => vec![number],
    }
}

/// An unmasked cell of a row.
#[derive(Clone, PartialEq, Eq)]
pub struct RowCell {
    /// The spreadsheet column letter.
    pub letter: String,
    /// The column's heading as written.
    pub heading: String,
    /// The field that the column was recognised as.
    pub field: Option<Field>,
    /// Returns the cell's text. A merged cell takes the text from its first row.
    pub text: String,
}

/// Returns a line's non-empty cells, unmasked.
pub(super) fn whole(layout: &Layout, line: &Line) -> Vec<RowCell> {
    let cells =
        layout.columns.iter().zip(&line.cells).filter(|(_, cell)| !cell.text.trim().is_empty());
    let cells = cells.map(|(column, cell)| RowCell {
        letter: column.letter.clone(),
        heading: column.heading.clone(),
        field: column.field,
        text: cell.text.clone(),
    });
    cells.collect()
}

/// Masks text from a [`Waiting`](super::Waiting) or [`Correction`](super::Correction).
///
/// Names are reduced to their first character and remarks are hidden. Organisation names and
/// placeholders such as `空置` are unchanged.
pub fn discreet(column: Option<Field>, text: &str) -> String {
    match column {
        Some(Field::Name | Field::Representative | Field::Guardian) if !owner::is_word(text) => {
            let names = text
                .split(['、', '，', ',', ';', '；', '/', '\n'])
                .map(str::trim)
                .filter(|name| !name.is_empty());
            names.map(discreet_name).collect::<Vec<_>>().join("、")
        }
        Some(Field::Remark) if !text.is_empty() => "**".into(),
        Some(Field::Certificate) => identity::masked(text),
        _ => text.to_owned(),
    }
}

/// Masks a person's name but not an organisation's. Text after an organisation's name is dropped,
/// because it may name a person.
pub fn discreet_name(name: &str) -> String {
    let first = name.split_whitespace().next().unwrap_or_default();
    let bare = first
        .strip_suffix([')', '）'])
        .and_then(|rest| rest.rsplit_once(['(', '（']))
        .map_or(first, |(bare, _)| bare);
    if owner::is_organisation(bare) { bare.to_owned() } else { masked_name(name, None) }
}

/// Masks ID and phone numbers for display, even if they are in the wrong column.
pub(super) fn shown(column: Option<Field>, text: &str) -> String {
    let text: String = text.chars().take(200).collect();
    match column {
        Some(Field::Phone) => phone::masked(&text),
        Some(field) if field.is_secret() => identity::masked(&text),
        Some(Field::Certificate) => text,
        // Somebody may have written the number into another column.
        _ if text.bytes().filter(u8::is_ascii_digit).count() >= 11 => identity::masked(&text),
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_are_masked_and_organisations_are_not() {
        for (cell, shown) in [
            ("王小明、长春示范商贸有限公司", "王**、长春示范商贸有限公司"),
            ("示范（长春）置业有限公司", "示范（长春）置业有限公司"),
            ("长春示范商贸有限公司（王小明）", "长春示范商贸有限公司"),
            ("王小明（示范商贸有限公司）", "王**"),
            ("王小明 示范商贸有限公司", "王**"),
        ] {
            assert_eq!(discreet(Some(Field::Name), cell), shown);
        }
    }
}
