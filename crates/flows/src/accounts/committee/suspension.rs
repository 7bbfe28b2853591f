//! Suspends the roles that came from an annulled election.
//!
//! The roles are removed and kept in the term. No permission check can then overlook the
//! suspension, and the former members are free to stand in the repeat.

use yepiao_assembly::role::Role as Office;
use yepiao_assembly::term::SuspendedRole;
use yepiao_store::TextEnum as _;
use yepiao_store::accounts::audit as audit_rows;
use yepiao_store::accounts::community;
use yepiao_store::accounts::event::EventKind;
use yepiao_store::accounts::invitation::{self, Grant};
use yepiao_store::accounts::membership::{self, Membership};

use crate::accounts::committee::roles::{self, COMMITTEE_ROLES};
use crate::accounts::committee::{
    StoredTerm, find_current, guards, load_law_and_day, load_law_and_today,
};
use crate::accounts::history::History;
use crate::accounts::prelude::*;
use crate::accounts::roles::may_grant;
use crate::accounts::staff::parse_buildings;

/// When the election was annulled.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Annulment {
    Now,
    /// Version 0.6.0 suspended nobody, so stand-ins may have joined since the term's last day.
    BeforeUpgrade,
}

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
    let starts_on = stored_term.term.starts_on;
    if held.granted_by.as_ref().is_some_and(|inviter| members.contains(inviter)) {
        let (_, joined_on) = load_law_and_day(ctx, &held.community_id, held.granted_at)?;
        if joined_on >= starts_on {
            return Ok(true);
        }
    }

    Ok(find_reset_day(ctx, members, held)?.is_some_and(|day| day >= starts_on))
}

/// Returns the day of the account's last password reset, if one of `people` created its link.
fn find_reset_day(
    ctx: &mut Context<'_>,
    people: &BTreeSet<AccountId>,
    held: &Membership,
) -> Result<Option<Date>> {
    let history = History::load(ctx, &held.account_id)?;
    let Some(reset) = history.list(EventKind::Reset).next_back() else { return Ok(None) };

    let is_theirs = reset.by_id.as_ref().is_some_and(|creator| people.contains(creator));
    if !is_theirs || !may_grant(Role::Chair, held.role) {
        return Ok(None);
    }

    let (_, day) = load_law_and_day(ctx, &held.community_id, reset.at)?;
    Ok(Some(day))
}

/// Lists the communities in which the account would get a role back if an annulment were revoked.
pub(crate) fn list_suspending_communities(
    ctx: &mut Context<'_>,
    account: &AccountId,
) -> Result<Vec<CommunityId>> {
    let mut communities = Vec::new();
    // Joining a community adds an entry to its audit log.
    for chain in audit_rows::chains_by_account(ctx.conn, account)? {
        let Some(stored_term) = find_current(ctx, &CommunityId::new(chain))? else { continue };

        let mut suspended = stored_term.term.suspended_roles.iter().flatten();
        if suspended.any(|held| held.account == account.as_str()) {
            communities.push(stored_term.community);
        }
    }
    Ok(communities)
}

/// Takes away the roles and invitations of an annulled committee. The caller saves the term.
pub(crate) fn suspend_roles(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    annulment: Annulment,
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
            granted_at: held.granted_at.as_millis(),
        });
    }
    stored_term.term.suspended_roles.get_or_insert_default().extend(suspended);

    for member in &mut stored_term.term.members {
        roles::withdraw_invitation(ctx, &stored_term.community, member)?;
    }

    spare_roles(ctx, stored_term, annulment)
}

/// Notes the roles and invitations that are older than the annulment, so that its revocation can
/// tell them from those of the stand-ins.
fn spare_roles(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    annulment: Annulment,
) -> Result<()> {
    let community = &stored_term.community;

    let mut grants = Vec::new();
    for link in invitation::page(ctx.conn, community, "", i64::MAX)? {
        if let Grant::Role(role) = link.role {
            grants.push((String::from(link.id), role, link.created_at));
        }
    }
    for row in membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)? {
        let held = row.membership;
        grants.push((held.account_id.into(), held.role, held.granted_at));
    }

    let community_row = community::by_id(ctx.conn, community)?.ok_or(Error::NotFound)?;
    for (id, role, since) in grants {
        let first_day = communities::local_date(&community_row, since)?;
        if annulment == Annulment::Now || first_day <= stored_term.term.ends_on() {
            stored_term.term.spared_roles.push((id, role.office()));
        }
    }
    Ok(())
}

/// Ends the roles and invitations that were given during the annulment, and the roles of accounts
/// whose password a current stand-in reset after the committee's `last_day`. Supervisors are spared.
fn dismiss_stand_ins(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    spared_roles: &[(String, Office)],
    last_day: Date,
) -> Result<()> {
    let community = &stored_term.community;
    let is_new = |id: &str, role: Role| !spared_roles.contains(&(id.to_owned(), role.office()));

    let mut dismissed_links = Vec::new();
    for link in invitation::page(ctx.conn, community, "", i64::MAX)? {
        if let Grant::Role(role) = link.role
            && role != Role::Supervisor
            && is_new(&link.id, role)
        {
            invitation::withdraw(ctx.conn, community, &link.id)?;
            dismissed_links.push(String::from(link.id));
        }
    }

    let (new_roles, old_roles): (Vec<_>, Vec<_>) =
        membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?
            .into_iter()
            .map(|row| row.membership)
            .filter(|held| held.role != Role::Supervisor)
            .partition(|held| is_new(&held.account_id, held.role));
    let stand_ins = new_roles.iter().map(|held| held.account_id.clone()).collect();

    for held in &new_roles {
        roles::remove_role(ctx, actor, held)?;
    }
    for held in &old_roles {
        if find_reset_day(ctx, &stand_ins, held)?.is_some_and(|day| day > last_day) {
            roles::remove_role(ctx, actor, held)?;
        }
    }

    stored_term.term.caretaker.take_if(|caretaker| {
        let account = caretaker.account.as_ref().map(AccountId::new);
        dismissed_links.contains(&caretaker.invitation)
            || account.is_some_and(|account| stand_ins.contains(&account))
    });
    Ok(())
}

/// Gives the roles back after an annulment that had ended the term on `last_day`, unless the term
/// has run out in the meantime. The caller saves the term.
pub(crate) fn reinstate(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
    last_day: Date,
) -> Result<()> {
    let suspended_roles = stored_term.term.suspended_roles.take().unwrap_or_default();
    let spared_roles = std::mem::take(&mut stored_term.term.spared_roles);
    let (_, today) = load_law_and_today(ctx, &stored_term.community)?;
    if stored_term.term.has_ended(today) {
        return Ok(());
    }

    // Otherwise the stand-ins leave at the hand-over, or are the only ones who can run the console.
    let has_chair = suspended_roles.iter().any(|suspended| suspended.role == Role::Chair.office());
    if has_chair && stored_term.term.handed_over_on.is_some() {
        dismiss_stand_ins(ctx, stored_term, actor, &spared_roles, last_day)?;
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
            granted_at: Timestamp::from_millis(suspended.granted_at),
        };
        membership::add(ctx.conn, &row)?;

        let details = [("role", role.as_str().into())];
        audit::record(ctx, community, actor, Action::RolePassedOn, &row.account_id, &details)?;
    }
    roles::sync_roles_with_offices(ctx, stored_term, actor)
}
