//! Finds rows that the file marks as outdated, in any column: 已注销, 已过户, 历史.
//!
//! The same words can also describe mortgages, tenants, access cards, or how the current owner
//! acquired the flat. Those rows are still valid.

use std::collections::BTreeMap;

use jiff::civil::Date;

use super::headings::heading;
use super::{Layout, Role};
use crate::roll_import::field::Field;
use crate::roll_import::sheet::{Line, Sheet};
use crate::roll_import::value::width::{plain, tight};
use crate::roll_import::value::{owner, surname};

/// A sign in the file that a row is no longer valid.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::roll_import) enum Mark {
    /// Holds a keyword from this module, never the cell's text, because it is shown unmasked.
    Outdated(&'static str),
    Deceased,
    /// The row is valid until this day. [`resolve_expiry_marks`] compares it with today.
    Until(Date),
}

// All keyword lists are space-separated.

/// Keywords that mark a row as outdated when they appear anywhere in a cell.
const ENDED: &str = "过户给 转让给 出售给 转卖给 卖给 转给 售给 赠给 赠与给 判给 注销 註銷 作废 \
    作廢 迁出 遷出 迁走 迁离 搬离 搬出 搬走 退房 退购 退订 退定 退户 销户 銷戶 转户 停户 注消 \
    灭失 已失效 已转让 已轉讓 已转卖 已转售 已轉售 已赠与 已赠予 已转手 已转出 已转移 已拍卖 \
    已法拍 被拍卖 已解约 已更名 已拆迁 已征收 易主 卖掉 卖了 换业主 换了业主 业主已变更 不是业主 \
    不再是业主";
/// Keywords that mark a row as outdated only if they fill the cell, with an optional 已.
const ENDED_ALONE: &str = "历史 歷史 历史记录 历史数据 历史业主 历史产权 历史产权人 历史权利人 \
    历史客户 历史登记 历史状态 上手 上一手 非现势 原业主 前业主 旧业主 前任业主 原房主 前房主 \
    原产权人 原权利人 无效 失效 终止 停用 禁用 删除 撤销 废止 废弃 拆除 迁 转 挞定 合同解除 \
    合同终止 解除合同 解除 撤销备案 转出 重复 重复记录 重复数据 重复登记 重复录入 duplicate \
    cancelled canceled deleted inactive invalid void former historical movedout transferred \
    terminated";
/// Words for "sold", which developers put on the buyer's row and property companies on the
/// seller's.
const SOLD: &str =
    "已过户 已過戶 已经过户 已办过户 已办理过户 过户了 已出售 已经出售 已售出 已卖 已经卖 已变更";
/// Words that mean "sold" only after a date. On their own they may mean "for sale".
const SOLD_IF_DATED: &str = "出售 售出 卖出 转卖 转售";
/// Relatives who may receive a flat, as in `已赠与儿子`.
const RELATIVES: &str = "配偶 家属 子女 孩子 儿子 女儿 父 母";
/// Things other than ownership that have an end date.
const PERIODS: &str = "租 费 土地 用地 期限 年限 合同 装修 抵押 查封 车位 卡 签发";
/// Other things that are cancelled, move out or change hands.
const OTHER_SUBJECTS: &str = "抵押 查封 冻结 限制 预告 异议 贷款 按揭 租户 租客 租赁 租约 承租 \
    房客 居住人 居住证 户口 户籍 党 车位 车辆 车牌 车库 卡 门禁 电话 手机 号码 微信 小程序 银行 \
    代扣 公积金 水表 电表 水电 燃气 暖气 供暖 宽带 电梯 费 发票 收据 装修许可 执照 保险 社保 低保 \
    配偶 家属 子女 孩子 儿子 女儿 父 母 老人 旧证 原证 原房产证 换证";
/// Phrases that contain a word from [`OTHER_SUBJECTS`] but still refer to the flat or its owner.
const OWN_SUBJECTS: &str = "物业费 管理费 缴费 收费 交费 欠费 电话核实 电话回访 电话联系 电话确认";
/// Prefixes which mean that an event has not happened.
const NOT_YET: &str =
    "未 没 没有 不 非 无 待 拟 将 准备 计划 打算 正在 是否 可 想 欲 禁止 不得 不能";
