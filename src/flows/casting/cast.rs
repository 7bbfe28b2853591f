//! Appends ballots to the log, one batch per transaction. A dry run rejects ballots before their proofs are checked.

use std::collections::{BTreeMap, HashMap};

use crate::assembly::message::kind::Kind;
use crate::assembly::short_code::ShortCode;
use crate::crypto::group::Encoding;
use crate::crypto::hash::Digest;
use crate::election::channels::line::Channel;
use crate::election::log::leaf::Leaf;
use crate::election::log::note::Note;
use crate::election::log::receipt::Receipt;
use crate::flows::casting::{CastingPoll, notify_voters};
use crate::flows::log::continuity::WrittenHead;
use crate::flows::{Context, Error, Fault, Refusal, Result, ResultExt as _, column, log, mandates};
use crate::store::cast_session::{self, CastSession, SessionStanding};
use crate::store::voter::{self, Voter};
use crate::store::{ballot, mandate, poll};

/// A ballot that was submitted with a voting session's token.
pub(crate) struct IncomingBallot {
    /// The id of the token's session.
    pub(crate) session_id: String,
    /// The ballot's public credential, which equals the one in the token.
    pub(crate) credential: Encoding,
    /// SHA-256 of the ballot's bytes.
    pub(crate) digest: Digest,
    /// The ballot as it was sent.
    pub(crate) ballot: String,
}

/// What became of one poll's ballots. It counts only once the transaction has committed.
pub(crate) struct CommittedBatch {
    /// For each ballot, its leaf or why it was refused.
    pub(crate) leaves: Vec<Result<Leaf, Refusal>>,
    pub(crate) head: WrittenHead,
}

/// What one call of [`send_cast_notifications`] has done.
pub(crate) struct Notified {
    pub(crate) poll_count: usize,
    /// Whether more ballots may be waiting.
    pub(crate) has_more: bool,
}

/// The log leaf of the ballot with this digest, if it is logged.
pub(crate) fn find_leaf(ctx: &mut Context<'_>, poll: &str, digest: &Digest) -> Result<Option<Leaf>> {
    let Some(idx) = ballot::index_by_digest(ctx.conn, poll, &digest.to_string())? else { return Ok(None) };
    log::leaf(ctx, poll, idx).map(Some)
}

/// Appends a batch in one transaction. A refused ballot is not stored and does not affect the others. For a ballot that is
/// already logged, returns the existing leaf, even if its session has ended.
pub(crate) fn commit_batch(ctx: &mut Context<'_>, poll: &CastingPoll, batch: &[&IncomingBallot]) -> Result<CommittedBatch> {
    let mut writer = log::Writer::lock(ctx, poll.poll_id())?;
    let session_ids: Vec<&str> = batch.iter().map(|incoming| incoming.session_id.as_str()).collect();
    let sessions = cast_session::list_standings(ctx.conn, &session_ids)?;
    let sessions_by_id: HashMap<&str, &SessionStanding> = sessions.iter().map(|row| (row.session.id.as_str(), row)).collect();
    let helped: Vec<String> = sessions.iter().filter(|row| row.has_helper).map(|row| row.session.credential.clone()).collect();
    let (mut casts, mut refusals) = (Vec::with_capacity(batch.len()), Vec::with_capacity(batch.len()));
    for incoming in batch {
        let session = sessions_by_id.get(incoming.session_id.as_str()).copied();
        refusals.push(match session.filter(|row| row.session.credential == incoming.credential.to_string()) {
            None => Some(Refusal::CastSessionEnded),
            Some(row) if row.is_slip_void => Some(Refusal::SlipVoid),
            Some(row) => match to_checked_ballot(incoming, &row.session) {
                Ok(cast) => {
                    casts.push(cast);
                    None
                }
                Err(Error::Refused(refusal)) => Some(refusal),
                Err(error) => return Err(error),
            },
        });
    }
    let mut appended_leaves = append_ballots(ctx, &mut writer, poll.poll_id(), &mut casts, &helped)?.into_iter();
    let head = WrittenHead { poll: poll.poll_id().to_owned(), checkpoint: writer.checkpoint(), at: ctx.now };
    writer.finish(ctx)?;
    let mut results = Vec::with_capacity(batch.len());
    for (incoming, refusal) in batch.iter().zip(refusals) {
        results.push(match refusal {
            None => appended_leaves.next().ok_or(Fault::Impossible("a ballot without an answer"))?,
            Some(refusal) => find_leaf(ctx, poll.poll_id(), &incoming.digest)?.ok_or(refusal),
        });
    }
    Ok(CommittedBatch { leaves: results, head })
}

