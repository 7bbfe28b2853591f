//! Grants and removes the staff roles of committee members: the director gets the role `chair`, and
//! the others get `member`.
//!
//! The previous committee or preparatory group keeps its roles until the hand-over, which is
//! possible only once a new chair can sign in.

use yepiao_assembly::term::proposal::Side;
use yepiao_assembly::term::{Caretaker, HandOver, Member, Office, Standing, Term};
use yepiao_store::accounts::invitation::{self, Grant, Invitation};
use yepiao_store::accounts::membership::{self, Membership, StaffRow};

use crate::accounts::committee::sides::{self, CommitteeStatus};
use crate::accounts::committee::{
    PollPurpose, StoredTerm, find_current, guards, list_running_polls, load_law_and_today,
    lock_current,
};
use crate::accounts::invite::{self, InvitationLink, RoleOffer};
use crate::accounts::prelude::*;
use crate::accounts::rehearsal;

/// The roles that belong to the committee. Tellers, canvassers and supervisors keep their roles
/// when the committee changes.
pub(super) const COMMITTEE_ROLES: [Role; 2] = [Role::Chair, Role::Member];

pub(crate) fn is_supervisor(access: &CommunityAccess) -> bool {
    access.roles().contains(&Role::Supervisor)
}

/// Checks that the caller may take a seat or the director's office away from another account. Only
/// a chair may, unless the committee needs a caretaker.
pub(crate) fn check_may_replace_account(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
) -> Result<()> {
    if access.roles().contains(&Role::Chair) || needs_caretaker(ctx, stored_term)? {
        return Ok(());
    }
    Err(Refusal::NoCaretakerNeeded.into())
}