const NEW_OWNERS: &str = "新业主 现业主 新房主 现房主 新产权人 现产权人";
/// Words that describe how the listed owner acquired the flat.
const ACQUIRED: &str = "购入 买入 购得 购买 买的 受让 取得 竞得 拍得 所得 本人名下";
const IN_FORCE: &str = "正常 有效 现势 现手 当前 在册 启用";
/// Substrings of statuses that a valid row can have.
const VALID_STATUSES: &str = "正常 有效 现 当前 在 启用 住 租 空 装修 欠 抵押 查封 冻结 限制 异议 售 交 收 领 签 办 入 自 临时 预 新 审 核 认证 绑定 登记 待 未 无 失联 毛坯 营 出国";
/// Filler words to strip from a status heading.
const FILLERS: &str = "是否 标志 标识 标记 状态 记录 数据 产权 权属 权利 业主 客户 房屋 登记 证书 档案 账户 已经 已 为";

fn find_word(words: &'static str, fits: impl Fn(&str) -> bool) -> Option<&'static str> {
    words.split(' ').find(|word| fits(word))
}

fn has_word(text: &str, words: &'static str) -> bool {
    find_word(words, |word| text.contains(word)).is_some()
}

fn is_word(text: &str, words: &'static str) -> bool {
    find_word(words, |word| text == word).is_some()
}

fn names_other_subject(text: &str) -> bool {
    has_word(
        &OWN_SUBJECTS.split(' ').fold(text.to_owned(), |rest, word| rest.replace(word, " ")),
        OTHER_SUBJECTS,
    )
}

/// The name at the start of a text, if nothing is attached to it.
fn leading_name(text: &str) -> Option<&str> {
    let text = text.trim_start_matches([':', '为', '是', '了', ' ']);
    text.split(|character| !owner::is_han(character))
        .next()
        .filter(|name| surname::is_full_name(name))
}

/// Finds the new owner mentioned in a remark. Returns `Some(None)` if the owner is unnamed.
fn find_new_owner(remark: &str) -> Option<Option<&str>> {
    NEW_OWNERS
        .split(' ')
        .find_map(|word| remark.split_once(word))
        .map(|(_, rest)| leading_name(rest))
}

/// Whether a remark identifies this row's person as the new owner.
pub(in crate::roll_import) fn identifies_new_owner(remark: &str, names: &str) -> bool {
    let remark = plain(remark);
    find_new_owner(&remark).map_or_else(
        || has_word(&remark, ACQUIRED),
        |name| name.is_none_or(|name| names.contains(name)),
    )
}

/// Whether a remark mentions a change of ownership, on either the buyer's or the seller's row.
pub(in crate::roll_import) fn mentions_transfer(remark: &str) -> bool {
    !remark.is_ascii()
        && (remark.contains("过户") || remark.contains("转让") || has_word(remark, NEW_OWNERS))
}

/// Finds the first keyword that describes a completed event for this row's owner or flat.
fn find_statement(text: &str, words: &'static str, names: &str) -> Option<&'static str> {
    text.split([',', ';', '.', '、', '/']).find_map(|clause| {
        find_word(words, |word| {
            let Some((before, after)) = clause.split_once(word) else { return false };
            let lead = before.trim_end_matches(['办', '理']);
            let is_open =
                find_word(NOT_YET, |not| lead.ends_with(not)).is_some() || after.starts_with('中');

            let recipient = if word.ends_with('给') {
                Some(after)
            } else {
                after.strip_prefix(['给', '至', '到'])
            };
            let is_others = names_other_subject(before)
                || match recipient {
                    Some(who) => {
                        who.starts_with("本人")
                            || leading_name(who).is_some_and(|name| names.contains(name))
                    }
                    None if has_word(word, "赠 卖 售 让 过户")
                        && find_word(RELATIVES, |who| after.starts_with(who)).is_some() =>
                    {
                        false
                    }
                    None => {
                        find_word(OTHER_SUBJECTS, |subject| after.starts_with(subject)).is_some()
                    }
                };

            !is_open && !is_others
        })
    })
}

/// Finds a dated sale such as `2022年出售`, ignoring planned sales and sales by the developer.
fn find_dated_sale(text: &str, names: &str) -> Option<&'static str> {
    let word = find_statement(text, SOLD_IF_DATED, names)?;
    let (before, _) = text.split_once(word)?;
    let is_dated = before
        .trim_end()
        .ends_with(|last: char| last.is_ascii_digit() || "年月日底初".contains(last));
    (is_dated && !has_word(before, "拟 将 准备 计划 打算 预计 明年 挂牌 委托 开发")).then_some(word)
}

/// Parses `2024-03-01`, `2024年3月1日` or `20240301`. Returns `None` for sentinel dates that mean
/// "never".
fn read_day(text: &str) -> Option<Date> {
    let text = plain(text);
    let numbers: Vec<&str> = text
        .split(|character: char| !character.is_ascii_digit())
        .filter(|number| !number.is_empty())
        .collect();
    let (year, month, day) = match numbers.as_slice() {
        [all, ..] if all.len() == 8 => (all.get(..4)?, all.get(4..6)?, all.get(6..)?),
        [year, month, day, ..] => (*year, *month, *day),
        [year, month] => (*year, *month, "28"),
        [year] => (*year, "12", "31"),
        [] => return None,
    };

    Date::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?)
        .ok()
        .filter(|day| (1971..2099).contains(&day.year()))
}

