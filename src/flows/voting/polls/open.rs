//! Checks or waives the meeting notice's period before the voting begins (投票开始).

use crate::assembly::course::{LegalPeriod, NoticeRecord, Phase};
use crate::flows::Result;
use crate::flows::voting::polls::reasons::missing_reason_error;
use crate::flows::voting::polls::{CommunityAccess, Context, Error, Poll, WaiverReasons, explained_error, record_step};
use crate::store::Millis;
use crate::store::voting::poll_step::StepAction;

impl Poll {
    /// Whether its time for voting has passed without its opening. It stays announced until the chair cancels it.
    pub(crate) fn has_lapsed(&self, now: Millis) -> bool {
        self.phase() == Phase::Announced && self.course.ends().is_some_and(|end| end <= now)
    }
}

/// Returns since when the meeting notice has been posted in all required places. The voting cannot begin while this is `None`.
pub(crate) fn notice_posted_since(poll: &Poll) -> Option<Millis> {
    match poll.notices().get(&LegalPeriod::Notice) {
        Some(NoticeRecord::HangsSince(since)) => Some(*since),
        Some(NoticeRecord::Incomplete) | None => None,
    }
}

/// Waives the rule that the notice must be posted for its whole period. This must be done before the voting and needs a public
/// reason. The voting then begins at its announced time and is not shortened.
pub(crate) fn waive_notice_period(
    ctx: &mut Context<'_>,
    access: &CommunityAccess,
    poll: &mut Poll,
    reasons: &WaiverReasons,
) -> Result<()> {
    let posted_since = notice_posted_since(poll);
    let chair_reason = reasons.by_period.get(&LegalPeriod::Notice).or(reasons.general.as_ref());
    let reason = chair_reason.map_or("?", String::as_str);
    let next = poll.course.excuse_notice((access.actor(), ctx.now), posted_since, reason, &poll.rules);
    let next = next.map_err(|refusal| explained_error(poll, refusal))?;
    if chair_reason.is_none() {
        return Err(Error::InvalidFields(
            next.overrides().last().map(|period| missing_reason_error(poll, period)).into_iter().collect(),
        ));
    }
    poll.course = next;
    let reason = Some(reason.to_owned());
    record_step(ctx, Some(&access.caller().account), poll, StepAction::ExcuseNotice, None, reason)
}
