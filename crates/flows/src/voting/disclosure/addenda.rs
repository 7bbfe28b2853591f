//! Collects the addenda that other modules report about a poll.

use std::collections::HashSet;

use yepiao_election::disclosure::{Addendum, Facts};
use yepiao_election::weight::Weight;
use yepiao_store::voting::log as logs;

use crate::voting::disclosure::{Scales, short_periods};
use crate::voting::polls::Poll;
use crate::voting::rulings::oversight;
use crate::voting::{findings, log, paper};
use crate::{Context, InternalError, Result};

type Source = fn(&mut Context<'_>, &Poll, &mut Scales) -> Result<Vec<Addendum>>;

/// These concern the voting and the count, so they are fixed once the tally sheet is logged. The
/// first source to name a voter gets that voter's weight, so excluded boxes must come first.
const FIXED_SOURCES: &[Source] = &[
    paper::list_addenda,
    crate::voting::team::list_addenda,
    crate::voting::team::namesakes::list_addenda,
];

/// Lists a poll's addenda. `logged` is `None` until the tally sheet is logged.
pub(super) fn list(
    ctx: &mut Context<'_>,
    poll: &Poll,
    facts: &Facts,
    scales: &mut Scales,
    logged: Option<&Facts>,
) -> Result<Vec<Addendum>> {
    let mut addenda = Vec::new();
    if let Some(logged) = logged {
        addenda.clone_from(&logged.addenda);
    } else {
        for source in FIXED_SOURCES {
            addenda.extend(source(ctx, poll, scales)?);
        }

        let unreturned = scales.weigh_unreturned();
        if unreturned != Weight::ZERO
            && (facts.are_boxes_unsafe() || paper::linked::has_linked_box(ctx, poll)?)
        {
            addenda.push(Addendum::BoxesUnsafe { unreturned });
        }
    }

    addenda.retain(|one| !matches!(one, Addendum::RejectedAlone { .. }));
    let count = u32::try_from(oversight::list_rejected_alone(ctx, poll)?.len())?;
    addenda.extend((count > 0).then_some(Addendum::RejectedAlone { count }));
    Ok(addenda)
}

/// Updates the addenda that are cheap enough to find on every request. Polls that 0.6.0 counted
/// have none in their log, and get them here.
pub(super) fn refresh(
    ctx: &mut Context<'_>,
    poll: &Poll,
    addenda: &mut Vec<Addendum>,
) -> Result<()> {
    // A photo that is uploaded after the count cannot prove that the notice was posted in time.
    let is_unproven = |one: &mut Addendum| matches!(one, Addendum::NoticeUnproven { .. });
    let logged_notice = addenda.extract_if(.., is_unproven).last();
    let notice = match logged_notice {
        None => short_periods::find_unproven_notice(ctx, poll)?,
        logged => logged,
    };

    addenda.retain(|one| {
        !matches!(one, Addendum::EntriesLost { .. } | Addendum::ObjectionsUpheld { .. })
    });
    addenda.extend(notice);
    addenda.extend(find_lost_entries(ctx, poll)?);
    addenda.extend(find_other_objections(ctx, poll)?);
    Ok(())
}

/// Ignores losses after the tally sheet, because those entries cannot have been votes.
fn find_lost_entries(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Addendum>> {
    let mut losses: Vec<_> =
        log::losses(ctx, &poll.row.id)?.into_iter().map(|(loss, _)| loss).collect();
    if let Some(sheet) = logs::by_poll(ctx.conn, &poll.row.id)?.and_then(|log| log.sheet_at) {
        let sheet = u64::try_from(sheet)?;
        losses.retain(|loss| loss.kept <= sheet);
    }
    Ok(Addendum::from_losses(&losses))
}

fn find_other_objections(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Addendum>> {
    let mut others = findings::list_upheld(ctx, poll)?;
    others.retain(|one| one.voters.is_empty() && !one.miscount);

    let count = u32::try_from(others.len())?;

    // A common answer repeats its figure for every objection, but means the same votes.
    let mut answers = HashSet::new();
    others.retain(|one| answers.insert((one.answered_at, one.summary.clone())));
    let weight = others
        .iter()
        .try_fold(Weight::ZERO, |sum, one| sum.plus(one.disputed))
        .ok_or(InternalError::Impossible("more disputed votes than a weight can hold"))?;
    Ok((count > 0).then_some(Addendum::ObjectionsUpheld { count, weight }))
}
