//! Rehearsals 彩排: a preparatory group tries out a whole vote with its own staff and the flats of its estate.
//!
//! A rehearsal is a separate community. Its owners are fictional, so it holds no personal data. They all have the phone number of
//! the person who started it, who therefore gets every code. Legal periods are waived automatically. Its name and its poll titles
//! say that it does not count, so every page, ballot and notice says so too. It is deleted after a week.

use crate::flows::access::{self, CommunityAccess};
use crate::flows::audit::{self, Action};
use crate::flows::join::PHONE_COLUMN;
use crate::flows::roles::{Right, Role};
use crate::flows::{Context, Refusal, Result, StorageLocation, communities, rolls};
use crate::store::community::{self, Community};
use crate::store::membership::{self, Membership};
use crate::store::{Millis, account, poll, poll_staff, wipe};

/// How long a rehearsal lasts, in milliseconds: a week.
const LIFETIME_MS: Millis = 7 * 24 * 60 * 60 * 1000;
/// The prefix of every name and title in a rehearsal.
const TITLE_PREFIX: &str = "【彩排，不作数】";
/// The default reason for waiving legal periods in a rehearsal.
pub(crate) const WAIVER_REASON: &str = "彩排，不等公示期满";
/// Maximum number of staff members that are copied to a rehearsal.
const MAX_STAFF: i64 = 500;

/// Adds the rehearsal prefix to a name or title, and truncates it to `max_len` characters.
pub(crate) fn add_title_prefix(text: &str, max_len: usize) -> String {
    if text.starts_with(TITLE_PREFIX) {
        text.to_owned()
    } else {
        TITLE_PREFIX.chars().chain(text.chars()).take(max_len).collect()
    }
}

pub(crate) fn is_rehearsal(ctx: &mut Context<'_>, community: &str) -> Result<bool> {
    Ok(community::by_id(ctx.conn, community)?.is_some_and(|row| row.rehearsal_of.is_some()))
}

