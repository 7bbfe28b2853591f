//! Public lists of voters, cached in memory: the published roll (名册公示) and the participation
//! list (参加名单).
//!
//! A list can have tens of thousands of voters and never changes, and visitors see 50 voters at a
//! time. So each list is read only once, and the cost of a page depends only on the page size.

use std::sync::Arc;

use yepiao_assembly::spelling::address;
use yepiao_election::roll::{Change, MaskedRoll, MaskedUnit, MaskedVoter, Totals, UnitUse};

use crate::base::cache::{Cache, Cached, LoadSlots};
use crate::base::prelude::*;

/// Only one roll is loaded at a time, because a roll needs far more memory than its masked list.
pub(crate) static ROLL_LOADS: LoadSlots = LoadSlots::new(1);
/// Approximate memory used by a short string, including its heap allocation.
pub(crate) const SHORT_TEXT_BYTES: usize = 40;

/// A list of voters as published.
///
/// It is stored as a few flat arrays. A [`MaskedRoll`] would need five small allocations per voter.
/// These fragment the heap, so the memory of the source roll could not be freed.
pub struct MaskedList {
    totals: Totals,
    /// All distinct masked names and address parts, sorted. Voters and units refer to them by
    /// index.
    strings: Vec<String>,
    voters: Vec<VoterRow>,
    /// All units, sorted by voter.
    units: Vec<UnitRow>,
    /// Positions in `units`, sorted by address, then by voter.
    by_address: Vec<usize>,
    /// The names of all buildings.
    buildings: Vec<String>,
    /// The changes since the list was first published.
    corrections: Vec<Change>,
    /// The digest of the masked roll with these corrections.
    corrected_digest: Option<Digest>,
}

struct VoterRow {
    number: u32,
    name: usize,
    area: u64,
}

struct UnitRow {
    /// The voter's number.
    voter: u32,
    address: [usize; 3],
    purpose: UnitUse,
    area: u64,
    gives_vote: bool,
}

const fn address_parts(address: &UnitAddress) -> [&String; 3] {
    [&address.building, &address.stair, &address.room]
}

impl MaskedList {
    /// Builds the list. The roll's voters must be sorted by number.
    pub(crate) fn new(roll: &MaskedRoll) -> Self {
        let units = || {
            roll.voters.iter().flat_map(|voter| voter.units.iter().map(|unit| (voter.number, unit)))
        };
        let names = roll.voters.iter().map(|voter| &voter.name);
        let strings: BTreeSet<&String> =
            names.chain(units().flat_map(|(_, unit)| address_parts(&unit.address))).collect();
        let strings: Vec<String> = strings.into_iter().cloned().collect();
        let position = |text: &String| strings.partition_point(|other| other < text);

        let buildings: BTreeSet<&String> =
            units().map(|(_, unit)| &unit.address.building).collect();
        let buildings = buildings.into_iter().cloned().collect();

        let voter_row = |voter: &MaskedVoter| VoterRow {
            number: voter.number,
            name: position(&voter.name),
            area: voter.area,
        };
        let unit_row = |(voter, &MaskedUnit { ref address, purpose, area, counts })| UnitRow {
            voter,
            address: address_parts(address).map(position),
            purpose,
            area,
            gives_vote: counts,
        };
        let voters = roll.voters.iter().map(voter_row).collect();
        let units: Vec<UnitRow> = units().map(unit_row).collect();

        let mut by_address: Vec<usize> = (0..units.len()).collect();
        by_address.sort_by_key(|index| units.get(*index).map(|unit| unit.address));
        Self {
            totals: roll.totals,
            strings,
            voters,
            units,
            by_address,
            buildings,
            corrections: Vec::new(),
            corrected_digest: None,
        }
    }

    /// The totals of the whole roll.
    pub const fn totals(&self) -> Totals {
        self.totals
    }

