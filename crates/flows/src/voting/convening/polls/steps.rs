//! State changes that depend only on the poll and its objections. Also lists the steps that a poll
//! has taken.

use yepiao_assembly::course::{Objections, Phase};
use yepiao_assembly::pasted::clean_text;
use yepiao_election::package::{Candidate, candidates_digest};
use yepiao_store::TextEnum;
use yepiao_store::voting::objection::{self, ObjectionTopic};
use yepiao_store::voting::poll_step::{self, Step};

use crate::accounts::two_people::TwoPeople;
use crate::voting::convening::nominations;
use crate::voting::convening::polls::{
    Action, CommunityAccess, Context, LockedPoll, Poll, Refusal, WaiverReasons, apply,
    apply_by_ruling,
};
use crate::{Result, ResultExt as _, reactions};

/// Opens the nomination period (报名).
pub fn open_nomination(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    reasons: WaiverReasons,
) -> Result<()> {
    poll.election().ok_or(Refusal::NothingToElect)?;
    let objections = count_unanswered(ctx, poll, &[ObjectionTopic::Roll])?;
    apply(ctx, access, poll, Action::OpenNomination { objections }, reasons)
}

/// Publishes the candidates in the given order (候选人公示), replacing any earlier list. `undecided` is
/// the number of nominations still awaiting a decision.
pub fn publish_candidates(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    candidates: Vec<Candidate>,
    undecided: u32,
) -> Result<()> {
    poll.election().ok_or(Refusal::NothingToElect)?;
    let action = build_candidates_action(ctx, poll, &candidates, undecided)?;
    poll.set_candidates(Some(candidates))?;

    // Check that these candidates can be printed on a ballot. Otherwise the problem would appear
    // after a week of publication.
    super::package(ctx, poll)?.check_draft(&poll.rules).map_err(|_| Refusal::PackageUnsound)?;

    apply(ctx, access, poll, action, WaiverReasons::default())
}

/// Describes the publication of these candidates to the poll's state machine.
pub(crate) fn build_candidates_action(
    ctx: &mut Context<'_>,
    poll: &Poll,
    candidates: &[Candidate],
    undecided: u32,
) -> Result<Action> {
    Ok(Action::PublishCandidates {
        candidates: candidates_digest(&[candidates]).or_corrupt("polls.candidates")?,
        count: u32::try_from(candidates.len()).unwrap_or(u32::MAX),
        undecided,
        last_nomination_day: super::plan::find_promised_nomination_day(ctx, poll)?,
    })
}

/// Moves the poll back to an earlier state, with a public reason.
pub fn go_back(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    to: Phase,
    reason: &str,
) -> Result<()> {
    let action = Action::GoBack { to, reason: clean_text(reason) };
    apply(ctx, access, poll, action, WaiverReasons::default())?;
    super::follow_place(ctx, access, poll)
}

/// Cancels the poll with a public reason.
pub fn cancel(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    reason: &str,
) -> Result<()> {
    if needs_ruling_to_cancel(poll) {
        return Err(Refusal::RulingNeeded.into());
    }

    let action = Action::Cancel { reason: clean_text(reason) };
    apply(ctx, access, poll, action, WaiverReasons::default())?;
    follow_cancellation(ctx, poll)
}

/// Whether the chair could know the totals, and so must not cancel the poll alone.
pub(crate) fn needs_ruling_to_cancel(poll: &Poll) -> bool {
    poll.phase() == Phase::Closed && poll.are_totals_knowable()
}

/// Cancels the poll. Both names become part of the reason, so that they appear wherever it does.
pub(crate) fn cancel_by_ruling(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    people: &TwoPeople,
    reason: &str,
) -> Result<()> {
    let reason = format!("{reason}（{}共同决定）", people.names().join("、"));
    apply_by_ruling(ctx, poll, people, Action::Cancel { reason }, None)?;
    follow_cancellation(ctx, poll)
}

fn follow_cancellation(ctx: &mut Context<'_>, poll: &LockedPoll) -> Result<()> {
    nominations::delete_form_photos(ctx, poll)?;

    if poll.revote_of().is_some() {
        reactions::after_revote_cancelled(ctx, &poll.row.community_id)?;
    }
    Ok(())
}

/// Returns a page of the poll's steps whose number is greater than `after`.
pub fn list_steps(ctx: &mut Context<'_>, poll: &Poll, after: i64, limit: i64) -> Result<Vec<Step>> {
    Ok(poll_step::page(ctx.conn, &poll.row.id, after, limit)?)
}

/// The number of a poll's unanswered objections.
pub fn count_open_objections(ctx: &mut Context<'_>, poll: &Poll) -> Result<u32> {
    count_unanswered(ctx, poll, ObjectionTopic::ALL).map(|objections| objections.unanswered)
}

/// The number of unanswered objections about these topics.
pub(crate) fn count_unanswered(
    ctx: &mut Context<'_>,
    poll: &Poll,
    topics: &[ObjectionTopic],
) -> Result<Objections> {
    let count = objection::count_unanswered(ctx.conn, &poll.row.id, topics)?;
    Ok(Objections { unanswered: u32::try_from(count).unwrap_or(u32::MAX) })
}
