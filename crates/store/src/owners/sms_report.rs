//! Messages whose delivery report is fetched from the SMS provider.

use crate::base::prelude::*;

table! {
    /// A message that the provider accepted.
    pub struct Report in sms_reports (id) {
        /// The message's id.
        pub id: MessageId,
        pub community_id: CommunityId,
        /// The encrypted phone number. It is deleted once the report arrives.
        pub phone: Option<String>,
        /// The provider's own id of the message. It can be empty.
        pub reference: String,
        pub sent_at: Timestamp,
        /// When to query the provider again or delete the row.
        pub due_at: Timestamp,
    }
}

pub fn add(conn: &mut Connection, report: &Report) -> Result<()> {
    diesel::insert_into(sms_reports::table).values(report).run(conn)
}

/// Returns the row that has been due the longest.
pub fn first_due(conn: &mut Connection, now: Timestamp) -> Result<Option<Report>> {
    let rows = sms_reports::table.filter(sms_reports::due_at.le(now)).order(sms_reports::due_at);
    rows.first_optional(conn)
}

/// Moves a row's due time. Returns false if another instance did so first.
pub fn postpone(conn: &mut Connection, old: &Report, due_at: Timestamp) -> Result<bool> {
    let row = sms_reports::table.find(&old.id).filter(sms_reports::due_at.eq(old.due_at));
    Ok(diesel::update(row).set(sms_reports::due_at.eq(due_at)).execute(conn)? == 1)
}

/// Deletes the phone number. The rest of the row is due for deletion at `due_at`.
pub fn forget_phone(conn: &mut Connection, id: &MessageId, due_at: Timestamp) -> Result<()> {
    let change = (sms_reports::phone.eq(None::<&str>), sms_reports::due_at.eq(due_at));
    diesel::update(sms_reports::table.find(id)).set(change).run(conn)
}

/// Deletes the due rows of messages that were sent at `cutoff` or before.
pub fn delete_old(conn: &mut Connection, now: Timestamp, cutoff: Timestamp) -> Result<()> {
    let rows = sms_reports::table
        .filter(sms_reports::due_at.le(now))
        .filter(sms_reports::sent_at.le(cutoff));
    diesel::delete(rows).run(conn)
}

/// Returns those of `references` that belong to a stored message.
pub fn known_references(conn: &mut Connection, references: &[&str]) -> Result<Vec<String>> {
    let rows = sms_reports::table.filter(sms_reports::reference.eq_any(references.iter().copied()));
    rows.select(sms_reports::reference).load(conn)
}
