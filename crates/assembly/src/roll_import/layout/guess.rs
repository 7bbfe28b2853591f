//! Recognises columns by their content if headings are missing.

use std::collections::BTreeSet;

use super::Column;
use super::meaning::Who;
use crate::roll_import::field::Field;
use crate::roll_import::sheet::{Kind, Line};
use crate::roll_import::value::{area, identity, owner, phone, place, surname, width, word};

/// The number of lines sampled.
pub(super) const SAMPLE: usize = 300;

/// Assigns fields that no heading named, by what most cells of a column look like. Recognised
/// columns are not changed, and only the fields in [`DETECTORS`] and the parts of an address are
/// assigned.
pub(super) fn complete(columns: &mut [Column], lines: &[Line]) {
    // Serial numbers at the left would be taken for buildings.
    let numbers = texts(lines, 0).filter_map(|text| text.parse::<usize>().ok());
    if let Some(first) =
        columns.first_mut().filter(|first| first.field.is_none() && numbers.take(4).eq(1..=4))
    {
        first.field = Some(Field::Ignored);
    }

    for (field, is_match) in DETECTORS {
        if columns.iter().any(|column| column.field == Some(field)) || has_address(columns, field) {
            continue;
        }
        let free = columns.iter().enumerate().filter(|(_, column)| {
            column.field.is_none()
                && (field == Field::Use || Who::named(&column.heading) <= Some(Who::Unnamed))
        });
        let fits = free
            .filter(|(index, _)| share(lines, *index, is_match) >= 60)
            .map(|(index, _)| index)
            .next();
        if let Some(column) = fits.and_then(|index| columns.get_mut(index)) {
            column.field = Some(field);
        }
    }

    guess_address_columns(columns, lines);
}

pub(super) type CellMatcher = fn(&str, Kind) -> bool;

/// Content detectors, most reliable first.
const DETECTORS: [(Field, CellMatcher); 9] = [
    (Field::IdNumber, |text, kind| identity::resembles_number(text, kind == Kind::Number)),
    (Field::Phone, |text, _| {
        text.len() >= 11 && phone::phones(text).0.iter().any(|number| number.len() == 11)
    }),
    (Field::Developer, |text, _| {
        text.contains("未售") || text.contains("未交付") || text.contains("未交房")
    }),
    (Field::IdKind, |text, _| {
        identity::document(text).is_some()
            && text.chars().filter(|c| owner::is_han(*c)).count() >= 2
    }),
    (Field::Use, |text, _| {
        // 在住 and 常住 describe residents, not uses.
        matches!(word::purpose(text), Ok(Some(_)))
            && !text.starts_with(['在', '常', '暂'])
            && text.chars().count() <= 6
            && !owner::is_organisation(text)
    }),
    (Field::AreaBasis, |text, _| {
        matches!(word::basis(text), Ok(Some(_))) && text.chars().count() <= 4
    }),
    (Field::Area, |text, _| {
        text.contains(['.', '㎡', '平'])
            && matches!(area::area(text), area::Area::Known { centi, .. } if centi >= 300)
    }),
    (Field::Name, |text, _| {
        let count = text.chars().count();
        let han = width::tight(text)
            .chars()
            .all(|character| owner::is_han(character) || "·、()".contains(character));
        han && ((2..=4).contains(&count) || owner::is_organisation(text))
            && word::purpose(text).is_err()
            && identity::document(text).is_none()
            && word::basis(text).is_err()
            && place::building(text) == text
    }),
    (Field::Address, |text, _| place::address(text).is_some()),
];

fn has_address(columns: &[Column], field: Field) -> bool {
    field == Field::Address && columns.iter().any(|column| column.field == Some(Field::Room))
}

