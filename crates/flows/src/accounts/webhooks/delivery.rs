//! Decides which event a webhook posts next, and when.
//!
//! An attempt takes a lease in one transaction, posts without a transaction, and saves its outcome
//! in another. A webhook moves on only after a success, so delivery is in order and at least once.
//! If a process dies during an attempt, another one repeats it when the lease has expired.

use rand_core::Rng as _;
use yepiao_store::accounts::feed::{self, Event};
use yepiao_store::accounts::webhook::{self, LongestWaits, Webhook};
use yepiao_store::voting::restoration;

use crate::accounts::webhooks::{Endpoint, SEALED_COLUMN};
use crate::base::prelude::*;

const FIRST_PAUSE: TimeDelta = TimeDelta::seconds(5);
/// The lease must be much longer than the timeout of a request.
const LONGEST: LongestWaits =
    LongestWaits { pause: TimeDelta::hours(1), lease: TimeDelta::minutes(1) };

/// The right to post one event.
pub struct Attempt {
    /// The webhook as it was when the lease was taken.
    pub webhook: Webhook,
    pub endpoint: Endpoint,
    pub event: Event,
}

/// How an attempt ended.
#[derive(Debug, PartialEq, Eq)]
pub enum Outcome {
    Delivered,
    /// The receiver wants no more events.
    Gone,
    Failed {
        /// A few words that contain neither the URL nor anything from the response's body.
        cause: String,
        retry_after: TimeDelta,
    },
}

/// Lists up to `limit` webhooks that have an event to deliver now. A restored copy has none until
/// it is resumed, because it may be a rehearsal.
pub fn list_due(ctx: &mut Context<'_>, limit: i64) -> Result<Vec<WebhookId>> {
    let due = webhook::list_due(ctx.conn, ctx.now, LONGEST, limit)?;

    Ok(if due.is_empty() || restoration::is_dormant(ctx.conn)? { Vec::new() } else { due })
}

/// Takes the lease for the next event. Returns `None` if there is nothing to post now.
pub fn begin_attempt(ctx: &mut Context<'_>, id: &WebhookId) -> Result<Option<Attempt>> {
    let Some(mut webhook) = webhook::by_id(ctx.conn, id)? else { return Ok(None) };
    let mut next = feed::page(ctx.conn, &webhook.community_id, webhook.delivered_position, 1)?;
    let Some(event) = next.pop() else { return Ok(None) };

    if !webhook::lease(ctx.conn, &webhook, ctx.now, LONGEST)? {
        return Ok(None);
    }
    webhook.attempts = webhook.attempts.saturating_add(1);

    match ctx.vault.open_json(StorageLocation(SEALED_COLUMN, id), &webhook.sealed) {
        Ok(endpoint) => Ok(Some(Attempt { webhook, endpoint, event })),
        // This counts as a failed attempt, so that it backs off and shows in the health checks.
        Err(error) => {
            tracing::error!(webhook = %id, %error, "a webhook cannot be decrypted");
            let cause = "its secret cannot be decrypted".to_owned();
            let outcome = Outcome::Failed { cause, retry_after: TimeDelta::ZERO };
            release(ctx, webhook, &event, &outcome)?;
            Ok(None)
        }
    }
}

/// Saves the outcome, unless the lease has expired and another attempt has begun.
pub fn finish_attempt(ctx: &mut Context<'_>, attempt: &Attempt, outcome: &Outcome) -> Result<()> {
    release(ctx, attempt.webhook.clone(), &attempt.event, outcome)
}

fn release(
    ctx: &mut Context<'_>,
    mut row: Webhook,
    event: &Event,
    outcome: &Outcome,
) -> Result<()> {
    let (due_at, failure) = match outcome {
        Outcome::Delivered => (Some(ctx.now), None),
        Outcome::Gone => (None, Some("HTTP 410".to_owned())),
        Outcome::Failed { cause, retry_after } => {
            let pause = choose_pause(row.failures, *retry_after, ctx.rng.next_u32());
            (Some(ctx.now + pause), Some(cause.clone()))
        }
    };

    if failure.is_some() {
        row.failures = row.failures.saturating_add(1);
        row.failing_since = Some(row.failing_since.map_or(ctx.now, |since| since.min(ctx.now)));
    } else {
        row.delivered_position = event.position;
        row.failures = 0;
        row.failing_since = None;
    }

    Ok(webhook::release(ctx.conn, &Webhook { due_at, failure, ..row })?)
}

/// Doubles the pause with each failure. Up to a fifth is taken off at random, so that the webhooks
/// of one receiver do not all return at once.
fn choose_pause(earlier_failures: i64, retry_after: TimeDelta, random: u32) -> TimeDelta {
    let doublings = u32::try_from(earlier_failures).unwrap_or(u32::MAX);
    let backoff = FIRST_PAUSE.times(2_i64.saturating_pow(doublings)).min(LONGEST.pause);

    let percent = i64::from(random.rem_euclid(21)).saturating_add(80);
    let jittered = TimeDelta::millis(backoff.times(percent).as_millis().div_euclid(100));

    jittered.max(retry_after).min(LONGEST.pause)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pause_doubles_up_to_an_hour_and_respects_retry_after() {
        for (failures, retry_after, random, expected) in [
            (0, 0, 20, 5),
            (0, 0, 0, 4),
            (3, 0, 20, 40),
            (10, 0, 20, 3600),
            (i64::MAX, 0, 0, 2880),
            (0, 90, 0, 90),
            (0, -90, 20, 5),
            (0, 86_400, 0, 3600),
        ] {
            let pause = choose_pause(failures, TimeDelta::seconds(retry_after), random);
            assert_eq!(pause, TimeDelta::seconds(expected), "{failures} {retry_after} {random}");
        }
    }
}
