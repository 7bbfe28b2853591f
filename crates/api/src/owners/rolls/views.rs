//! JSON types shared by the roll routes.

use std::collections::BTreeMap;

use yepiao_assembly::roll_import::{Action, Column, Field, Layout, RowPosition};
use yepiao_enums::enum_schemas;
use yepiao_flows::owners::rolls::effects::Effects;
use yepiao_flows::owners::rolls::import::RecordedDecision;
use yepiao_flows::owners::rolls::kept::KeptUnit;
use yepiao_server::prelude::*;
use yepiao_server::views::rolls::serde_name;

/// The effects that a roll change would have on owners.
#[response]
pub(super) struct RollEffects {
    /// The number of responses in open surveys and recorded votes that would stop counting, because
    /// the signer would no longer own the flat.
    lapsing_lines: u64,
    /// The number of right holders whose SMS number would be added, changed or removed.
    changed_phones: usize,
    /// The number of owners with a confirmed claim who would no longer be listed for their unit.
    /// Missing if there are none.
    lost_registrations: Option<usize>,
    /// The number of right holders who would stay in their unit but lose their ID number, counted
    /// once per unit. Missing if there are none.
    lost_id_numbers: Option<usize>,
}

impl From<Effects> for RollEffects {
    fn from(effects: Effects) -> Self {
        Self {
            lapsing_lines: effects.lapsing_lines,
            changed_phones: effects.changed_phones,
            lost_registrations: Some(effects.lost_registrations).filter(|count| *count > 0),
            lost_id_numbers: Some(effects.lost_id_numbers).filter(|count| *count > 0),
        }
    }
}

/// A unit for which part of the file is ignored, because it predates a confirmed claim, a correction
/// or a death. If the file is right, reject the claim with `undo`. If there is no claim, send the
/// unit in `overwrite` when you take the import. The preview of a restore has these warnings too.
#[response]
pub(super) struct ImportWarning {
    /// `registration_kept` or `correction_kept`.
    #[schema(example = "registration_kept")]
    code: &'static str,
    unit: Address,
    /// The claim's reference number. Missing for a correction.
    claim_number: Option<String>,
    /// The warning in Chinese.
    zh: String,
    /// The warning in English.
    en: String,
}

impl From<&KeptUnit> for ImportWarning {
    fn from(kept: &KeptUnit) -> Self {
        let [zh, en] = kept.describe();
        let code =
            if kept.claim_number.is_some() { "registration_kept" } else { "correction_kept" };
        let unit = kept.unit.clone().into();
        Self { code, unit, claim_number: kept.claim_number.clone(), zh, en }
    }
}

/// What a decision does with a row.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum ActionKind {
    Fix,
    LeaveOut,
    Confirm,
}
enum_schemas!(ActionKind as "ImportActionKind");

/// The position of a row in a file.
#[convert(from = RowPosition)]
#[response(as = At)]
#[derive(Clone, Copy)]
pub(super) struct RowLocation {
    /// The zero-based index of the table in the file. Tables that contain no roll are not counted.
    table: usize,
    /// The line number as shown in the spreadsheet program, starting at 1.
    line: u32,
}

/// A worksheet that contains a roll.
#[response]
pub(super) struct Sheet {
    /// The sheet's name; empty for text files.
    name: String,
    /// The line with the column headings.
    heading_line: Option<u32>,
    columns: Vec<SheetColumn>,
}

/// A column and the field that it maps to.
#[response]
struct SheetColumn {
    /// The column's letters in the spreadsheet program: `A`, `AB`.
    letter: String,
    heading: String,
    /// The field that the column maps to: `building`, `room`, `area`, `name`, …, `ignored`. Missing
    /// if it was not recognised.
    field: Option<&'static str>,
}

impl From<Layout> for Sheet {
    fn from(layout: Layout) -> Self {
        let column = |column: Column| SheetColumn {
            letter: column.letter,
            heading: column.heading,
            field: column.field.map(Field::key),
        };
        let columns = layout.columns.into_iter().map(column).collect();
        Self { name: layout.sheet, heading_line: layout.heading_line, columns }
    }
}

/// Maps a column's heading or letter to a field name.
pub(super) type ColumnMapping = BTreeMap<String, String>;

/// A decision about a row.
#[response(as = DecisionTaken)]
pub(super) struct DecisionView {
    /// The decision's id, which is needed to undo it.
    id: String,
    pub(super) action: ActionKind,
    /// The corrected column, for the action `fix`. The new text is not returned.
    pub(super) column: Option<&'static str>,
    /// For `confirm`: the problem that was dismissed.
    pub(super) code: Option<String>,
    #[serde(skip_serializing_if = "String::is_empty")]
    reason: String,
    /// The account that made the decision.
    by: String,
    at: Rfc3339,
}

impl From<&RecordedDecision> for DecisionView {
    fn from(recorded: &RecordedDecision) -> Self {
        let (action, column, code) = match &recorded.decision.action {
            Action::Fix { column, .. } => (ActionKind::Fix, Some(column.key()), None),
            Action::LeaveOut => (ActionKind::LeaveOut, None, None),
            Action::Confirm { code } => (ActionKind::Confirm, None, Some(serde_name(code))),
        };
        let id = recorded.id.clone();
        let reason = recorded.reason.clone();
        let by = recorded.by.to_string();
        Self { id, action, column, code, reason, by, at: to_rfc3339(recorded.at) }
    }
}

/// The reason for viewing personal data.
#[request(as = LookPurpose)]
pub(super) struct LookupPurposeBody {
    /// Why the data is needed: `call`, `slips`, `meeting`, `complaint` or `identity`.
    #[schema(example = "call")]
    pub(super) purpose: String,
}
