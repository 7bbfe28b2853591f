//! Public queries on a log: its signed head, inclusion and consistency proofs, and its leaves.
//! Until voting ends, only the hashes of the leaves are shown.

use std::ops::Range;

use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::leaf::State as LogState;
use yepiao_election::log::note::{Note, NoteSigner};
use yepiao_election::log::tree::{consistency_ranges, inclusion_ranges, root};
use yepiao_store::Connection;
use yepiao_store::voting::log;

use crate::base::prelude::*;
use crate::voting::convening::log::writer::{TILE_SIZE, parse_checkpoint, parse_tree};
use crate::voting::convening::log::{check_may_sign, parse_hash, to_i64, to_u64};

/// The current state of a log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Head {
    pub poll: PollId,
    /// The log's origin, size and root hash.
    pub checkpoint: Checkpoint,
    /// The election's fingerprint (φ).
    pub phi: String,
    /// When voting ends.
    pub ends_at: Timestamp,
    /// Whether the content of the leaves is public.
    pub leaves_public: bool,
}

impl Head {
    /// Signs the checkpoint. After a backup is restored, this fails until the latest signed
    /// checkpoint has been provided.
    pub fn sign(&self, ctx: &mut Context<'_>, signer: &NoteSigner) -> Result<Note> {
        check_may_sign(ctx, &self.poll)?;
        Ok(self.checkpoint.sign(signer).or_internal("a checkpoint that cannot be signed")?)
    }
}

/// The current head of a poll's log.
pub fn head(ctx: &mut Context<'_>, poll: &PollId) -> Result<Head> {
    let row = log::by_poll(ctx.conn, poll)?.ok_or(Error::NotFound)?;
    Ok(Head {
        checkpoint: parse_checkpoint(&row)?,
        poll: row.poll_id,
        phi: row.phi,
        ends_at: row.extended_to.unwrap_or(row.ends_at),
        leaves_public: row.closed_at.is_some() || row.state == Some(LogState::Cancelled),
    })
}

/// Returns the index and hash of each leaf in the range. After voting has ended, it also returns
/// the leaf's JSON.
pub fn leaves(
    ctx: &mut Context<'_>,
    poll: &PollId,
    range: Range<u64>,
) -> Result<Vec<(u64, String, Option<String>)>> {
    let leaves_public = head(ctx, poll)?.leaves_public;
    let rows = log::leaves(ctx.conn, poll, to_i64(range.start)?..to_i64(range.end)?)?;
    rows.into_iter()
        .map(|row| Ok((to_u64(row.idx)?, row.hash, leaves_public.then_some(row.leaf))))
        .collect()
}

/// Proves that a leaf is in the log of `size` leaves. Returns the leaf's hash and its siblings.
pub fn prove_inclusion(
    ctx: &mut Context<'_>,
    poll: &PollId,
    index: u64,
    size: u64,
) -> Result<(Digest, Vec<Digest>)> {
    let current_size = head(ctx, poll)?.checkpoint.size;
    let ranges =
        inclusion_ranges(index, size).filter(|_| size <= current_size).ok_or(Refusal::NotInLog)?;
    let leaf = log::leaf(ctx.conn, poll, to_i64(index)?)?
        .or_inconsistent(Entity::part(poll, "log entry", to_i64(index)?), "does not exist")?;
    Ok((parse_hash(&leaf.hash)?, range_roots(ctx.conn, poll, ranges)?))
}

/// Proves that the log of `old_size` leaves is a prefix of the log of `size` leaves.
pub fn prove_consistency(
    ctx: &mut Context<'_>,
    poll: &PollId,
    old_size: u64,
    size: u64,
) -> Result<Vec<Digest>> {
    let current_size = head(ctx, poll)?.checkpoint.size;
    let ranges = consistency_ranges(old_size, size)
        .filter(|_| size <= current_size)
        .ok_or(Refusal::NotInLog)?;
    range_roots(ctx.conn, poll, ranges)
}

/// Computes the root of the first `size` leaves from the hashes that were stored with them. Fails
/// if these hashes do not match the signed head, which means that the database has been modified.
pub(crate) fn root_from_stored_hashes(
    ctx: &mut Context<'_>,
    poll: &PollId,
    size: u64,
) -> Result<Digest> {
    let head = head(ctx, poll)?.checkpoint;
    if size > head.size || range_root(ctx.conn, poll, 0..head.size)? != head.root {
        return Err(inconsistent(poll, "has a log that does not match its checkpoint"));
    }
    range_root(ctx.conn, poll, 0..size)
}

/// Whether the hashes of all leaves give the stored head. Unlike [`range_root`], this does not rely
/// on the roots of tiles.
pub(crate) fn leaves_match_head(conn: &mut Connection, poll: &PollId) -> Result<bool> {
    let row = log::by_poll(conn, poll)?.ok_or(Error::NotFound)?;
    Ok(root(&parse_hashes(&log::hashes(conn, poll, 0..row.size)?)?) == parse_tree(&row)?.root())
}

/// Whether the checkpoint matches a prefix of the log.
pub(super) fn contains_checkpoint(
    ctx: &mut Context<'_>,
    poll: &PollId,
    checkpoint: &Checkpoint,
) -> Result<bool> {
    Ok(checkpoint.size <= size(ctx, poll)?
        && range_root(ctx.conn, poll, 0..checkpoint.size)? == checkpoint.root)
}

/// Returns the number of entries, or 0 if the log does not exist yet.
pub(super) fn size(ctx: &mut Context<'_>, poll: &PollId) -> Result<u64> {
    log::by_poll(ctx.conn, poll)?.map_or(Ok(0), |row| to_u64(row.size))
}

fn range_roots(
    conn: &mut Connection,
    poll: &PollId,
    ranges: Vec<Range<u64>>,
) -> Result<Vec<Digest>> {
    ranges.into_iter().map(|range| range_root(conn, poll, range)).collect()
}

/// Computes the Merkle root of a range that starts at a subtree boundary. It uses the stored root
/// for each complete tile of 256 leaves, and the leaf hashes for the rest. The result is the same
/// as hashing all leaves.
pub(super) fn range_root(
    conn: &mut Connection,
    poll: &PollId,
    range: Range<u64>,
) -> Result<Digest> {
    let count = range.end.saturating_sub(range.start);
    let mut parts = Vec::new();
    let mut remaining_range = range.clone();

    if count > TILE_SIZE {
        let full_tiles = range.start.div_euclid(TILE_SIZE)..range.end.div_euclid(TILE_SIZE);
        remaining_range.start = full_tiles.end.saturating_mul(TILE_SIZE);
        let range = to_i64(full_tiles.start)?..to_i64(full_tiles.end)?;
        parts = parse_hashes(&log::tile_roots(conn, poll, range)?)?;
        if u64::try_from(parts.len()) != Ok(full_tiles.end.saturating_sub(full_tiles.start)) {
            return Err(inconsistent(poll, "has a gap in its log"));
        }
    }

    if !remaining_range.is_empty() {
        let range = to_i64(remaining_range.start)?..to_i64(remaining_range.end)?;
        let hashes = parse_hashes(&log::hashes(conn, poll, range)?)?;
        if u64::try_from(hashes.len())
            != Ok(remaining_range.end.saturating_sub(remaining_range.start))
        {
            return Err(inconsistent(poll, "has a gap in its log"));
        }
        parts.push(root(&hashes));
    }

    Ok(root(&parts))
}

fn parse_hashes(texts: &[String]) -> Result<Vec<Digest>> {
    texts.iter().map(|text| parse_hash(text)).collect()
}
