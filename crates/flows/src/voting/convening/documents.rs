//! Scans and photos that belong to a poll, in named folders.

use std::iter;

use serde_json::Value;
use yepiao_assembly::filing::holds;
use yepiao_store::accounts::{account, audit as audit_rows};
use yepiao_store::base::file::File;
use yepiao_store::governance::duty;

use crate::base::files::{self, Kind, Owner};
use crate::voting::convening::prelude::*;

/// The folder for photos taken when the ballot boxes are opened.
pub const BALLOT_BOX_FOLDER: &str = "boxes";
/// A read-only folder in stored polls, with the forms from which tellers entered envelopes.
pub const OFFLINE_FORMS_FOLDER: &str = "offline";

pub(crate) fn owner_id(poll: &PollId, folder: &str) -> String {
    format!("{poll}/{folder}")
}

/// Lists a folder's files, oldest first, including those that describe an earlier result.
pub fn list_all(ctx: &mut Context<'_>, poll: &Poll, folder: &str) -> Result<Vec<File>> {
    files::list(ctx, Owner(Kind::Document, &owner_id(&poll.row.id, folder)))
}

/// Maps the id of each of a poll's files to the name of its uploader. The names come from the audit
/// log, which cannot be edited.
pub fn load_uploaders(ctx: &mut Context<'_>, poll: &Poll) -> Result<HashMap<FileId, String>> {
    let action = Action::DocumentAdded.as_str();
    let entries =
        audit_rows::list_actions_on(ctx.conn, &poll.row.community_id, action, &poll.row.id)?;
    let accounts: Vec<&AccountId> =
        entries.iter().filter_map(|entry| entry.account_id.as_ref()).collect();
    let names: HashMap<AccountId, String> =
        account::names(ctx.conn, &accounts)?.into_iter().collect();

    let mut uploaders = HashMap::new();
    for entry in &entries {
        let details: Value = column::from_json("audit_entries.details", &entry.details)?;
        let name = entry.account_id.as_ref().and_then(|id| names.get(id)).cloned();
        uploaders.extend(details.get("file").and_then(Value::as_str).map(FileId::new).zip(name));
    }
    Ok(uploaders)
}

/// Whether a poll's folder contains any files.
pub(crate) fn has_files(ctx: &mut Context<'_>, poll: &PollId, folder: &str) -> Result<bool> {
    Ok(!files::list(ctx, Owner(Kind::Document, &owner_id(poll, folder)))?.is_empty())
}

/// Returns the (poll, folder) pairs that contain a file, using at most one query.
pub(crate) fn list_folders_with_files<'f>(
    ctx: &mut Context<'_>,
    folders: impl Iterator<Item = (&'f PollId, &'f str)>,
) -> Result<HashSet<(&'f PollId, &'f str)>> {
    let by_owner: HashMap<String, _> =
        folders.map(|(poll, folder)| (owner_id(poll, folder), (poll, folder))).collect();
    if by_owner.is_empty() {
        return Ok(HashSet::new());
    }

    let owners = by_owner.keys().map(String::as_str).collect::<Vec<_>>();
    let filled = duty::list_filled_folders(ctx.conn, &owners)?;
    Ok(filled.iter().filter_map(|owner| by_owner.get(owner).copied()).collect())
}

/// Lists the joint folders that contain a file, each with its poll, using at most one query.
pub(crate) fn list_joint_folders<'p>(
    ctx: &mut Context<'_>,
    polls: &[&'p PollId],
) -> Result<Vec<(&'p PollId, String)>> {
    let ids = || polls.iter().map(|poll| poll.as_str());
    let Some((first, last)) = ids().min().zip(ids().max()) else { return Ok(Vec::new()) };

    let owners = duty::list_joint_folders(ctx.conn, first, last)?;
    let folders = owners.iter().filter_map(|owner| {
        let (id, folder) = owner.split_once('/')?;
        Some((*polls.iter().find(|poll| poll.as_str() == id)?, folder.to_owned()))
    });
    Ok(folders.collect())
}

/// Lists the folders in which a document of the filing can be: its own, and then the joint ones.
pub fn list_folders_of(ctx: &mut Context<'_>, poll: &Poll, key: &str) -> Result<Vec<String>> {
    let joint = list_joint_folders(ctx, &[&poll.row.id])?.into_iter().map(|(_, folder)| folder);
    Ok(iter::once(key.to_owned()).chain(joint.filter(|folder| holds(folder, key))).collect())
}

/// Returns a file with its content. The caller must first check that the user may see it, and must
/// log the access.
pub fn open(
    ctx: &mut Context<'_>,
    poll: &Poll,
    folder: &str,
    id: &FileId,
) -> Result<(File, Zeroizing<Vec<u8>>)> {
    files::open(ctx, Owner(Kind::Document, &owner_id(&poll.row.id, folder)), id)
}
