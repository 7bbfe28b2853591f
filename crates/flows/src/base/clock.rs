//! Detects a wrong clock. If the clock showed the year 2099 even once, every poll would close, and
//! that cannot be undone in the log. So the service stores the latest time that it has seen. If the
//! clock is too far ahead of that time (allowing for a few days of downtime at startup), no
//! automatic step runs and the log accepts no entries. This lasts until the clock is corrected or a
//! person confirms the time.
//!
//! A test clock is meant to be set forward, so it is not watched: no time is stored, and any time
//! is accepted.

use yepiao_election::time::{DAY_MS, HOUR_MS};
use yepiao_store::base::clock;
use yepiao_store::{Connection, Millis, StoreError};

use crate::{Context, Refusal, Result};

/// While the service runs, the clock is considered wrong if it is more than this far ahead of the
/// stored time.
const MAX_RUNTIME_GAP_MS: Millis = HOUR_MS;
/// After a longer downtime than this, somebody must confirm the time. The limit is long enough for
/// a long public holiday.
const MAX_DOWNTIME_MS: Millis = 8 * DAY_MS;
/// How often the time is stored.
const SAVE_INTERVAL_MS: Millis = 60_000;

/// An implausibly large difference between the last stored time and the machine's current time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ClockJump {
    /// The machine's current time.
    pub now: Millis,
    /// The last time that was stored.
    pub last_seen_at: Millis,
}

fn detect_jump(ctx: &mut Context<'_>, max_gap: Millis) -> Result<Option<ClockJump>> {
    let Some(last_seen) = clock::last_seen(ctx.conn)? else { return Ok(None) };
    Ok((ctx.now.saturating_sub(last_seen) > max_gap)
        .then_some(ClockJump { now: ctx.now, last_seen_at: last_seen }))
}

/// Returns the last stored time if more than the maximum downtime has passed since then.
pub fn detect_long_downtime(
    connection: &mut Connection,
    now: Millis,
) -> Result<Option<Millis>, StoreError> {
    Ok(clock::last_seen(connection)?.filter(|seen| now.saturating_sub(*seen) > MAX_DOWNTIME_MS))
}

/// Returns the last stored time if `now` is implausible for a running service.
pub fn detect_runtime_jump(
    connection: &mut Connection,
    now: Millis,
) -> Result<Option<Millis>, StoreError> {
    Ok(clock::last_seen(connection)?.filter(|seen| now.saturating_sub(*seen) > MAX_RUNTIME_GAP_MS))
}

/// Starts monitoring the clock when the service starts. Returns the detected jump if the current
/// time is implausible.
pub fn start(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    save_time(ctx, i64::MAX)?;
    resume(ctx)
}

/// Resumes monitoring the clock after downtime, but only if it was monitored before. Commands that
/// run alongside the service call this function too, because they must not turn monitoring on for a
/// service that has a test clock.
pub fn resume(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    if clock::last_seen(ctx.conn)?.is_none() {
        return Ok(None);
    }

    let jump = detect_jump(ctx, MAX_DOWNTIME_MS)?;
    if jump.is_none() {
        save_time(ctx, 0)?;
    }
    Ok(jump)
}

/// Stores the current time while the service is running. If the time is implausible, returns the
/// jump instead.
pub fn watch(ctx: &mut Context<'_>) -> Result<Option<ClockJump>> {
    let jump = detect_jump(ctx, MAX_RUNTIME_GAP_MS)?;
    if jump.is_none() {
        save_time(ctx, SAVE_INTERVAL_MS)?;
    }
    Ok(jump)
}

/// Has the effect of calling [`watch`] all the time from `since` until now. Only a simulation needs
/// this.
pub fn watch_since(ctx: &mut Context<'_>, since: Millis) -> Result<()> {
    if detect_runtime_jump(ctx.conn, since)?.is_some() {
        return Ok(());
    }
    save_time(ctx, SAVE_INTERVAL_MS)
}

/// Whether [`watch`] has something to store or to report. This function does not write.
pub fn is_due(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(clock::last_seen(ctx.conn)?
        .is_none_or(|seen| ctx.now.saturating_sub(seen) >= SAVE_INTERVAL_MS))
}