/// Appends ballots to the log. A ballot of an assisted voter (帮扶) is marked as assisted and lists its witnesses. `helped` has
/// the credentials of the voters for whom a helper is recorded.
fn append_ballots(
    ctx: &mut Context<'_>,
    writer: &mut log::Writer,
    poll: &str,
    ballots: &mut [log::CheckedBallot<'_>],
    helped: &[String],
) -> Result<Vec<Result<Leaf, Refusal>>> {
    let credentials: Vec<String> = ballots.iter().map(|cast| cast.credential.to_string()).collect();
    let help_mandates = mandates::find_assisted_voters(ctx, poll, helped)?;
    for (cast, credential) in ballots.iter_mut().zip(&credentials) {
        if let Some((_, witnesses)) = help_mandates.get(credential) {
            cast.channel = Channel::Assisted;
            cast.attested_by.retain(|name| !witnesses.contains(name));
            cast.attested_by.extend_from_slice(witnesses);
        }
    }
    let results = writer.cast(ctx, ballots)?;
    for (leaf, credential) in results.iter().zip(&credentials) {
        if let (Ok(_), Some((id, _))) = (leaf, help_mandates.get(credential)) {
            mandate::mark_used(ctx.conn, id, ctx.now)?;
        }
    }
    Ok(results)
}

/// Combines a ballot with its session's data.
fn to_checked_ballot<'i>(incoming: &'i IncomingBallot, session: &CastSession) -> Result<log::CheckedBallot<'i>> {
    let level = session.level.ok_or(Refusal::NotRecognised)?;
    Ok(log::CheckedBallot {
        credential: incoming.credential,
        digest: incoming.digest,
        ballot: &incoming.ballot,
        channel: Channel::Electronic,
        level,
        serial_digest: session.serial_digest.parse().or_fault("invalid serial digest")?,
        attested_by: column::from_json("cast_sessions.attested_by", &session.attested_by)?,
    })
}

/// Tells voters by SMS that their ballot was logged, so that they notice if somebody else voted in their name. Processes at most
/// `limit` ballots. It runs separately, so that casting a ballot does not wait for it.
pub(crate) fn send_cast_notifications(ctx: &mut Context<'_>, limit: i64) -> Result<Notified> {
    let pending = ballot::list_unnotified(ctx.conn, limit)?;
    let has_more = i64::try_from(pending.len())? >= limit;
    let mut polls: BTreeMap<String, Vec<i64>> = BTreeMap::new();
    for (poll, idx) in pending {
        polls.entry(poll).or_default().push(idx);
    }
    let poll_count = polls.len();
    for (poll_id, leaves) in polls {
        let community = poll::by_id(ctx.conn, &poll_id)?.ok_or(Fault::Impossible("a ballot in no poll"))?.community_id;
        // Only newly marked ballots are returned, so two instances that read the same ballots do not both send messages.
        let credentials = ballot::mark_notified(ctx.conn, &poll_id, &leaves)?;
        let voters = voter::by_credentials(ctx.conn, &poll_id, &credentials)?;
        let voters_by_credential: HashMap<Option<&str>, &Voter> =
            voters.iter().map(|voter| (voter.point.as_deref(), voter)).collect();
        let voters: Vec<&Voter> =
            credentials.iter().filter_map(|credential| voters_by_credential.get(&Some(credential.as_str())).copied()).collect();
        if voters.len() < credentials.len() {
            tracing::error!(poll = poll_id, "a ballot of nobody");
        }
        notify_voters(ctx, &community, &voters, Kind::BallotReceived)?;
    }
    Ok(Notified { poll_count, has_more })
}

pub(crate) fn sign_receipt(poll: &CastingPoll, leaf: Leaf) -> Result<Note> {
    let origin = poll.opening.origin.clone();
    let receipt = Receipt { origin, phi: poll.election.phi().to_owned(), leaf };
    Ok(receipt.sign(&poll.receipt_signer).or_fault("a receipt that cannot be signed")?)
}

/// Returns the digests of all ballots that match a short code, including ballots that do not count.
pub(crate) fn find_by_short_code(ctx: &mut Context<'_>, poll: &str, code: ShortCode) -> Result<Vec<Digest>> {
    let digests = ballot::digests_with_prefix(ctx.conn, poll, &code.digest_prefix())?;
    digests.iter().map(|digest| Ok(digest.parse().or_fault("invalid ballot digest")?)).collect()
}
