//! Daily SMS quotas for the service and for each community. Each quota is divided into [`Share`]s,
//! so that one kind of message cannot crowd out another.
//!
//! Every queued message is checked by [`find_pause`] before sending, and is counted only once the
//! provider accepts it, so requests never lock the counters. When a share is used up, notices wait
//! and codes are not queued ([`has_room`]). Messages that belong to no community bypass the queue,
//! and their senders call [`spend`].

use std::net::IpAddr;

use yepiao_assembly::message::delivery::{Delivery, Failure};
use yepiao_election::time::{BEIJING_OFFSET_MS, DAY_MS};
use yepiao_store::base::budget_limit::SERVICE_SCOPE;
use yepiao_store::owners::code::{self, RateLimit};
use yepiao_store::owners::message::{Message, MessageStatus};
pub use yepiao_store::owners::sms_count::Share;
use yepiao_store::owners::{message_payer, sms_count};

use crate::accounts::prelude::*;

/// How long a notice waits before its quota is checked again.
pub(crate) const NOTICE_PAUSE: TimeDelta = TimeDelta::hours(1);
/// How long a code waits before its quota is checked again.
const CODE_PAUSE: TimeDelta = TimeDelta::seconds(30);
/// Unsent messages are only counted once the remaining quota falls to this level.
const NEAR_LIMIT: i64 = 1_000;
/// Even a tiny budget lets the operator sign in to raise it.
const MIN_SIGN_IN_CODES: i64 = 200;

/// Returns this share's portion of a daily `limit`. Operator alerts are unlimited, because they
/// must be able to report that a limit was reached.
pub(crate) fn allowance(share: Share, limit: i64) -> Option<i64> {
    let (per_mille, min) = match share {
        Share::VotingCodes => (300, 1),
        Share::Warnings => (190, 1),
        Share::Notices => (340, 1),
        Share::OwnerCodes => (80, 1),
        Share::Petitions => (70, 1),
        Share::TypedCodes => (5, 1),
        Share::SignIn => (15, MIN_SIGN_IN_CODES),
        Share::Operator => return None,
    };
    Some(limit.saturating_mul(per_mille).div_euclid(1000).max(min))
}

/// Returns the community and share to charge for a message. A rehearsal is always charged to its
/// real community's notice share, because staff can invent its voters.
fn choose_payer(community: &Community, share: Share) -> (&CommunityId, Share) {
    community
        .rehearsal_of
        .as_ref()
        .map_or((&community.id, share), |community_id| (community_id, Share::Notices))
}

/// Records which quota these messages are charged to. Call this after queuing them.
pub(super) fn assign(
    ctx: &mut Context<'_>,
    community: &Community,
    messages: &[Message],
    share: Share,
) -> Result<()> {
    let ids: Vec<&MessageId> = messages.iter().map(|message| &message.id).collect();
    let (payer, share) = choose_payer(community, share);
    Ok(message_payer::set(ctx.conn, &ids, payer, share)?)
}

/// Converts a time to days since 1970 in Beijing time, which providers use for billing.
pub(crate) const fn to_day(time: Timestamp) -> i64 {
    time.as_millis().saturating_add(BEIJING_OFFSET_MS).div_euclid(DAY_MS)
}

/// When the next day's budget begins.
pub(crate) fn next_day_at(now: Timestamp) -> Timestamp {
    now.beijing_midnight() + TimeDelta::days(1)
}

fn load_sent_today(ctx: &mut Context<'_>, scope: &str, share: Share) -> Result<i64> {
    let counts = sms_count::list_for(ctx.conn, to_day(ctx.now), scope)?;
    Ok(counts.iter().find(|count| count.share == share).map_or(0, |count| count.sent))
}

/// Returns today's remaining quota for a share, after subtracting messages in the `unsent` states.
/// The result is the lower of the community's and the service's remaining quota.
fn count_remaining(
    ctx: &mut Context<'_>,
    community_id: &CommunityId,
    share: Share,
    unsent: &[MessageStatus],
) -> Result<i64> {
    let limits = ctx.budgets.load_for(ctx.conn, community_id)?;
    let mut fewest = i64::MAX;
    for (payer, limit) in [(Some(community_id), limits.sms_per_estate), (None, limits.sms_per_day)]
    {
        let sent = load_sent_today(ctx, payer.map_or(SERVICE_SCOPE, CommunityId::as_str), share)?;
        let mut left = allowance(share, limit).unwrap_or(i64::MAX).saturating_sub(sent);
        if left <= NEAR_LIMIT {
            left = left.saturating_sub(message_payer::count_unsent(
                ctx.conn, payer, share, unsent, ctx.now,
            )?);
        }
        fewest = fewest.min(left);
    }
    Ok(fewest)
}

