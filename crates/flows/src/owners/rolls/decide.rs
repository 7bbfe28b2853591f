//! Edits an import: corrects the column mapping, adds decisions about rows, and undoes them.

use serde_json::Value;
use yepiao_assembly::roll_import::{self, Decision, Field, Mapping};
use yepiao_store::owners::roll_import as stored_import;

use crate::accounts::prelude::*;
use crate::base::limits::{MAX_IMPORT_DECISION_TEXT, MAX_IMPORT_DECISIONS};
use crate::owners::rolls::decide_batch;
use crate::owners::rolls::import::{DECISIONS_COLUMN, ImportDraft, RecordedDecision};

const MAX_COLUMNS: usize = 128;

/// Parses a column mapping. Each column is identified by its heading or letter.
pub fn parse_mapping(columns: Vec<(String, String)>) -> Result<Mapping, Refusal> {
    let fault = |reason| Refusal::Field { field: "columns", reason };
    if columns.len() > MAX_COLUMNS {
        return Err(fault(FieldError::Long));
    }

    let mut mapping = Mapping::default();
    for (column, field) in columns {
        let field = Field::named(&field).ok_or(fault(FieldError::Unknown))?;
        mapping.0.insert(fields::line("columns", &column, 200)?, field);
    }
    Ok(mapping)
}

/// A validated column mapping, ready to be stored.
pub struct CheckedMapping {
    version: i64,
    mapping: Mapping,
}

/// Checks that the file is still a valid roll with this column mapping. Slow, so it is called
/// without a database connection.
pub fn validate_mapping(draft: &ImportDraft, mapping: Mapping) -> Result<CheckedMapping, Refusal> {
    draft.preview_with(&mapping, draft.decisions.iter())?;
    Ok(CheckedMapping { version: draft.version, mapping })
}

/// Stores the column mapping. The entries that name a column by its heading are also saved for the
/// community's next file. Fails if the import was changed since `version`.
pub fn set_column_mapping(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
    checked: &CheckedMapping,
) -> Result<()> {
    let mapping = &checked.mapping;
    if checked.version != version {
        return Err(Refusal::Stale.into());
    }

    let json = column::to_json("roll_imports.mapping", mapping)?;
    if !stored_import::set_mapping(ctx.conn, id, version, &json)? {
        return Err(Refusal::Stale.into());
    }

    // Column letters differ between files, so they are not saved for the next import.
    let is_column_letter =
        |column: &str| column.len() <= 2 && column.bytes().all(|byte| byte.is_ascii_uppercase());
    let mut heading_mapping = mapping.clone();
    heading_mapping.0.retain(|column, _| !is_column_letter(column));
    let by_heading = column::to_json("roll_mappings.mapping", &heading_mapping)?;
    stored_import::save_mapping(ctx.conn, access.community(), &by_heading)?;

    let details = [("columns", mapping.0.len().into())];
    audit::record_in_community(ctx, access, Action::ImportMapped, id, &details)
}

/// A new decision about a row.
#[derive(Debug, Clone)]
pub struct NewDecision {
    pub decision: Decision,
    /// The reason for the decision. It is required if the row is left out.
    pub reason: String,
}

impl NewDecision {
    /// Validates the decision and its reason.
    pub fn validate(self) -> Result<Self, Refusal> {
        let reason = match (&self.decision.action, self.reason.trim()) {
            (roll_import::Action::Fix { .. } | roll_import::Action::Confirm { .. }, "") => {
                String::new()
            }
            (_, reason) => fields::line("reason", reason, 500)?,
        };

        if let roll_import::Action::Fix { column, text } = &self.decision.action {
            if text.chars().count() > 200 {
                return Err(Refusal::Field { field: "text", reason: FieldError::Long });
            }
            if *column == Field::Ignored {
                return Err(Refusal::Field { field: "column", reason: FieldError::Unknown });
            }
        }
        if let roll_import::Action::Confirm { code } = &self.decision.action
            && !code.may_be_confirmed()
        {
            return Err(Refusal::Field { field: "code", reason: FieldError::Unknown });
        }

        Ok(Self { reason, ..self })
    }

    /// Whether this decision replaces `other`: both are about the same row and the same column or
    /// warning.
    fn replaces(&self, other: &RecordedDecision) -> bool {
        use roll_import::Action::{Confirm, Fix, LeaveOut};
        self.decision.at == other.decision.at
            && match (&self.decision.action, &other.decision.action) {
                (Fix { column, .. }, Fix { column: other, .. }) => column == other,
                (Confirm { code }, Confirm { code: other }) => code == other,
                (LeaveOut, LeaveOut) => true,
                _ => false,
            }
    }
}

/// The id, author and time of a new decision or batch.
pub struct DecisionOrigin {
    pub id: String,
    pub by: AccountId,
    pub at: Timestamp,
}

/// A validated decision, ready to be stored.
pub struct CheckedDecision {
    version: i64,
    decisions: Vec<RecordedDecision>,
    added: RecordedDecision,
}

