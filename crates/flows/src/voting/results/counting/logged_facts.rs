//! Writes a poll's facts to its log, and reads them back with their areas.

use std::ops::Range;

use yepiao_election::disclosure::Facts;
use yepiao_election::log::leaf::{Entry, Leaf, State};
use yepiao_election::record::{self, RecordFormat};
use yepiao_store::voting::{exact_facts, log as logs};

use crate::base::prelude::*;
use crate::voting::convening::log;
use crate::voting::results::counting::editions::{PublishingKeys, load_turnout, record_format};

/// Logs the facts of a poll whose last logged state is `state`.
pub(crate) fn append_facts(
    ctx: &mut Context<'_>,
    id: &PollId,
    state: State,
    facts: &Facts,
) -> Result<()> {
    if record_format(ctx, id)? == RecordFormat::Single {
        for reason in facts.to_reasons().or_corrupt("log_leaves.leaf")? {
            log::append(ctx, id, Entry::State { state, reason: Some(reason) })?;
        }
        return Ok(());
    }

    let turnout = digest_turnout(ctx, id)?;
    let (entry, document) = PublishingKeys::load(ctx, id)?.publisher().facts(facts, turnout)?;
    let index = log::append(ctx, id, entry)?.leaf.index;
    Ok(exact_facts::add(ctx.conn, id, i64::try_from(index)?, &document)?)
}

/// The turnout cannot change once the log has closed, so only the first entry has to compute it.
fn digest_turnout(ctx: &mut Context<'_>, id: &PollId) -> Result<Digest> {
    let Some((index, _)) = exact_facts::find_last(ctx.conn, id, 0..i64::MAX)? else {
        return Ok(Digest::of(&load_turnout(ctx, id)?.to_bytes().or_corrupt("turnout.json")?));
    };

    match log::leaf(ctx, id, index)?.entry {
        Entry::Facts { turnout, .. } => Ok(turnout),
        _ => Err(inconsistent(id, "has exact facts that its log does not name")),
    }
}

/// Returns the last facts that these log entries state.
pub(crate) fn read_facts(
    ctx: &mut Context<'_>,
    id: &PollId,
    entries: Range<i64>,
) -> Result<Option<Facts>> {
    if record_format(ctx, id)? == RecordFormat::TwoEditions {
        let last = exact_facts::find_last(ctx.conn, id, entries)?;
        let facts = last.map(|(_, document)| record::read_facts(&document));
        return Ok(facts.transpose().or_corrupt("exact_facts.document")?);
    }

    let rows = logs::leaves(ctx.conn, id, entries)?;
    let mut latest = None;
    for row in rows.iter().filter(|row| Facts::may_be_in(row.leaf.as_bytes())) {
        let leaf = Leaf::parse(row.leaf.as_bytes()).or_corrupt("log_leaves.leaf")?;
        Facts::update(&mut latest, &leaf.entry).or_corrupt("log_leaves.leaf")?;
    }
    Ok(latest)
}