/// Begins a rehearsal of the caller's community, with the same staff.
pub(crate) fn begin(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Community> {
    let source = communities::get(ctx, access)?;
    let version = rolls::lock_latest_version(ctx, &source.id)?.ok_or(Refusal::NoRoll)?;
    if source.rehearsal_of.is_some() || community::rehearsal(ctx.conn, &source.id)?.is_some() {
        return Err(Refusal::RehearsalRuns.into());
    }
    let (id, wipe_at) = (ctx.new_id(), Some(ctx.now.saturating_add(LIFETIME_MS)));
    let (name, created_at) = (add_title_prefix(&source.name, communities::MAX_NAME_LEN), ctx.now);
    let rehearsal = Community {
        id,
        version: 1,
        name,
        created_at,
        group_formed_on: None,
        rehearsal_of: Some(source.id.clone()),
        wipe_at,
        office_id: None,
        ..source
    };
    community::add(ctx.conn, &rehearsal)?;
    crate::store::audit::create_chain(ctx.conn, &rehearsal.id)?;
    for colleague in membership::page(ctx.conn, access.community(), ("", ""), MAX_STAFF)? {
        let member = Membership { community_id: rehearsal.id.clone(), version: 1, granted_at: ctx.now, ..colleague.membership };
        membership::add(ctx.conn, &member)?;
    }
    let rehearsal_access = access::authorize(ctx, access.caller(), &rehearsal.id, Right::ImportRoll)?;
    let caller_account = &access.caller().account;
    let sealed = account::by_id(ctx.conn, caller_account)?.and_then(|account| account.phone);
    let phone = sealed.map(|sealed| ctx.vault.open_text(StorageLocation(PHONE_COLUMN, caller_account), &sealed)).transpose()?;
    rolls::copy_for_rehearsal(ctx, (access, &version), &rehearsal_access, phone.as_ref().map(|phone| phone.as_str()))?;
    audit::record_in_community(ctx, access, Action::RehearsalBegun, &rehearsal.id, &[])?;
    audit::record_in_community(ctx, &rehearsal_access, Action::CommunityFounded, &rehearsal.id, &[])?;
    Ok(rehearsal)
}

/// Removes a role in the rehearsal after it was removed in the real community. A person with no role left in the real community
/// loses all roles, including those granted only in the rehearsal.
pub(super) fn remove_role(ctx: &mut Context<'_>, (source, by): (&str, Option<&str>), account: &str, role: Role) -> Result<()> {
    let Some(Community { id, .. }) = community::rehearsal(ctx.conn, source)? else { return Ok(()) };
    let has_left = membership::list_in_community(ctx.conn, source, account)?.is_empty();
    for member in
        membership::list_in_community(ctx.conn, &id, account)?.into_iter().filter(|member| has_left || member.role == role)
    {
        for poll_id in poll_staff::polls_by_account(ctx.conn, account, member.role)? {
            if poll::by_id(ctx.conn, &poll_id)?.is_some_and(|row| row.community_id == id) {
                poll_staff::remove(ctx.conn, &poll_id, account, member.role)?;
            }
        }
        if !membership::remove(ctx.conn, (&id, account, member.role), member.version)? {
            return Err(Refusal::Stale.into());
        }
        audit::record(ctx, &id, by, Action::RoleRemoved, account, &[("role", member.role.as_str().into())])?;
    }
    // A rehearsal needs a chair. Otherwise nobody could end it or start another one.
    if membership::count(ctx.conn, &id, Role::Chair)? == 0 {
        let staff = membership::page(ctx.conn, source, ("", ""), MAX_STAFF)?.into_iter();
        for chair in staff.map(|colleague| colleague.membership).filter(|member| member.role == Role::Chair) {
            membership::add(ctx.conn, &Membership { community_id: id.clone(), version: 1, granted_at: ctx.now, ..chair })?;
        }
    }
    Ok(())
}

/// Copies a canvasser's building assignment from a real community to its rehearsal. `buildings` is JSON.
pub(super) fn assign_buildings(ctx: &mut Context<'_>, access: &CommunityAccess, account: &str, buildings: &str) -> Result<()> {
    let Some(Community { id, .. }) = community::rehearsal(ctx.conn, access.community())? else { return Ok(()) };
    for member in
        membership::list_in_community(ctx.conn, &id, account)?.into_iter().filter(|member| member.role == Role::Canvasser)
    {
        if !membership::assign_buildings(ctx.conn, (&id, account, member.role), member.version, buildings)? {
            return Err(Refusal::Stale.into());
        }
    }
    Ok(())
}

/// Ends the caller's current rehearsal by deleting it.
pub(crate) fn end(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let rehearsal = communities::get(ctx, access)?;
    delete(ctx, &rehearsal, Some(&access.caller().account))
}

pub(crate) fn list_expired(ctx: &mut Context<'_>) -> Result<Vec<Community>> {
    Ok(community::expired_rehearsals(ctx.conn, ctx.now)?)
}

/// Deletes a rehearsal. Refused for a real community.
pub(crate) fn delete(ctx: &mut Context<'_>, rehearsal: &Community, account: Option<&str>) -> Result<()> {
    let Some(source_id) = &rehearsal.rehearsal_of else { return Err(Refusal::NoRehearsal.into()) };
    if !wipe::delete_rehearsal(ctx.conn, &rehearsal.id)? {
        return Ok(());
    }
    audit::record(ctx, source_id, account, Action::RehearsalEnded, &rehearsal.id, &[])
}

#[cfg(test)]
mod tests {
    use super::add_title_prefix;

    #[test]
    fn the_mark_stands_once_and_is_never_cut_off() {
        let title = add_title_prefix("业主大会", 200);
        assert_eq!(title, "【彩排，不作数】业主大会");
        assert_eq!(add_title_prefix(&title, 200), title);
        assert_eq!(add_title_prefix(&"长".repeat(60), 60).chars().count(), 60);
    }
}
