//! Verifies the audit logs incrementally, so that a running service reads only new entries. Changes
//! to older entries are detected by [`audit::verify`], which runs in `doctor` and in every backup.

use yepiao_store::accounts::audit::{self as rows, Chain};
use yepiao_store::{self as store, Connection, StoreError};

use crate::accounts::audit::{self, ChainStatus};

/// The result of verifying the new entries of all audit logs.
pub struct AuditProgress {
    /// How many logs there are.
    pub log_count: usize,
    /// The status of every log, or only of the broken ones if there are too many to list.
    pub chains: Vec<ChainStatus>,
}

/// Verifies the new entries. The result lists every log if there are at most `max_listed`, and
/// otherwise only the broken ones. `conn` must not be in a transaction.
pub fn verify_new_entries(
    conn: &mut Connection,
    max_listed: usize,
) -> Result<AuditProgress, StoreError> {
    let (mut progress, advanced) = store::read(conn, |conn| {
        let log_count = usize::try_from(rows::count_chains(conn)?).unwrap_or(usize::MAX);
        let chains = if log_count <= max_listed {
            rows::chains(conn)?
        } else {
            rows::list_unchecked_chains(conn)?
        };

        let mut statuses = Vec::new();
        let mut advanced = Vec::new();
        for Chain { id, next_seq, head, checked_count, checked_head } in chains {
            let checked = ChainStatus {
                id,
                valid_entry_count: checked_count,
                head_digest: checked_head,
                fault: None,
            };
            let status = audit::verify_rest(conn, checked, next_seq, &head)?;
            // A broken log's progress is not saved, so that every later check reports it again.
            if status.fault.is_none() && status.valid_entry_count > checked_count {
                advanced.push((status.id.clone(), status.valid_entry_count, head));
            }
            statuses.push(status);
        }

        Ok::<_, StoreError>((AuditProgress { log_count, chains: statuses }, advanced))
    })?;

    // A database that is full or read-only is reported by other checks. The next check then reads
    // these entries again.
    if let Err(error) = rows::save_checked(conn, &advanced) {
        tracing::warn!(%error, "how far the audit logs were checked cannot be saved");
    }

    if progress.log_count > max_listed {
        progress.chains.retain(|chain| chain.fault.is_some());
    }
    Ok(progress)
}
