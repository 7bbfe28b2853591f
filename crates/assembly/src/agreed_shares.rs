//! Splits a cost by agreed weights (民法典 283). This is usual for lifts, where higher floors pay
//! more.

use std::collections::{BTreeMap, HashMap};

use serde::{Deserialize, Serialize};
use yepiao_election::roll::{UnitAddress, shares};

/// Weights are in hundredths, because agreements often use factors such as 1.15.
const ONE_PART: u64 = 100;

/// A flat that pays.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payer {
    pub unit: UnitAddress,
    pub weight: u64,
}

/// The range of shares paid by flats on one floor, in fen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FloorShare {
    /// The floor, or `None` for flats whose floor is unknown.
    pub floor: Option<u16>,
    pub least: u64,
    pub most: u64,
}

/// Suggests a weight of zero for the ground floor, plus one part for each floor above it.
pub fn suggest_weight(floor: Option<u16>) -> u64 {
    floor.map_or(0, |floor| u64::from(floor.saturating_sub(1)).saturating_mul(ONE_PART))
}

/// Each payer's share in fen, in the order given.
pub fn split(amount: u64, payers: &[Payer]) -> Vec<u64> {
    shares(amount, &payers.iter().map(|payer| (&payer.unit, payer.weight)).collect::<Vec<_>>())
}

/// Groups shares by floor for publication, since listing flats would reveal who agreed.
pub fn group_by_floor(
    amount: u64,
    payers: &[Payer],
    floor_by_unit: &HashMap<UnitAddress, u16>,
) -> Vec<FloorShare> {
    let mut floors: BTreeMap<Option<u16>, FloorShare> = BTreeMap::new();
    for (payer, share) in payers.iter().zip(split(amount, payers)) {
        let floor = floor_by_unit.get(&payer.unit).copied();
        let range = floors.entry(floor).or_insert(FloorShare { floor, least: share, most: share });
        range.least = range.least.min(share);
        range.most = range.most.max(share);
    }
    floors.into_values().collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::spelling::floor::find_floors;

    #[test]
    fn higher_floors_pay_more_and_shares_sum_to_the_total() {
        let payers = [("201", 2), ("202", 2), ("301", 3), ("401", 4)].map(|(room, floor)| Payer {
            unit: UnitAddress { building: "3".into(), stair: "1".into(), room: room.into() },
            weight: suggest_weight(Some(floor)),
        });
        assert_eq!(split(1_004, &payers), [144, 143, 287, 430]);
        let floors =
            group_by_floor(1_004, &payers, &find_floors(payers.iter().map(|payer| &payer.unit)))
                .into_iter()
                .map(|share| (share.floor, share.least, share.most));
        assert_eq!(
            floors.collect::<Vec<_>>(),
            [(Some(2), 143, 144), (Some(3), 287, 287), (Some(4), 430, 430)]
        );
    }
}
