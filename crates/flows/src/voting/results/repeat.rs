//! Puts a poll's undecided items to a new vote (重新表决). The new poll goes through all the usual
//! steps and legal periods.
//!
//! A repeat that begins here is linked to its original. Staff can also create one by hand, and
//! releases up to 0.6.0 stored no link, so an unlinked poll is recognised by its question and date.

use yepiao_assembly::meaning::PollMeaning;
use yepiao_election::outcome::Subject;
use yepiao_election::package::{AgendaItem, CommitteeItem, Scope};
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::poll;
use yepiao_store::voting::poll_origin::Purpose;

use crate::accounts::prelude::*;
use crate::voting::balloting::team;
use crate::voting::convening::nominations;
use crate::voting::convening::polls::{self, NewItem, Poll, PollContent};
use crate::voting::results::{next_vote, rulings, ties};

/// Whether a poll's undecided items can be put to a new vote.
#[derive(Debug, PartialEq, Eq)]
pub enum Repeat {
    Impossible,
    Possible,
    /// A later poll, with this id, already includes one of the items.
    Begun(PollId),
}

/// What has become of an undecided item.
#[derive(PartialEq, Eq)]
enum Sequel {
    Open,
    Repeated(PollId),
    /// Owners had already been asked again when the item was annulled, for example at a renewal.
    Overtaken,
}

/// Lists the positions of the items that a published result left undecided. Items that go to a
/// second round, or have already been through one, are excluded unless they were annulled.
fn list_open_items(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<usize>> {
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
            poll.first_round().is_some() || (has_run_off && matches!(item, AgendaItem::Choice(_)));
        poll.is_annulled(*position) || (items.contains(item) && !has_second_round)
    };
    Ok(poll.items.iter().enumerate().filter(is_open).map(|(position, _)| position).collect())
}

/// Whether a vote on `later` would settle the question that `earlier` asked.
fn settles(later: &AgendaItem, earlier: &AgendaItem) -> bool {
    match (later, earlier) {
        // Filling a few seats does not replace the election of a whole committee.
        (AgendaItem::Committee(later), AgendaItem::Committee(earlier)) => {
            later.scope == Scope::Whole || earlier.scope == Scope::Vacancies
        }
        (AgendaItem::Matter(one), AgendaItem::Matter(other)) => one.title == other.title,
        (AgendaItem::Choice(one), AgendaItem::Choice(other)) => one.title == other.title,
        _ => false,
    }
}

pub fn find_repeat(ctx: &mut Context<'_>, poll: &Poll) -> Result<Repeat> {
    let (repeatable, begun) = survey(ctx, poll)?;
    if repeatable.is_empty() {
        return Ok(begun.map_or(Repeat::Impossible, Repeat::Begun));
    }
    Ok(Repeat::Possible)
}

/// Returns the positions of the items that can be repeated now, and any repeat that has begun.
fn survey(ctx: &mut Context<'_>, poll: &Poll) -> Result<(Vec<usize>, Option<PollId>)> {
    let mut repeatable = Vec::new();
    let mut begun = None;
    for position in list_open_items(ctx, poll)? {
        match find_sequel(ctx, poll, position)? {
            Sequel::Open => repeatable.push(position),
            Sequel::Repeated(id) => begun = begun.or(Some(id)),
            Sequel::Overtaken => {}
        }
    }

    // Staff may drop items from a repeat. An annulment, however, can come after the repeat began.
    if begun.is_some() {
        repeatable.retain(|position| poll.is_annulled(*position));
    }
    Ok((repeatable, begun))
}

