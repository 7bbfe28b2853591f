//! The event feed of each community.

use yepiao_crypto::hash::Digest;

use crate::accounts::community::communities;
use crate::base::prelude::*;
use crate::plus_one;

column_enum! {
    /// What happened. Later releases may add types.
    pub enum EventType {
        RollChanged = "roll.changed",
        RegistrationSubmitted = "registration.submitted",
        RegistrationDecided = "registration.decided",
        NominationSubmitted = "nomination.submitted",
        NominationAccepted = "nomination.accepted",
        CandidatesPublished = "candidates.published",
        PollChanged = "poll.changed",
        PollAnnounced = "poll.announced",
        PollOpened = "poll.opened",
        PollQuorumReached = "poll.quorum_reached",
        PollClosed = "poll.closed",
        PollCancelled = "poll.cancelled",
        ResultPublished = "result.published",
        ResultCorrected = "result.corrected",
        ResultFinal = "result.final",
        FeedRestored = "feed.restored",
    }
}

table! {
    #[derive(Clone, Debug)]
    pub struct Event in feed_events (id) {
        pub id: EventId,
        pub community_id: CommunityId,
        /// Counts from 1 in each community. Unlike ids, positions are used again after a restore.
        pub position: i64,
        pub kind: EventType,
        pub at: Timestamp,
        pub poll_id: Option<PollId>,
        /// The roll version, owner registration or nomination, depending on the kind.
        pub object_id: Option<String>,
    }
}

diesel::table! {
    feeds (community_id) {
        community_id -> Text,
        last_position -> BigInt,
    }
}

/// Returns the next position, and locks the feed until the transaction ends. If two transactions
/// begin the same feed, one of them gets `StoreError::Duplicate`.
pub fn reserve_position(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let reserved = diesel::update(feeds::table.find(community))
        .set(feeds::last_position.eq(plus_one(feeds::last_position)))
        .returning(feeds::last_position)
        .get_optional(conn)?;
    if let Some(position) = reserved {
        return Ok(position);
    }

    let row = (feeds::community_id.eq(community), feeds::last_position.eq(1));
    diesel::insert_into(feeds::table).values(row).run(conn)?;
    Ok(1)
}

pub fn add(conn: &mut Connection, event: &Event) -> Result<()> {
    diesel::insert_into(feed_events::table).values(event).run(conn)
}

/// Tells the clients of every community about a restore.
pub(crate) fn add_restores(conn: &mut Connection, restoration: &str, now: Timestamp) -> Result<()> {
    let ids: Vec<CommunityId> =
        communities::table.select(communities::id).order(communities::id).load(conn)?;

    for community_id in ids {
        // This layer has no random numbers, but the restoration's id is unique.
        let digest = Digest::of(format!("{restoration}|{community_id}").as_bytes());
        let event = Event {
            id: EventId::new(digest.to_string()),
            position: reserve_position(conn, &community_id)?,
            community_id,
            kind: EventType::FeedRestored,
            at: now,
            poll_id: None,
            object_id: None,
        };
        add(conn, &event)?;
    }
    Ok(())
}

/// Returns 0 if the feed is empty.
pub fn last_position(conn: &mut Connection, community: &CommunityId) -> Result<i64> {
    let row = feeds::table.find(community).select(feeds::last_position);
    Ok(row.first_optional::<i64>(conn)?.unwrap_or(0))
}

pub fn find_position(
    conn: &mut Connection,
    community: &CommunityId,
    id: &EventId,
) -> Result<Option<i64>> {
    let row = feed_events::table.find(id).filter(feed_events::community_id.eq(community));
    row.select(feed_events::position).first_optional(conn)
}

/// Returns the position of the latest `feed.restored` event.
pub fn find_last_restore(conn: &mut Connection, community: &CommunityId) -> Result<Option<i64>> {
    let rows = feed_events::table
        .filter(feed_events::community_id.eq(community))
        .filter(feed_events::kind.eq(EventType::FeedRestored))
        .order(feed_events::position.desc());
    rows.select(feed_events::position).first_optional(conn)
}

/// Returns up to `limit` events after the position `after`, oldest first.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: i64,
    limit: i64,
) -> Result<Vec<Event>> {
    let rows = feed_events::table
        .filter(feed_events::community_id.eq(community))
        .filter(feed_events::position.gt(after))
        .order(feed_events::position);
    rows.limit(limit).load(conn)
}
