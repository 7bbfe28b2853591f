//! Records of database restores, and the state of each restored log.

use diesel::dsl::max;

use crate::TimeDelta;
use crate::accounts::audit::audit_entries;
use crate::base::prelude::*;
use crate::base::{clock, identity};
use crate::voting::InPoll;
use crate::voting::log::{self, logs};
use crate::voting::timer::{TimerAction, poll_timers};

table! {
    /// A log that was restored from a backup.
    #[derive(Clone, Debug)]
    pub struct RestoredLog in restored_logs (restoration_id, poll_id) {
        pub restoration_id: String,
        pub poll_id: PollId,
        /// Number of log entries in the backup; 0 if voting began after the backup was made.
        pub kept: i64,
        /// Time of the last entry in the backup.
        pub kept_until: Option<Timestamp>,
        /// When the log stopped waiting for its latest checkpoint, because the checkpoint was
        /// submitted or the wait was given up.
        pub confirmed_at: Option<Timestamp>,
        /// Number of log entries that were signed before the restore. It is set only if the backup
        /// lacks some of them.
        pub lost_size: Option<i64>,
        /// Root hash of the signed log before entries were lost, hexadecimal.
        pub lost_root: Option<String>,
        /// Index of the log entry that records the loss of entries. `None` until that entry has
        /// been appended.
        pub lost_idx: Option<i64>,
        /// Number of signed entries that a checkpoint or receipt proves. It is 0 unless that number
        /// is greater than `kept`.
        pub signed_size: i64,
        /// Size of the largest checkpoint that was submitted as proof.
        pub shown_size: i64,
        /// Root hash of the largest submitted checkpoint, hexadecimal.
        pub shown_root: Option<String>,
    }
}

/// A record that the database was restored from a backup or other copy.
#[derive(Queryable, Clone, Copy, Debug)]
pub struct Restoration {
    /// The latest timestamp in the restored backup.
    pub kept_until: Option<Timestamp>,
    /// When the restoration was finished, that is, when no restored log was waiting for its
    /// checkpoint any more.
    pub cleared_at: Option<Timestamp>,
}

diesel::table! {
    restorations (id) {
        id -> Text,
        at -> BigInt,
        source_digest -> Text,
        cleared_at -> Nullable<BigInt>,
        kept_until -> Nullable<BigInt>,
    }
}

fn in_poll(poll: &PollId) -> InPoll<'_, restored_logs::table, restored_logs::poll_id> {
    restored_logs::table.filter(restored_logs::poll_id.eq(poll))
}

/// Marks the database as restored. Some logs may have had more entries than the backup contains.
/// Such a log accepts no entries and signs nothing until somebody submits its latest signed
/// checkpoint.
pub fn mark_restored(
    conn: &mut Connection,
    id: &str,
    now: Timestamp,
    source_digest: &str,
) -> Result<()> {
    let row = (
        restorations::id.eq(id),
        restorations::at.eq(now),
        restorations::source_digest.eq(source_digest),
    );
    let kept_until = restorations::kept_until.eq(last_write_time(conn, now)?);
    diesel::insert_into(restorations::table).values((row, kept_until)).run(conn)?;

    let row = |poll_id: PollId, size, last_at| RestoredLog {
        restoration_id: id.to_owned(),
        poll_id,
        kept: size,
        kept_until: last_at,
        confirmed_at: None,
        lost_size: None,
        lost_root: None,
        lost_idx: None,
        signed_size: 0,
        shown_size: 0,
        shown_root: None,
    };
    let mut waiting: Vec<RestoredLog> = log::list_active(conn)?
        .into_iter()
        .map(|stored| row(stored.poll_id, stored.size, Some(stored.last_at)))
        .collect();

    // Polls that are due to open must wait for a checkpoint too, because they may have opened after
    // the backup was made.
    let due = poll_timers::table
        .filter(poll_timers::action.eq(TimerAction::Open))
        .filter(poll_timers::due_at.le(now));
    let due = due.filter(poll_timers::done_at.is_null()).select(poll_timers::poll_id);
    waiting.extend(due.load(conn)?.into_iter().map(|poll| row(poll, 0, None)));
    for row in waiting {
        diesel::insert_into(restored_logs::table).values(&row).run(conn)?;
    }

    crate::governance::number_floor::raise_all(conn, now)?;
    crate::governance::board_mark::add_restores(conn)?;
    crate::governance::list_end::add_restores(conn)?;

    identity::clear(conn)?;
    // Like any other copy, a database that was moved away signs again only once its logs are
    // confirmed.
    crate::upkeep::moving::clear_moved_out_state(conn)?;
    // The restore lost any legal holds placed after the backup. So cancel all erasures; they must
    // be announced again.
    crate::upkeep::erasure::cancel_all(conn)?;
    // The clock time stored in the backup is old. Clear it, so that it is not reported as a clock
    // error.
    clock::clear_last_seen(conn)?;

    crate::accounts::feed::add_restores(conn, id, now)
}

