//! One-time codes for the [`second_factor`] of staff accounts. They have the same format, lifetime
//! and attempt limit as owners' codes.
//!
//! They belong to no community, so they bypass the queue and the caller sends them after
//! committing. They need no challenge, because requesting or entering one requires the password or
//! a session.

use subtle::ConstantTimeEq as _;
use yepiao_election::serial::typed_characters;
use yepiao_store::accounts::sign_in::{self, SignInEvent};
use yepiao_store::accounts::staff_code::{self, StaffCode};
use yepiao_store::accounts::{account, company_staff, membership, office};
use yepiao_store::owners::code::{self, RateLimit};

use super::{CODE_TTL, MAX_ATTEMPTS, MIN_INTERVAL, generate_code};
use crate::accounts::prelude::*;
use crate::accounts::second_factor::{self, CodeRecipient, EnteredCode};
use crate::owners::sms_budget::{self, Share};

/// Limits the codes from one account to one phone. Carriers would drop any further codes.
const PHONE_LIMIT: RateLimit =
    RateLimit { max: 10, period: TimeDelta::days(1), min_interval: MIN_INTERVAL };
/// Limits the codes that one account can send to manually entered numbers.
const TYPED_LIMIT: RateLimit =
    RateLimit { max: 5, period: TimeDelta::days(1), min_interval: TimeDelta::ZERO };
/// Limits the codes for one [`Group`], so that a chair who creates many accounts cannot use up
/// everyone else's sign-in messages. The interval is negative to allow for requests that are
/// processed out of order.
const GROUP_LIMIT: RateLimit =
    RateLimit { max: 600, period: TimeDelta::days(1), min_interval: TimeDelta::days(-1) };
/// Limits the codes that one [`Group`] can send to unverified numbers.
const UNVERIFIED_LIMIT: RateLimit =
    RateLimit { max: 200, period: TimeDelta::days(1), min_interval: TimeDelta::days(-1) };
/// Limits the password reset notices sent to one account.
const RESET_NOTICE_LIMIT: RateLimit =
    RateLimit { max: 3, period: TimeDelta::days(1), min_interval: TimeDelta::ZERO };
/// Lifetime of an operator-issued code, in minutes. It allows time to pass the code on by phone.
pub const OPERATOR_CODE_MINUTES: i64 = 30;
/// The placeholder used instead of a phone number for operator-issued codes.
const OPERATOR: &str = "operator";

/// A code that is stored, with the phone to send it to.
pub struct IssuedCode {
    id: String,
    /// The keys of the rate limits that this code counts against.
    limit_keys: Vec<String>,
    share: Share,
    pub phone: Zeroizing<String>,
    pub code: Zeroizing<String>,
    pub expires_at: Timestamp,
    pub resend_at: Timestamp,
}

fn digest_recipient(ctx: &Context<'_>, account: &AccountId, phone: &str) -> String {
    ctx.vault.keyed_digest("staff_code_recipient", &[account, phone])
}

fn digest_code(ctx: &Context<'_>, id: &str, code: &str) -> String {
    ctx.vault.keyed_digest("staff_code", &[id, code])
}

/// Stores a new code, and returns its id and digits.
fn store_code(
    ctx: &mut Context<'_>,
    recipient_digest: String,
    expires_at: Timestamp,
) -> Result<(String, Zeroizing<String>)> {
    let id = ctx.new_uuid();
    let code = generate_code(ctx.rng);
    let row = StaffCode {
        digest: digest_code(ctx, &id, &code),
        id,
        recipient_digest,
        attempts: 0,
        expires_at,
    };
    staff_code::add(ctx.conn, &row)?;
    Ok((row.id, code))
}

/// Accounts that share a daily message quota. Accounts that a chair can create never share a group
/// with operators, offices or supervisors.
struct Group {
    /// The key of [`GROUP_LIMIT`].
    key: String,
    /// The key of [`UNVERIFIED_LIMIT`].
    unverified_key: String,
    /// The SMS allocation to charge. Operators have no limit, since they must sign in to raise it.
    share: Share,
}

fn find_group(ctx: &mut Context<'_>, id: &AccountId) -> Result<Group> {
    let roles = membership::list_by_account(ctx.conn, id)?;
    let (kind, scope_id, share) = if account::by_id(ctx.conn, id)?.is_some_and(|row| row.operator) {
        ("operators", String::new(), Share::Operator)
    } else if let Some(office) = office::list_by_account(ctx.conn, id)?.into_iter().next() {
        ("office", office.id.into(), Share::SignIn)
    } else if let Some(row) = roles.iter().find(|row| row.role == Role::Supervisor) {
        ("supervisors", row.community_id.to_string(), Share::SignIn)
    } else {
        // All accounts without a community share one group.
        let mut communities = roles
            .into_iter()
            .map(|row| row.community_id)
            .chain(company_staff::list_communities(ctx.conn, id)?);
        ("staff", communities.next().map_or_default(String::from), Share::SignIn)
    };

    let key = ctx.vault.keyed_digest("staff_code_group", &[kind, scope_id.as_str()]);
    let unverified_key = ctx.vault.keyed_digest("staff_code_unproved", &[kind, scope_id.as_str()]);
    Ok(Group { key, unverified_key, share })
}

