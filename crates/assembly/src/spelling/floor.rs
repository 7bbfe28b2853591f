//! Infers floors from room numbers. Ambiguous numbers are resolved using the other rooms in the
//! stairwell.

use std::collections::HashMap;

use yepiao_election::roll::UnitAddress;

use super::fold::fold;
use super::pieces::{self, Kind, Piece, Role};

/// The highest plausible floor.
const MAX_FLOOR: u16 = 99;
/// The usual maximum number of flats per floor in a stairwell.
const USUAL_DOORS: u16 = 8;
/// The number of rooms needed to infer a stairwell's numbering.
const MIN_ROOMS_FOR_PATTERN: usize = 6;

enum Numbering {
    /// An unambiguous floor, as in `501`, `5A`, `5楼东`, `1-501` or `10501`.
    Plain(u16),
    /// `1203`, which in some stairwells is room 203 of stairwell 1.
    FourDigits(u16),
    /// `5-1`, which in some buildings is the first flat of stairwell 5.
    Pair { first: u16, second: u16 },
}

fn read_numbering(room: &str) -> Option<Numbering> {
    let room = fold(room);
    // Skip basements and rooms with an ambiguous leading letter.
    if room
        .trim_start()
        .starts_with(|first: char| first.is_ascii_lowercase() || "-负地".contains(first))
    {
        return None;
    }

    let pieces = pieces::split(&room);
    let number = |piece: &Piece| piece.text.parse::<u16>().ok();
    if let Some(floor) = pieces.iter().rfind(|piece| piece.role == Some(Role::Floor)) {
        return number(floor).map(Numbering::Plain);
    }

    if let Some(room) =
        pieces.iter().rfind(|piece| piece.kind == Kind::Digits && piece.text.len() > 2)
    {
        let floor = room.text.get(..room.text.len().saturating_sub(2))?;
        return match (floor.len(), room.value().len()) {
            (_, 4) => floor.parse().ok().map(Numbering::FourDigits),
            (1 | 2, _) => floor.parse().ok().map(Numbering::Plain),
            // One digit for the stairwell, two for the floor and two for the door.
            (3, 5) => floor.get(1..)?.parse().ok().map(Numbering::Plain),
            _ => None,
        };
    }

    match pieces.as_slice() {
        [floor, door] if door.kind == Kind::Letters => number(floor).map(Numbering::Plain),
        [first, second] => Some(Numbering::Pair { first: number(first)?, second: number(second)? }),
        [_, floor, door] if door.kind != Kind::Word => number(floor).map(Numbering::Plain),
        _ => None,
    }
}

/// Infers the floor of each room in a stairwell.
fn read_stair(rooms: &[Option<Numbering>]) -> Vec<Option<u16>> {
    let mut hundreds = Vec::new();
    let mut highest_first = 0;
    let mut highest_second = 0;
    for numbering in rooms.iter().flatten() {
        match *numbering {
            Numbering::FourDigits(floor) => hundreds.push(floor),
            Numbering::Pair { first, second } => {
                highest_first = highest_first.max(first);
                highest_second = highest_second.max(second);
            }
            Numbering::Plain(_) => {}
        }
    }

    // If the floors appear to run from 21 to 26, the first digit must be the stairwell.
    let begins_with_stair = hundreds.len() == rooms.iter().flatten().count()
        && hundreds.len() >= MIN_ROOMS_FOR_PATTERN
        && hundreds.iter().all(|floor| floor.rem_euclid(10) > 0)
        && hundreds.iter().min().is_some_and(|lowest| lowest.rem_euclid(10) == 1);
    let has_floors_first = highest_second <= highest_first.max(USUAL_DOORS);

    let to_floor = |numbering: &Numbering| match *numbering {
        Numbering::FourDigits(floor) if begins_with_stair => Some(floor.rem_euclid(10)),
        Numbering::Plain(floor) | Numbering::FourDigits(floor) => Some(floor),
        Numbering::Pair { first, .. } => has_floors_first.then_some(first),
    };
    rooms
        .iter()
        .map(|room| {
            room.as_ref().and_then(to_floor).filter(|floor| (1..=MAX_FLOOR).contains(floor))
        })
        .collect()
}

/// Finds the floor of each above-ground flat with an unambiguous number. The ground floor is 1.
pub fn find_floors<'u>(
    units: impl IntoIterator<Item = &'u UnitAddress>,
) -> HashMap<UnitAddress, u16> {
    let mut stairs: HashMap<(&str, &str), Vec<&UnitAddress>> = HashMap::new();
    for unit in units {
        stairs.entry((&unit.building, &unit.stair)).or_default().push(unit);
    }

    let mut floors = HashMap::new();
    for units in stairs.into_values() {
        let rooms: Vec<_> = units.iter().map(|unit| read_numbering(&unit.room)).collect();
        let with_floors = units.into_iter().zip(read_stair(&rooms));
        floors.extend(with_floors.filter_map(|(unit, floor)| Some((unit.clone(), floor?))));
    }
    floors
}
