//! Expires and erases petitions. Erasure is announced only to supervisors and is not logged, so
//! that the committee does not learn of the petition.

use yepiao_store::governance::named_list::{self, ListRow, StoredListState};
use yepiao_store::governance::petition;

use crate::base::expiry::{LIST_RETENTION_YEARS, PETITION_RETENTION_DAYS, add_days, add_years};
use crate::base::prelude::*;
use crate::governance::lists;

/// When the personal data of the petition with this list expire.
pub(crate) fn find_expiry(list: &ListRow) -> Timestamp {
    match list.ended_at.or(list.closes_at) {
        Some(at) if list.state == StoredListState::Closed => add_years(at, LIST_RETENTION_YEARS),
        Some(at) => add_days(at, PETITION_RETENTION_DAYS),
        None => Timestamp::MAX,
    }
}

/// The ids of the petitions whose personal data are still stored.
pub(crate) fn list_unerased(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<NamedListId>> {
    let rows = petition::list_by_community(ctx.conn, community)?;
    Ok(rows.into_iter().filter(|row| row.initiator.is_some()).map(|row| row.id).collect())
}

/// Erases a petition. One that was submitted keeps its text and totals; any other is deleted
/// completely.
pub(crate) fn erase_petition(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &NamedListId,
) -> Result<()> {
    lists::erase_personal_data(ctx, community, id)?;
    petition::erase_personal_data(ctx.conn, id)?;
    if petition::by_id(ctx.conn, community, id)?.is_some_and(|row| row.handed_in_at.is_none()) {
        petition::remove(ctx.conn, id)?;
        named_list::remove(ctx.conn, id)?;
    }
    Ok(())
}