/// Guesses the building, stairwell and room columns, assuming that they are adjacent and in that
/// order. If some are known, their neighbours are used. Otherwise up to three leftmost columns are
/// used, ending with the room.
fn guess_address_columns(columns: &mut [Column], lines: &[Line]) {
    if columns.iter().any(|column| column.field == Some(Field::Address)) {
        return;
    }

    let is_place: CellMatcher = |text, _| {
        width::tight(text).chars().count() <= 8 && width::tight(text).contains(place::is_numeral)
    };
    let free = |columns: &[Column], index: usize| {
        columns.get(index).is_some_and(|column| column.field.is_none())
            && share(lines, index, is_place) >= 60
    };
    let of =
        |columns: &[Column], field| columns.iter().position(|column| column.field == Some(field));
    let [building, stair, room] =
        [Field::Building, Field::Stair, Field::Room].map(|field| of(columns, field));

    let mut found: Vec<(usize, Field)> = Vec::new();
    match (building, stair, room) {
        (None, None, None) => {
            let left = columns
                .iter()
                .take_while(|column| matches!(column.field, None | Some(Field::Ignored)))
                .count();
            let left: Vec<usize> = (0..left).filter(|index| free(columns, *index)).collect();
            let fields: &[Field] = match left.len() {
                1 => &[Field::Room],
                2 => &[Field::Building, Field::Room],
                3 => &[Field::Building, Field::Stair, Field::Room],
                _ => &[],
            };
            found.extend(left.into_iter().zip(fields.iter().copied()));
        }
        (building, stair, None) => {
            found.extend(building.max(stair).map(|last| (last.saturating_add(1), Field::Room)));
        }
        (None, stair, Some(room)) => {
            let first = stair.map_or(room, |stair| stair.min(room));
            found.extend(first.checked_sub(1).map(|before| (before, Field::Building)));
        }
        (Some(building), None, Some(room)) if room.checked_sub(building) == Some(2) => {
            found.push((building.saturating_add(1), Field::Stair));
        }
        _ => {}
    }

    for (index, field) in found {
        if free(columns, index)
            && let Some(column) = columns.get_mut(index)
        {
            column.field = Some(field);
        }
    }
}

/// The percentage of non-empty cells that match, or 0 if there are none.
pub(super) fn share(lines: &[Line], index: usize, is_match: CellMatcher) -> usize {
    let column_cells = lines.iter().filter_map(|line| line.cell(index));
    let cells = column_cells.filter(|cell| !cell.is_blank()).take(SAMPLE);

    let mut all = 0_usize;
    let mut matching = 0_usize;
    for cell in cells {
        all = all.saturating_add(1);
        matching = matching.saturating_add(usize::from(is_match(cell.text.trim(), cell.kind)));
    }
    matching.saturating_mul(100).checked_div(all).unwrap_or(0)
}

/// The text of a column's cells, skipping blanks and merged copies.
pub(super) fn texts(lines: &[Line], index: usize) -> impl Iterator<Item = &str> {
    let cells = lines.iter().filter_map(move |line| line.cell(index));
    cells.filter(|cell| cell.is_filled()).map(|cell| cell.text.trim())
}

/// Whether a column's content is plausible for the field.
pub(super) fn fits(lines: &[Line], index: usize, field: Field) -> bool {
    match field {
        Field::Area => share(lines, index, |text, _| area::area(text).centi().is_some()) >= 60,
        Field::IdNumber if texts(lines, index).next().is_none() => true,
        _ => DETECTORS
            .iter()
            .any(|(own, is_match)| *own == field && share(lines, index, *is_match) >= 60),
    }
}

/// Whether a column has ID numbers or the names of different people, who may be owners.
pub(super) fn has_people(lines: &[Line], index: usize) -> bool {
    let sample: Vec<&str> = texts(lines, index).take(SAMPLE).collect();
    let people: BTreeSet<&&str> = sample
        .iter()
        .filter(|text| surname::is_full_name(text) || identity::is_card(text))
        .collect();
    people.len().saturating_mul(2) > sample.len()
}
