//! Annexes 附件: PDF files and pictures that a poll names by their digest.
//!
//! The files belong to the community, so a run-off or a later poll can name the same ones.

use zeroize::Zeroizing;

use crate::flows::audit::{self, Action};
use crate::flows::files::{self, Kind, Owner, SanitisedFile};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result};
use crate::store::community;
use crate::store::file::{self, File};

const fn owner(community: &str) -> Owner<'_> {
    Owner(Kind::Annex, community)
}

fn find_file(ctx: &mut Context<'_>, community: &str, digest: &str) -> Result<Option<File>> {
    Ok(files::list(ctx, owner(community))?.into_iter().find(|file| file.digest == digest))
}

/// Stores a file. The same content is stored once.
pub(crate) fn upload(ctx: &mut Context<'_>, access: &CommunityAccess, upload: &SanitisedFile) -> Result<File> {
    let (community, digest) = (access.community(), upload.digest());
    community::lock(ctx.conn, community)?;
    if let Some(existing) = find_file(ctx, community, &digest)? {
        // Otherwise an old file that no poll names could be deleted before the draft is saved.
        file::set_created_at(ctx.conn, &existing.id, ctx.now)?;
        return Ok(existing);
    }
    let file = match files::save(ctx, community, owner(community), upload, None) {
        Err(Error::Refused(Refusal::FilesFull)) => return Err(Refusal::AnnexesFull.into()),
        saved => saved?,
    };
    audit::record_in_community(ctx, access, Action::AnnexUploaded, &file.id, &[("digest", digest.into())])?;
    Ok(file)
}

/// Returns a community's file with its content. The caller must already have checked that the user may see it.
pub(crate) fn open(ctx: &mut Context<'_>, community: &str, digest: &str) -> Result<(File, Zeroizing<Vec<u8>>)> {
    let file = find_file(ctx, community, digest)?.ok_or(Error::NotFound)?;
    files::open(ctx, owner(community), &file.id)
}
