//! Stops a member whose recall is being voted on from changing the staff or the term.

use crate::assembly::term::Member;
use crate::flows::accounts::committee::{StoredTerm, find_current, list_running_polls};
use crate::flows::{CommunityAccess, Context, Refusal, Result};

pub(in crate::flows) fn is_being_recalled(ctx: &mut Context<'_>, stored_term: &StoredTerm, member: &Member) -> Result<bool> {
    Ok(list_running_polls(ctx, stored_term)?.iter().any(|poll| poll.recalled.contains(&member.id)))
}

/// Whether this is the account of a member whose recall is being voted on.
pub(in crate::flows) fn is_account_being_recalled(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    account: &str,
) -> Result<bool> {
    match stored_term.term.sitting().find(|member| member.account.as_deref() == Some(account)) {
        Some(member) => is_being_recalled(ctx, stored_term, member),
        None => Ok(false),
    }
}

/// Refuses a caller whose own recall is being voted on. They could otherwise remove the people who run that poll.
pub(in crate::flows) fn check_no_own_recall(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
) -> Result<()> {
    if is_account_being_recalled(ctx, stored_term, &access.caller().account)? { Err(Refusal::OwnRecall.into()) } else { Ok(()) }
}

/// Refuses any change to the staff if the caller's own recall is being voted on.
pub(crate) fn check_may_change_staff(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let Some(stored_term) = find_current(ctx, access.community())? else { return Ok(()) };
    check_no_own_recall(ctx, access, &stored_term)
}
