//! Reads the data for a record from the database: the log entries that the record covers, the state
//! that results from replaying them, and the ballots (one page at a time).

use yepiao_election::channels::line::{Line, minute};
use yepiao_election::channels::public_turnout::PublicTurnout;
use yepiao_election::channels::turnout::Participation;
use yepiao_election::credential::CredentialList;
use yepiao_election::log::replay::{History, Replay};
use yepiao_election::log::rules::Rules;
use yepiao_election::log::tree::root;
use yepiao_election::strike::Strike;
use yepiao_store::voting::ballot::{self, CastMethod};
use yepiao_store::voting::opening::CredentialFiles;
use yepiao_store::voting::{log as rows, voter};

use crate::voting::balloting::opening::{self, ParsedOpening};
use crate::voting::balloting::paper;
use crate::voting::convening::log;
use crate::voting::convening::log::attestation::Attestation;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::Context;

/// Number of leaves read in one query.
const LEAF_BATCH_SIZE: i64 = 2048;
/// Number of ballots read in one query. Each ballot is several kilobytes.
const BALLOT_BATCH_SIZE: i64 = 256;

/// All data needed to write a record, except the ballots.
pub(super) struct RecordSource {
    pub(super) poll: Poll,
    pub(super) parsed_opening: ParsedOpening,
    pub(super) credentials: CredentialFiles,
    /// The list of credentials, each weighted by its area in 0.01 m².
    pub(super) area_credentials: CredentialList,
    /// The content of `log.jsonl`.
    pub(super) leaves: Vec<u8>,
    pub(super) history: History,
}

impl RecordSource {
    /// Loads a closed or cancelled poll with the first `size` leaves of its log.
    pub(super) fn load(ctx: &mut Context<'_>, poll: Poll, size: i64) -> Result<Self> {
        let parsed_opening = opening::load_opened_or_cancelled(ctx, &poll)?;
        let mut replay = Replay::new(Rules::of(poll.rules.rules(), parsed_opening.opening.closing));

        let mut leaves = Vec::new();
        let mut from = 0;
        while from < size {
            let to = from.saturating_add(LEAF_BATCH_SIZE).min(size);
            for row in rows::leaves(ctx.conn, &poll.row.id, from..to)? {
                replay.read(row.leaf.as_bytes());
                leaves.extend_from_slice(row.leaf.as_bytes());
                leaves.push(b'\n');
            }
            from = to;
        }

        let history = replay.finish();
        let is_complete = u64::try_from(history.leaf_hashes.len()).ok() == u64::try_from(size).ok();
        if !is_complete || !history.faults.is_empty() {
            return Err(inconsistent(&poll, "has a log that breaks its own rules"));
        }

        // Compare the loaded entries with the root that was signed when they were written.
        // Otherwise a log that was modified in the database would be signed by the trustees and put
        // in the record, although it contradicts the receipts.
        let size = u64::try_from(size)?;
        if log::root_from_stored_hashes(ctx, &poll.row.id, size)? != root(&history.leaf_hashes) {
            return Err(inconsistent(&poll, "has a log whose entries have changed"));
        }

        let (credentials, area) = opening::load_credentials(ctx, &poll.row.id)?;
        Ok(Self { poll, parsed_opening, credentials, area_credentials: area, leaves, history })
    }

    pub(super) const fn id(&self) -> &PollId {
        &self.poll.row.id
    }

    /// Calls `f` with pages of ballots in log order, each with its leaf index.
    pub(super) fn for_each_ballot_page(
        &self,
        ctx: &mut Context<'_>,
        mut f: impl FnMut(&[(u64, String)]) -> Result<()>,
    ) -> Result<()> {
        let size = u64::try_from(self.history.leaf_hashes.len()).unwrap_or(u64::MAX);
        let mut after = -1;
        let mut count = 0_usize;
        loop {
            let page = ballot::page(ctx.conn, self.id(), after, BALLOT_BATCH_SIZE)?;
            let Some((last, _)) = page.last() else { break };
            after = *last;
            let to_entry = |(idx, text): (i64, String)| {
                Some((u64::try_from(idx).ok().filter(|idx| *idx < size)?, text))
            };
            let page: Vec<(u64, String)> = page.into_iter().filter_map(to_entry).collect();
            count = count.saturating_add(page.len());
            f(&page)?;
        }

        if count == self.history.ballots.len() {
            Ok(())
        } else {
            Err(inconsistent(self.id(), "has a log whose ballots are missing"))
        }
    }

    /// The candidate removals that take effect: those logged before the paper count sheet.
    pub(super) fn strikes(&self) -> Vec<Strike> {
        let size = u64::try_from(self.history.leaf_hashes.len()).unwrap_or(u64::MAX);
        let sheet_log_size = self.history.sheet.as_ref().map_or(size, |sheet| sheet.size);
        let is_before_sheet = |index: Option<i64>| {
            index
                .and_then(|index| u64::try_from(index).ok())
                .is_some_and(|index| index < sheet_log_size)
        };
        let removals = self.poll.removed_candidates.iter();
        let before_sheet = removals.filter(|removal| is_before_sheet(removal.log_index));
        before_sheet.map(|removal| removal.strike.clone()).collect()
    }

    /// The lines of `ballots.jsonl`.
    pub(super) fn lines(&self, ctx: &mut Context<'_>) -> Result<Vec<Line>> {
        let mut lines = paper::load_ballot_lines(ctx, self.id())?;
        for row in ballot::cast_methods(ctx.conn, self.id())? {
            lines.push(self.line(&row)?);
        }
        lines.sort_by_key(|line| line.index);
        Ok(lines)
    }

    pub(super) fn participation(&self, lines: &[Line]) -> Result<Participation> {
        let participation = Participation::of(&self.history, lines, &self.area_credentials);
        Ok(participation.or_corrupt("turnout.json")?)
    }

    pub(super) fn public_turnout(&self, participation: Participation) -> PublicTurnout {
        PublicTurnout::of(participation, &self.history, &self.area_credentials)
    }

    fn line(&self, row: &CastMethod) -> Result<Line> {
        let index = u64::try_from(row.idx)?;
        let logged_ballot = self
            .history
            .ballot(index)
            .or_inconsistent(self.id(), "has a ballot that is not in its log")?;
        let attestation = Attestation::parse(&row.attested_by)?;
        Ok(Line {
            index,
            channel: row.channel,
            level: attestation.to_level(row.level),
            time: minute(logged_ballot.time),
            serial_digest: row.serial_digest.parse().or_internal("invalid serial digest")?,
            attested_by: attestation.names,
            approvals: attestation.approvals,
        })
    }

    /// The frozen roll, with its published list and totals.
    pub(super) fn load_roll(&self, ctx: &mut Context<'_>) -> Result<rolls::StoredRoll> {
        let list = voter::get_voter_list(ctx.conn, self.id())?;
        rolls::open_part(ctx, &self.poll.row.community_id, &list.roll_version_id, &self.poll.scope)
    }
}
