//! Public lists of voters, kept in memory: the roll that hangs out (名册公示), and who took part (参加名单).
//!
//! A list has tens of thousands of voters, visitors see 50 at a time, and it never changes. So it is read once, and a page costs
//! what it shows.

use std::cmp::Ordering;
use std::sync::{Arc, Mutex, PoisonError};

use super::Error;
use crate::assembly::roll_import::typed;
use crate::election::roll::{MaskedRoll, MaskedVoter, Totals, UnitAddress};

/// Most voters in all lists that are kept, about 50 MB. The list read last is kept whatever its length.
const MOST: usize = 200_000;

/// A list of voters as published.
pub(crate) struct MaskedList {
    roll: MaskedRoll,
    /// Where each unit is in `roll`: position of the voter, then of the unit. Sorted by address.
    units: Vec<(usize, usize)>,
    /// The buildings whose names have a part of the estate.
    in_parts: Vec<String>,
}

/// The parts of an address, in the order in which units are sorted here.
fn parts(address: &UnitAddress) -> [&str; 3] {
    [&address.building, &address.stair, &address.room]
}

impl MaskedList {
    /// Takes voters in the order of their numbers.
    pub(crate) fn new(mut roll: MaskedRoll) -> Self {
        roll.voters.iter_mut().for_each(|voter| voter.units.shrink_to_fit());
        let of_voter = |(at, voter): (usize, &MaskedVoter)| (0..voter.units.len()).map(move |unit| (at, unit));
        let mut units: Vec<(usize, usize)> = roll.voters.iter().enumerate().flat_map(of_voter).collect();
        units.sort_by(|one, other| address(&roll, *one).map(parts).cmp(&address(&roll, *other).map(parts)));
        let mut buildings: Vec<&String> = units.iter().filter_map(|at| Some(&address(&roll, *at)?.building)).collect();
        buildings.dedup();
        let in_parts = buildings.into_iter().filter(|name| typed::part_of(name).is_some()).cloned().collect();
        Self { roll, units, in_parts }
    }

    /// Returns a typed address as this list has it.
    fn spell(&self, unit: &UnitAddress) -> UnitAddress {
        let is_listed = |own: &UnitAddress| {
            self.units.binary_search_by_key(&Some(parts(own)), |at| address(&self.roll, *at).map(parts)).is_ok()
        };
        typed::exact_addresses(unit).into_iter().find(is_listed).unwrap_or_else(|| {
            let full = typed::full_address(unit);
            UnitAddress { building: typed::building_on_roll(&full.building, &self.in_parts), ..full }
        })
    }

    /// The totals of the whole roll.
    pub(crate) const fn totals(&self) -> Totals {
        self.roll.totals
    }

    /// A page of voters after a number. `unit` filters by a unit, in any spelling.
    pub(crate) fn page(&self, unit: Option<&UnitAddress>, after: u32, limit: usize) -> Vec<MaskedVoter> {
        let Some(unit) = unit.map(|unit| self.spell(unit)) else {
            let first = self.roll.voters.partition_point(|voter| voter.number <= after);
            return self.roll.voters.iter().skip(first).take(limit).cloned().collect();
        };
        self.find(&unit, after, limit)
    }

    /// The same for a unit that is spelt as on the list.
    pub(super) fn find(&self, unit: &UnitAddress, after: u32, limit: usize) -> Vec<MaskedVoter> {
        let compared = |at: &(usize, usize)| address(&self.roll, *at).map(parts).cmp(&Some(parts(unit)));
        let first = self.units.partition_point(|at| compared(at) == Ordering::Less);
        let same = self.units.iter().skip(first).take_while(|at| compared(at) == Ordering::Equal);
        // Sorting keeps units with the same address in the order of their voters.
        let mut voters: Vec<&MaskedVoter> = same.filter_map(|(at, _)| self.roll.voters.get(*at)).collect();
        voters.dedup_by_key(|voter| voter.number);
        voters.into_iter().filter(|voter| voter.number > after).take(limit).cloned().collect()
    }
}

fn address(roll: &MaskedRoll, (voter, unit): (usize, usize)) -> Option<&UnitAddress> {
    Some(&roll.voters.get(voter)?.units.get(unit)?.address)
}

