//! Attachments that were taken down.
//!
//! They remain stored, but only users who may read the archived copy can download them. A file
//! stays public if it is also attached to content that was not taken down.

use yepiao_election::package::Annex;
use yepiao_store::base::file::File;
use yepiao_store::governance::take_down;
use yepiao_store::voting::poll;

use crate::governance::{board, lists};
use crate::voting::convening::annexes;
use crate::voting::convening::prelude::*;

/// Returns the digests of all attachments referenced by board entries, polls and lists, except the
/// polls and lists in `erased_ids`.
pub(crate) fn list_referenced_files(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    erased_ids: &HashSet<String>,
) -> Result<HashSet<String>> {
    let mut digests = board::list_attachment_digests(ctx, community)?;
    for row in poll::page(ctx.conn, community, false, TimeCursor::START, i64::MAX)? {
        if !erased_ids.contains(row.id.as_str()) {
            digests.extend(
                annexes::list(&Poll::read(ctx, row)?)
                    .iter()
                    .map(|placed| placed.annex.sha256.to_string()),
            );
        }
    }
    digests.extend(lists::list_attachment_digests(ctx, community, erased_ids)?);
    Ok(digests)
}

/// The digests of the attachments that are kept with a copy.
pub(crate) fn list_retained_digests(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<HashSet<String>> {
    let rows = take_down::list_with_files(ctx.conn, community)?;
    Ok(rows.iter().flat_map(|row| row.files.split_whitespace()).map(str::to_owned).collect())
}

/// Returns those of the removed attachments that are still referenced elsewhere.
pub fn list_still_referenced(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    mut annexes: Vec<Annex>,
) -> Result<Vec<Annex>> {
    if !annexes.is_empty() {
        let referenced = list_referenced_files(ctx, community, &HashSet::new())?;
        annexes.retain(|annex| referenced.contains(&annex.sha256.to_string()));
    }
    Ok(annexes)
}

/// Fails with [`Error::NotFound`] if a file was taken down, unless it is referenced elsewhere or
/// has been uploaded again.
pub fn check_not_withheld(ctx: &mut Context<'_>, file: &File) -> Result<()> {
    let rows = take_down::list_with_files(ctx.conn, &file.community_id)?;
    let is_taken_down = rows.iter().any(|row| {
        row.taken_at >= file.created_at
            && row.files.split_whitespace().any(|digest| digest == file.digest)
    });
    if is_taken_down
        && !list_referenced_files(ctx, &file.community_id, &HashSet::new())?.contains(&file.digest)
    {
        return Err(Error::NotFound);
    }
    Ok(())
}
