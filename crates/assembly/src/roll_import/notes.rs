//! Sentences that tell the clerk what was assumed about a file and what was left out. They quote
//! headings and sheets, never owners.

use serde::Serialize;
use yepiao_election::language::Text;

use super::field::Field;
use super::sheet::Markup;

/// The maximum number of names listed in one sentence.
const MAX_LISTED: usize = 20;

/// An assumption about a file.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Note {
    /// The machine-readable kind of note.
    pub code: &'static str,
    /// Whether the roll may be wrong or incomplete unless somebody checks this.
    pub check: bool,
    /// The message in Chinese.
    pub zh: String,
    /// The message in English.
    pub en: String,
}

/// Names in quotes, in Chinese and in English.
fn format_names(names: &[String]) -> Text<String> {
    let quoted = names.iter().take(MAX_LISTED).map(|name| format!("“{name}”"));
    let quoted: Vec<String> =
        quoted.chain((names.len() > MAX_LISTED).then(|| "…".to_owned())).collect();
    [quoted.concat(), quoted.join(", ")]
}

/// Describes a sheet by name, or as "the file" for a text file.
fn describe_sheet(name: &str) -> Text<String> {
    if name.is_empty() {
        ["文件".into(), "the file".into()]
    } else {
        [format!("工作表“{name}”"), format!("sheet “{name}”")]
    }
}

fn list_numbers(lines: &[u32]) -> Vec<String> {
    let numbers = lines.iter().take(MAX_LISTED).map(u32::to_string);
    numbers.chain((lines.len() > MAX_LISTED).then(|| "…".to_owned())).collect()
}

fn describe_lines(sheet: &str, lines: &[u32]) -> Text<String> {
    let [zh, en] = describe_sheet(sheet);
    let numbers = list_numbers(lines);
    let noun = if lines.len() == 1 { "line" } else { "lines" };
    [format!("{zh}第 {} 行", numbers.join("、")), format!("{noun} {} of {en}", numbers.join(", "))]
}

impl Note {
    const fn new(code: &'static str, zh: String, en: String) -> Self {
        Self { code, check: false, zh, en }
    }

    const fn warning(code: &'static str, zh: String, en: String) -> Self {
        Self { code, check: true, zh, en }
    }

    /// Warnings come first, unused columns last.
    pub(super) fn rank(&self) -> (bool, bool) {
        (!self.check, self.code == "columns_unused")
    }

    pub(super) fn table_unread(name: &str, first: u32, last: u32, has_rows: bool) -> Self {
        let [zh, en] = describe_sheet(name);
        if !has_rows {
            return Self::new(
                "sheet_unused",
                format!("{zh}不是名册，未采用。"),
                format!("Skipped {en}, which does not look like a roll."),
            );
        }
        Self::warning(
            "table_unread",
            format!(
                "{zh}第 {first}–{last} 行未采用：找不齐房号、面积、业主三列。如果是名册的一部分，请补上这三列再导入。"
            ),
            format!(
                "Lines {first}–{last} of {en} were skipped because the flat, area or owner column is missing. If they belong to the roll, add the column and import again."
            ),
        )
    }

    pub(super) fn sheet_hidden(name: &str) -> Self {
        Self::warning(
            "sheet_hidden",
            format!("工作表“{name}”是隐藏的，未采用。如果要用，请取消隐藏再导入。"),
            format!(
                "Sheet “{name}” is hidden and not used. If it belongs to the roll, unhide it and import again."
            ),
        )
    }

    pub(super) fn rows_hidden() -> Self {
        Self::warning(
            "rows_hidden",
            "文件里有隐藏或被筛选掉的行，也照样读入了。如果是不要的，请在 Excel 或 WPS 里取消隐藏，删掉再导入。".into(),
            "Rows that are hidden or filtered out were read too. If they do not belong on the roll, unhide and delete them, and import again.".into(),
        )
    }

    pub(super) fn text_hidden(first: u32) -> Self {
        Self::warning(
            "text_hidden",
            format!(
                "文件里有隐藏或已删除的内容（最先在第 {first} 行），没有读入。请核对户数；如果少了业主，请让这些内容显示出来再导入。"
            ),
            format!(
                "Hidden or deleted content was not read, starting at line {first}. Check the number of flats. If owners are missing, make the content visible and import again."
            ),
        )
    }

    pub(super) fn objects_unread() -> Self {
        Self::warning(
            "objects_unread",
            "文件里有图片、文本框、页眉页脚、脚注或嵌入的文件没有读入。如果那里写着房屋或业主，请填进表格再导入。".into(),
            "A picture, text box, header, footer, footnote or embedded file was not read. If it lists flats or owners, type them into the table and import again.".into(),
        )
    }

