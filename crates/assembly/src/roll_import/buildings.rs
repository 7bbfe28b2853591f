//! Adjusts addresses using patterns across all rows, such as community zones, villas and parking
//! levels.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use yepiao_election::roll::{UnitAddress, UnitUse};

use super::address::{
    is_implausible_address, is_record_heading, is_room_number, longest_run, split_street_address,
};
use super::code::{Repair, RowCode};
use super::draft::Draft;
use super::field::Field;
use super::layout::Layout;
use super::notes::Note;
use super::reading::Reading;
use super::value::{part, place};
use crate::spelling::address::part_of;
use crate::spelling::listed;

/// The minimum area for treating an unlabelled building as a villa, in 0.01 m².
const MIN_HOUSE_AREA: u64 = 15_000;

/// The number of homes needed to infer a naming pattern.
const MIN_HOMES_FOR_PATTERN: usize = 3;

fn is_home(draft: &Draft) -> bool {
    draft.likely_use() == UnitUse::Residential && !draft.address.room.is_empty()
}

/// Splits addresses such as `湖光路88弄12号501` if no home has a building yet. If there are several
/// streets, each building name includes its street.
pub(super) fn split_street_addresses(reading: &mut Reading) {
    // A building that somebody typed into one row must not change how the others are read.
    if reading
        .drafts
        .iter()
        .any(|draft| is_home(draft) && !draft.room_typed && !draft.address.building.is_empty())
    {
        return;
    }

    let whole = reading
        .drafts
        .iter_mut()
        .filter(|draft| draft.address.building.is_empty() && draft.address.stair.is_empty());
    let divided: Vec<_> = whole
        .filter_map(|draft| Some((split_street_address(&draft.address.room)?, draft)))
        .collect();
    let has_one_name =
        divided.iter().map(|((name, _), _)| name).collect::<BTreeSet<_>>().len() == 1;

    for ((name, [building, stair, room]), draft) in divided {
        let street = name
            .split_once(['区', '县'])
            .map(|(_, street)| street)
            .filter(|street| !street.is_empty());
        let building = if has_one_name {
            building
        } else {
            part::building_name(street.unwrap_or(&name), &building)
        };
        let before = std::mem::replace(&mut draft.address, UnitAddress { building, stair, room });
        let after = draft.address.to_string();
        draft.correct(Field::Room, &before.room, &after, Repair::AddressDivided);
    }
}

/// Flags rows whose address looks like a code, an area or a description. The test is stricter if
/// the file has no buildings, because owners then find their flat by its room alone. A single tower
/// with rooms such as `501` is valid.
pub(super) fn flag_unusual_addresses(reading: &mut Reading, layouts: &[Layout]) {
    let is_unusual = |draft: &Draft| {
        let room = &draft.address.room;
        let is_record = layouts
            .get(draft.at.table)
            .is_some_and(|layout| is_record_heading(layout.heading_of(Field::Room)));
        longest_run(room) >= 6
            || (!room.is_ascii() && room.chars().count() > 8)
            || (is_record
                && room.is_ascii()
                && !room.contains('-')
                && !is_room_number(room)
                && draft.area < Some(MIN_HOUSE_AREA))
    };

    let homes: Vec<&Draft> = reading.drafts.iter().filter(|draft| is_home(draft)).collect();
    let lacks_buildings = homes.len() >= MIN_HOMES_FOR_PATTERN
        && homes.iter().all(|draft| draft.room_typed || draft.address.building.is_empty());
    let are_most_unusual = lacks_buildings
        && homes
            .iter()
            .filter(|draft| draft.room_typed || is_unusual(draft))
            .count()
            .saturating_mul(2)
            > homes.len();

    let is_tower = homes.len() >= MIN_HOMES_FOR_PATTERN
        && homes.iter().all(|draft| draft.address.building.is_empty());
    reading.notes.extend(is_tower.then(Note::no_buildings));

    for draft in reading
        .drafts
        .iter_mut()
        .filter(|draft| !draft.room_typed && !draft.address.room.is_empty())
    {
        if is_implausible_address(&draft.address)
            || (are_most_unusual && is_home(draft) && is_unusual(draft))
        {
            let found = draft.address.to_string();
            draft.doubts.has_unusual_address = true;
            draft.flag_for_review(RowCode::UnitMissing, Field::Room, &found);
        }
    }
}

