//! Carries out confirmed rulings.

use yepiao_election::package::AgendaItem;
use yepiao_election::ruling::{Remedy, Ruling as Correction};
use yepiao_store::voting::objection;
use yepiao_store::voting::poll_origin::{self, Purpose};

use crate::accounts::two_people::TwoPeople;
use crate::reactions;
use crate::voting::convening::polls::signed_result::{ItemTotals, SignedResult};
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::{
    Order, Ruling, RulingKind, RulingState, drop_outdated_proposals, find, list,
};
use crate::voting::results::{counting, disclosure, finality, paper_count, repeat};

const SECOND_ROUND_REASON: &str = "第一轮的结果已经更正，这一轮不再进行";
const REPEAT_REASON: &str = "上一次表决的结果已经更正，有关事项已有决定，这次重新表决不再进行";

pub(super) fn carry_out(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    mut ruling: Ruling,
    people: &TwoPeople,
) -> Result<()> {
    let proposal = ruling.proposal.clone();
    match proposal.kind {
        RulingKind::Stands => Ok(()),
        RulingKind::Recount => {
            ruling.first_count = Some(paper_count::recount::begin(ctx, poll)?);
            ruling.save(ctx, poll)
        }
        RulingKind::Annul => correct(ctx, poll, ruling, Remedy::Annul { items: proposal.items }),
        RulingKind::Order => {
            let (Some(Order { issuer, number }), Some(scan)) = (proposal.order, ruling.scan) else {
                return Err(inconsistent(&*poll, "has a ruling whose order has no document"));
            };
            let remedy = Remedy::Order { items: proposal.items, issuer, number, scan };
            correct(ctx, poll, ruling, remedy)
        }
        RulingKind::Publish => polls::publish_by_ruling(ctx, poll, people),
        RulingKind::Finalize => finality::finalize_by_ruling(ctx, poll, people, &proposal.reason),
        RulingKind::Cancel => cancel_poll(ctx, poll, people, &proposal.reason),
        RulingKind::Revoke => revoke(ctx, poll, ruling),
    }
}

fn cancel_poll(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    people: &TwoPeople,
    reason: &str,
) -> Result<()> {
    polls::cancel_by_ruling(ctx, poll, people, reason)?;
    paper_count::drafts::delete_keys(ctx, poll)
}

fn revoke(ctx: &mut Context<'_>, poll: &mut LockedPoll, ruling: Ruling) -> Result<()> {
    let number =
        ruling.proposal.revokes.or_inconsistent(&*poll, "has a revocation that names no ruling")?;
    let mut revoked = find(ctx, poll, number)?;
    revoked.state = RulingState::Revoked;
    revoked.save(ctx, poll)?;

    if let Some(first_count) = &revoked.first_count {
        paper_count::recount::abandon(ctx, poll, first_count)?;
    }
    if let Some(position) = revoked.correction {
        correct(ctx, poll, ruling, Remedy::Revoke { ruling: position })?;
    }
    Ok(())
}

/// Corrects the result with the signed tally sheet of the running recount.
pub(crate) fn finish_recount(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    sheet: String,
) -> Result<()> {
    let recount = list(ctx, poll)?.into_iter().find(Ruling::is_running_recount);
    let mut recount = recount.or_inconsistent(&*poll, "has a recount without a ruling")?;
    recount.objections = objection::list_miscount_flags(ctx.conn, &poll.row.id)?;

    correct(ctx, poll, recount, Remedy::Recount { sheet })?;
    reactions::after_recount(ctx, poll)?;
    drop_outdated_proposals(ctx, poll)
}

/// Signs a tally that supersedes the current one.
fn correct(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    mut ruling: Ruling,
    remedy: Remedy,
) -> Result<()> {
    let id = poll.row.id.clone();
    let people = ruling.authors()?;
    let before = counting::certified_result(ctx, &id)?;
    let undecided_before: Vec<AgendaItem> = poll.list_undecided().cloned().collect();

    // The ruling is saved first, because the correction states the facts as they are after it.
    ruling.correction = Some(counting::list_corrections(ctx, &id)?.len());
    ruling.save(ctx, poll)?;
    let correction = Correction {
        remedy,
        by: people.names().into(),
        reason: ruling.proposal.reason,
        time: u64::try_from(polls::take_time(ctx, poll)?)?,
        facts: disclosure::load_facts(ctx, poll)?,
        superseded: before.certificate,
    };
    let certificate = counting::add_correction(ctx, poll, correction)?;
    polls::supersede_result(ctx, poll, certificate)?;

    let after = counting::certified_result(ctx, &id)?.result;
    cancel_outdated_second_rounds(ctx, poll, [&before.result, &after], &people)?;
    cancel_outdated_repeats(ctx, poll, &undecided_before, &people)?;

    // Several rulings can annul the same item, and only the first and the last change anything.
    let has_changed =
        |item: &usize| before.result.annulled.contains(item) != poll.is_annulled(*item);
    let changed: Vec<usize> = poll.list_counted_items().filter(has_changed).collect();
    reactions::after_annulment_changed(ctx, poll, &changed, &people)
}

/// Cancels a re-vote or a run-off that the corrected result no longer calls for.
fn cancel_outdated_second_rounds(
    ctx: &mut Context<'_>,
    poll: &Poll,
    [before, after]: [&SignedResult; 2],
    people: &TwoPeople,
) -> Result<()> {
    let list_leaders = |item: &ItemTotals| item.readings.by_rule.run_off.clone();

    let mut outdated = Vec::new();
    if before.find_seat_tie() != after.find_seat_tie() {
        outdated.extend(poll_origin::list_sequels(ctx.conn, &poll.row.id, Purpose::Revote)?);
    }
    if before.items.iter().map(list_leaders).ne(after.items.iter().map(list_leaders)) {
        outdated.extend(poll.run_off.as_ref().map(|run_off| run_off.id.clone()));
    }

    for id in outdated {
        cancel_unless_counted(ctx, &id, people, SECOND_ROUND_REASON)?;
    }
    Ok(())
}

/// Cancels the repeat of any item that is now decided, so that two polls do not decide it.
fn cancel_outdated_repeats(
    ctx: &mut Context<'_>,
    poll: &Poll,
    undecided_before: &[AgendaItem],
    people: &TwoPeople,
) -> Result<()> {
    for (position, item) in poll.items.iter().enumerate() {
        let is_newly_decided = undecided_before.contains(item)
            && poll.list_undecided().all(|undecided| undecided != item);
        if is_newly_decided && let Some(id) = repeat::find_repeat_of_item(ctx, poll, position)? {
            // A counted repeat cannot be cancelled, so it needs the link to get its warning.
            let mut later = polls::lock_as_system(ctx, &id)?;
            polls::link(ctx, &mut later, &poll.row.id, Purpose::Repeat)?;
            cancel_unless_counted(ctx, &id, people, REPEAT_REASON)?;
        }
    }
    Ok(())
}

fn cancel_unless_counted(
    ctx: &mut Context<'_>,
    id: &PollId,
    people: &TwoPeople,
    reason: &str,
) -> Result<()> {
    let mut poll = polls::lock_as_system(ctx, id)?;
    if poll.phase() < Phase::Counted {
        cancel_poll(ctx, &mut poll, people, reason)?;
    }
    Ok(())
}
