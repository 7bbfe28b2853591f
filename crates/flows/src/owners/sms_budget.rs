//! The daily budget of SMS, for the service and for each estate. It is divided into [`Share`]s, so
//! that no use can crowd out another.
//!
//! Every queued message passes [`find_pause`] before it is sent, and is counted only when the
//! provider has taken it. So requests read the counts and never lock them. A notice whose share is
//! spent waits; a code is not queued at all ([`has_room`]). Messages of no estate go past the
//! queue, and their senders call [`spend`].

use std::net::IpAddr;

use yepiao_assembly::message::delivery::{Delivery, Failure};
use yepiao_election::time::{BEIJING_OFFSET_MS, DAY_MS, HOUR_MS};
use yepiao_store::Millis;
use yepiao_store::accounts::community::Community;
use yepiao_store::base::budget_limit::SERVICE_SCOPE;
use yepiao_store::owners::code::{self, RateLimit};
use yepiao_store::owners::message::{Message, MessageStatus};
pub use yepiao_store::owners::sms_count::Share;
use yepiao_store::owners::{message_payer, sms_count};

use crate::{Context, Refusal, Result};

/// How long a notice waits before its share is looked at again.
pub(crate) const NOTICE_PAUSE_MS: Millis = HOUR_MS;
/// The same for a code.
const CODE_PAUSE_MS: Millis = 30_000;
/// Unsent messages are counted only if a share has at most so many left.
const NEAR_LIMIT: i64 = 1_000;
/// Even a tiny budget lets the operator sign in to raise it.
const MIN_SIGN_IN_CODES: i64 = 200;

/// How many messages of a daily `limit` belong to this share. The operator's alerts have no limit,
/// because they have to say that one is reached.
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

/// The estate and the share from which a community's message is paid. A rehearsal uses only its
/// estate's notices, because staff can make up its voters.
fn choose_account(community: &Community, share: Share) -> (&str, Share) {
    community
        .rehearsal_of
        .as_deref()
        .map_or((community.id.as_str(), share), |estate| (estate, Share::Notices))
}

/// Records from which budget these messages are paid. Call it when they have been queued.
pub(super) fn assign(
    ctx: &mut Context<'_>,
    community: &Community,
    messages: &[Message],
    share: Share,
) -> Result<()> {
    let ids: Vec<&str> = messages.iter().map(|message| message.id.as_str()).collect();
    let (payer, share) = choose_account(community, share);
    Ok(message_payer::set(ctx.conn, &ids, payer, share)?)
}

/// The budget's day at this time, counted from 1970. It is the day in China, as on the providers'
/// bills.
pub(crate) const fn to_day(time: Millis) -> i64 {
    time.saturating_add(BEIJING_OFFSET_MS).div_euclid(DAY_MS)
}

/// When the next day's budget begins.
pub(crate) const fn next_day_at(now: Millis) -> Millis {
    to_day(now).saturating_add(1).saturating_mul(DAY_MS).saturating_sub(BEIJING_OFFSET_MS)
}

fn load_sent_today(ctx: &mut Context<'_>, scope: &str, share: Share) -> Result<i64> {
    let counts = sms_count::list_for(ctx.conn, to_day(ctx.now), scope)?;
    Ok(counts.iter().find(|count| count.share == share).map_or(0, |count| count.sent))
}

