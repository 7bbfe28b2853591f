//! Tests files that could be silently misread, and ordinary files that must raise no questions.

use encoding_rs::GB18030;
use yepiao::assembly::roll_import::{Action, Decision, Field, Mapping, Preview, RowCode};

use super::world::*;

const SIX_FLATS: [&str; 6] = ["1-1-101", "1-1-201", "1-1-301", "1-1-401", "2-1-101", "2-1-201"];

fn file(name: &str) -> Preview {
    preview_file(&data_file(&format!("rolls/{name}.xlsx"))).unwrap()
}

fn preview_sketch(text: &str) -> Preview {
    preview_file(&sketch(text)).unwrap_or_else(|refusal| panic!("{text}: {refusal}"))
}

/// Returns the lines flagged as outdated, and asserts that no others need review.
fn outdated(preview: &Preview) -> Vec<u32> {
    let is_outdated =
        |code, column| code == RowCode::OwnerPlaceholder && column == Some(Field::Remark);
    assert!(
        preview.waiting.iter().all(|wait| is_outdated(wait.code, wait.column)),
        "{:?}",
        preview.waiting
    );
    preview.waiting.iter().map(|wait| wait.at.line).collect()
}

/// Three flats with an extra column that contains `odd` on line 3.
fn with_column(heading: &str, usual: &str, odd: &str) -> String {
    format!(
        "楼栋,房号,面积,业主,身份证,{heading}; 1,101,80,@张,{usual}; 1,102,70,@李,{odd}; 1,103,60,@王,{usual}"
    )
}

#[test]
fn flats_and_numbers_are_found_by_their_content() {
    for name in ["registry-plain", "assets"] {
        let preview = file(name);
        assert_eq!(
            (waiting(&preview), units(&preview)),
            (vec![], SIX_FLATS.map(str::to_owned).to_vec()),
            "{name}"
        );
    }

    let preview = file("slashed-headings");
    assert_eq!((waiting(&preview), total(&preview)), (vec![], (6, 52_950)));
    assert!(preview.taken.iter().all(|taken| taken.row.identity.is_some()));
}

#[test]
fn other_layouts_give_the_same_flats() {
    let code = "220102001001GB00001F0001000";
    let layouts = [
        (
            "房屋编号,房屋坐落",
            ["FW01,示例路8号1栋101室", "FW02,示例路8号1栋102室", "FW03,示例路8号2栋101室"]
                .map(str::to_owned),
        ),
        ("户号,坐落", ["1,1幢101", "2,1幢102", "3,2幢101"].map(str::to_owned)),
        (
            "不动产单元号,楼栋,房号",
            [format!("{code}1,1,101"), format!("{code}2,1,102"), format!("{code}3,2,101")],
        ),
        (
            "幢号,房屋编号,坐落",
            [
                format!("{code},{code}1,1幢101"),
                format!("{code},{code}2,1幢102"),
                format!("{code}9,{code}3,2幢101"),
            ],
        ),
        (
            "房屋地址",
            [
                "浦东新区示例路88弄1号101室",
                "浦东新区示例路88弄1号102室",
                "浦东新区示例路88弄2号101室",
            ]
            .map(str::to_owned),
        ),
        (
            "资源名称,地址",
            ["翠湖天地1-101,示例路8号", "翠湖天地1-102,示例路8号", "翠湖天地2-101,示例路8号"]
                .map(str::to_owned),
        ),
        ("房号,房产全称", ["101,1栋101", "102,1栋102", "101,2栋101"].map(str::to_owned)),
        ("坐落,室号", ["湖光小区1栋,101", "湖光小区1栋,102", "湖光小区2栋,101"].map(str::to_owned)),
        ("房号,朝向,所属", ["101,南,1号楼", "102,南,1号楼", "101,南,2号楼"].map(str::to_owned)),
    ];

    for (headings, [first, second, third]) in layouts {
        let preview = preview_sketch(&format!(
            "{headings},面积,业主,身份证; {first},80,@张; {second},70,@李; {third},60,@王"
        ));
        assert_eq!(
            (waiting(&preview), units(&preview).join(" ")),
            (vec![], "1-101 1-102 2-101".to_owned()),
            "{headings}"
        );
    }

    for heading in ["身份标识", "客户编号", "证号", "权证号", "纳税人识别号"] {
        let preview =
            preview_sketch(&format!("楼栋,房号,面积,业主,{heading}; 1,101,80,@张; 1,102,70,@张"));
        assert_eq!((waiting(&preview), total(&preview)), (vec![], (1, 15_000)), "{heading}");
    }
}

