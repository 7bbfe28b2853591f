//! Erases petitions. Unlike other erasures this is neither announced nor logged, because the staff would learn of the petition.

use crate::flows::expiry::{LIST_RETENTION_YEARS, PETITION_RETENTION_DAYS, add_days, add_years};
use crate::flows::petitions::Petition;
use crate::flows::{Context, Result, lists};
use crate::store::{erasure, named_list, petition};

/// The petitions whose names are due for erasure. A hold because of a dispute keeps them too.
pub(crate) fn list_expired(ctx: &mut Context<'_>, community: &str) -> Result<Vec<Petition>> {
    let mut expired = Vec::new();
    if erasure::find_hold(ctx.conn, community)?.is_some() {
        return Ok(expired);
    }
    for row in petition::list_by_community(ctx.conn, community)?.into_iter().filter(|row| row.initiator.is_some()) {
        let petition = Petition::from_row(ctx, row)?;
        let erase_at = match petition.row.handed_in_at {
            Some(at) => Some(add_years(at, LIST_RETENTION_YEARS)),
            None => petition.list.row.ended_at.or(petition.list.row.closes_at).map(|at| add_days(at, PETITION_RETENTION_DAYS)),
        };
        if erase_at.is_some_and(|at| at <= ctx.now) {
            expired.push(petition);
        }
    }
    Ok(expired)
}

/// Of a petition that was handed in, text and totals stay. Of any other, nothing does.
pub(crate) fn erase_expired(ctx: &mut Context<'_>, community: &str) -> Result<()> {
    for Petition { row, .. } in list_expired(ctx, community)? {
        lists::erase(ctx, community, &row.id)?;
        petition::erase_personal_data(ctx.conn, &row.id)?;
        if row.handed_in_at.is_none() {
            petition::remove(ctx.conn, &row.id)?;
            named_list::remove(ctx.conn, &row.id)?;
        }
    }
    Ok(())
}
