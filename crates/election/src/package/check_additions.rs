//! Checks what version 2 adds to a package.

use super::ask::NONE_ABSTAIN;
use super::check::{NAME, Stage, TITLE, count, distinct, line, text};
use super::{
    Agenda, AgendaFault, AgendaMatter, AgendaProblem, Annex, ChoiceItem, Offer, PackageProblem,
    may_have_extent,
};
use crate::outcome::Subject;
use crate::parameters::is_uuid;

/// The maximum number of offers in a choice.
const MAX_OFFERS: usize = 9;
/// The maximum number of comparison columns.
const MAX_COLUMNS: usize = 8;
/// The maximum length of a cell, in characters.
const MAX_CELL_CHARS: usize = 1_000;
/// The maximum number of attachments in one list.
const MAX_ANNEXES: usize = 20;
/// The maximum number of buildings or stairwells in a poll's scope.
const MAX_PARTS: usize = 200;
/// The maximum amount, in fen.
const MAX_AMOUNT: u64 = 1_000_000_000_000;

/// Checks that the package uses the lowest version that can represent it.
pub(super) fn version(agenda: &Agenda) -> Result<(), AgendaFault> {
    for (field, is_present) in agenda.list_version_3_fields() {
        let is_allowed = agenda.version > 3 || is_present == (agenda.version == 3);
        ensure(is_allowed, field, AgendaProblem::Version3)?;
    }

    match (agenda.version, agenda.find_newer_field()) {
        (1, None) | (2, Some(_)) | (3, _) => Ok(()),
        (1, Some(path)) if path.ends_with(".subject") => {
            Err(AgendaFault::at(path, PackageProblem::CommitteeAsMatter))
        }
        (1, Some(path)) => Err(AgendaFault::at(path, AgendaProblem::NeedsVersion2)),
        (2, None) => Err(AgendaFault::at("version", AgendaProblem::NeedlessVersion2)),
        (other, _) => Err(AgendaFault::at("version", PackageProblem::Version(other))),
    }
}

/// Checks the poll-level `extent`, `annexes` and `follows` fields.
pub(super) fn poll(agenda: &Agenda) -> Result<(), AgendaFault> {
    at_most("extent", agenda.extent.len(), MAX_PARTS)?;
    for (index, part) in agenda.extent.iter().enumerate() {
        line(&format!("extent[{index}].building"), &part.building, NAME)?;
        part.stair
            .iter()
            .try_for_each(|stair| line(&format!("extent[{index}].stair"), stair, NAME))?;
        let is_disjoint = !agenda.extent.iter().take(index).any(|earlier| earlier.overlaps(part));
        ensure(is_disjoint, &format!("extent[{index}]"), AgendaProblem::Overlap)?;
    }

    let is_allowed =
        agenda.extent.is_empty() || agenda.items.iter().all(|item| may_have_extent(item.subject()));
    ensure(is_allowed, "extent", AgendaProblem::WholeEstateOnly)?;

    annexes("annexes", &agenda.annexes)?;
    let is_valid = agenda.follows.as_deref().is_none_or(|uuid| is_uuid(uuid) && uuid.len() <= NAME);
    ensure(is_valid, "follows", AgendaProblem::Follows)
}

pub(super) fn matter(index: usize, item: &AgendaMatter) -> Result<(), AgendaFault> {
    amount(&format!("items[{index}].amount"), item.amount)?;
    annexes(&format!("items[{index}].annexes"), &item.annexes)
}

pub(super) fn choice(index: usize, item: &ChoiceItem, stage: Stage) -> Result<(), AgendaFault> {
    let at = |field: &str| format!("items[{index}].{field}");
    ensure(item.subject != Subject::Committee, &at("subject"), AgendaProblem::CommitteeAsChoice)?;
    annexes(&at("annexes"), &item.annexes)?;

    at_most(&at("columns"), item.columns.len(), MAX_COLUMNS)?;
    let column_at = |number: usize| at(&format!("columns[{number}]"));
    item.columns
        .iter()
        .enumerate()
        .try_for_each(|(number, column)| line(&column_at(number), column, NAME))?;
    distinct(item.columns.iter(), column_at)?;

    let least = if stage == Stage::Whole { 2 } else { 0 };
    let is_count_allowed = (least..=MAX_OFFERS).contains(&item.offers.len());
    ensure(is_count_allowed, &at("offers"), AgendaProblem::Offers)?;
    for (number, entry) in item.offers.iter().enumerate() {
        offer(&at(&format!("offers[{number}]")), entry, item.columns.len())?;
    }
    distinct(item.offers.iter().map(|entry| &entry.name), |number| {
        at(&format!("offers[{number}].name"))
    })
}

fn offer(path: &str, offer: &Offer, columns: usize) -> Result<(), AgendaFault> {
    let at = |field: &str| format!("{path}.{field}");
    line(&at("name"), &offer.name, NAME)?;
    ensure(!NONE_ABSTAIN.contains(&offer.name.as_str()), &at("name"), AgendaProblem::ReservedName)?;

    ensure(offer.cells.len() == columns, &at("cells"), AgendaProblem::Cells)?;
    offer.cells.iter().enumerate().try_for_each(|(number, cell)| {
        text(&at(&format!("cells[{number}]")), cell, MAX_CELL_CHARS)
    })?;

    amount(&at("amount"), offer.amount)?;
    annexes(&at("annexes"), &offer.annexes)
}

fn annexes(path: &str, annexes: &[Annex]) -> Result<(), AgendaFault> {
    at_most(path, annexes.len(), MAX_ANNEXES)?;
    for (number, annex) in annexes.iter().enumerate() {
        line(&format!("{path}[{number}].title"), &annex.title, TITLE)?;
        ensure(annex.bytes > 0, &format!("{path}[{number}].bytes"), AgendaProblem::EmptyAnnex)?;
    }
    distinct(annexes.iter().map(|annex| annex.sha256), |number| format!("{path}[{number}].sha256"))
}

fn amount(path: &str, amount: Option<u64>) -> Result<(), AgendaFault> {
    ensure(amount.is_none_or(|fen| (1..=MAX_AMOUNT).contains(&fen)), path, AgendaProblem::Amount)
}

fn at_most(path: &str, entries: usize, most: usize) -> Result<(), AgendaFault> {
    if entries == 0 { Ok(()) } else { count(path, entries, most) }
}

fn ensure(condition: bool, path: &str, problem: AgendaProblem) -> Result<(), AgendaFault> {
    if condition { Ok(()) } else { Err(AgendaFault::at(path, problem)) }
}
