//! Parses the owner name cell, which may hold one or more people, a company or a placeholder.

use super::name_breaks;
use super::surname::{self, split_names};
use super::width::tight;
use crate::roll_import::sheet::BROKEN;

/// The names in a cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::roll_import) enum Owners {
    /// The cell is empty.
    Missing,
    /// A placeholder instead of a name. `developer` is true if it refers to the developer.
    Placeholder { developer: bool },
    /// The cell says that the owner has died.
    Deceased(Vec<String>),
    /// One or more names.
    Named(Vec<String>),
    /// Text that could be one name or several, to be resolved by the ID numbers. `several` is empty
    /// if the other owners are unnamed, as in `张三等2人`.
    Unclear { one: String, several: Vec<String> },
}

impl Owners {
    pub(super) fn into_names(self) -> Option<Vec<String>> {
        match self {
            Self::Named(names) | Self::Deceased(names) => Some(names),
            Self::Unclear { one, .. } => Some(vec![one]),
            Self::Missing | Self::Placeholder { .. } => None,
        }
    }
}

/// Words for the developer.
const DEVELOPER: [&str; 8] =
    ["开发商", "建设单位", "开发公司", "房地产公司", "房产公司", "开发企业", "发展商", "developer"];

/// Suffixes allowed after a word for the developer.
const DEVELOPER_SUFFIXES: [&str; 8] =
    ["", "自持", "未售", "未出售", "持有", "所有", "名下", "留存"];

/// Placeholders written instead of a name.
const PLACEHOLDERS: [&str; 69] = [
    "家属或租户",
    "空置",
    "空房",
    "空",
    "空户",
    "未售",
    "待售",
    "未出售",
    "无",
    "无人",
    "无主",
    "不详",
    "未知",
    "不明",
    "待定",
    "待查",
    "待核实",
    "未登记",
    "未入住",
    "暂无",
    "业主",
    "户主",
    "房主",
    "产权人",
    "权利人",
    "租户",
    "租客",
    "同上",
    "物业",
    "物业公司",
    "公房",
    "公有",
    "抵债房",
    "vacant",
    "unknown",
    "none",
    "未交房",
    "未交付",
    "待交付",
    "空挂",
    "待确认",
    "待补",
    "待补充",
    "暂缺",
    "未办证",
    "空白",
    "房东",
    "代持",
    "测试",
    "无名氏",
    "车位主",
    "物业用房",
    "〃",
    "\"",
    "null",
    "undefined",
    "nan",
    "nil",
    "n/a",
    "na",
    "本人",
    "未填",
    // Statuses, in case a status column was mistaken for the name column.
    "正常",
    "有效",
    "现势",
    "自住",
    "出租",
    "私产",
    "单独所有",
];

/// A short text that contains one of these is not a name.
const NON_NAME_WORDS: [&str; 33] = [
    "未录入",
    "新业主",
    "不详",
    "未知",
    "不明",
    "未登记",
    "未售",
    "未出售",
    "未销售",
    "空置",
    "待定",
    "待查",
    "暂未",
    "尚未",
    "租户",
    "租客",
    "承租",
    // References to former owners and transfers.
    "原业主",
    "前业主",
    "过户",
    "卖给",
    "转给",
    "转让",
    "迁出",
    "搬走",
    "搬离",
    "注销",
    "退房",
    "已售",
    "已卖",
    "之妻",
    "查封",
    "法拍",
];

/// Words that say somebody has died.
const DECEASED: [&str; 21] = [
    "已故", "去世", "逝世", "过世", "死亡", "亡故", "病故", "身故", "故去", "离世", "已亡", "已逝",
    "病逝", "辞世", "谢世", "仙逝", "去逝", "过逝", "离逝", "殁", "deceased",
];

/// Words that imply a death only in the name cell. In a remark, they may describe how the current
/// owner acquired the flat.
const INHERITED: [&str; 4] = ["继承人", "遗产", "(故)", "(亡)"];

