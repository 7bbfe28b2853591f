//! Voting, from the slip to the ballot in the log.
//!
//! 1. [`session`]: the page proves that it has the slip's credential. Owners who live elsewhere get
//!    it through [`remote`], or after two live approvals ([`super::enrolments::link`]).
//! 2. [`factor`], [`witness`], [`advance_check`], [`official`]: the second factor; [`holders`]
//!    determines who may provide it.
//! 3. [`cast`]: the ballot is appended to the log.
//!
//! [`notify`] tells voters by SMS what happened to their vote. [`turnout`] and [`participants`]
//! show who took part. [`void`] removes a ballot that somebody else cast in a voter's name.
//! [`requests`] tells the staff who wants a paper ballot or a new slip.
//!
//! Until the proof of possession has been checked, no session is written, no message is sent and no
//! attempt is counted. So somebody without the slip can neither use up a voter's codes nor lock the
//! voter out.

pub mod advance_check;
pub mod ballot_access;
pub mod callbacks;
pub mod cast;
pub mod cast_details;
mod challenge;
pub mod estimate;
pub mod factor;
pub mod holders;
pub(crate) mod id_digits;
pub(crate) mod independence;
pub mod insight;
pub(crate) mod linked;
mod notify;
pub mod official;
pub mod own_ballots;
pub mod participants;
pub mod quorum;
pub mod reminders;
pub mod remote;
pub mod request_states;
pub mod requests;
pub mod session;
mod slip_handlers;
pub mod turnout;
pub mod void;
pub mod witness;

use std::sync::Arc;

pub use challenge::{Challenge, create_challenge};
pub(crate) use notify::notify_voters;
use yepiao_election::channels::line;
use yepiao_election::credential::CredentialList;
use yepiao_election::log::note::NoteSigner;
use yepiao_election::log::opening::Opening;
use yepiao_election::parameters::Election;
use yepiao_election::rules::RuleSet;
use yepiao_store::voting::log as logs;

use crate::base::cache::Cached;
use crate::voting::balloting::opening::{self, ParsedOpening};
use crate::voting::convening::log;
use crate::voting::convening::prelude::*;
use crate::voting::convening::shares::{self, ShareTable};

/// The approximate size of a cached poll, excluding its voters. It covers the questions, rules,
/// keys and the public key's precomputed table.
const POLL_BYTES: usize = 48 << 10;

/// The data needed to cast ballots in a poll that is or was open. Loaded once and cached.
pub struct CastingPoll {
    pub community: CommunityId,
    poll: PollId,
    /// The contents of `opening.json`.
    opening: Opening,
    /// The election's parameters, from `election.json`.
    pub election: Election,
    rules: RuleSet,
    is_paper_only: bool,
    /// The voters' public credentials, each weighted by its area in 0.01 m².
    pub area_credentials: CredentialList,
    pub(crate) receipt_signer: NoteSigner,
    pub checkpoint_signer: NoteSigner,
    /// The secret used to hash serials, so that they cannot be guessed from their digests in the
    /// record.
    serial_secret: [u8; 32],
    /// The shares that the ballot shows, if the poll has a cost to split.
    shares: Option<Arc<ShareTable>>,
}

impl CastingPoll {
    pub const fn poll_id(&self) -> &PollId {
        &self.poll
    }

    /// Digest of a slip's serial, as it appears in the record.
    fn serial_digest(&self, serial: &str) -> Digest {
        line::serial_digest(&self.serial_secret, self.election.phi(), serial)
    }
}

impl Cached for CastingPoll {
    fn size_in_bytes(&self) -> usize {
        let shares = self.shares.as_deref().map_or(0, Cached::size_in_bytes);
        POLL_BYTES.saturating_add(self.area_credentials.size_in_bytes()).saturating_add(shares)
    }
}

/// Loads a poll for casting and for the public view of its log. Fails with [`Refusal::NotOpenYet`]
/// if the poll is only announced, and with [`Error::NotFound`] if it is not announced yet.
pub fn load(ctx: &mut Context<'_>, id: &PollId) -> Result<CastingPoll> {
    let (poll, community) = polls::load_public(ctx, id)?;
    check_opened(&poll)?;

    let ParsedOpening { opening, election, .. } = opening::load_active_opening(ctx, &poll)?;
    let (_, area_credentials) = opening::load_credentials(ctx, &poll.row.id)?;

    let id = &poll.row.id;
    let origin = &opening.origin;
    let receipt_signer = log::note_signer(ctx, id, origin, log::Purpose::Receipt)?;
    let checkpoint_signer = log::note_signer(ctx, id, origin, log::Purpose::Log)?;
    let serial_secret = derive_serial_secret(ctx, id)?;

    Ok(CastingPoll {
        community: community.id,
        poll: id.clone(),
        opening,
        election,
        rules: poll.rules.clone(),
        is_paper_only: poll.is_paper_only(),
        area_credentials,
        receipt_signer,
        checkpoint_signer,
        serial_secret,
        shares: shares::find_public_table(ctx, &poll)?,
    })
}

/// Loads a poll that is or was open, for its community's staff. Unlike [`load`], it skips the voter
/// list, which is slow to read in a large poll. Returns [`Error::NotFound`] for another community's
/// poll.
fn load_opened_poll(ctx: &mut Context<'_>, access: &CommunityAccess, id: &PollId) -> Result<Poll> {
    let poll = polls::load(ctx, access, id)?;
    if poll.row.public_since.is_none() {
        return Err(Error::NotFound);
    }
    check_opened(&poll)?;
    Ok(poll)
}

/// Refuses a poll that was not opened yet, or was cancelled.
fn check_opened(poll: &Poll) -> Result<()> {
    match poll.phase() {
        phase if phase < Phase::Open => Err(Refusal::NotOpenYet.into()),
        Phase::Cancelled => Err(Refusal::PollCancelled.into()),
        _ => Ok(()),
    }
}

/// Refuses unless voting is in progress, and tells the voter why.
pub(crate) fn check_voting_runs(poll: &Poll) -> Result<()> {
    check_opened(poll)?;
    if poll.phase() == Phase::Open { Ok(()) } else { Err(Refusal::VotingEnded.into()) }
}

/// Derives the secret used to hash a poll's serials, so that they cannot be guessed from the
/// record.
fn derive_serial_secret(ctx: &Context<'_>, poll: &PollId) -> Result<[u8; 32]> {
    let digest: Digest =
        ctx.vault.keyed_digest("serials", &[poll]).parse().or_internal("invalid digest")?;
    Ok(digest.0)
}

/// Digest of a paper ballot's serial, as it appears in the record.
pub(crate) fn serial_digest(ctx: &mut Context<'_>, poll: &PollId, serial: &str) -> Result<Digest> {
    let secret = derive_serial_secret(ctx, poll)?;
    // Read φ from the log's row. In the opening's row, SQLite would have to read megabytes of
    // credentials to reach it.
    let phi = logs::by_poll(ctx.conn, poll)?.ok_or(Error::NotFound)?.phi;
    Ok(line::serial_digest(&secret, &phi, serial))
}
