//! Reads one line of a sheet: its values, its automatic corrections, and why it needs a decision.

mod names;
mod owners;
mod unit;

use jiff::civil::Date;
use yepiao_election::roll::{AreaBasis, DeveloperHolding, Identity, UnitAddress, UnitUse};

pub(super) use self::unit::RowAbove;
use super::cells::{Cells, shown};
use super::code::{Correction, Repair, RowCode, RowPosition, Waiting};
use super::doubt::Doubts;
use super::field::Field;
use super::layout::{Mark, Role, mentions_transfer};
use super::section::Section;
use super::value::area::{Area, area, has_decimal_comma};
use super::value::owner::{self, Owners};
use super::value::relation::{Relation, relation};
use super::value::{width, word};

/// One owner of a row.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct Owner {
    pub(super) name: String,
    pub(super) identity: Option<Identity>,
    pub(super) share: Option<String>,
    pub(super) phones: Vec<String>,
}

impl Owner {
    /// The ID number, or the name if there is none.
    pub(super) fn key(&self) -> &str {
        self.identity.as_ref().map_or(&self.name, |identity| &identity.number)
    }
}

/// A parsed row, before it is compared with other rows.
pub(super) struct Draft {
    pub(super) at: RowPosition,
    pub(super) address: UnitAddress,
    /// The phase or zone, which is added to the building name once all rows are parsed.
    pub(super) part: String,
    /// The floor as written, unless it is part of the room already.
    pub(super) level: String,
    /// The building comes from a title or a sheet's name.
    pub(super) titled: bool,
    /// Whether both the stairwell and the room are blank.
    pub(super) roomless: bool,
    pub(super) villa: bool,
    /// The use stated in the row.
    pub(super) purpose: Option<UnitUse>,
    /// The use inferred from the section title or address.
    presumed: UnitUse,
    /// Whether the section title mentions parking.
    has_parking_title: bool,
    /// The person's relation to the flat, if the file also lists non-owners.
    pub(super) relation: Option<Relation>,
    pub(super) area: Option<u64>,
    pub(super) basis: Option<AreaBasis>,
    /// The raw text of the area basis cell.
    pub(super) basis_text: String,
    pub(super) certificate: String,
    pub(super) owners: Vec<Owner>,
    /// The names of the owners whose death a reviewer has confirmed.
    pub(super) deceased: Vec<String>,
    pub(super) developer: Option<DeveloperHolding>,
    /// Whether the name is a placeholder for the developer.
    pub(super) has_developer_alias: bool,
    pub(super) representative: Option<String>,
    pub(super) guardian: Option<String>,
    /// Whether the room was entered manually.
    pub(super) room_typed: bool,
    /// Whether the row's text or a merged address cell indicates co-ownership.
    pub(super) co_owned: bool,
    /// Whether a remark mentions a sale, so that another row may list the former owner.
    pub(super) resold: bool,
    /// All remarks, to be shown beside a question.
    pub(super) remarks: String,
    pub(super) doubts: Doubts,
    pub(super) problems: Vec<Waiting>,
    pub(super) corrections: Vec<Correction>,
    /// The warnings that a reviewer has accepted.
    pub(super) confirmed: Vec<RowCode>,
    /// The accepted warnings that actually occurred.
    pub(super) used: Vec<RowCode>,
}

/// Reads a row.
pub(super) fn draft(
    at: RowPosition,
    cells: &Cells<'_>,
    above: &mut RowAbove,
    confirmed: Vec<RowCode>,
    section: &Section,
    today: Date,
) -> Draft {
    let remarks = cells.remarks();
    let mut draft = Draft {
        at,
        address: UnitAddress { building: String::new(), stair: String::new(), room: String::new() },
        part: String::new(),
        level: String::new(),
        titled: false,
        roomless: false,
        villa: [Field::Building, Field::Use]
            .into_iter()
            .any(|field| word::is_villa(&cells.text(field))),
        purpose: None,
        presumed: UnitUse::Residential,
        has_parking_title: false,
        relation: relation_of(cells),
        area: None,
        basis: None,
        basis_text: String::new(),
        certificate: width::tight(&cells.text(Field::Certificate)),
        owners: Vec::new(),
        deceased: Vec::new(),
        developer: None,
        has_developer_alias: false,
        representative: name_of(&cells.text(Field::Representative)),
        guardian: name_of(&cells.text(Field::Guardian)),
        room_typed: cells.is_typed(Field::Room),
        co_owned: false,
        resold: owner::mentions_sale(&cells.all(Field::Remark)) || mentions_transfer(&remarks),
        remarks,
        doubts: Doubts::default(),
        problems: Vec::new(),
        corrections: Vec::new(),
        confirmed,
        used: Vec::new(),
    };

    draft.read_place(cells, above, section);
    draft.read_area(cells);
    draft.read_holding(cells);
    draft.read_owners(cells, today);

    if !draft.problems.is_empty() {
        draft.doubts.written = Some(
            [Field::Name, Field::IdNumber].map(|field| shown(Some(field), &cells.text(field))),
        );
    }
    draft
}

fn relation_of(cells: &Cells<'_>) -> Option<Relation> {
    let (heading, cell) = cells
        .with_role(Field::Remark, Role::Relation)
        .next()
        .filter(|_| !cells.is_typed(Field::Name))?;
    // A relative who is marked as a co-owner counts as an owner.
    let shares = cells.all(Field::Remark).contains("共有")
        || cells.text(Field::Share).contains(|character| matches!(character, '1'..='9' | '共'));
    relation(heading, &cell.text).map(|stated| if shares { Relation::Owner } else { stated })
}