    /// The people and area of all voters.
    pub const fn entitled(&self) -> Weight {
        if self.totals.parking_counts {
            self.totals.with_parking
        } else {
            self.totals.without_parking
        }
    }

    /// The corrections made since the list was published, sorted by unit.
    pub fn corrections(&self) -> &[Change] {
        &self.corrections
    }

    /// The digest of the corrected roll. `None` unless the list was loaded with corrections.
    pub(crate) const fn corrected_digest(&self) -> Option<Digest> {
        self.corrected_digest
    }

    /// Returns a page of voters with numbers greater than `after`. The optional `unit` filter
    /// accepts any spelling.
    pub fn page(&self, unit: Option<&UnitAddress>, after: u32, limit: usize) -> Vec<MaskedVoter> {
        let Some(unit) = unit else {
            let first = self.voters.partition_point(|voter| voter.number <= after);
            return self
                .voters
                .iter()
                .skip(first)
                .take(limit)
                .map(|voter| self.unpack_voter(voter))
                .collect();
        };

        let spellings = address::list_spellings(unit, &self.buildings);
        let listed = spellings.iter().find(|unit| !self.find_voter_numbers(unit).is_empty());
        listed.map_or_default(|unit| self.find(unit, after, limit))
    }

    /// Unpacks every voter, which is slow for a large list.
    pub fn to_voters(&self) -> Vec<MaskedVoter> {
        self.page(None, 0, usize::MAX)
    }

    /// Like `page`, but `unit` must be spelled exactly as in the list.
    pub(crate) fn find(&self, unit: &UnitAddress, after: u32, limit: usize) -> Vec<MaskedVoter> {
        let numbers =
            self.find_voter_numbers(unit).into_iter().filter(|number| *number > after).take(limit);
        let voters = numbers.filter_map(|number| {
            self.voters.get(self.voters.partition_point(|voter| voter.number < number))
        });
        voters.map(|voter| self.unpack_voter(voter)).collect()
    }

    /// Returns the numbers of the voters who own this unit, in list order.
    fn find_voter_numbers(&self, unit: &UnitAddress) -> Vec<u32> {
        let [Ok(building), Ok(stair), Ok(room)] =
            address_parts(unit).map(|text| self.strings.binary_search(text))
        else {
            return Vec::new();
        };

        let address = [building, stair, room];
        let first = self.by_address.partition_point(|index| {
            self.units.get(*index).is_some_and(|unit| unit.address < address)
        });
        let units = self.by_address.iter().skip(first).filter_map(|index| self.units.get(*index));
        let mut numbers: Vec<u32> =
            units.take_while(|unit| unit.address == address).map(|unit| unit.voter).collect();
        numbers.dedup();
        numbers
    }

    fn unpack_voter(&self, &VoterRow { number, name, area }: &VoterRow) -> MaskedVoter {
        let string_at = |position: usize| self.strings.get(position).cloned().unwrap_or_default();
        let unpack_unit = |&UnitRow { address, purpose, area, gives_vote: counts, .. }| {
            let [building, stair, room] = address.map(string_at);
            MaskedUnit { address: UnitAddress { building, stair, room }, purpose, area, counts }
        };

        let first = self.units.partition_point(|unit| unit.voter < number);
        let units = self
            .units
            .iter()
            .skip(first)
            .take_while(|unit| unit.voter == number)
            .map(unpack_unit)
            .collect();
        MaskedVoter { number, name: string_at(name), area, units }
    }
}

impl Cached for MaskedList {
    fn size_in_bytes(&self) -> usize {
        let parts = [
            size_of::<Self>(),
            self.strings.len().saturating_mul(SHORT_TEXT_BYTES),
            self.voters.capacity().saturating_mul(size_of::<VoterRow>()),
            self.units.capacity().saturating_mul(size_of::<UnitRow>()),
            size_of_val(self.by_address.as_slice()),
            size_of_val(self.corrections.as_slice()),
        ];
        parts.into_iter().fold(0, usize::saturating_add)
    }
}

