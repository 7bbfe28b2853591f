//! The community's notice board (公告栏).
//!
//! A posted entry cannot be edited, only corrected by a later entry. If an entry is [taken
//! down](crate::governance::take_downs), the board still shows a placeholder and any financial
//! figures.

pub mod evidence;
pub mod feed;
pub mod log;
mod poll_news;
mod write;

use std::sync::Arc;

pub use poll_news::{PollChange, PollNews};
pub use write::{FinalCost, NewEntry, post_entry, post_staff_entry};
use yepiao_assembly::board::{Accounts, Content, EntryKind, Origin, Remainder, Settlement};
use yepiao_assembly::convener::Convener;
use yepiao_assembly::notice::Window;
use yepiao_assembly::relay::Enterer;
use yepiao_store::base::file::File;
use yepiao_store::governance::board::{self, BoardEntryRow, EntryState};
use yepiao_store::voting::{poll, poll_origin};

use crate::accounts::relay;
use crate::voting::convening::annexes;
use crate::voting::convening::prelude::*;
use crate::voting::convening::shares::ShareTable;
use crate::voting::results::approved_costs;

const CONTENT_COLUMN: &str = "board_entries.content";
const REMAINDER_COLUMN: &str = "board_entries.remainder";

/// A board entry with its content.
pub struct PostedEntry {
    pub row: BoardEntryRow,
    /// `None` if the entry was taken down.
    pub content: Option<Content>,
    /// The id of the entry that replaces this one.
    pub corrected_by: Option<BoardEntryId>,
}

impl PostedEntry {
    /// Returns the entry's figures, even if it was taken down. Returns `None` if it was taken down
    /// by an older release that discarded them.
    pub fn figures(&self) -> Result<Option<Remainder>> {
        match &self.content {
            Some(content) => Ok(Some(content.to_remainder())),
            None => parse_remainder(&self.row),
        }
    }
}

fn parse_remainder(row: &BoardEntryRow) -> Result<Option<Remainder>> {
    Ok(row
        .remainder
        .as_deref()
        .map(|text| column::from_json(REMAINDER_COLUMN, text))
        .transpose()?)
}

pub(super) fn parse_figures(
    row: &BoardEntryRow,
    content: Option<&str>,
) -> Result<Option<Remainder>> {
    match content {
        Some(text) => Ok(Some(column::from_json::<Content>(CONTENT_COLUMN, text)?.to_remainder())),
        None => parse_remainder(row),
    }
}

/// Deletes an entry's content, and leaves `remainder` in its place.
pub(super) fn replace_content(
    ctx: &mut Context<'_>,
    id: &BoardEntryId,
    remainder: &Remainder,
) -> Result<()> {
    let json = column::to_json(REMAINDER_COLUMN, remainder)?;
    Ok(board::take_down(ctx.conn, id, &remainder.title, &json, ctx.now)?)
}

fn find_content(ctx: &mut Context<'_>, id: &BoardEntryId) -> Result<Option<Content>> {
    Ok(board::find_content(ctx.conn, id)?
        .map(|text| column::from_json(CONTENT_COLUMN, &text))
        .transpose()?)
}

/// Returns an entry. The caller must already have checked that the user may see the community.
pub fn load_entry(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &BoardEntryId,
) -> Result<PostedEntry> {
    let row = board::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?;
    let mut content = find_content(ctx, id)?;

    let remark = Enterer::remark(row.relayed_by);
    // Older entries were hashed without the "entered on behalf of" remark.
    if let Some(content) = content.as_mut().filter(|content| !content.signature.ends_with(&remark))
    {
        content.signature.push_str(&remark);
    }
    Ok(PostedEntry { row, content, corrected_by: board::find_correction(ctx.conn, id)? })
}

/// Returns the exact JSON from which an entry's digest was computed.
pub fn load_entry_json(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &BoardEntryId,
) -> Result<String> {
    let entry = load_entry(ctx, community, id)?;
    board::find_content(ctx.conn, &entry.row.id)?.ok_or(Error::NotFound)
}

