//! Finds the voters whose vote is missing from the count or disputed. Each voter is counted once,
//! under the most serious doubt that applies.

use yepiao_election::disclosure::{Doubt, Facts};
use yepiao_store::voting::log::{self as logs, Log, Participation};
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::paper::{self, InvalidReason, Paper};
use yepiao_store::voting::{ballot, voter};

use crate::base::cache::Cached;
use crate::voting::balloting::findings;
use crate::voting::balloting::paper::list_replacements;
use crate::voting::balloting::scales::Scales;
use crate::voting::convening::log::{self, lost_receipts};
use crate::voting::convening::prelude::*;

/// What happened to one voter's ballots.
#[derive(Default)]
struct VoterHistory {
    number: i64,
    participation: Option<Participation>,
    /// The leaf index of the voter's latest voided ballot.
    last_voided: Option<i64>,
    has_lost_ballot: bool,
    has_replaced_envelope: bool,
    papers: Vec<Paper>,
    /// Upheld objections dispute any vote that was cast up to this time.
    disputed_until: Option<Timestamp>,
    /// The same limit for a vote that replaced a voided one, which staff may allow before they
    /// answer the objection.
    recast_disputed_until: Option<Timestamp>,
}

struct Doubts(BTreeMap<Doubt, Weight>);

impl Cached for Doubts {
    fn size_in_bytes(&self) -> usize {
        // The cache's key, which includes the hashes of the log's subtrees, outweighs the value.
        2048
    }
}

/// Returns the doubts of a poll whose tally sheet is logged. The sheet fixes the papers, so only a
/// receipt or a named voter makes it necessary to read every voter again.
pub(super) fn load_after_sheet(
    ctx: &mut Context<'_>,
    poll: &Poll,
    log: &Log,
    logged: Option<&Facts>,
) -> Result<BTreeMap<Doubt, Weight>> {
    let mut upheld = findings::list_upheld(ctx, poll)?;
    upheld.retain(|one| !one.voters.is_empty());
    let has_receipts = lost_receipts::count(ctx, &log.poll_id)? > 0;
    if let Some(logged) = logged.filter(|_| upheld.is_empty() && !has_receipts) {
        return Ok(logged.doubts.clone());
    }

    let upheld = format!("{upheld:?}");
    let key = format!("{} {} {}", log.poll_id, log.parts, Digest::of(upheld.as_bytes()));

    let cache = ctx.cache;
    let doubts = cache.get_or_load(&key, || {
        let mut facts = Facts::default();
        add_to_facts(ctx, poll, &mut facts).map(|_| Doubts(facts.doubts))
    })?;
    Ok(doubts.0.clone())
}

/// Adds the doubts to `facts`, and returns scales that know which voters they cover.
pub(super) fn add_to_facts(
    ctx: &mut Context<'_>,
    poll: &Poll,
    facts: &mut Facts,
) -> Result<Scales> {
    let id = &poll.row.id;
    let histories = load_histories(ctx, poll)?;

    let mut scales = Scales::default();
    for (credential, area) in voter::credentials_and_areas(ctx.conn, id)? {
        let Some(history) = credential.and_then(|credential| histories.get(&credential)) else {
            continue;
        };

        let area = u64::try_from(area)?;
        let doubt = history.find_doubt(ctx, id)?;
        if let Some(doubt) = doubt {
            facts.add(doubt, Weight { people: 1, area });
        }

        let took_part = history.participation.as_ref().is_some_and(Participation::took_part);
        if took_part || !history.papers.is_empty() {
            scales.add_voter(history.number, area, took_part, doubt);
        }
    }
    Ok(scales)
}