/// How many messages of a share an estate has left today, after the unsent ones in these states.
/// The service may have fewer.
fn count_left(
    ctx: &mut Context<'_>,
    (estate, share): (&str, Share),
    unsent: &[MessageStatus],
) -> Result<i64> {
    let limits = ctx.budgets.load_for(ctx.conn, estate)?;
    let mut fewest = i64::MAX;
    for (payer, limit) in [(Some(estate), limits.sms_per_estate), (None, limits.sms_per_day)] {
        let sent = load_sent_today(ctx, payer.unwrap_or(SERVICE_SCOPE), share)?;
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

/// Whether one more message of this share could be sent today, after all that wait.
pub(crate) fn has_room(ctx: &mut Context<'_>, community: &Community, share: Share) -> Result<bool> {
    Ok(count_left(
        ctx,
        choose_account(community, share),
        &[MessageStatus::Waiting, MessageStatus::Sending],
    )? > 0)
}

/// How long a message that was just claimed has to wait because its share is spent; `None` if it
/// may be sent.
pub(crate) fn find_pause(ctx: &mut Context<'_>, claimed: &Message) -> Result<Option<Millis>> {
    let (estate, share) = message_payer::find(ctx.conn, &claimed.id)?;
    // The message itself is among those that are being sent.
    let is_spent = count_left(ctx, (estate.as_str(), share), &[MessageStatus::Sending])? < 0;
    Ok(is_spent.then_some(if claimed.urgent { CODE_PAUSE_MS } else { NOTICE_PAUSE_MS }))
}

/// Counts a message if its next state is the first to show that the provider has taken it. A
/// delivery report can overtake the provider's answer.
pub(crate) fn count_if_sent(ctx: &mut Context<'_>, row: &Message, next: Delivery) -> Result<()> {
    let is_taken = matches!(
        next,
        Delivery::Accepted { .. }
            | Delivery::Delivered { .. }
            | Delivery::Failed { because: Failure::Undeliverable, .. }
    );
    if is_taken && matches!(row.state, MessageStatus::Waiting | MessageStatus::Sending) {
        let (estate, share) = message_payer::find(ctx.conn, &row.id)?;
        lock_counts(ctx)?;
        for scope in [SERVICE_SCOPE, estate.as_str()] {
            sms_count::add(ctx.conn, to_day(ctx.now), scope, share, 1)?;
        }
    }
    Ok(())
}

/// Counts a message of no estate, or refuses it if its share is spent. Call it last in a
/// transaction, because it locks the counts.
pub fn spend(ctx: &mut Context<'_>, share: Share) -> Result<()> {
    lock_counts(ctx)?;
    let limit = ctx.budgets.load_for(ctx.conn, SERVICE_SCOPE)?.sms_per_day;
    if load_sent_today(ctx, SERVICE_SCOPE, share)? >= allowance(share, limit).unwrap_or(i64::MAX) {
        return Err(Refusal::SmsBudgetSpent { until: next_day_at(ctx.now) }.into());
    }
    sms_count::add(ctx.conn, to_day(ctx.now), SERVICE_SCOPE, share, 1)?;
    Ok(())
}

/// Takes back what [`spend`] counted at `spent_at`, because the message was not sent. Call it last
/// in a transaction, too.
pub(crate) fn refund(ctx: &mut Context<'_>, share: Share, spent_at: Millis) -> Result<()> {
    lock_counts(ctx)?;
    sms_count::add(ctx.conn, to_day(spent_at), SERVICE_SCOPE, share, -1)?;
    Ok(())
}

/// Locks one row that all senders take first, so that two of them cannot wait for each other's
/// counts. The first sender of a day also deletes what would show in which estates petitions were
/// signed.
fn lock_counts(ctx: &mut Context<'_>) -> Result<()> {
    let today = to_day(ctx.now);
    if sms_count::add(ctx.conn, today, SERVICE_SCOPE, Share::Operator, 0)? {
        sms_count::delete_petition_counts(ctx.conn, today)?;
    }
    Ok(())
}

/// The key and the size of a network address's limit on codes to typed numbers.
fn build_address_limit(ctx: &Context<'_>, address: IpAddr) -> (String, RateLimit) {
    // The interval is negative, so that an instance whose clock is behind still sends.
    let limit =
        RateLimit { max: ctx.budgets.sms_per_address, period: HOUR_MS, min_interval: -HOUR_MS };
    (ctx.vault.keyed_digest("typed_code_address", &[address.to_string().as_str()]), limit)
}

/// Refuses a network address that has had its codes to typed numbers for this hour.
pub(crate) fn check_address(ctx: &mut Context<'_>, address: Option<IpAddr>) -> Result<()> {
    let Some((key, limit)) = address.map(|address| build_address_limit(ctx, address)) else {
        return Ok(());
    };
    let until = code::find_rate_limit_end(ctx.conn, &key, ctx.now, limit)?;
    until.map_or(Ok(()), |until| Err(Refusal::AddressCodesSpent { until }.into()))
}

/// Counts a code to a typed number for the network address that asked for it.
pub(crate) fn count_address(ctx: &mut Context<'_>, address: Option<IpAddr>) -> Result<()> {
    let Some((key, limit)) = address.map(|address| build_address_limit(ctx, address)) else {
        return Ok(());
    };
    let until = code::consume_rate_limit(ctx.conn, &key, ctx.now, limit)?;
    until.map_or(Ok(()), |until| Err(Refusal::AddressCodesSpent { until }.into()))
}
