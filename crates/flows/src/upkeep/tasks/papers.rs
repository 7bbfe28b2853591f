//! A poll's tasks about paper: printing the ballots, recording the envelopes, and the photos of the
//! boxes.

use yepiao_assembly::english::describe_deadline;
use yepiao_store::voting::{opening, paper, unreached};

use crate::Permission;
use crate::accounts::prelude::*;
use crate::upkeep::tasks::days::count_days;
use crate::upkeep::tasks::poll_words as words;
use crate::upkeep::tasks::polls::{PollFacts, find_readiness_day, mark_urgent_during_voting};
use crate::upkeep::tasks::task::Task;
use crate::voting::balloting::casting::holders;
use crate::voting::convening::polls::{Poll, local_day};
use crate::voting::reports::filing;

/// Whether tellers still have printing to do. If owners can vote by phone, any stock is enough.
fn lacks_papers(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    if !poll.is_paper_only() {
        return Ok(paper::count(ctx.conn, &poll.row.id)? == 0);
    }

    let mut after = 0;
    while let Some(voter) = unreached::find_next_without_paper(ctx.conn, &poll.row.id, after)? {
        if holders::is_owner_known(ctx, &poll.row.community_id, &voter)? {
            return Ok(true);
        }
        after = voter.number;
    }
    Ok(false)
}

pub(super) fn find_paper_task(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
) -> Result<Option<Task>> {
    let poll = facts.poll;
    let access = &facts.counted.access;
    let id = &facts.poll.row.id;
    let template = match poll.phase() {
        Phase::Announced | Phase::Open if access.is_appointed(ctx, id, &[Role::Teller])? => {
            words::PRINT_PAPERS
        }
        Phase::Announced if access.has_permission(Permission::SeeTerm) => words::ASK_FOR_PAPERS,
        // Owners may be waiting by now, so printing is no longer optional.
        Phase::Open if access.has_permission(Permission::SeeTerm) => words::PRINT_PAPERS,
        _ => return Ok(None),
    };

    let is_due = opening::is_prepared(ctx.conn, id)? && lacks_papers(ctx, poll)?;
    let task = template.build();
    Ok(find_readiness_day(poll)?
        .filter(|_| is_due)
        .map(|day| mark_urgent_during_voting(task.with_due(Some(day)), poll)))
}

/// Shown on the last two days of voting. The boxes must be sealed before it ends.
pub(super) fn find_sealing_task(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
) -> Result<Option<Task>> {
    let poll = facts.poll;
    let id = &facts.poll.row.id;
    let Some(ends) = poll.ends_at().filter(|ends| poll.phase() == Phase::Open && ctx.now < *ends)
    else {
        return Ok(None);
    };

    let last_day = local_day(poll, ends.just_before())?;
    let is_due = count_days(facts.today, last_day) <= 1
        && facts.counted.access.is_appointed(ctx, id, &[Role::Teller])?
        && paper::count(ctx.conn, id)? > 0;
    Ok(is_due.then(|| words::SEAL_BOXES.build().with_due(Some(last_day))))
}

/// The deadline for entering envelopes is not used as a due date. Staff should not wait for it,
/// because the count is blocked in the meantime.
pub(super) fn warn_about_unrecorded_envelopes(
    mut task: Task,
    poll: &Poll,
    until: Timestamp,
) -> Task {
    if let Ok([zh, en]) = describe_deadline(&poll.rules.rules().calendar.value, until.as_millis()) {
        task.details.push([
            format!("票箱里还有票没登记的，请现在就登记；到 {zh} 还没有登记完的，会在结果里写明。"),
            format!(
                "Record any ballots still in the ballot boxes now. If this is not done by {en}, the result will say so."
            ),
        ]);
    }
    task
}

pub(super) fn find_box_photo_task(
    ctx: &mut Context<'_>,
    facts: &PollFacts<'_>,
) -> Result<Option<Task>> {
    let poll = facts.poll;
    let access = &facts.counted.access;
    let template = match poll.phase() {
        Phase::Closed if access.is_appointed(ctx, &poll.row.id, &[Role::Teller])? => {
            words::PHOTOGRAPH_BOXES
        }
        Phase::Counted | Phase::Published | Phase::Final
            if access.has_permission(Permission::SeeFiling) =>
        {
            words::UPLOAD_BOX_PHOTOS
        }
        _ => return Ok(None),
    };
    Ok(filing::lacks_box_photos(ctx, poll)?.then(|| template.build()))
}
