//! Disk space limits. Every upload must pass [`check`] before it is stored, but ballots are exempt.
//! Uploads are refused early enough to leave space for the ballots of all announced and open polls.

use yepiao_store::base::budget_limit::{self, LimitName, SERVICE_SCOPE, StoredLimit};
use yepiao_store::base::disk::{self, Disk};
use yepiao_store::base::stored_bytes::{self, StoredBytes};
use yepiao_store::{Connection, StoreError};

use crate::base::budgets::{Limits, mib_to_bytes};
use crate::base::prelude::*;

/// Space reserved for each voter who has not voted yet. A typical ballot takes 16 kB including its
/// session and message. The rest allows for long ballots and repeat votes.
const BYTES_PER_VOTE: u64 = 64 << 10;
/// 2% of the disk, within these bounds, is reserved for the database journal and all other work.
/// The lower bound is above the level at which the service reports that it is not ready.
const MIN_BASE_BYTES: u64 = 48 << 20;
const MAX_BASE_BYTES: u64 = 1 << 30;
/// How much of the reserve an [`Allowance::Essential`] upload may use. The remainder is enough to
/// pass the readiness check.
const ESSENTIAL_BYTES: u64 = 15 << 20;
/// A file needs more disk space than its size, because it is stored as Base64 and written to the
/// journal first.
const DISK_BYTES_PER_BYTE: u64 = 3;

/// How much of its community's quota an upload may fill.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Allowance {
    /// Visitors, and imports by API tokens, may fill 90% of the quota, so that they cannot block
    /// staff uploads.
    Visitor,
    Staff,
    /// Exempt from the quota, with space reserved that other communities' files cannot use. A poll
    /// needs only a few such uploads, but cannot proceed without them.
    Essential,
}

/// A community's storage usage and quota, in bytes.
#[derive(Debug, Clone, Copy)]
pub struct Storage {
    pub used_bytes: i64,
    pub quota_bytes: i64,
}

impl Storage {
    /// `import_bytes` is the size of the community's open imports. A community that stored a lot
    /// before quotas existed may double its usage, unless the operator has set a quota for it.
    pub fn new(
        options: Limits,
        stored: &[StoredLimit],
        community: &CommunityId,
        count: Option<&StoredBytes>,
        import_bytes: i64,
    ) -> Self {
        let bytes = count.map_or(0, |count| count.bytes.max(0));
        let initial_bytes = count.map_or(0, |count| count.initial_bytes);

        let has_own_quota = stored
            .iter()
            .any(|limit| limit.scope == community.as_str() && limit.name == LimitName::EstateMib);
        let min_quota = if has_own_quota { 0 } else { initial_bytes.saturating_mul(2) };
        let quota_bytes =
            mib_to_bytes(options.with_stored(stored, community).estate_mib).max(min_quota);
        Self { used_bytes: bytes.saturating_add(import_bytes), quota_bytes }
    }
}

/// The space available to the database, in bytes.
#[derive(Debug, Clone, Copy)]
pub struct StorageSpace {
    /// `None` if the disk cannot be measured and the database's size has no limit.
    pub free_bytes: Option<u64>,
    /// The part of the free space that uploads may not use.
    pub reserved_bytes: u64,
}

impl StorageSpace {
    /// Whether there is space for an upload of this size.
    pub fn fits(self, bytes: u64) -> bool {
        self.free_bytes.is_none_or(|free| {
            free.saturating_sub(self.reserved_bytes) >= bytes.saturating_mul(DISK_BYTES_PER_BYTE)
        })
    }
}

fn compute_base_bytes(disk: Option<Disk>) -> u64 {
    disk.map_or(0, |disk| disk.total_bytes.div_euclid(50)).clamp(MIN_BASE_BYTES, MAX_BASE_BYTES)
}

/// The bytes that have to stay free on the database's disk.
pub fn measure_reserve(conn: &mut Connection) -> Result<u64, StoreError> {
    Ok(measure(conn, None)?.reserved_bytes)
}

/// Measures the free space on the database's disk and under the `database_mib` limit, and uses the
/// smaller of the two.
pub fn measure(
    conn: &mut Connection,
    database_mib: Option<i64>,
) -> Result<StorageSpace, StoreError> {
    let disk = disk::measure_database_disk(conn)?;
    let base_bytes = compute_base_bytes(disk);
    let on_disk = match disk {
        // The journal cannot use the space that deleted files freed inside the database.
        Some(disk) if disk.free_bytes >= base_bytes => {
            Some(disk.free_bytes.saturating_add(disk::measure_reusable_bytes(conn)?))
        }
        disk => disk.map(|disk| disk.free_bytes),
    };

    let below_limit = match database_mib {
        Some(mib) => Some(
            mib_to_bytes(mib).unsigned_abs().saturating_sub(disk::measure_database_bytes(conn)?),
        ),
        None => None,
    };

    let vote_bytes = disk::count_missing_votes(conn)?.saturating_mul(BYTES_PER_VOTE);
    Ok(StorageSpace {
        free_bytes: on_disk.into_iter().chain(below_limit).min(),
        reserved_bytes: base_bytes.saturating_add(vote_bytes),
    })
}

/// Refuses a write that would use the disk space reserved for ballots. This is the only check for
/// drawn signatures, because quota usage would show the operator where a petition is being signed.
pub fn check_disk(ctx: &mut Context<'_>, bytes: usize) -> Result<()> {
    check_reserve(ctx, bytes, 0)
}

/// Like [`check_disk`], but `usable_reserve_bytes` of the reserve may be taken.
fn check_reserve(ctx: &mut Context<'_>, bytes: usize, usable_reserve_bytes: u64) -> Result<()> {
    let database_mib = ctx.budgets.load_for(ctx.conn, SERVICE_SCOPE)?.database_mib;
    let room = measure(ctx.conn, database_mib)?;
    let room = StorageSpace {
        reserved_bytes: room.reserved_bytes.saturating_sub(usable_reserve_bytes),
        ..room
    };
    if room.fits(u64::try_from(bytes)?) { Ok(()) } else { Err(Refusal::DiskReserved.into()) }
}

/// Refuses an upload that does not fit on the disk or in the community's quota.
pub fn check(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    bytes: usize,
    allowance: Allowance,
) -> Result<()> {
    check_reserve(ctx, bytes, if allowance == Allowance::Essential { ESSENTIAL_BYTES } else { 0 })?;

    let payer = stored_bytes::find_payer(ctx.conn, community)?;
    let stored = budget_limit::list_for(ctx.conn, &payer)?;
    let count = stored_bytes::list(ctx.conn, &[&payer])?.pop();
    let imports = stored_bytes::list_import_bytes(ctx.conn, &[community, &payer])?;
    let import_bytes = imports.iter().map(|(_, bytes)| *bytes).fold(0, i64::saturating_add);
    let Storage { used_bytes, quota_bytes } =
        Storage::new(ctx.budgets, &stored, &payer, count.as_ref(), import_bytes);

    let max_bytes = match allowance {
        Allowance::Visitor => quota_bytes.saturating_sub(quota_bytes.div_euclid(10)),
        Allowance::Staff => quota_bytes,
        Allowance::Essential => i64::MAX,
    };
    if used_bytes.saturating_add(i64::try_from(bytes)?) > max_bytes {
        Err(Refusal::StorageQuota.into())
    } else {
        Ok(())
    }
}
