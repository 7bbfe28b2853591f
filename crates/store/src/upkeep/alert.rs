//! Tracks when each failed health check may next trigger an alert on each channel.

use crate::base::prelude::*;

column_enum! {
    /// A way to reach the operator.
    pub enum AlertChannel { Sms, Webhook }
}

diesel::table! {
    alerts (channel, subject) {
        channel -> Text,
        subject -> Text,
        due_at -> BigInt,
        failure -> Nullable<Text>,
    }
}

pub fn find_due_time(
    conn: &mut Connection,
    channel: AlertChannel,
    subject: &str,
) -> Result<Option<Timestamp>> {
    alerts::table.find((channel, subject)).select(alerts::due_at).first_optional(conn)
}

/// Returns `StoreError::Duplicate` if another instance inserted the row first.
pub fn add(
    conn: &mut Connection,
    channel: AlertChannel,
    subject: &str,
    due_at: Timestamp,
) -> Result<()> {
    let row = (alerts::channel.eq(channel), alerts::subject.eq(subject), alerts::due_at.eq(due_at));
    diesel::insert_into(alerts::table).values(row).run(conn)
}

/// Moves the due time, unless another instance has moved it since it was read. Returns whether it
/// was moved.
pub fn postpone(
    conn: &mut Connection,
    channel: AlertChannel,
    subject: &str,
    from: Timestamp,
    to: Timestamp,
) -> Result<bool> {
    let row = alerts::table.find((channel, subject)).filter(alerts::due_at.eq(from));
    Ok(diesel::update(row).set(alerts::due_at.eq(to)).execute(conn)? == 1)
}

pub fn set_outcome(
    conn: &mut Connection,
    channel: AlertChannel,
    subject: &str,
    due_at: Timestamp,
    failure: Option<&str>,
) -> Result<()> {
    let change = (alerts::due_at.eq(due_at), alerts::failure.eq(failure));
    diesel::update(alerts::table.find((channel, subject))).set(change).run(conn)
}

pub fn clear_failures(conn: &mut Connection, channel: AlertChannel) -> Result<()> {
    let rows =
        alerts::table.filter(alerts::channel.eq(channel)).filter(alerts::failure.is_not_null());
    diesel::update(rows).set(alerts::failure.eq(None::<String>)).run(conn)
}

/// The channel's newest failure among the alerts that were due again after `since`.
pub fn find_failure(
    conn: &mut Connection,
    channel: AlertChannel,
    since: Timestamp,
) -> Result<Option<String>> {
    let rows =
        alerts::table.filter(alerts::channel.eq(channel)).filter(alerts::failure.is_not_null());
    let rows = rows.filter(alerts::due_at.gt(since)).order(alerts::due_at.desc());
    Ok(rows.select(alerts::failure).first_optional::<Option<String>>(conn)?.flatten())
}
