//! Describes why an uploaded roll, or a file of answers about one, cannot be read.

use yepiao_assembly::roll_import::{
    AnswersFault, Bound, ImportRefusal, MAX_CELLS, MAX_FILE, MAX_LINES, MAX_PARTS, MAX_SHEETS,
    MAX_TABLES, MAX_UNPACKED,
};
use yepiao_election::language::Text;

use super::{Description, with_commas};

#[rustfmt::skip]
pub(super) fn describe_roll_file(fault: ImportRefusal) -> Description {
    match fault {
        ImportRefusal::Empty => (
            422,
            "roll_file_empty",
            ["这个文件是空的", "The file is empty"]
        ).into(),
        ImportRefusal::Password => (
            422,
            "roll_file_password",
            [
                "这个工作簿有密码；请打开它，去掉密码，再保存上传",
                "The workbook is protected by a password. Open it, remove the password and save it again"
            ]
        ).into(),
        ImportRefusal::OldWorkbook => (
            422,
            "roll_file_xls",
            [
                "这个 .xls 文件已损坏，或比 Excel 97 还旧；请打开它，另存为 .xlsx 再上传",
                "This .xls is damaged or older than Excel 97. Open it and save it as .xlsx"
            ]
        ).into(),
        ImportRefusal::OtherWorkbook => (
            422,
            "roll_file_other_workbook",
            [
                "不认识这种表格（.xlsb、.ods、XML 或复杂的网页）；请用 Excel 或 WPS 打开，另存为 .xlsx 再上传",
                "This file format is not supported (.xlsb, .ods, XML or a complex web page). Open it in Excel or WPS and save it as .xlsx"
            ]
        ).into(),
        ImportRefusal::Unknown => (
            422,
            "roll_file_unknown",
            [
                "这个文件里读不出表格；请把名册复制或录入到 Excel、WPS 表格里，存为 .xlsx 再上传",
                "No table can be read from this file. Copy or type the roll into Excel or WPS and save it as .xlsx"
            ]
        ).into(),
        ImportRefusal::TooLarge(bound) => (413, "roll_file_too_large", describe_roll_limit(bound)).into(),
        ImportRefusal::Damaged => (
            422,
            "roll_file_damaged",
            [
                "文件损坏；请打开它，重新保存，再上传",
                "The workbook is damaged. Open it and save it again"
            ]
        ).into(),
        ImportRefusal::NoColumns => (
            422,
            "roll_file_no_columns",
            [
                "找不到列名；至少要有房号、面积两列，可以用模板",
                "No column headings were found. The file needs columns for flat and area, as in the template"
            ]
        ).into(),
        ImportRefusal::MaskedNames => (
            422,
            "roll_file_masked",
            [
                "这份文件里的姓名不全（如“王**”），不能导入。从业票导出的表格只供查看，请导入写着全名的原文件；只改几户的，请在「名册」里点那一户，再点「更正」",
                "The names in this file are masked (王**), so it cannot be imported. Lists exported from Yepiao are only for reading. Import the original file with the full names, or correct single flats on the roll"
            ]
        ).into(),
    }
}

#[rustfmt::skip]
pub(super) fn describe_answers(fault: AnswersFault) -> Description {
    match fault {
        AnswersFault::NoQuestions => (
            422,
            "answers_unknown",
            [
                "这不是从这里发出去补填的表；请选对方填好发回来的那一份",
                "This is not the file that you sent out to be filled in. Choose the completed copy"
            ]
        ).into(),
        AnswersFault::OtherFile => (
            422,
            "answers_to_another",
            [
                "这份补填的表是为另一份名册文件做的，不能用在这里",
                "These answers belong to another roll file"
            ]
        ).into(),
        AnswersFault::Empty => (
            422,
            "answers_empty",
            ["这份表里还没有人填过内容", "Nothing has been filled in yet"]
        ).into(),
    }
}

fn describe_roll_limit(bound: Bound) -> Text<String> {
    let [zh, en] = match bound {
        Bound::File => [
            format!("超过 {} MiB", MAX_FILE >> 20),
            format!("is larger than {} MiB", MAX_FILE >> 20),
        ],
        Bound::Unpacked => [
            format!("展开以后超过 {} MiB", MAX_UNPACKED >> 20),
            format!("takes more than {} MiB when unpacked", MAX_UNPACKED >> 20),
        ],
        Bound::Parts => [
            format!("里的表格超过 {MAX_TABLES} 个，或图片等内部文件超过 {MAX_PARTS} 个"),
            format!(
                "has more than {MAX_TABLES} tables or {} internal parts",
                with_commas(MAX_PARTS)
            ),
        ],
        Bound::Sheets => [
            format!("里的工作表超过 {MAX_SHEETS} 张"),
            format!("has more than {MAX_SHEETS} sheets"),
        ],
        Bound::Lines => [
            format!("里有一张表超过 {} 万行", MAX_LINES / 10_000),
            format!("has more than {} rows in one sheet", with_commas(MAX_LINES)),
        ],
        Bound::Cells => [
            format!("里的格子或段落超过 {} 万个", MAX_CELLS / 10_000),
            format!("has more than {} cells or paragraphs", with_commas(MAX_CELLS)),
        ],
    };

    [
        format!("文件{zh}；请只把名册复制到一份新的 Excel 或 WPS 表格里再上传"),
        format!("This file {en}. Copy only the roll into a new workbook and upload that"),
    ]
}
