//! Builds a preview of the roll before anything is stored. Each row is accepted, corrected or
//! flagged for review.
//!
//! Pure and deterministic: the same file, mapping, decisions, rule and day give the same preview.
//! This file compares rows about one unit or one number with each other; [`super::draft`] reads
//! single rows.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use yepiao_election::roll::{
    AreaBasis, Counting, HolderRow, Roll, RollFault, UnitAddress, UnitUse,
};

use super::cells::{RowCell, whole};
use super::code::{Correction, Repair, RowCode, RowPosition, Waiting};
use super::decision::{Decision, DecisionsByRow};
use super::doubt::OpenRow;
use super::draft::Draft;
use super::estate::Estate;
use super::field::Field;
use super::layout::{Layout, Mapping, Mark, recognise, resolve_expiry_marks};
use super::notes::Note;
use super::reading::Reading;
use super::sheet::{Book, ImportRefusal};
use super::value::word;
use super::{buildings, numbers, typed, units};

/// A right holder imported from a row.
#[derive(Clone, PartialEq, Eq)]
pub struct ImportedHolder {
    /// The row.
    pub at: RowPosition,
    /// The row for the roll.
    pub row: HolderRow,
    /// Phone numbers, digits only. They are not part of the roll.
    pub phones: Vec<String>,
}

/// The readable parts of a row that has not been accepted.
#[derive(Clone, PartialEq, Eq)]
pub struct Row {
    /// The row.
    pub at: RowPosition,
    /// The unit's address, with unknown parts left empty.
    pub unit: UnitAddress,
    /// The owners' names, where known.
    pub names: Vec<String>,
}

/// The result of importing a file, before it is stored.
pub struct Preview {
    /// The detected tables and columns, which a [`Mapping`] can override.
    pub layouts: Vec<Layout>,
    /// The right holders of all accepted rows.
    pub taken: Vec<ImportedHolder>,
    /// The rows that need review, sorted, with one entry per reason.
    pub waiting: Vec<Waiting>,
    /// The readable parts of the rows of [`Self::waiting`] and [`Self::held`]; sorted.
    pub rows: Vec<Row>,
    /// Valid rows that are held back because another row of their unit needs review, sorted. This
    /// prevents importing a flat with only some of its owners.
    pub held: Vec<RowPosition>,
    /// Automatic corrections; sorted.
    pub corrected: Vec<Correction>,
    /// Lines below the headings that were skipped: totals, titles, examples, tenants and copies.
    pub skipped: Vec<RowPosition>,
    /// Rows that a person left out.
    pub left_out: Vec<RowPosition>,
    /// The indices of decisions that matched no row or had nothing to confirm.
    pub unused: Vec<usize>,
    /// Fields that no sheet has. The use is inferred from the address, and the area basis from the
    /// certificate.
    pub assumed: Vec<Field>,
    /// The file's only phase or zone, if it was not added to the buildings' names.
    pub omitted_zone: Option<String>,
    /// The positions in [`Self::taken`] of the owners whose death a reviewer has confirmed.
    pub deceased: BTreeSet<usize>,
    /// Whether rows without an ID number were accepted without asking anybody.
    pub accepts_blank_ids: bool,
    pub(super) open_rows: BTreeMap<RowPosition, OpenRow>,
    counting: Counting,
}

