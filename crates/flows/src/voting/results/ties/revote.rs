//! Re-votes (再次表决): if a tie leaves seats unfilled and the rule set requires it, the owners
//! vote again.
//!
//! A re-vote is a [second round](super::second_round) among the tied candidates. No new nominations
//! are allowed.

use yepiao_assembly::meaning::ItemMeaning;
use yepiao_election::package::{AgendaItem, CommitteeItem, Scope};
use yepiao_election::rules::TieRule;
use yepiao_election::ruling::Remedy;
use yepiao_store::voting::poll_origin::{self, Purpose};

use crate::reactions;
use crate::voting::convening::nominations;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::{self, Version};
use crate::voting::results::ties::lot::is_undrawn;
use crate::voting::results::ties::second_round::{SecondRound, check_result_published};

/// Whether the poll is a re-vote on a tie that a recount or an annulment has since changed or
/// removed, or a further round of such a re-vote.
pub(crate) fn is_outdated_revote(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let Some(first_round) = poll.revote_of() else { return Ok(false) };
    let tied_poll = polls::load_as_system(ctx, first_round)?;
    if is_outdated_revote(ctx, &tied_poll)? {
        return Ok(true);
    }

    let Some(tie) = counting::certified_result(ctx, first_round)?.result.find_seat_tie() else {
        return Ok(true);
    };

    let created_at = u64::try_from(poll.row.created_at)?;
    let precedes_recount = counting::list_corrections(ctx, first_round)?.iter().any(|correction| {
        matches!(correction.remedy, Remedy::Recount { .. }) && created_at < correction.time
    });
    if !precedes_recount {
        return Ok(false);
    }

    let original = counting::load_result(ctx, first_round, Version::Original)?.result;
    Ok(original.find_seat_tie() != Some(tie))
}

/// Lists the re-votes on the poll's current tie.
fn list_revotes(ctx: &mut Context<'_>, tied_poll: &PollId) -> Result<Vec<Poll>> {
    let mut current = Vec::new();
    for id in poll_origin::list_sequels(ctx.conn, tied_poll, Purpose::Revote)? {
        let revote = polls::load_as_system(ctx, &id)?;
        if !is_outdated_revote(ctx, &revote)? {
            current.push(revote);
        }
    }
    Ok(current)
}

fn are_all_cancelled(revotes: &[Poll]) -> bool {
    revotes.iter().all(|revote| revote.phase() == Phase::Cancelled)
}

/// Whether a counted poll has a tie for a seat that still needs a draw or a re-vote.
pub(crate) fn awaits_tie_break(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let id = &poll.row.id;
    if poll.election().is_none()
        || counting::certified_result(ctx, id)?.result.find_seat_tie().is_none()
        || is_outdated_revote(ctx, poll)?
    {
        return Ok(false);
    }

    match poll.rules.rules().tie.value {
        TieRule::Lot => is_undrawn(ctx, id),
        TieRule::Revote => {
            Ok(are_all_cancelled(&list_revotes(ctx, id)?) && !is_tie_abandoned(ctx, id)?)
        }
    }
}

/// Whether the last re-vote on this poll's tie was cancelled with none of its candidates left.
pub(crate) fn is_tie_abandoned(ctx: &mut Context<'_>, tied_poll: &PollId) -> Result<bool> {
    let revotes = list_revotes(ctx, tied_poll)?;

    match revotes.iter().max_by_key(|revote| revote.row.created_at) {
        Some(last) if are_all_cancelled(&revotes) => nominations::have_all_dropped_out(ctx, last),
        _ => Ok(false),
    }
}

/// Creates a re-vote between the tied candidates, with a fixed question. The result of `tied_poll`
/// must be public already.
pub fn create_revote(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    tied_poll: &LockedPoll,
) -> Result<Poll> {
    check_result_published(tied_poll)?;
    let election = tied_poll.election().ok_or(Refusal::NothingToElect)?;
    let certified = counting::certified_result(ctx, &tied_poll.row.id)?;
    let tie = certified.result.find_seat_tie().ok_or(Refusal::NoTie)?;
    if is_outdated_revote(ctx, tied_poll)? {
        return Err(Refusal::NoTie.into());
    }
    if tied_poll.rules.rules().tie.value == TieRule::Lot {
        return Err(Refusal::TieByLot.into());
    }
    if !are_all_cancelled(&list_revotes(ctx, &tied_poll.row.id)?) {
        return Err(Refusal::RevoteBegun.into());
    }
    reactions::before_revote_created(ctx, tied_poll)?;

    let item = AgendaItem::Committee(CommitteeItem {
        title: SecondRound::Revote.mark_title(&election.title),
        text: election.text.clone(),
        scope: Scope::Vacancies,
        seats: tie.seats,
        alternates: tie.alternates,
        vote: election.vote,
        candidates: Vec::new(),
    });

    let poll =
        SecondRound::Revote.create(ctx, access, tied_poll, vec![(item, ItemMeaning::default())])?;
    nominations::copy_tied_candidates(ctx, tied_poll, &tie.candidates, &poll)?;
    Ok(poll)
}
