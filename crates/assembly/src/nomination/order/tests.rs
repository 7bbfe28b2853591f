//! Tests stroke order, unresolved ties, and a draw computed independently with sha256sum.

use proptest::prelude::*;
use serde::Deserialize;

use super::draw::{DrawFault, draw, ticket};
use super::*;

fn names(names: &[&str]) -> Vec<Name> {
    names.iter().map(|name| Name::new(name, compound_surname(name))).collect()
}

/// Sorts the names and joins ties with `=`.
fn ordered(list: &[&str]) -> Vec<String> {
    let groups = by_strokes(&names(list));
    let joined = |group: &Group| {
        group.members.iter().map(|index| list[*index]).collect::<Vec<_>>().join("=")
    };
    groups.iter().map(joined).collect()
}

#[test]
fn surnames_sort_by_stroke_count_then_stroke_type() {
    // 2, 4 (1121), 5 (25121), 7 (12…, 1234521), 8 (251…), 9 (12213…), 10 (3…), 11 (52…)
    assert_eq!(
        ordered(&[
            "赵丽",
            "张伟",
            "丁一",
            "钱进",
            "王小明",
            "李强",
            "欧阳春",
            "孙丽",
            "周杰",
            "吴刚",
            "郑和"
        ]),
        [
            "丁一",
            "王小明",
            "孙丽",
            "李强",
            "吴刚",
            "张伟",
            "欧阳春",
            "周杰",
            "郑和",
            "赵丽",
            "钱进"
        ]
    );
    // 王 1121 before 毛 3115 before 方 4153: four strokes each.
    assert_eq!(ordered(&["方圆", "毛毛", "王力"]), ["王力", "毛毛", "方圆"]);
    // 竖 before 竖钩: 干 and 于 differ in nothing else.
    assert_eq!(ordered(&["于谦", "干将"]), ["干将", "于谦"]);
}

#[test]
fn single_surnames_and_shorter_given_names_sort_first() {
    // 欧 always sorts before 欧阳, and shorter given names sort first.
    assert_eq!(
        ordered(&["欧阳丁", "欧赵赵", "欧小小", "欧魏", "欧阳一一"]),
        ["欧魏", "欧小小", "欧赵赵", "欧阳丁", "欧阳一一"]
    );
    assert_eq!(ordered(&["王丽丽", "王鑫", "王一"]), ["王一", "王鑫", "王丽丽"]);
    assert_eq!(
        (compound_surname("欧阳"), compound_surname("欧阳春"), compound_surname("欧春")),
        (1, 2, 1)
    );
    // 东方红 can also be the surname 东 with the given name 方红.
    assert_eq!(Name::new("东方红", 1), Name { surname: vec!['东'], given: vec!['方', '红'] });
    assert_eq!(Name::new("阿卜杜拉·买买提", 1).given.len(), 6);
}

#[test]
fn names_that_cannot_be_ordered_are_grouped_with_a_reason() {
    let doubts = |list: &[&str]| {
        by_strokes(&names(list)).into_iter().map(|group| group.doubt).collect::<Vec<_>>()
    };
    // 土 and 士 differ only in shape, which the tables do not record.
    assert_eq!(ordered(&["丁一", "士一", "土一"]), ["丁一", "士一=土一"]);
    assert!(matches!(
        doubts(&["丁一", "土一", "士一"])[..],
        [None, Some(Doubt::SameStrokes('土'))]
    ));

    assert_eq!(ordered(&["张伟", "王伟", "张伟"]), ["王伟", "张伟=张伟"]);
    assert_eq!(doubts(&["张伟", "王伟", "张伟"]), [None, Some(Doubt::SameName)]);

    // Latin letters have no strokes, so Anna cannot be ordered.
    assert_eq!(doubts(&["Anna", "王伟", "张伟"]), [Some(Doubt::UnknownCharacter('A'))]);

    // 德: the sources disagree on its strokes, but not on their number, 15.
    assert_eq!(ordered(&["王德", "王一"]), ["王一", "王德"]);
    assert_eq!(ordered(&["王德", "王飘", "王一"]), ["王一", "王德=王飘"]);
    assert_eq!(doubts(&["王飘", "王德"]), [Some(Doubt::UnknownSequence('德'))]);
    assert_eq!(ordered(&[]), [""; 0]);
}

#[test]
fn proposal_sorts_comparable_names_and_puts_names_without_strokes_last() {
    let list = ["Bob Jones", "Alice Smith", "李四", "欧阳明", "赵敏", "周杰", "士二", "土一"];
    let names = names(&list);
    let groups = by_strokes(&names);

    let order = propose_order(&names, &groups[0]);

    assert_eq!(
        order.iter().map(|position| list[*position]).collect::<Vec<_>>(),
        ["士二", "土一", "李四", "欧阳明", "周杰", "赵敏", "Bob Jones", "Alice Smith"]
    );
}

