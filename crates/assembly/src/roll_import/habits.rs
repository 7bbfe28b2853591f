//! Conventions that only a whole table reveals. Asterisks in one ID number are an error, but
//! asterisks in all of them are deliberate masking.

use super::field::Field;
use super::layout::{Layout, Role};
use super::sheet::Line;
use super::value::{area, identity};

/// The formatting conventions of a table.
pub(super) struct Conventions {
    pub(super) hides_numbers: bool,
    /// Whether areas use a decimal comma, as in `89,56`.
    pub(super) decimal_comma: bool,
    /// The building is written only in the first row of its block.
    pub(super) building_once: bool,
    /// The stairwell is written only in the first row of its block.
    pub(super) stair_once: bool,
    /// The phase or zone is written only in the first row of its block.
    pub(super) part_once: bool,
}

impl Conventions {
    pub(super) fn of(layout: &Layout, rows: &[&Line]) -> Self {
        let texts = |index: usize| {
            rows.iter().map(move |line| line.cell(index).map_or("", |cell| cell.text.trim()))
        };
        let count = |field, is: fn(&str) -> bool| {
            layout.of(field).flat_map(texts).filter(|text| is(text)).count()
        };
        let is_once = |index| {
            !texts(index)
                .zip(texts(index).skip(1))
                .any(|(above, own)| !own.is_empty() && above == own)
        };

        let hidden = count(Field::IdNumber, identity::is_hidden);
        Self {
            hides_numbers: hidden >= 3
                || hidden.saturating_mul(2) > count(Field::IdNumber, |text| !text.is_empty()),
            decimal_comma: count(Field::Area, area::has_decimal_comma)
                > count(Field::Area, |text| text.contains('.') && !text.contains(',')).max(1),
            building_once: layout.of(Field::Building).all(is_once),
            stair_once: layout.of(Field::Stair).all(is_once),
            part_once: layout.with_role(Field::Building, Role::Part).all(is_once),
        }
    }
}