/// Returns the list with this name; `read` loads it if it is not cached. The name identifies the
/// content, so different content needs a different name.
pub(crate) fn get_list(
    ctx: &mut Context<'_>,
    name: &str,
    read: impl Fn(&mut Context<'_>) -> Result<MaskedRoll>,
) -> Result<Arc<MaskedList>> {
    get_corrected_list(ctx, name, |ctx| Ok((read(ctx)?, Vec::new(), None)))
}

/// Like [`get_list`], for a list with corrections.
pub(crate) fn get_corrected_list(
    ctx: &mut Context<'_>,
    name: &str,
    read: impl Fn(&mut Context<'_>) -> Result<(MaskedRoll, Vec<Change>, Option<Digest>)>,
) -> Result<Arc<MaskedList>> {
    let cache: &Cache = ctx.cache;
    cache.get_or_load(name, || {
        let _slot = ROLL_LOADS.wait();
        read(ctx).map(|(roll, corrections, corrected_digest)| MaskedList {
            corrections,
            corrected_digest,
            ..MaskedList::new(&roll)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn address_of(room: &str) -> UnitAddress {
        UnitAddress { building: "3".into(), stair: "1".into(), room: room.into() }
    }

    fn roll(voters: u32) -> MaskedRoll {
        let unit = |room: u32| MaskedUnit {
            address: address_of(&room.to_string()),
            purpose: UnitUse::Residential,
            area: 1,
            counts: true,
        };
        // Each voter owns one flat and co-owns the next voter's flat.
        let voter = |number| MaskedVoter {
            number,
            name: "王**".into(),
            area: 1,
            units: vec![unit(100 + number), unit(101 + number)],
        };
        let totals = Totals {
            parking_counts: false,
            with_parking: Weight::default(),
            without_parking: Weight::default(),
        };
        MaskedRoll { totals, voters: (1..=voters).map(voter).collect() }
    }

    fn numbers(voters: Vec<MaskedVoter>) -> Vec<u32> {
        voters.into_iter().map(|voter| voter.number).collect()
    }

    #[test]
    fn paging_starts_after_the_cursor_and_accepts_any_address_spelling() {
        let list = MaskedList::new(&roll(9));
        assert_eq!(numbers(list.page(None, 0, 3)), [1, 2, 3]);
        assert_eq!(numbers(list.page(None, 7, 3)), [8, 9]);
        assert_eq!(numbers(list.page(Some(&address_of("105")), 0, 9)), [4, 5]);
        assert_eq!(numbers(list.page(Some(&address_of("105")), 4, 9)), [5]);
        let written = UnitAddress {
            building: String::new(),
            stair: String::new(),
            room: "3栋1单元105".into(),
        };
        assert_eq!(numbers(list.page(Some(&written), 0, 1)), [4]);
        assert!(list.page(Some(&address_of("99")), 0, 9).is_empty());
    }

    #[test]
    fn voters_are_unchanged_after_packing_and_unpacking() {
        let mut roll = roll(9);
        // A participation list has gaps in its voter numbers.
        roll.voters.retain(|voter| voter.number % 3 != 0);
        roll.voters[2].name = "欧阳*".into();
        roll.voters[2].area = 8956;
        let address =
            UnitAddress { building: "地库".into(), stair: String::new(), room: "1".into() };
        roll.voters[2].units.insert(
            0,
            MaskedUnit {
                address: address.clone(),
                purpose: UnitUse::Parking,
                area: 1250,
                counts: false,
            },
        );

        let list = MaskedList::new(&roll);
        assert_eq!(list.page(None, 0, 99), roll.voters);
        assert_eq!(list.find(&address, 0, 99), roll.voters[2..3]);
        assert!(
            list.find(&address_of("1"), 0, 99).is_empty(),
            "each part is known, but not the whole"
        );
    }
}
