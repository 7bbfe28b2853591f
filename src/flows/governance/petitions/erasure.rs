//! Erases expired petitions. Unlike other erasures, this is neither announced nor logged, because that would reveal the petition
//! to the staff.

use crate::flows::base::expiry::{LIST_RETENTION_YEARS, PETITION_RETENTION_DAYS, add_days, add_years};
use crate::flows::governance::lists;
use crate::flows::governance::petitions::Petition;
use crate::flows::{Context, Result};
use crate::store::governance::{named_list, petition};
use crate::store::upkeep::erasure;

/// The petitions whose personal data are due for erasure. Empty while the community has a legal hold because of a dispute.
pub(crate) fn list_expired(ctx: &mut Context<'_>, community: &str) -> Result<Vec<Petition>> {
    let mut expired_petitions = Vec::new();
    if erasure::find_hold(ctx.conn, community)?.is_some() {
        return Ok(expired_petitions);
    }
    for row in petition::list_by_community(ctx.conn, community)?.into_iter().filter(|row| row.initiator.is_some()) {
        let petition = Petition::from_row(ctx, row)?;
        let erase_at = match petition.row.handed_in_at {
            Some(at) => Some(add_years(at, LIST_RETENTION_YEARS)),
            None => petition.list.row.ended_at.or(petition.list.row.closes_at).map(|at| add_days(at, PETITION_RETENTION_DAYS)),
        };
        if erase_at.is_some_and(|at| at <= ctx.now) {
            expired_petitions.push(petition);
        }
    }
    Ok(expired_petitions)
}

/// Erases expired petitions. A petition that was handed in keeps its text and totals; any other is deleted completely.
pub(crate) fn erase_expired(ctx: &mut Context<'_>, community: &str) -> Result<()> {
    for Petition { row, .. } in list_expired(ctx, community)? {
        lists::erase_personal_data(ctx, community, &row.id)?;
        petition::erase_personal_data(ctx.conn, &row.id)?;
        if row.handed_in_at.is_none() {
            petition::remove(ctx.conn, &row.id)?;
            named_list::remove(ctx.conn, &row.id)?;
        }
    }
    Ok(())
}