    pub(super) fn lines_unread(sheet: &str, lines: &[u32]) -> Self {
        let [zh, en] = describe_lines(sheet, lines);
        Self::warning(
            "lines_unread",
            format!(
                "{zh}像是写着房屋和业主，但没有按列填在表格里，所以没有收进名册。如果要收，请填进表格再导入。"
            ),
            format!(
                "The text in {en} seems to list flats, but was left out because it is not in the table's columns. To include it, type it into the table and import again."
            ),
        )
    }

    pub(super) fn rows_missing(stated: usize, rows: usize) -> Self {
        Self::warning(
            "rows_missing",
            format!(
                "文件里写的总数是 {stated}，但只读到 {rows} 行。可能只导出了一部分，请要一份完整的再导入。"
            ),
            format!(
                "The file states a total of {stated} records, but has only {rows}. If only part of the list was exported, get all of it and import again."
            ),
        )
    }

    pub(super) fn pages_missing(stated: usize) -> Self {
        Self::warning(
            "pages_missing",
            format!(
                "文件里写着共 {stated} 页，但看起来不全。请核对户数；如果少了，请要一份完整的再导入。"
            ),
            format!(
                "The file says that it has {stated} pages, but some seem to be missing. Check the number of flats. If it is too low, get the whole list and import again."
            ),
        )
    }

    pub(super) fn markup(markup: Markup, sheet: &str, lines: &[u32]) -> Self {
        let [zh, en] = describe_lines(sheet, lines);
        match markup {
            Markup::Struck => Self::warning(
                "cells_struck",
                format!(
                    "{zh}有整格划掉的内容。划掉的电话没有收，其余照样读入；如果已经不算数，请改好再导入。"
                ),
                format!(
                    "Whole cells are struck out in {en}. They were still read, except for phone numbers. If they no longer apply, correct them and import again."
                ),
            ),
            Markup::PartlyStruck => Self::warning(
                "text_struck",
                format!(
                    "{zh}有划掉的字，只读了没划掉的。如果换了业主，请核对电话和证件号码是不是新业主的。"
                ),
                format!(
                    "Struck-out text in {en} was left out. If the owner has changed, check that the phone and ID numbers are the new owner's."
                ),
            ),
            Markup::Superscript => Self::warning(
                "superscript_unread",
                format!(
                    "{zh}有写在右上角的小字，当作注释的记号，没有读入。请看一下注释说的是什么。"
                ),
                format!(
                    "Superscript text in {en} was taken for a note mark and left out. Check what the note says."
                ),
            ),
            Markup::Picture => Self::warning(
                "picture_unread",
                format!("{zh}的字里夹着图片，图片没有读入。如果因此少了字，请补上再导入。"),
                format!(
                    "A picture within the text in {en} was not read. If it stands for a character, type the character and import again."
                ),
            ),
        }
    }

    pub(super) fn formulas_unread(name: &str, count: usize) -> Self {
        Self::warning(
            "formulas_unread",
            format!(
                "工作表“{name}”有 {count} 个公式没有结果，按空白处理。如果缺了内容，请用 Excel 或 WPS 打开，保存后再导入。"
            ),
            format!(
                "Formulas without a result in sheet “{name}” count as empty ({count}). If something is missing, open the file in Excel or WPS, save it and import again."
            ),
        )
    }

    pub(super) fn characters_broken(first: u32, lines: usize) -> Self {
        Self::new(
            "characters_broken",
            format!("有 {lines} 行带着残缺的字（最先是第 {first} 行），其余内容照常读入。"),
            format!(
                "Lines with an unreadable character: {lines} (the first is line {first}). The rest of each line was read normally."
            ),
        )
    }

    pub(super) fn characters_private(name: &str, lines: &[u32]) -> Self {
        let [zh, en] = describe_sheet(name);
        let numbers = list_numbers(lines);
        Self::warning(
            "characters_private",
            format!(
                "{zh}第 {} 行有别的系统自造的字，印出来是方框，本人也打不出来。请照证件重新输入这个字，再导入。",
                numbers.join("、")
            ),
            format!(
                "There is a non-standard character in {en} (lines: {}). It will print as a box, and the owner will not be able to type it. Retype it from their ID and import again.",
                numbers.join(", ")
            ),
        )
    }

