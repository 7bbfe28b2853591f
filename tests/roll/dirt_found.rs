//! Regression tests for messy office files: numbers turned into dates, ditto marks, unlabelled
//! totals, and web pages named as workbooks. Each was once silently accepted or rejected for the
//! wrong reason.

use rust_xlsxwriter::{ExcelDateTime, Format, Workbook};
use yepiao::assembly::roll_import::{
    Action, Decision, Field, ImportRefusal, Mapping, Preview, Repair, RowCode, read,
};

use super::world::*;

/// Previews a workbook in which one column's `3-2` values became dates, as they do in Excel.
fn dated(rows: &[Vec<String>], heading: &str) -> Preview {
    dated_as(rows, heading, "m\"月\"d\"日\"")
}

fn dated_as(rows: &[Vec<String>], heading: &str, code: &str) -> Preview {
    let column = HEADINGS.split(',').position(|known| known == heading).unwrap();
    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    for (line, cells) in (0_u32..).zip(lines(rows)) {
        for (at, text) in (0_u16..).zip(&cells).filter(|(_, text)| !text.is_empty()) {
            match text.split_once(['-', '/']).filter(|_| usize::from(at) == column && line > 0) {
                Some((month, day)) => {
                    let date =
                        ExcelDateTime::from_ymd(2026, month.parse().unwrap(), day.parse().unwrap())
                            .unwrap();
                    sheet
                        .write_with_format(line, at, date, &Format::new().set_num_format(code))
                        .unwrap()
                }
                None => sheet.write(line, at, text).unwrap(),
            };
        }
    }
    preview_file(&book.save_to_buffer().unwrap()).unwrap()
}

#[test]
fn a_number_in_the_chinese_general_format_is_not_a_date() {
    let rows = [li("101"), zhang("102")];
    for code in ["G/通用格式", "G/通用格式\"㎡\""] {
        let format = Format::new().set_num_format(code);
        let mut book = Workbook::new();
        let sheet = book.add_worksheet();
        for (line, cells) in (0_u32..).zip(lines(&rows)) {
            for (at, text) in (0_u16..).zip(&cells).filter(|(_, text)| !text.is_empty()) {
                match text.parse::<f64>().ok().filter(|_| text.len() < 8) {
                    Some(number) => sheet.write_with_format(line, at, number, &format).unwrap(),
                    None => sheet.write(line, at, text).unwrap(),
                };
            }
        }

        let preview = preview_file(&book.save_to_buffer().unwrap()).unwrap();
        assert_eq!(roll(&preview), roll(&preview_rows(&rows)), "{code}");
    }
}

#[test]
fn a_date_stays_a_date_if_only_a_later_section_of_its_format_is_general() {
    let rows = [li("101"), with(zhang("102"), "楼栋", "3-2")];
    let preview = dated_as(&rows, "楼栋", "yyyy-m-d;G/通用格式");
    assert_eq!(waiting(&preview), [(3, RowCode::UnitMissing)]);
    assert_eq!(preview.waiting[0].found, dated_as(&rows, "楼栋", "yyyy-m-d").waiting[0].found);
}

#[test]
fn an_address_converted_to_a_date_needs_review() {
    for heading in ["楼栋", "单元", "房号"] {
        let preview = dated(&[li("101"), with(zhang("102"), heading, "3-2")], heading);
        assert_eq!(
            (waiting(&preview), total(&preview)),
            (vec![(3, RowCode::UnitMissing)], (1, 7000)),
            "{heading}"
        );
    }

    for heading in ["楼栋", "单元"] {
        for text in ["3月2日", "2026/3/2", "2-Mar"] {
            assert_flagged(cell(heading, text), RowCode::UnitMissing);
        }
    }
}

#[test]
fn a_room_converted_to_a_date_serial_needs_review() {
    let preview = preview_rows(&[li("101"), zhang("46083"), li("103")]);
    assert_eq!(waiting(&preview), [(3, RowCode::UnitMissing)]);
    assert_eq!(preview.waiting[0].found, "46083");

    // The value is accepted if other rooms have five digits or if it was entered manually.
    let preview = preview_rows(&[li("45101"), zhang("46083"), li("10103")]);
    assert_eq!(waiting(&preview), []);
    let typed =
        Decision { at: at(3), action: Action::Fix { column: Field::Room, text: "46083".into() } };
    let text = csv(HEADINGS, &[li("101"), zhang("46083"), li("103")]);
    assert_eq!(waiting(&preview_with(text.as_bytes(), &Mapping::default(), &[typed]).unwrap()), []);
}

