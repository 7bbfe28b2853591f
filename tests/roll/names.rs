//! A name stays whole, and a doubtful one raises a question.

use yepiao::assembly::roll_import::{Preview, RowCode, Topic, read};

use super::world::*;

fn list_names(preview: &Preview) -> Vec<&str> {
    preview.taken.iter().map(|holder| holder.row.name.as_str()).collect()
}

/// Returns the question about a name, if any, and the preview after confirming the name as read.
fn confirm_name(file: &[u8]) -> (Option<Topic>, Preview) {
    let asked = preview_without_ids(file);
    let topic = asked.waiting.first().and_then(|wait| asked.topic(wait));

    let codes = [RowCode::IdMissing, RowCode::TwoOwnersUnclear];
    (topic, if topic.is_some() { preview_confirming(&read_stored(file), &codes) } else { asked })
}

fn file_with_owner(name: &str, numbers: &str, remark: &str) -> Vec<u8> {
    let row = with(row("1", "1", "101", "80", name, numbers), "备注", remark);
    csv(HEADINGS, &[row]).into_bytes()
}

#[test]
fn each_sample_has_one_owner_for_each_flat() {
    for (name, first_names, question) in [
        (
            "names.csv",
            &["Lee, David", "ACME TRADING CO., LIMITED", "王〇"][..],
            Some(Topic::NameComma),
        ),
        ("two-lines.docx", &["热依拉·吐尔逊", "槐荫置业发展有限公司"], None),
        ("picture.docx", &["孟庆"], Some(Topic::NamePicture)),
    ] {
        let (topic, preview) = confirm_name(&sample(name));

        assert_eq!(topic, question, "{name}");
        assert_eq!(list_names(&preview)[..first_names.len()], *first_names);
        assert_eq!((preview.taken.len(), total(&preview)), (8, (8, 45_800)), "{name}");
        assert!(preview.taken.iter().all(|holder| holder.phones.len() == 1), "{name}");
        assert!(warnings(&preview).is_empty(), "{name}");
    }
}

#[test]
fn a_line_break_or_comma_is_questioned_only_if_it_is_ambiguous() {
    for (cell, names, question) in [
        ("张三\n李四", "张三|李四", None),
        ("张 三（夫）\r\n仝丽（妻）", "张三|仝丽", None),
        ("张三，\n湖光商贸有限公司", "张三|湖光商贸有限公司", None),
        ("张三、\n李四", "张三|李四", None),
        ("张三\n（户主）", "张三", None),
        ("槐荫置业有限公\n司", "槐荫置业有限公司", None),
        ("槐荫置业有限公司\n湖光商贸有限公司", "槐荫置业有限公司|湖光商贸有限公司", None),
        ("ACME CO.,\nLTD.", "ACME CO., LTD.", None),
        ("Anna Berg & Tom Berg", "Anna Berg|Tom Berg", None),
        ("张三，David Lee", "张三|David Lee", None),
        ("孟庆\n山", "孟庆山", None),
        ("范例", "范例", None),
        ("张三、范例", "张三|范例", None),
        ("欧阳\n明华", "欧阳明华", Some(Topic::NameLines)),
        ("万科\n置业有限公司", "万科置业有限公司", Some(Topic::NameLines)),
        ("示范银行股份有限公司\n长春分行", "示范银行股份有限公司长春分行", Some(Topic::NameLines)),
        ("David\nLee", "David Lee", Some(Topic::NameLines)),
        ("Anna Berg\nTom Berg", "Anna Berg|Tom Berg", Some(Topic::NameLines)),
        ("张三\n湖光商贸有限公司", "张三|湖光商贸有限公司", Some(Topic::NameLines)),
        ("Müller，Jörg；张三", "Müller,Jörg|张三", Some(Topic::NameComma)),
        ("SMITH & SONS LIMITED", "SMITH & SONS LIMITED", Some(Topic::NameComma)),
    ] {
        let (topic, preview) = confirm_name(&file_with_owner(cell, "", ""));

        assert_eq!(list_names(&preview).join("|"), names, "{cell:?}");
        assert_eq!(topic, question, "{cell:?}");
    }
}

#[test]
fn a_remark_on_its_own_line_does_not_become_part_of_the_name() {
    for cell in [
        "张三\n故",
        "租户\n湖光商贸有限公司",
        "张三\n租户",
        "张三\n19900020000",
        "张三\n已故",
        "张三\n已过户",
        "张三\n等2人",
    ] {
        let preview = preview_without_ids(&file_with_owner(cell, "", ""));
        assert!(preview.taken.is_empty(), "{cell:?}");
    }
}

#[test]
fn two_id_numbers_settle_a_doubtful_name() {
    for cell in ["Anna Berg, Tom Berg", "Anna Berg\nTom Berg"] {
        let file = file_with_owner(cell, &format!("{ZHANG}\n{LI}"), "");
        let preview = preview_confirming(&read_stored(&file), &[]);
        assert_eq!(list_names(&preview), ["Anna Berg", "Tom Berg"], "{cell:?}");
    }
}

#[test]
fn wrapping_a_name_or_id_number_does_not_add_a_voter() {
    let (start, end) = ZHANG.split_at(10);
    let rows = [
        row("1", "1", "101", "80", "热依拉·吐尔逊", ZHANG),
        row("1", "1", "102", "70", "热依拉·吐\n尔逊", &format!("{start}\n{end}")),
    ];

    let (_, preview) = confirm_name(csv(HEADINGS, &rows).as_bytes());

    assert_eq!(total(&preview), (1, 15_000));
}

#[test]
fn only_an_owner_who_clearly_has_died_is_marked_as_deceased() {
    for (cell, remark, expected) in [
        ("张三（已故）", "", Some("张三")),
        ("张三、李四（故）", "", Some("李四")),
        ("张三", "业主已于2024年去世", Some("张三")),
        ("张三", "已故", Some("张三")),
        ("张三、李四", "张三已去世，李四居住", Some("张三")),
        ("张三、李四", "业主已故", None),
        ("张三", "配偶已故", None),
        ("张三", "张三的父亲去世", None),
        ("张三", "原业主去世", None),
        ("张三（继承人）", "", None),
    ] {
        let book = read(&file_with_owner(cell, "", remark)).unwrap();
        let preview = preview_confirming(&book, &[RowCode::IdMissing, RowCode::OwnerDeceased]);
        let names = list_names(&preview);
        let deceased: Vec<&str> = preview.deceased.iter().map(|at| names[*at]).collect();

        assert!(!names.is_empty(), "{cell} {remark}");
        assert_eq!(deceased, expected.as_slice(), "{cell} {remark}");
    }
}
