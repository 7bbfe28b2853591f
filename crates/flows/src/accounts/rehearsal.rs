//! Labels a rehearsal (彩排) and keeps its staff in sync with the real community. Rehearsals are
//! created and deleted in [`rehearsals`](crate::upkeep::rehearsals).

use yepiao_store::accounts::community;
use yepiao_store::accounts::membership::{self, Membership};
use yepiao_store::voting::{poll, poll_staff};

use crate::accounts::prelude::*;

/// The prefix of every name and title in a rehearsal.
pub const TITLE_PREFIX: &str = "【彩排，不作数】";
/// The default reason for waiving legal periods in a rehearsal.
pub(crate) const WAIVER_REASON: &str = "彩排，不等公示期满";
/// Maximum number of staff members that are copied to a rehearsal.
pub(crate) const MAX_STAFF: i64 = 500;

/// Adds the rehearsal prefix to a name or title, and truncates it to `max_len` characters.
pub(crate) fn add_title_prefix(text: &str, max_len: usize) -> String {
    if text.starts_with(TITLE_PREFIX) {
        text.to_owned()
    } else {
        TITLE_PREFIX.chars().chain(text.chars()).take(max_len).collect()
    }
}

pub(crate) fn is_rehearsal(ctx: &mut Context<'_>, community: &CommunityId) -> Result<bool> {
    Ok(community::by_id(ctx.conn, community)?.is_some_and(|row| row.rehearsal_of.is_some()))
}

/// Removes a role in the rehearsal after it was removed in the real community. A person with no
/// role left in the real community loses all roles, including those granted only in the rehearsal.
pub(crate) fn remove_role(
    ctx: &mut Context<'_>,
    source: &CommunityId,
    by: Option<&AccountId>,
    account: &AccountId,
    role: Role,
) -> Result<()> {
    let Some(Community { id, .. }) = community::rehearsal(ctx.conn, source)? else { return Ok(()) };
    let has_left = membership::list_in_community(ctx.conn, source, account)?.is_empty();

    for member in membership::list_in_community(ctx.conn, &id, account)?
        .into_iter()
        .filter(|member| has_left || member.role == role)
    {
        for poll_id in poll_staff::polls_by_account(ctx.conn, account, member.role)? {
            if poll::by_id(ctx.conn, &poll_id)?.is_some_and(|row| row.community_id == id) {
                poll_staff::remove(ctx.conn, &poll_id, account, member.role)?;
            }
        }

        if !membership::remove(ctx.conn, &id, account, member.role, member.version)? {
            return Err(Refusal::Stale.into());
        }
        let details = [("role", member.role.as_str().into())];
        audit::record(ctx, &id, by, Action::RoleRemoved, account, &details)?;
    }

    // A rehearsal needs a chair. Otherwise nobody could end it or start another one.
    if membership::count(ctx.conn, &id, Role::Chair)? == 0 {
        let staff = membership::page(ctx.conn, source, StaffCursor::START, MAX_STAFF)?.into_iter();
        for chair in
            staff.map(|colleague| colleague.membership).filter(|member| member.role == Role::Chair)
        {
            membership::add(
                ctx.conn,
                &Membership { community_id: id.clone(), version: 1, granted_at: ctx.now, ..chair },
            )?;
        }
    }
    Ok(())
}

/// Copies a canvasser's building assignment from a real community to its rehearsal. `buildings` is
/// JSON.
pub(crate) fn assign_buildings(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    account: &AccountId,
    buildings: &str,
) -> Result<()> {
    let Some(Community { id, .. }) = community::rehearsal(ctx.conn, access.community())? else {
        return Ok(());
    };

    for member in membership::list_in_community(ctx.conn, &id, account)?
        .into_iter()
        .filter(|member| member.role == Role::Canvasser)
    {
        if !membership::assign_buildings(
            ctx.conn,
            &id,
            account,
            member.role,
            member.version,
            buildings,
        )? {
            return Err(Refusal::Stale.into());
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::add_title_prefix;

    #[test]
    fn the_title_prefix_is_added_once_and_never_truncated() {
        let title = add_title_prefix("业主大会", 200);
        assert_eq!(title, "【彩排，不作数】业主大会");
        assert_eq!(add_title_prefix(&title, 200), title);
        assert_eq!(add_title_prefix(&"长".repeat(60), 60).chars().count(), 60);
    }
}
