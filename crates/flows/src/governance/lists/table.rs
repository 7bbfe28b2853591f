//! The final table of a list, which is handed to the authorities. It is stored when the list is
//! closed, and never changes.

use yepiao_assembly::list::table::{TableRow, write_csv};
use yepiao_assembly::list::{Purpose, Status};
use yepiao_assembly::scope::add_to_title;
use yepiao_store::accounts::community;
use yepiao_store::governance::named_list;

use crate::accounts::prelude::*;
use crate::governance::lists::lines::{self, RankedLine};
use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{NamedList, leaves, trace};

const TABLE_COLUMN: &str = "list_tables.sealed";

#[derive(Serialize, Deserialize)]
pub struct FinalTable {
    /// One row for each voter with a valid response, in the order of the roll.
    pub rows: Vec<TableRow>,
    /// The CSV file whose digest is published. It is stored rather than regenerated, so that a
    /// later version of the program cannot change it.
    pub csv: String,
    /// The electorate that the signed tally commits to. Tables from older releases omit it.
    #[serde(default)]
    pub(super) voters: Option<String>,
}

/// Builds and stores the table, and returns the digest of its CSV file.
pub(super) fn store_table(
    ctx: &mut Context<'_>,
    list: &NamedList,
    electorate: &Electorate,
    lines: &[RankedLine],
    signed_voters: &str,
) -> Result<Digest> {
    let mut valid_lines: Vec<&RankedLine> =
        lines.iter().filter(|line| line.status == Status::Counts).collect();
    valid_lines.sort_by_key(|line| line.voter);
    let to_row = |line: &RankedLine| {
        let voter = electorate.voters.get(line.voter?)?;
        Some(TableRow {
            units: voter.units.clone(),
            name: voter.names.join("、"),
            area: voter.area,
            answers: line.content.statement.answers.clone(),
            at: line.row.signed_at.as_millis(),
            way: line.content.way,
            marks: line.marks.clone(),
        })
    };
    let rows: Vec<TableRow> = valid_lines.into_iter().filter_map(to_row).collect();

    let community = community::by_id(ctx.conn, &list.row.community_id)?.ok_or(Error::NotFound)?;
    let rows_with_dates = rows
        .iter()
        .map(|row| Ok((row, communities::local_date(&community, Timestamp::from_millis(row.at))?)))
        .collect::<Result<Vec<_>>>()?;
    let title =
        format!("{} {}", community.name, add_to_title(&list.content.title, &list.content.scope));
    let csv =
        write_csv(&title, &list.content.questions, &rows_with_dates, &leaves::generate_salt(ctx));
    let digest = Digest::of(csv.as_bytes());

    let table = FinalTable { rows, csv, voters: Some(signed_voters.to_owned()) };
    let sealed_table =
        ctx.vault.seal_json(ctx.rng, StorageLocation(TABLE_COLUMN, &list.row.id), &table)?;
    named_list::add_table(ctx.conn, &list.row.id, &sealed_table)?;
    Ok(digest)
}

/// Returns the table of a closed list. The caller must have checked the permission.
pub fn load_table(ctx: &mut Context<'_>, list: &NamedList) -> Result<FinalTable> {
    list.check_not_erased(ctx)?;
    let sealed_table =
        named_list::find_table(ctx.conn, &list.row.id)?.ok_or(Refusal::ListNotClosed)?;
    Ok(ctx.vault.open_json(StorageLocation(TABLE_COLUMN, &list.row.id), &sealed_table)?)
}

/// Returns the remarks attached to valid responses, keyed by each voter's units. The caller must
/// have checked permissions.
pub fn load_remarks(
    ctx: &mut Context<'_>,
    list: &NamedList,
) -> Result<HashMap<Vec<UnitAddress>, String>> {
    // Comments on a draft are answered one by one, and published without their authors.
    if list.row.purpose == Purpose::Comments {
        return Ok(HashMap::new());
    }

    let electorate = Electorate::for_list(ctx, list)?;
    let valid_lines = lines::load_ranked_responses(ctx, list, &electorate)?
        .into_iter()
        .filter(|line| line.status == Status::Counts);
    let to_remark = |line: RankedLine| {
        Some((
            electorate.voters.get(line.voter?)?.units.clone(),
            line.content.statement.comment?.text,
        ))
    };
    Ok(valid_lines.filter_map(to_remark).collect())
}

/// Like [`load_table`], and records the access in the audit log.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
) -> Result<FinalTable> {
    let table = load_table(ctx, list)?;
    trace::log_action(ctx, access, list, Action::LookedAtLines, &[("what", "table".into())])?;
    Ok(table)
}