    pub(super) fn parking_unread(column: &str, first: u32, rows: usize) -> Self {
        Self::warning(
            "parking_unread",
            format!(
                "“{column}”一列有 {rows} 行写着车位（最先是第 {first} 行），现在没有按车位算。如果这些行就是车位，请把这一列选作“用途”。"
            ),
            format!(
                "Column “{column}” mentions parking in rows that do not count as parking ({rows}; the first is line {first}). If they are parking spaces, set this column to “Use”."
            ),
        )
    }

    pub(super) fn headings_borrowed(name: &str, model: &str) -> Self {
        let [zh, en] = describe_sheet(name);
        let [model_zh, model_en] = describe_sheet(model);
        Self::new(
            "headings_borrowed",
            format!("{zh}里没有列名的行，按{model_zh}的列名读入。"),
            format!("Rows without headings in {en} use the headings of {model_en}."),
        )
    }

    pub(super) fn sheets_linked(units: &str, owners: &str, key: &str) -> Self {
        Self::new(
            "sheets_linked",
            format!("房屋取自“{units}”，业主取自“{owners}”，按“{key}”对应。"),
            format!(
                "Units come from “{units}” and their owners from “{owners}”, matched by “{key}”."
            ),
        )
    }

    pub(super) fn table_repeated(name: &str, original: &str, rows: usize) -> Self {
        let [zh, en] = describe_sheet(name);
        let [original_zh, original_en] = describe_sheet(original);
        Self::new(
            "table_repeated",
            format!("{zh}有 {rows} 行和{original_zh}重复，只算一次。"),
            format!("Rows of {en} that duplicate {original_en} are counted only once ({rows})."),
        )
    }

    pub(super) fn column_guessed(column: &str, field: Field) -> Self {
        Self::new(
            "column_guessed",
            format!("“{column}”一列按内容当作{}。", field.title()),
            format!(
                "Column “{column}” is read as {}, based on its content.",
                field.key().replace('_', " ")
            ),
        )
    }

    pub(super) fn columns_unused(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        Self::new(
            "columns_unused",
            format!("没有用到的列：{zh}。"),
            format!("Columns that are not used: {en}."),
        )
    }

    pub(super) fn area_chosen(column: &str, others: &[String]) -> Self {
        let [zh, en] = format_names(others);
        Self::new(
            "area_chosen",
            format!("面积按“{column}”；另有{zh}，未采用。"),
            format!("Areas come from “{column}”, not {en}."),
        )
    }

    pub(super) fn areas_added(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        Self::new(
            "areas_added",
            format!("面积按{zh}相加。"),
            format!("The area is the sum of {en}."),
        )
    }

    pub(super) fn area_uncertain(column: &str) -> Self {
        Self::warning(
            "area_uncertain",
            format!("面积按“{column}”。表决要按房产证上的面积，请核对两者是否一样。"),
            format!(
                "Areas come from “{column}”. Check that they match the title deeds, which determine voting area."
            ),
        )
    }

    pub(super) fn decimal_comma() -> Self {
        Self::new(
            "decimal_comma",
            "面积里的逗号当作小数点：89,56 是 89.56。".into(),
            "The comma in areas is a decimal point: 89,56 is 89.56.".into(),
        )
    }

    pub(super) fn owners_chosen(column: &str, others: &[String]) -> Self {
        let [zh, en] = format_names(others);
        Self::new(
            "owners_chosen",
            format!("业主按“{column}”；另有{zh}，不算业主。"),
            format!("Owners come from “{column}”, not {en}."),
        )
    }

    pub(super) fn owners_uncertain(column: &str) -> Self {
        Self::warning(
            "owners_uncertain",
            format!("业主按“{column}”。请核对他们是不是产权人：租户和家属没有表决权。"),
            format!(
                "Owners come from “{column}”. Check that these people hold the titles, because tenants and relatives cannot vote."
            ),
        )
    }

    pub(super) fn co_owner_columns(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        Self::new(
            "co_owner_columns",
            format!("{zh}算作同一套房的共有人。"),
            format!("The people in {en} are treated as co-owners."),
        )
    }

    pub(super) fn one_certificate(rows: usize) -> Self {
        Self::new(
            "one_certificate",
            format!("同一套房、同一个权证号的几个人算作共有人（{rows} 行）。"),
            format!(
                "People with the same unit and the same title certificate are treated as \
                 co-owners ({rows} rows)."
            ),
        )
    }

    pub(super) fn non_owners(rows: usize) -> Self {
        Self::new(
            "non_owners",
            format!("{rows} 行写的是家属、租户等，不算业主。"),
            format!("Rows for relatives and tenants are left out ({rows})."),
        )
    }