/// Suffixes that indicate joint ownership.
const JOINT_SUFFIXES: [&str; 8] =
    ["共同共有", "按份共有", "共有", "夫妇", "夫妻", "二人", "两人", "2人"];

/// Endings and parts of the names of organisations.
const ORGANISATION: [&str; 36] = [
    "公司",
    "集团",
    "银行",
    "商行",
    "商店",
    "超市",
    "酒店",
    "宾馆",
    "饭店",
    "学校",
    "幼儿园",
    "医院",
    "诊所",
    "委员会",
    "居委会",
    "合作社",
    "事务所",
    "经营部",
    "服务部",
    "门市部",
    "工作室",
    "研究院",
    "研究所",
    "基金会",
    "协会",
    "中心",
    "政府",
    "管理局",
    "办事处",
    "工厂",
    "企业",
    "合伙",
    "支行",
    "分行",
    "厂",
    "Ltd",
];

/// Bracketed notes that can safely be stripped from a person's name.
const NOTES: [&str; 22] = [
    "户主",
    "本人",
    "夫",
    "妻",
    "丈夫",
    "妻子",
    "夫妻",
    "产权人",
    "共有",
    "共有人",
    "业主",
    "男",
    "女",
    "父",
    "母",
    "子",
    "女儿",
    "儿子",
    "配偶",
    "父亲",
    "母亲",
    "未成年",
];

/// Bracketed notes to strip from a company's name.
const STATUS: [&str; 8] =
    ["未售", "已售", "自持", "开发商", "建设单位", "未交付", "未出售", "尾盘"];

/// Characters used as the middle dot in transliterated names.
pub(super) const DOTS: [char; 10] = ['·', '.', '•', '‧', '・', '･', '∙', '⋅', '●', '﹒'];

/// Whether this is a Han character, including the rare extensions.
pub(in crate::roll_import) const fn is_han(character: char) -> bool {
    matches!(
        character,
        '\u{3400}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}' | '\u{f900}'..='\u{faff}'
    )
}

/// Whether this is a pictograph, or a mark that turns the character before it into one. The other
/// variation selectors and the private-use characters are not, because rare names need them.
const fn is_emoji(character: char) -> bool {
    matches!(
        character,
        '\u{20e3}'
            | '\u{2300}'..='\u{23ff}'
            | '\u{2600}'..='\u{27bf}'
            | '\u{2b00}'..='\u{2bff}'
            | '\u{fe0f}'
            | '\u{1f000}'..='\u{1faff}'
    )
}

/// Whether the text contains any of the words. Each name is tested against about a hundred, so
/// their last byte serves as a fast filter.
fn has_word(text: &str, words: &[&str]) -> bool {
    !text.is_empty()
        && words.iter().any(|word| {
            matches!(word.as_bytes(), [.., last] if text.as_bytes().contains(last))
                && text.contains(word)
        })
}

/// Whether a name is an organisation's.
pub fn is_organisation(name: &str) -> bool {
    name.chars().count() >= 4 && has_word(name, &ORGANISATION)
}

/// Whether a remark says that the owner has died.
pub(in crate::roll_import) fn mentions_death(remark: &str) -> bool {
    let remark = remark.to_lowercase();
    has_word(&remark, &DECEASED)
}

/// Returns whom a text says to have died, such as `张三` for `张三于2024年去世`. An entry is empty if
/// its clause has no subject.
pub(in crate::roll_import) fn list_subjects_of_death(text: &str) -> Vec<String> {
    let is_filler = |character: char| "()-.:已于因病".contains(character);
    let find_subject = |clause: &String| {
        let clause = tight(&without_notes(clause));
        let lowercase = clause.to_ascii_lowercase();
        let words = DECEASED.iter().chain(&["(故)", "(亡)"]);
        let before = clause.get(..words.filter_map(|word| lowercase.find(word)).min()?)?;

        let undated = before.split(|character: char| character.is_ascii_digit()).next()?;
        Some(undated.trim_end_matches("已经").trim_end_matches(is_filler).to_owned())
    };

    let clauses = name_breaks::split_names(&name_breaks::unwrap_lines(text));
    clauses.iter().filter_map(find_subject).collect()
}

