//! The sample community: 60 flats with fictional owners, in the visitor's language.

use std::fmt::Write as _;

use yepiao_election::language::{Language, Text};
use yepiao_election::roll::UnitAddress;

use super::roll::{Owner, Roll};
use crate::cli::demo::script::nominees::{NOMINEES, Nominee};

/// The visitor's flat and name.
const VISITOR: (&str, Text) = ("1-1-501", ["林小满", "Lin Xiaoman"]);

/// The two sizes of flat. With so few, the totals by area reveal nobody's choices.
const AREAS: [(u8, &str); 2] = [(1, "89.50"), (2, "118.20")];

/// The lengths of these two lists are coprime, so no name occurs twice.
const SURNAMES: [Text; 13] = [
    ["王", "Wang"],
    ["李", "Li"],
    ["张", "Zhang"],
    ["刘", "Liu"],
    ["陈", "Chen"],
    ["杨", "Yang"],
    ["黄", "Huang"],
    ["赵", "Zhao"],
    ["徐", "Xu"],
    ["朱", "Zhu"],
    ["郭", "Guo"],
    ["何", "He"],
    ["宋", "Song"],
];
const GIVEN_NAMES: [Text; 11] = [
    ["建华", "Jianhua"],
    ["秀英", "Xiuying"],
    ["志强", "Zhiqiang"],
    ["丽娟", "Lijuan"],
    ["海涛", "Haitao"],
    ["玉梅", "Yumei"],
    ["文斌", "Wenbin"],
    ["晓红", "Xiaohong"],
    ["永康", "Yongkang"],
    ["雪莲", "Xuelian"],
    ["俊杰", "Junjie"],
];

/// The fictional nominee who lives in this flat of the sample.
pub(super) fn find_rival(unit: &UnitAddress) -> Option<&'static Nominee> {
    let flat = unit.to_string();
    NOMINEES.iter().find(|nominee| nominee.tour_flat.as_ref() == Some(&flat))
}

/// Builds the roll. The visitor is its first owner, followed by her rivals.
pub(super) fn build_roll(lang: Language) -> Roll {
    let mut csv = String::from("楼栋,单元,房号,专有面积,权利人姓名\n");
    let mut owners = Vec::new();

    let names = SURNAMES.iter().cycle().zip(GIVEN_NAMES.iter().cycle());
    for ((unit, area), ([surname_zh, surname_en], [given_zh, given_en])) in list_flats().zip(names)
    {
        let name = match find_rival(&unit) {
            Some(rival) => lang.select(rival.name.clone()),
            None if unit.to_string() == VISITOR.0 => lang.select(VISITOR.1).to_owned(),
            None => {
                lang.select([format!("{surname_zh}{given_zh}"), format!("{surname_en} {given_en}")])
            }
        };

        let _ = writeln!(csv, "{},{},{},{area},{name}", unit.building, unit.stair, unit.room);
        owners.push(Owner { unit, name });
    }

    owners.sort_by_key(|owner| {
        (owner.unit.to_string() != VISITOR.0, find_rival(&owner.unit).is_none())
    });
    Roll { csv, owners }
}

/// Two buildings with three stairwells, five floors and two doors on each landing.
fn list_flats() -> impl Iterator<Item = (UnitAddress, &'static str)> {
    let stairwells = (1..=2_u8).flat_map(|building| (1..=3_u8).map(move |stair| (building, stair)));
    let landings = stairwells.flat_map(|stairwell| (1..=5_u8).map(move |floor| (stairwell, floor)));

    landings.flat_map(|((building, stair), floor)| {
        AREAS.map(|(door, area)| {
            let unit = UnitAddress {
                building: building.to_string(),
                stair: stair.to_string(),
                room: format!("{floor}0{door}"),
            };
            (unit, area)
        })
    })
}
