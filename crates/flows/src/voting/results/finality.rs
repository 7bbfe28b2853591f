//! Makes a published result final (生效), once no ruling is awaited.

use yepiao_assembly::course::{Action, LegalPeriod, NoticeRecord, Phase};
use yepiao_assembly::plan::Planner;
use yepiao_store::Timestamp;
use yepiao_store::voting::timer;

use crate::accounts::two_people::TwoPeople;
use crate::voting::convening::polls::{
    self, LockedPoll, Poll, WaiverReasons, apply, apply_as_system, apply_by_ruling,
    load_finalize_action, local_day,
};
use crate::voting::results::rulings;
use crate::{CommunityAccess, Context, Refusal, Result, ResultExt as _, reactions};

/// Lets the chair finalize the result (生效) by hand. The chair does this if the date is unknown,
/// or earlier with a reason.
pub fn make_final(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut LockedPoll,
    reasons: WaiverReasons,
) -> Result<()> {
    // A proposal cannot extend the objection period, but the chair cannot cut it short either.
    if poll.phase() == Phase::Published
        && rulings::is_recount_proposed(ctx, poll)?
        && !is_finality_overdue(ctx, poll)?
    {
        return Err(Refusal::RulingNeeded.into());
    }

    finalize(ctx, poll, |ctx, poll, action| apply(ctx, access, poll, action, reasons))
}

/// Makes the result final (生效) when its timer fires.
pub(crate) fn finalize_by_timer(ctx: &mut Context<'_>, poll: &mut LockedPoll) -> Result<()> {
    finalize(ctx, poll, apply_as_system)
}

/// Makes an [overdue](is_finality_overdue) result final without the chair.
pub(crate) fn finalize_by_ruling(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    people: &TwoPeople,
    reason: &str,
) -> Result<()> {
    finalize(ctx, poll, |ctx, poll, action| {
        apply_by_ruling(ctx, poll, people, action, Some(reason.to_owned()))
    })
}

/// The only way in which a result becomes final. No reason can waive the wait for a ruling.
fn finalize(
    ctx: &mut Context<'_>,
    poll: &mut LockedPoll,
    apply_action: impl FnOnce(&mut Context<'_>, &mut LockedPoll, Action) -> Result<()>,
) -> Result<()> {
    rulings::check_settled(ctx, poll)?;
    let action = load_finalize_action(ctx, poll)?;
    apply_action(ctx, poll, action)?;

    rulings::drop_outdated_proposals(ctx, poll)?;
    timer::delete_pending_timers(ctx.conn, &poll.row.id)?;
    reactions::after_poll_finalized(ctx, &poll.row.community_id)
}

/// Whether a result has been public for its whole period with every objection answered, but is not
/// final. That happens if the year's holidays are unknown or a corrected notice was not posted.
pub(crate) fn is_finality_overdue(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    let Some(result) = poll.course.result().filter(|_| poll.phase() == Phase::Published) else {
        return Ok(false);
    };
    let since = match poll.notices().get(&LegalPeriod::ResultComment) {
        Some(NoticeRecord::HangsSince(posted)) => result.at.max(*posted),
        Some(NoticeRecord::Incomplete) | None => result.at,
    };

    let rules = poll.rules.rules();
    let last_day = Planner::new(rules)
        .last_day(local_day(poll, Timestamp::from_millis(since))?, rules.result_comment_days.value)
        .or_internal("a day beyond the calendar")?;
    Ok(last_day < local_day(poll, ctx.now)? && polls::count_open_objections(ctx, poll)? == 0)
}
