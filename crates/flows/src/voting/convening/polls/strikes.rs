//! Removes candidates after the announcement because they withdrew, are not eligible, or died
//! ([`yepiao_election::strike`]).
//!
//! Before the announcement, the list of candidates is simply published again.

use yepiao_election::strike::{MAX_REASON, Strike, StrikeCause};
use yepiao_store::voting::candidate_strike::{self, CandidateRemoval as Row};

use crate::accounts::audit::{self, Action as Entry};
use crate::base::prelude::*;
use crate::voting::convening::log;
use crate::voting::convening::polls::{
    Agenda, AgendaItem, CommunityAccess, Context, Error, LockedPoll, LogEntry, Phase, Poll, Refusal,
};

/// A candidate who was removed from the ballot.
#[derive(Debug)]
pub struct RemovedCandidate {
    /// The published document that states the candidate and the reason.
    pub strike: Strike,
    /// The time of the removal.
    pub at: Timestamp,
    /// Index of the log entry that contains the removal's digest. `None` until voting begins.
    pub log_index: Option<i64>,
}

/// The removed candidates of a poll, in the published order.
pub(super) fn list_removed_candidates(
    ctx: &mut Context<'_>,
    poll: &PollId,
) -> Result<Vec<RemovedCandidate>> {
    let parse_row = |row: Row| {
        let strike =
            Strike::parse(row.document.as_bytes()).or_corrupt("candidate_strikes.document")?;
        Ok(RemovedCandidate { strike, at: row.struck_at, log_index: row.log_idx })
    };
    candidate_strike::list(ctx.conn, poll)?.into_iter().map(parse_row).collect()
}

/// Removes a candidate from the ballot by decision of the chair.
pub fn remove_candidate_by_chair(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &LockedPoll,
    candidate: usize,
    cause: StrikeCause,
    reason: Option<&str>,
) -> Result<()> {
    let account = &access.caller().account;
    let name = poll.identify(ctx, account)?.name().to_owned();
    let recorded_by = Some((account, poll.origin.convener.name_chair(&name)));
    remove_candidate(ctx, poll, candidate, cause, reason, recorded_by)
}

/// Removes a candidate from the ballot. This is allowed only until voting ends, because somebody
/// who knows the totals could choose the winners this way.
///
/// `candidate` is a position in the published list. `recorded_by` has the account and title of a
/// staff member, or is `None` if the candidate acts. Only a withdrawal needs no public `reason`.
pub(crate) fn remove_candidate(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    candidate: usize,
    cause: StrikeCause,
    reason: Option<&str>,
    recorded_by: Option<(&AccountId, String)>,
) -> Result<()> {
    poll.check_phase(Phase::Announced..)?;
    if poll.are_totals_knowable() || poll.find_missed_start(ctx)?.is_some() {
        return Err(Refusal::CountedAlready.into());
    }

    let election = poll.items.iter().enumerate().find_map(|(index, item)| match item {
        AgendaItem::Committee(election) => Some((index, election.labels())),
        AgendaItem::Matter(_) | AgendaItem::Choice(_) => None,
    });
    let (item, labels) = election.ok_or(Refusal::NothingToElect)?;
    let name = labels.get(candidate).ok_or(Error::NotFound)?;
    if poll.removed_candidates.iter().any(|struck| struck.strike.candidate == candidate) {
        return Err(Refusal::StruckAlready.into());
    }

    let reason = reason.map(|reason| fields::line("reason", reason, MAX_REASON)).transpose()?;
    if reason.is_none() && cause != StrikeCause::Withdrew {
        return Err(Refusal::Field { field: "reason", reason: FieldError::Empty }.into());
    }

    let (account, title) = recorded_by.unzip();
    let authority = title.unwrap_or_else(|| name.clone());
    let strike = Strike::new(&poll.row.id, (item, candidate), name, (cause, reason), authority);

    let candidate = i64::try_from(candidate).map_err(|_| Error::NotFound)?;
    let document = strike.to_bytes().or_corrupt("candidate_strikes.document")?;
    let row = Row {
        poll_id: poll.row.id.clone(),
        candidate,
        document: String::from_utf8(document).or_corrupt("candidate_strikes.document")?,
        struck_at: ctx.now,
        struck_by: account.cloned(),
        log_idx: None,
    };
    candidate_strike::add(ctx.conn, &row)?;
    if poll.course.opening().is_some() {
        log_candidate_removal(ctx, &poll.row.id, &strike)?;
    }

    let details = [("candidate", candidate.into())];
    let community = &poll.row.community_id;
    audit::record(ctx, community, account, Entry::CandidateStruck, &poll.row.id, &details)
}

/// Marks the removed candidates in a package, for printing paper ballots.
pub(crate) fn mark_removed_candidates(package: &mut Agenda, struck: &[RemovedCandidate]) {
    for RemovedCandidate { strike, .. } in struck {
        if let Some(AgendaItem::Committee(election)) = package.items.get_mut(strike.item)
            && let Some(candidate) = election.candidates.get_mut(strike.candidate)
        {
            candidate.name.push_str("（不能当选）");
        }
    }
}

/// Appends the digest of a candidate's removal to the poll's log.
fn log_candidate_removal(ctx: &mut Context<'_>, poll: &PollId, strike: &Strike) -> Result<()> {
    let sha256 = strike.digest().or_corrupt("candidate_strikes.document")?;
    let appended = log::append(ctx, poll, LogEntry::Notice { sha256 })?;

    let candidate = i64::try_from(strike.candidate)?;
    let index = i64::try_from(appended.leaf.index)?;
    Ok(candidate_strike::set_log_index(ctx.conn, poll, candidate, index)?)
}

/// Logs the candidate removals made before voting began. Called right after the log is started.
pub(crate) fn log_pending_removals(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let mut unlogged = poll.removed_candidates.iter().filter(|struck| struck.log_index.is_none());
    unlogged.try_for_each(|struck| log_candidate_removal(ctx, &poll.row.id, &struck.strike))
}
