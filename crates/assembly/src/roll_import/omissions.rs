//! Points out what a file shows that did not reach the roll: flats outside its tables, formatted
//! text, and pages that were not exported.

use std::collections::{BTreeMap, BTreeSet};

use super::cells::strip_note_mark;
use super::code::RowPosition;
use super::field::Field;
use super::layout::Layout;
use super::notes::Note;
use super::sheet::{Book, Line, Markup, Sheet};
use super::value::width::{plain, tight};
use super::value::{owner, surname};

/// Words that mark totals, instructions and contact details, which also have numbers and names.
const OTHER_SUBJECTS: [&str; 14] = [
    "合计",
    "小计",
    "总计",
    "共计",
    "汇总",
    "平均",
    "示例",
    "例如",
    "如:",
    "制表",
    "填表",
    "审核",
    "办公",
    "服务中心",
];

/// Words that may be attached to an owner's name in a sentence.
const NAME_LABELS: [&str; 9] = ["业主", "产权人", "姓名", "建筑", "面积", "电话", "室", "号", "是"];

/// Returns the warnings for a file. `rows` has the lines that were read as rows or examples.
pub(super) fn describe(book: &Book, layouts: &[Layout], rows: &BTreeSet<RowPosition>) -> Vec<Note> {
    let mut notes = Vec::new();
    // For each sheet with a roll, whether each line of its tables is a row.
    let mut sheets: BTreeMap<usize, BTreeMap<u32, bool>> = BTreeMap::new();

    for (table, layout) in layouts.iter().enumerate() {
        let is_row = |line: &&Line| rows.contains(&RowPosition { table, line: line.number });
        notes.extend(describe_markup(layout, layout.lines(book).iter().filter(is_row)));

        let lines = sheets.entry(layout.position).or_default();
        for line in layout.lines(book) {
            *lines.entry(line.number).or_default() |= is_row(&line);
        }
    }

    for (position, lines) in sheets {
        if let Some(sheet) = book.sheets.get(position) {
            notes.extend(describe_other_lines(sheet, &lines, rows.len()));
        }
    }
    notes
}

fn describe_markup<'b>(layout: &Layout, rows: impl Iterator<Item = &'b Line>) -> Vec<Note> {
    let mut lines: BTreeMap<Markup, Vec<u32>> = BTreeMap::new();
    for row in rows.filter(|row| !layout.asks_about_strikethrough(row)) {
        for (column, cell) in layout.columns.iter().zip(&row.cells) {
            let unmarked = column.field.and_then(|field| strip_note_mark(field, &cell.text));
            let markup = cell.markup.or(unmarked.map(|_| Markup::Superscript));

            match (markup, column.field) {
                (None, _) | (_, None | Some(Field::Ignored)) => {}
                // A name has its own question, and a phone number often has an icon.
                (Some(Markup::Picture), Some(Field::Name | Field::Phone)) => {}
                (Some(markup), _) => lines.entry(markup).or_default().push(row.number),
            }
        }
    }

    let describe = |(markup, mut lines): (Markup, Vec<u32>)| {
        lines.dedup();
        Note::markup(markup, &layout.sheet, &lines)
    };
    lines.into_iter().map(describe).collect()
}

fn describe_other_lines(sheet: &Sheet, is_row: &BTreeMap<u32, bool>, rows: usize) -> Vec<Note> {
    let mut flats = Vec::new();
    let mut stated_rows = 0;
    let mut pages = BTreeSet::new();
    let mut stated_pages = 0;

    for line in sheet.lines.iter().filter(|line| is_row.get(&line.number) != Some(&true)) {
        let cells = line.cells.iter().filter(|cell| cell.is_filled());
        let cells: Vec<&str> = cells.map(|cell| cell.text.as_str()).collect();
        // A table that was not read has its own warning.
        if cells.len() > 2 && !is_row.contains_key(&line.number) {
            continue;
        }

        let text = cells.join(";");
        flats.extend(mentions_flat(&text).then_some(line.number));

        let text = tight(&text).replace(',', "").replace("共计", "共").replace("共有", "共");
        stated_rows = list_numbers(&text, '共', "条户套").fold(stated_rows, usize::max);
        if text.contains('页') {
            pages.extend(list_numbers(&text, '第', "页/"));
            let totals = list_numbers(&text, '共', "页").chain(list_numbers(&text, '/', "页"));
            stated_pages = totals.fold(stated_pages, usize::max);
        }
    }

    let mut notes = Vec::new();
    if !flats.is_empty() {
        notes.push(Note::lines_unread(&sheet.name, &flats));
    }
    if stated_rows > rows {
        notes.push(Note::rows_missing(stated_rows, rows));
    } else if stated_rows != rows && stated_pages > pages.len().max(1) {
        notes.push(Note::pages_missing(stated_pages));
    }
    notes
}

/// Lists the numbers between a prefix and one of the suffixes, such as the 8 in `共8条`.
fn list_numbers(text: &str, prefix: char, suffixes: &str) -> impl Iterator<Item = usize> {
    text.split(prefix).skip(1).filter_map(|rest| {
        let after = rest.trim_start_matches(|character: char| character.is_ascii_digit());
        let number = rest.strip_suffix(after)?.parse().ok()?;
        after.starts_with(|suffix| suffixes.contains(suffix)).then_some(number)
    })
}

/// Whether free text has at least two of a flat number, an area and an owner.
pub(super) fn mentions_flat(text: &str) -> bool {
    let text = plain(text);
    let unspaced = text.replace(' ', "");
    if OTHER_SUBJECTS.iter().any(|word| unspaced.contains(word)) {
        return false;
    }

    let is_numeric = |character: char| character.is_ascii_digit() || "-./".contains(character);
    let mut has_room = false;
    let mut has_area = false;
    for piece in text.split_inclusive(|character| !is_numeric(character)) {
        let number = piece.trim_matches(|character: char| !character.is_ascii_digit());
        let is_quantity = piece.ends_with(|unit| "年户套人条元页个%".contains(unit));
        has_room |= !is_quantity && is_room(number);
        has_area |= !is_quantity && is_area(number);
    }

    let words = NAME_LABELS.iter().fold(text.clone(), |text, label| text.replace(label, " "));
    let has_name = words.split(|character| !owner::is_han(character)).any(surname::is_full_name);
    let has_owner = has_name || ["室业主", "室的业主"].iter().any(|word| unspaced.contains(word));

    [has_room, has_area, has_owner].into_iter().filter(|has| *has).count() >= 2
}

/// Matches `301` and `2-1-1301`, but not dates or phone numbers.
fn is_room(number: &str) -> bool {
    let mut parts = number.rsplit('-');
    let room = parts.next().unwrap_or_default();
    (3..=4).contains(&room.len())
        && !number.contains(['.', '/'])
        && parts.all(|part| part.len() < 3)
}

fn is_area(number: &str) -> bool {
    number.split_once('.').is_some_and(|(whole, fraction)| {
        (2..=3).contains(&whole.len()) && (1..=2).contains(&fraction.len())
    })
}
