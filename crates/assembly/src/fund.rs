//! Determines which costs are split among units (分摊), by agreement or otherwise by area (民法典 283).

use std::fmt;

use serde::{Deserialize, Serialize};
use yepiao_election::outcome::Subject;
use yepiao_election::package::AgendaItem;

use crate::meaning::{ItemMeaning, PollMeaning};

/// How a cost is divided between the units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ShareBasis {
    Area,
    /// By the agreement attached to the item. No shares are calculated.
    Agreement,
}

/// An amount that is split over the units by area.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cost {
    /// The item's position.
    pub item: usize,
    /// The offer's position, if the item is a choice.
    pub offer: Option<usize>,
    /// The matter's title or the offer's name.
    pub name: String,
    /// The amount, in fen.
    pub amount: u64,
}

/// Whether owners share this cost, directly or through their fund. Property management fees are
/// excluded.
pub(crate) const fn is_shared(subject: Subject) -> bool {
    matches!(subject, Subject::UseOfFund | Subject::RaisingOfFund | Subject::Rebuilding)
}

/// The costs in the order of the ballot.
pub fn list_costs(items: &[AgendaItem], meaning: &PollMeaning) -> Vec<Cost> {
    let mut costs = Vec::new();
    for (position, item) in items.iter().enumerate() {
        if meaning.of_item(position).resolve(item).share_basis != Some(ShareBasis::Area) {
            continue;
        }

        let to_cost = |offer, name: &str, amount: Option<u64>| {
            Some(Cost { item: position, offer, name: name.to_owned(), amount: amount? })
        };
        match item {
            AgendaItem::Matter(matter) => {
                costs.extend(to_cost(None, &matter.title, matter.amount));
            }
            AgendaItem::Choice(choice) => {
                let offers = choice.offers.iter().enumerate();
                costs.extend(
                    offers.filter_map(|(index, offer)| {
                        to_cost(Some(index), &offer.name, offer.amount)
                    }),
                );
            }
            AgendaItem::Committee(_) => {}
        }
    }
    costs
}

/// The printed sentence giving an item's amount and where to find each flat's share. Returns `None`
/// if there is no amount.
pub fn describe_amount(item: &AgendaItem, meaning: &ItemMeaning) -> Option<String> {
    let AgendaItem::Matter(matter) = item else { return None };
    let shares = match meaning.resolve(item).share_basis {
        None => "",
        Some(ShareBasis::Area) => "按专有部分面积分摊，各户的预计金额见会议公告所附的分摊表。",
        Some(ShareBasis::Agreement) => "各户按约定分摊，见附件。",
    };
    Some(format!("金额：{} 元。{shares}", Yuan(matter.amount?)))
}

/// An amount in fen as it is printed: yuan with two decimals, `"12,000.50"`.
#[derive(Debug, Clone, Copy)]
pub struct Yuan(pub u64);

impl fmt::Display for Yuan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let digits: Vec<char> = self.0.div_euclid(100).to_string().chars().collect();
        let groups: Vec<String> = digits.rchunks(3).rev().map(String::from_iter).collect();
        write!(f, "{}.{:02}", groups.join(","), self.0.rem_euclid(100))
    }
}
