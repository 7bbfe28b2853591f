//! Lists a community's notice board, newest first: the board's own entries and the notices of the
//! community's polls.

use yepiao_assembly::board::{Content, EntryKind, Origin};
use yepiao_assembly::notice::{Kind, Part};
use yepiao_assembly::relay::Enterer;
use yepiao_assembly::scope::add_to_title;
use yepiao_election::package;
use yepiao_store::governance::board::{self, BoardEntryRow};
use yepiao_store::voting::notice::{self, FrozenNotice};
use yepiao_store::voting::poll_agenda;

use crate::base::prelude::*;
use crate::governance::board::{CONTENT_COLUMN, parse_remainder};
use crate::voting::reports::notices;

/// One item on the board: an entry or a poll's notice.
pub struct FeedItem {
    /// The sort key: the time of posting, then a string that breaks ties.
    pub key: (Timestamp, String),
    pub kind: EntryKind,
    pub title: String,
    /// The title of a notice's poll, once the poll is public. The notices of different polls often
    /// have the same title.
    pub poll_title: Option<String>,
    /// Whether the item is a poll's result or a correction to one.
    pub is_poll_result: bool,
    pub is_corrected: bool,
    /// Whether the item reports a final cost above the amount that the owners approved.
    pub is_above_vote: bool,
    /// The role that posted the item on behalf of another body (代录).
    pub relayed_by: Option<Enterer>,
    /// The body on whose behalf a manual entry was posted.
    pub signer: Option<String>,
    pub source: FeedSource,
}

pub enum FeedSource {
    Entry(Box<BoardEntryRow>),
    /// A poll's notice. `poll` is set once the poll has a public page.
    Notice {
        digest: String,
        poll: Option<PollId>,
    },
}

impl FeedItem {
    fn from_entry(row: BoardEntryRow) -> Self {
        Self {
            key: (row.posted_at, format!("{:010}", row.number)),
            kind: row.kind,
            title: row.title.clone(),
            poll_title: None,
            is_poll_result: false,
            is_corrected: false,
            is_above_vote: false,
            relayed_by: row.relayed_by,
            signer: None,
            source: FeedSource::Entry(Box::new(row)),
        }
    }

    fn from_notice(notice: FrozenNotice, is_poll_result: bool) -> Self {
        let (poll, poll_title) =
            notice.public_since.map(|_| (notice.poll_id, notice.poll_title)).unzip();
        Self {
            key: (notice.frozen_at, notice.id.into()),
            kind: EntryKind::Notice,
            title: String::new(),
            poll_title,
            is_poll_result,
            is_corrected: false,
            is_above_vote: false,
            relayed_by: None,
            signer: None,
            source: FeedSource::Notice { digest: notice.digest, poll },
        }
    }

    fn is_listed_under(&self, kind: EntryKind) -> bool {
        kind == self.kind || (kind == EntryKind::Decision && self.is_poll_result)
    }

    fn as_entry(&self) -> Option<&BoardEntryRow> {
        if let FeedSource::Entry(row) = &self.source { Some(row) } else { None }
    }

    fn poll(&self) -> Option<&PollId> {
        if let FeedSource::Notice { poll, .. } = &self.source { poll.as_ref() } else { None }
    }
}

/// Returns up to `limit` items that are older than the key `before`. The notices of polls have the
/// kind `notice`, and results are listed under `decision` too.
pub fn list_feed_page(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    kind: Option<EntryKind>,
    before: TimeCursor<'_>,
    limit: usize,
) -> Result<Vec<FeedItem>> {
    // A notice's id sorts after every entry's number.
    let before_number =
        before.id.parse().unwrap_or(if before.id.is_empty() { 0 } else { i64::MAX });
    let rows =
        board::page(ctx.conn, community, kind, before.at, before_number, i64::try_from(limit)?)?;
    let mut items: Vec<FeedItem> = rows.into_iter().map(FeedItem::from_entry).collect();
    if matches!(kind, None | Some(EntryKind::Notice | EntryKind::Decision)) {
        items.extend(list_notices(ctx, community)?);
    }

    let before_key = (before.at, before.id.to_owned());
    items
        .retain(|item| item.key < before_key && kind.is_none_or(|kind| item.is_listed_under(kind)));
    items.sort_by(|one, other| other.key.cmp(&one.key));
    items.truncate(limit);

    // The details come last, so that only the items on this page are read.
    add_entry_details(ctx, &mut items)?;
    add_notice_details(ctx, &mut items)?;
    add_scopes(ctx, &mut items)?;
    Ok(items)
}

