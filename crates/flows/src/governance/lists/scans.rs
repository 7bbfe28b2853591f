//! Scans of signed sheets and proxy authorisations. One scan can be the evidence for many
//! responses. Staff cannot delete scans.

use yepiao_store::base::file::File;

use crate::accounts::prelude::*;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::governance::lists::{NamedList, steps, trace};

fn file_owner(list: &NamedListId) -> Owner<'_> {
    Owner(Kind::ListScan, list)
}

/// Stores a scan for a locked list. Uploading the same file again returns the existing scan.
pub fn upload_scan(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    upload: &SanitisedFile,
) -> Result<File> {
    steps::check_is_open(list, ctx.now)?;
    let digest = upload.digest();
    if let Some(existing_scan) =
        list_scans(ctx, list)?.into_iter().find(|file| file.digest == digest)
    {
        return Ok(existing_scan);
    }

    let file = match files::save(ctx, access.community(), file_owner(&list.row.id), upload, None) {
        Err(Error::Refused(Refusal::FilesFull)) => return Err(Refusal::ScansFull.into()),
        save_result => save_result?,
    };
    trace::log_action(ctx, access, list, Action::ListScanned, &[("digest", digest.into())])?;
    Ok(file)
}

/// The scans of a list, oldest first.
pub fn list_scans(ctx: &mut Context<'_>, list: &NamedList) -> Result<Vec<File>> {
    list.check_not_erased(ctx)?;
    files::list(ctx, file_owner(&list.row.id))
}

/// Returns a scan with its content, and records the access in the audit log.
pub fn load_and_log_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    list: &NamedList,
    id: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    list.check_not_erased(ctx)?;
    let scan = files::open(ctx, file_owner(&list.row.id), id)?;
    trace::log_action(ctx, access, list, Action::LookedAtLines, &[("what", "scan".into())])?;
    Ok(scan)
}

pub(super) fn delete_all(ctx: &mut Context<'_>, list: &NamedListId) -> Result<()> {
    files::delete_all(ctx, file_owner(list))
}
