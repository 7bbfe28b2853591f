//! A table is read as it looks, and anything visible that was not read is pointed out.

use rust_xlsxwriter::{Format, FormatScript, Shape, Workbook};
use yepiao::assembly::roll_import::{Book, RowCode, Topic, read};

use super::world::*;

const HEADING_ROW: &str = "<tr><td>房号<td>业主<td>面积<td>电话";

fn word_table(name_runs: &str) -> String {
    let headings = word_row(&[("", "房号"), ("", "业主"), ("", "面积")]);
    let row = word_row(&[("", "201"), ("", "@"), ("", "80")]);
    format!("<w:tbl>{headings}{}</w:tbl>", row.replace("<w:r><w:t>@</w:t></w:r>", name_runs))
}

#[test]
fn each_sample_gives_the_flats_that_it_shows() {
    let plain = preview_without_ids(&sample("plain.csv"));
    assert_eq!(total(&plain), (8, 45_800));
    assert!(plain.taken.iter().all(|holder| holder.phones.len() == 1));

    for (name, flats, expected) in [
        ("plain.csv", 8, &[][..]),
        ("text-box.docx", 8, &[]),
        ("typed-below.docx", 6, &["lines_unread"]),
        ("first-page.html", 4, &["rows_missing"]),
        ("border-phones.docx", 8, &[]),
        ("border-areas.docx", 8, &[]),
        ("indented.docx", 8, &[]),
        ("hidden-cells.html", 8, &[]),
        ("hidden-text.docx", 8, &["text_hidden"]),
        ("deleted-row.docx", 8, &["text_hidden"]),
        ("deleted-name.html", 8, &["text_struck"]),
        ("heading-first.xls", 8, &[]),
        ("formatted.xls", 8, &["rows_hidden", "superscript_unread", "text_struck"]),
    ] {
        // One row of this workbook is struck out.
        let struck = (name == "formatted.xls").then_some(RowCode::OwnerPlaceholder);
        let confirmed: Vec<RowCode> = struck.into_iter().chain([RowCode::IdMissing]).collect();
        let preview = preview_confirming(&read_stored(&sample(name)), &confirmed);
        let mut found = warnings(&preview);
        found.sort_unstable();

        assert_eq!(list_owners(&preview), list_owners(&plain)[..flats], "{name}");
        assert_eq!(waiting(&preview), [], "{name}");
        assert_eq!(found, expected, "{name}");
    }
}

#[test]
fn ordinary_rolls_get_no_question_or_warning_about_their_appearance() {
    const ABOUT_TABLES: [&str; 7] = [
        "area_uncertain",
        "characters_private",
        "formulas_unread",
        "owners_uncertain",
        "parking_unread",
        "sheet_hidden",
        "table_unread",
    ];
    const ABOUT_NAMES: [Topic; 3] = [Topic::NameComma, Topic::NameLines, Topic::NamePicture];
    let cases = include_str!("../data/rolls/cases.tsv").lines().skip(1);
    let cases = cases.map(|line| format!("rolls/{}", line.split('\t').next().unwrap()));
    let others = [
        "huguang/roll-clean.csv",
        "huguang/roll-dirty.xlsx",
        "rolls/in-word.docx",
        "rolls/web-page.xls",
    ];

    for name in cases.chain(others.map(str::to_owned)) {
        let file = data_file(&name);
        let preview = preview_file(&file).unwrap();

        let mut topics = preview.waiting.iter().filter_map(|wait| preview.topic(wait));
        assert!(!topics.any(|topic| ABOUT_NAMES.contains(&topic)), "{name}");
        let found = warnings(&preview);
        assert!(found.iter().all(|code| ABOUT_TABLES.contains(code)), "{name}: {found:?}");
    }
}