/// Prefixes each building with its phase or zone, if the community has more than one. Otherwise,
/// returns the zone that the file names.
pub(super) fn add_zone_prefixes(reading: &mut Reading, listed: &[UnitAddress]) -> Option<String> {
    let parts: BTreeSet<&String> =
        reading.drafts.iter().map(|draft| &draft.part).filter(|part| !part.is_empty()).collect();
    let parts: Vec<String> = parts.into_iter().cloned().collect();

    let buildings: BTreeSet<&String> = listed.iter().map(|flat| &flat.building).collect();
    let zones: BTreeSet<String> = buildings.into_iter().filter_map(|name| part_of(name)).collect();
    let has_parts = zones.len() > 1 || parts.iter().any(|part| zones.contains(part));

    // The first phase is often unnamed, as in `3栋` alongside `二期3栋`.
    let is_later = |part: &String| part.ends_with(['期', '区', '团']) && !part.ends_with("小区");
    let units = |named: bool| {
        reading
            .drafts
            .iter()
            .filter(move |draft| draft.part.is_empty() != named)
            .map(|draft| &draft.address)
    };
    let collides = || {
        let unnamed: std::collections::HashSet<_> = units(false).collect();
        units(true).any(|unit| unnamed.contains(unit))
    };
    if parts.is_empty()
        || !(has_parts || parts.len() > 1 || (parts.iter().any(is_later) && collides()))
    {
        return parts.into_iter().next();
    }

    for draft in reading.drafts.iter_mut().filter(|draft| !draft.part.is_empty()) {
        let own = &draft.address.building;
        let name = part::building_name(
            &draft.part,
            &part::split(own).map_or_else(|| own.clone(), |(_, rest)| place::building(&rest)),
        );
        let before = draft.address.to_string();
        draft.address.building.clone_from(&name);

        for correction in &mut draft.corrections {
            if correction.column == Field::Building {
                correction.to.clone_from(&name);
            } else if correction.to == before {
                correction.to = draft.address.to_string();
            }
        }
        draft
            .corrections
            .retain(|correction| correction.column != Field::Building || correction.from != name);
    }

    reading.notes.insert(Note::parts(&parts));
    None
}

/// Spells each address as the roll does, or else as most rooms in its building are spelled.
pub(super) fn respell_addresses(reading: &mut Reading, listed: &[UnitAddress]) {
    let drafts: Vec<&mut Draft> =
        reading.drafts.iter_mut().filter(|draft| !draft.address.room.is_empty()).collect();
    let mut addresses: Vec<UnitAddress> =
        drafts.iter().map(|draft| draft.address.clone()).collect();
    listed::respell(&mut addresses, listed);

    for (draft, after) in drafts.into_iter().zip(addresses) {
        if draft.address == after {
            continue;
        }

        let before = std::mem::replace(&mut draft.address, after.clone());
        if after.room.starts_with('0') && !before.room.starts_with('0') {
            draft.correct(Field::Room, &before.room, &after.room, Repair::LeadingZeros);
        } else {
            draft.correct(Field::Room, &before.to_string(), &after.to_string(), Repair::Place);
        }
    }
}

/// Splits four-part addresses such as `1-1-2-201` if the third part is always the floor. Otherwise
/// the first number could be a zone.
pub(super) fn split_rooms_with_floors(reading: &mut Reading) {
    let is_whole =
        |draft: &&mut Draft| draft.address.building.is_empty() && draft.address.stair.is_empty();
    let rows = reading
        .drafts
        .iter_mut()
        .filter(is_whole)
        .filter(|draft| draft.address.room.matches('-').count() == 3);
    let divided: Option<Vec<_>> =
        rows.map(|draft| Some((place::address_with_floor(&draft.address.room)?, draft))).collect();

    for ([building, stair, room], draft) in divided.unwrap_or_default() {
        let before = std::mem::replace(&mut draft.address, UnitAddress { building, stair, room });
        let after = draft.address.to_string();
        draft.correct(Field::Room, &before.room, &after, Repair::AddressDivided);
    }
}

/// Prefixes parking spaces and storage rooms with their level if numbering restarts on each level.
pub(super) fn add_levels(reading: &mut Reading) {
    let has_level = |draft: &Draft| {
        !draft.level.is_empty()
            && !draft.address.room.is_empty()
            && matches!(draft.likely_use(), UnitUse::Parking | UnitUse::Storage)
    };

    let mut levels: HashMap<&UnitAddress, String> = HashMap::new();
    let mut repeating = BTreeSet::new();
    for draft in reading.drafts.iter().filter(|draft| has_level(draft)) {
        let level = place::room_on_floor(&draft.level, "");
        if *levels.entry(&draft.address).or_insert_with(|| level.clone()) != level {
            repeating.insert(draft.address.building.clone());
        }
    }

    for draft in reading
        .drafts
        .iter_mut()
        .filter(|draft| has_level(draft) && repeating.contains(&draft.address.building))
    {
        let room = place::room_on_level(&draft.level, &draft.address.room);
        let before = std::mem::replace(&mut draft.address.room, room.clone());
        draft.correct(Field::Room, &before, &room, Repair::Place);
    }
}

/// Treats a building as one unit if its rows have no room or stairwell, agree on the area, and
/// either call it a villa or give a villa-sized area.
pub(super) fn find_villas(reading: &mut Reading) {
    let mut buildings: BTreeMap<String, Vec<_>> = BTreeMap::new();
    for draft in reading.drafts.iter_mut().filter(|draft| !draft.address.building.is_empty()) {
        buildings.entry(draft.address.building.clone()).or_default().push(draft);
    }

    let mut count = 0_usize;
    for rows in buildings.into_values().filter(|rows| rows.iter().all(|draft| draft.roomless)) {
        let areas: BTreeSet<u64> = rows.iter().filter_map(|draft| draft.area).collect();
        if areas.len() <= 1
            && rows.iter().any(|draft| draft.villa || draft.area >= Some(MIN_HOUSE_AREA))
        {
            count = count.saturating_add(rows.len());
            for draft in rows {
                draft.address.room = place::WHOLE_BUILDING.into();
                draft.villa = true;
                draft.problems.retain(|wait| wait.code != RowCode::UnitMissing);
            }
        }
    }
    reading.note(count, Note::villas);
}
