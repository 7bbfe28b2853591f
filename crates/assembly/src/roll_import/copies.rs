//! Distinguishes duplicate lists of the same flats, such as a fee ledger, from sheets for other
//! buildings.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashMap};

use yepiao_election::roll::UnitUse;

use super::code::{RowCode, RowPosition};
use super::draft::{Draft, Owner};
use super::field::Field;
use super::layout::Layout;
use super::notes::Note;
use super::reading::Reading;
use super::value::place;

/// The tables that repeat others.
#[derive(Default)]
pub(super) struct Copies {
    /// For each copy, the table that has most of its rows.
    originals: BTreeMap<usize, usize>,
    /// Duplicate rows that add no information. Other rows remain, and need review if they
    /// contradict the original.
    repeated: BTreeSet<RowPosition>,
}

/// Zone, building, stairwell, room and owner.
type Key<'d> = [&'d str; 5];

/// Yields one entry per owner, or a single entry with `None` if the row has no owners.
fn entries(draft: &Draft) -> impl Iterator<Item = (Key<'_>, Option<&Owner>)> {
    let owners = draft.owners.iter().map(Some).chain(draft.owners.is_empty().then_some(None));
    let unit = &draft.address;
    owners.map(move |owner| {
        let room = unit.room.trim_start_matches('0');
        let name = owner.map_or("", |owner| &owner.name);
        ([&*draft.part, &unit.building, &unit.stair, room, name], owner)
    })
}

impl Copies {
    pub(super) fn find(layouts: &[Layout], drafts: &[Draft]) -> Self {
        let mut tables: Vec<&[Draft]> =
            drafts.chunk_by(|first, second| first.at.table == second.at.table).collect();
        // The most complete table is the original, wherever it is in the file.
        tables.sort_by_cached_key(|rows| {
            let count = |has: fn(&Owner) -> bool| {
                rows.iter().flat_map(|draft| &draft.owners).filter(|owner| has(owner)).count()
            };
            let placed = rows.iter().any(|draft| !draft.address.building.is_empty());
            let sheet = rows
                .first()
                .and_then(|draft| layouts.get(draft.at.table))
                .map(|layout| &layout.sheet);
            let identified = count(|owner| owner.identity.is_some());
            let with_phones = count(|owner| !owner.phones.is_empty());
            (Reverse((identified, placed, with_phones)), sheet)
        });

        let mut copies = Self::default();
        let mut known: HashMap<Key<'_>, (&Draft, Option<&Owner>)> = HashMap::new();
        for rows in tables {
            let mut shared = Vec::new();
            let mut repeated = Vec::new();
            let other_areas = rows
                .first()
                .and_then(|draft| layouts.get(draft.at.table))
                .is_some_and(Layout::has_other_areas);
            for draft in rows {
                let twin = |key| {
                    known.get(&key).filter(|(first, _)| may_be_one_unit(layouts, first, draft))
                };
                let mut owned = entries(draft).filter(|(_, owner)| owner.is_some());
                shared
                    .extend(owned.find_map(|(key, _)| twin(key)).map(|(first, _)| first.at.table));
                if entries(draft).all(|(key, owner)| {
                    twin(key).is_some_and(|&(first, first_owner)| {
                        adds_nothing(first, first_owner, draft, owner, other_areas)
                    })
                }) {
                    repeated.push(draft.at);
                }
            }

            shared.sort_unstable();
            let most = shared
                .chunk_by(usize::eq)
                .max_by_key(|same| same.len())
                .and_then(|same| same.first());
            if let Some((original, first)) =
                most.zip(rows.first()).filter(|_| shared.len().saturating_mul(2) > rows.len())
            {
                copies.originals.insert(first.at.table, copies.original(*original));
                copies.repeated.extend(repeated);
            }

            for draft in rows {
                for (key @ [_, building, stair, room, name], owner) in entries(draft) {
                    // A duplicate list often omits the zone or building.
                    for key in [key, ["", building, stair, room, name], ["", "", stair, room, name]]
                    {
                        known.entry(key).or_insert((draft, owner));
                    }
                }
            }
        }
        copies
    }

    fn original(&self, table: usize) -> usize {
        self.originals.get(&table).copied().unwrap_or(table)
    }

    /// Removes duplicate rows. If several sheets remain, the sheet name fills in any missing
    /// building.
    pub(super) fn apply(&self, layouts: &[Layout], reading: &mut Reading) {
        let sheet = |table: usize| layouts.get(table).map_or("", |layout| layout.sheet.as_str());
        for (copy, original) in &self.originals {
            let note = |rows| Note::table_repeated(sheet(*copy), sheet(*original), rows);
            reading
                .skip(|draft| draft.at.table == *copy && self.repeated.contains(&draft.at), note);
        }

        let homes =
            reading.drafts.iter().filter(|draft| draft.likely_use() == UnitUse::Residential);
        let several =
            homes.map(|draft| sheet(self.original(draft.at.table))).collect::<BTreeSet<_>>().len()
                > 1;
        let mut buildings: BTreeMap<usize, BTreeSet<(String, String)>> = BTreeMap::new();
        for draft in &reading.drafts {
            buildings
                .entry(draft.at.table)
                .or_default()
                .insert((draft.part.clone(), draft.address.building.clone()));
        }

        for draft in reading
            .drafts
            .iter_mut()
            .filter(|draft| draft.address.building.is_empty() && draft.part.is_empty())
        {
            let original = self.original(draft.at.table);
            let has_column = layouts
                .get(original)
                .is_some_and(|layout| layout.has(Field::Building) || layout.has(Field::Address));
            let only =
                buildings.get(&original).filter(|all| all.len() == 1).and_then(BTreeSet::first);
            if let Some(only) =
                only.filter(|(part, building)| !part.is_empty() || !building.is_empty())
            {
                (draft.part, draft.address.building) = only.clone();
            } else if several
                && !has_column
                && layouts.get(original).is_some_and(|layout| layout.section.stair.is_empty())
            {
                draft.address.building = place::building(sheet(original));
                draft.titled = true;
            }
        }
    }
}

/// Whether two rows with the same number and owner could be one unit. They might instead be a flat
/// and its cellar, or a developer's flats on sheets `1` and `2`.
fn may_be_one_unit(layouts: &[Layout], first: &Draft, later: &Draft) -> bool {
    let building = |draft: &Draft| {
        let sheet = &layouts.get(draft.at.table)?.sheet;
        (draft.address.building.is_empty()
            && (sheet.len() <= 3 || sheet.ends_with(['楼', '栋', '幢', '座'])))
        .then_some(sheet)
    };
    let same_use = first.likely_use() == later.likely_use()
        || (later.purpose.is_none()
            && later.likely_use() == UnitUse::Residential
            && first.area == later.area);
    same_use && building(first).zip(building(later)).is_none_or(|(first, later)| first == later)
}

fn adds_nothing(
    first: &Draft,
    first_owner: Option<&Owner>,
    later: &Draft,
    owner: Option<&Owner>,
    other_areas: bool,
) -> bool {
    let [first_number, number] = [first_owner, owner].map(|owner| owner?.identity.as_ref());
    let has_died =
        |draft: &Draft| draft.problems.iter().any(|wait| wait.code == RowCode::OwnerDeceased);
    number.or(first_number) == first_number
        && (other_areas || later.area.or(first.area) == first.area)
        && later.developer.or(first.developer) == first.developer
        && (has_died(first) || !has_died(later))
        && (first.is_outdated() || !later.is_outdated())
}
