//! Polls the SMS provider for delivery reports.
//!
//! Providers look up reports by phone number, so the number is stored encrypted until the report
//! arrives, for at most a day. The provider's message id is stored for the whole day, to
//! distinguish known messages from one whose response was lost.

use yepiao_store::owners::message::Message;
use yepiao_store::owners::sms_report::{self, Report};
use yepiao_store::{Connection, StoreError};

use crate::base::prelude::*;
use crate::owners::sending;

/// Column in which the phone number is encrypted.
const REPORT_PHONE_COLUMN: &str = "sms_reports.phone";
/// The delay before the first query. Each later delay equals the message's age.
const FIRST_PAUSE: TimeDelta = TimeDelta::minutes(1);
/// How long to keep polling for a report.
const RETENTION: TimeDelta = TimeDelta::days(1);

/// A message whose delivery report is due to be fetched.
pub struct ReportQuery {
    pub id: MessageId,
    pub phone: Zeroizing<String>,
    /// The provider's own id of the message. It can be empty.
    pub reference: String,
    pub sent_at: Timestamp,
}

/// Schedules fetching the delivery report for an accepted message.
pub(crate) fn schedule(
    ctx: &mut Context<'_>,
    message: &Message,
    phone: &str,
    reference: &str,
    sent_at: Timestamp,
) -> Result<()> {
    let location = StorageLocation(REPORT_PHONE_COLUMN, &message.id);
    let phone = ctx.vault.seal(ctx.rng, location, phone.as_bytes())?;
    let report = Report {
        id: message.id.clone(),
        community_id: message.community_id.clone(),
        phone: Some(phone),
        reference: reference.to_owned(),
        sent_at,
        due_at: ctx.now + FIRST_PAUSE,
    };
    Ok(sms_report::add(ctx.conn, &report)?)
}

/// Whether a query or a deletion is due. This check only reads, so that an idle service causes
/// no writes.
pub fn has_due(conn: &mut Connection, now: Timestamp) -> Result<bool, StoreError> {
    Ok(sms_report::first_due(conn, now)?.is_some())
}

/// Deletes entries older than a day, and claims the next query that is due.
pub fn claim_next(ctx: &mut Context<'_>) -> Result<Option<ReportQuery>> {
    sms_report::delete_old(ctx.conn, ctx.now, ctx.now - RETENTION)?;
    let Some(row) = sms_report::first_due(ctx.conn, ctx.now)? else { return Ok(None) };

    let pause = (ctx.now - row.sent_at).max(FIRST_PAUSE);
    let due_at = (ctx.now + pause).min(row.sent_at + RETENTION);
    let is_claimed = sms_report::postpone(ctx.conn, &row, due_at)?;
    let Some(sealed) = row.phone.as_deref().filter(|_| is_claimed) else { return Ok(None) };

    match ctx.vault.open_text(StorageLocation(REPORT_PHONE_COLUMN, &row.id), sealed) {
        Ok(phone) => Ok(Some(ReportQuery {
            id: row.id,
            phone,
            reference: row.reference,
            sent_at: row.sent_at,
        })),
        // An error would undo the postponement, and this row would block all others.
        Err(error) => {
            tracing::error!(%error, "the phone number of a sent message cannot be read");
            Ok(None)
        }
    }
}

/// Records the provider's report and deletes the phone number. `code` is the carrier's reason for a
/// failure.
pub fn record(
    ctx: &mut Context<'_>,
    query: &ReportQuery,
    is_delivered: bool,
    code: &str,
) -> Result<()> {
    sms_report::forget_phone(ctx.conn, &query.id, query.sent_at + RETENTION)?;
    sending::record_delivery_report(ctx, &query.id, is_delivered, code)
}

/// Returns the first of the provider's ids that belongs to no message known to be accepted.
pub fn find_unknown_reference(
    ctx: &mut Context<'_>,
    references: &[&str],
) -> Result<Option<String>> {
    let known = sms_report::known_references(ctx.conn, references)?;
    Ok(references
        .iter()
        .map(|reference| (*reference).to_owned())
        .find(|reference| !known.contains(reference)))
}
