//! Lists the differences between two versions of a roll, unit by unit, in a form that may be
//! published.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::build::{Roll, Unit};
use super::mask::masked_name;
use super::order;
use super::row::{UnitAddress, UnitUse};

/// A fact of a unit that differs. Only its name: a certificate, a share or a number is not public.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Facet {
    /// 用途.
    Use,
    /// 专有面积.
    Area,
    /// 面积依据.
    AreaBasis,
    /// 权证号.
    Certificate,
    /// Who holds it: name or number.
    Holders,
    /// 份额.
    Share,
    /// 建设单位持有.
    Developer,
    /// 表决代表.
    Representative,
    /// 监护人 of a holder.
    Guardian,
}

/// A unit in one version, as published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Shown {
    /// 用途.
    #[serde(rename = "use")]
    pub purpose: UnitUse,
    /// In 0.01 m².
    pub area: u64,
    /// `王**`, sorted, joined by `、`.
    pub name: String,
}

/// A difference in one unit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The unit.
    pub address: UnitAddress,
    /// In the older version; `None`: added.
    pub before: Option<Shown>,
    /// In the newer version; `None`: removed.
    pub after: Option<Shown>,
    /// What differs; empty if the unit was added or removed.
    pub facets: BTreeSet<Facet>,
}

impl Roll {
    /// The differences from `older`, by building, stair and room. If there are none, both have the
    /// same voters, provided that they count by the same rule.
    pub fn changes_since(&self, older: &Self) -> Vec<Change> {
        let mut old = older.units.iter().peekable();
        let mut new = self.units.iter().peekable();
        let mut changes = Vec::new();
        // Both lists are in order.
        while let Some(address) = [old.peek(), new.peek()]
            .into_iter()
            .flatten()
            .map(|unit| &unit.address)
            .min_by(|one, other| order::compare(one, other))
        {
            let before = old.next_if(|unit| unit.address == *address);
            let after = new.next_if(|unit| unit.address == *address);
            let facets = match (before, after) {
                (Some(before), Some(after)) if older.to_plain(before) == self.to_plain(after) => {
                    continue;
                }
                (Some(before), Some(after)) => facets(&older.facts(before), &self.facts(after)),
                _ => BTreeSet::new(),
            };
            if facets.is_empty() && before.is_some() && after.is_some() {
                continue;
            }
            let before = before.map(|unit| older.shown(unit));
            let after = after.map(|unit| self.shown(unit));
            changes.push(Change { address: address.clone(), before, after, facets });
        }
        changes
    }

    fn shown(&self, unit: &Unit) -> Shown {
        let holders = unit.holders.iter().filter_map(|(holder, _)| self.holders.get(*holder));
        let mut names: Vec<String> =
            holders.map(|holder| masked_name(&holder.name, holder.kind())).collect();
        names.sort();
        Shown { purpose: unit.purpose, area: unit.area, name: names.join("、") }
    }

    /// A unit with its right holders resolved, comparable across versions. Most units are
    /// unchanged, and this is cheaper than their facts.
    fn to_plain(&self, unit: &Unit) -> (Unit, Vec<Option<&super::Holder>>) {
        let holders = unit.holders.iter().map(|(holder, _)| self.holders.get(*holder)).collect();
        let mut unit = unit.clone();
        unit.holders.iter_mut().for_each(|(holder, _)| *holder = 0);
        (unit, holders)
    }

    /// All facts of a unit as texts to compare, with holders by identity instead of position.
    fn facts(&self, unit: &Unit) -> [(Facet, String); 9] {
        let each = |of: &dyn Fn(&super::Holder, &Option<String>) -> String| {
            let holders = unit
                .holders
                .iter()
                .filter_map(|(holder, share)| Some((self.holders.get(*holder)?, share)));
            let mut texts: Vec<String> = holders.map(|(holder, share)| of(holder, share)).collect();
            texts.sort();
            format!("{texts:?}")
        };
        let who = |holder: &super::Holder| {
            let number =
                holder.identity.as_ref().map(|identity| (identity.kind, identity.number.as_str()));
            format!("{:?} {number:?}", holder.name)
        };
        [
            (Facet::Use, format!("{:?}", unit.purpose)),
            (Facet::Area, unit.area.to_string()),
            (Facet::AreaBasis, format!("{:?}", unit.area_basis)),
            (Facet::Certificate, format!("{:?}", unit.certificates)),
            (Facet::Holders, each(&|holder, _| who(holder))),
            (Facet::Share, each(&|holder, share| format!("{} {share:?}", who(holder)))),
            (Facet::Developer, format!("{:?}", unit.developer)),
            (Facet::Representative, format!("{:?}", unit.representative)),
            (Facet::Guardian, each(&|holder, _| format!("{} {:?}", who(holder), holder.guardian))),
        ]
    }
}

fn facets(before: &[(Facet, String); 9], after: &[(Facet, String); 9]) -> BTreeSet<Facet> {
    let pairs = before
        .iter()
        .zip(after)
        .filter(|(before, after)| before != after)
        .map(|((facet, _), _)| *facet);
    let mut facets: BTreeSet<Facet> = pairs.collect();
    // Other holders have other shares and guardians: one change, not three.
    if facets.contains(&Facet::Holders) {
        facets.remove(&Facet::Share);
        facets.remove(&Facet::Guardian);
    }
    facets
}
