//! Finds the votes that a restore from a backup may have lost.

use yepiao_election::disclosure::{Addendum, LostEntries};
use yepiao_election::log::leaf::Entry;
use yepiao_election::log::loss::Loss;
use yepiao_store::voting::log::{self as logs, Log};

use crate::base::cache::Cached;
use crate::base::prelude::*;
use crate::voting::convening::log::{self, lost_receipts};

struct Weighed(Option<Addendum>);

impl Cached for Weighed {
    fn size_in_bytes(&self) -> usize {
        // The cache's key outweighs the value.
        2048
    }
}

/// Returns the addendum that replaces the `logged` one.
pub(super) fn find(
    ctx: &mut Context<'_>,
    id: &PollId,
    logged: Option<Addendum>,
) -> Result<Option<Addendum>> {
    let mut losses: Vec<_> = log::losses(ctx, id)?.into_iter().map(|(loss, _)| loss).collect();
    if losses.is_empty() {
        return Ok(logged);
    }

    let log = logs::by_poll(ctx.conn, id)?.ok_or(Error::NotFound)?;
    let sheet = u64::try_from(log.sheet_at.unwrap_or(log.size))?;
    losses.retain(|loss| loss.kept <= sheet);

    // Weighing reads every voter, so only a newly declared loss repeats it.
    let known = if let Some(Addendum::EntriesLost { count, .. }) = logged { count } else { 0 };
    if LostEntries::count(&losses) == known {
        return Ok(logged);
    }

    let cache = ctx.cache;
    let weighed = cache.get_or_load(&format!("{id} {}", log.parts), || {
        load(ctx, &log, losses.clone()).map(|entries| Weighed(entries.to_addendum()))
    })?;
    Ok(weighed.0.clone())
}

fn load(ctx: &mut Context<'_>, log: &Log, losses: Vec<Loss>) -> Result<LostEntries> {
    let mut voters = HashMap::new();
    for row in logs::list_participations(ctx.conn, &log.poll_id)? {
        let standing = log::to_standing(&row)?;
        voters.insert(row.credential, standing);
    }

    // Verifiers would not see a later receipt.
    let end = log.sheet_at.unwrap_or(log.size);
    let receipts = lost_receipts::list_ballots(ctx, &log.poll_id, end)?.into_iter();
    Ok(LostEntries {
        losses,
        close: find_close(ctx, &log.poll_id, end)?,
        revote: log.revote,
        conflict: log.conflict,
        receipts: receipts
            .filter_map(|(index, voter)| Some((index, *voters.get(&voter)?)))
            .collect(),
        voters: voters.into_values().collect(),
    })
}

/// Searches backwards from `end`, because few entries lie between `close` and the tally sheet.
fn find_close(ctx: &mut Context<'_>, id: &PollId, end: i64) -> Result<Option<u64>> {
    for index in (0..end).rev() {
        let leaf = log::leaf(ctx, id, index)?;
        match leaf.entry {
            Entry::Close => return Ok(Some(leaf.index)),
            Entry::Ballot { .. } | Entry::Paper { .. } => break,
            _ => {}
        }
    }
    Ok(None)
}