#[test]
fn text_around_a_table_is_reported_only_if_owners_may_be_missing() {
    for (text, expected) in [
        ("补充：2栋301室邵明德，62.25平方米", Some("lines_unread")),
        ("2-1-301 David Lee 62.25", Some("lines_unread")),
        ("注：301室业主另附", Some("lines_unread")),
        ("共 1,200 条记录", Some("rows_missing")),
        ("第 1 页，共 3 页", Some("pages_missing")),
        ("<img src=page2.jpg width=800>", Some("objects_unread")),
        ("共 1 条记录 第 1/1 页", None),
        ("制表人：王芳 2026年5月1日", None),
        ("联系人：王芳 0431-8888-1234 2026-05-01", None),
        ("<img src=logo.png width=80><ul hidden><li>退出</ul>", None),
    ] {
        let table =
            "<table><tr><td>序号<td>房号<td>业主<td>面积<tr><td>1<td>201<td>张三<td>80</table>";
        for page in [format!("{table}<p>{text}</p>"), format!("<p>{text}</p>{table}")] {
            let preview = preview_without_ids(page.as_bytes());
            assert_eq!(warnings(&preview), expected.as_slice(), "{page}");
        }
    }
}

#[test]
fn a_web_page_leaves_out_hidden_struck_and_raised_text() {
    let styles =
        "<style><!-- .old, td.gone {display: none} @media print {.name {display:none}} --></style>";
    for (rows, warning) in [
        ("<tr><td>201<sup>1</sup><td class=name>张三<td>80m<sup>2</sup>", "superscript_unread"),
        ("<tr><td>201¹<td>张三<td>80", "superscript_unread"),
        ("<tr><td>201<td><span class='a old'>李四<br></span>张三<td>80", "text_hidden"),
        ("<tr><td>201<td class=gone>李四<td>张三<td>80", "text_hidden"),
        ("<tr hidden><td>101<td><b>李四<td>70<tr><td>201<td>张三<td>80", "text_hidden"),
        ("<tr><td>201<td><i style='visibility: hidden'>李四</i>张三<td>80", "text_hidden"),
        (
            "<tr><td>201<td><i style='text-decoration:line-through'>李四</i>张三<td>80",
            "text_struck",
        ),
        ("<tr><td>201<td>张三<td>80<td><s>19900020000</s>", "cells_struck"),
    ] {
        let page = format!("{styles}<table>{HEADING_ROW}{rows}</table>");
        let preview = preview_without_ids(page.as_bytes());

        assert_eq!(list_owners(&preview), ["201|张三|8000|"], "{rows}");
        assert_eq!(warnings(&preview), [warning], "{rows}");
    }
}

#[test]
fn a_hidden_row_does_not_extend_a_merged_cell() {
    let page = "<table><tr><td rowspan=2>1<td>101<tr hidden><td>102</tr><tr><td>2<td>101</table>";

    assert_eq!(read_lines(page.as_bytes()), ["1|101", "2|101"]);
}

#[test]
fn a_web_page_is_recognised_whatever_precedes_its_table() {
    for start in ["业主名册<table>", "\n<center><TABLE>", "<div style='display:none'><table>"] {
        let page = format!("{start}{HEADING_ROW}<tr><td>201<td>张三<td>80</table>");
        assert_eq!(total(&preview_without_ids(page.as_bytes())), (1, 8000), "{start}");
    }

    let quoting = "房号,业主,面积,备注\n201,张三,80,<table><td>1</table>";
    assert_eq!(total(&preview_without_ids(quoting.as_bytes())), (1, 8000));
}

#[test]
fn word_formats_apply_directly_and_through_styles() {
    let styles = "<w:styles><w:style w:styleId='a'><w:rPr><w:vanish/></w:rPr></w:style>\
        <w:style w:styleId='b'><w:basedOn w:val='a'/></w:style></w:styles>";

    for (properties, expected) in [
        ("<w:rStyle w:val='b'/>", "201|张三|80"),
        ("<w:strike/><w:dstrike w:val='0'/>", "201|张三|80"),
        ("<w:vertAlign w:val='superscript'/>", "201|张三|80"),
        ("<w:rStyle w:val='b'/><w:vanish w:val='0'/>", "201|张三丰|80"),
        ("<w:rPrChange><w:rPr><w:vanish/></w:rPr></w:rPrChange>", "201|张三丰|80"),
    ] {
        let table = word_table(&(word_run("", "张三") + &word_run(properties, "丰")));
        let file = zip(&[("word/document.xml", table.into()), ("word/styles.xml", styles.into())]);
        assert_eq!(read_lines(&file)[1], expected, "{properties}");
    }
}

