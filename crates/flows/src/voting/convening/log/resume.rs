//! Keeps receipts valid after a backup is restored. An older backup would reuse log indices for
//! which voters already hold receipts. So a restored log accepts and signs nothing until an
//! operator provides the latest signed checkpoint and the log contains all entries of that
//! checkpoint. Each poll's log resumes independently.
//!
//! If entries are lost and no newer backup has them, the operator can resume without them. The log
//! then records which signed entries are missing ([`Loss`]), so that genuine receipts do not look
//! forged. Evidence of lost entries is stored, so providing an older checkpoint later cannot make
//! the log count as complete.
//!
//! A checkpoint cannot prove that it is the latest one. So every restore is published, whichever
//! checkpoint was provided.

use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::leaf::Entry;
use yepiao_election::log::loss::Loss;
use yepiao_election::log::note::{Note, NoteKey};
use yepiao_store::voting::restoration::{self, RestoredLog};
use yepiao_store::voting::{log, poll};

use crate::voting::convening::log::lost_receipts::{self, SignedReceipt};
use crate::voting::convening::log::proof::{contains_checkpoint, size};
use crate::voting::convening::log::{append, parse_hash, to_i64, to_u64};
use crate::voting::convening::prelude::*;

/// Objections are not in the log, so a checkpoint cannot show that none was lost. Only a gap as
/// short as that of a failover or a planned move leaves the objection period as it is.
const MAX_HARMLESS_GAP: TimeDelta = TimeDelta::hours(1);

/// Fails if the poll's log was restored and is not confirmed yet. Nothing may be signed until then.
pub fn check_may_sign(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    if restoration::awaits_checkpoint(ctx.conn, poll)? {
        Err(Refusal::Restored.into())
    } else {
        Ok(())
    }
}

/// The result of checking a poll's log against a checkpoint or a receipt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RestoreVerdict {
    /// The log contains all entries of the checkpoint, so it resumes.
    Complete,
    /// The log is longer than the checkpoint, so the checkpoint is too old to show whether later
    /// entries were lost.
    Stale,
    /// Entries are missing.
    Lost {
        /// The number of missing entries.
        entry_count: u64,
        /// The time of the last entry before the missing ones; `None` if the log had no entries.
        last_entry_at: Option<Timestamp>,
        /// Whether the loss was accepted, so that the log records it and resumes.
        accepted: bool,
    },
}

/// A signed checkpoint or receipt that proves a past state of a log.
enum SignedEvidence {
    Checkpoint(Checkpoint),
    Receipt(SignedReceipt),
}

