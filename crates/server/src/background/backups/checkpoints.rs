//! Keeps the latest checkpoint of each poll in the backup folder. After a restore it shows whether
//! votes are missing.
//!
//! This runs separately from requests and the scheduler, so that a full, missing or slow folder
//! cannot block them.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::time::Duration;

use actix_web::web;
use ring::digest::{SHA256, digest};
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::note::Note;
use yepiao_flows::voting::convening::log;

use crate::background::backups::{BackupFolder, write_atomically};
use crate::prelude::*;
use crate::state::transaction;

/// Pause between two rounds.
const SAVE_INTERVAL: Duration = Duration::from_secs(5);
/// A shorter interval for use with a test clock, so that tests run quickly.
const TEST_SAVE_INTERVAL: Duration = Duration::from_millis(200);
/// The number of rounds between full checks, which reread the files of unchanged logs and log
/// persistent errors.
const ROUNDS_PER_FULL_CHECK: u64 = 12;

/// Maps each monitored poll to the checkpoint last saved in its file.
pub(crate) type SavedHeads = BTreeMap<PollId, Option<Checkpoint>>;

#[derive(Debug, thiserror::Error)]
enum SaveError {
    #[error(transparent)]
    Flow(#[from] Error),
    #[error(transparent)]
    File(#[from] io::Error),
}

/// Saves checkpoints until the service stops. Returns at once if there is no backup folder.
pub(crate) async fn save_checkpoints(service: web::Data<Service>) {
    if service.backup_folder().is_none() {
        return;
    }
    let interval = if service.clock().is_movable() { TEST_SAVE_INTERVAL } else { SAVE_INTERVAL };

    let mut polls = SavedHeads::new();
    for round in 0_u64.. {
        let service = service.clone();
        let job = move || {
            save_all(&service, &mut polls, round.is_multiple_of(ROUNDS_PER_FULL_CHECK));
            polls
        };
        let Ok(next_polls) = web::block(job).await else { return };
        polls = next_polls;
        actix_web::rt::time::sleep(interval).await;
    }
}

/// Saves the checkpoints of `polls` and of all logs that can still grow. Leaves the polls for the
/// next round in `polls`, so that a log is saved once more after its last entry.
pub(crate) fn save_all(service: &Service, polls: &mut SavedHeads, is_full_check: bool) {
    let Some(folder) = service.backup_folder() else { return };
    // Errors are ignored, because the scheduler already logs an unreachable database.
    let Ok(active_logs) = transaction::read(service, log::list_active_logs) else { return };
    let heads: BTreeMap<PollId, Option<Checkpoint>> = active_logs.into_iter().collect();
    for poll in heads.keys() {
        polls.entry(poll.clone()).or_default();
    }

    polls.retain(|poll, saved_head| {
        let head = heads.get(poll).and_then(Option::as_ref);
        if !is_full_check && head.is_some() && head == saved_head.as_ref() {
            return true;
        }

        *saved_head = None;
        match save_one(service, folder, poll, head) {
            Ok(()) => {
                *saved_head = head.cloned();
                heads.contains_key(poll)
            }
            // The poll was erased, or it waits for `admin resume`, which needs the file as it is.
            Err(SaveError::Flow(Error::NotFound | Error::Refused(Refusal::Restored))) => false,
            Err(error) => {
                if is_full_check {
                    let folder = folder.path().display();
                    tracing::error!(
                        %poll,
                        %folder,
                        %error,
                        "the checkpoint cannot be saved to the backup folder; the voting goes on"
                    );
                }
                true
            }
        }
    });
}

/// Updates a poll's file. The database is not queried if the file already contains `head`.
fn save_one(
    service: &Service,
    folder: &BackupFolder,
    poll: &PollId,
    head: Option<&Checkpoint>,
) -> Result<(), SaveError> {
    let path = folder.checkpoint_path(poll);
    // The file is read before the database, so that a checkpoint which another instance has just
    // saved is part of the log.
    let saved_bytes = match std::fs::read(&path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
        result => result?,
    };
    let saved = Note::parse(&saved_bytes).ok();
    if saved.as_ref().zip(head).is_some_and(|(note, head)| note.text() == head.to_string()) {
        return Ok(());
    }

    let Some(update) =
        transaction::read(service, |ctx| log::update_checkpoint(ctx, poll, saved.as_ref()))?
    else {
        return Ok(());
    };

    let checkpoints = folder.checkpoint_folder();
    create_if_missing(&checkpoints)?;
    if update.contradicts_saved {
        // The old file proves that entries were lost, so it must not be overwritten.
        let replaced = checkpoints.join("replaced");
        create_if_missing(&replaced)?;
        let archive_path =
            replaced.join(format!("{poll}-{:.8}.txt", hex::encode(digest(&SHA256, &saved_bytes))));
        write_atomically(&replaced, &archive_path, &saved_bytes)?;
        tracing::warn!(
            %poll,
            file = %archive_path.display(),
            "the log lacks entries that its saved checkpoint had"
        );
    }

    Ok(write_atomically(&checkpoints, &path, update.note.to_string().as_bytes())?)
}

/// Creates a folder, but not its parents.
fn create_if_missing(folder: &Path) -> io::Result<()> {
    match std::fs::create_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::AlreadyExists => Ok(()),
        result => result,
    }
}
