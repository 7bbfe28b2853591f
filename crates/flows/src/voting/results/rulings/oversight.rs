//! Makes sure that a chair gains nothing by removing colleagues, or resetting their passwords,
//! while a published result is undisputed.
//!
//! Rulings still need a supervisor if she locks one out. If she leaves nobody who could overrule
//! her, the result warns about the objections that she rejects.

use yepiao_store::voting::memo::MemoKind;

use crate::voting::convening::memos::{self, MemoContent};
use crate::voting::convening::prelude::*;
use crate::voting::results::rulings::answers::list_answers;
use crate::voting::results::rulings::panel::{Panel, Requirement};
use crate::voting::results::rulings::{list, list_impartial};

/// How long a colleague must remain after a rejection. Otherwise the chair could avoid the warning
/// by rejecting first and removing everybody a moment later.
const REVIEW: TimeDelta = TimeDelta::days(3);

/// A poll has this memo once its chair has locked out an independent colleague after publication.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
struct LockOuts {
    chair: AccountId,
    supervisors: BTreeSet<AccountId>,
    /// The numbers of the objections whose rejection nobody could review.
    rejected_alone: BTreeSet<i64>,
}

impl MemoContent for LockOuts {
    const KIND: MemoKind = MemoKind::LockOuts;
    const ACTION: Action = Action::PanelChanged;
}

impl LockOuts {
    fn find(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Self>> {
        Ok(memos::read(ctx, poll)?.pop())
    }

    /// Once the result is final, staff can come and go without any effect on it.
    fn find_current(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Self>> {
        if poll.phase() == Phase::Published { Self::find(ctx, poll) } else { Ok(None) }
    }

    fn is_chair_alone(&self, ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
        let chair = poll.identify(ctx, &self.chair)?;
        Ok(list_impartial(ctx, poll)?.iter().all(|colleague| colleague.is_linked_to(&chair)))
    }

    fn add_recent_rejections(&mut self, ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
        let chair = poll.identify(ctx, &self.chair)?;
        let oldest = (ctx.now - REVIEW).max(poll.meeting().notice_at);

        let mut latest = BTreeMap::new();
        for answer in list_answers(ctx, poll)? {
            latest.insert(answer.objection, answer);
        }

        for answer in latest.values().filter(|answer| answer.is_rejection && answer.at >= oldest) {
            if answer.by == self.chair
                || poll.identify_at(ctx, &answer.by, answer.at)?.is_linked_to(&chair)
            {
                self.rejected_alone.insert(answer.objection);
            }
        }
        Ok(())
    }
}

/// Records that `chair` is about to lock out an independent colleague.
pub(crate) fn record_lock_out(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    chair: &AccountId,
    colleague: &AccountId,
) -> Result<()> {
    let mut lock_outs = LockOuts::find(ctx, poll)?.unwrap_or_else(|| LockOuts {
        chair: chair.clone(),
        supervisors: BTreeSet::new(),
        rejected_alone: BTreeSet::new(),
    });

    lock_outs.chair.clone_from(chair);
    if Panel::load(ctx, poll)?.list_overseers(Requirement::Staff).contains(&colleague) {
        lock_outs.supervisors.insert(colleague.clone());
    }
    memos::replace(ctx, chair, poll, &lock_outs)
}

/// Updates the unreviewed rejections after a lock-out, or after these objections were `answered`.
pub(crate) fn review_rejections(
    ctx: &mut Context<'_>,
    poll: &LockedPoll,
    actor: &AccountId,
    answered: &[i64],
) -> Result<()> {
    let Some(earlier) = LockOuts::find_current(ctx, poll)? else { return Ok(()) };

    let mut lock_outs = earlier.clone();
    lock_outs.rejected_alone.retain(|number| !answered.contains(number));
    if lock_outs.is_chair_alone(ctx, poll)? {
        lock_outs.add_recent_rejections(ctx, poll)?;
    }

    if lock_outs == earlier {
        return Ok(());
    }
    memos::replace(ctx, actor, poll, &lock_outs)
}

/// Whether rejecting an objection now would put a warning on the result.
pub(crate) fn is_chair_alone(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    LockOuts::find_current(ctx, poll)?
        .map_or(Ok(false), |lock_outs| lock_outs.is_chair_alone(ctx, poll))
}

pub(super) fn list_locked_out_supervisors(
    ctx: &mut Context<'_>,
    poll: &Poll,
) -> Result<BTreeSet<AccountId>> {
    Ok(LockOuts::find_current(ctx, poll)?.map_or_default(|lock_outs| lock_outs.supervisors))
}

/// Lists the objections that the chair rejected alone, and that no ruling has dealt with since.
pub(crate) fn list_rejected_alone(ctx: &mut Context<'_>, poll: &Poll) -> Result<BTreeSet<i64>> {
    let Some(LockOuts { mut rejected_alone, .. }) = LockOuts::find(ctx, poll)? else {
        return Ok(BTreeSet::new());
    };

    let rulings = list(ctx, poll)?;
    rejected_alone.retain(|number| !rulings.iter().any(|ruling| ruling.settles(*number)));
    Ok(rejected_alone)
}
