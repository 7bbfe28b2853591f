//! Messages for roll import: rows that need review, corrections and errors.

use yepiao_assembly::roll_import::{Bound, ImportRefusal, Repair, RowCode};
use yepiao_election::language::Language;

use super::Chinese;

impl Chinese for ImportRefusal {
    fn zh(&self) -> String {
        match self {
            Self::Empty => "是空文件".to_owned(),
            Self::Password => "这个表格有密码；请打开它，去掉密码后重新保存".to_owned(),
            Self::OldWorkbook => {
                "这个 .xls 文件已损坏，或比 Excel 97 还旧；请打开它，另存为 .xlsx".to_owned()
            }
            Self::OtherWorkbook => {
                "这是别的格式的表格（.xlsb、.ods、XML 或复杂的网页）；请用 Excel 或 WPS 打开它，另存为 .xlsx".to_owned()
            }
            Self::Unknown => {
                "这个文件里读不出表格；请把名册复制或录入到 Excel、WPS 表格里，存为 .xlsx".to_owned()
            }
            Self::TooLarge(bound) => {
                let what = match bound {
                    Bound::File => "文件超过 16 MiB",
                    Bound::Unpacked => "解压后超过 256 MiB",
                    Bound::Parts => "内部文件超过 2000 个，或表格超过 256 个",
                    Bound::Sheets => "工作表超过 64 张",
                    Bound::Lines => "超过 100000 行",
                    Bound::Cells => "超过 2000000 个格子或段落",
                };
                format!("太大，不像一份名册：{what}")
            }
            Self::Damaged => "表格已损坏；请打开它，重新保存一次".to_owned(),
            Self::NoColumns => {
                "找不到写着列名的一行（至少要有房号和面积）；可用 --map 说明".to_owned()
            }
            Self::MaskedNames => {
                "姓名不全（如“王**”），像是从业票导出的表格；请用写着全名的原文件".to_owned()
            }
        }
    }
}

/// Explains why a row needs review and how to fix it.
pub(crate) fn waits(code: RowCode, lang: Language) -> &'static str {
    lang.select(match code {
        RowCode::IdLostDigits => [
            "证件号码丢了位数（表格只保留 15 位数字）；请按证件重填，先把格子设为文本",
            "the ID number lost digits (spreadsheets keep only 15); format the cell as text and \
             retype it from the document",
        ],
        RowCode::IdCheckDigit => [
            "证件号码不对（位数或校验码）；请对照证件改正",
            "the ID number has the wrong length or check digit; compare it with the document",
        ],
        RowCode::IdMissing => [
            "没有证件号码，无法确认是不是同一个人；请补填",
            "the ID number is missing; add it so that owners can be told apart",
        ],
        RowCode::AreaMissing => ["没有面积；请按登记簿补填", "the area is missing; copy it from the property register"],
        RowCode::AreaNotPositive => [
            "面积是零或负数；请按登记簿改正",
            "the area is zero or negative; copy it from the property register",
        ],
        RowCode::AreaImplausible => [
            "面积不像这种用途；请核对小数点和单位",
            "the area is unusual for this type of property; check the decimal point and the unit \
             of measure",
        ],
        RowCode::UnitTwice => [
            "同一套房有几行，看不出是共有还是重复；请留下对的一行，或填份额、表决代表",
            "this unit has several rows; delete any duplicates, or enter shares or a \
             representative for co-owners",
        ],
        RowCode::UnitMissing => [
            "没有房号，或楼栋、单元、房号不清楚（3-2 会被表格当成日期）；请补填",
            "the flat number is missing or unclear (spreadsheets turn 3-2 into a date); enter it \
             again",
        ],
        RowCode::OwnerPlaceholder => [
            "权利人一栏不是姓名；请查明产权人，填姓名和证件号码",
            "not a name; find out who owns the unit",
        ],
        RowCode::OwnerMissing => ["没有权利人姓名；请补填", "the owner's name is missing; add it"],
        RowCode::OwnerDeceased => [
            "写着业主已去世；请查明由谁继承，或决定暂时怎样登记",
            "the owner is marked as deceased; find out who inherits, or decide how to list the \
             unit until then",
        ],
        RowCode::MinorWithoutGuardian => [
            "业主不满 18 岁，没有监护人；请补填",
            "the owner is younger than 18 and no guardian is named; add one",
        ],
        RowCode::TwoOwnersUnclear => [
            "姓名与证件号码对不上（几个人、几个号码，或同一号码有两个姓名）；请每人一行分开写",
            "the names and ID numbers do not match; use one row per owner",
        ],
        RowCode::ColumnUnknown => [
            "这一列算不算、这个词是什么意思，要您来定：列用 --map 说明（如 D=不用；附属面积要加上就写 D=专有面积），词用 --word",
            "unrecognised column or word; define it with --map (D=ignored skips a column, D=area \
             adds it to the area) or --word",
        ],
    })
}

/// Describes an automatic correction.
pub(crate) fn repaired(code: Repair, lang: Language) -> &'static str {
    lang.select(match code {
        Repair::Spacing => ["多余的空格、全角字符", "spaces and full-width characters"],
        Repair::Place => ["楼栋、单元、房号的写法", "address formats standardised"],
        Repair::AddressDivided => ["一格里的地址，已分开", "single-cell addresses split up"],
        Repair::LeadingZeros => {
            ["房号前面丢的零，已补上", "leading zeros restored in flat numbers"]
        }
        Repair::FilledDown => [
            "空着的楼栋、单元，按上一行补上",
            "blank building or stairwell copied from the row above",
        ],
        Repair::FromSameUnit => [
            "空着的格子，按同一套房的另一行补上",
            "blank cells filled from another row for the same unit",
        ],
        Repair::AreaWritten => {
            ["面积的单位、逗号、多余小数", "units, commas and extra decimals removed from areas"]
        }
        Repair::BasisAssumed => [
            "面积依据没写或看不懂，按有没有权证认定",
            "source of the area figure inferred from whether there is a title certificate",
        ],
        Repair::UseAssumed => {
            ["用途没写，按楼栋和房号认定", "property type inferred from the address"]
        }
        Repair::IdWritten => [
            "证件号码的写法（x、空格、15 位升 18 位）",
            "ID number formats standardised (x, spaces, 15 digits)",
        ],
        Repair::OwnersDivided => {
            ["一格里的几位权利人，已分开", "multiple owners in one cell split up"]
        }
        Repair::ShareWritten => [
            "份额被表格当成日期（1/2 成了 1月2日），已还原",
            "ownership shares recovered from dates (2 January is 1/2)",
        ],
        Repair::PhonesDivided => {
            ["一格里的几个手机号，都保留", "multiple phone numbers in one cell, all kept"]
        }
        Repair::PhoneUnreadable => {
            ["不像中国电话号码的内容，没有采用", "invalid or non-Chinese phone numbers ignored"]
        }
        Repair::OwnerPlaceholder => [
            "“开发商”，按未售房屋的建设单位认定",
            "“developer” matched to the developer of the unsold units",
        ],
        Repair::RowRepeated => ["完全重复的行，只算一次", "duplicate rows counted once"],
    })
}
