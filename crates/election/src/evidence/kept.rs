//! Compares an audited evidence file with a saved receipt or checkpoint.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::Serialize;

use super::LINK_PARAMETER;
use super::audit::times::is_in_order;
use super::audit::{CheckedBoard, CheckedList, Evidence};
use super::board::{BoardHead, BoardLeaf, find_last_number};
use super::list::{LineReceipt, Opening, Purpose, Restore};
use super::recount::find_line;
use crate::log::note::{Note, NoteFault};

/// How long after an entry's time a file may still omit it, because the entry's transaction may not
/// have committed yet.
const POSTING_MS: i64 = 60_000;

/// The contents of a saved note.
pub enum Claim {
    Receipt(LineReceipt),
    Checkpoint(BoardHead),
}

/// A saved receipt or checkpoint whose signature has not been verified yet.
pub struct Kept {
    note: Note,
    pub claim: Claim,
}

/// The result of comparing a saved note with a file, named as in the specification.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    Included,
    /// The note belongs to another list, or the file has no board.
    Unrelated,
    /// It was lost in a restore that the service declared.
    Lost,
    /// The board has grown since the file was packed.
    Newer,
    OtherKey,
    FalseNote,
    ReceiptFork,
    CheckpointFork,
}

/// A verifier's verdict, ordered from best to worst.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Valid,
    /// No fault was found, but the file omits a part or a saved note could not be confirmed.
    Incomplete,
    Invalid,
}

impl Outcome {
    pub const fn verdict(self) -> Verdict {
        match self {
            Self::Included => Verdict::Valid,
            Self::Unrelated | Self::Lost | Self::Newer => Verdict::Incomplete,
            Self::OtherKey | Self::FalseNote | Self::ReceiptFork | Self::CheckpointFork => {
                Verdict::Invalid
            }
        }
    }
}

/// The note in the fragment of a link. Text that a chat app has appended is ignored.
pub fn decode_link(link: &str) -> Option<String> {
    let (_, fragment) = link.split_once('#')?;
    let value =
        fragment.split(['?', '&']).find_map(|parameter| parameter.strip_prefix(LINK_PARAMETER))?;
    let is_not_base64 = |c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_');
    let encoded = value.trim_start().split(is_not_base64).next()?;

    String::from_utf8(URL_SAFE_NO_PAD.decode(encoded).ok()?).ok()
}

impl Kept {
    /// Reads a note, or a link that carries one.
    pub fn parse(text: &str) -> Result<Self, NoteFault> {
        let note = Note::parse_copy(decode_link(text).as_deref().unwrap_or(text))?;
        let receipt = LineReceipt::parse(note.text()).map(Claim::Receipt);
        let claim = receipt
            .or_else(|| BoardHead::parse(note.text()).map(Claim::Checkpoint))
            .ok_or(NoteFault::Form)?;
        Ok(Self { note, claim })
    }

    /// The number of the line, or of the newest entry.
    pub const fn number(&self) -> i64 {
        match &self.claim {
            Claim::Receipt(receipt) => receipt.number,
            Claim::Checkpoint(head) => head.last_number,
        }
    }

    pub const fn time(&self) -> i64 {
        match &self.claim {
            Claim::Receipt(receipt) => receipt.recorded_at,
            Claim::Checkpoint(head) => head.last_time,
        }
    }

    pub fn compare(&self, evidence: &Evidence) -> Outcome {
        match self.note.verify_by(&evidence.key) {
            Ok(_) => {}
            Err(NoteFault::Unsigned { .. }) => return Outcome::OtherKey,
            Err(_) => return Outcome::FalseNote,
        }

        match (&self.claim, &evidence.list, &evidence.board) {
            (Claim::Receipt(receipt), Some(list), _) if receipt.list == list.end.list => {
                compare_receipt(receipt, list)
            }
            (Claim::Receipt(receipt), Some(list), _) if is_renamed(receipt, list) => {
                Outcome::ReceiptFork
            }
            (Claim::Checkpoint(head), ..) if head.tree.origin != evidence.key.name() => {
                Outcome::FalseNote
            }
            (Claim::Checkpoint(head), _, Some(board)) => compare_checkpoint(head, board, evidence),
            _ => Outcome::Unrelated,
        }
    }
}

