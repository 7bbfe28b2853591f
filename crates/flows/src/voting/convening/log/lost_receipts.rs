//! Accepts receipts that the service signed but that do not match the log, so that the record shows
//! whose vote is missing. It does not matter why the ballot is missing: it may have been lost in a
//! restore that nobody detected.
//!
//! A receipt contains only the ballot's digest, so it cannot restore the vote. No session is
//! needed: the service's signature is the proof, and each receipt is logged once. If the log is
//! paused after a restore, the receipt is logged when the log resumes.

use yepiao_election::log::leaf::Entry;
use yepiao_election::log::note::Note;
use yepiao_election::log::receipt::Receipt;
use yepiao_store::voting::{log, lost_receipt, restoration};

use crate::base::prelude::*;
use crate::voting::convening::log::{Purpose, append, note_signer, to_i64, to_u64};

/// A receipt that the service signed.
pub(super) struct SignedReceipt {
    /// The leaf index that the receipt states.
    pub(super) index: u64,
    hash: Digest,
    credential: String,
    /// The receipt with only the service's signature. Other signatures are removed, because they
    /// would change its digest.
    text: String,
}

/// A receipt that was accepted as proof of a lost ballot.
pub struct AcceptedReceipt {
    /// Index of the log entry that reports the loss; `None` while the receipt is pending.
    pub index: Option<u64>,
    /// Whether the voter has another valid ballot, electronic or on paper.
    pub has_vote: bool,
}

/// Returns the log's origin and the election's φ from a signed note, if the note is a receipt.
pub(super) fn parse_header(note: &Note) -> Option<(&str, &str)> {
    let mut lines = note.text().strip_prefix("yepiao/receipt/v1\n")?.lines();
    lines.next().zip(lines.next())
}

impl SignedReceipt {
    /// Verifies the signature. Each poll has its own key, so a valid signature implies that the
    /// origin and φ are correct.
    pub(super) fn verify(ctx: &mut Context<'_>, poll: &PollId, note: &Note) -> Result<Self> {
        let (origin, phi) = parse_header(note).ok_or(Refusal::ReceiptFalse)?;
        let signer = match note_signer(ctx, poll, origin, Purpose::Receipt) {
            // The poll has no key yet, or the origin is invalid.
            Err(Error::NotFound | Error::Internal(InternalError::Failed { .. })) => {
                return Err(Refusal::ReceiptFalse.into());
            }
            signer => signer?,
        };

        let receipt = Receipt::open(note, signer.key(), phi).or(Err(Refusal::ReceiptFalse))?;
        let Entry::Ballot { credential, .. } = receipt.leaf.entry else {
            return Err(Refusal::ReceiptFalse.into());
        };

        let hash = receipt.leaf.hash().or(Err(Refusal::ReceiptFalse))?;
        let text =
            receipt.sign(&signer).or_internal("a receipt that cannot be signed")?.to_string();
        Ok(Self { index: receipt.leaf.index, hash, credential: credential.to_string(), text })
    }

    /// Whether the log has the receipt's leaf at the stated index.
    pub(super) fn is_in_log(&self, ctx: &mut Context<'_>, poll: &PollId) -> Result<bool> {
        Ok(log::leaf(ctx.conn, poll, to_i64(self.index)?)?
            .is_some_and(|leaf| leaf.hash == self.hash.to_string()))
    }

    /// Logs the receipt as lost and returns the entry's index. If the log is not writable yet,
    /// stores the receipt as pending.
    pub(super) fn record_as_lost(
        &self,
        ctx: &mut Context<'_>,
        poll: &PollId,
    ) -> Result<Option<u64>> {
        let log_exists = log::lock(ctx.conn, poll)?.is_some();
        let digest = Digest::of(self.text.as_bytes()).to_string();
        if let Some(index) = lost_receipt::find_log_index(ctx.conn, poll, &digest)? {
            return to_u64(index).map(Some);
        }
        if log_exists && !restoration::awaits_checkpoint(ctx.conn, poll)? {
            return log_receipt(ctx, poll, &self.text).map(Some);
        }

        lost_receipt::add_pending_receipt(ctx.conn, poll, &digest, &self.text)?;
        let size = to_i64(self.index.saturating_add(1))?;
        restoration::record_signed_size(ctx.conn, poll, size, None)?;
        Ok(None)
    }
}

/// Verifies that `text` is a receipt for a ballot that is missing from the log, and records the
/// loss.
pub fn submit(ctx: &mut Context<'_>, poll: &PollId, text: &str) -> Result<AcceptedReceipt> {
    if log::by_poll(ctx.conn, poll)?.is_none() && !restoration::awaits_checkpoint(ctx.conn, poll)? {
        return Err(Refusal::NotOpenYet.into());
    }

    let note = Note::parse_copy(text).or(Err(Refusal::ReceiptFalse))?;
    let receipt = SignedReceipt::verify(ctx, poll, &note)?;
    if receipt.is_in_log(ctx, poll)? {
        return Err(Refusal::ReceiptNotLost.into());
    }

    let index = receipt.record_as_lost(ctx, poll)?;
    let has_vote = log::participation(ctx.conn, poll, &receipt.credential)?
        .is_some_and(|voter| voter.took_part());
    Ok(AcceptedReceipt { index, has_vote })
}

fn log_receipt(ctx: &mut Context<'_>, poll: &PollId, text: &str) -> Result<u64> {
    let sha256 = Digest::of(text.as_bytes());
    let index = append(ctx, poll, Entry::Notice { sha256 })?.leaf.index;
    lost_receipt::add(ctx.conn, poll, &sha256.to_string(), to_i64(index)?, text)?;
    Ok(index)
}

pub(super) fn log_pending_receipts(ctx: &mut Context<'_>, poll: &PollId) -> Result<()> {
    for text in lost_receipt::take_pending_receipts(ctx.conn, poll)? {
        log_receipt(ctx, poll, &text)?;
    }
    Ok(())
}

/// Returns the index and public credential on each receipt in the first `size` entries of the log.
pub(crate) fn list_ballots(
    ctx: &mut Context<'_>,
    poll: &PollId,
    size: i64,
) -> Result<Vec<(u64, String)>> {
    let mut ballots = Vec::new();
    for text in lost_receipt::list(ctx.conn, poll, size)? {
        let note = Note::parse(text.as_bytes()).or_corrupt("lost_receipts.receipt")?;
        let receipt = SignedReceipt::verify(ctx, poll, &note)?;
        ballots.push((receipt.index, receipt.credential));
    }
    Ok(ballots)
}

/// Returns the lost receipts recorded in the first `size` entries of the log.
pub fn list(ctx: &mut Context<'_>, poll: &PollId, size: u64) -> Result<Vec<String>> {
    Ok(lost_receipt::list(ctx.conn, poll, to_i64(size)?)?)
}

/// Returns how many receipts were accepted, including pending ones.
pub fn count(ctx: &mut Context<'_>, poll: &PollId) -> Result<u64> {
    to_u64(lost_receipt::count(ctx.conn, poll)?)
}
