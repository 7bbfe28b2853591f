//! Reads a typed address, and lists the addresses on a roll that it can mean.

use yepiao_election::roll::UnitAddress;

use super::fold::{fold, fold_for_search};
pub use super::pieces::names_several_flats;
use super::{listed, part, pieces, place, width};

/// Such an address stays as it was typed, because any reading of it would lose a flat.
fn has_several_flats(typed: &UnitAddress) -> bool {
    [&typed.building, &typed.stair, &typed.room].into_iter().any(|text| names_several_flats(text))
}

/// A room in a building that has a name in place of a number: `商业-1`, `商业1号铺`, `地库B001`.
fn in_named_building(typed: &str) -> Option<[String; 3]> {
    let text = width::tight(typed);
    let (name, room) =
        text.split_at_checked(text.find(|character: char| character.is_ascii_alphanumeric())?)?;
    let name = name.trim_end_matches('-');
    let room =
        ["号商铺", "号铺", "铺"].iter().find_map(|end| room.strip_suffix(end)).unwrap_or(room);
    let is_name = name.chars().count() > 1 && !name.ends_with("单元");
    is_name.then(|| [place::building(name), String::new(), place::room(room)])
}

/// Normalises an address, so `3号楼`, `二单元`, `501室` becomes 3, 2, 501. A full address in the room
/// field is split.
pub fn address(typed: &UnitAddress) -> UnitAddress {
    let UnitAddress { building, stair, room } = typed;
    if building.trim().is_empty()
        && stair.trim().is_empty()
        && let Some([building, stair, room]) =
            place::address(room).or_else(|| in_named_building(room))
    {
        return UnitAddress { building, stair, room };
    }
    UnitAddress {
        building: place::building(building),
        stair: place::stair(stair),
        room: place::room(room),
    }
}

/// Like [`address`], but keeps the zone (`2期3号楼` → `二期3栋`) and allows villas without a room.
/// [`building_on_roll`] then matches the roll's naming.
pub fn full_address(typed: &UnitAddress) -> UnitAddress {
    if has_several_flats(typed) {
        return typed.clone();
    }

    let mut entered = typed.clone();
    let is_whole = entered.building.trim().is_empty() && entered.stair.trim().is_empty();
    let text = if is_whole { &mut entered.room } else { &mut entered.building };
    let part = part::split(text).map(|(part, rest)| {
        *text = rest;
        part
    });

    if is_whole && let Some(villa) = entered.room.trim().strip_suffix(place::WHOLE_BUILDING) {
        entered.building = villa.trim_end_matches('-').to_owned();
        entered.room = place::WHOLE_BUILDING.into();
    } else if place::is_villa(&entered.building) && !entered.room.contains(char::is_alphanumeric) {
        entered.room = place::WHOLE_BUILDING.into();
    }

    let mut unit = address(&entered);
    unit.building = part::building_name(&part.unwrap_or_default(), &unit.building);
    unit
}

/// Splits a room that includes its stairwell or its whole address. Returns `None` if there is
/// nothing to split, and an empty room if the two name different stairwells.
pub(crate) fn divide_room(known: &UnitAddress, text: &str) -> Option<UnitAddress> {
    if let Some([stair, room]) = place::stair_and_room(text) {
        return Some(if known.stair.is_empty() || known.stair == stair {
            UnitAddress { building: known.building.clone(), stair, room }
        } else {
            UnitAddress { room: String::new(), ..known.clone() }
        });
    }

    // In building 3, the room `2-501` means stairwell 2, not building 2.
    let has_building = text.contains(['栋', '幢', '楼', '座', '#']);
    divide_whole(text)
        .filter(|found| (has_building || !found.stair.is_empty()) && fits(known, found))
}

/// Splits a whole address, without its zone.
pub(crate) fn divide_whole(text: &str) -> Option<UnitAddress> {
    let [building, stair, room] =
        place::address(text).or_else(|| place::address(&part::split(text)?.1))?;
    Some(UnitAddress { building, stair, room })
}

