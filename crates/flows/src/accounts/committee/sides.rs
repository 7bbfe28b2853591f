//! Determines whether somebody acts for the committee or the subdistrict office, and whether the
//! committee is functioning. A change of power needs both sides.

use jiff::ToSpan as _;
use yepiao_assembly::term::proposal::{Proposal, Side};
use yepiao_store::accounts::{account, membership};

use crate::accounts::committee::{StoredTerm, load_law_and_day, load_law_and_today, roles};
use crate::accounts::prelude::*;
use crate::accounts::{access, offices};

/// How many days after a new committee is recorded the subdistrict office may give it console
/// access without the old committee's consent.
const TAKING_OFFICE_DAYS: i64 = 90;

/// Whether a committee is able to function.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CommitteeStatus {
    /// The term has ended, too few members are left, or nobody is chair.
    Lapsed,
    /// A new committee is waiting for console access, or only a caretaker is in charge.
    Interim,
    /// The committee has its own chair.
    Working,
}

pub(super) fn list_accounts(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    role: Role,
) -> Result<Vec<AccountId>> {
    let staff = membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?
        .into_iter()
        .map(|row| row.membership);
    Ok(staff
        .filter(|membership| membership.role == role)
        .map(|membership| membership.account_id)
        .collect())
}

pub(crate) fn find_committee_status(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<CommitteeStatus> {
    let term = &stored_term.term;
    let (law, today) = load_law_and_today(ctx, &stored_term.community)?;
    let mut chairs = list_accounts(ctx, &stored_term.community, Role::Chair)?;
    if term.has_ended(today) || term.has_too_few(law) || chairs.is_empty() {
        return Ok(CommitteeStatus::Lapsed);
    }

    chairs.retain(|chair| !term.is_caretaker(chair));
    // A committee that a chair entered manually belongs to that chair, even if no seat is linked to
    // an account.
    let is_taking_office = (term.poll.is_some() || term.entered_by == Some(Side::Street))
        && term.handed_over_on.is_none()
        && term
            .recorded_on
            .is_some_and(|day| today <= day.saturating_add(TAKING_OFFICE_DAYS.days()))
        && chairs.iter().all(|chair| term.find_seat(chair).is_none());
    Ok(if chairs.is_empty() || is_taking_office {
        CommitteeStatus::Interim
    } else {
        CommitteeStatus::Working
    })
}

/// Returns which side the caller acts for when changing the term. A chair who is also a supervisor
/// acts for the committee.
pub(crate) fn find_side(access: &CommunityAccess, stored_term: Option<&StoredTerm>) -> Side {
    let is_caretaker = stored_term
        .is_some_and(|stored_term| stored_term.term.is_caretaker(&access.caller().account));
    if access.roles().contains(&Role::Chair) && !is_caretaker {
        Side::Committee
    } else {
        Side::Street
    }
}

/// Whether an account supervises the community, by its role or through an office.
pub(crate) fn supervises(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<bool> {
    Ok(membership::list_in_community(ctx.conn, community, account)?
        .iter()
        .any(|held| held.role == Role::Supervisor)
        || access::is_office_staff(ctx, account, community)?)
}

/// Whether anybody supervises the community, apart from the account `except`.
pub(crate) fn has_supervisor(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    except: Option<&AccountId>,
) -> Result<bool> {
    Ok(list_accounts(ctx, community, Role::Supervisor)?
        .iter()
        .any(|account| Some(account) != except)
        || offices::has_other_supervising_staff(ctx, community, except)?)
}

/// Whether the caller can be the second approver of this proposal. Its author never can, whatever
/// their roles.
pub(crate) fn is_second_party(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    proposal: &Proposal,
) -> Result<bool> {
    let caller = access.caller();
    let proposer = AccountId::new(&proposal.by);
    if caller.account == proposer {
        return Ok(false);
    }

    Ok(match proposal.waits_for {
        Side::Committee => {
            caller.is_operator || find_side(access, Some(stored_term)) == Side::Committee
        }
        Side::Street if access.roles().contains(&Role::Supervisor) => true,
        Side::Street => {
            caller.is_operator
                && !proposal.is_in_force()
                && !has_supervisor(ctx, access.community(), Some(&proposer))?
        }
    })
}

/// Whether an account is a caretaker's, or was invited from outside the committee after its term
/// had ended.
fn is_outside_appointee(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    account: &AccountId,
) -> Result<bool> {
    let term = &stored_term.term;
    let community = &stored_term.community;
    if term.find_seat(account).is_some() {
        return Ok(false);
    }
    if term.is_caretaker(account) {
        return Ok(true);
    }

    for held in roles::list_roles(ctx, community, account)? {
        if !term.has_ended(load_law_and_day(ctx, community, held.granted_at)?.1) {
            continue;
        }
        // Links created from the command line have no inviter.
        let Some(inviter) = held.granted_by else { return Ok(true) };
        if account::by_id(ctx.conn, &inviter)?.is_some_and(|row| row.operator)
            || supervises(ctx, community, &inviter)?
        {
            return Ok(true);
        }
    }

    Ok(false)
}

/// Whether the caller acts in place of a committee whose term has ended. This applies to people who
/// were appointed from outside the committee, and to those they invited.
pub(super) fn acts_as_caretaker(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
) -> Result<bool> {
    let caller = &access.caller().account;
    if stored_term.term.find_seat(caller).is_some() {
        return Ok(false);
    }

    let inviters = roles::list_roles(ctx, access.community(), caller)?
        .into_iter()
        .filter_map(|held| held.granted_by);
    for account in inviters.chain([caller.to_owned()]) {
        if is_outside_appointee(ctx, stored_term, &account)? {
            return Ok(true);
        }
    }
    Ok(false)
}
