//! Takes messages from the queue ([`super::messages`]) for the API layer to send, and records the
//! results.
//!
//! Delivery is at least once. An attempt claims a message with `UPDATE … RETURNING`, so that only
//! one instance gets it. An attempt that reports no result within [`LEASE`] counts as failed. So
//! a service that was killed between sending and recording sends the message again. The id stays
//! the same, so the gateway can detect the duplicate.

use yepiao_assembly::message::delivery::{Delivery, Event};
use yepiao_assembly::message::text::Values;
use yepiao_store::accounts::community;
use yepiao_store::owners::message::{self, Message, MessageStatus};
use yepiao_store::owners::sms_result::{self, Leg, LegOutcome, SmsResult};
use yepiao_store::voting::restoration;
use yepiao_store::{Connection, StoreError};

use crate::accounts::prelude::*;
use crate::base::token;
use crate::owners::messages::{
    PARAMETERS_COLUMN, PHONE_COLUMN, Topic, log_failure, to_stored_state,
};
use crate::owners::send_times;
use crate::owners::sms_holds::{self, HoldCause};
use crate::owners::{message_spacing, sms_budget, sms_health, sms_reports};

/// Maximum duration of a send attempt. It is longer than every gateway's timeout.
pub(crate) const LEASE: TimeDelta = TimeDelta::minutes(1);
/// How long the record of a sent code is kept. A week lets staff investigate codes that did not
/// arrive.
const CODE_RETENTION: TimeDelta = TimeDelta::days(7);
/// Maximum number of messages that one transaction postpones or recovers.
const BATCH_SIZE: i64 = 50;

/// A message that is reserved for one send attempt.
pub struct OutgoingMessage {
    /// The message's id. It stays the same in every attempt.
    pub id: MessageId,
    attempt: String,
    /// Whether it is a one-time code, which is sent before all other messages.
    pub urgent: bool,
    /// What the message is about. This selects the template.
    pub kind: Topic,
    pub phone: Zeroizing<String>,
    /// The values to insert into the message's template.
    pub values: Values,
    /// The start of the last attempt that got no response and so may have been accepted.
    pub unsure_since: Option<Timestamp>,
}

/// The outcome of a send attempt, which determines the message's next state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SendOutcome {
    /// The gateway accepted the message.
    Accepted,
    /// The gateway rejected the message permanently.
    Refused,
    /// Like `Refused`, but the phone number caused the rejection.
    NumberRefused,
    /// The gateway is still processing an earlier attempt.
    InProgress,
    /// The attempt failed. A retry may succeed, but must wait at least `pause`.
    Unreachable { pause: TimeDelta },
    /// Like `Unreachable`, but the message may have been accepted.
    Unknown { pause: TimeDelta },
    /// A built-in provider accepted the message. `reference` is the provider's message id, or
    /// `None` if it does not offer delivery reports.
    Submitted { template: &'static str, reference: Option<String>, sent_at: Timestamp },
    /// The message has to wait for `pause`. This does not count as an attempt.
    Postponed { pause: TimeDelta },
    /// The message has to wait for the operator. This does not count as an attempt.
    Held(HoldCause),
}

/// The result of a send attempt.
pub struct SendResult {
    pub outcome: SendOutcome,
    /// The provider's error code or a description of the network error. Empty on success.
    pub code: String,
}

impl From<SendOutcome> for SendResult {
    fn from(outcome: SendOutcome) -> Self {
        Self { outcome, code: String::new() }
    }
}

/// How many more messages can be sent now.
#[derive(Debug, Clone, Copy, Default)]
pub struct SendCapacity {
    pub total: usize,
    /// How many of the total may be notices rather than codes.
    pub notices: usize,
}

impl SendCapacity {
    fn limit(self, is_urgent: bool) -> usize {
        if is_urgent { self.total } else { self.total.min(self.notices) }
    }
}