#[test]
fn word_content_outside_the_text_is_reported() {
    let name = word_run("", "张三");
    let flat = format!("<w:p>{}</w:p>", word_run("", "301 邵明德 62.25"));
    let table = word_table(&name);

    for file in [
        word_document(&word_table(&format!("{name}<w:txbxContent>{flat}</w:txbxContent>"))),
        word_document(&format!("{table}<pic:pic><a:ext cx='5000000'/></pic:pic>")),
        word_document(&format!("{table}<o:OLEObject/>")),
        zip(&[("word/document.xml", table.into()), ("word/footnotes.xml", flat.into())]),
    ] {
        let preview = preview_without_ids(&file);
        assert_eq!(list_owners(&preview), ["201|张三|8000|"]);
        assert_eq!(warnings(&preview), ["objects_unread"]);
    }
}

#[test]
fn an_uneven_border_beside_a_merged_cell_shifts_nothing() {
    let grid = [1500, 1460, 40, 1500].map(|width| format!("<w:gridCol w:w='{width}'/>")).concat();
    let wide = "<w:gridSpan w:val='2'/>";
    let headings = word_row(&[("", "单元"), (wide, "房号"), ("", "业主")]);
    let row = word_row(&[(wide, "门市"), (wide, "张三")]);
    let file = word_document(&format!("<w:tbl>{grid}{headings}{row}</w:tbl>"));

    assert_eq!(read_lines(&file), ["单元|房号|业主", "门市||张三"]);
}

#[test]
fn a_workbook_reports_text_boxes_and_hidden_rows_and_asks_about_struck_owners() {
    let plain = Format::new();
    let struck = Format::new().set_font_strikethrough();
    let raised = Format::new().set_font_script(FormatScript::Superscript);

    let mut book = Workbook::new();
    let sheet = book.add_worksheet();
    let rows = [["房号", "业主", "面积"], ["", "张三", "80"], ["301", "", "70"]];
    sheet.write_row_matrix(0, 0, rows).unwrap();
    sheet.write_rich_string(1, 0, &[(&plain, "201"), (&raised, "1")]).unwrap();
    sheet.write_with_format(2, 1, "李四", &struck).unwrap();
    sheet.set_row_hidden(1).unwrap();
    sheet.insert_shape(5, 0, &Shape::textbox().set_text("401 邵明德 62.25")).unwrap();
    let file = book.save_to_buffer().unwrap();

    let preview = preview_confirming(&read_stored(&file), &[RowCode::IdMissing]);
    assert_eq!(units(&preview), ["201"]);
    assert_eq!(warnings(&preview), ["objects_unread", "rows_hidden", "superscript_unread"]);
    assert_eq!(waiting(&preview), [(3, RowCode::OwnerPlaceholder)]);
}

#[test]
fn cells_that_were_stored_without_formatting_still_open() {
    let stored =
        r#"[["Sheet1",[[1,["房号",["80","number",false,false]]]],{"hidden":false,"formulas":0}]]"#;
    let file = xlsx(&[vec!["房号".into(), "#80".into()]]);

    assert_eq!(Book::of_bytes(stored.as_bytes()).unwrap(), read(&file).unwrap());
}

#[test]
fn cells_that_were_stored_with_a_setting_for_doubts_still_open() {
    let stored = r#"[["",[[1,["房号"]]],{},"warn","ask"]]"#;

    assert_eq!(Book::of_bytes(stored.as_bytes()).unwrap(), read("房号".as_bytes()).unwrap());
}
