//! Re-votes (再次表决): if a tie leaves seats unfilled and the rule set requires it, the owners vote again.
//!
//! A re-vote is a separate poll, because a poll's question, keys, roll and ballots belong to exactly one count. It refers to the
//! first poll and copies its rules and the tied candidates. It follows the normal steps: roll, candidates and notice are
//! published for their full periods, so that everybody knows them. No new nominations are allowed.

use serde_json::Value;

use crate::assembly::course::Phase;
use crate::election::package::{CommitteeItem, Item, Scope};
use crate::election::rules::TieRule;
use crate::flows::audit::{self, Action as Entry};
use crate::flows::polls::Poll;
use crate::flows::ties::{ElectionResult, Tie};
use crate::flows::{CommunityAccess, Context, Fault, Refusal, Result, column, counting, nominations, polls};
use crate::store::poll::{self, Poll as Row};
use crate::store::revote as revotes;

/// Finds the tie that leaves seats unfilled. A tie that affects only the order of alternates does not need a re-vote.
fn find_seat_tie(payload: &Value) -> Result<Option<Tie>> {
    let elections = ElectionResult::from_certificate(payload)?;
    Ok(elections.iter().flat_map(ElectionResult::ties).find(|tie| tie.seats > 0).cloned())
}

/// Creates a re-vote between the tied candidates, with a fixed question. The result of `tied_poll` must be public already.
pub(crate) fn create_revote(ctx: &mut Context<'_>, access: &CommunityAccess, tied_poll: &Poll) -> Result<Poll> {
    if !matches!(tied_poll.phase(), Phase::Published | Phase::Final | Phase::Filed) {
        return Err(Refusal::NotPublished.into());
    }
    let election = tied_poll.election().ok_or(Refusal::NothingToElect)?;
    let tie = find_seat_tie(&counting::certified_result(ctx, &tied_poll.row.id)?.payload)?.ok_or(Refusal::NoTie)?;
    if tied_poll.rules.rules().tie.value == TieRule::Lot {
        return Err(Refusal::TieByLot.into());
    }
    for revote_id in revotes::list(ctx.conn, &tied_poll.row.id)? {
        let revote = poll::by_id(ctx.conn, &revote_id)?.ok_or(Fault::Impossible("a re-vote that is no poll"))?;
        if revote.state != Phase::Cancelled {
            return Err(Refusal::RevoteBegun.into());
        }
    }
    let item = Item::Committee(CommitteeItem {
        title: format!("{}（再次表决）", election.title),
        text: election.text.clone(),
        scope: Scope::Vacancies,
        seats: tie.seats,
        alternates: tie.alternates,
        vote: election.vote,
        candidates: Vec::new(),
    });
    // Copy the first poll's rules, and add the holidays of any new years.
    let rules = polls::add_missing_holidays(ctx, &tied_poll.row.rules)?;
    let row = Row {
        title: format!("{}（再次表决）", tied_poll.row.title),
        text: tied_poll.row.text.clone(),
        items: column::to_json("polls.items", &[item])?,
        ..polls::new_poll_row(ctx, tied_poll.row.community_id.clone(), rules)?
    };
    poll::add(ctx.conn, &row)?;
    revotes::add(ctx.conn, &row.id, &tied_poll.row.id)?;
    polls::record_origin(ctx, tied_poll, &row.id, tied_poll.origin.convener)?;
    let poll = Poll::read(ctx, row)?;
    nominations::copy_tied_candidates(ctx, tied_poll, &tie.candidates, &poll)?;
    let details = [("rules", poll.rules.digest().to_string().into()), ("revote_of", tied_poll.row.id.as_str().into())];
    audit::record_in_community(ctx, access, Entry::PollBegun, &poll.row.id, &details)?;
    Ok(poll)
}
