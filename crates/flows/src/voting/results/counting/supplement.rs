//! Keeps a record up to date with what the log discloses after the count.

use std::ops::Range;

use yepiao_election::record::{RecordFormat, Supplement};
use yepiao_store::upkeep::erasure;
use yepiao_store::voting::count;
use yepiao_store::voting::log as logs;

use crate::base::prelude::*;
use crate::voting::results::counting::{read_facts, record_format};

/// Has the record written again if the log states facts that it does not carry yet.
pub(crate) fn update_supplement(ctx: &mut Context<'_>, id: &PollId) -> Result<()> {
    let Some(outcome) = count::outcome(ctx.conn, id)? else { return Ok(()) };
    let Some(log) = logs::by_poll(ctx.conn, id)? else { return Ok(()) };
    if erasure::is_erased(ctx.conn, id)? {
        return Ok(());
    }

    let covered = outcome.supplement_size.unwrap_or(outcome.size);
    if read_facts(ctx, id, covered..log.size)?.is_some() {
        count::extend_supplement(ctx.conn, id, log.size)?;
    }
    Ok(())
}

/// Returns the supplement that covers these `entries` after the count. Every counted record with
/// editions has one, but an older record only if they state facts.
pub(super) fn load_supplement(
    ctx: &mut Context<'_>,
    id: &PollId,
    entries: Range<i64>,
) -> Result<Option<Supplement>> {
    let size = u64::try_from(entries.end)?;
    let start = match record_format(ctx, id)? {
        RecordFormat::TwoEditions => 0,
        RecordFormat::Single => entries.start,
    };

    let facts = read_facts(ctx, id, start..entries.end)?;
    Ok(facts.map(|facts| Supplement { facts, size }))
}

/// Whether a poll's record is waiting to be written again.
pub fn is_record_outdated(ctx: &mut Context<'_>, id: &PollId) -> Result<bool> {
    let outcome = count::outcome(ctx.conn, id)?;
    Ok(outcome.is_some_and(|outcome| outcome.is_revised() && outcome.corrected_record.is_none()))
}
