//! Reads a single flat that arrives without a file, with the code that reads a file's rows.
//!
//! Values are returned as they would be if a reviewer had confirmed the row. Whatever would hold
//! the row for review is returned beside them, as an [`Objection`].

use jiff::civil::Date;
use yepiao_election::roll::{AreaBasis, Identity, UnitAddress, UnitUse};
use yepiao_election::weight::SquareMetres;

use super::cells::Cells;
use super::code::{RowCode, RowPosition};
use super::draft::{Draft, RowAbove, draft};
use super::field::Field;
use super::habits::Conventions;
use super::layout::Layout;
use super::section::Section;
use super::sheet::{Cell, Line};
use super::units::find_median_area;
use super::value::{identity, word};

/// Why an import would hold a value for review.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Objection {
    pub code: RowCode,
    pub column: Field,
    pub may_be_confirmed: bool,
}

/// The cells about an owner. Those that were not given are empty.
#[derive(Clone, Copy, Default)]
pub struct OwnerCells<'c> {
    pub name: &'c str,
    pub id_kind: &'c str,
    pub id_number: &'c str,
    pub phone: &'c str,
    pub guardian: &'c str,
}

impl OwnerCells<'_> {
    /// Whether the ID cell has text that counts as no number, such as `无` or a masked number.
    pub fn has_unreadable_id(&self) -> bool {
        let number = identity::identity(self.id_number, false, None, false);
        let is_missing = number == identity::Number::Missing || identity::is_hidden(self.id_number);
        is_missing && !self.id_number.trim().is_empty()
    }
}

/// An owner, spelled as on a roll.
pub struct ReadOwner {
    pub name: String,
    pub identity: Option<Identity>,
    pub phones: Vec<String>,
    pub guardian: Option<String>,
    pub is_deceased: bool,
}

/// What some [`OwnerCells`] say. One cell can name several owners.
pub struct OwnerReading {
    pub owners: Vec<ReadOwner>,
    /// A missing ID number is not among these.
    pub objections: Vec<Objection>,
}

/// Reads an owner. `today` is the local date, used to identify minors.
pub fn read_owners(cells: &OwnerCells<'_>, today: Date) -> OwnerReading {
    let row = [
        (Field::Name, cells.name),
        (Field::IdKind, cells.id_kind),
        (Field::IdNumber, cells.id_number),
        (Field::Phone, cells.phone),
        (Field::Guardian, cells.guardian),
    ];
    let draft = read_row(&row, today);

    let mut objections = list_objections(&draft);
    objections.retain(|objection| {
        matches!(objection.column, Field::Name | Field::IdNumber)
            && objection.code != RowCode::IdMissing
    });

    let owners = draft.owners.into_iter().map(|owner| ReadOwner {
        is_deceased: draft.deceased.contains(&owner.name),
        guardian: draft.guardian.clone(),
        name: owner.name,
        identity: owner.identity,
        phones: owner.phones,
    });
    OwnerReading { owners: owners.collect(), objections }
}

/// The cells about a unit.
pub struct UnitCells<'c> {
    pub address: &'c UnitAddress,
    pub purpose: Option<UnitUse>,
    /// The area in 0.01 m².
    pub area: u64,
}

/// What some [`UnitCells`] say.
pub struct UnitReading {
    pub purpose: UnitUse,
    /// The basis that is assumed if none is given.
    pub area_basis: AreaBasis,
    pub area_objection: Option<Objection>,
}

/// Reads a unit's use and area. `neighbours` stand in for the other rows of a file.
pub fn read_unit(cells: &UnitCells<'_>, neighbours: &[UnitCells<'_>]) -> UnitReading {
    let mut draft = read_unit_row(cells);

    let is_home = |unit: &&UnitCells<'_>| {
        unit.purpose == Some(UnitUse::Residential) && !word::is_villa(&unit.address.building)
    };
    let areas = neighbours.iter().filter(is_home).map(|unit| unit.area);
    if let Some(median) = find_median_area(areas.chain(draft.home_area())) {
        draft.flag_if_outlier(median);
    }

    let objections = list_objections(&draft);
    UnitReading {
        purpose: draft.likely_use(),
        area_basis: draft.likely_basis(),
        area_objection: objections.into_iter().find(|objection| objection.column == Field::Area),
    }
}

fn read_unit_row(cells: &UnitCells<'_>) -> Draft {
    let UnitAddress { building, stair, room } = cells.address;
    let area = SquareMetres(cells.area).to_string();
    let row = [
        (Field::Building, building.as_str()),
        (Field::Stair, stair.as_str()),
        (Field::Room, room.as_str()),
        (Field::Use, cells.purpose.map_or("", word::purpose_label)),
        (Field::Area, area.as_str()),
    ];

    // The date only matters for owners.
    read_row(&row, Date::MAX)
}

fn read_row(row: &[(Field, &str)], today: Date) -> Draft {
    let layout = Layout::of_fields(row.iter().map(|(field, _)| *field));
    let cells = row.iter().map(|(_, text)| Cell::text(text.trim())).collect();
    let line = Line { number: 1, cells };
    let habits = Conventions::of(&layout, &[&line]);
    let confirmed = RowCode::ALL.into_iter().filter(|code| code.may_be_confirmed()).collect();

    let at = RowPosition { table: 0, line: line.number };
    let cells = Cells::new(&layout, &habits, &line, Vec::new());
    draft(at, &cells, &mut RowAbove::default(), confirmed, &Section::default(), today)
}

/// Lists each code once, starting with those that cannot be confirmed.
fn list_objections(draft: &Draft) -> Vec<Objection> {
    let to_objection = |code, column: Option<Field>, may_be_confirmed| Objection {
        code,
        column: column.unwrap_or_else(|| usual_column(code)),
        may_be_confirmed,
    };
    let mut objections: Vec<Objection> =
        draft.problems.iter().map(|wait| to_objection(wait.code, wait.column, false)).collect();

    for code in &draft.used {
        if objections.iter().all(|objection| objection.code != *code) {
            objections.push(to_objection(*code, None, true));
        }
    }
    objections
}

const fn usual_column(code: RowCode) -> Field {
    match code {
        RowCode::IdLostDigits
        | RowCode::IdCheckDigit
        | RowCode::IdMissing
        | RowCode::MinorWithoutGuardian => Field::IdNumber,
        RowCode::AreaMissing | RowCode::AreaNotPositive | RowCode::AreaImplausible => Field::Area,
        RowCode::UnitTwice | RowCode::UnitMissing => Field::Room,
        RowCode::OwnerPlaceholder
        | RowCode::OwnerMissing
        | RowCode::OwnerDeceased
        | RowCode::TwoOwnersUnclear => Field::Name,
        RowCode::ColumnUnknown => Field::Use,
    }
}