/// Reduces `张 三(夫)` or `李四共有` to the name itself.
pub(super) fn strip_annotations(text: &str) -> String {
    let name = if is_organisation(text) { text } else { text.split('(').next().unwrap_or(text) };
    joined(strip_joint_suffix(&without_notes(name)).0)
}

/// Whether a remark says that the unit has changed hands.
pub(in crate::roll_import) fn mentions_sale(remark: &str) -> bool {
    !remark.is_empty()
        && [
            "过户",
            "转让",
            "卖",
            "售",
            "购",
            "二手",
            "变更",
            "原",
            "新业主",
            "现业主",
            "前业主",
            "继承",
            "赠",
        ]
        .iter()
        .any(|word| remark.contains(word))
}

/// Whether a remark says that several people own the unit together.
pub(in crate::roll_import) fn mentions_co_ownership(text: &str) -> bool {
    (text.contains("共有") && !text.contains("单独")) || text.contains("夫妻")
}

/// Reads a cell of names.
pub(in crate::roll_import) fn owners(text: &str) -> Owners {
    if text.is_empty() {
        return Owners::Missing;
    }

    let text = name_breaks::unwrap_lines(text);
    if text.is_empty() || text.chars().all(|character| "-/、.?*".contains(character)) {
        return Owners::Missing;
    }

    if mentions_death(&text) || has_word(&text, &INHERITED) {
        let words = DECEASED.iter().chain(&INHERITED);
        let stripped = words.fold(text.clone(), |text, word| text.replace(word, ""));
        let stripped = stripped.replace("(已)", "").replace("()", "");
        return Owners::Deceased(split_at_separators(
            without_notes(&stripped).trim_end_matches(['已', '的', '之']),
        ));
    }

    let bare = text.replace([' ', '(', ')'], "").to_lowercase();
    if DEVELOPER
        .iter()
        .any(|word| bare.strip_prefix(word).is_some_and(|rest| DEVELOPER_SUFFIXES.contains(&rest)))
    {
        return Owners::Placeholder { developer: true };
    }
    if is_placeholder(&bare) || is_garbled(&bare) || bare.contains(is_emoji) {
        return Owners::Placeholder { developer: false };
    }

    let text = without_notes(&text);
    if is_organisation(&text) && !text.contains(['、', ';', '/']) {
        return Owners::Named(vec![normalise_organisation(&text)]);
    }

    let (text, others) = strip_joint_suffix(&text);
    let names = split_at_separators(text);
    match names.as_slice() {
        [] => Owners::Missing,
        [one] if others => Owners::Unclear { one: joined(one), several: Vec::new() },
        [one] if split_at_brackets(one).is_some() => {
            let [first, second] = split_at_brackets(one).unwrap_or_default().map(joined);
            Owners::Unclear { one: first.clone(), several: vec![first, second] }
        }
        _ if names.iter().any(|name| {
            is_placeholder(&name.to_lowercase())
                || name.contains(['(', ')', '?', '*', '→', '>', '=', ':', '~'])
        }) =>
        {
            Owners::Placeholder { developer: false }
        }
        [one] => parse_single_owner(one),
        _ => Owners::Named(names.iter().map(|name| joined(name)).collect()),
    }
}

/// Whether a name cell is empty or a known placeholder.
pub(in crate::roll_import) fn is_word(text: &str) -> bool {
    let bare = tight(text).to_lowercase();
    bare.is_empty() || DEVELOPER.contains(&bare.as_str()) || PLACEHOLDERS.contains(&bare.as_str())
}

