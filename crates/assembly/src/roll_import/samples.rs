//! Masked sample values, which help a user identify a column without revealing personal data.

use std::collections::BTreeMap;

use yepiao_election::roll::masked_name;

use super::cells::{discreet, shown};
use super::field::Field;
use super::layout::{Column, Layout};
use super::lines::{LineKind, classify};
use super::preview::Preview;
use super::sheet::{Book, Line};
use super::typed::is_organisation;

/// The number of samples shown per column.
const SAMPLES: usize = 3;
/// A value repeated in this many cells is a category, such as a use, and not a name.
const MIN_CATEGORY_CELLS: usize = 10;

impl Preview {
    /// Up to three distinct values per column, grouped by table. Names, ID numbers and phone
    /// numbers are masked, as is anything in an unrecognised column that could be a name.
    pub fn samples(&self, book: &Book) -> Vec<Vec<Vec<String>>> {
        let of_layout = |layout: &Layout| {
            let lines = layout.lines(book);
            let rows: Vec<&Line> =
                lines.iter().filter(|line| classify(layout, line) == LineKind::Row).collect();
            let columns = layout.columns.iter().enumerate();
            columns.map(|(index, column)| of_column(&rows, index, column)).collect()
        };
        self.layouts.iter().map(of_layout).collect()
    }
}

/// A cell that lists several names may have a person's among them.
fn names_only_an_organisation(text: &str) -> bool {
    is_organisation(text)
        && text.chars().all(|character| character.is_alphanumeric() || "（）()".contains(character))
}

fn of_column(rows: &[&Line], index: usize, column: &Column) -> Vec<String> {
    let cells = rows.iter().filter_map(|line| line.cell(index));
    let texts = cells.map(|cell| cell.text.trim()).filter(|text| !text.is_empty());

    let known = column.field.filter(|field| *field != Field::Ignored);
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    if known.is_none() {
        for text in texts.clone() {
            let count = counts.entry(text).or_default();
            *count = count.saturating_add(1);
        }
    }
    let may_be_name = |text: &str| {
        text.chars().any(char::is_alphabetic)
            && counts.get(text).is_some_and(|count| *count < MIN_CATEGORY_CELLS)
    };

    let mut samples = Vec::new();
    for text in texts {
        let sample = match known {
            Some(field) => discreet(Some(field), &shown(Some(field), text)),
            None if may_be_name(text) && !names_only_an_organisation(text) => {
                masked_name(text, None)
            }
            None => shown(None, text),
        };
        if !samples.contains(&sample) {
            samples.push(sample);
        }
        if samples.len() == SAMPLES {
            break;
        }
    }
    samples
}
