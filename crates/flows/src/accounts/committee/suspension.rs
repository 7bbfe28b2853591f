//! Suspends the roles that came from an annulled election.
//!
//! The roles are removed and kept in the term. No permission check can then overlook the
//! suspension, and the former members are free to stand in the repeat.

use std::collections::BTreeSet;

use yepiao_assembly::term::SuspendedRole;
use yepiao_store::accounts::membership::{self, Membership};
use yepiao_store::base::cursor::StaffCursor;
use yepiao_store::ids::AccountId;

use crate::accounts::audit::{self, Action};
use crate::accounts::committee::roles::{self, COMMITTEE_ROLES};
use crate::accounts::committee::{StoredTerm, guards, load_law_and_day, load_law_and_today};
use crate::{Context, Result};

/// Lists the committee roles of the members, and of everybody whom they brought in during the term.
/// A director could otherwise keep access through a second account.
fn list_roles_from_term(
    ctx: &mut Context<'_>,
    stored_term: &StoredTerm,
) -> Result<Vec<Membership>> {
    let StoredTerm { community, term, .. } = stored_term;
    let mut staff: Vec<Membership> =
        membership::page(ctx.conn, community, StaffCursor::START, i64::MAX)?
            .into_iter()
            .map(|row| row.membership)
            .filter(|held| {
                COMMITTEE_ROLES.contains(&held.role) && !term.is_caretaker(&held.account_id)
            })
            .collect();

    let mut members: BTreeSet<AccountId> = term
        .members
        .iter()
        .filter_map(|member| member.account.as_ref().map(AccountId::new))
        .collect();
    for held in &staff {
        if !guards::list_own_seats(ctx, stored_term, &held.account_id)?.is_empty() {
            members.insert(held.account_id.clone());
        }
    }

    let mut invited = BTreeSet::new();
    for held in &staff {
        if held.granted_by.as_ref().is_some_and(|inviter| members.contains(inviter)) {
            let (_, granted_on) = load_law_and_day(ctx, community, held.granted_at)?;
            invited.extend((granted_on >= term.starts_on).then(|| held.account_id.clone()));
        }
    }

    staff.retain(|held| members.contains(&held.account_id) || invited.contains(&held.account_id));
    Ok(staff)
}

/// Takes away the roles and invitations of an annulled committee. The caller saves the term.
pub(crate) fn suspend_roles(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
) -> Result<()> {
    let mut suspended = Vec::new();
    for held in list_roles_from_term(ctx, stored_term)? {
        roles::set_role(ctx, &stored_term.community, actor, &held.account_id, None)?;
        suspended.push(SuspendedRole {
            account: held.account_id.into(),
            role: held.role.office(),
            is_property_staff: held.property_staff,
            granted_by: held.granted_by.map(String::from),
            granted_at: held.granted_at,
        });
    }
    stored_term.term.suspended_roles.get_or_insert_default().extend(suspended);

    for member in &mut stored_term.term.members {
        roles::withdraw_invitation(ctx, &stored_term.community, member)?;
    }
    Ok(())
}

/// Gives a reinstated committee its roles back, unless its term has run out in the meantime. The
/// caller saves the term.
pub(crate) fn restore_roles(
    ctx: &mut Context<'_>,
    stored_term: &mut StoredTerm,
    actor: Option<&AccountId>,
) -> Result<()> {
    let suspended_roles = stored_term.term.suspended_roles.take().unwrap_or_default();
    let community = &stored_term.community;
    let (_, today) = load_law_and_today(ctx, community)?;
    if stored_term.term.has_ended(today) {
        return Ok(());
    }

    for suspended in suspended_roles {
        let account = AccountId::new(suspended.account);
        let current_roles = roles::list_roles(ctx, community, &account)?;
        let missing_role = COMMITTEE_ROLES
            .into_iter()
            .find(|role| role.office() == suspended.role)
            .filter(|role| current_roles.iter().all(|held| held.role != *role));
        let Some(role) = missing_role else { continue };

        let row = Membership {
            community_id: community.clone(),
            account_id: account,
            role,
            version: 1,
            buildings: "[]".to_owned(),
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