/// Reads each row's expiry date, if the column holds them. `near` combines its heading with the
/// previous two.
fn read_expiry_dates(
    entries: &[Entry<'_>],
    title: &str,
    near: &str,
    rows: usize,
) -> Vec<(u32, Mark)> {
    let core = FILLERS.split(' ').fold(title.to_owned(), |core, word| core.replace(word, ""));
    let event =
        ["日期", "时间", "日"].iter().find_map(|end| core.strip_suffix(end)).unwrap_or_default();
    if !is_word(event, "失效 结束 终止") || has_word(near, PERIODS) {
        return Vec::new();
    }

    let days: Vec<(u32, Mark)> = entries
        .iter()
        .filter_map(|entry| Some((entry.line, Mark::Until(read_day(entry.text)?))))
        .collect();
    // If nearly every row has an end date, the column is not about ownership.
    if event != "失效" && is_nearly_all(days.len(), rows) { Vec::new() } else { days }
}

fn is_nearly_all(count: usize, rows: usize) -> bool {
    rows > 2 && count.saturating_mul(5) >= rows.saturating_mul(4)
}

/// Marks the rows whose last day is past as outdated.
pub(in crate::roll_import) fn resolve_expiry_marks(layouts: &mut [Layout], today: Date) {
    for layout in layouts {
        layout.marks.retain(|_, mark| !matches!(*mark, Mark::Until(day) if day >= today));
        for mark in layout.marks.values_mut().filter(|mark| matches!(**mark, Mark::Until(_))) {
            *mark = Mark::Outdated("已失效");
        }
    }
}

/// How to interpret a column's cells, based on its heading.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StatusKind {
    Words,
    /// "Yes" marks the row as outdated, as in 是否注销.
    OutdatedIfYes(&'static str),
    /// "No" marks the row as outdated, as in 是否有效.
    OutdatedIfNo,
    /// Any value marks the row as outdated, as in 迁出日期 or 注销原因.
    OutdatedIfFilled(&'static str),
    /// "Yes" means that the flat was sold, as in 是否过户.
    SoldIfYes,
    /// The column names a new owner (新业主) in addition to the listed one.
    Successor,
    /// A status column (业主状态) in which some rows are 正常. Unknown values need review.
    State,
    /// The registry's status code (权属状态): 1 is current, 2 is historical and 3 is terminated.
    RegistryState,
}

impl StatusKind {
    fn of(heading: &str, has_in_force: bool) -> Self {
        const EVENTS: &str = "注销 作废 迁出 搬离 搬出 退房 删除 转出 销户 灭失";
        let core = FILLERS.split(' ').fold(heading.to_owned(), |core, word| core.replace(word, ""));
        let dated = ["日期", "时间", "原因"].iter().find_map(|end| core.strip_suffix(end));

        if let Some(word) = dated.and_then(|event| find_word(EVENTS, |word| word == event)) {
            Self::OutdatedIfFilled(word)
        } else if let Some(word) = [EVENTS, ENDED_ALONE]
            .into_iter()
            .find_map(|words| find_word(words, |word| word == core))
        {
            Self::OutdatedIfYes(word)
        } else if is_word(
            &core,
            "有效 现势 现手 当前 在册 在用 启用 现 现任 最新 valid active current",
        ) {
            Self::OutdatedIfNo
        } else if is_word(&core, "过户 转让 转卖") {
            Self::SoldIfYes
        } else if find_word("新业主 新房主 新产权人 受让人", |word| {
            heading.starts_with(word)
        })
        .is_some()
        {
            Self::Successor
        } else if core.is_empty() && heading.ends_with("状态") && has_in_force {
            Self::State
        } else if is_word(heading, "权属状态 qszt") {
            Self::RegistryState
        } else {
            Self::Words
        }
    }

    /// Interprets a cell that contains no known keyword.
    fn read(self, text: &str, names: &str) -> Option<&'static str> {
        let is_no = is_word(text, "否 n no false 0 × x");
        match self {
            Self::OutdatedIfYes(word) => is_yes(text).then_some(word),
            Self::OutdatedIfNo => is_no.then_some("无效"),
            Self::OutdatedIfFilled(word) => {
                // Databases write such dates for "never".
                let is_never =
                    find_word("0000 0001 1899 1900 1970 2099 2999 9999 null 无 未", |start| {
                        text.starts_with(start)
                    });
                (!is_no && is_never.is_none() && text.contains(char::is_alphanumeric))
                    .then_some(word)
            }
            Self::Successor => {
                leading_name(text).filter(|name| !names.contains(name)).map(|_| "新业主")
            }
            Self::State => (text.contains(owner::is_han) && !has_word(text, VALID_STATUSES))
                .then_some("其他状态"),
            Self::RegistryState => is_word(text, "2 3").then_some("历史"),
            Self::Words | Self::SoldIfYes => None,
        }
    }
}

fn is_yes(text: &str) -> bool {
    is_word(text, "是 y yes true 1 √ ✓ ✔")
}

/// A cell of a column, with the names in its row.
struct Entry<'a> {
    line: u32,
    text: &'a str,
    names: &'a str,
}