#[test]
fn implausible_addresses_are_grouped_into_one_question() {
    for (heading, rooms) in [
        (
            "房号",
            [
                "220102001001GB00001F00010000",
                "220102001001GB00001F00010001",
                "220102001001GB00001F00010002",
            ],
        ),
        ("房屋编号", ["F1", "F2", "F3"]),
        ("房号", ["80.25", "70.5", "60.75"]),
        ("坐落", ["示例村东头老槐树旁第一家", "示例村东头老槐树旁第二家", "示例村西头供销社后面"]),
    ] {
        let [first, second, third] = rooms;
        let preview = preview_sketch(&format!(
            "{heading},面积,业主,身份证; {first},80,@张; {second},70,@李; {third},60,@王"
        ));
        assert_eq!(
            waiting(&preview),
            [2, 3, 4].map(|line| (line, RowCode::UnitMissing)),
            "{first}"
        );
        assert_eq!(preview.causes().len(), 1);
    }

    let tower = preview_sketch("房号,面积,业主,身份证; 101,80,@张; 102,70,@李; 1203,60,@王");
    assert!(tower.waiting.is_empty() && notes(&tower).contains(&"no_buildings"));
}

#[test]
fn rows_marked_as_outdated_need_review() {
    assert_eq!(outdated(&file("cancelled-records")), [7]);
    assert_eq!(outdated(&file("moved-out")), [4, 6]);
    let history = file("registry-history");
    assert_eq!((outdated(&history), history.held.clone()), (vec![8], vec![at(2)]));

    for (heading, usual, odd) in [
        ("", "", "已注销"),
        ("登记类型", "转移登记", "注销登记"),
        ("是否注销", "否", "是"),
        ("注销标志", "0", "1"),
        ("是否有效", "Y", "N"),
        ("权属状态", "1", "2"),
        ("迁出日期", "", "2024-03-01"),
        ("客户状态", "正常", "已离开"),
        ("业主类型", "业主", "历史业主"),
        ("居住情况", "自住", "已搬走"),
        ("销售状态", "已签约", "已退房"),
        ("备注", "", "2024年已过户"),
        ("备注", "", "已售"),
        ("备注", "", "去年卖给赵磊"),
        ("备注", "", "新业主：赵磊"),
        ("备注", "", "原业主"),
        ("新业主", "", "赵磊"),
        ("权证号", "", "字第12号(作废)"),
        ("Status", "Active", "Moved out"),
        ("账户情况", "正常", "销户"),
        ("联系电话", "", "已卖"),
        ("账户是否注销", "否", "是"),
        ("缴费状态", "已缴", "已过户"),
        ("电话核实", "无误", "房子已卖"),
        ("备注", "", "欠费已退房"),
        ("备注", "", "过户了"),
        ("合同状态", "已签", "已解除"),
        ("状态", "1-现势", "2-历史"),
        ("备注", "", "2022年出售"),
        ("备注", "", "已赠与儿子"),
        ("备注", "", "司法拍卖"),
        ("备注", "", "重复记录"),
        ("备注", "", "老业主"),
        ("失效日期", "2060-01-01", "2024-03-01"),
        ("注销日期", "", "2024-03-01"),
        ("结束日期", "9999-12-31", "2024年3月1日"),
        ("备注", "", "Sold"),
    ] {
        assert_eq!(
            outdated(&preview_sketch(&with_column(heading, usual, odd))),
            [3],
            "{heading} {odd}"
        );
    }

    let headings = "楼栋,房号,面积,业主,身份证";
    assert_eq!(
        outdated(&preview_sketch(&format!(
            "{headings}; 1,101,80,@张; 以下为已迁出业主; 1,102,70,@李"
        ))),
        [4]
    );
    assert_eq!(
        outdated(&preview_sketch(&format!(
            "[在册]{headings}; 1,101,80,@张[已注销]{headings}; 1,102,70,@李"
        ))),
        [2]
    );
    assert_eq!(
        waiting(&preview_sketch(&with_column("业主状态", "正常", "已故"))),
        [(3, RowCode::OwnerDeceased)]
    );
}

