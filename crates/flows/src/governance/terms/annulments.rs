//! Updates the committee when an order annuls a final election or recall, or is revoked.
//!
//! Nobody regains access to the staff console this way, and an earlier committee does not return.

use jiff::civil::Date;
use yepiao_assembly::term::EventKind;
use yepiao_election::package::AgendaItem;
use yepiao_store::governance::term;
use yepiao_store::ids::AccountId;

use crate::accounts::committee::{
    StoredTerm, list_recalls, load_law_and_today, lock_current, roles,
};
use crate::accounts::two_people::TwoPeople;
use crate::governance::terms::elections::apply_recalls;
use crate::governance::terms::{Announcement, post_announcement};
use crate::voting::polls::Poll;
use crate::{Context, Result};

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
    let Some(mut stored_term) = lock_current(ctx, community)? else { return Ok(()) };
    let (law, today) = load_law_and_today(ctx, community)?;
    let actor = Some(people.second().account());

    for &item in items {
        let is_election = matches!(poll.items.get(item), Some(AgendaItem::Committee(_)));
        let change = match (is_election, poll.is_annulled(item)) {
            (true, true) => annul_election(ctx, &mut stored_term, poll, actor, today)?,
            (true, false) => stored_term.term.reinstate_election(&poll.row.id).then(|| {
                "撤销选举结果的决定已经收回，选举结果恢复有效。现任委员以业主委员会名单为准。"
                    .to_owned()
            }),
            (false, true) => annul_recall(&mut stored_term, poll, item),
            (false, false) if stored_term.term.has_ended(today) => None,
            (false, false) => {
                // A recall posts its own notice.
                apply_recalls(ctx, &mut stored_term, poll, today)?;
                None
            }
        };
        let Some(change) = change else { continue };

        let text =
            format!("《{}》：{change}\n登记人：{}。", poll.row.title, people.names().join("、"));
        let announcement = Announcement {
            title_and_text: ("业主委员会变动公告".to_owned(), text),
            days: law.members_notice_days.value,
            corrects: None,
        };
        post_announcement(ctx, community, actor, announcement)?;
    }
    stored_term.save(ctx)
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
        return Ok(Some("选举结果已被依法撤销，本届业主委员会的任期即日终止。".to_owned()));
    }

    let mut names = Vec::new();
    for member in stored_term.term.unseat_winners(&poll.row.id, today) {
        roles::end_access(ctx, stored_term, actor, &member.id)?;
        names.push(member.name);
    }
    Ok((!names.is_empty())
        .then(|| format!("选举结果已被依法撤销，{}即日起不再是委员或候补委员。", names.join("、"))))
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
