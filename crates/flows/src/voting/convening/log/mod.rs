//! The public log of each poll: appends entries and answers queries about them.
//!
//! Appending locks the log first ([`Writer::lock`] or [`Writer::lock_available`]), so that only one
//! instance writes at a time and leaves are in commit order. One transaction can append many
//! entries. [`stage`](yepiao_election::log::stage) decides which entries are allowed, and an audit
//! uses the same rules when it replays the log. This module only supplies the stored state.
//!
//! The timestamps of leaves never decrease. If the clock was set back, the previous leaf's time is
//! used and voting continues.

pub(crate) mod attestation;
mod batch;
pub mod continuity;
mod keys;
pub mod lost_receipts;
mod proof;
mod resume;
mod saved_checkpoints;
#[cfg(test)]
mod tests;
mod writer;

pub(crate) use batch::to_standing;
pub use keys::{Purpose, signing_key};
pub(crate) use keys::{generate_keys, load_secret, note_signer, save_secret};
pub use proof::{head, leaves, prove_consistency, prove_inclusion};
pub(crate) use proof::{leaves_match_head, root_from_stored_hashes};
pub use resume::{
    RestoreVerdict, check_may_sign, confirm_restore, list_restores, losses, record_proven_loss,
    resume_without_checkpoint, waiting_polls,
};
pub use saved_checkpoints::{list_active_logs, update_checkpoint};
use std::num::TryFromIntError;
pub(crate) use writer::{AppendedLeaf, CastResults, CheckedBallot};
pub use writer::{DryRun, Writer, dry_run};

use yepiao_election::log::leaf::{Entry, Leaf};
use yepiao_election::log::rules::Rules;
use yepiao_store::voting::log::{self, Log};

use crate::base::prelude::*;

/// The data needed to start a log.
pub struct NewLog<'b> {
    pub poll: &'b PollId,
    /// `<host>/<poll>`, the opening's `origin`.
    pub origin: &'b str,
    /// The election's fingerprint (φ).
    pub phi: &'b str,
    /// Digest of `opening.json`.
    pub opening: Digest,
    /// The rules for this log, from the rule set and the opening.
    pub rules: Rules,
    /// When voting began, which is in the past if the computer was off at the time.
    pub began_at: Timestamp,
}

/// Starts a poll's log with its `open` entry. A second call fails with
/// [`yepiao_store::StoreError::Duplicate`].
pub fn begin(ctx: &mut Context<'_>, new_log: &NewLog<'_>) -> Result<AppendedLeaf, Error> {
    let Rules { conflict, revote, electronic, schedule } = new_log.rules;
    let row = Log {
        poll_id: new_log.poll.to_owned(),
        origin: new_log.origin.to_owned(),
        phi: new_log.phi.to_owned(),
        conflict,
        revote,
        electronic,
        ends_at: Timestamp::try_from(schedule.at)?,
        extend_until: schedule.extend_until.map(Timestamp::try_from).transpose()?,
        extended_to: None,
        size: 0,
        parts: String::new(),
        last_at: Timestamp::EPOCH,
        closed_at: None,
        sheet_at: None,
        state: None,
        appended: 0,
    };
    log::create(ctx.conn, &row)?;

    let entry = Entry::Open { opening: new_log.opening, phi: new_log.phi.to_owned() };
    let mut writer = Writer::lock(ctx, new_log.poll)?;
    let opened = writer.push(ctx, entry, new_log.began_at)?;
    writer.finish(ctx)?;

    resume::append_losses(ctx, new_log.poll)?;
    Ok(opened)
}

/// Appends one entry. For ballots use [`Writer::cast_all`], which also stores their bytes.
pub fn append(ctx: &mut Context<'_>, poll: &PollId, entry: Entry) -> Result<AppendedLeaf, Error> {
    let mut writer = Writer::lock(ctx, poll)?;
    let appended_leaf = writer.append(ctx, entry)?;
    writer.finish(ctx)?;
    Ok(appended_leaf)
}

/// Loads the leaf at this index.
pub fn leaf(ctx: &mut Context<'_>, poll: &PollId, idx: i64) -> Result<Leaf, Error> {
    let row = log::leaf(ctx.conn, poll, idx)?
        .or_inconsistent(Entity::part(poll, "log entry", idx), "does not exist")?;
    Ok(Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?)
}

/// Converts a log index or size to the database's integer type.
#[track_caller]
fn to_i64(value: u64) -> Result<i64, Error> {
    Ok(i64::try_from(value)?)
}

/// Converts a database integer to `u64`.
#[track_caller]
fn to_u64(value: impl TryInto<u64, Error = TryFromIntError>) -> Result<u64, Error> {
    Ok(value.try_into()?)
}

fn parse_hash(text: &str) -> Result<Digest, Error> {
    Ok(text.parse().or_internal("invalid hash in the log")?)
}

/// Whether the text is a valid leaf that reveals nothing about any individual voter.
pub fn has_no_voter_data(leaf: &str) -> bool {
    Leaf::parse(leaf.as_bytes()).is_ok_and(|leaf| {
        !matches!(leaf.entry, Entry::Ballot { .. } | Entry::Paper { .. } | Entry::Void { .. })
    })
}