/// Checks what a decision does to an import. Slow, so it is called without a database connection.
pub fn check_decision(
    draft: &ImportDraft,
    new: &NewDecision,
    DecisionOrigin { id, by, at }: DecisionOrigin,
) -> Result<CheckedDecision, Refusal> {
    let added =
        RecordedDecision { id, by, at, reason: new.reason.clone(), decision: new.decision.clone() };
    let mut decisions: Vec<RecordedDecision> =
        draft.decisions.iter().filter(|other| !new.replaces(other)).cloned().collect();
    check_capacity(&decisions, std::slice::from_ref(&new.decision), &new.reason)?;
    decisions.push(added.clone());

    let last = decisions.len().saturating_sub(1);
    let preview = draft.preview_with(&draft.mapping, decisions.iter())?;
    if preview.unused.contains(&last) {
        return Err(Refusal::DecidesNothing);
    }
    Ok(CheckedDecision { version: draft.version, decisions, added })
}

/// Refuses new decisions, each with this reason, if the import cannot hold them.
pub(super) fn check_capacity(
    stored: &[RecordedDecision],
    new: &[Decision],
    reason: &str,
) -> Result<(), Refusal> {
    if stored.len().saturating_add(new.len()) > MAX_IMPORT_DECISIONS {
        return Err(Refusal::TooManyDecisions);
    }

    let measure = |decision: &Decision, reason: &str| match &decision.action {
        roll_import::Action::Fix { text, .. } => text.len().saturating_add(reason.len()),
        _ => reason.len(),
    };
    let stored_sizes = stored.iter().map(|recorded| measure(&recorded.decision, &recorded.reason));
    let new_sizes = new.iter().map(|decision| measure(decision, reason));
    if stored_sizes.chain(new_sizes).fold(0, usize::saturating_add) > MAX_IMPORT_DECISION_TEXT {
        return Err(Refusal::DecisionsTooLong);
    }
    Ok(())
}

/// Stores a checked decision and returns its id. Refused if the import was changed since `version`.
pub fn save(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
    checked: &CheckedDecision,
) -> Result<String> {
    if checked.version != version {
        return Err(Refusal::Stale.into());
    }

    save_decisions(ctx, id, version, &checked.decisions)?;
    let details = audit_details(&checked.added);
    audit::record_in_community(ctx, access, Action::RowDecided, id, &details)?;
    Ok(checked.added.id.clone())
}

/// Finds decisions by id: one decision, or all decisions of a batch.
pub fn find_decisions<'d>(draft: &'d ImportDraft, id: &str) -> Result<Vec<&'d RecordedDecision>> {
    let matching_decisions: Vec<&RecordedDecision> =
        draft.decisions.iter().filter(|recorded| recorded.matches_id(id)).collect();
    if matching_decisions.is_empty() { Err(Error::NotFound) } else { Ok(matching_decisions) }
}

/// Undoes one decision, or all decisions of a batch.
pub fn undo_decision(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
    draft: &ImportDraft,
    decision_id: &str,
) -> Result<()> {
    let undone_decisions = find_decisions(draft, decision_id)?;
    if draft.version != version {
        return Err(Refusal::Stale.into());
    }

    let mut remaining = draft.decisions.clone();
    remaining.retain(|recorded| !recorded.matches_id(decision_id));
    save_decisions(ctx, id, version, &remaining)?;
    super::words::delete(ctx, access, decision_id)?;

    let (action, details) = match undone_decisions.as_slice() {
        [decision] => (Action::RowUndone, audit_details(decision)),
        decisions => (Action::RowsUndone, decide_batch::audit_details(decisions)),
    };
    audit::record_in_community(ctx, access, action, id, &details)
}

/// Stores all decisions of an import. Refused if it was changed since `version`.
pub(super) fn save_decisions(
    ctx: &mut Context<'_>,
    id: &ImportId,
    version: i64,
    decisions: &[RecordedDecision],
) -> Result<()> {
    let sealed = ctx.vault.seal_json(ctx.rng, StorageLocation(DECISIONS_COLUMN, id), &decisions)?;
    if stored_import::set_decisions(ctx.conn, id, version, &sealed)? {
        Ok(())
    } else {
        Err(Refusal::Stale.into())
    }
}

/// Audit log details of a decision: its row and kind, without the text that the user entered.
fn audit_details(recorded: &RecordedDecision) -> Vec<(&'static str, Value)> {
    let Decision { at, action } = &recorded.decision;
    let (kind, extra) = match action {
        roll_import::Action::Fix { column, .. } => {
            ("fix", Some(("column", Value::from(column.key()))))
        }
        roll_import::Action::LeaveOut => ("leave_out", None),
        roll_import::Action::Confirm { code } => {
            ("confirm", Some(("code", serde_json::to_value(code).unwrap_or_default())))
        }
    };
    let row = [("table", Value::from(at.table)), ("line", at.line.into()), ("action", kind.into())];
    row.into_iter().chain(extra).collect()
}