/// Stores the time, but only if it is later than the stored one. Otherwise a clock reset to 1970
/// would cause a false jump.
fn save_time(ctx: &mut Context<'_>, min_interval: Millis) -> Result<()> {
    let last_seen_at = clock::last_seen(ctx.conn)?;
    if last_seen_at.is_none_or(|seen| ctx.now.saturating_sub(seen) >= min_interval.max(1)) {
        clock::set_last_seen(ctx.conn, ctx.now)?;
    }
    Ok(())
}

/// Fails if the current time is implausible.
pub fn check(ctx: &mut Context<'_>) -> Result<()> {
    check_since(clock::last_seen(ctx.conn)?, ctx.now)
}

/// Like [`check`], for a caller that has read the stored time already.
pub(crate) fn check_since(last_seen_at: Option<Millis>, now: Millis) -> Result<()> {
    let has_jumped = last_seen_at.is_some_and(|seen| now.saturating_sub(seen) > MAX_RUNTIME_GAP_MS);
    if has_jumped { Err(Refusal::ClockDoubted.into()) } else { Ok(()) }
}

/// Accepts the machine's time, because a person confirmed it.
pub fn confirm(ctx: &mut Context<'_>) -> Result<()> {
    Ok(clock::set_last_seen(ctx.conn, ctx.now)?)
}

/// Stops watching the clock. Used when the clock is set forward on purpose.
pub fn disable(ctx: &mut Context<'_>) -> Result<()> {
    Ok(clock::clear_last_seen(ctx.conn)?)
}

#[cfg(test)]
mod tests {
    use chacha20::ChaCha20Rng;
    use rand_core::SeedableRng as _;
    use yepiao_store::migrate;

    use super::*;
    use crate::base::cache::Cache;
    use crate::base::secrets::Secrets;
    use crate::base::vault::Vault;

    const TODAY: Millis = 1_798_000_000_000;
    const IN_2099: Millis = 4_080_000_000_000;

    #[test]
    fn an_implausible_clock_jump_is_not_trusted() {
        let mut conn = Connection::open("sqlite::memory:").unwrap();
        migrate(&mut conn).unwrap();
        let mut rng = ChaCha20Rng::from_seed([5; 32]);
        let vault = Vault::new(&Secrets::demo()).unwrap();
        let cache = Cache::default();
        let mut at = |now: Millis, f: &dyn Fn(&mut Context<'_>) -> bool| {
            f(&mut Context::for_test(&mut conn, now, &mut rng, &vault, &cache))
        };

        let accepts = |ctx: &mut Context<'_>| check(ctx).is_ok();
        let begins = |ctx: &mut Context<'_>| start(ctx).unwrap().is_none();
        let watches = |ctx: &mut Context<'_>| watch(ctx).unwrap().is_none();

        assert!(at(IN_2099, &accepts), "nobody watches yet");
        assert!(
            at(TODAY, &begins)
                && at(TODAY + SAVE_INTERVAL_MS, &watches)
                && at(TODAY + 2 * SAVE_INTERVAL_MS, &accepts)
        );

        // The service recovers automatically when a wrong clock is corrected.
        assert!(!at(IN_2099, &watches) && !at(IN_2099, &accepts) && !at(IN_2099, &begins));
        assert!(
            at(TODAY + 3 * SAVE_INTERVAL_MS, &watches)
                && at(TODAY + 3 * SAVE_INTERVAL_MS, &accepts)
        );

        // A clock that is behind does not overwrite the stored time.
        assert!(at(0, &begins) && at(TODAY + 4 * SAVE_INTERVAL_MS, &accepts));

        // The time is accepted after a week of downtime; after a month, only once somebody confirms
        // it.
        let week = TODAY + 7 * DAY_MS;
        assert!(!at(week, &accepts) && at(week, &begins) && at(week, &accepts));
        let month = week + 30 * DAY_MS;
        assert!(!at(month, &begins) && !at(month, &accepts));
        assert!(at(month, &|ctx| confirm(ctx).is_ok()) && at(month, &accepts));
    }
}
