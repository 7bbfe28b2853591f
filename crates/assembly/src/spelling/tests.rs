use proptest::prelude::*;
use proptest::sample::select;
use yepiao_election::roll::UnitAddress;

use super::mention::{Detail, Person};
use super::*;
use crate::search::Search;

fn unit(building: &str, stair: &str, room: &str) -> UnitAddress {
    UnitAddress { building: building.into(), stair: stair.into(), room: room.into() }
}

fn complainant() -> Person {
    let mut person = Person::default();
    person.add_name("杜 春生");
    person.add_typed_flat("3-1-601");
    person.add_contact("+86 199 0001 0000");
    person
}

#[test]
fn folding_leaves_keywords_unchanged() {
    let words = "期区号楼栋幢座单元门洞梯层房间室户甲乙丙丁戊东南西北中左右无没有第的之零一二三四五六七八九十百壹贰叁肆伍陆柒捌玖拾佰幺两千仟万亿元圆块钱多几每补维保养价押金定首付其另电费年均奖平人次度米至到或加话固致联系拨打月日天个票条张份路时不愿透露姓名便方业委会本小位全体热心普通匿主住居民邻群众租代表家属密某们物先生女士姐阿姨师傅老和与及跟花园新村社公馆负地余";
    assert_eq!(fold::fold(words), words);
    assert_eq!(fold::fold("叄號樓貳單元陸層"), "叁号楼贰单元陆层");
}

#[test]
fn finds_a_bilingual_name_by_either_half() {
    let names = ["李大卫DavidLee", "王伟A", "ACME贸易有限公司"].map(str::to_owned);

    for typed in ["李大卫", "李大衛", "david lee", "David Lee 李大卫"] {
        assert_eq!(name::find(typed, &names), Some(0), "{typed}");
    }
    for typed in ["David", "李大", "A", "ACME", "王大卫 David Lee"] {
        assert_eq!(name::find(typed, &names), None, "{typed}");
    }
}

#[test]
fn finds_names_in_any_script_or_case_and_among_other_names() {
    let names =
        ["陈国华", "ANNA BERG", "阿依古丽·买买提", "鲁大为", "宋美琴", "鍾啟峯"].map(str::to_owned);
    for (typed, expected) in [
        ("陳國華", &[0][..]),
        ("陈\u{200b} 国华\u{fe00}", &[0]),
        ("Ａｎｎａ　berg", &[1]),
        ("阿依古丽买买提", &[2]),
        ("阿依古麗．買買提", &[2]),
        ("钟启峰", &[5]),
        ("宋美琴，鲁大为", &[4, 3]),
        ("鲁大为宋美琴", &[3, 4]),
        ("魯大為和宋美琴", &[3, 4]),
        ("张三 宋美琴", &[4]),
        ("Anna Berg and 陈国华", &[1, 0]),
        ("鲁大", &[]),
        ("鲁大为为", &[]),
        ("·", &[]),
        ("甲、乙、丙、丁、鲁大为", &[]),
    ] {
        assert_eq!(name::find_several(typed, &names), expected, "{typed}");
    }

    let twins = ["钟云", "鍾雲"].map(str::to_owned);
    assert_eq!(
        ["钟云", "鍾雲", "鐘云"].map(|typed| name::find(typed, &twins)),
        [Some(0), Some(1), None]
    );
}

#[test]
fn finds_a_flat_typed_as_the_english_screens_show_it() {
    for (typed, flat) in [
        ("Building 1, Stairwell 3, Flat 502", unit("1", "3", "502")),
        ("building 1 stairwell 3 flat 502", unit("1", "3", "502")),
        ("Flat 1-3-502", unit("1", "3", "502")),
        ("Building 1, Flat 502", unit("1", "", "502")),
    ] {
        assert!(address::exact_addresses(&unit("", "", typed)).contains(&flat), "{typed}");
        assert!(Search::new(typed).is_unit(&flat), "{typed}");
        assert!(!Search::new(typed).is_unit(&unit("3", "1", "502")), "{typed}");
    }
}

