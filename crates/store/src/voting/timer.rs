//! Timers that move polls to their next state.

use self::poll_timers::dsl;
use crate::base::cursor::TimeCursor;
use crate::base::prelude::*;

column_enum! {
    /// What a timer does to its poll.
    pub enum TimerAction { Open, Close, Final }
}

table! {
    /// A scheduled action on a poll.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct Timer in poll_timers (poll_id, action) {
        pub poll_id: PollId,
        pub action: TimerAction,
        /// The earliest time at which the action may run.
        pub due_at: Timestamp,
        /// The time of the next attempt.
        pub try_at: Timestamp,
        /// Error code of the last refusal.
        pub refused: Option<String>,
        pub done_at: Option<Timestamp>,
    }
}

pub fn set(conn: &mut Connection, poll: &PollId, action: TimerAction, at: Timestamp) -> Result<()> {
    let timer = Timer {
        poll_id: poll.to_owned(),
        action,
        due_at: at,
        try_at: at,
        refused: None,
        done_at: None,
    };
    diesel::insert_into(dsl::poll_timers).values(&timer).run(conn)
}

/// Reschedules a timer that has not run yet. Returns whether such a timer existed.
pub fn postpone(
    conn: &mut Connection,
    poll: &PollId,
    action: TimerAction,
    at: Timestamp,
) -> Result<bool> {
    let row = dsl::poll_timers.find((poll, action)).filter(dsl::done_at.is_null());
    Ok(diesel::update(row).set((dsl::due_at.eq(at), dsl::try_at.eq(at))).execute(conn)? == 1)
}

/// Makes a timer that has already run due again at its original time.
pub fn restart(conn: &mut Connection, poll: &PollId, action: TimerAction) -> Result<()> {
    let change = (dsl::done_at.eq(None::<Timestamp>), dsl::try_at.eq(dsl::due_at));
    diesel::update(dsl::poll_timers.find((poll, action))).set(change).run(conn)
}

/// Returns the timers that are due to run, earliest first, beginning after this time and poll.
pub fn list_due_timers(
    conn: &mut Connection,
    now: Timestamp,
    after: TimeCursor<'_>,
    limit: i64,
) -> Result<Vec<Timer>> {
    let rows =
        dsl::poll_timers.filter(dsl::done_at.is_null()).filter(dsl::try_at.between(after.at, now));
    let rows = rows
        .filter(dsl::try_at.gt(after.at).or(dsl::poll_id.gt(after.id)))
        .order((dsl::try_at, dsl::poll_id));
    rows.limit(limit).load(conn)
}

/// Claims a due timer. If several instances try, only one succeeds. The claim takes effect when its
/// transaction commits.
pub fn claim(
    conn: &mut Connection,
    poll: &PollId,
    action: TimerAction,
    now: Timestamp,
) -> Result<bool> {
    let row = dsl::poll_timers
        .find((poll, action))
        .filter(dsl::done_at.is_null())
        .filter(dsl::due_at.le(now));
    let update = diesel::update(row)
        .set((dsl::done_at.eq(now), dsl::refused.eq(None::<String>)))
        .returning(dsl::due_at);
    Ok(update.get_optional::<Timestamp>(conn)?.is_some())
}

/// Records that the timer's action was refused, and when to try again.
pub fn record_refusal(
    conn: &mut Connection,
    timer: &Timer,
    code: &str,
    try_at: Timestamp,
) -> Result<()> {
    let row = dsl::poll_timers.find((&timer.poll_id, &timer.action)).filter(dsl::done_at.is_null());
    diesel::update(row).set((dsl::try_at.eq(try_at), dsl::refused.eq(code))).run(conn)
}

/// Makes a poll's refused timers due now.
pub fn retry_refused(conn: &mut Connection, poll: &PollId, now: Timestamp) -> Result<()> {
    let rows = dsl::poll_timers
        .filter(dsl::poll_id.eq(poll))
        .filter(dsl::done_at.is_null())
        .filter(dsl::refused.is_not_null());
    diesel::update(rows.filter(dsl::due_at.le(now)).filter(dsl::try_at.gt(now)))
        .set(dsl::try_at.eq(now))
        .run(conn)
}

/// Drops the pauses before all retries, because a clock that was ahead may have dated them.
pub fn reset_retries(conn: &mut Connection) -> Result<()> {
    let rows = dsl::poll_timers.filter(dsl::done_at.is_null()).filter(dsl::refused.is_not_null());
    diesel::update(rows).set(dsl::try_at.eq(dsl::due_at)).run(conn)
}

/// Deletes a poll's pending timers. Used when the poll will not continue.
pub fn delete_pending_timers(conn: &mut Connection, poll: &PollId) -> Result<()> {
    diesel::delete(dsl::poll_timers.filter(dsl::poll_id.eq(poll)).filter(dsl::done_at.is_null()))
        .run(conn)
}

pub fn list(conn: &mut Connection, poll: &PollId) -> Result<Vec<Timer>> {
    let rows = dsl::poll_timers.filter(dsl::poll_id.eq(poll)).order(dsl::action);
    rows.load(conn)
}
