//! Keeps the logged facts in step with the database.

use yepiao_election::disclosure::{Addendum, Facts};
use yepiao_election::log::leaf::State;
use yepiao_store::voting::{log as logs, poll, restoration};

use crate::voting::convening::prelude::*;
use crate::voting::results::counting;
use crate::voting::results::disclosure::{find_current, find_logged};

/// In these phases, a change elsewhere in the community, such as a new roll, can affect a result.
const UNSETTLED: &[Phase] = &[Phase::Closed, Phase::Counted, Phase::Published];

/// A counted poll's facts, as the database and the log have them.
struct Comparison {
    state: State,
    current: Facts,
    logged: Option<Facts>,
}

/// Has [`follow_changes`] check a poll that was just locked.
pub(crate) fn watch(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let id = &poll.row.id;
    if poll.phase() < Phase::Closed || ctx.touched.polls.contains_key(id) {
        return Ok(());
    }

    // Older releases logged fewer facts. That alone must not change a final poll's record.
    let before = if poll.has_ended() { compare(ctx, id)? } else { None };
    ctx.touched.polls.insert(id.clone(), before.map(|facts| facts.current));
    Ok(())
}

/// Logs the facts again for every poll in which this transaction has changed them.
pub fn follow_changes(ctx: &mut Context<'_>) -> Result<()> {
    let mut polls = std::mem::take(&mut ctx.touched.polls);
    for community in &std::mem::take(&mut ctx.touched.communities) {
        for id in poll::ids_in_phases(ctx.conn, community, UNSETTLED)? {
            // A paused log must not stop the community's other work. It catches up afterwards.
            if !restoration::awaits_checkpoint(ctx.conn, &id)? {
                polls.entry(id).or_default();
            }
        }
    }

    // Most transactions change no fact, so this compares them before it takes the log's lock.
    for (id, before) in polls {
        let Some(Comparison { current, logged, .. }) = compare(ctx, &id)? else { continue };

        // Releases up to 0.5.0 logged no facts. Their records may have been filed, so they are not
        // written again for facts that were already fixed at the count.
        let may_revise = logged.is_some() || current.may_postdate_count();
        if may_revise && before.or(logged) != Some(current) {
            log_now(ctx, &id, None)?;
            counting::update_supplement(ctx, &id)?;
        }
    }
    Ok(())
}

/// Logs whatever facts the log lacks, even if this transaction has not changed them, together with
/// a `declared` addendum that then stays. It leaves the record as it is.
pub(crate) fn log_now(
    ctx: &mut Context<'_>,
    id: &PollId,
    declared: Option<Addendum>,
) -> Result<()> {
    logs::lock(ctx.conn, id)?;
    let Some(Comparison { state, mut current, logged }) = compare(ctx, id)? else {
        return Ok(());
    };

    // Updates move the other addenda to the end, so any other position would look like a change.
    if let Some(addendum) = declared.filter(|one| !current.addenda.contains(one)) {
        current.addenda.insert(0, addendum);
    }
    if logged.as_ref() == Some(&current) {
        return Ok(());
    }
    counting::append_facts(ctx, id, state, &current)
}

/// Returns `None` before the tally sheet is logged, and for a cancelled poll.
fn compare(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<Comparison>> {
    let log = logs::by_poll(ctx.conn, id)?;
    let Some(log) = log.filter(|log| log.sheet_at.is_some()) else { return Ok(None) };
    let Some(state) = log.state.filter(|state| *state != State::Cancelled) else { return Ok(None) };

    let poll = polls::load_as_system(ctx, id)?;
    let logged = find_logged(ctx, &log)?;
    let current = find_current(ctx, &poll, &log, logged.as_ref())?;
    Ok(Some(Comparison { state, current, logged }))
}