#[test]
fn never_reads_two_flats_as_one_of_them() {
    let buildings = ["3", "5"].map(str::to_owned);
    let site = address::Site { name: "湖光小区", buildings: &buildings };

    for text in [
        "3-1-201和5-1-401",
        "3-1-201（原5-1-401）",
        "3栋201 5号楼401",
        "201、5-1-401",
        "3-1-2A和5-1-401",
        "三栋二零一和五栋四零一",
        "湖光小区3-1-201，湖光小区5-1-401",
        "Building 3, Flat 201 and Building 5, Flat 401",
    ] {
        let typed = unit("", "", text);
        let spellings = address::list_spellings(&typed, &buildings);

        assert!(spellings.iter().all(|spelling| *spelling == typed), "{spellings:?}");
        assert_eq!(site.read_flat(&typed), typed);
    }
}

#[test]
fn different_spellings_of_a_flat_count_once() {
    let mut counted = flat::CountedFlats::default();
    assert!(counted.insert(&unit("3", "2", "501"), "杜春生"));
    for (building, stair, room) in [
        ("3", "2", "0501"),
        ("3", "2", "501（自住）"),
        ("3", "2", "501室 出租"),
        ("3", "2", "501(2020年买的)"),
        ("3", "", "2-501"),
        ("3-2", "", "501"),
        ("03棟", "貳單元", "五〇一室"),
        ("", "", "湖光小区3#2门5楼1号"),
        ("3楼", "2梯", "5层501"),
        ("3", "2", "3-2-501"),
        ("3", "2", "2单元501"),
        ("", "", "3 2 501"),
        ("第三幢", "无", "2.501"),
        ("3", "2", "5-1"),
        ("", "", "3一2一501"),
        ("(3)栋", "2", "5F01"),
    ] {
        assert!(!counted.insert(&unit(building, stair, room), "别人"), "{building} {stair} {room}");
    }

    assert_eq!(flat::to_key(&unit("十二栋", "两单元", "一千五百零三")), "12-2-1503");
    for (building, stair, room) in [("3", "", "501"), ("", "", "501"), ("", "", "32501")] {
        assert!(
            !counted.insert(&unit(building, stair, room), "杜 春生"),
            "{building} {stair} {room}"
        );
    }

    for (building, stair, room) in [
        ("3", "1", "501"),
        ("2", "3", "501"),
        ("二期5", "2", "501"),
        ("32", "", "502"),
        ("3", "2", "501A"),
        ("3", "2", "501（车位）"),
    ] {
        assert!(
            counted.insert(&unit(building, stair, room), "杜春生"),
            "{building} {stair} {room}"
        );
    }
}

#[test]
fn infers_floors_only_from_unambiguous_room_numbers() {
    let read = |rooms: &[&str]| {
        let units: Vec<UnitAddress> = rooms.iter().map(|room| unit("3", "1", room)).collect();
        let floors = floor::find_floors(&units);
        units.iter().map(|unit| floors.get(unit).copied().unwrap_or(0)).collect::<Vec<_>>()
    };
    assert_eq!(
        read(&[
            "501",
            "0501",
            "501室",
            "5A",
            "5楼东",
            "五层西户",
            "5东",
            "1-501",
            "5-1",
            "10501",
            "1-5-2",
            "501B"
        ]),
        [5; 12]
    );
    assert_eq!(
        read(&["1203", "21203", "12", "001", "B101", "-101", "负1层2", "门市1", ""]),
        [12, 12, 0, 0, 0, 0, 0, 0, 0]
    );
    assert_eq!(read(&["2101", "2102", "2201", "2202", "2301", "2302"]), [1, 1, 2, 2, 3, 3]);
    assert_eq!(read(&["1-1", "1-12", "2-12"]), [0; 3]);
}

#[test]
fn extracts_an_amount_only_when_it_is_unambiguous() {
    for text in [
        "预计总费用480,000.00 元。另行签字",
        "约 ４８ 萬元，3栋1单元，电话0431-88881234",
        "共48万，即480，000元",
        "万一不够，¥480000",
    ] {
        assert_eq!(sum::find_only_sum(text), Some(48_000_000), "{text}");
    }
    for text in [
        "45万8000元",
        "48万，政府补贴18万元",
        "肆拾伍万元，每年维保5000元",
        "每户2万元",
        "45-48万元",
        "48万多元",
        "3千元",
        "30元/㎡",
        "总价480000，电梯30万元",
        "四十八万，电梯30万元",
        "1单元12户",
    ] {
        assert_eq!(sum::find_only_sum(text), None, "{text}");
    }
}