/// Loads the history of each voter, keyed by public credential.
fn load_histories(ctx: &mut Context<'_>, poll: &Poll) -> Result<HashMap<String, VoterHistory>> {
    let id = &poll.row.id;
    let mut by_number: HashMap<i64, VoterHistory> = HashMap::new();
    for row in paper::all(ctx.conn, id)? {
        if let Some(number) = row.number {
            by_number.entry(number).or_default().papers.push(row);
        }
    }
    for replacement in list_replacements(ctx, id)? {
        by_number.entry(replacement.voter).or_default().has_replaced_envelope = true;
    }
    for upheld in findings::list_upheld(ctx, poll)? {
        // Voting again settles "I did not vote", but not a dispute about who may vote.
        let is_about_ballot = upheld.about == ObjectionTopic::Ballot;
        let [until, recast_until] = if is_about_ballot {
            [upheld.answered_at, upheld.raised_at]
        } else {
            [Timestamp::MAX; 2]
        };
        for number in upheld.voters {
            let history = by_number.entry(number).or_default();
            history.disputed_until = history.disputed_until.max(Some(until));
            history.recast_disputed_until = history.recast_disputed_until.max(Some(recast_until));
        }
    }

    let mut histories: HashMap<String, VoterHistory> = voter::credentials(ctx.conn, id)?
        .into_iter()
        .map(|(credential, number)| {
            (credential, VoterHistory { number, ..by_number.remove(&number).unwrap_or_default() })
        })
        .collect();
    for (credential, index) in ballot::list_voided(ctx.conn, id)? {
        let history = histories.entry(credential).or_default();
        history.last_voided = history.last_voided.max(Some(index));
    }
    for (_, credential) in lost_receipts::list_ballots(ctx, id, i64::MAX)? {
        histories.entry(credential).or_default().has_lost_ballot = true;
    }

    for row in logs::list_participations(ctx.conn, id)? {
        if let Some(history) = histories.get_mut(&row.credential) {
            history.participation = Some(row);
        }
    }
    Ok(histories)
}

impl VoterHistory {
    fn find_doubt(&self, ctx: &mut Context<'_>, poll: &PollId) -> Result<Option<Doubt>> {
        let Some(counted) = self.participation.as_ref().filter(|row| row.took_part()) else {
            return Ok(self.explain_missing_vote());
        };

        // A logged paper counts instead of any electronic ballot.
        let counted_ballot = counted.ballot_idx.filter(|_| counted.paper_idx.is_none());
        if counted_ballot.is_some() && counted_ballot < self.last_voided {
            return Ok(Some(Doubt::Reverted));
        }

        if self.disputed_until.is_some() {
            let cast_at = match counted_ballot {
                Some(index) => Some(Timestamp::try_from(log::leaf(ctx, poll, index)?.time)?),
                None => self.papers.iter().find_map(|row| row.log_idx.and(row.returned_at)),
            };
            let is_recast = self.last_voided.is_some() || self.has_replaced_envelope;
            let limit = if is_recast { self.recast_disputed_until } else { self.disputed_until };
            if cast_at <= limit {
                return Ok(Some(Doubt::Challenged));
            }
        }
        Ok(self.find_doubt_about_counted_paper())
    }

    fn find_doubt_about_counted_paper(&self) -> Option<Doubt> {
        if self.has_replaced_envelope {
            Some(Doubt::Replaced)
        } else if self.papers.iter().any(|row| row.because == Some(InvalidReason::VotedOnPaper)) {
            Some(Doubt::Doubled)
        } else if self.papers.iter().any(|row| row.log_idx.is_some() && row.handed_at.is_none()) {
            Some(Doubt::Unrecorded)
        } else {
            None
        }
    }

    fn explain_missing_vote(&self) -> Option<Doubt> {
        if self.last_voided.is_some() {
            Some(Doubt::Voided)
        } else if self.has_lost_ballot {
            Some(Doubt::Lost)
        } else if self.disputed_until.is_some() {
            Some(Doubt::Excluded)
        } else if self.papers.iter().any(|row| row.returned_at.is_some()) {
            Some(Doubt::Rejected)
        } else if self.papers.iter().any(|row| row.handed_at.is_some()) {
            Some(Doubt::Unreturned)
        } else {
            None
        }
    }
}
