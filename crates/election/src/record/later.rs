//! Checks log entries that were added after a record was made.
//!
//! These entries cannot be part of the record, because the certificate includes the digest of
//! `log.jsonl`, and the count, publication and objections are logged afterwards. If the record grew
//! with the log, its digest could not be printed and the copy filed with the subdistrict office
//! would go out of date. Only what they disclose is added, as a [supplement](super::supplement).
//!
//! To check a later checkpoint, a verifier appends the entries that the service has published
//! since. Unlike a consistency proof, the entries show what happened, such as a later cancellation.

use yepiao_crypto::hash::Digest;

use super::audit::AuditedRecord;
use super::{RecordFault, RecordFormat};
use crate::disclosure::Facts;
use crate::json::JsonFault;
use crate::log::leaf::{Entry, Leaf, State};
use crate::log::replay::LogFault;
use crate::log::tree::leaf_hash;

/// A record's log, extended with later entries.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ContinuedLog {
    /// All leaf hashes, starting with the record's.
    pub leaf_hashes: Vec<Digest>,
    /// The number of leaves added after the record was made.
    pub later: u64,
    /// The last logged state of the poll.
    pub state: Option<State>,
}

/// Why entries cannot be appended to a record's log.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum LaterFault {
    /// The record's log is unreadable or still open for voting, so later entries cannot be checked.
    #[error("the record's log has not ended, so later entries cannot be compared with it")]
    NotEnded,
    /// An entry is malformed.
    #[error("{0}")]
    Json(#[from] JsonFault),
    /// The record has a different entry at this index.
    #[error("entry {index} differs from the record")]
    Differs {
        /// The leaf index.
        index: u64,
    },
    /// The entry breaks the rules of the log.
    #[error("{0}")]
    Log(#[from] LogFault),
}

impl AuditedRecord {
    /// Validates later entries and appends them to the record's log. They may overlap with the
    /// record's entries, as long as they match.
    pub fn grown<L: AsRef<[u8]>>(&self, entries: &[L]) -> Result<ContinuedLog, LaterFault> {
        let stage = self
            .log_stage
            .as_ref()
            .filter(|stage| stage.closed || stage.state == Some(State::Cancelled));
        let mut stage = stage.ok_or(LaterFault::NotEnded)?.clone();
        let mut leaf_hashes = self.leaf_hashes.clone();

        for entry in entries {
            let leaf = Leaf::parse(entry.as_ref())?;
            let index = leaf.index;
            let hash = leaf_hash(entry.as_ref());
            if let Some(known) =
                usize::try_from(index).ok().and_then(|index| leaf_hashes.get(index))
            {
                if *known != hash {
                    return Err(LaterFault::Differs { index });
                }
                continue;
            }

            // Only ballots and voids have further rules, and they are out of order after voting.
            stage.check_order(&leaf).map_err(|problem| LogFault { index: stage.size, problem })?;
            let is_other_format = match self.report.format {
                RecordFormat::Single => matches!(leaf.entry, Entry::Facts { .. }),
                RecordFormat::TwoEditions => Facts::are_in_reason(&leaf.entry),
            };
            if is_other_format {
                return Err(JsonFault::at("type", RecordFault::OtherFormat(index)).into());
            }
            Facts::update(&mut None, &leaf.entry)?;
            stage.advance(&leaf);
            stage.size = stage.size.saturating_add(1);
            leaf_hashes.push(hash);
        }

        let later = leaf_hashes.len().saturating_sub(self.leaf_hashes.len());
        let later = u64::try_from(later).unwrap_or(u64::MAX);
        Ok(ContinuedLog { leaf_hashes, later, state: stage.state })
    }
}
