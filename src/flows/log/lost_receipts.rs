//! Takes in the receipts of ballots that were lost with a restored backup, so that the record shows whose vote is missing.
//!
//! A receipt has only the ballot's digest, so it cannot bring the vote back. It needs no session: the service's own signature is the
//! proof, and each receipt is logged once.

use super::super::{Context, Error, Fault, Refusal};
use super::{Writer, millis, number};
use crate::crypto::hash::Digest;
use crate::election::log::leaf::Entry;
use crate::election::log::note::{Note, NoteSigner};
use crate::election::log::receipt::Receipt;
use crate::store::{log, lost_receipt, restoration};

/// A receipt that was taken in.
pub(crate) struct LoggedReceipt {
    /// The log's notice of it.
    pub(crate) index: u64,
    /// Whether another ballot or a paper of the same voter counts.
    pub(crate) has_vote: bool,
}

/// Logs the receipt `text` as that of a lost ballot. `signer` signs the poll's receipts, and `phi` names its election.
pub(crate) fn take_in(
    work: &mut Context<'_>,
    poll: &str,
    signer: &NoteSigner,
    phi: &str,
    text: &str,
) -> Result<LoggedReceipt, Error> {
    // A pasted text often loses its last line feed, or gets the line ends of another system.
    let text = format!("{}\n", text.trim_start_matches('\u{feff}').trim().replace("\r\n", "\n"));
    let note = Note::parse(text.as_bytes()).map_err(|_| Refusal::ReceiptFalse)?;
    let receipt = Receipt::open(&note, signer.key(), phi).map_err(|_| Refusal::ReceiptFalse)?;
    let Entry::Ballot { credential, .. } = receipt.leaf.entry else { return Err(Refusal::ReceiptFalse.into()) };

    let mut writer = Writer::lock(work, poll)?;
    let promised = millis(receipt.leaf.index)?;
    // Not only what a `Loss` names: people also vote after the latest checkpoint that anybody kept.
    let is_after_backup = restoration::of(work.conn, poll)?.iter().any(|restored| restored.kept <= promised);
    let hash = receipt.leaf.hash().map_err(|_| Refusal::ReceiptFalse)?.to_string();
    if !is_after_backup || log::leaf(work.conn, poll, promised)?.is_some_and(|leaf| leaf.hash == hash) {
        return Err(Refusal::ReceiptNotLost.into());
    }
    // Signed anew, because anybody can add signatures to a note and so give one receipt many digests.
    let text = receipt.sign(signer).map_err(|_| Fault::Impossible("a receipt that cannot be signed"))?.to_string();
    let sha256 = Digest::of(text.as_bytes());
    let index = match lost_receipt::find(work.conn, poll, &sha256.to_string())? {
        Some(idx) => number(idx)?,
        None => {
            let index = writer.append(work, Entry::Notice { sha256 })?.leaf.index;
            lost_receipt::add(work.conn, poll, &sha256.to_string(), millis(index)?, &text)?;
            index
        }
    };
    writer.finish(work)?;
    let has_vote = log::participation(work.conn, poll, &credential.to_string())?.is_some_and(|voter| voter.took_part());
    Ok(LoggedReceipt { index, has_vote })
}

/// Returns the receipts that the first `size` entries of the log name.
pub(crate) fn list(work: &mut Context<'_>, poll: &str, size: u64) -> Result<Vec<String>, Error> {
    Ok(lost_receipt::list(work.conn, poll, millis(size)?)?)
}

/// Returns how many receipts were taken in.
pub(crate) fn count(work: &mut Context<'_>, poll: &str) -> Result<u64, Error> {
    number(lost_receipt::count(work.conn, poll)?)
}