/// Whether today's quota allows one more message in addition to those already queued.
pub(crate) fn has_room(ctx: &mut Context<'_>, community: &Community, share: Share) -> Result<bool> {
    let (payer, share) = choose_payer(community, share);
    Ok(count_remaining(ctx, payer, share, &[MessageStatus::Waiting, MessageStatus::Sending])? > 0)
}

/// How long a message that was just claimed has to wait because its share is spent; `None` if it
/// may be sent.
pub(crate) fn find_pause(ctx: &mut Context<'_>, claimed: &Message) -> Result<Option<TimeDelta>> {
    let (community_id, share) = message_payer::find(ctx.conn, &claimed.id)?;
    // The message itself is among those that are being sent.
    let is_spent = count_remaining(ctx, &community_id, share, &[MessageStatus::Sending])? < 0;
    Ok(is_spent.then_some(if claimed.urgent { CODE_PAUSE } else { NOTICE_PAUSE }))
}

/// Counts a message the first time that its state shows the provider accepted it. A delivery report
/// can arrive before the provider's response.
pub(crate) fn count_if_sent(ctx: &mut Context<'_>, row: &Message, next: Delivery) -> Result<()> {
    let is_accepted = matches!(
        next,
        Delivery::Accepted { .. }
            | Delivery::Delivered { .. }
            | Delivery::Failed { because: Failure::Undeliverable, .. }
    );
    if is_accepted && matches!(row.state, MessageStatus::Waiting | MessageStatus::Sending) {
        let (community_id, share) = message_payer::find(ctx.conn, &row.id)?;
        lock_counts(ctx)?;
        for scope in [SERVICE_SCOPE, community_id.as_str()] {
            sms_count::add(ctx.conn, to_day(ctx.now), scope, share, 1)?;
        }
    }
    Ok(())
}

/// Counts a message that belongs to no community, or fails if its share is used up. Call this last
/// in a transaction, because it locks the counters.
pub fn spend(ctx: &mut Context<'_>, share: Share) -> Result<()> {
    lock_counts(ctx)?;
    let limit = ctx.budgets.load_for(ctx.conn, SERVICE_SCOPE)?.sms_per_day;
    if load_sent_today(ctx, SERVICE_SCOPE, share)? >= allowance(share, limit).unwrap_or(i64::MAX) {
        return Err(Refusal::SmsBudgetSpent { until: next_day_at(ctx.now) }.into());
    }
    sms_count::add(ctx.conn, to_day(ctx.now), SERVICE_SCOPE, share, 1)?;
    Ok(())
}

/// Reverses a [`spend`] made at `spent_at` for a message that was not sent. Call this last in a
/// transaction.
pub(crate) fn refund(ctx: &mut Context<'_>, share: Share, spent_at: Timestamp) -> Result<()> {
    lock_counts(ctx)?;
    sms_count::add(ctx.conn, to_day(spent_at), SERVICE_SCOPE, share, -1)?;
    Ok(())
}

/// Locks a row that every sender acquires first, to prevent deadlocks. The first sender of each day
/// also deletes old counters that would reveal which communities had petition activity.
fn lock_counts(ctx: &mut Context<'_>) -> Result<()> {
    let today = to_day(ctx.now);
    if sms_count::add(ctx.conn, today, SERVICE_SCOPE, Share::Operator, 0)? {
        sms_count::delete_petition_counts(ctx.conn, today)?;
    }
    Ok(())
}

/// Returns the key and rate limit for codes that one IP address sends to manually entered numbers.
fn build_address_limit(ctx: &Context<'_>, address: IpAddr) -> (String, RateLimit) {
    // The interval is negative to tolerate clock skew between instances.
    let limit = RateLimit {
        max: ctx.budgets.sms_per_address,
        period: TimeDelta::hours(1),
        min_interval: TimeDelta::hours(-1),
    };
    (ctx.vault.keyed_digest("typed_code_address", &[address.to_string().as_str()]), limit)
}

/// Fails if an IP address has reached its hourly limit of codes to manually entered numbers.
pub(crate) fn check_address(ctx: &mut Context<'_>, address: Option<IpAddr>) -> Result<()> {
    let Some((key, limit)) = address.map(|address| build_address_limit(ctx, address)) else {
        return Ok(());
    };
    let until = code::find_rate_limit_end(ctx.conn, &key, ctx.now, limit)?;
    until.map_or(Ok(()), |until| Err(Refusal::AddressCodesSpent { until }.into()))
}

/// Counts a code to a manually entered number against the requesting IP address.
pub(crate) fn count_address(ctx: &mut Context<'_>, address: Option<IpAddr>) -> Result<()> {
    let Some((key, limit)) = address.map(|address| build_address_limit(ctx, address)) else {
        return Ok(());
    };
    let until = code::consume_rate_limit(ctx.conn, &key, ctx.now, limit)?;
    until.map_or(Ok(()), |until| Err(Refusal::AddressCodesSpent { until }.into()))
}
