//! Publishes the result (公示) and schedules the end of its objection period.

use yepiao_assembly::course::{Act, Actor, CourseRefusal, LegalPeriod, NoticeRecords, Objections};
use yepiao_store::TextEnum;
use yepiao_store::voting::objection::ObjectionTopic;
use yepiao_store::voting::timer::TimerAction;
use yepiao_store::voting::{count, poll as poll_rows, timer};

use crate::accounts::events::EventType;
use crate::accounts::rehearsal;
use crate::accounts::two_people::TwoPeople;
use crate::base::prelude::*;
use crate::voting::convening::polls::{
    Action, CommunityAccess, Context, LockedPoll, Poll, Refusal, WaiverReasons, apply,
    apply_by_ruling, load_decisions, reasons, save, serialize_course, steps,
};

/// Maximum length of a reason, in characters.
const MAX_REASON_LEN: usize = 1_000;

/// Publishes the result (结果公示) and sets the timer that makes it final. Owners can object until
/// then.
///
/// Unanswered objections block the publication, because they could affect the result (for example,
/// somebody says that they never voted). The chair may still publish by giving a public reason.
pub fn publish_result(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    reason: Option<&str>,
) -> Result<()> {
    let action = build_publish_action(ctx, poll)?;
    let Objections { unanswered } = steps::count_unanswered(ctx, poll, ObjectionTopic::ALL)?;
    let mut reasons = WaiverReasons::default();
    if unanswered > 0
        && poll.phase() == Phase::Counted
        && !rehearsal::is_rehearsal(ctx, access.community())?
    {
        let reason =
            reason.ok_or(Refusal::Course(CourseRefusal::ObjectionsUnanswered(unanswered)))?;
        reasons.general = Some(fields::text("reason", reason, MAX_REASON_LEN)?);
    }
    apply(ctx, access, poll, action, reasons)?;
    schedule_finalization(ctx, poll)
}

/// Publishes a result that the chair has not published.
pub(crate) fn publish_by_ruling(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    people: &TwoPeople,
) -> Result<()> {
    let action = build_publish_action(ctx, poll)?;
    apply_by_ruling(ctx, poll, people, action, None)?;
    schedule_finalization(ctx, poll)
}

/// Makes the poll refer to a corrected certificate. A running objection period starts again.
pub(crate) fn supersede_result(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    certificate: Digest,
) -> Result<()> {
    let now = super::take_time(ctx, poll)?;
    poll.course.supersede_result(certificate, now.as_millis());
    poll.row.course = serialize_course(&poll.course)?;
    save(ctx, poll)?;
    reasons::reload_notice(ctx, poll)?;
    load_decisions(ctx, std::slice::from_mut(poll))?;

    if poll.phase() == Phase::Published {
        timer::delete_pending_timers(ctx.conn, &poll.row.id)?;
        schedule_finalization(ctx, poll)?;
    }

    // Until the result is published, only staff may know that it was corrected.
    if poll.phase() >= Phase::Published {
        super::emit_event(ctx, poll, EventType::ResultCorrected);
    }
    Ok(())
}

/// Gives owners the whole objection period again, if it is running.
pub(crate) fn restart_objection_period(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    if poll_rows::by_id(ctx.conn, id)?.is_none_or(|row| row.state != Phase::Published) {
        return Ok(());
    }

    let mut poll = super::lock_as_system(ctx, id)?;
    let result = poll.course.result().or_inconsistent(id, "has no published result")?;
    supersede_result(ctx, &mut poll, result.digest)
}

/// Sets the timer for a result that was just published. Posting its notice postpones the timer.
fn schedule_finalization(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let act = Act {
        by: Actor::Schedule,
        at: poll.clamp_time(ctx.now).as_millis(),
        action: Action::MakeFinal { objections: Objections::default() },
        override_reason: None,
    };
    // If the year's holidays are unknown, the date cannot be computed and the chair has to make the
    // result final.
    if let Some(act) = poll.course.outlook(&act, &NoticeRecords::default(), &poll.rules).earliest {
        timer::set(ctx.conn, &poll.row.id, TimerAction::Final, Timestamp::from_millis(act.at))?;
    }
    Ok(())
}

/// Returns the digest that identifies the current result on notices and in timestamps.
pub(crate) fn result_code(outcome: &count::Outcome) -> Digest {
    Digest::of(outcome.published_certificate().as_bytes())
}

/// Builds the action that publishes the result, including the data that it needs.
pub(crate) fn build_publish_action(ctx: &mut Context<'_>, poll: &Poll) -> Result<Action> {
    let outcome = count::outcome(ctx.conn, &poll.row.id)?.ok_or_else(|| poll.wrong_phase())?;
    Ok(Action::PublishResult { certificate: result_code(&outcome) })
}

/// Builds the action that ends the objection period. It requires all objections to be answered,
/// whatever their topic.
pub(crate) fn load_finalize_action(ctx: &mut Context<'_>, poll: &Poll) -> Result<Action> {
    Ok(Action::MakeFinal { objections: steps::count_unanswered(ctx, poll, ObjectionTopic::ALL)? })
}

/// The deadline for objections to the published result. The result then becomes final automatically
/// if all objections are answered. `None` if the date cannot be computed or the chair waived the
/// period.
pub fn objection_deadline(poll: &Poll) -> Option<Timestamp> {
    let is_waived = poll.find_waiver(LegalPeriod::ResultComment).is_some();
    if is_waived { None } else { poll.period_end(LegalPeriod::ResultComment) }
}

/// Reschedules the timer that finalizes a published result. It is called after a posting of the
/// result notice is confirmed, because the objection period begins only when the notice is posted
/// in all places.
pub(crate) fn postpone_finalization(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    if poll.phase() == Phase::Published
        && let Some(end) = objection_deadline(poll)
    {
        timer::postpone(ctx.conn, &poll.row.id, TimerAction::Final, end)?;
    }
    Ok(())
}
