//! Compares a record with a checkpoint or a receipt that somebody saved.

use yepiao_election::audit::Status;
use yepiao_election::log::checkpoint::{Checkpoint, CheckpointFault};
use yepiao_election::log::loss::Loss;
use yepiao_election::log::note::Note;
use yepiao_election::log::receipt::{Receipt, ReceiptFault};
use yepiao_election::record::{AuditedRecord, RecordReport};

use crate::cli::prelude::*;

/// The message for a note from another poll. It does not call the note genuine, because checking
/// the signature would need that poll's key.
pub(in crate::cli) const OTHER_POLL: Text = [
    "您留存的写的是另一次表决，没有比对，请用那一次的档案再查。如果确实是这次投票时拿到的，请留好它，提出异议。",
    "What you saved is from another poll and was not compared, so check it against that poll's \
     record. If you did get it in this poll, keep it and object.",
];

/// The result of comparing a saved file with the record, ordered from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Agreement {
    Confirmed,
    OtherPoll,
    /// A checkpoint is newer than the record, and the entries in between were not given.
    Newer,
    /// The entry was lost in a restore that the log declares.
    Lost,
    /// Later entries show that the result has since been corrected.
    Superseded,
    Contradicted,
}

impl Agreement {
    pub(super) const fn from_match(matches: bool) -> Self {
        if matches { Self::Confirmed } else { Self::Contradicted }
    }

    /// Classifies a note that failed verification with this poll's keys.
    pub(super) fn for_refused(note: &Note, report: &RecordReport) -> Self {
        match &report.opening {
            Some(opening) if names_other_poll(note, &opening.origin) => Self::OtherPoll,
            _ => Self::Contradicted,
        }
    }

    pub(super) const fn status(self) -> Status {
        match self {
            Self::Confirmed => Status::Passed,
            Self::OtherPoll | Self::Newer | Self::Superseded => Status::Impossible,
            Self::Lost | Self::Contradicted => Status::Failed,
        }
    }
}

/// Whether neither the text nor a signature has the poll's ID. `origin` is `<host>/<ID>`.
pub(in crate::cli) fn names_other_poll(note: &Note, origin: &str) -> bool {
    let poll = origin.rsplit_once('/').map_or(origin, |(_, poll)| poll);
    !note.to_string().contains(poll)
}

pub(in crate::cli) fn describe_matching_checkpoint(
    checkpoint: &Checkpoint,
    lang: Language,
) -> String {
    lang.select([
        format!("公开记录的前 {} 条就是当时的那些", checkpoint.size),
        format!("matches the first {} entries of the log", checkpoint.size),
    ])
}

pub(super) struct KeptCheckpoint {
    pub(super) outcome: Result<Checkpoint, CheckpointFault>,
    pub(super) agreement: Agreement,
    pub(super) lost: Option<Loss>,
}

impl KeptCheckpoint {
    /// `longer_log` has the hashes of the whole log, if later entries were given.
    pub(super) fn compare(
        note: &Note,
        record: &AuditedRecord,
        longer_log: Option<&[Digest]>,
    ) -> Self {
        let checkpoint = match open_checkpoint(note, record) {
            Ok(checkpoint) => checkpoint,
            Err(fault) => {
                let agreement = Agreement::for_refused(note, &record.report);
                return Self { outcome: Err(fault), agreement, lost: None };
            }
        };
        let hashes = longer_log.unwrap_or(record.leaf_hashes.as_slice());
        let Err(fault) = checkpoint.agrees_with(hashes) else {
            return Self { outcome: Ok(checkpoint), agreement: Agreement::Confirmed, lost: None };
        };

        let lost = record.losses.iter().copied().find(|loss| loss.explains_checkpoint(&checkpoint));
        let agreement = match fault {
            CheckpointFault::Shortened { .. } if longer_log.is_none() => Agreement::Newer,
            _ if lost.is_some() => Agreement::Lost,
            _ => Agreement::Contradicted,
        };
        Self { outcome: Err(fault), agreement, lost }
    }
}

pub(super) struct KeptReceipt {
    pub(super) outcome: Result<Receipt, ReceiptFault>,
    pub(super) agreement: Agreement,
    pub(super) lost: Option<(Loss, Receipt)>,
}

impl KeptReceipt {
    pub(super) fn compare(note: &Note, record: &AuditedRecord) -> Self {
        let receipt = match open_receipt(note, record) {
            Ok(receipt) => receipt,
            Err(fault) => {
                let agreement = Agreement::for_refused(note, &record.report);
                let is_other = agreement == Agreement::OtherPoll;
                let fault = if is_other { ReceiptFault::OtherElection } else { fault };
                return Self { outcome: Err(fault), agreement, lost: None };
            }
        };
        let Err(fault) = receipt.agrees_with(&record.leaf_hashes) else {
            return Self { outcome: Ok(receipt), agreement: Agreement::Confirmed, lost: None };
        };

        let loss = record.find_loss(&receipt);
        let agreement = if loss.is_some() { Agreement::Lost } else { Agreement::Contradicted };
        Self { outcome: Err(fault), agreement, lost: loss.map(|loss| (loss, receipt)) }
    }
}

/// Verifies the service's signature on a saved checkpoint.
fn open_checkpoint(note: &Note, record: &AuditedRecord) -> Result<Checkpoint, CheckpointFault> {
    let opening = record.report.opening.as_ref();
    let keys =
        opening.and_then(|opening| Some((opening.log_key().ok()?, opening.cosigner_keys().ok()?)));
    // The keys come from the opening, so no signature can be verified if it is unreadable.
    let (log, cosigners) = keys.ok_or(CheckpointFault::Form)?;
    let (checkpoint, _) = Checkpoint::open(note, &log, &cosigners)?;
    Ok(checkpoint)
}

/// Verifies the service's signature on a voter's receipt.
fn open_receipt(note: &Note, record: &AuditedRecord) -> Result<Receipt, ReceiptFault> {
    let opening = record.report.opening.as_ref();
    let key = opening
        .and_then(|opening| opening.receipt_key().ok())
        .ok_or(ReceiptFault::OtherElection)?;
    let people = &record.report.archives.people;
    let phi =
        people.election.as_ref().map(|(_, phi)| phi.as_str()).ok_or(ReceiptFault::OtherElection)?;
    Receipt::open(note, &key, phi)
}
