//! Updates the committee when an order annuls a final election or recall, or is revoked.
//!
//! An annulment gives nobody access to the staff console, and an earlier committee does not return.
//! Revoking it leaves the committee as if the order had never been recorded.

use yepiao_assembly::seats::Fact;
use yepiao_assembly::term::{Member, Term};
use yepiao_election::package::{AgendaItem, Scope};
use yepiao_store::governance::term;
use yepiao_store::voting::poll as poll_rows;
use yepiao_store::voting::poll_origin::{self, Purpose};

use crate::accounts::committee::{
    list_recalls, list_terms, load_law_and_day, load_law_and_today, lock_current,
};
use crate::accounts::two_people::TwoPeople;
use crate::governance::terms::elections::{
    apply_poll, apply_recalls, apply_tie_draw, find_final_time,
};
use crate::governance::terms::events::{follow_seats, record_facts};
use crate::governance::terms::{Announcement, post_announcement};
use crate::voting::convening::prelude::*;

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
    let (_, today) = load_law_and_today(ctx, community)?;
    let actor = Some(people.second().account());

    for &item in items {
        let change = if is_election(poll, item) {
            follow_election(ctx, poll, poll.is_annulled(item), actor, today)?
        } else {
            follow_recall(ctx, poll, item, today)?
        };
        let Some(change) = change else { continue };

        let text =
            format!("《{}》：{change}\n登记人：{}。", poll.row.title, people.names().join("、"));
        let title_and_text = ("业主委员会变动公告".to_owned(), text);
        let announcement = Announcement { title_and_text, ..Announcement::default() };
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

/// Records or withdraws an election's annulment. Returns the sentence to post, if any.
fn follow_election(
    ctx: &mut Context<'_>,
    poll: &Poll,
    is_annulled: bool,
    actor: Option<&AccountId>,
    today: Date,
) -> Result<Option<String>> {
    let mut is_recorded = false;
    if let Some(mut stored_term) = lock_current(ctx, &poll.row.community_id)? {
        let before = stored_term.term.clone();
        let is_void = is_annulled
            || poll.revote_of().is_some_and(|first| {
                before.has_fact(
                    |fact| matches!(fact, Fact::Annulled { poll, .. } if poll == first.as_str()),
                )
            });
        is_recorded = mark_rounds(ctx, &mut stored_term.term, poll, is_void, today)?;
        follow_seats(ctx, &mut stored_term, actor, &before)?;
        stored_term.save(ctx)?;

        if is_annulled {
            return Ok(describe_annulment(&before, &stored_term.term));
        }
    }

    if !is_recorded {
        // The election may already have been annulled when its result became final.
        if !poll.has_elected_members() || !is_unapplied(ctx, poll)? {
            return Ok(None);
        }
        apply_poll(ctx, poll)?;
    }
    apply_later_polls(ctx, poll)?;
    Ok(Some(ELECTION_REINSTATED.to_owned()))
}

/// Marks an election as annulled or not, together with its re-votes, which only complete it. Returns
/// whether the term includes any of them.
fn mark_rounds(
    ctx: &mut Context<'_>,
    term: &mut Term,
    poll: &Poll,
    is_void: bool,
    today: Date,
) -> Result<bool> {
    let id = &poll.row.id;
    term.set_annulled(id, is_void, today);
    let mut is_recorded = term.includes_election(id);

    // A committee that has ended as a whole keeps its list of members.
    let voids_revotes = is_void && term.poll.as_deref() != Some(id);
    for revote in poll_origin::list_sequels(ctx.conn, id, Purpose::Revote)? {
        let revote = polls::load_as_system(ctx, &revote)?;
        let is_void = voids_revotes || revote.has_elected_nobody();
        is_recorded |= mark_rounds(ctx, term, &revote, is_void, today)?;
    }
    Ok(is_recorded)
}

fn describe_annulment(before: &Term, after: &Term) -> Option<String> {
    if after.is_annulled() && !before.is_annulled() {
        return Some(TERM_ANNULLED.to_owned());
    }

    let has_left = |member: &&Member| {
        member.left_on().is_some()
            && before.find_member(&member.id).is_some_and(|old| old.left_on().is_none())
    };
    let names: Vec<&str> =
        after.members.iter().filter(has_left).map(|member| member.name.as_str()).collect();
    (!names.is_empty())
        .then(|| format!("选举结果已被依法撤销，{}即日起不再是委员或候补委员。", names.join("、")))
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

/// Applies the re-votes, by-elections, recalls and draws that were not recorded because `election`
/// was annulled at the time.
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
        } else if lock_current(ctx, &row.community_id)?
            .is_some_and(|stored| stored.term.seating().has_open_tie(&row.id))
        {
            apply_tie_draw(ctx, &row.id)?;
        }
    }
    Ok(())
}

/// Records or withdraws a recall's annulment. Returns the sentence to post, if any.
fn follow_recall(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    today: Date,
) -> Result<Option<String>> {
    let id = &poll.row.id;
    let recalls = list_recalls(&poll.items, &poll.meaning);
    let Some(recall) = recalls.iter().find(|recall| recall.position == item) else {
        return Ok(None);
    };
    let Some(mut stored_term) = lock_current(ctx, &poll.row.community_id)? else { return Ok(None) };

    let before = stored_term.term.clone();
    let mut named = before.members.iter().filter(|member| recall.is_about(&before, member));
    let to_fact =
        |member: &Member| Fact::RecallAnnulled { poll: id.to_string(), member: member.id.clone() };

    if !poll.is_annulled(item) {
        if !before.has_ended(today) {
            let annulments: Vec<Fact> = named.map(to_fact).collect();
            stored_term.term.withdraw_facts(|fact| annulments.contains(fact), today);
            follow_seats(ctx, &mut stored_term, None, &before)?;
            // The recall may already have been annulled when its result became final.
            apply_recalls(ctx, &mut stored_term, poll, today)?;
            stored_term.save(ctx)?;
        }
        // A recall posts its own notice.
        return Ok(None);
    }

    let is_recalled =
        |member: &&Member| before.events().iter().any(|event| event.is_recall(id, &member.id));
    let Some(member) = named.find(is_recalled) else { return Ok(None) };
    record_facts(ctx, &mut stored_term, vec![to_fact(member)])?;

    let name = &member.name;
    Ok(Some(if stored_term.term.seating().is_sitting(&member.id) {
        format!("罢免决定已被依法撤销，{name}恢复委员职务。")
    } else {
        format!("罢免{name}的决定已被依法撤销。席位已经补上，如何恢复职务请街道指导处理。")
    }))
}
