//! Detects whether the database may have lost writes even though nobody ran `yepiao restore`, and
//! handles this like a restore. A failover closes all connections, so it is enough to check each
//! new connection before it writes.

use std::sync::{Mutex, MutexGuard, PoisonError};

use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_store::base::identity::{self, Identity, IdentityChange};
use yepiao_store::governance::board_mark;
use yepiao_store::voting::{log, restoration};

use crate::base::prelude::*;
use crate::voting::convening::log::proof::contains_checkpoint;
use crate::voting::convening::log::resume::record_lost_checkpoint;
use crate::voting::convening::log::writer::parse_checkpoint;

/// How long an instance remembers a log's head after it last wrote ballots to that log.
const HEAD_TTL: TimeDelta = TimeDelta::days(7);

/// The replication mode of the PostgreSQL standbys, as configured by the operator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Replication {
    /// A standby may be missing some committed transactions.
    Unknown,
    /// A standby is promoted only if it has every committed transaction.
    Synchronous,
}

impl Replication {
    /// Whether the database may have lost entries, given how its identity differs from the stored
    /// one.
    pub fn may_have_lost_entries(self, change: IdentityChange) -> bool {
        change == IdentityChange::Copy
            || (change == IdentityChange::Failover && self == Self::Unknown)
    }
}

/// The head of a log after ballots were committed to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct WrittenHead {
    pub poll: PollId,
    pub checkpoint: Checkpoint,
    pub at: Timestamp,
}

/// Stores, for each log, the latest head for which this instance has issued receipts. The heads are
/// kept outside the database, so lost entries can be detected regardless of the replication
/// setting.
#[derive(Debug, Default)]
pub struct WrittenHeads(Mutex<HashMap<PollId, (WrittenHead, u64)>>);

impl WrittenHeads {
    fn lock(&self) -> MutexGuard<'_, HashMap<PollId, (WrittenHead, u64)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Remembers a log's head. Call this after the commit.
    ///
    /// Two writers may call this in either order, so each takes an increasing `turn` number while
    /// it holds the log's lock. Comparing sizes would not work, because a log shrinks when a loss
    /// is accepted.
    pub fn remember(&self, head: WrittenHead, turn: u64) {
        let mut heads = self.lock();
        if heads.get(&head.poll).is_none_or(|(_, latest)| *latest <= turn) {
            heads.insert(head.poll.clone(), (head, turn));
        }
    }

    /// Removes the heads that [`adopt_database`] has handled. Newer heads of the same logs are
    /// kept.
    pub fn forget(&self, heads: &[WrittenHead]) {
        self.lock().retain(|_, (head, _)| !heads.contains(head));
    }

    /// Lists the remembered heads. Call this before starting the transaction that checks them, so
    /// that it sees all their entries.
    pub fn list(&self, now: Timestamp) -> Vec<WrittenHead> {
        let mut heads = self.lock();
        heads.retain(|_, (head, _)| now - head.at < HEAD_TTL);
        heads.values().map(|(head, _)| head.clone()).collect()
    }
}

/// Returns the heads that are missing from the database. A head is skipped if a restore was
/// confirmed after it was written.
fn missing_heads<'h>(
    ctx: &mut Context<'_>,
    heads: &'h [WrittenHead],
) -> Result<Vec<&'h WrittenHead>> {
    let polls: Vec<&PollId> = heads.iter().map(|head| &head.poll).collect();
    let rows = log::by_polls(ctx.conn, &polls)?;
    let rows_by_poll: HashMap<&PollId, &log::Log> =
        rows.iter().map(|row| (&row.poll_id, row)).collect();

    let mut missing = Vec::new();
    for head in heads {
        // A missing log means that the poll was erased, or that it is already paused because its
        // opening time has passed.
        let Some(row) = rows_by_poll.get(&head.poll) else { continue };
        // Most logs have not grown, so comparing heads first avoids a query for each one.
        if parse_checkpoint(row)? == head.checkpoint
            || contains_checkpoint(ctx, &head.poll, &head.checkpoint)?
        {
            continue;
        }
        if !restoration::list(ctx.conn, &head.poll)?
            .iter()
            .any(|row| row.confirmed_at.is_some_and(|at| at >= head.at))
        {
            missing.push(head);
        }
    }

    Ok(missing)
}

/// Whether this is the database that the service last wrote to, and it contains all `heads`. This
/// function does not write.
pub fn is_database_intact(
    ctx: &mut Context<'_>,
    current: Option<&Identity>,
    heads: &[WrittenHead],
) -> Result<bool> {
    Ok(identity::compare(ctx.conn, current)? == IdentityChange::None
        && missing_heads(ctx, heads)?.is_empty())
}

/// Records that the service now uses this database. If entries could be missing, first marks it as
/// restored and returns true.
pub fn adopt_database(
    ctx: &mut Context<'_>,
    current: Option<&Identity>,
    heads: &[WrittenHead],
    replication: Replication,
) -> Result<bool> {
    identity::lock(ctx.conn)?;
    let mut is_restored = replication.may_have_lost_entries(identity::compare(ctx.conn, current)?);
    let missing = missing_heads(ctx, heads)?;
    for head in &missing {
        is_restored |= !restoration::awaits_checkpoint(ctx.conn, &head.poll)?;
    }

    if is_restored {
        let id = ctx.new_uuid();
        restoration::mark_restored(ctx.conn, &id, ctx.now, "recognised")?;
        board_mark::set_missing_times(ctx.conn, ctx.now)?;
    }
    for head in missing {
        record_lost_checkpoint(ctx, &head.poll, &head.checkpoint)?;
    }

    if let Some(current) = current {
        identity::save(ctx.conn, current)?;
    }
    Ok(is_restored)
}
