//! Collects the addenda that other modules report about a poll.

use std::collections::HashSet;

use yepiao_election::disclosure::{Addendum, Facts};
use yepiao_election::weight::Weight;
use yepiao_store::voting::log as logs;
use yepiao_store::voting::objection::ObjectionTopic;

use crate::voting::disclosure::{Scales, omissions, short_periods};
use crate::voting::polls::Poll;
use crate::voting::rulings::oversight;
use crate::voting::{counting, findings, log, paper};
use crate::{Context, InternalError, Result};

type Source = fn(&mut Context<'_>, &Poll, &mut Scales) -> Result<Vec<Addendum>>;

/// These concern the voting and the count, so they are fixed once the tally sheet is logged. The
/// first source to name a voter gets that voter's weight, so excluded boxes must come first.
const FIXED_SOURCES: &[Source] = &[
    paper::list_addenda,
    crate::voting::team::list_addenda,
    crate::voting::team::namesakes::list_addenda,
];

/// Lists the addenda that no longer change once the tally sheet is logged.
pub(super) fn list_fixed(
    ctx: &mut Context<'_>,
    poll: &Poll,
    facts: &Facts,
    scales: &mut Scales,
) -> Result<Vec<Addendum>> {
    let mut addenda = Vec::new();
    for source in FIXED_SOURCES {
        addenda.extend(source(ctx, poll, scales)?);
    }

    let unreturned = scales.weigh_unreturned();
    if unreturned != Weight::ZERO
        && (facts.are_boxes_unsafe() || paper::linked::has_linked_box(ctx, poll)?)
    {
        addenda.push(Addendum::BoxesUnsafe { unreturned });
    }
    Ok(addenda)
}

/// Updates the addenda that can change after the count, and that depend on erasable data.
pub(super) fn update(
    ctx: &mut Context<'_>,
    poll: &Poll,
    addenda: &mut Vec<Addendum>,
) -> Result<()> {
    // A declaration outlasts a recount, because the first sheet stays in the record.
    let is_misdated = |one: &mut Addendum| matches!(one, Addendum::SheetMisdated { .. });
    let declared = addenda.extract_if(.., is_misdated).last();
    addenda.extend(declared.or(counting::find_misdated_sheet(ctx, &poll.row.id)?));

    addenda.retain(|one| !matches!(one, Addendum::RejectedAlone { .. }));
    let count = u32::try_from(oversight::list_rejected_alone(ctx, poll)?.len())?;
    addenda.extend((count > 0).then_some(Addendum::RejectedAlone { count }));
    Ok(())
}

/// Updates the addenda that are cheap enough to find on every request. Polls that 0.6.0 counted
/// have none in their log, and get them here.
pub(super) fn refresh(
    ctx: &mut Context<'_>,
    poll: &Poll,
    addenda: &mut Vec<Addendum>,
) -> Result<()> {
    let is_omission = |one: &mut Addendum| matches!(one, Addendum::OwnersOmitted { .. });
    let logged_omission = addenda.extract_if(.., is_omission).last();
    addenda.extend(omissions::find(ctx, poll, logged_omission)?);

    // This must outlast the postings, which are erased.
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
    let omitted = Addendum::weigh_omitted(addenda).upheld;
    addenda.extend(find_other_objections(ctx, poll, omitted)?);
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

fn find_other_objections(
    ctx: &mut Context<'_>,
    poll: &Poll,
    omitted: Weight,
) -> Result<Option<Addendum>> {
    let mut others = findings::list_upheld(ctx, poll)?;
    others.retain(|one| one.voters.is_empty() && !one.miscount);

    // The objections of omitted owners are weighed with their flats.
    let is_one_owner = |one: &mut findings::Upheld| {
        one.about == ObjectionTopic::Roll
            && one.disputed.people <= 1
            && one.disputed.within(omitted)
    };
    others.extract_if(.., is_one_owner).take(usize::try_from(omitted.people)?).for_each(drop);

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