#[test]
fn status_words_unrelated_to_ownership_need_no_review() {
    for (heading, usual, odd) in [
        ("抵押状态", "无", "已注销"),
        ("租户状态", "在住", "已迁出"),
        ("户籍情况", "本地", "已迁出"),
        ("门禁卡", "正常", "已停用"),
        ("水费账户", "正常", "销户"),
        ("联系电话", "", "已注销"),
        ("代扣账户", "正常", "已注销"),
        ("限制情况", "无", "已解除"),
        ("房屋状态", "正常", "毛坯"),
        ("登记类型", "首次登记", "转移登记"),
        ("取得方式", "购买", "转让"),
        ("注销标志", "未注销", "否"),
        ("注销日期", "9999-12-31", ""),
        ("过户日期", "", "2021-05-06"),
        ("房屋状态", "正常", "装修中"),
        ("房屋状态", "已入住", "已售"),
        ("办理进度", "已过户", "已过户"),
        ("销售状态", "已签约", "已过户"),
        ("备注", "", "2025年过户"),
        ("备注", "", "已过户 新业主"),
        ("备注", "", "已过户给李四"),
        ("备注", "", "抵押已注销"),
        ("备注", "", "租客已搬走"),
        ("备注", "", "尚未办理注销"),
        ("备注", "", "有历史欠费"),
        ("备注", "", "从原业主赵磊处购得"),
        ("备注", "", "计划2027年出售"),
        ("备注", "", "司法拍卖取得"),
        ("取得方式", "购买", "司法拍卖"),
        ("客户来源", "广告", "老业主"),
        ("失效日期", "", "2060-01-01"),
        ("结束日期", "2025-12-31", "2024-12-31"),
        ("租赁结束日期", "", "2024-03-01"),
        ("土地使用结束日期", "", "2024-03-01"),
        ("结束日期(物业费)", "", "2024-03-01"),
    ] {
        let preview = preview_sketch(&with_column(heading, usual, odd));
        assert_eq!((waiting(&preview), total(&preview).0), (vec![], 3), "{heading} {odd}");
    }
}

#[test]
fn a_buyer_does_not_inherit_the_sellers_id_or_phone() {
    let book = sketch("楼栋,房号,面积,业主,身份证,手机号,状态; 1,101,80,@张,19900010000,已过户");
    let fix = |column, text: &str| Decision {
        at: at(2),
        action: Action::Fix { column, text: text.into() },
    };
    let named = preview_with(&book, &Mapping::default(), &[fix(Field::Name, "李四")]).unwrap();
    assert_eq!(waiting(&named), [(2, RowCode::IdMissing)]);

    let done = preview_with(
        &book,
        &Mapping::default(),
        &[fix(Field::Name, "李四"), fix(Field::IdNumber, LI)],
    )
    .unwrap();
    assert_eq!((done.taken[0].row.name.as_str(), done.taken[0].phones.len()), ("李四", 0));
}

#[test]
fn a_seller_is_not_treated_as_a_co_owner_of_joint_buyers() {
    let preview = preview_sketch(
        "楼栋,房号,面积,业主,身份证,备注; 1,101,80,@张; 1,101,80,@李,2025年过户 夫妻共有",
    );
    assert_eq!(waiting(&preview), [(2, RowCode::UnitTwice), (3, RowCode::UnitTwice)]);
}

#[test]
fn remarks_about_a_couple_and_a_buyer_are_not_mistaken_for_a_tenancy() {
    let preview = preview_sketch(
        "楼栋,房号,面积,业主,身份证,备注; 1,101,80,@张; 1,101,80,@李,新业主; 1,102,70,@王,夫妻",
    );
    assert_eq!(waiting(&preview), [(2, RowCode::UnitTwice), (3, RowCode::UnitTwice)]);
}

