//! Codes for an owner whom the browser remembers.
//!
//! A neighbour who knows a flat and a name can send five codes a day to the owner's phone. The rest
//! of the phone's daily limit is reserved for a remembered browser. That browser has proved access
//! to the phone before, so it is also told when a limit applies.

use yepiao_store::owners::code;

use super::{
    CodeScope, MAX_DAILY_CODES_WITHOUT_SLIP, MAX_SEND_DELAY, budget_share, derive_phone_key,
    load_community, read_send_times,
};
use crate::base::prelude::*;
use crate::owners::send_times::next_turn;
use crate::owners::sms_budget;

/// Whether today's SMS quota allows another code.
pub(in crate::owners) fn has_budget(ctx: &mut Context<'_>, scope: CodeScope<'_>) -> Result<bool> {
    let community = load_community(ctx, scope)?;

    sms_budget::has_room(ctx, &community, budget_share(scope.purpose))
}

/// Returns when the phone can receive another code, or `None` if it is not rate-limited.
pub(in crate::owners) fn find_limit_end(
    ctx: &mut Context<'_>,
    phone: &str,
) -> Result<Option<Timestamp>> {
    let phone = Zeroizing::new(fields::phone(phone)?);
    let key = derive_phone_key(ctx, &phone);
    let times = read_send_times(code::find_phone_counter(ctx.conn, &key)?.as_ref())?;

    let oldest_counted = times.iter().nth_back(MAX_DAILY_CODES_WITHOUT_SLIP.saturating_sub(1));
    let daily_end = oldest_counted.map(|at| *at + TimeDelta::days(1)).filter(|end| *end > ctx.now);
    let turn = next_turn(&times, ctx.now);
    let carrier_end = (turn - ctx.now > MAX_SEND_DELAY).then_some(turn);

    Ok(daily_end.max(carrier_end))
}