#[test]
fn restores_a_share_that_was_converted_to_a_date() {
    let wang = with(with(zhang("101"), "权利人姓名", "王五"), "证件号码", WANG);
    let both = [with(zhang("101"), "份额", "1/2"), with(wang, "份额", "1/2"), li("102")];
    let preview = dated(&both, "份额");
    assert_eq!((waiting(&preview), total(&preview)), (vec![], (2, 15_956)));
    assert_eq!(corrected(&preview), [(2, Repair::ShareWritten), (3, Repair::ShareWritten)]);
    assert_eq!(preview.taken[0].row.share.as_deref(), Some("1/2"));

    // A half share without a second owner needs review, in any notation.
    let preview = dated(&both[1..], "份额");
    assert_eq!(
        (waiting(&preview), total(&preview)),
        (vec![(2, RowCode::TwoOwnersUnclear)], (1, 7000))
    );
    for text in ["1月2日", "2026/1/2", "2-Jan"] {
        assert_flagged(cell("份额", text), RowCode::TwoOwnersUnclear);
    }

    // A share of 3/2 is impossible, so the original value is unknown.
    assert_flagged(cell("份额", "3月2日"), RowCode::TwoOwnersUnclear);
}

#[test]
fn ditto_marks_repeat_the_row_above() {
    for sign in ["〃", "同上", "\"", "″"] {
        let preview = preview_rows(&[zhang("101"), row(sign, sign, "102", "70", "李四", LI)]);
        assert_eq!(
            (units(&preview), waiting(&preview)),
            (vec!["3-2-101".into(), "3-2-102".into()], vec![]),
            "{sign}"
        );
        assert_eq!(
            corrected(&preview),
            [(3, Repair::FilledDown), (3, Repair::FilledDown)],
            "{sign}"
        );
        assert_flagged(cell("房号", sign), RowCode::UnitMissing);

        // Nothing is above the first line.
        let preview = preview_rows(&[row(sign, "2", "102", "70", "李四", LI), zhang("101")]);
        assert_eq!(
            (waiting(&preview), total(&preview).0),
            (vec![(2, RowCode::UnitMissing)], 1),
            "{sign}"
        );
    }
}

#[test]
fn extracts_the_stairwell_from_the_room_cell() {
    for (stair, room) in [("", "2单元102"), ("2", "2单元102室"), ("2单元", "二单元102")] {
        let preview = preview_rows(&[zhang("101"), row("3", stair, room, "70", "李四", LI)]);
        assert_eq!(
            (units(&preview), waiting(&preview)),
            (vec!["3-2-101".into(), "3-2-102".into()], vec![]),
            "{stair} {room}"
        );
        assert!(corrected(&preview).contains(&(3, Repair::AddressDivided)), "{room}");
    }
    // The room cell contradicts the stairwell column.
    assert_flagged(cell("房号", "3单元102"), RowCode::UnitMissing);
}

#[test]
fn a_name_that_describes_a_transfer_needs_review() {
    for text in [
        "原业主王明",
        "王明过户李四",
        "王明转给李四",
        "王明之妻李四",
        "法院查封",
        "法拍房",
        "王明→李四",
    ] {
        assert_flagged(cell("权利人姓名", text), RowCode::OwnerPlaceholder);
    }
}

#[test]
fn skips_unlabelled_totals_and_signature_lines() {
    let line = |cells: &[&str]| cells.iter().map(|cell| (*cell).to_owned()).collect::<Vec<_>>();
    let rows = [
        zhang("101"),
        li("102"),
        line(&["", "", "", "", "159.56"]),
        line(&["", "", "", "", "159.56㎡"]),
        line(&["填表人：王明", "", "审核人：李四", "", "", "", "", "", "", "填表日期：2026.5.1"]),
        line(&["湖光小区业主大会筹备组（盖章）", "", "", "", "", "", "", "2026年5月1日"]),
    ];
    let preview = preview_rows(&rows);
    assert_eq!(
        (waiting(&preview), corrected(&preview), total(&preview)),
        (vec![], vec![], (2, 15_956))
    );
    assert_eq!(preview.skipped, [at(4), at(5), at(6), at(7)]);

    // A row with a partial address is not skipped, even without a room or a name.
    let preview = preview_rows(&[zhang("101"), line(&["3", "2", "", "住宅", "70"])]);
    assert_eq!(waiting(&preview), [(3, RowCode::UnitMissing), (3, RowCode::OwnerMissing)]);
}

#[test]
fn a_disputed_id_is_shown_masked() {
    let preview =
        preview_rows(&[zhang("101"), with(zhang("102"), "权利人姓名", "张山"), li("103")]);
    assert_eq!(waiting(&preview), [(2, RowCode::TwoOwnersUnclear), (3, RowCode::TwoOwnersUnclear)]);
    for wait in &preview.waiting {
        assert_eq!(wait.found, "990104********8134", "enough to find it on paper");
    }
}

#[test]
fn markup_without_an_html_table_is_refused() {
    for text in [
        "<html><frameset><frame src=sheet001.htm></frameset></html>",
        "\u{feff}\r\n<!DOCTYPE html><html></html>",
        "MIME-Version: 1.0\n\n<table><tr><td>=E6=88=BF</td></tr></table>",
        "<?xml version=\"1.0\"?><Workbook xmlns=\"urn:schemas-microsoft-com:office:spreadsheet\"/>",
    ] {
        assert_eq!(read(text.as_bytes()).err(), Some(ImportRefusal::OtherWorkbook), "{text}");
    }
}
