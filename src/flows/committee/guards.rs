//! Stops a member whose recall is being voted on from changing the staff or the term.

use crate::assembly::term::Member;
use crate::flows::committee::{StoredTerm, find_current, list_running_polls};
use crate::flows::{CommunityAccess, Context, Refusal, Result};

pub(in crate::flows) fn is_being_recalled(ctx: &mut Context<'_>, stored: &StoredTerm, member: &Member) -> Result<bool> {
    Ok(list_running_polls(ctx, stored)?.iter().any(|poll| poll.recalled.contains(&member.id)))
}

/// Whether this is the account of a member whose recall is being voted on.
pub(in crate::flows) fn is_account_being_recalled(ctx: &mut Context<'_>, stored: &StoredTerm, account: &str) -> Result<bool> {
    match stored.term.sitting().find(|member| member.account.as_deref() == Some(account)) {
        Some(member) => is_being_recalled(ctx, stored, member),
        None => Ok(false),
    }
}

/// Refuses a member whose recall is being voted on, who could otherwise remove those who run it.
pub(in crate::flows) fn check_no_own_recall(ctx: &mut Context<'_>, access: &CommunityAccess, stored: &StoredTerm) -> Result<()> {
    if is_account_being_recalled(ctx, stored, &access.caller().account)? { Err(Refusal::OwnRecall.into()) } else { Ok(()) }
}

/// Refuses a change of the staff by a member whose recall is being voted on.
pub(crate) fn check_may_change_staff(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let Some(stored) = find_current(ctx, access.community())? else { return Ok(()) };
    check_no_own_recall(ctx, access, &stored)
}
