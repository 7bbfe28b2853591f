//! Gives the committee its roles at the desk, and takes them away: the director is the chair, and the others are members.
//!
//! The earlier body keeps its roles until somebody hands over, which is possible only once a new chair can sign in.

use crate::assembly::term::{Caretaker, Member, Office, Standing};
use crate::flows::audit::{self, Action};
use crate::flows::committee::{
    PollPurpose, StoredTerm, find_current, guards, list_running_polls, load_law_and_today, lock_current,
};
use crate::flows::invite::{self, InvitationLink, RoleOffer};
use crate::flows::roles::Role;
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result, rehearsal};
use crate::store::invitation;
use crate::store::membership::{self, Membership, StaffRow};

/// The roles of whoever runs the estate's affairs. Tellers, canvassers and supervisors do not change with the committee.
const COMMITTEE_ROLES: [Role; 2] = [Role::Chair, Role::Member];

pub(in crate::flows) fn supervises(access: &CommunityAccess) -> bool {
    access.roles().contains(&Role::Supervisor)
}

pub(in crate::flows) fn is_caretaker(access: &CommunityAccess, stored: &StoredTerm) -> bool {
    stored.term.caretaker.as_ref().is_some_and(|caretaker| caretaker.account.as_ref() == Some(&access.caller().account))
}

/// Only a chair takes a seat or the director's office from the account that has it, unless the committee cannot work.
pub(in crate::flows) fn check_may_displace(ctx: &mut Context<'_>, access: &CommunityAccess, stored: &StoredTerm) -> Result<()> {
    if access.roles().contains(&Role::Chair) || needs_caretaker(ctx, stored)? {
        return Ok(());
    }
    Err(Refusal::NoCaretakerNeeded.into())
}

fn list_roles(ctx: &mut Context<'_>, community: &str, account: &str) -> Result<Vec<Membership>> {
    let mut memberships = membership::list_in_community(ctx.conn, community, account)?;
    memberships.retain(|held| COMMITTEE_ROLES.contains(&held.role));
    Ok(memberships)
}

pub(in crate::flows) fn is_chair(ctx: &mut Context<'_>, community: &str, account: &str) -> Result<bool> {
    Ok(list_roles(ctx, community, account)?.iter().any(|held| held.role == Role::Chair))
}

/// Leaves an account with exactly this one of the committee's roles, or with none.
fn set_role(ctx: &mut Context<'_>, (community, by): (&str, Option<&str>), account: &str, role: Option<Role>) -> Result<()> {
    let held = list_roles(ctx, community, account)?;
    if let Some(role) = role.filter(|role| held.iter().all(|other| other.role != *role)) {
        let row = Membership {
            community_id: community.to_owned(),
            account_id: account.to_owned(),
            role,
            version: 1,
            buildings: "[]".to_owned(),
            property_staff: held.iter().any(|other| other.property_staff),
            granted_by: by.map(str::to_owned),
            granted_at: ctx.now,
        };
        membership::add(ctx.conn, &row)?;
        audit::record(ctx, community, by, Action::RolePassedOn, account, &[("role", role.as_str().into())])?;
    }
    for old in held.into_iter().filter(|old| Some(old.role) != role) {
        membership::remove(ctx.conn, (community, account, old.role), old.version)?;
        audit::record(ctx, community, by, Action::RoleRemoved, account, &[("role", old.role.as_str().into())])?;
        rehearsal::remove_role(ctx, (community, by), account, old.role)?;
    }
    Ok(())
}

/// Makes the roles follow the offices. Nobody gets a role who has none, because members give theirs up to stand for election.
pub(in crate::flows) fn match_offices(ctx: &mut Context<'_>, stored: &StoredTerm, by: Option<&str>) -> Result<()> {
    let community = stored.community.as_str();
    let mut at_desk = Vec::new();
    for member in stored.term.sitting() {
        if let Some(account) = member.account.as_deref()
            && !list_roles(ctx, community, account)?.is_empty()
        {
            at_desk.push((member.office, account));
        }
    }
    at_desk.sort_by_key(|(office, _)| *office);
    let Some((&(highest_office, first), others)) = at_desk.split_first() else { return Ok(()) };
    // Without a director, the next in rank stands in only if the estate would otherwise have no chair.
    if highest_office == Office::Director || membership::count(ctx.conn, community, Role::Chair)? == 0 {
        set_role(ctx, (community, by), first, Some(Role::Chair))?;
        for (_, account) in others {
            set_role(ctx, (community, by), account, Some(Role::Member))?;
        }
    }
    Ok(())
}

pub(in crate::flows) fn withdraw_invitation(ctx: &mut Context<'_>, community: &str, member: &mut Member) -> Result<()> {
    if let Some(id) = member.invitation.take() {
        invitation::withdraw(ctx.conn, community, &id)?;
    }
    Ok(())
}