/// Whether `found` agrees with the building and stairwell that are already known.
pub(crate) fn fits(known: &UnitAddress, found: &UnitAddress) -> bool {
    (known.building.is_empty() || known.building == found.building)
        && (known.stair.is_empty() || known.stair == found.stair)
}

/// The roll's buildings and the community's name, which decide what a phase in an address means.
pub struct Site<'s> {
    pub name: &'s str,
    pub buildings: &'s [String],
}

impl Site<'_> {
    /// Reads the address of a flat that is about to be written, as an import reads its row.
    pub fn read_flat(&self, typed: &UnitAddress) -> UnitAddress {
        if has_several_flats(typed) {
            return typed.clone();
        }

        let mut flat = full_address(typed);
        let (zone, building) =
            part::split(&flat.building).unwrap_or_else(|| (String::new(), flat.building.clone()));
        if flat.stair.is_empty()
            && let Some([building, stair]) = place::building_and_stair(&building)
        {
            flat.building = part::building_name(&zone, &building);
            flat.stair = stair;
        }

        let flat = divide_room(&flat, &flat.room).unwrap_or(flat);
        UnitAddress { building: self.name_building(flat.building), ..flat }
    }

    /// Whether a write may change `found`, which is one of [`list_spellings`]. Those also cover
    /// guesses, such as `3栋` for `二期3栋` or `商业3栋`.
    pub fn is_certain(&self, typed: &UnitAddress, found: &UnitAddress) -> bool {
        [typed, &fold_address(typed)].into_iter().map(|typed| self.read_flat(typed)).any(|flat| {
            // A roll of one tower may not name its building.
            let is_tower = found.building.is_empty() && part_of(&flat.building).is_none();

            fits(&flat, found)
                || (is_tower && flat.stair == found.stair)
                || listed::to_key(&flat) == listed::to_key(found)
        })
    }

    /// Like [`building_on_roll`], but never picks a building that may be in another phase.
    fn name_building(&self, typed: String) -> String {
        let found = building_on_roll(&typed, self.buildings);
        let found_zone = part_of(&found).unwrap_or_default();

        let is_certain = match part_of(&typed) {
            Some(zone) => zone
                .strip_suffix(&found_zone)
                .is_none_or(|dropped| dropped.is_empty() || names_community(dropped, self.name)),
            // The first phase is often unnamed.
            None => !self
                .buildings
                .iter()
                .any(|name| name.starts_with(place::is_numeral) && part_of(name).is_none()),
        };
        if is_certain { found } else { typed }
    }
}

/// Whether a zone is just the community's name, or a part of that name, as in `南湖花园二期`.
pub fn names_community(zone: &str, community_name: &str) -> bool {
    // One community often has several 苑.
    place::COMMUNITY_SUFFIXES.iter().any(|end| *end != "苑" && zone.ends_with(end))
        || fold_for_search(community_name).contains(&fold_for_search(zone))
}

/// Every address that an entered one can have on a roll with these buildings, most likely first.
/// The last one is the spelling to use if the roll has none of them.
#[cfg(feature = "service")]
pub fn list_spellings(typed: &UnitAddress, buildings: &[String]) -> Vec<UnitAddress> {
    let mut all = exact_addresses(typed);

    // If there is only one building, either the input or the roll may omit it.
    if let [building] = buildings {
        let incomplete = all.iter().filter(|own| own.building.is_empty() || building.is_empty());
        let completed: Vec<UnitAddress> = incomplete
            .map(|own| UnitAddress { building: building.clone(), ..own.clone() })
            .collect();
        all.extend(completed);
    }

    let full = full_address(typed);
    let building = building_on_roll(&full_building(&full.building), buildings);
    all.push(UnitAddress { building, ..full });
    all
}

fn fold_address(typed: &UnitAddress) -> UnitAddress {
    let [building, stair, room] =
        [&typed.building, &typed.stair, &typed.room].map(|text| fold(text).to_uppercase());
    UnitAddress { building, stair, room }
}

