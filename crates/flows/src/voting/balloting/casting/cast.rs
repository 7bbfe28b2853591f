//! Appends the ballots of many polls to their logs in one transaction, signs receipts and tells the
//! voters.

use yepiao_assembly::message::kind::Kind;
use yepiao_assembly::short_code::ShortCode;
use yepiao_crypto::group::Encoding;
use yepiao_election::channels::line::Channel;
use yepiao_election::log::leaf::Leaf;
use yepiao_election::log::note::Note;
use yepiao_election::log::receipt::Receipt;
use yepiao_store::voting::cast_session::{self, CastSession, SessionWithStatus};
use yepiao_store::voting::voter::{self, Voter};
use yepiao_store::voting::{ballot, mandate, poll};

use crate::base::prelude::*;
use crate::voting::balloting::casting::{CastingPoll, notify_voters};
use crate::voting::balloting::mandates;
use crate::voting::convening::log;
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::log::continuity::WrittenHead;

/// A ballot that was submitted with a voting session's token.
pub struct IncomingBallot {
    /// The id of the token's session.
    pub session_id: CastSessionId,
    /// The ballot's public credential, which equals the one in the token.
    pub credential: Encoding,
    /// SHA-256 of the ballot's bytes.
    pub digest: Digest,
    /// The ballot as it was sent.
    pub ballot: String,
}

/// The outcome of one poll's batch of ballots. It is valid only after the transaction commits.
pub struct CommittedBatch {
    /// For each ballot, its leaf or why it was refused.
    pub leaves: log::CastResults,
    pub head: WrittenHead,
}

/// Whether to wait for a log that another transaction has locked.
#[derive(Clone, Copy)]
pub enum Locking {
    Wait,
    Skip,
}

/// The ballots of one poll.
pub struct PollBallots<'b> {
    pub poll: &'b CastingPoll,
    pub ballots: Vec<&'b IncomingBallot>,
}

/// The result of checking a ballot's session. On success, it holds the mandate id of the voter's
/// helper, if there is one.
type Admission = Result<Option<MandateId>, Refusal>;

/// The log leaf of the ballot with this digest, if it is logged.
pub fn find_leaf(ctx: &mut Context<'_>, poll: &PollId, digest: &Digest) -> Result<Option<Leaf>> {
    let Some(idx) = ballot::index_by_digest(ctx.conn, poll, &digest.to_string())? else {
        return Ok(None);
    };
    log::leaf(ctx, poll, idx).map(Some)
}

/// Appends the ballots of several polls in one transaction. Returns `None` for a poll that was
/// skipped. A refused ballot is not stored and does not affect the others. For a ballot that is
/// already logged, returns the existing leaf, even if its session has ended.
pub fn commit_batches(
    ctx: &mut Context<'_>,
    batches: &[PollBallots<'_>],
    locking: Locking,
) -> Result<Vec<Option<CommittedBatch>>> {
    let polls: Vec<&PollId> = batches.iter().map(|batch| batch.poll.poll_id()).collect();
    let writers = match locking {
        Locking::Wait => polls
            .iter()
            .map(|poll| log::Writer::lock(ctx, poll).map(Some))
            .collect::<Result<_>>()?,
        Locking::Skip => log::Writer::lock_available(ctx, &polls)?,
    };

    let are_locked: Vec<bool> = writers.iter().map(Option::is_some).collect();
    let locked = batches.iter().zip(writers).filter_map(|(batch, writer)| Some((batch, writer?)));
    let mut committed = commit_locked_batches(ctx, locked.collect())?.into_iter();
    let take_committed = |is_locked: bool| if is_locked { committed.next() } else { None };
    Ok(are_locked.into_iter().map(take_committed).collect())
}

fn commit_locked_batches(
    ctx: &mut Context<'_>,
    batches: Vec<(&PollBallots<'_>, log::Writer)>,
) -> Result<Vec<CommittedBatch>> {
    let ballots = batches.iter().flat_map(|(batch, _)| &batch.ballots);
    let session_ids: Vec<&CastSessionId> = ballots.map(|incoming| &incoming.session_id).collect();
    let sessions = cast_session::list_with_status(ctx.conn, &session_ids)?;
    let sessions: HashMap<&CastSessionId, &SessionWithStatus> =
        sessions.iter().map(|row| (&row.session.id, row)).collect();

    let mut logs = Vec::new();
    let mut admitted = Vec::new();
    for (batch, writer) in batches {
        let (casts, admissions) = admit_ballots(ctx, batch, &sessions)?;
        logs.push((writer, casts));
        admitted.push((batch, admissions));
    }

    let appended = log::Writer::cast_all(ctx, &mut logs)?;
    let mut committed = Vec::with_capacity(logs.len());
    for (((batch, admissions), appended), (writer, _)) in
        admitted.into_iter().zip(appended).zip(&logs)
    {
        let poll_id = batch.poll.poll_id().to_owned();
        let head = WrittenHead { poll: poll_id, checkpoint: writer.checkpoint(), at: ctx.now };
        committed.push(CommittedBatch {
            leaves: settle_ballots(ctx, batch, admissions, appended)?,
            head,
        });
    }

    Ok(committed)
}

/// Checks each ballot's session, and returns the accepted ballots and the result of every check. An
/// assisted voter's (帮扶) ballot is marked as assisted and lists its witnesses.
fn admit_ballots<'b>(
    ctx: &mut Context<'_>,
    batch: &PollBallots<'b>,
    sessions: &HashMap<&CastSessionId, &SessionWithStatus>,
) -> Result<(Vec<log::CheckedBallot<'b>>, Vec<Admission>)> {
    let find_session = |incoming: &IncomingBallot| {
        let session = sessions.get(&incoming.session_id);
        session.filter(|row| row.session.credential == incoming.credential.to_string())
    };
    let ballot_sessions = batch.ballots.iter().filter_map(|incoming| find_session(incoming));
    let assisted = ballot_sessions.filter(|row| row.has_helper);
    let assisted: Vec<String> = assisted.map(|row| row.session.credential.clone()).collect();
    let help_mandates = mandates::find_assisted_voters(ctx, batch.poll.poll_id(), &assisted)?;

    let mut casts = Vec::new();
    let mut admissions = Vec::new();
    for incoming in &batch.ballots {
        admissions.push(match find_session(incoming) {
            None => Err(Refusal::CastSessionEnded),
            Some(row) if row.is_slip_void => Err(Refusal::SlipVoid),
            Some(row) => match to_checked_ballot(batch.poll, incoming, &row.session) {
                Ok(mut cast) => {
                    let help = help_mandates.get(&row.session.credential);
                    if let Some((_, witnesses)) = help {
                        cast.channel = Channel::Assisted;
                        cast.attestation.names.retain(|name| !witnesses.contains(name));
                        cast.attestation.names.extend_from_slice(witnesses);
                    }
                    casts.push(cast);
                    Ok(help.map(|(mandate, _)| mandate.clone()))
                }
                Err(Error::Refused(refusal)) => Err(refusal),
                Err(error) => return Err(error),
            },
        });
    }

    Ok((casts, admissions))
}

/// Returns the final result for every ballot and marks helpers' mandates as used. `appended` holds
/// the log's results for the admitted ballots only.
fn settle_ballots(
    ctx: &mut Context<'_>,
    batch: &PollBallots<'_>,
    admissions: Vec<Admission>,
    appended: log::CastResults,
) -> Result<log::CastResults> {
    let mut appended = appended.into_iter();
    let mut results = Vec::with_capacity(admissions.len());
    for (incoming, admission) in batch.ballots.iter().zip(admissions) {
        results.push(match admission {
            Ok(help_mandate) => {
                let leaf = appended.next().or_inconsistent(
                    batch.poll.poll_id(),
                    "has a queued ballot without an outcome",
                )?;
                if let (Ok(_), Some(id)) = (&leaf, help_mandate) {
                    mandate::mark_used(ctx.conn, &id, ctx.now)?;
                }
                leaf
            }
            Err(refusal) => find_leaf(ctx, batch.poll.poll_id(), &incoming.digest)?.ok_or(refusal),
        });
    }

    Ok(results)
}

/// Combines a ballot with its session's data.
fn to_checked_ballot<'i>(
    poll: &CastingPoll,
    incoming: &'i IncomingBallot,
    session: &CastSession,
) -> Result<log::CheckedBallot<'i>> {
    let (_, listed) = poll
        .area_credentials
        .find(&incoming.credential)
        .or_inconsistent(poll.poll_id(), "has a ballot whose credential is not listed")?;
    let level = session.level.ok_or(Refusal::NotRecognised)?;
    Ok(log::CheckedBallot {
        credential: incoming.credential,
        area: listed.weight,
        digest: incoming.digest,
        ballot: &incoming.ballot,
        channel: Channel::Electronic,
        level,
        serial_digest: session.serial_digest.parse().or_internal("invalid serial digest")?,
        attestation: Attestation::parse(&session.attested_by)?,
    })
}

