//! Tracks a poll's convener (召集人) and the earlier polls that it follows or was copied from.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::relay::Enterer;
use yepiao_store::voting::poll_origin::{self, Purpose};

use crate::accounts::prelude::*;
use crate::accounts::{committee, relay};
use crate::voting::convening::polls::{Context, LockedPoll, Poll};

impl Poll {
    /// Returns who entered the poll on the convener's behalf (代录). Version 0.3.0 did not store
    /// this, so it is inferred for older polls.
    pub fn relayed_by(&self) -> Option<Enterer> {
        self.origin.relayed_by.or_else(|| Enterer::assume(self.origin.convener))
    }

    /// For a re-vote: the id of the poll that ended in a tie.
    pub fn revote_of(&self) -> Option<&PollId> {
        self.origin.follows(Purpose::Revote)
    }

    /// For a run-off: the id of the first round.
    pub fn run_off_of(&self) -> Option<&PollId> {
        self.origin.follows(Purpose::RunOff)
    }

    /// For a re-vote or a run-off: the id of the first round.
    pub(crate) fn first_round(&self) -> Option<&PollId> {
        self.revote_of().or(self.run_off_of())
    }
}

/// Loads the origins of all the polls in a single query.
pub(crate) fn load_origins(ctx: &mut Context<'_>, polls: &mut [Poll]) -> Result<()> {
    let ids: Vec<&PollId> = polls.iter().map(|poll| &poll.row.id).collect();
    let mut origins: HashMap<_, _> = poll_origin::list(ctx.conn, &ids)?.into_iter().collect();
    for poll in polls {
        poll.origin = origins.remove(&poll.row.id).unwrap_or_default();
    }
    Ok(())
}

/// Records that a poll follows the result of an `earlier` one.
pub(crate) fn link(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    earlier: &PollId,
    purpose: Purpose,
) -> Result<()> {
    poll.origin.follow(earlier, purpose);
    Ok(poll_origin::set(ctx.conn, &poll.row.id, &poll.origin)?)
}

/// Returns the owners' committee during its term, and the residents' committee after it. `None` if
/// the community has had no committee.
pub(crate) fn find_term_convener(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Option<Convener>> {
    match committee::require_current(ctx, community) {
        Ok(_) => Ok(Some(Convener::OwnersCommittee)),
        Err(Error::Refused(Refusal::TermEnded)) => Ok(Some(Convener::ResidentsCommittee)),
        Err(Error::Refused(Refusal::NoTerm)) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Sets the convener of a stored poll. `None` leaves it unchanged.
pub(super) fn set_convener(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    convener: Option<Convener>,
) -> Result<()> {
    let Some(convener) = convener else { return Ok(()) };
    // Editing a poll that owners have already seen must not remove its "entered on behalf of"
    // label.
    if convener != poll.origin.convener || poll.phase() == Phase::Draft {
        poll.origin.relayed_by = None;
    }
    poll.origin.convener = convener;
    record_mark(ctx, access, poll)
}

/// Labels the poll as entered on the convener's behalf if the caller does not represent the
/// convener. An existing label is kept.
pub(super) fn record_mark(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
) -> Result<()> {
    let convener = poll.origin.convener.into();
    let mark = relay::find_in_poll(ctx, access.community(), &access.caller().account, convener)?;
    poll.origin.relayed_by = poll.origin.relayed_by.or(mark);
    Ok(poll_origin::set(ctx.conn, &poll.row.id, &poll.origin)?)
}

/// Records that the new poll `target` was copied from `source`.
pub(crate) fn record_origin(
    ctx: &mut Context<'_>,
    source: &Poll,
    target: &PollId,
    convener: Convener,
) -> Result<()> {
    let mut origin = poll_origin::get(ctx.conn, target)?;
    origin.convener = convener;
    origin.previous_poll_id = Some(source.row.id.clone());
    origin.relayed_by = None;
    Ok(poll_origin::set(ctx.conn, target, &origin)?)
}

/// Calls `find` on a poll and then on each of its predecessors, and returns the first match. The
/// direct predecessor is not always enough, because it may be a draft with no notices or trustees.
pub(crate) fn find_in_lineage<T>(
    ctx: &mut Context<'_>,
    poll: &Poll,
    mut find: impl FnMut(&mut Context<'_>, &PollId) -> Result<Option<T>>,
) -> Result<Option<T>> {
    // The loop terminates because a poll's predecessor is always older.
    let mut next = Some(poll.row.id.clone());
    while let Some(id) = next {
        if let Some(found) = find(ctx, &id)? {
            return Ok(Some(found));
        }
        next = poll_origin::get(ctx.conn, &id)?.previous_poll_id;
    }
    Ok(None)
}