/// Whether a text is a placeholder or a remark, and so cannot be part of a wrapped name.
pub(super) fn is_not_a_name(text: &str) -> bool {
    match text.chars().count() {
        1 => {
            is_word(text)
                || NOTES.contains(&text)
                || "故亡卖售租迁".contains(text)
                || !text.contains(char::is_alphabetic)
        }
        _ => is_word(text) || is_placeholder(text),
    }
}

/// Strips a joint-ownership suffix, and reports whether it implies unnamed co-owners.
fn strip_joint_suffix(text: &str) -> (&str, bool) {
    for end in ["等人", "等"] {
        // 平等 is a given name.
        if let Some(rest) = text
            .strip_suffix(end)
            .filter(|_| !(text.ends_with("平等") && text.chars().count() == 3))
        {
            return (rest.trim_end(), true);
        }
    }

    if let Some((rest, count)) = text.rsplit_once('等')
        && count.strip_suffix('人').is_some_and(|count| {
            count.chars().all(|c| c.is_ascii_digit() || "二三四五六两".contains(c))
        })
    {
        return (rest.trim_end(), true);
    }

    match JOINT_SUFFIXES.iter().find_map(|word| text.strip_suffix(word)) {
        // 张三夫妇 is a couple with only one spouse named.
        Some(rest) => {
            (rest.trim_end(), split_at_separators(rest).len() < 2 && !text.ends_with("共有"))
        }
        None => (text, false),
    }
}

/// Splits `张三(李四)` into two names, if both are plausible.
fn split_at_brackets(name: &str) -> Option<[&str; 2]> {
    let (first, rest) = name.split_once('(')?;
    let second = rest.strip_suffix(')')?;
    let is_name = |text: &str| {
        (2..=3).contains(&text.chars().count()) && text.chars().all(is_han) && !is_placeholder(text)
    };
    (is_name(first.trim()) && is_name(second.trim())).then_some([first.trim(), second.trim()])
}

/// Whether a program has printed an object, or decoded a name with the wrong encoding.
fn is_garbled(bare: &str) -> bool {
    if surname::is_full_name(bare) {
        return false;
    }

    // In UTF-8, a Chinese character is one of the bytes for ä to é, and two more above 127.
    let characters: Vec<char> = bare.chars().collect();
    let is_character =
        |bytes: &[char]| matches!(bytes, ['ä'..='é', '\u{80}'..='\u{2122}', '\u{80}'..='\u{2122}']);
    let is_latin_reading = characters.first().is_some_and(|first| ('ä'..='é').contains(first))
        && characters.windows(3).any(is_character);

    let (bytes, ..) = encoding_rs::GBK.encode(bare);
    let original = bytes.utf8_chunks().next().map_or("", |chunk| chunk.valid());
    let is_gbk_reading = original.chars().take_while(|one| is_han(*one)).count() >= 2;

    bare.contains(BROKEN)
        || bare.contains("[object")
        || bare.ends_with("[]")
        || is_latin_reading
        || is_gbk_reading
}

pub(super) fn is_nickname(bare: &str) -> bool {
    bare.strip_prefix(['老', '小']).is_some_and(|rest| rest.chars().count() == 1)
}

fn is_placeholder(bare: &str) -> bool {
    let honorific =
        ["先生", "女士", "小姐", "某", "某某", "家", "阿姨", "太太", "师傅", "老师", "老板", "总"];
    let only_surname = honorific
        .iter()
        .any(|word| bare.strip_suffix(word).is_some_and(|rest| rest.chars().count() <= 1));
    let relative = ["妻子", "丈夫", "爱人", "儿子", "女儿", "之妻", "之子", "之女"]
        .iter()
        .any(|word| bare.strip_suffix(word).is_some_and(|owner| owner.chars().count() > 1));
    // The given name may be masked, as in `王XX` or `王**`.
    let stem = bare.trim_end_matches(['x', '×', '○', '◯', '*', '某']);
    let withheld = stem.len() < bare.len() && stem.chars().count() <= 1;
    let digit = bare.bytes().any(|byte| byte.is_ascii_digit())
        && bare.chars().any(is_han)
        && !bare.contains('等');
    let short = bare.chars().count() <= 8 && !is_organisation(bare);

    PLACEHOLDERS.contains(&bare)
        || only_surname
        || is_nickname(bare)
        || relative
        || withheld
        || bare.chars().count() == 1
        || (short && (digit || has_word(bare, &NON_NAME_WORDS)))
        || bare.starts_with("空置")
        || bare.starts_with("未售")
        || bare.starts_with("开发商")
        || bare.chars().all(|character| character.is_ascii_digit() || character == 'x')
        // Digits after a name could be either a phone number or an ID number.
        || bare.bytes().filter(u8::is_ascii_digit).count() >= 5
}

