//! Starts an import: reads a file and stores it encrypted until the import ends.

use serde_json::Value;
use yepiao_assembly::roll_import::{
    self, Book, Bound, Field, ImportRefusal, Layout, Mapping, describe_missing_columns, recognise,
};
use yepiao_store::owners::roll_import::{self as stored_import, Import, ImportStatus};

use crate::Explanation;
use crate::accounts::prelude::*;
use crate::base::files::room::{self, Allowance};
use crate::owners::rolls::import::{
    CELLS_COLUMN, DECISIONS_COLUMN, MAPPING_COLUMN, counting_rule_and_today,
};
use crate::owners::rolls::version::latest;

const MAX_OPEN_IMPORTS: usize = 20;
/// An API token stops sooner, so that it cannot keep staff from starting an import.
const MAX_OPEN_IMPORTS_FOR_TOKENS: usize = 10;
/// The cells are written in one transaction, and a small workbook can repeat a long text in every
/// one of them.
const MAX_STORED_BYTES: usize = 48 << 20;
/// Maximum age of an open import. Older ones are discarded when the next import starts.
const MAX_IMPORT_AGE: TimeDelta = TimeDelta::days(30);

/// A file that was recognised as a roll.
pub struct File {
    digest: Digest,
    workbook: Book,
    source: Source,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Source {
    Spreadsheet,
    Rows,
}

/// Reads a file. Slow, so it is called without a database connection.
pub fn read(bytes: &[u8]) -> Result<File> {
    let mut workbook = roll_import::read(bytes).map_err(Refusal::RollFile)?;
    let lines = workbook.sheets.iter().flat_map(|sheet| &sheet.lines);
    check_size(lines.flat_map(|line| &line.cells).map(|cell| cell.text.len()).sum())?;

    workbook.accept_without_ids();
    let layouts = check_columns(&workbook)?;
    roll_import::check_names_are_unmasked(&workbook, &layouts).map_err(Refusal::RollFile)?;
    Ok(File { digest: Digest::of(bytes), workbook, source: Source::Spreadsheet })
}

/// Like [`read`], for labelled rows that were parsed from `bytes`. Missing ID numbers need a decision
/// by default, because documented clients expect to make one.
pub fn from_rows(bytes: &[u8], rows: &[Vec<(Field, String)>]) -> Result<File> {
    let workbook = roll_import::tabulate(rows).map_err(refuse_rows)?;
    recognise(&workbook, &Mapping::default()).map_err(refuse_rows)?;
    Ok(File { digest: Digest::of(bytes), workbook, source: Source::Rows })
}

/// The importer's own errors give advice about files, which the sender of rows cannot follow.
fn refuse_rows(refusal: ImportRefusal) -> Error {
    if matches!(refusal, ImportRefusal::TooLarge(_)) {
        return Refusal::TooManyRows.into();
    }

    let messages = [
        "从这些行里读不出房屋；每一行都要写一位业主的 building、room 和 area_centi_m2，不要带表头",
        "No flat can be read from these rows. Each needs one owner's building, room and area_centi_m2, and none may hold headings",
    ];
    Error::field("/rows", "unknown", messages)
}

fn check_columns(workbook: &Book) -> Result<Vec<Layout>> {
    recognise(workbook, &Mapping::default()).map_err(|refusal| {
        match describe_missing_columns(workbook).filter(|_| refusal == ImportRefusal::NoColumns) {
            Some(messages) => explain(refusal, messages),
            None => Refusal::RollFile(refusal).into(),
        }
    })
}

/// A file that is ready to be stored.
pub struct PackedFile {
    digest: Digest,
    cells: Zeroizing<Vec<u8>>,
    mapping: Mapping,
}

impl File {
    /// Lets rows without an ID number pass unconfirmed. Their owners keep the numbers that the roll
    /// has.
    pub fn accept_blank_ids(&mut self) {
        self.workbook.accept_blank_ids();
    }

