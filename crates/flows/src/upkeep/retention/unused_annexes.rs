//! Finds the attachments that are no longer referenced by any poll, named list, board entry or copy
//! of something taken down.

use crate::base::limits::UNUSED_ANNEX_DAYS;
use crate::base::prelude::*;
use crate::governance::take_downs::files;
use crate::voting::convening::annexes;

const UNUSED_ANNEX_LIFETIME: TimeDelta = TimeDelta::days(UNUSED_ANNEX_DAYS);

/// Returns the ids of the attachment files to delete: those that are older than
/// [`UNUSED_ANNEX_DAYS`] and are not referenced. References from the polls and lists in
/// `erased_ids` are ignored.
pub(super) fn list(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    erased_ids: &HashSet<String>,
) -> Result<Vec<FileId>> {
    let mut unused_files = annexes::list_files(ctx, community)?;
    unused_files.retain(|file| file.created_at + UNUSED_ANNEX_LIFETIME <= ctx.now);
    if unused_files.is_empty() {
        return Ok(Vec::new());
    }

    // The order of these queries ensures that a file taken down between them is in one of the sets.
    let named = files::list_referenced_files(ctx, community, erased_ids)?;
    let kept = files::list_retained_digests(ctx, community)?;
    unused_files.retain(|file| !named.contains(&file.digest) && !kept.contains(&file.digest));
    Ok(unused_files.into_iter().map(|file| file.id).collect())
}
