//! Webhooks, and how far each one has got in its community's feed.

use crate::accounts::feed::feeds;
use crate::base::prelude::*;
use crate::{TimeDelta, plus_one};

table! {
    #[derive(Clone)]
    pub struct Webhook in webhooks (id) {
        pub id: WebhookId,
        pub community_id: CommunityId,
        /// The URL and the signing secret, as encrypted JSON.
        pub sealed: String,
        /// The URL's scheme, host and port.
        pub origin: String,
        pub created_at: Timestamp,
        pub delivered_position: i64,
        /// The earliest time of the next attempt. `None` after the receiver has answered 410.
        pub due_at: Option<Timestamp>,
        /// The number of attempts that have begun, which identifies the holder of the lease.
        pub attempts: i64,
        pub leased_until: Option<Timestamp>,
        /// The number of failed attempts since the last delivery.
        pub failures: i64,
        pub failing_since: Option<Timestamp>,
        /// Why the last attempt failed, such as `HTTP 503`.
        pub failure: Option<String>,
    }
}

/// The longest waits that can be stored. A time that is further away was written by a clock that
/// was ahead, and counts as past.
#[derive(Clone, Copy)]
pub struct LongestWaits {
    pub pause: TimeDelta,
    pub lease: TimeDelta,
}

diesel::allow_tables_to_appear_in_same_query!(webhooks, feeds);

/// The condition that a webhook is neither paused nor leased.
macro_rules! is_free {
    ($now:expr, $longest:expr) => {{
        let latest = crate::base::clock::latest_credible($now);
        let is_due = webhooks::due_at.le($now).or(webhooks::due_at.gt(latest + $longest.pause));
        let is_unleased = webhooks::leased_until
            .is_null()
            .or(webhooks::leased_until.le($now))
            .or(webhooks::leased_until.gt(latest + $longest.lease));
        is_due.and(is_unleased)
    }};
}

pub fn add(conn: &mut Connection, webhook: &Webhook) -> Result<()> {
    diesel::insert_into(webhooks::table).values(webhook).run(conn)
}

pub fn by_id(conn: &mut Connection, id: &WebhookId) -> Result<Option<Webhook>> {
    webhooks::table.find(id).first_optional(conn)
}

/// Returns up to `limit` of a community's webhooks with an id greater than `after`.
pub fn page(
    conn: &mut Connection,
    community: &CommunityId,
    after: &str,
    limit: i64,
) -> Result<Vec<Webhook>> {
    let rows = webhooks::table
        .filter(webhooks::community_id.eq(community))
        .filter(webhooks::id.gt(after))
        .order(webhooks::id);
    rows.limit(limit).load(conn)
}

pub fn delete(conn: &mut Connection, id: &WebhookId) -> Result<()> {
    diesel::delete(webhooks::table.find(id)).run(conn)
}

pub fn set_due_time(conn: &mut Connection, id: &WebhookId, due_at: Timestamp) -> Result<()> {
    diesel::update(webhooks::table.find(id)).set(webhooks::due_at.eq(due_at)).run(conn)
}

/// Lists the webhooks that have an event to deliver now, those that have waited longest first.
pub fn list_due(
    conn: &mut Connection,
    now: Timestamp,
    longest: LongestWaits,
    limit: i64,
) -> Result<Vec<WebhookId>> {
    let rows = webhooks::table
        .inner_join(feeds::table.on(feeds::community_id.eq(webhooks::community_id)))
        .filter(webhooks::delivered_position.lt(feeds::last_position))
        .filter(is_free!(now, longest))
        .order((webhooks::due_at, webhooks::id));
    rows.limit(limit).select(webhooks::id).load(conn)
}

/// Takes the lease and counts an attempt. Returns false if the webhook is not free, or if another
/// attempt has begun since it was read.
pub fn lease(
    conn: &mut Connection,
    webhook: &Webhook,
    now: Timestamp,
    longest: LongestWaits,
) -> Result<bool> {
    let row = webhooks::table
        .find(&webhook.id)
        .filter(webhooks::attempts.eq(webhook.attempts))
        .filter(webhooks::delivered_position.eq(webhook.delivered_position))
        .filter(is_free!(now, longest));
    let change = (
        webhooks::attempts.eq(plus_one(webhooks::attempts)),
        webhooks::leased_until.eq(now + longest.lease),
    );
    Ok(diesel::update(row).set(change).execute(conn)? == 1)
}

/// Stores the outcome of an attempt and ends its lease, unless a later attempt has begun.
pub fn release(conn: &mut Connection, webhook: &Webhook) -> Result<()> {
    let row = webhooks::table.find(&webhook.id).filter(webhooks::attempts.eq(webhook.attempts));
    let change = (
        webhooks::delivered_position.eq(webhook.delivered_position),
        webhooks::due_at.eq(webhook.due_at),
        webhooks::leased_until.eq(None::<Timestamp>),
        webhooks::failures.eq(webhook.failures),
        webhooks::failing_since.eq(webhook.failing_since),
        webhooks::failure.eq(&webhook.failure),
    );
    diesel::update(row).set(change).run(conn)
}

pub fn count(conn: &mut Connection) -> Result<i64> {
    webhooks::table.count().get_result(conn)
}

/// Lists the webhooks whose last attempt failed, those that have failed longest first.
pub fn list_failing(conn: &mut Connection) -> Result<Vec<Webhook>> {
    let rows = webhooks::table
        .filter(webhooks::failing_since.is_not_null())
        .order((webhooks::failing_since, webhooks::id));
    rows.load(conn)
}
