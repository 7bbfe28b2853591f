//! Scans of signed sheets and of mandates. One scan can be the evidence of many lines, and none can be removed.

use zeroize::Zeroizing;

use crate::flows::audit::Action;
use crate::flows::files::{self, Kind, Owner, SanitisedFile};
use crate::flows::lists::{NamedList, steps, trace};
use crate::flows::{CommunityAccess, Context, Error, Refusal, Result};
use crate::store::file::File;

const fn owner(list: &str) -> Owner<'_> {
    Owner(Kind::ListScan, list)
}

/// Stores a scan with a locked list. The same content is stored once.
pub(crate) fn upload(ctx: &mut Context<'_>, access: &CommunityAccess, named: &NamedList, upload: &SanitisedFile) -> Result<File> {
    steps::check_is_open(named, ctx.now)?;
    let digest = upload.digest();
    if let Some(existing) = list(ctx, named)?.into_iter().find(|file| file.digest == digest) {
        return Ok(existing);
    }
    let file = match files::save(ctx, access.community(), owner(&named.row.id), upload, None) {
        Err(Error::Refused(Refusal::FilesFull)) => return Err(Refusal::ScansFull.into()),
        saved => saved?,
    };
    trace::record(ctx, access, named, Action::ListScanned, &[("digest", digest.into())])?;
    Ok(file)
}

/// The scans of a list, oldest first.
pub(crate) fn list(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<File>> {
    list.check_not_erased(ctx)?;
    files::list(ctx, owner(&list.row.id))
}

/// Returns a scan with its content, and logs who saw it.
pub(crate) fn read(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    id: &str,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    list.check_not_erased(ctx)?;
    let scan = files::open(ctx, owner(&list.row.id), id)?;
    trace::record(ctx, access, list, Action::LookedAtLines, &[("what", "scan".into())])?;
    Ok(scan)
}

pub(super) fn delete_all(ctx: &mut Context<'_>, list: &str) -> Result<()> {
    files::delete_all(ctx, owner(list))
}
