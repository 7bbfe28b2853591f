//! The staff of a community: lists roles, assigns buildings, removes roles, and shows contact data.

use yepiao_store::TextEnum;
use yepiao_store::accounts::account;
use yepiao_store::accounts::invitation::Grant;
use yepiao_store::accounts::membership::{self, Membership, StaffRow};

use crate::accounts::audit::LookupPurpose;
use crate::accounts::buildings::normalize_buildings;
use crate::accounts::prelude::*;
use crate::accounts::{committee, me, rehearsal};
use crate::reactions;

/// A way of taking an account's powers away from its holder.
#[derive(Clone, Copy)]
pub(crate) enum LockOut {
    Reset,
    Removal,
}

/// Parses the JSON list of building names that is stored with a membership.
pub fn parse_buildings(json: &str) -> Result<Vec<String>> {
    Ok(column::from_json("memberships.buildings", json)?)
}

/// A page of the staff, ordered by account and role.
pub fn page(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    after_account: &str,
    after_role: &str,
    limit: i64,
) -> Result<Vec<StaffRow>> {
    let after = StaffCursor { account: after_account, role: after_role };
    Ok(membership::page(ctx.conn, access.community(), after, limit)?)
}

/// Returns the login, name and role of every account, with operators first. Only the demo uses
/// this.
pub fn list_demo_accounts(ctx: &mut Context<'_>) -> Result<Vec<(String, String, String)>> {
    let operators = account::operators(ctx.conn)?
        .into_iter()
        .map(|row| (row.login, row.name, Grant::Operator.as_str().to_owned()));
    let colleagues = membership::all(ctx.conn, 100)?
        .into_iter()
        .map(|row| (row.login, row.name, row.membership.role.as_str().to_owned()));
    Ok(operators.chain(colleagues).collect())
}

pub fn find_membership(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    role: Role,
) -> Result<Membership> {
    let memberships = membership::list_in_community(ctx.conn, access.community(), account)?;
    memberships.into_iter().find(|member| member.role == role).ok_or(Error::NotFound)
}

/// Replaces a canvasser's assigned buildings. Fails if somebody else has changed them since
/// `version`.
pub fn assign_buildings(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    role: Role,
    version: i64,
    buildings: &[String],
) -> Result<Membership> {
    committee::check_not_under_recall(ctx, access)?;
    let member = find_membership(ctx, access, account, role)?;
    if member.role != Role::Canvasser {
        return Err(Refusal::BuildingsForCanvassers.into());
    }
    if !access.may_grant(Role::Canvasser) {
        return Err(Refusal::NotSuperior.into());
    }

    let buildings = fields::buildings(buildings)?;
    let json = column::to_json("memberships.buildings", &buildings)?;
    if !membership::assign_buildings(ctx.conn, access.community(), account, role, version, &json)? {
        return Err(Refusal::Stale.into());
    }

    let details = [("buildings", buildings.into())];
    audit::record_in_community(ctx, access, Action::BuildingsAssigned, account, &details)?;
    rehearsal::assign_buildings(ctx, access, account, &json)?;
    find_membership(ctx, access, account, role)
}

/// Removes a role, unless somebody else changed it since `version`. A community's last chair cannot
/// be removed.
pub fn remove(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    role: Role,
    version: i64,
) -> Result<()> {
    let member = find_membership(ctx, access, account, role)?;

    // A director who stands for re-election has to step down first, and should not need the
    // operator for that.
    let steps_down = role == Role::Chair
        && *account == access.caller().account
        && membership::count(ctx.conn, access.community(), role)? > 1;
    if !access.may_grant(role) && !steps_down {
        return Err(Refusal::NotSuperior.into());
    }
    if !steps_down {
        committee::check_may_change_staff(ctx, access)?;
    }
    if role == Role::Member {
        committee::guards::check_may_displace(ctx, access, account)?;
    }
    if member.version != version {
        return Err(Refusal::Stale.into());
    }
    reactions::before_account_locked_out(ctx, &access.caller().account, account, LockOut::Removal)?;

    // Locks must always be taken in this order: first the polls, then the audit chain.
    reactions::before_role_removed(ctx, access, account, role)?;

    // Write the audit entry before counting the chairs. It locks the audit chain, so concurrent
    // removals are serialized.
    let details = [("role", role.as_str().into())];
    audit::record_in_community(ctx, access, Action::RoleRemoved, account, &details)?;
    if role == Role::Chair && membership::count(ctx.conn, access.community(), role)? < 2 {
        return Err(Refusal::LastChair.into());
    }

    if !membership::remove(ctx.conn, access.community(), account, role, version)? {
        return Err(Refusal::Stale.into());
    }
    reactions::after_account_locked_out(ctx, &access.caller().account)?;
    rehearsal::remove_role(ctx, access.community(), Some(&access.caller().account), account, role)
}

/// Returns a staff member's phone number. The access is recorded in the audit log first, with the
/// `purpose` that the caller states.
pub fn read_phone(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    purpose: &str,
) -> Result<Option<Zeroizing<String>>> {
    if fields::parse_enum::<LookupPurpose>("purpose", purpose)? == LookupPurpose::Identity {
        return Err(Refusal::Field { field: "purpose", reason: FieldError::Unknown }.into());
    }
    if membership::list_in_community(ctx.conn, access.community(), account)?.is_empty() {
        return Err(Error::NotFound);
    }

    let row = account::by_id(ctx.conn, account)?.ok_or(Error::NotFound)?;
    let details = [("purpose", purpose.into())];
    audit::record_in_community(ctx, access, Action::LookedAtContact, account, &details)?;

    me::open_phone(ctx, &row)
}

/// Canvasser names by building. Building names are spelled as on the roll.
pub fn canvassers_by_building(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
) -> Result<HashMap<String, Vec<String>>> {
    let mut names: HashMap<String, Vec<String>> = HashMap::new();
    for colleague in membership::page(ctx.conn, access.community(), StaffCursor::START, i64::MAX)? {
        // There is no need to filter by role, because only canvassers have assigned buildings.
        let assigned_buildings = parse_buildings(&colleague.membership.buildings)?;
        for building in normalize_buildings(ctx, access.community(), &assigned_buildings)? {
            names.entry(building).or_default().push(colleague.name.clone());
        }
    }
    Ok(names)
}