/// The forms in which a roll may store an entered address, most likely first: as written,
/// normalised, as a whole building, and split differently. The same forms of its simplest spelling
/// follow.
pub fn exact_addresses(typed: &UnitAddress) -> Vec<UnitAddress> {
    if has_several_flats(typed) {
        return vec![typed.clone()];
    }

    let folded = fold_address(typed);
    // Respelling would drop a basement room's minus sign.
    let simplified = (!folded.room.trim_start().starts_with('-')).then(|| respell(typed));
    let written = if is_space_separated(typed) { Vec::new() } else { vec![typed.clone(), folded] };

    let mut all = vec![typed.clone()];
    for address in written.iter().chain(&simplified).flat_map(list_written_addresses) {
        if !all.contains(&address) {
            all.push(address);
        }
    }
    all
}

fn is_space_separated(typed: &UnitAddress) -> bool {
    [&typed.building, &typed.stair, &typed.room]
        .into_iter()
        .any(|text| pieces::is_space_separated(text))
}

pub(super) fn respell(typed: &UnitAddress) -> UnitAddress {
    UnitAddress {
        building: String::new(),
        stair: String::new(),
        room: pieces::write(&pieces::read_address(typed)),
    }
}

fn list_written_addresses(typed: &UnitAddress) -> Vec<UnitAddress> {
    let name = match (typed.building.trim(), typed.room.trim()) {
        ("", name) | (name, "" | "无" | "-" | "/") => Some(name),
        _ => None,
    };
    let villa = name.map(|name| UnitAddress {
        building: full_building(name),
        stair: String::new(),
        room: place::WHOLE_BUILDING.into(),
    });

    let full = full_address(typed);
    let others = other_addresses(typed, &full);
    [full].into_iter().chain(villa).chain(others).collect()
}

/// Lists alternative splits. Import splits only unambiguous addresses, so a roll may have `北桥路7` or
/// `2-501` as a room.
fn other_addresses(typed: &UnitAddress, full: &UnitAddress) -> Vec<UnitAddress> {
    let unit = |building: &str, stair: &str, room: &str| UnitAddress {
        building: building.into(),
        stair: stair.into(),
        room: room.into(),
    };
    let whole_building = full_building(&typed.building);
    let undivided = unit(&whole_building, &place::stair(&typed.stair), &place::room(&typed.room));
    let whole = place::room(&[typed.building.as_str(), &typed.stair, &typed.room].concat());

    let mut all = vec![undivided.clone()];
    // `1` and `101` are not room 1101.
    all.extend((!whole.is_ascii()).then(|| unit("", "", &whole)));
    all.extend(
        place::stair_and_room(&typed.room)
            .map(|[stair, room]| unit(&undivided.building, &stair, &room)),
    );
    for text in [undivided.to_string(), full.to_string()] {
        all.extend(list_splits(&text));
        all.extend(place::address_with_floor(&text).map(|[building, stair, room]| UnitAddress {
            building,
            stair,
            room,
        }));
    }

    // A spreadsheet drops the zero of `0101`, and so do people.
    let room = full.room.strip_prefix('0').map_or_else(|| format!("0{}", full.room), str::to_owned);
    all.push(UnitAddress { room, ..full.clone() });
    all
}

/// Every way to split the text into building, stairwell and room.
fn list_splits(text: &str) -> Vec<UnitAddress> {
    let pieces: Vec<&str> = text.splitn(5, '-').collect();
    let join = |from: usize, to: usize| pieces.get(from..to).unwrap_or_default().join("-");
    let cuts = (0..pieces.len()).flat_map(|room| (0..=room).rev().map(move |stair| (stair, room)));
    cuts.map(|(stair, room)| UnitAddress {
        building: join(0, stair),
        stair: join(stair, room),
        room: join(room, pieces.len()),
    })
    .collect()
}

/// Like [`building`], but keeps the phase or zone.
pub fn full_building(typed: &str) -> String {
    part::split(typed).map_or_else(
        || building(typed),
        |(part, rest)| part::building_name(&part, &building(&rest)),
    )
}

/// Extracts the phase or zone from a building's name.
pub fn part_of(building: &str) -> Option<String> {
    part::split(building).map(|(part, _)| part)
}

