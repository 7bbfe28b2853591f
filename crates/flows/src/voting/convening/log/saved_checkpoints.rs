//! Decides whether a checkpoint that is kept outside the database has to be replaced.

use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::note::Note;
use yepiao_store::voting::log;

use crate::base::prelude::*;
use crate::voting::convening::log::proof::{contains_checkpoint, head};
use crate::voting::convening::log::writer::parse_checkpoint;
use crate::voting::convening::log::{Purpose, note_signer};

/// The checkpoint that replaces a saved one.
pub struct CheckpointUpdate {
    pub note: Note,
    /// Whether the saved checkpoint covers entries that are missing from the log, for example after
    /// a restore that lost votes.
    pub contradicts_saved: bool,
}

/// Returns the polls whose log can still grow, each with its head. A damaged head is `None`, so
/// that it does not keep the others from being saved; [`update_checkpoint`] reports it.
pub fn list_active_logs(ctx: &mut Context<'_>) -> Result<Vec<(PollId, Option<Checkpoint>)>> {
    let rows = log::list_active(ctx.conn)?;
    Ok(rows.iter().map(|row| (row.poll_id.clone(), parse_checkpoint(row).ok())).collect())
}

/// Signs the current checkpoint of a poll. Returns `None` if `saved` is that checkpoint already.
pub fn update_checkpoint(
    ctx: &mut Context<'_>,
    poll: &PollId,
    saved: Option<&Note>,
) -> Result<Option<CheckpointUpdate>> {
    let head = head(ctx, poll)?;
    if saved.is_some_and(|note| note.text() == head.checkpoint.to_string()) {
        return Ok(None);
    }

    let signer = note_signer(ctx, poll, &head.checkpoint.origin, Purpose::Log)?;
    let note = head.sign(ctx, &signer)?;

    let contradicts_saved = match saved.map(|note| Checkpoint::open(note, signer.key(), &[])) {
        None => false,
        Some(Ok((checkpoint, _))) => !contains_checkpoint(ctx, poll, &checkpoint)?,
        // Another key signed it, so the poll was opened a second time.
        Some(Err(_)) => true,
    };
    Ok(Some(CheckpointUpdate { note, contradicts_saved }))
}
