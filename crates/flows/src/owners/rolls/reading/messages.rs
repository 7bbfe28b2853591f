//! Says why a flat's value is refused, and what to do about it. No message repeats personal data.

use yepiao_assembly::roll_import::single::Objection;
use yepiao_assembly::roll_import::{Field, RowCode};
use yepiao_election::language::Text;
use yepiao_election::weight::SquareMetres;

use super::Source;

pub(super) const ONLY_STAFF_CONFIRM: Text = [
    "受限的令牌不能确认，请工作人员更正这一户，或者用导入",
    "A limited token cannot confirm a value. Ask staff to correct the flat, or use an import",
];

pub(super) const REPEATED_OWNER: Text = [
    "同一位业主或同一个证件号码写了两次。同名的两个人，请分别写上证件号码",
    "An owner or ID number is listed twice. Two people with one name need their own ID numbers",
];

pub(super) fn too_many(max: usize) -> Text<String> {
    [
        format!("一户最多写 {max} 位业主，更多的请用导入"),
        format!("A flat can have at most {max} owners. Use an import for more"),
    ]
}

pub(super) fn describe_area(area: u64, source: Source) -> Text<String> {
    let read = SquareMetres(area);
    let [chinese, english] = match source {
        Source::Sync => [
            "area_centi_m2 的单位是 0.01 平方米，89.56 平方米要写成 8956；不是住宅的，请写上 use",
            "The unit of area_centi_m2 is 0.01 m², so 89.56 m² is 8956. Send “use” unless it is a home",
        ],
        Source::Correction | Source::Registration => [
            "请填数字，例如 89.56，并对着权证看一遍小数点",
            "Enter a number such as 89.56, and check its decimal point against the title deed",
        ],
    };
    [
        format!("{read} 平方米不像是这套房屋的面积。{chinese}"),
        format!("{read} m² is not a likely area for this unit. {english}"),
    ]
}

pub(super) fn describe_owner(objection: Objection, source: Source) -> Text<String> {
    let is_about_name = objection.column == Field::Name;
    let messages = match objection.code {
        RowCode::IdCheckDigit => [
            "证件号码不对：校验位或格式有误，或者和姓名不配。请对着证件再看一遍，也可以不填",
            "The ID number has a wrong check digit or format, or does not suit the name. Check it \
             against the document, or leave it out",
        ],
        RowCode::IdLostDigits => [
            "证件号码不完整。请填完整的号码，也可以不填",
            "The ID number has lost digits. Enter all of it, or leave it out",
        ],
        RowCode::IdMissing => [
            "这不是完整的证件号码，没有就不填。几位业主请分开写",
            "This is not a complete ID number. Leave it out if there is none, and list each owner \
             separately",
        ],
        RowCode::MinorWithoutGuardian => [
            "按证件号码，这位业主未满 18 岁，还没有写监护人",
            "According to the ID number, this owner is under 18, and no guardian is named",
        ],
        RowCode::TwoOwnersUnclear if !is_about_name => [
            "证件号码和姓名对不上。每位业主一个号码，也可以都不填",
            "The ID numbers do not match the names. Give one for each owner, or none",
        ],
        RowCode::OwnerDeceased => [
            "姓名里写着业主已故。继承人定了的，请写继承人",
            "The name says that the owner has died. Name the heir if there is one",
        ],
        // Staff cannot edit the name that an owner has entered.
        _ if source == Source::Registration => [
            "登记的姓名不像是一位业主的全名。写错了的，请不予通过，让本人照证件重新登记",
            "The name does not look like one owner's full name. If it is wrong, reject the \
             registration and ask the owner to register again",
        ],
        RowCode::TwoOwnersUnclear => [
            "看起来不止一位业主，请分开写每一位的全名",
            "This looks like several owners. List each one separately, with their full name",
        ],
        _ => [
            "请写业主的全名。不知道业主是谁的，写“空置”；业主没有变的，不用写业主",
            "Enter the owner's full name, or 空置 if the owner is unknown. Leave out the owners to \
             keep the current ones",
        ],
    };
    messages.map(str::to_owned)
}

/// Adds how to get a value accepted that is right after all.
pub(super) fn offer_confirmation(
    [chinese, english]: Text<String>,
    code: RowCode,
    source: Source,
) -> Text<String> {
    let code: &str = code.into();
    match source {
        Source::Sync => [
            format!("{chinese}。确实如此的，请工作人员确认（confirm: {code}），或者用导入"),
            format!(
                "{english}. If it is right, have staff confirm it (confirm: {code}), or import it"
            ),
        ],
        Source::Correction | Source::Registration => [
            format!("{chinese}。确实如此的，可以确认后再提交"),
            format!("{english}. If it is right, confirm it and submit again (confirm: {code})"),
        ],
    }
}