/// Withdraws the links that an account has made for members. A chair's would outlast the role, and let their maker back in.
fn withdraw_invitations_by(ctx: &mut Context<'_>, stored: &mut StoredTerm, account: &str) -> Result<()> {
    let mut links = invitation::page(ctx.conn, &stored.community, "", i64::MAX)?;
    links.retain(|link| link.invited_by.as_deref() == Some(account));
    for member in &mut stored.term.members {
        if links.iter().any(|link| member.invitation.as_ref() == Some(&link.id)) {
            withdraw_invitation(ctx, &stored.community, member)?;
        }
    }
    Ok(())
}

/// Ends the access of a member who no longer sits.
pub(in crate::flows) fn end_access(ctx: &mut Context<'_>, stored: &mut StoredTerm, by: Option<&str>, id: &str) -> Result<()> {
    let Some(member) = stored.term.find_member_mut(id) else { return Ok(()) };
    withdraw_invitation(ctx, &stored.community, member)?;
    if let Some(account) = member.account.clone() {
        set_role(ctx, (&stored.community, by), &account, None)?;
        withdraw_invitations_by(ctx, stored, &account)?;
    }
    match_offices(ctx, stored, by)
}

/// Gives access back to a member whose departure was a mistake.
pub(in crate::flows) fn restore_access(ctx: &mut Context<'_>, stored: &StoredTerm, by: Option<&str>, id: &str) -> Result<()> {
    if let Some(account) = stored.term.sitting().find(|member| member.id == id).and_then(|member| member.account.as_deref())
        && list_roles(ctx, &stored.community, account)?.is_empty()
    {
        set_role(ctx, (&stored.community, by), account, Some(Role::Member))?;
    }
    match_offices(ctx, stored, by)
}

/// Records that a member is somebody who already works at the desk. The account that had the seat loses its role.
pub(in crate::flows) fn link_staff(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored: &mut StoredTerm,
    id: &str,
    account: &str,
) -> Result<()> {
    if stored.term.sitting().any(|member| member.id == id && member.account.is_some()) {
        check_may_displace(ctx, access, stored)?;
    }
    let is_taken = stored.term.sitting().any(|member| member.account.as_deref() == Some(account));
    if is_taken || list_roles(ctx, &stored.community, account)?.is_empty() {
        let messages = [
            "请选一位组长或成员，这个账号还不能属于别的委员",
            "Choose a chair or a member whose account belongs to nobody else on the committee",
        ];
        return Err(Error::field("/account", "unknown", messages));
    }
    let member = stored.term.find_member_mut(id).filter(|member| member.standing() == Standing::Sitting);
    let member = member.ok_or(Refusal::NotSitting)?;
    withdraw_invitation(ctx, &stored.community, member)?;
    if let Some(earlier) = member.account.replace(account.to_owned()) {
        set_role(ctx, (access.community(), Some(access.caller().account.as_str())), &earlier, None)?;
    }
    Ok(())
}

