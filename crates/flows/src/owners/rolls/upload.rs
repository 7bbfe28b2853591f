//! Starts an import: reads a file and stores it encrypted until the import ends.

use serde_json::Value;
use yepiao_assembly::roll_import::{
    self, Book, Field, ImportRefusal, Layout, Mapping, describe_missing_columns, recognise,
};
use yepiao_crypto::hash::Digest;
use yepiao_store::TimeDelta;
use yepiao_store::ids::ImportId;
use yepiao_store::owners::roll_import::{self as stored_import, Import, ImportStatus};

use crate::accounts::audit::{self, Action};
use crate::base::column;
use crate::base::files::room::{self, Allowance};
use crate::owners::rolls::import::{CELLS_COLUMN, DECISIONS_COLUMN, counting_rule_and_today};
use crate::owners::rolls::version::latest;
use crate::{
    CommunityAccess, Context, Error, Explanation, Refusal, Result, ResultExt as _, StorageLocation,
};

const MAX_OPEN_IMPORTS: usize = 20;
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
    workbook.accept_without_ids();
    let layouts = check_columns(&workbook)?;
    roll_import::check_names_are_unmasked(&workbook, &layouts).map_err(Refusal::RollFile)?;
    Ok(File { digest: Digest::of(bytes), workbook, source: Source::Spreadsheet })
}

/// Like [`read`], for labelled rows that were parsed from `bytes`. Missing ID numbers always need a
/// decision here, because documented clients expect to make one.
pub fn from_rows(bytes: &[u8], rows: &[Vec<(Field, String)>]) -> Result<File> {
    let workbook = roll_import::tabulate(rows).map_err(Refusal::RollFile)?;
    check_columns(&workbook)?;
    Ok(File { digest: Digest::of(bytes), workbook, source: Source::Rows })
}

fn check_columns(workbook: &Book) -> Result<Vec<Layout>> {
    recognise(workbook, &Mapping::default()).map_err(|refusal| {
        match describe_missing_columns(workbook).filter(|_| refusal == ImportRefusal::NoColumns) {
            Some(messages) => Error::Explained(
                Refusal::RollFile(refusal),
                Box::new(Explanation { messages, latest: None, fields: Vec::new() }),
            ),
            None => Refusal::RollFile(refusal).into(),
        }
    })
}

/// Starts an import, using the column mapping saved from the community's earlier files.
pub fn begin(ctx: &mut Context<'_>, access: &CommunityAccess, file: &File) -> Result<Import> {
    let community = access.community();
    discard_expired_imports(ctx, access)?;
    if stored_import::open_ids(ctx.conn, community)?.len() >= MAX_OPEN_IMPORTS {
        return Err(Refusal::TooManyImports.into());
    }
    // Check the community's time zone and rule set now, so that the error does not first appear
    // when the import is opened.
    counting_rule_and_today(ctx, access)?;

    let saved_json =
        stored_import::saved_mapping(ctx.conn, community)?.unwrap_or_else(|| "{}".into());
    let saved_mapping: Mapping = column::from_json("roll_mappings.mapping", &saved_json)?;
    // The saved mapping corrects the headings of spreadsheets. It must not change what a labelled
    // value means, or make a file unreadable.
    let applies =
        file.source == Source::Spreadsheet && recognise(&file.workbook, &saved_mapping).is_ok();
    let mapping = if applies { saved_json } else { "{}".into() };

    let base_id = latest(ctx, community)?.map(|latest| latest.id);
    let id: ImportId = ctx.new_id();
    let cells = file.workbook.to_bytes().or_corrupt(CELLS_COLUMN)?;
    room::check(ctx, community, cells.len(), Allowance::Staff)?;
    let import = Import {
        version: 1,
        community_id: community.to_owned(),
        state: ImportStatus::Open,
        file_digest: file.digest.to_string(),
        mapping,
        cells: Some(ctx.vault.seal(ctx.rng, StorageLocation(CELLS_COLUMN, &id), &cells)?),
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
        audit::record_in_community(
            ctx,
            access,
            Action::ImportDiscarded,
            &id,
            &[("because", "30 days".into())],
        )?;
    }
    Ok(())
}
