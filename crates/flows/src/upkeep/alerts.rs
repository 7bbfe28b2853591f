//! Decides which instance alerts the operator to a failed health check, and when. Each alert is
//! sent once a day per channel.

use yepiao_assembly::message::phone::takes_sms;
use yepiao_store::accounts::account;
use yepiao_store::upkeep::alert;
pub use yepiao_store::upkeep::alert::AlertChannel;
use yepiao_store::{Connection, StoreError};

use crate::accounts::join::PHONE_COLUMN;
use crate::base::prelude::*;
use crate::base::vault::Vault;
use crate::owners::sms_health;

/// The delay before repeating an alert that was sent successfully.
pub const REPEAT: TimeDelta = TimeDelta::days(1);
/// The delay before retrying an alert that failed, or whose instance stopped while sending it.
pub const RETRY: TimeDelta = TimeDelta::minutes(15);
/// A due time beyond this limit was saved while the clock was wrong, and must not suppress the
/// alert.
const MAX_PAUSE: TimeDelta = TimeDelta::days(7);
const FAILURE_COLUMN: &str = "alerts.failure";

/// Whether an alert with this due time may be sent now.
pub fn is_due(due_at: Timestamp, now: Timestamp) -> bool {
    !(TimeDelta::millis(1)..=MAX_PAUSE).contains(&(due_at - now))
}

/// Returns true if the alert is due and the caller is the one to send it.
pub fn claim(ctx: &mut Context<'_>, channel: AlertChannel, subject: &str) -> Result<bool> {
    let retry_at = ctx.now + RETRY;
    Ok(match alert::find_due_time(ctx.conn, channel, subject)? {
        Some(due_at) => {
            is_due(due_at, ctx.now)
                && alert::postpone(ctx.conn, channel, subject, due_at, retry_at)?
        }
        None => {
            alert::add(ctx.conn, channel, subject, retry_at)?;
            true
        }
    })
}

/// Records the outcome of the claimed alerts. `failure` is the reason if they could not be sent.
pub fn record_outcome(
    ctx: &mut Context<'_>,
    channel: AlertChannel,
    subjects: &[String],
    due_at: Timestamp,
    failure: Option<&Text<String>>,
) -> Result<()> {
    let failure = failure.map(|words| column::to_json(FAILURE_COLUMN, words)).transpose()?;
    alert::clear_failures(ctx.conn, channel)?;
    for subject in subjects {
        alert::set_outcome(ctx.conn, channel, subject, due_at, failure.as_deref())?;
    }
    Ok(())
}

/// Returns why the channel's latest alert failed, if the failure was recent.
pub fn find_failure(
    conn: &mut Connection,
    channel: AlertChannel,
    now: Timestamp,
) -> Result<Option<Text<String>>> {
    let failure = alert::find_failure(conn, channel, now - TimeDelta::hours(1))?;
    Ok(failure.map(|text| column::from_json(FAILURE_COLUMN, &text)).transpose()?)
}

/// Clears the last SMS alert failure, because its advice, such as topping up the account, no longer
/// applies.
pub fn forget_sms_failure(ctx: &mut Context<'_>) -> Result<()> {
    Ok(alert::clear_failures(ctx.conn, AlertChannel::Sms)?)
}

/// Clears the recorded failures after a successful test message.
pub fn record_successful_test(ctx: &mut Context<'_>) -> Result<()> {
    sms_health::record_successful_test(ctx)?;
    forget_sms_failure(ctx)
}

/// The operators' mobile numbers, without duplicates. A number whose encryption key is missing is
/// skipped, so that the other operators are still alerted about that key.
pub fn list_operator_phones(
    conn: &mut Connection,
    vault: &Vault,
) -> Result<Vec<Zeroizing<String>>, StoreError> {
    let mut phones = Vec::new();
    for operator in account::operators(conn)? {
        let location = StorageLocation(PHONE_COLUMN, &operator.id);
        let phone =
            operator.phone.as_deref().and_then(|sealed| vault.open_text(location, sealed).ok());
        if let Some(phone) = phone.filter(|phone| takes_sms(phone) && !phones.contains(phone)) {
            phones.push(phone);
        }
    }
    Ok(phones)
}