/// Whether the committee cannot run the desk itself, so that the supervisor may name a chair: the term has ended, too few are
/// left, the next committee is being elected, nobody is chair, or a chair's recall is being voted on.
pub(crate) fn needs_caretaker(ctx: &mut Context<'_>, stored: &StoredTerm) -> Result<bool> {
    let (law, today) = load_law_and_today(ctx, &stored.community)?;
    let has_no_chair = membership::count(ctx.conn, &stored.community, Role::Chair)? == 0;
    let is_electing = list_running_polls(ctx, stored)?.iter().any(|poll| poll.purpose == PollPurpose::Renewal);
    if has_no_chair || is_electing || stored.term.has_ended(today) || stored.term.has_too_few(law) {
        return Ok(true);
    }
    for member in stored.term.sitting() {
        if let Some(account) = &member.account
            && is_chair(ctx, &stored.community, account)?
            && guards::is_being_recalled(ctx, stored, member)?
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Invites a member to the role of their office, or a caretaker if `member` is `None`. An earlier link stops working.
pub(crate) fn invite_member(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored: &mut StoredTerm,
    member: Option<&str>,
) -> Result<InvitationLink> {
    let community = access.community();
    let create_link = |ctx: &mut Context<'_>, role, name| {
        let offer = RoleOffer { role, buildings: Vec::new(), property_staff: false, name };
        invite::create_role_link(ctx, community, Some(&access.caller().account), offer)
    };
    let link = if let Some(id) = member {
        if stored.term.has_ended(load_law_and_today(ctx, community)?.1) {
            return Err(Refusal::TermEnded.into());
        }
        let is_by_chair = access.roles().contains(&Role::Chair);
        // Whoever accepts the link takes the seat from the account that has it.
        if stored.term.sitting().any(|member| member.id == id && member.account.is_some()) {
            check_may_displace(ctx, access, stored)?;
        }
        let member = stored.term.find_member_mut(id).filter(|member| member.standing() == Standing::Sitting);
        let member = member.ok_or(Refusal::NotSitting)?;
        withdraw_invitation(ctx, community, member)?;
        let role = if member.office == Office::Director { Role::Chair } else { Role::Member };
        let link = create_link(ctx, role, Some(member.name.chars().take(crate::flows::fields::MAX_NAME_LEN).collect()))?;
        (member.invitation, member.is_invited_by_chair) = (Some(link.id.clone()), is_by_chair);
        link
    } else {
        if !supervises(access) || !needs_caretaker(ctx, stored)? {
            return Err(Refusal::NoCaretakerNeeded.into());
        }
        if let Some(earlier) = &stored.term.caretaker {
            invitation::withdraw(ctx.conn, community, &earlier.invitation)?;
        }
        let link = create_link(ctx, Role::Chair, None)?;
        stored.term.caretaker = Some(Caretaker { invitation: link.id.clone(), account: None });
        link
    };
    stored.save(ctx)?;
    Ok(link)
}

/// Who made an invitation of the current term.
pub(crate) enum Inviter {
    /// The link outlasts the role, because the earlier chair hands over before all members have joined.
    Chair,
    Supervisor,
}

/// Returns `None` if the invitation is not one of the current term.
pub(crate) fn find_inviter(ctx: &mut Context<'_>, community: &str, id: &str) -> Result<Option<Inviter>> {
    let Some(StoredTerm { term, .. }) = find_current(ctx, community)? else { return Ok(None) };
    if let Some(member) = term.sitting().find(|member| member.invitation.as_deref() == Some(id)) {
        return Ok(Some(if member.is_invited_by_chair { Inviter::Chair } else { Inviter::Supervisor }));
    }
    Ok(term.caretaker.filter(|caretaker| caretaker.invitation == id).map(|_| Inviter::Supervisor))
}

/// Records who has accepted an invitation of the current term. Other invitations are ignored.
pub(crate) fn link_account(ctx: &mut Context<'_>, community: &str, invitation: &str, account: &str) -> Result<()> {
    if find_inviter(ctx, community, invitation)?.is_none() {
        return Ok(());
    }
    let Some(mut stored) = lock_current(ctx, community)? else { return Ok(()) };
    if let Some(caretaker) = stored.term.caretaker.as_mut().filter(|caretaker| caretaker.invitation == invitation) {
        caretaker.account = Some(account.to_owned());
        return stored.save(ctx);
    }
    let is_invited = |member: &Member| member.invitation.as_deref() == Some(invitation);
    if stored.term.sitting().any(|member| !is_invited(member) && member.account.as_deref() == Some(account)) {
        return Err(Refusal::RoleHeld.into());
    }
    let Some(member) = stored.term.members.iter_mut().find(|member| is_invited(member)) else { return Ok(()) };
    member.invitation = None;
    // One person has one account: the one that they had before would outlast their seat.
    if let Some(earlier) = member.account.replace(account.to_owned()).filter(|earlier| earlier != account) {
        set_role(ctx, (community, Some(account)), &earlier, None)?;
    }
    match_offices(ctx, &stored, Some(account))?;
    stored.save(ctx)
}

/// Whose roles a hand-over would end: everybody's but the committee's, or after the term everybody's but the caretaker's. `None`
/// while none of those who stay is a chair.
pub(crate) fn list_leaving_staff(ctx: &mut Context<'_>, stored: &StoredTerm) -> Result<Option<Vec<StaffRow>>> {
    let (_, today) = load_law_and_today(ctx, &stored.community)?;
    let staying: Vec<&String> = if stored.term.has_ended(today) {
        stored.term.caretaker.iter().filter_map(|caretaker| caretaker.account.as_ref()).collect()
    } else {
        stored.term.sitting().filter_map(|member| member.account.as_ref()).collect()
    };
    let mut staff = membership::page(ctx.conn, &stored.community, ("", ""), i64::MAX)?;
    staff.retain(|row| COMMITTEE_ROLES.contains(&row.membership.role));
    let (stay, mut leave): (Vec<_>, Vec<_>) = staff.into_iter().partition(|row| staying.contains(&&row.membership.account_id));
    leave.dedup_by(|one, other| one.membership.account_id == other.membership.account_id);
    Ok(stay.iter().any(|row| row.membership.role == Role::Chair).then_some(leave))
}

/// 交接: ends the roles of the earlier body.
pub(crate) fn hand_over(ctx: &mut Context<'_>, access: &CommunityAccess, stored: &mut StoredTerm) -> Result<()> {
    let (community, by) = (access.community(), Some(access.caller().account.as_str()));
    for row in list_leaving_staff(ctx, stored)?.ok_or(Refusal::NoSuccessor)? {
        set_role(ctx, (community, by), &row.membership.account_id, None)?;
    }
    let (_, today) = load_law_and_today(ctx, community)?;
    if !stored.term.has_ended(today) {
        stored.term.handed_over_on = stored.term.handed_over_on.or(Some(today));
        stored.term.caretaker = None;
    }
    audit::record_in_community(ctx, access, Action::TermHandedOver, &stored.id, &[])?;
    stored.save(ctx)
}