/// Parses a workbook as a roll. `today` is the local date, used to identify minors. `estate` has
/// the context from the community's earlier imports.
pub fn preview(
    book: &Book,
    mapping: &Mapping,
    decisions: &[Decision],
    counting: Counting,
    today: Date,
    estate: &Estate,
) -> Result<Preview, ImportRefusal> {
    let mut layouts = recognise(book, mapping)?;
    resolve_expiry_marks(&mut layouts, today);
    let decided = DecisionsByRow::new(decisions);
    let mut reading = Reading::of(book, &layouts, &decided, estate, today);

    buildings::split_rooms_with_floors(&mut reading);
    buildings::split_street_addresses(&mut reading);
    let omitted_zone = buildings::add_zone_prefixes(&mut reading, &estate.flats);
    buildings::add_levels(&mut reading);
    buildings::find_villas(&mut reading);
    buildings::flag_unusual_addresses(&mut reading, &layouts);
    buildings::respell_addresses(&mut reading, &estate.flats);
    units::compare(&mut reading);

    // A decision may turn a row into one that is dropped below: a parking space without an area, or
    // a repetition.
    let mut used = decided.list_used(&reading.drafts);
    if !counting.parking_as_area {
        reading.skip(
            |draft| draft.likely_use() == UnitUse::Parking && draft.area.is_none(),
            Note::parking_without_area,
        );
    }

    let is_assumed = |draft: &&Draft| {
        draft.purpose.is_none()
            && !draft.problems.iter().any(|wait| wait.column == Some(Field::Use))
    };
    reading.note(reading.drafts.iter().filter(is_assumed).count(), Note::use_assumed);
    reading.notes.extend(
        layouts.iter().any(|layout| !layout.has(Field::AreaBasis)).then(Note::basis_assumed),
    );

    let Reading { mut drafts, mut skipped, left_out, notes, .. } = reading;
    skipped.sort_unstable();
    if let Some(first) = layouts.first_mut() {
        first.notes.extend(notes);
    }

    let mut waiting = unknown_columns(&layouts, &decided);
    numbers::compare(&mut drafts);
    let (repeated, held) = units::settle(&mut drafts);

    used.extend(decided.list_used(&drafts));
    let unused = decided.unused(&used, &left_out, &waiting, &layouts);

    let mut corrected: Vec<Correction> = repeated;
    let mut taken = Vec::with_capacity(drafts.len());
    let mut deceased = BTreeSet::new();
    let mut rows = Vec::new();
    let mut open_rows = BTreeMap::new();
    for mut draft in drafts {
        fill_defaults(&mut draft, &layouts);
        let is_accepted = draft.problems.is_empty() && !held.contains(&draft.at);
        if is_accepted {
            for holder in list_holders(&draft) {
                if draft.deceased.contains(&holder.row.name) {
                    deceased.insert(taken.len());
                }
                taken.push(holder);
            }
        } else {
            let names = draft.owners.iter().map(|owner| owner.name.clone()).collect();
            rows.push(Row { at: draft.at, unit: draft.address.clone(), names });
            let row = OpenRow {
                owners: draft.owners,
                area: draft.area,
                remarks: draft.remarks,
                doubts: draft.doubts,
            };
            open_rows.insert(draft.at, row);
        }
        waiting.append(&mut draft.problems);
        corrected.append(&mut draft.corrections);
    }

    waiting.sort();
    corrected.sort();
    rows.sort_by_key(|row| row.at);

    let assumed = [Field::Use, Field::AreaBasis]
        .into_iter()
        .filter(|field| !layouts.iter().any(|layout| layout.has(*field)));
    let assumed = assumed.collect();
    let held = held.into_iter().collect();
    Ok(Preview {
        layouts,
        taken,
        waiting,
        rows,
        held,
        corrected,
        skipped,
        left_out,
        unused,
        assumed,
        omitted_zone,
        deceased,
        accepts_blank_ids: book.accepts_blank_ids(),
        open_rows,
        counting,
    })
}

impl Preview {
    /// Builds the roll from the accepted rows. It is as large as the preview, so it is not kept.
    pub fn build_roll(&self) -> Result<Roll, Vec<RollFault>> {
        let holders: Vec<&HolderRow> = self.taken.iter().map(|taken| &taken.row).collect();
        Roll::build_borrowed(&holders, self.counting)
    }

    /// The accepted units whose row says that the owner has sold or died.
    pub fn list_vacated_units(&self) -> impl Iterator<Item = &UnitAddress> {
        let is_vacated = |holder: &&ImportedHolder| {
            let layout = self.layouts.get(holder.at.table);
            let mark = layout.and_then(|layout| layout.marks.get(&holder.at.line));
            matches!(mark, Some(Mark::Outdated(_) | Mark::Deceased))
        };
        self.taken.iter().filter(is_vacated).map(|holder| &holder.row.address)
    }

    /// Notes on assumptions and skipped content, with warnings first.
    pub fn notes(&self) -> Vec<&Note> {
        let mut seen = BTreeSet::new();
        let all_notes = self.layouts.iter().flat_map(|layout| &layout.notes);
        let mut notes: Vec<&Note> = all_notes.filter(|note| seen.insert(*note)).collect();
        notes.sort_by_key(|note| note.rank());
        notes
    }

