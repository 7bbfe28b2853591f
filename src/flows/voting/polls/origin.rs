//! Who convenes a poll (召集人), and what it finds in the polls that it began from.

use crate::assembly::convener::Convener;
use crate::flows::Result;
use crate::flows::voting::polls::{Context, Poll};
use crate::store::voting::poll_origin::{self, Origin};

/// Names the convener of a stored poll. `None` keeps the one that it has.
pub(super) fn set_convener(ctx: &mut Context<'_>, poll: &mut Poll, convener: Option<Convener>) -> Result<()> {
    let Some(convener) = convener else { return Ok(()) };
    poll.origin.convener = convener;
    Ok(poll_origin::set(ctx.conn, &poll.row.id, &poll.origin)?)
}

/// Records that the new poll `target` began from `source`.
pub(crate) fn record_origin(ctx: &mut Context<'_>, source: &Poll, target: &str, convener: Convener) -> Result<()> {
    Ok(poll_origin::set(ctx.conn, target, &Origin { convener, previous_poll_id: Some(source.row.id.clone()) })?)
}

/// Returns the first thing that `find` finds in a poll, in the poll that it began from, and so on. A draft has neither notices
/// nor trustees yet, so a vote that begins from a draft looks further back.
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
