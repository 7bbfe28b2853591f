//! Decides who may view and change each folder of a poll's documents, and until when.

use yepiao_assembly::filing::{
    PLEDGES_FOLDER, ResultPart, SUMMARY_FOLDER, holds, list_keys, list_papers,
};
use yepiao_store::base::file::File;

use crate::Permission;
use crate::base::files::{self, Kind, Owner, SanitisedFile};
use crate::voting::balloting::mandates;
use crate::voting::balloting::paper::{self, hand_out_lists};
use crate::voting::convening::chronology;
use crate::voting::convening::documents::{
    BALLOT_BOX_FOLDER, OFFLINE_FORMS_FOLDER, list_all, owner_id,
};
use crate::voting::convening::prelude::*;
use crate::voting::reports::filing::{self, Revisions};
use crate::voting::results::exact_figures;

/// An operation on a folder.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Operation {
    View,
    Add,
    Remove,
}

/// Checks that the caller may perform this operation on the folder now.
pub fn check_access(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &Poll,
    folder: &str,
    operation: Operation,
) -> Result<()> {
    let require_permission = |view_permission, edit_permission| {
        let needed = if operation == Operation::View { view_permission } else { edit_permission };
        access.has_permission(needed).ok_or(Refusal::Forbidden)
    };

    let is_locked = if let Some(id) = folder.strip_prefix(mandates::FOLDER_PREFIX) {
        require_permission(Permission::SeeMandates, Permission::HandOverPapers)?;
        let mandate = mandates::load(ctx, access, poll, &MandateId::new(id))?;
        if operation != Operation::View {
            paper::check_carrier(ctx, access, poll)?;
        }

        // An assisted voter can vote before the mandate's form is scanned, so the folder stays
        // editable until it contains a scan.
        poll.phase() > Phase::Closed || !mandate.is_open() && !mandate.scans.is_empty()
    } else if folder.starts_with(hand_out_lists::FOLDER_PREFIX) {
        // The preparatory group may add a forgotten photo for the filing.
        let is_for_filing = match operation {
            Operation::View => access.has_permission(Permission::SeeFiling),
            Operation::Add => access.has_permission(Permission::Prepare),
            Operation::Remove => false,
        };
        if !is_for_filing {
            paper::check_carrier(ctx, access, poll)?;
        }
        let lists = hand_out_lists::list(ctx, poll)?;
        if !lists.iter().any(|list| list.folder() == folder && access.may_work_in(&list.building)) {
            return Err(Error::NotFound);
        }

        poll.phase() >= Phase::Filed || operation == Operation::Remove && poll.phase() > Phase::Open
    } else if folder == BALLOT_BOX_FOLDER || folder == OFFLINE_FORMS_FOLDER {
        // The filing needs photos of the opening, often after the tellers have left. So the
        // preparatory group may add some, but cannot remove any.
        let is_added_for_filing = folder == BALLOT_BOX_FOLDER
            && operation == Operation::Add
            && poll.phase() >= Phase::Closed
            && access.has_permission(Permission::Prepare);
        if !is_added_for_filing {
            require_permission(Permission::SeePapers, Permission::HandlePapers)?;
            if operation != Operation::View {
                paper::check_teller(ctx, access, poll)?;
            }
        }

        folder == OFFLINE_FORMS_FOLDER
            || poll.phase() >= Phase::Filed
            || operation == Operation::Remove && poll.phase() > Phase::Closed
    } else {
        require_permission(Permission::SeeFiling, Permission::Prepare)?;
        if holds(folder, SUMMARY_FOLDER) {
            exact_figures::check_may_see_totals(ctx, access, poll)?;
        }

        let keys = list_papers(&poll.items, poll.rules.rules()).into_iter().map(|paper| paper.key);
        let is_standard = keys.filter(|key| holds(folder, key)).eq(list_keys(folder));
        if !is_standard
            && folder != filing::ANSWER_FOLDER
            && !filing::checklist(ctx, poll)?.iter().any(|item| item.folder == folder)
        {
            return Err(Error::NotFound);
        }
        operation == Operation::Remove && poll.phase() == Phase::Filed
    };

    if is_locked && operation != Operation::View {
        Err(Refusal::DocumentsFixed.into())
    } else {
        Ok(())
    }
}

/// Lists a folder's files, oldest first, except those that describe an earlier result. The caller
/// must already have checked that the user may see the folder.
pub fn list(ctx: &mut Context<'_>, poll: &Poll, folder: &str) -> Result<Vec<File>> {
    let mut files = list_all(ctx, poll, folder)?;
    if !files.is_empty() && list_keys(folder).any(|key| ResultPart::stated_in(key).is_some()) {
        let revisions = Revisions::load(ctx, poll)?;
        files.retain(|file| !revisions.is_file_outdated(folder, file));
    }
    Ok(files)
}

/// Adds a file, unless the folder already contains an identical one.
pub fn add(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    folder: &str,
    upload: &SanitisedFile,
) -> Result<File> {
    check_access(ctx, access, poll, folder, Operation::Add)?;
    let digest = upload.digest();
    let existing = list_all(ctx, poll, folder)?.into_iter().find(|file| file.digest == digest);

    let file = if let Some(file) = existing {
        // A member who keeps their seat in a recount need not sign a new pledge.
        let is_renewed =
            folder == PLEDGES_FOLDER && Revisions::load(ctx, poll)?.is_file_outdated(folder, &file);
        if !is_renewed {
            return Ok(file);
        }
        file
    } else {
        let owner = owner_id(&poll.row.id, folder);
        files::save(ctx, access.community(), Owner(Kind::Document, &owner), upload, None)?
    };

    let details =
        [("folder", folder.into()), ("file", file.id.as_str().into()), ("digest", digest.into())];
    audit::record_in_community(ctx, access, Action::DocumentAdded, &poll.row.id, &details)?;
    Ok(file)
}

/// Deletes a file.
pub fn remove(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    folder: &str,
    id: &FileId,
) -> Result<()> {
    // A later upload is not part of what was filed, so whoever may add one may take it back.
    let is_after_filing = chronology::list_added_after_filing(ctx, poll)?.contains(id.as_str());
    let operation = if is_after_filing { Operation::Add } else { Operation::Remove };
    check_access(ctx, access, poll, folder, operation)?;

    files::delete(ctx, Owner(Kind::Document, &owner_id(&poll.row.id, folder)), id)?;
    let details = [("folder", folder.into()), ("file", id.as_str().into())];
    audit::record_in_community(ctx, access, Action::DocumentRemoved, &poll.row.id, &details)
}
