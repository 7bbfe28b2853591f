//! Recognises a list with masked names, such as the one that staff can export.

use super::field::Field;
use super::layout::Layout;
use super::sheet::{Book, ImportRefusal};
use super::value::owner::is_organisation;

/// Fewer masked names than this are left to the review of their rows.
const MIN_MASKED_NAMES: usize = 3;

/// Refuses a file in which most people's names are masked, because a review cannot recover them.
pub fn check_names_are_unmasked(book: &Book, layouts: &[Layout]) -> Result<(), ImportRefusal> {
    let mut names = Vec::new();
    for layout in layouts {
        for column in layout.of(Field::Name) {
            let cells = layout.lines(book).iter().filter_map(|line| line.cell(column));
            names.extend(cells.map(|cell| cell.text.trim()));
        }
    }

    let (masked, full): (Vec<&str>, Vec<&str>) =
        names.into_iter().partition(|name| name.contains(['*', '＊']));
    let full_names = full.into_iter().filter(|name| !name.is_empty() && !is_organisation(name));

    if masked.len() >= MIN_MASKED_NAMES && masked.len() > full_names.count() {
        return Err(ImportRefusal::MaskedNames);
    }
    Ok(())
}
