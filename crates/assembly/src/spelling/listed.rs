//! Compares the addresses that are about to be written with those that a roll already lists. An
//! import and a single flat go through the same functions, so that neither adds a flat twice.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use yepiao_election::roll::UnitAddress;

use super::address::full_building;

/// More than any system pads a room with.
const MAX_LEADING_ZEROS: usize = 8;

/// Ignores leading zeros, and how an address is divided into its three parts.
pub(super) fn to_key(UnitAddress { building, stair, room }: &UnitAddress) -> String {
    let parts = [building, stair, room].into_iter().filter(|part| !part.is_empty());
    let pieces = parts.flat_map(|part| part.split('-')).map(|piece| piece.trim_start_matches('0'));
    pieces.collect::<Vec<_>>().join("-")
}

/// Gives a listed flat or building the spelling that it has on the roll. A new flat gets leading
/// zeros if the others in its building usually have them.
pub fn respell(addresses: &mut [UnitAddress], listed: &[UnitAddress]) {
    respell_buildings(addresses, listed);

    let exact: HashSet<&UnitAddress> = listed.iter().collect();
    let by_key: HashMap<String, &UnitAddress> =
        listed.iter().map(|flat| (to_key(flat), flat)).collect();

    let mut new_flats = Vec::new();
    for address in addresses.iter_mut().filter(|address| !exact.contains(&**address)) {
        match by_key.get(&to_key(address)) {
            Some(flat) => address.clone_from(flat),
            None => new_flats.push(address),
        }
    }

    let all: HashSet<&UnitAddress> =
        listed.iter().chain(new_flats.iter().map(|flat| &**flat)).collect();
    let widths = RoomWidths::count(all);
    for flat in new_flats {
        if let Some(room) = widths.to_usual_room(flat) {
            flat.room = room;
        }
    }
}

fn respell_buildings(addresses: &mut [UnitAddress], listed: &[UnitAddress]) {
    let names: BTreeSet<&String> = listed.iter().map(|flat| &flat.building).collect();
    let by_full_name: HashMap<String, &String> =
        names.iter().map(|name| (full_building(name), *name)).collect();

    for address in addresses.iter_mut().filter(|address| !names.contains(&address.building)) {
        if let Some(name) = by_full_name.get(&full_building(&address.building)) {
            address.building.clone_from(name);
        }
    }
}

/// How often each width occurs, by building and by the number of digits after the leading zeros.
struct RoomWidths(HashMap<(String, usize), BTreeMap<usize, usize>>);

impl RoomWidths {
    fn count(flats: HashSet<&UnitAddress>) -> Self {
        let mut groups: HashMap<_, BTreeMap<usize, usize>> = HashMap::new();
        for flat in flats {
            let Some(number) = read_number(&flat.room) else { continue };
            let counts = groups.entry((flat.building.clone(), number.len())).or_default();
            let count = counts.entry(flat.room.len()).or_default();
            *count = count.saturating_add(1);
        }
        Self(groups)
    }

    /// Zeros win a tie, because a spreadsheet drops them but never adds them.
    fn to_usual_room(&self, flat: &UnitAddress) -> Option<String> {
        let number = read_number(&flat.room)?;
        let counts = self.0.get(&(flat.building.clone(), number.len()))?;

        // `01` and `001` may be a shop and a parking space.
        if counts.keys().filter(|width| **width > number.len()).count() > 1 {
            return None;
        }

        let (&width, _) = counts.iter().max_by_key(|(width, count)| (**count, **width))?;
        Some(format!("{number:0>width$}"))
    }
}

/// Returns a room without its leading zeros, or `None` if it is not a number.
fn read_number(room: &str) -> Option<&str> {
    let number = room.trim_start_matches('0');
    (!number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit())).then_some(number)
}

/// Splits a room into its leading letters, and the rest without leading zeros. `B-1` is `B1`, but
/// `-101` is in a basement.
pub fn split_room(room: &str) -> (&str, &str) {
    let rest = room.trim_start_matches(|character: char| character.is_ascii_alphabetic());
    let letters = room.strip_suffix(rest).unwrap_or_default();
    let number = if letters.is_empty() { rest } else { rest.trim_start_matches('-') };
    (letters, number.trim_start_matches('0'))
}

/// Lists the spellings that [`split_room`] reads as this room, so that an index can find them.
pub fn list_room_spellings(room: &str) -> Vec<String> {
    let (letters, number) = split_room(room);

    let mut spellings = vec![room.to_owned()];
    for zeros in (0..=MAX_LEADING_ZEROS).map(|count| "0".repeat(count)) {
        spellings.push(format!("{letters}{zeros}{number}"));
        spellings.push(format!("{letters}-{zeros}{number}"));
    }
    spellings.retain(|spelling| split_room(spelling) == (letters, number));
    spellings
}

/// Gives one name to the buildings that systems write in several ways. `-` stands for none.
pub fn to_usual_building(building: &str) -> &str {
    match building {
        "-" => "",
        "地下车库" | "地下车位" | "地下停车场" => "地库",
        other => other,
    }
}

/// Whether two addresses in one building may be the same flat, because they differ at most in a
/// stairwell that one of them omits, and in leading zeros, as `B029` and `B29` do.
pub fn may_be_same_door(one: &UnitAddress, other: &UnitAddress) -> bool {
    split_room(&one.room) == split_room(&other.room)
        && (one.stair == other.stair || one.stair.is_empty() || other.stair.is_empty())
}

/// Whether a new address may be a listed one although one of them has no building, as with `B002`
/// and `地库-B002`. A listed `101` without a stairwell does not stand for every building's 101.
pub fn may_omit_building(new: &UnitAddress, listed: &UnitAddress) -> bool {
    may_be_same_door(new, listed)
        && (to_usual_building(&new.building).is_empty()
            || (to_usual_building(&listed.building).is_empty() && new.stair == listed.stair))
}
