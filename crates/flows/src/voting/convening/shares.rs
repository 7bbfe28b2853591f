//! Computes each unit's share (分摊) of the costs in a poll. Shares are derived from the amounts and
//! the roll, so they are not stored.
//!
//! Costs are split across all units in the poll's scope. The published roll cannot be used, because
//! it omits owners who have only a parking space. They have no vote but still pay a share.
//!
//! A ballot loads the voter's shares for all options at once, so that the server cannot tell which
//! option the voter is considering.

use std::sync::Arc;

use yepiao_assembly::fund::{Cost, list_costs};
use yepiao_election::roll::{Roll, UnitUse, shares};
use yepiao_election::weight::sum_parts;

use crate::base::cache::Cached;
use crate::base::expiry;
use crate::owners::masked_lists::{ROLL_LOADS, SHORT_TEXT_BYTES};
use crate::voting::convening::prelude::*;

/// Every unit's share of each cost in a poll.
#[derive(Debug)]
pub struct ShareTable {
    pub costs: Vec<Cost>,
    /// The units, sorted by address.
    pub units: Vec<UnitShares>,
    /// The area of all units, in 0.01 m².
    pub area: u64,
    /// Whether the table splits the final cost of the work instead of the amounts on the ballot.
    pub is_final_sum: bool,
    /// Pairs of a voter's number and a position in `units`, sorted.
    by_voter: Vec<(u32, usize)>,
}

#[derive(Debug)]
pub struct UnitShares {
    pub address: UnitAddress,
    pub purpose: UnitUse,
    /// The unit's area, in 0.01 m².
    pub area: u64,
    /// The unit's share of each cost, in fen.
    pub amounts: Vec<u64>,
}

/// One voter's share of one cost.
pub struct VoterShare {
    pub item: usize,
    pub offer: Option<usize>,
    /// The sum over `units`, in fen.
    pub amount: u64,
    pub units: Vec<(UnitAddress, u64)>,
}

impl ShareTable {
    pub(crate) fn new(roll: &Roll, costs: Vec<Cost>) -> Self {
        let areas: Vec<(&UnitAddress, u64)> =
            roll.units().iter().map(|unit| (&unit.address, unit.area)).collect();
        let columns: Vec<Vec<u64>> = costs.iter().map(|cost| shares(cost.amount, &areas)).collect();
        let units = roll.units().iter().enumerate().map(|(position, unit)| UnitShares {
            address: unit.address.clone(),
            purpose: unit.purpose,
            area: unit.area,
            amounts: columns.iter().filter_map(|column| column.get(position).copied()).collect(),
        });

        let by_voter = roll
            .voters()
            .iter()
            .flat_map(|voter| voter.units.iter().map(|unit| (voter.number, *unit)))
            .collect();
        let area = sum_parts(areas.iter().map(|(_, area)| *area));
        Self { costs, units: units.collect(), area, is_final_sum: false, by_voter }
    }

    /// The shares of the voter with this number, one for each cost.
    pub fn list_by_voter(&self, number: i64) -> Vec<VoterShare> {
        let first = self.by_voter.partition_point(|(voter, _)| i64::from(*voter) < number);
        let positions =
            self.by_voter.iter().skip(first).take_while(|(voter, _)| i64::from(*voter) == number);
        let own_units: Vec<&UnitShares> =
            positions.filter_map(|(_, position)| self.units.get(*position)).collect();

        let to_share = |(column, cost): (usize, &Cost)| {
            let units: Vec<(UnitAddress, u64)> = own_units
                .iter()
                .filter_map(|unit| Some((unit.address.clone(), *unit.amounts.get(column)?)))
                .collect();
            let amount = sum_parts(units.iter().map(|(_, amount)| *amount));
            VoterShare { item: cost.item, offer: cost.offer, amount, units }
        };
        self.costs.iter().enumerate().map(to_share).collect()
    }
}

/// Tables are cached because anybody can ask for one, and building it decrypts a whole roll.
impl Cached for ShareTable {
    fn size_in_bytes(&self) -> usize {
        let address = SHORT_TEXT_BYTES.saturating_mul(3);
        let amounts = self.costs.len().saturating_mul(size_of::<u64>());
        let unit = size_of::<UnitShares>().saturating_add(address).saturating_add(amounts);
        self.units.len().saturating_mul(unit).saturating_add(size_of_val(self.by_voter.as_slice()))
    }
}

/// Returns a poll's share table, or `None` if it has no costs or there is no roll yet.
pub fn find_table(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Arc<ShareTable>>> {
    let costs = list_costs(&poll.items, &poll.meaning);
    if costs.is_empty() {
        return Ok(None);
    }
    let Some(version) = polls::find_effective_version(ctx, poll)? else { return Ok(None) };
    expiry::check_not_erased(ctx, &version)?;

    let cache = ctx.cache;
    let cache_key = format!("{version} {:?} {costs:?}", poll.scope);
    let build = || -> Result<ShareTable> {
        let _slot = ROLL_LOADS.wait();
        let roll = rolls::load_part(ctx, &poll.row.community_id, &version, &poll.scope)?;
        Ok(ShareTable::new(&roll, costs.clone()))
    };
    cache.get_or_load(&cache_key, build).map(Some)
}

/// Like [`find_table`], but only while the table is public, which is from the announcement until
/// the result is final.
pub fn find_public_table(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Arc<ShareTable>>> {
    let is_public = matches!(
        poll.phase(),
        Phase::Announced | Phase::Open | Phase::Closed | Phase::Counted | Phase::Published
    );
    if is_public { find_table(ctx, poll) } else { Ok(None) }
}
