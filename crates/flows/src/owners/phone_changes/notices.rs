//! Notifies a phone number that it has been replaced on the roll.
//!
//! Each SMS costs money, and an imported file can contain any numbers. Each number is therefore
//! notified at most once a day, and each community has four daily quotas, so that exhausting one
//! does not block all notices. Whole-roll changes are counted separately from single-flat changes,
//! and recently entered numbers, which staff could invent, separately from older ones.

use yepiao_assembly::message::set::Alert;
use yepiao_store::owners::code::{self, RateLimit};

use crate::base::prelude::*;
use crate::owners::messages::{self, Coverage, NewMessage, Topic};
use crate::owners::phone_changes::Cause;

const TOPIC: Topic = Topic::Alert(Alert::PhoneChanged);
/// The size of each of a community's quotas. The interval is negative to tolerate clock skew
/// between instances.
const QUOTA: RateLimit =
    RateLimit { max: 200, period: TimeDelta::days(1), min_interval: TimeDelta::days(-1) };
const ONCE_A_DAY: RateLimit =
    RateLimit { max: 1, period: TimeDelta::days(1), min_interval: TimeDelta::ZERO };
/// For this long after it was entered, a number counts against the quotas of new numbers.
const NEW_NUMBER_PERIOD: TimeDelta = TimeDelta::days(30);

/// A number that no longer gets an owner's codes.
pub(super) struct OldNumber {
    pub(super) number: Zeroizing<String>,
    /// When staff entered it; `None` if it came with the first roll.
    pub(super) since: Option<Timestamp>,
}

/// Returns the size of each daily quota, or 0 if the provider or templates do not support the
/// notice.
pub const fn daily_quota(coverage: Coverage) -> i64 {
    if coverage.includes(TOPIC) { QUOTA.max } else { 0 }
}

/// Queues the notices that the limits allow, and returns how many.
pub(super) fn notify_old_numbers(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    cause: Cause<'_>,
    old_numbers: &[OldNumber],
) -> Result<usize> {
    if !ctx.sms.includes(TOPIC) {
        return Ok(0);
    }

    let new_since = ctx.now - NEW_NUMBER_PERIOD;
    let mut is_new_by_number: BTreeMap<&str, bool> = BTreeMap::new();
    for old in old_numbers {
        *is_new_by_number.entry(old.number.as_str()).or_insert(true) &=
            old.since.is_some_and(|since| since > new_since);
    }

    let scope = if matches!(cause, Cause::WholeRoll(_)) { "roll" } else { "flat" };
    let mut notices = Vec::new();
    for (age, wants_new) in [("settled", false), ("new", true)] {
        let quota_key = ctx.vault.keyed_digest("phone_change_quota", &[community, scope, age]);
        for (&number, _) in is_new_by_number.iter().filter(|(_, is_new)| **is_new == wants_new) {
            let key = ctx.vault.keyed_digest("phone_change_notice", &[community, number]);
            // Check the limit without consuming it, so that a number skipped because of the quota
            // can still be notified later.
            let last_notice = code::find_phone_counter(ctx.conn, &key)?;
            if last_notice.is_some_and(|counter| counter.last_at > ctx.now - ONCE_A_DAY.period) {
                continue;
            }
            if code::consume_rate_limit(ctx.conn, &quota_key, ctx.now, QUOTA)?.is_some() {
                break;
            }

            code::consume_rate_limit(ctx.conn, &key, ctx.now, ONCE_A_DAY)?;
            notices.push(NewMessage::about(TOPIC, Some(number)));
        }
    }

    Ok(messages::queue_all(ctx, community, &notices)?.len())
}
