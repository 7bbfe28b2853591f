//! The tasks that outlast a poll's filing: correcting its notices after an order, and voting again
//! on what it left undecided.

use yepiao_assembly::notice::Kind;
use yepiao_store::upkeep::task::{self, Filed};

use crate::accounts::committee::StoredTerm;
use crate::upkeep::tasks::backlog_words::describe_backlog;
use crate::upkeep::tasks::backlogs::BacklogKind;
use crate::upkeep::tasks::polls::{describe_correction, describe_notices};
use crate::upkeep::tasks::repeats::{self, FOLLOW_UP_DAYS};
use crate::upkeep::tasks::task::Task;
use crate::voting::convening::prelude::*;
use crate::voting::reports::notices;
use crate::voting::results::ties;

pub(super) fn list_tasks(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    term: Option<&StoredTerm>,
) -> Result<Vec<Task>> {
    let mut tasks = Vec::new();
    for id in task::filed_poll_ids(ctx.conn, access.community(), Filed::WithRulings)? {
        let poll = polls::load_as_system(ctx, &id)?;
        tasks.extend(list_corrections(ctx, &poll)?.into_iter().map(|task| task.with_poll(&poll)));
    }

    // Staff may decide against another vote, so these tasks must end by themselves.
    let since = ctx.now - TimeDelta::days(FOLLOW_UP_DAYS);
    for id in task::filed_poll_ids(ctx.conn, access.community(), Filed::Since(since))? {
        let poll = polls::load_as_system(ctx, &id)?;
        let follow_ups = list_follow_ups(ctx, &poll, term)?;
        tasks.extend(follow_ups.into_iter().map(|task| task.with_poll(&poll)));
    }

    Ok(tasks.into_iter().map(|task| task.offer_to(access.roles())).collect())
}

fn list_corrections(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Task>> {
    let unwritten = notices::find_notice_without_ruling(ctx, poll)?;
    let unposted = notices::list_unposted_corrections(ctx, poll)?;

    let to_write = unwritten.map(|_| describe_notices(&[Kind::Correction], false));
    Ok(to_write.into_iter().chain(unposted.iter().map(describe_correction)).collect())
}

fn list_follow_ups(
    ctx: &mut Context<'_>,
    poll: &Poll,
    term: Option<&StoredTerm>,
) -> Result<Vec<Task>> {
    let mut tasks = Vec::new();
    if ties::awaits_run_off(ctx, poll)? {
        tasks.extend(describe_backlog(BacklogKind::RunOff, 1));
    }

    // A term's own duties already ask for the next election.
    if term.is_none() {
        tasks.extend(repeats::find_repeat_task(ctx, poll, &[], None)?);
    }
    Ok(tasks)
}
