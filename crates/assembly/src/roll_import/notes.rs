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
        let zh = format!(
            "{zh}第 {first}–{last} 行未采用：找不齐房号、面积、业主三列。如果是名册的一部分，请补上这三列再导入。"
        );
        let en = format!(
            "Lines {first}–{last} of {en} were skipped because the flat, area or owner column is missing. If they belong to the roll, add the column and import again."
        );
        Self::warning("table_unread", zh, en)
    }

    pub(super) fn sheet_hidden(name: &str) -> Self {
        let zh = format!("工作表“{name}”是隐藏的，未采用。如果要用，请取消隐藏再导入。");
        let en = format!(
            "Sheet “{name}” is hidden and not used. If it belongs to the roll, unhide it and import again."
        );
        Self::warning("sheet_hidden", zh, en)
    }

    pub(super) fn rows_hidden() -> Self {
        let zh = "文件里有隐藏或被筛选掉的行，也照样读入了。如果是不要的，请在 Excel 或 WPS 里取消隐藏，删掉再导入。".into();
        let en = "Rows that are hidden or filtered out were read too. If they do not belong on the roll, unhide and delete them, and import again.".into();
        Self::warning("rows_hidden", zh, en)
    }

    pub(super) fn text_hidden(first: u32) -> Self {
        let zh = format!(
            "文件里有隐藏或已删除的内容（最先在第 {first} 行），没有读入。请核对户数；如果少了业主，请让这些内容显示出来再导入。"
        );
        let en = format!(
            "Hidden or deleted content was not read, starting at line {first}. Check the number of flats. If owners are missing, make the content visible and import again."
        );
        Self::warning("text_hidden", zh, en)
    }

    pub(super) fn objects_unread() -> Self {
        let zh = "文件里有图片、文本框、页眉页脚、脚注或嵌入的文件没有读入。如果那里写着房屋或业主，请填进表格再导入。".into();
        let en = "A picture, text box, header, footer, footnote or embedded file was not read. If it lists flats or owners, type them into the table and import again.".into();
        Self::warning("objects_unread", zh, en)
    }

    pub(super) fn lines_unread(sheet: &str, lines: &[u32]) -> Self {
        let [zh, en] = describe_lines(sheet, lines);
        let zh = format!(
            "{zh}像是写着房屋和业主，但没有按列填在表格里，所以没有收进名册。如果要收，请填进表格再导入。"
        );
        let en = format!(
            "The text in {en} seems to list flats, but was left out because it is not in the table's columns. To include it, type it into the table and import again."
        );
        Self::warning("lines_unread", zh, en)
    }

    pub(super) fn rows_missing(stated: usize, rows: usize) -> Self {
        let zh = format!(
            "文件里写的总数是 {stated}，但只读到 {rows} 行。可能只导出了一部分，请要一份完整的再导入。"
        );
        let en = format!(
            "The file states a total of {stated} records, but has only {rows}. If only part of the list was exported, get all of it and import again."
        );
        Self::warning("rows_missing", zh, en)
    }

    pub(super) fn pages_missing(stated: usize) -> Self {
        let zh = format!(
            "文件里写着共 {stated} 页，但看起来不全。请核对户数；如果少了，请要一份完整的再导入。"
        );
        let en = format!(
            "The file says that it has {stated} pages, but some seem to be missing. Check the number of flats. If it is too low, get the whole list and import again."
        );
        Self::warning("pages_missing", zh, en)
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
        let zh = format!(
            "工作表“{name}”有 {count} 个公式没有结果，按空白处理。如果缺了内容，请用 Excel 或 WPS 打开，保存后再导入。"
        );
        let en = format!(
            "Formulas without a result in sheet “{name}” count as empty ({count}). If something is missing, open the file in Excel or WPS, save it and import again."
        );
        Self::warning("formulas_unread", zh, en)
    }

    pub(super) fn characters_broken(first: u32, lines: usize) -> Self {
        let zh = format!("有 {lines} 行带着残缺的字（最先是第 {first} 行），其余内容照常读入。");
        let en = format!(
            "Lines with an unreadable character: {lines} (the first is line {first}). The rest of each line was read normally."
        );
        Self::new("characters_broken", zh, en)
    }

    pub(super) fn characters_private(name: &str, lines: &[u32]) -> Self {
        let [zh, en] = describe_sheet(name);
        let numbers = list_numbers(lines);
        let zh = format!(
            "{zh}第 {} 行有别的系统自造的字，印出来是方框，本人也打不出来。请照证件重新输入这个字，再导入。",
            numbers.join("、")
        );
        let en = format!(
            "There is a non-standard character in {en} (lines: {}). It will print as a box, and the owner will not be able to type it. Retype it from their ID and import again.",
            numbers.join(", ")
        );
        Self::warning("characters_private", zh, en)
    }

    pub(super) fn parking_unread(column: &str, first: u32, rows: usize) -> Self {
        let zh = format!(
            "“{column}”一列有 {rows} 行写着车位（最先是第 {first} 行），现在没有按车位算。如果这些行就是车位，请把这一列选作“用途”。"
        );
        let en = format!(
            "Column “{column}” mentions parking in rows that do not count as parking ({rows}; the first is line {first}). If they are parking spaces, set this column to “Use”."
        );
        Self::warning("parking_unread", zh, en)
    }

    pub(super) fn headings_borrowed(name: &str, model: &str) -> Self {
        let [zh, en] = describe_sheet(name);
        let [model_zh, model_en] = describe_sheet(model);
        let zh = format!("{zh}里没有列名的行，按{model_zh}的列名读入。");
        let en = format!("Rows without headings in {en} use the headings of {model_en}.");
        Self::new("headings_borrowed", zh, en)
    }

    pub(super) fn sheets_linked(units: &str, owners: &str, key: &str) -> Self {
        let zh = format!("房屋取自“{units}”，业主取自“{owners}”，按“{key}”对应。");
        let en = format!(
            "Units come from “{units}” and their owners from “{owners}”, matched by “{key}”."
        );
        Self::new("sheets_linked", zh, en)
    }

    pub(super) fn table_repeated(name: &str, original: &str, rows: usize) -> Self {
        let [zh, en] = describe_sheet(name);
        let [original_zh, original_en] = describe_sheet(original);
        let zh = format!("{zh}有 {rows} 行和{original_zh}重复，只算一次。");
        let en =
            format!("Rows of {en} that duplicate {original_en} are counted only once ({rows}).");
        Self::new("table_repeated", zh, en)
    }

    pub(super) fn column_guessed(column: &str, field: Field) -> Self {
        let zh = format!("“{column}”一列按内容当作{}。", field.title());
        let en = format!(
            "Column “{column}” is read as {}, based on its content.",
            field.key().replace('_', " ")
        );
        Self::new("column_guessed", zh, en)
    }

    pub(super) fn columns_unused(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        let zh = format!("没有用到的列：{zh}。");
        let en = format!("Columns that are not used: {en}.");
        Self::new("columns_unused", zh, en)
    }

    pub(super) fn area_chosen(column: &str, others: &[String]) -> Self {
        let [zh, en] = format_names(others);
        let zh = format!("面积按“{column}”；另有{zh}，未采用。");
        let en = format!("Areas come from “{column}”, not {en}.");
        Self::new("area_chosen", zh, en)
    }

    pub(super) fn areas_added(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        let zh = format!("面积按{zh}相加。");
        let en = format!("The area is the sum of {en}.");
        Self::new("areas_added", zh, en)
    }

    pub(super) fn area_uncertain(column: &str) -> Self {
        let zh = format!("面积按“{column}”。表决要按房产证上的面积，请核对两者是否一样。");
        let en = format!(
            "Areas come from “{column}”. Check that they match the title deeds, which determine voting area."
        );
        Self::warning("area_uncertain", zh, en)
    }

    pub(super) fn decimal_comma() -> Self {
        let zh = "面积里的逗号当作小数点：89,56 是 89.56。".into();
        let en = "The comma in areas is a decimal point: 89,56 is 89.56.".into();
        Self::new("decimal_comma", zh, en)
    }

    pub(super) fn owners_chosen(column: &str, others: &[String]) -> Self {
        let [zh, en] = format_names(others);
        let zh = format!("业主按“{column}”；另有{zh}，不算业主。");
        let en = format!("Owners come from “{column}”, not {en}.");
        Self::new("owners_chosen", zh, en)
    }

    pub(super) fn owners_uncertain(column: &str) -> Self {
        let zh = format!("业主按“{column}”。请核对他们是不是产权人：租户和家属没有表决权。");
        let en = format!(
            "Owners come from “{column}”. Check that these people hold the titles, because tenants and relatives cannot vote."
        );
        Self::warning("owners_uncertain", zh, en)
    }

    pub(super) fn co_owner_columns(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        let zh = format!("{zh}算作同一套房的共有人。");
        let en = format!("The people in {en} are treated as co-owners.");
        Self::new("co_owner_columns", zh, en)
    }

    pub(super) fn one_certificate(rows: usize) -> Self {
        let zh = format!("同一套房、同一个权证号的几个人算作共有人（{rows} 行）。");
        let en = format!(
            "People with the same unit and the same title certificate are treated as \
             co-owners ({rows} rows)."
        );
        Self::new("one_certificate", zh, en)
    }

    pub(super) fn non_owners(rows: usize) -> Self {
        let zh = format!("{rows} 行写的是家属、租户等，不算业主。");
        let en = format!("Rows for relatives and tenants are left out ({rows}).");
        Self::new("non_owners", zh, en)
    }

    pub(super) fn examples(rows: usize) -> Self {
        let zh = format!("{rows} 行是模板里的示例，未采用。");
        let en = format!("The template's example rows are left out ({rows}).");
        Self::new("examples", zh, en)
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
        let zh = format!("给文件的人把证件号码遮住了。{zh}。");
        let en = format!("The ID numbers in this file are masked. {en}.");
        Self::new("numbers_hidden", zh, en)
    }

    pub(super) fn names_absent() -> Self {
        let zh = "没有找到业主姓名。可以只收房号和面积，请业主以后自己登记。".into();
        let en = "No owners' names were found. You can import the flats and areas, and let the owners register later.".into();
        Self::new("names_absent", zh, en)
    }

    pub(super) fn numbers_absent() -> Self {
        let zh = "文件里没有证件号码，不影响投票。".into();
        let en = "The file has no ID numbers. Owners can vote without them.".into();
        Self::new("numbers_absent", zh, en)
    }

    pub(super) fn stair_is_room(column: &str) -> Self {
        let zh = format!("“{column}”一列当作房号。");
        let en = format!("Column “{column}” is read as the flat number, not the stairwell.");
        Self::new("stair_is_room", zh, en)
    }

    pub(super) fn floor_in_room(columns: &[String]) -> Self {
        let [zh, en] = format_names(columns);
        let zh = format!("房号由{zh}合成：3 层 02 是 302。");
        let en = format!("Flat numbers combine {en}, so 02 on floor 3 becomes 302.");
        Self::new("floor_in_room", zh, en)
    }

    pub(super) fn buildings_from_titles(buildings: &[String]) -> Self {
        let [zh, en] = format_names(buildings);
        let zh = format!("楼栋取自标题或工作表的名字：{zh}。");
        let en = format!("Building names come from titles or sheet names: {en}.");
        Self::new("buildings_from_titles", zh, en)
    }

    pub(super) fn parts(parts: &[String]) -> Self {
        let [zh, en] = format_names(parts);
        let zh = format!("小区分{zh}，写在楼栋前面。");
        let en = format!("Building names are prefixed with their phase or zone: {en}.");
        Self::new("parts", zh, en)
    }

    pub(super) fn no_buildings() -> Self {
        let zh = "文件里没有楼栋，按只有一栋楼算。如果不止一栋，请补上“楼栋”一列再导入。".into();
        let en = "The file lists no buildings, so all flats are placed in one. If there are several, add a building column and import again.".into();
        Self::new("no_buildings", zh, en)
    }

    pub(super) fn villas(rows: usize) -> Self {
        let zh = format!("{rows} 行只有楼栋，按独栋算，房号写作“整栋”。");
        let en = format!(
            "Each building without flat numbers is treated as a single unit called “整栋” ({rows})."
        );
        Self::new("villas", zh, en)
    }

    pub(super) fn use_assumed(rows: usize) -> Self {
        let zh = format!(
            "{rows} 行没有写明用途：标题、楼栋或房号里有车位、商铺、储藏字样的照此算，其余算住宅。"
        );
        let en = format!(
            "Rows with no stated use ({rows}) are treated as homes, unless the title, building or flat number mentions parking, a shop or storage."
        );
        Self::new("use_assumed", zh, en)
    }

    pub(super) fn basis_assumed() -> Self {
        let zh = "文件没有写面积依据：有权证号的记为“登记”，其余记为“合同”。这不影响计票。".into();
        let en = "The source of each area is recorded as the property register if the row has a certificate number, or the contract if not. This does not affect the count.".into();
        Self::new("basis_assumed", zh, en)
    }

    pub(super) fn parking_without_area(rows: usize) -> Self {
        let zh = format!("{rows} 个车位没有面积，未收进名册；按本小区的规则，车位不计入表决。");
        let en = format!(
            "Parking spaces without an area were skipped ({rows}), because the community's rules do not count parking."
        );
        Self::new("parking_without_area", zh, en)
    }

    pub(super) fn word_explained(word: &str, meaning: &str) -> Self {
        let meaning = if meaning.is_empty() { "已售" } else { meaning };
        let zh = format!("按先前的决定，“{word}”当作“{meaning}”。");
        let en = format!("As decided before, “{word}” means “{meaning}”.");
        Self::new("word_explained", zh, en)
    }
}
