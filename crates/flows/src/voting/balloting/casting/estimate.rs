//! Accounts for the envelopes in the closed ballot boxes, which the recorded turnout lacks.

use yepiao_store::voting::{home, paper};

use crate::voting::balloting::casting::turnout::{self, Turnout};
use crate::voting::balloting::doors::ticks::{self, TickStage};
use crate::voting::convening::prelude::*;

text_enum! {
    pub enum Coverage { Unknown, Partial }
}

#[derive(Debug, Clone, Copy)]
pub struct Estimate {
    /// The recorded turnout plus the [ticked](ticks) voters who are not in it.
    pub took_part: Weight,
    /// The number of those ticked voters.
    pub ticked: u64,
    /// The number of other voters whose paper ballot has not come back.
    pub papers_out: u64,
}

fn are_boxes_full(ctx: &mut Context<'_>, poll: &Poll) -> Result<bool> {
    Ok(matches!(ticks::find_stage(ctx, poll)?, TickStage::Entering | TickStage::BoxesOpened))
}

/// Returns `None` if the recorded turnout is the real one, because no box can hold a further vote.
pub(super) fn find(
    ctx: &mut Context<'_>,
    poll: &Poll,
    recorded: Turnout,
) -> Result<Option<Estimate>> {
    if !are_boxes_full(ctx, poll)? {
        return Ok(None);
    }

    let totals = home::sum_boxes(ctx.conn, &poll.row.id)?;
    let ticked = turnout::to_weight(totals.ticked, totals.ticked_area)?;
    let estimate = Estimate {
        took_part: turnout::add_weight(recorded.took_part, ticked)?,
        ticked: ticked.people,
        papers_out: u64::try_from(totals.unticked)?,
    };
    Ok((estimate.ticked > 0 || estimate.papers_out > 0).then_some(estimate))
}

/// Judges the recorded turnout alone, and returns `None` if it is the real one. The public gets no
/// estimate, because one staff member could tell owners that their votes are no longer needed.
pub fn judge_recorded(
    ctx: &mut Context<'_>,
    poll: &Poll,
    recorded: Turnout,
) -> Result<Option<Coverage>> {
    if !are_boxes_full(ctx, poll)? {
        return Ok(None);
    }

    let unseen = u64::try_from(paper::count_outstanding(ctx.conn, &poll.row.id)?)?;
    let says_little =
        !recorded.has_quorum() && (poll.is_paper_only() || unseen > recorded.took_part.people);
    Ok((unseen > 0).then_some(if says_little { Coverage::Unknown } else { Coverage::Partial }))
}
