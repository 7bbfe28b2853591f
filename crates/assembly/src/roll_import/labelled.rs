//! Lays out rows whose values are already labelled, such as JSON objects, as the template's table.

use super::field::Field;
use super::sheet::{Book, Bound, Cell, ImportRefusal, Line, MAX_LINES, Sheet, Unread};

/// Builds a workbook with the headings in line 1 and the first row in line 2. A field that no row
/// has gets no column.
pub fn tabulate(rows: &[Vec<(Field, String)>]) -> Result<Book, ImportRefusal> {
    if rows.len() >= MAX_LINES {
        return Err(ImportRefusal::TooLarge(Bound::Lines));
    }

    let columns: Vec<Field> = Field::TEMPLATE
        .into_iter()
        .filter(|field| rows.iter().any(|row| find_value(row, *field).is_some()))
        .collect();

    let headings = columns.iter().map(|field| Cell::text(field.title())).collect();
    let mut lines = vec![Line { number: 1, cells: headings }];
    for (number, row) in (2..).zip(rows) {
        let cells = columns.iter().map(|field| to_cell(row, *field)).collect();
        lines.push(Line { number, cells });
    }

    Ok(Book { sheets: vec![Sheet::new(String::new(), lines, Unread::default())] })
}

fn find_value(row: &[(Field, String)], wanted: Field) -> Option<&str> {
    let (_, value) = row.iter().find(|(field, _)| *field == wanted)?;
    Some(value.trim()).filter(|value| !value.is_empty())
}

fn to_cell(row: &[(Field, String)], field: Field) -> Cell {
    // In a spreadsheet, an empty stairwell repeats the one above, and a dash means "none".
    let absent = if field == Field::Stair { "-" } else { "" };
    Cell::text(find_value(row, field).unwrap_or(absent))
}
