//! A poll's times.
//!
//! [`take_time`] keeps the times of a poll's steps, counts and rulings in order when the clock is
//! put back, because verifiers reject a record whose times go backwards. Refusing such an act would
//! not help after a clock that ran ahead was corrected, because staff would have to wait for it to
//! catch up. So a poll's time stands still instead. Postings, messages and sessions keep the
//! machine's time.

use yepiao_store::voting::log;

use crate::base::clock;
use crate::voting::convening::prelude::*;

/// What the meeting's notice announced.
#[derive(Debug, Clone, Copy)]
pub struct Announcement {
    pub package: Digest,
    /// When the meeting was announced.
    pub at: Timestamp,
    pub opens: Timestamp,
    pub closes: Timestamp,
}

/// The times in [`Poll::course`], which holds plain milliseconds because it cannot depend on the
/// store.
impl Poll {
    pub fn announcement(&self) -> Option<Announcement> {
        self.course.announced().map(|meeting| Announcement {
            package: meeting.package,
            at: Timestamp::from_millis(meeting.at),
            opens: Timestamp::from_millis(meeting.opens),
            closes: Timestamp::from_millis(meeting.closes),
        })
    }

    /// When voting begins, or began.
    pub fn begins_at(&self) -> Option<Timestamp> {
        self.course.begins().map(Timestamp::from_millis)
    }

    /// When voting ends, including any extension.
    pub fn ends_at(&self) -> Option<Timestamp> {
        self.course.ends().map(Timestamp::from_millis)
    }

    pub fn result_published_at(&self) -> Option<Timestamp> {
        self.course.result().map(|result| Timestamp::from_millis(result.at))
    }

    /// Returns `now`, or the time of the poll's last step if that is later.
    pub(crate) fn clamp_time(&self, now: Timestamp) -> Timestamp {
        Timestamp::from_millis(self.course.clamp_time(now.as_millis()))
    }
}

/// Returns the time to record for an act. No later act or log entry gets an earlier one, so this
/// fails while the clock is in doubt.
pub(crate) fn take_time(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<Timestamp> {
    clock::check(ctx)?;

    let time = poll.clamp_time(ctx.now);
    let Some(mut row) = log::lock(ctx.conn, &poll.row.id)? else { return Ok(time) };

    row.last_at = row.last_at.max(time);
    log::update(ctx.conn, &row)?;
    Ok(row.last_at)
}
