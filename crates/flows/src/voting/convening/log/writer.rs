//! Appends entries to a locked log.

use yepiao_crypto::group::Encoding;
use yepiao_election::channels::line::Channel;
use yepiao_election::log::checkpoint::Checkpoint;
use yepiao_election::log::leaf::{Entry, Leaf, Nonce};
use yepiao_election::log::replay::LogProblem;
use yepiao_election::log::rules::{Rules, Schedule};
use yepiao_election::log::stage::{Lookup, Stage, Standing};
use yepiao_election::log::tree::{Frontier, leaf_hash, root};
use yepiao_election::rules::Identification;
use yepiao_election::weight::checked_sum;
use yepiao_store::Connection;
use yepiao_store::voting::log::{self, BallotRows, Growth, Log, Participation};
use yepiao_store::voting::{ballot, voter};

use crate::base::clock;
use crate::base::prelude::*;
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::log::batch::{BallotKey, Batch, to_standing};
use crate::voting::convening::log::{parse_hash, to_i64, to_u64};

/// Number of leaves per tile. The root of each complete tile is stored, so that a proof reads few
/// rows.
pub(super) const TILE_SIZE: u64 = 256;

/// An appended leaf. It becomes permanent when the transaction commits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AppendedLeaf {
    pub leaf: Leaf,
    /// The leaf's canonical bytes.
    pub bytes: Vec<u8>,
}

/// A ballot that has passed every check, together with the data from its voting session.
pub(crate) struct CheckedBallot<'c> {
    /// The voter's public credential.
    pub(crate) credential: Encoding,
    /// The voter's area, in 0.01 m².
    pub(crate) area: u64,
    /// SHA-256 of the ballot's bytes.
    pub(crate) digest: Digest,
    /// The ballot's bytes.
    pub(crate) ballot: &'c str,
    /// How the ballot was cast.
    pub(crate) channel: Channel,
    /// How the voter was identified, in addition to the slip.
    pub(crate) level: Identification,
    /// Digest of the slip's serial.
    pub(crate) serial_digest: Digest,
    /// The witnesses who confirmed the voter.
    pub(crate) attestation: Attestation,
}

/// For each ballot of a poll, its leaf (even if it was already logged) or the refusal.
pub(crate) type CastResults = Vec<Result<Leaf, Refusal>>;

/// A poll's log, locked by the current transaction.
pub struct Writer {
    row: Log,
    stage: Stage,
    tree: Frontier,
}

impl Writer {
    /// Locks a poll's log until this transaction ends. Fails with [`Error::NotFound`] if the poll
    /// was never opened.
    pub fn lock(ctx: &mut Context<'_>, poll: &PollId) -> Result<Self> {
        let row = log::lock(ctx.conn, poll)?.ok_or(Error::NotFound)?;
        check_writable(ctx, &[poll])?;
        Self::new(row)
    }

    /// Locks these logs without waiting. Returns `None` for each log that does not exist or is
    /// locked by another transaction.
    pub(crate) fn lock_available(
        ctx: &mut Context<'_>,
        polls: &[&PollId],
    ) -> Result<Vec<Option<Self>>> {
        let mut rows = log::lock_available(ctx.conn, polls)?;
        if !rows.is_empty() {
            check_writable(ctx, polls)?;
        }
        polls
            .iter()
            .map(|poll| {
                rows.extract_if(.., |row| row.poll_id == **poll).next().map(Self::new).transpose()
            })
            .collect()
    }

    fn new(row: Log) -> Result<Self> {
        let tree = parse_tree(&row)?;
        let stage = parse_stage(&row)?;
        Ok(Self { row, stage, tree })
    }

    /// Returns the log's head, including everything appended so far.
    pub fn checkpoint(&self) -> Checkpoint {
        let origin = self.row.origin.clone();
        Checkpoint { origin, size: self.tree.size(), root: self.tree.root() }
    }