    pub(super) fn examples(rows: usize) -> Self {
        Self::new(
            "examples",
            format!("{rows} 行是模板里的示例，未采用。"),
            format!("The template's example rows are left out ({rows})."),
        )
    }

    pub(super) fn numbers_hidden(accepted: bool) -> Self {
        let (zh, en) = if accepted {
            (
                "按先前的决定，不写号码收进名册",
                "As you chose earlier, these owners are imported without ID numbers",
            )
        } else {
            (
                "可以要一份完整的，也可以一次全部不写号码收进名册",
                "Ask for the full ID numbers, or import these owners without them",
            )
        };
        Self::new(
            "numbers_hidden",
            format!("给文件的人把证件号码遮住了。{zh}。"),
            format!("The ID numbers in this file are masked. {en}."),
        )
    }

    pub(super) fn names_absent() -> Self {
        Self::new(
            "names_absent",
            "没有找到业主姓名。可以只收房号和面积，请业主以后自己登记。".into(),
            "No owners' names were found. You can import the flats and areas, and let the owners register later.".into(),
        )
    }

    pub(super) fn numbers_absent() -> Self {
        Self::new(
            "numbers_absent",
            "文件里没有证件号码，不影响投票。".into(),
            "The file has no ID numbers. Owners can vote without them.".into(),
        )
    }

    pub(super) fn stair_is_room(column: &str) -> Self {
        Self::new(
            "stair_is_room",
            format!("“{column}”一列当作房号。"),
            format!("Column “{column}” is read as the flat number, not the stairwell."),
        )
    }

    pub(super) fn floor_in_room(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        Self::new(
            "floor_in_room",
            format!("房号由{zh}合成：3 层 02 是 302。"),
            format!("Flat numbers combine {en}, so 02 on floor 3 becomes 302."),
        )
    }

    pub(super) fn buildings_from_titles(buildings: &[String]) -> Self {
        let [zh, en] = format_names(buildings);
        Self::new(
            "buildings_from_titles",
            format!("楼栋取自标题或工作表的名字：{zh}。"),
            format!("Building names come from titles or sheet names: {en}."),
        )
    }

    pub(super) fn parts(parts: &[String]) -> Self {
        let [zh, en] = format_names(parts);
        Self::new(
            "parts",
            format!("小区分{zh}，写在楼栋前面。"),
            format!("Building names are prefixed with their phase or zone: {en}."),
        )
    }

    pub(super) fn no_buildings() -> Self {
        Self::new(
            "no_buildings",
            "文件里没有楼栋，按只有一栋楼算。如果不止一栋，请补上“楼栋”一列再导入。".into(),
            "The file lists no buildings, so all flats are placed in one. If there are several, add a building column and import again.".into(),
        )
    }

    pub(super) fn villas(rows: usize) -> Self {
        Self::new(
            "villas",
            format!("{rows} 行只有楼栋，按独栋算，房号写作“整栋”。"),
            format!(
                "Each building without flat numbers is treated as a single unit called “整栋” ({rows})."
            ),
        )
    }

    pub(super) fn use_assumed(rows: usize) -> Self {
        Self::new(
            "use_assumed",
            format!(
                "{rows} 行没有写明用途：标题、楼栋或房号里有车位、商铺、储藏字样的照此算，其余算住宅。"
            ),
            format!(
                "Rows with no stated use ({rows}) are treated as homes, unless the title, building or flat number mentions parking, a shop or storage."
            ),
        )
    }

    pub(super) fn basis_assumed() -> Self {
        Self::new(
            "basis_assumed",
            "文件没有写面积依据：有权证号的记为“登记”，其余记为“合同”。这不影响计票。".into(),
            "The source of each area is recorded as the property register if the row has a certificate number, or the contract if not. This does not affect the count.".into(),
        )
    }

    pub(super) fn parking_without_area(rows: usize) -> Self {
        Self::new(
            "parking_without_area",
            format!("{rows} 个车位没有面积，未收进名册；按本小区的规则，车位不计入表决。"),
            format!(
                "Parking spaces without an area were skipped ({rows}), because the community's rules do not count parking."
            ),
        )
    }

    pub(super) fn word_explained(word: &str, meaning: &str) -> Self {
        let meaning = if meaning.is_empty() { "已售" } else { meaning };
        Self::new(
            "word_explained",
            format!("按先前的决定，“{word}”当作“{meaning}”。"),
            format!("As decided before, “{word}” means “{meaning}”."),
        )
    }
}