fn list_notices(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<FeedItem>> {
    let mut frozen_notices = notice::list_frozen(ctx.conn, community)?;
    // A correction is frozen after the notice that it corrects, so one pass follows a chain of
    // them.
    frozen_notices
        .sort_by(|one, other| (one.frozen_at, &one.id).cmp(&(other.frozen_at, &other.id)));

    let mut result_digests = HashSet::new();
    let mut items = Vec::new();
    for notice in frozen_notices {
        let is_result = notice.kind == Kind::Result
            || notice.corrects.as_ref().is_some_and(|digest| result_digests.contains(digest));
        if is_result {
            result_digests.insert(notice.digest.clone());
        }
        items.push(FeedItem::from_notice(notice, is_result));
    }
    Ok(items)
}

fn shows_signer(row: &BoardEntryRow) -> bool {
    row.origin == Origin::Typed && row.relayed_by.is_some()
}

fn add_entry_details(ctx: &mut Context<'_>, items: &mut [FeedItem]) -> Result<()> {
    let rows = || items.iter().filter_map(FeedItem::as_entry);
    let ids: Vec<&BoardEntryId> = rows().map(|row| &row.id).collect();
    let corrected_ids: HashSet<BoardEntryId> =
        board::list_corrected(ctx.conn, &ids)?.into_iter().collect();

    let wanted_ids: Vec<&BoardEntryId> = rows()
        .filter(|row| shows_signer(row) || row.kind == EntryKind::Fund)
        .map(|row| &row.id)
        .collect();
    let contents: HashMap<BoardEntryId, String> =
        board::list_contents(ctx.conn, &wanted_ids)?.into_iter().collect();

    for item in items {
        let FeedSource::Entry(row) = &item.source else { continue };
        item.is_corrected = corrected_ids.contains(&row.id);
        let settlement = if let Some(text) = contents.get(&row.id) {
            let Content { signature, settlement, .. } = column::from_json(CONTENT_COLUMN, text)?;
            let body =
                Enterer::split_remark(&signature).map_or(signature.as_str(), |(body, _)| body);
            item.signer = shows_signer(row).then(|| body.to_owned());
            settlement
        } else {
            parse_remainder(row)?.and_then(|figures| figures.settlement)
        };
        item.is_above_vote = settlement.is_some_and(|settlement| settlement.excess().is_some());
    }
    Ok(())
}

fn add_notice_details(ctx: &mut Context<'_>, items: &mut [FeedItem]) -> Result<()> {
    for item in items {
        let FeedSource::Notice { digest, .. } = &item.source else { continue };
        let notice = match notices::load_public(ctx, digest) {
            // The candidates' notice is public only while their details are public. Afterwards,
            // show a generic title.
            Err(Error::Refused(_)) => {
                let [name, _] = Kind::Candidates.names();
                item.title = name.into();
                continue;
            }
            load_result => load_result?,
        };

        item.is_corrected = !notice.corrected_by.is_empty();
        item.relayed_by = notice.find_mark(ctx)?;
        item.title = notice
            .text
            .parts
            .into_iter()
            .filter(|part| part.part == Part::Title)
            .map(|part| part.text)
            .collect();
    }
    Ok(())
}

/// Adds each poll's scope to its title, because polls in different buildings can share a title.
fn add_scopes(ctx: &mut Context<'_>, items: &mut [FeedItem]) -> Result<()> {
    let polls: Vec<&PollId> = items.iter().filter_map(FeedItem::poll).collect();
    let scopes: HashMap<PollId, String> =
        poll_agenda::list_scopes(ctx.conn, &polls)?.into_iter().collect();

    for item in items {
        let Some(text) = item.poll().and_then(|poll| scopes.get(poll)) else { continue };
        let scope: Vec<package::Part> = column::from_json("poll_agendas.extent", text)?;
        item.poll_title = item.poll_title.as_deref().map(|title| add_to_title(title, &scope));
    }
    Ok(())
}
