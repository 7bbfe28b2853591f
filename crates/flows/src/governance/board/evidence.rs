//! The board's part of `evidence.zip`.

use yepiao_assembly::board::Origin;
use yepiao_election::evidence::file::{self, BoardFiles, Contents};
use yepiao_store::governance::board;

use crate::base::prelude::*;
use crate::governance::board::load_entry;
use crate::governance::board::log::{derive_signer, load_log};
use crate::voting::convening::time_stamps;

/// Loads the public evidence for an entry: the board's log, the entry's exact JSON, and the
/// earliest timestamp that covers it.
pub fn load_board_files(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &BoardEntryId,
) -> Result<BoardFiles> {
    let number = board::by_id(ctx.conn, community, id)?.ok_or(Error::NotFound)?.number;
    let leaves = load_log(ctx, community)?.leaves;

    let leaves_before =
        leaves.iter().take_while(|leaf| leaf.entry_number() != Some(number)).count();
    let sizes = u64::try_from(leaves_before)?.saturating_add(1)..=u64::try_from(leaves.len())?;
    let stamps = time_stamps::find_board_reply(ctx, community, sizes)?.into_iter().collect();

    Ok(BoardFiles {
        leaves,
        number,
        entry: board::find_content(ctx.conn, id)?,
        attachments: Vec::new(),
        stamps,
    })
}

/// Returns the list's id if this entry announces a list's result.
pub fn find_list(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    id: &BoardEntryId,
) -> Result<Option<NamedListId>> {
    let entry = load_entry(ctx, community, id)?;
    let link = entry
        .figures()?
        .and_then(|figures| figures.link)
        .filter(|_| entry.row.origin == Origin::Result);
    Ok(link.and_then(|link| link.strip_prefix("lists/").map(NamedListId::new)))
}

/// Packs a file and signs it with the community's key.
pub fn pack(ctx: &Context<'_>, community: &CommunityId, contents: Contents) -> Result<Vec<u8>> {
    Ok(file::pack(contents, &derive_signer(ctx.vault, community)?, ctx.now.as_millis())
        .or_internal("evidence that cannot be packed")?)
}
