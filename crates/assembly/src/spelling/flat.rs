//! Compares manually entered addresses when there is no roll to look them up in.

use std::collections::HashSet;

use yepiao_election::roll::UnitAddress;

use super::fold::fold;
use super::pieces::{self, Kind};
use super::{address, name};

/// Remarks that identify a separate unit, as in `501（车位）`.
const OTHER_UNITS: [&str; 9] = ["车位", "车库", "铺", "储", "阁楼", "地下", "门市", "附", "夹层"];

/// Removes the remark from a room such as `501（自住）` or `501室 自住`.
fn strip_remark(room: &str) -> String {
    let room = fold(room);
    let is_remark = |text: &str| {
        pieces::split(text).iter().any(|piece| piece.kind == Kind::Word)
            && !OTHER_UNITS.iter().any(|word| text.contains(word))
    };
    let has_digit = |text: &str| text.contains(|character: char| character.is_ascii_digit());

    let bracketed = room
        .trim_end()
        .strip_suffix([')', ']', '】'])
        .and_then(|rest| rest.rsplit_once(['(', '[', '【']));
    let trailing = || {
        let last = pieces::split(&room).into_iter().rfind(|piece| piece.kind != Kind::Word)?;
        room.split_at_checked(last.span.end).filter(|_| last.text.len() > 2)
    };

    let divided =
        bracketed.or_else(trailing).filter(|(front, remark)| has_digit(front) && is_remark(remark));
    divided.map_or(room.as_str(), |(front, _)| front).to_owned()
}

fn list_values(unit: &UnitAddress) -> Vec<String> {
    let unit = UnitAddress { room: strip_remark(&unit.room), ..unit.clone() };
    pieces::read_address(&unit).iter().map(|piece| piece.value().to_owned()).collect()
}

/// A comparison key, such as `3-2-501`, shared by all spellings of a flat.
pub fn to_key(unit: &UnitAddress) -> String {
    list_values(unit).join("-")
}

/// Normalises an address for storage when there is no roll. Its key is preserved, so `3 2 501` does
/// not become room 32501.
pub fn read_declared(typed: &UnitAddress) -> UnitAddress {
    let readings = [address::full_address(typed), address::full_address(&address::respell(typed))];
    readings
        .into_iter()
        .find(|reading| to_key(reading) == to_key(typed))
        .unwrap_or_else(|| typed.clone())
}

/// The flats that were counted, each with the name that was given for it.
#[derive(Default)]
pub struct CountedFlats {
    flats: HashSet<String>,
    /// Each name with the digits and letters of its whole address.
    whole: HashSet<(String, String)>,
    /// Each name paired with its address, with one part omitted.
    shortened: HashSet<(String, String)>,
}

impl CountedFlats {
    /// Adds a flat and returns whether it is new. `3栋501` and `3栋2单元501` count as one if they have
    /// the same owner.
    pub fn insert(&mut self, unit: &UnitAddress, owner: &str) -> bool {
        let values = list_values(unit);
        let owner = name::to_first_key(owner);
        let whole = (owner.clone(), values.concat());

        let leave_out = |position: usize| -> String {
            let others = values.iter().enumerate().filter(|(other, _)| *other != position);
            others.map(|(_, value)| value.as_str()).collect()
        };
        let front_len = values.len().saturating_sub(1);
        let shortened =
            (0..front_len).map(leave_out).chain(values.last().cloned().filter(|_| front_len > 1));
        let shortened: Vec<(String, String)> =
            shortened.map(|text| (owner.clone(), text)).collect();

        let is_known_owner = self.whole.contains(&whole)
            || self.shortened.contains(&whole)
            || shortened.iter().any(|key| self.whole.contains(key));
        if is_known_owner || !self.flats.insert(values.join("-")) {
            return false;
        }

        self.whole.insert(whole);
        self.shortened.extend(shortened);
        true
    }
}
