//! Lists who counted the paper ballots and when, for the minutes.

use yepiao_store::voting::paper::{self as rows, Count, CountMethod};

use crate::voting::convening::prelude::*;
use crate::voting::results::paper_count::{self, CountRestart};
use crate::voting::results::rulings;

pub enum CountEvent {
    /// Totals were discarded before their sheet was sealed.
    Restarted(CountRestart),
    /// Two people agreed on the totals of the first count.
    Counted {
        tellers: Vec<String>,
        round: i64,
        method: CountMethod,
    },
    RecountOrdered {
        by: [String; 2],
        reason: String,
        witnesses: Vec<String>,
    },
    /// The sheet of a recount replaced the first one.
    Recounted {
        tellers: Vec<String>,
        method: CountMethod,
    },
}

/// Lists the events with their times, oldest first. A recount that was given up is left out.
pub fn list_events(ctx: &mut Context<'_>, poll: &Poll) -> Result<Vec<(Timestamp, CountEvent)>> {
    let state = paper_count::state(ctx, poll)?;
    let mut counts: Vec<Count> = Vec::new();
    let mut events = Vec::new();

    for (ruling, replaced) in rulings::list_recounts(ctx, poll)? {
        counts.push(replaced);
        let Some(confirmation) = ruling.confirmation else { continue };
        let event = CountEvent::RecountOrdered {
            by: [&ruling.proposed_by, &confirmation.by].map(|person| person.name().to_owned()),
            reason: ruling.proposal.reason,
            witnesses: ruling.proposal.witnesses,
        };
        events.push((confirmation.at, event));
    }
    if state.agreed && !state.is_recount {
        counts.extend(rows::find_count(ctx.conn, &poll.row.id)?);
    }

    for (position, Count { round, .. }) in counts.into_iter().enumerate() {
        let tallies = rows::tallies(ctx.conn, &poll.row.id, round)?;
        let Some((last, method)) = tallies.last().zip(paper_count::find_method(&tallies)) else {
            continue;
        };
        let tellers = tallies.iter().map(|tally| tally.name.clone()).collect();

        let event = if position == 0 {
            CountEvent::Counted { tellers, round, method }
        } else {
            CountEvent::Recounted { tellers, method }
        };
        events.push((last.entered_at, event));
    }

    events.extend(state.restarts.into_iter().map(|one| (one.at, CountEvent::Restarted(one))));
    events.sort_by_key(|(at, _)| *at);
    Ok(events)
}
