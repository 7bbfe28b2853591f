//! Restrictions on people who face a recall or whose term has ended. Polls, lists, rolls and
//! invitations all use these checks.
//!
//! A member named in a draft recall cannot run that poll, edit the committee, manage invitations,
//! remove roles or reset passwords. Once the recall is published, they also cannot change the roll,
//! phone numbers, building assignments, property company accounts or community settings, or take
//! down or restore content. Links that they created are suspended.

use yepiao_assembly::convener::Convener;
use yepiao_assembly::spelling::name;
use yepiao_assembly::term::Member;
use yepiao_election::package::Part;
use yepiao_store::accounts::{account, membership};

use crate::accounts::committee::sides::{self, CommitteeStatus};
use crate::accounts::committee::{
    PollPurpose, RunningPoll, StoredTerm, find_current, list_running_polls, load_law_and_today,
    lock_current, roles,
};
use crate::base::prelude::*;
use crate::{CommunityAccess, Permission};

/// Lists the committee seats for which a recall would restrict this account.
///
/// Normally this is just the account's linked seat. Many accounts have no linked seat, so their
/// current and former names are also matched against unlinked seats.
pub(crate) fn list_own_seats<'t>(
    ctx: &mut Context<'_>,
    stored_term: &'t StoredTerm,
    account: &AccountId,
) -> Result<Vec<&'t Member>> {
    let term = &stored_term.term;
    let linked = stored_term.term.find_seat(account);
    if linked.is_some()
        || term.is_caretaker(account)
        || roles::list_roles(ctx, &stored_term.community, account)?.is_empty()
    {
        return Ok(linked.into_iter().collect());
    }

    let account_name = account::by_id(ctx.conn, account)?.map_or_default(|row| row.name);
    let is_namesake = |member: &Member| {
        name::is_same(&member.name, &account_name)
            || member.former_namesakes.iter().any(|id| id == account.as_str())
    };
    Ok(term.sitting().filter(|member| member.account.is_none() && is_namesake(member)).collect())
}

/// The ids of the seats that match an account only by its current name.
fn list_seats_by_name(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    account: &AccountId,
) -> Result<Vec<String>> {
    let mut seats = list_own_seats(ctx, stored_term, account)?;
    seats.retain(|member| {
        member.account.is_none() && member.former_namesakes.iter().all(|id| id != account.as_str())
    });
    Ok(seats.into_iter().map(|member| member.id.clone()).collect())
}

/// Before an account is renamed, records its id on every committee seat with the same name.
///
/// This stops a member from escaping recall restrictions by changing their name. It locks
/// communities, so call it before locking the account.
pub(crate) fn record_former_name(ctx: &mut Context<'_>, account: &AccountId) -> Result<()> {
    let memberships = membership::list_by_account(ctx.conn, account)?;
    for community in memberships.into_iter().map(|held| held.community_id).collect::<BTreeSet<_>>()
    {
        let Some(unlocked) = find_current(ctx, &community)? else { continue };
        let seats = list_seats_by_name(ctx, &unlocked, account)?;
        if seats.is_empty() {
            continue;
        }

        let Some(mut stored_term) = lock_current(ctx, &community)? else { continue };
        for member in
            stored_term.term.members.iter_mut().filter(|member| seats.contains(&member.id))
        {
            member.former_namesakes.push(account.to_string());
        }
        stored_term.save(ctx)?;
    }
    Ok(())
}

/// Whether this member is restricted by a public recall or a recently drafted one.
pub(crate) fn is_being_recalled(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    member: &Member,
) -> Result<bool> {
    Ok(list_running_polls(ctx, stored_term)?.iter().any(|poll| poll.bound.contains(&member.id)))
}

/// Lists the public and recently drafted recalls that restrict an account.
fn list_recalls_against(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    account: &AccountId,
) -> Result<Vec<RunningPoll>> {
    let seats = list_own_seats(ctx, stored_term, account)?;
    if seats.is_empty() {
        return Ok(Vec::new());
    }

    let mut polls = list_running_polls(ctx, stored_term)?;
    polls.retain(|poll| seats.iter().any(|member| poll.bound.contains(&member.id)));
    Ok(polls)
}