/// The latest time at which the service is known to have written to this database.
fn last_write_time(conn: &mut Connection, now: Timestamp) -> Result<Option<Timestamp>> {
    // A quiet service may have written nothing else for weeks.
    let last_seen_at = clock::last_seen(conn)?.filter(|seen_at| *seen_at <= now);
    // Much later entries were dated by a clock that was ahead, and would hide the backup's age.
    let limit = last_seen_at.map_or(Timestamp::MAX, |seen_at| seen_at + TimeDelta::hours(1));

    let entries = audit_entries::table.filter(audit_entries::at.le(limit));
    let last_audit_at: Option<Timestamp> = entries.select(max(audit_entries::at)).first(conn)?;
    let last_log_at: Option<Timestamp> =
        logs::table.filter(logs::last_at.le(limit)).select(max(logs::last_at)).first(conn)?;

    Ok(last_audit_at.max(last_log_at).max(last_seen_at))
}

/// The latest time in each restored backup, and when it was restored, oldest first.
pub fn list_times(conn: &mut Connection) -> Result<Vec<(Option<Timestamp>, Timestamp)>> {
    let rows = restorations::table.order((restorations::at, restorations::id));
    rows.select((restorations::kept_until, restorations::at)).load(conn)
}

pub fn latest(conn: &mut Connection) -> Result<Option<Restoration>> {
    let rows = restorations::table
        .order((restorations::cleared_at.is_null().desc(), restorations::at.desc()));
    rows.select((restorations::kept_until, restorations::cleared_at)).first_optional(conn)
}

/// Returns the time of the oldest restoration whose logs are still waiting for checkpoints; `None`
/// if there is none.
pub fn oldest_pending_time(conn: &mut Connection) -> Result<Option<Timestamp>> {
    let rows =
        restorations::table.filter(restorations::cleared_at.is_null()).order(restorations::at);
    rows.select(restorations::at).first_optional(conn)
}

/// Whether the database is a restored copy that the operator has not put into service. It may be a
/// rehearsal, running beside the real service. One resumed poll shows that it is not.
pub fn is_dormant(conn: &mut Connection) -> Result<bool> {
    let pending = restorations::table.filter(restorations::cleared_at.is_null());
    let pending: Vec<String> = pending.select(restorations::id).load(conn)?;

    for id in pending {
        let resumed = restored_logs::table
            .filter(restored_logs::restoration_id.eq(id))
            .filter(restored_logs::confirmed_at.is_not_null());
        if resumed.count().get_result::<i64>(conn)? == 0 {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether the database was restored from this backup, and has not been resumed yet.
pub fn is_pending_from(conn: &mut Connection, source_digest: &str) -> Result<bool> {
    let rows = restorations::table
        .filter(restorations::source_digest.eq(source_digest))
        .filter(restorations::cleared_at.is_null());

    Ok(rows.count().get_result::<i64>(conn)? > 0)
}

/// Marks all restorations as finished by setting `cleared_at`.
pub fn mark_all_cleared(conn: &mut Connection, now: Timestamp) -> Result<()> {
    let rows = restorations::table.filter(restorations::cleared_at.is_null());
    diesel::update(rows).set(restorations::cleared_at.eq(now)).run(conn)
}

/// Whether a poll's log waits for its latest checkpoint.
pub fn awaits_checkpoint(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    let rows = in_poll(poll).filter(restored_logs::confirmed_at.is_null());
    Ok(rows.count().get_result::<i64>(conn)? > 0)
}

/// The polls whose log waits for its latest checkpoint.
pub fn waiting_polls(conn: &mut Connection) -> Result<Vec<PollId>> {
    let rows = restored_logs::table
        .filter(restored_logs::confirmed_at.is_null())
        .order(restored_logs::poll_id);
    rows.select(restored_logs::poll_id).distinct().load(conn)
}

/// Every restoration of a poll's log, oldest first.
pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<RestoredLog>> {
    let rows = in_poll(poll).order(restored_logs::restoration_id);
    rows.load(conn)
}

/// Marks a poll's restored log as confirmed, so that it no longer waits for a checkpoint.
pub fn confirm(conn: &mut Connection, poll: &PollId, now: Timestamp) -> Result<()> {
    let rows = in_poll(poll).filter(restored_logs::confirmed_at.is_null());
    diesel::update(rows).set(restored_logs::confirmed_at.eq(now)).run(conn)
}

/// Records that `size` entries of a restored, unconfirmed log are proven to have been signed.
/// `root` is set if the proof is a checkpoint. If a larger size is already stored, it is kept.
pub fn record_signed_size(
    conn: &mut Connection,
    poll: &PollId,
    size: i64,
    root: Option<&str>,
) -> Result<()> {
    let rows = in_poll(poll).filter(restored_logs::confirmed_at.is_null());
    let rows = rows.filter(restored_logs::kept.lt(size));
    diesel::update(rows.filter(restored_logs::signed_size.lt(size)))
        .set(restored_logs::signed_size.eq(size))
        .run(conn)?;

    if let Some(root) = root {
        let change = (restored_logs::shown_size.eq(size), restored_logs::shown_root.eq(root));
        diesel::update(rows.filter(restored_logs::shown_size.lt(size))).set(change).run(conn)?;
    }
    Ok(())
}

pub fn record_lost_entries(conn: &mut Connection, row: &RestoredLog) -> Result<()> {
    let change = (
        restored_logs::lost_size.eq(row.lost_size),
        restored_logs::lost_root.eq(&row.lost_root),
        restored_logs::lost_idx.eq(row.lost_idx),
    );
    diesel::update(restored_logs::table.find((&row.restoration_id, &row.poll_id)))
        .set(change)
        .run(conn)
}