fn name_of(text: &str) -> Option<String> {
    match owner::owners(text) {
        Owners::Named(names) => Some(names.join("、")),
        Owners::Unclear { one, .. } => Some(one),
        _ => None,
    }
}

impl Draft {
    pub(super) fn likely_use(&self) -> UnitUse {
        self.purpose.unwrap_or(self.presumed)
    }

    /// The stated area basis, or else the one that the certificate suggests.
    pub(super) fn likely_basis(&self) -> AreaBasis {
        let assumed =
            if self.certificate.is_empty() { AreaBasis::Contract } else { AreaBasis::Register };
        self.basis.unwrap_or(assumed)
    }

    /// Flags the row for review, unless a person has already confirmed it.
    pub(super) fn flag_for_review(&mut self, code: RowCode, column: Field, found: &str) {
        if self.confirmed.contains(&code) {
            self.used.push(code);
        } else {
            self.add_problem(code, column, shown(Some(column), found), Vec::new());
        }
    }

    /// Flags a problem that must be corrected and cannot simply be confirmed.
    pub(super) fn flag_for_correction(&mut self, code: RowCode, column: Field, found: &str) {
        self.forbid_confirming(code);
        self.flag_for_review(code, column, found);
    }

    pub(super) fn forbid_confirming(&mut self, code: RowCode) {
        self.confirmed.retain(|own| *own != code);
        self.doubts.unconfirmable.push(code);
    }

    /// Records a problem, unless the row already has one with this code.
    pub(super) fn add_problem(
        &mut self,
        code: RowCode,
        column: Field,
        found: String,
        others: Vec<RowPosition>,
    ) {
        if !self.problems.iter().any(|wait| wait.code == code) {
            self.problems.push(Waiting { at: self.at, code, column: Some(column), found, others });
        }
    }

    pub(super) fn is_outdated(&self) -> bool {
        self.problems.iter().any(Waiting::is_outdated)
    }

    pub(super) fn correct(&mut self, column: Field, from: &str, to: &str, code: Repair) {
        let from = shown(Some(column), from);
        let to = shown(Some(column), to);
        self.corrections.push(Correction { at: self.at, column, from, to, code });
    }

    fn read_area(&mut self, cells: &Cells<'_>) {
        let cell = cells.cell(Field::Area);
        let room = cells.cell(Field::Room);
        // An area cell merged across several rooms cannot be attributed to any of them.
        let found = if (cell.merged && !room.merged) || (cell.spans && !room.spans) {
            Area::Missing
        } else {
            total_area(cells, &cell.text)
        };

        match found {
            Area::Known { centi, as_written } => {
                self.area = Some(centi);
                let to = yepiao_election::weight::SquareMetres(centi).to_string();
                if !as_written {
                    self.correct(Field::Area, &cell.text, &to, Repair::AreaWritten);
                } else if cell.text != width::plain(&cell.text) {
                    self.correct(Field::Area, &cell.text, &to, Repair::Spacing);
                }

                // Parking spaces have no vote, so review a flat-sized unit that only a title marks
                // as parking.
                let is_doubtful = self.has_parking_title && self.purpose.is_none() && centi > 6_000;
                if is_doubtful || !plausible_areas(self.likely_use()).contains(&centi) {
                    self.flag_for_review(RowCode::AreaImplausible, Field::Area, &cell.text);
                }
            }
            Area::NotPositive => {
                self.flag_for_review(RowCode::AreaNotPositive, Field::Area, &cell.text);
            }
            // This cannot be confirmed, because it would overflow the total.
            Area::TooLarge => {
                self.flag_for_correction(RowCode::AreaImplausible, Field::Area, &cell.text);
            }
            Area::Missing => {
                self.flag_for_review(RowCode::AreaMissing, Field::Area, &cell.text);
            }
        }

        self.basis_text = cells.text(Field::AreaBasis);
        self.basis = word::basis(&self.basis_text).ok().flatten();
    }

    fn read_holding(&mut self, cells: &Cells<'_>) {
        let text = cells.text(Field::Developer);
        match word::developer(&text) {
            Ok(holding) => self.developer = holding,
            // A status such as 已退房 is already flagged as an outdated row.
            Err(())
                if matches!(
                    cells.mark(),
                    Some(Mark::Outdated(word)) if text.contains(word)
                ) => {}
            Err(()) => self.flag_for_review(RowCode::ColumnUnknown, Field::Developer, &text),
        }
    }
}

/// Parses an area and adds any supplementary area columns.
fn total_area(cells: &Cells<'_>, text: &str) -> Area {
    let read = |text: &str| match cells.habits.decimal_comma && has_decimal_comma(text) {
        true => area(&text.replace('.', "").replace(',', ".")),
        false => area(text),
    };
    let further = cells
        .with_role(Field::Area, Role::Addend)
        .filter(|(_, cell)| !cells.is_typed(Field::Area) && cell.text.contains(char::is_numeric));
    further.fold(read(text), |sum, (_, cell)| match (sum, read(&cell.text)) {
        (Area::Known { centi, as_written }, Area::Known { centi: more, .. }) => {
            let total = centi.checked_add(more);
            total.map_or(Area::TooLarge, |centi| Area::Known { centi, as_written })
        }
        (Area::Known { .. }, unreadable @ (Area::Missing | Area::TooLarge)) => unreadable,
        _ => sum,
    })
}

/// The usual range of areas for each use, in 0.01 m².
const fn plausible_areas(purpose: UnitUse) -> std::ops::RangeInclusive<u64> {
    match purpose {
        UnitUse::Residential => 1_000..=100_000,
        // Above this, it is more often an ordinary shop in the wrong unit than a supermarket.
        UnitUse::Shop => 200..=200_000,
        UnitUse::Parking => 300..=20_000,
        UnitUse::Storage => 50..=100_000,
    }
}
