//! Who convenes a poll (召集人), and what it finds in the polls that it began from.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::course::Phase;
use yepiao_assembly::relay::Enterer;
use yepiao_store::voting::poll_origin::{self, Origin};

use crate::accounts::relay;
use crate::voting::polls::{Context, Poll};
use crate::{CommunityAccess, Result};

impl Poll {
    /// The mark 代录 of its convener. Version 0.3.0 stored none.
    pub fn relayed_by(&self) -> Option<Enterer> {
        self.origin.relayed_by.or_else(|| Enterer::assume(self.origin.convener))
    }
}

/// Names the convener of a stored poll. `None` keeps the one that it has.
pub(super) fn set_convener(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut Poll,
    convener: Option<Convener>,
) -> Result<()> {
    let Some(convener) = convener else { return Ok(()) };
    // Saving the texts again must not take the mark off a poll that owners have seen.
    if convener != poll.origin.convener || poll.phase() == Phase::Draft {
        poll.origin.relayed_by = None;
    }
    poll.origin.convener = convener;
    record_mark(ctx, access, poll)
}

/// Marks the poll if the caller does not speak for its convener. An earlier mark stays.
pub(super) fn record_mark(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut Poll,
) -> Result<()> {
    let mark = relay::find_in_poll(
        ctx,
        access.community(),
        &access.caller().account,
        poll.origin.convener.into(),
    )?;
    poll.origin.relayed_by = poll.origin.relayed_by.or(mark);
    Ok(poll_origin::set(ctx.conn, &poll.row.id, &poll.origin)?)
}

/// Records that the new poll `target` began from `source`.
pub(crate) fn record_origin(
    ctx: &mut Context<'_>,
    source: &Poll,
    target: &str,
    convener: Convener,
) -> Result<()> {
    let previous_poll_id = Some(source.row.id.clone());
    let origin = Origin {
        convener,
        previous_poll_id,
        relayed_by: None,
        ..poll_origin::get(ctx.conn, target)?
    };
    Ok(poll_origin::set(ctx.conn, target, &origin)?)
}

/// Returns the first thing that `find` finds in a poll, in the poll that it began from, and so on.
/// A draft has neither notices nor trustees yet, so a vote that begins from a draft looks further
/// back.
pub(crate) fn find_in_lineage<T>(
    ctx: &mut Context<'_>,
    poll: &Poll,
    mut find: impl FnMut(&mut Context<'_>, &str) -> Result<Option<T>>,
) -> Result<Option<T>> {
    // The walk ends, because a poll can only begin from an older one.
    let mut next = Some(poll.row.id.clone());
    while let Some(id) = next {
        if let Some(found) = find(ctx, &id)? {
            return Ok(Some(found));
        }
        next = poll_origin::get(ctx.conn, &id)?.previous_poll_id;
    }
    Ok(None)
}