/// Splits names at separators that cannot occur within a name.
fn split_at_separators(text: &str) -> Vec<String> {
    let normalise =
        |name: String| if is_organisation(&name) { normalise_organisation(&name) } else { name };
    name_breaks::split_names(text).into_iter().map(normalise).collect()
}

/// Parses text that is either one name or several joined by an ambiguous separator.
fn parse_single_owner(text: &str) -> Owners {
    let joined = joined(text);
    let han = joined.chars().all(|character| is_han(character) || character == '·');
    if !han || text.chars().count() < 4 {
        return Owners::Named(vec![joined]);
    }

    let length =
        |name: &&str| name.chars().count() >= 2 && !name.starts_with(DOTS) && !name.ends_with(DOTS);
    let parts: Vec<&str> = text.split(' ').collect();
    if parts.len() > 1 && parts.iter().all(length) {
        return Owners::Unclear {
            one: joined,
            several: parts.into_iter().map(str::to_owned).collect(),
        };
    }

    for word in ["和", "与", "及", "跟"] {
        let parts: Vec<&str> = text.split(word).map(str::trim).collect();
        // 欧阳和平, 张和 are names; 张三和李四 is too long for one.
        if parts.len() > 1 && parts.iter().all(length) && text.chars().count() > 4 {
            return Owners::Unclear {
                one: joined,
                several: parts.into_iter().map(str::to_owned).collect(),
            };
        }
    }

    match split_names(&joined) {
        Some(names) => {
            Owners::Unclear { several: names.into_iter().map(str::to_owned).collect(), one: joined }
        }
        None => Owners::Named(vec![joined]),
    }
}

/// A name without the spaces that pad it (`王　明`); words of a foreign name keep one.
fn joined(name: &str) -> String {
    if name.chars().any(is_han)
        && !name.contains(|character: char| character.is_ascii_alphanumeric())
    {
        return name.replace(' ', "").trim_matches(DOTS).replace(DOTS, "·");
    }
    // A full stop among letters ends an initial.
    let name = name.replace(|character| character != '.' && DOTS.contains(&character), "·");
    if name.chars().any(is_han) { name.replace(' ', "") } else { name }
}

/// Normalises a company name, using full-width brackets as the register does.
fn normalise_organisation(name: &str) -> String {
    let name =
        STATUS.iter().fold(joined(name), |name, status| name.replace(&format!("({status})"), ""));
    name.replace('(', "（").replace(')', "）")
}

