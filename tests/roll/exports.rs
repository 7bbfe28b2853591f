//! Rolls that were not saved by a spreadsheet program: exports, web pages and Word documents.

use yepiao::assembly::roll_import::{ImportRefusal, read};

use super::world::*;

#[test]
fn the_same_roll_has_the_same_voters_in_every_format() {
    for name in ["by-jxl.xls", "tab-after-cells.csv", "web-page.xls", "in-word.docx"] {
        let preview = preview_file(&data_file(&format!("rolls/{name}"))).unwrap();

        assert_eq!(total(&preview), (6, 49_605), "{name}");
        assert_eq!(waiting(&preview), [], "{name}");
    }
}

#[test]
fn a_jexcelapi_file_is_read_when_its_difat_has_a_misplaced_end_mark() {
    // JExcelApi writes such a sector only above 7 MB, so add one to the small file, as number 26.
    let mut file = data_file("rolls/by-jxl.xls");
    file.push(0xfe);
    file.extend([0xff; 511]);

    // Enter it in the header and in the allocation table, which is sector 24.
    file[68..76].copy_from_slice(&[26, 0, 0, 0, 1, 0, 0, 0]);
    file[25 * 512 + 26 * 4] = 0xfd;

    assert_eq!(total(&preview_file(&file).unwrap()), (6, 49_605));
}

#[test]
fn tabs_around_cells_do_not_separate_columns() {
    for text in [
        "房号\t,业主\t\n101\t,张三\t",
        "\t房号;\t业主\n\t101;\t张三",
        "\"房号\t\",\"业主\t\"\n\"101\t\",\"张三\t\"",
        "房号,业主\n\t101\t,\t张三\t",
    ] {
        assert_eq!(read_lines(text.as_bytes()), ["房号|业主", "101|张三"], "{text:?}");
    }
}

#[test]
fn tabs_still_separate_columns_when_cells_contain_commas() {
    let text = "房号\t业主\t备注\n101\t张三,李四\t\n102\t王五,\t已售";

    assert_eq!(read_lines(text.as_bytes()), ["房号|业主|备注", "101|张三,李四|", "102|王五,|已售"]);
}

#[test]
fn a_web_page_is_read_as_a_browser_shows_it() {
    let page = "<style>td > b {}</style><script>if (1<2) write('<td>')</script><h2>3号楼</h2>
        <TABLE><tr><th colspan=2>房屋<th>业主
        <tr><td rowspan='2'>1单元<td>&nbsp;101<td><b>张</b>&#19977;<br>李四</td></tr>
        <!-- <tr><td>103</td></tr> -->
        <tr><td>=\"0102\"</td><td>A&amp;B\n  公司</table>";
    let expected = ["3号楼", "房屋||业主", "1单元|101|张三\n李四", "1单元|0102|A&B 公司"];

    assert_eq!(read_lines(page.as_bytes()), expected);
    assert_eq!(read_lines(&encoding_rs::GB18030.encode(page).0), expected);
}

#[test]
fn a_merged_cell_ends_with_its_table() {
    let page = "<table><td rowspan=4294967295 colspan=4294967295>a</table><table><td>b</table>";

    assert_eq!(read_lines(page.as_bytes()), ["a", "b"]);
}

#[test]
fn a_web_page_is_refused_if_rows_could_be_lost_or_mixed_up() {
    let whole = data_file("rolls/web-page.xls");
    assert_eq!(read(&whole[..whole.len() - 20]).err(), Some(ImportRefusal::Damaged));

    let nested = "<table><td>101<td><table><tr><td>张三<tr><td>李四</table></table>";
    assert_eq!(read(nested.as_bytes()).err(), Some(ImportRefusal::OtherWorkbook));
}

#[test]
fn a_word_table_keeps_its_title_and_merged_cells_but_not_deleted_text() {
    let rows = [
        word_row(&[("<w:gridSpan w:val='2'/>", "房屋"), ("", "业主")]),
        word_row(&[("<w:vMerge w:val='restart'/>", "1单元"), ("", "101"), ("", "张&#19977;")]),
        word_row(&[("<w:vMerge/>", ""), ("", "102"), ("", "李四")]),
        word_row(&[("<w:vMerge/>", ""), ("", "103"), ("", "王五")]),
    ];
    let title = "<w:p><w:moveFrom><w:r><w:t>1</w:t></w:r></w:moveFrom>\
        <w:del><w:r><w:delText>2</w:delText></w:r></w:del>\
        <w:ins><w:r><w:t>3</w:t></w:r></w:ins><w:r><w:t>号楼</w:t></w:r></w:p>";
    let file = word_document(&format!("{title}<w:tbl>{}</w:tbl>", rows.concat()));

    assert_eq!(
        read_lines(&file),
        ["3号楼", "房屋||业主", "1单元|101|张三", "1单元|102|李四", "1单元|103|王五"]
    );
}

#[test]
fn a_pdf_and_a_word_document_without_a_table_are_refused() {
    let letter = word_document("<w:p><w:r><w:t>101 张三</w:t></w:r></w:p>");

    assert_eq!(read(&letter).err(), Some(ImportRefusal::Unknown));
    assert_eq!(read(b"%PDF-1.4\n1 0 obj\n").err(), Some(ImportRefusal::Unknown));
}
