//! Finds the annexes that no poll, list or entry of the board names any more.

use std::collections::HashSet;

use crate::election::time::DAY_MS;
use crate::flows::limits::UNUSED_ANNEX_DAYS;
use crate::flows::polls::Poll;
use crate::flows::{Context, Result, annexes, board, lists};
use crate::store::{Millis, poll};

const UNNAMED_LIFETIME_MS: Millis = UNUSED_ANNEX_DAYS * DAY_MS;

/// The ids of the files that are due for deletion: they are not new, and nothing names them but polls and lists in `erased`.
pub(super) fn list(ctx: &mut Context<'_>, community: &str, erased: &HashSet<String>) -> Result<Vec<String>> {
    let mut unused = annexes::list_files(ctx, community)?;
    unused.retain(|file| file.created_at.saturating_add(UNNAMED_LIFETIME_MS) <= ctx.now);
    if unused.is_empty() {
        return Ok(Vec::new());
    }
    let on_board = board::list_annex_digests(ctx, community)?;
    unused.retain(|file| !on_board.contains(&file.digest));
    for row in poll::page(ctx.conn, community, false, (Millis::MIN, ""), i64::MAX)? {
        if !erased.contains(&row.id) {
            let named: HashSet<String> =
                annexes::list(&Poll::read(ctx, row)?).iter().map(|placed| placed.annex.sha256.to_string()).collect();
            unused.retain(|file| !named.contains(&file.digest));
        }
    }
    let in_lists = lists::list_annex_digests(ctx, community, erased)?;
    unused.retain(|file| !in_lists.contains(&file.digest));
    Ok(unused.into_iter().map(|file| file.id).collect())
}
