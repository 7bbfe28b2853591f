//! Suspends the roles that came from an annulled election.
//!
//! The roles are removed and kept in the term. No permission check can then overlook the
//! suspension, and the former members are free to stand in the repeat.

use std::collections::BTreeSet;

use yepiao_assembly::role::Role as Office;
use yepiao_assembly::term::SuspendedRole;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::event::EventKind;
use yepiao_store::accounts::invitation::{self, Grant};
use yepiao_store::accounts::membership::{self, Membership};
use yepiao_store::base::cursor::StaffCursor;
use yepiao_store::ids::{AccountId, CommunityId};

use crate::accounts::audit::{self, Action};
use crate::accounts::committee::roles::{self, COMMITTEE_ROLES};
use crate::accounts::committee::{StoredTerm, guards, load_law_and_day, load_law_and_today};
use crate::accounts::history::History;
use crate::accounts::roles::{Role, may_grant};
use crate::accounts::staff::parse_buildings;
use crate::base::column;
use crate::{Context, Result};

/// Lists the committee roles of the members, and the roles through which they could keep access.
/// Even a teller or canvasser can look up owners. Supervisors stay, because they appoint whoever
/// runs the repeat.
fn list_roles_from_term(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<Vec<Membership>> {
    let StoredTerm { community, term, .. } = stored_term;
    let staff: Vec<Membership> =
        membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?
            .into_iter()
            .map(|row| row.membership)
            .filter(|held| held.role != Role::Supervisor && !term.is_caretaker(&held.account_id))
            .collect();

    let mut members: BTreeSet<AccountId> = term
        .members
        .iter()
        .filter_map(|member| member.account.as_ref().map(AccountId::new))
        .filter(|account| !term.is_caretaker(account))
        .collect();
    for held in &staff {
        if !guards::list_own_seats(ctx, stored_term, &held.account_id)?.is_empty() {
            members.insert(held.account_id.clone());
        }
    }

    let mut listed = Vec::new();
    for held in staff {
        let is_own = COMMITTEE_ROLES.contains(&held.role) && members.contains(&held.account_id);
        if is_own || is_open_to_members(ctx, stored_term, &members, &held)? {
            listed.push(held);
        }
    }
    Ok(listed)
}

/// Whether a member could be using this role, because they created its invitation or the account's
/// last password reset link during the term.
fn is_open_to_members(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
    members: &BTreeSet<AccountId>,
    held: &Membership,
) -> Result<bool> {
    let history = History::load(ctx, &held.account_id)?;
    let mut links = vec![(&held.granted_by, held.granted_at)];
    if may_grant(Role::Chair, held.role) {
        let last_reset = history.list(EventKind::Reset).next_back();
        links.extend(last_reset.map(|reset| (&reset.by_id, reset.at)));
    }

    for (creator, used_at) in links {
        if creator.as_ref().is_some_and(|creator| members.contains(creator)) {
            let (_, used_on) = load_law_and_day(ctx, &stored_term.community, used_at)?;
            if used_on >= stored_term.term.starts_on {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Takes away the roles and invitations of an annulled committee. The caller saves the term.
pub(crate) fn suspend_roles(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
) -> Result<()> {
    let mut suspended = Vec::new();
    for held in list_roles_from_term(ctx, stored_term)? {
        roles::remove_role(ctx, actor, &held)?;
        suspended.push(SuspendedRole {
            account: held.account_id.into(),
            role: held.role.office(),
            buildings: parse_buildings(&held.buildings)?,
            is_property_staff: held.property_staff,
            granted_by: held.granted_by.map(String::from),
            granted_at: held.granted_at,
        });
    }
    stored_term.term.suspended_roles.get_or_insert_default().extend(suspended);

    for member in &mut stored_term.term.members {
        roles::withdraw_invitation(ctx, &stored_term.community, member)?;
    }

    stored_term.term.spared_roles = list_all_roles(ctx, &stored_term.community)?;
    Ok(())
}

/// Lists the community's roles, each with the id of the account or invitation that has it.
fn list_all_roles(ctx: &mut Context<'_>, community: &CommunityId) -> Result<Vec<(String, Office)>> {
    let mut listed = Vec::new();
    for link in invitation::page(ctx.conn, community, "", i64::MAX)? {
        if let Grant::Role(role) = link.role {
            listed.push((link.id.into(), role.office()));
        }
    }

    for row in membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)? {
        listed.push((row.membership.account_id.into(), row.membership.role.office()));
    }
    Ok(listed)
}

/// Ends the roles and invitations that were given during the suspension. Like the suspension, this
/// spares supervisors.
fn dismiss_stand_ins(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    spared_roles: &[(String, Office)],
) -> Result<()> {
    let community = &stored_term.community;
    let caretaker = &mut stored_term.term.caretaker;
    let is_stand_in = |id: &str, role: Role| {
        role != Role::Supervisor && !spared_roles.contains(&(id.to_owned(), role.office()))
    };

    for link in invitation::page(ctx.conn, community, "", i64::MAX)? {
        if let Grant::Role(role) = link.role
            && is_stand_in(&link.id, role)
        {
            invitation::withdraw(ctx.conn, community, &link.id)?;
            caretaker.take_if(|caretaker| caretaker.invitation == link.id.as_str());
        }
    }

    for row in membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)? {
        if is_stand_in(&row.membership.account_id, row.membership.role) {
            roles::remove_role(ctx, actor, &row.membership)?;
        }
    }
    Ok(())
}

/// Undoes a term's annulment. The committee gets its roles back, unless its term has run out in the
/// meantime. The caller saves the term.
pub(crate) fn reinstate(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
) -> Result<()> {
    stored_term.term.reinstate();

    let suspended_roles = stored_term.term.suspended_roles.take().unwrap_or_default();
    let spared_roles = std::mem::take(&mut stored_term.term.spared_roles);
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    if stored_term.term.has_ended(today) {
        return Ok(());
    }

    // Otherwise the stand-ins leave at the hand-over, or are the only ones who can run the console.
    let has_chair = suspended_roles.iter().any(|suspended| suspended.role == Role::Chair.office());
    if has_chair && stored_term.term.handed_over_on.is_some() {
        dismiss_stand_ins(ctx, stored_term, actor, &spared_roles)?;
    }

    let community = &stored_term.community;
    for suspended in suspended_roles {
        let account = AccountId::new(suspended.account);
        let current_roles = membership::list_in_community(ctx.conn, community, &account)?;
        let missing_role = Role::ALL
            .iter()
            .copied()
            .find(|role| role.office() == suspended.role)
            .filter(|role| current_roles.iter().all(|held| held.role != *role));
        let Some(role) = missing_role else { continue };

        let row = Membership {
            community_id: community.clone(),
            account_id: account,
            role,
            version: 1,
            buildings: column::to_json("memberships.buildings", &suspended.buildings)?,
            property_staff: suspended.is_property_staff,
            granted_by: suspended.granted_by.map(AccountId::new),
            granted_at: suspended.granted_at,
        };
        membership::add(ctx.conn, &row)?;

        let details = [("role", role.as_str().into())];
        audit::record(ctx, community, actor, Action::RolePassedOn, &row.account_id, &details)?;
    }
    roles::sync_roles_with_offices(ctx, stored_term, actor)
}
