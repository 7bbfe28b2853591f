//! The table that is handed in. It is frozen when a list is closed.

use rand_core::Rng as _;
use serde::{Deserialize, Serialize};

use crate::assembly::extent::add_to_title;
use crate::assembly::list::Status;
use crate::assembly::list::table::{TableRow, write_csv};
use crate::crypto::hash::Digest;
use crate::flows::audit::Action;
use crate::flows::lists::lines::ReviewedLine;
use crate::flows::lists::voters::Electorate;
use crate::flows::lists::{NamedList, trace};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result, StorageLocation, communities};
use crate::store::{community, named_list};

const TABLE_COLUMN: &str = "list_tables.sealed";

#[derive(Serialize, Deserialize)]
pub(crate) struct Table {
    /// One for each voter whose line counts, in the order of the roll.
    pub(crate) rows: Vec<TableRow>,
    /// The file whose digest is published. It is stored, so that no later version of the program can change it.
    pub(crate) csv: String,
}

/// Stores the table, and returns the digest of its file.
pub(super) fn freeze(ctx: &mut Context<'_>, list: &NamedList, electorate: &Electorate, lines: &[ReviewedLine]) -> Result<Digest> {
    let mut counted: Vec<&ReviewedLine> = lines.iter().filter(|line| line.status == Status::Counts).collect();
    counted.sort_by_key(|line| line.voter);
    let to_row = |line: &ReviewedLine| {
        let voter = electorate.voters.get(line.voter?)?;
        Some(TableRow {
            units: voter.units.clone(),
            name: voter.names.join("、"),
            area: voter.area,
            answers: line.content.statement.answers.clone(),
            at: line.row.signed_at,
            way: line.content.way,
        })
    };
    let rows: Vec<TableRow> = counted.into_iter().filter_map(to_row).collect();
    let community = community::by_id(ctx.conn, &list.row.community_id)?.ok_or(Error::NotFound)?;
    let dated = rows.iter().map(|row| Ok((row, communities::local_date(&community, row.at)?))).collect::<Result<Vec<_>>>()?;
    let mut salt = [0_u8; 16];
    ctx.rng.fill_bytes(&mut salt);
    let title = format!("{} {}", community.name, add_to_title(&list.content.title, &list.content.extent));
    let csv = write_csv(&title, &list.content.questions, &dated, &hex::encode(salt));
    let digest = Digest::of(csv.as_bytes());
    let sealed = ctx.vault.seal_json(ctx.rng, StorageLocation(TABLE_COLUMN, &list.row.id), &Table { rows, csv })?;
    named_list::add_table(ctx.conn, &list.row.id, &sealed)?;
    Ok(digest)
}

/// Returns the table of a closed list. The caller has checked who may see it.
pub(crate) fn open(ctx: &mut Context<'_>, list: &NamedList) -> Result<Table> {
    list.check_not_erased(ctx)?;
    let sealed = named_list::find_table(ctx.conn, &list.row.id)?.ok_or(Refusal::ListNotClosed)?;
    Ok(ctx.vault.open_json(StorageLocation(TABLE_COLUMN, &list.row.id), &sealed)?)
}

/// Like [`open`], and logs who read it.
pub(crate) fn read(ctx: &mut Context<'_>, access: &CommunityAccess, list: &NamedList) -> Result<Table> {
    let table = open(ctx, list)?;
    trace::record(ctx, access, list, Action::LookedAtLines, &[("what", "table".into())])?;
    Ok(table)
}