/// Whether any due message fits the available capacity. This only reads, so that an idle queue
/// causes no writes.
pub fn has_due(
    conn: &mut Connection,
    now: Timestamp,
    room: SendCapacity,
) -> Result<bool, StoreError> {
    let topics = sms_holds::sendable_topics(conn, now)?;
    for is_urgent in [true, false] {
        if room.limit(is_urgent) > 0 && !list_due(conn, &topics, is_urgent, now, 1)?.is_empty() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// A restored copy holds its notices until it is resumed, because it may be a rehearsal. Codes go
/// out, since somebody is waiting for each.
fn list_due(
    conn: &mut Connection,
    topics: &[Topic],
    is_urgent: bool,
    now: Timestamp,
    limit: i64,
) -> Result<Vec<MessageId>, StoreError> {
    let due = message::due_ids(conn, topics, is_urgent, now, limit)?;
    let is_held = !is_urgent && !due.is_empty() && restoration::is_dormant(conn)?;

    Ok(if is_held { Vec::new() } else { due })
}

/// Claims due messages, codes first. With `observes_quiet_hours`, notices due at night are
/// postponed until morning, because a provider's hold can end at any hour.
pub fn claim_due(
    ctx: &mut Context<'_>,
    room: SendCapacity,
    observes_quiet_hours: bool,
) -> Result<Vec<OutgoingMessage>> {
    let topics = sms_holds::sendable_topics(ctx.conn, ctx.now)?;
    let mut claimed = Vec::new();
    for is_urgent in [true, false] {
        let wanted = SendCapacity { total: room.total.saturating_sub(claimed.len()), ..room }
            .limit(is_urgent);
        if wanted == 0 {
            continue;
        }

        let goal = claimed.len().saturating_add(wanted);
        // Fetch extra ids, because some may be postponed or claimed by another instance.
        let limit = i64::try_from(wanted)?.saturating_add(BATCH_SIZE);
        for id in list_due(ctx.conn, &topics, is_urgent, ctx.now, limit)? {
            claimed.extend(claim(ctx, &id, observes_quiet_hours)?);
            if claimed.len() == goal {
                break;
            }
        }
    }
    Ok(claimed)
}

/// Returns the message unless it has to wait. One that cannot be decrypted because its key is
/// missing is retried later.
fn claim(
    ctx: &mut Context<'_>,
    id: &MessageId,
    observes_quiet_hours: bool,
) -> Result<Option<OutgoingMessage>> {
    let attempt = token::generate(ctx.rng);
    let Some(row) = message::claim(ctx.conn, id, ctx.now, &attempt)? else { return Ok(None) };

    let pause = sms_budget::find_pause(ctx, &row)?;
    if pause.is_some() || (observes_quiet_hours && !row.urgent) {
        let next = postpone(ctx, &row, pause.unwrap_or(TimeDelta::ZERO))?;
        if pause.is_some() || !next.is_due(ctx.now.as_millis()) {
            transition(ctx, &row, next)?;
            return Ok(None);
        }
    }

    let next = match decrypt_message(ctx, &row, &attempt) {
        Ok(message) => match message_spacing::reserve_send_slot(ctx, &message, row.unlisted)? {
            None => return Ok(Some(message)),
            Some(at) => {
                Delivery::Waiting { failed: u32::try_from(row.failures)?, at: at.as_millis() }
            }
        },
        Err(error) => {
            tracing::error!(%error, id = id.as_str(), "a message cannot be read");
            retry(&row, ctx.now)?
        }
    };
    transition(ctx, &row, next)?;
    Ok(None)
}

/// Returns the state in which a claimed message waits for `pause` and through quiet hours, with no
/// attempt used up.
fn postpone(ctx: &mut Context<'_>, row: &Message, pause: TimeDelta) -> Result<Delivery> {
    let community = community::by_id(ctx.conn, &row.community_id)?.ok_or(Error::NotFound)?;
    let offset = communities::utc_offset(&community.time_zone);
    let at = send_times::send_at(row.kind.purpose(), ctx.now + pause, offset);
    Ok(Delivery::Waiting {
        failed: u32::try_from(row.failures).unwrap_or(u32::MAX),
        at: at.as_millis(),
    })
}

/// Returns the state of a claimed message after a failed attempt.
fn retry(row: &Message, now: Timestamp) -> Result<Delivery> {
    let current = delivery_state(row)?;
    Ok(if row.urgent {
        current.retry_code(now.as_millis(), row.expires_at.as_millis())
    } else {
        current.after(Event::Unreachable, now.as_millis(), Some(row.expires_at.as_millis()))
    })
}

fn decrypt_message(
    ctx: &Context<'_>,
    row: &Message,
    attempt: &str,
) -> Result<OutgoingMessage, InternalError> {
    let sealed = row.phone.as_deref().zip(row.parameters.as_deref());
    let (phone, parameters) =
        sealed.ok_or_else(|| StoreError::inconsistent(&row.id, "has no phone number"))?;
    let phone = ctx.vault.open_text(StorageLocation(PHONE_COLUMN, &row.id), phone)?;
    let values = ctx.vault.open_json(StorageLocation(PARAMETERS_COLUMN, &row.id), parameters)?;

    Ok(OutgoingMessage {
        id: row.id.clone(),
        attempt: attempt.to_owned(),
        urgent: row.urgent,
        kind: row.kind,
        phone,
        values,
        unsure_since: row.unsure_since,
    })
}

/// Records the result of a send attempt. Does nothing if the attempt has been abandoned in the
/// meantime.
pub fn record_result(
    ctx: &mut Context<'_>,
    message: &OutgoingMessage,
    result: &SendResult,
) -> Result<()> {
    let Some(row) = find_attempt(ctx, &message.id, &message.attempt)? else { return Ok(()) };
    apply_outcome(ctx, &row, &result.outcome)?;
    if let SendOutcome::Submitted { reference: Some(reference), sent_at, .. } = &result.outcome {
        sms_reports::schedule(ctx, &row, &message.phone, reference, *sent_at)?;
    }

    let (id, outcome) = match result.outcome {
        SendOutcome::Accepted | SendOutcome::Submitted { .. } => {
            (row.id.into(), LegOutcome::Passed)
        }
        SendOutcome::Refused | SendOutcome::NumberRefused => (ctx.new_uuid(), LegOutcome::Failed),
        SendOutcome::Unreachable { .. } | SendOutcome::Unknown { .. } => {
            (ctx.new_uuid(), LegOutcome::Unanswered)
        }
        SendOutcome::InProgress | SendOutcome::Postponed { .. } | SendOutcome::Held(_) => {
            return Ok(());
        }
    };

    let stored = SmsResult {
        id,
        leg: Leg::Sending,
        at: ctx.now,
        outcome,
        code: result.code.clone(),
        phone_tag: sms_health::tag_phone(ctx, &message.phone),
        concerns_number: result.outcome == SendOutcome::NumberRefused,
        is_public: sms_health::is_public(ctx, &message.id)?,
    };
    Ok(sms_result::add(ctx.conn, &stored)?)
}

/// Returns the message if this attempt is still under way.
fn find_attempt(ctx: &mut Context<'_>, id: &MessageId, attempt: &str) -> Result<Option<Message>> {
    Ok(message::by_id(ctx.conn, id)?.filter(|row| row.attempt.as_deref() == Some(attempt)))
}

fn apply_outcome(ctx: &mut Context<'_>, row: &Message, outcome: &SendOutcome) -> Result<()> {
    let current = delivery_state(row)?;
    let expires = Some(row.expires_at.as_millis());
    let next = match outcome {
        SendOutcome::Accepted => current.after(Event::Taken, ctx.now.as_millis(), expires),
        SendOutcome::Refused | SendOutcome::NumberRefused => {
            current.after(Event::Refused, ctx.now.as_millis(), expires)
        }
        SendOutcome::InProgress => current.at_work(ctx.now.as_millis(), expires),
        SendOutcome::Unreachable { pause } => {
            retry(row, ctx.now)?.not_before((ctx.now + *pause).as_millis())
        }
        SendOutcome::Unknown { pause } => {
            message::mark_unsure(ctx.conn, &row.id, row.at)?;
            retry(row, ctx.now)?.not_before((ctx.now + *pause).as_millis())
        }
        SendOutcome::Submitted { template, .. } => {
            sms_holds::lift(ctx, template)?;
            current.after(Event::Taken, ctx.now.as_millis(), expires)
        }
        SendOutcome::Postponed { pause } => postpone(ctx, row, *pause)?,
        SendOutcome::Held(cause) => {
            sms_holds::place(ctx, cause, (!row.urgent).then_some(row.kind))?;
            postpone(ctx, row, sms_holds::RETRY)?
        }
    };

    transition(ctx, row, next)
}

/// Records a delivery report from the carrier, for messages of any community. `code` is the
/// carrier's reason, or empty. Unknown ids are ignored, because reports can arrive after the
/// message was deleted.
pub fn record_delivery_report(
    ctx: &mut Context<'_>,
    id: &MessageId,
    is_delivered: bool,
    code: &str,
) -> Result<()> {
    let Some(row) = message::by_id(ctx.conn, id)? else { return Ok(()) };
    let (event, outcome) = if is_delivered {
        (Event::Arrived, LegOutcome::Passed)
    } else {
        (Event::NotArrived, LegOutcome::Failed)
    };

    let current = delivery_state(&row)?;
    let next = current.after(event, ctx.now.as_millis(), Some(row.expires_at.as_millis()));
    if next == current {
        return Ok(());
    }

    transition(ctx, &row, next)?;
    let stored = SmsResult {
        id: ctx.new_uuid(),
        leg: Leg::Delivery,
        // Use the send time. Failures are reported hours later than deliveries, so ordering by
        // report time would always make them look the most recent.
        at: row.at.min(ctx.now),
        outcome,
        code: code.to_owned(),
        phone_tag: sms_result::find_phone_tag(ctx.conn, id)?.unwrap_or_default(),
        // A petitioner may have entered a number that does not exist.
        concerns_number: row.unlisted && !is_delivered,
        is_public: sms_health::is_public(ctx, id)?,
    };
    Ok(sms_result::add(ctx.conn, &stored)?)
}

/// Whether [`clean_up_queue`] has to run. This only reads.
pub fn needs_cleanup(conn: &mut Connection, now: Timestamp) -> Result<bool, StoreError> {
    message::needs_cleanup(conn, now, now - LEASE)
}

/// Expires outdated messages, counts abandoned attempts as failed, and deletes old records of
/// one-time codes and attempts.
pub fn clean_up_queue(ctx: &mut Context<'_>) -> Result<()> {
    for (id, attempt) in message::list_abandoned_attempts(ctx.conn, ctx.now - LEASE, BATCH_SIZE)? {
        if let Some(row) = find_attempt(ctx, &id, attempt.as_deref().unwrap_or(""))? {
            apply_outcome(ctx, &row, &SendOutcome::Unknown { pause: TimeDelta::ZERO })?;
        }
    }

    let expired = message::mark_expired_as_failed(ctx.conn, ctx.now)?;
    if expired > 0 {
        tracing::warn!(expired, "messages to phones were not sent in time");
    }

    sms_health::delete_old(ctx)?;
    Ok(message::delete_old_urgent(ctx.conn, ctx.now - CODE_RETENTION)?)
}

/// Returns the number of pending messages, and how long the oldest is overdue. Time spent waiting
/// during a provider outage counts as overdue.
pub fn backlog(conn: &mut Connection, now: Timestamp) -> Result<(i64, TimeDelta), StoreError> {
    let (count, due_since) = message::backlog(conn, now)?;
    let standstill = if count > 0 { sms_health::find_outage_start(conn, now)? } else { None };
    let stuck_since = match standstill {
        Some(since) => message::oldest_waiting(conn)?.map(|queued_at| queued_at.max(since)),
        None => None,
    };

    Ok((
        count,
        due_since
            .into_iter()
            .chain(stuck_since)
            .min()
            .map_or(TimeDelta::ZERO, |since| (now - since).max(TimeDelta::ZERO)),
    ))
}

/// Moves a message to its next state. Fails with a conflict if another transaction changed it
/// first. The caller can then retry.
fn transition(ctx: &mut Context<'_>, row: &Message, next: Delivery) -> Result<()> {
    if next == delivery_state(row)? {
        return Ok(());
    }
    if !message::update_state(ctx.conn, row, &to_stored_state(next))? {
        return Err(StoreError::Conflict.into());
    }

    sms_budget::count_if_sent(ctx, row, next)?;
    log_failure(&row.id, row.kind, next);
    Ok(())
}

fn delivery_state(row: &Message) -> Result<Delivery> {
    let failed = u32::try_from(row.failures).unwrap_or(u32::MAX);
    let at = row.at.as_millis();
    Ok(match (row.state, row.because) {
        (MessageStatus::Waiting, _) => Delivery::Waiting { failed, at },
        (MessageStatus::Sending, _) => Delivery::Sending { failed, since: at },
        (MessageStatus::Accepted, _) => Delivery::Accepted { at },
        (MessageStatus::Delivered, _) => Delivery::Delivered { at },
        (MessageStatus::Failed, Some(because)) => Delivery::Failed { at, because },
        _ => return Err(inconsistent(&row.id, "has an unknown state")),
    })
}
