//! Keeps the times of a poll's steps, counts and rulings in order when the clock is put back.
//!
//! Verifiers reject a record whose times go backwards. Refusing such an act would not help after a
//! clock that ran ahead was corrected, because staff would have to wait for it to catch up. So a
//! poll's time stands still instead. Postings, messages and sessions keep the machine's time.

use yepiao_store::Millis;
use yepiao_store::voting::log;

use crate::base::clock;
use crate::voting::polls::LockedPoll;
use crate::{Context, Result};

/// Returns the time to record for an act. No later act or log entry gets an earlier one, so this
/// fails while the clock is in doubt.
pub(crate) fn take_time(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<Millis> {
    clock::check(ctx)?;

    let time = poll.course.clamp_time(ctx.now);
    let Some(mut row) = log::lock(ctx.conn, &poll.row.id)? else { return Ok(time) };

    row.last_at = row.last_at.max(time);
    log::update(ctx.conn, &row)?;
    Ok(row.last_at)
}
