//! Recounts paper ballots after a ruling, with the same steps as the first count.
//!
//! A recount is a further round of the poll's paper count. The first sheet stays in the log and in
//! the record, and its scan is kept.

use yepiao_store::voting::paper::{self, Count};
use yepiao_store::voting::{count, poll};

use crate::Permission;
use crate::accounts::access::{self, Caller};
use crate::accounts::two_people::Person;
use crate::base::files::{self, Kind, Owner};
use crate::voting::balloting::paper::check_teller;
use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::count::new_paper_count;
use crate::voting::results::paper_count::drafts;
use crate::voting::results::rulings;

/// Authorizes a request to count paper ballots. A recount is not limited to tellers.
pub fn authorize_counting(
    ctx: &mut Context<'_>,
    caller: &Caller,
    community: &CommunityId,
    poll: &PollId,
) -> Result<CommunityAccess> {
    let is_recount = match poll::by_id(ctx.conn, poll)? {
        Some(row) => rulings::is_recount_running(ctx, &Poll::from_row(row)?)?,
        None => false,
    };
    let permission = if is_recount { Permission::Rule } else { Permission::HandlePapers };
    access::authorize_poll(ctx, caller, community, poll, permission)
}

/// Checks that paper ballots are being counted or recounted, and that the caller may count them.
pub(super) fn check_counter(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Person> {
    if rulings::is_recount_running(ctx, poll)? {
        return rulings::check_may_recount(ctx, poll, &access.caller().account);
    }

    let teller = check_teller(ctx, access, poll)?;
    if poll.phase() == Phase::Closed { Ok(teller) } else { Err(poll.wrong_phase().into()) }
}

/// Whether tellers have counted any paper ballots and sealed their sheet.
pub(crate) fn has_counted_papers(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let id = &poll.row.id;
    Ok(paper::find_last_round(ctx.conn, id)?.is_some() && count::find(ctx.conn, id)?.is_some())
}

/// Starts a recount and returns the count that it replaces.
pub(crate) fn begin(ctx: &mut Context<'_>, poll: &Poll) -> Result<Count> {
    let id = &poll.row.id;
    let first_count = paper::find_count(ctx.conn, id)?.ok_or(Refusal::NoPapers)?;
    // An abandoned recount may have used later rounds than the first count.
    let last_round = paper::find_last_round(ctx.conn, id)?.unwrap_or(first_count.round);

    let round = last_round.saturating_add(1);
    let recount =
        Count { round, begun_anew: first_count.begun_anew.clone(), ..new_paper_count(id) };
    paper::save_count(ctx.conn, &recount, true)?;
    Ok(first_count)
}

/// Gives up an unfinished recount, so that the first count applies again.
pub(crate) fn abandon(ctx: &mut Context<'_>, poll: &Poll, first_count: &Count) -> Result<()> {
    delete_unsealed_scan(ctx, poll)?;
    drafts::delete_keys(ctx, poll)?;
    paper::erase_totals_from(ctx.conn, &poll.row.id, first_count.round.saturating_add(1))?;
    Ok(paper::save_count(ctx.conn, first_count, true)?)
}

/// Deletes the scan of the sheet that is being worked on.
pub(super) fn delete_unsealed_scan(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let owner = Owner(Kind::PaperSheet, &poll.row.id);
    for file in files::list(ctx, owner)? {
        let is_sealed = poll.phase() > Phase::Closed && file.place == 0;
        if !is_sealed {
            files::delete(ctx, owner, &file.id)?;
        }
    }
    Ok(())
}