#[test]
fn parsing_matches_the_vectors_shared_with_the_web_app() {
    let vectors: serde_json::Value =
        serde_json::from_str(include_str!("../../../../tests/vectors/typed-v1.json")).unwrap();
    for case in vectors["sums"].as_array().unwrap() {
        assert_eq!(
            sum::find_only_sum(case["typed"].as_str().unwrap()),
            case["fen"].as_u64(),
            "{case}"
        );
    }

    for case in vectors["contacts"].as_array().unwrap() {
        assert_eq!(
            phone_search::find_mobile(case["typed"].as_str().unwrap()).as_deref(),
            case["mobile"].as_str(),
            "{case}"
        );
    }

    for case in vectors["buildings"].as_array().unwrap() {
        assert_eq!(
            flat::to_key(&unit(case["typed"].as_str().unwrap(), "", "")),
            case["key"].as_str().unwrap(),
            "{case}"
        );
    }

    for case in vectors["floors"].as_array().unwrap() {
        let flat = unit("3", "1", case["typed"].as_str().unwrap());
        assert_eq!(
            floor::find_floors([&flat]).get(&flat).copied().map(u64::from),
            case["floor"].as_u64(),
            "{case}"
        );
    }
}

#[test]
fn strips_list_numbering_but_keeps_numbers_in_the_text() {
    for item in [
        "1. 绿化",
        "二、绿化",
        "（三）绿化",
        "(3) 绿化",
        "３．绿化",
        "4）绿化",
        "⑤绿化",
        "2. 二、绿化",
        "第六项：绿化",
        "议题7：绿化",
        "• 绿化",
        "1，绿化",
        "二：绿化",
        "十一、 绿化",
    ] {
        assert_eq!(agenda::strip_numbering(item), "绿化", "{item}");
    }

    for item in [
        "8.2号楼漏水",
        "8:30 签到",
        "3，4号楼",
        "3、4号楼",
        "三、四号楼电梯",
        "1.5 米的围栏",
        "3号楼",
        "（3）号楼",
        "十一假期值班",
        "第二次会议",
        "2027.3 账目",
        "1.",
    ] {
        assert_eq!(agenda::strip_numbering(item), item);
    }
    assert_eq!(
        ["2.2027年预算", "一、3号楼", "1. 3、4号楼"].map(agenda::strip_numbering),
        ["2027年预算", "3号楼", "3、4号楼"]
    );
}

#[test]
fn redacts_personal_details_in_any_spelling() {
    for detail in [
        "杜春生",
        "杜\u{200b}春　生",
        "3栋1单元601",
        "601室",
        "三號樓一單元六〇一",
        "3#1-0601",
        "３－１－６０１",
        "3栋1单元6楼1号",
        "1门601",
        "3一1一601",
        "199一0001一0002",
        "601",
        "199.0001.0002",
        "(199)0001-0002",
        "199　0001　0002",
        "+86 19900010002",
        "0086-199-0001-0002",
        "幺九九零零零幺零零零二",
        "（0431）8888 1234",
        "010-66001234",
        "+852 9123 4567",
        "990104 19490102 050X",
    ] {
        assert_eq!(
            complainant().hide_in(&format!("请找{detail}，谢谢")),
            "请找***，谢谢",
            "{detail}"
        );
    }

    assert_eq!(
        complainant().hide_in("我是3-1-601杜春生，座机88881234。601。2楼"),
        "我是***，座机***。***。2楼"
    );
    assert_eq!(complainant().hide_in("3栋第1单元的601，199 0001 0002"), "***，***");

    let details: Vec<Detail> = complainant()
        .find_in("199-0001-0000 19900010002")
        .into_iter()
        .map(|(detail, _)| detail)
        .collect();
    assert_eq!(details, [Detail::Contact, Detail::OtherNumber]);
}

