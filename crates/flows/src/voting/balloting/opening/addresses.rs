//! Looks up voters on a frozen list by flat. The table has no index for this and the lookup is
//! public, so the mapping is cached in memory.

use yepiao_store::voting::voter::{self, VoterAddresses};

use crate::base::cache::Cached;
use crate::base::prelude::*;
use crate::owners::masked_lists::SHORT_TEXT_BYTES;

/// Maps each unit to the numbers of its voters.
struct VotersByUnit(HashMap<UnitAddress, Vec<i64>>);

impl Cached for VotersByUnit {
    fn size_in_bytes(&self) -> usize {
        // An address consists of three strings, and the voter numbers take about as much space as
        // one more.
        self.0.len().saturating_mul(
            size_of::<(UnitAddress, Vec<i64>)>().saturating_add(SHORT_TEXT_BYTES.saturating_mul(4)),
        )
    }
}

/// Returns the numbers of the voters who own a unit. Also finds owners of several flats whose slip
/// went to another flat.
pub(crate) fn list_voters_of_unit(
    ctx: &mut Context<'_>,
    poll: &PollId,
    unit: &UnitAddress,
) -> Result<Vec<i64>> {
    let Some(list) = voter::find_voter_list(ctx.conn, poll)? else { return Ok(Vec::new()) };

    // The cache key includes the time, because a list can be frozen again after a restore.
    let cache = ctx.cache;
    let cache_key = format!("{poll} {}", list.frozen_at.as_millis());
    let voters = cache.get_or_load(&cache_key, || load_voters_by_unit(ctx, poll))?;
    Ok(voters.0.get(unit).cloned().unwrap_or_default())
}

fn load_voters_by_unit(ctx: &mut Context<'_>, poll: &PollId) -> Result<VotersByUnit> {
    let mut voters: HashMap<UnitAddress, Vec<i64>> = HashMap::new();
    for VoterAddresses { number, building, stair, room, other_units, .. } in
        voter::list_addresses(ctx.conn, poll)?
    {
        let others: Vec<UnitAddress> = column::from_json("poll_voters.other_units", &other_units)?;
        for unit in others.into_iter().chain([UnitAddress { building, stair, room }]) {
            voters.entry(unit).or_default().push(number);
        }
    }
    Ok(VotersByUnit(voters))
}
