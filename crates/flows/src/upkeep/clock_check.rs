//! Lets a person confirm the time after the service has detected a [clock jump](clock), as happens
//! when a laptop wakes from sleep.

use yepiao_election::time::MINUTE_MS;
use yepiao_store::Millis;

use crate::accounts::access::Caller;
use crate::accounts::audit::{self, Action};
use crate::base::clock;
use crate::{Context, Error, Result};

/// How far the clock may have moved since the person read it.
const MAX_READING_AGE_MS: Millis = 10 * MINUTE_MS;

pub fn is_doubted(ctx: &mut Context<'_>) -> Result<bool> {
    Ok(clock::detect_runtime_jump(ctx.conn, ctx.now)?.is_some())
}

/// A wrong clock could close every community's polls, so normally only the operator may confirm the
/// time.
///
/// If the service has no public address, staff must be working on the server itself. They may then
/// confirm any clock jump that a restart would accept anyway.
pub fn may_confirm(ctx: &mut Context<'_>, caller: &Caller) -> Result<bool> {
    if caller.is_operator {
        return Ok(true);
    }

    Ok(!ctx.has_public_address && clock::detect_long_downtime(ctx.conn, ctx.now)?.is_none())
}

/// Accepts the machine's time, provided that it is still the time that the caller has read.
/// Check [`may_confirm`] first.
pub fn confirm(ctx: &mut Context<'_>, caller: &Caller, read_time: Millis) -> Result<()> {
    if !is_doubted(ctx)? {
        return Ok(());
    }
    if ctx.now.saturating_sub(read_time).saturating_abs() > MAX_READING_AGE_MS {
        let messages =
            ["时间已经变了，请再核对一次", "The time has changed. Please check it again"];
        return Err(Error::field("/now", "outdated", messages));
    }

    clock::confirm(ctx)?;

    let account = &caller.account;
    audit::record_in_service(ctx, Some(account), Action::ClockConfirmed, account, &[])
}
