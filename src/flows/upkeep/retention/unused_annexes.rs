//! Finds the annexes that are no longer referenced by any poll, named list or board entry.

use std::collections::HashSet;

use crate::election::time::DAY_MS;
use crate::flows::base::limits::UNUSED_ANNEX_DAYS;
use crate::flows::governance::{board, lists};
use crate::flows::voting::annexes;
use crate::flows::voting::polls::Poll;
use crate::flows::{Context, Result};
use crate::store::Millis;
use crate::store::voting::poll;

const UNUSED_ANNEX_LIFETIME_MS: Millis = UNUSED_ANNEX_DAYS * DAY_MS;

/// Returns the ids of the annex files to delete: those that are older than [`UNUSED_ANNEX_DAYS`] and are not referenced.
/// References from the polls and lists in `erased_ids` are ignored.
pub(super) fn list(ctx: &mut Context<'_>, community: &str, erased_ids: &HashSet<String>) -> Result<Vec<String>> {
    let mut unused_files = annexes::list_files(ctx, community)?;
    unused_files.retain(|file| file.created_at.saturating_add(UNUSED_ANNEX_LIFETIME_MS) <= ctx.now);
    if unused_files.is_empty() {
        return Ok(Vec::new());
    }
    let on_board = board::list_annex_digests(ctx, community)?;
    unused_files.retain(|file| !on_board.contains(&file.digest));
    for row in poll::page(ctx.conn, community, false, (Millis::MIN, ""), i64::MAX)? {
        if !erased_ids.contains(&row.id) {
            let referenced_digests: HashSet<String> =
                annexes::list(&Poll::read(ctx, row)?).iter().map(|placed_annex| placed_annex.annex.sha256.to_string()).collect();
            unused_files.retain(|file| !referenced_digests.contains(&file.digest));
        }
    }
    let in_lists = lists::list_annex_digests(ctx, community, erased_ids)?;
    unused_files.retain(|file| !in_lists.contains(&file.digest));
    Ok(unused_files.into_iter().map(|file| file.id).collect())
}
