//! Tells which of a poll's events came first. The order comes from the audit log, because the clock
//! may have been wrong.

use yepiao_store::accounts::audit as audit_rows;
use yepiao_store::voting::poll_step::StepAction;

use crate::voting::convening::prelude::*;

/// The position of an entry in the community's audit log.
pub(crate) type Position = i64;

/// The fields that identify the subject of an audit entry.
#[derive(Deserialize)]
struct Details {
    file: Option<String>,
    memo: Option<String>,
    number: Option<i64>,
    action: Option<String>,
}

pub(crate) fn find_last(
    ctx: &mut Context<'_>,
    poll: &Poll,
    action: Action,
) -> Result<Option<Position>> {
    Ok(list_entries(ctx, poll, action)?.pop().map(|(position, _)| position))
}

/// Returns `None` for a draft.
pub(crate) fn find_freezing(
    ctx: &mut Context<'_>,
    poll: &Poll,
    notice: &NoticeId,
) -> Result<Option<Position>> {
    let action = Action::NoticeFrozen.as_str();
    let rows = audit_rows::list_actions_on(ctx.conn, &poll.row.community_id, action, notice)?;
    Ok(rows.first().map(|row| row.seq))
}

/// Maps the number of each confirmed ruling to its confirmation.
pub(crate) fn list_confirmations(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<HashMap<i64, Position>> {
    let entries = list_entries(ctx, poll, Action::RulingConfirmed)?.into_iter();
    Ok(entries.filter_map(|(position, details)| Some((details.number?, position))).collect())
}

/// Lists the ids of the files and of the exchanges with the filing office. A file that was uploaded
/// again appears once for each upload, oldest first.
pub(crate) fn list_additions(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<Vec<(String, Position)>> {
    let mut additions = Vec::new();
    for action in [Action::DocumentAdded, Action::DealingRecorded] {
        for (position, details) in list_entries(ctx, poll, action)? {
            additions.extend(details.file.or(details.memo).map(|id| (id, position)));
        }
    }
    Ok(additions)
}

/// Returns the ids of the files and exchanges that were first added after the result was filed.
pub fn list_added_after_filing(ctx: &mut Context<'_>, poll: &Poll) -> Result<HashSet<String>> {
    let Some(filing) = find_filing(ctx, poll)? else { return Ok(HashSet::new()) };
    let additions = list_additions(ctx, poll)?;

    let mut ids: HashSet<String> = additions.iter().map(|(id, _)| id.clone()).collect();
    for (id, _) in additions.iter().filter(|(_, position)| *position < filing) {
        ids.remove(id);
    }
    Ok(ids)
}

fn find_filing(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Position>> {
    if poll.phase() != Phase::Filed {
        return Ok(None);
    }

    let mut steps = list_entries(ctx, poll, Action::PollMoved)?.into_iter();
    let filing = steps.find(|(_, step)| step.action.as_deref() == Some(StepAction::File.as_str()));
    Ok(filing.map(|(position, _)| position))
}

/// Lists the poll's audit entries for one action, oldest first.
fn list_entries(
    ctx: &mut Context<'_>,
    poll: &Poll,
    action: Action,
) -> Result<Vec<(Position, Details)>> {
    let community = &poll.row.community_id;
    let mut rows = audit_rows::list_actions_on(ctx.conn, community, action.as_str(), &poll.row.id)?;
    rows.sort_by_key(|row| row.seq);

    rows.iter()
        .map(|row| Ok((row.seq, column::from_json("audit_entries.details", &row.details)?)))
        .collect()
}