fn stroke_order(list: &[&str]) -> StrokeOrder {
    StrokeOrder::new(list.iter().map(|name| (*name, compound_surname(name))))
}

#[test]
fn an_unknown_character_does_not_free_the_other_names() {
    let order = stroke_order(&["丁一", "王芳", "\u{30ede}一"]);

    assert!(order.allows(&[2, 0, 1]));
    assert!(order.allows(&[0, 2, 1]));
    assert!(!order.allows(&[1, 2, 0]));
    assert!(!order.allows(&[0, 1]));
    assert!(!order.allows(&[0, 1, 1]));
    assert_eq!([0, 1, 2].map(|other| order.can_swap(0, other)), [false, false, true]);
}

#[test]
fn a_name_in_two_scripts_is_sorted_by_its_chinese_half() {
    let order = stroke_order(&["Bob", "赵海", "David Lee 李大卫", "anna", "丁一"]);

    let proposed: Vec<usize> =
        order.propose().into_iter().flat_map(|group| group.members).collect();

    assert_eq!(proposed, [4, 2, 1, 3, 0]);
    assert!(!order.can_swap(2, 4));
}

#[test]
fn the_hundred_most_common_surnames_sort_without_ties() {
    // The hundred most common surnames of China: all of them known stroke by stroke.
    let common = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许韩邓冯曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付方邹熊白孟秦邱江尹薛闫段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴莫孔向汤";
    let alone: Vec<Name> = common.chars().map(|c| Name::new(&format!("{c}一"), 1)).collect();
    assert_eq!(alone.len(), 100);
    let doubts: Vec<Doubt> =
        by_strokes(&alone).into_iter().filter_map(|group| group.doubt).collect();
    assert_eq!(doubts, []);
}

#[test]
fn draw_matches_the_sha256sum_vector() {
    #[derive(Deserialize)]
    struct Vector {
        seed: String,
        entrants: Vec<String>,
        tickets: Vec<String>,
        order: Vec<String>,
    }

    // The vector was generated independently, with the command in the `draw` module's docs.
    let vector: Vector =
        serde_json::from_str(include_str!("../../../../../tests/vectors/draw-v1.json")).unwrap();

    let tickets: Vec<String> =
        vector.entrants.iter().map(|entrant| ticket(&vector.seed, entrant).to_string()).collect();
    assert_eq!(tickets, vector.tickets);

    let order: Vec<&String> = draw(&vector.seed, &vector.entrants)
        .unwrap()
        .iter()
        .map(|index| &vector.entrants[*index])
        .collect();
    assert_eq!(order, vector.order.iter().collect::<Vec<_>>());
}

#[test]
fn draw_rejects_invalid_seeds_and_invalid_or_duplicate_entrants() {
    let entrants =
        |list: &[&str]| list.iter().map(|entrant| (*entrant).to_owned()).collect::<Vec<_>>();
    assert!(matches!(draw("", &entrants(&["丁一"])), Err(DrawFault::Seed(_))));
    assert!(matches!(draw("03 08 ", &entrants(&["丁一"])), Err(DrawFault::Seed(_))));
    assert!(matches!(
        draw("03 08", &entrants(&["丁一", "王\u{200b}一"])),
        Err(DrawFault::Entrant { index: 1, .. })
    ));
    assert_eq!(
        draw("03 08", &entrants(&["丁一", "张伟", "丁一"])),
        Err(DrawFault::Same { index: 2, first: 0 })
    );
}

proptest! {
    #[test]
    fn ballot_order_is_independent_of_input_order(
        list in prop::collection::vec(
            "[王李张欧干于土士德丁][阳一德丽小明]{1,2}",
            0..12
        ).prop_flat_map(|list| {
            let shuffled = Just(list.clone()).prop_shuffle();
            (Just(list), shuffled)
        }),
    ) {
        let texts = |list: &[String]| -> Vec<Vec<String>> {
            let refs: Vec<&str> = list.iter().map(String::as_str).collect();
            let groups = by_strokes(&names(&refs));
            let members: Vec<usize> = groups.iter().flat_map(
                |group| group.members.clone()
            ).collect();
            let mut sorted = members.clone();
            sorted.sort_unstable();
            assert_eq!(sorted, (0..list.len()).collect::<Vec<_>>());
            groups.iter().map(|group| {
                let mut texts: Vec<String> = group.members.iter().map(
                    |index| list[*index].clone()
                ).collect();
                texts.sort();
                texts
            }).collect()
        };

        let (list, shuffled) = list;
        prop_assert_eq!(texts(&list), texts(&shuffled));

        let mut unique = list;
        unique.sort();
        unique.dedup();
        let mut reversed = unique.clone();
        reversed.reverse();
        let drawn = |list: &[String]| draw("03 08 11", list).unwrap().into_iter().map(
            |index| list[index].clone()
        ).collect::<Vec<_>>();
        prop_assert_eq!(drawn(&unique), drawn(&reversed));
    }
}
