//! Decides who may read a poll's record. Some time after the poll ends, access is limited to the
//! community's staff and owners.

use yepiao_store::owners::roll_unit;
use yepiao_store::upkeep::erasure;

use crate::Permission;
use crate::accounts::access::{self, Caller};
use crate::owners::pass;
use crate::voting::convening::prelude::*;

/// Who may download a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Audience {
    Public,
    StaffAndOwners,
    /// Nobody may download the record, because it was erased.
    Nobody,
}

/// Who may download a poll's record now.
pub fn audience(ctx: &mut Context<'_>, poll: &Poll) -> Result<Audience> {
    Ok(match polls::retention_deadlines(ctx, poll)? {
        Some(_) if erasure::is_erased(ctx.conn, &poll.row.id)? => Audience::Nobody,
        Some(limits) if limits.record_until <= ctx.now => Audience::StaffAndOwners,
        _ => Audience::Public,
    })
}

/// Allows a staff member to download a file of a record that is no longer public. Logs the
/// download.
pub fn authorize_staff(
    ctx: &mut Context<'_>,
    caller: &Caller,
    poll: &PollId,
    file: &str,
) -> Result<()> {
    let (_, community) = polls::load_public(ctx, poll)?;
    let access =
        match access::authorize_poll(ctx, caller, &community.id, poll, Permission::ReadRecord) {
            Err(Error::NotFound | Error::Refused(_)) => return Err(Refusal::RecordNotPublic.into()),
            access => access?,
        };

    let details = [("file", file.into())];
    audit::record_in_community(ctx, &access, Action::RecordDownloaded, poll, &details)
}

/// Like [`authorize_staff`], but for an owner who has entered a code or was checked in person.
pub fn authorize_owner(
    ctx: &mut Context<'_>,
    secret: &str,
    poll: &PollId,
    file: &str,
) -> Result<()> {
    let (_, community) = polls::load_public(ctx, poll)?;
    let unit = find_owners_unit(ctx, &community.id, secret)?;

    let details = [("poll", poll.as_str().into()), ("file", file.into())];
    audit::record(ctx, &community.id, None, Action::RecordDownloadedByOwner, &unit, &details)
}

/// The id of the unit for which an owner has signed in.
fn find_owners_unit(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    secret: &str,
) -> Result<UnitId> {
    let owner = match pass::authenticate_remembered(ctx, community, secret) {
        Err(Error::Refused(Refusal::OwnerPassEnded)) => return Err(Refusal::RecordNotPublic.into()),
        owner => owner?,
    };
    if owner.is_remembered && owner.check.is_none() {
        return Err(Refusal::OwnerCodeNeeded.into());
    }
    pass::check_on_roll(ctx, community, &owner)?;

    let unit = roll_unit::by_sort_key(ctx.conn, community, &owner.unit.sort_key())?;
    Ok(unit.ok_or(Refusal::FormerOwner)?.id)
}