/// Tells voters by SMS that their ballot was logged, so that they notice if somebody else voted in
/// their name. Processes at most `limit` ballots, and returns whether more may be waiting. It runs
/// separately, so that casting a ballot does not wait for it.
pub fn send_cast_notifications(ctx: &mut Context<'_>, limit: i64) -> Result<bool> {
    let pending = ballot::list_unnotified(ctx.conn, limit)?;
    let has_more = i64::try_from(pending.len())? >= limit;

    let mut polls: BTreeMap<PollId, Vec<i64>> = BTreeMap::new();
    for (poll, idx) in pending {
        polls.entry(poll).or_default().push(idx);
    }

    for (poll_id, leaves) in polls {
        // Only newly marked ballots are returned, so two instances that read the same ballots do
        // not both send messages.
        let credentials = ballot::mark_notified(ctx.conn, &poll_id, &leaves)?;
        if credentials.is_empty() {
            continue;
        }

        let community = poll::get(ctx.conn, &poll_id)?.community_id;
        let voters = voter::by_credentials(ctx.conn, &poll_id, &credentials)?;
        let voters_by_credential: HashMap<Option<&str>, &Voter> =
            voters.iter().map(|voter| (voter.point.as_deref(), voter)).collect();
        let voters: Vec<&Voter> = credentials
            .iter()
            .filter_map(|credential| voters_by_credential.get(&Some(credential.as_str())).copied())
            .collect();
        if voters.len() < credentials.len() {
            tracing::error!(poll = poll_id.as_str(), "a ballot of nobody");
        }

        notify_voters(ctx, &community, &voters, Kind::BallotReceived)?;
    }

    Ok(has_more)
}

pub fn sign_receipt(poll: &CastingPoll, leaf: Leaf) -> Result<Note> {
    let origin = poll.opening.origin.clone();
    let receipt = Receipt { origin, phi: poll.election.phi().to_owned(), leaf };
    Ok(receipt.sign(&poll.receipt_signer).or_internal("a receipt that cannot be signed")?)
}

/// Returns the digests of all ballots that match a short code, including ballots that do not count.
pub fn find_by_short_code(
    ctx: &mut Context<'_>,
    poll: &PollId,
    code: ShortCode,
) -> Result<Vec<Digest>> {
    let digests = ballot::digests_with_prefix(ctx.conn, poll, &code.digest_prefix())?;
    digests.iter().map(|digest| Ok(digest.parse().or_internal("invalid ballot digest")?)).collect()
}