fn compare_receipt(receipt: &LineReceipt, list: &CheckedList) -> Outcome {
    if receipt.opening == list.end.opening
        && list.hashes.get(&receipt.number) == Some(&receipt.hash)
    {
        Outcome::Included
    } else if list.end.restores.iter().any(|restore| could_have_lost(*restore, receipt, list)) {
        Outcome::Lost
    } else {
        Outcome::ReceiptFork
    }
}

fn could_have_lost(restore: Restore, receipt: &LineReceipt, list: &CheckedList) -> bool {
    // The opening can differ only if the backup held a draft with no responses, which was then
    // published again.
    let has_possible_opening = receipt.opening == list.end.opening || restore.kept == 0;
    // Responses that are not in the backup were recorded after the restore, so they must be newer
    // than any lost response.
    let mut later_lines = list.lines.iter().filter(|line| line.number > restore.kept);

    receipt.number > restore.kept
        && receipt.recorded_at <= restore.at
        && has_possible_opening
        && later_lines.all(|line| line.recorded_at > receipt.recorded_at)
}

/// Whether this is the receipt's consultation with its ID changed.
fn is_renamed(receipt: &LineReceipt, list: &CheckedList) -> bool {
    if list.hashes.values().any(|hash| *hash == receipt.hash) {
        return true;
    }

    // Recorded votes open at midnight, so two genuine ones can be identical apart from their IDs.
    // Other consultations open at the exact millisecond of publication.
    let is_same_moment = list.opening.purpose != Purpose::SignedVote
        || find_line(&list.lines, receipt.number)
            .is_some_and(|line| line.recorded_at == receipt.recorded_at);
    let original = Opening { list: receipt.list.clone(), ..list.opening.clone() };
    is_same_moment && original.hash().ok() == Some(receipt.opening)
}

/// Whether the file could have been created before this checkpoint was signed.
fn is_packed_before(head: &BoardHead, board: &CheckedBoard, evidence: &Evidence) -> bool {
    let stamp_times = evidence.stamps.values().map(|stamp| stamp.time);
    let mut times = board.leaves.last().map(BoardLeaf::time).into_iter().chain(stamp_times);

    head.last_time.saturating_add(POSTING_MS) >= evidence.made_at
        && times.all(|time| is_in_order(time, head.last_time))
}

fn compare_checkpoint(head: &BoardHead, board: &CheckedBoard, evidence: &Evidence) -> Outcome {
    let leaves = &board.leaves;
    let size = usize::try_from(head.tree.size).unwrap_or(usize::MAX);

    let explains = |(position, leaf): (usize, &BoardLeaf)| {
        let BoardLeaf::Restore { at, next } = *leaf else { return false };
        let is_skipped = || {
            head.last_number < next
                && find_last_number(leaves.get(..position).unwrap_or_default()) < head.last_number
        };
        // A genuine restore skips the lost entry numbers. Checking this stops a fake restore from
        // hiding a rewritten entry.
        let is_number_reused = || {
            leaves.iter().skip(position).any(|later| later.entry_number() == Some(head.last_number))
        };
        // A backup that predates the log has no start leaf, so restoring it replaces even leaf 0.
        (position < size || at == board.proved_from)
            && (head.last_time < at || is_skipped())
            && !is_number_reused()
    };

    // After a restore, a newer board can have fewer leaves.
    let is_ahead = size > leaves.len() || head.last_number > find_last_number(leaves);
    if BoardHead::find_earlier(&head.tree.origin, leaves, head.tree.size).as_ref() == Some(head) {
        Outcome::Included
    } else if leaves.iter().enumerate().any(explains) {
        Outcome::Lost
    } else if is_ahead && is_packed_before(head, board, evidence) {
        Outcome::Newer
    } else {
        Outcome::CheckpointFork
    }
}