/// A cheap filter that runs on every cell. Few cells contain a character from any keyword.
fn may_have_word(text: &str) -> bool {
    if text.is_ascii() {
        return text.starts_with(|first: char| first.is_ascii_alphabetic())
            && !text.contains(|character: char| character.is_ascii_digit());
    }
    text.contains(|character| {
        "已给挞销銷废廢迁遷搬退灭拍易卖主史手势原效止用除拆征故世亡逝过转停消售重"
            .contains(character)
    })
}

/// Returns the marks found in one column, with their line numbers.
fn read_column(
    entries: &[Entry<'_>],
    title: &str,
    field: Option<Field>,
    rows: usize,
) -> Vec<(u32, Mark)> {
    let has_in_force =
        entries.iter().any(|entry| entry.text.len() == 6 && is_word(entry.text, IN_FORCE));
    let is_spare = matches!(field, None | Some(Field::Ignored | Field::Remark));
    let status_kind =
        if is_spare { StatusKind::of(title, has_in_force) } else { StatusKind::Words };
    let is_about_others = names_other_subject(title);
    let is_about_owner = has_in_force || field == Some(Field::Remark) || title.contains("业主");
    // "Sold" marks a former owner if the other values are like "Active". Next to "Unsold" or
    // "Delivered", it is the developer's sales status.
    let sold_means_outdated = is_about_owner
        || entries
            .iter()
            .all(|entry| is_word(&entry.text.to_lowercase(), "sold active current valid owner"));
    // Under these headings, the keywords describe how the owner acquired the flat.
    let describes_events = !has_word(title, "方式 原因 类型 渠道");

    let mut marks = Vec::new();
    let mut sold = Vec::new();
    for Entry { line, text, names } in
        entries.iter().filter(|entry| status_kind != StatusKind::Words || may_have_word(entry.text))
    {
        let bare = tight(text).to_lowercase();
        let text = plain(text);
        // Exporters may prefix a code, as in `2-历史`.
        let alone = bare
            .trim_matches(|character: char| !character.is_alphabetic())
            .trim_start_matches(['已', '经']);

        // Deaths mentioned in remarks are detected later, when the row is parsed.
        if is_spare
            && field != Some(Field::Remark)
            && bare.chars().count() <= 6
            && owner::mentions_death(&bare)
        {
            let is_owners = (!is_about_others || title.starts_with('户'))
                && !has_word(&bare, "配偶 父 母 夫 妻");
            marks.extend(is_owners.then_some((*line, Mark::Deceased)));
        } else if is_about_others {
            continue;
        } else if let Some(word) = find_statement(&text, ENDED, names)
            .or_else(|| find_word(ENDED_ALONE, |word| word == alone))
            .or_else(|| {
                find_new_owner(&text)
                    .flatten()
                    .filter(|name| !names.contains(name))
                    .map(|_| "新业主")
            })
        {
            marks.push((*line, Mark::Outdated(word)));
        } else if let Some(word) = find_statement(&text, SOLD, names)
            .or_else(|| (status_kind == StatusKind::SoldIfYes && is_yes(&bare)).then_some("已过户"))
            .or_else(|| (is_about_owner && bare == "已售").then_some("已售"))
            .or_else(|| (sold_means_outdated && alone == "sold").then_some("已售"))
            .or_else(|| (alone == "老业主").then_some("老业主"))
            .or_else(|| find_dated_sale(&text, names))
            .or_else(|| {
                find_statement(&text, "司法拍卖 法院拍卖", names).filter(|_| describes_events)
            })
        {
            sold.extend((!identifies_new_owner(&text, names)).then_some((*line, word)));
        } else {
            marks.extend(status_kind.read(&bare, names).map(|word| (*line, Mark::Outdated(word))));
        }
    }

    // In a sales list, "sold" is the normal status of an owner's row.
    let is_usual = is_nearly_all(sold.len(), rows) && !has_in_force;
    if !sold.is_empty()
        && !is_usual
        && field != Some(Field::Developer)
        && !has_word(title, "销售 销控 办证 取得 来源")
    {
        let has_unsold = entries.iter().any(|entry| has_word(entry.text, "未售 未出售 待售 可售"));
        sold.retain(|(_, word)| !(has_unsold && word.contains('售')));
        marks.extend(sold.into_iter().map(|(line, word)| (line, Mark::Outdated(word))));
    }
    marks
}

/// Finds a keyword in a title or sheet name that marks all its rows as outdated, as in `已迁出业主`.
fn read_title(text: &str) -> Option<&'static str> {
    let text = tight(text);
    let is_title = text.chars().count() <= 20
        && !has_word(&text, "含 除 不 未 及 和 注: 说明")
        && !has_word(&text, OTHER_SUBJECTS);
    let words = "注销 作废 迁出 搬离 退房 已转让 历史业主 历史记录 历史产权 历史数据 原业主 前业主";
    find_word(words, |word| text.contains(word))
        .or((text == "历史").then_some("历史"))
        .filter(|_| is_title)
}

