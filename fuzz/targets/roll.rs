//! Fuzzes the roll import. Reading must never panic, the imported rows must form a valid roll, and
//! no row may be both imported and held for review.

#![no_main]

use std::collections::BTreeSet;
use std::io::{Cursor, Read, Write};
use std::sync::OnceLock;

use arbitrary::Arbitrary;
use libfuzzer_sys::fuzz_target;
use yepiao::assembly::roll_import::{Mapping, preview, read};
use yepiao::election::roll::Counting;
use yepiao_fuzz::{Splice, splice};

#[derive(Debug, Arbitrary)]
enum Case {
    Bytes(Vec<u8>),
    /// Mutates a CSV file.
    Text(Vec<Splice>),
    /// Mutates the raw bytes of a workbook.
    Packed(Vec<Splice>),
    /// Mutates one part of a workbook and repacks it, so that the checksums are correct.
    Part(u8, Vec<Splice>),
    /// Overwrites single bytes of an Excel 97 workbook, since that format relies on fixed offsets.
    Excel97(Vec<(u16, u8)>),
    /// Mutates a web page.
    Page(Vec<Splice>),
    /// Mutates the text of a Word document and packs it.
    Document(Vec<Splice>),
}

const TEXT: &str = "业主名册,,,,,,,\n楼栋,单元,房号,用途,专有面积,权利人姓名,证件号码,手机号,份额,建设单位持有,备注\n\
3#,2,101,住宅,89.56㎡,张三、李四,990104194702218134、990104196705178472,138/139,50%,,\n,2,102,,\"1,286.4\",开发商,,,,未售,已故\n\
小计,,,,2户\n二期5号楼\n楼层,房号,面积,,业主,身份证,共有人,身份证,身份\n,,套内,公摊\n1,01,60,10,王五,99010419781216883X,赵六,,业主\n2,01,60,10,孙七,9901****,,,租户\n";

const PAGE: &str = "<style>.old {display:none}</style><h2>3号楼</h2><table>\
<tr><td>房号<td colspan=2>业主<td>面积<tr><td>101<sup>1</sup><td><s>张三</s>Lee, David<img>\
<td colspan=2 rowspan=2>80<tr><td>102<td>万科<br>置业有限公司<td class=old>80</table>共 8 条";

const DOCUMENT: &str = "<txbxContent><tbl><gridCol w='40'/><gridCol w='1500'/>\
<tr><tc><gridSpan val='2'/><t>房号</t></tc><tc><t>业主</t></tc><tc><t>面积</t></tc></tr>\
<tr><gridBefore val='1'/><tc><vMerge val='restart'/><t>101</t></tc>\
<tc><p><r><vanish/><t>李四</t></r><r><t>张三</t><br/><sym/></r></p></tc><tc><t>80</t></tc></tr>\
<tr><trPr><del/></trPr><tc><vMerge/></tc></tr></tbl></txbxContent>";

fn workbook() -> &'static [(String, Vec<u8>)] {
    static PARTS: OnceLock<Vec<(String, Vec<u8>)>> = OnceLock::new();
    PARTS.get_or_init(|| {
        let mut book = rust_xlsxwriter::Workbook::new();
        let sheet = book.add_worksheet();
        for (line, text) in (0_u32..).zip(TEXT.lines()) {
            for (column, cell) in (0_u16..).zip(text.split(',')) {
                match cell.parse::<f64>() {
                    Ok(number) => sheet.write(line, column, number).unwrap(),
                    Err(_) => sheet.write(line, column, cell).unwrap(),
                };
            }
        }
        sheet.write_formula(9, 2, "=ROUND(SUM(C9:D9)-10,2)&\"\"").unwrap();
        sheet.merge_range(10, 0, 11, 0, "4", &rust_xlsxwriter::Format::new()).unwrap();

        let struck = rust_xlsxwriter::Format::new().set_font_strikethrough();
        let runs = [(&struck, "张三"), (&rust_xlsxwriter::Format::new(), "李四")];
        sheet.write_rich_string_with_format(9, 4, &runs, &struck).unwrap();

        let bytes = book.save_to_buffer().unwrap();
        let mut parts = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
        (0..parts.len())
            .map(|index| {
                let mut part = parts.by_index(index).unwrap();
                let mut content = Vec::new();
                part.read_to_end(&mut content).unwrap();
                (part.name().unwrap().into_owned(), content)
            })
            .collect()
    })
}

fn packed(parts: &[(String, Vec<u8>)]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    let stored =
        zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
    for (name, content) in parts {
        writer.start_file(name.as_str(), stored).unwrap();
        writer.write_all(content).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

fuzz_target!(|case: Case| {
    let spoiled = |mut bytes: Vec<u8>, splices: &[Splice]| {
        splices.iter().take(6).for_each(|change| splice(&mut bytes, change));
        bytes
    };
    let bytes = match &case {
        Case::Bytes(bytes) => bytes.clone(),
        Case::Text(splices) => spoiled(TEXT.as_bytes().to_vec(), splices),
        Case::Packed(splices) => spoiled(packed(workbook()), splices),
        Case::Page(splices) => spoiled(PAGE.as_bytes().to_vec(), splices),
        Case::Document(splices) => {
            packed(&[("word/document.xml".into(), spoiled(DOCUMENT.as_bytes().to_vec(), splices))])
        }
        Case::Excel97(changes) => {
            let mut bytes = include_bytes!("../../tests/data/rolls/small.xls").to_vec();
            let length = bytes.len();
            changes.iter().take(16).for_each(|(at, byte)| bytes[usize::from(*at) % length] = *byte);
            bytes
        }
        Case::Part(which, splices) => {
            let mut parts = workbook().to_vec();
            let index = usize::from(*which) % parts.len();
            parts[index].1 = spoiled(parts[index].1.clone(), splices);
            packed(&parts)
        }
    };

    let Ok(book) = read(&bytes) else { return };
    let today = jiff::civil::date(2026, 6, 1);
    let Ok(preview) = preview(
        &book,
        &Mapping::default(),
        &[],
        Counting { parking_as_area: false },
        today,
        &Default::default(),
    ) else {
        return;
    };

    assert_eq!(preview.build_roll().err(), None, "what is in is no roll");
    let taken: BTreeSet<_> = preview.taken.iter().map(|taken| taken.at).collect();
    assert!(preview.waiting.iter().all(|wait| !taken.contains(&wait.at)), "a row is in and waits");
    assert!(preview.held.iter().all(|at| !taken.contains(at)), "a row is in and held");
});
