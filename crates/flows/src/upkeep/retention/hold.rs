//! A hold stops all erasure in a community during a dispute. The dispute may be with the committee,
//! so only a supervisor can change or lift a supervisor's hold.

use yepiao_store::accounts::community;
use yepiao_store::upkeep::erasure::{self, LegalHold};

use crate::accounts::prelude::*;
use crate::governance::petitions::supervision;
use crate::upkeep::retention::erasure::process_erasures;

const HOLD_REASON_COLUMN: &str = "erasure_holds.reason";

/// A hold with its reason decrypted.
pub struct Hold {
    pub reason: Zeroizing<String>,
    pub placed_at: Timestamp,
    pub by_supervisor: bool,
}

/// Whether the caller's hold counts as a supervisor's. As with petitions, a supervisor who is also
/// on the committee does not count as one.
pub fn acts_as_supervisor(access: &CommunityAccess) -> bool {
    supervision::may_read_names(access)
}

/// The community's hold on erasure, if there is one.
pub fn read_hold(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Option<Hold>> {
    let Some(row) = erasure::find_hold(ctx.conn, access.community())? else { return Ok(None) };
    let reason = ctx.vault.open_text(StorageLocation(HOLD_REASON_COLUMN, &row.id), &row.reason)?;
    Ok(Some(Hold { reason, placed_at: row.placed_at, by_supervisor: row.by_supervisor }))
}

/// Locks the community and returns its hold. Refuses if the caller may not change that hold.
fn lock_hold(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<Option<LegalHold>> {
    community::lock(ctx.conn, access.community())?;
    match erasure::find_hold(ctx.conn, access.community())? {
        Some(row) if row.by_supervisor && !acts_as_supervisor(access) => {
            Err(Refusal::SupervisorsHold.into())
        }
        row => Ok(row),
    }
}

/// Puts all erasure in the community on hold, or updates the reason of an existing hold. A
/// supervisor who does that takes the hold over.
pub fn place_hold(ctx: &mut Context<'_>, access: &CommunityAccess, reason: &str) -> Result<()> {
    let id = access.community();
    let reason = Zeroizing::new(fields::text("reason", reason, 500)?);
    let placed_at = lock_hold(ctx, access)?.map_or(ctx.now, |earlier_hold| earlier_hold.placed_at);
    if community::by_id(ctx.conn, id)?.is_some_and(|row| row.rehearsal_of.is_some()) {
        return Err(Refusal::RehearsalNotHeld.into());
    }

    erasure::remove_hold(ctx.conn, id)?;
    let reason =
        ctx.vault.seal(ctx.rng, StorageLocation(HOLD_REASON_COLUMN, id), reason.as_bytes())?;
    let by_supervisor = acts_as_supervisor(access);
    erasure::add_hold(
        ctx.conn,
        &LegalHold { id: id.to_owned(), reason, placed_at, by_supervisor },
    )?;

    process_erasures(ctx, id)?;
    audit::record_in_community(ctx, access, Action::HoldPlaced, id, &[])
}

/// Ends the hold on erasure. Overdue erasures are announced again.
pub fn lift_hold(ctx: &mut Context<'_>, access: &CommunityAccess) -> Result<()> {
    let id = access.community();
    lock_hold(ctx, access)?.ok_or(Error::NotFound)?;
    // Process erasures once more before lifting the hold, so that no claim expires without advance
    // notice.
    process_erasures(ctx, id)?;
    erasure::remove_hold(ctx.conn, id)?;
    process_erasures(ctx, id)?;
    audit::record_in_community(ctx, access, Action::HoldLifted, id, &[])
}