/// Finds the roll's name for a [`full_building`], or returns `typed` if there is no clear match.
///
/// A single-zone roll stores `香樟苑5栋` as `5`. In a multi-zone roll, `5` matches if only one zone has
/// that building.
pub fn building_on_roll(typed: &str, known: &[String]) -> String {
    if known.iter().any(|candidate| candidate == typed) {
        return typed.to_owned();
    }

    let divided = |name: &str| {
        part::split(name).map_or_else(
            || (String::new(), name.to_owned()),
            |(part, rest)| (part, building(&rest)),
        )
    };
    let (part, number) = divided(typed);
    let known: Vec<_> = known.iter().map(|name| (name, divided(name))).collect();

    let is_match = |candidate: &str| {
        !candidate.is_empty()
            && (part.is_empty() || ends_in_zone(candidate, &part) || ends_in_zone(&part, candidate))
    };
    let mut same = known
        .iter()
        .filter(|(_, (candidate, own_number))| *own_number == number && is_match(candidate));
    match (same.next(), same.next()) {
        (Some((name, _)), None) => (*name).clone(),
        _ if known.iter().any(|(_, (candidate, _))| is_match(candidate)) => typed.to_owned(),
        _ => number,
    }
}

/// `香樟苑二期` ends in `二期`, but `十二期` does not.
fn ends_in_zone(text: &str, zone: &str) -> bool {
    text.strip_suffix(zone).is_some_and(|front| !front.ends_with(place::is_numeral))
}

/// Whether a [`full_building`] query matches this building. The zone is ignored if only one of them
/// has it.
pub fn may_mean_building(asked: &str, candidate: &str) -> bool {
    asked == candidate
        || (!(asked.is_ascii() && candidate.is_ascii())
            && (part_of(candidate).is_some_and(|part| part == asked)
                || building_on_roll(asked, &[candidate.to_owned()]) == candidate))
}

/// Lists the interpretations of a partial address, leaving omitted parts empty. `501` can be a room
/// or a building, and `3-2` a stairwell or a room in building 3.
pub fn partial_addresses(typed: &str) -> Vec<UnitAddress> {
    let mut all =
        if pieces::is_space_separated(typed) { Vec::new() } else { list_written_parts(typed) };
    if width::plain(typed).starts_with('-') {
        return all;
    }

    let simplified = pieces::write(&pieces::read(typed));
    // `2-501` may omit either the building or the stairwell.
    let in_stair = simplified
        .split_once('-')
        .and_then(|(stair, room)| place::stair_and_room(&format!("{stair}单元{room}")));
    let in_stair = in_stair.filter(|[_, room]| place::is_flat_number(room));
    let in_stair =
        in_stair.map(|[stair, room]| UnitAddress { building: String::new(), stair, room });

    for address in list_written_parts(&simplified).into_iter().chain(in_stair) {
        if !all.contains(&address) {
            all.push(address);
        }
    }
    all
}

fn list_written_parts(typed: &str) -> Vec<UnitAddress> {
    let unit = |[building, stair, room]: [String; 3]| UnitAddress { building, stair, room };
    let none = String::new;
    if let Some((part, rest)) = part::split(typed) {
        let in_part = |own: UnitAddress| UnitAddress {
            building: part::building_name(&part, &own.building),
            ..own
        };
        return list_written_parts(&rest).into_iter().map(in_part).collect();
    }

    if let Some([building, stair, room]) = place::address(typed) {
        let in_stair =
            stair.is_empty().then(|| unit([building.clone(), place::stair(&room), none()]));
        return in_stair.into_iter().chain([unit([building, stair, room])]).collect();
    }
    if let Some([building, stair]) = place::building_and_stair(typed) {
        return vec![unit([building, stair, none()])];
    }
    if let Some([stair, room]) = place::stair_and_room(typed) {
        return vec![unit([none(), stair, room])];
    }

    let named = in_named_building(typed).map(unit);
    [unit([place::building(typed), none(), none()]), unit([none(), none(), place::room(typed)])]
        .into_iter()
        .chain(named)
        .collect()
}

/// `3号楼`, `3#`, `三栋` → `3`.
pub fn building(typed: &str) -> String {
    place::building(typed)
}