fn without_notes(text: &str) -> String {
    let notes: &[&str] = if text.contains('(') { &NOTES } else { &[] };
    let text = notes
        .iter()
        .fold(text.to_owned(), |text, note| text.replace(&format!("({note})"), ""))
        .trim()
        .to_owned();

    // Strip an honorific only after a full name. 王先生 (Mr Wang) does not identify an owner.
    let bare = ["先生", "女士"].iter().find_map(|word| text.strip_suffix(word));
    match bare.map(str::trim_end) {
        Some(bare) if (2..=4).contains(&bare.chars().count()) && bare.chars().all(is_han) => {
            bare.to_owned()
        }
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn named(names: &[&str]) -> Owners {
        Owners::Named(names.iter().map(|name| (*name).to_owned()).collect())
    }

    #[test]
    fn splits_several_names_in_one_cell() {
        for text in [
            "张三、李四",
            "张三，李四",
            "张三/李四",
            "张三；李四",
            "张三\n李四",
            "张三（夫）、李四（妻）",
            "张 三、李　四",
        ] {
            assert_eq!(owners(text), named(&["张三", "李四"]), "{text}");
        }
        for text in ["张三丰 李四光", "欧阳修文和李四光"] {
            assert!(
                matches!(owners(text), Owners::Unclear { several, .. } if several.len() == 2),
                "{text}"
            );
        }
    }

    #[test]
    fn a_wrapped_given_name_is_not_a_nickname() {
        assert_eq!(name_breaks::unwrap_lines("欧阳\n小明"), "欧阳小明");
        assert_eq!(owners("老王\n老李"), Owners::Placeholder { developer: false });
    }

    #[test]
    fn a_single_name_is_normalised_without_being_split() {
        for (text, name) in [
            (" 万子洋\u{3000}", "万子洋"),
            ("王　明", "王明"),
            ("王 小 明", "王小明"),
            ("欧阳和平", "欧阳和平"),
            ("张和", "张和"),
            ("买买提•艾力", "买买提·艾力"),
            ("John  Smith", "John Smith"),
            ("张三（户主）", "张三"),
            ("长春示范(集团)有限公司", "长春示范（集团）有限公司"),
            ("空小明", "空小明"),
        ] {
            assert_eq!(owners(text), named(&[name]), "{text}");
        }
    }

    #[test]
    fn a_garbled_name_is_no_name() {
        for name in ["周玉兰", "王秀兰", "李娜", "欧阳和平"] {
            let latin1: String = name.bytes().map(char::from).collect();
            let [windows, gbk] = [encoding_rs::WINDOWS_1252, encoding_rs::GBK]
                .map(|encoding| encoding.decode(name.as_bytes()).0.replace(BROKEN, ""));
            for text in [latin1, windows, gbk] {
                assert_eq!(owners(&text), Owners::Placeholder { developer: false }, "{text}");
            }
        }
        for text in ["[object Object]", "System.Object[]", "未录入", "新业主"] {
            assert_eq!(owners(text), Owners::Placeholder { developer: false }, "{text}");
        }
        for name in ["Zoë Créée", "José Íñiguez", "Päivi Jäälä", "鄢璐璐", "阚鑫"] {
            assert_eq!(owners(name), named(&[name]), "{name}");
        }
    }

    #[test]
    fn a_name_may_have_rare_characters_but_no_emoji() {
        for text in ["王😀", "王秀兰❤", "⭐王秀兰", "王秀兰㊗\u{fe0f}", "张三、李四🏠", "Anna 🇨🇳"]
        {
            assert_eq!(owners(text), Owners::Placeholder { developer: false }, "{text}");
        }
        for name in ["王𠮷兰", "王\u{e123}兰", "王\u{f0001}", "葛\u{e0100}洲", "买买提·艾力"]
        {
            assert_eq!(owners(name), named(&[name]), "{name}");
        }
    }

    #[test]
    fn recognises_placeholders_blanks_and_deceased_owners() {
        for text in [
            "空置",
            "空 置",
            "（空置）",
            "未售",
            "业主",
            "王先生",
            "李女士",
            "刘某",
            "123",
            "同上",
            "张三（租户）",
            "张三13800000001",
            "空置房",
            "无",
        ] {
            assert_eq!(owners(text), Owners::Placeholder { developer: false }, "{text}");
        }
        assert_eq!(owners("开发商"), Owners::Placeholder { developer: true });
        for text in ["", " ", "/", "—", "、"] {
            assert_eq!(owners(text), Owners::Missing, "{text}");
        }
        for text in ["何然娟（已故）", "何然娟(故)", "何然娟已去世"] {
            assert_eq!(owners(text), Owners::Deceased(vec!["何然娟".into()]), "{text}");
        }
    }
}
