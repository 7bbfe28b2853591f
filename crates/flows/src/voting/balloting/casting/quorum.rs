//! Tells the event feed when the public turnout first reaches the quorum.

use yepiao_store::voting::log;

use crate::accounts::events::EventType;
use crate::voting::balloting::casting::turnout::{self, Turnout};
use crate::voting::convening::prelude::*;

/// Checks the polls whose turnout this transaction has written, and whose logs it therefore holds.
/// Unless one of them reaches its quorum, this needs no query.
pub fn check_changed_turnouts(ctx: &mut Context<'_>) -> Result<()> {
    let changed = std::mem::take(&mut ctx.touched.turnouts);

    for row in changed.into_values().filter(|row| !row.has_reached_quorum) {
        if !Turnout::from_row(&row)?.has_quorum() {
            continue;
        }

        // The mark stays if ballots are voided later, so that the event is not repeated.
        log::mark_quorum_reached(ctx.conn, &row.poll_id)?;
        let poll = polls::load_as_system(ctx, &row.poll_id)?;
        if turnout::is_public_during_voting(&poll.rules) {
            polls::emit_event(ctx, &poll, EventType::PollQuorumReached);
        }
    }
    Ok(())
}