    /// Returns a row's cells from this preview's workbook, or `None` if there is no such row.
    pub fn cells(&self, book: &Book, at: RowPosition) -> Option<Vec<RowCell>> {
        let layout = self.layouts.get(at.table)?;
        let line = layout.lines(book).iter().find(|line| line.number == at.line)?;
        Some(whole(layout, line))
    }

    /// Returns a row's unit, even if the row was excluded, or `None` if there is no such row.
    pub fn unit(&self, book: &Book, at: RowPosition) -> Option<UnitAddress> {
        if let Some(taken) = self.taken.iter().find(|taken| taken.at == at) {
            return Some(taken.row.address.clone());
        }
        if let Some(row) = self.rows.iter().find(|row| row.at == at) {
            return Some(row.unit.clone());
        }

        let cells = self.cells(book, at)?;
        let text = |field| {
            cells
                .iter()
                .find(|cell| cell.field == Some(field))
                .map_or_default(|cell| cell.text.clone())
        };
        let room = Some(text(Field::Room))
            .filter(|room| !room.is_empty())
            .unwrap_or_else(|| text(Field::Address));
        let unit = UnitAddress { building: text(Field::Building), stair: text(Field::Stair), room };
        Some(typed::address(&unit))
    }
}

/// Infers a missing use from the address, and a missing area basis from the certificate. Each is
/// reported as a correction if the file has that column.
fn fill_defaults(draft: &mut Draft, layouts: &[Layout]) {
    let has = |field| layouts.get(draft.at.table).is_some_and(|layout| layout.has(field));
    let use_column = has(Field::Use);
    let basis_column = has(Field::AreaBasis);

    if draft.purpose.is_none() {
        let purpose = draft.likely_use();
        draft.purpose = Some(purpose);
        if use_column && !draft.problems.iter().any(|wait| wait.column == Some(Field::Use)) {
            draft.correct(Field::Use, "", word::purpose_label(purpose), Repair::UseAssumed);
        }
    }

    if draft.basis.is_none() {
        let basis = draft.likely_basis();
        draft.basis = Some(basis);
        if basis_column {
            let from = std::mem::take(&mut draft.basis_text);
            draft.correct(Field::AreaBasis, &from, word::basis_label(basis), Repair::BasisAssumed);
        }
    }
}

/// Columns with content that are not recognised and that nobody has confirmed. They wait for a
/// decision, so their content is never left out silently.
fn unknown_columns(layouts: &[Layout], decided: &DecisionsByRow<'_>) -> Vec<Waiting> {
    let mut waiting = Vec::new();
    for (table, layout) in layouts.iter().enumerate() {
        let at = RowPosition { table, line: layout.heading_line.unwrap_or(1) };
        if decided.confirmed(at).contains(&RowCode::ColumnUnknown) {
            continue;
        }
        for column in layout.columns.iter().filter(|column| column.field.is_none()) {
            let found = format!("{} {}", column.letter, column.heading).trim().to_owned();
            let code = RowCode::ColumnUnknown;
            waiting.push(Waiting { at, code, column: None, found, others: Vec::new() });
        }
    }
    waiting
}

fn list_holders(draft: &Draft) -> Vec<ImportedHolder> {
    // `fill_defaults` has already set both values.
    let purpose = draft.purpose.unwrap_or(UnitUse::Residential);
    let basis = draft.basis.unwrap_or(AreaBasis::Contract);
    let owners = draft.owners.iter();
    let rows = owners.map(|owner| ImportedHolder {
        at: draft.at,
        row: HolderRow {
            address: draft.address.clone(),
            purpose,
            area: draft.area.unwrap_or(0),
            area_basis: basis,
            certificate: draft.certificate.clone(),
            name: owner.name.clone(),
            identity: owner.identity.clone(),
            share: owner.share.clone(),
            developer: draft.developer,
            representative: draft.representative.clone(),
            guardian: draft.guardian.clone(),
        },
        phones: owner.phones.clone(),
    });
    rows.collect()
}
