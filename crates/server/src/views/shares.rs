//! Each unit's share (分摊) of the costs proposed in a poll.

use yepiao_assembly::fund::Cost;
use yepiao_election::roll::{UnitAddress, UnitUse};
use yepiao_flows::voting::convening::shares::{ShareTable, UnitShares, VoterShare};

use crate::http::page::Page;
use crate::prelude::*;

/// The costs of a poll, and a page of the units over which they are split by area. All shares are
/// estimates.
#[response]
pub struct Shares {
    costs: Vec<SharedCost>,
    /// The total area of all units in scope, including parking spaces, in 0.01 m².
    area_centi_m2: u64,
    /// The number of units in scope.
    unit_count: usize,
    #[serde(flatten)]
    page: Page<UnitShare>,
}

/// The cost of a proposal or an offer.
#[response]
struct SharedCost {
    /// The position of the question, from 0.
    item: usize,
    /// The position of the offer, from 0. Missing for a matter.
    offer: Option<usize>,
    /// The matter's title or the offer's name.
    name: String,
    /// The total cost, in fen.
    amount: u64,
}

/// A unit with its shares.
#[response]
struct UnitShare {
    #[serde(flatten)]
    unit: Address,
    #[serde(rename = "use")]
    purpose: UnitUse,
    area_centi_m2: u64,
    /// The unit's share of each entry in `costs`, in fen.
    amounts: Vec<u64>,
}

impl Shares {
    /// Builds the page that starts after `skip` rows. If `address` is given, only that unit is
    /// included.
    pub fn new(
        table: &ShareTable,
        address: Option<&UnitAddress>,
        skip: usize,
        fetch_limit: i64,
    ) -> Self {
        let to_cost = |Cost { item, offer, name, amount }| SharedCost { item, offer, name, amount };
        let rows = (1_usize..).zip(&table.units).skip(skip);
        let rows = rows.filter(|(_, unit)| address.is_none_or(|address| *address == unit.address));
        let rows: Vec<(usize, &UnitShares)> =
            rows.take(usize::try_from(fetch_limit).unwrap_or(0)).collect();

        let to_view = |(_, unit): (usize, &UnitShares)| UnitShare {
            unit: unit.address.clone().into(),
            purpose: unit.purpose,
            area_centi_m2: unit.area,
            amounts: unit.amounts.clone(),
        };

        Self {
            costs: table.costs.iter().cloned().map(to_cost).collect(),
            area_centi_m2: table.area,
            unit_count: table.units.len(),
            page: Page::new(rows, fetch_limit, |(number, _)| [number.to_string()], to_view),
        }
    }
}

/// A voter's estimated share of the cost of a proposal or an offer.
#[response]
pub struct OwnShare {
    /// The position of the question, from 0.
    item: usize,
    /// The position of the offer, from 0. Missing for a matter.
    offer: Option<usize>,
    /// The total for all of the voter's units, in fen.
    amount: u64,
    units: Vec<OwnUnitShare>,
}

/// The share of one of a voter's units.
#[response]
struct OwnUnitShare {
    #[serde(flatten)]
    unit: Address,
    /// The unit's share, in fen.
    amount: u64,
}

impl From<VoterShare> for OwnShare {
    fn from(VoterShare { item, offer, amount, units }: VoterShare) -> Self {
        let units = units
            .into_iter()
            .map(|(unit, amount)| OwnUnitShare { unit: unit.into(), amount })
            .collect();
        Self { item, offer, amount, units }
    }
}