/// The text of a line that has one cell.
fn single_cell_text(line: &Line) -> Option<&str> {
    let mut cells = line.cells.iter().filter(|cell| cell.is_filled());
    cells.next().filter(|_| cells.next().is_none()).map(|cell| cell.text.as_str())
}

fn mark_below_titles(layout: &Layout, sheet: &Sheet, lines: &[Line]) -> BTreeMap<u32, Mark> {
    let above =
        sheet.lines.iter().take_while(|line| Some(line.number) < layout.heading_line).last();
    let of_table = read_title(&sheet.name).or_else(|| read_title(single_cell_text(above?)?));

    let mut marks = BTreeMap::new();
    let mut current = None;
    for line in lines {
        match single_cell_text(line) {
            Some(title) => current = read_title(title),
            None => {
                marks.extend(current.or(of_table).map(|word| (line.number, Mark::Outdated(word))));
            }
        }
    }
    marks
}

/// Marks a table's outdated rows. An unused column becomes a remark if it produces a mark or
/// mentions a sale.
pub(super) fn mark_rows(layout: &mut Layout, sheet: &Sheet, lines: &[Line]) {
    let mut marks = mark_below_titles(layout, sheet, lines);
    let owners = layout.of(Field::Name).next();
    let mut remarks = Vec::new();
    for (index, column) in layout.columns.iter().enumerate() {
        // Invalid values in these columns are flagged elsewhere.
        if matches!(
            column.field,
            Some(Field::Name | Field::IdNumber | Field::Area | Field::Guardian)
        ) {
            continue;
        }

        let entries = lines.iter().filter_map(|line| {
            let text = line
                .cell(index)
                .map(|cell| cell.text.trim())
                .filter(|text| !text.is_empty() && *text != column.heading)?;
            let names =
                owners.and_then(|owners| line.cell(owners)).map_or("", |cell| cell.text.as_str());
            Some(Entry { line: line.number, text, names })
        });

        // Sales are sometimes noted in the phone column, but 已停用 or 已注销 there refers to the phone
        // number.
        let is_phone = column.field == Some(Field::Phone);
        let entries: Vec<Entry<'_>> = entries
            .filter(|entry| !is_phone || has_word(entry.text, "卖 售 过户 转让 退房 搬 迁"))
            .collect();
        let title = if is_phone { String::new() } else { heading(&column.heading) };
        let found = read_column(&entries, &title, column.field, lines.len());

        let headings = layout.columns.iter().map(|own| own.heading.as_str());
        let near: String =
            headings.take(index.saturating_add(1)).skip(index.saturating_sub(2)).collect();
        let last_days = read_expiry_dates(&entries, &title, &near, lines.len());
        let has_marks = !found.is_empty() || !last_days.is_empty();

        for (line, mark) in last_days {
            marks.entry(line).or_insert(mark);
        }
        if column.field == Some(Field::Ignored)
            && (has_marks || entries.iter().any(|entry| mentions_transfer(entry.text)))
        {
            remarks.push(index);
        }
        marks.extend(found);
    }

    for (index, column) in
        layout.columns.iter_mut().enumerate().filter(|(index, _)| remarks.contains(index))
    {
        column.field = Some(Field::Remark);
        layout.by_field.entry((Field::Remark, Role::Standing)).or_default().push(index);
    }
    layout.marks = marks;
}
