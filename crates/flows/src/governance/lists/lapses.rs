//! Previews how a new version of the roll would affect the running lists.

use yepiao_assembly::list::{Purpose, Status};
use yepiao_election::roll::Roll;

use crate::governance::lists::voters::Electorate;
use crate::governance::lists::{self, NamedList, lines};
use crate::voting::convening::prelude::*;

/// Counts the valid responses that would stop counting under `roll`. `holder_keys` contains the
/// lookup keys of its right holders.
pub(crate) fn count_lapsing_responses(
    ctx: &mut Context<'_>,
    community: &CommunityId,
    roll: &Roll,
    holder_keys: &[OwnerId],
) -> Result<u64> {
    let mut running =
        lists::list_newest(ctx, community, |row| lists::is_public(row) && row.ended_at.is_none())?;
    running.retain(|list| list.row.purpose != Purpose::Comments && list.accepts_responses(ctx.now));
    let Some(version) = rolls::latest(ctx, community)?.filter(|_| !running.is_empty()) else {
        return Ok(0);
    };

    // Decrypt the roll once for all lists.
    let current = rolls::open(ctx, community, &version.id)?;
    let mut lapsing = 0_usize;
    for list in &running {
        let scope = &list.content.scope;
        let before = Electorate::from_roll(
            ctx,
            &version.id,
            &current.roll,
            &|holder| current.holder_key(holder),
            scope,
        )?;
        let after = Electorate::from_roll(
            ctx,
            &version.id,
            roll,
            &|holder| holder_keys.get(holder),
            scope,
        )?;

        let opened = lines::load_decrypted_responses(ctx, list)?;
        let before = list_counted_responses(list, &before, opened.clone());
        let after = list_counted_responses(list, &after, opened);
        lapsing = lapsing.saturating_add(before.difference(&after).count());
    }

    Ok(u64::try_from(lapsing)?)
}

/// The numbers of the responses that count.
fn list_counted_responses(
    list: &NamedList,
    electorate: &Electorate,
    opened: Vec<lines::OpenedLine>,
) -> BTreeSet<i64> {
    let ranked_lines = lines::rank_responses(list, electorate, opened);
    ranked_lines
        .iter()
        .filter(|line| line.status == Status::Counts)
        .map(|line| line.row.number)
        .collect()
}
