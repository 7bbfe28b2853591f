//! Closes or cancels a list. A list also closes automatically when its late entry period ends.

use yepiao_assembly::board::{EntryKind, Origin};
use yepiao_assembly::list::disclosure::{Ending, HeadCount};
use yepiao_assembly::list::result::{write_cancellation, write_result};
use yepiao_assembly::list::{Purpose, State};
use yepiao_store::accounts::community;
use yepiao_store::governance::list_end;
use yepiao_store::governance::named_list::{self, ListRow, StoredListState};
use yepiao_store::upkeep::erasure;

use crate::accounts::prelude::*;
use crate::base::clock;
use crate::base::limits::ENVELOPE_GRACE_HOURS;
use crate::governance::board::{self, NewEntry};
use crate::governance::lists::checked::CheckedResponses;
use crate::governance::lists::disclosure::Tally;
use crate::governance::lists::{self, NamedList, lines, signed_end, steps, trace};
use crate::governance::take_downs;

const MAX_REASON_LEN: usize = 500;
/// How long after the deadline staff can enter responses that were signed in time. A poll's
/// envelopes have the same grace period.
const LATE_ENTRY: TimeDelta = TimeDelta::hours(ENVELOPE_GRACE_HOURS);
/// The `entry_ends_at` placeholder that the migration sets for lists that were already running.
const NOT_YET_SET: Timestamp = Timestamp::EPOCH;
const ERASED_REASON: &str = "一直没有人结束，答复已过保存期限并已删除，无法统计。";

/// Returns when late entry ends for a list with this deadline. If the deadline passed before an
/// upgrade, the period starts at `now`.
pub(super) fn schedule_entry_end(closes_at: Timestamp, now: Timestamp) -> Timestamp {
    closes_at.max(now) + LATE_ENTRY
}

/// When a published list closes automatically. `None` if it ended under an earlier release.
pub fn find_entry_end(list: &NamedList, now: Timestamp) -> Option<Timestamp> {
    let (at, closes_at) = list.row.entry_ends_at.zip(list.row.closes_at)?;
    Some(if at == NOT_YET_SET { schedule_entry_end(closes_at, now) } else { at })
}

/// Returns the community id and list id of each list that is due for [`close_due_list`].
pub fn list_due(ctx: &mut Context<'_>) -> Result<Vec<(CommunityId, NamedListId)>> {
    Ok(named_list::list_due(ctx.conn, ctx.now)?)
}

/// Locks a list and closes it, unless another transaction already has.
pub fn close_due_list(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<()> {
    // Posting the result needs the community lock. Take it first, in the same order as erasure.
    community::lock(ctx.conn, community)?;
    let mut list = lists::lock_unchecked(ctx, community, id)?;
    close_if_due(ctx, &mut list)
}

/// Whether a list is still open although its late entry period has ended.
pub(super) fn is_due(row: &ListRow, now: Timestamp) -> bool {
    row.state == StoredListState::Published && row.entry_ends_at.is_some_and(|at| at <= now)
}

/// Closes a locked list whose late entry is over.
pub(super) fn close_if_due(ctx: &mut Context<'_>, list: &mut NamedList) -> Result<()> {
    if !is_due(&list.row, ctx.now) {
        return Ok(());
    }

    clock::check(ctx)?;
    if list.row.entry_ends_at == Some(NOT_YET_SET) && !erasure::is_erased(ctx.conn, &list.row.id)? {
        // Do not increment the version, because this change is not visible to clients.
        list.row.entry_ends_at = find_entry_end(list, ctx.now);
        return Ok(named_list::save(ctx.conn, &list.row)?);
    }

    match Tally::load(ctx, list) {
        Ok(tally) => finish(ctx, None, list, &tally, Ending::ByItself),
        // Earlier releases let consultations stay open until their responses were erased.
        Err(Error::Refused(Refusal::Erased)) => {
            list.row.entry_ends_at = Some(ctx.now);
            mark_cancelled(ctx, list, ERASED_REASON.to_owned())?;
            audit::record(
                ctx,
                &list.row.community_id,
                None,
                Action::ListCancelled,
                &list.row.id,
                &[],
            )
        }
        Err(error) => Err(error),
    }
}

/// Closes a locked consultation and posts the result on the notice board.
///
/// Staff can see the responses, so they could pick a favourable moment to close. A vote or comment
/// period can therefore close early only if every voter has responded. Does nothing if the
/// consultation has already closed automatically.
pub fn close_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &mut NamedList,
) -> Result<()> {
    if list
        .row
        .ended_at
        .zip(list.row.entry_ends_at)
        .is_some_and(|(ended_at, due_at)| due_at <= ended_at)
    {
        return Ok(());
    }

    steps::check_is_open(list, ctx.now)?;
    let tally = Tally::load(ctx, list)?;
    let is_early = list.accepts_responses(ctx.now);
    if is_early && list.row.purpose != Purpose::Opinion && !tally.has_everybody_answered() {
        return Err(Refusal::ListStillRuns.into());
    }

    let ending = if is_early { Ending::Early } else { Ending::DuringLateEntry };
    finish(ctx, Some(&access.caller().account), list, &tally, ending)
}

