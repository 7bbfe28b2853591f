//! Discloses that voting may have ended early. Staff can end a vote by confirming a clock that is
//! ahead, but they cannot return to the true time without confirming that too.

use serde::{Deserialize, Serialize};
use yepiao_assembly::course::Phase;
use yepiao_election::language::Text;
use yepiao_store::Timestamp;
use yepiao_store::ids::AccountId;
use yepiao_store::voting::memo::MemoKind;
use yepiao_store::voting::poll;

use crate::accounts::audit::Action;
use crate::voting::memos::{self, MemoContent};
use crate::voting::polls::{self, Poll};
use crate::{Context, Result};

#[derive(Serialize, Deserialize)]
struct EarlyEnd {
    /// The time that was confirmed after voting had ended.
    confirmed: Timestamp,
}

impl MemoContent for EarlyEnd {
    const KIND: MemoKind = MemoKind::EarlyEnd;
    const ACTION: Action = Action::ClockConfirmed;
}

/// Marks the polls that have closed although, by the time just confirmed, their end is yet to come.
pub(crate) fn record(ctx: &mut Context<'_>, by: &AccountId) -> Result<()> {
    for phase in [Phase::Closed, Phase::Counted, Phase::Published, Phase::Final, Phase::Filed] {
        for id in poll::ids_by_state(ctx.conn, phase)? {
            let poll = polls::load_as_system(ctx, &id)?;
            // A time before the poll existed, as after a flat battery, says nothing about its end.
            let is_early =
                poll.ends_at().is_some_and(|end| (poll.row.created_at..end).contains(&ctx.now));

            if is_early && memos::read::<EarlyEnd>(ctx, &poll)?.is_empty() {
                let poll = polls::lock_as_system(ctx, &id)?;
                let memo = EarlyEnd { confirmed: ctx.now };
                memos::replace(ctx, by, &poll, &memo)?;
            }
        }
    }
    Ok(())
}

pub(super) fn describe(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Text<String>>> {
    let memo = memos::read::<EarlyEnd>(ctx, poll)?.pop();
    let Some(time) = memo.and_then(|memo| memo.confirmed.to_beijing()) else { return Ok(None) };

    let chinese = time.strftime("%Y年%-m月%-d日 %H:%M");
    let english = time.strftime("%-d %B %Y, %H:%M");
    Ok(Some([
        format!(
            "投票可能提前截止了：截止以后，工作人员把电脑的时间改回到{chinese}，那时还没到公告的截止时间。"
        ),
        format!(
            "Voting may have ended early. After it had closed, staff put the computer's clock back \
             to {english}, which is before the announced end."
        ),
    ]))
}
