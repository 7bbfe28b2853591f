//! Updates the committee when an order annuls a final election or recall, or is revoked.
//!
//! An annulment gives nobody access to the staff console, and an earlier committee does not return.
//! Revoking it leaves the committee as if the order had never been recorded.

use jiff::civil::Date;
use yepiao_assembly::term::EventKind;
use yepiao_election::package::{AgendaItem, Scope};
use yepiao_store::base::cursor::TimeCursor;
use yepiao_store::governance::term;
use yepiao_store::ids::{AccountId, BoardEntryId};
use yepiao_store::voting::{poll as poll_rows, revote};

use crate::accounts::committee::{
    StoredTerm, list_recalls, list_terms, load_law_and_day, load_law_and_today, lock_current,
    roles, suspension,
};
use crate::accounts::two_people::TwoPeople;
use crate::governance::terms::elections::{
    apply_poll, apply_recalls, find_final_time, find_tied_seats,
};
use crate::governance::terms::{Announcement, post_announcement};
use crate::voting::polls::{self, Poll};
use crate::{Context, Result};

const TERM_ANNULLED: &str =
    "选举结果已被依法撤销，本届业主委员会的任期即日终止，委员在工作台的权限同时停止。";
const ELECTION_REINSTATED: &str =
    "撤销选举结果的决定已经收回，选举结果恢复有效。现任委员以业主委员会名单为准。";

/// Brings the current term into line with these items, which were just annulled or reinstated.
pub(crate) fn follow_annulment(
    ctx: &mut Context<'_>,
    poll: &Poll,
    items: &[usize],
    people: &TwoPeople,
) -> Result<()> {
    if !term::is_applied(ctx.conn, &poll.row.id)? {
        return Ok(());
    }
    let community = &poll.row.community_id;
    let (law, today) = load_law_and_today(ctx, community)?;
    let actor = Some(people.second().account());

    for &item in items {
        let Some(change) = follow_item(ctx, poll, item, actor, today)? else { continue };

        let text =
            format!("《{}》：{change}\n登记人：{}。", poll.row.title, people.names().join("、"));
        let announcement = Announcement {
            title_and_text: ("业主委员会变动公告".to_owned(), text),
            days: law.members_notice_days.value,
            corrects: None,
        };
        announce_change(ctx, poll, item, actor, announcement)?;
    }
    Ok(())
}

/// The notice that reinstates an election corrects the one that annulled it.
fn announce_change(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    actor: Option<&AccountId>,
    announcement: Announcement,
) -> Result<()> {
    let community = &poll.row.community_id;
    let Some(mut stored_term) = lock_current(ctx, community)?.filter(|_| is_election(poll, item))
    else {
        return post_announcement(ctx, community, actor, announcement).map(drop);
    };

    let notices = &mut stored_term.term.annulment_notices;
    let corrects = notices.remove(poll.row.id.as_str()).map(BoardEntryId::new);
    let id = post_announcement(ctx, community, actor, Announcement { corrects, ..announcement })?;
    if poll.is_annulled(item) {
        notices.insert(poll.row.id.to_string(), id.into());
    }
    stored_term.save(ctx)
}

fn is_election(poll: &Poll, item: usize) -> bool {
    matches!(poll.items.get(item), Some(AgendaItem::Committee(_)))
}

/// Returns the sentence to post, if any.
fn follow_item(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    actor: Option<&AccountId>,
    today: Date,
) -> Result<Option<String>> {
    let is_election = is_election(poll, item);
    if is_election && !poll.is_annulled(item) {
        return reinstate_election(ctx, poll, actor);
    }

    let Some(mut stored_term) = lock_current(ctx, &poll.row.community_id)? else { return Ok(None) };
    let change = if is_election {
        annul_election(ctx, &mut stored_term, poll, actor, today)?
    } else if poll.is_annulled(item) {
        annul_recall(&mut stored_term, poll, item)
    } else if stored_term.term.has_ended(today) {
        None
    } else {
        // A recall posts its own notice.
        apply_recalls(ctx, &mut stored_term, poll, today)?;
        None
    };

    stored_term.save(ctx)?;
    Ok(change)
}

/// Ends the term or the seats that an election filled. Returns the sentence to post, if any.
fn annul_election(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    poll: &Poll,
    actor: Option<&AccountId>,
    today: Date,
) -> Result<Option<String>> {
    if stored_term.term.poll.as_deref() == Some(&poll.row.id) {
        stored_term.term.annul(today);
        suspension::suspend_roles(ctx, stored_term, actor, suspension::Annulment::Now)?;
        return Ok(Some(TERM_ANNULLED.to_owned()));
    }

    // A re-vote only completes the election, so its winners leave too.
    let mut names = Vec::new();
    for round in revote::list(ctx.conn, &poll.row.id)?.iter().chain([&poll.row.id]) {
        for member in stored_term.term.unseat_winners(round, today) {
            roles::end_access(ctx, stored_term, actor, &member.id)?;
            names.push(member.name);
        }
    }
    Ok((!names.is_empty())
        .then(|| format!("选举结果已被依法撤销，{}即日起不再是委员或候补委员。", names.join("、"))))
}

