//! Stores staff notes about a poll. Memos are encrypted because they contain names.

use serde::de::DeserializeOwned;
use yepiao_store::voting::memo;
use yepiao_store::voting::memo::MemoKind;

use crate::accounts::history::History;
use crate::base::limits::MAX_MEMOS;
use crate::voting::convening::prelude::*;

const CONTENT_COLUMN: &str = "memos.content";

/// The content of one kind of memo.
pub(crate) trait MemoContent: Serialize + DeserializeOwned {
    /// The memo kind that is stored in the database.
    const KIND: MemoKind;
    /// The audit action for writing such a memo.
    const ACTION: Action;
    /// How many such memos a poll can have.
    const LIMIT: usize = MAX_MEMOS;
}

/// A memo, with who wrote it and when.
pub struct Memo<T> {
    pub id: MemoId,
    /// The writer's name.
    pub author: String,
    pub recorded_at: Timestamp,
    pub content: T,
}

/// Stores a memo.
pub(crate) fn add<T: MemoContent>(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    content: &T,
) -> Result<()> {
    add_as(ctx, &access.caller().account, poll, content)
}

/// Stores a memo in place of all earlier ones of its kind.
pub(crate) fn replace<T: MemoContent>(
    ctx: &mut Context<'_>,
    author: &AccountId,
    poll: &LockedPoll,
    content: &T,
) -> Result<()> {
    remove_all::<T>(ctx, poll)?;
    add_as(ctx, author, poll, content)
}

pub(crate) fn remove_all<T: MemoContent>(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    for row in memo::list(ctx.conn, &poll.row.id, T::KIND)? {
        memo::remove(ctx.conn, &row.id)?;
    }
    Ok(())
}

fn add_as<T: MemoContent>(
    ctx: &mut Context<'_>,
    author: &AccountId,
    poll: &Poll,
    content: &T,
) -> Result<()> {
    let existing_memos = memo::list(ctx.conn, &poll.row.id, T::KIND)?;
    if existing_memos.len() >= T::LIMIT {
        return Err(Refusal::MemosFull.into());
    }

    let id: MemoId = ctx.new_id();
    let row = memo::Memo {
        content: ctx.vault.seal_json(ctx.rng, StorageLocation(CONTENT_COLUMN, &id), content)?,
        id,
        poll_id: poll.row.id.clone(),
        kind: T::KIND,
        place: existing_memos.last().map_or(0, |last| last.place.saturating_add(1)),
        recorded_by: author.clone(),
        recorded_at: ctx.now,
    };
    memo::add(ctx.conn, &row)?;
    let details = [("memo", row.id.as_str().into())];
    audit::record(ctx, &poll.row.community_id, Some(author), T::ACTION, &poll.row.id, &details)
}

/// Loads several polls' memos of one kind in a single query. Returns (poll id, memo id, content)
/// tuples, oldest first.
pub(crate) fn read_for_polls<T: MemoContent>(
    ctx: &mut Context<'_>,
    polls: &[&PollId],
) -> Result<Vec<(PollId, MemoId, T)>> {
    let mut memos = Vec::new();
    for row in memo::list_for_polls(ctx.conn, polls, T::KIND)? {
        let content =
            ctx.vault.open_json(StorageLocation(CONTENT_COLUMN, &row.id), &row.content)?;
        memos.push((row.poll_id, row.id, content));
    }
    Ok(memos)
}

/// Loads the contents of a poll's memos of one kind, oldest first.
pub(crate) fn read<T: MemoContent>(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<T>> {
    let memos = read_for_polls(ctx, &[&poll.row.id])?;
    Ok(memos.into_iter().map(|(_, _, content)| content).collect())
}

/// A poll's memos of a kind, oldest first.
pub(crate) fn list<T: MemoContent>(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Memo<T>>> {
    let rows = memo::list(ctx.conn, &poll.row.id, T::KIND)?;
    let decrypt = |row: memo::Memo| {
        let content =
            ctx.vault.open_json(StorageLocation(CONTENT_COLUMN, &row.id), &row.content)?;
        let history = History::load(ctx, &row.recorded_by)?;
        let author = poll.load_posted_name(ctx, &history, row.recorded_at)?;
        Ok(Memo { id: row.id, author, recorded_at: row.recorded_at, content })
    };
    rows.into_iter().map(decrypt).collect()
}
