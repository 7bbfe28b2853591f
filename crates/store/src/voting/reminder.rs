//! Reminders that voters requested, and reminders sent to all homes of a stairwell (单元). Callers
//! must lock the poll before writing.

use crate::base::prelude::*;

table! {
    /// A reminder that was sent to the voters of one stairwell (单元).
    pub struct StairReminder in stair_reminders (poll_id, building, stair, sent_at) {
        pub poll_id: PollId,
        pub building: String,
        pub stair: String,
        /// When the messages are sent.
        pub sent_at: Timestamp,
    }
}

diesel::table! {
    voter_reminders (poll_id, number) {
        poll_id -> Text,
        number -> BigInt,
        due_at -> BigInt,
        done -> Bool,
        asked_online -> Bool,
    }
}

pub fn add_stair_reminder(conn: &mut Connection, row: &StairReminder) -> Result<()> {
    diesel::insert_into(stair_reminders::table).values(row).run(conn)
}

/// The reminders of all stairwells, oldest first.
pub fn list_stair_reminders(conn: &mut Connection, poll: &PollId) -> Result<Vec<StairReminder>> {
    let rows = stair_reminders::table
        .filter(stair_reminders::poll_id.eq(poll))
        .order(stair_reminders::sent_at);
    rows.load(conn)
}

pub fn add(conn: &mut Connection, poll: &PollId, voter: i64, at: Timestamp) -> Result<()> {
    use voter_reminders::{done, due_at, number, poll_id};
    let row = (poll_id.eq(poll), number.eq(voter), due_at.eq(at), done.eq(false));
    diesel::insert_into(voter_reminders::table).values(row).run(conn)
}

/// When a voter's reminder is or was due.
pub fn find_due_time(
    conn: &mut Connection,
    poll: &PollId,
    voter: i64,
) -> Result<Option<Timestamp>> {
    voter_reminders::table.find((poll, voter)).select(voter_reminders::due_at).first_optional(conn)
}

/// Records that the voter asked for the reminder on the voting page.
pub fn mark_asked_online(conn: &mut Connection, poll: &PollId, voter: i64) -> Result<()> {
    diesel::update(voter_reminders::table.find((poll, voter)))
        .set(voter_reminders::asked_online.eq(true))
        .run(conn)
}

/// Deletes a voter's reminder, unless it was already sent or the voter requested it on the voting
/// page.
pub fn cancel(conn: &mut Connection, poll: &PollId, voter: i64) -> Result<()> {
    let waiting =
        voter_reminders::table.find((poll, voter)).filter(voter_reminders::done.eq(false));
    diesel::delete(waiting.filter(voter_reminders::asked_online.eq(false))).run(conn)
}

/// How many voters asked for a reminder.
pub fn count(conn: &mut Connection, poll: &PollId) -> Result<i64> {
    voter_reminders::table.filter(voter_reminders::poll_id.eq(poll)).count().get_result(conn)
}

/// Up to `limit` due reminders, as poll id and voter number.
pub fn list_due_reminders(
    conn: &mut Connection,
    now: Timestamp,
    limit: i64,
) -> Result<Vec<(PollId, i64)>> {
    let rows = voter_reminders::table
        .filter(voter_reminders::done.eq(false))
        .filter(voter_reminders::due_at.le(now));
    rows.select((voter_reminders::poll_id, voter_reminders::number)).limit(limit).load(conn)
}

/// Marks a reminder as done. Returns false if another instance did so first.
pub fn claim(conn: &mut Connection, poll: &PollId, voter: i64) -> Result<bool> {
    let row = voter_reminders::table.find((poll, voter)).filter(voter_reminders::done.eq(false));
    Ok(diesel::update(row).set(voter_reminders::done.eq(true)).execute(conn)? == 1)
}
