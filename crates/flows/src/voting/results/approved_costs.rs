//! The costs that a final result approved, and the split of what they came to in the end.

use std::sync::Arc;

use yepiao_assembly::board::MAX_FIGURE;
use yepiao_assembly::fund::{Cost, Yuan, list_costs};

use crate::base::expiry;
use crate::owners::masked_lists::ROLL_LOADS;
use crate::voting::convening::polls::signed_result::Verdict;
use crate::voting::convening::prelude::*;
use crate::voting::convening::shares::ShareTable;
use crate::voting::results::counting;

/// Returns the cost of an approved proposal or winning option, once the result is final.
pub(crate) fn find_approved_cost(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
) -> Result<Option<Cost>> {
    let mut costs = list_costs(&poll.items, &poll.meaning);
    costs.retain(|cost| cost.item == item);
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

/// Lists all costs approved in a community's polls, newest poll first, each with its poll's id and
/// title.
pub fn list_approved_costs(
    ctx: &mut Context<'_>,
    community: &CommunityId,
) -> Result<Vec<(PollId, String, Cost)>> {
    let mut carried = Vec::new();
    for poll in polls::public_page(ctx, community, TimeCursor::START, i64::MAX)?.iter().rev() {
        for item in 0..poll.items.len() {
            carried.extend(
                find_approved_cost(ctx, poll, item)?
                    .map(|cost| (poll.row.id.clone(), poll.title_with_scope(), cost)),
            );
        }
    }
    Ok(carried)
}

/// Splits an item's final cost across the same units as the estimate. The cost must not exceed the
/// approved amount.
pub fn split_final_sum(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    amount: u64,
) -> Result<Arc<ShareTable>> {
    let cost = find_approved_cost(ctx, poll, item)?.ok_or(Refusal::CostNotCarried)?;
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

/// Like [`split_final_sum`], but allows a cost above the approved amount, for the notice board. The
/// excess is then stated in the cost's name, because each page of the table may be posted
/// separately.
pub(crate) fn split_any_final_sum(
    ctx: &mut Context<'_>,
    poll: &Poll,
    item: usize,
    amount: u64,
) -> Result<Arc<ShareTable>> {
    let mut cost = find_approved_cost(ctx, poll, item)?.ok_or(Refusal::CostNotCarried)?;
    let version = poll.row.roll_version_id.as_ref().ok_or(Refusal::CostNotCarried)?;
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
    let cache_key = format!("final {version} {:?} {costs:?}", poll.scope);
    cache.get_or_load(&cache_key, || {
        let _slot = ROLL_LOADS.wait();
        let roll = rolls::load_part(ctx, &poll.row.community_id, version, &poll.scope)?;
        let mut table = ShareTable::new(&roll, costs.clone());
        table.is_final_sum = true;
        Ok(table)
    })
}