/// Whether a new vote on any of the items at these positions has been announced.
pub(crate) fn is_repeated(ctx: &mut Context<'_>, poll: &Poll, positions: &[usize]) -> Result<bool> {
    for &position in positions {
        if let Some(id) = find_repeat_of_item(ctx, poll, position)?
            && poll::by_id(ctx.conn, &id)?.is_some_and(|row| row.state >= Phase::Announced)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Returns the id of the later poll that puts the item at this position to a new vote.
pub(crate) fn find_repeat_of_item(
    ctx: &mut Context<'_>,
    poll: &Poll,
    position: usize,
) -> Result<Option<PollId>> {
    let Sequel::Repeated(id) = find_sequel(ctx, poll, position)? else { return Ok(None) };
    Ok(Some(id))
}

fn find_sequel(ctx: &mut Context<'_>, poll: &Poll, position: usize) -> Result<Sequel> {
    let item = poll.items.get(position).ok_or(Error::NotFound)?;
    let annulled_at = rulings::find_annulment_time(ctx, poll, position)?;
    let after = TimeCursor { at: poll.row.created_at, id: &poll.row.id };

    let mut sequel = Sequel::Open;
    for row in poll::page(ctx.conn, &poll.row.community_id, false, after, i64::MAX)? {
        let items: Vec<AgendaItem> = column::from_json("polls.items", &row.items)?;
        let is_related = |own: &AgendaItem| own.subject() == item.subject() || settles(own, item);
        if row.state == Phase::Cancelled || !items.iter().any(is_related) {
            continue;
        }

        let later = Poll::read(ctx, row)?;
        if repeats_by_link(&later, poll, item) {
            return Ok(Sequel::Repeated(later.row.id));
        }
        if sequel != Sequel::Open || later.first_round().is_some() {
            continue;
        }

        let Some(question) = items.iter().find(|own| settles(own, item)) else { continue };
        if annulled_at.is_none_or(|at| at <= later.meeting().notice_at) {
            sequel = Sequel::Repeated(later.row.id);
        } else if !is_by_election(question) && later.list_undecided().all(|own| own != question) {
            sequel = Sequel::Overtaken;
        }
    }
    Ok(sequel)
}

pub(super) fn is_by_election(item: &AgendaItem) -> bool {
    matches!(item, AgendaItem::Committee(election) if election.scope == Scope::Vacancies)
}

/// Whether `later` is linked to `original` and has this item of it, perhaps in other words.
pub(super) fn repeats_by_link(later: &Poll, original: &Poll, item: &AgendaItem) -> bool {
    let is_reworded = |own: &AgendaItem| {
        // Recalls and elections share a subject, but each concerns different people.
        own.subject() != Subject::Committee
            && own.subject() == item.subject()
            && !original.items.iter().any(|other| settles(own, other))
    };
    later.origin.follows(Purpose::Repeat) == Some(&original.row.id)
        && later.items.iter().any(|own| settles(own, item) || is_reworded(own))
}

/// Whether the poll only repeats items that a correction of the original has since decided.
pub(super) fn is_needless(ctx: &mut Context<'_>, repeat: &Poll) -> Result<bool> {
    let Some(id) = repeat.origin.follows(Purpose::Repeat) else { return Ok(false) };
    let original = polls::load_as_system(ctx, id)?;

    let is_repeated = |item: &AgendaItem| repeats_by_link(repeat, &original, item);
    let repeated_count = original.items.iter().filter(|item| is_repeated(item)).count();
    Ok(repeated_count >= repeat.items.len().max(1) && !original.list_undecided().any(is_repeated))
}

/// Returns the 1-based numbers of the items in `poll` that `last` left undecided.
pub(crate) fn list_repeated_numbers(
    ctx: &mut Context<'_>,
    last: &Poll,
    poll: &Poll,
) -> Result<Vec<usize>> {
    let mut originals = Vec::new();
    for position in list_open_items(ctx, last)? {
        if find_repeat_of_item(ctx, last, position)?.as_ref() == Some(&poll.row.id) {
            originals.extend(last.items.get(position));
        }
    }

    // A full renewal (换届) supersedes a failed by-election, but its notice must not call it a
    // repeat.
    let is_repeated = |item: &AgendaItem| {
        originals.iter().any(|original| settles(item, original) && settles(original, item))
    };
    let repeated = (1..).zip(&poll.items).filter(|(_, item)| is_repeated(item));
    Ok(repeated.map(|(number, _)| number).collect())
}

/// Returns the id of the repeat poll, if it is public.
pub fn find_public_repeat(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<PollId>> {
    let (_, Some(id)) = survey(ctx, poll)? else { return Ok(None) };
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
    let (repeatable, _) = survey(ctx, last)?;
    if repeatable.is_empty() {
        return Ok(None);
    }

    let (items, meanings) = last
        .items
        .iter()
        .enumerate()
        .filter(|(position, _)| repeatable.contains(position))
        .map(|(position, item)| (to_new_item(item), last.meaning.of_item(position).resolve(item)))
        .unzip();

    // Owners will have slips and notices from both polls, so the titles must differ.
    let community = access.community();
    let (title, title_number) =
        polls::find_free_title(ctx, community, &last.row.title, last.meaning.title_number)?;

    let content = PollContent {
        convener: None,
        title,
        meaning: PollMeaning {
            is_first_meeting: Some(last.is_first_meeting()),
            title_number,
            is_paper_only: Some(last.is_paper_only()),
            ballot: Some(last.ballot()),
            items: meanings,
            ..last.meaning
        },
        text: last.row.text.clone(),
        items,
        scope: last.scope.clone(),
        annexes: last.annexes.clone(),
        petition: None,
    };
    let mut poll = next_vote::begin(ctx, access, last, content)?;
    polls::link(ctx, &mut poll, &last.row.id, Purpose::Repeat)?;
    if poll.election().is_some() {
        nominations::copy_active_nominations(ctx, last, &poll)?;
    }
    team::copy(ctx, access, last, &poll)?;
    Ok(Some(poll.into()))
}