pub(super) fn list_roles(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<Vec<Membership>> {
    let mut memberships = membership::list_in_community(ctx.conn, community, account)?;
    memberships.retain(|membership| COMMITTEE_ROLES.contains(&membership.role));
    Ok(memberships)
}

pub(crate) fn is_chair(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    account: &AccountId,
) -> Result<bool> {
    Ok(list_roles(ctx, community, account)?.iter().any(|membership| membership.role == Role::Chair))
}

/// Gives an account this committee role and removes its other one. `None` removes both.
pub(super) fn set_role(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    actor: Option<&AccountId>,
    account: &AccountId,
    role: Option<Role>,
) -> Result<()> {
    let current_roles = list_roles(ctx, community, account)?;
    if let Some(role) = role.filter(|role| current_roles.iter().all(|other| other.role != *role)) {
        let row = Membership {
            community_id: community.to_owned(),
            account_id: account.to_owned(),
            role,
            version: 1,
            buildings: "[]".to_owned(),
            property_staff: current_roles.iter().any(|other| other.property_staff),
            granted_by: actor.cloned(),
            granted_at: ctx.now,
        };
        membership::add(ctx.conn, &row)?;
        let details = [("role", role.as_str().into())];
        audit::record(ctx, community, actor, Action::RolePassedOn, account, &details)?;
    }

    for old in current_roles.into_iter().filter(|old| Some(old.role) != role) {
        remove_role(ctx, actor, &old)?;
    }
    Ok(())
}

pub(super) fn remove_role(
    ctx: &mut Context<'_>,
    actor: Option<&AccountId>,
    held: &Membership,
) -> Result<()> {
    let Membership { community_id: community, account_id: account, .. } = held;
    membership::remove(ctx.conn, community, account, held.role, held.version)?;

    let details = [("role", held.role.as_str().into())];
    audit::record(ctx, community, actor, Action::RoleRemoved, account, &details)?;
    rehearsal::remove_role(ctx, community, actor, account, held.role)
}

/// Updates the members' roles to match their offices. Members without a role do not get one,
/// because members give up their roles to stand for election.
pub(crate) fn sync_roles_with_offices(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    actor: Option<&AccountId>,
) -> Result<()> {
    if stored_term.term.is_annulled() {
        return Ok(());
    }

    let community = &stored_term.community;
    let mut members_with_roles = Vec::new();
    for member in stored_term.term.sitting() {
        if let Some(account) = member.account.as_ref().map(AccountId::new)
            && !list_roles(ctx, community, &account)?.is_empty()
        {
            members_with_roles.push((member.office, account));
        }
    }

    members_with_roles.sort_by_key(|(office, _)| *office);
    let Some(((highest_office, first), others)) = members_with_roles.split_first() else {
        return Ok(());
    };

    // Without a director, the highest-ranking member becomes chair, but only if the community has
    // no other chair.
    if *highest_office == Office::Director
        || membership::count(ctx.conn, community, Role::Chair)? == 0
    {
        set_role(ctx, community, actor, first, Some(Role::Chair))?;
        for (_, account) in others {
            set_role(ctx, community, actor, account, Some(Role::Member))?;
        }
    }
    Ok(())
}

pub(crate) fn withdraw_invitation(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    member: &mut Member,
) -> Result<()> {
    if let Some(id) = member.invitation.take().map(InvitationId::new) {
        invitation::withdraw(ctx.conn, community, &id)?;
    }
    Ok(())
}

/// Withdraws the member invitations that an account has created. A chair's invitations stay valid
/// after the role ends, so a former chair could use one to regain access.
fn withdraw_invitations_by(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    account: &AccountId,
) -> Result<()> {
    let mut links = invitation::page(ctx.conn, &stored_term.community, "", i64::MAX)?;
    links.retain(|link| link.invited_by.as_ref() == Some(account));
    for member in &mut stored_term.term.members {
        if links.iter().any(|link| member.invitation.as_deref() == Some(link.id.as_str())) {
            withdraw_invitation(ctx, &stored_term.community, member)?;
        }
    }
    Ok(())
}

/// Ends the access of a member who has left the committee.
pub(crate) fn end_access(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    id: &str,
) -> Result<()> {
    let Some(member) = stored_term.term.find_member_mut(id) else { return Ok(()) };
    withdraw_invitation(ctx, &stored_term.community, member)?;
    if let Some(account) = member.account.as_ref().map(AccountId::new) {
        set_role(ctx, &stored_term.community, actor, &account, None)?;
        withdraw_invitations_by(ctx, stored_term, &account)?;
    }
    sync_roles_with_offices(ctx, stored_term, actor)
}

/// Restores the access of a member whose departure was recorded by mistake.
pub(crate) fn restore_access(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    actor: Option<&AccountId>,
    id: &str,
) -> Result<()> {
    if let Some(account) = stored_term
        .term
        .sitting()
        .find(|member| member.id == id)
        .and_then(|member| member.account.as_ref().map(AccountId::new))
        && !stored_term.term.is_annulled()
        && list_roles(ctx, &stored_term.community, &account)?.is_empty()
    {
        set_role(ctx, &stored_term.community, actor, &account, Some(Role::Member))?;
    }
    sync_roles_with_offices(ctx, stored_term, actor)
}

/// Checks that a sitting member can be linked to this account.
pub(crate) fn check_linkable(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    id: &str,
    account: &AccountId,
) -> Result<()> {
    if stored_term.term.find_seat(account).is_some()
        || list_roles(ctx, &stored_term.community, account)?.is_empty()
    {
        let messages = [
            "请选一位负责人或成员，这个账号还不能属于别的委员",
            "Choose a chair or member whose account is not already linked to another committee member",
        ];
        return Err(Error::field("/account", "unknown", messages));
    }

    if stored_term.term.sitting().any(|member| member.id == id) {
        Ok(())
    } else {
        Err(Refusal::NotSitting.into())
    }
}

/// Links a member to an existing staff account. The member's previous account loses its role.
pub(crate) fn link_staff_account(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: &AccountId,
    id: &str,
    account: &AccountId,
) -> Result<()> {
    check_linkable(ctx, stored_term, id, account)?;
    let member = stored_term.term.find_member_mut(id).ok_or(Refusal::NotSitting)?;
    withdraw_invitation(ctx, &stored_term.community, member)?;
    if let Some(earlier) = member.account.replace(account.to_string()).map(AccountId::new) {
        set_role(ctx, &stored_term.community, Some(actor), &earlier, None)?;
    }
    Ok(())
}

/// Whether the supervisor may appoint a caretaker (a temporary chair). That is the case if the term
/// has ended, too few members remain, the next committee is being elected, there is no chair, or a
/// chair's recall is being voted on.
pub fn needs_caretaker(ctx: &mut Context<'_>, stored_term: &StoredTerm) -> Result<bool> {
    let (law, today) = load_law_and_today(ctx, &stored_term.community)?;
    let has_no_chair = membership::count(ctx.conn, &stored_term.community, Role::Chair)? == 0;
    let is_electing = list_running_polls(ctx, stored_term)?
        .iter()
        .any(|poll| poll.purpose == PollPurpose::Renewal);
    if has_no_chair
        || is_electing
        || stored_term.term.has_ended(today)
        || stored_term.term.has_too_few(law)
    {
        return Ok(true);
    }

    for chair in sides::list_accounts(ctx, &stored_term.community, Role::Chair)? {
        if guards::is_account_being_recalled(ctx, stored_term, &chair)? {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Refuses an invitation that would take a seat from an account, or add a chair without the
/// committee's consent.
///
/// An invitation cannot wait for a second approver, because its creator could use the link
/// immediately.
fn check_may_invite(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &StoredTerm,
    id: &str,
) -> Result<()> {
    let Some(member) = stored_term.term.sitting().find(|member| member.id == id) else {
        return Ok(());
    };

    let held_roles = match &member.account {
        Some(account) => list_roles(ctx, access.community(), &AccountId::new(account))?,
        None => Vec::new(),
    };
    // Accepting the link will replace the member's current account.
    if !held_roles.is_empty() {
        check_may_replace_account(ctx, access, stored_term)?;
    }

    let replaces_chair = held_roles
        .iter()
        .any(|held| held.role == Role::Chair && held.account_id != access.caller().account);
    let is_by_street = sides::find_side(access, Some(stored_term)) == Side::Street;
    let takes_power = replaces_chair
        || (is_by_street && (member.office == Office::Director || !held_roles.is_empty()));
    if takes_power && sides::find_committee_status(ctx, stored_term)? == CommitteeStatus::Working {
        return Err(Refusal::ChairInvites.into());
    }
    Ok(())
}

/// Creates an invitation link for a member, with the role of their office, or for a caretaker if
/// `member` is `None`. Any earlier link for the same person stops working.
pub fn invite_member(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
    member: Option<&str>,
) -> Result<InvitationLink> {
    let community = access.community();
    let create_link = |ctx: &mut Context<'_>, role, name| {
        let offer = RoleOffer { role, buildings: Vec::new(), property_staff: false, name };
        invite::create_role_link(ctx, community, Some(&access.caller().account), offer)
    };

    let link = if let Some(id) = member {
        if stored_term.term.has_ended(load_law_and_today(ctx, community)?.1) {
            return Err(Refusal::TermEnded.into());
        }
        let is_by_chair = access.roles().contains(&Role::Chair);
        check_may_invite(ctx, access, stored_term, id)?;
        let member = stored_term
            .term
            .find_member_mut(id)
            .filter(|member| member.standing() == Standing::Sitting);
        let member = member.ok_or(Refusal::NotSitting)?;

        withdraw_invitation(ctx, community, member)?;
        let role = if member.office == Office::Director { Role::Chair } else { Role::Member };
        let link =
            create_link(ctx, role, Some(member.name.chars().take(fields::MAX_NAME_LEN).collect()))?;
        member.invitation = Some(link.id.to_string());
        member.is_invited_by_chair = is_by_chair;
        link
    } else {
        if !is_supervisor(access) || !needs_caretaker(ctx, stored_term)? {
            return Err(Refusal::NoCaretakerNeeded.into());
        }

        if let Some(earlier) = &stored_term.term.caretaker {
            invitation::withdraw(ctx.conn, community, &InvitationId::new(&earlier.invitation))?;
        }
        let link = create_link(ctx, Role::Chair, None)?;
        stored_term.term.caretaker =
            Some(Caretaker { invitation: link.id.to_string(), account: None });
        link
    };

    stored_term.save(ctx)?;
    Ok(link)
}

/// The role of the person who created an invitation for the current term.
pub(crate) enum Inviter {
    /// A chair's link stays valid after the role ends, because the previous chair hands over before
    /// all new members have joined.
    Chair,
    Supervisor,
}

/// Returns `None` if the invitation does not belong to the current term.
pub(crate) fn find_inviter(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &InvitationId,
) -> Result<Option<Inviter>> {
    let Some(StoredTerm { term, .. }) = find_current(ctx, community)? else { return Ok(None) };
    if let Some(member) =
        term.sitting().find(|member| member.invitation.as_deref() == Some(id.as_str()))
    {
        return Ok(Some(if member.is_invited_by_chair {
            Inviter::Chair
        } else {
            Inviter::Supervisor
        }));
    }
    Ok(term
        .caretaker
        .filter(|caretaker| caretaker.invitation == id.as_str())
        .map(|_| Inviter::Supervisor))
}

/// Records a chair whom an office's staff invited without naming a seat. Such a chair is
/// effectively a caretaker, invited through a different route.
fn note_invited_chair(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    link: &Invitation,
    account: &AccountId,
) -> Result<()> {
    let Some(inviter) = link.invited_by.as_ref().filter(|_| link.role == Grant::Role(Role::Chair))
    else {
        return Ok(());
    };
    if !sides::supervises(ctx, community, inviter)? {
        return Ok(());
    }

    let Some(mut stored_term) = lock_current(ctx, community)? else { return Ok(()) };
    stored_term.term.caretakers.push(account.to_string());
    stored_term.save(ctx)
}

/// Links the account that accepted an invitation to its member or caretaker.
pub(crate) fn link_account(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    link: &Invitation,
    account: &AccountId,
) -> Result<()> {
    let invitation = link.id.as_str();
    if find_inviter(ctx, community, &link.id)?.is_none() {
        return note_invited_chair(ctx, community, link, account);
    }

    let Some(mut stored_term) = lock_current(ctx, community)? else { return Ok(()) };
    if let Some(caretaker) =
        stored_term.term.caretaker.as_mut().filter(|caretaker| caretaker.invitation == invitation)
    {
        caretaker.account = Some(account.to_string());
        stored_term.term.caretakers.push(account.to_string());
        return stored_term.save(ctx);
    }

    let is_invited = |member: &Member| member.invitation.as_deref() == Some(invitation);
    if stored_term
        .term
        .sitting()
        .any(|member| !is_invited(member) && member.account.as_deref() == Some(account.as_str()))
    {
        return Err(Refusal::RoleHeld.into());
    }
    let Some(member) = stored_term.term.members.iter_mut().find(|member| is_invited(member)) else {
        return Ok(());
    };

    member.invitation = None;
    // Remove the role of the member's previous account. Otherwise it would keep access after the
    // member leaves.
    if let Some(earlier) = member
        .account
        .replace(account.to_string())
        .map(AccountId::new)
        .filter(|earlier| earlier != account)
    {
        set_role(ctx, community, Some(account), &earlier, None)?;
    }

    sync_roles_with_offices(ctx, &stored_term, Some(account))?;
    stored_term.save(ctx)
}

/// The chairs and members who would lose their roles in a hand-over: all who are not on the
/// committee or, after the term has ended, all except the caretaker. Returns `None` if no chair
/// would remain.
pub fn list_leaving_staff(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<Option<Vec<StaffRow>>> {
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    let mut staff =
        membership::page(ctx.conn, &stored_term.community, StaffCursor::START, i64::MAX)?;
    let mut chairs =
        staff.iter().map(|row| &row.membership).filter(|held| held.role == Role::Chair);
    if !chairs.any(|held| is_successor(&stored_term.term, today, &held.account_id)) {
        return Ok(None);
    }

    staff.retain(|row| {
        COMMITTEE_ROLES.contains(&row.membership.role)
            && !keeps_role(&stored_term.term, today, &row.membership.account_id)
    });
    staff.dedup_by(|one, other| one.membership.account_id == other.membership.account_id);
    Ok(Some(staff))
}

/// Whether an account keeps its role in a hand-over.
fn keeps_role(term: &Term, today: Date, account: &AccountId) -> bool {
    if term.has_ended(today) {
        term.caretaker
            .as_ref()
            .is_some_and(|caretaker| caretaker.account.as_deref() == Some(account.as_str()))
    } else {
        term.sitting().any(|member| member.account.as_deref() == Some(account.as_str()))
    }
}

/// Whether a chair with this account can take over. During the term, a caretaker who was given a
/// seat cannot.
pub(crate) fn is_successor(term: &Term, today: Date, chair: &AccountId) -> bool {
    keeps_role(term, today, chair) && (term.has_ended(today) || !term.is_caretaker(chair))
}

/// Performs the hand-over (交接): removes the roles of the previous committee or preparatory group.
pub fn hand_over(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    stored_term: &mut StoredTerm,
) -> Result<()> {
    let community = access.community();
    let actor = Some(&access.caller().account);
    let leaving_staff = list_leaving_staff(ctx, stored_term)?.ok_or(Refusal::NoSuccessor)?;
    let givers: Vec<AccountId> =
        leaving_staff.into_iter().map(|row| row.membership.account_id).collect();
    for account in &givers {
        set_role(ctx, community, actor, account, None)?;
    }

    let (_, today) = load_law_and_today(ctx, community)?;
    if !givers.is_empty() {
        let mut chairs = sides::list_accounts(ctx, community, Role::Chair)?;
        chairs.sort_by_key(|chair| stored_term.term.find_seat(chair).map(|member| member.office));
        let taker = chairs.into_iter().next().ok_or(Refusal::NoSuccessor)?;
        let givers = givers.into_iter().map(String::from).collect();
        stored_term.term.hand_overs.push(HandOver { day: today, givers, taker: taker.into() });
    }

    if !stored_term.term.has_ended(today) {
        stored_term.term.handed_over_on = stored_term.term.handed_over_on.or(Some(today));
        stored_term.term.caretaker = None;
    }

    stored_term.log(ctx, actor, Action::TermHandedOver, &[])?;
    stored_term.save(ctx)
}