/// Stores, posts and logs a list's result. `account` is `None` if the list closes automatically.
fn finish(
    ctx: &mut Context<'_>,
    account: Option<&AccountId>,
    list: &mut NamedList,
    tally: &Tally,
    ending: Ending,
) -> Result<()> {
    list.figures.disclosure = Some(tally.disclose(ctx, list, ending)?);
    list.figures.checked = CheckedResponses::count(&tally.at_end.lines);
    steps::store_counted_result(ctx, list, &tally.at_end.electorate, &tally.at_end.lines)?;
    post_entry(ctx, account, list)?;

    let details = [("digest", list.figures.digest.map(|digest| digest.to_string()).into())];
    audit::record(ctx, &list.row.community_id, account, Action::ListClosed, &list.row.id, &details)
}

/// Builds the title and text of the board entry for a closed list, or a cancelled one with a head
/// count.
pub(crate) fn write_entry(ctx: &mut Context<'_>, list: &NamedList) -> Result<(String, String)> {
    let NamedList { row, content, figures } = list;
    let (title, text) = match (&figures.totals, &figures.head_count, &figures.disclosure) {
        (Some(totals), _, disclosure) => {
            write_result(row.purpose, content, totals, disclosure.as_ref())
        }
        (None, Some(head_count), Some(disclosure)) => {
            write_cancellation(&content.title, head_count, disclosure)
        }
        _ => return Err(inconsistent(&list.row.id, "has no totals to post")),
    };

    let lines: Vec<String> =
        [text].into_iter().chain(take_downs::list_remarks_on_result(ctx, &row.id)?).collect();
    Ok((title, lines.join("\n")))
}

fn post_entry(ctx: &mut Context<'_>, account: Option<&AccountId>, list: &NamedList) -> Result<()> {
    let (title, text) = write_entry(ctx, list)?;
    let has_verdict = list.figures.totals.as_ref().is_some_and(|totals| totals.verdict.is_some());
    let entry = NewEntry {
        origin: Origin::Result,
        signer: list.content.convener,
        relayed_by: list.relayed_by(),
        names: list
            .figures
            .digest
            .into_iter()
            .chain(list.figures.end.map(|end| end.digest))
            .collect(),
        link: Some(format!("lists/{}", list.row.id)),
        ..NewEntry::new(
            if has_verdict { EntryKind::Decision } else { EntryKind::Notice },
            title,
            text,
        )
    };

    let posted = board::post_entry(ctx, &list.row.community_id, account, entry)?;
    Ok(list_end::set_entry(ctx.conn, &list.row.id, &posted.row.id)?)
}

/// Cancels a locked list. The reason is public. Staff can see a vote's running totals, so its head
/// count is published too, and it cannot be cancelled after its deadline.
pub fn cancel_list(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &mut NamedList,
    reason: &str,
) -> Result<()> {
    let is_vote = list.row.purpose == Purpose::SignedVote;
    if list.state(ctx.now) != State::Published {
        steps::check_is_open(list, ctx.now)?;
        if is_vote && !list.accepts_responses(ctx.now) {
            return Err(Refusal::ListEnded.into());
        }
    }
    let reason = fields::text("reason", reason, MAX_REASON_LEN)?;

    if !erasure::is_erased(ctx.conn, &list.row.id)? {
        let opened = lines::load_decrypted_responses(ctx, list)?;
        let responses: Vec<_> = opened.iter().map(|(row, content)| (row, content)).collect();
        signed_end::sign_end(ctx, list, &responses, None)?;
    }

    if is_vote && named_list::count_lines(ctx.conn, &list.row.id)? > 0 {
        let tally = Tally::load(ctx, list)?;
        list.figures.head_count = Some(HeadCount::new(tally.totals_with_most_responses()));
        list.figures.disclosure = Some(tally.disclose(ctx, list, Ending::Cancelled)?);
        list.figures.checked = CheckedResponses::count(&tally.at_end.lines);
        post_entry(ctx, Some(&access.caller().account), list)?;
    }

    mark_cancelled(ctx, list, reason)?;
    trace::log_action(ctx, access, list, Action::ListCancelled, &[])
}

fn mark_cancelled(ctx: &mut Context<'_>, list: &mut NamedList, reason: String) -> Result<()> {
    list.row.cancel_reason = Some(reason);
    list.row.state = StoredListState::Cancelled;
    list.row.ended_at = Some(ctx.now);
    list.save(ctx)
}
