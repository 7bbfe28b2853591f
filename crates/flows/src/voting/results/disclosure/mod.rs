//! Discloses what a result did not count and which legal periods were shortened.
//!
//! [`load`] supplies every page and printout. Its facts come from `current::compute`, which takes
//! what was fixed at the count and the later events. Whatever depends on individual voters is read
//! from the log, which is fast in a large community and still works after the voters are erased.
//! Every write transaction ends with [`follow_changes`], which keeps the log up to date.

mod answers;
pub mod caveats;
mod count_facts;
mod current;
mod doubts;
mod follow;
mod later;
mod lost_entries;
mod omissions;
mod printed;
pub mod second_tally;
mod short_periods;
mod silent;
mod unsigned;

pub use follow::follow_changes;
pub(crate) use follow::{log_now, watch};
pub(crate) use omissions::find_upheld_omissions;
pub use printed::{PrintedDisclosure, explain_withheld_areas, load_printed};
use yepiao_election::certificate::Decision;
use yepiao_election::disclosure::{Disclosure, Facts};
use yepiao_election::log::leaf::State;
use yepiao_election::record::Edition;
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::count;
use yepiao_store::voting::log::{self as logs, Log};

use self::current::{AtCount, ErasableEvents, LaterEvents};
use crate::voting::convening::prelude::*;
use crate::voting::results::counting;

/// Returns the disclosure of a poll's current result, or fails with [`Refusal::NotCounted`].
pub fn load(ctx: &mut Context<'_>, poll: &Poll) -> Result<Disclosure> {
    load_edition(ctx, poll, Edition::Full)
}

/// Like [`load`], for readers of this edition. The public one has the same warnings, but no areas.
pub fn load_edition(ctx: &mut Context<'_>, poll: &Poll, edition: Edition) -> Result<Disclosure> {
    let facts = load_facts(ctx, poll)?;
    let mut disclosure = assess(ctx, poll, facts, edition)?;
    let lines = unsigned::list_lines(ctx, poll, &disclosure.facts)?;
    disclosure.add_lines(lines);
    Ok(disclosure)
}

/// Works out what these facts would mean for a poll's current result.
pub(crate) fn assess(
    ctx: &mut Context<'_>,
    poll: &Poll,
    facts: Facts,
    edition: Edition,
) -> Result<Disclosure> {
    let id = &poll.row.id;
    let outcome = count::outcome(ctx.conn, id)?.ok_or(Refusal::NotCounted)?;
    let decision = Decision::read(&outcome.certificate).or_corrupt("results.certificate")?;

    let strikes = counting::list_effective_strikes(ctx, poll)?;
    let corrections = counting::list_corrections(ctx, id)?;
    let rules = poll.rules.rules();
    let exact = Disclosure::of(&decision, rules, &strikes, facts, &corrections);

    Ok(match edition {
        Edition::Full => exact,
        Edition::Public => exact
            .in_head_counts(&decision, rules, &strikes, &corrections)
            .or_internal("a disclosure without a public edition")?,
    })
}

/// Returns the current facts, as cheaply as a request needs them.
pub(crate) fn load_facts(ctx: &mut Context<'_>, poll: &Poll) -> Result<Facts> {
    let log = logs::by_poll(ctx.conn, &poll.row.id)?.ok_or(Refusal::NotCounted)?;
    if log.sheet_at.is_none() {
        return find_before_sheet(ctx, poll);
    }

    match find_logged(ctx, &log)? {
        Some(logged) if !ctx.touched.polls.contains_key(&poll.row.id) => {
            let later = LaterEvents::load(ctx, poll, &logged, ErasableEvents::recall(&logged))?;
            current::compute(AtCount::of(&logged), later)
        }
        // The log lacks this transaction's changes, and releases up to 0.5.0 logged no facts.
        logged => find_current(ctx, poll, &log, logged.as_ref()),
    }
}

/// Logs the facts just before the paper tally sheet, so that the trustees sign them with it.
pub(crate) fn log_before_sheet(ctx: &mut Context<'_>, poll: &Poll) -> Result<()> {
    logs::lock(ctx.conn, &poll.row.id)?.ok_or(Refusal::NotCounted)?;
    let facts = find_before_sheet(ctx, poll)?;
    counting::append_facts(ctx, &poll.row.id, State::Closed, &facts)
}

fn find_before_sheet(ctx: &mut Context<'_>, poll: &Poll) -> Result<Facts> {
    let counted = count_facts::collect(ctx, poll)?;

    let erasable = ErasableEvents::load(ctx, poll, counted.doubts.clone())?;
    let later = LaterEvents::load(ctx, poll, &counted, erasable)?;
    current::compute(AtCount::of(&counted), later)
}

/// Returns the facts of a poll whose tally sheet is logged, without relying on the log to be up to
/// date.
fn find_current(
    ctx: &mut Context<'_>,
    poll: &Poll,
    log: &Log,
    logged: Option<&Facts>,
) -> Result<Facts> {
    let erasable = match logged {
        Some(logged) if erasure::is_erased(ctx.conn, &poll.row.id)? => {
            ErasableEvents::recall(logged)
        }
        _ => {
            let doubts = doubts::load_after_sheet(ctx, poll, log, logged)?;
            ErasableEvents::load(ctx, poll, doubts)?
        }
    };

    let logged = logged.cloned().unwrap_or_default();
    let later = LaterEvents::load(ctx, poll, &logged, erasable)?;
    current::compute(AtCount::of(&logged), later)
}

fn find_logged(ctx: &mut Context<'_>, log: &Log) -> Result<Option<Facts>> {
    let Some(sheet) = log.sheet_at else { return Ok(None) };
    // The first statement takes up to two entries just before the sheet.
    counting::read_facts(ctx, &log.poll_id, sheet.saturating_sub(2).max(0)..log.size)
}
