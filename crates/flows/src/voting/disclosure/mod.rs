//! Discloses what a result did not count and which legal periods were shortened.
//!
//! [`load`] supplies every page and printout. It reads the facts from the poll's log, as verifiers
//! do. This keeps it fast in a large community, and it still works after the voters are erased.
//! Whoever changes a fact must therefore call [`log_if_changed`].

mod doubts;
mod incidents;
pub mod own_ballots;
mod printed;
mod short_periods;

pub use printed::{PrintedDisclosure, load_printed};
use yepiao_election::certificate::Decision;
use yepiao_election::disclosure::{Disclosure, Facts, Line};
use yepiao_election::log::leaf::{Entry, Leaf, State};
use yepiao_store::ids::PollId;
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::count;
use yepiao_store::voting::log::{self as logs, Log};

use crate::base::cache::Cached;
use crate::voting::polls::{self, Poll};
use crate::voting::{counting, findings, log, rulings};
use crate::{Context, Refusal, Result, ResultExt as _};

impl Cached for Facts {
    fn size_in_bytes(&self) -> usize {
        let reasons = self.periods.iter().map(|period| period.reason.len());
        reasons.fold(size_of::<Self>(), usize::saturating_add)
    }
}

/// Returns the disclosure of a poll's current result, or fails with [`Refusal::NotCounted`].
pub fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Disclosure> {
    let facts = load_facts(ctx, poll)?;
    let mut disclosure = assess(ctx, poll, facts)?;

    let posting = short_periods::describe_missing_posting(ctx, poll)?;
    let objections = describe_other_objections(ctx, poll)?;
    for line in posting.into_iter().chain(objections) {
        if disclosure.is_clean() && !disclosure.lines.is_empty() {
            disclosure.lines.remove(0);
        }
        disclosure.lines.push(line);
    }
    Ok(disclosure)
}

/// Points out the upheld objections that name no ballots, and so have no weight in the facts.
fn describe_other_objections(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Line>> {
    let upheld = findings::list_upheld(ctx, poll)?;
    let count = upheld.iter().filter(|one| one.voters.is_empty() && !one.miscount).count();

    Ok((count > 0).then(|| Line {
        item: None,
        warning: true,
        is_ruling: false,
        zh: format!("有 {count} 条异议成立或部分成立，但没有指明涉及哪些选票，详见异议的答复。"),
        en: format!(
            "Objections that were upheld, at least in part, without naming any ballots: {count}. \
             See their answers."
        ),
    }))
}

/// Works out what these facts would mean for a poll's current result.
pub(crate) fn assess(ctx: &mut Context<'_>, poll: &Poll, facts: Facts) -> Result<Disclosure> {
    let id = &poll.row.id;
    let outcome = count::outcome(ctx.conn, id)?.ok_or(Refusal::NotCounted)?;
    let decision = Decision::read(&outcome.certificate).or_corrupt("results.certificate")?;

    let strikes = counting::list_effective_strikes(ctx, poll)?;
    let corrections = counting::list_corrections(ctx, id)?;
    Ok(Disclosure::of(&decision, poll.rules.rules(), &strikes, facts, &corrections))
}

/// Returns the logged doubts and periods, together with the current state of the rulings.
pub(crate) fn load_facts(ctx: &mut Context<'_>, poll: &Poll) -> Result<Facts> {
    let log = logs::by_poll(ctx.conn, &poll.row.id)?.ok_or(Refusal::NotCounted)?;
    let facts = match find_logged(ctx, &log)? {
        Some(facts) => facts,
        None if log.sheet_at.is_none() => gather(ctx, poll)?,
        // Releases up to 0.5.0 logged no facts. Any change logs them, so the cache stays valid.
        None => {
            let cache = ctx.cache;
            Facts::clone(&*cache.get_or_load(&log.parts, || gather(ctx, poll))?)
        }
    };
    add_rulings(ctx, poll, facts)
}

/// Logs the facts just before the paper tally sheet, so that the trustees sign them with it.
pub(crate) fn log_before_sheet(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    logs::lock(ctx.conn, &poll.row.id)?;
    let facts = gather(ctx, poll)?;
    let facts = add_rulings(ctx, poll, facts)?;
    append(ctx, poll, State::Closed, &facts)
}

/// Logs the facts again if they have changed. Does nothing before the paper tally sheet is logged.
pub(crate) fn log_if_changed(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    let log = logs::lock(ctx.conn, &poll.row.id)?;
    let Some(log) = log.filter(|log| log.sheet_at.is_some()) else { return Ok(()) };
    let Some(state) = log.state.filter(|state| *state != State::Cancelled) else { return Ok(()) };

    let facts = if erasure::is_erased(ctx.conn, &poll.row.id)? {
        load_facts(ctx, poll)?
    } else {
        let gathered = gather(ctx, poll)?;
        add_rulings(ctx, poll, gathered)?
    };
    if find_logged(ctx, &log)?.as_ref() == Some(&facts) {
        return Ok(());
    }
    append(ctx, poll, state, &facts)
}

/// Updates the facts after receipts of lost ballots were logged.
pub(crate) fn log_lost_ballots(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    if logs::by_poll(ctx.conn, id)?.is_none_or(|log| log.sheet_at.is_none()) {
        return Ok(());
    }

    let poll = polls::load_as_system(ctx, id)?;
    log_if_changed(ctx, &poll)
}

/// Collects the facts from the database. This reads every voter of the poll.
fn gather(ctx: &mut Context<'_>, poll: &Poll) -> Result<Facts> {
    // Incidents concern the voting and the count, so they are fixed once the sheet is logged.
    let log = logs::by_poll(ctx.conn, &poll.row.id)?;
    let incidents = match log.filter(|log| log.sheet_at.is_some()) {
        Some(log) => find_logged(ctx, &log)?.unwrap_or_default().incidents,
        None => incidents::list(ctx, poll)?,
    };

    let mut facts =
        Facts { periods: short_periods::list(ctx, poll)?, incidents, ..Facts::default() };
    doubts::add_to_facts(ctx, poll, &mut facts)?;
    Ok(facts)
}

fn add_rulings(ctx: &mut Context<'_>, poll: &Poll, earlier: Facts) -> Result<Facts> {
    let mut facts = Facts { miscount: false, stands: None, corrections: 0, ..earlier };
    rulings::add_to_facts(ctx, poll, &mut facts)?;
    Ok(facts)
}

fn find_logged(ctx: &mut Context<'_>, log: &Log) -> Result<Option<Facts>> {
    let Some(sheet) = log.sheet_at else { return Ok(None) };
    let rows = logs::leaves(ctx.conn, &log.poll_id, sheet.saturating_sub(1)..log.size)?;

    for row in rows.iter().rev() {
        let leaf = Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?;
        if let Some(facts) = Facts::from_entry(&leaf.entry).or_corrupt("log_leaves.leaf")? {
            return Ok(Some(facts));
        }
    }
    Ok(None)
}

fn append(ctx: &mut Context<'_>, poll: &Poll, state: State, facts: &Facts) -> Result<()> {
    let reason = facts.to_reason().or_corrupt("log_leaves.leaf")?;
    log::append(ctx, &poll.row.id, Entry::State { state, reason: Some(reason) })?;
    Ok(())
}
