//! Publishes, closes and cancels a list. Each function needs the list to be locked.

use crate::assembly::board::EntryKind;
use crate::assembly::list::result::write_result;
use crate::assembly::list::{self, Purpose, State};
use crate::election::rules::RuleSet;
use crate::flows::accounts::audit::Action;
use crate::flows::accounts::estate_rules;
use crate::flows::base::fields;
use crate::flows::governance::board::{self, NewEntry};
use crate::flows::governance::lists::voters::Electorate;
use crate::flows::governance::lists::{NamedList, draft, lines, table, trace};
use crate::flows::{CommunityAccess, Context, Error, Fault, Faults, Refusal, Result, ResultExt as _};
use crate::store::Millis;
use crate::store::accounts::community;
use crate::store::governance::named_list::StoredListState;

const MAX_REASON_LEN: usize = 500;

/// Returns the times at which a list opens and closes. For a draft, it assumes that the list is published now.
pub(crate) fn find_schedule(ctx: &mut Context<'_>, list: &NamedList) -> Result<(Millis, Millis)> {
    if let Some(schedule) = list.row.opens_at.zip(list.row.closes_at) {
        return Ok(schedule);
    }
    let community = community::by_id(ctx.conn, &list.row.community_id)?.ok_or(Error::NotFound)?;
    let text = estate_rules::load_starting_rules(ctx, &community, None)?.text;
    let rules = RuleSet::parse(text.as_bytes()).map_err(Faults).or_fault("an estate without a sound rule set")?;
    Ok(list::schedule(rules.rules(), list.row.purpose, list.content.days, ctx.now).or_fault("a list beyond the calendar")?)
}

/// Publishes a draft. Its content cannot be changed afterwards.
pub(crate) fn publish_list(ctx: &mut Context<'_>, access: &CommunityAccess, list: &mut NamedList) -> Result<()> {
    draft::check_is_draft(list)?;
    let electorate = Electorate::for_list(ctx, list)?;
    // The roll may have changed since the draft was saved.
    draft::check_extent(&list.content.extent, &electorate)?;
    let (opens_at, closes_at) = find_schedule(ctx, list)?;
    mark_published(ctx, list, opens_at, closes_at, Some(&electorate))?;
    trace::log_action(ctx, access, list, Action::ListPublished, &[])
}

/// Marks a draft as published, and saves its opening time, closing time and roll version.
pub(crate) fn mark_published(
    ctx: &mut Context<'_>,
    list: &mut NamedList,
    opens_at: Millis,
    closes_at: Millis,
    electorate: Option<&Electorate>,
) -> Result<()> {
    list.row.state = StoredListState::Published;
    list.row.published_at = Some(ctx.now);
    (list.row.opens_at, list.row.closes_at) = (Some(opens_at), Some(closes_at));
    list.row.roll_id = electorate.and_then(|electorate| electorate.roll_id.clone());
    list.figures.entitled = electorate.map(|electorate| electorate.total);
    list.save(ctx)
}

/// Closes a list, counts it against the newest roll, and posts the result on the board. The staff can see the answers, so they
/// may close a vote or a comment period early only if every voter has responded.
pub(crate) fn close_list(ctx: &mut Context<'_>, access: &CommunityAccess, list: &mut NamedList) -> Result<()> {
    check_is_open(list, ctx.now)?;
    let electorate = Electorate::for_list(ctx, list)?;
    if list.accepts_responses(ctx.now) && list.row.purpose != Purpose::Opinion {
        let ranked_lines = lines::load_ranked_lines(ctx, list, &electorate)?;
        if lines::count_totals(list, &electorate, &ranked_lines)?.silent.people > 0 {
            return Err(Refusal::ListStillRuns.into());
        }
    }
    store_final_result(ctx, list, &electorate)?;
    post_result(ctx, access, list)?;
    trace::log_action(
        ctx,
        access,
        list,
        Action::ListClosed,
        &[("digest", list.figures.digest.map(|digest| digest.to_string()).into())],
    )
}

fn post_result(ctx: &mut Context<'_>, access: &CommunityAccess, list: &NamedList) -> Result<()> {
    let totals = list.figures.totals.as_ref().ok_or(Fault::Impossible("a closed list without totals"))?;
    let (title, text) = write_result(list.row.purpose, &list.content, totals);
    let kind = if totals.verdict.is_some() { EntryKind::Decision } else { EntryKind::Notice };
    let entry = NewEntry {
        signer: list.content.convener,
        names: list.figures.digest.into_iter().collect(),
        link: Some(format!("lists/{}", list.row.id)),
        ..NewEntry::new(kind, title, text)
    };
    board::post_entry(ctx, access.community(), Some(&access.caller().account), entry).map(drop)
}

/// Marks an open list as closed, and stores its final totals and table.
pub(crate) fn store_final_result(ctx: &mut Context<'_>, list: &mut NamedList, electorate: &Electorate) -> Result<()> {
    let ranked_lines = lines::load_ranked_lines(ctx, list, electorate)?;
    let mut totals = lines::count_totals(list, electorate, &ranked_lines)?;
    if let Some(subject) = list.content.subject {
        totals.verdict = Some(list::decide(subject, &totals).or_fault("a signed vote whose totals do not add up")?);
    }
    list.figures.digest = Some(table::store_table(ctx, list, electorate, &ranked_lines)?);
    list.figures.entitled = Some(totals.entitled);
    list.figures.totals = Some(totals);
    list.row.state = StoredListState::Closed;
    list.row.ended_at = Some(ctx.now);
    list.row.roll_id.clone_from(&electorate.roll_id);
    list.save(ctx)
}

/// Cancels a published list without totals. The reason is public. A vote that is past its deadline cannot be cancelled, because
/// the staff already know the result.
pub(crate) fn cancel_list(ctx: &mut Context<'_>, access: &CommunityAccess, list: &mut NamedList, reason: &str) -> Result<()> {
    if list.state(ctx.now) != State::Published {
        check_is_open(list, ctx.now)?;
        if list.row.purpose == Purpose::SignedVote && !list.accepts_responses(ctx.now) {
            return Err(Refusal::ListEnded.into());
        }
    }
    list.row.cancel_reason = Some(fields::text("reason", reason, MAX_REASON_LEN)?);
    list.row.state = StoredListState::Cancelled;
    list.row.ended_at = Some(ctx.now);
    list.save(ctx)?;
    trace::log_action(ctx, access, list, Action::ListCancelled, &[])
}

pub(super) fn check_is_open(list: &NamedList, now: Millis) -> Result<(), Refusal> {
    match list.state(now) {
        State::Open => Ok(()),
        State::Draft | State::Published => Err(Refusal::ListNotOpen),
        State::Closed | State::Cancelled => Err(Refusal::ListEnded),
    }
}
