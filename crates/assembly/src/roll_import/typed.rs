//! Converts what a person types about a unit or a right holder to the form in the roll, so that
//! both can be compared.

use yepiao_election::roll::Identity;

use super::value::identity::{self, Number};
pub use super::value::owner::is_organisation;
use super::value::owner::{Owners, owners};
use super::value::width;
pub use crate::spelling::address::{
    address, building, building_on_roll, exact_addresses, full_address, full_building,
    may_mean_building, part_of, partial_addresses,
};
pub use crate::spelling::phone::{callable, mobile, phones};
pub use crate::spelling::width::plain as half_width;

/// Normalises the spacing and punctuation of a name to match the roll.
pub fn name(typed: &str) -> String {
    match owners(typed) {
        Owners::Named(names) | Owners::Deceased(names) => names.join("、"),
        Owners::Unclear { one, .. } => one,
        Owners::Missing | Owners::Placeholder { .. } => width::plain(typed),
    }
}

/// The document type to assume for a number from a form, which does not ask for one. Eight digits
/// are a Taiwan permit, and other numbers show their own type.
pub fn id_kind(number: &str) -> &'static str {
    let written = identity::written(number);
    let is_permit = written.len() == 8 && written.bytes().all(|byte| byte.is_ascii_digit());
    if is_permit { "台胞证" } else { "" }
}

/// Parses an ID number. Returns `None` if its format or check digit is wrong.
pub fn number(typed: &str) -> Option<Identity> {
    match identity::identity(typed, false, identity::document(id_kind(typed)), false) {
        Number::Good { kind, number, .. } => Some(Identity { kind, number }),
        _ => None,
    }
}

/// Whether a number is an ID card's. One with a typo still gives away a birthday and birthplace.
pub fn is_id_card(typed: &str) -> bool {
    identity::resembles_card(&identity::written(typed))
}

#[cfg(test)]
mod tests {
    use yepiao_election::roll::UnitAddress;

    use super::*;

    fn unit(building: &str, stair: &str, room: &str) -> UnitAddress {
        UnitAddress { building: building.into(), stair: stair.into(), room: room.into() }
    }

    #[test]
    fn entered_phases_and_villas_match_their_imported_form() {
        for typed in ["二期3栋2单元501", "2期3号楼2-501", "湖光小区第二期3-2-501", "二期3栋-2-501"]
        {
            assert_eq!(full_address(&unit("", "", typed)), unit("二期3栋", "2", "501"), "{typed}");
        }

        for typed in
            [unit("1号别墅", "", ""), unit("", "", "1号别墅整栋"), unit("", "", "1号别墅-整栋")]
        {
            assert_eq!(full_address(&typed), unit("1号别墅", "", "整栋"));
        }

        let on = |typed, known: &[&str]| {
            building_on_roll(
                &full_building(typed),
                &known.iter().map(|own| (*own).into()).collect::<Vec<_>>(),
            )
        };
        let parts = ["一期3栋", "二期3栋", "二期4栋"];
        assert_eq!(
            ["2期3#", "4", "3", "一期4栋"].map(|typed| on(typed, &parts)),
            ["二期3栋", "二期4栋", "3", "一期4栋"]
        );
        // A single-zone roll stores buildings without the zone.
        assert_eq!([on("香樟苑5号", &["5"]), on("1期3栋", &["一期3号楼"])], ["5", "一期3号楼"]);
        assert_eq!(on("二期5栋", &["5", "二期3栋"]), "二期5栋");
    }

    #[test]
    fn address_lookup_ignores_how_the_roll_splits_addresses_into_columns() {
        for (on_roll, spellings) in [
            (
                unit("", "", "北桥路7"),
                vec![
                    unit("", "", "北桥路7号"),
                    unit("北桥路", "", "７号"),
                    unit("", "", "北桥路 7"),
                ],
            ),
            (
                unit("3", "", "2-501"),
                vec![
                    unit("3栋", "2单元", "501室"),
                    unit("", "", "3-2-501"),
                    unit("3号楼", "", "2-501"),
                ],
            ),
            (unit("", "2", "501"), vec![unit("", "", "2单元501"), unit("", "", "2-501")]),
            (unit("1", "1", "201"), vec![unit("", "", "1-1-2-201"), unit("1", "1", "0201")]),
            (
                unit("", "", "1-3-2-501"),
                vec![unit("", "", "１－３－２－５０１"), unit("1", "3", "2-501")],
            ),
        ] {
            for typed in spellings {
                assert!(exact_addresses(&typed).contains(&on_roll), "{typed:?}");
            }
        }
        assert!(!exact_addresses(&unit("1", "", "101")).contains(&unit("", "", "1101")));
    }

    #[test]
    fn entered_ids_and_names_match_their_imported_form() {
        for typed in ["H12345678", "A123456（A）", "1234567(8)", "０１２３４５６７"] {
            assert!(number(typed).is_some(), "{typed}");
        }
        for typed in ["格桑．次仁", "格桑.次仁", "格桑 · 次仁"] {
            assert_eq!(name(typed), "格桑·次仁");
        }
    }

    #[test]
    fn manual_input_is_normalised_like_the_roll() {
        for typed in [
            unit("3号楼", "二单元", "501室"),
            unit(" 3# ", "２", "５０１"),
            unit("", "", "3-2-501"),
        ] {
            assert_eq!(address(&typed), unit("3", "2", "501"));
        }

        for typed in ["商业-1", "商业1", " 商业 １ ", "商业1号", "商业-1号商铺", "商业1室"]
        {
            assert_eq!(address(&unit("", "", typed)), unit("商业", "", "1"), "{typed}");
        }
        assert_eq!(address(&unit("", "", "地库b001")), unit("地库", "", "B001"));
        assert_eq!(address(&unit("商业", "", "1号")), unit("商业", "", "1"));
        assert_eq!(building("三栋"), "3");

        assert_eq!(name(" 王　小明 "), "王小明");
        assert_eq!(name("买买提•艾力"), "买买提·艾力");
        assert!(is_organisation("长春市湖光餐饮有限公司") && !is_organisation("买买提·艾力"));
        assert_eq!(number("99010419490102050x").unwrap().number, "99010419490102050X");
        assert!(number("990104194901020501").is_none());
    }
}
