//! Loads an import: an uploaded file for a new version of the roll, together with all decisions
//! about its rows.

use yepiao_assembly::roll_import::{
    Book, Decision, Estate, Mapping, Preview, RowCell, RowPosition, preview,
};
use yepiao_election::roll::Counting;
use yepiao_store::owners::roll_import::{self, Import, ImportStatus, ImportSummary};

use crate::accounts::community_rules;
use crate::accounts::prelude::*;

/// Column in which the file's cells are encrypted.
pub(super) const CELLS_COLUMN: &str = "roll_imports.cells";
/// Column in which the decisions are encrypted.
pub(super) const DECISIONS_COLUMN: &str = "roll_imports.decisions";
/// Database column that holds the file's column mapping, as JSON.
pub(super) const MAPPING_COLUMN: &str = "roll_imports.mapping";

/// A decision about a row, together with who made it, when and why.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedDecision {
    /// The id used to undo the decision: a UUIDv7, followed by a dot and a number if the decision
    /// is part of a batch.
    pub id: String,
    /// The author's account.
    pub by: AccountId,
    /// Time of the decision.
    pub at: Timestamp,
    /// The reason for the decision. It is never empty if the row was left out.
    pub reason: String,
    pub decision: Decision,
}

impl RecordedDecision {
    /// The id of the batch, if this decision is part of one.
    pub fn batch_id(&self) -> Option<&str> {
        self.id.split_once('.').map(|(prefix, _)| prefix)
    }

    /// Whether `id` is the id of this decision or of its batch.
    pub fn matches_id(&self, id: &str) -> bool {
        self.id == id || self.batch_id() == Some(id)
    }
}

/// An import that is not yet completed or discarded.
pub struct ImportDraft {
    pub version: i64,
    /// SHA-256 of the file, hexadecimal.
    pub file_digest: String,
    /// The uploaded file, parsed as a workbook.
    pub workbook: Book,
    /// The manual corrections to the column mapping.
    pub mapping: Mapping,
    /// The decisions about rows, oldest first.
    pub decisions: Vec<RecordedDecision>,
    /// The counting rule from the community's rule set.
    pub counting: Counting,
    /// The community's local date.
    pub today: Date,
    /// Data that helps to interpret this file. It comes from the community's earlier files and its
    /// stored roll.
    estate: Estate,
}

impl ImportDraft {
    /// Computes the import's result: accepted rows, automatic corrections, and rows that need a
    /// decision. Slow, so it is called without a database connection.
    pub fn preview(&self) -> Result<Preview, Refusal> {
        self.preview_with(&self.mapping, self.decisions.iter())
    }

    /// Like [`Self::preview`], but uses the given column mapping and decisions.
    pub(super) fn preview_with<'d>(
        &self,
        mapping: &Mapping,
        decisions: impl Iterator<Item = &'d RecordedDecision>,
    ) -> Result<Preview, Refusal> {
        let decisions: Vec<Decision> =
            decisions.map(|recorded| recorded.decision.clone()).collect();
        preview(&self.workbook, mapping, &decisions, self.counting, self.today, &self.estate)
            .map_err(Refusal::RollFile)
    }
}

/// Loads an import's database row and, if the import is still open, its content.
pub fn load(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
) -> Result<(Import, Option<ImportDraft>)> {
    let mut import =
        roll_import::by_id(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    let (Some(cells), Some(decisions)) = (import.cells.take(), import.decisions.take()) else {
        return Ok((import, None));
    };

    let workbook = Book::of_bytes(&ctx.vault.open(StorageLocation(CELLS_COLUMN, id), &cells)?)
        .or_corrupt(CELLS_COLUMN)?;
    let decisions = ctx.vault.open_json(StorageLocation(DECISIONS_COLUMN, id), &decisions)?;
    let mapping = column::from_json(MAPPING_COLUMN, &import.mapping)?;
    let (counting, today) = counting_rule_and_today(ctx, access)?;
    let estate = super::words::load_import_hints(ctx, access, id)?;

    let draft = ImportDraft {
        version: import.version,
        file_digest: import.file_digest.clone(),
        workbook,
        mapping,
        decisions,
        counting,
        today,
        estate,
    };
    Ok((import, Some(draft)))
}

pub(super) fn counting_rule_and_today(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<(Counting, Date)> {
    let community = communities::get(ctx, access)?;
    let counting = Counting { parking_as_area: community_rules::counts_parking(ctx, &community)? };
    Ok((counting, communities::local_date(&community, ctx.now)?))
}

/// The import's version, or `None` if it has ended. Unlike [`load`], this does not read the file.
pub fn find_open_version(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
) -> Result<Option<i64>> {
    let (state, version) =
        roll_import::state_and_version(ctx.conn, access.community(), id)?.ok_or(Error::NotFound)?;
    Ok((state == ImportStatus::Open).then_some(version))
}

/// Refuses if the import is no longer open or was changed since `version`.
pub fn check_open(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    version: i64,
) -> Result<()> {
    let current = find_open_version(ctx, access, id)?.ok_or(Refusal::ImportEnded)?;
    if current == version { Ok(()) } else { Err(Refusal::Stale.into()) }
}

/// A page of the community's imports, oldest first.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after: &str,
    limit: i64,
) -> Result<Vec<ImportSummary>> {
    Ok(roll_import::page(ctx.conn, access.community(), after, limit)?)
}

/// Returns a row of the file with its personal data. The access is recorded in the audit log first.
pub fn read_row(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    at: RowPosition,
    draft: &ImportDraft,
    preview: &Preview,
) -> Result<Vec<RowCell>> {
    let cells = preview.cells(&draft.workbook, at).ok_or(Error::NotFound)?;
    let details = [("table", at.table.into()), ("line", at.line.into())];
    audit::record_in_community(ctx, access, Action::LookedAtRow, id, &details)?;
    Ok(cells)
}

/// Records in the audit log that the caller exported full names from an import. `names` is the
/// number of exported names.
pub fn record_names_export(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    names: usize,
) -> Result<()> {
    let details = [("names", names.into())];
    audit::record_in_community(ctx, access, Action::LookedAtRollNames, id, &details)
}

/// Writes an audit entry for the download of a workbook with owners' names. `rows` is the number of
/// rows to be clarified.
pub fn record_workbook_export(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    id: &ImportId,
    rows: usize,
) -> Result<()> {
    audit::record_in_community(ctx, access, Action::LookedAtRows, id, &[("rows", rows.into())])
}