#[test]
fn redacts_names_and_rooms_joined_to_other_words() {
    for typed in ["李明 王芳", "王芳和李明", "3栋601室李明", "李明601"] {
        let mut person = Person::default();
        person.add_name(typed);
        assert_eq!(person.hide_in("李明说3栋的室外灯坏了"), "***说3栋的室外灯坏了", "{typed}");
    }
    assert_eq!(
        complainant().hide_in("601天花板漏水，601多次报修，等了601天"),
        "***天花板漏水，***多次报修，等了601天"
    );
}

#[test]
fn redaction_leaves_unrelated_text_unchanged() {
    for text in [
        "101 102 201 202 四户都停水",
        "501、601、701 都漏",
        "1301 1302 301",
        "2027-10-15 - 2027-10-18 9点",
        "2027.1.13-2027.1.18",
        "1,300,000 1,500 元",
        "15000-180000",
        "1、3、5、7、9、11、13、15层",
        "601元，601.5 平方米，1601室",
        "5栋601和3栋2单元601，4-1-601",
        "3栋1单元屋顶漏水",
        "8:30-11:30 13:30-17:00",
    ] {
        assert_eq!(complainant().hide_in(text), text);
    }

    let mut nobody = Person::default();
    for name in ["业主", "一位热心业主", "3栋业主", "王", "Li"] {
        nobody.add_name(name);
    }
    nobody.add_typed_flat("3栋");
    nobody.add_contact("无");
    assert!(nobody.find_in("一位热心业主反映3栋的王府井无lift").is_empty());
}

#[test]
fn flats_without_a_usual_number_are_found() {
    for (flat, text) in [
        ("A座5B", "我住a座5b"),
        ("商业-1", "我住商业1号"),
        ("3栋2单元5楼东", "我住3-2-5东"),
        ("601室（租户）", "我住601"),
    ] {
        let mut person = Person::default();
        person.add_typed_flat(flat);
        assert_eq!(
            (person.hide_in(text), person.find_in("第 1 号异议，5 天").len()),
            ("我住***".to_owned(), 0),
            "{flat}"
        );
    }
}

fn write_number(number: u32, style: usize) -> String {
    let map = |digits: &str| {
        number
            .to_string()
            .bytes()
            .map(|digit| digits.chars().nth(usize::from(digit - b'0')).unwrap())
            .collect()
    };
    match style {
        0 => number.to_string(),
        1 => format!("0{number}"),
        2 => map("０１２３４５６７８９"),
        3 => map("〇一二三四五六七八九"),
        _ => map("零壹贰叁肆伍陆柒捌玖"),
    }
}

fn list_flats() -> Vec<UnitAddress> {
    let rooms = ["101", "102", "201", "1101", "1102", "1201"];
    let stairs =
        ["1", "2", "11"].into_iter().flat_map(|building| ["1", "2"].map(|stair| (building, stair)));
    stairs.flat_map(|(building, stair)| rooms.map(|room| unit(building, stair, room))).collect()
}

