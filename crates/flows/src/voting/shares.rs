//! Each unit's share (分摊) of what a poll decides to spend. Shares follow from the amounts and the
//! roll, so they are not stored.
//!
//! They are computed over all units of the extent. The published roll would not do: it lacks owners
//! who have only a parking space and no vote, and their accounts pay too.

use std::sync::Arc;

use yepiao_assembly::board::MAX_FIGURE;
use yepiao_assembly::course::Phase;
use yepiao_assembly::fund::{Cost, Yuan, list_costs};
use yepiao_election::roll::{Roll, UnitAddress, UnitUse, shares};
use yepiao_store::Millis;

use crate::base::cache::Cached;
use crate::base::expiry;
use crate::owners::masked_lists::{ROLL_LOADS, SHORT_TEXT_BYTES};
use crate::owners::rolls;
use crate::voting::counting;
use crate::voting::polls::signed_result::Verdict;
use crate::voting::polls::{self, Poll};
use crate::{Context, Error, Refusal, Result};

/// The shares of all units in all costs of a poll.
#[derive(Debug)]
pub struct ShareTable {
    pub costs: Vec<Cost>,
    /// In the order of the addresses.
    pub units: Vec<UnitShares>,
    /// The area of all units, in 0.01 m².
    pub area: u64,
    /// Whether this splits what the work finally cost, and not the amounts on the ballot.
    pub is_final_sum: bool,
    /// Pairs of a voter's number and a position in `units`, sorted.
    by_voter: Vec<(u32, usize)>,
}

#[derive(Debug)]
pub struct UnitShares {
    pub address: UnitAddress,
    pub purpose: UnitUse,
    /// In 0.01 m².
    pub area: u64,
    /// In fen, one for each cost.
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
    fn new(roll: &Roll, costs: Vec<Cost>) -> Self {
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
        let area = areas.iter().map(|(_, area)| *area).fold(0, u64::saturating_add);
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
            let amount = units.iter().map(|(_, amount)| *amount).fold(0, u64::saturating_add);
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

/// The table of a poll. `None` if it has no cost to split, or there is no roll yet.
pub fn find_table(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Arc<ShareTable>>> {
    let costs = list_costs(&poll.items, &poll.meaning);
    if costs.is_empty() {
        return Ok(None);
    }
    let Some(version) = polls::find_effective_version(ctx, poll)? else { return Ok(None) };
    expiry::check_not_erased(ctx, &version)?;
    let cache = ctx.cache;
    let name = format!("{version} {:?} {costs:?}", poll.extent);
    let build = || -> Result<ShareTable> {
        let _slot = ROLL_LOADS.wait();
        Ok(ShareTable::new(
            &rolls::load_part(ctx, &poll.row.community_id, &version, &poll.extent)?,
            costs.clone(),
        ))
    };
    cache.get_or_load(&name, build).map(Some)
}

/// Like [`find_table`], for everybody. A table is public from the announcement until the result is
/// final.
pub fn find_public_table(ctx: &mut Context<'_>, poll: &Poll) -> Result<Option<Arc<ShareTable>>> {
    let is_public = matches!(
        poll.phase(),
        Phase::Announced | Phase::Open | Phase::Closed | Phase::Counted | Phase::Published
    );
    if is_public { find_table(ctx, poll) } else { Ok(None) }
}

/// The cost of an item, or of the offer that was chosen, if it was carried and the result is final.
pub(crate) fn find_carried_cost(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
) -> Result<Option<Cost>> {
    let costs: Vec<Cost> = list_costs(&poll.items, &poll.meaning)
        .into_iter()
        .filter(|cost| cost.item == item)
        .collect();
    if costs.is_empty() || !matches!(poll.phase(), Phase::Final | Phase::Filed) {
        return Ok(None);
    }
    let result = counting::certified_result(ctx, &poll.row.id)?.result;
    let Some(outcome) = result.items.get(item).map(|item| &item.readings.by_rule) else {
        return Ok(None);
    };
    Ok(costs
        .into_iter()
        .find(|cost| outcome.verdict == Verdict::Carried && cost.offer == outcome.winner))
}

/// All costs that a community's polls have carried, each with the id and the title of its poll. The
/// newest poll is first.
pub fn list_carried_costs(
    ctx: &mut Context<'_>,
    community: &str,
) -> Result<Vec<(String, String, Cost)>> {
    let mut carried = Vec::new();
    for poll in polls::public_page(ctx, community, (Millis::MIN, ""), i64::MAX)?.iter().rev() {
        for item in 0..poll.items.len() {
            carried.extend(
                find_carried_cost(ctx, poll, item)?
                    .map(|cost| (poll.row.id.clone(), poll.title_with_extent(), cost)),
            );
        }
    }
    Ok(carried)
}

/// Splits what the work of an item finally cost, over the same units. The sum must not exceed the
/// amount that was carried.
pub fn split_final_sum(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    amount: u64,
) -> Result<Arc<ShareTable>> {
    let cost = find_carried_cost(ctx, poll, item)?.ok_or(Refusal::CostNotCarried)?;
    if !(1..=cost.amount).contains(&amount) {
        let limit = Yuan(cost.amount);
        let messages = [
            format!(
                "结算金额要大于 0，并且不超过表决通过的 {limit} 元；确实超出的，请在公告栏发结算，并注明超出了表决金额"
            ),
            format!(
                "The final cost must be above 0 and no more than the approved {limit} yuan. If it was higher, post it on the notice board and mark it as over the approved amount"
            ),
        ];
        return Err(Error::field("/final_sum", "above_vote", messages));
    }
    split_any_final_sum(ctx, poll, item, amount)
}

/// Like [`split_final_sum`], for the board, which also publishes a sum above the vote. The cost's
/// name then says so, because a page of the table can hang alone.
pub(crate) fn split_any_final_sum(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    amount: u64,
) -> Result<Arc<ShareTable>> {
    let mut cost = find_carried_cost(ctx, poll, item)?.ok_or(Refusal::CostNotCarried)?;
    let version = poll.row.roll_version_id.as_deref().ok_or(Refusal::CostNotCarried)?;
    if !(1..=MAX_FIGURE).contains(&amount) {
        let messages = [
            "结算金额要大于 0，最多 100 亿元",
            "The final cost must be above 0 and no more than 10 billion yuan",
        ];
        return Err(Error::field("/final_sum", "out_of_range", messages));
    }
    expiry::check_not_erased(ctx, &poll.row.id)?;

    if amount > cost.amount {
        cost.name = format!(
            "{}（含未经表决的 {} 元）",
            cost.name,
            Yuan(amount.saturating_sub(cost.amount))
        );
    }
    let costs = vec![Cost { amount, ..cost }];

    let cache = ctx.cache;
    let name = format!("final {version} {:?} {costs:?}", poll.extent);
    cache.get_or_load(&name, || {
        let _slot = ROLL_LOADS.wait();
        let roll = rolls::load_part(ctx, &poll.row.community_id, version, &poll.extent)?;
        Ok(ShareTable { is_final_sum: true, ..ShareTable::new(&roll, costs.clone()) })
    })
}
