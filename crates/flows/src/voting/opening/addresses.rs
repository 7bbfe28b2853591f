//! Finds the voters of a frozen list by a flat. The table has no index for that, and anybody may
//! ask, so it is kept in memory.

use std::collections::HashMap;

use yepiao_election::roll::UnitAddress;
use yepiao_store::voting::voter::{self, VoterAddresses};

use crate::base::cache::Cached;
use crate::base::column;
use crate::owners::masked_lists::SHORT_TEXT_BYTES;
use crate::{Context, Result};

/// The voters' numbers, by each of their units.
struct VotersByUnit(HashMap<UnitAddress, Vec<i64>>);

impl Cached for VotersByUnit {
    fn size_in_bytes(&self) -> usize {
        // An address has three texts, and the numbers take as much as a fourth.
        self.0.len().saturating_mul(
            size_of::<(UnitAddress, Vec<i64>)>().saturating_add(SHORT_TEXT_BYTES.saturating_mul(4)),
        )
    }
}

/// Returns the numbers of the voters who own a unit. Also finds owners of several flats whose slip
/// went to another flat.
pub(crate) fn list_voters_of_unit(
    ctx: &mut Context<'_>,
    poll: &str,
    unit: &UnitAddress,
) -> Result<Vec<i64>> {
    let Some(list) = voter::find_voter_list(ctx.conn, poll)? else { return Ok(Vec::new()) };
    // After a restore, a poll can be frozen once more.
    let cache = ctx.cache;
    let name = format!("{poll} {}", list.frozen_at);
    let voters = cache.get_or_load(&name, || load_voters_by_unit(ctx, poll))?;
    Ok(voters.0.get(unit).cloned().unwrap_or_default())
}

fn load_voters_by_unit(ctx: &mut Context<'_>, poll: &str) -> Result<VotersByUnit> {
    let mut voters: HashMap<UnitAddress, Vec<i64>> = HashMap::new();
    for VoterAddresses { number, building, stair, room, other_units } in
        voter::list_addresses(ctx.conn, poll)?
    {
        let others: Vec<UnitAddress> = column::from_json("poll_voters.other_units", &other_units)?;
        for unit in others.into_iter().chain([UnitAddress { building, stair, room }]) {
            voters.entry(unit).or_default().push(number);
        }
    }
    Ok(VotersByUnit(voters))
}
