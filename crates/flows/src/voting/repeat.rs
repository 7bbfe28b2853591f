//! Puts a poll's undecided items to a new vote (重新表决). The new poll goes through all the usual
//! steps and legal periods.

use yepiao_assembly::course::Phase;
use yepiao_assembly::meaning::PollMeaning;
use yepiao_election::package::{AgendaItem, CommitteeItem};
use yepiao_store::base::cursor::TimeCursor;
use yepiao_store::ids::PollId;
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::poll;

use crate::base::column;
use crate::voting::polls::{self, NewItem, Poll, PollContent};
use crate::voting::{next_vote, nominations, team, ties};
use crate::{CommunityAccess, Context, Result};

/// Whether a poll's undecided items can be put to a new vote.
#[derive(Debug, PartialEq, Eq)]
pub enum Repeat {
    Impossible,
    Possible,
    /// A later poll, with this id, already includes one of the items.
    Begun(PollId),
}

/// Lists the items that a published result left undecided. Items that go to a second round, or have
/// already been through one, are excluded unless they were annulled.
fn list_open_items<'p>(ctx: &mut Context<'_>, poll: &'p Poll) -> Result<Vec<&'p AgendaItem>> {
    let is_second_round = poll.revote_of.is_some() || poll.follows.is_some();
    let items: Vec<_> = poll.list_undecided().collect();
    if items.is_empty()
        || poll.phase() < Phase::Published
        || erasure::is_erased(ctx.conn, &poll.row.id)?
    {
        return Ok(Vec::new());
    }

    let has_run_off = poll.run_off.is_some() || ties::awaits_run_off(ctx, poll)?;
    let is_open = |(position, item): &(usize, &AgendaItem)| {
        let has_second_round =
            is_second_round || (has_run_off && matches!(item, AgendaItem::Choice(_)));
        poll.is_annulled(*position) || (items.contains(item) && !has_second_round)
    };
    Ok(poll.items.iter().enumerate().filter(is_open).map(|(_, item)| item).collect())
}

fn is_same_question(one: &AgendaItem, other: &AgendaItem) -> bool {
    match (one, other) {
        (AgendaItem::Committee(_), AgendaItem::Committee(_)) => true,
        (AgendaItem::Matter(one), AgendaItem::Matter(other)) => one.title == other.title,
        (AgendaItem::Choice(one), AgendaItem::Choice(other)) => one.title == other.title,
        _ => false,
    }
}

pub fn find_repeat(ctx: &mut Context<'_>, poll: &Poll) -> Result<Repeat> {
    let open_items = list_open_items(ctx, poll)?;
    find_repeat_of_items(ctx, poll, &open_items)
}

/// Whether a new vote on any of the items at these positions has been announced.
pub(crate) fn is_repeated(ctx: &mut Context<'_>, poll: &Poll, positions: &[usize]) -> Result<bool> {
    let items: Vec<_> = positions.iter().filter_map(|position| poll.items.get(*position)).collect();
    let Repeat::Begun(id) = find_repeat_of_items(ctx, poll, &items)? else { return Ok(false) };
    Ok(poll::by_id(ctx.conn, &id)?.is_some_and(|row| row.state >= Phase::Announced))
}

/// Returns the id of the later poll that puts this item to a new vote.
pub(crate) fn find_repeat_of_item(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: &AgendaItem,
) -> Result<Option<PollId>> {
    let Repeat::Begun(id) = find_repeat_of_items(ctx, poll, &[item])? else { return Ok(None) };
    Ok(Some(id))
}

fn find_repeat_of_items(
    ctx: &mut Context<'_>,
    poll: &Poll,
    open_items: &[&AgendaItem],
) -> Result<Repeat> {
    if open_items.is_empty() {
        return Ok(Repeat::Impossible);
    }

    let later_rows = poll::page(
        ctx.conn,
        &poll.row.community_id,
        false,
        TimeCursor { at: poll.row.created_at, id: &poll.row.id },
        i64::MAX,
    )?;
    for row in later_rows.into_iter().filter(|row| row.state != Phase::Cancelled) {
        let items: Vec<AgendaItem> = column::from_json("polls.items", &row.items)?;
        if items
            .iter()
            .any(|item| open_items.iter().any(|open_item| is_same_question(item, open_item)))
        {
            return Ok(Repeat::Begun(row.id));
        }
    }
    Ok(Repeat::Possible)
}

/// Returns the 1-based numbers of the items in `poll` that `last` left undecided.
pub(crate) fn list_repeated_numbers(
    ctx: &mut Context<'_>,
    last: &Poll,
    poll: &Poll,
) -> Result<Vec<usize>> {
    let open_items = list_open_items(ctx, last)?;
    if find_repeat_of_items(ctx, last, &open_items)? != Repeat::Begun(poll.row.id.clone()) {
        return Ok(Vec::new());
    }

    // Any later election supersedes a failed one, but a full renewal (换届) is not a repeat of a
    // by-election.
    let is_same_scope =
        poll.election().map(|item| item.scope) == last.election().map(|item| item.scope);
    let is_repeated = |item: &AgendaItem| {
        (is_same_scope || !matches!(item, AgendaItem::Committee(_)))
            && open_items.iter().any(|open_item| is_same_question(item, open_item))
    };
    Ok((1..)
        .zip(&poll.items)
        .filter(|(_, item)| is_repeated(item))
        .map(|(number, _)| number)
        .collect())
}

/// Returns the id of the repeat poll, if it is public.
pub fn find_public_repeat(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<PollId>> {
    let Repeat::Begun(id) = find_repeat(ctx, poll)? else { return Ok(None) };
    Ok(poll::by_id(ctx.conn, &id)?.and_then(|row| row.public_since).map(|_| id))
}

fn to_new_item(item: &AgendaItem) -> NewItem {
    match item.clone() {
        AgendaItem::Committee(CommitteeItem { title, text, scope, seats, alternates, .. }) => {
            NewItem::Committee { title, text, scope, seats, alternates }
        }
        AgendaItem::Matter(matter) => NewItem::Matter(matter),
        AgendaItem::Choice(choice) => NewItem::Choice(choice),
    }
}

/// Creates a draft with the undecided items, settings and nominations of `last`. Returns `None`
/// unless a repeat is [`Repeat::Possible`].
pub(super) fn begin(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    last: &Poll,
) -> Result<Option<Poll>> {
    let open_items = list_open_items(ctx, last)?;
    if find_repeat_of_items(ctx, last, &open_items)? != Repeat::Possible {
        return Ok(None);
    }

    let (items, meanings) = last
        .items
        .iter()
        .enumerate()
        .filter(|(_, item)| open_items.contains(item))
        .map(|(position, item)| (to_new_item(item), last.meaning.of_item(position).clone()))
        .unzip();

    // Owners will have slips and notices from both polls, so the titles must differ.
    let (title, title_number) = polls::find_free_title(
        ctx,
        access.community(),
        &last.row.title,
        last.meaning.title_number,
    )?;

    let content = PollContent {
        convener: None,
        title,
        meaning: PollMeaning { title_number, items: meanings, ..last.meaning },
        text: last.row.text.clone(),
        items,
        scope: last.scope.clone(),
        annexes: last.annexes.clone(),
        petition: None,
    };
    let poll = next_vote::begin(ctx, access, last, content)?;
    if last.has_elected_nobody() {
        nominations::copy_active_nominations(ctx, last, &poll)?;
    }
    team::copy(ctx, access, last, &poll)?;
    Ok(Some(poll))
}
