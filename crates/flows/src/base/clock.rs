//! Detects a wrong clock. One that is ahead closes polls, and one that is behind shortens legal
//! periods. Neither can be undone, so the service stores the latest time that it has trusted. While
//! the clock is too far from that time, polls take no steps and their logs accept no entries. This
//! lasts until the clock is corrected or a person confirms the time.
//!
//! A test clock is meant to be set forward, so it is not watched: no time is stored, and any time
//! is accepted.

use yepiao_store::base::clock::{self, Watch};
use yepiao_store::{Connection, StoreError, TimeDelta, Timestamp};

use crate::{Context, Refusal, Result};

/// After a longer downtime than this, somebody must confirm the time. The limit is long enough for
/// a long public holiday.
pub(crate) const MAX_DOWNTIME: TimeDelta = TimeDelta::days(8);
/// How often the time is stored.
const SAVE_INTERVAL: TimeDelta = TimeDelta::minutes(1);
/// Putting a doubted clock back by less than this does not count as correcting it.
const MIN_CORRECTION: TimeDelta = TimeDelta::minutes(10);

/// A time that needs to be confirmed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClockJump {
    /// The machine's current time.
    pub now: Timestamp,
    /// The last time that was stored.
    pub last_seen_at: Timestamp,
}

impl ClockJump {
    pub fn is_backward(self) -> bool {
        self.now < self.last_seen_at
    }
}

/// How far the clock may be from the stored time.
#[derive(Debug, Clone, Copy)]
pub struct Tolerance {
    ahead: TimeDelta,
    behind: TimeDelta,
}

impl Tolerance {
    /// A server may boot in the wrong time zone and then correct itself. Nobody is there to confirm
    /// that, so its clock may go further back than a laptop's.
    pub const fn while_running(has_public_address: bool) -> Self {
        Self {
            ahead: TimeDelta::hours(1),
            behind: if has_public_address { TimeDelta::days(1) } else { TimeDelta::hours(1) },
        }
    }

    pub const fn after_downtime(has_public_address: bool) -> Self {
        Self { ahead: MAX_DOWNTIME, ..Self::while_running(has_public_address) }
    }

    pub fn find_jump(
        self,
        conn: &mut Connection,
        now: Timestamp,
    ) -> Result<Option<ClockJump>, StoreError> {
        Ok(clock::load(conn)?.and_then(|watch| self.compare(watch, now)))
    }

    fn compare(self, watch: Watch, now: Timestamp) -> Option<ClockJump> {
        let is_doubted = is_in_question(watch, now)
            || now - watch.seen_at > self.ahead
            || watch.seen_at - now > self.behind;

        is_doubted.then_some(ClockJump { now, last_seen_at: watch.seen_at })
    }
}

fn is_in_question(watch: Watch, now: Timestamp) -> bool {
    watch.doubted_from.is_some_and(|from| now >= from)
}

/// Returns the jump that the running service is waiting to have confirmed, if any.
pub fn find_jump(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    Ok(Tolerance::while_running(ctx.has_public_address).find_jump(ctx.conn, ctx.now)?)
}

/// Stores the current time while the service is running. If the time is implausible, returns the
/// jump instead.
pub fn watch(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    let jump = find_jump(ctx)?;
    match jump {
        None => trust(ctx)?,
        // A restart excuses no backward jump, so there is nothing to remember.
        Some(jump) if jump.is_backward() => {}
        Some(_) => question(ctx)?,
    }
    Ok(jump)
}

/// Catches up on [`watch`] for a caller that has seen the clock run steadily since then.
pub fn watch_since(ctx: &mut Context<'_>, since: Timestamp) -> Result<()> {
    let jump = Tolerance::while_running(ctx.has_public_address).find_jump(ctx.conn, since)?;

    if jump.is_none_or(ClockJump::is_backward) { trust(ctx) } else { Ok(()) }
}

/// Whether [`watch`] has something to store or to report. This function does not write.
pub fn is_due(ctx: &mut Context<'_>) -> Result<bool> {
    let Some(watch) = clock::load(ctx.conn)? else { return Ok(true) };

    Ok(watch.doubted_from.is_some()
        || ctx.now - watch.seen_at >= SAVE_INTERVAL
        || check_against(ctx, Some(watch)).is_err())
}

/// Accepts a plausible time. The stored time never goes back here, or a series of small steps would
/// pass unnoticed.
pub(crate) fn trust(ctx: &mut Context<'_>) -> Result<()> {
    let latest = clock::last_seen(ctx.conn)?.map_or(ctx.now, |seen_at| seen_at.max(ctx.now));

    Ok(clock::set_last_seen(ctx.conn, latest)?)
}

/// Doubts the current time and all later ones, even after a restart.
pub(crate) fn question(ctx: &mut Context<'_>) -> Result<()> {
    if clock::load(ctx.conn)?.is_some_and(|watch| is_in_question(watch, ctx.now)) {
        return Ok(());
    }

    Ok(clock::set_doubted_from(ctx.conn, ctx.now - MIN_CORRECTION)?)
}

/// Fails if the current time is implausible.
pub fn check(ctx: &mut Context<'_>) -> Result<()> {
    let watch = clock::load(ctx.conn)?;

    check_against(ctx, watch)
}

/// Like [`check`], for a caller that has read the stored time already.
pub(crate) fn check_against(ctx: &Context<'_>, watch: Option<Watch>) -> Result<()> {
    let tolerance = Tolerance::while_running(ctx.has_public_address);

    match watch.and_then(|watch| tolerance.compare(watch, ctx.now)) {
        Some(_) => Err(Refusal::ClockDoubted.into()),
        None => Ok(()),
    }
}

/// Stops watching the clock. Used when the clock is set forward on purpose.
pub fn disable(ctx: &mut Context<'_>) -> Result<()> {
    Ok(clock::clear_last_seen(ctx.conn)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const TODAY: Timestamp = Timestamp::from_millis(1_798_000_000_000);

    #[test]
    fn a_time_is_doubted_just_beyond_each_limit() {
        let watch = Watch { seen_at: TODAY, doubted_from: None };

        for (tolerance, behind, ahead) in [
            (Tolerance::while_running(false), TimeDelta::hours(1), TimeDelta::hours(1)),
            (Tolerance::while_running(true), TimeDelta::days(1), TimeDelta::hours(1)),
            (Tolerance::after_downtime(false), TimeDelta::hours(1), TimeDelta::days(8)),
            (Tolerance::after_downtime(true), TimeDelta::days(1), TimeDelta::days(8)),
        ] {
            let doubts = [
                behind.times(-1) - TimeDelta::millis(1),
                behind.times(-1),
                ahead,
                ahead + TimeDelta::millis(1),
            ]
            .map(|gap| tolerance.compare(watch, TODAY + gap).is_some());

            assert_eq!(doubts, [true, false, false, true], "{tolerance:?}");
        }
    }
}
