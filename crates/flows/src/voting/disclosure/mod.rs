//! Discloses what a result did not count and which legal periods were shortened.
//!
//! [`load`] supplies every page and printout. It reads the facts from the poll's log, as verifiers
//! do. This keeps it fast in a large community, and it still works after the voters are erased.
//! Whoever changes a fact must therefore call [`log_if_changed`].

mod addenda;
mod doubts;
mod incidents;
pub mod own_ballots;
mod printed;
mod scales;
mod short_periods;
mod unsigned;

pub use printed::{PrintedDisclosure, load_printed};
pub(crate) use scales::Scales;
use yepiao_election::certificate::Decision;
use yepiao_election::disclosure::{Disclosure, Facts};
use yepiao_election::log::leaf::{Entry, Leaf, State};
use yepiao_store::ids::PollId;
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::count;
use yepiao_store::voting::log::{self as logs, Log};

use crate::base::cache::Cached;
use crate::voting::polls::{self, Poll};
use crate::voting::{counting, log, rulings};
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
    disclosure.add_lines(unsigned::list_lines(ctx, poll)?);
    Ok(disclosure)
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
    bring_up_to_date(ctx, poll, facts)
}

/// Logs the facts just before the paper tally sheet, so that the trustees sign them with it.
pub(crate) fn log_before_sheet(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    logs::lock(ctx.conn, &poll.row.id)?;
    let facts = gather(ctx, poll)?;
    let facts = bring_up_to_date(ctx, poll, facts)?;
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
        bring_up_to_date(ctx, poll, gathered)?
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
    let log = logs::by_poll(ctx.conn, &poll.row.id)?;
    let logged = match log.filter(|log| log.sheet_at.is_some()) {
        Some(log) => Some(find_logged(ctx, &log)?.unwrap_or_default()),
        None => None,
    };

    // Incidents concern the voting and the count, so they are fixed once the sheet is logged.
    let incidents = match &logged {
        Some(logged) => logged.incidents.clone(),
        None => incidents::list(ctx, poll)?,
    };

    let mut facts =
        Facts { periods: short_periods::list(ctx, poll)?, incidents, ..Facts::default() };
    let mut scales = doubts::add_to_facts(ctx, poll, &mut facts)?;
    facts.addenda = addenda::list(ctx, poll, &facts, &mut scales, logged.as_ref())?;
    facts.fit_addenda_into_log();
    Ok(facts)
}

fn bring_up_to_date(ctx: &mut Context<'_>, poll: &Poll, earlier: Facts) -> Result<Facts> {
    let mut facts = Facts { miscount: false, stands: None, corrections: 0, ..earlier };
    addenda::refresh(ctx, poll, &mut facts.addenda)?;
    rulings::add_to_facts(ctx, poll, &mut facts)?;
    Ok(facts)
}

fn find_logged(ctx: &mut Context<'_>, log: &Log) -> Result<Option<Facts>> {
    let Some(sheet) = log.sheet_at else { return Ok(None) };
    // The first statement takes up to two entries just before the sheet.
    let rows = logs::leaves(ctx.conn, &log.poll_id, sheet.saturating_sub(2).max(0)..log.size)?;

    let mut latest = None;
    for row in rows.iter().filter(|row| Facts::may_be_in(row.leaf.as_bytes())) {
        let leaf = Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?;
        Facts::update(&mut latest, &leaf.entry).or_corrupt("log_leaves.leaf")?;
    }
    Ok(latest)
}

fn append(ctx: &mut Context<'_>, poll: &Poll, state: State, facts: &Facts) -> Result<()> {
    for reason in facts.to_reasons().or_corrupt("log_leaves.leaf")? {
        log::append(ctx, &poll.row.id, Entry::State { state, reason: Some(reason) })?;
    }
    Ok(())
}
