//! Lists the differences between two versions of a roll, unit by unit, in a form that may be
//! published.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use super::build::{Roll, Unit};
use super::mask::masked_name;
use super::order;
use super::row::{UnitAddress, UnitUse};

/// A field of a unit that has changed. Values are omitted, because certificate numbers, shares and
/// ID numbers are private.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Facet {
    /// The unit's use (用途).
    Use,
    /// The floor area (专有面积).
    Area,
    /// The source of the area (面积依据).
    AreaBasis,
    /// The title certificate number (权证号).
    Certificate,
    /// A holder's name or ID number.
    Holders,
    /// An ownership share (份额).
    Share,
    /// Whether the developer holds the unit (建设单位持有).
    Developer,
    /// The voting representative (表决代表).
    Representative,
    /// A holder's guardian (监护人).
    Guardian,
}

/// The public details of a unit in one version of the roll.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Shown {
    /// The unit's use (用途).
    #[serde(rename = "use")]
    pub purpose: UnitUse,
    /// In 0.01 m².
    pub area: u64,
    /// The masked names, such as `王**`, sorted and joined by `、`.
    pub name: String,
}

/// A difference in one unit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Change {
    /// The unit.
    pub address: UnitAddress,
    /// The old details, or `None` if the unit was added.
    pub before: Option<Shown>,
    /// The new details, or `None` if the unit was removed.
    pub after: Option<Shown>,
    /// The changed fields. Empty if the unit was added or removed.
    pub facets: BTreeSet<Facet>,
}

impl Roll {
    /// Lists the changes since `older`, sorted by address. If there are none and the counting rule
    /// is the same, both rolls have the same voters.
    pub fn changes_since(&self, older: &Self) -> Vec<Change> {
        let mut old = older.units.iter().peekable();
        let mut new = self.units.iter().peekable();
        let mut changes = Vec::new();

        // Both lists are sorted by address, so they can be merged in one pass.
        while let Some(address) = [old.peek(), new.peek()]
            .into_iter()
            .flatten()
            .map(|unit| &unit.address)
            .min_by(|one, other| order::compare(one, other))
        {
            let before = old.next_if(|unit| unit.address == *address);
            let after = new.next_if(|unit| unit.address == *address);
            let facets = match (before, after) {
                (Some(before), Some(after))
                    if older.resolve_holders(before) == self.resolve_holders(after) =>
                {
                    continue;
                }
                (Some(before), Some(after)) => {
                    facets(&older.comparable_fields(before), &self.comparable_fields(after))
                }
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

    /// Resolves a unit's holders so that it can be compared across versions. Most units are
    /// unchanged, and this is cheaper than comparing each field as text.
    fn resolve_holders(&self, unit: &Unit) -> (Unit, Vec<Option<&super::Holder>>) {
        let holders = unit.holders.iter().map(|(holder, _)| self.holders.get(*holder)).collect();
        let mut unit = unit.clone();
        unit.holders.iter_mut().for_each(|(holder, _)| *holder = 0);
        (unit, holders)
    }

    /// Formats each field of a unit for comparison, identifying holders by name and ID number.
    fn comparable_fields(&self, unit: &Unit) -> [(Facet, String); 9] {
        let for_holders = |describe: &dyn Fn(&super::Holder, &Option<String>) -> String| {
            let holders = unit
                .holders
                .iter()
                .filter_map(|(holder, share)| Some((self.holders.get(*holder)?, share)));
            let mut texts: Vec<String> =
                holders.map(|(holder, share)| describe(holder, share)).collect();
            texts.sort();
            format!("{texts:?}")
        };
        let identify = |holder: &super::Holder| {
            let number =
                holder.identity.as_ref().map(|identity| (identity.kind, identity.number.as_str()));
            format!("{:?} {number:?}", holder.name)
        };

        [
            (Facet::Use, format!("{:?}", unit.purpose)),
            (Facet::Area, unit.area.to_string()),
            (Facet::AreaBasis, format!("{:?}", unit.area_basis)),
            (Facet::Certificate, format!("{:?}", unit.certificates)),
            (Facet::Holders, for_holders(&|holder, _| identify(holder))),
            (Facet::Share, for_holders(&|holder, share| format!("{} {share:?}", identify(holder)))),
            (Facet::Developer, format!("{:?}", unit.developer)),
            (Facet::Representative, format!("{:?}", unit.representative)),
            (
                Facet::Guardian,
                for_holders(&|holder, _| format!("{} {:?}", identify(holder), holder.guardian)),
            ),
        ]
    }
}

fn facets(before: &[(Facet, String); 9], after: &[(Facet, String); 9]) -> BTreeSet<Facet> {
    let changed = before.iter().zip(after).filter(|(before, after)| before != after);
    let pairs = changed.map(|((facet, _), _)| *facet);
    let mut facets: BTreeSet<Facet> = pairs.collect();

    // A change of holders implies new shares and guardians, so report it only once.
    if facets.contains(&Facet::Holders) {
        facets.remove(&Facet::Share);
        facets.remove(&Facet::Guardian);
    }
    facets
}
