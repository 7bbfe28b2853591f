//! Finds columns that mention 车位 when the use column does not. Parking has no vote, so such a
//! column is never silently ignored.

use yepiao_election::roll::UnitUse;

use super::tables::has_figures;
use super::{Layout, Mapping};
use crate::roll_import::field::Field;
use crate::roll_import::notes::Note;
use crate::roll_import::sheet::Line;
use crate::roll_import::value::{owner, word};

/// Parses a cell that contains only a use, such as `地下车位` but not `车位B12`.
pub(super) fn bare_use(text: &str) -> Option<UnitUse> {
    let is_bare = text.chars().count() <= 10
        && !text.contains(|character: char| character.is_ascii_digit())
        && !owner::is_organisation(text);
    named_use(text).filter(|_| is_bare)
}

/// Parses a use, ignoring phrases such as `有车位` (has parking) and `车位小计` (a subtotal).
fn named_use(text: &str) -> Option<UnitUse> {
    word::purpose(text).ok().flatten().filter(|_| !text.contains(['有', '无', '含', '带', '计']))
}

/// Flags an unused column for review if its cells give parking as a use. A mere mention of parking
/// produces only a warning.
pub(super) fn flag_parking(layout: &mut Layout, lines: &[Line], mapping: &Mapping) {
    if layout.section.purpose == Some(UnitUse::Parking) {
        return;
    }

    let mentions =
        |text: &str| ["车", "泊位", "arking", "arage"].iter().any(|word| text.contains(word));
    let is_parking = |line: &Line| {
        let text = |field| layout.cells(line, field).next().map_or("", |cell| cell.text.as_str());
        let named = word::purpose(text(Field::Use)).ok().flatten();
        named.unwrap_or_else(|| word::purpose_of_place(text(Field::Building), text(Field::Room)))
            == UnitUse::Parking
    };

    let mut found = Vec::new();
    for (index, column) in layout.columns.iter().enumerate() {
        if !matches!(column.field, Some(Field::Ignored | Field::Remark))
            || mapping.of_column(column).is_some()
        {
            continue;
        }

        let cells = lines.iter().filter_map(|line| Some((line, line.cell(index)?.text.trim())));
        let matching: Vec<(&Line, &str)> = cells
            .filter(|(line, text)| {
                mentions(text)
                    && named_use(text) == Some(UnitUse::Parking)
                    && has_figures(line)
                    && !is_parking(line)
            })
            .collect();
        if let Some((first, _)) = matching.first() {
            // Remark columns stay mapped, because their other content is needed.
            let is_asked = column.field == Some(Field::Ignored)
                && matching.iter().any(|(_, text)| bare_use(text).is_some());
            let note = Note::parking_unread(&column.name(), first.number, matching.len());
            found.push((index, is_asked, note));
        }
    }

    for (index, is_asked, note) in found {
        layout.notes.push(note);
        if let Some(column) = layout.columns.get_mut(index).filter(|_| is_asked) {
            column.field = None;
        }
    }
}
