//! Rescues paper counts that releases up to 0.6.0 dated before the log's `close` entry.
//!
//! Verifiers reject such a tally sheet even if a later one supersedes it, so counting again would
//! not help. They accept it once the poll's disclosure declares the mistake.

use yepiao_election::disclosure::{Addendum, Facts};
use yepiao_election::log::leaf::Leaf;
use yepiao_election::paper::Sheet;
use yepiao_store::voting::{count, log as logs, paper};

use crate::voting::balloting::opening;
use crate::voting::convening::prelude::*;
use crate::voting::results::counting::{DueStep, Step, update_supplement};
use crate::voting::results::disclosure;

/// Returns the declaration that a poll's latest sealed sheet needs, if any.
fn find_misdated_sheet(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<Addendum>> {
    let Some(text) = paper::find_count(ctx.conn, id)?.and_then(|count| count.sheet) else {
        return Ok(None);
    };
    let key = opening::find_opening(ctx, id)?.ok_or(Error::NotFound)?.keys.paper;
    let sheet = Sheet::open(text.as_bytes(), &key).or_corrupt("paper_counts.sheet")?;
    let closed_at =
        logs::by_poll(ctx.conn, id)?.and_then(|log| log.closed_at).unwrap_or(Timestamp::EPOCH);

    let mut tellers = sheet.counting.iter().flat_map(|counting| &counting.tellers);
    let is_early = tellers.any(|teller| teller.entered < closed_at.as_millis().unsigned_abs());
    Ok(is_early.then(|| Addendum::SheetMisdated { sheet: Digest::of(text.as_bytes()) }))
}

/// Returns the index of the first log entry that declares a misdated sheet.
pub(super) fn find_declaration(ctx: &mut Context<'_>, id: &PollId) -> Result<Option<i64>> {
    let log = logs::by_poll(ctx.conn, id)?.ok_or(Error::NotFound)?;
    let Some(sheet_index) = log.sheet_at else { return Ok(None) };

    let mut facts = None;
    for row in logs::leaves(ctx.conn, id, sheet_index..log.size)? {
        let leaf = Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?;
        Facts::update(&mut facts, &leaf.entry).or_corrupt("log_leaves.leaf")?;

        let mut addenda = facts.iter().flat_map(|facts| &facts.addenda);
        if addenda.any(|one| matches!(one, Addendum::SheetMisdated { .. })) {
            return Ok(Some(row.idx));
        }
    }
    Ok(None)
}

/// Whether the poll's record has a misdated sheet without its declaration.
pub(super) fn is_undeclared(ctx: &mut Context<'_>, id: &PollId) -> Result<bool> {
    if find_misdated_sheet(ctx, id)?.is_none() {
        return Ok(false);
    }
    let Some(index) = find_declaration(ctx, id)? else { return Ok(true) };

    let outcome = count::outcome(ctx.conn, id)?;
    Ok(outcome.is_some_and(|outcome| outcome.supplement_size.unwrap_or(outcome.size) <= index))
}

/// Lists the sheets to declare. This looks at every poll, so do not repeat it once it finds none.
pub fn list_misdated(ctx: &mut Context<'_>) -> Result<Vec<DueStep>> {
    let mut steps = Vec::new();
    for poll in count::list_misdated(ctx.conn)? {
        if is_undeclared(ctx, &poll)? {
            steps.push(DueStep { poll, step: Step::Declare });
        }
    }
    Ok(steps)
}

pub fn declare_misdated(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    polls::lock_as_system(ctx, id)?;

    // A misdated recount also moved the start of the objection period into the past.
    polls::restart_objection_period(ctx, id)?;

    let declaration = find_misdated_sheet(ctx, id)?;
    disclosure::log_now(ctx, id, declaration)?;
    update_supplement(ctx, id)
}
