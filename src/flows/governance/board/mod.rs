//! The estate's notice board (公告栏). A posted entry cannot be edited, only corrected by a later entry. Content with personal
//! data can be taken down; the board then still shows that the entry existed.

pub(crate) mod feed;
mod write;

use std::collections::HashSet;
use std::sync::Arc;

use jiff::civil::Date;
pub(crate) use write::{FinalCost, NewEntry, post_entry, post_staff_entry, take_down_entry};

use crate::assembly::board::{Accounts, Content, EntryKind, Settlement, find_previous};
use crate::assembly::convener::Convener;
use crate::assembly::course::Phase;
use crate::assembly::notice::Window;
use crate::flows::base::column;
use crate::flows::voting::annexes;
use crate::flows::voting::polls::{self, Poll};
use crate::flows::voting::shares::{self, ShareTable};
use crate::flows::{Context, Error, Result};
use crate::store::Millis;
use crate::store::base::file::File;
use crate::store::governance::board::{self, BoardEntryRow, EntryState};
use crate::store::voting::{poll, poll_origin};

const CONTENT_COLUMN: &str = "board_entries.content";

/// A board entry with its content.
pub(crate) struct PostedEntry {
    pub(crate) row: BoardEntryRow,
    /// `None` if the entry was taken down.
    pub(crate) content: Option<Content>,
    /// The id of the entry that replaces this one.
    pub(crate) corrected_by: Option<String>,
}

fn find_content(ctx: &mut Context<'_>, id: &str) -> Result<Option<Content>> {
    Ok(board::find_content(ctx.conn, id)?.map(|text| column::from_json(CONTENT_COLUMN, &text)).transpose()?)
}

pub(crate) fn find_correction<'r>(rows: &'r [BoardEntryRow], id: &str) -> Option<&'r BoardEntryRow> {
    rows.iter().find(|row| row.corrects.as_deref() == Some(id))
}

/// Returns an entry. The caller must already have checked that the user may see the community.
pub(crate) fn load_entry(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<PostedEntry> {
    let rows = board::list(ctx.conn, community)?;
    let row = rows.iter().find(|row| row.id == id).ok_or(Error::NotFound)?.clone();
    Ok(PostedEntry { row, content: find_content(ctx, id)?, corrected_by: find_correction(&rows, id).map(|row| row.id.clone()) })
}

/// Returns the exact JSON from which an entry's digest was computed.
pub(crate) fn load_entry_json(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<String> {
    let entry = load_entry(ctx, community, id)?;
    board::find_content(ctx.conn, &entry.row.id)?.ok_or(Error::NotFound)
}

/// The id and content of each entry of this kind that is neither corrected nor taken down, newest first.
fn list_current_entries(ctx: &mut Context<'_>, community: &str, kind: EntryKind) -> Result<Vec<(String, Content)>> {
    // A correction has the same kind as the entry that it corrects, so these rows include all corrections.
    let rows = board::list_with_contents(ctx.conn, community, kind)?;
    let mut entries = Vec::new();
    for (row, text) in &rows {
        if let Some(text) = text.as_ref().filter(|_| rows.iter().all(|(other, _)| other.corrects.as_ref() != Some(&row.id))) {
            entries.push((row.id.clone(), column::from_json(CONTENT_COLUMN, text)?));
        }
    }
    Ok(entries)
}

/// The posted financial accounts that are neither corrected nor taken down, each with the id of its entry.
fn list_financial_accounts(ctx: &mut Context<'_>, community: &str) -> Result<Vec<(String, (Window, Accounts))>> {
    let entries = list_current_entries(ctx, community, EntryKind::Accounts)?;
    Ok(entries.into_iter().filter_map(|(id, content)| Some((id, content.period.zip(content.accounts)?))).collect())
}

/// The financial accounts of the latest period, with the id of their entry.
pub(crate) fn find_last_accounts(ctx: &mut Context<'_>, community: &str) -> Result<Option<(String, (Window, Accounts))>> {
    Ok(list_financial_accounts(ctx, community)?.into_iter().max_by_key(|(_, (period, _))| period.until))
}

/// The latest end date among the property company's posted contracts.
pub(crate) fn find_contract_end(ctx: &mut Context<'_>, community: &str) -> Result<Option<Date>> {
    let contracts = list_current_entries(ctx, community, EntryKind::ServiceContract)?;
    Ok(contracts.iter().filter_map(|(_, content)| Some(content.period?.until)).max())
}

/// Returns the previous period's closing balance if it differs from this entry's opening balance. That happens when the previous
/// period is corrected or posted later.
pub(crate) fn find_mismatched_closing_balance(ctx: &mut Context<'_>, content: &Content) -> Result<Option<u64>> {
    let Some((period, accounts)) = content.period.zip(content.accounts) else { return Ok(None) };
    let posted_accounts: Vec<_> =
        list_financial_accounts(ctx, &content.community)?.into_iter().map(|(_, accounts)| accounts).collect();
    let previous_accounts =
        find_previous(&posted_accounts, period).filter(|(before, _)| before.until.tomorrow().ok() == Some(period.from));
    Ok(previous_accounts.map(|(_, before)| before.closing).filter(|closing_balance| *closing_balance != accounts.opening))
}

/// Returns the poll that approved a project, and each unit's share of the project's final cost.
pub(crate) fn load_shares(ctx: &mut Context<'_>, settlement: &Settlement) -> Result<(Poll, Arc<ShareTable>)> {
    let (poll, _) = polls::load_public(ctx, &settlement.poll)?;
    let table = shares::split_final_sum(ctx, &poll, settlement.item.into(), settlement.final_sum)?;
    Ok((poll, table))
}

/// Returns the title and the file of an entry's annex. Fails if the entry's files were taken down.
pub(crate) fn find_annex(ctx: &mut Context<'_>, community: &str, id: &str, digest: &str) -> Result<(String, File)> {
    let PostedEntry { row, content, .. } = load_entry(ctx, community, id)?;
    let annexes_of_entry = content.filter(|_| row.state == EntryState::Posted).map(|content| content.annexes).unwrap_or_default();
    let annex = annexes_of_entry.into_iter().find(|annex| annex.sha256.to_string() == digest).ok_or(Error::NotFound)?;
    Ok((annex.title, annexes::find_file(ctx, community, digest)?.ok_or(Error::NotFound)?))
}

/// Suggests a signer: the preparatory group if it convenes the estate's newest poll and that poll is not final, otherwise the
/// committee.
pub(crate) fn suggest_signer(ctx: &mut Context<'_>, community: &str) -> Result<Convener> {
    let newest = poll::page(ctx.conn, community, false, (Millis::MIN, ""), i64::MAX)?.pop();
    let unfinished_poll = newest.filter(|poll| !matches!(poll.state, Phase::Final | Phase::Filed));
    let convener = unfinished_poll.map(|poll| poll_origin::get(ctx.conn, &poll.id)).transpose()?.map(|origin| origin.convener);
    Ok(convener.filter(|convener| *convener == Convener::PreparatoryGroup).unwrap_or(Convener::OwnersCommittee))
}

/// The digests of all annexes that are currently public on the board.
pub(crate) fn list_annex_digests(ctx: &mut Context<'_>, community: &str) -> Result<HashSet<String>> {
    let mut digests = HashSet::new();
    for row in board::list(ctx.conn, community)?.into_iter().filter(|row| row.state == EntryState::Posted) {
        let annexes_of_entry = find_content(ctx, &row.id)?.map(|content| content.annexes).unwrap_or_default();
        digests.extend(annexes_of_entry.iter().map(|annex| annex.sha256.to_string()));
    }
    Ok(digests)
}
