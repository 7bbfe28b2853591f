//! The event feed, which tells other systems what has happened in a community.
//!
//! A property firm may read the feed, so an event holds only its type, its time and ids. Flows
//! [`emit`] events, and [`store_emitted`] writes them at the end of the transaction.

pub use yepiao_store::accounts::feed::{Event, EventType};

use yepiao_store::accounts::feed;

use crate::accounts::prelude::*;
use crate::base::touched::EmittedEvent;

/// Adds an event to the community's feed if the transaction commits. `object` is the id of a roll
/// version, an owner registration or a nomination.
pub(crate) fn emit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    kind: EventType,
    poll: Option<&PollId>,
    object: Option<&str>,
) {
    let event = EmittedEvent { kind, poll: poll.cloned(), object: object.map(str::to_owned) };

    ctx.touched.events.entry(community.clone()).or_default().push(event);
}

/// Stores the transaction's events. This must be its last step: each feed stays locked until the
/// commit, so that no reader passes an event that commits late, and whoever holds a feed must not
/// wait for another kind of lock. Feeds are locked in the order of their communities' ids.
pub fn store_emitted(ctx: &mut Context<'_>) -> Result<()> {
    for (community, events) in std::mem::take(&mut ctx.touched.events) {
        for EmittedEvent { kind, poll, object } in events {
            let event = Event {
                id: ctx.new_id(),
                community_id: community.clone(),
                position: feed::reserve_position(ctx.conn, &community)?,
                kind,
                at: ctx.now,
                poll_id: poll,
                object_id: object,
            };
            feed::add(ctx.conn, &event)?;
        }
    }
    Ok(())
}

/// Returns up to `limit` events after the one that the client saw last, or from the start.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    last_seen: Option<&EventId>,
    limit: i64,
) -> Result<Vec<Event>> {
    let community = access.community();
    let after = last_seen.map(|id| find_resume_position(ctx, community, id)).transpose()?;

    Ok(feed::page(ctx.conn, community, after.unwrap_or(0), limit)?)
}

/// Clients name an event by its id, because a restore reuses positions and a clock can be wrong.
/// If a restore has lost that event, they continue with the event that reports the restore.
fn find_resume_position(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    last_seen: &EventId,
) -> Result<i64> {
    if let Some(position) = feed::find_position(ctx.conn, community, last_seen)? {
        return Ok(position);
    }

    let restore = feed::find_last_restore(ctx.conn, community)?;
    Ok(restore.map_or(0, |position| position.saturating_sub(1)))
}