/// The lists that are kept.
pub(crate) struct MaskedLists {
    /// Most voters in all of them.
    most: usize,
    /// By name, the one asked for last at the end.
    kept: Mutex<Vec<(String, Arc<MaskedList>)>>,
    /// Held while a list is read, because many visitors need the same one at once when it is published.
    reading: Mutex<()>,
}

impl Default for MaskedLists {
    fn default() -> Self {
        Self { most: MOST, kept: Mutex::default(), reading: Mutex::default() }
    }
}

impl std::fmt::Debug for MaskedLists {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("MaskedLists")
    }
}

impl MaskedLists {
    /// The list with this name, which stands for its content: another content needs another name. `read` reads it if it is not
    /// kept.
    pub(crate) fn get(&self, name: &str, read: impl FnOnce() -> Result<MaskedRoll, Error>) -> Result<Arc<MaskedList>, Error> {
        if let Some(list) = self.known(name) {
            return Ok(list);
        }
        let _reading = self.reading.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(list) = self.known(name) {
            return Ok(list);
        }
        let list = Arc::new(MaskedList::new(read()?));
        let mut kept = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        kept.push((name.to_owned(), list.clone()));
        let mut voters = 0_usize;
        let fits = |(_, list): &&(String, Arc<MaskedList>)| {
            voters = voters.saturating_add(list.roll.voters.len());
            voters <= self.most
        };
        let newest = kept.iter().rev().take_while(fits).count().max(1);
        let oldest = kept.len().saturating_sub(newest);
        kept.drain(..oldest);
        Ok(list)
    }

    fn known(&self, name: &str) -> Option<Arc<MaskedList>> {
        let mut kept = self.kept.lock().unwrap_or_else(PoisonError::into_inner);
        let at = kept.iter().position(|(known, _)| known == name)?;
        let found = kept.remove(at);
        let list = found.1.clone();
        kept.push(found);
        Some(list)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::election::roll::{MaskedUnit, UnitUse};
    use crate::election::weight::Weight;

    fn at(room: &str) -> UnitAddress {
        UnitAddress { building: "3".into(), stair: "1".into(), room: room.into() }
    }

    fn roll(voters: u32) -> MaskedRoll {
        let unit =
            |room: u32| MaskedUnit { address: at(&room.to_string()), purpose: UnitUse::Residential, area: 1, counts: true };
        // Everybody has a flat, and a share of the one that the next voter has.
        let voter =
            |number| MaskedVoter { number, name: "王**".into(), area: 1, units: vec![unit(100 + number), unit(101 + number)] };
        let totals = Totals { parking_counts: false, with_parking: Weight::default(), without_parking: Weight::default() };
        MaskedRoll { totals, voters: (1..=voters).map(voter).collect() }
    }

    fn numbers(voters: Vec<MaskedVoter>) -> Vec<u32> {
        voters.into_iter().map(|voter| voter.number).collect()
    }

    #[test]
    fn a_page_begins_after_a_number_and_a_unit_is_found_in_any_spelling() {
        let list = MaskedList::new(roll(9));
        assert_eq!(numbers(list.page(None, 0, 3)), [1, 2, 3]);
        assert_eq!(numbers(list.page(None, 7, 3)), [8, 9]);
        assert_eq!(numbers(list.page(Some(&at("105")), 0, 9)), [4, 5]);
        assert_eq!(numbers(list.page(Some(&at("105")), 4, 9)), [5]);
        let written = UnitAddress { building: String::new(), stair: String::new(), room: "3栋1单元105".into() };
        assert_eq!(numbers(list.page(Some(&written), 0, 1)), [4]);
        assert!(list.page(Some(&at("99")), 0, 9).is_empty());
    }

    #[test]
    fn a_list_is_read_once_and_the_oldest_make_room() {
        let lists = MaskedLists { most: 100, ..MaskedLists::default() };
        let get = |name: &str, voters| {
            let mut read = false;
            lists
                .get(name, || {
                    read = true;
                    Ok(roll(voters))
                })
                .unwrap();
            read
        };
        assert!(get("a", 5) && get("b", 5) && !get("a", 5));
        assert!(get("large", 95));
        // Of the two small ones the one asked for last is still there.
        assert!(!get("a", 5) && !get("large", 0) && get("b", 5));
        assert!(get("larger", 101) && !get("larger", 0) && get("a", 5));
    }
}