/// Undoes [`annul_election`]. Returns the sentence to post, if any.
fn reinstate_election(
    ctx: &mut Context<'_>,
    poll: &Poll,
    actor: Option<&AccountId>,
) -> Result<Option<String>> {
    let id = &poll.row.id;
    let current_term = lock_current(ctx, &poll.row.community_id)?;
    if let Some(mut stored_term) = current_term.filter(|stored| stored.term.includes_election(id)) {
        if stored_term.term.poll.as_deref() == Some(id) {
            suspension::reinstate(ctx, &mut stored_term, actor)?;
        } else {
            reseat_winners(ctx, &mut stored_term, poll, actor)?;
        }
        stored_term.save(ctx)?;
    } else if poll.has_elected_members() && is_unapplied(ctx, poll)? {
        // The election was already annulled when its result became final.
        apply_poll(ctx, poll)?;
    } else {
        return Ok(None);
    }

    apply_later_polls(ctx, poll)?;
    Ok(Some(ELECTION_REINSTATED.to_owned()))
}

/// Brings back the winners of a by-election and of its re-vote, or else its tie.
fn reseat_winners(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    poll: &Poll,
    actor: Option<&AccountId>,
) -> Result<()> {
    let max_seats = poll.find_max_seats()?;
    let mut members = stored_term.term.reseat_winners(&poll.row.id, max_seats);

    let mut tied_seats = find_tied_seats(ctx, poll)?;
    for id in revote::list(ctx.conn, &poll.row.id)? {
        if term::is_applied(ctx.conn, &id)? {
            tied_seats = None;
            if polls::load_as_system(ctx, &id)?.has_elected_members() {
                members.extend(stored_term.term.reseat_winners(&id, max_seats));
            }
        }
    }
    if stored_term.term.tied_seats.is_none() && stored_term.term.count_vacancies() > 0 {
        stored_term.term.tied_seats = tied_seats;
    }

    for member in members {
        roles::restore_access(ctx, stored_term, actor, &member)?;
    }
    Ok(())
}

/// Whether a final poll has seated nobody so far, and no newer term has begun since.
fn is_unapplied(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let community = &poll.row.community_id;
    let final_at = find_final_time(ctx, poll)?;
    let (_, final_on) = load_law_and_day(ctx, community, final_at)?;

    let terms = list_terms(ctx, community, i64::MAX, i64::MAX)?;
    Ok(terms.first().is_none_or(|newest| newest.term.starts_on <= final_on)
        && !terms.iter().any(|stored| stored.term.includes_election(&poll.row.id)))
}

/// Applies the re-votes, by-elections and recalls that had no effect because they became final
/// while `election` was annulled.
fn apply_later_polls(ctx: &mut Context<'_>, election: &Poll) -> Result<()> {
    let after = TimeCursor { at: election.row.created_at, id: &election.row.id };
    for row in poll_rows::page(ctx.conn, &election.row.community_id, true, after, i64::MAX)? {
        if !term::is_applied(ctx.conn, &row.id)? {
            continue;
        }

        let poll = polls::load_as_system(ctx, &row.id)?;
        let begins_term = poll.election().is_some_and(|item| item.scope == Scope::Whole);
        if !begins_term && is_unapplied(ctx, &poll)? {
            apply_poll(ctx, &poll)?;
        }
    }
    Ok(())
}

/// Gives a recalled member their seat back, if it is still vacant. Returns the sentence to post.
fn annul_recall(stored_term: &mut StoredTerm, poll: &Poll, item: usize) -> Option<String> {
    let term = &mut stored_term.term;
    let recalls = list_recalls(&poll.items, &poll.meaning);
    let recall = recalls.iter().find(|recall| recall.position == item)?;
    let (event, name) = term.events.iter().find_map(|event| {
        let member = term.find_member(&event.member)?;
        let is_this_recall = event.kind == EventKind::Recalled
            && event.poll.as_deref() == Some(&poll.row.id)
            && recall.is_about(term, member);
        is_this_recall.then(|| (event.id.clone(), member.name.clone()))
    })?;

    Some(match term.annul_event(&event) {
        Ok(()) => format!("罢免决定已被依法撤销，{name}恢复委员职务。"),
        Err(_) => {
            format!("罢免{name}的决定已被依法撤销。席位已经补上，如何恢复职务请街道指导处理。")
        }
    })
}