    /// Appends an entry other than a ballot.
    pub fn append(&mut self, ctx: &mut Context<'_>, entry: Entry) -> Result<AppendedLeaf> {
        if matches!(entry, Entry::Ballot { .. }) {
            return Err(inconsistent(&self.row.poll_id, "has a ballot entry without its ballot"));
        }

        if self.row.sheet_at.is_some() {
            ctx.touched.polls.entry(self.row.poll_id.clone()).or_default();
        }

        let appended = self.push(ctx, entry, ctx.now)?;
        match &appended.leaf.entry {
            Entry::Paper { credential } => {
                self.record_paper_ballot(ctx, credential, appended.leaf.index)?;
            }
            Entry::Void { voided, .. } => self.record_void(ctx, *voided, appended.leaf.index)?,
            _ => {}
        }
        Ok(appended)
    }

    /// Appends ballots to their logs and saves them, so there is no need to call [`Self::finish`].
    /// All logs are written with the same SQL statements, because at city scale most receive only
    /// one ballot per batch. A refused ballot is not stored and does not affect the others.
    pub(crate) fn cast_all(
        ctx: &mut Context<'_>,
        logs: &mut [(Self, Vec<CheckedBallot<'_>>)],
    ) -> Result<Vec<CastResults>> {
        let list_keys = |casts: &[CheckedBallot<'_>]| {
            casts.iter().map(|cast| (cast.credential, cast.digest)).collect()
        };
        let polls: Vec<_> =
            logs.iter().map(|(writer, casts)| (&writer.row.poll_id, list_keys(casts))).collect();
        let batches = Batch::read_all(ctx, &polls)?;

        let mut rows = BallotRows::default();
        let results = logs
            .iter_mut()
            .zip(batches)
            .map(|((writer, casts), batch)| writer.cast(ctx, casts, batch, &mut rows));
        let results = results.collect::<Result<_>>()?;

        for turnout in log::add_ballots(ctx.conn, &rows)? {
            ctx.touched.note_turnout(turnout);
        }
        Ok(results)
    }

    /// Appends one poll's ballots and collects the database rows to insert in `rows`.
    fn cast(
        &mut self,
        ctx: &mut Context<'_>,
        casts: &[CheckedBallot<'_>],
        mut batch: Batch,
        rows: &mut BallotRows,
    ) -> Result<CastResults> {
        let poll = self.row.poll_id.clone();
        let first = self.tree.size();
        let mut results = Vec::with_capacity(casts.len());
        let mut people = 0_i64;
        let mut area = 0;

        for cast in casts {
            if let Some(index) = batch.leaf_index(&cast.digest)?.filter(|index| *index < first) {
                results.push(Ok(super::leaf(ctx, &poll, to_i64(index)?)?));
                continue;
            }

            let entry = Entry::Ballot { credential: cast.credential, sha256: cast.digest };
            let (appended, row) =
                match self.next_leaf(ctx.now, Nonce::random(ctx.rng), entry, &mut batch) {
                    Ok(next) => next,
                    Err(Error::Refused(refusal)) => {
                        results.push(Err(refusal));
                        continue;
                    }
                    Err(error) => return Err(error),
                };

            rows.ballots.push(ballot_row(&poll, row.idx, cast)?);
            rows.leaves.push(row);
            if batch.add_ballot(&cast.credential, &cast.digest, appended.leaf.index)? {
                people = people.saturating_add(1);
                area = checked_sum([area, cast.area])?;
            }

            if self.tree.size().is_multiple_of(TILE_SIZE) {
                log::add_leaves(ctx.conn, &std::mem::take(&mut rows.leaves))?;
                self.save_tile(ctx)?;
            }
            results.push(Ok(appended.leaf));
        }

        rows.participations.extend(batch.save_known_voters(ctx.conn, first)?);
        let size = to_i64(self.tree.size())?;
        let last_at = Timestamp::try_from(self.stage.time)?;
        rows.growths.push(Growth {
            poll_id: poll,
            size,
            parts: self.format_parts(),
            last_at,
            people,
            area: to_i64(area)?,
        });
        Ok(results)
    }

    fn format_parts(&self) -> String {
        self.tree.parts().iter().map(ToString::to_string).collect()
    }

    /// Stores the log's new state. Must be called before the transaction commits.
    pub fn finish(mut self, ctx: &mut Context<'_>) -> Result<()> {
        self.row.size = to_i64(self.tree.size())?;
        self.row.parts = self.format_parts();
        self.row.last_at = Timestamp::try_from(self.stage.time)?;
        self.row.extended_to = self.stage.extended.map(Timestamp::try_from).transpose()?;
        self.row.state = self.stage.state;
        Ok(log::update(ctx.conn, &self.row)?)
    }

    /// Checks an entry and appends its leaf.
    pub(super) fn push(
        &mut self,
        ctx: &mut Context<'_>,
        entry: Entry,
        at: Timestamp,
    ) -> Result<AppendedLeaf> {
        let poll = self.row.poll_id.clone();
        let nonce = Nonce::random(ctx.rng);
        let (appended, row) =
            self.next_leaf(at, nonce, entry, &mut DbLookup { conn: ctx.conn, poll: &poll })?;
        log::add_leaves(ctx.conn, &[row])?;
        if self.tree.size().is_multiple_of(TILE_SIZE) {
            self.save_tile(ctx)?;
        }
        Ok(appended)
    }

    /// Checks an entry and builds its leaf. The leaf is not stored.
    fn next_leaf<L: Lookup<Fault = Error>>(
        &mut self,
        now: Timestamp,
        nonce: Nonce,
        entry: Entry,
        lookup: &mut L,
    ) -> Result<(AppendedLeaf, log::Leaf)> {
        let index = self.tree.size();
        let time = to_u64(now)?.max(self.stage.time);
        let leaf = Leaf { index, nonce, time, entry };
        let stage = Stage { size: index, ..self.stage.clone() };
        stage.check(&leaf, lookup)?.map_err(problem_to_error)?;

        let bytes = leaf.to_bytes().or_corrupt("log_leaves.leaf")?;
        let hash = leaf_hash(&bytes);
        let text = String::from_utf8(bytes.clone()).or_corrupt("log_leaves.leaf")?;
        let poll_id = self.row.poll_id.clone();
        let row = log::Leaf { poll_id, idx: to_i64(index)?, leaf: text, hash: hash.to_string() };

        self.tree.push(hash);
        self.stage.advance(&leaf);
        match &leaf.entry {
            Entry::Close => self.row.closed_at = Some(Timestamp::try_from(time)?),
            Entry::Sheet { .. } => self.row.sheet_at = Some(to_i64(index)?),
            _ => {}
        }
        Ok((AppendedLeaf { leaf, bytes }, row))
    }

    /// Stores the root of the last 256 leaves. Called whenever the log's size is a multiple of 256.
    fn save_tile(&self, ctx: &mut Context<'_>) -> Result<()> {
        let size = self.tree.size();
        let leaves = to_i64(size.saturating_sub(TILE_SIZE))?..to_i64(size)?;
        let hashes = log::hashes(ctx.conn, &self.row.poll_id, leaves)?;
        let hashes = hashes.iter().map(|text| parse_hash(text)).collect::<Result<Vec<Digest>>>()?;
        let tile_index = to_i64(size.div_euclid(TILE_SIZE).saturating_sub(1))?;
        Ok(log::add_tile(ctx.conn, &self.row.poll_id, tile_index, &root(&hashes).to_string())?)
    }

    fn record_paper_ballot(
        &self,
        ctx: &mut Context<'_>,
        credential: &Encoding,
        index: u64,
    ) -> Result<()> {
        let idx = to_i64(index)?;
        self.update_participation(ctx, &credential.to_string(), |voter| voter.paper_idx = Some(idx))
    }

    fn record_void(&self, ctx: &mut Context<'_>, voided_index: u64, index: u64) -> Result<()> {
        let poll = &self.row.poll_id;
        let idx = to_i64(voided_index)?;
        let entry = Entity::part(poll, "log entry", idx);
        let (credential, _) = ballot::credential_and_void_idx(ctx.conn, poll, idx)?
            .or_inconsistent(entry, "is voided but is not a ballot")?;
        ballot::void(ctx.conn, poll, idx, to_i64(index)?)?;

        let last = ballot::last_valid_index(ctx.conn, poll, &credential)?;
        self.update_participation(ctx, &credential, |voter| {
            voter.ballots = voter.ballots.saturating_sub(1);
            voter.ballot_idx = last;
        })
    }

    fn update_participation(
        &self,
        ctx: &mut Context<'_>,
        credential: &str,
        change: impl FnOnce(&mut Participation),
    ) -> Result<()> {
        let poll_id = &self.row.poll_id;
        let stored = log::participation(ctx.conn, poll_id, credential)?;
        let row_exists = stored.is_some();
        let mut row = stored.unwrap_or_else(|| Participation::new(poll_id, credential));

        let took_part_before = row.took_part();
        change(&mut row);
        log::save_participation(ctx.conn, &row, row_exists)?;
        if row.took_part() == took_part_before {
            return Ok(());
        }

        let area = voter::area(ctx.conn, poll_id, &row.credential)?.unwrap_or(0);
        let (people, area) = if took_part_before { (-1, area.saturating_neg()) } else { (1, area) };
        let turnout = log::add_turnout(ctx.conn, poll_id, people, area)?;
        ctx.touched.note_turnout(turnout);
        Ok(())
    }
}

fn check_writable(ctx: &mut Context<'_>, polls: &[&PollId]) -> Result<()> {
    let (awaits_checkpoint, watch) = log::find_obstacles(ctx.conn, polls)?;
    if awaits_checkpoint {
        return Err(Refusal::Restored.into());
    }
    clock::check_against(ctx, watch)
}

/// For each ballot: its leaf if it is already logged, `None` if it would be accepted, or the
/// refusal.
pub type DryRun = Vec<Result<Option<Leaf>, Refusal>>;

/// Checks whether the ballots of these polls would be accepted now. Nothing is written, so the
/// result can differ when they are cast.
pub fn dry_run(ctx: &mut Context<'_>, polls: &[(&PollId, Vec<BallotKey>)]) -> Result<Vec<DryRun>> {
    let ids: Vec<&PollId> = polls.iter().map(|(poll, _)| *poll).collect();
    let rows = log::by_polls(ctx.conn, &ids)?;

    let mut results = Vec::with_capacity(polls.len());
    for ((poll, ballot_keys), batch) in polls.iter().zip(Batch::read_all(ctx, polls)?) {
        let row = rows.iter().find(|row| row.poll_id == **poll).ok_or(Error::NotFound)?;
        results.push(dry_run_in_log(ctx, row, ballot_keys, batch)?);
    }
    Ok(results)
}

fn dry_run_in_log(
    ctx: &mut Context<'_>,
    row: &Log,
    ballot_keys: &[BallotKey],
    mut batch: Batch,
) -> Result<DryRun> {
    let poll = &row.poll_id;
    let stage = parse_stage(row)?;
    let now = to_u64(ctx.now)?;

    let check_ballot = |&(credential, sha256): &(Encoding, Digest)| -> Result<_> {
        if let Some(index) = batch.leaf_index(&sha256)? {
            return Ok(Ok(Some(super::leaf(ctx, poll, to_i64(index)?)?)));
        }
        let entry = Entry::Ballot { credential, sha256 };
        let leaf =
            Leaf { index: stage.size, nonce: Nonce([0; 16]), time: now.max(stage.time), entry };
        match stage.check(&leaf, &mut batch)?.map_err(problem_to_error) {
            Ok(()) => Ok(Ok(None)),
            Err(Error::Refused(refusal)) => Ok(Err(refusal)),
            Err(error) => Err(error),
        }
    };
    ballot_keys.iter().map(check_ballot).collect()
}

/// Converts a ballot to a database row.
fn ballot_row(poll: &PollId, idx: i64, cast: &CheckedBallot<'_>) -> Result<ballot::Ballot> {
    Ok(ballot::Ballot {
        poll_id: poll.to_owned(),
        idx,
        credential: cast.credential.to_string(),
        digest: cast.digest.to_string(),
        ballot: cast.ballot.to_owned(),
        channel: cast.channel,
        level: cast.level,
        serial_digest: cast.serial_digest.to_string(),
        attested_by: cast.attestation.to_json()?,
        void_idx: None,
        told: false,
    })
}

/// Parses the Merkle tree that is stored in a log's row.
pub(super) fn parse_tree(row: &Log) -> Result<Frontier> {
    let (parts, rest) = row.parts.as_bytes().as_chunks::<64>();
    let parse_part = |hex: &[u8; 64]| parse_hash(std::str::from_utf8(hex).unwrap_or_default());
    let parts = parts.iter().map(parse_part).collect::<Result<Vec<Digest>>>()?;
    let tree = Frontier::of_parts(to_u64(row.size)?, parts).filter(|_| rest.is_empty());
    tree.or_inconsistent(&row.poll_id, "has a log whose tree does not match its size")
}

/// The head that is stored in a log's row.
pub(super) fn parse_checkpoint(row: &Log) -> Result<Checkpoint> {
    let tree = parse_tree(row)?;
    Ok(Checkpoint { origin: row.origin.clone(), size: tree.size(), root: tree.root() })
}

fn parse_stage(row: &Log) -> Result<Stage> {
    let schedule = Schedule {
        at: to_u64(row.ends_at)?,
        extend_until: row.extend_until.map(to_u64).transpose()?,
    };
    Ok(Stage {
        rules: Rules {
            conflict: row.conflict,
            revote: row.revote,
            electronic: row.electronic,
            schedule,
        },
        size: to_u64(row.size)?,
        time: to_u64(row.last_at)?,
        extended: row.extended_to.map(to_u64).transpose()?,
        closed: row.closed_at.is_some(),
        sheet: row.sheet_at.map(to_u64).transpose()?,
        state: row.state,
    })
}

/// Converts the log's reason for rejecting an entry to a user-facing error.
fn problem_to_error(problem: LogProblem) -> Error {
    match problem {
        LogProblem::AfterClose | LogProblem::Late => Refusal::VotingEnded.into(),
        LogProblem::AfterCancel => Refusal::PollCancelled.into(),
        LogProblem::OfficialOnly => Refusal::VotingElsewhere.into(),
        LogProblem::Revote(_) => Refusal::VotedAlready.into(),
        LogProblem::SameBallot(_) => Refusal::BallotLogged.into(),
        LogProblem::BallotAfterPaper(_) | LogProblem::PaperAgain(_) => Refusal::VotedOnPaper.into(),
        LogProblem::PaperAfterBallot(_) => Refusal::VotedElectronically.into(),
        LogProblem::NothingToVoid(_) | LogProblem::VoidAgain(_) => Refusal::NothingToVoid.into(),
        LogProblem::Extend => Refusal::CannotExtend.into(),
        LogProblem::ClosedEarly => Refusal::NotEndedYet.into(),
        LogProblem::FactsBeforeClose
        | LogProblem::SheetBeforeClose
        | LogProblem::SheetAgain(_)
        | LogProblem::State(_) => Refusal::LogOrder.into(),
        LogProblem::Words { field, .. } => {
            Refusal::Field { field, reason: FieldError::Characters }.into()
        }
        LogProblem::Json(_)
        | LogProblem::Index(_)
        | LogProblem::NotOpen
        | LogProblem::OpenAgain
        | LogProblem::Earlier => {
            InternalError::Bug("a log entry is not allowed at its position").into()
        }
    }
}

/// Looks up a log's state in the database, for checking a single entry.
struct DbLookup<'k> {
    conn: &'k mut Connection,
    poll: &'k PollId,
}

impl Lookup for DbLookup<'_> {
    type Fault = Error;

    fn standing(&mut self, credential: &Encoding) -> Result<Standing> {
        let row = log::participation(self.conn, self.poll, &credential.to_string())?;
        row.as_ref().map_or(Ok(Standing::default()), to_standing)
    }

    fn same(&mut self, sha256: &Digest) -> Result<Option<u64>> {
        ballot::index_by_digest(self.conn, self.poll, &sha256.to_string())?.map(to_u64).transpose()
    }

    fn void(&mut self, index: u64) -> Result<Option<Option<u64>>> {
        let Some((_, void)) =
            ballot::credential_and_void_idx(self.conn, self.poll, to_i64(index)?)?
        else {
            return Ok(None);
        };
        Ok(Some(void.map(to_u64).transpose()?))
    }
}