proptest! {
    #[test]
    fn each_spelling_finds_its_flat_and_no_other(
        flat in select(list_flats()),
        styles in proptest::array::uniform3(0..5_usize),
        community in select(vec!["", "湖光小区", "湖光路88号湖光花园"]),
        building_mark in select(vec![
            "栋",
            "幢",
            "座",
            "号楼",
            "#",
            "#楼",
            "棟",
            "號樓",
            "-",
            " ",
            "/",
            "栋-"
        ]),
        stair_mark in select(vec!["单元", "單元", "门", "梯", "-", " ", "/", "单元 "]),
        room_mark in select(vec!["", "室", "号", "房", "\u{200b}"]),
        is_one_field in any::<bool>(),
    ) {
        let mut numbers = [&flat.building, &flat.stair, &flat.room].into_iter().zip(styles).map(
            |(number, style)| write_number(number.parse().unwrap(), style)
        );
        let [building, stair, room] = [building_mark, stair_mark, room_mark].map(
            |mark| format!("{}{mark}", numbers.next().unwrap())
        );
        let text = format!("{community}{building}{stair}{room}");
        let typed = if is_one_field { unit("", "", &text) } else { unit(&building, &stair, &room) };

        let on_roll = list_flats();
        let found: Vec<UnitAddress> = address::exact_addresses(&typed).into_iter().filter(
            |address| on_roll.contains(address)
        ).collect();
        prop_assert_eq!(&found, std::slice::from_ref(&flat), "{:?}", typed);

        let search = Search::new(&text);
        prop_assert_eq!(
            on_roll.iter().filter(|unit| search.is_unit(unit)).collect::<Vec<_>>(),
            [&flat],
            "{}",
            text
        );
        prop_assert_eq!(flat::to_key(&typed), flat::to_key(&flat));
        prop_assert_eq!(flat::to_key(&flat::read_declared(&typed)), flat::to_key(&flat));

        let mut person = Person::default();
        person.add_flat(&flat);
        prop_assert_eq!(
            person.hide_in(&format!("我住{building}{stair}{room}，漏水")),
            "我住***，漏水"
        );
    }

    #[test]
    fn a_phone_is_found_with_any_separators(
        number in "1[3-9][0-9]{9}",
        code in select(vec!["", "+86", "+86 ", "0086-", "(+86)"]),
        cuts in select(vec![[3, 7], [3, 3], [7, 7], [11, 11]]),
        separators in proptest::array::uniform2(select(vec![
            "",
            " ",
            "　",
            "  ",
            "-",
            "－",
            "—",
            ".",
            "。",
            "·",
            "/",
            "_",
            ",",
            "、",
            " - ",
            "\n",
            "\u{200b}",
            "*"
        ])),
        is_wide in any::<bool>(),
    ) {
        let [first, second] = cuts;
        let written = format!(
            "{}{}{}{}{}",
            &number[..first],
            separators[0],
            &number[first..second],
            separators[1],
            &number[second..]
        );
        let widen = |sign: char| if is_wide && sign.is_ascii_digit() {
            char::from_u32(u32::from(sign) + 0xfee0).unwrap()
        } else { sign };
        let text: String = format!(
            "3栋 601 电话{code}{written}一直没人接"
        ).chars().map(widen).collect();

        let hidden = fold::fold(&Person::default().hide_in(&text));
        prop_assert!(
            hidden.starts_with("3栋 601 电话***") && hidden.ends_with("一直没人接"),
            "{} {}",
            text,
            hidden
        );
        prop_assert_eq!(hidden.matches(|sign: char| sign.is_ascii_digit()).count(), 4, "{}", text);
        prop_assert_eq!(phone_search::find_mobile(&text), Some(number));
    }

    #[test]
    fn dates_amounts_and_rooms_are_not_mistaken_for_phone_numbers(
        items in prop_oneof![
            proptest::collection::vec("20[0-9]{2}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9])", 1..5),
            proptest::collection::vec("20[0-9]{2}\\.([1-9]|1[0-2])\\.[12]?[1-9]", 1..5),
            proptest::collection::vec("[1-9][0-9]{0,2}(,[0-9]{3}){0,2}\\.[0-9]{2}", 1..5),
            proptest::collection::vec("[1-9][0-9]{0,3}00", 1..5),
            proptest::collection::vec("(0?[1-9]|[12][0-9])0[1-8]", 1..9),
        ],
        separator in select(vec![" ", "、", " - ", "~", "　", "\n"]),
    ) {
        let text = items.join(separator);
        prop_assert_eq!(Person::default().hide_in(&text), text);
    }

    #[test]
    fn parsers_preserve_arbitrary_input_without_panicking(
        text in "[0-9a杜春生栋单元楼室一十零万元()+.,。 #\u{200b}İ-]{0,24}"
    ) {
        prop_assert!(
            complainant().find_in(&text).into_iter().all(
                |(_, span)| text.get(span).is_some_and(|found| !found.is_empty())
            )
        );
        prop_assert!(text.ends_with(agenda::strip_numbering(&text)));
        let typed = unit("", "", &text);
        prop_assert_eq!(address::exact_addresses(&typed).first().cloned(), Some(typed.clone()));
        let _ = (sum::find_only_sum(&text), floor::find_floors([&typed]));
    }
}
