//! The three people who run a poll.
//!
//! The chair prints and delivers the slips. Two colleagues review nominations, check owners'
//! documents and count the paper ballots. A team only combines roles and appointments that can also
//! be made one by one, so every rule that needs two people applies to it unchanged.

pub(crate) mod canvassers;
mod joining;
mod naming;
pub(crate) mod pairs;

pub(crate) use canvassers::appoint_invited;
pub use canvassers::invite_canvasser;
pub(crate) use joining::admit_invited;
pub use joining::renew_invitation;
pub(crate) use naming::copy;
pub use naming::{Colleague, KeyHolders, Person, TeamInput, appoint};
use yepiao_store::accounts::membership;
use yepiao_store::voting::poll_staff;
use yepiao_store::voting::team::{self as rows, TeamMember};

use crate::voting::balloting::opening::trustees::{self, Link};
use crate::voting::convening::prelude::*;

pub(crate) const CHAIR_PLACE: i64 = 1;

text_enum! {
    pub enum MemberState {
        Invited,
        Joined,
        /// The member has lost their role or their appointment as a teller.
        Left,
    }
}

#[derive(Debug)]
pub struct Member {
    pub row: TeamMember,
    pub state: MemberState,
}

/// Returns the team with the chair first, or an empty list if none has been named.
pub fn list(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<Member>> {
    let mut members = Vec::new();
    for row in rows::list(ctx.conn, &poll.row.id)? {
        let state = load_state(ctx, poll, &row)?;
        members.push(Member { row, state });
    }
    Ok(members)
}

fn load_state(ctx: &mut Context<'_>, poll: &Poll, member: &TeamMember) -> Result<MemberState> {
    let Some(account) = &member.account_id else { return Ok(MemberState::Invited) };

    let is_serving = if member.place == CHAIR_PLACE {
        has_role(ctx, poll, account, Role::Chair)?
    } else {
        has_role(ctx, poll, account, Role::Member)? && is_teller(ctx, poll, account)?
    };
    Ok(if is_serving { MemberState::Joined } else { MemberState::Left })
}

fn has_role(ctx: &mut Context<'_>, poll: &Poll, account: &AccountId, role: Role) -> Result<bool> {
    let memberships = membership::list_in_community(ctx.conn, &poll.row.community_id, account)?;
    Ok(memberships.iter().any(|membership| membership.role == role))
}

fn is_teller(ctx: &mut Context<'_>, poll: &Poll, account: &AccountId) -> Result<bool> {
    let appointments = poll_staff::list(ctx.conn, &poll.row.id, account)?;
    Ok(appointments.iter().any(|appointment| appointment.role == Role::Teller))
}

pub(crate) fn list_accounts(
    ctx: &mut Context<'_>,
    poll: &Poll,
    is_wanted: fn(Role) -> bool,
) -> Result<BTreeSet<AccountId>> {
    let rows = membership::page(ctx.conn, &poll.row.community_id, StaffCursor::START, i64::MAX)?;
    let wanted = rows.into_iter().filter(|row| is_wanted(row.membership.role));
    Ok(wanted.map(|row| row.membership.account_id).collect())
}

/// Lists the staff who do a poll's work, as opposed to overseeing it.
pub(crate) fn list_workers(ctx: &mut Context<'_>, poll: &Poll) -> Result<BTreeSet<AccountId>> {
    list_accounts(ctx, poll, |role| !matches!(role, Role::Supervisor | Role::Auditor))
}

/// Returns the trustee number of an account that holds a key as a member of the team.
pub(crate) fn find_trustee_position(
    ctx: &mut Context<'_>,
    poll: &Poll,
    account: &AccountId,
) -> Result<Option<i64>> {
    let members = rows::list(ctx.conn, &poll.row.id)?;
    let own = members.iter().find(|member| member.account_id.as_ref() == Some(account));
    Ok(own.filter(|member| member.is_trustee).map(|member| member.place))
}

/// Creates the caller's own trustee link, so that it does not have to pass through the chair.
pub fn create_own_trustee_link(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
) -> Result<Link> {
    let place =
        find_trustee_position(ctx, poll, &access.caller().account)?.ok_or(Error::NotFound)?;
    trustees::renew_link(ctx, access, poll, place)
}
