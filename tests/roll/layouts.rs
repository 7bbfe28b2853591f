//! Tests finding the right sheets, columns and rows in real-world table layouts.

use yepiao::assembly::roll_import::{Action, Decision, Field, Mapping, Preview, RowCode};

use super::world::*;

/// Lists each accepted owner: `3-101 8000 张三`.
fn owners(preview: &Preview) -> String {
    let mut all: Vec<String> = preview
        .taken
        .iter()
        .map(|own| format!("{} {} {}", own.row.address, own.row.area, own.row.name))
        .collect();
    all.sort();
    all.join("; ")
}

/// Asserts that each file yields these owners without review, along with the given note, if any.
#[track_caller]
fn assert_owners(expected: &str, files: &[(&str, &str)]) {
    let wrong = files.iter().filter_map(|(note, file)| {
        let found = preview_file(&sketch(file))
            .map(|preview| (owners(&preview), waiting(&preview), notes(&preview)));
        let is_right = found.as_ref().is_ok_and(|(owners, waits, notes)| {
            owners == expected && waits.is_empty() && (note.is_empty() || notes.contains(note))
        });
        (!is_right).then(|| format!("{file}\n  {found:?}\n"))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn prefers_the_area_on_the_title_deed() {
    assert_owners(
        "101 8000 张三",
        &[
            ("area_chosen", "房号,套内面积,产证面积,业主,身份证; 101,65,80,@张"),
            ("area_chosen", "房号,面积（套内）,面积（建筑）,业主,身份证; 101,65,80,@张"),
            (
                "area_chosen",
                "房号,使用面积,建筑面积（含公摊）,收费面积,业主,身份证; 101,65,80,81,@张",
            ),
            ("area_chosen", "房号,预测面积,实测面积,业主,身份证; 101,79,80,@张"),
            (
                "area_chosen",
                "房号,专有建筑面积,分摊建筑面积,建筑面积,业主,身份证; 101,65,15,80,@张",
            ),
            ("area_chosen", "房号,建筑面积,,,业主,身份证; ,套内,分摊,合计; 101,65,15,80,@张"),
            ("areas_added", "房号,套内面积,公摊面积,业主,身份证; 101,65,15,@张"),
            ("area_uncertain", "房号,套内面积,业主,身份证; 101,80,@张"),
            ("", "房号,产权面积,合同面积,车位面积,业主,身份证; 101,,80,,@张"),
            (
                "",
                "房号,套内,公摊,建筑面积,业主,身份证; =D3&\"101\",65.004,15,=ROUND(SUM(B2:C2)¸2),@张",
            ),
        ],
    );
    assert_owners(
        "101 8050 张三; 102 7025 李四",
        &[("decimal_comma", "房号,面积,业主,身份证; 101,80¸5,@张; 102,70¸25,@李")],
    );
}

#[test]
fn an_attic_area_column_can_be_ignored_or_added() {
    let file = sketch("房号,面积,阁楼面积,业主,身份证; 101,80,9.5,@张; 102,70,/,@李");
    assert_eq!(waiting(&preview_file(&file).unwrap()), [(1, RowCode::ColumnUnknown)]);
    for (field, area) in [(Field::Ignored, 15_000), (Field::Area, 15_950)] {
        let preview =
            preview_with(&file, &Mapping([("阁楼面积".to_owned(), field)].into()), &[]).unwrap();
        assert_eq!((waiting(&preview), total(&preview)), (vec![], (2, area)));
    }
}

#[test]
fn excludes_contacts_relatives_tenants_and_example_rows() {
    assert_owners(
        "101 8000 张三",
        &[
            ("owners_chosen", "房号,面积,联系人,权利人,身份证; 101,80,李四,@张"),
            ("owners_chosen", "房号,面积,姓名,身份证号,产权人,产权人身份证号; 101,80,@李,@张"),
            ("owners_chosen", "房号,面积,业主,身份证,配偶姓名,配偶身份证; 101,80,@张,@李"),
            (
                "owners_chosen",
                "房号,面积,租户信息,,业主信息; ,,姓名,身份证,姓名,身份证; 101,80,@李,@张",
            ),
            ("owners_uncertain", "房号,面积,居民姓名,居民身份证号; 101,80,@张"),
            (
                "non_owners",
                "房号,面积,姓名,身份证,与户主关系; 101,80,@张,本人; 101,80,@李,配偶; ,,王五,,儿子",
            ),
            ("non_owners", "房号,面积,姓名,身份证,类型; 101,80,@李,租客; 101,,@张,业主"),
            ("non_owners", "房号,面积,姓名,身份证,是否业主; 101,80,@张,是; 101,80,@李,否"),
            ("examples", "序号,房号,面积,业主,身份证; 例：,909,99,@李; 1,101,80,@张"),
            (
                "examples",
                "房号,面积,业主,身份证,备注; 909,99,@李,此行为示例，请删除; 101,80,@张,特例",
            ),
            (
                "",
                "房号,面积,业主,身份证; 必填,必填，只填数字,必填,选填; 101,80,@张; 合计,80,1户; 负责人：,,李四; 某某物业",
            ),
            (
                "columns_unused",
                "房号,面积,业主,身份证,产权性质,缴费,楼长; 101,80,@张,私有,未交,李四",
            ),
        ],
    );

    let tenant =
        preview_file(&sketch("房号,面积,姓名,身份证,身份; 101,80,@张,业主; 102,70,@李,租户"))
            .unwrap();
    assert_eq!(waiting(&tenant), [(3, RowCode::OwnerPlaceholder)], "a let flat must not vanish");

    let unknown = preview_file(&sketch("房号,面积,业主,身份证,乙方; 101,80,@张,李四")).unwrap();
    assert_eq!(waiting(&unknown), [(1, RowCode::ColumnUnknown)], "these may be owners");
}

#[test]
fn imports_only_the_owners_own_phone_numbers() {
    for heading in
        ["管家电话", "紧急联系电话", "电话（租户）", "楼长手机", "保安电话", "联系人电话"]
    {
        let preview = preview_file(&sketch(&format!(
            "房号,面积,业主,身份证,{heading},手机,备用电话; 101,80,@张,13900000009,,13800000001"
        )))
        .unwrap();
        assert_eq!(
            (waiting(&preview), preview.taken[0].phones.concat()),
            (vec![], "13800000001".into()),
            "{heading}"
        );
    }

    let both = preview_file(&sketch(
        "房号,面积,业主,身份证,电话,共有人,身份证,电话; 101,80,@张,,@李,+852 9123 4567",
    ))
    .unwrap();
    assert_eq!(
        both.taken.iter().map(|own| own.phones.concat()).collect::<Vec<_>>(),
        ["", "0085291234567"]
    );
}

#[test]
fn reads_co_owners_from_extra_columns_or_rows() {
    assert_owners(
        "101 8000 张三; 101 8000 李四; 102 7000 王五",
        &[
            (
                "co_owner_columns",
                "房号,面积,业主,身份证,共有人姓名,共有人证件号; 101,80,@张,@李; 102,70,@王,无,/",
            ),
            (
                "co_owner_columns",
                "房号,面积,第一产权人,证件号码,第二产权人,证件号码; 101,80,@张,@李; 102,70,@王",
            ),
            (
                "co_owner_columns",
                "房号,面积,权利人,,共有人; ,,姓名,身份证,姓名,身份证; 101,80,@张,@李; 102,70,@王",
            ),
            (
                "one_certificate",
                "房号,面积,业主,身份证,房产证号; 101,80,@张,第0071号; 102,70,@王,第0072号; 101,80,@李,第0071号",
            ),
            ("", "房号,面积,姓名,身份证,身份; 101,80,@张,业主; 101,80,@李,共有人; 102,70,@王,业主"),
        ],
    );

    let sold = preview_file(&sketch(
        "房号,面积,业主,身份证,房产证号; 101,80,@张,第0071号; 101,80,@李,第0099号",
    ))
    .unwrap();
    assert_eq!(waiting(&sold), [(2, RowCode::UnitTwice), (3, RowCode::UnitTwice)]);

    let file = sketch("房号,面积,业主1,身份证1,业主2,身份证2; 101,80,张三,,@李");
    assert_eq!(waiting(&preview_file(&file).unwrap()), [(2, RowCode::IdMissing)]);
    let taken = preview_with(
        &file,
        &Mapping::default(),
        &[Decision { at: at(2), action: Action::Confirm { code: RowCode::IdMissing } }],
    )
    .unwrap()
    .taken;
    assert_eq!(
        taken.iter().map(|own| own.row.identity.is_some()).collect::<Vec<_>>(),
        [false, true]
    );
}

#[test]
fn every_table_is_read() {
    assert_owners(
        "1-101 8000 张三; 2-101 8000 张三",
        &[
            (
                "buildings_from_titles",
                "[1号楼]房号,面积,业主,身份证; 101,80,@张 [2号楼]房号,面积,业主,身份证; 101,80,@张",
            ),
            (
                "buildings_from_titles",
                "[1]房号,面积,业主,身份证; 101,80,@张 [2]房号,面积,业主,身份证; 101,80,@张",
            ),
            ("headings_borrowed", "[1栋]房号,面积,业主,身份证; 101,80,@张 [2栋]101,80,@张"),
            (
                "buildings_from_titles",
                "房号,面积,业主,身份证; 第一栋（共1户）; 101,80,@张; 第二栋（共1户）; 101,80,@张",
            ),
            (
                "buildings_from_titles",
                "楼栋：1,,填表人：李四; 房号,面积,业主,身份证; 101,80,@张; 楼栋：2; 业主,身份证,室号,面积; @张,101,80",
            ),
            (
                "buildings_from_titles",
                "1号楼,,,,,2号楼; 房号,面积,业主,身份证,,房号,面积,业主,身份证; 101,80,@张,,101,80,@张",
            ),
            (
                "",
                "序号,楼栋,房号,面积,业主,身份证,序号,楼栋,房号,面积,业主,身份证; 1,1,101,80,@张,2,2,101,80,@张",
            ),
            (
                "sheets_linked",
                "[房]楼栋,房号,面积,客户编码; 1,101,80,K1; 2,101,80,K1 [人]客户编码,姓名,身份证; K1,@张; K2,@李",
            ),
            (
                "table_repeated",
                "[台账]楼栋,房号,面积,业主; 1,101,80,张三 [名册]楼栋,房号,面积,业主,身份证; 1,101,80,@张; 2,101,80,@张",
            ),
            (
                "table_unread",
                "楼栋,房号,面积,业主,身份证; 1,101,80,@张; 2,101,80,@张; 楼栋,房号,业主,身份证,电话; 3,101,@李",
            ),
            (
                "floor_in_room",
                "楼栋,楼层,房号,面积,业主,身份证,备注; 1,1F,1,80,@张; 2,一层,01,80,@张; 2,9,01,80,@李,示例",
            ),
            ("", "楼号/房号,面积,业主,身份证; 1-101,80,@张; 2栋101室,80,@张"),
        ],
    );
    assert_owners(
        "101 8000 张三; 储藏-101 900 张三",
        &[
            (
                "",
                "[住宅]房号,面积,业主,身份证; 101,80,@张 [储藏室]房号,面积,业主,身份证; 101,9,@张",
            ),
            ("", "房号,面积,业主,身份证; 101,80,@张; 储藏室明细; 房号,面积,业主,身份证; 101,9,@张"),
        ],
    );
}

#[test]
fn only_changed_rows_in_a_copied_sheet_need_review() {
    let file = sketch(
        "[名册]房号,面积,业主,身份证; 101,80,@张; 102,70,@李; 103,60,@王 [名册 (2)]房号,面积,业主,身份证; 101,80,@张; 102,70,@李; 103,60,@张",
    );
    let preview = preview_file(&file).unwrap();
    assert_eq!(
        (waiting(&preview), total(&preview)),
        (vec![(4, RowCode::UnitTwice); 2], (2, 15_000))
    );

    let left_out = [2, 4].map(|line| Decision { at: at(line), action: Action::LeaveOut });
    assert_eq!(
        owners(&preview_with(&file, &Mapping::default(), &left_out).unwrap()),
        "102 7000 李四; 103 6000 张三"
    );
}

#[test]
fn an_excluded_row_still_supplies_the_building_for_rows_below() {
    let file = sketch("楼栋,房号,面积,业主,身份证; 1,101,80,@张; 2,101,70,@李; ,102,60,@王");
    let preview = preview_with(
        &file,
        &Mapping::default(),
        &[Decision { at: at(3), action: Action::LeaveOut }],
    )
    .unwrap();
    assert_eq!(units(&preview), ["1-101", "2-102"]);
}

#[test]
fn building_names_include_the_phase_when_there_are_several() {
    assert_owners(
        "一期3栋-101 8000 张三; 二期3栋-101 8000 张三",
        &[
            ("parts", "期,楼栋,房号,面积,业主,身份证; 1,3,101,80,@张; 2,3,101,80,@张"),
            ("parts", "楼栋,房号,面积,业主,身份证; 1期3号楼,101,80,@张; 二期3#,101,80,@张"),
            (
                "parts",
                "坐落,面积,业主,身份证; 朝阳区湖光路8号湖光小区一期3幢101室,80,@张; 二期3-101,80,@张",
            ),
            (
                "parts",
                "[一期]楼栋,房号,面积,业主,身份证; 3,101,80,@张 [二期]楼栋,房号,面积,业主,身份证; 3,101,80,@张",
            ),
            ("parts", "一期3号楼; 房号,面积,业主,身份证; 101,80,@张; 二期3号楼; 101,80,@张"),
            ("parts", "某某,楼栋,房号,面积,业主,身份证; 一期,3,101,80,@张; 二期,3,101,80,@张"),
        ],
    );
    assert_owners(
        "3-101 8000 张三; 4-101 8000 张三",
        &[
            ("", "楼栋,房号,面积,业主,身份证; 香樟苑3号,101,80,@张; 香樟苑4号,101,80,@张"),
            ("", "期数,楼栋,房号,面积,业主,身份证; 一期,3,101,80,@张; 一期,4,101,80,@张"),
        ],
    );
}

#[test]
fn a_villa_needs_no_room_number() {
    assert_owners(
        "A1-整栋 30000 张三; A2-整栋 28000 李四",
        &[
            ("villas", "楼栋,房号,面积,业主,身份证; A1,/,300,@张; A2栋,无,280,@李"),
            ("villas", "栋号,面积,业主,身份证; A1,300,@张; A2,280,@李"),
        ],
    );
    assert_eq!(
        waiting(&preview_file(&sketch("楼栋,房号,面积,业主,身份证; 1,,80,@张")).unwrap()),
        [(2, RowCode::UnitMissing)]
    );
}

#[test]
fn parking_is_recognised_under_any_heading_or_flagged_for_review() {
    for heading in ["专有部分类型", "专有部分用途", "单元类型", "楼栋类别", "业主类型", "备注"]
    {
        let preview = preview_file(&sketch(&format!(
            "楼栋,房号,{heading},面积,业主,身份证; 1,101,住宅,80,@张; 1,D21,车位,30,@李"
        )))
        .unwrap();
        assert_eq!((total(&preview), waiting(&preview)), ((1, 8000), vec![]), "{heading}");
    }

    let beside_use = "楼栋,房号,用途,专有部分类型,面积,业主,身份证; 1,101,住宅,住宅,80,@张; 1,D21,住宅,车位,30,@李";
    assert_eq!(waiting(&preview_file(&sketch(beside_use)).unwrap()), [(1, RowCode::ColumnUnknown)]);

    let in_remark =
        preview_file(&sketch("楼栋,房号,面积,业主,身份证,备注; 1,101,80,@张; 1,D21,30,@李,车位"))
            .unwrap();
    assert!(in_remark.notes().iter().any(|note| note.check && note.code == "parking_unread"));

    let of_a_home =
        preview_file(&sketch("楼栋,房号,面积,业主,身份证,备注; 1,101,80,@张,有车位")).unwrap();
    assert!(!notes(&of_a_home).contains(&"parking_unread"));
}

#[test]
fn levels_and_floors_tell_units_apart() {
    let parking = "楼栋,楼层,房号,用途,面积,业主,身份证; 2,3,301,住宅,80,@张; \
        2,4,401,住宅,80,@李; 2,5,501,住宅,80,@王; 2,负一层,25,车位,30,@张; \
        2,负二层,25,车位,30,@李; 2,-1,A026,车位,30,@张; 2,-2,A026,车位,30,@李";
    let found = units(&preview_file(&sketch(parking)).unwrap());
    assert_eq!(found, ["2-301", "2-401", "2-501", "2-B1-A026", "2-B2-A026", "2-B125", "2-B225"]);

    assert_owners(
        "1-1-201 8000 张三; 2-1-1102 7000 李四",
        &[("", "房号,面积,业主,身份证; 1-1-2-201,80,@张; 2-1-11-1102,70,@李")],
    );
    // The four parts are phase, building, stairwell and flat.
    assert_owners(
        "1-1-2-201 8000 张三; 1-1-2-301 7000 李四",
        &[("", "房号,面积,业主,身份证; 1-1-2-201,80,@张; 1-1-2-301,70,@李")],
    );
}

#[test]
fn an_owners_other_address_does_not_override_the_building() {
    for heading in ["楼宇号", "楼宇编号", "所属楼宇", "建筑物"] {
        let file = format!(
            "{heading},房号,面积,业主,身份证,其他地址; 2,101,80,@张,人民路3号3栋502室; 3,101,70,@李"
        );
        assert_owners("2-101 8000 张三; 3-101 7000 李四", &[("", &file)]);
    }
}

#[test]
fn private_use_characters_are_converted_or_reported() {
    assert_owners(
        "101 8000 刘䶮",
        &[("", &format!("房号,面积,业主,身份证; 101,80,刘\u{e863},{ZHANG}"))],
    );
    assert_owners(
        "101 8000 刘\u{e123}",
        &[("characters_private", &format!("房号,面积,业主,身份证; 101,80,刘\u{e123},{ZHANG}"))],
    );
}