    /// Prepares the file for [`begin`]. Slow, so it is called without a database connection.
    pub fn pack(self, saved_mapping: Mapping) -> Result<PackedFile> {
        let cells = self.workbook.to_bytes().or_corrupt(CELLS_COLUMN)?;
        check_size(cells.len()).map_err(|error| match self.source {
            Source::Spreadsheet => error,
            Source::Rows => Refusal::TooManyRows.into(),
        })?;

        // The saved mapping corrects the headings of spreadsheets. It must not change what a
        // labelled value means, or make a file unreadable.
        let applies =
            self.source == Source::Spreadsheet && recognise(&self.workbook, &saved_mapping).is_ok();
        let mapping = if applies { saved_mapping } else { Mapping::default() };
        Ok(PackedFile { digest: self.digest, cells, mapping })
    }
}

fn check_size(bytes: usize) -> Result<()> {
    if bytes <= MAX_STORED_BYTES {
        return Ok(());
    }

    let max_mib = MAX_STORED_BYTES >> 20;
    let messages = [
        format!(
            "文件里的文字超过 {max_mib} MiB；请只把名册复制到一份新的 Excel 或 WPS 表格里再上传"
        ),
        format!(
            "This file has more than {max_mib} MiB of text. Copy only the roll into a new workbook and upload that"
        ),
    ];
    Err(explain(ImportRefusal::TooLarge(Bound::Unpacked), messages))
}

fn explain(refusal: ImportRefusal, messages: Text<String>) -> Error {
    let explanation = Explanation { messages, latest: None, fields: Vec::new() };
    Error::Explained(Refusal::RollFile(refusal), Box::new(explanation))
}

/// The column mapping that was saved from the community's earlier files.
pub fn load_saved_mapping(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Mapping> {
    match stored_import::saved_mapping(ctx.conn, access.community())? {
        Some(json) => Ok(column::from_json("roll_mappings.mapping", &json)?),
        None => Ok(Mapping::default()),
    }
}

/// Refuses if the caller cannot start an import now, whatever the file. Writes nothing.
pub fn check_may_begin(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let cutoff = ctx.now - MAX_IMPORT_AGE;
    let open = stored_import::list_open_imports(ctx.conn, access.community())?;
    let max = if ctx.api_token.is_some() { MAX_OPEN_IMPORTS_FOR_TOKENS } else { MAX_OPEN_IMPORTS };
    if open.iter().filter(|(_, begun_at)| *begun_at >= cutoff).count() >= max {
        return Err(Refusal::TooManyImports.into());
    }

    // Check the community's time zone and rule set now, so that the error does not first appear
    // when the import is opened.
    counting_rule_and_today(ctx, access).map(drop)
}

/// Starts an import.
pub fn begin(ctx: &mut Context<'_>, access: &CommunityAccess, file: &PackedFile) -> Result<Import> {
    let community = access.community();
    check_may_begin(ctx, access)?;
    discard_expired_imports(ctx, access)?;

    let allowance = if ctx.api_token.is_some() { Allowance::Visitor } else { Allowance::Staff };
    room::check(ctx, community, file.cells.len(), allowance)?;

    let base_id = latest(ctx, community)?.map(|latest| latest.id);
    let id: ImportId = ctx.new_id();
    let import = Import {
        version: 1,
        community_id: community.to_owned(),
        state: ImportStatus::Open,
        file_digest: file.digest.to_string(),
        mapping: column::to_json(MAPPING_COLUMN, &file.mapping)?,
        cells: Some(ctx.vault.seal(ctx.rng, StorageLocation(CELLS_COLUMN, &id), &file.cells)?),
        decisions: Some(ctx.vault.seal(ctx.rng, StorageLocation(DECISIONS_COLUMN, &id), b"[]")?),
        roll_id: None,
        begun_by: access.caller().account.clone(),
        begun_at: ctx.now,
        ended_at: None,
        base_id,
        id,
    };
    stored_import::add(ctx.conn, &import)?;

    let details = [("file", Value::from(import.file_digest.as_str()))];
    audit::record_in_community(ctx, access, Action::ImportBegun, &import.id, &details)?;
    Ok(import)
}

fn discard_expired_imports(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let cutoff = ctx.now - MAX_IMPORT_AGE;
    for id in stored_import::stale_ids(ctx.conn, access.community(), cutoff)? {
        stored_import::discard(ctx.conn, &id, ctx.now)?;
        let details = [("because", "30 days".into())];
        audit::record_in_community(ctx, access, Action::ImportDiscarded, &id, &details)?;
    }
    Ok(())
}
