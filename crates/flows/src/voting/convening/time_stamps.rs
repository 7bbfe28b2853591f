//! Obtains trusted timestamps (时间戳) for poll openings, certificates, board checkpoints and the
//! signed tallies of consultations.
//!
//! Each action only queues a digest, even if no timestamp authority is configured. The authority is
//! contacted in the background, so an outage blocks nothing.

use std::ops::RangeInclusive;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use yepiao_store::voting::count;
use yepiao_store::voting::time_stamp::{self, StampRequest, StampedKind};

use crate::accounts::rehearsal;
use crate::voting::convening::prelude::*;

/// The minimum interval between timestamps for one board. Timestamps cost money, and there is no
/// limit on how often staff can post.
const BOARD_INTERVAL: TimeDelta = TimeDelta::minutes(10);
/// The delay before a digest is retried. No other instance submits it during this time.
const RETRY_DELAY: TimeDelta = TimeDelta::minutes(5);

/// The kind of document to timestamp.
#[derive(Debug, Clone, Copy)]
pub enum Subject<'s> {
    /// A board's checkpoint of this size.
    Board {
        size: u64,
    },
    ListEnd,
    Opening {
        poll: &'s PollId,
    },
    Certificate {
        poll: &'s PollId,
    },
}

/// Queues a text for timestamping, except in rehearsals. The caller must hold the lock on the
/// board, consultation or poll.
pub fn request(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    subject: Subject<'_>,
    text: &str,
) -> Result<()> {
    let digest = Digest::of(text.as_bytes()).to_string();
    if rehearsal::is_rehearsal(ctx, community)? || time_stamp::exists(ctx.conn, &digest)? {
        return Ok(());
    }

    let (kind, poll, board_size) = match subject {
        Subject::Board { size } => (StampedKind::Board, None, Some(i64::try_from(size)?)),
        Subject::ListEnd => (StampedKind::ListEnd, None, None),
        Subject::Opening { poll } => (StampedKind::Opening, Some(poll), None),
        Subject::Certificate { poll } => (StampedKind::Certificate, Some(poll), None),
    };

    let mut due_at = ctx.now;
    if kind == StampedKind::Board {
        // A checkpoint covers the earlier ones.
        time_stamp::delete_untried_checkpoints(ctx.conn, community)?;
        let last_attempt = time_stamp::find_last_board_attempt(ctx.conn, community)?;
        due_at = last_attempt.map_or(due_at, |at| (at + BOARD_INTERVAL).max(due_at));
    }

    let request = StampRequest {
        digest,
        community_id: community.to_owned(),
        kind,
        poll_id: poll.cloned(),
        board_size,
        requested_at: ctx.now,
        due_at: Some(due_at),
    };
    Ok(time_stamp::add(ctx.conn, &request)?)
}

/// Returns a digest that is due to be sent to the timestamp authority.
pub fn find_due(ctx: &mut Context<'_>) -> Result<Option<Digest>> {
    let Some(digest) = time_stamp::find_due(ctx.conn, ctx.now)? else { return Ok(None) };
    Ok(Some(digest.parse().or_internal("invalid digest of a time stamp")?))
}

/// Claims a due digest for one attempt. Returns false if another instance has already claimed it.
pub fn claim(ctx: &mut Context<'_>, digest: Digest) -> Result<bool> {
    Ok(time_stamp::claim(ctx.conn, &digest.to_string(), ctx.now, ctx.now + RETRY_DELAY)?)
}

/// Stores the authority's reply, or the reason why the request failed.
pub fn save_outcome(
    ctx: &mut Context<'_>,
    digest: Digest,
    outcome: &Result<Vec<u8>, String>,
) -> Result<()> {
    let digest = digest.to_string();
    match outcome {
        Ok(reply) => time_stamp::save_reply(ctx.conn, &digest, &STANDARD.encode(reply))?,
        Err(failure) => time_stamp::save_failure(ctx.conn, &digest, failure)?,
    }
    Ok(())
}

/// Returns the authority's reply for a text, if one has been received.
pub fn find_reply(ctx: &mut Context<'_>, text: &str) -> Result<Option<Vec<u8>>> {
    let reply = time_stamp::find_reply(ctx.conn, &Digest::of(text.as_bytes()).to_string())?;
    reply.as_deref().map(decode).transpose()
}

/// Returns the authority's reply for a poll's opening or certificate, if one has been received.
pub fn find_poll_reply(
    ctx: &mut Context<'_>,
    poll: &Poll,
    kind: StampedKind,
) -> Result<Option<Vec<u8>>> {
    // A corrected result has several certificates, and only the current one's stamp fits.
    if kind == StampedKind::Certificate {
        let Some(outcome) = count::outcome(ctx.conn, &poll.row.id)? else { return Ok(None) };
        return find_reply(ctx, outcome.published_certificate());
    }

    let reply = time_stamp::find_poll_reply(ctx.conn, &poll.row.community_id, &poll.row.id, kind)?;
    reply.as_deref().map(decode).transpose()
}

/// Finds a board's earliest timestamped checkpoint in this size range, and returns its size and the
/// authority's reply.
pub(crate) fn find_board_reply(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    sizes: RangeInclusive<u64>,
) -> Result<Option<(u64, Vec<u8>)>> {
    let sizes = i64::try_from(*sizes.start())?..=i64::try_from(*sizes.end())?;
    let Some((size, reply)) = time_stamp::find_board_reply(ctx.conn, community, sizes)? else {
        return Ok(None);
    };
    Ok(Some((u64::try_from(size)?, decode(&reply)?)))
}

fn decode(reply: &str) -> Result<Vec<u8>> {
    Ok(STANDARD.decode(reply).or_internal("a time stamp that is not base64")?)
}
