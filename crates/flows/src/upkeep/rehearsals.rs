//! Rehearsals 彩排: a preparatory group tries out a whole vote with its own staff and the flats of
//! its community.
//!
//! A rehearsal is a separate community. Its owners are fictional, so it holds no owners' personal
//! data. They all have the phone number of the person who started it, who therefore gets every
//! code. Legal periods are waived automatically. Its name and poll titles have a prefix that marks
//! them as a rehearsal, so every page, ballot and notice shows that the vote does not count. It is
//! deleted after a week.

use yepiao_store::accounts::community;
use yepiao_store::accounts::membership::{self, Membership};
use yepiao_store::upkeep::wipe;

use crate::accounts::access;
use crate::accounts::me;
use crate::accounts::rehearsal::{MAX_STAFF, add_title_prefix};
use crate::accounts::roles::Permission;
use crate::voting::convening::prelude::*;

/// How long a rehearsal lasts.
const LIFETIME: TimeDelta = TimeDelta::days(7);

/// Begins a rehearsal of the caller's community, with the same staff.
pub fn begin(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Community> {
    let source = communities::get(ctx, access)?;
    let version = rolls::lock_latest_version(ctx, &source.id)?.ok_or(Refusal::NoRoll)?;
    if source.rehearsal_of.is_some() || community::rehearsal(ctx.conn, &source.id)?.is_some() {
        return Err(Refusal::RehearsalRuns.into());
    }

    let id: CommunityId = ctx.new_id();
    let wipe_at = Some(ctx.now + LIFETIME);
    let name = add_title_prefix(&source.name, communities::MAX_NAME_LEN);
    let created_at = ctx.now;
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
    yepiao_store::accounts::audit::create_chain(ctx.conn, &rehearsal.id)?;

    for colleague in membership::page(ctx.conn, access.community(), StaffCursor::START, MAX_STAFF)?
    {
        let member = Membership {
            community_id: rehearsal.id.clone(),
            version: 1,
            granted_at: ctx.now,
            ..colleague.membership
        };
        membership::add(ctx.conn, &member)?;
    }

    let rehearsal_access =
        access::authorize(ctx, access.caller(), &rehearsal.id, Permission::ImportRoll)?;
    let own_account = access::load_account(ctx, access.caller())?;
    let phone = me::open_phone(ctx, &own_account)?;
    let phone = phone.as_deref().map(String::as_str);
    rolls::copy_for_rehearsal(ctx, access, &version, &rehearsal_access, phone)?;

    audit::record_in_community(ctx, access, Action::RehearsalBegun, &rehearsal.id, &[])?;
    audit::record_in_community(
        ctx,
        &rehearsal_access,
        Action::CommunityFounded,
        &rehearsal.id,
        &[],
    )?;
    Ok(rehearsal)
}

/// Ends the caller's current rehearsal by deleting it.
pub fn end(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let rehearsal = communities::get(ctx, access)?;
    delete(ctx, &rehearsal, Some(&access.caller().account))
}

pub fn list_expired(ctx: &mut Context<'_>) -> Result<Vec<Community>> {
    Ok(community::expired_rehearsals(ctx.conn, ctx.now)?)
}

/// Deletes a rehearsal. Refused for a real community.
pub fn delete(
    ctx: &mut Context<'_>,
    rehearsal: &Community,
    account: Option<&AccountId>,
) -> Result<()> {
    let Some(source_id) = &rehearsal.rehearsal_of else { return Err(Refusal::NoRehearsal.into()) };
    if !wipe::delete_rehearsal(ctx.conn, &rehearsal.id)? {
        return Ok(());
    }
    audit::record(ctx, source_id, account, Action::RehearsalEnded, &rehearsal.id, &[])
}