/// Whether the account belongs to a member who is restricted by a recall.
pub(crate) fn is_account_being_recalled(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    account: &AccountId,
) -> Result<bool> {
    Ok(!list_recalls_against(ctx, stored_term, account)?.is_empty())
}

/// Refuses a caller who faces a recall. They could otherwise remove the people who run that poll.
pub(crate) fn check_no_own_recall(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
) -> Result<()> {
    if is_account_being_recalled(ctx, stored_term, &access.caller().account)? {
        Err(Refusal::OwnRecall.into())
    } else {
        Ok(())
    }
}

/// Refuses any change to the staff if the caller faces a recall.
pub(crate) fn check_may_change_staff(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<()> {
    let Some(stored_term) = find_current(ctx, access.community())? else { return Ok(()) };
    check_no_own_recall(ctx, access, &stored_term)
}

/// Prevents a caretaker from taking console access away from a member of a functioning committee.
/// The restriction ends once the next committee's election is public, because members who stand in
/// it must give up their roles.
pub(crate) fn check_may_displace(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
) -> Result<()> {
    let Some(stored_term) = find_current(ctx, access.community())? else { return Ok(()) };
    let term = &stored_term.term;
    let caller = &access.caller().account;
    if account == caller || !term.is_caretaker(caller) || term.find_seat(account).is_none() {
        return Ok(());
    }

    let is_electing = list_running_polls(ctx, &stored_term)?
        .iter()
        .any(|poll| poll.is_public && poll.purpose == PollPurpose::Renewal);
    if is_electing || sides::find_committee_status(ctx, &stored_term)? != CommitteeStatus::Working {
        Ok(())
    } else {
        Err(Refusal::NotSuperior.into())
    }
}

/// Whether this is the account of a member whose recall is public, and neither final nor cancelled.
pub(crate) fn is_under_recall(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<bool> {
    let Some(stored_term) = find_current(ctx, community)? else { return Ok(false) };
    Ok(list_recalls_against(ctx, &stored_term, account)?.iter().any(|poll| poll.is_public))
}

/// Refuses a caller whose recall is public.
pub(crate) fn check_not_under_recall(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<()> {
    if is_under_recall(ctx, access.community(), &access.caller().account)? {
        Err(Refusal::OwnRecall.into())
    } else {
        Ok(())
    }
}

/// Denies any permission that would let a member facing recall choose the voters or rules for that
/// recall. Every access check calls this function, so all routes are covered.
pub(crate) fn check_permission_not_suspended(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<()> {
    if matches!(
        access.permission(),
        Permission::ImportRoll
            | Permission::ReviewClaims
            | Permission::DecideClaims
            | Permission::Change
    ) {
        check_not_under_recall(ctx, access)
    } else {
        Ok(())
    }
}

fn find_ended_term(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Option<StoredTerm>> {
    let Some(stored_term) = find_current(ctx, community)? else { return Ok(None) };
    let (_, today) = load_law_and_today(ctx, community)?;
    Ok(stored_term.term.has_ended(today).then_some(stored_term))
}

/// Whether a vote in these buildings and stairwells counts as community-wide. Any vote in more than
/// one building does, because listing every building would otherwise bypass the check.
pub(crate) fn is_community_wide(scope: &[Part]) -> bool {
    scope.first().is_none_or(|first| scope.iter().any(|part| part.building != first.building))
}

/// Checks that the caller may put a proposal to the owners in a poll or a recorded vote.
///
/// A committee cannot call a vote after its term has ended. Its members cannot call a
/// community-wide vote under another body's name either, because the convener is not verified. They
/// can still help the owners of one stairwell to vote, for example on a lift.
pub(crate) fn check_may_convene(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    convener: Convener,
    is_whole_community: bool,
) -> Result<()> {
    let Some(stored_term) = find_ended_term(ctx, access.community())? else { return Ok(()) };
    if convener == Convener::OwnersCommittee
        || (is_whole_community && !sides::acts_as_caretaker(ctx, access, &stored_term)?)
    {
        return Err(Refusal::TermEnded.into());
    }
    Ok(())
}

/// Like [`check_may_convene`], for the election of a whole committee. The outgoing members may run
/// it on behalf of another body, because the community may have no other staff.
pub(crate) fn check_may_convene_election(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    convener: Convener,
) -> Result<()> {
    check_may_convene(ctx, access, convener, false)
}
