//! Links a poll to the petition (联名) that requested it.

use yepiao_assembly::petition::PetitionRules;
use yepiao_store::governance::petition;
use yepiao_store::voting::poll_origin;

use crate::base::prelude::*;
use crate::voting::convening::polls::{Context, LockedPoll, Poll, local_day};

/// Links a stored poll to a petition. `None` leaves the link unchanged.
pub(crate) fn link_petition(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    id: Option<NamedListId>,
) -> Result<()> {
    let Some(id) = id else { return Ok(()) };
    // The staff must not learn of a petition that is still collecting signatures.
    if !petition::list_handed_in(ctx.conn, &poll.row.community_id)?.iter().any(|row| row.id == id) {
        return Err(Refusal::Field { field: "petition", reason: FieldError::Unknown }.into());
    }

    poll.origin.petition_id = Some(id);
    Ok(poll_origin::set(ctx.conn, &poll.row.id, &poll.origin)?)
}

/// Returns the last day on which voting can start and still meet the petition's deadline.
pub(super) fn find_petition_limit(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Date>> {
    let Some(id) = &poll.origin.petition_id else { return Ok(None) };
    let Some(row) = petition::by_id(ctx.conn, &poll.row.community_id, id)? else { return Ok(None) };
    let rules: PetitionRules = column::from_json("petitions.rules", &row.rules)?;
    let handed_in = row.handed_in_at.map(|at| local_day(poll, at)).transpose()?;
    Ok(handed_in.and_then(|day| rules.due(day)).map(|due| due.value))
}