/// The id and figures of each entry of this kind that is not corrected, newest first. Entries that
/// were taken down count too.
fn list_current_entries(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    kind: EntryKind,
) -> Result<Vec<(BoardEntryId, Remainder)>> {
    // A correction has the same kind as the entry that it corrects, so these rows include all
    // corrections.
    let rows = board::list_with_contents(ctx.conn, community, kind)?;
    let corrected_ids: HashSet<&BoardEntryId> =
        rows.iter().filter_map(|(row, _)| row.corrects.as_ref()).collect();

    let mut entries = Vec::new();
    for (row, text) in rows.iter().filter(|(row, _)| !corrected_ids.contains(&row.id)) {
        entries
            .extend(parse_figures(row, text.as_deref())?.map(|figures| (row.id.clone(), figures)));
    }
    Ok(entries)
}

/// Returns the id and content of each list result on the board that has not been taken down.
pub(super) fn list_results(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<(BoardEntryId, Content)>> {
    let mut results = Vec::new();
    for row in
        board::list(ctx.conn, community)?.into_iter().filter(|row| row.origin == Origin::Result)
    {
        results.extend(find_content(ctx, &row.id)?.map(|content| (row.id, content)));
    }
    Ok(results)
}

/// The posted financial accounts that are not corrected, each with the id of its entry.
fn list_financial_accounts(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<(BoardEntryId, (Window, Accounts))>> {
    let entries = list_current_entries(ctx, community, EntryKind::Accounts)?;
    Ok(entries
        .into_iter()
        .filter_map(|(id, content)| Some((id, content.period.zip(content.accounts)?)))
        .collect())
}

/// The financial accounts of the latest period, with the id of their entry.
pub fn find_last_accounts(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<(BoardEntryId, (Window, Accounts))>> {
    Ok(list_financial_accounts(ctx, community)?
        .into_iter()
        .max_by_key(|(_, (period, _))| period.until))
}

/// Returns the previous period's closing balance if it differs from this entry's opening balance.
///
/// This happens when the previous period is corrected or posted later. The difference is ignored if
/// there is a gap between the periods, unless a correction created that gap.
pub fn find_mismatched_closing_balance(
    ctx: &mut Context<'_>,
    entry: &PostedEntry,
) -> Result<Option<i64>> {
    let Some((period, accounts)) =
        entry.figures()?.and_then(|figures| figures.period.zip(figures.accounts))
    else {
        return Ok(None);
    };

    let community = &entry.row.community_id;
    let posted = list_financial_accounts(ctx, community)?;
    compare_opening_balance(ctx, community, &posted, period, accounts.opening)
}

fn compare_opening_balance(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    posted: &[(BoardEntryId, (Window, Accounts))],
    period: Window,
    opening: i64,
) -> Result<Option<i64>> {
    let previous = posted
        .iter()
        .filter(|(_, (other, _))| other.until < period.from)
        .max_by_key(|(_, (other, _))| other.until);
    let Some((id, (before, Accounts { closing, .. }))) = previous else { return Ok(None) };

    let is_continued = before.until.tomorrow().ok() == Some(period.from)
        || board::by_id(ctx.conn, community, id)?.is_some_and(|row| row.corrects.is_some());
    Ok((is_continued && *closing != opening).then_some(*closing))
}

/// Accounts that do not start from the previous period's closing balance.
pub struct MismatchedAccounts {
    pub entry: BoardEntryId,
    pub period: Window,
    pub previous_closing: i64,
}

/// Finds the earliest such accounts. Every later balance builds on theirs, so it is in doubt too.
pub fn find_mismatched_accounts(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<MismatchedAccounts>> {
    let mut posted = list_financial_accounts(ctx, community)?;
    posted.sort_by_key(|(_, (period, _))| period.from);

    for (entry, (period, accounts)) in &posted {
        let closing = compare_opening_balance(ctx, community, &posted, *period, accounts.opening)?;
        if let Some(previous_closing) = closing {
            let entry = entry.clone();
            return Ok(Some(MismatchedAccounts { entry, period: *period, previous_closing }));
        }
    }
    Ok(None)
}

/// Returns the originally posted figures if this entry corrects them, directly or through other
/// corrections, and its own figures differ.
pub fn find_first_figures(ctx: &mut Context<'_>, entry: &PostedEntry) -> Result<Option<Remainder>> {
    let to_amounts = |figures: &Remainder| {
        (
            figures.period.zip(figures.accounts),
            figures.settlement.as_ref().map(|settlement| settlement.final_sum),
        )
    };

    if entry.row.corrects.is_none()
        || !matches!(entry.row.kind, EntryKind::Accounts | EntryKind::Fund)
    {
        return Ok(None);
    }

    let mut earlier_id = entry.row.corrects.clone();
    let mut first = None;
    // The rows are newest first, so one pass follows the chain of corrections.
    for (row, text) in board::list_with_contents(ctx.conn, &entry.row.community_id, entry.row.kind)?
    {
        if earlier_id.as_ref() == Some(&row.id) {
            let figures = parse_figures(&row, text.as_deref())?;
            first = figures.filter(|figures| to_amounts(figures) != (None, None)).or(first);
            earlier_id = row.corrects;
        }
    }

    let amounts = entry.figures()?.as_ref().map(to_amounts);
    Ok(first.filter(|first| Some(to_amounts(first)) != amounts))
}

/// Returns the poll that approved a project, and each unit's share of the project's final cost.
pub fn load_shares(
    ctx: &mut Context<'_>,
    settlement: &Settlement,
) -> Result<(Poll, Arc<ShareTable>)> {
    let (poll, _) = polls::load_public(ctx, &PollId::new(&settlement.poll))?;
    let item = settlement.item.into();
    let table = approved_costs::split_any_final_sum(ctx, &poll, item, settlement.final_sum)?;
    Ok((poll, table))
}

/// Returns the title and the file of an entry's attachment. Fails if the entry's files were taken
/// down.
pub fn find_annex(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &BoardEntryId,
    digest: &str,
) -> Result<(String, File)> {
    let PostedEntry { row, content, .. } = load_entry(ctx, community, id)?;
    let annexes_of_entry = content
        .filter(|_| row.state == EntryState::Posted)
        .map_or_default(|content| content.annexes);
    let annex = annexes_of_entry
        .into_iter()
        .find(|annex| annex.sha256.to_string() == digest)
        .ok_or(Error::NotFound)?;
    Ok((annex.title, annexes::find_file(ctx, community, digest)?.ok_or(Error::NotFound)?))
}

/// Suggests who should sign an entry. This is the committee, unless none is in office and the
/// newest poll is an unfinished one convened by the preparatory group.
pub fn suggest_signer(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Convener> {
    if relay::has_committee_in_office(ctx, community)? {
        return Ok(Convener::OwnersCommittee);
    }

    let newest = poll::page(ctx.conn, community, false, TimeCursor::START, i64::MAX)?.pop();
    let unfinished_poll = newest.filter(|poll| !matches!(poll.state, Phase::Final | Phase::Filed));
    let convener = unfinished_poll
        .map(|poll| poll_origin::get(ctx.conn, &poll.id))
        .transpose()?
        .map(|origin| origin.convener);
    Ok(convener
        .filter(|convener| *convener == Convener::PreparatoryGroup)
        .unwrap_or(Convener::OwnersCommittee))
}

/// The digests of all attachments that are currently public on the board.
pub(crate) fn list_attachment_digests(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<HashSet<String>> {
    let mut digests = HashSet::new();
    for row in
        board::list(ctx.conn, community)?.into_iter().filter(|row| row.state == EntryState::Posted)
    {
        let annexes_of_entry =
            find_content(ctx, &row.id)?.map_or_default(|content| content.annexes);
        digests.extend(annexes_of_entry.iter().map(|annex| annex.sha256.to_string()));
    }
    Ok(digests)
}
