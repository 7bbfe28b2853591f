//! Invites the chair's colleagues and gives them their roles.

use yepiao_store::accounts::company_staff;
use yepiao_store::accounts::invitation::Invitation;
use yepiao_store::accounts::membership::{self, Membership};
use yepiao_store::voting::team::{self as rows, TeamMember};

use crate::accounts::history;
use crate::accounts::invite::{self, InvitationLink, RoleOffer};
use crate::voting::balloting::team::has_role;
use crate::voting::convening::prelude::*;

/// Replaces the invitation of a colleague who has not joined yet.
pub fn renew_invitation(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    place: i64,
) -> Result<InvitationLink> {
    let mut member = rows::list(ctx.conn, &poll.row.id)?
        .into_iter()
        .find(|member| member.place == place && member.account_id.is_none())
        .ok_or(Error::NotFound)?;
    withdraw_invitation(ctx, access, &member)?;

    let link = create_invitation(ctx, access, &member.name)?;
    member.invitation_id = Some(link.id.clone());
    rows::save(ctx.conn, &member)?;
    Ok(link)
}

pub(super) fn create_invitation(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    name: &str,
) -> Result<InvitationLink> {
    let offer = RoleOffer {
        role: Role::Member,
        buildings: Vec::new(),
        property_staff: false,
        name: Some(name.to_owned()),
    };
    invite::create_for_role(ctx, access, offer)
}

pub(super) fn withdraw_invitation(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    member: &TeamMember,
) -> Result<()> {
    let Some(id) = &member.invitation_id else { return Ok(()) };
    match invite::withdraw(ctx, access, id) {
        // The chair has already withdrawn it from the list of invitations.
        Err(Error::NotFound) => Ok(()),
        outcome => outcome,
    }
}

/// Puts an account on the team if the invitation that it has just accepted was for a team.
pub(crate) fn admit_invited(
    ctx: &mut Context<'_>,
    invitation: &Invitation,
    account: &AccountId,
) -> Result<()> {
    let Some(chair) = &invitation.invited_by else { return Ok(()) };
    let Some(invited) = rows::by_invitation(ctx.conn, &invitation.id)? else { return Ok(()) };
    let poll = polls::lock_as_system(ctx, &invited.poll_id)?;
    if poll.phase() >= Phase::Counted {
        return Ok(());
    }

    let members = rows::list(ctx.conn, &poll.row.id)?;
    if members.iter().any(|member| member.account_id.as_ref() == Some(account)) {
        return Err(Refusal::TeamMemberTwice.into());
    }
    // The team may have changed while this request waited for the lock.
    let mut member = members
        .into_iter()
        .find(|member| member.invitation_id == invited.invitation_id)
        .ok_or(Refusal::InvitationWorthless)?;

    assign_duties(ctx, &poll, account, chair)?;
    member.account_id = Some(account.to_owned());
    member.invitation_id = None;
    Ok(rows::save(ctx.conn, &member)?)
}

/// Makes an account a reviewer and a teller of this poll, on the authority of `chair`.
pub(super) fn assign_duties(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    account: &AccountId,
    chair: &AccountId,
) -> Result<()> {
    let community = &poll.row.community_id;
    if company_staff::contains(ctx.conn, community, account)? {
        return Err(Refusal::ConflictOfInterest.into());
    }

    for role in [Role::Member, Role::Teller] {
        if has_role(ctx, poll, account, role)? {
            continue;
        }

        let row = Membership {
            community_id: community.clone(),
            account_id: account.to_owned(),
            role,
            version: 1,
            buildings: "[]".to_owned(),
            property_staff: false,
            granted_by: Some(chair.to_owned()),
            granted_at: ctx.now,
        };
        membership::add(ctx.conn, &row)?;
        history::record_role(ctx, community, None, account, role)?;
        let details = [("role", role.as_str().into())];
        audit::record(ctx, community, Some(chair), Action::TeamRoleGranted, account, &details)?;
    }

    polls::add_appointment(ctx, poll, account, Role::Teller, chair)
}