impl SignedEvidence {
    /// Verifies the note's signature. Returns the poll's id and the checkpoint or receipt that the
    /// note contains.
    fn verify(
        ctx: &mut Context<'_>,
        note: &Note,
        load_key: impl Fn(&mut Context<'_>, &PollId) -> Result<NoteKey>,
    ) -> Result<(PollId, Self)> {
        let receipt_origin = lost_receipts::parse_header(note).map(|(origin, _)| origin);
        let origin = receipt_origin.or(note.text().lines().next()).unwrap_or_default();
        let poll = match log::by_origin(ctx.conn, origin)? {
            Some(row) => row.poll_id,
            // The log is missing if it was created after the backup was made. The poll's id is then
            // taken from the origin.
            None => PollId::new(origin.rsplit('/').next().unwrap_or_default()),
        };

        if receipt_origin.is_some() {
            let receipt = SignedReceipt::verify(ctx, &poll, note)?;
            return Ok((poll, Self::Receipt(receipt)));
        }

        let key = match load_key(ctx, &poll) {
            Err(Error::NotFound) => return Err(Refusal::CheckpointFalse.into()),
            key => key?,
        };
        let (checkpoint, _) =
            Checkpoint::open(note, &key, &[]).or(Err(Refusal::CheckpointFalse))?;
        Ok((poll, Self::Checkpoint(checkpoint)))
    }

    /// Returns the minimum size that the log must have had, according to this proof.
    const fn size(&self) -> u64 {
        match self {
            Self::Checkpoint(checkpoint) => checkpoint.size,
            Self::Receipt(receipt) => receipt.index.saturating_add(1),
        }
    }

    /// Returns whether the log matches this proof. If it does not, the proof is stored as evidence
    /// of a loss.
    fn check_and_record_loss(&self, ctx: &mut Context<'_>, poll: &PollId) -> Result<bool> {
        match self {
            Self::Checkpoint(checkpoint) if !contains_checkpoint(ctx, poll, checkpoint)? => {
                record_lost_checkpoint(ctx, poll, checkpoint)?;
            }
            Self::Receipt(receipt) if !receipt.is_in_log(ctx, poll)? => {
                receipt.record_as_lost(ctx, poll)?;
            }
            _ => return Ok(true),
        }
        Ok(false)
    }
}

/// Stores a checkpoint whose entries are missing from a restored log.
pub(super) fn record_lost_checkpoint(
    ctx: &mut Context<'_>,
    poll: &PollId,
    checkpoint: &Checkpoint,
) -> Result<()> {
    let size = to_i64(checkpoint.size)?;
    Ok(restoration::record_signed_size(ctx.conn, poll, size, Some(&checkpoint.root.to_string()))?)
}

/// Stores the loss that a checkpoint or receipt proves, without resuming any log. If there are
/// several proofs, call this for each one before confirming the restore with any of them. The
/// result then does not depend on their order.
pub fn record_proven_loss(
    ctx: &mut Context<'_>,
    note: &Note,
    load_key: impl Fn(&mut Context<'_>, &PollId) -> Result<NoteKey>,
) -> Result<()> {
    let (poll, proof) = SignedEvidence::verify(ctx, note, load_key)?;
    proof.check_and_record_loss(ctx, &poll).map(drop)
}

/// Confirms a poll's restored log against the latest available checkpoint or receipt. `load_key`
/// returns the log's key from the poll's opening. If `accept_loss` is set, the log resumes even if
/// entries are missing, and records the loss. Returns the poll and the verdict.
pub fn confirm_restore(
    ctx: &mut Context<'_>,
    note: &Note,
    accept_loss: bool,
    load_key: impl Fn(&mut Context<'_>, &PollId) -> Result<NoteKey>,
) -> Result<(PollId, RestoreVerdict)> {
    let (poll, proof) = SignedEvidence::verify(ctx, note, load_key)?;
    let size = size(ctx, &poll)?;
    if proof.check_and_record_loss(ctx, &poll)? {
        let verdict_without_loss =
            if proof.size() < size { RestoreVerdict::Stale } else { RestoreVerdict::Complete };
        let verdict = resume_log(ctx, &poll, accept_loss)?.unwrap_or(verdict_without_loss);
        return Ok((poll, verdict));
    }

    // Find the restore in which the signed entries were lost: the latest one whose backup is
    // shorter than the signed log.
    let signed_size = to_i64(proof.size())?;
    let row = restoration::list(ctx.conn, &poll)?.into_iter().rfind(|row| row.kept < signed_size);
    let verdict = match (row, &proof) {
        (Some(row), _) if row.confirmed_at.is_none() => {
            resume_log(ctx, &poll, accept_loss)?.unwrap_or(loss_verdict(&row, signed_size, true)?)
        }
        (Some(row), SignedEvidence::Checkpoint(checkpoint)) => {
            handle_late_checkpoint(ctx, row, checkpoint, accept_loss)?
        }
        // The log has already resumed. The receipt has been recorded as lost, and nothing more can
        // be done.
        (Some(row), SignedEvidence::Receipt(_))
            if !restoration::awaits_checkpoint(ctx.conn, &poll)? =>
        {
            loss_verdict(&row, signed_size, true)?
        }
        (_, SignedEvidence::Checkpoint(_)) if size < proof.size() => {
            return Err(Refusal::CopyTooOld.into());
        }
        _ => return Err(Refusal::CopyForked.into()),
    };

    Ok((poll, verdict))
}

fn loss_verdict(row: &RestoredLog, signed_size: i64, accepted: bool) -> Result<RestoreVerdict> {
    let entry_count = to_u64(signed_size.saturating_sub(row.kept))?;
    Ok(RestoreVerdict::Lost { entry_count, last_entry_at: row.kept_until, accepted })
}

/// Handles a checkpoint that is provided late, after the log has already resumed without some of
/// the checkpoint's entries.
fn handle_late_checkpoint(
    ctx: &mut Context<'_>,
    row: RestoredLog,
    checkpoint: &Checkpoint,
    accept_loss: bool,
) -> Result<RestoreVerdict> {
    let signed_size = to_i64(checkpoint.size)?;
    let is_loss_logged = row.lost_size.is_some_and(|size| size >= signed_size);
    let verdict = loss_verdict(&row, signed_size, is_loss_logged || accept_loss)?;
    if is_loss_logged || !accept_loss {
        return Ok(verdict);
    }
    if row.lost_size.is_some() {
        return Err(Refusal::LossLogged.into());
    }

    let lost_root = Some(checkpoint.root.to_string());
    let row = RestoredLog { lost_size: Some(signed_size), lost_root, ..row };
    restoration::record_lost_entries(ctx.conn, &row)?;
    resume_log(ctx, &row.poll_id, true)?;
    polls::restart_objection_period(ctx, &row.poll_id)?;
    Ok(verdict)
}

/// Resumes a poll's log when no checkpoint is available. Returns the loss if earlier evidence
/// showed that entries are missing. Fails with [`Error::NotFound`] if the log is not waiting to be
/// resumed.
pub fn resume_without_checkpoint(
    ctx: &mut Context<'_>,
    poll: &PollId,
    accept_loss: bool,
) -> Result<Option<RestoreVerdict>> {
    if restoration::awaits_checkpoint(ctx.conn, poll)? {
        resume_log(ctx, poll, accept_loss)
    } else {
        Err(Error::NotFound)
    }
}

/// Returns the polls whose log is still waiting for a checkpoint. If there are none, the restore is
/// complete.
pub fn waiting_polls(ctx: &mut Context<'_>) -> Result<Vec<PollId>> {
    let waiting = restoration::waiting_polls(ctx.conn)?;
    if waiting.is_empty() {
        restoration::mark_all_cleared(ctx.conn, ctx.now)?;
    }
    Ok(waiting)
}

/// Resumes the log, unless entries are known to be lost and `accept_loss` is false. Returns the
/// loss, if any.
fn resume_log(
    ctx: &mut Context<'_>,
    poll: &PollId,
    accept_loss: bool,
) -> Result<Option<RestoreVerdict>> {
    // Lock first, so that no new pending receipt can be added after the pending receipts have been
    // logged.
    poll::lock(ctx.conn, poll)?;
    let log_exists = log::lock(ctx.conn, poll)?.is_some();

    let rows = restoration::list(ctx.conn, poll)?;
    let proven_loss =
        rows.into_iter().filter(|row| row.confirmed_at.is_none() && row.signed_size > row.kept);
    let proven_loss = proven_loss.max_by_key(|row| row.signed_size);
    let verdict = proven_loss
        .as_ref()
        .map(|row| loss_verdict(row, row.signed_size, accept_loss))
        .transpose()?;
    if proven_loss.is_some() && !accept_loss {
        return Ok(verdict);
    }

    let may_have_lost_disputes = proven_loss.is_some() || follows_long_gap(ctx, poll)?;
    restoration::confirm(ctx.conn, poll, ctx.now)?;
    // A receipt contains no tree root. If it is the only proof, the loss is recorded by the
    // receipt's own log entry.
    if let Some(row) = proven_loss.filter(|row| row.shown_root.is_some()) {
        let lost_root = row.shown_root.clone();
        let row = RestoredLog { lost_size: Some(row.shown_size), lost_root, ..row };
        restoration::record_lost_entries(ctx.conn, &row)?;
    }

    if log_exists {
        append_losses(ctx, poll)?;
    }
    if may_have_lost_disputes {
        // Otherwise a result that had been overturned could become final at once.
        polls::restart_objection_period(ctx, poll)?;
    }
    Ok(verdict)
}

/// Whether the log is about to resume from a backup that is not recent.
fn follows_long_gap(ctx: &mut Context<'_>, poll: &PollId) -> Result<bool> {
    let kept_until = restoration::latest(ctx.conn)?.and_then(|row| row.kept_until);
    let is_long = kept_until.is_some_and(|at| ctx.now - at > MAX_HARMLESS_GAP);

    Ok(is_long && restoration::awaits_checkpoint(ctx.conn, poll)?)
}

/// All restores of a poll's log from a backup, oldest first.
pub fn list_restores(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<RestoredLog>> {
    let mut rows = restoration::list(ctx.conn, poll)?;
    // The same restore can be recorded twice: first when the service detects it, and again by
    // `yepiao restore`.
    rows.dedup_by_key(|row| (row.kept, row.confirmed_at));
    Ok(rows)
}

/// Appends an entry for each loss that is not logged yet. If the whole log was lost, these entries
/// follow the new `open` entry.
pub(super) fn append_losses(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    for row in restoration::list(ctx.conn, poll)?.into_iter().filter(|row| row.lost_idx.is_none()) {
        let Some(loss) = to_loss(&row, 0)? else { continue };
        let appended = append(ctx, poll, Entry::Notice { sha256: loss.digest() })?;
        let restored = RestoredLog { lost_idx: Some(to_i64(appended.leaf.index)?), ..row };
        restoration::record_lost_entries(ctx.conn, &restored)?;
    }
    lost_receipts::log_pending_receipts(ctx, poll)
}

fn to_loss(row: &RestoredLog, index: u64) -> Result<Option<Loss>> {
    let (Some(size), Some(root)) = (row.lost_size, &row.lost_root) else { return Ok(None) };
    Ok(Some(Loss { index, kept: to_u64(row.kept)?, root: parse_hash(root)?, size: to_u64(size)? }))
}

/// The losses recorded in a poll's log, oldest first, each with the time of the last entry before
/// it.
pub fn losses(ctx: &mut Context<'_>, poll: &PollId) -> Result<Vec<(Loss, Option<Timestamp>)>> {
    let mut losses = Vec::new();
    for row in restoration::list(ctx.conn, poll)? {
        let Some(index) = row.lost_idx else { continue };
        losses.extend(to_loss(&row, to_u64(index)?)?.map(|loss| (loss, row.kept_until)));
    }
    losses.sort_by_key(|(loss, _)| loss.index);
    if losses.iter().any(|(loss, _)| !loss.is_possible()) {
        return Err(inconsistent(poll, "has a recorded loss with impossible sizes"));
    }
    Ok(losses)
}