#[test]
fn distinguishes_delivered_from_undelivered_flats() {
    let holding = |word: &str| {
        let preview =
            preview_sketch(&format!("楼栋,房号,面积,业主,身份证,销售状态; 1,101,80,@张,{word}"));
        assert_eq!(waiting(&preview), [], "{word}");
        preview.taken[0].row.developer.is_some()
    };
    assert!(
        !["已领钥匙", "钥匙已领", "已移交", "已验房", "已进户", "已领证", "装修中"]
            .into_iter()
            .any(holding)
    );
    assert!(["未领钥匙", "待交房", "已售未入伙"].into_iter().all(holding));
}

#[test]
fn infers_the_stairwell_column_from_adjacent_columns() {
    let read = |headings: &str, [first, second, third]: [&str; 3]| {
        units(&preview_sketch(&format!(
            "{headings},面积,业主,身份证; {first},80,@张; {second},70,@李; {third},60,@王"
        )))
        .join(" ")
    };
    for headings in ["楼号,门栋,室号", "楼号,门栋号,室号", "楼号,门牌号,室号", "幢,座,室"]
    {
        assert_eq!(
            read(headings, ["1,1,101", "1,1,102", "1,2,201"]),
            "1-1-101 1-1-102 1-2-201",
            "{headings}"
        );
    }
    assert_eq!(
        read("楼号,楼门,楼层,室号", ["1,1,1,101", "1,1,1,102", "2,1,2,201"]),
        "1-1-101 1-1-102 2-1-201"
    );
    assert_eq!(read("门栋,室号", ["1,101", "1,102", "2,201"]), "1-101 1-102 2-201");
    assert_eq!(read("楼号,门牌号,室号", ["1,7,101", "1,8,102", "1,9,201"]), "1-101 1-102 1-201");
}

#[test]
fn a_shop_does_not_inherit_the_stairwell_above() {
    let headings = "楼栋,单元,房号,面积,业主,身份证";
    let preview =
        preview_sketch(&format!("{headings}; 1,2,101,80,@张; 1,,门市1,70,@李; 1,,102,60,@王"));
    let mut found = units(&preview);
    found.sort();
    assert_eq!(found, ["1-2-101", "1-2-102", "1-门市1"]);
}

#[test]
fn separators_encodings_and_titles_change_nothing() {
    let rows = [
        ["不动产单元号", "坐落", "权利人", "身份识别号", "建筑面积", "权属状态"],
        ["220102001001GB00001F00010000", "示例路8号1幢1单元101", "张三", ZHANG, "80.5", "现势"],
        ["220102001001GB00001F00010001", "示例路8号1幢1单元201", "李四", LI, "70", "现势"],
        ["220102001001GB00001F00020001", "示例路8号2幢1单元101", "王五", WANG, "60", "历史"],
    ];
    let titles = [
        "",
        "梧桐里业主名册\n",
        "梧桐里业主名册\n导出时间：2026-05-01 10:00\n\n",
        "单位：平方米, 元, 户; 制表：物业\n",
    ];
    let encodings: [fn(&str) -> Vec<u8>; 4] = [
        |text| text.as_bytes().to_vec(),
        |text| format!("\u{feff}{text}").into_bytes(),
        |text| GB18030.encode(text).0.into_owned(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
    ];

    for separator in [",", ";", "\t", "|"] {
        for (title, end) in
            titles.into_iter().flat_map(|title| ["\n", "\r\n", "\r"].map(|end| (title, end)))
        {
            let text = (title.to_owned() + &rows.map(|row| row.join(separator)).join("\n"))
                .replace('\n', end);
            for encode in encodings {
                let preview = preview_file(&encode(&text)).unwrap();
                let found = (units(&preview).join(" "), total(&preview), outdated(&preview).len());
                assert_eq!(found, ("1-1-101 1-1-201".to_owned(), (2, 15_050), 1), "{text}");
            }
        }
    }
}
