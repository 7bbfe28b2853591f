//! Finds the next step of each poll's count. Starts the count once the count sheet of the paper
//! ballots is in the log.

use yepiao_store::voting::count::{self, DueCount};

use crate::voting::convening::prelude::*;
use crate::voting::results::counting::{Context, digest_sheet};
use crate::voting::results::paper_count;

/// A counting step that the service runs automatically.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    /// Starts the count: [`begin()`].
    Begin,
    /// Adds up the encrypted ballots: [`super::tally()`].
    Tally,
    /// Decrypts the sums: [`mod@super::open`].
    Decrypt,
    /// Writes the record of a corrected result: [`super::save_corrected_record`].
    Rewrite,
    /// Declares that an earlier release misdated a tally sheet: [`super::declare_misdated`].
    Declare,
}

/// A step that can be done now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DueStep {
    pub poll: PollId,
    pub step: Step,
}

/// Lists the steps that can run now. Polls that are waiting for their tellers or trustees are
/// skipped.
pub fn list_due_steps(ctx: &mut Context<'_>) -> Result<Vec<DueStep>> {
    let to_step = |DueCount { poll_id, is_begun, is_tallied, is_corrected }: DueCount| {
        let step = match (is_begun, is_tallied) {
            _ if is_corrected => Step::Rewrite,
            (false, _) => Step::Begin,
            (true, false) => Step::Tally,
            (true, true) => Step::Decrypt,
        };
        DueStep { poll: poll_id, step }
    };
    Ok(count::list_due(ctx.conn)?.into_iter().map(to_step).collect())
}

/// Loads a poll that is closed but not counted; `None` if it is in another state.
pub(super) fn load_closed_poll(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<Poll>> {
    let poll = polls::load_as_system(ctx, id)?;
    Ok((poll.phase() == Phase::Closed).then_some(poll))
}

/// Starts the count once the paper count sheet is in the log. If no paper ballots were returned,
/// this function logs the sheet first. Returns whether the count was started.
pub fn begin(ctx: &mut Context<'_>, id: &PollId) -> Result<bool> {
    let poll = polls::lock_as_system(ctx, id)?;
    if poll.phase() != Phase::Closed || count::find(ctx.conn, id)?.is_some() {
        return Ok(false);
    }
    if poll.awaits_envelopes(ctx)? || !paper_count::is_ready(ctx, &poll)? {
        return Ok(false);
    }

    let text = String::from_utf8(paper_count::sheet(ctx, &poll)?).or_corrupt("counts.sheet")?;
    let digest = digest_sheet(ctx, id, &text)?;
    count::begin(ctx.conn, id, &text, ctx.now)?;

    let details = [("sheet", digest.to_string().into())];
    audit::record(ctx, &poll.row.community_id, None, Action::CountBegun, id, &details)?;
    Ok(true)
}