pub fn create(ctx: &mut Context<'_>, recipient: &CodeRecipient) -> Result<IssuedCode> {
    let account = &recipient.account;
    let recipient_digest = digest_recipient(ctx, account, &recipient.phone);
    let Group { key, unverified_key, share } = find_group(ctx, account)?;

    let mut limits = vec![(recipient_digest.clone(), PHONE_LIMIT)];
    if recipient.is_typed {
        limits.push((ctx.vault.keyed_digest("staff_code_typed", &[account]), TYPED_LIMIT));
    }
    if recipient.is_typed || !sign_in::has_event(ctx.conn, account, SignInEvent::Code)? {
        limits.push((unverified_key, UNVERIFIED_LIMIT));
    }
    limits.push((key, GROUP_LIMIT));

    for (key, limit) in &limits {
        if let Some(until) = code::consume_rate_limit(ctx.conn, key, ctx.now, *limit)? {
            return Err(Refusal::CodeTooSoon { until }.into());
        }
    }

    let expires_at = ctx.now + CODE_TTL;
    let resend_at = ctx.now + MIN_INTERVAL;
    let (id, code) = store_code(ctx, recipient_digest, expires_at)?;
    sms_budget::spend(ctx, share)?;

    let limit_keys = limits.into_iter().map(|(key, _)| key).collect();
    Ok(IssuedCode {
        id,
        limit_keys,
        share,
        phone: recipient.phone.clone(),
        code,
        expires_at,
        resend_at,
    })
}

/// Cancels a code that could not be sent, so that requests during an SMS outage do not use up the
/// daily limit. The code still counts if someone has already tried to guess it.
pub fn cancel(ctx: &mut Context<'_>, issued: &IssuedCode) -> Result<()> {
    if staff_code::delete_untried(ctx.conn, &issued.id)? {
        for key in &issued.limit_keys {
            staff_code::refund_rate_limit(ctx.conn, key)?;
        }
    }

    // Always refund the SMS quota, or one account with a number that the provider rejects could use
    // it up for everyone.
    sms_budget::refund(ctx, issued.share, issued.expires_at - CODE_TTL)
}

/// Creates a code for the operator to give to someone who cannot receive SMS.
pub fn create_from_cli(ctx: &mut Context<'_>, account: &AccountId) -> Result<Zeroizing<String>> {
    let recipient_digest = digest_recipient(ctx, account, OPERATOR);
    let expires_at = ctx.now + TimeDelta::minutes(OPERATOR_CODE_MINUTES);
    let (_, code) = store_code(ctx, recipient_digest, expires_at)?;
    audit::record_in_service(ctx, None, Action::SignInCodeMade, account, &[])?;
    Ok(code)
}

/// Checks codes, and uses them up only if all are right. A refusal is returned inside `Ok`, so that
/// the attempt is counted.
pub(crate) fn check(
    ctx: &mut Context<'_>,
    account: &AccountId,
    entered: &[EnteredCode<'_>],
) -> Result<Result<(), Refusal>> {
    let mut matched_ids = Vec::new();
    for code in entered {
        let input = Zeroizing::new(typed_characters(code.input).collect::<String>());
        let mut candidates = Vec::new();
        for phone in code.phone.into_iter().chain(code.takes_operators.then_some(OPERATOR)) {
            let recipient_digest = digest_recipient(ctx, account, phone);
            let rows =
                staff_code::increment_attempts(ctx.conn, &recipient_digest, ctx.now, MAX_ATTEMPTS)?;
            candidates.extend(rows);
        }
        if candidates.is_empty() {
            return Ok(Err(Refusal::CodeWorthless));
        }

        let is_match = |id: &str, digest: &str| {
            bool::from(digest.as_bytes().ct_eq(digest_code(ctx, id, &input).as_bytes()))
        };
        let Some((id, _)) = candidates.into_iter().find(|(id, digest)| is_match(id, digest)) else {
            return Ok(Err(Refusal::CodeWrong));
        };
        matched_ids.push(id);
    }

    for id in matched_ids {
        if !staff_code::delete(ctx.conn, &id)? {
            return Ok(Err(Refusal::CodeWorthless));
        }
    }
    Ok(Ok(()))
}

/// Returns the phone number to notify about an account's password reset link. Returns `None` if the
/// account has no number or a daily limit has been reached.
pub fn reserve_reset_notice(
    ctx: &mut Context<'_>,
    account: &AccountId,
) -> Result<Option<Zeroizing<String>>> {
    let Some(phone) = second_factor::find_phone(ctx, account)? else { return Ok(None) };
    let Group { key, unverified_key, share } = find_group(ctx, account)?;

    let mut limits = vec![(ctx.vault.keyed_digest("reset_notice", &[account]), RESET_NOTICE_LIMIT)];
    if !sign_in::has_event(ctx.conn, account, SignInEvent::Code)? {
        limits.push((unverified_key, UNVERIFIED_LIMIT));
    }
    limits.push((key, GROUP_LIMIT));

    for (key, limit) in limits {
        if code::consume_rate_limit(ctx.conn, &key, ctx.now, limit)?.is_some() {
            return Ok(None);
        }
    }

    sms_budget::spend(ctx, share)?;
    Ok(Some(phone))
}
